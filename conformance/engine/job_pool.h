// Runs jobs in other processes, several at a time. Whatever a job does - a failed CHECK, a crash, an endless
// loop - it is one job's end, never the run's.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {

struct JobEnd {
  enum class Kind : unsigned char {
    kDone,      // `output` is what the job returned
    kCrashed,   // `reason` says by which signal or exit code
    kTimedOut,  // it ran longer than the deadline and was killed
  };
  Kind kind = Kind::kCrashed;
  std::string output;
  std::string reason;
  std::string stderr_tail;  // the last lines that it wrote to stderr or stdout
  Duration duration{};      // of the wall clock
};

struct JobPoolOptions {
  int workers = 2;
  Duration deadline = 120s;  // of each job
  // Jobs wait for nothing but processors, and the deadline counts their time: a busy machine fails none.
  bool compute = false;
  // How many jobs a process does, one after another: a new one costs more than a small simulation. Jobs are
  // planned that much ahead.
  size_t batch = 1;
  // Whether jobs are waiting for something other than a free worker. If it is set, it is called several times a second,
  // and `next` is asked again each time.
  std::function<bool()> poll = {};
  // Called for each job before its process is forked. If it returns true, no further job is given to that process.
  std::function<bool(size_t job)> prepare = {};
};

class JobPool {
 public:
  // The index of a job to start now; nothing when there is none left.
  using Next = std::function<std::optional<size_t>()>;
  // Runs in the worker; its text goes to OnEnd.
  using Work = std::function<std::string(size_t)>;
  using OnEnd = std::function<void(size_t, JobEnd)>;

  JobPool(runtime::posix::PosixEnv& env, JobPoolOptions options);
  ~JobPool();
  JobPool(const JobPool&) = delete;
  JobPool& operator=(const JobPool&) = delete;

  // Until `next` has no more and all have ended, or Stop. False when stopped: what ran then was killed and
  // is not reported.
  bool Run(const Next& next, const Work& work, const OnEnd& on_end);
  // From a signal handler of the Env, a timer or `on_end`.
  void Stop() { stopped_ = true; }

 private:
  class Worker;
  void Start(std::vector<size_t> jobs, const Work& work);

  runtime::posix::PosixEnv& env_;
  JobPoolOptions options_;
  std::vector<std::unique_ptr<Worker>> running_;
  bool stopped_ = false;
};

// The number of cores that this process may use.
int Cores();

// Runs the jobs from 0 to `count - 1` on all cores, until one crashes or returns an empty text. Returns the index of
// the first such job, or `count`. `on_result` gets the texts of all earlier jobs, in their order. A process does
// several consecutive jobs, but none after one for which `ends_batch` is true.
size_t RunUntilFailure(size_t count, const JobPool::Work& work,
                       const std::function<void(const std::string&)>& on_result,
                       const std::function<bool(size_t)>& ends_batch = {});

struct PassedJobs {
  size_t count = 0;
  bool next_failed = false;
  bool interrupted = false;  // by SIGINT or SIGTERM
};
// The same for jobs that print their results, and return whether they passed. Each runs in a new process. The output of
// the jobs before the first failure is printed in their order.
PassedJobs PrintUntilFailure(size_t count, const std::function<bool(size_t)>& passes);

}  // namespace kp::cli
