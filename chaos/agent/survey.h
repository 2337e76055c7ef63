// A survey is an order that injects no fault: it asks agents which TCP servers some pods connect to. An agent's report
// is over after kSurveyTime, and its text lists the servers, separated by spaces.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::chaos {

inline constexpr Duration kSurveyTime = 2s;

// Returns the ConfigMap that orders a survey of these pods.
api::Value SurveyOrder(const std::string& name, const std::string& run, const std::vector<api::Value>& pods);
// Returns the UIDs of the pods that an order asks this node about. It is empty for the order of a fault.
std::vector<std::string> SurveyedPods(const std::string& node, const api::Value& order);

}  // namespace kp::chaos
