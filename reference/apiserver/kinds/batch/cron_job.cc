// Source: kubernetes pkg/apis/batch/validation, validateCronJobSpec; pkg/registry/batch/cronjob/strategy.go.
#include <algorithm>

#include "reference/api/policy/cron_schedule.h"
#include "reference/apiserver/kinds/batch/job_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_defaults.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"
#include "reference/base/time_zone.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::Value;

namespace {

// The name of each Job is that of its CronJob and 11 letters for the time.
constexpr size_t kMaxNameBytes = 52;

Value WithJobSpec(const Value& object, const Value& spec) {
  return object.With("spec", object["spec"].With({"jobTemplate", "spec"}, spec));
}

const Value& JobSpecOf(const Value& object) { return object["spec"]["jobTemplate"]["spec"]; }

Value Defaults(const Value& object) {
  const Value& pod = JobSpecOf(object)["template"]["spec"];
  if (!pod.is_object()) return object;
  return WithJobSpec(object, JobSpecOf(object).With({"template", "spec"}, DefaultPodSpec(pod)));
}

Value PrepareCreate(const HookContext& /*context*/, const Value& object) {
  return JobSpecOf(object).is_object() ? WithJobSpec(object, WithoutDisabledJobFields(JobSpecOf(object), Value()))
                                       : object;
}

Value PrepareUpdate(const HookContext& /*context*/, const Value& object, const Value& old) {
  return WithJobSpec(object, WithoutDisabledJobFields(JobSpecOf(object), JobSpecOf(old)));
}

// A longer name is let pass where it is older than the rule.
ApiResult<Value> AdmitCreate(const HookContext& /*context*/, const Value& object) {
  const Value& name = object["metadata"]["name"];
  if (name.AsString().size() <= kMaxNameBytes) return object;
  return ApiStatus::Invalid("batch", "CronJob", name.AsString(),
                            {api::InvalidCause("metadata.name", name, "must be no more than 52 characters")});
}

bool HasZone(std::string_view schedule) { return schedule.find("TZ") != std::string_view::npos; }

void CheckSchedule(const Checked& spec) {
  const Checked schedule = spec["schedule"];
  if (schedule.empty()) return;
  const Result<api::CronSchedule> parsed = api::CronSchedule::Parse(schedule.text());
  if (!parsed.ok() && !HasZone(schedule.text())) schedule.Invalid(parsed.status().message());
  if (HasZone(schedule.text())) schedule.Invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
}

bool IsPartOfZone(std::string_view part) {
  const auto allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '-' ||
           c == '_' || c == '+';
  };
  return part != "." && part != ".." && !part.starts_with('-') && !part.empty() && part.size() <= 14 &&
         std::ranges::all_of(part, allowed);
}

void CheckZone(const Checked& zone) {
  if (!zone.is_set()) return;
  const std::string name(zone.text());
  if (name.empty()) return zone.Invalid("timeZone must be nil or non-empty string");
  if (!std::ranges::all_of(Split(name, '/'), IsPartOfZone)) return zone.Invalid("unknown time zone " + name);
  if (Lower(name) == "local") {
    zone.Invalid("timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones");
  } else if (FindTimeZone(name) == nullptr || name.starts_with("posix/") || name.starts_with("right/")) {
    // These two directories exist on some machines, and not in the images of Kubernetes.
    zone.Invalid("unknown time zone " + name);
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes = CheckJobSpec(JobSpecOf(object), "spec.jobTemplate.spec");
  const Checked spec(object["spec"], "spec", causes);
  CheckSchedule(spec);
  CheckZone(spec["timeZone"]);
  const Checked job = spec["jobTemplate"]["spec"];
  if (job["selector"].is_set()) job["selector"].Invalid("`selector` will be auto-generated");
  if (job["manualSelector"].flag()) job["manualSelector"].NotSupported({"nil", "false"});
  return causes;
}

std::vector<std::string> Warn(const Value& object, const Value& old) {
  if (!old.is_null() && object["metadata"]["generation"] == old["metadata"]["generation"]) return {};
  FieldCauses causes;
  Warnings out;
  const Checked job(JobSpecOf(object), "spec.jobTemplate.spec", causes);
  WarnOfJobSpec(job, out);
  WarnOfPodTemplate(job["template"], out);
  return out.texts;
}

}  // namespace

KindHooks CronJobHooks() {
  return {.defaults = Defaults,
          .prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .admit_create = AdmitCreate,
          .validate = Validate,
          .warn = Warn};
}

}  // namespace kp::apiserver
