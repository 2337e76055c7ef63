#include "reference/runtime/env.h"

#include <utility>

namespace kp::runtime {

Timer::~Timer() { Stop(); }

// The timer keeps the task, so that the function for the Env needs no allocation. A task may own its timer, and is
// therefore always moved out before it is run or destroyed.
void Timer::Start(Duration delay, Task task) {
  if (id_) env_.Cancel(id_);
  id_ = env_.After(delay, [this] {
    id_ = {};
    std::exchange(task_, nullptr)();
  });
  task_.swap(task);
}

void Timer::Stop() {
  if (id_) env_.Cancel(std::exchange(id_, {}));
  Task().swap(task_);
}

}  // namespace kp::runtime
