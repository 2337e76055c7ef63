#include "conformance/compare/known_differences.h"

#include <gtest/gtest.h>

#include "conformance/compare/comparison_claim.h"

namespace kp::conformance {
namespace {

using requests::Exchange;

// Returns whether the files of --known and --accept explain the exchange.
bool IsExplained(const std::string& known, const Exchange& exchange, const std::string& accept = "[]") {
  reports::Acceptance accepted = reports::Acceptance::Parse(accept, {}).value();
  return !ExplainExchange(ParseKnownDifferences(known, {}).value(), accepted, exchange).empty();
}

Exchange Get(std::vector<requests::Difference> differences) {
  return {.request = {.path = "/a"}, .differences = std::move(differences)};
}

TEST(KnownDifferences, MustExplainEveryPlace) {
  const std::string known = "- {request: 'GET /*', at: [body.message, 'body.details*'], second: 'no*', reason: r}";
  EXPECT_TRUE(IsExplained(known, Get({{"body.message", {"x", "none"}}, {"body.details.name", {"x", "not"}}})));
  EXPECT_FALSE(IsExplained(known, Get({{"body.message", {"x", "none"}}, {"code", {400, 404}}})));
  EXPECT_FALSE(IsExplained(known, Get({{"body.message", {"none", "other"}}})));
  Exchange put = Get({{"body.message", {"x", "none"}}});
  put.request.method = "PUT";
  EXPECT_FALSE(IsExplained(known, put));
  EXPECT_FALSE(ParseKnownDifferences("- {request: x, at: y}", {}).ok()) << "no reason";
}

TEST(KnownDifferences, MayBeNamedAsTheyAreShown) {
  const Exchange exchange = Get({{"code", {409, 200}}, {"body.kind", {"Status", "ConfigMap"}}});
  const std::string signature = "'" + Signature(exchange.request, exchange.differences) + "'";
  const std::string accept = "- {finding: differs, field: " + signature + ", reason: r}";
  EXPECT_TRUE(IsExplained("", exchange, accept));
  for (const std::string& known : {"- {difference: " + signature + ", reason: r}", accept}) {
    EXPECT_TRUE(IsExplained(known, exchange)) << known;
    EXPECT_FALSE(IsExplained(known, Get({{"code", {409, 422}}}))) << known;
  }
  for (const char* part : {"request: a, at: b", "request: a", "at: b", "first: a", "request: true"}) {
    EXPECT_FALSE(ParseKnownDifferences("- {difference: x, reason: both, " + std::string(part) + "}", {}).ok()) << part;
  }
}

TEST(KnownDifferences, DoNotTakeASignatureForAPlace) {
  const Exchange exchange = Get({{"body.a", {1, 2}}});
  EXPECT_FALSE(IsExplained("- {difference: body.a, reason: r}", exchange));
  EXPECT_FALSE(IsExplained("", exchange, "- {finding: differs, field: body.a, reason: r}"));
  EXPECT_FALSE(IsExplained("- {request: '*', at: 'GET *', reason: r}", exchange));
}

TEST(KnownDifferences, MayDependOnTheWholeAnswer) {
  for (const std::string keys : {"request: '*', at: '*'", "difference: '*'"}) {
    const std::string known = "- {" + keys + R"(, answer: '*"gone":true*', reason: it goes})";
    Exchange exchange = Get({{"body.a", {1, 2}}});
    for (const bool is_gone : {true, false}) {
      exchange.answers[0] = api::Obj({{"gone", is_gone}});
      EXPECT_EQ(IsExplained(known, exchange), is_gone) << keys;
    }
    reports::Acceptance none;
    EXPECT_EQ(ExplainSignature(ParseKnownDifferences(known, {}).value(), none, DifferenceWith("wording: a")), "");
  }
}

}  // namespace
}  // namespace kp::conformance
