#include "reference/apiserver/kinds/apps/replicas.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

// Source: kubernetes pkg/apis/apps/validation ValidateRollingUpdateDeployment.
TEST(Rollout, HasStepsOfPodsOrParts) {
  const auto judge = [](const std::string& steps) {
    return Listed(CheckRollout(FromYaml("spec: {strategy: {type: RollingUpdate, rollingUpdate: {" + steps + "}}}")),
                  "spec.strategy.rollingUpdate.");
  };
  ExpectComplaints(judge, {{"maxUnavailable: 100%, maxSurge: 101%", ""},
                           {"maxUnavailable: 101%, maxSurge: 0", "maxUnavailable Invalid"},
                           {"maxUnavailable: 0%, maxSurge: 1", ""},
                           {"maxUnavailable: 1, maxSurge: 0", ""},
                           {"maxUnavailable: 0, maxSurge: 0%", "maxUnavailable Invalid"},
                           {"maxUnavailable: -1%, maxSurge: 1", "maxUnavailable Invalid"},
                           {"maxUnavailable: a%, maxSurge: 1", "maxUnavailable Invalid"},
                           {"maxUnavailable: 1, maxSurge: -1", "maxSurge Invalid"}});
}

TEST(Rollout, FailsLaterThanAPodCanBeAvailable) {
  const std::string invalid = "spec.progressDeadlineSeconds Invalid";
  EXPECT_EQ(Listed(CheckRollout(FromYaml("spec: {progressDeadlineSeconds: 6, minReadySeconds: 5}"))), "");
  EXPECT_EQ(Listed(CheckRollout(FromYaml("spec: {progressDeadlineSeconds: 5, minReadySeconds: 5}"))), invalid);
  EXPECT_EQ(Listed(CheckRollout(FromYaml("spec: {minReadySeconds: 5}"))), "");
  EXPECT_EQ(Listed(CheckRollout(FromYaml("spec: {strategy: {type: Recreate}}"))), "");
}

TEST(WorkloadStatus, CountsPartsOfItsPods) {
  const auto of_deployment = [](const std::string& status) {
    return Listed(CheckDeploymentStatus(FromYaml("status: {" + status + "}"), FromYaml("status: {collisionCount: 2}")),
                  "status.");
  };
  const std::string counted = "collisionCount: 2, ";
  ExpectComplaints(of_deployment,
                   {{counted + "replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1", ""},
                    {counted + "updatedReplicas: 1", "updatedReplicas Invalid"},
                    {"collisionCount: 3", ""},
                    {"collisionCount: 1", "collisionCount Invalid"},
                    {"replicas: 1", "collisionCount Invalid"}});
  EXPECT_EQ(Listed(CheckDeploymentStatus(FromYaml("status: {}"), FromYaml("status: {}"))), "");
  const auto of_set = [](const std::string& status) {
    return Listed(CheckReplicaSetStatus(FromYaml("status: {" + status + "}"), api::Value()), "status.");
  };
  ExpectComplaints(of_set, {{"replicas: 1, fullyLabeledReplicas: 1", ""},
                            {"fullyLabeledReplicas: 1", "fullyLabeledReplicas Invalid"},
                            {"replicas: 2, availableReplicas: 1", "availableReplicas Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
