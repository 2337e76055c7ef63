#include "chaos/audit/workloads/observation.h"

#include <algorithm>

#include "reference/api/views/pod.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

// The clocks of the traffic and of the watch differ, and the kubelet reports late.
constexpr Duration kTimingSlack = 1500ms;
constexpr Duration kWarmUp = 5s;

// Returns the later state of a pod, or null if it is gone.
Value Later(const Observation& observed, const Value& pod) {
  for (const Value& after : observed.pods_after) {
    if (after["metadata"]["uid"] == pod["metadata"]["uid"]) return after;
  }
  return {};
}

}  // namespace

bool Observation::LostPod() const {
  return std::ranges::any_of(pods_before, [&](const Value& pod) { return Later(*this, pod).is_null(); });
}

int64_t Observation::Restarts() const {
  int64_t restarts = 0;
  for (const Value& pod : pods_before) {
    if (!spared.contains(pod["metadata"]["uid"].str()))
      restarts += std::max<int64_t>(RestartsOf(Later(*this, pod)) - RestartsOf(pod), 0);
  }
  return std::max(restarts, std::ranges::count_if(events, AnnouncesRestart));
}

bool Observation::BecameUnready() const {
  return std::ranges::any_of(pods_before, [&](const Value& pod) {
    const Value later = Later(*this, pod);
    return !later.is_null() && !spared.contains(pod["metadata"]["uid"].str()) && api::PodView(pod).IsReady() &&
           api::PodView(later).Condition("Ready")["lastTransitionTime"] !=
               api::PodView(pod).Condition("Ready")["lastTransitionTime"];
  });
}

bool Observation::RanOutOfMemory() const {
  return std::ranges::any_of(pods_after, [&](const Value& pod) {
    const auto is_same = [&](const Value& old) { return old["metadata"]["uid"] == pod["metadata"]["uid"]; };
    const auto before = std::ranges::find_if(pods_before, is_same);
    const Value earlier = before == pods_before.end() ? Value() : (*before)["status"]["containerStatuses"];
    return std::ranges::any_of(pod["status"]["containerStatuses"].items(), [&](const Value& status) {
      const auto is_unchanged = [&](const Value& old) {
        return old["name"] == status["name"] && old["restartCount"] == status["restartCount"];
      };
      return status["lastState"]["terminated"]["reason"].AsString() == "OOMKilled" &&
             std::ranges::none_of(earlier.items(), is_unchanged);
    });
  });
}

bool Observation::IsLasting() const {
  return std::ranges::count(run.findings, "no-recovery", &reports::Finding::rule) > 0 ||
         (run.recovery && traffic.code() == Code::kDeadlineExceeded);
}

bool Observation::IsHurt() const {
  return measured.failed > 0 || IsLasting() || !run.findings.empty() || Restarts() > 0 || BecameUnready() ||
         RanOutOfMemory() || exceeded_storage;
}

FailureTiming TimingOf(const std::vector<Time>& failures, const std::vector<PodLife>& lives, Duration prestop,
                       Duration slowest) {
  FailureTiming timing;
  for (const Time sent : failures) {
    const auto is_between = [&](Time from, Time to) {
      return sent >= from - kTimingSlack && sent <= to + kTimingSlack;
    };
    // A hook that fails or stops the server ends the pod sooner than its sleep would.
    const auto is_stopping = [&](const PodLife& life) {
      const Time end = life.ended.value_or(sent);
      return life.deleted &&
             is_between(std::max(*life.deleted, std::min(*life.deleted + prestop, end - 2s)) - slowest, end);
    };
    const auto has_started = [&](const PodLife& life) {
      return life.became_ready && is_between(*life.became_ready, *life.became_ready + kWarmUp);
    };
    const bool is_of_stop = std::ranges::any_of(lives, is_stopping);
    const bool is_of_start = std::ranges::any_of(lives, has_started);
    timing.while_stopping += is_of_stop ? 1 : 0;
    timing.after_start += is_of_start ? 1 : 0;
    timing.otherwise += is_of_stop || is_of_start ? 0 : 1;
  }
  return timing;
}

}  // namespace kp::chaos::audit
