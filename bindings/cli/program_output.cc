#include "bindings/cli/program_output.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "reference/runtime/subprocess/subprocess.h"

namespace kp::cli {
namespace {

std::string ReadAll(int from) {
  std::string text;
  char bytes[4096];
  for (;;) {
    const ssize_t count = read(from, bytes, sizeof(bytes));
    if (count > 0) text.append(bytes, static_cast<size_t>(count));
    if (count == 0 || (count < 0 && errno != EINTR)) return text;
  }
}

}  // namespace

Result<std::string> OutputOf(const std::vector<std::string>& command,
                             const std::map<std::string, std::string>& environment, bool interactive) {
  int ends[2];
  if (pipe2(ends, O_CLOEXEC) != 0) return Status(Code::kInternal, std::string("pipe: ") + std::strerror(errno));
  using Options = runtime::SubprocessOptions;
  auto program = runtime::Subprocess::Start(command, {.input = interactive ? Options::kInherited : Options::kNothing,
                                                      .output = ends[1],
                                                      .environment = environment,
                                                      .unblocks_signals = true});
  close(ends[1]);
  std::string output = program.ok() ? ReadAll(ends[0]) : "";
  close(ends[0]);
  if (!program.ok()) return Status(Code::kNotFound, command[0] + ": " + program.status().message());
  if (program->Wait() == 0) return output;
  return Status(Code::kUnavailable, command[0] + " failed with exit code " + std::to_string(program->Wait()));
}

}  // namespace kp::cli
