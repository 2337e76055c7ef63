#include "conformance/engine/confirmations.h"

#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

TEST(Confirmations, NameTheReleasesThatPassedAndNotThoseThatDeviate) {
  const Confirmations table("# a comment\napps/a/b !1.30.3 1.32.3 1.34.3\napps/a/c !1.34.3\n");
  EXPECT_EQ(table.Of({.id = "apps/a/b"}).releases, (std::vector<std::string>{"1.32.3", "1.34.3"}));
  EXPECT_EQ(table.Of({.id = "apps/a/c"}).state, Confirmation::State::kDeviation);
  EXPECT_TRUE(table.Of({.id = "apps/a/c"}).releases.empty());
}

TEST(Confirmations, SayWhyNoReleaseHasConfirmedABehaviour) {
  const Confirmations table("apps/a/b 1.34.3\n");
  const std::pair<Entry, std::string_view> cases[] = {
      {{.id = "store/x/y"}, "store"},
      {{.id = "apps/x/y", .profile = "roadmap"}, "roadmap"},
      {{.id = "apps/x/y", .since = "1.35"}, "newer"},
      {{.id = "apps/x/y", .since = "1.34"}, "unconfirmed"},
      {{.id = "apps/x/y", .needs = {{"cloud"}}}, "needs-add-on"},
      {{.id = "apps/x/y", .needs = {{"fast-time"}}, .runs_on = {"sim"}}, "needs-simulated-time"},
      {{.id = "apps/x/y", .needs = {{"fast-time"}}, .runs_on = {"sim", "process"}}, "unconfirmed"},
      {{.id = "apps/x/y", .needs = {{"simulated-runtime"}}}, "needs-simulator"},
      {{.id = "apps/x/y", .needs = {{"faults"}}, .runs_on = {"sim"}}, "needs-simulator"},
      {{.id = "apps/x/y", .needs = {{"metrics-ports"}}, .runs_on = {"sim"}}, "needs-simulator"},
      {{.id = "apps/x/y", .needs = {{"audit-webhook"}}}, "unconfirmed"},
  };
  for (const auto& [entry, state] : cases) EXPECT_EQ(NameOf(table.Of(entry).state), state);
}

}  // namespace
}  // namespace kp::conformance
