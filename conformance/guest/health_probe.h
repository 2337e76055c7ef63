// The probes of a health check, and the report that follows from their states.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "conformance/guest/health_check.h"

namespace kp::conformance {

// Something that a component has to do.
struct HealthProbe {
  enum class State : unsigned char { kUncreated, kWaiting, kDone, kRefused };

  std::string component;
  std::string subject;  // a controller, a node or an APIService
  std::string target;   // the path that shows it
  // Of what was read there, which is null once it is gone.
  std::function<bool(const api::Value&)> is_done;
  State state = State::kWaiting;
  std::string collection = {};  // the path at which `object` has to be created first
  api::Value object = {};
  std::string error = {};  // why it could not be created or read
  bool is_server_error = false;
  api::Value last = {};
  std::string warning = {};  // the latest event of that type about a pod
  bool is_pulling = false;   // a pod's image

  bool is_open() const { return state == State::kUncreated || state == State::kWaiting; }
};

inline constexpr char kNamespaceSubject[] = "namespace";

// Whether the probe's own container runs. Admission may have added others.
bool ProbeContainerRuns(const api::Value& pod);
// Whether the kubelet has done its part. One that cannot pull an image, or has no room for the pod, works.
bool WasHandled(const api::Value& pod);

// `waited` is how long the open probes have had.
HealthReport JudgeProbes(const std::vector<HealthProbe>& probes, Duration waited);

}  // namespace kp::conformance
