// The capabilities of a user's cluster that follow from the options and the number of nodes.
#pragma once

#include "conformance/engine/backend_host.h"
#include "conformance/guest/add_ons.h"

namespace kp::conformance {

// Add-ons count as present, because they are looked for only when a test needs them.
inline Capabilities RemoteOffers(const ClusterShape& shape, int64_t nodes) {
  Capabilities offers = {{"nodes", nodes}, {"dns", std::min<int64_t>(nodes, 1)}, {"identities", 1}, {"logs", 1}};
  for (const std::string_view add_on : kAddOns) offers[std::string(add_on)] = 1;
  if (shape.slow) offers["fast-time"] = 1;
  if (shape.allow_disruptive) offers["disruption"] = 1;
  return offers;
}

}  // namespace kp::conformance
