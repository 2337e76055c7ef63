// kubeproof python-core: the process behind the Python package where it has no extension module.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/version.h"
#include "bindings/python/core/methods.h"
#include "bindings/python/core/socket_server.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {

int RunPythonCore(int argc, char** argv) {
  bool die_with_parent = false;
  int notifications = -1;
  Flags flags;
  flags.Boolean("die-with-parent", &die_with_parent);
  flags.Integer("notifications", &notifications);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return Complain("python-core", parsed.message(), kUsage);
  if (die_with_parent) runtime::posix::DieWithParent();
  python::Session session(python::AllMethods(Version()), notifications);
  constexpr int kSocket = 0;  // in place of standard input
  python::ServeSocket(session, kSocket);
}

}  // namespace kp::cli
