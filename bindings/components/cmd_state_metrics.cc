// kubeproof tool component state-metrics: the state of objects for Prometheus. The flag names are those of
// kube-state-metrics.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "reference/metrics/serving/port.h"
#include "reference/metrics/state/object_states.h"

namespace kp::cli {

int RunStateMetrics(int argc, char** argv) {
  constexpr const char* kCommand = "tool component state-metrics";
  ProcessFlags process{.name = "state-metrics"};
  std::string kubeconfig;
  std::string host = "127.0.0.1";
  int port = 8080;
  Flags flags;
  process.AddTo(flags);
  flags.Text("kubeconfig", &kubeconfig);
  flags.Text("host", &host);
  flags.Integer("port", &port);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain(kCommand, status.message(), kUsage);
  if (kubeconfig.empty()) return Complain(kCommand, "--kubeconfig is required", kUsage);
  if (port < 1 || port > 65535) return Complain(kCommand, "--port: expected 1 to 65535", kUsage);
  return RunComponent(kCommand, process, [&](runtime::Env& env) -> Result<std::unique_ptr<runtime::Actor>> {
    const auto client = fixtures::ReadKubeconfig(env.disk(), kubeconfig);
    if (!client.ok()) return client.status();
    return metrics::WithPort(env, {host + ":" + std::to_string(port)}, metrics::ObjectStates::Create(env, *client));
  });
}

}  // namespace kp::cli
