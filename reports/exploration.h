// The extent of a test that generates its inputs.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace kp::reports {

struct Exploration {
  int64_t trials = 0;                            // that have a verdict; the operations of a history count as trials
  int64_t without_verdict = 0;                   // discarded, rejected by a policy, or inconclusive
  std::map<std::string, int64_t> outcomes = {};  // how many trials saw each, such as "allowed" and "denied"
  std::map<std::string, int64_t> contradictions = {};  // how many trials met each known contradiction
  std::vector<std::string> never_generated = {};       // sorted: "pods spec.tolerations.operator=Exists"
  // Of a failure.
  std::string expected = {};
  std::string actual = {};
  std::string counterexample = {};  // manifests, with a bug report in their comments

  bool operator==(const Exploration&) const = default;
};

}  // namespace kp::reports
