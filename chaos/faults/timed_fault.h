// The life of one fault: it waits, begins, lasts, ends and is judged. Experiments, histories, nemeses and the tests in
// Python and C++ all run their faults through this class, and differ only in how they choose faults and times.
//
//   TimedFault fault(cluster.env(), std::move(active), {.end = FaultTiming::End::kOnTime, .duration = 2s});
//   fault.Start(1s);
//   cluster.Pump([&] { return fault.over(); }, 1min);
//   const FaultVerdict verdict = fault.Judge();
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "chaos/faults/active_fault.h"
#include "chaos/faults/fault_verdict.h"
#include "reference/runtime/env.h"

namespace kp::chaos {

struct FaultTiming {
  enum class End : unsigned char {
    kByItself,     // The fault has no duration. It ends when it has done its work and has had time to show an effect.
    kOnTime,       // The fault ends after `duration`.
    kWithinLimit,  // The caller ends the fault. If `duration` passes first, the fault ends, and that is a deviation.
    kWhenStopped,  // The caller ends the fault, and expects to do so after about `duration`.
  };

  End end = End::kByItself;
  Duration duration{};
};

// The callbacks of a TimedFault. Each is called at most once, and may destroy the fault.
struct FaultObserver {
  // The fault is in force, or has failed to begin. TimedFault::begun says which.
  std::function<void()> on_begun = nullptr;
  // The fault has been undone, has failed to begin, or was stopped before it was due.
  std::function<void()> on_over = nullptr;
};

class TimedFault {
 public:
  enum class Stage : unsigned char { kWaiting, kBeginning, kActive, kEnding, kOver };
  // The time during which a fault was in force. `to` is final once the fault is over.
  struct Span {
    std::string what;  // "kill store-1"
    Time from;
    Time to;
  };

  TimedFault(runtime::Env& env, std::unique_ptr<ActiveFault> fault, FaultTiming timing, FaultObserver observer = {});
  virtual ~TimedFault() = default;
  TimedFault(const TimedFault&) = delete;
  TimedFault& operator=(const TimedFault&) = delete;

  // Begins the fault after `delay`, and then only once `may_begin` returns true. A null function always does.
  void Start(Duration delay, std::function<bool()> may_begin = nullptr);
  // Begins the fault within this call. Only one of Start and StartNow may be called, once.
  void StartNow();
  // Ends the fault, or keeps it from beginning. It may be called at any stage, and repeatedly. The undoing can take
  // time, so the caller has to pump until over().
  void Stop();
  // Is like Stop, but a fault that ends by itself may finish its work.
  void Release();
  // Is like Stop, but `why` becomes a deviation, unless the fault is already ending.
  void Abort(const std::string& why);

  Stage stage() const { return stage_; }
  bool over() const { return stage_ == Stage::kOver; }
  const FaultTiming& timing() const { return timing_; }
  // Returns OK if the fault has begun, or else the reason why it has not. That is kAborted if it was never due.
  const Status& begun() const { return begun_; }
  // Returns nothing unless the fault has begun.
  const std::optional<Span>& span() const { return span_; }
  // Returns the time at which the fault was asked to begin. It is valid from Stage::kBeginning on.
  Time ordered() const { return ordered_; }
  // Returns the time at which the fault was over. It is valid once it is.
  Time ended() const { return ended_; }

  FaultProgress Progress() const { return fault_->Progress(); }
  FaultEffect Effect() const { return fault_->Effect(); }
  // Returns a predicate such as "was not injected: there is no leader now", or an empty string if the fault has gone as
  // planned so far. It is cheap enough for the condition of a pump.
  std::string Deviation() const;
  // Returns whether the fault is evidence. The verdict is final once the fault is over.
  FaultVerdict Judge() const;

 protected:
  // Returns a deviation that only the order of several faults shows, or an empty string. The fault has begun.
  virtual std::string ProblemOfSchedule() const { return ""; }

  FaultWitnesses witnesses_;  // Judge passes them to JudgeFault.

 private:
  void BeginWhenAllowed();
  void OnBegun(const Result<std::string>& what);
  void AwaitEnd();
  void End();
  void Finish();
  bool Notify(std::function<void()>& callback);

  runtime::Env& env_;
  const std::unique_ptr<ActiveFault> fault_;
  const FaultTiming timing_;
  FaultObserver observer_;
  std::function<bool()> may_begin_;
  Stage stage_ = Stage::kWaiting;
  bool is_stopped_ = false;
  Status begun_{Code::kAborted, "the event that it waits for did not come"};
  std::string abort_reason_;
  std::optional<Span> span_;
  Time ordered_{};
  Time ended_{};
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace kp::chaos
