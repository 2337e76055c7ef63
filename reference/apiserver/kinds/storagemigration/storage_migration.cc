// Source: kubernetes pkg/apis/storagemigration/validation.
#include <algorithm>
#include <cctype>

#include "reference/apiserver/kinds/condition_rules.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked resource = Checked(object["spec"], "spec", causes)["resource"];
  const Checked name = resource["resource"];
  const Checked group = resource["group"];
  if (name.empty()) {
    name.Required("resource is required to be set");
  } else if (const api::NameErrors errors = api::CheckDns1035Label(name.text()); !errors.empty()) {
    name.Invalid(Join(errors, ","));
  }
  if (group.empty()) return causes;
  if (const api::NameErrors errors = api::CheckDns1123Subdomain(group.text()); !errors.empty()) {
    group.Invalid(Join(errors, ","));
  }
  return causes;
}

bool Has(const Value& object, std::string_view type) {
  const auto& conditions = object["status"]["conditions"].items();
  return std::ranges::any_of(conditions, [type](const Value& condition) {
    return condition["type"].AsString() == type && condition["status"].AsString() == "True";
  });
}

bool IsNumber(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; });
}

// What is over stays over.
FieldCauses ValidateStatus(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked status(object["status"], "status", causes);
  const Checked version = status["resourceVersion"];
  const Checked conditions = status["conditions"];
  const Value& before = old["status"]["resourceVersion"];
  CheckStandardConditions(conditions);
  if (!IsNumber(version.text())) version.Invalid("resource version is not well formed: " + version.value().str());
  if (!before.empty() && version.value() != before) version.Invalid("field is immutable");
  if (Has(object, "Succeeded") && Has(object, "Failed")) {
    conditions.Invalid("Both success and failed conditions cannot be true at the same time");
  }
  if (Has(old, "Succeeded") && !Has(object, "Succeeded")) {
    conditions.Invalid("Success condition cannot be set to false once it is true");
  }
  if (Has(old, "Failed") && !Has(object, "Failed")) {
    conditions.Invalid("Failed condition cannot be set to false once it is true");
  }
  return causes;
}

}  // namespace

KindHooks StorageVersionMigrationHooks() { return {.validate = Validate, .validate_status = ValidateStatus}; }

}  // namespace kp::apiserver
