// How a comparison of two API servers is shown.
#pragma once

#include <functional>
#include <string>

#include "properties/requests/campaign.h"

namespace kp::conformance {

struct Comparison {
  requests::Both<std::string> servers;   // their kubeconfigs
  requests::Both<std::string> versions;  // "v1.37.2"
  requests::Both<requests::Subject> subjects;
};

// The requests, and below them both answers in two columns; lines that differ come first, and begin with a '*'.
std::string ShowFinding(const requests::Reproducer& finding, const Comparison& comparison);

// The differences that are no findings, and how much was compared.
std::string ShowSummary(const requests::Tally& tally, const Comparison& comparison);

// `command_of` is the command that shows a finding again.
api::Value ToValue(const requests::Tally& tally, const Comparison& comparison,
                   const std::function<std::string(const requests::Reproducer&)>& command_of);

}  // namespace kp::conformance
