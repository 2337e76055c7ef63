// Source: kubernetes pkg/apis/core/validation ValidatePodSpec, ValidatePodTemplateSpec; pkg/apis/apps/validation.
#include "reference/apiserver/kinds/core/pod/pod_spec.h"

#include <set>
#include <string>

#include "reference/api/selectors/selector.h"
#include "reference/apiserver/kinds/core/pod/pod_affinity.h"
#include "reference/apiserver/kinds/core/pod/pod_annotations.h"
#include "reference/apiserver/kinds/core/pod/pod_containers.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/core/pod/pod_network.h"
#include "reference/apiserver/kinds/core/pod/pod_resources.h"
#include "reference/apiserver/kinds/core/pod/pod_security.h"
#include "reference/apiserver/kinds/core/pod/pod_tolerations.h"
#include "reference/apiserver/kinds/core/pod/pod_volumes.h"
#include "reference/apiserver/rest/metadata_rules.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// What is wrong with a label is reported of all of them.
void CheckLabels(const Checked& labels) {
  for (const api::Member& label : labels.value().members()) {
    const Value key(label.key.text());
    labels.Holding(key).Invalid(api::CheckQualifiedName(label.key.text()));
    labels.Holding(label.value).Invalid(api::CheckLabelValue(label.value.AsString()));
  }
}

void CheckGates(const Checked& spec) {
  for (const Checked& gate : spec["readinessGates"]) {
    gate["conditionType"].Invalid(api::CheckQualifiedName(gate["conditionType"].text()));
  }
  std::set<std::string_view> names;
  for (const Checked& gate : spec["schedulingGates"]) {
    const Checked name = gate.Holding(gate["name"].value());
    name.Invalid(api::CheckQualifiedName(name.text()));
    if (!names.insert(name.text()).second) name.Duplicate();
  }
}

// Who moves a pod away, and with whom it is scheduled.
void CheckGroup(const Checked& spec) {
  constexpr size_t kMaxResponders = 10;
  const Checked responders = spec["evictionResponders"];
  if (responders.size() > kMaxResponders) responders.TooMany(kMaxResponders);
  for (const Checked& responder : responders) {
    const Checked name = responder["name"];
    if (name.empty()) continue;  // the schema requires it
    name.Invalid(api::CheckQualifiedName(name.text()));
    if (name.text().find('/') == std::string_view::npos) name.Invalid("must have a domain, as example.com/name");
  }
  const Checked group = spec["schedulingGroup"];
  if (!group.is_set()) return;
  const Checked name = group["podGroupName"];
  if (name.is_set()) {
    name.Invalid(api::CheckDns1123Subdomain(name.text()));
  } else {
    name.Invalid("must specify one of: `podGroupName`");
  }
  if (!responders.empty()) group.Forbidden("may not be set when evictionResponders is set");
}

}  // namespace

FieldCauses CheckPodSpec(const Value& value, std::string_view path) { return CheckPodSpec(value, path, ""); }

FieldCauses CheckPodSpec(const Value& value, std::string_view path, std::string_view pod) {
  FieldCauses causes;
  const Checked spec(value, path, causes);
  CheckVolumes(spec["volumes"], pod);
  CheckContainers(spec);
  CheckPodResources(spec);
  CheckLabels(spec["nodeSelector"]);
  CheckPodSecurity(spec);
  CheckAffinity(spec["affinity"]);
  CheckPodNetwork(spec);
  CheckGates(spec);
  CheckTopologySpread(spec["topologySpreadConstraints"]);
  CheckTolerations(spec["tolerations"]);
  CheckOs(spec);
  CheckGroup(spec);
  return causes;
}

FieldCauses CheckPodTemplate(const Value& value, std::string_view path) {
  const std::string spec_path = api::ChildPath(path, "spec");
  FieldCauses causes = CheckPodSpec(value["spec"], spec_path);
  const Checked object(value, path, causes);
  CheckLabels(object["labels"].Holding(value["metadata"]["labels"]));
  for (api::FieldCause cause : CheckEmbeddedMetadata(api::Obj({{"annotations", value["metadata"]["annotations"]}}))) {
    cause.field = api::ChildPath(path, "annotations");
    causes.push_back(std::move(cause));
  }
  CheckPodAnnotations(object["annotations"].Holding(value["metadata"]["annotations"]), object["spec"]);
  if (!value["spec"]["ephemeralContainers"].empty()) {
    object["spec"]["ephemeralContainers"].Forbidden("ephemeral containers not allowed in pod template");
  }
  return causes;
}

Value DefaultTemplate(const Value& object) {
  const Value& spec = object["spec"]["template"]["spec"];
  return spec.is_object() ? object.With({"spec", "template", "spec"}, DefaultPodSpec(spec)) : object;
}

FieldCauses CheckWorkload(const Value& object, std::string_view kind, std::string_view title) {
  FieldCauses causes = CheckPodTemplate(object["spec"]["template"], "spec.template");
  const Checked spec(object["spec"], "spec", causes);
  const Checked labels = spec["template"]["metadata"]["labels"];
  const Checked selector = spec["selector"];
  if (selector.value().is_object()) {
    const Result<api::Selector> selected = api::Selector::FromLabelSelector(selector.value());
    if (selected.ok() && selected->selects_everything()) {
      selector.Invalid("empty selector is invalid for " + std::string(kind));
    } else if (selected.ok() && !selected->Matches(labels.value())) {
      labels.Invalid("`selector` does not match template `labels`");
    }
    if (!selected.ok() && kind != "daemonset") selector.Invalid("invalid label selector");
  } else {
    labels.Invalid("`selector` does not match template `labels`");
  }
  const Checked pod = spec["template"]["spec"];
  const Checked restart = pod["restartPolicy"];
  if (!restart.empty() && restart.text() != "Always") restart.NotSupported({"Always"});
  if (pod["activeDeadlineSeconds"].is_set()) {
    pod["activeDeadlineSeconds"].Forbidden("activeDeadlineSeconds in " + std::string(title) + " is not Supported");
  }
  return causes;
}

}  // namespace kp::apiserver
