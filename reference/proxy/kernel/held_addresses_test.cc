#include "reference/proxy/kernel/held_addresses.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "reference/base/ipv4.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/network/network_visit.h"

namespace kp::proxy {
namespace {

using containers::NetworkVisit;

constexpr uint32_t kOwn = 0x0a000001;  // 10.0.0.1, and 10.0.0.0/24 is behind the same link
constexpr uint32_t kNear = 0x0a000009;
constexpr uint32_t kNowhere = 0xc0000207;

class HeldAddressesTest : public testing::Test {
 protected:
  void SetUp() override {
    auto network = containers::MakeNetwork();
    if (!network.ok()) GTEST_SKIP() << "networks of one's own need root";
    network_ = std::move(*network);
    const NetworkVisit visit(network_);
    auto links = std::move(*containers::Netlink::Open());
    ASSERT_TRUE(links.BringUp(1).ok() && links.AddBridge("eth0").ok());
    const int link = *links.IndexOf("eth0");
    ASSERT_TRUE(links.AddAddress(link, FormatIpv4(kOwn), 24).ok() && links.BringUp(link).ok());
  }

  HeldAddresses Open() const {
    return std::move(*HeldAddresses::Open("/proc/self/fd/" + std::to_string(network_.get())));
  }

  // The address from which the node's programs speak to that one; 0 where they cannot.
  uint32_t SpeakerTo(uint32_t address) const {
    const NetworkVisit visit(network_);
    const containers::Fd socket(::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    sockaddr_in name{.sin_family = AF_INET, .sin_port = htons(9), .sin_addr = {htonl(address)}, .sin_zero = {}};
    socklen_t size = sizeof name;
    if (connect(socket.get(), reinterpret_cast<const sockaddr*>(&name), size) != 0) return 0;
    return getsockname(socket.get(), reinterpret_cast<sockaddr*>(&name), &size) == 0 ? ntohl(name.sin_addr.s_addr) : 0;
  }

  containers::Fd network_;
};

TEST_F(HeldAddressesTest, AreTheNodesUntilTheyAreReleased) {
  HeldAddresses held = Open();
  EXPECT_EQ(SpeakerTo(kNowhere), 0u);
  ASSERT_TRUE(held.Hold(kNear).ok());
  ASSERT_TRUE(held.Hold(kNowhere).ok());
  EXPECT_EQ(held.all(), (std::set{kNear, kNowhere}));
  EXPECT_EQ(SpeakerTo(kNear), kOwn) << "as before";
  EXPECT_NE(SpeakerTo(kNowhere), 0u);
  EXPECT_EQ(Open().all(), (std::set{kNear, kNowhere})) << "a new process finds them";
  ASSERT_TRUE(held.Release(kNowhere).ok());
  EXPECT_EQ(held.all(), std::set{kNear});
  EXPECT_EQ(Open().all(), std::set{kNear});
  EXPECT_EQ(SpeakerTo(kNowhere), 0u);
}

TEST_F(HeldAddressesTest, TheNodesOwnAddressStaysAsItIs) {
  HeldAddresses held = Open();
  EXPECT_TRUE(held.Hold(kOwn).ok());
  EXPECT_EQ(held.all(), std::set<uint32_t>());
  EXPECT_TRUE(held.Release(kOwn).ok());
  EXPECT_EQ(SpeakerTo(kOwn), kOwn);
}

TEST(HeldAddresses, NeedTheirNetwork) {
  EXPECT_EQ(HeldAddresses::Open("/no/network").status().message(),
            "open the network /no/network: no such file or directory");
}

}  // namespace
}  // namespace kp::proxy
