// The decision that an operator has finished its work, or never will.
#include <algorithm>

#include "chaos/hunt/operators/trials/operator_cluster.h"
#include "fixtures/injection/faults/pause_meter.h"

namespace kp::chaos::operators {
namespace {

constexpr Duration kTick = 50ms;
constexpr Duration kTimeForStack = 500ms;
// An operator that pauses so long between its writes repeats them on a timer, and is not in a loop.
constexpr Duration kPauseOfTimer = 1500ms;
// An operator that computes delays the end by at most this.
constexpr Duration kLongestWork = 3s;
// An operator may well loop while it sees an object that is gone.
constexpr Duration kLongestStaleness = 2500ms;
constexpr Duration kPauseOfRetry = 1s;
constexpr int kStartupGrace = 3;
// An operator may try a write a few times before it reports the error.
constexpr int kTooManyRefusals = 5;
constexpr size_t kRestlessWrites = 5;

// The time at which a number last left the range of its earlier values.
class Trend {
 public:
  void Add(size_t value, Time now) {
    if (seen_.empty() || value < *seen_.begin() || value > *seen_.rbegin()) last_extreme_ = now;
    seen_.insert(value);
  }
  Time last_extreme() const { return last_extreme_; }

 private:
  std::set<size_t> seen_;
  Time last_extreme_{};
};

// Whether the operator may be waiting to repeat its last write.
bool EndsWithError(const std::vector<ApiWrite>& writes) {
  return !writes.empty() && (writes.back().status == 0 || writes.back().status >= 300) &&
         !(writes.back().status == 404 && writes.back().method == "DELETE") &&
         !(writes.back().status == 409 && writes.back().method == "POST");
}

}  // namespace

class OperatorCluster::Wait {
 public:
  Wait(OperatorCluster& cluster, const Expectation& expected)
      : cluster_(cluster),
        api_(*cluster.api_),
        expected_(expected),
        before_(cluster.step_.end),
        seen_(cluster.step_.end) {}

  Ending Run() {
    cluster_.step_.longest_pause_ms = cluster_.step_.work_ms = 0;
    cluster_.step_.lasting_error.clear();
    for (; Now() < begin_ + expected_.patience; cluster_.place_->Wait(kTick)) {
      if (std::optional<Ending> failure = KeepRunning()) return *failure;
      Look();
      if (!cluster_.HasStarted()) {
        // The time that it computes for its start does not count, up to a limit.
        if (grace_ < kStartupGrace * expected_.patience && cluster_.process_->IsWorking()) {
          const Duration spent = std::min<Duration>(Now() - started_, expected_.patience);
          begin_ += spent;
          grace_ += spent;
        }
        changed_ = started_ = Now();
        continue;
      }
      if (!IsAtRest() && !(api_.has_stale_watch() && Now() > started_ + kLongestStaleness)) continue;
      if (!api_.EndStaleReads()) return Judged();
      changed_ = Now();
    }
    return TimedOut();
  }

 private:
  Time Now() const { return cluster_.place_->env().Now() - pauses_.total(); }

  std::optional<Ending> KeepRunning() {
    OperatorProcess& process = *cluster_.process_;
    const bool has_exited = !cluster_.was_killed_ && process.ExitCode();
    std::optional<Panic> panic = process.FindNewPanic();
    if (panic) {
      cluster_.place_->Wait(kTimeForStack);
      panic = process.FindNewPanic();
    }
    const std::string log = cluster_.hunted_.log.empty() ? "" : "; see " + cluster_.hunted_.log;
    if (panic && !api_.was_called())
      return Ending{Trouble::kCannotStart,
                    {Obstacle("the operator fails before its first request: " + panic->message + log)}};
    if (panic) return Ending{Trouble::kPanic, {Panics(panic->message, panic->stack)}};
    if (has_exited &&
        ++exits_ >= (*process.ExitCode() == 0 ? std::max(expected_.most_exits, 3) : expected_.most_exits)) {
      const std::string code = std::to_string(*process.ExitCode());
      return cluster_.has_ever_started_
                 ? Ending{Trouble::kExit, cluster_.WithLastWords({.rule = rule::kExits,
                                                                  .actual = code,
                                                                  .message = "the operator exits with code " + code})}
                 : Ending{Trouble::kCannotStart,
                          cluster_.WithLastWords(Obstacle("the operator keeps exiting with code " + code + log))};
    }
    const int lives = cluster_.lives_after_kill_;
    const Result<bool> kept = cluster_.KeepOperator();
    if (!kept.ok()) return Ending{Trouble::kEnvironment, {Obstacle(kept.status().message())}};
    // The patience begins again after a kill, and with the first request. One that exits by itself gets no more time.
    if (cluster_.lives_after_kill_ > lives) {
      begin_ = Now();
      is_starting_ = true;
    }
    if (api_.last_new_path() && std::exchange(is_starting_, false)) begin_ = Now();
    return std::nullopt;
  }

  void Look() {
    Mirror& mirror = cluster_.place_->mirror();
    if (std::exchange(last_path_, api_.last_new_path()) != api_.last_new_path()) changed_ = Now();
    if (std::exchange(last_write_, api_.last_write()) != api_.last_write() || api_.has_open_write()) written_ = Now();
    if (Now() - written_ >= kPauseOfTimer) paused_ = Now();
    if (std::exchange(effective_, api_.effective_writes().size()) != effective_) effective_at_ = Now();
    NoteFailures();
    if (std::exchange(version_, mirror.version()) == mirror.version()) return;
    Observation now = mirror.Observe();
    const bool is_same = now.state == seen_.state && now.unready == seen_.unready && now.replaced == seen_.replaced &&
                         now.running == seen_.running;
    if (!is_same && cluster_.has_started_) {
      int& longest = cluster_.step_.longest_pause_ms;
      longest = std::max(longest, static_cast<int>(Millis(Now() - changed_)));
      cluster_.step_.work_ms = static_cast<int>(Millis(Now() - begin_));
    }
    if (!is_same) changed_ = Now();
    seen_ = std::move(now);
    seen_.unscripted = cluster_.Unscripted();
    const auto [pods, ready] = mirror.Pods();
    population_.Add(ObjectsIn(seen_.state) + static_cast<size_t>(pods + ready), Now());
    problems_.reset();
  }

  // An operator retries with a growing delay, so a failure that long follows the last change will not go away.
  void NoteFailures() {
    const OperatorProcess& process = *cluster_.process_;
    std::string& lasting = cluster_.step_.lasting_error;
    if (Now() - changed_ < kPauseOfRetry) {
      lasting.clear();
      failures_ = process.failures();
    } else if (process.failures() > failures_ && process.failures() >= first_failures_ + kTooManyRefusals) {
      lasting = process.last_failure();
    }
  }

  // An operator that waits for its pods may repeat writes that change nothing, until they are ready or answer.
  bool IsPolling() const {
    return (!seen_.unready.empty() || !seen_.unscripted.empty()) && Now() - effective_at_ >= kLongestWork &&
           !EndsWithError(api_.writes());
  }

  const Findings& Problems() {
    if (!problems_) problems_ = expected_.problems ? expected_.problems(seen_) : Findings();
    return *problems_;
  }

  bool IsAtRest() {
    const Duration quiet = Now() - changed_;
    const bool is_unready =
        seen_.unready.size() > expected_.tolerated_unready && !std::ranges::includes(before_.unready, seen_.unready);
    const Duration rest =
        is_unready || EndsWithError(api_.writes()) ? std::max(expected_.rest, expected_.long_rest) : expected_.rest;
    if (quiet < rest || (Now() - written_ < std::min(expected_.rest, kPauseOfTimer) && !IsPolling())) return false;
    if (!cluster_.place_->mirror().is_synced()) return false;
    if (api_.writes().empty() && quiet < expected_.first_write) return false;
    if (quiet < rest + kLongestWork && cluster_.process_->IsWorking()) return false;
    return api_.has_stale_watch() || Problems().empty() || quiet >= expected_.for_problems;
  }

  Ending Judged() {
    const auto [write, times] = MostRefusedWrite(api_.writes());
    if (times >= kTooManyRefusals && !ReportsProblem(before_, seen_))
      return {Trouble::kRefused, {WriteIsRefused(write.method, write.path, write.status, write.refusal)}};
    return {Problems().empty() ? Trouble::kNone : Trouble::kDifferent, Problems()};
  }

  Ending TimedOut() {
    const std::string patience = FormatDuration(expected_.patience);
    if (!api_.last_new_path() && !cluster_.has_ever_started_) {
      return {Trouble::kCannotStart,
              cluster_.WithLastWords(Obstacle("the operator has sent no request within " + patience +
                                              "; its kubeconfig is in $KUBECONFIG and replaces {} in its command"))};
    }
    if (!api_.last_new_path())
      return {Trouble::kExit,
              cluster_.WithLastWords({.rule = rule::kHangs, .message = "it has sent no request since it was started"})};
    const Time half = begin_ + expected_.patience / 2;
    const std::string& mirror_change = cluster_.place_->mirror().last_change();
    const std::string last = mirror_change.empty() ? "" : ", and the last change was to " + mirror_change;
    const Ending unfinished{Trouble::kUnfinished,
                            {Obstacle("the work is not finished after " + patience + last + "; raise --patience")}};
    if (ObjectsIn(seen_.state) > expected_.most_objects) return Judged();
    if (population_.last_extreme() > half || api_.has_stale_watch()) return unfinished;
    const std::vector<ApiWrite>& writes = api_.writes();
    if (paused_ > half || IsPolling() || MostRefusedWrite(writes).times >= kTooManyRefusals) return Judged();
    if (writes.size() < kRestlessWrites) return unfinished;
    return {Trouble::kRestless,
            {{.rule = rule::kNeverConverges,
              .object = writes.back().path,
              .field = writes.back().method,
              .message = "it never converges: " + writes.back().method + " " + writes.back().path + ", repeatedly"}}};
  }

  OperatorCluster& cluster_;
  FaultyApi& api_;
  const Expectation& expected_;
  const Observation before_;
  Observation& seen_;
  const fixtures::PauseMeter pauses_{cluster_.place_->env()};
  Time begin_ = Now();
  Time changed_ = begin_;
  Time written_ = begin_;
  Time started_ = begin_;
  Duration grace_{};
  Time paused_{};
  size_t effective_ = 0;  // writes
  Time effective_at_ = begin_;
  const int first_failures_ = cluster_.process_->failures();
  int failures_ = first_failures_;  // until shortly after the last change
  bool is_starting_ = !api_.last_new_path();
  std::optional<Time> last_path_;
  Time last_write_{};
  std::optional<uint64_t> version_;
  std::optional<Findings> problems_;
  Trend population_;
  int exits_ = 0;
};

Ending OperatorCluster::Await(const Expectation& expected) {
  Ending ending = Wait(*this, expected).Run();
  step_.writes = static_cast<int>(api_->writes().size());
  step_.effective_writes = api_->effective_writes();
  step_.reads = api_->reads();
  step_.log = api_->log();
  if (hunted_.has_real_containers) step_.crash = place_->CrashedContainer();
  step_.errors = process_->Errors();
  const std::vector<ApiWrite>& writes = api_->writes();
  const bool is_failing = EndsWithError(writes) && writes.back().status != 409 && !writes.back().refusal.empty();
  step_.failing_write =
      is_failing ? writes.back().method + " " + writes.back().path + " fails: " + writes.back().refusal : "";
  step_.end.unscripted = Unscripted();
  step_.end.denied = api_->denied_permissions();
  if (watches_.empty()) watches_ = api_->watched();
  has_ever_started_ = true;
  api_->EndStart();
  return ending;
}

}  // namespace kp::chaos::operators
