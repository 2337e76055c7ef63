#include "chaos/experiments/runner/plan/safety.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

Safety Parsed(const std::string& text) {
  const auto safety = Safety::Parse(*api::ParseYaml(text));
  CHECK(safety.ok()) << safety.status().message();
  return *safety;
}

TEST(Safety, ProtectsTheSystemOfOtherClusters) {
  const Safety usual = Parsed("{}");
  EXPECT_FALSE(usual.On(fixtures::Backend::kSim).ProtectsNamespace("kube-system"));
  EXPECT_TRUE(usual.On(fixtures::Backend::kRemote).ProtectsNamespace("kube-system"));
  const Safety own = Parsed("protected: {namespaces: [payment], selector: tier=db}").On(fixtures::Backend::kRemote);
  EXPECT_FALSE(own.ProtectsNamespace("kube-system")) << "who names some means these";
  EXPECT_TRUE(own.Protects(*api::ParseYaml("metadata: {namespace: payment}")));
  EXPECT_TRUE(own.Protects(*api::ParseYaml("metadata: {namespace: shop, labels: {tier: db}}")));
  EXPECT_FALSE(own.Protects(*api::ParseYaml("metadata: {namespace: shop}")));
}

TEST(Safety, LimitsNodesAtATimeAndPodsInAll) {
  BlastRadius radius(Parsed("limits: {nodes: 50%, pods: 2}"));
  EXPECT_TRUE(radius.TakeNodes({"a"}, 3).ok());
  EXPECT_TRUE(radius.TakeNodes({"a"}, 3).ok()) << "two faults of one node break one node";
  EXPECT_EQ(radius.TakeNodes({"b"}, 3).code(), Code::kFailedPrecondition);
  radius.GiveBackNodes({"a"});
  EXPECT_FALSE(radius.TakeNodes({"b"}, 3).ok()) << "the other fault is still on";
  radius.GiveBackNodes({"a"});
  EXPECT_TRUE(radius.TakeNodes({"b"}, 3).ok());
  EXPECT_TRUE(radius.TakePods(2, 10).ok());
  EXPECT_FALSE(radius.TakePods(1, 10).ok());
  EXPECT_FALSE(BlastRadius(Parsed("limits: {nodes: 10%}")).TakeNodes({"a"}, 3).ok()) << "a tenth of three is none";
}

}  // namespace
}  // namespace kp::chaos
