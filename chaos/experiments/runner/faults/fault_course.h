// One fault of an experiment, from the event that it waits for to its end.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "chaos/experiments/runner/faults/fault_factory.h"
#include "chaos/experiments/runner/faults/log_entries.h"
#include "chaos/experiments/runner/faults/object_changes.h"

namespace kp::chaos {

class FaultCourse {
 public:
  // `tell` is given what happens: "kill store-1 for 2s", and whether it went as planned.
  FaultCourse(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random,
              std::function<void(const std::string& text, bool ok)> tell);
  FaultCourse(const FaultCourse&) = delete;
  FaultCourse& operator=(const FaultCourse&) = delete;

  // `where` is that of the trigger's object, if there is one.
  void Start(const client::ObjectRef& where);
  // Keeps the order of the file: if `other` is planned earlier and waits for an agent, this fault waits for it too.
  void Follow(const FaultCourse& other);
  // Before Start. Once the fault is due, it begins only when this returns true.
  void WaitFor(std::function<bool()> may_begin) { may_begin_ = std::move(may_begin); }
  bool is_waiting() const { return stage_ == Stage::kWaiting; }
  // Ends it at once, or keeps it from beginning. What is undone through the API may take until over().
  void Stop();
  bool over() const { return stage_ == Stage::kOver; }

  // Whether its time is over, although the confirmation may still be missing.
  bool may_be_over() const;
  // When it was over, once it is.
  Time ended() const { return ended_; }
  const PlannedBreak& plan() const { return plan_; }

  // Why it did not begin; OK if it did.
  const Status& begun() const { return begun_; }
  // When it was on: "kill store-1". Nothing if it did not begin.
  struct Span {
    std::string what;
    Time from;
    Time to;
  };
  const std::optional<Span>& span() const { return span_; }
  // Whether anybody noticed; nothing where the cluster does not count that.
  std::optional<bool> had_effect() const { return counts_probes_ ? true : work_->had_effect(); }
  // If the fault has hit only the kubelet's probes of pods whose readiness the steady state reads, that is its effect.
  void CountProbesOf(const std::vector<Probe>& steady_state);
  bool hit_only_probes() const { return work_->hit_only_probes(); }
  std::string effect() const { return work_->effect(); }
  std::string problem() const;
  std::optional<reports::Finding> failure() const { return work_->failure(); }
  std::string limit() const;
  // The number of separate outages that it may have caused so far: one for each of its steps, and one at its end.
  size_t occasions() const;
  // The state for a program that holds the fault: {what, victims, effect, hit_only_probes}.
  api::Value ToValue() const;

 private:
  enum class Stage : unsigned char { kWaiting, kBeginning, kOn, kEnding, kOver };

  void Begin();
  void OnBegun(const Result<std::string>& what);
  void End();
  void AwaitEnd();
  void Finish();

  fixtures::Cluster& cluster_;
  const PlannedBreak& plan_;
  const Duration at_;
  const Duration lasts_;
  const std::function<void(const std::string&, bool)> tell_;
  std::function<bool()> may_begin_;
  std::unique_ptr<BreakAtWork> work_;
  std::unique_ptr<ObjectChanges> changes_;
  std::unique_ptr<LogEntries> entries_;
  runtime::Timer next_;
  Stage stage_ = Stage::kWaiting;
  bool stopped_ = false;
  bool counts_probes_ = false;
  Time due_{};  // to begin
  Time ordered_{};
  Time ended_{};
  std::vector<const FaultCourse*> earlier_;
  std::optional<Span> span_;
  Status begun_{Code::kAborted, "the event that it waits for did not come"};
  Alive alive_;
};

}  // namespace kp::chaos
