// Classes of volume attributes, and what they share with storage classes.
// Source: kubernetes pkg/apis/storage/validation, ValidateVolumeAttributesClass, validateParameters.
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr size_t kMaxParameters = 512;
constexpr size_t kMaxParameterBytes = 256 * 1024;

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked root(object, "", causes);
  CheckDriverField(root["driverName"]);
  CheckDriverParameters(root["parameters"]);
  if (root["parameters"].empty()) root["parameters"].Required("must contain at least one key/value pair");
  return causes;
}

api::ApiResult<Value> AdmitCreate(const HookContext&, const Value& object) {
  return WithFinalizer(object, "kubernetes.io/vac-protection");
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked root(object, "", causes);
  for (const char* field : {"driverName", "parameters"}) {
    if (root[field].value() == old[field]) continue;
    root[field].Forbidden("updates to " + std::string(field) + " are forbidden.");
  }
  return causes;
}

}  // namespace

void CheckDriverField(const Checked& driver) {
  if (driver.empty()) return;
  const Value lower(Lower(driver.text()));
  driver.Holding(lower).Invalid(api::CheckQualifiedName(lower.AsString()));
}

void CheckDriverParameters(const Checked& parameters) {
  if (parameters.size() > kMaxParameters) return parameters.TooLong(kMaxParameters);
  size_t total = 0;
  for (const api::Member& parameter : parameters.value().members()) {
    const std::string_view key = parameter.key.text();
    const Value none("");
    if (key.empty()) parameters.Holding(none).Invalid("field can not be empty.");
    total += key.size() + parameter.value.AsString().size();
  }
  if (total > kMaxParameterBytes) parameters.TooLong(kMaxParameterBytes);
}

KindHooks VolumeAttributesClassHooks() {
  return {
      .admit_create = AdmitCreate, .validate = Validate, .validate_update = ValidateUpdate, .returns_deleted = true};
}

}  // namespace kp::apiserver
