#include "conformance/engine/job_pool.h"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <map>
#include <utility>
#include <vector>

#include "fixtures/user/own_process.h"
#include "reference/base/check.h"
#include "reference/runtime/posix/processor_time.h"

namespace kp::cli {
namespace {

// A stack trace and some log lines; a worker may write more than anybody reads.
constexpr size_t kKeptStderr = 8192;
constexpr Duration kExitPeriod = 5ms;
constexpr Duration kPollPeriod = 20ms;

struct Pipe {
  int read_end;
  int write_end;
};

Pipe MakePipe() {
  int ends[2];
  CHECK(pipe2(ends, O_CLOEXEC) == 0) << "pipe2: " << std::strerror(errno);
  return {ends[0], ends[1]};
}

// A result is its length, in eight bytes, and its text.
std::string Framed(const std::string& output) {
  const uint64_t size = output.size();
  return std::string(reinterpret_cast<const char*>(&size), sizeof(size)) + output;
}

// Moves the text to the front; nothing while some of it is missing.
bool Unframe(std::string& bytes) {
  uint64_t size = 0;
  if (bytes.size() < sizeof(size)) return false;
  std::memcpy(&size, bytes.data(), sizeof(size));
  if (bytes.size() - sizeof(size) < size) return false;
  bytes.erase(0, sizeof(size));
  return true;
}

void WriteAll(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = write(fd, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) _exit(1);  // nobody reads any more
    bytes.remove_prefix(static_cast<size_t>(written));
  }
}

// The signals that the parent takes as events are a worker's end again; Ctrl-C, which reaches every process
// of the terminal's group, is the parent's affair.
void BecomeWorker(pid_t parent, int stderr_fd) {
  setpgid(0, 0);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) _exit(1);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  const int nothing = open("/dev/null", O_RDONLY);
  dup2(nothing, STDIN_FILENO);
  dup2(stderr_fd, STDOUT_FILENO);
  dup2(stderr_fd, STDERR_FILENO);
}

std::string DescribeExit(int status) {
  if (WIFSIGNALED(status)) {
    const int number = WTERMSIG(status);
    const char* name = sigabbrev_np(number);
    return name == nullptr ? "signal " + std::to_string(number) : std::string("SIG") + name;
  }
  return "exit code " + std::to_string(WEXITSTATUS(status)) + " without a result";
}

}  // namespace

// The process of some jobs, seen from the parent.
class JobPool::Worker : public runtime::posix::FdHandler {
 public:
  struct Pipes {
    int output;
    int errors;
    int next;  // a byte into it starts the next job
  };

  Worker(runtime::posix::PosixEnv& env, pid_t pid, const Pipes& pipes, std::vector<size_t> jobs,
         const JobPoolOptions& options)
      : env_(env),
        pid_(pid),
        next_(pipes.next),
        jobs_(std::move(jobs)),
        deadline_(options.deadline),
        compute_(options.compute),
        deadline_timer_(env),
        exit_timer_(env) {
    fds_ = {pipes.output, pipes.errors, static_cast<int>(syscall(SYS_pidfd_open, pid, 0))};
    for (int fd : {pipes.output, pipes.errors}) fcntl(fd, F_SETFL, O_NONBLOCK);
    for (int fd : fds_) tokens_.push_back(fd < 0 ? 0 : env.loop().Watch(fd, POLLIN, this));
    if (fds_[kPid] < 0) LookForExit();
    Begin();
  }

  ~Worker() override {
    if (!exited_) {
      kill(-pid_, SIGKILL);
      waitpid(pid_, nullptr, 0);
    }
    for (size_t i = 0; i < fds_.size(); ++i) Forget(i);
    close(next_);
  }

  void OnReady(uint32_t) override {
    // Asked before reading: what it wrote before its end is then there to be read.
    siginfo_t info{};
    const bool exited = waitid(P_PID, static_cast<id_t>(pid_), &info, WEXITED | WNOHANG | WNOWAIT) == 0 && info.si_pid;
    Drain(kOutput, end_.output);
    Drain(kErrors, end_.stderr_tail);
    if (end_.stderr_tail.size() > 2 * kKeptStderr) end_.stderr_tail.erase(0, end_.stderr_tail.size() - kKeptStderr);
    if (job_ended_) return;
    // The last job's end is that of the process.
    if (exited) {
      Finish();
    } else if (jobs_.size() > 1 && Unframe(end_.output)) {
      end_.kind = JobEnd::Kind::kDone;
      EndJob();
    }
  }

  bool job_ended() const { return job_ended_; }
  bool exited() const { return exited_; }
  size_t job() const { return jobs_.front(); }
  // What is left to do; the job that ended is no more among them.
  std::vector<size_t> TakeRest() { return {jobs_.begin() + 1, jobs_.end()}; }
  JobEnd TakeEnd() { return std::move(end_); }

  void Continue() {
    jobs_.erase(jobs_.begin());
    Begin();
    WriteAll(next_, "+");
  }

 private:
  static constexpr size_t kOutput = 0;
  static constexpr size_t kErrors = 1;
  static constexpr size_t kPid = 2;

  void Begin() {
    end_ = {};
    job_ended_ = false;
    started_ = env_.Now();
    const Duration before = compute_ ? runtime::posix::ProcessorTimeOf(pid_) : Duration(0);
    AwaitDeadline(deadline_, before, before);
  }

  // `before` is the processor time that the process had when the job began, `last` when it was looked at last.
  void AwaitDeadline(Duration left, Duration before, Duration last) {
    deadline_timer_.Start(left, [this, before, last] {
      const Duration now = compute_ ? runtime::posix::ProcessorTimeOf(pid_) : Duration(0);
      const bool computes = now > last || (compute_ && runtime::posix::IsRunnable(pid_));
      if (computes && now - before < deadline_) return AwaitDeadline(deadline_ - (now - before), before, now);
      end_.kind = JobEnd::Kind::kTimedOut;
      kill(-pid_, SIGKILL);
    });
  }

  // Where the kernel does not tell of it: Linux before 5.3, filters of older containers.
  void LookForExit() {
    exit_timer_.Start(kExitPeriod, [this] {
      LookForExit();
      OnReady(0);
    });
  }

  void EndJob() {
    job_ended_ = true;
    deadline_timer_.Stop();
    end_.duration = env_.Now() - started_;
  }

  void Drain(size_t which, std::string& into) {
    char buffer[16384];
    while (fds_[which] >= 0) {
      const ssize_t got = read(fds_[which], buffer, sizeof(buffer));
      if (got > 0) {
        into.append(buffer, static_cast<size_t>(got));
      } else if (got == 0) {
        Forget(which);
      } else if (errno != EINTR) {
        return;
      }
    }
  }

  void Forget(size_t which) {
    if (fds_[which] < 0) return;
    env_.loop().Unwatch(fds_[which], tokens_[which]);
    close(std::exchange(fds_[which], -1));
  }

  void Finish() {
    int status = 0;
    waitpid(pid_, &status, 0);
    kill(-pid_, SIGKILL);  // whatever it left behind in its group
    exited_ = true;
    EndJob();
    if (end_.kind == JobEnd::Kind::kTimedOut) {
      end_.reason = "killed at its deadline";
    } else if (WIFEXITED(status) && WEXITSTATUS(status) == 0 && Unframe(end_.output)) {
      end_.kind = JobEnd::Kind::kDone;
    } else {
      end_.reason = DescribeExit(status);
    }
  }

  runtime::posix::PosixEnv& env_;
  pid_t pid_;
  int next_;
  std::vector<size_t> jobs_;  // the one that runs, and those after it
  Duration deadline_;
  bool compute_;
  Time started_{};
  std::vector<int> fds_;
  std::vector<uint64_t> tokens_;
  runtime::Timer deadline_timer_;
  runtime::Timer exit_timer_;
  JobEnd end_;
  bool job_ended_ = false;
  bool exited_ = false;
};

JobPool::JobPool(runtime::posix::PosixEnv& env, JobPoolOptions options) : env_(env), options_(options) {
  CHECK(options_.workers > 0 && options_.batch > 0);
}

JobPool::~JobPool() = default;

void JobPool::Start(std::vector<size_t> jobs, const Work& work) {
  const Pipe output = MakePipe();
  const Pipe errors = MakePipe();
  const Pipe next = MakePipe();
  std::fflush(nullptr);  // else a worker that crashes might print the parent's text again
  const pid_t parent = getpid();
  const pid_t pid = fork();
  CHECK(pid >= 0) << "fork: " << std::strerror(errno);
  if (pid == 0) {
    BecomeWorker(parent, errors.write_end);
    for (size_t job : jobs) {
      const std::string result = Framed(work(job));
      std::fflush(nullptr);
      WriteAll(output.write_end, result);
      char go = 0;
      if (job != jobs.back() && read(next.read_end, &go, 1) != 1) break;
    }
    _exit(0);  // not exit: the parent's objects are the parent's to destroy
  }
  setpgid(pid, pid);  // here too, so that a kill of the group never comes before the group
  for (int fd : {output.write_end, errors.write_end, next.read_end}) close(fd);
  running_.push_back(std::make_unique<Worker>(
      env_, pid, Worker::Pipes{output.read_end, errors.read_end, next.write_end}, std::move(jobs), options_));
}

bool JobPool::Run(const Next& next, const Work& work, const OnEnd& on_end) {
  bool exhausted = false;
  while (!stopped_) {
    const bool has_waiting = options_.poll && options_.poll();
    if (has_waiting) exhausted = false;
    while (!exhausted && running_.size() < static_cast<size_t>(options_.workers)) {
      std::vector<size_t> jobs;
      while (jobs.size() < options_.batch && !exhausted) {
        const std::optional<size_t> job = next();
        if (job) jobs.push_back(*job);
        exhausted = !job;
        if (job && options_.prepare && options_.prepare(*job)) break;
      }
      if (!jobs.empty()) Start(std::move(jobs), work);
    }
    if (running_.empty() && !has_waiting) return true;
    auto ended = running_.end();
    const auto find_ended = [&] {
      ended = std::ranges::find_if(running_, [](const auto& worker) { return worker->job_ended(); });
      return ended != running_.end() || stopped_;
    };
    const Status status = env_.RunUntil(find_ended, options_.poll ? kPollPeriod : Duration(1h));
    if (status.code() == Code::kAborted) stopped_ = true;
    if (ended == running_.end() || stopped_) continue;
    Worker& worker = **ended;
    const size_t job = worker.job();
    JobEnd end = worker.TakeEnd();
    if (worker.exited()) {
      std::vector<size_t> rest = worker.TakeRest();
      running_.erase(ended);
      // A crash is not the others' fault.
      if (!rest.empty()) Start(std::move(rest), work);
    } else {
      worker.Continue();
    }
    on_end(job, std::move(end));
    exhausted = false;  // an end may make room for jobs that waited for it
  }
  running_.clear();
  return false;
}

int Cores() {
  cpu_set_t set;
  CPU_ZERO(&set);
  return sched_getaffinity(0, sizeof(set), &set) == 0 ? std::max(CPU_COUNT(&set), 1) : 2;
}

namespace {

size_t DeliverUntilFailure(JobPool& pool, size_t count, const JobPool::Work& work,
                           const std::function<void(const std::string&)>& on_result) {
  size_t started = 0;
  size_t delivered = 0;
  size_t first_failed = count;
  std::map<size_t, std::string> waiting;
  const auto next = [&] { return started < first_failed ? std::optional(started++) : std::nullopt; };
  pool.Run(next, work, [&](size_t index, JobEnd end) {
    if (end.kind == JobEnd::Kind::kDone && !end.output.empty()) {
      waiting[index] = std::move(end.output);
    } else {
      first_failed = std::min(first_failed, index);
    }
    while (waiting.contains(delivered)) on_result(waiting.extract(delivered++).mapped());
    if (delivered == first_failed) pool.Stop();
  });
  return delivered;
}

// Runs in a worker. Returns what the job printed, or "" if it failed.
std::string OutputIfPasses(const std::function<bool(size_t)>& passes, size_t job) {
  const int file = memfd_create("output", MFD_CLOEXEC);
  if (file < 0 || dup2(file, STDOUT_FILENO) < 0 || !passes(job) || std::fflush(stdout) != 0) return "";
  return TextOfMemoryFile(file);
}

}  // namespace

size_t RunUntilFailure(size_t count, const JobPool::Work& work,
                       const std::function<void(const std::string&)>& on_result,
                       const std::function<bool(size_t)>& ends_batch) {
  constexpr size_t kLargestBatch = 25;
  const size_t batch = std::clamp<size_t>(count / static_cast<size_t>(Cores()), 1, kLargestBatch);
  runtime::posix::PosixEnv env({.name = "jobs"});
  JobPool pool(env, {.workers = Cores(), .deadline = 24h, .compute = true, .batch = batch, .prepare = ends_batch});
  return DeliverUntilFailure(pool, count, work, on_result);
}

PassedJobs PrintUntilFailure(size_t count, const std::function<bool(size_t)>& passes) {
  runtime::posix::PosixEnv env({.name = "jobs"});
  JobPool pool(env, {.workers = Cores(), .deadline = 24h, .compute = true});
  PassedJobs passed;
  env.HandleSignals([&](int) {
    passed.interrupted = true;
    pool.Stop();
  });
  const auto print = [](const std::string& text) {
    std::fputs(text.c_str(), stdout);
    std::fflush(stdout);
  };
  passed.count = DeliverUntilFailure(pool, count, std::bind_front(OutputIfPasses, passes), print);
  passed.next_failed = passed.count < count && !passed.interrupted;
  return passed;
}

}  // namespace kp::cli
