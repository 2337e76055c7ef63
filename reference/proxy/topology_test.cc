#include "reference/proxy/topology.h"

#include <gtest/gtest.h>

#include "reference/proxy/test_services.h"

namespace kp::proxy {
namespace {

const Node kNode{.name = "node-1", .addresses = {}, .zone = "east"};

constexpr char kHere[] = R"({"forNodes":[{"name":"node-1"}],"forZones":[{"name":"east"}]})";
constexpr char kBeside[] = R"({"forNodes":[{"name":"node-2"}],"forZones":[{"name":"east"}]})";
constexpr char kFar[] = R"({"forNodes":[{"name":"node-3"}],"forZones":[{"name":"west"}]})";
constexpr char kEast[] = R"({"forZones":[{"name":"north"},{"name":"east"}]})";
constexpr char kWest[] = R"({"forZones":[{"name":"west"}]})";

// The numbers of the endpoints that are left, which are counted from 0.
std::string Near(const std::vector<std::string>& hints, const Node& node = kNode) {
  std::vector<HintedEndpoint> ready;
  for (const std::string& each : hints) ready.push_back({{static_cast<uint32_t>(ready.size()), 80}, Json(each)});
  std::string left;
  for (const Endpoint& endpoint : NearEndpoints(ready, node)) left += std::to_string(endpoint.address.low());
  return left;
}

TEST(Topology, TheSameNodeComesFirstThenTheZoneThenAll) {
  EXPECT_EQ(Near({kFar, kHere, kBeside}), "1");
  EXPECT_EQ(Near({kFar, kBeside}), "1");
  EXPECT_EQ(Near({kFar, kFar}), "01");
  EXPECT_EQ(Near({kEast, kWest}), "0");
}

TEST(Topology, HintsCountWhenAllHaveSome) {
  EXPECT_EQ(Near({kHere, "{}"}), "01");
  EXPECT_EQ(Near({kHere, kWest}), "0") << "both say a zone";
  EXPECT_EQ(Near({}), "");
}

TEST(Topology, ANodeWithoutAZoneIsNearNothing) {
  EXPECT_EQ(Near({kEast, kWest}, {.name = "node-1", .addresses = {}}), "01");
}

}  // namespace
}  // namespace kp::proxy
