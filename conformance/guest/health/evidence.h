// The cluster's own words about an object that does not work: its state, its Events and its last log lines. Unless the
// object is the check's own, its messages and logs are private.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/guest/health/examination.h"
#include "fixtures/host/secrets/private_text.h"

namespace kp::conformance::health {

// The check looks it up at the upstream servers, so errors about it are its own doing.
inline constexpr std::string_view kUnknownName = "kubeproof.invalid.";

// One line, without the IDs of containers and the wrapping of gRPC.
std::string Condense(std::string_view message);
// The end of a chain of Go errors, which names the cause, after the links that say what it concerns: the first one with
// a quoted name, and a DNS lookup.
std::string RootCause(std::string_view message);
// Turns `pods "a" is forbidden: TEXT` into TEXT, so that the refusals of several objects are equal.
std::string WithoutObjectName(std::string_view message);

struct Evidence {
  std::string cause;  // "" if the cluster names none
  std::vector<std::string> lines;
};

// Those about one object in a namespace, the latest last.
std::vector<api::Value> EventsOf(Examination& exam, const std::string& ns, const std::string& name);
// The time at which it last occurred.
const api::Value& TimeOfEvent(const api::Value& event);
// The message of the latest warning; "" if there is none.
std::string LatestWarning(const std::vector<api::Value>& events);

// The recent errors in the log of the pod's first container, except for those from its start-up if it went on running.
fixtures::PrivateText RecentErrorsOf(Examination& exam, const api::Value& pod);

Evidence EvidenceOfPod(Examination& exam, const api::Value& pod);

struct Backends {
  bool is_known = false;                // otherwise the user may not see them, or the Service is an alias
  std::vector<std::string> ready = {};  // addresses
  Evidence evidence = {};               // with a cause if none is ready
};
Backends BackendsOf(Examination& exam, const std::string& ns, const std::string& service);

}  // namespace kp::conformance::health
