#include "chaos/experiments/audit/plan.h"

#include <algorithm>
#include <map>

#include "chaos/experiments/install/cluster_reads.h"
#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Arr;
using api::Obj;
using api::Value;

namespace {

const std::map<Check, std::string> kCheckNames = {{Check::kSlowDependency, "slow-dependency"},
                                                  {Check::kDnsOutage, "dns-outage"},
                                                  {Check::kNodeLoss, "node-loss"},
                                                  {Check::kDrain, "drain"},
                                                  {Check::kPodLoss, "pod-loss"},
                                                  {Check::kEviction, "eviction"},
                                                  {Check::kRollout, "rollout"}};

// By default a node becomes NotReady after 50 seconds, and its pods are evicted five minutes later.
constexpr Duration kNodeLossTime = 80s;

bool HitsWholeNode(Check check) { return check == Check::kNodeLoss || check == Check::kDrain; }

Result<std::string> BusiestWorker(fixtures::Cluster& cluster, const Target& target) {
  const auto nodes = FetchList(cluster, client::kNodes, "");
  if (!nodes.ok()) return nodes.status();
  if (nodes->size() < 2) return Status(Code::kFailedPrecondition, "the cluster has only one node");
  std::string busiest;
  int64_t most = 0;
  for (const Value& node : *nodes) {
    const Value& name = node["metadata"]["name"];
    const int64_t pods =
        std::ranges::count_if(target.pods, [&](const Value& pod) { return pod["spec"]["nodeName"] == name; });
    if (pods <= most || node["metadata"]["labels"].Has("node-role.kubernetes.io/control-plane")) continue;
    most = pods;
    busiest = name.str();
  }
  if (busiest.empty()) return Status(Code::kFailedPrecondition, "all pods run on control plane nodes");
  return busiest;
}

std::string WhyUnsuited(Check check, const AuditPlan& plan) {
  const Target& target = plan.subject.target;
  const Value& spec = target.object["spec"];
  if (check == Check::kDrain || check == Check::kEviction) {
    if (target.kind == "DaemonSet") return "a drain does not evict the pods of a DaemonSet";
    if (plan.weaknesses.contains(Weakness::kBlockingBudget)) return "disruption budgets allow no eviction";
  }
  if (check == Check::kRollout) {
    if (spec["paused"].AsBool()) return "the Deployment is paused";
    if (spec["updateStrategy"]["type"].AsString() == "OnDelete") return "the update strategy is OnDelete";
    if (spec["updateStrategy"]["rollingUpdate"]["partition"].AsInt() > 0) return "the update strategy has a partition";
  }
  if (check == Check::kSlowDependency && plan.subject.dependencies.empty()) {
    return "the namespace has no other Service; name a dependency with --dependency";
  }
  return "";
}

// Returns a description of the fault, and the fault.
std::pair<std::string, Value> FaultOf(const PlannedCheck& check, const AuditPlan& plan) {
  const Value pod = Obj({{"objects", Obj({{"selector", plan.subject.target.selector()}})}});
  const Value all = pod.With("count", "all");
  const Value node = Obj({{"objects", Obj({{"kind", "Node"}, {"names", Arr({check.node})}})}});
  const std::string duration = FormatDuration(plan.options.duration);
  const std::string latency = FormatDuration(plan.options.latency);
  const std::vector<std::string>& peers = plan.subject.dependencies;
  switch (check.check) {
    case Check::kSlowDependency:
      return {"delays the workload's packets to its dependencies by " + latency + " for " + duration,
              all.With("fault", "delay")
                  .With("peer", Join(peers, ","))
                  .With("direction", "out")
                  .With("amount", latency)
                  .With("for", duration)};
    case Check::kDnsOutage:
      return {"drops the workload's DNS queries for " + duration, all.With("fault", "dns").With("for", duration)};
    case Check::kNodeLoss:
      return {"cuts " + check.node + " and all its pods off the network for " + FormatDuration(kNodeLossTime),
              node.With("fault", "partition").With("for", FormatDuration(kNodeLossTime))};
    case Check::kDrain:
      return {"drains " + check.node + " for " + duration, node.With("fault", "drain").With("for", duration)};
    case Check::kPodLoss: return {"deletes one pod", pod.With("fault", "delete-pods")};
    case Check::kEviction:
      return {"evicts all pods that disruption budgets allow, as drains of several nodes do",
              all.With("fault", "evict-pods")};
    case Check::kRollout: break;
  }
  return {"replaces all pods like `kubectl rollout restart`; its annotation stays",
          Obj({{"fault", "restart-workload"}, {"object", plan.subject.target.Reference()}})};
}

Result<PlannedCheck> PlanCheck(fixtures::Cluster& cluster, Check check, const AuditPlan& plan) {
  if (const std::string why = WhyUnsuited(check, plan); !why.empty()) return Status(Code::kFailedPrecondition, why);
  const Target& target = plan.subject.target;
  const auto node = HitsWholeNode(check) ? BusiestWorker(cluster, target) : std::string();
  if (!node.ok()) return node.status();
  PlannedCheck planned{.check = check, .node = *node};
  const auto [about, fault] = FaultOf(planned, plan);
  // The traffic decides the verdict. The probes only tell when the workload has recovered.
  const Value spec = Obj({{"about", about},
                          {"steadyState", Arr({target.AvailabilityProbe(24h), target.TerminationProbe(24h)})},
                          {"faults", Arr({fault})},
                          {"recoverWithin", FormatDuration(plan.options.recover_within)}});
  auto experiment = Experiment::FromValue(target.ExperimentWith("audit-" + target.name + "-" + NameOf(check), spec));
  if (!experiment.ok()) return experiment.status();
  planned.experiment = *std::move(experiment);
  if (Status able = CheckExperiment(planned.experiment, cluster); !able.ok()) return able;
  const auto steps = PlanExperiment(planned.experiment, cluster);
  if (!steps.ok()) return steps.status();
  planned.notes = steps->front().notes;
  if (check == Check::kSlowDependency)
    planned.notes.push_back("dependencies: " + Join(plan.subject.dependencies, ", "));
  if (plan.subject.traffic.is_tcp() && NeedsResponses(check)) {
    planned.notes.emplace_back("with --tcp, this check can fail, but cannot pass; leave it out with --checks");
  }
  if (check == Check::kEviction && plan.weaknesses.contains(Weakness::kNoDisruptionBudget)) {
    planned.notes.emplace_back(
        "no PodDisruptionBudget protects any pod, so expect a full outage until the new pods are ready");
  }
  return planned;
}

}  // namespace

std::string NameOf(Check check) { return kCheckNames.at(check); }

std::vector<std::string> CheckNames() {
  std::vector<std::string> names;
  names.reserve(kCheckNames.size());
  for (const auto& [check, name] : kCheckNames) names.push_back(name);
  return names;
}

bool NeedsResponses(Check check) { return check == Check::kSlowDependency || check == Check::kDnsOutage; }

Result<std::set<Check>> ParseChecks(const std::vector<std::string>& names) {
  std::set<std::string> unknown(names.begin(), names.end());
  const bool has_default = unknown.erase("default") > 0 || names.empty();
  std::set<Check> checks;
  std::vector<std::string> known;
  for (const auto& [check, name] : kCheckNames) {
    if (unknown.erase(name) > 0 || (has_default && !HitsWholeNode(check))) checks.insert(check);
    known.push_back(name);
  }
  if (unknown.empty()) return checks;
  return Status(Code::kInvalidArgument,
                "--checks: expected " + Join(known, ", ") + " or default, got " + Quote(*unknown.begin()));
}

Result<AuditPlan> PlanAudit(fixtures::Cluster& cluster, const Target& target, const AuditOptions& options) {
  const auto chosen = ParseChecks(options.checks);
  if (!chosen.ok()) return chosen.status();
  const auto subject = FetchSubject(cluster, target, options);
  if (!subject.ok()) return subject.status();
  if (!IsRolloutComplete(target.object, target.kind)) {
    return Status(Code::kUnavailable,
                  target.ToString() + " has pods that are unavailable or outdated; see `kubectl rollout status`");
  }
  AuditPlan plan{*subject, options, WeaknessesOf(*subject)};
  for (const auto& [check, name] : kCheckNames) {
    if (!chosen->contains(check)) {
      if (options.checks.empty())
        plan.checks.push_back({check, "it affects a whole node; add --checks default," + name});
      continue;
    }
    const auto planned = PlanCheck(cluster, check, plan);
    const Status& status = planned.status();
    if (!status.ok() && (std::ranges::count(options.checks, name) > 0 || status.code() == Code::kInvalidArgument)) {
      return Status(status.code(), name + ": " + status.message());
    }
    plan.checks.push_back(status.ok() ? *planned : PlannedCheck{check, status.message()});
  }
  return plan;
}

}  // namespace kp::chaos::audit
