// Undoes what an experiment did to somebody else's cluster, if this process ends before it has done so itself.
#pragma once

#include <string>

#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::chaos {

class UndoGuard {
 public:
  // Forks a process that waits for the end of this one, and then undoes the run whose journal is in `ns` or in default.
  UndoGuard(const Ground& ground, const std::string& run_id, const std::string& ns);
  // All is undone: the guard goes.
  ~UndoGuard();
  UndoGuard(const UndoGuard&) = delete;
  UndoGuard& operator=(const UndoGuard&) = delete;

  // Makes the guard undo the run as if this process had ended. The destructor waits for that.
  void UndoNow();

 private:
  int line_ = -1;  // to the guard, which hears when this process ends
  int guard_ = -1;
};

}  // namespace kp::chaos
