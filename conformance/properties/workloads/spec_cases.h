// The values that the documentation allows and forbids in workloads and their budgets.
#pragma once

#include <string_view>
#include <vector>

#include "conformance/trials/trial.h"

namespace kp::conformance::workloads {

// The text of `cases` is YAML with these keys:
//   at        The part that each case is merged into: spec (the default), metadata, status or object. With
//             podFailurePolicy, successPolicy or conditions, a case is one item among valid ones. With cost or
//             maxUnavailable, it is the value of that field.
//   given     A merge patch for the spec that all cases share.
//   stored    If true, the object is created first and the cases are updates.
//   status    The status that the stored object has.
//   valid, invalid
//   accepted  Invalid cases that Kubernetes admits, by the name of their contradiction.
// {count: N, of: X} stands for a list of N copies, {upTo: N} for the numbers from 1, and {letters: N} for a word.
struct SpecCases {
  Rule rule;
  std::string_view kinds;  // separated by spaces
  std::string_view cases;
};

const std::vector<SpecCases>& AllSpecCases();

}  // namespace kp::conformance::workloads
