// kubeproof tool component federation: places objects on several clusters.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/addons/federation/federation.h"

namespace kp::cli {
namespace {

// Each is "CONTEXT" of the hub's kubeconfig, or "NAME=FILE".
Status ReadMembers(runtime::Disk& disk, const std::string& kubeconfig, const std::vector<std::string>& members,
                   federation::FederationOptions& options) {
  for (const std::string& member : members) {
    const size_t equals = member.find('=');
    const std::string name = member.substr(0, equals);
    const auto client = equals == std::string::npos ? fixtures::ReadKubeconfig(disk, kubeconfig, name)
                                                    : fixtures::ReadKubeconfig(disk, member.substr(equals + 1));
    if (!client.ok()) return {Code::kInvalidArgument, "--member " + name + ": " + client.status().message()};
    if (name.empty() || !options.members.emplace(name, *client).second) {
      return {Code::kInvalidArgument, "--member " + member + ": each member needs a unique name"};
    }
  }
  return Status::Ok();
}

}  // namespace

int RunFederation(int argc, char** argv) {
  constexpr const char* kCommand = "tool component federation";
  ProcessFlags process{.name = "federation"};
  std::string kubeconfig;
  std::string context;
  std::string period = "10s";
  std::vector<std::string> members;
  Flags flags;
  process.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Text("context", &context);
  flags.List("member", &members);
  flags.DurationText("sync-period", &period);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain(kCommand, status.message(), kUsage);
  if (kubeconfig.empty()) return Complain(kCommand, "--kubeconfig is required", kUsage);
  if (members.empty()) return Complain(kCommand, "--member is required: CONTEXT or NAME=FILE", kUsage);
  const Result<Duration> sync_period = ParseDuration(period);
  if (!sync_period.ok()) return Complain(kCommand, "--sync-period: " + sync_period.status().message(), kUsage);
  if (*sync_period <= Duration(0)) return Complain(kCommand, "--sync-period must be greater than 0", kUsage);
  return RunComponent(kCommand, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    const auto hub = fixtures::ReadKubeconfig(env.disk(), kubeconfig, context);
    if (!hub.ok()) return hub.status();
    federation::FederationOptions options{.hub = *hub, .members = {}, .sync_period = *sync_period};
    if (Status read = ReadMembers(env.disk(), kubeconfig, members, options); !read.ok()) return read;
    auto made = federation::Federation::Create(env, options);
    if (!made.ok()) return made.status();
    return runtime::HoldActor<std::unique_ptr<federation::Federation>>(std::move(*made));
  });
}

}  // namespace kp::cli
