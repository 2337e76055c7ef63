// Source: kubernetes pkg/apis/batch/validation, ValidateJobCreate, ValidateJobUpdate; pkg/apis/batch/v1/defaults.go;
// pkg/registry/batch/job.
#include <limits>

#include "reference/api/selectors/selector.h"
#include "reference/api/views/conditions.h"
#include "reference/apiserver/kinds/batch/job_spec.h"
#include "reference/apiserver/kinds/batch/job_status.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kUidLabel = "batch.kubernetes.io/controller-uid";
constexpr std::string_view kNameLabel = "batch.kubernetes.io/job-name";
constexpr std::string_view kOldUidLabel = "controller-uid";
constexpr std::string_view kOldNameLabel = "job-name";

// Labels that tell the pods of a Job from those of others, and what they say.
struct OwnLabel {
  std::string_view key;
  std::string_view field;  // of metadata
};
constexpr OwnLabel kOwnLabels[] = {
    {kOldUidLabel, "uid"}, {kUidLabel, "uid"}, {kOldNameLabel, "name"}, {kNameLabel, "name"}};

// Labels of the template are labels of the Job unless it has its own.
Value WithLabels(const Value& object) {
  const Value& labels = object["spec"]["template"]["metadata"]["labels"];
  if (labels.empty() || !object["metadata"]["labels"].empty()) return object;
  return object.With({"metadata", "labels"}, labels);
}

Value PrepareCreate(const HookContext& /*context*/, const Value& object) {
  Value out = WithLabels(object).With("spec", WithoutDisabledJobFields(object["spec"], Value()));
  if (object["spec"]["manualSelector"].AsBool()) return out;
  Value labels = object["spec"]["template"]["metadata"]["labels"];
  for (const OwnLabel& label : kOwnLabels) {
    if (!labels.Has(label.key)) labels = labels.With(label.key, object["metadata"][label.field].AsString());
  }
  // A Job without labels of its own shares those of its template, and so gets the generated ones.
  const Value& own = object["metadata"]["labels"];
  if (own.empty() || own.SameNode(object["spec"]["template"]["metadata"]["labels"])) {
    out = out.With({"metadata", "labels"}, labels);
  }
  out = out.With("spec", out["spec"].With("template", out["spec"]["template"].With({"metadata", "labels"}, labels)));
  if (out["spec"]["selector"]["matchLabels"].Has(kUidLabel)) return out;
  const Value& selected = out["spec"]["selector"]["matchLabels"];
  return out.With({"spec", "selector", "matchLabels"}, selected.With(kUidLabel, object["metadata"]["uid"]));
}

Value PrepareUpdate(const HookContext& /*context*/, const Value& object, const Value& old) {
  return object.With("spec", WithoutDisabledJobFields(object["spec"], old["spec"]));
}

Value Defaults(const Value& object) {
  Value spec = DefaultTemplate(object)["spec"];
  const auto fill = [&spec](std::string_view field, const Value& value) {
    if (!spec.Has(field)) spec = spec.With(field, value);
  };
  if (!spec.Has("parallelism")) fill("completions", 1);
  fill("parallelism", 1);
  fill("backoffLimit", spec.Has("backoffLimitPerIndex") ? std::numeric_limits<int32_t>::max() : 6);
  fill("completionMode", "NonIndexed");
  fill("suspend", false);
  fill("podReplacementPolicy", spec.Has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
  fill("manualSelector", false);
  return WithLabels(object.With("spec", spec));
}

void CheckOwnLabels(const Checked& job) {
  const Checked spec = job["spec"];
  if (spec["manualSelector"].flag() || !spec["selector"].is_set()) return;
  const Value& metadata = job["metadata"].value();
  const Checked labels = spec["template"]["metadata"]["labels"];
  Value own = Value::EmptyObject();
  for (const OwnLabel& label : kOwnLabels) {
    const Value expected(metadata[label.field].AsString());
    own = own.With(label.key, expected);
    const Value& held = labels.value()[label.key];
    if (held.is_null()) {
      labels.Entry(label.key).Required("must be '" + expected.str() + "'");
    } else if (held != expected) {
      labels.Entry(label.key).Holding(labels.value()).Invalid("must be '" + expected.str() + "'");
    }
  }
  const Result<api::Selector> selector = api::Selector::FromLabelSelector(spec["selector"].value());
  if (selector.ok() && !selector->Matches(own)) spec["selector"].Invalid("`selector` not auto-generated");
}

// Pods of an index are named for it.
void CheckPodNames(const Checked& job) {
  const Value& spec = job["spec"].value();
  if (!IsIndexed(spec) || spec["completions"].AsInt() <= 0) return;
  const Checked name = job["metadata"]["name"];
  const std::string longest = std::string(name.text()) + "-" + std::to_string(spec["completions"].AsInt() - 1);
  if (api::CheckDns1123Label(longest).empty()) return;
  name.Invalid("will not able to create pod with invalid DNS label: " + longest);
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes = CheckJobSpec(object["spec"], "spec");
  const Checked job(object, "", causes);
  CheckOwnLabels(job);
  CheckPodNames(job);
  const Checked selector = job["spec"]["selector"];
  if (!selector.is_set()) selector.Required();
  const Checked labels = job["spec"]["template"]["metadata"]["labels"];
  const Result<api::Selector> selected = api::Selector::FromLabelSelector(selector.value());
  if (!selector.is_set() || (selected.ok() && !selected->Matches(labels.value()))) {
    labels.Invalid("`selector` does not match template `labels`");
  }
  return causes;
}

// What of the template may change before pods are made of it: where they are scheduled, and their resources.
Value WithFreedom(const Value& old, const Value& now) {
  Value spec = old["spec"];
  const auto take = [](const Value& from, const Value& to, std::string_view field) {
    return from.Has(field) ? to.With(field, from[field]) : to.Without(field);
  };
  for (const char* field : {"nodeSelector", "tolerations", "schedulingGates"}) spec = take(now["spec"], spec, field);
  Value affinity = take(now["spec"]["affinity"], spec["affinity"], "nodeAffinity");
  const bool keeps = !affinity.empty() || now["spec"].Has("affinity");
  spec = keeps ? spec.With("affinity", affinity.is_null() ? Value::EmptyObject() : affinity) : spec.Without("affinity");
  for (const char* list : {"containers", "initContainers"}) {
    const Value& containers = now["spec"][list];
    if (containers.size() != spec[list].size()) continue;
    for (size_t i = 0; i < containers.size(); ++i) {
      if (containers[i]["name"] != spec[list][i]["name"]) continue;
      spec = spec.With(list, spec[list].WithItem(i, take(containers[i], spec[list][i], "resources")));
    }
  }
  Value metadata = old["metadata"];
  for (const char* field : {"labels", "annotations"}) metadata = take(now["metadata"], metadata, field);
  return old.With("spec", spec).With("metadata", metadata);
}

// Source: shouldAllowMutablePodTemplate in pkg/registry/batch/job/strategy.go.
bool HasNoPods(const Value& job) {
  const bool stopped = job["status"]["startTime"].is_null() || api::HasCondition(job, "Suspended", "True");
  return job["spec"]["suspend"].AsBool() && stopped && job["status"]["active"].AsInt() == 0;
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked completions = spec["completions"];
  const Value& before = old["spec"];
  if (completions.value() != before["completions"]) {
    if (!IsIndexed(object["spec"])) {
      completions.Invalid("field is immutable");
    } else if (completions.is_set() && completions.value() != spec["parallelism"].value()) {
      completions.Invalid("can only be modified in tandem with spec.parallelism");
    }
  }
  // These may change in the template of a CronJob, so the schema does not mark them.
  for (const char* field :
       {"backoffLimitPerIndex", "completionMode", "managedBy", "podFailurePolicy", "selector", "successPolicy"}) {
    if (spec[field].value() != before[field]) spec[field].Invalid("field is immutable");
  }
  const Value& pods = spec["template"].value();
  const Value allowed = HasNoPods(old) ? WithFreedom(before["template"], pods) : before["template"];
  if (pods != allowed) (HasNoPods(old) ? spec["template"]["spec"] : spec["template"]).Invalid("field is immutable");
  return causes;
}

std::vector<std::string> Warn(const Value& object, const Value& old) {
  Warnings out{WarnOfTemplate(object, old)};
  if (!old.is_null() && object["metadata"]["generation"] == old["metadata"]["generation"]) return out.texts;
  FieldCauses causes;
  WarnOfJobSpec({object["spec"], "spec", causes}, out);
  return out.texts;
}

}  // namespace

KindHooks JobHooks() {
  return {.defaults = Defaults,
          .prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .validate = Validate,
          .validate_update = ValidateUpdate,
          .validate_status = CheckJobStatus,
          .warn = Warn,
          .orphans_dependents = true,
          .orphan_warning =
              "child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove "
              "them or set propagationPolicy=Orphan to suppress this warning"};
}

}  // namespace kp::apiserver
