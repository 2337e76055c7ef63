// Makes many runs of an operator at once, each in a process of its own.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "chaos/hunt/operators/oracles/observation.h"
#include "reference/base/time.h"

namespace kp::chaos::operators {

struct RunPoolOptions {
  // 0: as many as keep the CPUs busy. A run mostly waits, but would misjudge an operator that is starved.
  int jobs = 0;
  bool is_confined = false;  // each run has a network namespace with only a loopback
  // In that namespace, an ordinary user stays the same user instead of becoming root.
  bool keeps_user = false;
};

class RunPool {
 public:
  using Work = std::function<ChangeRecord()>;
  using Done = std::function<void(ChangeRecord record, Duration duration)>;

  explicit RunPool(RunPoolOptions options) : options_(options) {}

  // Runs begin in the order in which they are added.
  void Add(Work work, Done done) { waiting_.push_back({std::move(work), std::move(done)}); }
  // Returns when all runs have ended and `add_more` adds none, or after Stop or an interruption. `add_more` is called
  // whenever a run could begin and none is waiting.
  void Run(const std::function<void()>& add_more);
  void Stop() { is_stopped_ = true; }

  bool is_stopped() const { return is_stopped_; }
  bool has_runs() const { return !running_.empty() || has_waiting(); }
  bool has_waiting() const { return !waiting_.empty(); }

 private:
  struct Task {
    Work work;
    Done done;
  };

  const RunPoolOptions options_;
  std::deque<Task> waiting_;
  std::map<size_t, Task> running_;
  bool is_stopped_ = false;
};

}  // namespace kp::chaos::operators
