#include "chaos/experiments/runner/experiment_traffic.h"

#include <algorithm>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "fixtures/backends/awaited_call.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

Duration TrafficLifetime(const Experiment& experiment) {
  Duration longest{};
  for (const PlannedBreak& fault : experiment.faults) longest = std::max(longest, fault.at.most + fault.lasts.most);
  return std::ssize(experiment.traffic) * 2 * kTrafficPodStartTime + longest + kRolloutTimeout +
         3 * experiment.recover_within + experiment.settle.value_or(0s);
}

// What callers on a broken node, or in a broken pod, see says nothing about the workload.
bool HitsCaller(const FaultCourse& course, const TrafficPod& pod) {
  if (!course.plan().node || !course.span()) return false;
  const std::string targets = course.span()->what + ",";
  return std::ranges::any_of(Split(targets, ' '), [&](std::string_view word) {
    const std::string_view name = word.substr(0, word.find_first_of(",/"));
    return name == pod.ref().name || (name == pod.node() && course.plan().node->fault.component != "kubelet");
  });
}

// The nodes that faults name. Those that they draw are not known yet.
std::vector<std::string> NamedNodes(const Experiment& experiment) {
  std::vector<std::string> nodes;
  for (const PlannedBreak& fault : experiment.faults) {
    if (fault.node && fault.node->on_nodes)
      nodes.insert(nodes.end(), fault.node->names.begin(), fault.node->names.end());
  }
  return nodes;
}

}  // namespace

Status CheckTraffic(const Experiment& experiment, fixtures::Cluster& cluster) {
  for (const TrafficSpec& spec : experiment.traffic) {
    const std::string name = "the traffic " + spec.name;
    if (cluster.backend() != fixtures::Backend::kRemote || experiment.faults.empty()) {
      return {Code::kUnimplemented,
              name + " needs faults, and a cluster with real containers; name one with --kubeconfig"};
    }
    TrafficSpec checked = spec;
    for (const api::Value& object : experiment.objects) {
      for (std::string* secret : {&checked.header_secret, &checked.tls_secret, &checked.command_secret}) {
        if (object["kind"].AsString() == "Secret" && object["metadata"]["name"].AsString() == *secret) secret->clear();
      }
    }
    const Status found = FindRoute(cluster, checked).status();
    const bool may_appear = found.code() == Code::kNotFound && !experiment.objects.empty();
    if (!found.ok() && !may_appear) return {found.code(), name + ": " + found.message()};
  }
  return Status::Ok();
}

std::vector<Objective> ExperimentTraffic::ObjectivesOf(const TrafficSpec& spec) const {
  std::vector<Objective> objectives = experiment_.objectives;
  std::erase_if(objectives, [&](const Objective& each) { return each.traffic != spec.name; });
  return objectives;
}

Result<std::vector<std::string>> ExperimentTraffic::Start(const std::string& run, const ReadVariable& read) {
  std::vector<std::string> lines;
  for (const TrafficSpec& spec : experiment_.traffic) {
    Result<TrafficRoute> route = Status(Code::kAborted, "stopped");
    PollCluster(cluster_, kTrafficPodStartTime, [&] {
      return is_stopped_() || (route = FindRoute(cluster_, spec)).status().code() != Code::kNotFound;
    });
    Status started = route.status();
    if (route.ok()) {
      const std::string drawn = cluster_.env().random().NameSuffix(8);
      const TrafficPlacement placement{spec.PodName(run.empty() ? drawn : run), "kubeproof-traffic-" + drawn,
                                       TrafficLifetime(experiment_), NamedNodes(experiment_)};
      pods_.push_back(std::make_unique<TrafficPod>(cluster_, *route, placement, is_stopped_));
      started = pods_.back()->Start(ObjectivesOf(spec), read);
    }
    if (!started.ok()) return Status(started.code(), "the traffic " + spec.name + ": " + started.message());
    lines.push_back("the traffic " + spec.name + " sends " + pods_.back()->request().ToString() +
                    "; without a fault, " + Figures(pods_.back()->baseline(), spec.unit()));
  }
  return lines;
}

Evidence ExperimentTraffic::Judge(const std::vector<std::unique_ptr<FaultCourse>>& courses, Time began,
                                  Time recovered) {
  // The calm before a late fault would dilute its failures.
  Time from = courses.empty() ? began : recovered;
  for (const auto& course : courses) from = course->span() ? std::min(from, course->span()->from) : from;
  Evidence evidence;
  reports::Claim& claim = evidence.claim;
  for (const auto& pod : pods_) {
    const TrafficSpec& spec = pod->spec();
    const std::string name = "the traffic " + spec.name;
    const Status calm = pod->AwaitRecovery(experiment_.recover_within);
    const Measurement measured = pod->UntilRecovery(from, recovered);
    evidence.notes.push_back(name + ": " + Figures(measured, spec.unit()));
    const std::vector<Objective> objectives = ObjectivesOf(spec);
    const auto hit = std::ranges::find_if(courses, [&](const auto& course) { return HitsCaller(*course, *pod); });
    if (objectives.empty()) {
      claim.Limit(name + " has no objective");
    } else if (hit != courses.end()) {
      claim.Doubt((*hit)->plan().ToString() + " also hit the pod of " + name +
                  "; narrow its selector, or name its nodes");
    } else {
      JudgeMeasurement(measured, spec, claim);
      for (const Objective& objective : objectives) {
        JudgeObjective(objective, measured, pod->baseline(), spec.unit(), claim);
        TurnRefutationsInto({.rule = "misses-objective", .object = objective.name}, evidence);
      }
      if (calm.code() == Code::kDeadlineExceeded)
        evidence.findings.push_back({.rule = "no-recovery", .object = name, .message = calm.message()});
      if (!calm.ok() && calm.code() != Code::kDeadlineExceeded) claim.Doubt(name + ": " + calm.message());
      if (!pod->unbalanced().empty())
        claim.Limit(name + " reached all pods, although the Service " + pod->unbalanced());
      if (pod->request().is_health_check) claim.Limit(name + " called only " + pod->request().ToString());
    }
  }
  return evidence;
}

void ExperimentTraffic::AddTo(ExperimentTimeline& timeline, Time start) const {
  for (const auto& pod : pods_) {
    for (const reports::TimelineEntry& entry : pod->TimelineSince(start, start))
      timeline.Add(start + entry.at, entry.object, entry.event, entry.detail);
  }
}

std::vector<std::string> ExperimentTraffic::Remove(Duration timeout) {
  for (const auto& pod : pods_) {
    // A pod that cannot be deleted is among those that are left.
    (void)DeleteObject(cluster_, pod->ref());
  }
  std::vector<std::string> left;
  for (const auto& pod : pods_) {
    if (!AwaitRemoval(cluster_, pod->ref(), timeout).ok()) left.push_back("Pod " + pod->ref().name);
  }
  return left;
}

}  // namespace kp::chaos
