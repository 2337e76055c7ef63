// The statements about endpoints that the model in endpoint_slices.cc compares.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance::slice_model {

inline constexpr char kServiceName[] = "kubernetes.io/service-name";

struct SliceWorld {
  std::vector<Value> nodes;
  Value zones;  // by node
  int64_t release = 0;
  bool has_node_hints = false;
  bool has_endpoints = false;  // whether Endpoints objects are checked too
  std::string other_namespace = {};
};

// Statements about endpoints, which EndpointSlices make and which the documentation requires or allows.
using Facts = std::set<std::string>;
struct DueFacts {
  Facts required;
  Facts allowed;  // includes the required ones
};

void AddSliceFacts(const Value& slice, Facts& facts);
void AddEndpointsFacts(const Value& endpoints, Facts& facts);
// Adds what the EndpointSlices and the Endpoints object of the Service say about the pod, which may be null.
void AddDueFacts(const Value& service, const Value& pod, const SliceWorld& world, DueFacts& facts);
// Returns the first forbidden or missing fact, or "none".
Value Difference(const Facts& facts, const DueFacts& due);

}  // namespace kp::conformance::slice_model
