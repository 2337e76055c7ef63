// Source: kubernetes pkg/apis/core/validation ValidateTolerations.
#include "reference/apiserver/kinds/core/pod/pod_tolerations.h"

namespace kp::apiserver {

void CheckTolerations(const Checked& tolerations) {
  for (const Checked& toleration : tolerations) {
    const Checked op = toleration["operator"];
    const bool exists = op.text() == "Exists";
    if (!toleration["key"].empty()) {
      toleration["key"].Invalid(api::CheckQualifiedName(toleration["key"].text()));
    } else if (!exists) {
      op.Invalid("operator must be Exists when `key` is empty, which means \"match all values and all keys\"");
    }
    if (toleration["tolerationSeconds"].is_set() && toleration["effect"].text() != "NoExecute") {
      toleration["effect"].Invalid("effect must be 'NoExecute' when `tolerationSeconds` is set");
    }
    // What is wrong with the value is reported of the operator.
    const Checked value = op.Holding(toleration["value"].value());
    if (!exists) {
      value.Invalid(api::CheckLabelValue(value.text()));
    } else if (!value.empty()) {
      value.Invalid("value must be empty when `operator` is 'Exists'");
    }
  }
}

}  // namespace kp::apiserver
