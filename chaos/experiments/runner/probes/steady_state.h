// Whether what has to hold does hold: all probes of an experiment, asked again and again.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "chaos/experiments/runner/probes/empty_ranges.h"
#include "chaos/experiments/runner/probes/inquiry.h"

namespace kp::chaos {

class SteadyState {
 public:
  SteadyState(fixtures::Cluster& cluster, const std::vector<Probe>& probes, const ProbeReach& reach);
  SteadyState(const SteadyState&) = delete;
  SteadyState& operator=(const SteadyState&) = delete;

  // Finds out whom to ask, and begins. kNotFound for a kind that is not served.
  Status Start();
  // Pumps until everything holds. After `budget`, not counting pauses: the name of a probe that does not, and why.
  Status Await(Duration budget);
  // The probes that have not been seen to hold since this time, with the reason for each.
  std::vector<std::pair<const Probe*, std::string>> NotHolding(Time since) const;
  // Nobody wants to know any more: Await ends at once.
  void GiveUp() { gave_up_ = true; }

  // A time in which a probe failed.
  struct Failure {
    const Probe* probe = nullptr;
    Time from;
    std::optional<Time> to;  // nothing: it still fails
    std::string why;
    Duration unknown{};      // the part of it in which nobody could tell
    Duration paused{};       // the part of that in which the runner itself was paused
    Time may_last_until{};   // when it was last seen, or the end of a pause after that
    std::string next_why{};  // the first reason that differed from `why`
    Duration carried{};      // the time of the earlier failures that share its allowance
    int periods = 1;         // the number of those, and itself

    // The part of the probe's mayFailFor that was left at its beginning.
    Duration allowance() const { return probe->may_fail_for - carried; }
  };
  // From now on failures are noted, and `on_broken` is called when one lasts longer than its allowance. A failure gets
  // the whole mayFailFor if the probe has held for five times as long, or if fewer failures have got it than
  // `occasions` returns. Otherwise it gets what the previous one has left.
  void Watch(std::function<void(const Failure&)> on_broken, std::function<size_t()> occasions = nullptr);
  // The number of results, good or bad, that this probe has had since Watch.
  int64_t observations(size_t probe) const { return observations_[probe]; }
  // The longest time since Watch that this probe has waited for a result with which it held.
  Duration longest_wait(size_t probe) const { return longest_waits_[probe]; }
  // The reason why this probe may have held since Watch only because a list was empty, or "".
  std::string WhyVacuous(size_t probe) const { return probe < ranges_.size() ? ranges_[probe].Doubt() : ""; }
  // In the order of their beginnings.
  const std::vector<Failure>& failures() const { return failures_; }

  // A period in which a probe could not be evaluated, recorded since Watch.
  struct Silence {
    const Probe* probe = nullptr;
    Time from;
    Time to;
    std::string why;
  };
  const std::vector<Silence>& silences() const { return silences_; }
  // The time since which all probes hold without interruption, if they do.
  std::optional<Time> holds_since() const;
  bool gave_up() const { return gave_up_; }
  const std::vector<std::unique_ptr<Inquiry>>& inquiries() const { return inquiries_; }

 private:
  // The latest failures of a probe that share one allowance.
  struct Outage {
    size_t number = 0;  // among the outages of the probe
    int periods = 0;
    Duration failed{};
    Time ended{};
  };

  void BeginFailure(size_t number);
  void RecordSilence(const Inquiry& inquiry, Time since);
  void OnAnswer(size_t number);

  fixtures::Cluster& cluster_;
  const ProbeReach& reach_;
  std::vector<std::unique_ptr<Inquiry>> inquiries_;  // one for each probe
  std::vector<std::optional<size_t>> failing_;       // the same: its place in failures_
  std::vector<std::optional<Time>> silent_;          // the same: since when nobody can tell, less the pauses before
  std::vector<Duration> paused_;                     // the same: the runner's pauses that are accounted for
  std::function<void(const Failure&)> on_broken_;
  std::vector<Time> answered_;                // the same: the time of its latest answer
  std::vector<std::optional<Time>> holding_;  // the same: since when it holds without interruption
  std::vector<Outage> outages_;               // the same
  std::vector<int64_t> observations_;         // the same
  std::vector<Duration> longest_waits_;       // the same
  std::vector<EmptyRanges> ranges_;           // the same, since Watch
  std::function<size_t()> occasions_;
  std::vector<Silence> silences_;
  std::vector<Failure> failures_;
  bool gave_up_ = false;
};

}  // namespace kp::chaos
