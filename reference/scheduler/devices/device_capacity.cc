#include "reference/scheduler/devices/device_capacity.h"

#include <algorithm>

namespace kp::scheduler {

using api::Quantity;
using api::Value;

namespace {

// Steps are counted from the minimum, in whole numbers unless the range has a fraction.
Quantity RoundUpToStep(const Quantity& amount, const Value& range) {
  const Quantity min = Quantity::OrZero(range["min"]);
  const Quantity step = Quantity::OrZero(range["step"]);
  if (amount <= min) return min;
  if (step.Sign() <= 0) return amount;
  const bool whole = min.IsWhole() && step.IsWhole() && Quantity::OrZero(range["max"]).IsWhole();
  const auto to_units = [&](const Quantity& each) { return whole ? each.Value() : each.MilliValue(); };
  const auto from_units = [&](int64_t units) {
    return whole ? Quantity::FromInt(units, step.format()) : Quantity::FromMilli(units, step.format());
  };
  const int64_t above = to_units(amount - min);
  const int64_t excess = above % to_units(step);
  return min + from_units(above) + from_units(excess == 0 ? 0 : to_units(step) - excess);
}

std::optional<Quantity> ConsumptionOf(const Value& requested, const Value& capacity) {
  const Value& policy = capacity["requestPolicy"];
  if (requested.is_null()) return Quantity::OrZero(policy.Has("default") ? policy["default"] : capacity["value"]);
  const Quantity amount = Quantity::OrZero(requested);
  if (const Value& range = policy["validRange"]; !range.is_null()) {
    const Quantity rounded = RoundUpToStep(amount, range);
    if (range.Has("max") && rounded > Quantity::OrZero(range["max"])) return std::nullopt;
    return rounded;
  }
  if (policy["validValues"].empty()) return amount;
  for (const Value& valid : policy["validValues"].items()) {
    if (Quantity::OrZero(valid) >= amount) return Quantity::OrZero(valid);
  }
  return std::nullopt;
}

}  // namespace

std::optional<DeviceShare> ShareFor(const Value& request, const Value& device) {
  const Value& requests = request["capacity"]["requests"];
  const auto is_offered = [&](const api::Member& each) { return device["capacity"].Has(each.key.text()); };
  if (!std::ranges::all_of(requests.members(), is_offered)) return std::nullopt;
  DeviceShare share;
  for (const api::Member& capacity : device["capacity"].members()) {
    const Value& requested = requests[capacity.key.text()];
    const std::optional<Quantity> amount = ConsumptionOf(requested, capacity.value);
    // A negative request would add to the capacity that others can use.
    if (!amount || (!requested.is_null() && amount->Sign() < 0)) return std::nullopt;
    share[std::string(capacity.key.text())] = *amount;
  }
  if (!HasCapacityFor(device, share, {})) return std::nullopt;
  return share;
}

bool HasCapacityFor(const Value& device, const DeviceShare& wanted, const std::vector<DeviceShare>& others) {
  for (const auto& [name, amount] : wanted) {
    Quantity left = Quantity::OrZero(device["capacity"][name]["value"]);
    for (const DeviceShare& other : others) {
      if (const auto used = other.find(name); used != other.end()) left -= used->second;
    }
    if (amount > left) return false;
  }
  return true;
}

}  // namespace kp::scheduler
