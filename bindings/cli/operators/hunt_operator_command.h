#pragma once

namespace kp::cli {

// kubeproof hunt operator [flags] -- COMMAND: argv[0] is "operator".
int RunHuntOperator(int argc, char** argv);

}  // namespace kp::cli
