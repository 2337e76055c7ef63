// A check of a cluster's components, one by one. It finds the common cause when many tests fail, and tells a broken
// cluster from a slow one.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/guest/probe_site.h"

namespace kp::conformance {

struct Outage {
  // The tests that cannot work while it lasts.
  enum class Blocks : unsigned char { kSome, kPods, kAll };

  std::string component;  // "scheduler", "kubelet", "dns"
  std::string evidence;   // a sentence
  Blocks blocks = Blocks::kSome;
};

struct HealthCheckOptions {
  Duration patience = 60s;  // for the components, and again for the network
  bool nodes = true;        // also checks the scheduler, the kubelets, the pod network, Services and DNS
  std::function<bool()> interrupted = [] { return false; };
  // Whether any other namespace has finished terminating meanwhile. The probe's own may be at the end of a long queue.
  std::function<bool()> saw_namespace_go = [] { return false; };
};

// Returns as soon as everything has worked once. A probe that the user may not create is left out, and an interrupted
// check finds nothing.
std::vector<Outage> CheckHealth(fixtures::Cluster& cluster, const ProbeSite& site, const HealthCheckOptions& options);

// Whether a node is not ready, although nobody has cordoned it.
bool IsDown(const api::Value& node);

}  // namespace kp::conformance
