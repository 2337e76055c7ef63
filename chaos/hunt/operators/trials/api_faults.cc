#include "chaos/hunt/operators/trials/api_faults.h"

#include <algorithm>

#include "fixtures/injection/faults/fault_table.h"
#include "reference/base/check.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

constexpr DisturbanceInfo kDisturbances[] = {
    {Disturbance::kDeleteObject, "delete-object", "an object", "is deleted"},
    {Disturbance::kStuckDeletion, "stuck-deletion", "an object", "is deleted, and a finalizer keeps it for a while"},
    {Disturbance::kEditObject, "edit-object", "an object", "is edited"},
    {Disturbance::kDeletePod, "delete-pod", "a pod", "is deleted"},
    {Disturbance::kFailPod, "fail-pod", "a pod", "fails"},
    {Disturbance::kUnreadyPod, "unready-pod", "a pod", "is not ready for a while"},
    {Disturbance::kSlowPods, "slow-pods", "", "pods start and become ready late, in a random order"},
    {Disturbance::kFailJob, "fail-job", "", "the first Job fails"},
    {Disturbance::kForegroundDeletion, "foreground-deletion", "", "the sample is deleted in the foreground"},
    {Disturbance::kOrphanDeletion, "orphan-deletion", "", "the sample is deleted, and its dependents are orphaned"},
    {Disturbance::kStuckPods, "stuck-pods", "", "no pod becomes ready before the sample is deleted"},
    {Disturbance::kLateDependencies, "late-dependencies", "", "the sample is created before the objects that it needs"},
    {Disturbance::kNeighbour, "neighbour", "", "a copy of the sample is created beside it, and deleted"},
    {Disturbance::kOtherNamespace, "other-namespace", "",
     "a copy of the sample is created in another namespace, which is then deleted"},
    {Disturbance::kOverlap, "overlap", "", "the next step begins when the operator is halfway through this one"},
    {Disturbance::kUnavailableApi, "unavailable-api", "",
     "an unrelated aggregated API is unavailable, and the operator is restarted"}};

const DisturbanceInfo& InfoOf(Disturbance disturbance) { return kDisturbances[static_cast<size_t>(disturbance) - 1]; }

// `place` is "1.services/web" or "4".
Result<TimedApiFault> ParseDisturbance(const DisturbanceInfo& info, std::string_view place) {
  const size_t dot = std::min(place.find('.'), place.size());
  const std::string target(place.substr(std::min(dot + 1, place.size())));
  const int64_t step = ParseInt(place.substr(0, dot)).value_or(0);
  if (step >= 1 && step <= INT32_MAX && (info.subject.empty() ? target.empty() : target.find('/') != std::string::npos))
    return Planned(info.kind, static_cast<int>(step), target);
  return Status(Code::kInvalidArgument,
                "expected " + std::string(info.name) + "@STEP" + (info.subject.empty() ? "" : ".RESOURCE/NAME"));
}

}  // namespace

std::span<const DisturbanceInfo> Disturbances() { return kDisturbances; }

std::string_view TimedApiFault::name() const {
  return disturbance == Disturbance::kNone ? fixtures::InfoOf(fault, Scope::kRequest).name : InfoOf(disturbance).name;
}

TimedApiFault Planned(Disturbance disturbance, int step, std::string target) {
  return {FaultKind::kChangeObject, step, 0, std::move(target), disturbance};
}

std::string TargetOfKey(std::string_view key) {
  return std::string(key.substr(0, key.find(' '))) + "/" + std::string(key.substr(key.find_last_of("/ ") + 1));
}

std::vector<std::string> FaultNames() {
  std::vector<std::string> names;
  for (const FaultInfo& info : FaultsIn(Scope::kRequest)) names.emplace_back(info.name);
  for (const DisturbanceInfo& info : kDisturbances) names.emplace_back(info.name);
  return names;
}

std::string ToText(const std::vector<TimedApiFault>& plan) {
  std::string text;
  for (const TimedApiFault& planned : plan) {
    if (!text.empty()) text += ',';
    text += std::string(planned.name()) + "@" + std::to_string(planned.step);
    if (!planned.target.empty()) text += "." + planned.target;
    if (planned.write > (planned.target.empty() ? 0 : 1)) text += "." + std::to_string(planned.write);
  }
  return text;
}

Result<std::vector<TimedApiFault>> ParsePlan(std::string_view text) {
  std::vector<TimedApiFault> plan;
  for (const std::string_view word : Split(text, ',')) {
    const Status wrong(Code::kInvalidArgument, "expected FAULT@STEP or FAULT@STEP.WRITE, got " + Quote(word));
    const size_t at = word.find('@');
    const auto* disturbance = std::ranges::find(kDisturbances, word.substr(0, at), &DisturbanceInfo::name);
    if (at != word.npos && disturbance != std::end(kDisturbances)) {
      const Result<TimedApiFault> planned = ParseDisturbance(*disturbance, word.substr(at + 1));
      if (!planned.ok()) return planned.status();
      if (word != text) return Status(Code::kInvalidArgument, Quote(word) + " cannot be combined with other faults");
      return std::vector{*planned};
    }
    const FaultInfo* info = FindFault(word.substr(0, at), Scope::kRequest);
    if (at == word.npos || info == nullptr) return wrong;
    std::vector<std::string_view> numbers = Split(word.substr(at + 1), '.');
    std::string target;
    if (numbers.size() > 1 && numbers[1].find('-') != word.npos && !ParseInt(numbers[1])) {
      target = numbers[1];
      numbers.erase(numbers.begin() + 1);
      if (numbers.size() == 1) numbers.emplace_back("1");
    }
    const auto step = ParseInt(numbers[0]);
    const auto write = numbers.size() == 2 ? ParseInt(numbers[1]) : 0;
    if (!step || !write || *step < 1 || numbers.size() > 2 || (*write > 0) == info->Has(fixtures::kLasts)) return wrong;
    if (target == kAtRest && (info->kind != FaultKind::kStaleReads || *write != 1)) return wrong;
    plan.push_back({info->kind, static_cast<int>(*step), static_cast<int>(*write), target});
    if (plan.back().is_at_read() && info->kind != FaultKind::kServerError)
      return Status(Code::kInvalidArgument, Quote(word) + ": the only fault of a read is server-error");
  }
  return plan;
}

std::string Describe(const TimedApiFault& planned) {
  if (planned.disturbance != Disturbance::kNone) {
    const std::string summary(InfoOf(planned.disturbance).summary);
    if (planned.target.empty()) return summary;
    return "after step " + std::to_string(planned.step) + ", " + planned.target + " " + summary;
  }
  const FaultInfo& info = fixtures::InfoOf(planned.fault, Scope::kRequest);
  const std::string step = "in step " + std::to_string(planned.step) + ", ";
  if (info.Has(fixtures::kLasts)) return step + std::string(info.summary);
  if (planned.target == kAtRest)
    return "after step " + std::to_string(planned.step) +
           ", the operator is restarted, and first reads from a cache that is a step behind";
  const std::string number = std::to_string(planned.write);
  if (planned.target.empty()) return step + "the operator's write number " + number + " " + std::string(info.summary);
  const size_t dash = planned.target.find('-');
  return step + "the operator's request " + (planned.write == 1 ? "" : "number " + number + " ") + "to " +
         planned.target.substr(0, dash) + " " + planned.target.substr(dash + 1) + " " + std::string(info.summary);
}

}  // namespace kp::chaos::operators
