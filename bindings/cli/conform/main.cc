// The program `kubeproof-conform`, which has only `conform` in the simulator. The wrapper builds it first, because it
// needs less code than `kubeproof`. It cannot start components, so the wrapper gives it only a few flags.
#include <string_view>

#include "bindings/cli/invocation/run_command.h"

namespace kp::cli {

int RunConform(int argc, char** argv);

namespace {

int RunOnlyCommand(int argc, char** argv) {
  if (argc < 2 || argv[1] != std::string_view("conform"))
    return UsageError("this program has only the command conform");
  return RunCommand("conform", argc - 1, argv + 1, FindCommand("conform"), RunConform);
}

}  // namespace
}  // namespace kp::cli

int main(int argc, char** argv) { return kp::cli::RunProcess(kp::cli::RunOnlyCommand, argc, argv); }
