// The output of `kubeproof conform compare --fields`.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "properties/requests/fields/sweep.h"

namespace kp::conformance {

struct FieldReport {
  requests::Both<std::string> servers;
  requests::Both<std::string> versions;
  requests::SweepResult sweep;
  std::vector<requests::DifferenceGroup> differences;             // without the known ones
  std::map<std::string, size_t> known;                            // reason -> requests
  std::function<std::string(const requests::Trial&)> command_of;  // the command that repeats a request
};

// The number of its requests, and the first of them with both answers.
std::string ShowGroup(const requests::DifferenceGroup& group);
// The known differences, the notes and the figures.
std::string ShowFieldReport(const FieldReport& report);
api::Value ToValue(const FieldReport& report);

}  // namespace kp::conformance
