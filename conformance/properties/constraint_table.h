// A model of the documented constraints and defaults of a kind, which are given as a table. All its requests are dry
// runs, except that one valid object of each kind is stored for the updates.
//
//   object: {spec: {ports: [{port: 80}, {port: 81}]}}    # It is valid.
//   fields:
//   - at: [spec/ports/*/protocol]        # A trial draws one of the paths, and 0 or 1 for each star.
//     valid: [TCP, UDP]                  # The result contains these values.
//     invalid: [tcp]
//     becomes: [[null, TCP]]             # Each pair has a sent value and its result. null stands for no value.
//     only: create                       # It may also be update, or status for an update of that subresource.
//     merge: true                        # The values are merge patches.
//     since: 34                          # It is the first minor release with the constraint.
//
// `since` and `only` may also stand beside `object`. In a value, {text: N} stands for N letters, {entries: N} for a map
// of that size, and {copies: N, of: X} for a list, in whose items each # is replaced by the index.
#pragma once

#include <string_view>
#include <vector>

#include "conformance/trials/model.h"

namespace kp::conformance {

struct ConstraintTable {
  client::Resource resource;
  Rule rule;
  std::string_view yaml;
};

void CheckConstraintTables(Context& t, const std::vector<ConstraintTable>& tables);

}  // namespace kp::conformance
