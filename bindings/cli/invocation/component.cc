#include "bindings/cli/invocation/component.h"

#include <sys/resource.h>
#include <unistd.h>

#include <cstdio>

#include "bindings/cli/invocation/exit_code.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {

void ProcessFlags::AddTo(Flags& flags) {
  flags.Text("name", &name);
  flags.Choice("log-level", kLogLevels, &log_level);
  flags.Choice("logging-format", kLogFormats, &log_format);
  flags.Integer("ready-fd", &ready_fd);
  flags.Boolean("die-with-parent", &die_with_parent);
  flags.Ignored("v");
}

int Complain(std::string_view subcommand, std::string_view message, int code) {
  std::fprintf(stderr, "kubeproof %s: %s\n", std::string(subcommand).c_str(), std::string(message).c_str());
  return code;
}

runtime::posix::PosixOptions PosixOptionsOf(const ProcessFlags& flags) {
  runtime::posix::PosixOptions options;
  options.name = flags.name;
  options.json_log = flags.log_format == "json";
  options.least_severity = flags.log_level == "debug"     ? runtime::Severity::kDebug
                           : flags.log_level == "info"    ? runtime::Severity::kInfo
                           : flags.log_level == "warning" ? runtime::Severity::kWarning
                                                          : runtime::Severity::kError;
  return options;
}

void TakeAllDescriptors() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  (void)setrlimit(RLIMIT_NOFILE, &limit);
}

void Announce(int ready_fd, int port) {
  if (ready_fd < 0) return;
  std::string line = "{\"pid\":" + std::to_string(getpid()) + ",\"port\":" + std::to_string(port) + "}\n";
  if (write(ready_fd, line.data(), line.size()) < 0) {
    std::fprintf(stderr, "kubeproof: cannot write to --ready-fd %d\n", ready_fd);
  }
  close(ready_fd);
}

int RunComponent(std::string_view subcommand, const ProcessFlags& flags,
                 const std::function<Result<std::unique_ptr<runtime::Actor>>(runtime::Env&)>& make) {
  if (flags.die_with_parent) runtime::posix::DieWithParent();
  runtime::posix::PosixEnv env(PosixOptionsOf(flags));
  env.HandleSignals([&](int) { env.Stop(0); });
  auto component = make(env);
  if (!component.ok()) return Complain(subcommand, component.status().message(), kUsage);
  Announce(flags.ready_fd, 0);
  env.After(1s, runtime::posix::ReturnFreeHeap);  // what the start has needed
  return env.Run();
}

std::vector<std::string> CommandWords(std::string_view name, int argc, char** argv) {
  std::vector<std::string> words;
  for (const std::string_view word : Split(name, ' ')) words.emplace_back(word);
  words.insert(words.end(), argv + 1, argv + argc);
  return words;
}

}  // namespace kp::cli
