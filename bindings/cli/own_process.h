// Runs work that may crash in a child process: a failed CHECK in a simulated cluster is a finding, and must not end the
// search.
#pragma once

#include <functional>
#include <string>

namespace kp::cli {

struct ProcessEnd {
  int code = 0;        // what `work` returned
  std::string signal;  // "SIGABRT"; "" if it returned
  bool interrupted = false;
};

// Waits for the child, which shares stdout and stderr with this process, and is killed with it.
ProcessEnd InOwnProcess(const std::function<int()>& work);

// The same, but SIGINT and SIGTERM kill only the child. They stay blocked in this process afterwards, so that one which
// arrives between two calls ends the second.
ProcessEnd InInterruptibleProcess(const std::function<int()>& work);

}  // namespace kp::cli
