#include "reference/kubelet/runner/pod_volumes.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/environment.h"
#include "reference/base/strings.h"
#include "reference/kubelet/csi/csi_mounts.h"
#include "reference/kubelet/pods/hosts_file.h"
#include "reference/kubelet/sources/static_pod.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;

namespace {

constexpr Duration kReadRetry = 1s;
// As upstream: a token is replaced when 80 % of its life is over, and after a day.
constexpr int64_t kMostTokenUse = 24 * 3600;
constexpr unsigned kReadableByGroup = 0440;

Status SetUpFailed(const std::string& volume, const Status& why) {
  return {why.code(), "MountVolume.SetUp failed for volume " + Quote(volume) + " : " + why.message()};
}

}  // namespace

bool PodVolumes::IsNeeded(const Value& volume) const {
  return (!IsTokenVolume(volume) || pod_.kubelet.runtime.NeedsTokensFor(pod_.worker.pod())) &&
         IsMounted(pod_.worker.pod(), volume);
}

void PodVolumes::BeginCertificates() {
  if (certificates_ != nullptr || !PodCertificates::HasAny(pod_.worker.pod())) return;
  certificates_ = std::make_unique<PodCertificates>(pod_, [this] { Refresh(); });
}

PodSources PodVolumes::WithKnown(PodSources sources) {
  const auto keep = [](std::map<std::string, Value>& objects, Value& known) {
    for (auto& [name, object] : objects) {
      if (known.Has(name)) object = known[name];
      if (object["immutable"].AsBool()) known = known.With(name, object);
    }
  };
  keep(sources.config_maps, immutable_config_maps_);
  keep(sources.secrets, immutable_secrets_);
  return sources;
}

void PodVolumes::MountByDrivers(const PodSources& read, const std::function<void(const Result<PodSources>&)>& then) {
  const PodSources sources = WithKnown(read);
  BeginCertificates();
  const Value pod = pod_.worker.pod();
  std::vector<Value> volumes;
  for (const Value& volume : pod_.worker.view().Volumes()) {
    if (!IsNeeded(volume)) continue;
    if (!is_set_up_ && !sources.claims.empty()) {
      if (Status here = CheckNodeAffinity(pod, volume, sources, pod_.owner.Node()); !here.ok()) return then(here);
    }
    const auto place = PlaceOf(pod, volume, sources);
    if (place.ok() && place->kind == VolumePlace::Kind::kDriver) volumes.push_back(volume);
  }
  if (volumes.empty()) return then(sources);
  struct Mounting {
    PodSources sources;
    Status failed;
    size_t left;
  };
  const auto mounting = std::make_shared<Mounting>(Mounting{sources, {}, volumes.size()});
  for (const Value& volume : volumes) {
    const auto done = [name = volume["name"].str(), mounting, then](const Result<VolumePlace>& place) {
      if (place.ok()) mounting->sources.mounted[name] = *place;
      if (!place.ok()) mounting->failed = SetUpFailed(name, place.status());
      if (--mounting->left > 0) return;
      then(mounting->failed.ok() ? Result<PodSources>(mounting->sources) : Result<PodSources>(mounting->failed));
    };
    pod_.kubelet.csi.Mount(pod, volume, sources, alive_.Wrap(done));
  }
}

Status PodVolumes::SetUp(const PodSources& sources) {
  const Value pod = pod_.worker.pod();
  for (const Value& volume : pod_.worker.view().Volumes()) {
    if (!IsNeeded(volume)) continue;
    const std::string name = volume["name"].str();
    auto place = PlaceOf(pod, volume, sources);
    Status status = place.status();
    if (status.ok()) place->group = GroupFor(volume, *place);
    if (status.ok()) place->unless_given = TrustsFolders(pod);
    if (status.ok()) status = CheckUse(pod, volume, *place);
    if (status.ok()) status = pod_.kubelet.runtime.volumes().SetUpVolume(pod_.uid, name, *place);
    if (status.ok()) status = WriteFiles(volume, sources);
    if (!status.ok()) return SetUpFailed(name, status);
  }
  is_set_up_ = true;
  KeepFresh(sources);
  return Status::Ok();
}

std::optional<int64_t> PodVolumes::GroupFor(const Value& volume, const VolumePlace& place) const {
  // Containers that already run may have changed their files.
  if (is_set_up_) return std::nullopt;
  const Value& pod = pod_.worker.pod();
  if (place.kind == VolumePlace::Kind::kMounted) return place.group;
  if (place.kind != VolumePlace::Kind::kHost) return GroupOfVolumes(pod);
  // A local volume keeps the group of its first pod. Source: kubernetes pkg/volume/local/local.go, SetUpAt.
  if (place.group && IsClaimInUse(pod, volume, pod_.owner.OtherPods(pod_.uid))) return std::nullopt;
  return place.group;
}

Status PodVolumes::WriteFiles(const Value& volume, const PodSources& sources) {
  const Value& pod = pod_.worker.pod();
  auto files = FilesOf(pod, volume, sources, pod_.kubelet.node,
                       certificates_ == nullptr ? PodCredentials() : certificates_->Credentials());
  if (!files.ok() || !files->has_value()) return files.status();
  for (auto& [path, file] : **files) {
    file.group = GroupOfVolumes(pod);
    if (file.group) file.mode |= kReadableByGroup;
  }
  return pod_.kubelet.runtime.volumes().WriteVolume(pod_.uid, volume["name"].str(), **files);
}

Status PodVolumes::AddHosts(ContainerConfig& config) {
  const auto is_hosts = [](const Mount& mount) { return mount.container_path == "/etc/hosts"; };
  if (std::ranges::any_of(config.mounts, is_hosts)) return {};
  const Context& kubelet = pod_.kubelet;
  if (!kubelet.runtime.ReadsFiles(config)) return {};
  const Value& pod = pod_.worker.pod();
  std::string node_file;
  if (pod_.worker.view().HostNetwork()) {
    const auto own = kubelet.env.disk().ReadAll("/etc/hosts");
    if (own.ok()) node_file = *own;
  }
  const std::string text = HostsFileOf(pod, pod_.worker.state().ip, kubelet.options.resolver.cluster_domain, node_file,
                                       pod_.worker.state().second_ip);
  Status status = kubelet.runtime.volumes().SetUpVolume(pod_.uid, kHostsVolume, {});
  if (status.ok())
    status = kubelet.runtime.volumes().WriteVolume(pod_.uid, kHostsVolume, {{"hosts", {.content = text}}});
  // In front of the pod's own mounts, which may cover it.
  config.mounts.insert(config.mounts.begin(),
                       {.volume = kHostsVolume, .place = {}, .container_path = "/etc/hosts", .sub_path = "hosts"});
  return status;
}

PodSources PodVolumes::WithVolumeFiles(const ContainerView& container, const PodSources& sources) const {
  PodSources all = sources;
  for (api::EnvVarView variable : container.Env()) {
    const Value& reference = variable.FileKeyRef();
    if (reference.is_null()) continue;
    const std::string volume = reference["volumeName"].str();
    const std::string path = reference["path"].str();
    auto text = pod_.kubelet.runtime.volumes().ReadVolume(pod_.uid, volume, path);
    if (text.ok()) all.volume_files[{volume, path}] = *text;
  }
  return all;
}

void PodVolumes::KeepFresh(const PodSources& sources) {
  const Value& pod = pod_.worker.pod();
  metered_ = MeteredVolumesOf(pod, sources, pod_.kubelet.options.csi.root);
  pod_.kubelet.source_watch.Follow(pod_.uid, pod, sources);
  if (const auto life = TokenLife(pod, pod_.kubelet.TokensToRead(pod))) {
    const Duration use = std::chrono::seconds(std::min(*life * 8 / 10, kMostTokenUse));
    rotate_.Start(use, [this] { Refresh(); });
  }
}

void PodVolumes::Refresh() {
  if (pod_.worker.IsTerminating() || !HasSandbox()) return;
  if (reading_ != Reading::kIdle) {
    reading_ = Reading::kOutdated;
    return;
  }
  reading_ = Reading::kReading;
  ReadSources(pod_.kubelet.client, pod_.worker.pod(), pod_.kubelet.TokensToRead(pod_.worker.pod()),
              alive_.Wrap([this](const Result<PodSources>& sources) { OnSources(sources); }));
}

void PodVolumes::OnSources(const Result<PodSources>& read) {
  const Result<PodSources> sources = read.ok() ? WithKnown(*read) : read;
  const bool outdated = std::exchange(reading_, Reading::kIdle) == Reading::kOutdated;
  if (!HasSandbox()) return;  // if there is another one, SetUp follows
  for (const Value& volume : pod_.worker.view().Volumes()) {
    if (!sources.ok() || !IsNeeded(volume)) continue;
    const Status written = WriteFiles(volume, *sources);
    if (!written.ok()) pod_.kubelet.Log(runtime::Severity::kInfo, "pod " + pod_.uid + ": " + written.message());
  }
  if (sources.ok()) KeepFresh(*sources);
  if (sources.ok() && !outdated) return;
  pod_.kubelet.env.After(sources.ok() ? Duration(0) : kReadRetry, alive_.Wrap([this] { Refresh(); }));
}

void PodVolumes::Resume() {
  is_set_up_ = true;
  BeginCertificates();
  IsStatic(pod_.worker.pod()) ? KeepFresh(PodSources()) : Refresh();
}

}  // namespace kp::kubelet
