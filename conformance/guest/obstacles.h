// Conditions in a cluster that others use which explain the failure of a test: nodes without free resources, policies,
// changes by admission, and settings. Each needs evidence from the failed test itself.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// The beginning of the step by which a test records that its servers were cut off from the cluster.
inline constexpr std::string_view kRelayLost = "the exec stream to the test's relay was lost: ";

// Separates what a test of traffic expected from what it got: "no response", "status 404" or the name of a pod.
inline constexpr std::string_view kReceived = "\nreceived: ";

// Call it for a test that has failed, as long as its objects exist. The test is not applicable if the cluster's
// configuration explains the failure, and inconclusive if an accident does. Returns nothing if the failure stands.
std::optional<TestEnd> ObstacleOf(Context& t, std::string_view failure);

// The parts that only need the objects. They return a clause, or "".
std::string ObstacleInEvents(std::string_view id, std::string_view failure, const std::vector<api::Value>& events,
                             const std::vector<api::Value>& pods);
std::string ObstacleOfPods(std::string_view id, const std::vector<api::Value>& pods);
// `policies` are those that the test did not create.
std::string ObstacleOfNetworkPolicies(std::string_view id, std::string_view failure,
                                      const std::vector<api::Value>& policies, const std::vector<api::Value>& pods);

}  // namespace kp::conformance
