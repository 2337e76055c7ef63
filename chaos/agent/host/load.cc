#include "chaos/agent/host/load.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "chaos/agent/host/processes.h"
#include "reference/containers/kernel/descriptors.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos {
namespace {

// The groups whose limits matter.
Status Join(int pid, int beside) {
  constexpr std::string_view kControllers[] = {"cpu", "cpuacct", "memory", ""};
  bool has_joined = false;
  for (const GroupFolder& group : GroupsOf(beside)) {
    if (std::ranges::find(kControllers, group.controller) == std::end(kControllers)) continue;
    Status joined = containers::WriteSetting(group.folder + "/cgroup.procs", std::to_string(pid));
    if (!joined.ok()) return joined;
    has_joined = true;
  }
  if (has_joined) return Status::Ok();
  return {Code::kFailedPrecondition, "the container's cgroups are not visible to the agent"};
}

// The work begins when the worker is in its groups, and never without this process.
template <typename Work>
Result<int> StartWorker(int beside, const Work& work) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return containers::SystemError("create a pipe");
  const containers::Fd from(ends[0]);
  containers::Fd to(ends[1]);
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child < 0) return containers::SystemError("start a process");
  if (child == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    to.Reset();
    char go = 0;
    if (getppid() != parent || read(from.get(), &go, 1) != 1) _exit(1);
    // Whatever holds the files of this process would seem to be alive.
    containers::CloseFrom(0);
    work();
    _exit(1);
  }
  const Status joined = beside == 0 ? Status::Ok() : Join(child, beside);
  if (joined.ok() && write(to.get(), "", 1) == 1) return child;
  to.Reset();
  while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) continue;
  return joined.ok() ? Status(Code::kUnavailable, "a helper process exited during startup") : joined;
}

[[noreturn]] void KeepBusy() {
  for (volatile uint64_t count = 0;;) count = count + 1;
}

void UseMemory(int64_t bytes) {
  // An agent is among the last that the kernel kills for memory. Its load must not cost other pods their lives.
  (void)containers::WriteSetting("/proc/self/oom_score_adj", "1000");
  const auto size = static_cast<size_t>(bytes);
  void* memory = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
  if (memory == MAP_FAILED) return;
  for (;;) pause();
}

void FillFileInMemory(int64_t bytes) {
  const int file = memfd_create("load", 0);
  const char block[65536] = {};
  for (int64_t written = 0; written < bytes && write(file, block, sizeof block) > 0;) written += std::ssize(block);
  for (;;) pause();
}

}  // namespace

Result<HostLoad> HostLoad::BusyCpus(int count, int beside) {
  HostLoad load({});
  for (int i = 0; i < count; ++i) {
    const Result<int> worker = StartWorker(beside, KeepBusy);
    if (!worker.ok()) return worker.status();
    load.processes_.push_back(*worker);
  }
  return load;
}

Result<HostLoad> HostLoad::UsedMemory(int64_t bytes, int beside) {
  const Result<int> worker = StartWorker(beside, [bytes] { UseMemory(bytes); });
  if (!worker.ok()) return worker.status();
  return HostLoad({*worker});
}

Result<HostLoad> HostLoad::UnmappedMemory(int64_t bytes, int beside) {
  const Result<int> worker = StartWorker(beside, [bytes] { FillFileInMemory(bytes); });
  if (!worker.ok()) return worker.status();
  return HostLoad({*worker});
}

void HostLoad::End() {
  for (const int pid : processes_) kill(pid, SIGKILL);
  for (const int pid : processes_) {
    while (waitpid(pid, nullptr, 0) < 0 && errno == EINTR) continue;
  }
  processes_.clear();
}

bool HostLoad::Runs() const {
  return std::ranges::all_of(processes_, [](int pid) {
    const char state = StatOf(pid).state;
    return state != 'X' && state != 'Z';
  });
}

int64_t HostLoad::CpuTicks() const {
  int64_t ticks = 0;
  for (const int pid : processes_) ticks += StatOf(pid).ticks;
  return ticks;
}

int64_t HostLoad::MemoryKib() const {
  int64_t kib = 0;
  for (const int pid : processes_) kib += StatOf(pid).resident_kib;
  return kib;
}

}  // namespace kp::chaos
