#include "reference/apiserver/admission/privileged.h"

#include "reference/apiserver/admission/settings.h"
#include "reference/apiserver/kinds/field_pattern.h"

namespace kp::apiserver {

api::FieldCauses CheckPrivileged(const HookContext& context, const api::Kind& kind, const api::Value& object) {
  if (context.admission == nullptr || context.admission->allow_privileged) return {};
  const std::string_view pod_spec = PodSpecPattern(kind);
  if (pod_spec.empty()) return {};
  api::FieldCauses causes;
  ForEachField(Checked(object, "", causes), pod_spec, [](const Checked& spec) {
    ForEachField(spec, "containers|initContainers|ephemeralContainers.securityContext.privileged",
                 [](const Checked& privileged) {
                   if (privileged.flag()) privileged.Forbidden("disallowed by cluster policy");
                 });
  });
  return causes;
}

}  // namespace kp::apiserver
