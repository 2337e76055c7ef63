#include "chaos/audit/workloads/plan.h"

#include <algorithm>
#include <map>

#include "chaos/audit/workloads/trial_pause.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/experiments/runner/forecast/harm_forecast.h"
#include "chaos/experiments/runner/forecast/pod_data.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

Result<std::vector<std::string>> BusiestWorker(fixtures::Cluster& cluster, const Target& target) {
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
  return std::vector{busiest};
}

Result<std::vector<std::string>> WorkersOfBusiestZone(const Subject& subject) {
  std::map<std::string, int64_t> pods;
  for (const auto& [node, zone] : subject.zones) {
    const Value name(node);
    pods[zone] +=
        std::ranges::count_if(subject.target.pods, [&](const Value& pod) { return pod["spec"]["nodeName"] == name; });
  }
  if (pods.size() < 2) {
    return Status(Code::kFailedPrecondition,
                  "the label topology.kubernetes.io/zone of the workers does not show two zones");
  }
  const std::string busiest = std::ranges::max_element(pods, {}, [](const auto& zone) { return zone.second; })->first;
  if (pods[busiest] == 0) return Status(Code::kFailedPrecondition, "no pod runs on a worker with a zone");
  std::vector<std::string> nodes;
  for (const auto& [node, zone] : subject.zones) {
    if (zone == busiest) nodes.push_back(node);
  }
  return nodes;
}

// An abort cannot bring back pods that are gone, so what the settings already show is not tried.
bool MustExceedThreshold(Check check, const AuditPlan& plan) {
  const double threshold = plan.options.abort_below.value_or(0);
  const auto replicas = static_cast<double>(plan.subject.target.serving_replicas());
  if (threshold == 0) return false;
  if (check == Check::kRollout) return plan.weaknesses.contains(Weakness::kRolloutStopsAllPods);
  if (check == Check::kEviction && plan.weaknesses.contains(Weakness::kNoDisruptionBudget)) return true;
  if (check == Check::kHungPod) return 100 - 100 / replicas < threshold;
  const auto takes_pod = [](const Situation& each) {
    return each.pod != State::kServing && each.pod != State::kSlow && each.pod != State::kBusy;
  };
  return replicas == 1 && std::ranges::any_of(SituationsOf(check), takes_pod);
}

std::string WhyUnsuited(Check check, const AuditPlan& plan) {
  const Target& target = plan.subject.target;
  const Value& spec = target.object["spec"];
  if (check == Check::kDrain || check == Check::kEviction) {
    if (target.kind == "DaemonSet") return "a drain does not evict the pods of a DaemonSet";
    if (plan.weaknesses.contains(Weakness::kBlockingBudget)) return "disruption budgets allow no eviction";
  }
  if (MustExceedThreshold(check, plan)) return "its fault would cost more requests than --abort-below allows";
  if (ReplacesDependencies(check) && !plan.options.replaces_dependencies)
    return "it deletes pods of dependencies; add --replace-dependencies";
  if (check == Check::kPeakTraffic && plan.options.peak_rate == 0) return "it needs a rate; add --peak-rate";
  if (check == Check::kHungPod) {
    if (target.replicas() == 1) return "there is no other pod that could serve";
    if (plan.subject.port.is_null()) return "the workload has no Service that a pod could leave";
  }
  const bool needs_requests = check == Check::kHungPod || check == Check::kSlowPod || check == Check::kPeakTraffic;
  if (needs_requests && plan.subject.route.spec.protocol == Protocol::kTcp)
    return "the kernel completes handshakes whatever the application does";
  if (check == Check::kRollout) {
    if (spec["paused"].AsBool()) return "the Deployment is paused";
    if (spec["updateStrategy"]["type"].AsString() == "OnDelete") return "the update strategy is OnDelete";
    if (spec["updateStrategy"]["rollingUpdate"]["partition"].AsInt() > 0) return "the update strategy has a partition";
  }
  return "";
}

void AddNotes(const AuditPlan& plan, PlannedCheck& planned) {
  const Check check = planned.check;
  std::vector<std::string> names;
  names.reserve(plan.subject.dependencies.size());
  for (const Dependency& each : plan.subject.dependencies) names.push_back(each.name);
  if (ReplacesDependencies(check)) {
    planned.notes.push_back("dependencies: " + Join(names, ", ") +
                            (plan.options.dependencies.empty() ? ", as far as the pods connect to them" : "") +
                            "; they lose the data that they have only in memory");
  } else if (HitsDependencies(check)) {
    if (plan.options.dependencies.empty()) names.emplace_back("the servers that the pods connect to");
    planned.notes.push_back("dependencies: " + Join(names, ", "));
  }
  if (check == Check::kEviction && plan.weaknesses.contains(Weakness::kNoDisruptionBudget)) {
    planned.notes.emplace_back(
        "no PodDisruptionBudget protects any pod, so expect a full outage until the new pods are ready");
  }
  if (check == Check::kDrain) planned.notes.emplace_back("the evicted pods stay on the other nodes afterwards");
  const bool is_stateful =
      plan.subject.target.kind == "StatefulSet" || HasPersistentVolume(plan.subject.target.pod_template());
  if (is_stateful &&
      (check == Check::kContainerCrash || check == Check::kStartWithoutDependency || ReplacesPods(check)))
    planned.notes.emplace_back("the containers lose the data that they have only in memory, or outside their volumes");
}

Status CheckMayPause(fixtures::Cluster& cluster, const AuditPlan& plan) {
  const auto pause = TrialPause(plan.subject.target, plan.options, TrialPauseTime(plan.options, {}));
  const Status able = pause.ok() ? CheckExperiment(*pause, cluster) : pause.status();
  return able.ok() ? PlanExperiment(*pause, cluster).status() : able;
}

// Before the run, it is not known which Services the pods call, so the plan shows the first of those that they may.
Result<PlannedCheck> PlanCheck(fixtures::Cluster& cluster, Check check, const AuditPlan& plan) {
  if (const std::string why = WhyUnsuited(check, plan); !why.empty()) return Status(Code::kFailedPrecondition, why);
  Subject assumed = plan.subject;
  for (Dependency& each : assumed.dependencies) {
    if (ReplacesDependencies(check) && each.origin == Dependency::Origin::kPossible)
      each.origin = Dependency::Origin::kObserved;
  }
  const std::vector<Round> rounds = RoundsOf(check, assumed);
  if (rounds.empty() && ReplacesDependencies(check)) {
    return Status(Code::kFailedPrecondition,
                  "no dependency has pods that a controller would replace; name one of another namespace with "
                  "--dependency");
  }
  auto planned = PlanRound(cluster, rounds.empty() ? Round{check} : rounds.front(), plan.subject.target, plan);
  // The run asks for the consent of each dependency that it really replaces.
  if (planned.ok() && ReplacesDependencies(check)) planned->may_destroy_data = false;
  if (planned.ok()) AddNotes(plan, *planned);
  return planned;
}

}  // namespace

Result<PlannedCheck> PlanRound(fixtures::Cluster& cluster, Round round, const Target& target, const AuditPlan& plan) {
  const Check check = round.check;
  if (HitsWholeNode(check) && round.nodes.empty()) {
    const auto nodes = check == Check::kZoneLoss ? WorkersOfBusiestZone(plan.subject) : BusiestWorker(cluster, target);
    if (!nodes.ok()) return nodes.status();
    round.nodes = *nodes;
  }
  const auto dependency = Refreshed(cluster, round.dependency);
  if (!dependency.ok()) return dependency.status();
  round.dependency = *dependency;
  if (target.pods.empty()) return Status(Code::kUnavailable, target.ToString() + " has no pods");
  PlannedCheck planned{.check = check, .round = Aimed(std::move(round), target, plan.options)};
  const Value spec = ExperimentSpecOf(planned.round, plan.subject, plan.options);
  auto experiment = Experiment::FromValue(target.ExperimentWith("audit-" + target.name + "-" + NameOf(check), spec));
  if (!experiment.ok()) return experiment.status();
  planned.experiment = *std::move(experiment);
  // The audit asks for consent as a whole, because skipping such checks would let it pass.
  const Status harmless = CheckDataLoss(planned.experiment, cluster);
  if (!harmless.ok() && harmless.code() != Code::kFailedPrecondition) return harmless;
  planned.may_destroy_data = !harmless.ok();
  planned.experiment.allows_data_loss = true;
  if (Status able = CheckExperiment(planned.experiment, cluster); !able.ok()) return able;
  if (planned.experiment.faults.empty()) return planned;
  const auto steps = PlanExperiment(planned.experiment, cluster);
  if (!steps.ok()) return steps.status();
  planned.notes = steps->front().notes;
  return planned;
}

std::string WhyUnsafe(const PlannedCheck& planned, const Target& target, const AuditOptions& options, WallTime now) {
  const Round& round = planned.round;
  if (ReplacesDependencies(round.check)) {
    if (planned.may_destroy_data && !options.allows_data_loss) return "it may destroy data; add --allow-data-loss";
    if (!std::ranges::all_of(round.dependency.pods, [](const Value& pod) { return api::PodView(pod).IsReady(); }))
      return "some of its pods are not ready already";
  }
  // The kubelet doubles its back-off with each restart, until a container has run for ten minutes.
  constexpr int64_t kMostRestarts = 3;
  const auto backs_off = [&](const Value& status) {
    const auto started = ParseRfc3339(status["state"]["running"]["startedAt"].AsString());
    return status["restartCount"].AsInt() > kMostRestarts && started.ok() && now - *started < 10min;
  };
  const bool all_back_off = std::ranges::all_of(target.pods, [&](const Value& pod) {
    return std::ranges::any_of(api::PodView(pod).ContainerStatuses(), backs_off);
  });
  return round.check == Check::kStartWithoutDependency && all_back_off
             ? "the pods have restarted so often that the kubelet would delay the next start for minutes"
             : "";
}

Duration ExpectedTime(const Round& round, const Target& target, const AuditOptions& options) {
  // For the agents' reports, the recovery and the start of the next traffic pod.
  constexpr Duration kOverhead = 10s;
  const Duration start = StartTimeOf(target) + 2s;
  const Duration stop = std::chrono::seconds(PreStopSeconds(target));
  switch (round.check) {
    case Check::kRollout: return kOverhead + std::min<int64_t>(target.replicas(), 4) * start + stop;
    case Check::kStartWithoutDependency: return 2 * kOverhead + start;
    case Check::kContainerCrash: return kOverhead + start;
    case Check::kDependencyFailover: return 2 * kOverhead;
    default: return kOverhead + std::max({Aimed(round, target, options).duration, start, stop});
  }
}

std::vector<size_t> AuditPlan::RunOrder() const {
  std::vector<size_t> order;
  for (const Check check : ChecksInRunOrder()) {
    const auto found = std::ranges::find(checks, check, &PlannedCheck::check);
    if (found != checks.end()) order.push_back(static_cast<size_t>(found - checks.begin()));
  }
  // A required dependency costs the share of one pod, which may well end the audit.
  if (options.abort_below.value_or(0) > 0)
    std::stable_partition(order.begin(), order.end(),
                          [this](size_t index) { return !NeedsRealWork(checks[index].check); });
  return order;
}

Result<AuditPlan> PlanAudit(fixtures::Cluster& cluster, const Target& target, const AuditOptions& options) {
  const auto chosen = ParseChecks(options.checks);
  if (!chosen.ok()) return chosen.status();
  const auto subject = FetchSubject(cluster, target, options);
  if (!subject.ok()) return subject.status();
  if (target.kind == "Pod") {
    PlannedCheck loss{Check::kPodLoss};
    loss.experiment.about = "fails without a fault, because nothing would replace the pod";
    return AuditPlan{*subject, options, WeaknessesOf(*subject), {loss}};
  }
  if (!IsRolloutComplete(target.object, target.kind)) {
    return Status(Code::kUnavailable,
                  target.ToString() + " has pods that are unavailable or outdated; see `kubectl rollout status`");
  }
  AuditPlan plan{*subject, options, WeaknessesOf(*subject)};
  if (NeedsTrialPause(options)) plan.may_pause = CheckMayPause(cluster, plan);
  const std::vector<Check> all = ChecksInRunOrder();
  for (const Check check : std::set(all.begin(), all.end())) {
    const std::string name = NameOf(check);
    if (!chosen->contains(check)) {
      if (options.checks.empty()) plan.checks.push_back({check, "it affects whole nodes; add --only default," + name});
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
