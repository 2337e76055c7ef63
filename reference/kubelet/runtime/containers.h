// Containers and the sandboxes that those of a pod share (CRI RuntimeService).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/completion.h"
#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reference/kubelet/runtime/volumes.h"

namespace kp::kubelet {

// A volume that lies in memory. It goes with the sandbox.
struct MemoryVolume {
  std::string name;
  int64_t limit_bytes = 0;            // 0: the system's
  std::optional<int64_t> group = {};  // that it belongs to; nothing: root's
};

// A port of the node that leads to the pod.
struct HostPort {
  int number = 0;
  int container_port = 0;
  std::string protocol;  // "TCP"
  std::string ip;        // "": at all addresses of the node
};

// Whose processes the containers of a pod see.
enum class Processes : unsigned char {
  kOwn,   // each its own
  kPod,   // all of the pod's
  kNode,  // all of the node's
};

struct SandboxConfig {
  std::string ns;
  std::string name;
  std::string uid;
  std::string hostname;
  bool host_network = false;
  std::vector<MemoryVolume> memory_volumes = {};
  std::string resolv_conf = {};  // the text of its containers' /etc/resolv.conf
  // For runtimes that care for the network of their node; else the proxy does.
  std::vector<HostPort> host_ports = {};
  Processes processes = Processes::kOwn;
  bool host_ipc = false;                            // shares memory and queues with the node
  std::string handler = {};                         // of its RuntimeClass; "": the usual one
  bool privileged = false;                          // a container of it will be
  std::map<std::string, std::string> sysctls = {};  // settings of the kernel for this pod alone: "net.core.somaxconn"
  std::string networks = {};  // further ones, as its annotation k8s.v1.cni.cncf.io/networks names them
};

struct Sandbox {
  std::string id;
  std::string ip;
  std::string second_ip = {};  // of the other family
};

// Whether what is mounted inside of a volume later shows on the other side (core/v1 VolumeMount, mountPropagation).
enum class Propagation : unsigned char {
  kNone,
  kFromNode,
  kBothWays,
};

struct Mount {
  std::string volume;  // its name in the pod
  VolumePlace place;
  std::string container_path;
  std::string sub_path;  // the part of the volume that is mounted; a device has none
  bool read_only = false;
  Propagation propagation = Propagation::kNone;
  bool recursive_read_only = false;  // the mounts below it are read-only too
};

struct Resources {  // 0: no limit
  int64_t cpu_shares = 0;
  int64_t cpu_quota_micros = 0;  // per 100 ms
  int64_t memory_bytes = 0;
  int64_t oom_score_adjustment = 0;
};

// Which system calls a container may make.
enum class Seccomp : unsigned char {
  kUnconfined,
  kRuntimeDefault,
  kProfile,  // a file of the node says it
};

struct Security {
  std::optional<int64_t> user;  // none: the image's
  std::optional<int64_t> group;
  std::vector<int64_t> groups;
  bool has_image_groups = true;  // also those that the image's /etc/group gives its user
  bool must_not_be_root = false;
  bool privileged = false;
  bool read_only_root = false;
  bool may_gain_privileges = true;
  std::vector<std::string> add_capabilities;  // "NET_ADMIN", "ALL"
  std::vector<std::string> drop_capabilities;
  Seccomp seccomp = Seccomp::kUnconfined;
  std::string seccomp_profile;     // the path of kProfile
  bool sees_kernel_files = false;  // also those of /proc and /sys that are hidden from containers or cannot be written
};

struct ContainerConfig {
  std::string sandbox_id;
  std::string name;
  std::string image;
  std::vector<std::string> logins;  // for its registry
  std::vector<std::string> command;
  std::vector<std::string> args;
  int64_t attempt = 0;  // 0 for the first run in the pod
  std::vector<std::pair<std::string, std::string>> environment;
  std::string folder;  // "": the image's
  std::vector<Mount> mounts;
  Resources resources;
  Security security;
  bool terminal = false;
  bool input = false;
  bool input_once = false;        // it ends with the first client that was attached to it
  std::string beside;             // a running container of the pod, by id, whose processes it sees; "": as the pod says
  std::string stop_signal;        // "SIGINT"; "": the image's
  std::string message_path;       // the file in the container that it may write its termination message to
  bool message_from_log = false;  // that is the end of its log when it failed without any
  std::vector<std::string> cdi_devices = {};  // for runtimes that read the node's CDI files: "vendor.com/class=device"
  std::string spec_image = {};  // as the pod names it, also of a stand-in; kept for a kubelet that starts again
  bool is_task = false;         // something waits for its end: it is an init container, or one of a Job
};

struct ContainerExit {
  std::string id;
  int exit_code = 0;
  std::string reason;  // "Completed", "Error", "OOMKilled"
  WallTime finished_at{};
  std::string message;  // its termination message
};

// A pod that runs, as a kubelet finds it at its start.
struct FoundContainer {
  std::string name;
  int64_t attempt = 0;
  bool running = false;
  WallTime started_at{};
  ContainerExit exit;           // has the id in any case
  std::string spec_image = {};  // "": an earlier release has started it
};

struct FoundPod {
  SandboxConfig config;
  Sandbox sandbox;
  std::vector<FoundContainer> containers;
};

struct ContainerUsage {
  uint64_t cpu_nanos = 0;       // since its start
  uint64_t memory_bytes = 0;    // its working set
  uint64_t processes = 0;       // with their threads
  uint64_t inactive_bytes = 0;  // of the page cache, beside the working set
  uint64_t rss_bytes = 0;       // anonymous memory
  uint64_t swap_bytes = 0;
};

// The identity with which a container's first process started.
struct ContainerUser {
  int64_t user = 0;
  int64_t group = 0;
  std::vector<int64_t> groups;  // including `group`
};

struct ProbeResult {
  Status status;             // why it failed
  std::string warning = {};  // of one that passed: what is odd about it
  bool unmade = false;       // it could not be made: `status` says why, and nothing is known of the container
};

// The messages of errors are shown in the pod's status and events.
class ContainerService {
 public:
  virtual ~ContainerService() = default;
  // Pods that run since an earlier kubelet. Called once, before all others.
  virtual void Recover(Completion<std::vector<FoundPod>> done) = 0;
  virtual void RunSandbox(const SandboxConfig& config, Completion<Result<Sandbox>> done) = 0;
  // Limits all containers of the sandbox together. A runtime that does not manage the pod's cgroup ignores this.
  virtual Status LimitSandbox(const std::string& /*id*/, const Resources& /*resources*/) { return Status::Ok(); }
  // Kills what still runs in it and removes it.
  virtual void RemoveSandbox(const std::string& id, Completion<Status> done) = 0;
  // A sandbox has ended by itself, with all that ran in it; the exits were reported before.
  virtual void OnSandboxLost(std::function<void(const std::string& id)> on_lost) = 0;
  // Creates and starts; the container's id. kInvalidArgument: the pod asks for what cannot be. kFailedPrecondition: it
  // could not be created. Every other error is of its start.
  virtual void StartContainer(const ContainerConfig& config, Completion<Result<std::string>> done) = 0;
  // By what the image of a container that was started here is known: "docker.io/library/busybox@sha256:...", or
  // "sha256:..." where no registry gave it. "" for others.
  virtual std::string ImageOf(const std::string& id) const = 0;
  // Whether it follows supplementalGroupsPolicy and reports the users of containers.
  virtual bool ReportsUsers() const { return false; }
  virtual std::optional<ContainerUser> UserOf(const std::string& /*id*/) const { return std::nullopt; }
  // Whether it follows `recursive_read_only` in this sandbox. For "", the answer is that of the default handler.
  virtual bool HasRecursiveReadOnly(const std::string& /*sandbox_id*/) const { return false; }
  // Other limits for one that runs.
  virtual void UpdateContainer(const std::string& id, const Resources& resources, Completion<Status> done) = 0;
  // The signal that it stops at, and SIGKILL after `grace`. The exit is reported by OnExit.
  virtual void StopContainer(const std::string& id, Duration grace) = 0;
  virtual void OnExit(std::function<void(const ContainerExit&)> on_exit) = 0;
  // A probe (core/v1 Probe: exec, httpGet, tcpSocket, grpc).
  virtual void Probe(const std::string& id, const api::Value& probe, Completion<ProbeResult> done) = 0;
  // Runs a lifecycle handler (core/v1 LifecycleHandler) of the container, to its end.
  virtual void RunHook(const std::string& id, const api::Value& handler, Completion<Status> done) = 0;
  // Whether it gives containers their `cdi_devices`. Else the kubelet says what these are.
  virtual bool ReadsCdi() const { return false; }
  // kNotFound for a container that does not run.
  virtual Result<ContainerUsage> Usage(const std::string& id) = 0;
};

}  // namespace kp::kubelet
