#include <unistd.h>

#include <csignal>

#include "bindings/cli/dispatch.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/standard_output.h"
#include "chaos/mutants/environment.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/name_services.h"
#include "reference/wire/own_settings.h"

#ifdef __x86_64__
namespace {

// It runs before any constructor, and is the only code that is compiled for every x86-64 CPU.
__attribute__((target("arch=x86-64"), no_sanitize("address", "thread"))) void CheckCpu() {
  __builtin_cpu_init();
  if (__builtin_cpu_supports("ssse3") && __builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("popcnt")) return;
  static constexpr char kMessage[] =
      "kubeproof: this CPU lacks the instructions of x86-64-v2, such as SSE4.2; "
      "give a virtual machine a newer CPU model, such as with QEMU's -cpu host or -cpu max\n";
  (void)!write(STDERR_FILENO, kMessage, sizeof kMessage - 1);
  _exit(kp::cli::kEnvironment);
}

[[gnu::section(".preinit_array"), gnu::used]] void (*const kCheckCpu)() = CheckCpu;

}  // namespace
#endif

int main(int argc, char** argv) {
  // With an inherited SIG_IGN, the kernel would discard the exit status of every child.
  std::signal(SIGCHLD, SIG_DFL);
  kp::runtime::posix::ReturnZeroPages();
  kp::runtime::posix::UseOwnNameServices();
  kp::wire::IgnoreOpensslSettings();
  kp::chaos::TakeMutantFromEnvironment();
  return kp::cli::WithOutputChecked(kp::cli::Dispatch(argc, argv));
}
