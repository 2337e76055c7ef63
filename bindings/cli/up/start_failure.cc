#include "bindings/cli/up/start_failure.h"

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::cli {

int ReportStartFailure(runtime::posix::PosixEnv* env, const std::string& message) {
  const bool was_stopped = env != nullptr && env->loop().stopped() && !env->failed();
  if (was_stopped || containers::IsInterrupted()) return Complain("up", "interrupted", kAborted);
  return Complain("up", message, kEnvironment);
}

}  // namespace kp::cli
