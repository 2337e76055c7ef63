// What the component subcommands share: the process around one component.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "fixtures/backends/kubeconfig/kubeconfig_files.h"
#include "reference/client/kube.h"
#include "reference/runtime/actor.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {

inline const std::vector<std::string> kLogLevels = {"debug", "info", "warning", "error"};
inline const std::vector<std::string> kLogFormats = {"text", "json"};

// Flags that every component takes: --name, --log-level, --logging-format, --ready-fd, --die-with-parent.
struct ProcessFlags {
  std::string name;
  std::string log_level = "info";
  std::string log_format = "text";
  int ready_fd = -1;
  bool die_with_parent = false;

  void AddTo(Flags& flags);
};

// One line on stderr, in the name of the subcommand; `code` back.
int Complain(std::string_view subcommand, std::string_view message, int code);

runtime::posix::PosixOptions PosixOptionsOf(const ProcessFlags& flags);

// Raises the limit of open files to the maximum; shells start with 1024. Not for processes that start containers,
// because these would inherit it.
void TakeAllDescriptors();

// Makes the component on an Env and serves until SIGTERM or SIGINT. With --ready-fd, one JSON line
// {"pid": ..., "port": ...} once `port` answers; components without a port are ready when they are made.
int RunComponent(std::string_view subcommand, const ProcessFlags& flags,
                 const std::function<Result<std::unique_ptr<runtime::Actor>>(runtime::Env&)>& make);

// Returns a command's whole line without "kubeproof": the words of `name`, and those after argv[0].
std::vector<std::string> CommandWords(std::string_view name, int argc, char** argv);

// Writes the --ready-fd line.
void Announce(int ready_fd, int port);

}  // namespace kp::cli
