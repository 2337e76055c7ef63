// kubeproof stock-node: owns the namespaces of a node with a stock kubelet, and starts programs in them. It is
// internal.
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/nodes/node_cgroups.h"
#include "fixtures/host/nodes/node_root.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

constexpr char kStockNodeName[] = "stock-node";
constexpr int kCgroupRemovalAttempts = 1000;  // of 10 ms

struct StockNodeFlags {
  std::string name;
  std::string cluster_directory;
  std::string network;
};

Status JoinNamespace(const containers::Fd& space, const std::string& name) {
  return space && setns(space.get(), 0) == 0 ? Status::Ok() : containers::SystemError("enter the namespace " + name);
}

// The starter blocks the signals that it waits for, and containers would inherit that.
void ResetSignals() {
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  signal(SIGPIPE, SIG_DFL);
}

Status SetUpNode(const StockNodeFlags& node, const std::vector<fixtures::NodeCgroup>& cgroups) {
  Status status = fixtures::JoinNodeCgroups(cgroups);
  if (status.ok()) status = JoinNamespace(containers::Fd(open(node.network.c_str(), O_RDONLY | O_CLOEXEC)), "net");
  if (!status.ok()) return status;
  if (unshare(CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWCGROUP) != 0 ||
      sethostname(node.name.data(), node.name.size()) != 0) {
    return containers::SystemError("create namespaces");
  }
  status = fixtures::EnterNodeRoot(node.cluster_directory, node.name);
  if (status.ok()) status = fixtures::MountNodeCgroups(cgroups);
  if (status.ok()) status = containers::WriteSetting("/proc/sys/net/ipv4/ip_forward", "1");
  if (!status.ok()) return status;
  // Volumes with mount propagation need it. The mounts have no peers outside of the node.
  return mount(nullptr, "/", nullptr, MS_REC | MS_SHARED, nullptr) == 0 ? Status::Ok()
                                                                        : containers::SystemError("share the mounts");
}

// The node's first process. All others end with it.
[[noreturn]] void BeInit(const StockNodeFlags& node, const std::vector<fixtures::NodeCgroup>& cgroups, int ready) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  signal(SIGCHLD, SIG_IGN);  // orphans leave no zombies
  if (Status status = SetUpNode(node, cgroups); !status.ok()) {
    _exit(Complain(kStockNodeName, status.message(), kEnvironment));
  }
  (void)!write(ready, "", 1);
  for (;;) pause();
}

// Runs the node until standard input closes, which it does however the starter ends.
Status OwnNode(const StockNodeFlags& node, const std::vector<fixtures::NodeCgroup>& cgroups) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0 || unshare(CLONE_NEWPID) != 0) return containers::SystemError("create a namespace");
  const pid_t init = fork();
  if (init < 0) return containers::SystemError("fork");
  if (init == 0) BeInit(node, cgroups, ends[1]);
  close(ends[1]);
  char byte = 0;
  Status status = read(ends[0], &byte, 1) == 1 ? Status::Ok() : Status(Code::kUnavailable, "the node has ended");
  if (status.ok()) {
    status = containers::WriteFile(node.cluster_directory + "/" + node.name + "/init.pid", std::to_string(init));
  }
  while (status.ok() && read(STDIN_FILENO, &byte, 1) > 0) continue;
  kill(init, SIGKILL);
  return status;
}

int StartStockNode(int argc, char** argv) {
  StockNodeFlags node;
  Flags flags;
  flags.Text("name", &node.name);
  flags.Text("cluster-dir", &node.cluster_directory);
  flags.Text("network", &node.network);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return Complain(kStockNodeName, parsed.message(), kUsage);
  if (node.name.empty() || node.network.empty() || !node.cluster_directory.starts_with('/')) {
    return Complain(kStockNodeName, "--name, --network and an absolute --cluster-dir are required", kUsage);
  }
  setpgid(0, 0);  // it must outlive a Ctrl-C
  const auto mounts = containers::ReadFile("/proc/self/mountinfo");
  const auto own = containers::ReadFile("/proc/self/cgroup");
  if (!mounts.ok() || !own.ok()) return Complain(kStockNodeName, "/proc is not mounted", kEnvironment);
  const auto cgroups =
      fixtures::PlanNodeCgroups(*mounts, *own, "kubeproof-" + std::to_string(getpid()) + "-" + node.name);
  Status status = fixtures::CreateNodeCgroups(cgroups);
  if (status.ok()) status = OwnNode(node, cgroups);
  for (int i = 0; i < kCgroupRemovalAttempts && !fixtures::RemoveNodeCgroups(cgroups); ++i) poll(nullptr, 0, 10);
  while (waitpid(-1, nullptr, 0) > 0) continue;
  return status.ok() ? kPass : Complain(kStockNodeName, status.message(), kEnvironment);
}

// The caller has started this process in the node's PID namespace. `command` is the program and its arguments.
Status EnterStockNode(const std::string& init, char** command) {
  // The node may not see the program's file system.
  const containers::Fd program(open(command[0], O_RDONLY | O_CLOEXEC));
  if (!program) return containers::SystemError(command[0]);
  std::vector<std::pair<std::string, containers::Fd>> spaces;
  for (const std::string name : {"net", "uts", "ipc", "mnt", "cgroup"}) {
    spaces.emplace_back(name, open(("/proc/" + init + "/ns/" + name).c_str(), O_RDONLY | O_CLOEXEC));
  }
  for (const auto& [name, space] : spaces) {
    Status status = name == "cgroup" ? fixtures::JoinMountedCgroups() : Status::Ok();
    if (status.ok()) status = JoinNamespace(space, name);
    if (!status.ok()) return status;
  }
  ResetSignals();
  execv(command[0], command);
  fexecve(program.get(), command, environ);
  return containers::SystemError(command[0]);
}

}  // namespace

int RunStockNode(int argc, char** argv) {
  const std::string_view action = argc > 1 ? argv[1] : "";
  if (action == "start") return StartStockNode(argc - 1, argv + 1);
  if (action != "enter" || argc < 4) return Complain(kStockNodeName, "expected start, or enter PID PROGRAM", kUsage);
  return Complain(kStockNodeName, EnterStockNode(argv[2], argv + 3).message(), kEnvironment);
}

}  // namespace kp::cli
