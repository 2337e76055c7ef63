#include "reference/kubelet/volumes/volume_places.h"

#include <algorithm>

#include "reference/api/policy/quota_use.h"
#include "reference/api/policy/volume_claim.h"
#include "reference/api/quantity.h"
#include "reference/api/selectors/node_selector.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/storage.h"
#include "reference/api/views/volume.h"
#include "reference/base/strings.h"
#include "reference/client/local_storage.h"
#include "reference/kubelet/csi/csi_options.h"

namespace kp::kubelet {

using api::ContainerView;
using api::PersistentVolumeClaimView;
using api::PersistentVolumeView;
using api::PodView;
using api::Value;
using api::VolumeView;
using Kind = VolumePlace::Kind;

namespace {

// Secrets are never written to a disk.
bool IsInMemory(const VolumeView& volume) {
  const bool in_memory = volume.EmptyDir()["medium"].AsString() == "Memory";
  return in_memory || !volume.Secret().is_null() || !volume.Projected().is_null();
}

int64_t LimitOf(const VolumeView& volume) { return api::Quantity::OrZero(volume.EmptyDir()["sizeLimit"]).Value(); }

// Of the pod as a whole: it has one when it says so, or when each of its containers has one. 0: none.
// Source: kubernetes pkg/kubelet/cm/helpers_linux.go, ResourceConfigForPod.
int64_t MemoryLimitOf(const PodView& pod) {
  const auto has_memory = [](const Value& limits) { return !api::Quantity::OrZero(limits["memory"]).IsZero(); };
  const auto is_limited = [&](const ContainerView& container) { return has_memory(container.Limits()); };
  for (const api::View<Value>& list : {pod.InitContainers(), pod.Containers()}) {
    if (!has_memory(pod.Limits()) && !std::all_of(list.begin(), list.end(), is_limited)) return 0;
  }
  api::QuotaUse limits = api::PodUse(pod.Spec(), "limits");
  return (limits["memory"] + api::Quantity::OrZero(pod.Overhead()["memory"])).Value();
}

bool IsForReadingOnly(const Value& modes) { return modes.size() == 1 && modes[0].AsString() == "ReadOnlyMany"; }

// As for mount(8), an entry can have several options, and the last of "ro" and "rw" counts.
bool HasReadOnlyOption(const Value& options) {
  bool read_only = false;
  for (const Value& entry : options.items()) {
    for (std::string_view option : Split(entry.AsString(), ',')) {
      if (option == "ro" || option == "rw") read_only = option == "ro";
    }
  }
  return read_only;
}

// Access modes only serve to match claims, unless a driver enforces them, as the bundled one does. Other drivers get
// both fields and decide for themselves.
bool IsMountedReadOnly(const PersistentVolumeView& volume) {
  const Value& spec = volume.Spec();
  const bool is_bundled = volume.CsiDriver() == client::kLocalStorage;
  if (is_bundled && IsForReadingOnly(spec["accessModes"])) return true;
  return (is_bundled || spec.Has("local")) && volume.VolumeMode() != "Block" && HasReadOnlyOption(spec["mountOptions"]);
}

constexpr char kAsFiles[] = "volumeMounts";
constexpr char kAsDevice[] = "volumeDevices";

bool IsUsed(const Value& pod, const Value& volume, std::string_view as) {
  const auto is_volume = [&](const Value& use) { return use["name"] == volume["name"]; };
  return std::ranges::any_of(PodView(pod).AllContainers(), [&](const Value& container) {
    return std::ranges::any_of(container[as].items(), is_volume);
  });
}

Result<VolumePlace> PlaceOfClaim(const Value& pod, const Value& pod_volume, const PodSources& sources) {
  const std::string name = api::ClaimOf(pod, pod_volume);
  auto found = sources.claims.find(name);
  if (found == sources.claims.end() || found->second.claim.is_null())
    return Status(Code::kNotFound, "persistentvolumeclaim " + Quote(name) + " not found");
  const std::string other =
      !VolumeView(pod_volume).Ephemeral().is_null() ? api::WhyNotMadeFor(pod, found->second.claim) : "";
  if (!other.empty()) return Status(Code::kFailedPrecondition, other);
  const PersistentVolumeView volume(found->second.volume);
  if (PersistentVolumeClaimView(found->second.claim).Phase() != "Bound" || volume.object().is_null())
    return Status(Code::kUnavailable, "PVC is not bound");
  const Value& spec = volume.Spec();
  VolumePlace place;
  place.read_only = VolumeView(pod_volume).PersistentVolumeClaim()["readOnly"].AsBool() || IsMountedReadOnly(volume);
  place.device = volume.VolumeMode() == "Block";
  if (place.device && place.read_only)
    return Status(Code::kUnimplemented, "this node cannot keep pods from writing to raw block devices");
  if (spec.Has("hostPath") || spec.Has("local")) {
    const bool local = spec.Has("local");
    place.kind = Kind::kHost;
    place.path = spec[local ? "local" : "hostPath"]["path"].str();
    place.type = place.device ? "BlockDevice" : local ? "Directory" : spec["hostPath"]["type"].str();
    if (local && !place.device && !place.read_only) place.group = GroupOfVolumes(pod);
    return place;
  }
  if (volume.CsiDriver() == client::kLocalStorage && !place.device) {
    place.kind = Kind::kKept;
    place.path = volume.CsiVolumeHandle();
    return place;
  }
  if (!volume.CsiDriver().empty() && volume.CsiDriver() != client::kLocalStorage) {
    place.kind = Kind::kDriver;
    return place;
  }
  return Status(Code::kUnimplemented,
                "PersistentVolume " + Quote(volume.Name()) + " is of a kind that this node cannot mount");
}

}  // namespace

Result<VolumePlace> PlaceOf(const Value& pod, const Value& pod_volume, const PodSources& sources) {
  const auto mounted = sources.mounted.find(pod_volume["name"].str());
  if (mounted != sources.mounted.end()) return mounted->second;
  if (!api::ClaimOf(pod, pod_volume).empty()) return PlaceOfClaim(pod, pod_volume, sources);
  const VolumeView volume(pod_volume);
  VolumePlace place;
  if (const Value& host = volume.HostPath(); !host.is_null()) {
    place.kind = Kind::kHost;
    place.path = InKubeletFolder(host["path"].str(), sources.kubelet_folder);
    place.type = host["type"].str();
    return place;
  }
  if (!volume.Csi().is_null()) {
    place.kind = Kind::kDriver;
    return place;
  }
  place.read_only = volume.EmptyDir().is_null();
  if (const Value& image = volume.Image(); !image.is_null()) {
    place.kind = Kind::kImage;
    place.path = image["reference"].str();
    return place;
  }
  place.kind = IsInMemory(volume) ? Kind::kMemory : Kind::kPod;
  for (const Value* source :
       {&volume.EmptyDir(), &volume.ConfigMap(), &volume.Secret(), &volume.Projected(), &volume.DownwardApi()}) {
    if (!source->is_null()) return place;
  }
  return Status(Code::kUnimplemented, "it is of a kind that this node cannot mount");
}

// Source: kubernetes pkg/volume/emptydir/empty_dir.go, calculateEmptyDirMemorySize.
std::vector<MemoryVolume> MemoryVolumesOf(const Value& pod, int64_t node_memory) {
  const auto least = [](int64_t one, int64_t other) { return one <= 0 || (other > 0 && other < one) ? other : one; };
  const PodView view(pod);
  const int64_t most = least(node_memory, MemoryLimitOf(view));
  std::vector<MemoryVolume> volumes;
  for (VolumeView volume : view.Volumes()) {
    if (!IsInMemory(volume)) continue;
    volumes.push_back({std::string(volume.Name()), least(most, LimitOf(volume)), GroupOfVolumes(pod)});
  }
  return volumes;
}

std::optional<int64_t> GroupOfVolumes(const Value& pod) {
  const Value& group = PodView(pod).SecurityContext()["fsGroup"];
  return group.is_null() ? std::nullopt : std::optional(group.AsInt());
}

bool TrustsFolders(const Value& pod) {
  return PodView(pod).SecurityContext()["fsGroupChangePolicy"].AsString() == "OnRootMismatch";
}

Status WrongHostPath(const std::string& path, std::string_view type) {
  const std::string_view wanted = type == "Socket"           ? "socket file"
                                  : type == "CharDevice"     ? "character device"
                                  : type == "BlockDevice"    ? "block device"
                                  : type.starts_with("File") ? "file"
                                                             : "directory";
  return {Code::kFailedPrecondition, "hostPath type check failed: " + path + " is not a " + std::string(wanted)};
}

bool IsMounted(const Value& pod, const Value& volume) {
  return IsUsed(pod, volume, kAsFiles) || IsUsed(pod, volume, kAsDevice);
}

Status CheckUse(const Value& pod, const Value& volume, const VolumePlace& place) {
  const std::string wrong = place.device ? kAsFiles : kAsDevice;
  if (!IsUsed(pod, volume, wrong)) return Status::Ok();
  return {Code::kFailedPrecondition, "volume " + volume["name"].str() + " has volumeMode " +
                                         (place.device ? "Block" : "Filesystem") + ", but is specified in " + wrong};
}

Status CheckNodeAffinity(const Value& pod, const Value& volume, const PodSources& sources, const Value& node) {
  const auto found = sources.claims.find(api::ClaimOf(pod, volume));
  if (found == sources.claims.end()) return Status::Ok();
  const PersistentVolumeView bound(found->second.volume);
  if (bound.RequiredNodes().is_null() || api::MatchesNodeSelector(bound.RequiredNodes(), node)) return Status::Ok();
  return {Code::kFailedPrecondition, "MountVolume.NodeAffinity check failed for volume " + Quote(bound.Name()) +
                                         " : no matching NodeSelectorTerms"};
}

bool IsClaimInUse(const Value& pod, const Value& volume, const std::vector<Value>& others) {
  const std::string claim = api::ClaimOf(pod, volume);
  for (const Value& other : others) {
    const PodView view(other);
    if (view.Namespace() != PodView(pod).Namespace() || view.Phase() != "Running") continue;
    for (const Value& each : view.Volumes()) {
      if (api::ClaimOf(other, each) == claim && IsMounted(other, each)) return true;
    }
  }
  return false;
}

bool ShowsOtherFields(const Value& old, const Value& pod) {
  const PodView before(old);
  const PodView now(pod);
  if (before.Labels() == now.Labels() && before.Annotations() == now.Annotations()) return false;
  const auto volumes = now.Volumes();
  return std::any_of(volumes.begin(), volumes.end(), [](const VolumeView& volume) {
    return !volume.DownwardApi().is_null() || !volume.Projected().is_null();
  });
}

int64_t WatchedLimit(const Value& volume) { return IsInMemory(volume) ? 0 : LimitOf(volume); }

}  // namespace kp::kubelet
