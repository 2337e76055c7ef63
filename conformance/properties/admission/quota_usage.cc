#include "conformance/properties/admission/quota_usage.h"

#include <algorithm>

namespace kp::conformance {

bool QuotaUsage::IsInScope(const Value& object, const Value& quota) const {
  const auto is_in = [&](const Value& scope) { return !counted_.ValuesFor(object, scope.AsString()).empty(); };
  const auto meets = [&](const Value& requirement) {
    const Value values = counted_.ValuesFor(object, requirement["scopeName"].AsString());
    const std::string_view op = requirement["operator"].AsString();
    if (op == "Exists" || op == "DoesNotExist") return values.empty() == (op == "DoesNotExist");
    const auto is_listed = [&](const Value& each) {
      return std::ranges::count(requirement["values"].items(), each) > 0;
    };
    return std::ranges::any_of(values.items(), is_listed) == (op == "In");
  };
  return !object.is_null() && std::ranges::all_of(quota["spec"]["scopes"].items(), is_in) &&
         std::ranges::all_of(quota["spec"]["scopeSelector"]["matchExpressions"].items(), meets);
}

Value QuotaUsage::Used(const Value& quota, const Reading& reading) const {
  std::vector<Value> charges;
  for (const auto& [name, entry] : objects_) {
    if (!IsInScope(entry.object, quota)) continue;
    Value& usage = entry.usage[reading];
    if (usage.is_null()) usage = counted_.Usage(entry.object, reading);
    charges.push_back(usage);
  }
  Value used = Value::EmptyObject();
  for (const api::Member& limit : quota["spec"]["hard"].members()) {
    int64_t sum = 0;
    for (const Value& charge : charges) sum += charge[limit.key.text()].AsInt();
    used = used.With(limit.key.text(), sum);
  }
  return used;
}

Value QuotaUsage::Raised(const Value& quota, const Value& old, const Value& object, const Reading& reading) const {
  if (!IsInScope(object, quota)) return {};
  const Value used = Used(quota, reading);
  const Value before = IsInScope(old, quota) ? counted_.Usage(old, reading) : Value();
  const Value after = counted_.Usage(object, reading);
  Value raised;
  for (const api::Member& each : used.members()) {
    const int64_t more = after[each.key.text()].AsInt() - before[each.key.text()].AsInt();
    if (more > 0) raised = raised.With(each.key.text(), each.value.AsInt() + more);
  }
  return raised;
}

std::vector<std::string> QuotaUsage::Exceeded(const Value& quota, const Value& old, const Value& object,
                                              const Reading& reading) const {
  std::vector<std::string> keys;
  const Value raised = Raised(quota, old, object, reading);
  for (const api::Member& each : raised.members()) {
    if (each.value.AsInt() > Milli(quota["spec"]["hard"][each.key.text()])) keys.emplace_back(each.key.text());
  }
  return keys;
}

Admission QuotaUsage::Specifies(const Value& quota, const Value& object) const {
  Admission admission = Admission::kAdmitted;
  if (!IsInScope(object, quota)) return admission;
  for (const api::Member& limit : quota["spec"]["hard"].members()) {
    admission = std::max(admission, counted_.Specifies(object, limit.key.text()));
  }
  return admission;
}

}  // namespace kp::conformance
