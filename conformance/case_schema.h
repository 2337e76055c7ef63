// The keys of cases and the types of their values. A value of another type would check nothing: `status: "403"` would
// expect success, and `stays: 60` would last no time.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"

namespace kp::conformance {

// These return one message for each unknown key and for each value of the wrong type. In a step, most keys may instead
// have a single `${CEL}`.
std::vector<std::string> CaseTypeErrors(const api::Value& test);
std::vector<std::string> StepTypeErrors(const api::Value& step);

// The same for the expectations of a step whose `${CEL}` have been replaced by their values.
std::vector<std::string> ExpectationTypeErrors(const api::Value& step);

}  // namespace kp::conformance
