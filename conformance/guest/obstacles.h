// Conditions in a cluster that others use which may have caused the failure of a test, and which no control can
// imitate: accidents such as a node without free resources, and settings. None of them sets the failure aside.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/context.h"

namespace kp::conformance {

// Stands before a server's last answer in the message of a failure.
inline constexpr std::string_view kReceived = "\nreceived: ";

// Call it for a test that has failed, as long as its objects exist. The reason of the result is kAccident if another
// attempt may pass. Its capability is the setting that the user can declare, if there is one.
std::optional<reports::Lack> SuspectedCause(Context& t, const TestEnd& failure);

// The parts that only need the objects. They return a clause, or "".
std::string ObstacleInEvents(std::string_view id, const TestEnd& failure, const std::vector<api::Value>& events,
                             const std::vector<api::Value>& pods);
std::string ObstacleOfPods(std::string_view id, const std::vector<api::Value>& pods);
// `injected` are the names of the containers that admission adds.
std::string UnreadySidecar(const std::set<std::string>& injected, const std::vector<api::Value>& pods);
bool MayBeOfMesh(std::string_view id, const std::set<std::string>& injected, const std::vector<api::Value>& pods);

// Whether a policy has ended the test by refusing an object that the API server had already found valid. A test that
// expects the object to be invalid has then found a bug.
bool IsRejectionAfterValidation(Context& t, const TestEnd& end);

// Whether `error` is the answer to a user who binds a missing role without the verb bind. The API server then has to
// read the role's rules, and answers 404.
bool LacksPermissionToBind(fixtures::Cluster& cluster, const client::ObjectRef& ref, const api::Value& binding,
                           const api::ApiStatus& error);

}  // namespace kp::conformance
