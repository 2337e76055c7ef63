#include "reference/kubelet/runner/container_starter.h"

#include <utility>

#include "reference/base/strings.h"
#include "reference/kubelet/devices/cdi.h"
#include "reference/kubelet/devices/device_claims.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/pod_ips.h"
#include "reference/kubelet/pods/stand_in.h"
#include "reference/kubelet/sources/static_pod.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;

namespace {

constexpr Duration kSourcesRetry = 200ms;

// Source: kubernetes pkg/kubelet/kuberuntime/security_context_others.go, verifyRunAsNonRoot.
std::string ExplainConfig(const Value& pod, const std::string& container, const Status& status) {
  const std::string& why = status.message();
  const bool is_root = why.starts_with("container has runAsNonRoot") || why.starts_with("container's runAsUser");
  return is_root ? why + " (pod: " + Quote(FullNameOf(pod)) + ", container: " + container + ")" : why;
}

}  // namespace

void ContainerStarter::Pull(const std::string& container) {
  const Value& pod = pod_.worker.pod();
  const Tokens tokens = pod_.kubelet.TokensToRead(pod);
  // A static pod may be the apiserver that would be asked.
  if (IsStatic(pod) || !HasSources(pod, tokens)) return OnSources(container, PodSources());
  ReadSources(pod_.kubelet.client, pod, tokens, alive_.Wrap([this, container](const Result<PodSources>& sources) {
    if (sources.ok()) return OnSources(container, *sources);
    // The account of a new namespace comes a moment later, and a server that is away comes back.
    pod_.kubelet.Log(runtime::Severity::kInfo, "pod " + pod_.uid + ": " + sources.status().message());
    pod_.kubelet.env.After(kSourcesRetry, alive_.Wrap([this, container] {
      const PodWorker& worker = pod_.worker;
      const bool ends = worker.IsTerminating() || worker.IsTerminal() || !worker.state().final_reason.empty();
      if (!ends) Pull(container);
    }));
  }));
}

// Only after a pull has failed. Source: kubernetes pkg/kubelet/kubelet.go, SyncPod.
void ContainerStarter::ReportMissingLogins(const std::vector<std::string>& missing) {
  if (!missing.empty()) {
    pod_.kubelet.events.Warning(pod_.worker.pod(), "FailedToRetrieveImagePullSecret",
                                "Unable to retrieve some image pull secrets (" + Join(missing, ", ") +
                                    "); attempting to pull the image may not succeed.");
  }
}

void ContainerStarter::OnSources(const std::string& container, const PodSources& sources) {
  std::vector<Value> images = volume_images_.Of(container);
  if (images.empty()) return Mount(container, sources);
  volume_images_.Get(std::move(images), sources.Logins(pod_.worker.pod()),
                     alive_.Wrap([this, container, sources](const std::string& waiting) {
                       if (waiting.empty()) return Mount(container, sources);
                       if (waiting.starts_with("ErrImagePull"))
                         ReportMissingLogins(sources.MissingLogins(pod_.worker.pod()));
                       pod_.worker.OnNotCreated(container, waiting, pod_.kubelet.Now());
                       pod_.look_again();
                     }));
}

void ContainerStarter::Mount(const std::string& container, const PodSources& sources) {
  PodSources known = sources;
  known.kubelet_folder = pod_.kubelet.options.csi.root;
  volumes_.MountByDrivers(known,
                          [this, container](const Result<PodSources>& mounted) { OnMounted(container, mounted); });
}

void ContainerStarter::OnMounted(const std::string& container, const Result<PodSources>& mounted) {
  const Context& kubelet = pod_.kubelet;
  // The sandbox was lost meanwhile, with its volumes in memory. All is prepared again for the next one.
  if (pod_.worker.state().sandbox != PodState::SandboxPhase::kReady) return pod_.worker.OnPulled(container);
  const Status set_up = mounted.ok() ? volumes_.SetUp(*mounted) : mounted.status();
  if (set_up.ok()) return Prepare(container, *mounted);
  kubelet.events.Warning(pod_.worker.pod(), "FailedMount", set_up.message());
  pod_.worker.OnMountFailed(container, kubelet.Now());
  pod_.look_again();
}

void ContainerStarter::Prepare(const std::string& container, const PodSources& sources) {
  const Context& kubelet = pod_.kubelet;
  if (pod_.worker.state().awaits_volumes) pod_.look_again();  // the status shows the sandbox from now on
  pod_.worker.OnMounted(container);
  // Its status is written later.
  const std::vector<std::string> ips = PodIpsOf(pod_.worker, BothIps(kubelet.node.ip, kubelet.node.second_ip));
  const Value pod = pod_.worker.pod().With("status", WithPodIps(pod_.worker.pod()["status"], ips));
  const ContainerView spec = pod_.worker.SpecOf(container);
  auto config = ContainerConfigOf(pod, spec.value(), volumes_.WithVolumeFiles(spec, sources), kubelet.node);
  if (config.ok() && !pod_.worker.state().has_recursive_read_only)
    config = WithoutRecursiveReadOnly(std::move(*config), spec.value());
  const Status hosts = config.ok() ? volumes_.AddHosts(*config) : Status();
  if (!hosts.ok()) kubelet.Log(runtime::Severity::kError, "pod " + pod_.uid + ": " + hosts.message());
  // The image comes first, as upstream: what is wrong with the rest is reported once it is there.
  Prepared& prepared = prepared_[container];
  prepared.error = config.status();
  prepared.config = config.ok() ? std::move(*config) : ContainerConfig();
  prepared.config.logins = sources.Logins(pod);
  prepared.missing_logins = sources.MissingLogins(pod);
  kubelet.runtime.images().HasImage(std::string(spec.Image()),
                                    alive_.Wrap([this, container](bool present) { GetImage(container, present); }));
}

void ContainerStarter::GetImage(const std::string& container, bool present) {
  const Context& kubelet = pod_.kubelet;
  const ContainerView spec = pod_.worker.SpecOf(container);
  const StandIns stand_ins = kubelet.options.stand_ins ? StandIns::kForMissingImages : StandIns::kNone;
  const Image image{.name = std::string(spec.Image()),
                    .way = WayToImage(pod_.worker.view(), spec, present, stand_ins),
                    .began = kubelet.env.Now()};
  ContainerConfig& config = prepared_.at(container).config;
  if (image.way == ImageWay::kStandIn) StandIn(pod_.worker.pod(), spec.value(), config);
  // Every bundled node has the test image, but a simulated one stores it only when a container needs it.
  if (image.way == ImageWay::kMissing && kubelet.runtime.Version().starts_with("simulated://") &&
      (image.name == "kubeproof/testpod" || image.name == "kubeproof/testpod:latest")) {
    return kubelet.runtime.images().PullImage(
        image.name, {}, alive_.Wrap([this, container](const Status&) { GetImage(container, true); }));
  }
  if (image.way == ImageWay::kMissing)
    return OnImage(container, image, WhyMissing(kubelet.runtime.images(), image.name));
  if (image.way != ImageWay::kPull) return OnImage(container, image, Status::Ok());
  kubelet.events.Normal(ContainerInEvents(pod_.worker.pod(), container), "Pulling",
                        "Pulling image " + Quote(image.name));
  kubelet.runtime.images().PullImage(
      image.name, config.logins,
      alive_.Wrap([this, container, image](const Status& status) { OnImage(container, image, status); }));
}

void ContainerStarter::OnImage(const std::string& container, const Image& image, const Status& status) {
  const Context& kubelet = pod_.kubelet;
  const Value about = ContainerInEvents(pod_.worker.pod(), container);
  if (!status.ok()) {
    const PullFailure failure = ExplainPull(image.name, status, image.way);
    kubelet.events.Warning(about, failure.reason, failure.message);
    kubelet.events.Warning(about, "Failed", "Error: " + failure.waiting.substr(0, failure.waiting.find(':')));
    if (image.way == ImageWay::kPull) ReportMissingLogins(prepared_.at(container).missing_logins);
    pod_.worker.OnNotCreated(container, failure.waiting, kubelet.Now());
    return pod_.look_again();
  }
  const std::string name = Quote(image.name);
  const bool pulled = image.way == ImageWay::kPull;
  kubelet.events.Normal(
      about, "Pulled",
      image.way == ImageWay::kStandIn ? "Container image " + name + " is not on this machine: a stand-in replaces it"
      : pulled ? "Successfully pulled image " + name + " in " + FormatDuration(kubelet.env.Now() - image.began)
               : "Container image " + name + " already present on machine");
  if (pulled) pod_.owner.OnImagePulled();
  const Status& described = prepared_.at(container).error;
  if (!described.ok()) return Postpone(container, "CreateContainerConfigError", described);
  pod_.worker.OnPulled(container);
  pod_.look_again();
}

void ContainerStarter::ShowDevices() {
  const Value& pod = pod_.worker.pod();
  if (!DeviceClaims::HasAny(pod)) return;
  for (ContainerView spec : pod_.worker.view().Containers())
    pod_.worker.SetDevices(std::string(spec.Name()), pod_.kubelet.devices.StatusFor(pod, spec.value()));
}

Status ContainerStarter::AddDevices(const ContainerView& spec, ContainerConfig& config) const {
  const Context& kubelet = pod_.kubelet;
  config.cdi_devices = kubelet.devices.CdiNamesFor(pod_.worker.pod(), spec.value());
  if (config.cdi_devices.empty() || kubelet.runtime.containers().ReadsCdi()) return Status::Ok();
  return AddCdiDevices(ReadCdiFiles(kubelet.env.disk(), kubelet.options.cdi_folders), config.cdi_devices, config);
}

void ContainerStarter::Start(const std::string& container) {
  const PodWorker& worker = pod_.worker;
  const PodState& state = worker.state();
  const ContainerView spec = worker.SpecOf(container);
  // It is prepared again for the next run.
  ContainerConfig config = std::move(prepared_.extract(container).mapped().config);
  config.sandbox_id = state.sandbox_id;
  // They may have changed while its image came.
  config.resources = ResourcesOf(worker.pod(), spec.value(), pod_.kubelet.node);
  if (config.image.empty()) config.image = spec.Image();
  config.spec_image = spec.Image();
  config.attempt = state.containers.at(container).restarts;
  ShowDevices();
  if (const Status added = AddDevices(spec, config); !added.ok())
    return Postpone(container, "CreateContainerError", added);
  const auto target = state.containers.find(spec.value()["targetContainerName"].AsString());
  if (target != state.containers.end()) config.beside = target->second.id;
  pod_.kubelet.runtime.containers().StartContainer(
      config, alive_.Wrap([this, container](const Result<std::string>& id) { OnStarted(container, id); }));
}

void ContainerStarter::OnStarted(const std::string& container, const Result<std::string>& id) {
  const Context& kubelet = pod_.kubelet;
  PodWorker& worker = pod_.worker;
  const Code code = id.status().code();
  if (code == Code::kInvalidArgument) return Postpone(container, "CreateContainerConfigError", id.status());
  if (code == Code::kFailedPrecondition) return Postpone(container, "CreateContainerError", id.status());
  const Value about = ContainerInEvents(worker.pod(), container);
  if (id.ok()) {
    worker.OnStarted(container, *id, kubelet.runtime.containers().ImageOf(*id), kubelet.Now());
    worker.SetUser(container, kubelet.runtime.containers().UserOf(*id));
    kubelet.events.Normal(about, "Created", "Created container: " + container);
    kubelet.events.Normal(about, "Started", "Started container " + container);
  } else {
    worker.OnStartFailed(container, id.status().message(), kubelet.Now());
    kubelet.events.Warning(about, "Failed", "Error: " + id.status().message());
  }
  pod_.look_again();
}

void ContainerStarter::Postpone(const std::string& container, const std::string& reason, const Status& status) {
  const std::string why = ExplainConfig(pod_.worker.pod(), container, status);
  pod_.kubelet.events.Warning(ContainerInEvents(pod_.worker.pod(), container), "Failed", "Error: " + why);
  pod_.worker.OnNotCreated(container, reason + ": " + why, pod_.kubelet.Now());
  pod_.look_again();
}

}  // namespace kp::kubelet
