#include "reference/addons/balancer/picker.h"

#include <gtest/gtest.h>

namespace kp::balancer {
namespace {

const Weights kThree = {{"a", 1}, {"b", 1}, {"c", 1}};

// The endpoint of a connection that ends at once; "-" for none.
std::string Visit(Picker& picker, const Client& client = {}, Time now = {}) {
  const std::optional<std::string> endpoint = picker.Pick(client, now);
  if (endpoint) picker.Release(*endpoint);
  return endpoint.value_or("-");
}

std::string Visits(Picker& picker, int count, Time now = {}) {
  std::string order;
  for (int i = 0; i < count; ++i) order += Visit(picker, {}, now);
  return order;
}

TEST(Picker, RoundRobinKeepsItsOrderWhenEndpointsChange) {
  Picker picker;
  picker.Set(Algorithm::kRoundRobin, kThree);
  EXPECT_EQ(Visits(picker, 4), "abca");
  picker.Set(Algorithm::kRoundRobin, {{"a", 1}, {"c", 1}, {"d", 1}});
  EXPECT_EQ(Visits(picker, 4), "dcad");
}

TEST(Picker, WeightsAreSpreadEvenly) {
  Picker picker;
  picker.Set(Algorithm::kWeightedRoundRobin, {{"a", 5}, {"b", 1}, {"c", 1}, {"d", 0}});
  EXPECT_EQ(Visits(picker, 14), "aabacaaaabacaa");
  picker.Set(Algorithm::kWeightedRoundRobin, {{"d", 0}});
  EXPECT_EQ(Visit(picker), "-");
}

TEST(Picker, LeavesOutEndpointsThatHaveRefused) {
  for (const Algorithm algorithm : {Algorithm::kRoundRobin, Algorithm::kWeightedRoundRobin, Algorithm::kSource}) {
    Picker picker;
    picker.Set(algorithm, kThree);
    EXPECT_EQ(Visit(picker, {.tried = {"a", "c"}}), "b");
    EXPECT_EQ(Visit(picker, {.tried = {"a", "b", "c"}}), "-");
  }
}

TEST(Picker, HashesSpreadClientsAndMoveOnlyThoseOfAnEndpointThatGoes) {
  Picker all;
  Picker fewer;
  all.Set(Algorithm::kSource, kThree);
  fewer.Set(Algorithm::kSource, {{"a", 1}, {"b", 1}});
  std::map<std::string, int> shares;
  for (uint32_t address = 0; address < 3000; ++address) {
    const std::string endpoint = Visit(all, {.address = address});
    ++shares[endpoint];
    EXPECT_TRUE(endpoint == "c" || Visit(fewer, {.address = address}) == endpoint) << address;
  }
  for (const auto& [endpoint, weight] : kThree) EXPECT_NEAR(shares[endpoint], 1000, 100) << endpoint;
}

TEST(Picker, IpHashLooksAtThreeOctets) {
  Picker picker;
  picker.Set(Algorithm::kIpHash, kThree);
  std::set<std::string> endpoints;
  for (uint32_t network = 0; network < 50; ++network) {
    const std::string endpoint = Visit(picker, {.address = network << 8});
    EXPECT_EQ(Visit(picker, {.address = network << 8 | 255}), endpoint);
    endpoints.insert(endpoint);
  }
  EXPECT_EQ(endpoints.size(), 3U);
}

TEST(Picker, ConnectionsStillCountWhenTheirEndpointIsReadyAgain) {
  Picker picker;
  picker.Set(Algorithm::kLeastConnections, kThree);
  ASSERT_EQ(picker.Pick({}, {}), "a");
  picker.Set(Algorithm::kLeastConnections, {});
  picker.Set(Algorithm::kLeastConnections, kThree);
  EXPECT_EQ(Visits(picker, 4), "bcbc");
  picker.Release("a");
  EXPECT_EQ(Visit(picker), "a");
}

TEST(Picker, ASlowEndpointGetsConnectionsOnlyUnderLoadOrToBeMeasuredAgain) {
  const Time start{};
  Picker picker;
  picker.Set(Algorithm::kLeastResponseTime, {{"fast", 1}, {"slow", 1}});
  picker.RecordResponseTime("slow", 25ms, start);
  picker.RecordResponseTime("fast", 10ms, start + 5s);
  EXPECT_EQ(Visits(picker, 2, start + 5s), "fastfast");
  for (const char* expected : {"fast", "fast", "slow"}) EXPECT_EQ(picker.Pick({}, start + 5s), expected);
  for (const char* endpoint : {"fast", "fast", "slow"}) picker.Release(endpoint);
  EXPECT_EQ(picker.Pick({}, start + 11s), "slow");
  EXPECT_EQ(picker.Pick({}, start + 11s), "fast");  // the slow one has not answered yet
}

}  // namespace
}  // namespace kp::balancer
