#include "reference/containers/runtime/process_containers.h"

#include <utility>

#include "reference/base/strings.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/kernel/mount_calls.h"
#include "reference/containers/runtime/container_mounts.h"
#include "reference/containers/runtime/container_program.h"
#include "reference/containers/runtime/container_spec.h"
#include "reference/containers/runtime/log_links.h"
#include "reference/containers/runtime/pod_spec.h"
#include "reference/kubelet/pods/sandbox_config.h"
#include "reference/kubelet/volumes/sub_path.h"

namespace kp::containers {
namespace {

constexpr int64_t kSharedMemoryLimit = 64 << 20;  // as containerd's

}  // namespace

ProcessContainers::ProcessContainers(runtime::Env& env, const Parts& parts, Options options)
    : env_(env),
      parts_(parts),
      options_(std::move(options)),
      random_(env.random().Fork("containers")),
      hierarchies_(FindWritableHierarchies()),
      // Traced containers, whose network is on the loopback range, have no mounts of their own.
      has_recursive_read_only_(!LoopbackNetwork::At(parts.network.path()) && CanMakeTreesReadOnly()),
      probes_(env, Access()) {}

ContainerAccess ProcessContainers::Access() const {
  ContainerAccess access;
  access.in_network = [this](const std::function<void()>& open) { parts_.network.Inside(open); };
  access.address_of = [this](const std::string& id) {
    const PodSpec* pod = parts_.pods.PodOf(id);
    return pod == nullptr ? std::nullopt : std::optional(pod->address);
  };
  access.run = [this](const std::string& id, const std::vector<std::string>& command, Duration limit,
                      Completion<Result<ProgramEnd>> done) {
    RunToEnd(env_, parts_.pods.SocketOfContainer(id), id, command, limit, std::move(done));
  };
  return access;
}

void ProcessContainers::RunSandbox(const kubelet::SandboxConfig& config, Completion<Result<kubelet::Sandbox>> done) {
  if (const Status able = kubelet::CheckHandler(config.handler); !able.ok()) {
    return env_.Post([done = std::move(done), able] { done(able); });
  }
  PodSpec pod = SpecOf(config, parts_.volumes, parts_.network);
  pod.id = HexEncode(random_.Bytes(32));
  pod.hierarchies = hierarchies_;
  pod.lifeline = options_.lifeline;
  pod.has_recursive_read_only = has_recursive_read_only_;
  if (config.host_network) pod.address = options_.node_ip;
  // What the containers of the pod have as /dev/shm.
  if (!config.host_ipc) pod.memory.push_back({parts_.pods.FolderOf(pod.id) + "/shm", kSharedMemoryLimit, true});
  // Two clusters of one machine share its control groups, never a folder. Tools find a pod's cgroup by its UID.
  pod.group = "kubeproof/" + HexEncode(Sha256(options_.node_folder)).substr(0, 12) + "/" + pod.id.substr(0, 12) +
              "-pod" + pod.uid;
  parts_.sandboxes.Run(config, std::move(pod),
                       {{"resolv.conf", config.resolv_conf}, {"hostname", config.hostname + "\n"}}, std::move(done));
}

Status ProcessContainers::LimitSandbox(const std::string& id, const kubelet::Resources& resources) {
  const PodSpec* pod = parts_.pods.Find(id);
  if (pod == nullptr) return {Code::kNotFound, "sandbox is gone"};
  return Cgroup(pod->hierarchies, pod->group).LimitTotal(LimitsOf(resources));
}

Result<ContainerSpec> ProcessContainers::Describe(kubelet::ContainerConfig config) {
  const PodSpec* pod = parts_.pods.Find(config.sandbox_id);
  if (pod == nullptr) return Status(Code::kNotFound, "sandbox is gone");
  const auto image = parts_.images.Use(config.image);
  if (!image.ok()) return image.status();
  for (kubelet::Mount& mount : config.mounts) {
    mount.place.path = parts_.volumes.PathOf(pod->uid, mount.volume, mount.place);
    if (mount.sub_path.empty()) continue;
    // A volume in memory exists only below the supervisor's root.
    std::string root = parts_.pods.SeenFromOutside(pod->uid, mount.place.path);
    root.resize(root.size() - mount.place.path.size());
    const auto sub_path = kubelet::ResolveSubPath(mount, mount.place.path, config.name,
                                                  [&](const std::string& path) { return LinkTargetAt(root + path); });
    if (!sub_path.ok()) return sub_path.status();
    mount.sub_path = *sub_path;
  }
  auto spec = SpecOf(config, *image, pod->hostname);
  if (!spec.ok()) return spec;
  spec->id = HexEncode(random_.Bytes(32));
  spec->log_path = parts_.logs.FileOf(pod->uid, config.name, config.attempt);
  if (!config.message_path.empty()) {
    spec->message_path = spec->log_path + ".message";
    spec->mounts.push_back({spec->message_path, "", config.message_path});
  }
  spec->mounts = AllMounts(*pod, parts_.pods.FolderOf(pod->id), *spec);
  return spec;
}

void ProcessContainers::StartContainer(const kubelet::ContainerConfig& config, Completion<Result<std::string>> done) {
  auto spec = Describe(config);
  if (!spec.ok()) {
    const bool refused = spec.status().code() == Code::kInvalidArgument;
    const Status why(refused ? Code::kInvalidArgument : Code::kFailedPrecondition, spec.status().message());
    return env_.Post([done = std::move(done), why] { done(why); });
  }
  // Those of pods that have gone.
  std::erase_if(image_of_, [this](const auto& entry) { return parts_.pods.PodOf(entry.first) == nullptr; });
  const auto image = parts_.images.Find(config.image);
  const std::string digest = image.ok() ? DigestOf(*image, config.image) : "";
  auto started = [this, digest, name = config.name, log = spec->log_path,
                  done = std::move(done)](const Result<std::string>& id) {
    if (id.ok()) {
      image_of_[*id] = digest;
      OnStarted(*id, name, log);
    }
    done(id);
  };
  parts_.pods.Start(config.sandbox_id, std::move(*spec), alive_.Wrap(std::move(started)));
}

void ProcessContainers::OnStarted(const std::string& id, const std::string& name, const std::string& log_path) {
  const PodSpec* pod = parts_.pods.PodOf(id);
  if (options_.log_links.empty() || pod == nullptr) return;
  const Status linked = LinkLog(options_.log_links, *pod, name, id, log_path);
  if (!linked.ok()) env_.Log(runtime::Severity::kWarning, "containers", linked.message());
}

std::string ProcessContainers::ImageOf(const std::string& id) const {
  const auto image = image_of_.find(id);
  return image == image_of_.end() ? "" : image->second;
}

// The supervisor of a pod may be of an earlier release, which would ignore the field.
bool ProcessContainers::HasRecursiveReadOnly(const std::string& sandbox_id) const {
  const PodSpec* pod = parts_.pods.Find(sandbox_id);
  return pod == nullptr ? has_recursive_read_only_ : pod->has_recursive_read_only;
}

void ProcessContainers::UpdateContainer(const std::string& id, const kubelet::Resources& resources,
                                        Completion<Status> done) {
  const PodSpec* pod = parts_.pods.PodOf(id);
  Status updated(Code::kNotFound, "container is gone");
  if (pod != nullptr) updated = Cgroup(pod->hierarchies, pod->group + "/" + id).Limit(LimitsOf(resources));
  env_.Post([done = std::move(done), updated] { done(updated); });
}

Result<kubelet::ContainerUsage> ProcessContainers::Usage(const std::string& id) {
  const PodSpec* pod = parts_.pods.PodOf(id);
  if (pod == nullptr) return Status(Code::kNotFound, "container not running");
  const CgroupUsage usage = Cgroup(pod->hierarchies, pod->group + "/" + id).Usage();
  return kubelet::ContainerUsage{usage.cpu_nanos,      usage.memory_bytes, usage.processes,
                                 usage.inactive_bytes, usage.rss_bytes,    usage.swap_bytes};
}

}  // namespace kp::containers
