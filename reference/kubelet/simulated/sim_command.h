// A program that somebody runs in a simulated container.
//
// There are `echo WORD...`, `cat` (sends its input back), `sleep T`, `exit CODE`, `true`, `false`, and `sh -c` with
// what script.h reads. `kubeproof-answer CODE TEXT` prints the text and exits with the code. Every other command
// is missing, and says so.
#pragma once

#include <memory>
#include <string>

#include "reference/kubelet/runtime.h"
#include "reference/runtime/env.h"

namespace kp::kubelet {

struct SimulatedRun {
  std::unique_ptr<Program> program;
  std::weak_ptr<const runtime::Task> kill;  // ends it as its container's end does; there as long as it is
};
SimulatedRun RunSimulated(runtime::Env& env, const ProgramConfig& config, ProgramHandler& handler);

// One that ends at once, with the reason.
std::unique_ptr<Program> RefuseSimulated(runtime::Env& env, const std::string& why, ProgramHandler& handler);

}  // namespace kp::kubelet
