// kubeproof enclosure: holds the namespaces that members of a store live in, the wire between them and their disks. Not
// for people.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/control/line_server.h"
#include "fixtures/injection/disks/member_disks.h"
#include "fixtures/injection/network/switchboard.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {

int RunEnclosure(int argc, char** argv) {
  std::vector<std::string> members;
  std::string control;
  std::string folder;  // of the members' disks
  Flags flags;
  flags.List("members", &members);
  flags.Text("control", &control);
  flags.Text("disks", &folder);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain("enclosure", status.message(), kUsage);
  runtime::posix::DieWithParent();
  // First of all: a process with threads cannot enter a user namespace.
  std::vector<fixtures::NetworkNamespace> spaces;
  for (size_t i = 0; i < members.size(); ++i) {
    auto space = fixtures::MakeNetworkNamespace(static_cast<int>(i));
    if (!space.ok()) return Complain("enclosure", space.status().message(), kEnvironment);
    spaces.push_back(*space);
  }
  std::optional<fixtures::MemberDisks> disks;
  if (!folder.empty()) {
    auto mounted = fixtures::MemberDisks::Mount(folder, members);
    if (!mounted.ok()) return Complain("enclosure", mounted.status().message(), kEnvironment);
    disks = *std::move(mounted);
  }
  runtime::posix::PosixEnv env({.name = "enclosure"});
  fixtures::Switchboard board(env, spaces);
  const auto answer = [&](const api::Value& question) {
    const std::string_view verb = question["verb"].AsString();
    if (verb != "fill" && verb != "cut-power" && verb != "has-power") return board.Answer(question);
    if (disks) return disks->Answer(question);
    return fixtures::ToAnswer(
        {Code::kUnimplemented, "members have no disks of their own here: their data is on the host's disk"});
  };
  auto server = fixtures::LineServer::Listen(env, {.path = control, .answer = answer});
  if (!server.ok()) return Complain("enclosure", server.status().message(), kEnvironment);
  return env.Run();
}

}  // namespace kp::cli
