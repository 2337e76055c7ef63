#include "chaos/hunt/search/campaign.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "chaos/hunt/search/search_claim.h"
#include "fixtures/backends/processes/process_child.h"
#include "reports/run_findings.h"
#include "reports/verdict.h"

namespace kp::search {
namespace {

const Terms kTerms{
    "operator", "the operator converges", {"fault was tried", "faults were tried"}, {"fault fired", "faults fired"}};

const reports::Finding kLost{.rule = "lost", .message = "it is lost", .evidence = {"line"}};

std::string VerdictAfter(const std::vector<Trial>& trials, std::optional<Duration> time = Duration(0)) {
  Campaign campaign({.time = time});
  campaign.Plan({"a", "b", "c"});
  for (const Trial& trial : trials) EXPECT_TRUE(campaign.Record(trial).ok());
  reports::RunRecord run;
  AddToRun(campaign, kTerms, run);
  return reports::VerdictOf(run).Line();
}

TEST(SearchClaim, HasNoVerdictWithoutATrial) {
  EXPECT_EQ(VerdictAfter({}), "NO VERDICT: 0 of 3 faults were tried, because the time was up; 3 trials are left");
}

TEST(SearchClaim, HasNoVerdictWithoutAnEffectiveTrial) {
  EXPECT_EQ(VerdictAfter({{"a", End::kNoEffect}, {"b", End::kUndecided}, {"c", End::kRejected}}),
            "NO VERDICT: 0 faults fired; 1 trial had no effect (a); 1 trial had no clear result (b)");
}

TEST(SearchClaim, APassSaysHowMuchIsLeft) {
  EXPECT_EQ(VerdictAfter({{"a", End::kPassed, "", 20s}}),
            "PASS: 1 of 3 faults were tried; 1 fault fired; 2 trials are left");
}

TEST(SearchClaim, ATrialThatCouldNotRunIsNeitherAFindingNorAPass) {
  EXPECT_EQ(VerdictAfter({{"a", End::kPassed}, {"b", End::kPassed}, {"c", End::kNotRun, "no leader"}}, std::nullopt),
            "NO VERDICT: c could not run: no leader");
}

TEST(SearchClaim, AFindingOutranksAnInterruption) {
  Campaign campaign({});
  campaign.Count({.tried = 2, .effective = 2});
  EXPECT_EQ(reports::Decide(ClaimOf(campaign, kTerms, true)).Line(), "NO VERDICT: the search was interrupted");
  ASSERT_TRUE(campaign.Report({"a", {kLost}}).ok());
  reports::RunRecord run;
  AddToRun(campaign, kTerms, run);
  run.claim = ClaimOf(campaign, kTerms, true);
  EXPECT_EQ(reports::VerdictOf(run).Line(), "FAIL: it is lost; the search was interrupted");
}

TEST(SearchClaim, TheSuggestedEntryAcceptsAFindingAndItsRepetitions) {
  Campaign campaign({});
  campaign.Plan({"a", "b"});
  Trial second{"b", End::kFailed};
  second.Repeats("a", {kLost});
  ASSERT_TRUE(campaign.Report({"a", {kLost}, "kubeproof hunt"}).ok());
  ASSERT_TRUE(campaign.Record({"a", End::kFailed}).ok() && campaign.Record(second).ok());
  reports::RunRecord run;
  AddToRun(campaign, kTerms, run);
  ASSERT_EQ(reports::GroupByCause(run.findings).size(), 1U);
  EXPECT_TRUE(reports::VerdictOf(run).failed());

  reports::Acceptance acceptance = *reports::Acceptance::Parse(run.findings[0].patch, {});
  reports::Tolerate(run, acceptance, {});

  EXPECT_TRUE(reports::VerdictOf(run).passed());
}

TEST(Campaign, ResumesWithItsFindingsAndRepeatsOnlyWhatCouldNotRun) {
  const std::string path = *fixtures::MakeTemporaryFolder("kubeproof-search-");
  EXPECT_EQ(LoadLedger(path, "hunt").status().code(), Code::kNotFound);
  const Counterexample finding{"a", {kLost}, "kubeproof hunt"};
  Campaign first({.directory = *RunDirectory::Open(path), .settings = "hunt"});
  EXPECT_TRUE(first.Report(finding).ok());
  const Trial failed{"a", End::kFailed, "", 2s, {kLost}};
  EXPECT_TRUE(first.Record(failed).ok());
  EXPECT_TRUE(first.Record({"b", End::kNotRun, "no leader"}).ok());

  const Campaign second({.settings = "hunt"}, *LoadLedger(path, "hunt"));
  EXPECT_EQ(second.ledger(), (Ledger{"hunt", {failed}, {finding}}));
  EXPECT_EQ(second.EndOf("b"), std::nullopt);
  EXPECT_EQ(LoadLedger(path, "other").status().code(), Code::kInvalidArgument);
  fixtures::RemoveTemporaryFolder(path);
}

TEST(Ledger, ReadsTheSentencesOfAnEarlierRelease) {
  const Result<Ledger> ledger = ParseLedger(R"({"findings":[{"details":["line"],"id":"lost","replay":"kubeproof hunt",)"
                                            R"("summary":"it is lost"}],"options":"hunt","trials":[],"version":1})");
  EXPECT_EQ(*ledger, (Ledger{"hunt", {}, {{"lost", {kLost}, "kubeproof hunt"}}}));
}

TEST(Ledger, RefusesDamagedFiles) {
  for (const char* json :
       {"", "{}", R"({"version": 1})", R"({"version": 1, "findings": [], "trials": [{"end": "x"}]})"}) {
    EXPECT_EQ(ParseLedger(json).status().code(), Code::kInvalidArgument) << json;
  }
}

TEST(RunDirectory, KeepsEarlierFindings) {
  const std::string path = *fixtures::MakeTemporaryFolder("kubeproof-search-");
  const RunDirectory first = *RunDirectory::Open(path);
  EXPECT_TRUE(first.SaveAll("refused-put-jobs", {{"report.md", ""}}).ok());
  EXPECT_EQ(RunDirectory::Open(path)->UnusedPath("refused/PUT jobs!"), path + "/refused-put-jobs-2");
  fixtures::RemoveTemporaryFolder(path);
}

TEST(ReplayCommand, DropsTheFlagsOfTheSearchButNotThoseOfItsSubject) {
  EXPECT_EQ(ReplayCommand({"hunt operator",
                           {"--plan", "crash@1.1"},
                           {"--out", "x", "--resume", "--seed=2", "--crds", "a b", "--", "op", "--out"},
                           {"--seed"}}),
            "kubeproof hunt operator --plan crash@1.1 --crds 'a b' -- op --out");
}

}  // namespace
}  // namespace kp::search
