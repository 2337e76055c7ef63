// Judgements of an operator's reaction to a change, which hold for any operator.
#pragma once

#include <string>
#include <vector>

#include "chaos/hunt/operators/oracles/observation.h"

namespace kp::chaos::operators {

struct ApiWrite {
  std::string method;
  std::string path;
  int status = 0;            // 0: refused by a fault, or not answered yet
  std::string refusal = {};  // the message of a response with an error
};

struct RefusedWrite {
  ApiWrite last;
  int times = 0;
};

// Returns the method and path that was refused as invalid most often since it last succeeded.
RefusedWrite MostRefusedWrite(const std::vector<ApiWrite>& writes);

// Returns a finding for each effect of a change that is still there after the change was undone. A field with a third
// value, such as a counter, is no such effect. Data and history, such as claims and Jobs, may stay. Of a status, only
// the conditions that existed before are compared. The order of lists is ignored.
Findings LastingEffects(const State& before, const State& changed, const State& undone, const Mask& mask = {});

// Returns a finding for each effect that a change has on a new object (`created`), but not on an existing one
// (`changed`). Pods and Jobs are left out, because they are commonly kept until they end.
Findings IgnoredEffects(const State& before, const State& changed, const State& created, const Mask& mask);

// Whether this pod, once it is not ready, stays so after its template is corrected.
bool AwaitsForcedRollback(const std::string& pod, const State& state);

// Whether the operator has told the user of a problem, by a warning or in a status, that it had not reported before.
bool ReportsProblem(const Observation& before, const Observation& after);

// A question that has got a default answer since `before`, or "". The operator may have relied on that answer.
// Addresses, numbers and generated names do not make a question new.
std::string NewQuestion(const Observation& before, const Observation& after);
std::string NewQuestion(const std::set<std::string>& before, const std::set<std::string>& after);

// The objects that the operator created for custom resources that are gone. Claims are kept by design.
Findings Leaks(const Observation& at_start, const Observation& now);

// The user's Secrets and ConfigMaps that have been deleted in this step, for example because the operator has adopted
// them.
Findings Losses(const Observation& now);

// The objects that were replaced or deleted between two moments.
Findings Replacements(const Observation& before, const Observation& after);

}  // namespace kp::chaos::operators
