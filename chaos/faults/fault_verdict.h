// The rule that decides whether a fault is evidence. Every front end applies it, and none has another one.
#pragma once

#include <string>
#include <vector>

#include "chaos/faults/active_fault.h"

namespace kp::chaos {

// The facts about the test that decide whether it can have noticed a fault.
struct FaultWitnesses {
  // The test sent requests from the node of its pods, which an agent cannot distinguish from the kubelet's probes.
  bool may_look_like_probes = false;
  // The test checks the readiness or the restarts of the pods, so the kubelet's probes are its subject.
  bool checks_readiness = false;
  // The test has clients that keep using a pod that is not ready.
  bool ignores_readiness = false;
  // The test has forwarded ports to pods, whose connections no network fault reaches.
  bool forwards_ports = false;
  // It is known that no target lost power while the fault lasted.
  bool lacks_power_cut = false;
  // The test has not chosen the fault, so it cares about a stopped process only if that has missed some of its work.
  bool needs_busy_targets = false;
};

// The texts are predicates, to which the caller adds the fault's name: "kill leader" "had no effect: ...".
struct FaultVerdict {
  enum class Effect : unsigned char { kNone, kNotMeasured, kShown };

  Effect effect = Effect::kNone;
  // The reason why the fault is no evidence. It is empty if the fault went as planned and `effect` is not kNone.
  std::string objection = {};
  // The statements that a passing test has to add to its verdict.
  std::vector<std::string> limits = {};

  // Returns false only if the fault is known to have had no effect.
  bool may_have_had_effect() const { return effect != Effect::kNone; }
};

// `deviation` says how the fault differed from its plan, as TimedFault::Deviation does. It is empty if it did not.
FaultVerdict JudgeFault(const FaultEffect& effect, const std::string& deviation, const FaultWitnesses& witnesses);

}  // namespace kp::chaos
