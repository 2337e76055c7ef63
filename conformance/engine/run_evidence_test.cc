#include "conformance/engine/run_evidence.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/verdict.h"

namespace kp::conformance {
namespace {

// The verdict of a run of tests of NetworkPolicies, some of which pass while the others fail with an excuse.
std::string LineWithExcuses(const ClusterShape& shape, size_t passed, size_t excused) {
  reports::RunRecord run{.backends = {"remote"}};
  for (const auto& [id, entry] : BuiltinCatalogue().entries) {
    if (Needed(entry, "network-policies") == 0 || run.results.size() == passed + excused) continue;
    const bool passes = run.results.size() < passed;
    run.results.push_back({.id = id,
                           .backend = "remote",
                           .outcome = passes ? reports::Outcome::kPass : reports::Outcome::kNotApplicable,
                           .failure = passes ? "" : "it connected"});
  }
  run.claim = RunEvidence(shape).ClaimOf(run);
  return reports::VerdictOf(run).Line();
}

TEST(RunEvidence, NeedsAsManyVerdictsInAnAreaAsTestsThatWereSetAside) {
  ClusterShape shape;
  EXPECT_EQ(LineWithExcuses(shape, 4, 4),
            "PASS: 4 behaviours passed; 4 failed in a way that the cluster's configuration explains");
  EXPECT_THAT(LineWithExcuses(shape, 1, 3), testing::StartsWith("NO VERDICT: in the area "));
  shape.allow_no_pods = true;
  EXPECT_THAT(LineWithExcuses(shape, 1, 3), testing::StartsWith("NO VERDICT: in the area "));
}

TEST(RunEvidence, DoesNotLetExcusesHideThatARequiredAddOnIsMissing) {
  ClusterShape shape;
  shape.required_add_ons = {"network-policies"};
  EXPECT_THAT(LineWithExcuses(shape, 2, 2), testing::StartsWith("PASS"));
  EXPECT_THAT(LineWithExcuses(shape, 1, 2), testing::HasSubstr("in the required add-on network-policies"));
}

TEST(RunEvidence, HasNoVerdictWhileOneTestOfHundredsIsInconclusive) {
  reports::RunRecord run{.backends = {"remote"}};
  for (const auto& [id, entry] : BuiltinCatalogue().entries) {
    run.results.push_back({.id = id, .backend = "remote", .outcome = reports::Outcome::kPass});
  }
  run.results[0].outcome = reports::Outcome::kInconclusive;
  const ClusterShape shape;
  run.claim = RunEvidence(shape).ClaimOf(run);
  EXPECT_THAT(reports::VerdictOf(run).Line(),
              testing::StartsWith("NO VERDICT: " + run.results[0].id + " has no verdict"));
}

}  // namespace
}  // namespace kp::conformance
