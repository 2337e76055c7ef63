// Starts other programs, with Boost.Process. Only the container runtime starts its own.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/base/status.h"

namespace kp::runtime {

struct SubprocessOptions {
  static constexpr int kInherited = -1;
  static constexpr int kNothing = -2;  // /dev/null

  // File descriptors, which the caller keeps.
  int input = kNothing;
  int output = kInherited;
  int errors = kInherited;
  std::map<std::string, std::string> environment = {};  // in addition to that of this process
  bool dies_with_parent = false;
  bool has_own_group = false;      // so that the terminal's Ctrl-C does not reach it
  bool unblocks_signals = false;   // those that this process has blocked, in order to wait for them
  std::string pid_namespace = {};  // the path of one that it is started in; "": ours
};

// It may outlive this object. The owner should call Wait, or see Running return false.
class Subprocess {
 public:
  // The first word is looked up in PATH unless it has a slash. The error is the system's reason, such as "No such file
  // or directory".
  static Result<Subprocess> Start(const std::vector<std::string>& command, const SubprocessOptions& options = {});

  int pid() const { return pid_; }
  bool Running();
  void Signal(int signal);
  // The exit code, or 128 plus the number of the signal that ended it.
  int Wait();

 private:
  explicit Subprocess(int pid) : pid_(pid) {}
  void Reap(int flags);

  int pid_;
  std::optional<int> exit_code_;
};

}  // namespace kp::runtime
