#include "chaos/experiments/runner/faults/fault_course.h"

#include <algorithm>
#include <array>
#include <utility>

#include "chaos/experiments/runner/faults/rounded_text.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

constexpr Duration kNotablyLate = 2s;

// `described` has the names of the pods that the fault has hit. A workload's name begins those of its pods.
bool IsAboutVictims(const Probe& probe, const NodeBreakPlan& fault, const std::string& described) {
  const std::string_view kind = probe.object["kind"].AsString();
  const std::string name = probe.object["metadata"]["name"].str();
  if (kind.empty() || kind == "Node" || probe.object["metadata"]["namespace"].AsString("default") != fault.ns)
    return false;
  if (name.empty()) return kind == "Pod" && (probe.selector.empty() || probe.selector == fault.selector);
  return std::ranges::any_of(Split(described, ' '), [&](std::string_view word) {
    word = word.substr(0, word.find(','));
    return kind == "Pod" ? word == name : word.starts_with(name + "-");
  });
}

}  // namespace

FaultCourse::FaultCourse(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random,
                         std::function<void(const std::string&, bool)> tell)
    : TimedFault(ground.cluster.env(), MakeFault(ground, plan, random),
                 DrawTiming(plan, random, FaultTiming::End::kOnTime),
                 {.on_begun = [this] { TellBeginning(); }, .on_over = [this] { StopWatching(); }}),
      cluster_(ground.cluster),
      plan_(plan),
      at_(DrawDelay(plan, random)),
      tell_(std::move(tell)) {
  // The simulator knows the sender of each packet.
  witnesses_.may_look_like_probes = ground.reaches_pods && cluster_.backend() != fixtures::Backend::kSim;
}

void FaultCourse::Start(const client::ObjectRef& where) {
  const auto wait = [this] {
    due_ = cluster_.env().Now() + at_;
    TimedFault::Start(at_, [this] { return MayBegin(); });
  };
  if (!plan_.trigger) return wait();
  if (plan_.trigger->entry > 0) {
    entries_ = std::make_unique<LogEntries>(cluster_, plan_.trigger->entry, wait);
    return;
  }
  changes_ = std::make_unique<ObjectChanges>(cluster_.env(), cluster_.client(), where, *plan_.trigger, wait);
}

void FaultCourse::StopWatching() {
  changes_.reset();
  entries_.reset();
}

void FaultCourse::Follow(const FaultCourse& other) {
  if (other.plan_.node && !other.plan_.trigger && !plan_.trigger && other.at_ < at_) earlier_.push_back(&other);
}

bool FaultCourse::MayBegin() const {
  const auto has_begun = [](const FaultCourse* other) { return other->stage() >= Stage::kActive; };
  return std::ranges::all_of(earlier_, has_begun) && (!may_begin_ || may_begin_());
}

void FaultCourse::TellBeginning() const {
  if (!span()) return tell_(plan_.ToString() + ": " + begun().message(), false);
  const Duration ago = cluster_.env().Now() - span()->from;
  const Duration late = span()->from - (may_begin_ ? ordered() : due_);
  std::string text = span()->what + (plan_.has_duration() ? " for " + RoundedText(timing().duration) : "");
  if (ago > kNotablyLate) text += " (it began " + RoundedText(ago) + " ago)";
  if (plan_.has_duration() && late > kNotablyLate) text += " (" + RoundedText(late) + " later than planned)";
  tell_(text, true);
}

bool FaultCourse::may_be_over() const {
  if (over() || !plan_.node) return over();
  const bool is_due_to_end = cluster_.env().Now() >= ordered() + timing().duration;
  return stage() == Stage::kEnding || (stage() == Stage::kBeginning && is_due_to_end);
}

std::string FaultCourse::ProblemOfSchedule() const {
  for (const FaultCourse* other : earlier_) {
    const bool should_overlap = at_ + kNotablyLate <= other->at_ + other->timing().duration;
    if (should_overlap && other->span() && other->over() && other->span()->to < span()->from) {
      return "it should have started during " + other->plan_.ToString() + ", but started afterwards";
    }
  }
  return "";
}

size_t FaultCourse::occasions() const {
  if (is_waiting()) return 0;
  return Progress().steps + (plan_.has_duration() && stage() >= Stage::kEnding ? 1 : 0);
}

void FaultCourse::CountProbesOf(const std::vector<Probe>& steady_state) {
  witnesses_.checks_readiness =
      span() && std::ranges::any_of(steady_state, [&](const Probe& probe) {
        const auto reads = [&](const char* field) { return probe.expected.text.find(field) != std::string::npos; };
        return plan_.node && IsAboutVictims(probe, *plan_.node, span()->what) &&
               std::ranges::any_of(std::array{"ready", "Ready", "available", "Available", "restartCount"}, reads);
      });
}

}  // namespace kp::chaos
