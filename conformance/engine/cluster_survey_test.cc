#include "conformance/engine/cluster_survey.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/engine/api_survey.h"

namespace kp::conformance {
namespace {

TEST(ClusterSurvey, AdvisesTheControlPlaneOnlyIfNoWorkerIsOutOfService) {
  ClusterSurvey survey;
  survey.nodes = 3;
  survey.closed_nodes["with the taint node-role.kubernetes.io/control-plane:NoSchedule"] = 1;
  EXPECT_THAT(survey.WayToMoreNodes(), testing::StartsWith("tolerate the taint"));
  survey.closed_nodes["cordoned"] = 1;
  EXPECT_EQ(survey.WayToMoreNodes(), "uncordon nodes");
  survey.closed_nodes["not ready"] = 1;
  EXPECT_EQ(survey.WayToMoreNodes(), "repair the nodes that are not ready");
}

TEST(ApiSurvey, NamesTheCostOfDeletingAnApiService) {
  EXPECT_THAT(ApiSurvey().Outage(), testing::HasSubstr("takes its API from all clients"));
}

}  // namespace
}  // namespace kp::conformance
