#include "bindings/cli/dispatch.h"
#include "chaos/mutants/environment.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/name_services.h"
#include "reference/wire/own_settings.h"

int main(int argc, char** argv) {
  kp::runtime::posix::ReturnZeroPages();
  kp::runtime::posix::UseOwnNameServices();
  kp::wire::IgnoreOpensslSettings();
  kp::chaos::TakeMutantFromEnvironment();
  return kp::cli::Dispatch(argc, argv);
}
