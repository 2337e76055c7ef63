#include "reference/containers/host_features.h"

#include <fcntl.h>
#include <sched.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <functional>

#include "reference/base/strings.h"
#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/mount_calls.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/kernel/user_namespace.h"
#include "reference/containers/seccomp/seccomp_profile.h"
#include "reference/containers/traced/tracer.h"

namespace kp::containers {
namespace {

// Tries in a child of its own, whose namespaces and mounts end with it.
Status TryApart(const std::function<Status()>& attempt) {
  int report[2];
  if (pipe2(report, O_CLOEXEC) != 0) return SystemError("make a pipe");
  Fd from(report[0]);
  Fd to(report[1]);
  const pid_t child = fork();
  if (child < 0) return SystemError("start a process");
  if (child == 0) {
    const std::string why = attempt().message();
    _exit(write(to.get(), why.data(), why.size()) < 0 ? 1 : 0);
  }
  to.Reset();
  char why[512];
  const ssize_t size = read(from.get(), why, sizeof why);
  int status = 0;
  waitpid(child, &status, 0);
  if (size > 0) return {Code::kFailedPrecondition, {why, static_cast<size_t>(size)}};
  return status == 0 ? Status::Ok() : Status(Code::kFailedPrecondition, "the attempt was killed");
}

Status Unshare(int flags) { return unshare(flags) == 0 ? Status::Ok() : SystemError("unshare"); }

Status TryNamespaces() { return Unshare(CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWIPC | CLONE_NEWUTS | CLONE_NEWCGROUP); }

// As containers get their files.
Status TryOverlay() {
  const bool in_user_namespace = InUserNamespace();
  if (Status apart = Unshare(CLONE_NEWNS); !apart.ok()) return apart;
  if (mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) return SystemError("make mounts private");
  // On a folder that is there also where /tmp is not.
  if (mount("tmpfs", "/proc", "tmpfs", 0, nullptr) != 0) return SystemError("mount tmpfs on /proc");
  for (const char* folder : {"/proc/lower", "/proc/upper", "/proc/work", "/proc/root"}) {
    if (Status made = MakeFolders(folder); !made.ok()) return made;
  }
  const std::string layers = std::string("lowerdir=/proc/lower,upperdir=/proc/upper,workdir=/proc/work") +
                             (in_user_namespace ? ",userxattr" : "");
  const bool mounted = mount("overlay", "/proc/root", "overlay", 0, layers.c_str()) == 0;
  return mounted ? Status::Ok() : SystemError("mount overlay");
}

Status TryPropagation() {
  if (Status apart = Unshare(CLONE_NEWNS); !apart.ok()) return apart;
  return Fd(OpenTree(AT_FDCWD, "/", OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC)) ? Status::Ok() : SystemError("copy a mount");
}

Status TryPodNetwork() {
  if (Status apart = Unshare(CLONE_NEWNET); !apart.ok()) return apart;
  auto links = Netlink::Open();
  if (!links.ok()) return links.status();
  Fd own(open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC));
  Status status = links->AddBridge("probe0");
  return status.ok() ? links->AddVeth("probe1", "probe2", own) : status;
}

Status TryCgroup(std::string_view controller) {
  std::vector<CgroupHierarchy> fitting;
  for (const CgroupHierarchy& hierarchy : FindHierarchies()) {
    for (const std::string& each : hierarchy.controllers) {
      if (each == controller) fitting.push_back(hierarchy);
    }
  }
  if (fitting.empty()) return {Code::kFailedPrecondition, "no control group hierarchy has it"};
  return Cgroup(fitting, "kubeproof-probe-" + std::to_string(getpid())).Probe();
}

Status TryNftables() {
  if (Status apart = Unshare(CLONE_NEWNET); !apart.ok()) return apart;
  constexpr int kNetfilter = 12;  // NETLINK_NETFILTER
  Fd socket(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, kNetfilter));
  return socket ? Status::Ok() : SystemError("open a netfilter socket");
}

}  // namespace

std::vector<HostFeature> ProbeHost() {
  std::vector<HostFeature> features = {
      {"namespaces", "pods with processes, files and names of their own", true, TryApart(TryNamespaces)},
      {"overlayfs", "images whose layers containers share", true, TryApart(TryOverlay)},
      {"veth and bridge", "a network for pods, nodes apart from each other", true, TryApart(TryPodNetwork)},
      {"seccomp filters", "the RuntimeDefault profile", true, DefaultSeccompProgram(0).status()},
  };
  for (const auto& [controller, enables] :
       {std::pair("cpu", "limits.cpu, requests.cpu"), std::pair("memory", "limits.memory, OOMKilled"),
        std::pair("pids", "a limit of processes per pod")}) {
    features.push_back({std::string("cgroup ") + controller, enables, false, TryCgroup(controller)});
  }
  features.push_back({"netfilter", "partitions", false, TryApart(TryNftables)});
  features.push_back({"mount copies", "mountPropagation of volumes", false, TryApart(TryPropagation)});
  features.push_back(
      {"user namespaces", "containers for ordinary users", false, TryApart([] { return Unshare(CLONE_NEWUSER); })});
  features.push_back({"tracing", "containers without any of these", false, CanTraceContainers()});
  return features;
}

Status CanRunContainers() {
  if (geteuid() != 0) return {Code::kFailedPrecondition, "root"};
  for (const auto& [name, attempt] : {std::pair("namespaces", &TryNamespaces), std::pair("overlayfs", &TryOverlay),
                                      std::pair("veth and bridge", &TryPodNetwork)}) {
    Status works = TryApart(attempt);
    if (!works.ok()) return {Code::kFailedPrecondition, std::string(name) + ": " + works.message()};
  }
  return Status::Ok();
}

Status CanTraceContainers() {
  const pid_t child = fork();
  if (child < 0) return SystemError("start a process");
  if (child == 0) {
    traced::Guest guest{.paths = traced::GuestPaths("/", "")};
    _exit(traced::RunTraced(
        guest, [](const std::function<Status()>& begin) { _exit(begin().ok() && access("/", F_OK) == 0 ? 0 : 1); }));
  }
  int status = 0;
  waitpid(child, &status, 0);
  if (status == 0) return Status::Ok();
  return {Code::kFailedPrecondition, "ptrace with seccomp filters is forbidden"};
}

}  // namespace kp::containers
