#include "chaos/audit/workloads/rounds.h"

#include <algorithm>
#include <tuple>

#include "chaos/audit/workloads/weaknesses.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::chaos::audit {

using api::Arr;
using api::Obj;
using api::Value;

namespace {

using enum Check;

// By default a node becomes NotReady after 50 seconds, and its pods are evicted five minutes later.
constexpr Duration kNodeLossTime = 80s;
// Longer than a probe with default settings takes to fail, and than runtimes usually cache addresses.
constexpr Duration kUsualFaultTime = 40s;
constexpr Duration kShortestFaultTime = 15s;
constexpr Duration kShortestPeakTime = 30s;
constexpr Duration kProbeMargin = 5s;
// Three round trips, as for a probe with TLS, still fit into the default timeout of one second.
constexpr Duration kSlowPodLatency = 200ms;
// A pod whose readiness has changed since its start shows no start time.
constexpr Duration kLongestStart = 2min;
// An address for documentation (RFC 5737). It stands in the plan until the pods' connections show the real ones.
constexpr char kUnknownPeer[] = "192.0.2.1";

std::string NameOf(const Value& object) { return object["metadata"]["name"].str(); }

// Whether the pods may call these Services is not known, so one round covers all of them.
Dependency Together(const std::vector<Dependency>& possible) {
  if (possible.size() == 1) return possible.front();
  Dependency all{.origin = Dependency::Origin::kPossible};
  std::vector<std::string> names;
  for (const Dependency& each : possible) {
    names.push_back(each.name);
    all.addresses.insert(each.addresses.begin(), each.addresses.end());
  }
  all.name = Join(names, ", ");
  return all;
}

// The pods of another namespace belong to another team, unless the user names them.
std::vector<std::string> ReplaceablePods(const Dependency& dependency, const Target& target) {
  std::vector<std::string> names;
  const bool is_near = dependency.service["metadata"]["namespace"].AsString() == target.ns;
  if (dependency.origin != Dependency::Origin::kNamed && !is_near) return names;
  for (const Value& pod : dependency.pods) {
    if (api::PodView(pod).ControllerOf() && !target.Owns(pod)) names.push_back(NameOf(pod));
  }
  return names;
}

std::vector<Round> RoundsOfDependencies(Check check, const Subject& subject) {
  std::vector<Round> rounds;
  std::vector<Dependency> possible;
  for (const Dependency& dependency : subject.dependencies) {
    if (dependency.is_api_server() && !BreaksConnections(check)) continue;
    if (dependency.origin == Dependency::Origin::kPossible) {
      possible.push_back(dependency);
    } else if (!ReplacesDependencies(check)) {
      rounds.push_back({check, dependency});
    } else {
      for (const std::string& pod : ReplaceablePods(dependency, subject.target)) {
        rounds.push_back({check, dependency, pod});
        if (check == kPodAndDependencyLoss) break;
      }
    }
  }
  // Probes and starting containers can call a Service that no request needs.
  const bool shows_hidden_use = check == kDependencyOutage || check == kStartWithoutDependency;
  const bool has_own = std::ranges::any_of(rounds, [](const Round& each) { return !each.dependency.is_api_server(); });
  if (!possible.empty() && !ReplacesDependencies(check) && (!has_own || shows_hidden_use))
    rounds.push_back({check, Together(possible)});
  return rounds;
}

// Each restart lengthens the kubelet's back-off, and an autoscaler removes the youngest pods.
std::vector<std::string> PodsByPreference(const Target& target) {
  std::vector<Value> pods = target.pods;
  std::ranges::stable_sort(pods, {}, [&](const Value& pod) {
    return std::tuple(!api::PodView(pod).IsReady(), !target.HasRole(pod), RestartsOf(pod),
                      pod["metadata"]["creationTimestamp"].str());
  });
  std::vector<std::string> names(pods.size());
  std::ranges::transform(pods, names.begin(), [](const Value& pod) { return NameOf(pod); });
  return names;
}

Duration DurationOf(Check check, const Target& target, const AuditOptions& options) {
  const Duration liveness = PatienceOf(target, "livenessProbe") + kProbeMargin;
  const Duration probes = std::max(liveness, PatienceOf(target, "readinessProbe") + kProbeMargin);
  const std::optional<Duration>& wanted = options.duration;
  switch (check) {
    case kSlowPod:
    case kSlowDependency: return wanted.value_or(std::clamp(probes, kShortestFaultTime, kUsualFaultTime));
    case kDependencyOutage: return std::max(wanted.value_or(kShortestFaultTime), probes);
    case kDependencyDown: return wanted.value_or(std::clamp<Duration>(2 * ProbeCycleOf(target), 10s, 24s));
    case kPeakTraffic: return wanted.value_or(std::max(liveness, kShortestPeakTime));
    // An upper limit, which includes the time that it takes to see a recovery.
    case kDependencyFailover: return options.serve_within + CalmTimeOf(target, options) + options.traffic.timeout + 3s;
    case kHungPod: return std::max(kShortestFaultTime, probes + kProbeMargin);
    // These are upper limits. The kubelet's back-off is at most five minutes.
    case kStartWithoutDependency: return 6min + 3 * kLongestStart;
    case kContainerCrash: return 3s;
    case kNodeLoss:
    case kZoneLoss: return kNodeLossTime;
    case kDnsOutage:
    case kDrain: return wanted.value_or(kUsualFaultTime);
    default: return {};
  }
}

Value NamesOf(const std::vector<std::string>& names) { return Value::Array({names.begin(), names.end()}); }

// The run steers the stages. `at` only keeps their order.
Value OnStage(const Round& round, size_t stage, const Target& target, const Value& fault) {
  Value objects = Obj({{"selector", target.selector()}, {"names", NamesOf(round.stages.at(stage))}});
  if (!round.container.empty()) objects = objects.With("container", round.container);
  return fault.With("objects", objects)
      .With("count", std::ssize(round.stages.at(stage)))
      .With("for", FormatDuration(round.duration))
      .With("at", std::to_string(stage) + "s");
}

// A later stage may reach pods that do not use the dependency, and an autoscaler may remove the pods of any stage.
Value OnAllStages(const Round& round, const Target& target, const Value& fault) {
  Value faults;
  for (size_t stage = 0; stage < round.stages.size(); ++stage)
    faults =
        faults.Append(OnStage(round, stage, target, round.stages.size() > 1 ? fault.With("optional", true) : fault));
  return faults;
}

Value TowardsDependency(const Round& round, const char* kind) {
  const std::set<std::string>& peers = round.dependency.addresses;
  return Obj({{"fault", kind},
              {"peer", peers.empty() ? kUnknownPeer : Join({peers.begin(), peers.end()}, ",")},
              {"direction", "out"}});
}

// The name of a headless Service without pods does not resolve.
Value StartWithoutDependency(const Round& round, const Target& target) {
  const auto on_pod = [&](const Value& fault) { return OnStage(round, 0, target, fault.With("optional", true)); };
  Value faults = Arr({on_pod(TowardsDependency(round, "reset"))});
  if (const Value& service = round.dependency.service; !service.is_null() && IsHeadless(service)) {
    const std::string host = NameOf(service) + "." + service["metadata"]["namespace"].str() + ".svc.*";
    faults = faults.Append(on_pod(Obj({{"fault", "wrong-dns"}, {"host", host}})));
  }
  return faults.Append(OnStage(round, 0, target, Obj({{"fault", "kill"}})).With("for", "1s").With("at", "1s"));
}

// A pod that gets no traffic would not be missed.
Value LossOfOnePod(const Round& round, const Target& target) {
  const Value pods = Obj({{"selector", target.selector()}});
  return Obj({{"fault", "delete-pods"},
              {"objects", target.role.is_null() ? pods : pods.With("names", NamesOf(round.stages.at(0)))}});
}

Value PodsOfDependency(const Dependency& dependency) {
  return Obj({{"namespace", dependency.service["metadata"]["namespace"]},
              {"selector", api::Selector::FromLabels(dependency.service["spec"]["selector"]).ToString()}});
}

// Returns a description of the faults, and the faults.
std::pair<std::string, Value> FaultsOfDependency(const Round& round, const Target& target,
                                                 const AuditOptions& options) {
  const std::string during = " for " + FormatDuration(round.duration);
  const std::string latency = FormatDuration(options.latency);
  const Value loss = Obj({{"fault", "delete-pods"},
                          {"objects", PodsOfDependency(round.dependency).With("names", Arr({round.dependency_pod}))}});
  switch (round.check) {
    case kSlowDependency:
      return {"delays the packets to each dependency by " + latency + during,
              OnAllStages(round, target, TowardsDependency(round, "delay").With("amount", latency))};
    case kDependencyOutage:
      return {"drops the packets to each dependency" + during,
              OnAllStages(round, target, TowardsDependency(round, "partition"))};
    case kDependencyDown:
      return {"resets and refuses the connections to each dependency" + during,
              OnAllStages(round, target, TowardsDependency(round, "reset"))};
    case kDependencyFailover:
      return {"silences one pod's open connections to each dependency until the pod serves again, for at most " +
                  FormatDuration(round.duration),
              OnAllStages(round, target, TowardsDependency(round, "stall-connections").Without("direction"))};
    case kStartWithoutDependency:
      return {"kills the containers of one pod while a dependency refuses its connections",
              StartWithoutDependency(round, target)};
    case kDependencyLoss: return {"deletes the pods of each dependency, one after another", Arr({loss})};
    default: return {"deletes one pod together with a pod of a dependency", Arr({loss, LossOfOnePod(round, target)})};
  }
}

std::pair<std::string, Value> FaultsOfNodes(const Round& round, const Subject& subject) {
  const std::string during = " for " + FormatDuration(round.duration);
  const std::string names = Join(round.nodes, ", ");
  Value fault = Obj({{"fault", round.check == kDrain ? "drain" : "partition"},
                     {"objects", Obj({{"kind", "Node"}, {"names", NamesOf(round.nodes)}})},
                     {"for", FormatDuration(round.duration)}});
  if (round.nodes.size() > 1) fault = fault.With("count", "all");
  if (round.check == kDrain) return {"drains " + names + during, Arr({fault})};
  if (round.check == kNodeLoss) return {"cuts " + names + " and all its pods off the network" + during, Arr({fault})};
  return {"cuts the workers of the zone " + subject.zones.at(round.nodes.front()) + " (" + names +
              ") and all their pods off the network" + during,
          Arr({fault})};
}

std::pair<std::string, Value> FaultsOfPods(const Round& round, const Target& target, const AuditOptions& options) {
  const std::string during = " for " + FormatDuration(round.duration);
  const std::string latency = FormatDuration(kSlowPodLatency);
  const Value pod = Obj({{"objects", Obj({{"selector", target.selector()}})}});
  switch (round.check) {
    case kDnsOutage:
      return {"drops the workload's DNS queries" + during, OnAllStages(round, target, Obj({{"fault", "dns"}}))};
    case kContainerCrash:
      return {"kills each container of one pod with SIGKILL", OnAllStages(round, target, Obj({{"fault", "kill"}}))};
    case kHungPod:
      return {
          "pauses each container of one pod until a probe notices it, for at most " + FormatDuration(round.duration),
          OnAllStages(round, target, Obj({{"fault", "pause"}}))};
    case kSlowPod:
      return {"delays all packets of one pod by " + latency + during,
              OnAllStages(round, target, Obj({{"fault", "delay"}, {"amount", latency}}))};
    case kPeakTraffic:
      return {"raises the traffic to " + std::to_string(options.peak_rate) + " " + options.traffic.unit() +
                  " per second" + during,
              Value()};
    case kPodLoss: return {"deletes one pod", Arr({LossOfOnePod(round, target)})};
    case kEviction:
      return {"evicts all pods that disruption budgets allow, as drains of several nodes do",
              Arr({pod.With("count", "all").With("fault", "evict-pods")})};
    default:
      return {"replaces all pods like `kubectl rollout restart`; its annotation stays",
              Arr({Obj({{"fault", "restart-workload"}, {"object", target.Reference()}})})};
  }
}

Value DependencyProbe(const Dependency& dependency) {
  const auto ready =
      std::ranges::count_if(dependency.pods, [](const Value& pod) { return api::PodView(pod).IsReady(); });
  return Obj({{"name", dependency.name + " is available"},
              {"object", PodsOfDependency(dependency).With("apiVersion", "v1").With("kind", "Pod")},
              {"expect",
               "self.items.all(pod, !has(pod.metadata.deletionTimestamp)) && self.items.filter(pod, "
               "pod.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')).size() >= " +
                   std::to_string(ready)},
              {"mayFailFor", "24h"}});
}

std::vector<Value> LongRunningContainers(const Target& target) {
  std::vector<Value> containers;
  const Value& spec = target.pod_template()["spec"];
  std::ranges::copy(spec["containers"].items(), std::back_inserter(containers));
  std::ranges::copy_if(spec["initContainers"].items(), std::back_inserter(containers),
                       [](const Value& each) { return each["restartPolicy"].AsString() == "Always"; });
  return containers;
}

}  // namespace

std::string Round::Label() const {
  if (!container.empty()) return "the container " + container;
  return dependency.name;
}

std::vector<Round> RoundsOf(Check check, const Subject& subject) {
  if (HitsDependencies(check)) return RoundsOfDependencies(check, subject);
  const std::vector<Value> containers = LongRunningContainers(subject.target);
  if ((check != kHungPod && check != kContainerCrash) || containers.size() < 2) return {{check}};
  // A proxy can answer the probes for an application that hangs, and a sidecar can miss the application's restart.
  std::vector<Round> rounds;
  rounds.reserve(containers.size());
  for (const Value& each : containers) rounds.push_back({.check = check, .container = each["name"].str()});
  return rounds;
}

Round Aimed(Round round, const Target& target, const AuditOptions& options) {
  round.duration = DurationOf(round.check, target, options);
  const std::vector<std::string> pods = PodsByPreference(target);
  const int64_t reach = Widens(round.check) ? std::ssize(pods) : std::min<int64_t>(1, std::ssize(pods));
  round.stages.clear();
  if (round.check == kPeakTraffic) {
    round.stages = {pods};
    return round;
  }
  int64_t hit = 0;
  for (const int64_t wanted : {int64_t{1}, reach / 2, reach}) {
    if (wanted <= hit || wanted > reach) continue;
    round.stages.emplace_back(pods.begin() + hit, pods.begin() + wanted);
    hit = wanted;
  }
  // Each stage needs the results of the one before, and the first one a run of each probe.
  if (const int64_t more = std::ssize(round.stages) - 2; more >= 0 && !options.duration)
    round.duration = std::max(round.duration, std::clamp<Duration>(ProbeCycleOf(target), 6s, 20s) + more * 7s + 5s);
  return round;
}

Value ExperimentSpecOf(const Round& round, const Subject& subject, const AuditOptions& options) {
  const Target& target = subject.target;
  const auto [about, faults] = HitsDependencies(round.check) ? FaultsOfDependency(round, target, options)
                               : HitsWholeNode(round.check)  ? FaultsOfNodes(round, subject)
                                                             : FaultsOfPods(round, target, options);
  // The traffic decides the verdict. The probes only tell when the pods have recovered.
  const auto slowly = [](const Value& probe) { return probe.With("interval", "250ms"); };
  Value probes = Arr({slowly(target.AvailabilityProbe(24h)), slowly(target.TerminationProbe(24h))});
  if (ReplacesDependencies(round.check)) probes = probes.Append(slowly(DependencyProbe(round.dependency)));
  Value spec = Obj({{"about", about}, {"steadyState", probes}});
  if (!faults.is_null()) spec = spec.With("faults", faults);
  spec = spec.With("recoverWithin", FormatDuration(options.recover_within));
  // The traffic is watched for longer than this.
  return HitsWholeNode(round.check) ? spec : spec.With("settle", "3s");
}

// Half of the requests open a connection, for which the Service chooses a pod at random.
int64_t RequestsToReachAPod(const Target& target) { return 10 * target.replicas(); }

Duration CalmTimeOf(const Target& target, const AuditOptions& options) {
  return std::clamp<Duration>(RequestsToReachAPod(target) / options.traffic.rate * 1s, 6s, 30s);
}

Duration ProbeCycleOf(const Target& target) {
  int64_t longest = 0;
  for (const Value& container : LongRunningContainers(target)) {
    for (const char* kind : {"readinessProbe", "livenessProbe"}) {
      const Value& probe = container[kind];
      if (!probe.is_null())
        longest = std::max(longest, probe["periodSeconds"].AsInt(10) + probe["timeoutSeconds"].AsInt(1));
    }
  }
  return std::chrono::seconds(longest);
}

Duration StartTimeOf(const Target& target) {
  Duration shortest = kLongestStart;
  for (const Value& pod : target.pods) {
    const api::PodView view(pod);
    const auto ready = ParseRfc3339(view.Condition("ContainersReady")["lastTransitionTime"].AsString());
    // One container may have restarted alone.
    for (const Value& status : view.ContainerStatuses()) {
      const auto started = ParseRfc3339(status["state"]["running"]["startedAt"].AsString());
      if (view.IsReady() && ready.ok() && started.ok())
        shortest = std::clamp<Duration>(*ready - *started, 0s, shortest);
    }
  }
  return shortest;
}

}  // namespace kp::chaos::audit
