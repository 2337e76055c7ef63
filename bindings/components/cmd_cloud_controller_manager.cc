// kubeproof tool component cloud-controller-manager: upstream's flag names, with a cloud that is a file.
#include <algorithm>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/secure_port_flags.h"
#include "reference/controllers/cloud/cloud.h"
#include "reference/controllers/manager.h"

namespace kp::cli {
namespace {

constexpr const char* kName = "tool component cloud-controller-manager";

struct CloudFlags {
  std::string provider = "local";
  std::string config;
  std::string monitor_period;
  std::string address_period;

  void AddTo(Flags& flags, controllers::ManagerOptions& options) {
    flags.Choice("cloud-provider", {"local"}, &provider);
    flags.Text("cloud-config", &config);
    flags.Text("node-monitor-period", &monitor_period);
    flags.Text("node-status-update-frequency", &address_period);
    flags.Boolean("configure-cloud-routes", &options.cloud.routes);
    flags.Boolean("leader-elect", &options.leader_elect);
    flags.Text("identity", &options.identity);
    for (const char* ignored : {"cluster-cidr", "cluster-name", "concurrent-service-syncs",
                                "requestheader-client-ca-file", "route-reconciliation-period"}) {
      flags.Ignored(ignored);
    }
    for (const char* ignored : {"allocate-node-cidrs", "allow-untagged-cloud", "use-service-account-credentials"}) {
      flags.IgnoredSwitch(ignored);
    }
  }

  Status Read(controllers::CloudOptions& options) const {
    if (config.empty()) return {Code::kInvalidArgument, "--cloud-config is required: the file of the local cloud"};
    for (const auto& [flag, text, value] :
         {std::tuple("node-monitor-period", &monitor_period, &options.monitor_period),
          std::tuple("node-status-update-frequency", &address_period, &options.address_period)}) {
      if (text->empty()) continue;
      const auto parsed = ParseDuration(*text);
      if (!parsed.ok()) return {Code::kInvalidArgument, std::string("--") + flag + ": " + parsed.status().message()};
      *value = *parsed;
    }
    return Status::Ok();
  }
};

}  // namespace

int RunCloudControllerManager(int argc, char** argv) {
  ProcessFlags process{.name = "cloud-controller-manager"};
  std::string kubeconfig;
  controllers::ManagerOptions options;
  std::vector<std::string> controllers;
  CloudFlags cloud;
  SecurePortFlags secure_port(10258);
  Flags flags;
  process.AddTo(flags);
  secure_port.AddTo(flags);
  cloud.AddTo(flags, options);
  flags.Text("kubeconfig", &kubeconfig);
  flags.List("controllers", &controllers);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain(kName, status.message(), kUsage);
  if (kubeconfig.empty()) return Complain(kName, "--kubeconfig is required", kUsage);
  if (Status status = cloud.Read(options.cloud); !status.ok()) return Complain(kName, status.message(), kUsage);
  if (!controllers.empty()) options.controllers = controllers;
  return RunComponent(kName, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
    if (!client.ok()) return client.status();
    options.client = *client;
    auto local = controllers::LocalCloud::Open(env, cloud.config);
    if (!local.ok()) return Status(local.status().code(), "--cloud-config: " + local.status().message());
    options.cloud.state = [state = *local] { return state->Now(); };
    if (options.identity.empty()) options.identity = process.name + "_" + env.random().Fork("identity").Uuid();
    const auto port = secure_port.Read(env);
    if (!port.ok()) return port.status();
    return metrics::WithPort(env, *port, controllers::Manager::Create(env, options, controllers::CloudControllers()));
  });
}

}  // namespace kp::cli
