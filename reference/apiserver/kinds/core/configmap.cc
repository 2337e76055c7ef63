#include "reference/apiserver/kinds/core/config_data.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  size_t total = 0;
  CheckConfigKeys(object["data"], "data", causes);
  CheckConfigKeys(object["binaryData"], "binaryData", causes);
  for (const api::Member& entry : object["data"].members()) {
    total += entry.value.AsString().size();
    if (object["binaryData"].Has(entry.key.text())) {
      causes.push_back(api::InvalidCause(api::KeyPath("data", entry.key.text()), Value(entry.key.text()),
                                         "duplicate of key present in binaryData"));
    }
  }
  total += DecodedBytes(object["binaryData"]);
  // So does Kubernetes write the path of the whole object here.
  if (total > kMaxConfigBytes) causes.push_back(api::TooLongCause("[]", kMaxConfigBytes));
  return causes;
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  return CheckImmutable(object, old, {"data", "binaryData"});
}

}  // namespace

KindHooks ConfigMapHooks() { return {.validate = Validate, .validate_update = ValidateUpdate}; }

}  // namespace kp::apiserver
