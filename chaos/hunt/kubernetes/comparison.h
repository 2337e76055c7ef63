// Compares two plays of one trial: with and without its fault, or on two releases.
#pragma once

#include <map>
#include <set>
#include <string>

#include "chaos/hunt/kubernetes/calls.h"
#include "chaos/hunt/kubernetes/observation.h"
#include "chaos/hunt/kubernetes/symptom.h"
#include "chaos/hunt/kubernetes/trial.h"

namespace kp::hunt {

// With this pause, each step waits for the controllers. Timestamps have whole seconds, and the Job controller collects
// events for a second.
inline constexpr Duration kComparingPause = 1200ms;
// With this pause, each step also waits for the timers of up to two seconds that it starts.
inline constexpr Duration kPauseForTimers = 5s;

// The response to the request of a step.
struct Reply {
  std::string request;  // "POST Job"
  int status = 0;
  std::string field = {};  // the one that is invalid
  std::string message = {};
  // The object without its status and most of its metadata, or the fields that a refusal names.
  api::Value content = {};
  std::string ns = {};       // that the content still has to lose, with all else that a cluster chooses; "" if it has
  api::Value warnings = {};  // their number, and what webhooks were asked
  std::string headers = {};  // the content type, and the names of a few others

  // Whether validation or admission has refused the request, which may be how a bug was fixed.
  bool IsRefusal() const { return status == 403 || status == 422; }
};

Reply ReplyOf(const std::string& request, const Response& response, const std::string& ns);

// What a play has shown, without generated names, addresses and times.
struct Facts {
  // By topic, such as "Job status.failed", and then by object. Objects with generated names count as one.
  using Topics = std::map<std::string, std::map<std::string, std::multiset<std::string>>>;

  std::map<size_t, Reply> replies;  // by step
  Topics end_state;
  Topics creations;                // of pods
  Topics outages;                  // pods that became unready since the last step
  std::vector<api::Value> states;  // see states.h; only for the comparison with another server
  bool is_backing_off = false;     // a controller waits before it replaces a pod
  bool is_unfinished = false;      // the oracle `converges` objects to the state
};

// Leaves the replies empty.
Facts FactsOf(const Observation& seen);

// Whether the outcome depends neither on the clock, nor on the order of the steps and a controller's delayed work.
bool IsComparable(const Trial& trial);

// Returns the differences up to the first step that one side has refused, the earliest first. `baseline` is from a play
// without the trial's fault, or, if it has none, from the server named `other_server`.
Symptoms FindDifferences(const Trial& trial, const Facts& facts, const Facts& baseline,
                         const std::string& other_server);

}  // namespace kp::hunt
