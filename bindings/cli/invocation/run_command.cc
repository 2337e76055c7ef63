#include "bindings/cli/invocation/run_command.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/judging_flags.h"
#include "bindings/cli/invocation/piped_arguments.h"
#include "bindings/cli/invocation/report_directory.h"
#include "bindings/cli/invocation/standard_output.h"
#include "chaos/mutants/environment.h"
#include "fixtures/host/secrets/command_line.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/host/secrets/terminal.h"
#include "reference/api/codecs/input_size.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/name_services.h"
#include "reference/wire/own_settings.h"
#include "reports/literal_text.h"
#include "reports/runs/earlier_run.h"

namespace kp::cli {
namespace {

#ifdef __x86_64__
// It runs before any constructor, and is the only code that is compiled for every x86-64 CPU.
__attribute__((target("arch=x86-64"), no_sanitize("address", "thread"))) void CheckCpu() {
  __builtin_cpu_init();
  if (__builtin_cpu_supports("ssse3") && __builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("popcnt")) return;
  static constexpr char kMessage[] =
      "kubeproof: this CPU lacks the instructions of x86-64-v2, such as SSE4.2; "
      "give a virtual machine a newer CPU model, such as with QEMU's -cpu host or -cpu max\n";
  (void)!write(STDERR_FILENO, kMessage, sizeof kMessage - 1);
  _exit(kEnvironment);
}

[[gnu::section(".preinit_array"), gnu::used]] void (*const kCheckCpu)() = CheckCpu;
#endif

// The other commands print what users pass on unchanged, such as manifests, kubeconfigs and converted histories.
// text of: the command table
bool JudgesForeignInput(std::string_view name) {
  constexpr std::string_view kNames[] = {"audit",   "chaos audit",     "chaos plan",     "chaos run", "chaos traffic",
                                         "conform", "conform compare", "history record", "upgrade"};
  return std::ranges::contains(kNames, name) || name.starts_with("hunt ");
}

int ReadAndRun(std::string_view name, int argc, char** argv, const CommandRow* judging,
               const std::function<int(int, char**)>& run) {
  // `history check` reads a history once, as it arrives, and it can be large.
  if (name != "python" && name != "history check") {
    const size_t limit = name == "image" ? SIZE_MAX : api::kLargestInput;  // an image archive is not text
    const Status buffered = BufferPipedArguments(argc, argv, limit, /*for_children=*/name == "up");
    if (!buffered.ok()) return UsageError(buffered.message());
  }
  return judging != nullptr ? RunJudgingCommand(*judging, argc, argv, run) : run(argc, argv);
}

}  // namespace

int RunProcess(int (*main)(int argc, char** argv), int argc, char** argv) {
  // With an inherited SIG_IGN, the kernel would discard the exit status of every child.
  std::signal(SIGCHLD, SIG_DFL);
  runtime::posix::ReturnZeroPages();
  runtime::posix::UseOwnNameServices();
  wire::IgnoreOpensslSettings();
  chaos::TakeMutantFromEnvironment();
  return WithOutputChecked(main(argc, argv));
}

int RunCommand(std::string_view name, int argc, char** argv, const CommandRow* judging,
               const std::function<int(int argc, char** argv)>& run) {
  const bool is_filtered = JudgesForeignInput(name);
  const std::vector<std::string> given(argv, argv + argc);
  const Result<std::vector<std::string>> restored =
      is_filtered || judging != nullptr ? fixtures::RestoredArguments(given) : given;
  std::vector<std::string> words = restored.ok() ? *restored : given;
  std::vector<char*> pointers = PointersTo(words);
  if (words != given) argv = pointers.data();
  reports::SetOwnCommand(words);
  if (is_filtered) {
    fixtures::HideValuesOfArguments(words);
    fixtures::FilterStandardStreams();
  }
  const auto read_and_run = [&] {
    if (!restored.ok()) return Complain(name, reports::Printable(restored.status().message()), kUsage);
    return ReadAndRun(name, argc, argv, judging, run);
  };
  return judging != nullptr ? RunInOwnDirectory(*judging, words, read_and_run) : read_and_run();
}

int UsageError(const std::string& message) {
  std::fprintf(stderr, "kubeproof: %s\n", message.c_str());
  return kUsage;
}

std::vector<char*> PointersTo(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace kp::cli
