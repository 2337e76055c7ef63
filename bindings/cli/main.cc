#include <csignal>

#include "bindings/cli/dispatch.h"
#include "chaos/mutants/environment.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/name_services.h"
#include "reference/wire/own_settings.h"

int main(int argc, char** argv) {
  // With an inherited SIG_IGN, the kernel would discard the exit status of every child.
  std::signal(SIGCHLD, SIG_DFL);
  kp::runtime::posix::ReturnZeroPages();
  kp::runtime::posix::UseOwnNameServices();
  kp::wire::IgnoreOpensslSettings();
  kp::chaos::TakeMutantFromEnvironment();
  return kp::cli::Dispatch(argc, argv);
}
