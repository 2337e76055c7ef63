#include "chaos/audit/workloads/weaknesses.h"

#include <algorithm>

#include "chaos/experiments/runner/forecast/pod_data.h"
#include "reference/base/strings.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

bool HasPreStop(const Value& container) { return container["lifecycle"].Has("preStop"); }

// A shell passes no signal on to the program that it waits for.
// text of: the container's command
bool RunsUnderShell(const Value& container) {
  std::string line = " ";
  for (const char* part : {"command", "args"}) {
    for (const Value& word : container[part].items()) line += word.str() + " ";
  }
  const auto has = [&](const char* text) { return line.find(text) != std::string::npos; };
  return has("sh -c ") && !has("exec ") && !has("trap ");
}

bool RolloutStopsAllPods(const Target& target) {
  const Value& strategy = target.object["spec"][target.kind == "Deployment" ? "strategy" : "updateStrategy"];
  const Value& unavailable = strategy["rollingUpdate"]["maxUnavailable"];
  return strategy["type"].AsString() == "Recreate" || unavailable.AsString() == "100%" ||
         unavailable.AsInt(target.kind == "StatefulSet" ? 1 : 0) >= target.replicas();
}

bool AlwaysPulls(const Value& container) { return container["imagePullPolicy"].AsString() == "Always"; }

// Several replicas share their volume anyway.
bool RolloutSharesVolume(const Target& target) {
  return target.kind == "Deployment" && target.replicas() == 1 && !RolloutStopsAllPods(target) &&
         HasPersistentVolume(target.pod_template());
}

// The probes and hooks of a sidecar say nothing about the container that has the Service's port.
void AddWeaknessesOfServing(const Subject& subject, std::set<Weakness>& found) {
  using enum Weakness;
  const Value& spec = subject.target.pod_template()["spec"];
  const std::vector<Value> serving = ServingContainers(subject);
  const auto has_probe = [](const Value& each) { return each.Has("readinessProbe") || each.Has("startupProbe"); };
  const auto only_connects = [](const Value& each) { return each["readinessProbe"].Has("tcpSocket"); };
  if (std::ranges::none_of(serving, has_probe)) found.insert(kNoReadinessProbe);
  if (std::ranges::any_of(serving, only_connects)) found.insert(kShallowReadinessProbe);
  if (std::ranges::none_of(serving, HasPreStop)) {
    found.insert(kNoPreStop);
  } else if (!std::ranges::all_of(spec["containers"].items(), HasPreStop)) {
    found.insert(kContainerWithoutPreStop);
  }
  const Value receiver = ContainerWithPort(subject.target.pod_template(), subject.port);
  if (receiver["restartPolicy"].AsString() == "Always" && std::ranges::count(serving, receiver) == 0)
    found.insert(kProxyOutlivesApplication);
  const int64_t sleep = PreStopSeconds(subject.target);
  if (sleep > 0 && sleep >= spec["terminationGracePeriodSeconds"].AsInt(30)) found.insert(kShortGracePeriod);
}

void AddWeaknessesOfPlacement(const Subject& subject, std::set<Weakness>& found) {
  std::set<std::string> nodes;
  std::set<std::string> used_zones;
  std::set<std::string> all_zones;
  for (const Value& pod : subject.target.pods) {
    if (!pod["spec"]["nodeName"].empty()) nodes.insert(pod["spec"]["nodeName"].str());
  }
  for (const auto& [node, zone] : subject.zones) {
    all_zones.insert(zone);
    if (nodes.contains(node)) used_zones.insert(zone);
  }
  if (nodes.size() == 1) found.insert(Weakness::kOneNode);
  if (used_zones.size() == 1 && all_zones.size() > 1) found.insert(Weakness::kOneZone);
}

}  // namespace

std::vector<Value> ServingContainers(const Subject& subject) {
  const auto all = subject.target.pod_template()["spec"]["containers"].items();
  const Value serving = ContainerWithPort(subject.target.pod_template(), subject.port);
  if (std::ranges::count(all, serving) > 0) return {serving};
  return std::vector<Value>(all.begin(), all.end());
}

int64_t PreStopSeconds(const Target& target) {
  int64_t longest = 0;
  for (const Value& container : target.pod_template()["spec"]["containers"].items()) {
    const Value& hook = container["lifecycle"]["preStop"];
    std::string line;
    for (const Value& word : hook["exec"]["command"].items()) line += word.str() + " ";
    // text of: the user's hook
    const size_t at = line.find("sleep ");
    const std::string rest = at == std::string::npos ? "" : line.substr(at + std::string_view("sleep ").size());
    longest = std::max({longest, hook["sleep"]["seconds"].AsInt(),
                        ParseInt(rest.substr(0, rest.find_first_not_of("0123456789"))).value_or(0)});
  }
  return longest;
}

Duration PatienceOf(const Target& target, const char* probe) {
  int64_t longest = 0;
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : target.pod_template()["spec"][list].items()) {
      const Value& settings = container[probe];
      if (settings.is_null()) continue;
      const int64_t timeout = settings["timeoutSeconds"].AsInt(1);
      const int64_t period = std::max(settings["periodSeconds"].AsInt(10), timeout);
      longest = std::max(longest, settings["failureThreshold"].AsInt(3) * period + timeout);
    }
  }
  return std::chrono::seconds(longest);
}

Weakness CauseOfKill(const Target& target, Duration work) {
  // Servers wait for idle connections and for their own threads, too.
  constexpr Duration kOrderlyShutdown = 10s;
  const int64_t grace = target.pod_template()["spec"]["terminationGracePeriodSeconds"].AsInt(30);
  const Duration left = std::chrono::seconds(grace - PreStopSeconds(target));
  const bool has_shell = std::ranges::any_of(target.pod_template()["spec"]["containers"].items(), RunsUnderShell);
  const Duration needed = std::max<Duration>(work + 3s, has_shell ? 0s : kOrderlyShutdown);
  return left < needed ? Weakness::kShortGracePeriod : Weakness::kIgnoresSigterm;
}

bool KeepsDataInPods(const Target& target) {
  return std::ranges::any_of(target.pods,
                             [&](const Value& pod) { return !VolumesForData(pod, target.object).empty(); });
}

std::set<Weakness> WeaknessesOf(const Subject& subject) {
  using enum Weakness;
  const Target& target = subject.target;
  if (target.kind == "Pod") return {kNoController};
  std::set<Weakness> found;
  if (std::ranges::any_of(target.pod_template()["spec"]["containers"].items(), AlwaysPulls)) found.insert(kAlwaysPulls);
  if (RolloutSharesVolume(target)) found.insert(kRolloutSharesVolume);
  if (!subject.port.is_null()) AddWeaknessesOfServing(subject, found);
  if (target.replicas() == 1) found.insert(kOneReplica);
  if (target.replicas() > 1 && target.serving_replicas() == 1) found.insert(kOnePodHasRole);
  if (target.replicas() > 1) AddWeaknessesOfPlacement(subject, found);
  if (RolloutStopsAllPods(target)) found.insert(kRolloutStopsAllPods);
  if (KeepsDataInPods(target)) found.insert(kDataInPods);
  if (target.kind == "StatefulSet" && std::ranges::none_of(target.pods, HasPersistentVolume))
    found.insert(kNoLastingState);
  if (target.kind == "DaemonSet") return found;  // drains leave its pods alone
  const Value status = subject.budgets.empty() ? Value() : subject.budgets.front()["status"];
  const int64_t kept = status["desiredHealthy"].AsInt();
  // The API server refuses to evict a pod that has several budgets.
  if (subject.budgets.size() > 1 || (kept > 0 && kept >= status["expectedPods"].AsInt())) {
    found.insert(kBlockingBudget);
  } else if (kept == 0 && target.replicas() > 1) {
    found.insert(kNoDisruptionBudget);
  } else if (target.kind == "StatefulSet" && target.replicas() > 2 && 2 * kept <= status["expectedPods"].AsInt()) {
    found.insert(kLooseBudget);
  }
  return found;
}

}  // namespace kp::chaos::audit
