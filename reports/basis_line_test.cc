#include "reports/basis_line.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/render.h"

namespace kp::reports {
namespace {

RunRecord FailedRunOfBasis(const std::string& basis) {
  RunRecord run;
  run.behaviours = {{.id = "a/b/c", .basis = basis}};
  run.results = {{.id = "a/b/c", .backend = "remote", .outcome = Outcome::kFail, .message = "wrong"}};
  return run;
}

TEST(BasisLine, SaysWhenNoDocumentationIsCited) {
  EXPECT_EQ(BasisLine(FailedRunOfBasis("api-reference"), "a/b/c"), "basis: api-reference");
  EXPECT_THAT(BasisLine(FailedRunOfBasis("implementation"), "a/b/c"), testing::HasSubstr("no cited documentation"));
  EXPECT_THAT(BasisLine(FailedRunOfBasis("roadmap"), "a/b/c"), testing::HasSubstr("for the bundled cluster"));
}

TEST(BasisLine, IsEmptyOutsideTheCatalogue) {
  EXPECT_EQ(BasisLine(FailedRunOfBasis(""), "a/b/c"), "");
  EXPECT_EQ(BasisLine(FailedRunOfBasis("documentation"), "cluster/health/dns"), "");
}

TEST(BasisLine, FollowsAFailureInJunitAndInTheSummary) {
  const RunRecord run = FailedRunOfBasis("documentation");
  EXPECT_THAT(RenderJunit(run), testing::HasSubstr("<failure message=\"wrong&#10;basis: documentation\">"));
  EXPECT_THAT(RenderSummary(run), testing::HasSubstr("wrong\n  basis: documentation\n"));
}

TEST(BasisLine, SurvivesJsonAndIsOptionalThere) {
  std::string json = RenderJson(FailedRunOfBasis("documentation"));
  EXPECT_EQ(BasisLine(ParseJson(json).value(), "a/b/c"), "basis: documentation");
  const size_t field = json.rfind(',', json.find("\"basis\""));
  json.erase(field, json.find('}', field) - field);
  EXPECT_EQ(ParseJson(json).value().behaviours, FailedRunOfBasis("").behaviours);
}

}  // namespace
}  // namespace kp::reports
