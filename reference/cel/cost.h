// What calls cost, in the units of Kubernetes' limits.
// Sources: github.com/google/cel-go, interpreter/runtimecost.go; kubernetes/apiserver pkg/cel/library/cost.go,
// CallCost.
#pragma once

#include <cstdint>
#include <string_view>

#include "reference/cel/functions.h"

namespace kp::cel {

constexpr uint64_t kCostOfList = 10;
constexpr uint64_t kCostOfMap = 30;
constexpr double kCostPerCharacter = 0.1;
constexpr double kCostPerCharacterOfRegex = 0.25;

uint64_t CostOfCall(std::string_view name, const Overload& overload, Arguments arguments, const Value& result);

}  // namespace kp::cel
