// The parts of an experiment, while objects of other tools are read.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/interop/field.h"
#include "chaos/experiments/interop/translation.h"
#include "chaos/experiments/runner/plan/node_break.h"

namespace kp::chaos::interop {

// Of a fault that kills containers once. By its end a kubelet has noticed that, so that ready pods mean a recovery.
inline constexpr Duration kOneKill = 3s;

// What a fault chooses from, and how many.
struct Targets {
  bool are_nodes = false;
  std::string ns;  // "": that of the experiment
  std::string selector;
  std::vector<std::string> names;
  std::string container;
  api::Value count = 1;
};

class Draft {
 public:
  // Each of `faults` is one of an experiment without its targets and times. They hit the same targets. Without a
  // duration they are over at once.
  void AddFaults(const std::vector<api::Value>& faults, const Targets& targets, Duration at,
                 std::optional<Duration> lasts);
  // These pods, or nodes, must be ready before the faults and after them.
  void ExpectReady(const Targets& targets);
  // One without `mayFailFor` may fail as long as there are faults.
  void AddProbe(api::Value probe) { probes_.push_back(std::move(probe)); }
  bool is_full() const;

  // Adds all of it to an experiment. Where that has a steady state, nothing is expected to be ready.
  api::Value AddedTo(const api::Value& experiment) const;

  // Set while later rounds of a fault are added. They are optional, because the first round may have left no target.
  bool is_repeating = false;
  GivenTargets given;
  GivenTargets unused;  // of these
  std::optional<Duration> recover_within;
  std::string schedule;  // in the syntax of cron

 private:
  std::vector<api::Value> faults_;
  std::vector<api::Value> probes_;
  std::vector<api::Value> ready_;
  Duration end_{};
};

// Bytes a second of a rate as tc has it, such as 1mbit.
int64_t RateOf(const Field& field, std::string_view otherwise);
// `fault` for the packets of an address, a range or a host, perhaps with a port: "10.0.0.0/8:22". `field` is refused if
// it is none.
api::Value WithPeer(const api::Value& fault, const Field& field, std::string_view peer);
// The same for the packets of pods.
api::Value WithPeers(const api::Value& fault, const Targets& peers);
// Reports what differs when one queue of the other tool becomes several copies of `fault`.
void NoteSeparateQueues(const Field& field, const api::Value& fault);
// The parts of "a, b".
std::vector<std::string> Listed(std::string_view text);

}  // namespace kp::chaos::interop
