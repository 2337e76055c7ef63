#include "chaos/agent/host/local_agents.h"

#include <unistd.h>

#include "chaos/agent/orders.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "fixtures/install/applier.h"
#include "reference/containers/host_features.h"

namespace kp::chaos {
namespace {

constexpr Duration kToReport = 30s;

}  // namespace

Status CanRunAgents() {
  if (geteuid() != 0) return {Code::kPermissionDenied, "injecting faults into real pods and nodes needs root"};
  const Status able = containers::CanRunContainers();
  return able.ok() ? able
                   : Status(able.code(), "pod faults need real containers, and this host lacks " + able.message());
}

Result<LocalAgents> StartAgents(fixtures::ProcessCluster& cluster, const std::function<bool()>& is_stopped) {
  fixtures::Applier applier(cluster, {.field_manager = "kubeproof-agents"});
  const api::Value metadata = api::Obj({{"name", kAgentNamespace}});
  const Status made = applier.Apply(api::Obj({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", metadata}}));
  if (!made.ok()) return made;
  LocalAgents agents;
  for (int number = 1; number <= cluster.nodes(); ++number) {
    const std::string node = "node-" + std::to_string(number);
    auto agent = fixtures::ChildProcess::Start(
        "/proc/self/exe",
        {"chaos", "agent", "--node=" + node, "--kubeconfig=" + cluster.KubeconfigPath(),
         "--network=" + cluster.NetworkOf(number), "--journal=" + cluster.folder() + "/agent-" + node,
         "--log-level=error", "--die-with-parent"},
        {});
    if (!agent.ok()) return agent.status();
    agents.push_back(std::move(*agent));
  }
  const Time deadline = cluster.env().Now() + kToReport;
  while (applier.At(client::PathOf(AgentRef("")))["items"].size() < agents.size()) {
    if (is_stopped && is_stopped()) return Status(Code::kAborted, "interrupted");
    if (cluster.env().Now() > deadline) return Status(Code::kDeadlineExceeded, "the node agents are not reporting");
    cluster.Pump([] { return false; }, 20ms);
  }
  return agents;
}

}  // namespace kp::chaos
