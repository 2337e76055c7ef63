#include "chaos/experiments/audit/weaknesses.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

// The probes and hooks of a sidecar say nothing about the container that has the Service's port.
std::vector<Value> ServingContainers(const Subject& subject) {
  const auto all = subject.target.pod_template()["spec"]["containers"].items();
  const Value& wanted = subject.port["targetPort"];
  for (const Value& container : all) {
    for (const Value& port : container["ports"].items()) {
      if (port["containerPort"] == wanted || port["name"] == wanted) return {container};
    }
  }
  return std::vector<Value>(all.begin(), all.end());
}

bool RolloutStopsAllPods(const Target& target) {
  const Value& strategy = target.object["spec"][target.kind == "Deployment" ? "strategy" : "updateStrategy"];
  const Value& unavailable = strategy["rollingUpdate"]["maxUnavailable"];
  return strategy["type"].AsString() == "Recreate" || unavailable.AsString() == "100%" ||
         unavailable.AsInt(target.kind == "StatefulSet" ? 1 : 0) >= target.replicas();
}

}  // namespace

WeaknessText Describe(Weakness weakness) {
  using enum Weakness;
  switch (weakness) {
    case kOneReplica: return {"one-replica", "There is only one replica. Run at least two."};
    case kNoReadinessProbe:
      return {"no-readiness-probe", "New pods get requests before they can serve them. Add a readinessProbe."};
    case kNoPreStop:
      return {"no-prestop",
              "Pods get SIGTERM while requests are still routed to them. Add a preStop hook that sleeps."};
    case kNoDisruptionBudget:
      return {"no-disruption-budget", "All pods can be evicted at once. Add a PodDisruptionBudget that keeps one."};
    case kBlockingBudget:
      return {"blocking-disruption-budget",
              "No pod can be evicted, so drains never finish. Use one budget that allows a disruption."};
    case kOneNode: return {"all-pods-on-one-node", "All pods run on one node. Add topologySpreadConstraints."};
    case kRolloutStopsAllPods:
      return {"rollout-stops-all-pods",
              "The update strategy stops all pods at once. Use RollingUpdate with more replicas than maxUnavailable."};
    case kProbeNeedsDependency:
      return {"probe-needs-dependency",
              "Pods became unready or restarted. Keep dependencies out of readiness and liveness probes."};
    case kWaitsForDependency:
      return {"waits-for-dependency",
              "Requests fail when a dependency is slow. Check the timeouts of its calls, and add a fallback."};
    case kNeedsDns: return {"needs-dns", "Requests fail without DNS. Reuse connections, or cache addresses."};
  }
  return {};
}

std::set<Weakness> WeaknessesOf(const Subject& subject) {
  using enum Weakness;
  const Target& target = subject.target;
  std::set<Weakness> found = {kNoReadinessProbe, kNoPreStop};
  for (const Value& container : ServingContainers(subject)) {
    if (container.Has("readinessProbe") || container.Has("startupProbe")) found.erase(kNoReadinessProbe);
    if (container["lifecycle"].Has("preStop")) found.erase(kNoPreStop);
  }
  std::set<std::string> nodes;
  for (const Value& pod : target.pods) nodes.insert(pod["spec"]["nodeName"].str());
  if (target.replicas() == 1) found.insert(kOneReplica);
  if (target.replicas() > 1 && nodes.size() == 1) found.insert(kOneNode);
  if (RolloutStopsAllPods(target)) found.insert(kRolloutStopsAllPods);
  if (target.kind == "DaemonSet") return found;  // drains leave its pods alone
  const Value status = subject.budgets.empty() ? Value() : subject.budgets.front()["status"];
  const int64_t kept = status["desiredHealthy"].AsInt();
  // The API server refuses to evict a pod that has several budgets.
  if (subject.budgets.size() > 1 || (kept > 0 && kept >= status["expectedPods"].AsInt())) {
    found.insert(kBlockingBudget);
  } else if (kept == 0 && target.replicas() > 1) {
    found.insert(kNoDisruptionBudget);
  }
  return found;
}

}  // namespace kp::chaos::audit
