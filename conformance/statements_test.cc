#include "conformance/statements.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

Ledger SmallLedger() {
  return Ledger({{"statements/concepts/pods.txt", "a 1 open\n# use\nb 2 untestable advice\n"},
                 {"statements/concepts/pods/init.txt", "c 1 repeats a\n"},
                 {"statements/concepts/windows.txt", "d 1 untestable platform\n"},
                 {"statements/api/core-v1.txt", "# Pod\ne 0 open\n# Pod.spec\nf 0 open\n# Node\ng 0 open\n"}});
}

TEST(Ledger, FindsPagesByNameAddressDirectoryAndPattern) {
  const Ledger ledger = SmallLedger();
  EXPECT_THAT(*ledger.FindPages({"concepts/pods"}), ElementsAre("concepts/pods"));
  EXPECT_THAT(*ledger.FindPages({"https://kubernetes.io/docs/concepts/pods/#use"}), ElementsAre("concepts/pods"));
  EXPECT_THAT(*ledger.FindPages({"concepts"}), ElementsAre("concepts/pods", "concepts/pods/init"));
  EXPECT_THAT(*ledger.FindPages({"api/core-v1"}), ElementsAre("api/core-v1/Node", "api/core-v1/Pod"));
  EXPECT_THAT(*ledger.FindPages({"api/*/Po*"}), ElementsAre("api/core-v1/Pod"));
  EXPECT_EQ(ledger.pages().at("api/core-v1/Pod").size(), 2U);
}

TEST(Ledger, RefusesAPageWithoutTestableStatements) {
  const Ledger ledger = SmallLedger();
  EXPECT_FALSE(ledger.FindPages({"concepts/pods", "concepts/windows"}).ok());
  EXPECT_THAT(ledger.FindPages({"init"}).status().message(), HasSubstr("did you mean concepts/pods/init?"));
}

TEST(Citations, APageHasTheTestsOfTheStatementsThatItRepeats) {
  const Citations citations("# x/y/z - a\np/o/ds - a\nn/o/des bug g\n");
  EXPECT_THAT(BehavioursOfPages(SmallLedger(), citations, {"concepts/pods/init"}), ElementsAre("p/o/ds"));
  EXPECT_FALSE(citations.TestsOf("a").front().is_proven);
  EXPECT_TRUE(citations.TestsOf("g").front().is_proven);
}

}  // namespace
}  // namespace kp::conformance
