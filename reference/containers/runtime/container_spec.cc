#include "reference/containers/runtime/container_spec.h"

#include <algorithm>
#include <map>

#include "reference/base/strings.h"
#include "reference/containers/runtime/kernel_paths.h"
#include "reference/containers/runtime/signal_number.h"
#include "reference/containers/seccomp/capabilities.h"
#include "reference/containers/seccomp/seccomp_file.h"
#include "reference/containers/seccomp/seccomp_profile.h"

namespace kp::containers {
namespace {

// The pod's own command replaces the image's, and then its arguments as well (core/v1 Container).
std::vector<std::string> Arguments(const kubelet::ContainerConfig& config, const ImageConfig& image) {
  std::vector<std::string> words = config.command.empty() ? image.entrypoint : config.command;
  const auto& rest = config.args.empty() && config.command.empty() ? image.command : config.args;
  words.insert(words.end(), rest.begin(), rest.end());
  return words;
}

// Later ones win, each name stands once.
std::vector<std::string> Environment(const kubelet::ContainerConfig& config, const ImageConfig& image,
                                     const std::string& hostname) {
  std::vector<std::pair<std::string, std::string>> entries = {{"HOSTNAME", hostname}};
  for (const std::string& entry : image.environment) {
    entries.emplace_back(entry.substr(0, entry.find('=')),
                         entry.substr(std::min(entry.find('='), entry.size() - 1) + 1));
  }
  entries.insert(entries.end(), config.environment.begin(), config.environment.end());
  std::vector<std::string> environment;
  for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
    const bool again =
        std::any_of(entry + 1, entries.end(), [&](const auto& later) { return later.first == entry->first; });
    if (!again) environment.push_back(entry->first + "=" + entry->second);
  }
  return environment;
}

// A kubelet takes no group from the image, only that which the user has in its files.
// Source: kubernetes pkg/kubelet/kuberuntime/kuberuntime_image.go, getImageUser; kubernetes/kubernetes issue 61967.
Result<std::string> UserOf(const kubelet::Security& security, const std::string& image_user) {
  std::string user = security.user ? std::to_string(*security.user) : image_user.substr(0, image_user.find(':'));
  if (security.group) user += ":" + std::to_string(*security.group);
  if (user.starts_with(":")) user = "0" + user;
  if (!security.must_not_be_root) return user;
  const std::string name = user.substr(0, user.find(':'));
  if (name.empty() || name == "0" || name == "root") {
    return Status(Code::kInvalidArgument, "container has runAsNonRoot and image will run as root");
  }
  if (!ParseInt(name)) {
    return Status(Code::kInvalidArgument, "container has runAsNonRoot and image has non-numeric user (" + name +
                                              "), cannot verify user is non-root");
  }
  return user;
}

Result<uint64_t> CapabilitiesOf(const kubelet::Security& security) {
  auto added = ParseCapabilities(security.privileged ? std::vector<std::string>{"ALL"} : security.add_capabilities);
  auto dropped = ParseCapabilities(security.drop_capabilities);
  if (!added.ok()) return added;
  if (!dropped.ok()) return dropped;
  return (DefaultCapabilities() & ~*dropped) | *added;
}

MountSpec MountOf(const kubelet::Mount& mount) {
  const bool in_memory = mount.place.kind == kubelet::VolumePlace::Kind::kMemory;  // the node never sees it
  const std::string propagation = in_memory                                                  ? ""
                                  : mount.propagation == kubelet::Propagation::kBothWays     ? "shared"
                                  : mount.propagation == kubelet::Propagation::kFromNode     ? "slave"
                                  : mount.place.kind == kubelet::VolumePlace::Kind::kMounted ? "late"
                                                                                             : "";
  const bool of_image = mount.place.kind == kubelet::VolumePlace::Kind::kImage;
  return {mount.place.path,   mount.sub_path, mount.container_path, mount.read_only,
          mount.place.device, of_image,       propagation,          mount.recursive_read_only};
}

// What an image declares by VOLUME, as far as the pod mounts nothing there.
std::vector<std::string> VolumesOf(const kubelet::ContainerConfig& config, const ImageConfig& image) {
  std::vector<std::string> volumes;
  for (const std::string& folder : image.volumes) {
    const bool covered =
        std::ranges::any_of(config.mounts, [&](const auto& mount) { return mount.container_path == folder; });
    if (!covered) volumes.push_back(folder);
  }
  return volumes;
}

// Programs for the kernel; "" for none.
Result<std::string> SeccompOf(const kubelet::Security& security, uint64_t capabilities) {
  if (security.privileged || security.seccomp == kubelet::Seccomp::kUnconfined) return std::string();
  if (security.seccomp == kubelet::Seccomp::kProfile) return SeccompProgramOfFile(security.seccomp_profile);
  // Making one takes a millisecond, and nearly all containers have the same.
  static std::map<uint64_t, std::string> programs;
  std::string& program = programs[capabilities];
  if (!program.empty()) return program;
  auto made = DefaultSeccompProgram(capabilities);
  if (made.ok()) program = *made;
  return made;
}

}  // namespace

CgroupLimits LimitsOf(const kubelet::Resources& resources) {
  return {resources.cpu_shares, resources.cpu_quota_micros, resources.memory_bytes, 0};
}

Result<ContainerSpec> SpecOf(const kubelet::ContainerConfig& config, const Image& image, const std::string& hostname) {
  const kubelet::Security& security = config.security;
  auto user = UserOf(security, image.config.user);
  auto capabilities = CapabilitiesOf(security);
  if (!user.ok()) return user.status();
  if (!capabilities.ok()) return capabilities.status();
  auto seccomp = SeccompOf(security, *capabilities);
  if (!seccomp.ok()) return seccomp.status();
  ContainerSpec spec;
  spec.name = config.name;
  spec.attempt = config.attempt;
  spec.spec_image = config.spec_image;
  spec.layers = image.layers;
  spec.read_only_root = security.read_only_root;
  spec.privileged = security.privileged;
  if (!security.sees_kernel_files) {
    spec.hidden = HiddenKernelPaths();
    spec.read_only_paths = ReadOnlyKernelPaths();
  }
  spec.volumes = VolumesOf(config, image.config);
  for (const kubelet::Mount& mount : config.mounts) spec.mounts.push_back(MountOf(mount));
  spec.beside = config.beside;
  spec.resources = LimitsOf(config.resources);
  spec.message_from_log = config.message_from_log;
  spec.oom_score_adjustment = config.resources.oom_score_adjustment;
  spec.stop_signal = SignalNumber(config.stop_signal.empty() ? image.config.stop_signal : config.stop_signal);
  ProcessSpec& process = spec.process;
  process.arguments = Arguments(config, image.config);
  process.environment = Environment(config, image.config, hostname);
  process.folder = !config.folder.empty() ? config.folder : image.config.folder.empty() ? "/" : image.config.folder;
  process.user = *user;
  process.groups = security.groups;
  process.image_groups = security.has_image_groups;
  process.capabilities = static_cast<int64_t>(*capabilities);
  process.no_new_privileges = !security.may_gain_privileges;
  process.terminal = config.terminal;
  process.input = config.input;
  process.input_once = config.input_once;
  process.seccomp = std::move(*seccomp);
  if (process.arguments.empty()) return Status(Code::kFailedPrecondition, "no command specified");
  return spec;
}

}  // namespace kp::containers
