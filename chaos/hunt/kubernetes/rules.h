// The rules of the oracles whose signatures form a fixed list, and what a trial needs so that the rule of a signature
// has something to judge.
#pragma once

#include <string>

#include "chaos/hunt/kubernetes/observation.h"

namespace kp::hunt {

// Whether only an earlier release has reported this signature.
bool IsRetiredRule(const std::string& signature);

// Whether no oracle can report this signature. The other oracles name fields and messages, so any of theirs may occur.
bool IsUnknownRule(const std::string& signature);

// What the rule needs and the trial never had, such as "Pod with podAntiAffinity", or "".
std::string MissingSubject(const std::string& signature, const Observation& seen);

}  // namespace kp::hunt
