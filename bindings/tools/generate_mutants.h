// kubeproof tool mutants --generate: random changes of the sources, and which of them the tests notice.
#pragma once

namespace kp::cli {

// Replaces this process by chaos/mutants/generate.py, in the clone where the program was built. Returns an
// exit code when that cannot be.
int GenerateMutants(char** argv);

}  // namespace kp::cli
