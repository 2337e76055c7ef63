// The process of the operator under test, and its output.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chaos/hunt/operators/process/panics.h"
#include "chaos/hunt/operators/process/private_mounts.h"
#include "chaos/hunt/operators/process/socket_redirect.h"
#include "reference/base/status.h"

namespace kp::chaos::operators {

struct OperatorLaunch {
  std::vector<std::string> command;
  std::map<std::string, std::string> environment;  // in addition to the variables that it inherits
  PrivateMounts mounts;
  std::string host_name;  // "" for that of this machine; another needs mounts
};

class OperatorProcess {
 public:
  struct Options {
    std::string directory;  // for the output
    std::string log;        // a file to which the output is appended in the end, or ""
    std::string title;      // of the output there
    // The names of the variables that the operator inherits, beside those that locate its program.
    std::vector<std::string> passed_variables;
  };

  OperatorProcess(SocketRedirect& sockets, Options options) : sockets_(sockets), options_(std::move(options)) {}
  ~OperatorProcess();
  OperatorProcess(const OperatorProcess&) = delete;
  OperatorProcess& operator=(const OperatorProcess&) = delete;

  // Starts it for the first time, or again after it has ended.
  Status Launch(const OperatorLaunch& launch);
  // Also its descendants, because the command may be a wrapper.
  void Kill();
  // Returns nothing while it runs.
  std::optional<int> ExitCode();
  // Whether one of its threads runs or waits for a CPU.
  bool IsWorking() const;

  // Reads the new output, and returns the first panic in the recent output.
  std::optional<Panic> FindNewPanic();
  // The last lines of the recent output that report errors, or else the last lines.
  std::vector<std::string> LastWords();
  // Errors returns the first errors that are logged from now on, each once.
  void ForgetErrors();
  std::vector<std::string> Errors();
  bool has_logged_error() const { return has_logged_error_; }  // as of the last call of LastWords

  // The reconciliations that controller-runtime has logged as failed, and the error of the last one.
  int failures() const { return failures_; }
  const std::string& last_failure() const { return last_failure_; }

 private:
  std::string OutputPath() const { return options_.directory + "/operator.output"; }
  // Appends to `recent_`. Returns false if there was nothing new.
  bool ReadOutput();
  [[noreturn]] void Become(const OperatorLaunch& launch, int to_parent, int from_parent) const;

  SocketRedirect& sockets_;
  const Options options_;
  int pid_ = 0;
  std::optional<int> exit_code_;
  size_t bytes_read_ = 0;
  bool has_logged_error_ = false;
  std::string recent_;
  int failures_ = 0;
  std::string last_failure_;
  std::vector<std::string> errors_;
  std::optional<Panic> panic_;  // in `recent_`
};

}  // namespace kp::chaos::operators
