#include "bindings/cli/invocation/standard_output.h"

#include <poll.h>
#include <unistd.h>

#include <cstdio>

#include "bindings/cli/invocation/exit_code.h"

namespace kp::cli {

int WithOutputChecked(int code) {
  std::fflush(stdout);
  if (std::ferror(stdout) == 0) return code;
  // The stream remembers that a write has failed, but not why.
  pollfd output{.fd = STDOUT_FILENO, .events = 0, .revents = 0};
  if (poll(&output, 1, 0) > 0 && (output.revents & (POLLERR | POLLHUP)) != 0) return code;
  std::fputs("kubeproof: cannot write to the standard output, which is therefore incomplete\n", stderr);
  return code != 0 ? code : kEnvironment;
}

}  // namespace kp::cli
