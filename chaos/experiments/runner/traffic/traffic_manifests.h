// The objects that send traffic from inside a cluster.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/traffic/route.h"

namespace kp::chaos {

struct TrafficPlacement {
  std::string name;   // of the pod, and of the Secret that it owns
  std::string copy;   // the name of the Service that it owns, if the route needs one
  Duration lifetime;  // after which the kubelet ends the pod, whatever has become of the runner
  std::vector<std::string> avoided_nodes;
};

GeneratorSettings SettingsFor(const TrafficRoute& route, const TrafficPlacement& placement);
api::Value TrafficPodManifest(const TrafficRoute& route, const TrafficPlacement& placement);
// The objects that the garbage collector deletes with the pod. `headers` are those from the environment.
std::vector<api::Value> DependentsOf(const api::Value& pod, const TrafficRoute& route,
                                     const TrafficPlacement& placement,
                                     const std::map<std::string, std::string>& headers);

}  // namespace kp::chaos
