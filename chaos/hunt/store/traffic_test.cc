#include "chaos/hunt/store/traffic.h"

#include <gtest/gtest.h>

namespace kp::chaos {
namespace {

history::Event Response(const std::string& function, int ttl) {
  return {.type = history::EventType::kOk, .function = function, .value = api::Obj({{"ttl", ttl}})};
}

TEST(CountRenewals, AResponseForAnExpiredLeaseIsNoRenewal) {
  EXPECT_EQ(CountRenewals({Response("grant", 4), Response("keep-alive", 0)}), 0);
  EXPECT_EQ(CountRenewals({Response("keep-alive", 4), Response("keep-alive", 0)}), 1);
}

}  // namespace
}  // namespace kp::chaos
