#include "chaos/experiments/runner/probes/abort_conditions.h"

#include <algorithm>

namespace kp::chaos {

AbortConditions::AbortConditions(fixtures::Cluster& cluster, const std::vector<Probe>& probes, const ProbeReach& reach,
                                 std::function<void(const std::string&)> abort)
    : cluster_(cluster), abort_(std::move(abort)) {
  for (size_t i = 0; i < probes.size(); ++i) {
    conditions_.push_back(
        {std::make_unique<Inquiry>(cluster, probes[i], reach, [this, i] { OnAnswer(conditions_[i]); })});
  }
}

Result<bool> AbortConditions::Start() {
  for (const Condition& condition : conditions_) {
    if (Status ready = condition.inquiry->Prepare(); !ready.ok()) return ready;
    condition.inquiry->KeepBefore();
    condition.inquiry->Ask();
  }
  const auto is_decided = [this] { return aborted_ || std::ranges::all_of(conditions_, &Condition::was_evaluated); };
  while (!is_decided()) cluster_.Pump(is_decided, 1min);  // each probe has a timeout of its own
  return !aborted_;
}

void AbortConditions::OnAnswer(Condition& condition) {
  constexpr Duration kTolerated = 2s;  // enough to reconnect
  const Inquiry& inquiry = *condition.inquiry;
  std::string why = inquiry.probe().name;
  if (inquiry.evaluated()) {
    condition.was_evaluated = true;
    condition.unknown_since.reset();
    if (!inquiry.result().ok()) return;
  } else {
    if (!condition.unknown_since) condition.unknown_since = inquiry.asked() - inquiry.paused_before_question();
    if (cluster_.env().Now() - inquiry.paused() - *condition.unknown_since < kTolerated) return;
    why = "abortIf \"" + why + "\" cannot be evaluated: " + inquiry.result().message();
  }
  aborted_ = true;
  abort_(why);
}

}  // namespace kp::chaos
