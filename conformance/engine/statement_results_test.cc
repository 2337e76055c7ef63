#include "conformance/engine/statement_results.h"

#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

using conformance::Citations;
using conformance::Ledger;
using reports::Outcome;
using reports::StatementCounts;
using reports::TestResult;

// The counts of a page whose only statement is "a".
StatementCounts CountsOf(std::string_view table, const std::vector<TestResult>& results,
                         std::string_view page = "a 1 open") {
  const Ledger ledger({{"statements/p/q.txt", page}});
  const Citations citations(table);
  const reports::RunRecord run{.results = results};
  return StatementResults(run, ledger, citations).OfPages({"p/q"}).counts;
}

StatementCounts One(const char* standing) { return {{standing, 1}}; }
TestResult Pass(const char* id) { return {.id = id, .outcome = Outcome::kPass, .statements = {"a"}}; }
TestResult Failure(const char* id, Outcome outcome = Outcome::kFail) {
  return {.id = id, .outcome = outcome, .failed_statements = {"a"}};
}

TEST(StatementResults, AStatementHoldsOnlyIfAProvenCheckOfItHasRun) {
  EXPECT_EQ(CountsOf("x bug a", {Pass("x")}), One("holds"));
  EXPECT_EQ(CountsOf("x - a", {Pass("x")}), One("unproven"));
  EXPECT_EQ(CountsOf("x - a\ny bug a", {Pass("x")}), One("unproven"));
  EXPECT_EQ(CountsOf("x bug a", {{.id = "x", .outcome = Outcome::kPass}}), One("not-run"));
}

TEST(StatementResults, OneFailureOutweighsAllPasses) {
  EXPECT_EQ(CountsOf("x bug a\ny - a", {Pass("x"), Failure("y")}), One("fails"));
  EXPECT_EQ(CountsOf("x bug a\ny - a", {Pass("x"), Failure("y", Outcome::kExpectedFailure)}), One("contradicted"));
  EXPECT_EQ(CountsOf("x bug a", {Pass("x")}, "a 1 contradicted name"), One("contradicted"));
  EXPECT_EQ(CountsOf("x bug a\ny ! a", {Pass("x")}), One("contradicted"));
}

TEST(StatementResults, AFailureElsewhereOrWithAnExcuseShowsNothing) {
  EXPECT_EQ(CountsOf("x bug a", {{.id = "x", .outcome = Outcome::kFail}}), One("not-run"));
  EXPECT_EQ(CountsOf("x bug a", {Failure("x", Outcome::kInconclusive)}), One("not-run"));
}

TEST(StatementResults, SaysWhyAStatementWasNotChecked) {
  EXPECT_EQ(CountsOf("", {}), One("no-test"));
  EXPECT_EQ(CountsOf("x - a", {}), One("not-run"));
  EXPECT_EQ(CountsOf("x - a", {{.id = "x", .outcome = Outcome::kNotApplicable}}), One("not-applicable"));
}

TEST(StatementResults, ARepetitionIsCountedOnceInTheTotal) {
  const Ledger ledger({{"statements/p/q.txt", "a 1 open"}, {"statements/p/r.txt", "b 1 repeats a\nc 2 repeats a"}});
  const Citations citations("x bug a");
  const reports::RunRecord run{.results = {Pass("x")}};
  const StatementResults results(run, ledger, citations);
  EXPECT_EQ(results.OfPages({"p/q", "p/r"}).counts, One("holds"));
  EXPECT_EQ(results.OfPages({"p/r"}).counts, One("holds"));
  EXPECT_EQ(results.OfPages({"p/r"}).pages[0].counts, (StatementCounts{{"holds", 2}}));
}

}  // namespace
}  // namespace kp::conformance
