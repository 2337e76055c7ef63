#include "chaos/hunt/operators/oracles/recovery.h"

#include <gtest/gtest.h>

#include "chaos/hunt/operators/oracles/purpose.h"

namespace kp::chaos::operators {
namespace {

using Rules = std::vector<std::string>;

Rules RulesIn(const Findings& findings) {
  Rules rules;
  for (const Finding& each : findings) rules.push_back(each.rule);
  return rules;
}

Observation WithObject(const std::string& key, const Fields& fields = {}) { return {.state = {{key, {fields}}}}; }

TEST(Recovery, ADeletedObjectMayComeBackUnderAnotherName) {
  const Observation usual = WithObject("services a/web-1");
  EXPECT_EQ(RulesIn(AfterDeletion("services a/web-1", usual, WithObject("services a/web-2"))), Rules{});
  EXPECT_EQ(RulesIn(AfterDeletion("services a/web-1", usual, {})), Rules{rule::kNotRecreated});
}

TEST(Recovery, OnlyADeletedSecretMayBeReportedInstead) {
  const Observation warned{.warnings = {"Missing: it is gone"}};
  EXPECT_EQ(RulesIn(AfterDeletion("secrets a/b", WithObject("secrets a/b"), warned)), Rules{});
  EXPECT_EQ(RulesIn(AfterDeletion("services a/b", WithObject("services a/b"), warned)), Rules{rule::kNotRecreated});
}

TEST(Recovery, ALostPodIsReplacedOrReported) {
  const Observation usual{.running = {{"pods a/db", "db:1"}}};
  EXPECT_EQ(RulesIn(AfterLossOfPod(usual, {})), Rules{rule::kDoesNotRecover});
  EXPECT_EQ(RulesIn(AfterLossOfPod(usual, {.running = {{"pods a/db-2", "db:1"}}})), Rules{});
  EXPECT_EQ(RulesIn(AfterLossOfPod(usual, {.unmet = "dbs a/db has the phase Failed", .has_failed = true})), Rules{});
}

TEST(Recovery, AStuckStatusCountsUnlessAPodGaveADefaultAnswer) {
  Observation stuck{.unmet = "dbs a/db has the phase Pending"};
  EXPECT_EQ(reports::Sentence(AfterLossOfPod({}, stuck).at(0)),
            "dbs a/db: it does not become ready again, and has the phase Pending");
  stuck.unscripted = {"a connection to port 6379"};
  EXPECT_EQ(RulesIn(AfterLossOfPod({}, stuck)), Rules{});
}

TEST(Recovery, SuccessAfterAFailedJobNeedsAnotherAttempt) {
  const Observation finished{.is_finished = true};
  EXPECT_EQ(RulesIn(AfterFailedJob(finished, finished)), Rules{rule::kFailureIgnored});
  EXPECT_EQ(RulesIn(AfterFailedJob(finished, {.deleted = {{"jobs a/work", 1}}, .is_finished = true})), Rules{});
}

TEST(Recovery, OneCreationDuringADeletionMayComeFromACache) {
  EXPECT_EQ(RulesIn(RecreationsIn({.creations = {{"services a/b", 1}}})), Rules{});
  EXPECT_EQ(RulesIn(RecreationsIn({.creations = {{"services a/b", 3}}})), Rules{rule::kFightsDeletion});
}

TEST(Recovery, CountsEachPodWithAGeneratedNameOfAnotherRun) {
  const Observation two{.running = {{"pods a/web-*", "web:1"}, {"pods a/web-*", "web:1"}}};
  const Observation usual = DecodedRecord(Encoded({.run = {.steps = {{.end = two}}}})).run.steps.at(0).end;
  EXPECT_EQ(RulesIn(AfterLossOfPod(usual, {.running = {{"pods a/web-*", "web:1"}}})), Rules{rule::kDoesNotRecover});
}

TEST(Recovery, ReadyMayMeanOnlyThatTheSpecificationIsApplied) {
  const auto with = [](const char* reason) {
    Observation seen = WithObject(
        "dbs a/db", {{"status.conditions[Ready].status", R"("True")"}, {"status.conditions[Ready].reason", reason}});
    seen.given = {"dbs a/db"};
    return RulesIn(WithStuckPods({.running = {{"pods a/db", "db:1"}}}, seen));
  };
  EXPECT_EQ(with("AllPodsReady"), Rules{rule::kFalselyReady});
  EXPECT_EQ(with("ReconcileSuccess"), Rules{});
}

TEST(Recovery, ANeighbourSharesTheObjectsThatTheSampleNames) {
  const Observation usual = WithObject("services a/front");
  const auto sample = [](const char* service) { return api::Obj({{"spec", api::Obj({{"service", service}})}}); };
  EXPECT_EQ(RulesIn(AfterNeighbour(usual, {}, {}, sample("other"))), Rules{rule::kMissing});
  EXPECT_EQ(RulesIn(AfterNeighbour(usual, {}, {}, sample("front"))), Rules{});
}

TEST(Recovery, ANeighbourMayUseUpThePodsOfAPool) {
  Observation usual{.given = {"claims a/first"}, .running = {{"pods a/pool-*", "web:1"}}};
  const Observation seen{.replaced = {{"pods a/pool-*", 1}}};
  EXPECT_EQ(RulesIn(AfterNeighbour(usual, seen, {}, {})), Rules{rule::kNeedlesslyReplaced});
  usual.given.insert("pools a/pool");
  EXPECT_EQ(RulesIn(AfterNeighbour(usual, seen, {}, {})), Rules{});
}

TEST(Purpose, OfAnExpansionIsALargerClaim) {
  const auto with = [](const char* size) {
    return WithObject("persistentvolumeclaims a/data-0", {{"spec.resources.requests.storage", size}});
  };
  EXPECT_EQ(RulesIn(MissedPurpose(with("1Gi"), with("1Gi"), with("2Gi"), {})), Rules{rule::kValueIgnored});
  EXPECT_EQ(RulesIn(MissedPurpose(with("1Gi"), with("2Gi"), with("2Gi"), {})), Rules{});
}

TEST(Purpose, OfScalingIsNotTheInitialListOfMembers) {
  const auto with = [](const char* replicas, const char* members) {
    return WithObject("statefulsets a/db", {{"spec.replicas", replicas}, {"initial", members}});
  };
  EXPECT_EQ(RulesIn(MissedPurpose(with("1", "a"), with("2", "a"), with("2", "a,b"), {})), Rules{});
  EXPECT_EQ(RulesIn(MissedPurpose(with("1", "a"), with("1", "a,b"), with("2", "a,b"), {})), Rules{rule::kValueIgnored});
}

}  // namespace
}  // namespace kp::chaos::operators
