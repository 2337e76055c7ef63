// Conditions in a cluster that others use which prevent a verdict: nodes without free resources, policies, sidecars.
#pragma once

#include <string>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// The beginning of the step by which a test records that its servers were cut off from the cluster.
inline constexpr std::string_view kRelayLost = "the exec stream to the test's relay was lost: ";

// For a test that has failed, as long as what it made is there: in one sentence what may have failed it and is no
// behaviour of Kubernetes; "" when there is nothing of the kind. `admission`: see ChangesByAdmission.
std::string ObstacleOf(Context& t, std::string_view failure, const std::vector<std::string>& admission);

// The parts that only need the objects.
std::string ObstacleInEvents(std::string_view area, const std::vector<api::Value>& events);
std::string ObstacleOfPods(std::string_view area, const std::vector<api::Value>& pods);

}  // namespace kp::conformance
