// A user's Deployment, StatefulSet or DaemonSet as the target of experiments.
#pragma once

#include <string>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::chaos::audit {

inline constexpr char kAvailabilityProbe[] = "all pods are available";

struct Target {
  std::string kind;  // "Deployment", or "Pod" for one without a controller
  std::string name;
  std::string ns;
  api::Value object;
  std::vector<api::Value> pods;  // without those that are terminating or have ended
  api::Value role = {};          // the Service of the traffic, if it selects only some pods, such as a primary

  // Parses "deployment/web", also with kubectl's other spellings. The result has no object and no pods.
  static Result<Target> Parse(const std::string& text, const std::string& ns);

  // Also accepts "pod/web".
  static Result<Target> ParseWithPods(const std::string& text, const std::string& ns);
  // Presents a pod without a controller as a workload with one replica.
  static Target OfPod(const api::Value& pod);

  std::string ToString() const;  // "deployment/web"
  std::string selector() const;
  int64_t replicas() const;
  bool HasRole(const api::Value& pod) const;
  // The number of pods that get the traffic.
  int64_t serving_replicas() const;
  bool Owns(const api::Value& pod) const;
  const api::Value& pod_template() const { return object["spec"]["template"]; }
  api::Value Reference() const;  // as the `object` of a probe or a fault

  // Rewrites a CEL expression about a Deployment for this kind.
  std::string Expression(std::string of_deployment) const;
  api::Value AvailabilityProbe(Duration may_fail_for) const;
  // A deleted pod may serve until its preStop hook ends, so the effect of its loss shows only when it is gone.
  api::Value TerminationProbe(Duration may_fail_for) const;
  // Wraps a spec in an experiment for the target's namespace.
  api::Value ExperimentWith(const std::string& title, const api::Value& spec) const;
};

// The restarts of all containers of a pod.
int64_t RestartsOf(const api::Value& pod);

// Reads the object and its pods. kFailedPrecondition if it has no replicas, or if its selector matches foreign pods.
Result<Target> FetchTarget(fixtures::Cluster& cluster, Target target);

}  // namespace kp::chaos::audit
