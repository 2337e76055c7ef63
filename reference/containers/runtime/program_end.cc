#include "reference/containers/runtime/program_end.h"

#include "reference/base/strings.h"

namespace kp::containers {

using api::Value;

std::vector<std::string> CommandOf(const Value& exec) {
  std::vector<std::string> words;
  for (const Value& word : exec["command"].items()) words.push_back(word.str());
  return words;
}

// Source: kubernetes pkg/probe/exec/exec.go, and k8s.io/cri-client pkg/remote_runtime.go, ExecSync.
kubelet::ProbeResult JudgeProbe(const Value& exec, Duration limit, const Result<ProgramEnd>& end) {
  if (end.status().code() == Code::kDeadlineExceeded) {
    return {Status(Code::kDeadlineExceeded, "command timed out: " + Quote(Join(CommandOf(exec), " ")) +
                                                " timed out after " + FormatDuration(limit))};
  }
  if (!end.ok()) return {.status = end.status(), .unmade = true};
  if (end->exit_code == 0) return {};
  return {Status(Code::kUnknown, (end->output + end->errors).substr(0, ProgramEnd::kMostBytes))};
}

// Source: the same, and kubernetes pkg/kubelet/lifecycle/handlers.go.
Status JudgeHook(const Value& exec, const Result<ProgramEnd>& end) {
  if (!end.ok() || end->exit_code == 0) return end.status();
  return {Code::kUnknown, "command '" + Join(CommandOf(exec), " ") + "' exited with " + std::to_string(end->exit_code) +
                              ": " + end->errors + ", message: " + Quote(end->output + end->errors)};
}

}  // namespace kp::containers
