#include "chaos/agent/host/host_names.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kp::chaos {
namespace {

Result<std::vector<std::string>> OnlyDb(const std::string& name) {
  if (name == "db.test") return std::vector<std::string>{"2001:db8::1", "192.0.2.1"};
  return std::vector<std::string>();
}

TEST(HostNames, AreNoMistypedAddresses) {
  EXPECT_TRUE(IsHostName("db-1.example.com"));
  for (const char* text : {"", "db", "10.0.0", "10.0.0.0/8", "db..com", "db.com:80", "::ffff:a.b"}) {
    EXPECT_FALSE(IsHostName(text)) << text;
  }
}

TEST(HostNames, BecomeAddresses) {
  const auto fault = WithHostsResolved({.peer = "10.0.0.0/8,db.test", .answer = "db.test"}, OnlyDb);
  ASSERT_TRUE(fault.ok()) << fault.status().message();
  EXPECT_EQ(fault->peer, "10.0.0.0/8,2001:db8::1,192.0.2.1");
  EXPECT_EQ(fault->answer, "192.0.2.1");
  EXPECT_EQ(*WithHostsResolved({}, OnlyDb), Fault());
}

TEST(HostNames, WithoutAnAddressHitNobody) {
  EXPECT_EQ(WithHostsResolved({.peer = "web.test"}, OnlyDb).status().message(), "web.test has no address");
}

TEST(HostNames, AddressesAreWrittenAsPeersHaveThem) {
  EXPECT_THAT(*AddressesOfHost("127.0.0.1"), ::testing::ElementsAre("127.0.0.1"));
  EXPECT_THAT(*AddressesOfHost("::1"), ::testing::ElementsAre("::1"));
}

}  // namespace
}  // namespace kp::chaos
