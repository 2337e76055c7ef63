// The documented constraints of a Service, for the model in services.cc. All values are specs, and `old` is null for a
// creation.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance::service_model {

struct ServiceWorld {
  Value families;  // of the cluster, with the primary one first
  Value taken;     // {"address", "port"} of a Service that outlives the trials
};

// The reasons to reject a request, and whether the text leaves the answer open.
struct Objections {
  std::vector<std::string> reasons;
  std::string_view contradiction;  // a further reason, which Kubernetes is known to ignore
  std::string ignored_reason;
  bool is_open = false;
  std::string_view known_refusal;  // a contradiction by which Kubernetes rejects the request without a reason

  void If(bool holds, std::string reason) {
    if (holds) reasons.push_back(std::move(reason));
  }
  void Known(bool holds, std::string reason, std::string_view name) {
    if (!holds) return;
    ignored_reason = std::move(reason);
    contradiction = name;
  }
};

Objections ObjectionsTo(const Value& old, const Value& spec, const ServiceWorld& world);

// Fields that only some types need.
inline constexpr std::string_view kFieldsOfTypes[] = {"clusterIP",
                                                      "clusterIPs",
                                                      "ipFamilies",
                                                      "ipFamilyPolicy",
                                                      "healthCheckNodePort",
                                                      "loadBalancerClass",
                                                      "allocateLoadBalancerNodePorts"};

// For one of these fields, or for "nodePort".
bool Needs(const Value& spec, std::string_view field);

bool Is(const Value& spec, std::string_view type);
bool IsHeadless(const Value& spec);
bool HasNodePorts(const Value& spec);
// Headless Services without a selector default to RequireDualStack, which the text does not reconcile with its rules.
bool HasFreeFamilies(const Value& spec);
// Whether the Service could affect a cloud or the traffic of others, and must not be stored.
bool IsDryRun(const Value& old, const Value& spec);
Value NodePortsOf(const Value& spec);
bool Lists(const Value& list, const Value& item);

}  // namespace kp::conformance::service_model
