// The commands `kubeproof chaos agent install`, `status` and `uninstall`.
#pragma once

namespace kp::cli {

// argv[0] is the verb. Returns an exit code.
int ManageAgents(int argc, char** argv);

}  // namespace kp::cli
