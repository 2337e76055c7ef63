// What a kubelet knows of a pod on its node beyond the API object: sandbox, containers, probes, hooks.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/boxed.h"
#include "reference/base/time.h"

namespace kp::kubelet {

struct Clock {
  Time now;       // for waiting
  WallTime wall;  // for what people read
};

struct Termination {
  int exit_code = 0;
  std::string reason;
  std::string message;
  std::string id;
  WallTime started_at{};
  WallTime finished_at{};
};

// One of startup, liveness, readiness.
struct ProbeState {
  Time due{};
  bool in_flight = false;
  int64_t successes = 0;  // in a row
  int64_t failures = 0;
  bool passed = false;
};

struct ContainerState {
  enum class Phase : unsigned char {
    kNew,
    kPulling,     // its volumes and its image are on their way
    kPullFailed,  // it waits until they, or its creation, are tried again
    kPulled,      // it can be started
    kStarting,
    kRunning,
    kExited,
  };
  Phase phase = Phase::kNew;
  BoxedString prepared_for;  // until it starts: the sandbox for which its volumes and files were made
  std::string id;
  std::string image;  // that it runs from, by its digest; "" when that is not known
  // The image as the pod's spec named it at the last attempt to start it, and at the last start; "" before these.
  std::string tried_image;
  std::string started_image;
  WallTime started_at{};
  int64_t restarts = 0;
  Boxed<Termination> exit;     // of this run
  Boxed<Termination> last;     // of the run before
  BoxedString waiting_reason;  // "": what the phase says
  BoxedString waiting_message;
  // The wait before the next restart or pull, and when that is.
  Duration backoff{};
  Duration pull_backoff{};
  Duration mount_backoff{};
  Time retry_at{};
  BoxedString start_error;  // why it did not start, shown for a while before the wait is
  BoxedString start_error_reason;
  Time start_error_until{};
  bool wait_told = false;       // an event says that it waits for its restart
  std::optional<Time> stop_by;  // it is being stopped; SIGKILL at that time
  bool in_pre_stop = false;
  bool waits_its_turn = false;  // others have to end before it gets SIGTERM
  bool term_sent = false;
  bool kill_sent = false;
  BoxedString unhealthy;         // the probe that failed too often: the container is to be stopped
  bool needs_restart = false;    // to get other resources or another image
  bool post_start_due = false;   // it has just started, and its hook has not
  BoxedString post_start_error;  // why that failed: it is to be stopped, too
  bool up = false;               // it runs, and its postStart hook is done
  bool started = false;          // and its startup probe passed
  bool ready = false;
  std::map<std::string, ProbeState> probes;  // "startupProbe", "livenessProbe", "readinessProbe"
  // The resources that it runs with, including inherited limits, while they differ from its spec.
  std::optional<api::Value> actual_resources;
  api::Value user;     // as its status reports it; null: not known
  api::Value devices;  // that it has claimed, as its status says it; null: none
};

// Why a pod's containers cannot have the resources that its spec wants.
struct ResizeTrouble {
  std::string reason;  // "Infeasible", "Deferred"
  std::string message;
};

// A resize that the node has accepted, but not yet applied to all cgroups.
struct ResizeProgress {
  api::Value totals;       // of the pod before it
  std::string error;       // of the last attempt
  int64_t generation = 0;  // of the pod when the node accepted it
};

struct PodState {
  std::string runtime = "simulated";  // what its containers' ids begin with
  enum class SandboxPhase : unsigned char { kNone, kStarting, kReady, kRemoving, kRemoved };
  SandboxPhase sandbox = SandboxPhase::kNone;
  std::string sandbox_id;
  std::string ip;
  std::string second_ip;       // of the other family
  Duration sandbox_backoff{};  // the wait before the next try
  Time sandbox_retry{};
  Time restart_all_after{};                                         // all containers restart together no sooner
  bool initialized = false;                                         // in this sandbox: sidecars hold nothing back
  std::map<std::string, ContainerState, std::less<>> containers{};  // by name, init containers too
  std::optional<Time> stop_deadline;                                // when SIGKILL follows
  Boxed<ResizeTrouble> resize_trouble;
  Boxed<ResizeProgress> resize_progress;
  bool awaits_volumes = false;          // they have never been set up, so the sandbox is not reported yet
  bool has_recursive_read_only = true;  // the runtime supports such mounts for this pod
  bool holds_devices = false;           // drivers have to take some back before the pod has ended
  // Decided for good: "Failed" by deadline or eviction, with why.
  BoxedString final_reason;
  BoxedString final_message;
  Duration eviction_grace = 1s;  // upstream's immediateEvictionGracePeriodSeconds
  bool disrupted = false;        // evicted for the sake of its node
  bool reported_gone = false;    // the API object's last delete was asked for
};

}  // namespace kp::kubelet
