// How a program ended that was run beside a container's own, and what that says about a probe or a lifecycle hook.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reference/kubelet/runtime.h"

namespace kp::containers {

struct ProgramEnd {
  static constexpr size_t kMostBytes = 10 * 1024;  // that anybody reads of each

  int exit_code = 0;
  std::string output;
  std::string errors;
};

// Of core/v1 ExecAction.
std::vector<std::string> CommandOf(const api::Value& exec);

// `end` is kDeadlineExceeded for a program that took longer than `limit`. Other errors are of programs that did not
// run.
kubelet::ProbeResult JudgeProbe(const api::Value& exec, Duration limit, const Result<ProgramEnd>& end);
Status JudgeHook(const api::Value& exec, const Result<ProgramEnd>& end);

}  // namespace kp::containers
