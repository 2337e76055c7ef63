#include "chaos/faults/timed_fault.h"

#include <gtest/gtest.h>

#include "chaos/faults/injector.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::chaos {
namespace {

class TimedFaultTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady()); }

  TimedFault Make(const char* spec, FaultTiming timing) {
    const auto context = std::make_shared<ProcessFaultContext>(cluster_, 1);
    return {cluster_.env(), std::make_unique<ProcessFault>(context, ParseFaults(spec)->front()), timing};
  }
  void Wait(Duration time) {
    cluster_.Pump([] { return false; }, time);
  }
  bool Runs(const char* process) { return cluster_.faults()->Running(process); }

  fixtures::SimCluster cluster_{{.members = 3, .store_only = true}};
};

TEST_F(TimedFaultTest, AFaultBeginsAfterItsDelayAndEndsOnTime) {
  TimedFault fault = Make("kill:store-1", {FaultTiming::End::kOnTime, 2s});
  fault.Start(1s);
  Wait(900ms);
  EXPECT_TRUE(Runs("store-1"));
  Wait(1s);
  EXPECT_FALSE(Runs("store-1"));
  Wait(2s);
  EXPECT_TRUE(Runs("store-1"));
  EXPECT_EQ(fault.span()->what, "kill store-1");
  EXPECT_EQ(fault.span()->to - fault.span()->from, 2s);
  EXPECT_EQ(fault.Judge().objection, "");
}

TEST_F(TimedFaultTest, AHeldFaultThatReachesItsLimitEndsAndIsNoEvidence) {
  TimedFault fault = Make("pause:store-1", {FaultTiming::End::kWithinLimit, 1s});
  fault.StartNow();
  Wait(2s);
  EXPECT_TRUE(Runs("store-1"));
  fault.Release();
  EXPECT_EQ(fault.Judge().objection, "did not go as planned: it reached its time limit while it was held");
}

TEST_F(TimedFaultTest, AFaultThatIsStoppedBeforeItIsDueNeverBegins) {
  TimedFault fault = Make("kill:store-1", {FaultTiming::End::kOnTime, 1min});
  fault.Start(1s);
  fault.Stop();
  Wait(2s);
  EXPECT_TRUE(Runs("store-1"));
  EXPECT_EQ(fault.Judge().objection, "was not injected: the run ended before it was due");
}

TEST_F(TimedFaultTest, AFaultThatIsStoppedWhileItBeginsIsUndone) {
  TimedFault fault = Make("kill:store-1", {FaultTiming::End::kWhenStopped});
  fault.StartNow();
  ASSERT_EQ(fault.stage(), TimedFault::Stage::kBeginning);
  fault.Stop();
  Wait(1s);
  EXPECT_TRUE(fault.over());
  EXPECT_TRUE(Runs("store-1"));
}

TEST_F(TimedFaultTest, AFullDiskThatNobodyWritesToHasNoEffect) {
  Wait(5s);
  TimedFault fault = Make("full-disk:store-1", {FaultTiming::End::kOnTime, 10ms});
  fault.StartNow();
  Wait(1s);
  EXPECT_EQ(fault.Judge().objection, "had no effect: it did not hit any request or operation");
}

TEST_F(TimedFaultTest, AnInjectorCountsAndUndoesOverlappingFaultsOfOneKind) {
  Injector injector(cluster_, 1);
  for (const char* process : {"store-0", "store-1"})
    injector.Inject(
        "kill", {.processes = {process}}, 1min, [](const auto&) {}, nullptr);
  Wait(1s);
  EXPECT_FALSE(Runs("store-0") || Runs("store-1"));
  injector.HealAll();
  Wait(1s);
  EXPECT_TRUE(Runs("store-0") && Runs("store-1"));
  EXPECT_EQ(injector.tallies().at("kill").bit, 2);
}

TEST(JudgeFault, TheProbesOfTheKubeletCountOnlyIfTheTestCanNoticeThem) {
  const auto counts = [](bool has_reacted, const FaultWitnesses& witnesses) {
    return JudgeFault({.felt = has_reacted, .hit_only_probes = true}, "", witnesses).objection.empty();
  };
  EXPECT_FALSE(counts(false, {}));
  EXPECT_TRUE(counts(true, {}));
  EXPECT_FALSE(counts(true, {.ignores_readiness = true}));
  EXPECT_TRUE(counts(false, {.checks_readiness = true}));
  EXPECT_TRUE(counts(false, {.may_look_like_probes = true, .ignores_readiness = true}));
}

TEST(JudgeFault, AnIdleTargetCountsOnlyForATestThatHasChosenIt) {
  const FaultEffect effect{.felt = true, .found_targets_idle = true};
  EXPECT_TRUE(JudgeFault(effect, "", {}).may_have_had_effect());
  EXPECT_FALSE(JudgeFault(effect, "", {.needs_busy_targets = true}).may_have_had_effect());
}

TEST(JudgeFault, AnEffectThatIsNotMeasuredCountsWithALimit) {
  const FaultVerdict verdict = JudgeFault({}, "", {});
  EXPECT_EQ(verdict.objection, "");
  EXPECT_EQ(verdict.limits, std::vector<std::string>{"was injected, but this backend does not measure its effect"});
}

}  // namespace
}  // namespace kp::chaos
