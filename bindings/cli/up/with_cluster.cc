#include "bindings/cli/up/with_cluster.h"

#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#include <cstdio>
#include <string_view>

#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/stop_signals.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/runtime/subprocess/subprocess.h"

namespace kp::cli {
namespace {

constexpr int kNotFound = 127;  // as a shell says it

// Who gets the signals that are sent to this process: the cluster while it starts, then the command.
volatile sig_atomic_t receiver = 0;
volatile sig_atomic_t shares_terminal = 0;

void PassOn(int signal, siginfo_t* info, void*) {
  // A terminal sends Ctrl-C to the command, too.
  const bool from_process = info->si_code <= 0;
  if (from_process || !shares_terminal) kill(receiver, signal);
}

void PassSignalsOn() {
  struct sigaction action {};
  action.sa_sigaction = PassOn;
  action.sa_flags = SA_SIGINFO | SA_RESTART;
  for (const int signal : ClusterStopSignals()) sigaction(signal, &action, nullptr);
}

// Its standard output is `output`.
Result<runtime::Subprocess> StartCluster(const std::vector<std::string>& flags, int output) {
  std::vector<std::string> words = {"/proc/self/exe"};
  if (const std::string mutant(ActiveMutant()); !mutant.empty()) words.insert(words.end(), {"--mutant", mutant});
  words.insert(words.end(), {"up", "--die-with-parent"});
  words.insert(words.end(), flags.begin(), flags.end());
  // Ctrl-C is for the command, which may still need the cluster to clean up.
  return runtime::Subprocess::Start(words, {.output = output, .has_own_group = true});
}

// Sets what `line` exports: "export KUBECONFIG=/a b", "export A=1 B=2". False for other lines.
// text of: a shell, for which `up` prints these commands
bool TakeExports(std::string_view line) {
  if (!ConsumePrefix(line, "export ")) return false;
  const std::vector<std::string_view> settings = line.starts_with("KUBECONFIG=") ? std::vector{line} : Split(line, ' ');
  for (const std::string_view setting : settings) {
    const size_t equals = setting.find('=');
    if (equals == std::string_view::npos) continue;
    setenv(std::string(setting.substr(0, equals)).c_str(), std::string(setting.substr(equals + 1)).c_str(), 1);
  }
  return true;
}

// Reads what `up` prints until the cluster is ready. False if it ended before.
bool AwaitCluster(std::FILE* output, bool store_only) {
  const std::string_view last = store_only ? "export " : "export KUBECONFIG=";
  char* buffer = nullptr;
  size_t capacity = 0;
  bool ready = false;
  while (!ready) {
    const ssize_t size = getline(&buffer, &capacity, output);
    if (size <= 0) break;
    const std::string_view line = Trim({buffer, static_cast<size_t>(size)});
    ready = TakeExports(line) && line.starts_with(last);
  }
  free(buffer);
  return ready;
}

int RunCommand(const std::vector<std::string>& command) {
  shares_terminal = 1;
  auto program = runtime::Subprocess::Start(command, {.input = runtime::SubprocessOptions::kInherited});
  if (!program.ok()) {
    std::fprintf(stderr, "kubeproof up: run %s: %s\n", command[0].c_str(), program.status().message().c_str());
    return kNotFound;
  }
  receiver = program->pid();
  return program->Wait();
}

void StopCluster(runtime::Subprocess& cluster) {
  shares_terminal = 0;
  receiver = cluster.pid();
  cluster.Signal(SIGTERM);
  cluster.Wait();
}

}  // namespace

int RunWithCluster(const ClusterCommand& wanted) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return kEnvironment;
  Result<runtime::Subprocess> cluster = StartCluster(wanted.flags, ends[1]);
  close(ends[1]);
  if (!cluster.ok()) return kEnvironment;
  receiver = cluster->pid();
  PassSignalsOn();
  std::FILE* output = fdopen(ends[0], "r");  // open until the cluster has ended, which may still write
  if (!AwaitCluster(output, wanted.store_only)) return cluster->Wait();
  const int code = RunCommand(wanted.command);
  StopCluster(*cluster);
  std::fclose(output);
  return code;
}

}  // namespace kp::cli
