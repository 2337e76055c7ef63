// The program `kubeproof-tools`: `kubeproof` with the commands that test kubeproof itself.
#include "bindings/cli/dispatch.h"
#include "bindings/cli/invocation/run_command.h"
#include "bindings/tools/tool_commands.h"

int main(int argc, char** argv) {
  kp::cli::AddToolCommands();
  return kp::cli::RunProcess(kp::cli::Dispatch, argc, argv);
}
