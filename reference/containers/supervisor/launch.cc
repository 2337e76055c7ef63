#include "reference/containers/supervisor/launch.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "reference/base/strings.h"
#include "reference/containers/kernel/descriptors.h"
#include "reference/containers/kernel/pod_fields.h"
#include "reference/containers/supervisor/devices.h"
#include "reference/containers/supervisor/guest_files.h"
#include "reference/containers/supervisor/privileges.h"
#include "reference/containers/supervisor/rootfs.h"
#include "reference/containers/traced/guest_addresses.h"
#include "reference/containers/traced/tracer.h"

namespace kp::containers {
namespace {

constexpr char kDefaultPath[] = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
// Begins a message on the report socket that is a UserReport instead of an error.
constexpr char kUserMark = 1;

// The program's ends of its streams.
struct Ends {
  Fd report;
  Fd input;
  Fd output;
  Fd errors;
};

Status MakePipe(Fd& read_end, Fd& write_end) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return SystemError("make a pipe");
  read_end.Reset(ends[0]);
  write_end.Reset(ends[1]);
  return Status::Ok();
}

Status MakeStreams(const ProcessSpec& process, Launched& ours, Ends& theirs) {
  int report[2];
  if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, report) != 0) return SystemError("make a socket");
  ours.report.Reset(report[0]);
  theirs.report.Reset(report[1]);
  if (process.terminal) return Status::Ok();
  Status made = MakePipe(ours.output, theirs.output);
  if (made.ok()) made = MakePipe(ours.errors, theirs.errors);
  if (made.ok() && process.input) made = MakePipe(theirs.input, ours.input);
  return made;
}

// Of the container's own devpts, so that the terminal has a name in there. The other side goes to the supervisor.
Status OpenTerminal(const Fd& report) {
  Fd master(open("/dev/ptmx", O_RDWR | O_NOCTTY | O_CLOEXEC));
  int unlocked = 0;
  if (!master || ioctl(master.get(), TIOCSPTLCK, &unlocked) != 0) return SystemError("open a terminal");
  const int terminal = ioctl(master.get(), TIOCGPTPEER, O_RDWR | O_NOCTTY);
  if (terminal < 0) return SystemError("open the terminal's program side");
  if (ioctl(terminal, TIOCSCTTY, 0) != 0) return SystemError("take the terminal");
  for (int fd = 0; fd < 3; ++fd) dup2(terminal, fd);
  if (terminal > 2) close(terminal);
  char nothing = 0;
  iovec part{&nothing, 1};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))]{};
  msghdr message{};
  message.msg_iov = &part;
  message.msg_iovlen = 1;
  message.msg_control = control;
  message.msg_controllen = sizeof control;
  cmsghdr* rights = CMSG_FIRSTHDR(&message);
  rights->cmsg_level = SOL_SOCKET;
  rights->cmsg_type = SCM_RIGHTS;
  rights->cmsg_len = CMSG_LEN(sizeof(int));
  const int fd = master.get();
  std::memcpy(CMSG_DATA(rights), &fd, sizeof fd);
  return sendmsg(report.get(), &message, 0) < 0 ? SystemError("hand over the terminal") : Status::Ok();
}

void TakeStreams(const Ends& ends) {
  // What the container calls /dev/null: the host's has the same number but perhaps another file system.
  Fd none(open("/dev/null", O_RDWR | O_CLOEXEC));
  dup2(ends.input ? ends.input.get() : none.get(), 0);
  dup2(ends.output.get(), 1);
  dup2(ends.errors.get(), 2);
}

// The pipes must open by the names /dev/stdout and /dev/stderr for whoever the program runs as.
void GiveStreams(uint32_t user) {
  for (int fd = 0; fd < 3; ++fd) {
    struct stat found {};
    const bool own = fstat(fd, &found) == 0 && (S_ISFIFO(found.st_mode) || isatty(fd) == 1);
    if (own && fchown(fd, user, static_cast<gid_t>(-1)) != 0) return;
  }
}

// As the files of the calling process's root say.
Result<Identity> IdentifyHere(const std::string& user) {
  const auto passwd = ReadFile("/etc/passwd");
  const auto group = ReadFile("/etc/group");
  return Identify(user, passwd.ok() ? *passwd : "", group.ok() ? *group : "");
}

Status ReportUser(const ProcessSpec& process, const Identity& identity, const Ends& ends) {
  const std::string message = kUserMark + ToRecord(UserOf(process, identity));
  return write(ends.report.get(), message.data(), message.size()) < 0 ? SystemError("report the user") : Status::Ok();
}

std::string ValueOf(const std::vector<std::string>& environment, std::string_view name) {
  std::string value;
  for (std::string_view entry : environment) {
    if (ConsumePrefix(entry, name) && ConsumePrefix(entry, "=")) value = std::string(entry);
  }
  return value;
}

// Returns only when the program cannot be started.
Status Execute(const ProcessSpec& process, const std::string& home) {
  std::vector<std::string> environment = process.environment;
  std::string path = ValueOf(environment, "PATH");
  if (path.empty()) environment.push_back(std::string("PATH=") + (path = kDefaultPath));
  // As runc and containerd do.
  if (ValueOf(environment, "HOME").empty()) environment.push_back("HOME=" + home);
  if (process.terminal && ValueOf(environment, "TERM").empty()) environment.emplace_back("TERM=xterm");
  std::vector<char*> arguments;
  std::vector<char*> variables;
  for (const std::string& word : process.arguments) arguments.push_back(const_cast<char*>(word.c_str()));
  for (const std::string& entry : environment) variables.push_back(const_cast<char*>(entry.c_str()));
  arguments.push_back(nullptr);
  variables.push_back(nullptr);
  if (process.arguments.empty()) return {Code::kInvalidArgument, "no command specified"};
  const std::string& program = process.arguments[0];
  const std::string named = "exec: " + Quote(program) + ": ";
  if (program.find('/') != std::string::npos) {
    execve(program.c_str(), arguments.data(), variables.data());
    return SystemError(errno == ENOENT ? named + "stat " + program : named + "start");
  }
  for (std::string_view folder : Split(path, ':')) {
    const std::string candidate = std::string(folder) + "/" + program;
    if (access(candidate.c_str(), X_OK) != 0) continue;
    execve(candidate.c_str(), arguments.data(), variables.data());
    return SystemError(named + "start");
  }
  return {Code::kNotFound, named + "executable file not found in $PATH"};
}

// Version 1 shows containers the names of their groups; see MountGroups.
Status HideOtherGroups(const ContainerSpec& container) {
  if (container.privileged || !HasUnifiedGroups() || unshare(CLONE_NEWCGROUP) == 0) return Status::Ok();
  return SystemError("make a cgroup namespace");
}

// The child's way from the fork to its program. Does not return. `enter` takes it to the container's files, and
// `settle` is called there once it has its terminal.
template <typename Enter, typename Settle>
[[noreturn]] void Become(const ProcessSpec& process, const ContainerSpec& container, const Ends& ends, Cgroup group,
                         Enter enter, Settle settle) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  setsid();
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  signal(SIGPIPE, SIG_DFL);
  signal(SIGHUP, SIG_DFL);
  Status status = group.Join();
  // A node that forbids the value still runs the container.
  (void)WriteSetting("/proc/self/oom_score_adj", std::to_string(container.oom_score_adjustment));
  if (status.ok()) status = enter();
  const Result<Identity> identity = status.ok() ? IdentifyHere(process.user) : Result<Identity>(status);
  status = identity.status();
  if (status.ok()) {
    if (process.terminal) {
      status = OpenTerminal(ends.report);
    } else {
      TakeStreams(ends);
    }
    GiveStreams(identity->user);
  }
  if (status.ok()) status = settle(*identity);
  KeepFromProgram(3);  // while it still may look at its own process
  if (status.ok()) status = Restrict(process, *identity);
  if (status.ok()) status = Execute(process, identity->home);
  const bool told = write(ends.report.get(), status.message().data(), status.message().size()) >= 0;
  _exit(told && status.code() == Code::kNotFound ? 127 : 126);  // as shells do
}

int Clone(unsigned long flags) {
  return static_cast<int>(syscall(SYS_clone, flags | SIGCHLD, nullptr, nullptr, nullptr, nullptr));
}

// A child among the processes that process `pid` sees.
Result<int> CloneBeside(int pid, unsigned long flags) {
  Fd processes(open(("/proc/" + std::to_string(pid) + "/ns/pid").c_str(), O_RDONLY | O_CLOEXEC));
  Fd own(open("/proc/self/ns/pid", O_RDONLY | O_CLOEXEC));
  if (!processes || !own) return Status(Code::kNotFound, "container not running");
  // Only children are meant by this: the next one appears there, the one after that does not.
  if (setns(processes.get(), CLONE_NEWPID) != 0) return SystemError("enter the container's processes");
  const int child = Clone(flags);
  if (child == 0) return 0;
  const int error = errno;
  if (setns(own.get(), CLONE_NEWPID) != 0) return SystemError("leave the container's processes");
  return child < 0 ? Result<int>(SystemError("start a process", error)) : Result<int>(child);
}

}  // namespace

Result<Launched> LaunchContainer(const ContainerSpec& container, const std::string& folder, const Cgroup& group,
                                 int beside) {
  Launched ours;
  Ends theirs;
  if (Status made = MakeStreams(container.process, ours, theirs); !made.ok()) return made;
  if (beside == 0) {
    ours.pid = Clone(CLONE_NEWPID | CLONE_NEWNS);
    if (ours.pid < 0) return SystemError("start a process");
  } else {
    auto child = CloneBeside(beside, CLONE_NEWNS);
    if (!child.ok()) return child.status();
    ours.pid = *child;
  }
  if (ours.pid == 0) {
    Become(
        container.process, container, theirs, group,
        [&] {
          const Status hidden = HideOtherGroups(container);
          return hidden.ok() ? EnterRoot(container, folder) : hidden;
        },
        [&](const Identity& identity) {
          const Status mounted = container.process.terminal ? MountConsole() : Status::Ok();
          return mounted.ok() ? ReportUser(container.process, identity, theirs) : mounted;
        });
  }
  return ours;
}

Result<Launched> LaunchInside(const ProcessSpec& process, const ContainerSpec& container, int pid,
                              const Cgroup& group) {
  Launched ours;
  Ends theirs;
  if (Status made = MakeStreams(process, ours, theirs); !made.ok()) return made;
  Fd mounts(open(("/proc/" + std::to_string(pid) + "/ns/mnt").c_str(), O_RDONLY | O_CLOEXEC));
  if (!mounts) return Status(Code::kNotFound, "container not running");
  auto child = CloneBeside(pid, 0);
  if (!child.ok()) return child.status();
  ours.pid = *child;
  if (ours.pid == 0) {
    const auto enter = [&] {
      if (Status hidden = HideOtherGroups(container); !hidden.ok()) return hidden;
      return setns(mounts.get(), CLONE_NEWNS) == 0 ? Status::Ok() : SystemError("enter the container's files");
    };
    Become(process, container, theirs, group, enter, [](const Identity&) { return Status::Ok(); });
  }
  return ours;
}

namespace {

// Named for whose processes they are.
traced::VisibleProcesses VisibleIn(const ContainerSpec& container, const PodSpec& pod, const std::string& folder) {
  constexpr size_t kDigits = 12;
  if (pod.processes == "node") return {};
  const std::string& own = container.beside.empty() ? container.id : container.beside;
  const std::string name = (container.beside.empty() && pod.processes == "pod" ? pod.id : own).substr(0, kDigits);
  return {"kp-" + name, folder.substr(0, folder.rfind('/') + 1) + own.substr(0, kDigits) + "/first"};
}

}  // namespace

Result<Launched> LaunchTraced(const ProcessSpec& process, const ContainerSpec& container, const PodSpec& pod,
                              const std::string& folder, const Cgroup& group, Order order) {
  Launched ours;
  Ends theirs;
  if (Status made = MakeStreams(process, ours, theirs); !made.ok()) return made;
  ours.pid = Clone(0);
  if (ours.pid < 0) return SystemError("start a process");
  if (ours.pid > 0) return ours;
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  auto files = MakeGuestFiles(container, pod.hostname, folder);
  auto addresses = traced::GuestAddresses::Of(pod.node_network, pod.address);
  const Status able = files.ok() ? addresses.status() : files.status();
  traced::Guest guest;
  guest.host_name = pod.hostname;
  guest.is_first = order == Order::kFirst && container.beside.empty() && pod.processes.empty();
  guest.processes = VisibleIn(container, pod, folder);
  if (able.ok()) guest.paths = std::move(*files);
  if (able.ok()) guest.addresses = &*addresses;
  _exit(traced::RunTraced(guest, [&](const std::function<Status()>& begin) {
    Become(
        process, container, theirs, group, [&] { return able.ok() ? begin() : able; },
        [&](const Identity& identity) {
          return order == Order::kFirst ? ReportUser(process, identity, theirs) : Status::Ok();
        });
  }));
}

std::string ReadReport(Launched& launched) {
  char text[4096];
  for (;;) {
    iovec part{text, sizeof text};
    alignas(cmsghdr) char control[CMSG_SPACE(sizeof(int))]{};
    msghdr message{};
    message.msg_iov = &part;
    message.msg_iovlen = 1;
    message.msg_control = control;
    message.msg_controllen = sizeof control;
    const ssize_t size = recvmsg(launched.report.get(), &message, MSG_CMSG_CLOEXEC);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return "";
    if (text[0] == kUserMark) {
      const auto user = FromRecord<UserReport>({text + 1, static_cast<size_t>(size) - 1});
      if (user.ok()) launched.user = *user;  // hundreds of groups do not fit
      continue;
    }
    const cmsghdr* rights = CMSG_FIRSTHDR(&message);
    if (rights == nullptr) return {text, static_cast<size_t>(size)};
    int terminal = -1;
    std::memcpy(&terminal, CMSG_DATA(rights), sizeof terminal);
    launched.output.Reset(terminal);
  }
}

}  // namespace kp::containers
