// The options of an audit, and the objects around its workload.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chaos/audit/workloads/dependencies.h"
#include "chaos/experiments/runner/traffic/route.h"

namespace kp::chaos::audit {

struct AuditOptions {
  std::vector<std::string> checks;         // empty: all that leave whole nodes alone
  TrafficSpec traffic{.name = "audit"};    // without a Service, the only one that selects the pods is called
  Objective objective;                     // if it is empty, `tolerated` decides
  std::string query;                       // in PromQL; it replaces the requests, and fails if its value is 0
  std::string prometheus;                  // the Service that answers it, as NAME or NAMESPACE/NAME
  std::vector<std::string> dependencies;   // empty: the other Services of the namespace, and what the pods connect to
  bool are_dependencies_optional = false;  // requests must succeed without them
  bool replaces_dependencies = false;
  bool allows_data_loss = false;
  bool skips_trial_pod = false;
  Duration latency = 500ms;
  bool must_survive_latency = false;  // even if the requests need the dependency
  int peak_rate = 0;                  // 0 for no check of a peak
  std::optional<Duration> duration;   // by default it depends on the check and on the probes
  Duration tolerated{};
  Duration recover_within = 5min;
  Duration serve_within = 90s;        // once the pods and the dependencies are ready again
  std::optional<double> abort_below;  // a success rate in percent; see AbortThreshold for the default
  std::optional<Duration> budget;
};

using Zones = std::map<std::string, std::string>;  // by node

struct Subject {
  Target target;
  api::Value port;                  // of the Service; null if the workload has none
  std::vector<api::Value> budgets;  // that select the pods
  Zones zones;                      // of the workers
  TrafficRoute route;
  std::vector<Dependency> dependencies;
  size_t other_pods = 0;  // of other workloads, which the Service also selects
};

// Reads the cluster. kFailedPrecondition if traffic cannot be sent to the target.
Result<Subject> FetchSubject(fixtures::Cluster& cluster, const Target& target, const AuditOptions& options);

// Reads all workloads of a namespace that have replicas, with a few lists. They have no route and no dependencies.
Result<std::vector<Subject>> FetchSubjects(fixtures::Cluster& cluster, const std::string& ns);

}  // namespace kp::chaos::audit
