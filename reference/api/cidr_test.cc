#include "reference/api/cidr.h"

#include <gtest/gtest.h>

namespace kp::api {
namespace {

Ip IpOf(std::string_view text) { return Ip::Parse(text).value(); }
Cidr CidrOf(std::string_view text) { return Cidr::Parse(text).value(); }

TEST(Ip, IsWrittenInItsCanonicalForm) {
  EXPECT_EQ(IpOf("FD00:0:0::0A").ToString(), "fd00::a");
  EXPECT_EQ(IpOf("fd00::a").WithPort(80), "[fd00::a]:80");
  EXPECT_EQ(IpOf("10.0.0.1").WithPort(80), "10.0.0.1:80");
  for (const char* text : {"fd00::a", "[fd00::a]", "[fd00::a]:80"}) EXPECT_EQ(ParseHostIp(text), IpOf("fd00::a"));
  EXPECT_EQ(ParseHostIp("10.0.0.1:80"), IpOf("10.0.0.1"));
  for (const char* bad : {"", "web", "::ffff:10.0.0.1", "fe80::1%eth0", "10.0.0.01"}) EXPECT_FALSE(Ip::Parse(bad));
}

TEST(Ip, CountsAcrossItsHalves) {
  EXPECT_EQ(IpOf("1::ffff:ffff:ffff:ffff").Next(), IpOf("1:0:0:1::"));
  EXPECT_EQ(IpOf("1:0:0:1::").Previous(), IpOf("1::ffff:ffff:ffff:ffff"));
  EXPECT_EQ(IpOf("255.255.255.255").Next(), Ip());
}

TEST(Cidr, ContainsAddressesOfItsOwnFamilyAlone) {
  EXPECT_TRUE(CidrOf("::/0").Contains(IpOf("fd00::1")));
  EXPECT_FALSE(CidrOf("::/0").Contains(IpOf("0.0.0.1")));
  EXPECT_FALSE(CidrOf("0.0.0.0/0").Contains(IpOf("::1")));
  EXPECT_FALSE(CidrOf("fd00::/64").Contains(IpOf("fd00:0:0:1::")));
  EXPECT_EQ(CidrOf("fd00:0:0:1ff::9/56").ToString(), "fd00:0:0:100::/56");
  EXPECT_EQ(CidrOf("fd00::/112").last(), IpOf("fd00::ffff"));
  EXPECT_EQ(CidrOf("10.1.2.3/16").last(), IpOf("10.1.255.255"));
  for (const char* bad : {"10.0.0.0/33", "::/129", "::", "::/-1"}) EXPECT_FALSE(Cidr::Parse(bad)) << bad;
}

TEST(Cidr, AFlagHasOneOfEachFamily) {
  EXPECT_EQ(*ParseCidrPerFamily("fd00::/64,10.0.0.0/8"), (std::vector{CidrOf("fd00::/64"), CidrOf("10.0.0.0/8")}));
  EXPECT_EQ(ParseCidrPerFamily("::/1,::/2").status().message(), "\"::/1,::/2\" has more than one range of IPv6");
  EXPECT_EQ(ParseCidrPerFamily("10.0.0.0/8,").status().message(), "\"\" is not a CIDR range");
}

}  // namespace
}  // namespace kp::api
