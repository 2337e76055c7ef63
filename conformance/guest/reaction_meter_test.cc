#include "conformance/guest/reaction_meter.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "conformance/guest/direct_call.h"
#include "fixtures/backends/simulated/sim_cluster.h"

namespace kp::conformance {
namespace {

TEST(ReactionMeter, KeepsMeasuringPodsBesideItsReplicaSet) {
  fixtures::SimCluster cluster({.seed = 1, .nodes = 1});
  ASSERT_TRUE(cluster.AwaitReady(30s));
  const Result<ProbeSite> site = CreateProbeSite(cluster, {.mark = "mark"});
  ASSERT_TRUE(site.ok());
  ReactionMeter meter(cluster, *site, {});
  meter.MeasureControlPlane();
  meter.MeasurePods();
  cluster.Pump([] { return false; }, 1min);
  EXPECT_GE(std::ranges::count(meter.times(), Reaction::kPodStart, &ReactionTime::reaction), 5);
  EXPECT_LT(meter.PodStartTime(), 2s);
  const api::Value events = ReadDirectly(cluster, "/api/v1/namespaces/" + site->ns + "/events");
  ASSERT_FALSE(events["items"].empty());
  for (const api::Value& event : events["items"].items()) EXPECT_NE(event["reason"].str(), "SuccessfulDelete");
}

}  // namespace
}  // namespace kp::conformance
