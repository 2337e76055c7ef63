// Source: kubernetes pkg/apis/node/validation ValidateRuntimeClass; pkg/registry/node/runtimeclass.
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/core/pod/pod_resources.h"
#include "reference/apiserver/kinds/core/pod/pod_tolerations.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// How long one is borne does not tell them apart.
void CheckDuplicates(const Value& tolerations, FieldCauses& causes) {
  std::set<std::string> seen;
  for (size_t i = 0; i < tolerations.size(); ++i) {
    const Value& one = tolerations[i];
    const Value identity = api::Arr({one["key"], one["operator"], one["value"], one["effect"]});
    if (seen.insert(api::ToJson(identity)).second) continue;
    causes.push_back(api::DuplicateCause(api::IndexPath("scheduling.tolerations", i), one));
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked runtime(object, "", causes);
  if (!runtime["handler"].empty()) runtime["handler"].Invalid(api::CheckDns1123Label(runtime["handler"].text()));
  CheckOverhead(runtime["overhead"], object["overhead"]["podFixed"]);
  CheckLabels(object["scheduling"]["nodeSelector"], "scheduling.nodeSelector", causes);
  CheckTolerations(runtime["scheduling"]["tolerations"]);
  CheckDuplicates(object["scheduling"]["tolerations"], causes);
  return causes;
}

}  // namespace

KindHooks RuntimeClassHooks() {
  return {.validate = Validate, .warn = WarnOfRuntimeClass, .create_on_update = true, .version_required = true};
}

}  // namespace kp::apiserver
