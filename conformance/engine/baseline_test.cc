#include "conformance/engine/baseline.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/engine/failure_cause.h"
#include "conformance/engine/retries.h"
#include "reports/changes.h"
#include "reports/conformance_claim.h"
#include "reports/reason.h"
#include "reports/render.h"
#include "reports/verdict.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::RunRecord;
using reports::TestResult;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

constexpr char kSteady[] = "api/object/create-answers-201";
constexpr char kSubject[] = "apps/replicaset/adopts-matching-orphan";

TestResult Ended(Outcome outcome, std::string message = "", std::string id = kSubject) {
  return {.id = std::move(id), .backend = "remote", .outcome = outcome, .message = std::move(message)};
}

TestResult Because(TestResult result, reports::Reason reason, std::string lacking = "") {
  result.reason = reason;
  result.lacking = std::move(lacking);
  return result;
}

TestResult AsStoredEarlier(TestResult result) {
  reports::RecoverReason(result);
  return result;
}

// A run in which one further behaviour passes.
RunRecord RunWith(std::vector<TestResult> results) {
  RunRecord run{.tool = "kubeproof 0.4.0", .backends = {"remote"}, .server = "v1.34.3 at a:6443, as user jane"};
  run.results = std::move(results);
  run.results.push_back(Ended(Outcome::kPass, "", kSteady));
  for (const TestResult& result : run.results) run.behaviours.push_back({.id = result.id});
  return run;
}

// The earlier run goes through its file, as in a job.
RunRecord Compared(const RunRecord& earlier, RunRecord run) {
  const Result<RunBaseline> baseline = RunBaseline::Of(*reports::ParseJson(reports::RenderJson(earlier)), run);
  CHECK(baseline.ok()) << baseline.status().message();
  baseline->Mark(run);
  run.claim = reports::ConformanceClaim(run);
  baseline->AddToClaim(run);
  return run;
}

std::string LineAfter(const TestResult& earlier, const TestResult& now) {
  return reports::VerdictOf(Compared(RunWith({earlier}), RunWith({now}))).Line();
}

TEST(RunBaseline, JudgesEachChangeOfATest) {
  const TestResult passes = Ended(Outcome::kPass);
  const TestResult fails = Ended(Outcome::kFail, "expected 403, got 401 in kubeproof-7x2kfq-kp-a\nlog: a");
  const auto left_out = [](const char* why) { return Ended(Outcome::kNotApplicable, why); };
  const struct {
    TestResult earlier;
    TestResult now;
    const char* word;
    const char* words;
  } cases[] = {
      {passes, fails, "FAIL", "expected 403"},
      {fails, Ended(Outcome::kFail, "expected 403, got 401 in kubeproof-b4n5lt-kp-c\nlog: b"), "PASS",
       "1 failed in the baseline too"},
      {fails, Ended(Outcome::kFail, "expected 403, got 500 in kubeproof-7x2kfq-kp-a"), "FAIL", "got 500"},
      {fails, passes, "PASS", "1 repaired since the baseline"},
      {passes, left_out("needs nodes"), "FAIL", "no longer runs: needs nodes"},
      {fails, left_out("needs nodes"), "FAIL", "no longer runs"},
      {left_out("needs nodes"), left_out("needs nodes"), "PASS", "1 did not apply"},
      {left_out("needs nodes"), fails, "FAIL", "expected 403"},
      {Ended(Outcome::kInconclusive, fails.message), fails, "FAIL", "expected 403"},
      {passes, Ended(Outcome::kInconclusive, "overloaded"), "NO VERDICT", "no longer has a verdict"},
      {passes, AsStoredEarlier(left_out("removed after Kubernetes 1.33")), "PASS", "1 of the baseline retired"},
      {passes, AsStoredEarlier(left_out("does not run on remote")), "PASS", "1 of the baseline retired"},
      {passes, Because(left_out(""), reports::Reason::kCapability, "fast-time"), "PASS",
       "1 of the baseline not selected"},
      {Ended(Outcome::kPass, "", "gone/from/the-catalogue"), passes, "PASS", "1 of the baseline retired"},
      {AsStoredEarlier(Ended(Outcome::kExpectedFailure, "known until 2020-01-01: a\n" + fails.message)), fails, "PASS",
       "baseline too"},
      {fails, Because(fails, reports::Reason::kExpired), "FAIL", "expected 403"},
  };
  for (const auto& c : cases) {
    EXPECT_THAT(LineAfter(c.earlier, c.now), testing::AllOf(StartsWith(c.word), HasSubstr(c.words)))
        << c.earlier.message << " -> " << c.now.message;
  }
}

TEST(RunBaseline, PassesOnWhatItToleratedAndWhatHadStoppedRunning) {
  const RunRecord failing = RunWith({Ended(Outcome::kFail, "no owner")});
  const RunRecord tolerant = Compared(failing, failing);
  EXPECT_EQ(Compared(tolerant, failing).results, tolerant.results);
  EXPECT_TRUE(reports::VerdictOf(Compared(tolerant, RunWith({Ended(Outcome::kFail, "no pod")}))).failed());
  const RunRecord without = RunWith({Ended(Outcome::kNotApplicable, "needs nodes")});
  EXPECT_TRUE(reports::VerdictOf(Compared(Compared(failing, without), without)).failed());
}

TEST(RunBaseline, NoticesThatAllTestsOfABehaviourAreLeftOut) {
  TestResult variant = Ended(Outcome::kPass);
  variant.test = "late";
  EXPECT_THAT(LineAfter(variant, Ended(Outcome::kNotApplicable, "needs nodes")), HasSubstr("no longer runs"));
}

TEST(RunBaseline, NamesAFailureBesideALostTest) {
  const RunRecord run =
      Compared(RunWith({Ended(Outcome::kPass)}),
               RunWith({Ended(Outcome::kNotApplicable, "needs nodes"), Ended(Outcome::kFail, "new", "a/b/c")}));
  EXPECT_THAT(reports::VerdictOf(run).reasons(), ElementsAre("a/b/c failed: new", HasSubstr("no longer runs")));
  EXPECT_THAT(reports::RenderJunit(run), HasSubstr("failures=\"2\""));
}

TEST(RunBaseline, ToleratesNothingDuringAnOutage) {
  const TestResult fails = Ended(Outcome::kFail, "within 30s expected: a pod");
  const RunRecord run =
      Compared(RunWith({fails}), RunWith({fails, Ended(Outcome::kFail, "down", "cluster/health/dns")}));
  EXPECT_EQ(reports::CountOutcomes(run)[Outcome::kFail], 2);
}

TEST(RunBaseline, OfAnotherServerAndReleaseToleratesOnlyTheSameFailure) {
  RunRecord earlier = RunWith({Ended(Outcome::kFail, "no owner")});
  earlier.tool = "kubeproof 0.1.0";
  earlier.server = "v1.33.1 at b:6443";
  const auto verdict = [&](const char* message) {
    return reports::VerdictOf(Compared(earlier, RunWith({Ended(Outcome::kFail, message)}))).Line();
  };
  EXPECT_THAT(verdict("no owner"), testing::AllOf(StartsWith("PASS"), HasSubstr("another server, b:6443")));
  EXPECT_THAT(verdict("another bug"), StartsWith("FAIL"));
}

TEST(RunBaseline, DoesNotTolerateAnotherRowOfATable) {
  const std::string table = "must be refused:\n  a name that is too long: accepted";
  const auto verdict = [&](const std::string& message) {
    const RunRecord earlier = RunWith({Ended(Outcome::kFail, table)});
    return reports::VerdictOf(Compared(earlier, RunWith({Ended(Outcome::kFail, message)}))).Line();
  };
  EXPECT_THAT(verdict(table + "\npods:\n  Pod p: Pending"), StartsWith("PASS"));
  EXPECT_THAT(verdict(table + "\n  a negative count: accepted"), StartsWith("FAIL"));
}

TEST(RunBaseline, IsRefusedIfAComparisonWouldMeanNothing) {
  const RunRecord run = RunWith({Ended(Outcome::kPass), Ended(Outcome::kPass, "", "a/b/c")});
  const auto refusal = [&](const auto& change) {
    RunRecord earlier = run;
    change(earlier);
    return RunBaseline::Of(earlier, run).status().message();
  };
  EXPECT_THAT(refusal([](RunRecord& r) { r.aborted = "interrupted"; }), HasSubstr("ended early"));
  EXPECT_THAT(refusal([](RunRecord& r) { r.results.clear(); }), HasSubstr("no test passed"));
  EXPECT_THAT(refusal([](RunRecord& r) { r.backends = {"sim"}; }), HasSubstr("on sim, not on remote"));
  EXPECT_THAT(refusal([](RunRecord& r) { r.mutant = "m"; }), HasSubstr("mutant"));
  EXPECT_THAT(refusal([](RunRecord& r) { r.command = "kubeproof history record"; }), HasSubstr("not of conform"));
  EXPECT_THAT(refusal([](RunRecord& r) { r.results.resize(1); }), HasSubstr("only 1 of the 3 selected"));
  EXPECT_THAT(refusal([](RunRecord& r) { r.results.push_back(Ended(Outcome::kFail, "down", "cluster/health/dns")); }),
              HasSubstr("was broken"));
}

TEST(CauseOf, HasTheStepAndNothingThatIsGenerated) {
  EXPECT_EQ(WithoutVolatileWords("within 1m30s expected: pod web-0 at 10.0.0.7:80 and zkqwp answer 200, not 404."),
            "within expected pod at and answer 200 not 404");
  TestResult early = Ended(Outcome::kFail);
  TestResult late = early;
  early.steps = {{.text = "create the pod"}};
  late.steps = {{.text = "create the pod"}, {.text = "get a: 503; retrying", .detail = "retried"}};
  EXPECT_EQ(CauseOf(early, "not ready"), CauseOf(late, "not ready"));
  late.steps.push_back({.text = "restart the pod"});
  EXPECT_NE(CauseOf(early, "not ready"), CauseOf(late, "not ready"));
}

TEST(MergeAttempt, CountsAFailureOnAReleaseThatCannotBeJudged) {
  auto result = Because(Ended(Outcome::kInconclusive, "no owner"), reports::Reason::kUnjudgedRelease);
  MergeAttempt(result, Ended(Outcome::kPass));
  EXPECT_TRUE(reports::IsFlaky(result));
}

TEST(MergeAttempt, KeepsAFailureUntilAnAttemptPasses) {
  TestResult result = Ended(Outcome::kFail, "first");
  for (const Outcome outcome : {Outcome::kInconclusive, Outcome::kNotApplicable, Outcome::kFail}) {
    MergeAttempt(result, Ended(outcome, "later"));
    EXPECT_EQ(std::pair(result.outcome, result.message), std::pair(Outcome::kFail, std::string("first")));
  }
  MergeAttempt(result, Ended(Outcome::kPass));
  EXPECT_TRUE(reports::IsFlaky(result));
  EXPECT_EQ(result.message, "flaky; the first failure was: first");
  EXPECT_THAT(result.failed_attempts, ElementsAre("first", "later"));
}

TEST(MergeAttempt, CallsNoTestFlakyThatNeverFailed) {
  TestResult result = Ended(Outcome::kInconclusive, "overloaded");
  MergeAttempt(result, Ended(Outcome::kPass));
  EXPECT_EQ(result.outcome, Outcome::kPass);
  EXPECT_FALSE(reports::IsFlaky(result));
}

TEST(AddFlakiness, AllowsOneTestInAHundred) {
  const auto line = [](size_t flaky, size_t ran) {
    RunRecord run = RunWith(std::vector(ran - 1, Ended(Outcome::kPass)));
    for (size_t i = 0; i < flaky; ++i) run.results[i].failed_attempts = {"once"};
    run.claim = reports::ConformanceClaim(run);
    AddFlakiness(run);
    return reports::VerdictOf(run).Line();
  };
  EXPECT_THAT(line(1, 4), testing::AllOf(StartsWith("PASS"), HasSubstr("1 test is flaky")));
  EXPECT_THAT(line(2, 4), StartsWith("FAIL: 2 of 4 tests are flaky"));
  EXPECT_THAT(line(10, 1000), StartsWith("PASS"));
  EXPECT_THAT(line(11, 1000), StartsWith("FAIL"));
}

}  // namespace
}  // namespace kp::conformance
