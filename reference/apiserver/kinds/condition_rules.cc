#include "reference/apiserver/kinds/condition_rules.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace kp::apiserver {
namespace {

constexpr size_t kMaxReasonBytes = 1024;
constexpr size_t kMaxMessageBytes = 32768;

void CheckEachTypeOnce(const Checked& conditions) {
  std::set<std::string_view> types;
  for (const Checked& condition : conditions) {
    if (!types.insert(condition["type"].text()).second) condition["type"].Duplicate();
  }
}

void CheckReason(const Checked& reason) {
  const std::string_view text = reason.text();
  if (text.empty()) return reason.Required();
  const auto may_end = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  const auto may_follow = [&](unsigned char c) { return may_end(c) || c == ',' || c == ':'; };
  if (std::isalpha(static_cast<unsigned char>(text.front())) == 0 || !may_end(text.back()) ||
      !std::ranges::all_of(text, may_follow)) {
    reason.Invalid(
        "a condition reason must start with a letter, consist of alphanumeric characters or '_,:', and end with an "
        "alphanumeric character or '_'");
  }
  if (text.size() > kMaxReasonBytes) reason.TooLong(kMaxReasonBytes);
}

}  // namespace

void CheckStandardConditions(const Checked& conditions) {
  CheckEachTypeOnce(conditions);
  for (const Checked& condition : conditions) {
    condition["type"].Invalid(api::CheckQualifiedName(condition["type"].text()));
    const Checked status = condition["status"];
    if (status.text() != "True" && status.text() != "False" && status.text() != "Unknown")
      status.NotSupported({"False", "True", "Unknown"});
    if (condition["observedGeneration"].number() < 0)
      condition["observedGeneration"].Invalid("must be greater than or equal to zero");
    if (!condition["lastTransitionTime"].is_set()) condition["lastTransitionTime"].Required();
    CheckReason(condition["reason"]);
    if (condition["message"].text().size() > kMaxMessageBytes) condition["message"].TooLong(kMaxMessageBytes);
  }
}

api::FieldCauses CheckConditionTypes(const api::Value& object, const api::Value& /*old*/) {
  api::FieldCauses causes;
  const Checked conditions(object["status"]["conditions"], "status.conditions", causes);
  CheckEachTypeOnce(conditions);
  for (const Checked& condition : conditions) {
    if (condition["type"].empty()) condition["type"].Required("must not be empty");
  }
  return causes;
}

}  // namespace kp::apiserver
