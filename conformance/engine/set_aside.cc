#include "conformance/engine/set_aside.h"

#include <algorithm>

#include "conformance/guest/foreign_mutations.h"
#include "conformance/guest/guest_run.h"
#include "conformance/guest/obstacles.h"
#include "conformance/guest/pod_additions.h"
#include "conformance/guest/refusal.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::Reason;
using reports::TestResult;

// A webhook, an admission policy or the authorizer that refuses a request is named by the server, and needs no control.
bool NeedsControl(const TestEnd& end) {
  if (end.kind != TestEnd::Kind::kInapplicable) return end.kind == TestEnd::Kind::kFailed;
  const bool is_policy = end.reason == Reason::kPolicy || end.reason == Reason::kPolicyOfPods;
  return end.reason == Reason::kInferred || (is_policy && IsRefusalByKubernetes(end.message));
}

bool HasPods(const Entry& entry, const std::vector<Creation>& creations) {
  return RunsPods(entry) || std::ranges::any_of(creations, [](const Creation& each) {
           return each.resource == client::kPods || !PodTemplateOf(each).is_null();
         });
}

// The control only adds fields that a pod lacks. A policy may also fail on an odd pod, or put an invalid value into it.
// text of: the API server
std::string MutationBehind(std::string_view failure, const Surroundings& surroundings) {
  if (failure.contains("policy '") && failure.contains("' denied request: ")) return "a mutating policy has failed";
  if (!failure.contains(" is invalid: ")) return "";
  for (const std::string& name : NamesOfAdditions(surroundings.pod_additions)) {
    if (failure.contains("." + name)) return "admission sets " + name + ", which may have made the pod invalid";
  }
  return "";
}

void TakeVerdict(TestResult& result, const reports::Lack& doubt) {
  result.outcome = Outcome::kInconclusive;
  result.reason = doubt.reason == Reason::kAccident ? Reason::kAccident : Reason::kUnexamined;
  result.lacking = doubt.capability;
  reports::PutExcuse(result, doubt.message + std::string(kMayBeWhy));
}

}  // namespace

TestResult ExaminedTest::Run(Job job, const std::function<TestResult(const Job&)>& run) {
  job_ = job;
  job.on_end = [this](Context& t, const TestEnd* end) {
    if (end != nullptr && NeedsControl(*end)) Observe(t, *end);
  };
  TestResult result = run(job);
  if (!ending_ || result.outcome == Outcome::kPass) return result;
  ending_->result = result;
  const bool is_refusal = result.outcome == Outcome::kNotApplicable && result.reason != Reason::kInferred;
  Control control{ControlOutcome::kRefuted};
  if (site_ != nullptr && (is_refusal || !mutated_.empty() || !surroundings_.Describe().empty())) {
    control = RunControl(job_, entry_, release_, surroundings_, *ending_);
  }
  is_refusal ? JudgeRefusal(control, result) : Judge(control, result);
  return result;
}

// The probes are made last, because they add objects to the test's namespace.
void ExaminedTest::Observe(Context& t, const TestEnd& end) {
  ending_ = {.end = end, .creations = t.creations()};
  has_met_conflict_ = !t.writes().empty() && t.writes().back().refusal.starts_with("Conflict");
  const bool has_failed = end.kind == TestEnd::Kind::kFailed;
  if (has_failed) suspect_ = SuspectedCause(t, end);
  if (site_ == nullptr) return;
  for (const Creation& each : ending_->creations) {
    if (!std::ranges::contains(mutated_, each.resource) && MutatorOf(t, each.resource) != "") {
      mutated_.push_back(each.resource);
    }
  }
  std::vector<ForeignWrite> writes = has_failed ? ObserveForeignWrites(t) : std::vector<ForeignWrite>();
  surroundings_ = ObserveSurroundings(t, *site_);
  surroundings_.writes = std::move(writes);
  if (level_ != "privileged") surroundings_.level = level_;
}

void ExaminedTest::Judge(const Control& control, TestResult& result) const {
  if (control.outcome == ControlOutcome::kReproduced) {
    result.outcome = Outcome::kNotApplicable;
    result.reason = control.needs_race ? Reason::kForeignWriter : Reason::kReproduced;
    result.lacking.clear();
    reports::PutExcuse(result,
                       "a sound cluster fails in the same way with " + Join(surroundings_.Describe(), " and ") + "\n");
    return;
  }
  if (result.outcome != Outcome::kFail) return;  // the test has named the setting that it infers
  if (suspect_) return TakeVerdict(result, *suspect_);
  if (const std::string doubt = DoubtAbout(control); !doubt.empty()) return TakeVerdict(result, doubt);
  if (const std::vector<std::string> parts = surroundings_.Describe();
      !parts.empty() && control.outcome == ControlOutcome::kRefuted) {
    result.message += "\ncontrol: a sound cluster gets past this check, also with " + Join(parts, " and ");
  }
}

// Kubernetes itself has refused an object, on behalf of a quota, a LimitRange or a Pod Security level.
void ExaminedTest::JudgeRefusal(const Control& control, TestResult& result) const {
  if (control.outcome == ControlOutcome::kReproduced) return;
  const bool has_cause = !surroundings_.level.empty() || surroundings_.Has(client::kLimitRanges) ||
                         surroundings_.Has(client::kResourceQuotas);
  // The refusal names an object that exists, and the reference has not contradicted it.
  if (has_cause && control.outcome == ControlOutcome::kUnknown) return;
  TakeVerdict(result, "a sound cluster does not refuse this with the policies that new namespaces have");
}

std::string ExaminedTest::DoubtAbout(const Control& control) const {
  const std::vector<Creation>& creations = ending_->creations;
  const bool has_pods = HasPods(entry_, creations);
  if (has_pods && !surroundings_.other_pod_changes.empty()) {
    return "admission changes " + Join(surroundings_.other_pod_changes, ", ") + ", which no control can imitate";
  }
  // In the simulator, policies do not drop the packets of the API server, so a control that passes shows too little.
  if (has_pods && surroundings_.Has(client::kNetworkPolicies) && ending_->end.reason == Reason::kTimeout) {
    return "a NetworkPolicy that every new namespace gets may have dropped the test's packets";
  }
  for (const client::Resource& resource : mutated_) {
    const std::string field = FieldStoredDifferently(resource, creations, control.creations);
    if (!field.empty()) return "a mutating webhook or policy may have changed " + field + " of " + resource.plural;
  }
  if (const std::string cause = MutationBehind(ending_->end.message, surroundings_);
      !mutated_.empty() && !cause.empty())
    return cause;
  // Quotas and levels act only by refusals.
  Surroundings active = surroundings_;
  active.level.clear();
  std::erase_if(active.objects,
                [&](const ForeignObject& each) { return !has_pods || each.resource == client::kResourceQuotas; });
  if (!has_pods) active.pod_additions = {};
  // Many network plugins annotate every pod.
  if (!has_met_conflict_) active.writes.clear();
  const std::vector<std::string> parts = active.Describe();
  if (parts.empty() || control.outcome != ControlOutcome::kUnknown) return "";
  return "no control could show the effect of " + Join(parts, " and ");
}

}  // namespace kp::conformance
