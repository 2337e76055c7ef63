#include "reference/scheduler/devices/binding_conditions.h"

#include <algorithm>
#include <string>

namespace kp::scheduler {

using api::Value;

namespace {

Value ConditionsOf(const Value& result, const Value& claim) {
  for (const Value& device : claim["status"]["devices"].items()) {
    const auto is_same = [&](const char* field) { return device[field] == result[field]; };
    if (is_same("driver") && is_same("pool") && is_same("device") && is_same("shareID")) return device["conditions"];
  }
  return {};
}

}  // namespace

Result<bool> IsReadyForBinding(const Value& claim, WallTime now, Duration timeout) {
  const Value& allocation = claim["status"]["allocation"];
  const std::string about = "claim " + claim["metadata"]["name"].str();
  bool ready = true;
  for (const Value& result : allocation["devices"]["results"].items()) {
    const Value conditions = ConditionsOf(result, claim);
    const auto is_true = [&](const Value& type) {
      return std::ranges::any_of(conditions.items(), [&](const Value& condition) {
        return condition["type"] == type && condition["status"].AsString() == "True";
      });
    };
    for (const Value& type : result["bindingFailureConditions"].items()) {
      if (!is_true(type)) continue;
      return Status(Code::kAborted, about + ": device " + result["device"].str() + " reports " + type.str());
    }
    ready = ready && std::ranges::all_of(result["bindingConditions"].items(), is_true);
  }
  if (ready) return true;
  const Result<WallTime> allocated = ParseRfc3339(allocation["allocationTimestamp"].AsString());
  if (allocated.ok() && now - *allocated >= timeout) return Status(Code::kAborted, about + ": device binding timeout");
  return false;
}

}  // namespace kp::scheduler
