// In networks that the tests make. What real packets do there is tested in reference/proxy/kernel.
#include "reference/containers/network/node_network.h"

#include <gtest/gtest.h>
#include <net/if.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "reference/containers/kernel/test_descriptors.h"
#include "reference/containers/network/cluster_network.h"
#include "reference/containers/network/network_visit.h"

namespace kp::containers {
namespace {

class NodeNetworkTest : public testing::Test {
 protected:
  void SetUp() override {
    if (geteuid() != 0) GTEST_SKIP() << "only root makes networks";
    here_ = std::move(*MakeNetwork());
  }
  static Netlink Links() { return std::move(*Netlink::Open()); }

  Fd here_;
};

TEST_F(NodeNetworkTest, PodsHaveItsAddressesOneAfterTheOther) {
  const NetworkVisit visit(here_);
  auto network = std::move(*NodeNetwork::Open(""));
  EXPECT_FALSE(network.ready());
  EXPECT_EQ(network.TakeAddress().status().message(), "network is not ready: the node has no pod subnet");
  EXPECT_EQ(network.SetSubnet("10.244.0.0/16").message(), "pod subnet 10.244.0.0/16: only /24 is supported");
  for (const char* time : {"first", "second"}) EXPECT_EQ(network.SetSubnet("10.244.3.0/24"), Status::Ok()) << time;
  EXPECT_TRUE(network.ready());
  EXPECT_EQ(network.gateway(), "10.244.3.1");
  EXPECT_EQ(*network.TakeAddress(), "10.244.3.2");
  network.KeepAddress("10.244.3.3");  // of a pod that an earlier kubelet has started
  EXPECT_EQ(*network.TakeAddress(), "10.244.3.4");
  network.FreeAddress("10.244.3.2");
  for (int last = 5; last <= 254; ++last) {
    EXPECT_EQ(*network.TakeAddress(), "10.244.3." + std::to_string(last)) << "a free one is not given again at once";
  }
  EXPECT_EQ(*network.TakeAddress(), "10.244.3.2");
  EXPECT_EQ(network.TakeAddress().status(), Status(Code::kResourceExhausted, "no address left in the pod subnet"));
}

TEST_F(NodeNetworkTest, ItsBridgeLeadsToThePods) {
  const NetworkVisit visit(here_);
  auto network = std::move(*NodeNetwork::Open(""));
  ASSERT_EQ(network.SetSubnet("10.244.3.0/24"), Status::Ok());
  EXPECT_TRUE(Links().HasRouteTo("10.244.3.7"));
  EXPECT_FALSE(Links().HasRouteTo("10.244.4.7"));
  const std::string settings = "/proc/sys/net/ipv4/conf/";
  EXPECT_EQ(*ReadFile(settings + "pods0/forwarding"), "1\n");
  EXPECT_EQ(*ReadFile(settings + "pods0/send_redirects") + *ReadFile(settings + "all/send_redirects"), "0\n0\n");
}

// Pods remember it as their gateway's.
TEST_F(NodeNetworkTest, ItsBridgeKeepsItsHardwareAddressWhenPodsCome) {
  const NetworkVisit visit(here_);
  ASSERT_EQ(NodeNetwork::Open("")->SetSubnet("10.244.3.0/24"), Status::Ok());
  const auto address = [] {
    ifreq request{};
    std::string(NodeNetwork::kBridge).copy(request.ifr_name, IFNAMSIZ - 1);
    const Fd any(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    EXPECT_EQ(ioctl(any.get(), SIOCGIFHWADDR, &request), 0);
    return std::string(request.ifr_hwaddr.sa_data, sizeof request.ifr_hwaddr.sa_data);
  };
  const std::string before = address();
  ASSERT_EQ(Links().AddVeth("pod", "eth0", here_), Status::Ok());
  ASSERT_EQ(Links().BringUp(*Links().IndexOf("pod"), *Links().IndexOf(NodeNetwork::kBridge)), Status::Ok());
  EXPECT_EQ(address(), before);
}

TEST_F(NodeNetworkTest, WhatIsOpenedInsideBelongsToIt) {
  const std::string path = "/proc/self/fd/" + std::to_string(here_.get());
  auto network = std::move(*NodeNetwork::Open(path));
  EXPECT_EQ(network.path(), path);
  ASSERT_EQ(network.SetSubnet("10.244.3.0/24"), Status::Ok());
  EXPECT_FALSE(Links().IndexOf("pods0").ok());
  network.Inside([&] { EXPECT_TRUE(Links().IndexOf("pods0").ok()); });
  EXPECT_FALSE(Links().IndexOf("pods0").ok()) << "who was inside comes back";
  EXPECT_EQ(NodeNetwork::Open("/none").status().message(), "open the network /none: no such file or directory");
}

// Somebody else runs the pods of this machine.
TEST_F(NodeNetworkTest, AClusterCanHaveTheCallersOwnNetwork) {
  const NetworkVisit visit(here_);
  const auto cluster = ClusterNetwork::CreateHere();
  ASSERT_EQ(cluster.status(), Status::Ok());
  EXPECT_TRUE(Links().HasRouteTo(ClusterNetwork::kMachineAddress));
  EXPECT_TRUE(Links().HasRouteTo("10.96.0.1")) << "a Service's";
  EXPECT_FALSE(Links().HasRouteTo("10.97.0.1"));
  const NetworkVisit node((*cluster)->PathOf(1));
  EXPECT_TRUE(Links().IndexOf("kubeproof0").ok()) << "the same network";
  {
    const NetworkVisit wire((*cluster)->WirePath());
    EXPECT_TRUE(Links().HasRouteTo(ClusterNetwork::AddressOf(1)));
    EXPECT_TRUE(Links().IndexOf("node-1").ok());
  }
  EXPECT_EQ(ClusterNetwork::CreateHere().status(),
            Status(Code::kAlreadyExists, "another cluster uses this machine's network"));
}

TEST_F(NodeNetworkTest, WithoutDescriptorsThereIsNone) {
  TryWithFewDescriptors([] { return ClusterNetwork::Create(1).status(); });
  TryWithFewDescriptors([] {
    const auto here = MakeNetwork();
    if (!here.ok()) return here.status();
    const NetworkVisit visit(*here);
    if (!visit.status().ok()) return visit.status();
    const auto cluster = ClusterNetwork::CreateHere();
    return cluster.ok() ? NodeNetwork::Open((*cluster)->PathOf(1)).status() : cluster.status();
  });
  const auto cluster = std::move(*ClusterNetwork::Create(1));
  const NetworkVisit visit(here_);
  TryWithFewDescriptors([&] { return cluster->OpenToMachine(); });
}

TEST_F(NodeNetworkTest, AMachineHasOneWayToTheNodes) {
  const NetworkVisit visit(here_);
  const auto cluster = ClusterNetwork::Create(2);
  ASSERT_EQ(cluster.status(), Status::Ok());
  EXPECT_FALSE(Links().HasRouteTo(ClusterNetwork::AddressOf(1)));
  EXPECT_EQ((*cluster)->OpenToMachine(), Status::Ok());
  EXPECT_TRUE(Links().HasRouteTo(ClusterNetwork::AddressOf(2)));
  EXPECT_EQ((*cluster)->OpenToMachine().message(),
            "this machine has another use for 10.243.0.1, perhaps another cluster");
}

}  // namespace
}  // namespace kp::containers
