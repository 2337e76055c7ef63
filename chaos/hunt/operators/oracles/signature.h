// The part of a finding that stays the same when one bug shows in other runs, samples or values.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "chaos/hunt/operators/oracles/rules.h"

namespace kp::chaos::operators {

// Leaves out the texts in quotes and brackets, and the digits.
std::string WithoutValues(std::string_view text);

// "differs services spec.ports[].port" for "services default/web: spec.ports[http].port is 80, not 8080".
std::string SignatureOf(const Finding& problem);

// The cause of all invalid values that the operator merely passes on to Kubernetes.
inline constexpr char kPassedOn[] = "passed-on";
// The cause of all labels and annotations that objects keep after they were removed from the custom resource's
// metadata.
inline constexpr char kInherited[] = "inherited-metadata";
// The cause of changes to objects of other owners that touch only their annotations.
inline constexpr char kAnnotated[] = "annotated";

// Gives each problem the cause by which it is recognized in other runs. `owner` is the name of the custom resource,
// without which the names of its objects are the same in all samples.
Findings WithCauses(Findings problems, const std::string& owner);

// Whether many operators behave like this on purpose.
bool IsMinor(const Finding& problem);
// The worst has the lowest number.
int GravityOf(const Finding& problem);

// The problems of one run have nothing new if all of these keys are known. One symptom may have different causes in
// different steps, but a panic names its cause. The problems of a status count only if there are no others.
std::vector<std::string> CausesOf(const Findings& problems);

// The problems of `first` whose signatures are also in `other`.
Findings CommonProblems(Findings first, const Findings& other);

}  // namespace kp::chaos::operators
