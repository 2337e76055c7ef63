#include "chaos/hunt/operators/trials/scenario.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

std::vector<Scenario> ScenariosOf(const std::string& spec) {
  const Value schema = *api::ParseYaml(
      "properties: {spec: {properties: {proxy: {properties: {enabled: {type: boolean}, replicas: {type: integer}}}}}}");
  const Value stored =
      *api::ParseYaml("{apiVersion: a.example/v1, kind: Db, metadata: {name: db}, spec: " + spec + "}");
  return ChangeScenarios({"db.yaml", {stored}, "Db"}, stored, schema);
}

TEST(ChangeScenarios, UnsetReplicasOfAComponentAreRaisedAndThenSetToOne) {
  const Scenario scaling = ScenariosOf("{proxy: {enabled: true}}").at(0);
  EXPECT_EQ(scaling.name, "db.yaml:spec.proxy.replicas");
  EXPECT_EQ(scaling.steps.at(1).spec["proxy"]["replicas"], Value(2));
  EXPECT_EQ(scaling.steps.at(2).spec["proxy"]["replicas"], Value(1));
}

TEST(ChangeScenarios, TheLargestGroupIsScaledTooIfTheNearestHasOneReplica) {
  const std::vector<Scenario> both = ScenariosOf("{head: {replicas: 1}, io: {replicas: 2}, workers: {replicas: 3}}");
  ASSERT_EQ(both.size(), 2);
  EXPECT_EQ(both[0].name, "db.yaml:spec.workers.replicas");
  EXPECT_EQ(both[1].name, "db.yaml:spec.head.replicas");
  EXPECT_EQ(ScenariosOf("{head: {replicas: 2}, workers: {replicas: 3}}").size(), 1);
}

TEST(ChangeScenarios, AComponentThatIsMissingOrTurnedOffIsNotScaled) {
  EXPECT_TRUE(ScenariosOf("{}").empty());
  EXPECT_TRUE(ScenariosOf("{proxy: {enabled: false}}").empty());
}

}  // namespace
}  // namespace kp::chaos::operators
