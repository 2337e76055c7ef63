// The commands that test kubeproof itself.
#pragma once

namespace kp::cli {

// Adds `tool bench`, `tool explore`, `tool mutants` and `tool properties` to the commands of this process, with the
// values that their help lists. It must be called once, before Dispatch.
void AddToolCommands();

}  // namespace kp::cli
