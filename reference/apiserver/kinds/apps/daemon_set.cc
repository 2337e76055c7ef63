// Source: kubernetes pkg/apis/apps/validation, ValidateDaemonSetSpec; pkg/apis/apps/v1/conversion.go;
// pkg/registry/apps/daemonset/strategy.go.
#include <algorithm>

#include "reference/apiserver/kinds/apps/replicas.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::FieldCauses;
using api::Value;

namespace {

// Counts the changes of the template. Older releases had a field for it.
constexpr std::string_view kTemplateGeneration = "deprecated.daemonset.template.generation";

int64_t TemplateGeneration(const Value& object) {
  return ParseInt(object["metadata"]["annotations"][kTemplateGeneration].AsString()).value_or(0);
}

Value WithTemplateGeneration(const Value& object, int64_t generation) {
  return object.With({"metadata", "annotations", kTemplateGeneration}, std::to_string(generation));
}

Value PrepareCreate(const HookContext& /*context*/, const Value& object) {
  return WithTemplateGeneration(object, std::max<int64_t>(TemplateGeneration(object), 1));
}

ApiResult<Value> AdmitUpdate(const HookContext& /*context*/, const Value& object, const Value& old) {
  if (const Value& sent = object["metadata"]["annotations"][kTemplateGeneration];
      sent.is_string() && !ParseInt(sent.AsString())) {
    return api::ApiStatus::BadRequest(
        "DaemonSet in version \"v1\" cannot be handled as a DaemonSet: strconv.ParseInt: parsing " +
        Quote(sent.AsString()) + ": invalid syntax");
  }
  const bool changed = object["spec"]["template"] != old["spec"]["template"];
  return WithTemplateGeneration(object, TemplateGeneration(old) + (changed ? 1 : 0));
}

void CheckSteps(const Checked& rolling) {
  const Checked unavailable = rolling["maxUnavailable"];
  const Checked surge = rolling["maxSurge"];
  for (const Checked& amount : {unavailable, surge}) CheckAmount(amount);
  for (const Checked& amount : {unavailable, surge}) CheckAtMostWhole(amount);
  const bool has_unavailable = AmountOf(unavailable.value()) != 0;
  const bool has_surge = AmountOf(surge.value()) != 0;
  if (has_unavailable && has_surge) surge.Invalid("may not be set when maxUnavailable is non-zero");
  if (!has_unavailable && !has_surge) unavailable.Required("cannot be 0 when maxSurge is 0");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes = CheckWorkload(object, "daemonset", "DaemonSet");
  const Checked spec(object["spec"], "spec", causes);
  const Checked strategy = spec["updateStrategy"];
  if (strategy["type"].text() == "RollingUpdate") CheckSteps(strategy["rollingUpdate"]);
  return causes;
}

FieldCauses ValidateStatus(const Value& object, const Value& old) {
  FieldCauses causes;
  CheckCollisions(object, old, causes);
  return causes;
}

}  // namespace

KindHooks DaemonSetHooks() {
  return {.defaults = DefaultTemplate,
          .prepare_create = PrepareCreate,
          .admit_update = AdmitUpdate,
          .validate = Validate,
          .validate_status = ValidateStatus,
          .warn = WarnOfTemplate};
}

}  // namespace kp::apiserver
