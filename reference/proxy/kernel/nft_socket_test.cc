#include "reference/proxy/kernel/nft_socket.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include "reference/containers/network/network_visit.h"
#include "reference/proxy/nft_table.h"

namespace kp::proxy {
namespace {

TEST(NftSocket, SaysSoWhenTheKernelGivesItNone) {
  rlimit before{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &before), 0);
  const rlimit none{0, before.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
  const Status opened = NftSocket::Open("").status();
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &before), 0);
  EXPECT_EQ(opened.message(), "open a netfilter socket: too many open files");
  EXPECT_EQ(NftSocket::Open("/no/network").status().message(),
            "open the network /no/network: no such file or directory");
}

TEST(NftSocket, TellsTheFirstMessageThatTheKernelRefuses) {
  const auto network = containers::MakeNetwork();
  if (!network.ok()) GTEST_SKIP() << "networks of one's own need root";
  auto socket = NftSocket::Open("/proc/self/fd/" + std::to_string(network->get()));
  ASSERT_TRUE(socket.ok()) << socket.status().ToString();
  const std::string two = NftTable().Change({.cluster_addresses = {{1, true}}, .local_endpoints = {{1, true}}});
  EXPECT_EQ(socket->Send(two).message(), "change nf_tables (message 1): no such file or directory") << "no table yet";
  EXPECT_EQ(socket->Send(NftTable().Replace({})).message(), "");
  EXPECT_EQ(socket->Send(two).message(), "");
  EXPECT_EQ(socket->Send(NftBatch().Finish()).message(), "nf_tables did not answer") << "nothing was asked";
}

TEST(MayHaveNftTables, IsFalseOnlyWithoutATableOfTheFamily) {
  EXPECT_TRUE(MayHaveNftTables("/no/network", api::IpFamily::kIpv4)) << "it cannot be known";
  const auto network = containers::MakeNetwork();
  if (!network.ok()) GTEST_SKIP() << "not run: creating a network namespace needs root";
  const std::string path = "/proc/self/fd/" + std::to_string(network->get());
  EXPECT_FALSE(MayHaveNftTables(path, api::IpFamily::kIpv4));
  auto socket = NftSocket::Open(path);
  ASSERT_EQ(socket->Send(NftTable().Replace({})).message(), "");
  EXPECT_TRUE(MayHaveNftTables(path, api::IpFamily::kIpv4));
  EXPECT_FALSE(MayHaveNftTables(path, api::IpFamily::kIpv6));
}

TEST(NftSocket, TakesAServiceOfAnySize) {
  const auto network = containers::MakeNetwork();
  if (!network.ok()) GTEST_SKIP() << "networks of one's own need root";
  auto socket = NftSocket::Open("/proc/self/fd/" + std::to_string(network->get()));
  Target target;
  for (uint32_t i = 0; i < 50'000; ++i) target.endpoints.push_back({0x0af40000 + i, 80});
  const std::string transaction = NftTable().Replace({.targets = {{{0x0a600001, Protocol::kTcp, 80}, target}}});
  EXPECT_GT(transaction.size(), 2u << 20) << "more than a socket takes at once";
  EXPECT_EQ(socket->Send(transaction).message(), "");
}

}  // namespace
}  // namespace kp::proxy
