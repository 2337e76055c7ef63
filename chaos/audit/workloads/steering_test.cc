#include "chaos/audit/workloads/steering.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/audit/workloads/test_subjects.h"

namespace kp::chaos::audit {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::SizeIs;

// The probe of Sound() has the default period of 10 seconds, and each pod took 2 seconds to start.
Target WithPods(int count) {
  Target target = Sound().target;
  target.object = target.object.With({"spec", "replicas"}, count);
  const api::Value pod = Yaml(R"(
status:
  conditions: [{type: Ready, status: "True"}, {type: ContainersReady, lastTransitionTime: "2026-01-01T00:00:02Z"}]
  containerStatuses: [{state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}]
)");
  target.pods.clear();
  for (int i = 0; i < count; ++i) target.pods.push_back(pod.With({"metadata", "name"}, "pod-" + std::to_string(i)));
  return target;
}

Steering SteeringOf(Check check, int pods = 6, const AuditOptions& options = {}, const Sight& sight = {}) {
  const Target target = WithPods(pods);
  return {Aimed({check}, target, options), target, options, {.requests = 200}, sight};
}

Signs After(Duration time, int64_t failed = 0) {
  const Measurement traffic{.requests = time / 20ms, .failed = failed, .outage = failed * 20ms};
  return {.elapsed = time + 1s, .measured = time, .traffic = traffic, .recent = {.requests = 500, .failed = failed}};
}

TEST(Rounds, HitOnePodThenHalfAndThenAll) {
  EXPECT_THAT(Aimed({Check::kDnsOutage}, WithPods(6), {}).stages, ElementsAre(SizeIs(1), SizeIs(2), SizeIs(3)));
  EXPECT_THAT(Aimed({Check::kDnsOutage}, WithPods(2), {}).stages, ElementsAre(SizeIs(1), SizeIs(1)));
  EXPECT_THAT(Aimed({Check::kHungPod}, WithPods(6), {}).stages, ElementsAre(SizeIs(1)));
}

TEST(Steering, WidensOnlyAfterEachProbeHasRun) {
  Steering steering = SteeringOf(Check::kDependencyOutage);
  steering.Update(After(8s));
  EXPECT_EQ(steering.widenings(), 0);
  steering.Update(After(11s));
  steering.Update(After(12s));
  EXPECT_EQ(steering.widenings(), 1);
  steering.Update(After(16s));
  steering.Update(After(30s));
  EXPECT_EQ(steering.widenings(), 2);
  EXPECT_FALSE(steering.has_seen_enough());
}

TEST(Steering, EndsAFailoverOnceThePodIsReadyAndServes) {
  const auto has_reconnected = [](Duration time, int64_t failed, bool is_unready) {
    Steering steering = SteeringOf(Check::kDependencyFailover);
    Signs signs = After(time);
    signs.calm = {.requests = 300, .failed = failed};
    signs.is_unready = is_unready;
    steering.Update(signs);
    EXPECT_EQ(steering.has_seen_enough(), steering.has_reconnected());
    return steering.has_reconnected();
  };
  EXPECT_TRUE(has_reconnected(9s, 0, false));
  EXPECT_FALSE(has_reconnected(6s, 0, false));
  EXPECT_FALSE(has_reconnected(9s, 1, false));
  EXPECT_FALSE(has_reconnected(9s, 0, true));
}

TEST(Steering, LetsASlowPodOutlastItsProbesOnlyIfOneHasFailed) {
  for (const bool has_failed_probe : {false, true}) {
    Steering steering = SteeringOf(Check::kSlowPod);
    steering.Update(After(12s));
    EXPECT_FALSE(steering.has_seen_enough());
    Signs signs = After(20s);
    signs.has_failed_probe = has_failed_probe;
    steering.Update(signs);
    EXPECT_EQ(steering.has_seen_enough(), !has_failed_probe);
  }
}

TEST(Steering, NeverWidensAfterAnyHarm) {
  std::vector<Signs> harms(3, After(2s));
  harms[0] = After(2s, 1);
  harms[1].has_failed_probe = true;
  harms[2].became_unready = true;
  for (const Signs& harm : harms) {
    Steering steering = SteeringOf(Check::kDependencyOutage);
    steering.Update(harm);
    steering.Update(After(30s));
    EXPECT_EQ(steering.widenings(), 0);
    EXPECT_FALSE(steering.has_seen_enough());
  }
}

TEST(Steering, DoesNotWidenWhileRequestsHang) {
  Steering steering = SteeringOf(Check::kDependencyOutage);
  steering.Update({.elapsed = 30s, .measured = 1s});
  EXPECT_EQ(steering.widenings(), 0);
}

TEST(Steering, DoesNotWidenBeforeTheTrafficCouldHaveShownHarm) {
  for (Steering steering : {SteeringOf(Check::kDnsOutage, 6, {}, {.shows_harm = false}),
                            SteeringOf(Check::kDnsOutage, 6, {}, {.lag = 40s}), SteeringOf(Check::kDnsOutage, 200)}) {
    steering.Update(After(30s));
    EXPECT_EQ(steering.widenings(), 0);
  }
}

TEST(Steering, DoesNotTakeTheWorkOfOtherWorkersForThatOfTheHitOne) {
  for (const bool is_known_optional : {false, true}) {
    Steering steering = SteeringOf(Check::kStartWithoutDependency, 2, {},
                                   {.reaches_each_pod = false, .is_known_optional = is_known_optional});
    steering.Update(After(5s));
    EXPECT_EQ(steering.has_served(), is_known_optional);
  }
}

TEST(Steering, WidensWithinAnObjectiveAndRetreatsWhenItIsMissed) {
  Steering steering = SteeringOf(Check::kSlowDependency, 6, {.objective = {.success_rate = 90}});
  steering.Update(After(12s, 25));
  EXPECT_EQ(steering.widenings(), 0);  // three pods would lose too much
  steering.Update(After(16s, 25));
  EXPECT_EQ(steering.widenings(), 1);
  steering.Update(After(18s, 95));
  EXPECT_TRUE(steering.has_retreated());
  EXPECT_TRUE(steering.has_seen_enough());
}

TEST(Steering, AbortsByDefaultOnlyANearlyCompleteOutageOfSeveralReplicas) {
  const auto aborted = [](Steering steering, const Signs& signs) {
    steering.Update(signs);
    EXPECT_EQ(steering.has_seen_enough(), !steering.aborted().empty());
    return steering.aborted();
  };
  EXPECT_EQ(aborted(SteeringOf(Check::kDnsOutage), After(15s, 400)), "");
  EXPECT_THAT(aborted(SteeringOf(Check::kDnsOutage), After(15s, 460)), HasSubstr("460 of the last 500 requests"));
  EXPECT_THAT(aborted(SteeringOf(Check::kDnsOutage), {.elapsed = 20s}), HasSubstr("no results"));
  EXPECT_EQ(aborted(SteeringOf(Check::kDnsOutage, 1), After(15s, 500)), "");
  EXPECT_EQ(aborted(SteeringOf(Check::kDependencyLoss), After(15s, 500)), "");
  EXPECT_EQ(aborted(SteeringOf(Check::kDnsOutage, 6, {.abort_below = 0}), After(15s, 500)), "");
  EXPECT_EQ(aborted(SteeringOf(Check::kDnsOutage, 1, {.abort_below = 95}), After(3s, 25)), "");
  EXPECT_NE(aborted(SteeringOf(Check::kDependencyLoss, 1, {.abort_below = 95}), After(3s, 26)), "");
}

TEST(Steering, WaitsForAStartOnlyIfTheRequestsDidWithoutTheDependency) {
  for (const int64_t failed : {0, 50}) {
    Steering steering = SteeringOf(Check::kStartWithoutDependency);
    steering.Update(After(4s, failed));
    EXPECT_EQ(steering.widenings(), 1);
    Signs signs = After(20s, 60);
    signs.since_restart = 10s;
    steering.Update(signs);
    EXPECT_EQ(steering.has_served(), failed == 0);
    EXPECT_EQ(steering.has_seen_enough(), failed > 0);
  }
}

TEST(Steering, ResumesAHungPodOnceAProbeHasNoticedIt) {
  Steering steering = SteeringOf(Check::kHungPod);
  Signs signs = After(20s, 50);
  steering.Update(signs);
  EXPECT_FALSE(steering.has_seen_enough());
  signs.became_unready = true;
  steering.Update(signs);
  EXPECT_TRUE(steering.was_noticed() && steering.has_seen_enough());
}

}  // namespace
}  // namespace kp::chaos::audit
