// ReplicationControllers and PodTemplates. Source: kubernetes pkg/apis/core/validation,
// ValidateReplicationControllerSpec, ValidatePodTemplate; pkg/apis/core/v1/defaults.go;
// pkg/registry/core/replicationcontroller/strategy.go.
#include "reference/api/selectors/selector.h"
#include "reference/apiserver/kinds/apps/replicas.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// Labels of the template serve as selector and as labels of the object.
Value Defaults(const Value& object) {
  Value out = DefaultTemplate(object);
  const Value& labels = object["spec"]["template"]["metadata"]["labels"];
  if (labels.empty()) return out;
  if (object["spec"]["selector"].empty()) out = out.With({"spec", "selector"}, labels);
  if (object["metadata"]["labels"].empty()) out = out.With({"metadata", "labels"}, labels);
  return out;
}

FieldCauses Validate(const Value& object) {
  const Value& pods = object["spec"]["template"];
  FieldCauses causes;
  if (pods.is_object()) causes = CheckPodTemplate(pods, "spec.template");
  const Checked spec(object["spec"], "spec", causes);
  const Checked selector = spec["selector"];
  if (selector.empty()) selector.Required();
  if (!pods.is_object()) {
    spec["template"].Required();
    return causes;
  }
  const Checked labels = spec["template"]["metadata"]["labels"];
  if (!selector.empty() && !api::Selector::FromLabels(selector.value()).Matches(labels.value())) {
    labels.Invalid("`selector` does not match template `labels`");
  }
  const Checked pod = spec["template"]["spec"];
  if (pod["restartPolicy"].text() != "Always") pod["restartPolicy"].NotSupported({"Always"});
  if (pod["activeDeadlineSeconds"].is_set()) {
    pod["activeDeadlineSeconds"].Forbidden("activeDeadlineSeconds in ReplicationController is not Supported");
  }
  return causes;
}

Value DefaultPodTemplate(const Value& object) {
  const Value& spec = object["template"]["spec"];
  return spec.is_object() ? object.With({"template", "spec"}, DefaultPodSpec(spec)) : object;
}

FieldCauses ValidatePodTemplate(const Value& object) { return CheckPodTemplate(object["template"], "template"); }

std::vector<std::string> WarnOfStoredTemplate(const Value& object, const Value& old) {
  if (object["template"] == old["template"]) return {};
  FieldCauses causes;
  Warnings out;
  WarnOfPodTemplate(Checked(object["template"], "template", causes), out);
  return out.texts;
}

}  // namespace

KindHooks ReplicationControllerHooks() {
  return {.defaults = Defaults,
          .validate = Validate,
          .validate_status = CheckReplicaSetStatus,
          .warn = WarnOfTemplate,
          .orphans_dependents = true};
}

KindHooks PodTemplateHooks() {
  return {.defaults = DefaultPodTemplate,
          .validate = ValidatePodTemplate,
          .warn = WarnOfStoredTemplate,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
