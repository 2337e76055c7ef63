// What a pod's worker decides: one action at a time is carried out by runner/pod_runner.h.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/base/time.h"
#include "reference/kubelet/pods/pod_state.h"

namespace kp::kubelet {

struct Action {
  enum class Kind : unsigned char {
    kRunSandbox,
    kRemoveSandbox,
    kPull,       // get `container` ready: its volumes, then its image as its imagePullPolicy says
    kStart,      // `container`
    kPostStart,  // run its hook
    kProbe,      // make the probe `probe` of `container`
    kPreStop,    // run its hook
    kStop,       // SIGTERM `container`, SIGKILL after `grace`
    kEvent,      // record an event: `type`, `reason`, `message`
    kFinish,     // everything has ended: the API object may go
  };
  Kind kind;
  std::string container = {};
  std::string probe = {};  // "livenessProbe"
  Duration grace = {};
  std::string type = {};  // "Normal", "Warning"
  std::string reason = {};
  std::string message = {};

  static Action RunSandbox() { return {.kind = Kind::kRunSandbox}; }
  static Action RemoveSandbox() { return {.kind = Kind::kRemoveSandbox}; }
  static Action Pull(std::string container) { return {.kind = Kind::kPull, .container = std::move(container)}; }
  static Action Start(std::string container) { return {.kind = Kind::kStart, .container = std::move(container)}; }
  static Action PostStart(std::string container) {
    return {.kind = Kind::kPostStart, .container = std::move(container)};
  }
  static Action Probe(std::string container, std::string probe) {
    return {.kind = Kind::kProbe, .container = std::move(container), .probe = std::move(probe)};
  }
  static Action PreStop(std::string container) { return {.kind = Kind::kPreStop, .container = std::move(container)}; }
  static Action Stop(std::string container, Duration grace) {
    return {.kind = Kind::kStop, .container = std::move(container), .grace = grace};
  }
  static Action Normal(std::string reason, std::string message) {
    return {.kind = Kind::kEvent, .type = "Normal", .reason = std::move(reason), .message = std::move(message)};
  }
  static Action Warning(std::string reason, std::string message) {
    return {.kind = Kind::kEvent, .type = "Warning", .reason = std::move(reason), .message = std::move(message)};
  }
  static Action Finish() { return {.kind = Kind::kFinish}; }

  // The same event, about one container instead of the whole pod.
  Action About(std::string_view name) && {
    container = name;
    return std::move(*this);
  }
};

// One look at a pod: what is to be done now, and when to look again if nothing happens.
struct Turn {
  const Clock& clock;
  std::optional<Time>& wake;
  std::vector<Action> actions = {};

  void Do(Action action) { actions.push_back(std::move(action)); }
  void WakeAt(Time when) { wake = std::min(wake.value_or(when), when); }
};

}  // namespace kp::kubelet
