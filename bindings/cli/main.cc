// The program `kubeproof`.
#include "bindings/cli/dispatch.h"
#include "bindings/cli/invocation/run_command.h"

int main(int argc, char** argv) { return kp::cli::RunProcess(kp::cli::Dispatch, argc, argv); }
