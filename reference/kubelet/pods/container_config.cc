#include "reference/kubelet/pods/container_config.h"

#include <algorithm>
#include <set>
#include <utility>

#include "reference/api/views/pod.h"
#include "reference/api/views/volume.h"
#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_lists.h"
#include "reference/kubelet/pods/environment.h"
#include "reference/kubelet/pods/oom_score.h"
#include "reference/kubelet/pods/pod_totals.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {

using api::ContainerPortView;
using api::ContainerView;
using api::PodView;
using api::Value;
using api::VolumeMountView;
using api::VolumeView;

namespace {

constexpr size_t kLongestHostname = 63;

bool IsTask(const PodView& pod, const ContainerView& container) {
  const auto is_it = [&](const ContainerView& other) { return other.Name() == container.Name(); };
  const auto init = pod.InitContainers();
  if (std::any_of(init.begin(), init.end(), is_it)) return !container.IsSidecar();
  const auto owner = pod.ControllerOf();
  const auto main = pod.Containers();
  return owner && owner->kind == "Job" && std::any_of(main.begin(), main.end(), is_it);
}

std::vector<std::string> Words(const Value& list) {
  std::vector<std::string> words;
  for (const Value& word : list.items()) words.push_back(word.str());
  return words;
}

// Source: kubernetes pkg/kubelet/kubelet_pods.go, makeMounts.
Status CheckPart(const std::string& path) {
  if (path.starts_with('/'))
    return {Code::kInvalidArgument, "error SubPath `" + path + "` must not be an absolute path"};
  for (std::string_view part : Split(path, '/')) {
    if (part == "..")
      return {Code::kInvalidArgument, "unable to provision SubPath `" + path + "`: must not contain '..'"};
  }
  return Status::Ok();
}

// Unlike in commands, every name of a subPathExpr has to stand for something.
Result<std::string> PartOf(const VolumeMountView& mount, const Variables& variables) {
  std::string part(mount.SubPath());
  if (!mount.SubPathExpr().empty()) {
    std::set<std::string> missing;
    part = Expand(mount.SubPathExpr(), variables, &missing);
    if (!missing.empty()) {
      return Status(Code::kNotFound,
                    "missing value for " + Join(std::vector<std::string>(missing.begin(), missing.end()), ", "));
    }
  }
  const Status checked = CheckPart(part);
  return checked.ok() ? Result<std::string>(std::move(part)) : checked;
}

Propagation PropagationOf(const VolumeMountView& mount) {
  const std::string_view mode = mount.MountPropagation();
  return mode == "Bidirectional"     ? Propagation::kBothWays
         : mode == "HostToContainer" ? Propagation::kFromNode
                                     : Propagation::kNone;
}

Status AddMounts(const PodView& pod, const ContainerView& container, const PodSources& sources,
                 const Variables& variables, ContainerConfig& config) {
  for (VolumeMountView mount : container.VolumeMounts()) {
    for (VolumeView volume : pod.Volumes()) {
      if (volume.Name() != mount.Name()) continue;
      auto place = PlaceOf(pod.object(), volume.value(), sources);
      if (!place.ok()) return place.status();
      auto part = PartOf(mount, variables);
      if (!part.ok()) return part.status();
      const bool read_only = mount.ReadOnly() || place->read_only;
      std::string path(mount.MountPath());
      if (!path.starts_with('/')) path.insert(0, "/");  // as upstream's makeMounts
      Mount added{std::string(mount.Name()), *place, path, *part, read_only, PropagationOf(mount)};
      added.recursive_read_only = WantsRecursiveReadOnly(mount.value());
      config.mounts.push_back(added);
      // A storage driver is asked to mount volumes where this kubelet has them, and must find the folder there.
      const bool is_elsewhere =
          !volume.HostPath().is_null() && part->empty() && place->path != volume.HostPath()["path"].AsString();
      added.container_path = place->path;
      if (is_elsewhere) config.mounts.push_back(std::move(added));
    }
  }
  return Status::Ok();
}

Status AddDevices(const PodView& pod, const ContainerView& container, const PodSources& sources,
                  ContainerConfig& config) {
  for (const Value& device : container.VolumeDevices()) {
    for (VolumeView volume : pod.Volumes()) {
      if (volume.Name() != device["name"].AsString()) continue;
      auto place = PlaceOf(pod.object(), volume.value(), sources);
      if (!place.ok()) return place.status();
      config.mounts.push_back({std::string(volume.Name()), *place, device["devicePath"].str(), "", false});
    }
  }
  return Status::Ok();
}

// Nothing is filtered unless the pod asks for it. Source: kubernetes pkg/kubelet/kuberuntime/helpers.go,
// fieldSeccompProfile.
void AddSeccomp(const Value& profile, const NodeFacts& node, Security& security) {
  const std::string_view type = profile["type"].AsString();
  if (type == "RuntimeDefault") security.seccomp = Seccomp::kRuntimeDefault;
  if (type != "Localhost") return;
  security.seccomp = Seccomp::kProfile;
  security.seccomp_profile = node.seccomp_folder + "/" + profile["localhostProfile"].str();
}

// The container's own settings win over the pod's.
Security SecurityOf(const PodView& pod, const ContainerView& container, const NodeFacts& node) {
  const Value& own = container.SecurityContext();
  const Value& all = pod.SecurityContext();
  const auto choose = [&](std::string_view field) { return own.Has(field) ? own[field] : all[field]; };
  Security security;
  if (!choose("runAsUser").is_null()) security.user = choose("runAsUser").AsInt();
  if (!choose("runAsGroup").is_null()) security.group = choose("runAsGroup").AsInt();
  for (const Value& group : all["supplementalGroups"].items()) security.groups.push_back(group.AsInt());
  if (all.Has("fsGroup")) security.groups.push_back(all["fsGroup"].AsInt());
  security.has_image_groups = all["supplementalGroupsPolicy"].AsString() != "Strict";
  security.must_not_be_root = choose("runAsNonRoot").AsBool();
  security.privileged = own["privileged"].AsBool();
  security.read_only_root = own["readOnlyRootFilesystem"].AsBool();
  security.may_gain_privileges = own["allowPrivilegeEscalation"].AsBool(true);
  security.add_capabilities = Words(own["capabilities"]["add"]);
  security.drop_capabilities = Words(own["capabilities"]["drop"]);
  security.sees_kernel_files = security.privileged || own["procMount"].AsString() == "Unmasked";
  AddSeccomp(choose("seccompProfile"), node, security);
  return security;
}

}  // namespace

bool WantsRecursiveReadOnly(const Value& mount) {
  const std::string_view mode = VolumeMountView(mount).RecursiveReadOnly();
  return VolumeMountView(mount).ReadOnly() && (mode == "Enabled" || mode == "IfPossible");
}

// Source: kubernetes pkg/kubelet/kubelet_pods.go, resolveRecursiveReadOnly.
Result<ContainerConfig> WithoutRecursiveReadOnly(ContainerConfig config, const Value& container) {
  const ContainerView spec(container);
  for (VolumeMountView mount : spec.VolumeMounts()) {
    if (mount.RecursiveReadOnly() != "Enabled") continue;
    return Status(Code::kInvalidArgument,
                  "failed to resolve recursive read-only mode: volume " + Quote(mount.Name()) +
                      " requested recursive read-only mode, but it is not supported by the runtime");
  }
  for (Mount& mount : config.mounts) mount.recursive_read_only = false;
  return Result<ContainerConfig>(std::move(config));
}

Resources ResourcesOf(const Value& pod, const Value& container, const NodeFacts& node) {
  Resources resources = CgroupSettingsOf(WithInheritedLimits(pod, container));
  resources.oom_score_adjustment = OomScoreAdjustmentOf(pod, container, node.memory_bytes);
  return resources;
}

Result<ContainerConfig> ContainerConfigOf(const Value& pod, const Value& container, const PodSources& sources,
                                          const NodeFacts& node) {
  auto environment = EnvironmentOf(pod, container, sources, node);
  if (!environment.ok()) return environment.status();
  const Variables variables = ByName(*environment);
  const PodView whole(pod);
  const ContainerView spec(container);
  ContainerConfig config;
  config.environment = std::move(*environment);
  config.name = spec.Name();
  for (const Value& word : spec.Command()) config.command.push_back(Expand(word.AsString(), variables));
  for (const Value& word : spec.Args()) config.args.push_back(Expand(word.AsString(), variables));
  config.folder = container["workingDir"].str();
  config.resources = ResourcesOf(pod, container, node);
  config.security = SecurityOf(whole, spec, node);
  config.is_task = IsTask(whole, spec);
  config.terminal = container["tty"].AsBool();
  config.input = container["stdin"].AsBool();
  config.input_once = container["stdinOnce"].AsBool();
  config.stop_signal = container["lifecycle"]["stopSignal"].str();
  config.message_path = container["terminationMessagePath"].str();
  config.message_from_log = container["terminationMessagePolicy"].AsString() == "FallbackToLogsOnError";
  Status status = AddMounts(whole, spec, sources, variables, config);
  if (status.ok()) status = AddDevices(whole, spec, sources, config);
  if (status.ok() && config.security.must_not_be_root && config.security.user == 0)
    status = {Code::kInvalidArgument, "container's runAsUser breaks non-root policy"};
  return status.ok() ? Result<ContainerConfig>(std::move(config)) : Result<ContainerConfig>(status);
}

std::string FullNameOf(const Value& pod) {
  const PodView view(pod);
  return std::string(view.Name()) + "_" + std::string(view.Namespace()) + "(" + std::string(view.Uid()) + ")";
}

// Source: kubernetes pkg/kubelet/container/ref.go, GenerateContainerRef.
Value ContainerInEvents(const Value& pod, std::string_view container) {
  for (std::string_view list : kContainerLists) {
    for (ContainerView spec : pod["spec"][list].items()) {
      if (spec.Name() == container)
        return pod.With("fieldPath", "spec." + std::string(list) + "{" + std::string(container) + "}");
    }
  }
  return pod;
}

std::string HostnameOf(const Value& pod) {
  const PodView view(pod);
  std::string name(view.HostnameOverride());
  if (name.empty()) name = view.Hostname();
  if (name.empty()) name = view.Name();
  if (name.size() <= kLongestHostname) return name;
  name.resize(kLongestHostname);
  while (name.ends_with("-") || name.ends_with(".")) name.pop_back();
  return name;
}

std::string FullHostnameOf(const Value& pod, const std::string& cluster_domain) {
  const PodView view(pod);
  if (view.Subdomain().empty() || !view.HostnameOverride().empty()) return HostnameOf(pod);
  return HostnameOf(pod) + "." + std::string(view.Subdomain()) + "." + std::string(view.Namespace()) + ".svc." +
         cluster_domain;
}

Value WithPortNumber(const Value& handler, const Value& container) {
  Value resolved = handler;
  for (std::string_view kind : {"httpGet", "tcpSocket"}) {
    const std::string name = handler[kind]["port"].str();
    if (const auto number = ParseInt(name)) resolved = resolved.With({kind, "port"}, *number);
    for (ContainerPortView port : ContainerView(container).Ports()) {
      if (!name.empty() && port.Name() == name) resolved = resolved.With({kind, "port"}, port.ContainerPort());
    }
  }
  return resolved;
}

}  // namespace kp::kubelet
