#include "chaos/audit/workloads/subject.h"

#include <algorithm>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

Status Unsuitable(const std::string& why) { return {Code::kFailedPrecondition, why}; }

// An operator or the application itself may label the pods by their roles.
bool SelectsSome(const Value& service, const Target& target) {
  return std::ranges::any_of(target.pods, [&](const Value& pod) { return ServiceSelects(service, pod); });
}

// A headless Service often exists only for the names of a StatefulSet's pods, so others are preferred.
std::vector<Value> ServicesOf(const Target& target, const std::vector<Value>& services) {
  std::vector<Value> own;
  std::ranges::copy_if(services, std::back_inserter(own),
                       [&](const Value& service) { return ServiceSelects(service, target.pod_template()); });
  if (own.empty()) {
    std::ranges::copy_if(services, std::back_inserter(own),
                         [&](const Value& service) { return SelectsSome(service, target); });
  }
  if (!std::ranges::all_of(own, IsHeadless)) std::erase_if(own, IsHeadless);
  return own;
}

Result<std::string> ChooseService(const std::vector<Value>& services, const Target& target,
                                  const TrafficSpec& traffic) {
  const auto is_named = [&](const Value& service) {
    return service["metadata"]["name"].AsString() == traffic.service &&
           (ServiceSelects(service, target.pod_template()) || SelectsSome(service, target));
  };
  if (!traffic.service.empty()) {
    if (std::ranges::any_of(services, is_named)) return traffic.service;
    return Unsuitable("no Service named " + traffic.service + " selects pods of " + target.ToString());
  }
  std::vector<std::string> names;
  for (const Value& service : ServicesOf(target, services)) names.push_back(service["metadata"]["name"].str());
  if (names.size() > 1) return Unsuitable("choose one of the Services " + Join(names, ", ") + " with --service");
  if (!names.empty()) return names.front();
  if (traffic.protocol == Protocol::kCommand) return std::string();
  return Unsuitable("no Service selects pods of " + target.ToString() +
                    "; to judge a worker, add `-- COMMAND`, which gives it a job and waits for the result, or --query");
}

size_t CountOtherPods(const std::vector<Value>& pods, const Target& target, const Value& service) {
  const auto own = api::Selector::Parse(target.selector());
  return static_cast<size_t>(std::ranges::count_if(pods, [&](const Value& pod) {
    return ServiceSelects(service, pod) && !api::PodView(pod).HasEnded() && !own->Matches(pod["metadata"]["labels"]);
  }));
}

std::vector<Value> BudgetsOf(const Target& target, const std::vector<Value>& budgets) {
  std::vector<Value> own;
  std::ranges::copy_if(budgets, std::back_inserter(own), [&](const Value& budget) {
    const auto selector = api::Selector::FromLabelSelector(budget["spec"]["selector"]);
    return selector.ok() && selector->Matches(target.pod_template()["metadata"]["labels"]);
  });
  return own;
}

// A namespace's admin may not list nodes, and then learns nothing about zones.
Zones FetchZones(fixtures::Cluster& cluster) {
  Zones zones;
  const auto nodes =
      FetchList(cluster, client::kNodes, "",
                {.label_selector = "topology.kubernetes.io/zone,!node-role.kubernetes.io/control-plane"});
  for (const Value& node : nodes.ok() ? *nodes : std::vector<Value>())
    zones[node["metadata"]["name"].str()] = node["metadata"]["labels"]["topology.kubernetes.io/zone"].str();
  return zones;
}

Result<TrafficRoute> RouteToWorkload(fixtures::Cluster& cluster, const Target& target, TrafficSpec traffic,
                                     const std::vector<Value>& services) {
  const auto service = ChooseService(services, target, traffic);
  if (!service.ok()) return service.status();
  traffic.ns = target.ns;
  traffic.service = *service;
  return FindRoute(cluster, traffic, target.pods);
}

// The pod runs beside the workload, as for any other traffic, and reads its Secrets there.
Result<TrafficRoute> RouteOfQuery(fixtures::Cluster& cluster, const Target& target, const AuditOptions& options) {
  const size_t slash = options.prometheus.find('/');
  TrafficSpec traffic = options.traffic;
  traffic.ns = target.ns;
  traffic.service = options.prometheus.substr(slash + 1);
  traffic.path = (traffic.path.empty() ? "/api/v1/query" : traffic.path) + "?query=" + PercentEncode(options.query);
  auto route = FindRouteAcrossNamespaces(cluster, traffic,
                                         slash == std::string::npos ? target.ns : options.prometheus.substr(0, slash));
  if (!route.ok()) return route;
  route->pods = target.pods;
  for (TrafficRequest& request : route->requests) request.is_query = true;
  return route;
}

struct Surroundings {
  std::vector<Value> pods;
  std::vector<Value> services;
  std::vector<Value> budgets;
};

Result<Surroundings> FetchSurroundings(fixtures::Cluster& cluster, const std::string& ns) {
  Surroundings found;
  for (const auto& [resource, list] : {std::pair(&client::kPods, &found.pods),
                                       {&client::kServices, &found.services},
                                       {&client::kPodDisruptionBudgets, &found.budgets}}) {
    auto objects = FetchList(cluster, *resource, ns);
    if (!objects.ok()) return objects.status();
    *list = *std::move(objects);
  }
  return found;
}

}  // namespace

Result<Subject> FetchSubject(fixtures::Cluster& cluster, const Target& target, const AuditOptions& options) {
  const auto around = FetchSurroundings(cluster, target.ns);
  if (!around.ok()) return around.status();
  const auto route = options.query.empty() ? RouteToWorkload(cluster, target, options.traffic, around->services)
                                           : RouteOfQuery(cluster, target, options);
  if (!route.ok()) return route.status();
  const auto dependencies = FetchDependencies(cluster, target, options.dependencies);
  if (!dependencies.ok()) return dependencies.status();
  const bool calls_service = options.query.empty();
  Target with_role = target;
  if (calls_service && !route->service.is_null() && !ServiceSelects(route->service, target.pod_template()))
    with_role.role = route->service;
  return Subject{.target = with_role,
                 .port = calls_service ? route->port : Value(),
                 .budgets = BudgetsOf(target, around->budgets),
                 .zones = FetchZones(cluster),
                 .route = *route,
                 .dependencies = *dependencies,
                 .other_pods = calls_service ? CountOtherPods(around->pods, target, route->service) : 0};
}

Result<std::vector<Subject>> FetchSubjects(fixtures::Cluster& cluster, const std::string& ns) {
  const auto around = FetchSurroundings(cluster, ns);
  if (!around.ok()) return around.status();
  const Zones zones = FetchZones(cluster);
  std::vector<Subject> subjects;
  for (const std::string kind : {"Deployment", "StatefulSet", "DaemonSet"}) {
    const auto objects = FetchList(cluster, {"apps", "v1", Lower(kind) + "s"}, ns);
    if (!objects.ok()) return objects.status();
    for (const Value& object : *objects) {
      Target target{kind, object["metadata"]["name"].str(), ns, object};
      if (target.replicas() == 0) continue;
      std::ranges::copy_if(around->pods, std::back_inserter(target.pods), [&](const Value& pod) {
        return target.Owns(pod) && !api::PodView(pod).HasEnded() && !api::PodView(pod).IsBeingDeleted();
      });
      const std::vector<Value> services = ServicesOf(target, around->services);
      subjects.push_back({.target = target,
                          .port = services.empty() ? Value() : services.front()["spec"]["ports"][0],
                          .budgets = BudgetsOf(target, around->budgets),
                          .zones = zones});
    }
  }
  // A pod that is never restarted is meant to end.
  for (const Value& pod : around->pods) {
    const api::PodView view(pod);
    if (!view.ControllerOf() && !view.HasEnded() && pod["spec"]["restartPolicy"].AsString() == "Always") {
      const std::vector<Value> services = ServicesOf(Target::OfPod(pod), around->services);
      subjects.push_back({Target::OfPod(pod), services.empty() ? Value() : services.front()["spec"]["ports"][0]});
    }
  }
  return subjects;
}

}  // namespace kp::chaos::audit
