#include "reference/containers/seccomp/capabilities.h"

#include <gtest/gtest.h>

namespace kp::containers {
namespace {

TEST(Capabilities, AreTakenAsPeopleWriteThem) {
  const uint64_t bind = *ParseCapabilities({"NET_BIND_SERVICE"});
  EXPECT_EQ(*ParseCapabilities({"net_bind_service"}), bind);
  EXPECT_EQ(*ParseCapabilities({"cap_net_bind_service"}), bind);
  EXPECT_EQ(*ParseCapabilities({"all"}), *ParseCapabilities({"ALL"}));
  EXPECT_EQ(ParseCapabilities({"Fly"}).status().message(), "unknown capability \"Fly\"");
}

}  // namespace
}  // namespace kp::containers
