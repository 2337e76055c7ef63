#include "reference/apiserver/kinds/batch/job_status.h"

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string>

#include "reference/api/views/conditions.h"
#include "reference/apiserver/kinds/batch/job_indexes.h"
#include "reference/apiserver/kinds/batch/job_spec.h"
#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

bool Is(const Value& job, std::string_view condition) { return api::HasCondition(job, condition, "True"); }
bool IsFinished(const Value& job) { return Is(job, "Complete") || Is(job, "Failed"); }

// The status as it is to be and as it was. A rule that an object already breaks holds once one of its fields changes.
class StatusCheck {
 public:
  StatusCheck(const Value& job, const Value& old, FieldCauses& causes)
      : job_(job), old_(old), spec_(job["spec"]), status_(job["status"], "status", causes) {}

  void Run() {
    CheckUncounted();
    CheckConditions();
    CheckTimes();
    CheckFinished();
    CheckIndexes();
    CheckTransitions();
  }

 private:
  bool Changed(std::initializer_list<const char*> fields) const {
    return std::ranges::any_of(fields, [this](const char* field) { return status_[field].value() != Old(field); });
  }
  const Value& Old(const char* field) const { return old_["status"][field]; }
  bool Turned(std::string_view condition) const { return Is(job_, condition) != Is(old_, condition); }
  bool TurnedFinished() const { return IsFinished(job_) != IsFinished(old_); }

  void CheckUncounted() const {
    std::set<std::string> seen;
    for (const char* list : {"succeeded", "failed"}) {
      for (const Checked& uid : status_["uncountedTerminatedPods"][list]) {
        if (uid.empty()) {
          uid.Invalid("must not be empty");
        } else if (!seen.insert(std::string(uid.text())).second) {
          uid.Duplicate();
        }
      }
    }
  }

  void CheckConditions() const {
    const Checked conditions = status_["conditions"];
    const bool complete = Is(job_, "Complete");
    const bool failed = Is(job_, "Failed");
    const bool met = Is(job_, "SuccessCriteriaMet");
    const bool target = Is(job_, "FailureTarget");
    const auto refuse = [&conditions](bool broken, std::string_view text) {
      if (broken) conditions.InvalidAsWhole(text);
    };
    const bool turned = Turned("Complete");
    refuse(complete && failed && (turned || Turned("Failed")), "cannot set Complete=True and Failed=true conditions");
    refuse(complete && target && (turned || Turned("FailureTarget")),
           "cannot set Complete=True and FailureTarget=true conditions");
    refuse(failed && !target && (Turned("Failed") || Changed({"failedIndexes"})),
           "cannot set Failed=True condition without the FailureTarget=true condition");
    refuse(complete && !met && (turned || Turned("SuccessCriteriaMet")),
           "cannot set Complete=True condition without the SuccessCriteriaMet=true condition");
    refuse(met && failed, "cannot set SuccessCriteriaMet=True and Failed=true conditions");
    refuse(met && target, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions");
    refuse(spec_.Has("successPolicy") && !met && complete,
           "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True");
  }

  void CheckTimes() const {
    const Checked completed = status_["completionTime"];
    const Checked started = status_["startTime"];
    const bool complete = Is(job_, "Complete");
    if (Turned("Complete") || Changed({"completionTime"})) {
      if (completed.is_set() && !complete) {
        completed.Invalid("cannot set completionTime when there is no Complete=True condition");
      }
      if (!completed.is_set() && complete) completed.Required("completionTime is required for Complete jobs");
    }
    // In one form they sort as times do.
    if (Changed({"startTime", "completionTime"}) && started.is_set() && completed.is_set() &&
        completed.text() < started.text()) {
      completed.Invalid("must be equal to or after `startTime`");
    }
    const bool idle = spec_["suspend"].AsBool() && spec_["completions"] == Value(0);
    if ((TurnedFinished() || Changed({"startTime"})) && !idle && !started.is_set() && IsFinished(job_)) {
      started.Required("startTime is required for finished job");
    }
  }

  void CheckFinished() const {
    const bool finished = IsFinished(job_);
    for (const char* count : {"active", "terminating"}) {
      if (finished && status_[count].number() > 0 && (TurnedFinished() || Changed({count}))) {
        status_[count].Invalid(std::string(count) + ">0 is invalid for finished job");
      }
    }
    const Checked uncounted = status_["uncountedTerminatedPods"];
    const bool counted = uncounted["succeeded"].empty() && uncounted["failed"].empty();
    if (finished && !counted && (TurnedFinished() || Changed({"uncountedTerminatedPods"}))) {
      uncounted.Invalid("must be empty for finished job");
    }
    if (status_["ready"].is_set() && status_["ready"].number() > status_["active"].number() &&
        Changed({"ready", "active"})) {
      status_["ready"].Invalid("cannot set more ready pods than active");
    }
  }

  void CheckFormat(const char* field) const {
    const Checked indexes = status_[field];
    const Result<int64_t> count = CountIndexes(indexes.text(), spec_["completions"].AsInt());
    if (!count.ok()) indexes.Invalid("error parsing " + std::string(field) + ": " + count.status().message());
  }

  void CheckIndexes() const {
    const Checked completed = status_["completedIndexes"];
    const Checked failed = status_["failedIndexes"];
    const bool counted = spec_.Has("completions");
    const bool limited = spec_.Has("backoffLimitPerIndex");
    if (Changed({"completedIndexes"})) {
      if (counted) CheckFormat("completedIndexes");
      if (!completed.empty() && !IsIndexed(spec_)) {
        completed.Invalid("cannot set non-empty completedIndexes when non-indexed completion mode");
      }
    }
    if (Changed({"failedIndexes"}) && failed.is_set()) {
      if (counted && limited) CheckFormat("failedIndexes");
      if (!limited) failed.Invalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null");
    }
    if (!Changed({"failedIndexes", "completedIndexes"}) || !counted || !failed.is_set()) return;
    const std::optional<int64_t> common = CommonIndex(completed.text(), failed.text(), spec_["completions"].AsInt());
    if (common) {
      failed.Invalid("failedIndexes and completedIndexes overlap at index: " + std::to_string(*common));
    }
  }

  void CheckTransitions() const {
    const Checked conditions = status_["conditions"];
    for (const char* final : {"Failed", "Complete", "FailureTarget"}) {
      if (Is(old_, final) && !Is(job_, final)) {
        conditions.InvalidAsWhole("cannot disable the terminal " + std::string(final) + "=True condition");
      }
    }
    CheckDecrease("failed");
    // The successes of an index that is scaled away no longer count.
    if (!IsIndexed(spec_) || spec_["completions"] != spec_["parallelism"]) CheckDecrease("succeeded");
    const Checked completed = status_["completionTime"];
    if (completed.is_set() && !Old("completionTime").is_null() && Changed({"completionTime"})) {
      completed.Invalid("field is immutable");
    }
    const bool resumes = Is(old_, "Suspended") && api::HasCondition(job_, "Suspended", "False");
    if (!Old("startTime").is_null() && Changed({"startTime"}) && !resumes && !spec_["suspend"].AsBool()) {
      status_["startTime"].Invalid("field is immutable for unsuspended job once set");
    }
    const bool was_met = Is(old_, "SuccessCriteriaMet");
    const bool met = Is(job_, "SuccessCriteriaMet");
    if (was_met && !met) conditions.InvalidAsWhole("cannot disable the SuccessCriteriaMet=True condition");
    if (Is(old_, "Complete") && !was_met && met) {
      conditions.InvalidAsWhole("cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions");
    }
  }

  void CheckDecrease(const char* counter) const {
    if (status_[counter].number() >= Old(counter).AsInt()) return;
    status_[counter]
        .Holding(Value(status_[counter].number()))
        .Invalid("cannot decrease the " + std::string(counter) + " counter");
  }

  const Value& job_;
  const Value& old_;
  const Value& spec_;
  const Checked status_;
};

}  // namespace

FieldCauses CheckJobStatus(const Value& object, const Value& old) {
  FieldCauses causes;
  StatusCheck(object, old, causes).Run();
  return causes;
}

}  // namespace kp::apiserver
