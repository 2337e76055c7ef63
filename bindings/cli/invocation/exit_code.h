// The exit codes of all commands.
#pragma once

namespace kp::cli {

// What `kubeproof` exits with; a component that crashed ends by its signal instead.
enum ExitCode {
  kPass = 0,
  kFailures = 1,
  kUsage = 2,
  kEnvironment = 3,
  kAborted = 4,
};

// The exit code of a command that can judge, when it was asked to do something else, such as --list or --dry-run. Its
// codes 0, 1 and 4 for a judgement come only from reports/verdict.h.
inline constexpr int kNothingToJudge = 0;

}  // namespace kp::cli
