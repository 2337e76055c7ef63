// Judgements of an operator's reaction to a change, which hold for any operator.
#pragma once

#include <string>
#include <vector>

#include "chaos/operators/faulty_api.h"
#include "chaos/operators/state.h"

namespace kp::chaos {

struct RefusedWrite {
  ApiWrite last;
  int times = 0;
};

// Returns the method and path that was refused as invalid most often since it last succeeded.
RefusedWrite MostRefusedWrite(const std::vector<ApiWrite>& writes);

// Returns a line for each effect of a change that is still there after the change was undone. A field with a third
// value, such as a counter, is no such effect. Data and history, such as claims and Jobs, may stay. Of a status, only
// the conditions that existed before are compared. The order of lists is ignored.
std::vector<std::string> LastingEffects(const State& before, const State& changed, const State& undone);

}  // namespace kp::chaos
