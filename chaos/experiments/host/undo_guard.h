// Undoes what an experiment did to somebody else's cluster, if this process ends before it has done so itself.
#pragma once

#include <string>
#include <vector>

namespace kp::cli {

class UndoGuard {
 public:
  // `flags` lead `kubeproof chaos clean` to the cluster.
  explicit UndoGuard(const std::vector<std::string>& flags);
  // All is undone: the guard goes.
  ~UndoGuard();
  UndoGuard(const UndoGuard&) = delete;
  UndoGuard& operator=(const UndoGuard&) = delete;

 private:
  int line_ = -1;  // to the guard, which hears when this process ends
  int guard_ = -1;
};

}  // namespace kp::cli
