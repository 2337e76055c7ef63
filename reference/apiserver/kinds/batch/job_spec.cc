#include "reference/apiserver/kinds/batch/job_spec.h"

#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/domain_path.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr int64_t kMaxParallelism = 100000;
constexpr int64_t kMaxFailedIndexes = 100000;
// Above so many completions with a limit for each index, these are lower.
constexpr int64_t kManyCompletions = 100000;
constexpr int64_t kMaxOfMany = 10000;
constexpr size_t kMaxManagerBytes = 63;

std::string AtMost(int64_t most) { return "must be less than or equal to " + std::to_string(most); }

void CheckManyCompletions(const Checked& spec) {
  const std::string above =
      " when completions are above " + std::to_string(kManyCompletions) + " and used with backoff limit per index";
  if (!spec["maxFailedIndexes"].is_set()) {
    spec["maxFailedIndexes"].Required("must be specified when completions is above " +
                                      std::to_string(kManyCompletions));
  }
  for (const char* field : {"parallelism", "maxFailedIndexes"}) {
    if (spec[field].number() > kMaxOfMany) spec[field].Invalid(AtMost(kMaxOfMany) + above);
  }
}

void CheckIndexed(const Checked& spec) {
  const Checked completions = spec["completions"];
  const Checked failed = spec["maxFailedIndexes"];
  if (!completions.is_set()) completions.Required("when completion mode is Indexed");
  if (spec["parallelism"].number() > kMaxParallelism) {
    spec["parallelism"].Invalid(AtMost(kMaxParallelism) + " when completion mode is Indexed");
  }
  if (completions.is_set() && failed.is_set() && failed.number() > completions.number()) {
    failed.Invalid("must be less than or equal to completions");
  }
  if (failed.number() > kMaxFailedIndexes) failed.Invalid(AtMost(kMaxFailedIndexes));
  if (completions.number() > kManyCompletions && spec["backoffLimitPerIndex"].is_set()) CheckManyCompletions(spec);
}

void CheckCompletionMode(const Checked& spec) {
  const Checked mode = spec["completionMode"];
  if (mode.is_set() && mode.text() != "NonIndexed" && mode.text() != "Indexed") {
    mode.NotSupported({"NonIndexed", "Indexed"});
  }
  if (IsIndexed(spec.value())) return CheckIndexed(spec);
  if (mode.is_set() && mode.text() != "NonIndexed") return;
  for (const char* field : {"backoffLimitPerIndex", "maxFailedIndexes"}) {
    if (spec[field].is_set()) spec[field].Invalid("requires indexed completion mode");
  }
}

void CheckManager(const Checked& manager) {
  if (!manager.is_set()) return;
  CheckDomainPath(manager);
  if (manager.text().size() > kMaxManagerBytes) manager.TooLong(kMaxManagerBytes);
}

void CheckReplacement(const Checked& spec) {
  const Checked policy = spec["podReplacementPolicy"];
  if (!policy.is_set() || policy.text() == "Failed") return;
  if (spec["podFailurePolicy"].is_set()) return policy.NotSupported({"Failed"});
  if (policy.text() != "TerminatingOrFailed") policy.NotSupported({"Failed", "TerminatingOrFailed"});
}

void CheckRestartPolicy(const Checked& spec) {
  const Checked restart = spec["template"]["spec"]["restartPolicy"];
  if (restart.empty() || restart.text() == "Always") {
    restart.Required(R"(valid values: "OnFailure", "Never")");
  } else if (restart.text() != "OnFailure" && restart.text() != "Never") {
    restart.NotSupported({"OnFailure", "Never"});
  } else if (spec["podFailurePolicy"].is_set() && restart.text() != "Never") {
    restart.Invalid(R"(only "Never" is supported when podFailurePolicy is specified)");
  }
}

}  // namespace

FieldCauses CheckJobSpec(const Value& value, const std::string& path) {
  FieldCauses causes = CheckPodTemplate(value["template"], path + ".template");
  const Checked spec(value, path, causes);
  if (spec["maxFailedIndexes"].is_set() && !spec["backoffLimitPerIndex"].is_set()) {
    spec["backoffLimitPerIndex"].Required("when maxFailedIndexes is specified");
  }
  CheckManager(spec["managedBy"]);
  CheckCompletionMode(spec);
  CheckJobPolicies(spec);
  CheckReplacement(spec);
  CheckRestartPolicy(spec);
  return causes;
}

// Source: kubernetes pkg/api/job/warnings.go.
void WarnOfJobSpec(const Checked& spec, Warnings& out) {
  if (!IsIndexed(spec.value()) || spec["completions"].number() <= kManyCompletions ||
      spec["parallelism"].number() <= kMaxOfMany) {
    return;
  }
  out.Say(spec,
          "In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, "
          "Kubernetes might not be able to track completedIndexes when a big number of indexes fail");
}

Value WithoutDisabledJobFields(const Value& spec, const Value& old) {
  return old.Has("scheduling") ? spec : spec.Without("scheduling");
}

}  // namespace kp::apiserver
