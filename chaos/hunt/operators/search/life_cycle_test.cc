#include "chaos/hunt/operators/search/life_cycle.h"

#include <gtest/gtest.h>

namespace kp::chaos::operators {
namespace {

LifeCycle WithUnready(const std::string& key, const std::string& reason) {
  Baseline baseline{{"db.yaml", {Step{}}}};
  baseline.reference.emplace(std::vector<RunRecord>{{.steps = {{}, {.end = {.unready = {{key, reason}}}}}}});
  LifeCycle life;
  life.Add(baseline);
  return life;
}

TEST(LifeCycle, TheCreationIsNotReachedWhileAChildIsNotReady) {
  const LifeCycle life = WithUnready("users a/admin", "has the condition Ready=False");
  EXPECT_TRUE(life.Reached().empty());
  EXPECT_EQ(life.Missed().at(0), "creation was not reached: users a/admin has the condition Ready=False");
}

TEST(LifeCycle, AClaimMayStayUnbound) {
  EXPECT_EQ(WithUnready("persistentvolumeclaims a/backup", "is not bound").Reached().at(0), "creation");
}

}  // namespace
}  // namespace kp::chaos::operators
