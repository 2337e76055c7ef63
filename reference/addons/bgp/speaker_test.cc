#include "reference/addons/bgp/speaker.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"

namespace kp::bgp {
namespace {

using api::Value;
using Addresses = std::set<uint32_t>;

const Value kNode = *api::ParseJson(R"({"metadata": {"name": "here"}})");

// For a Service with the external IP 0.0.0.1 and the load balancer 0.0.0.2, which has one endpoint.
Addresses Announced(const char* policy, const char* endpoint, const char* mode = "VIP", const Value& node = kNode) {
  const Value service =
      api::Obj({{"spec", api::Obj({{"externalTrafficPolicy", policy}, {"externalIPs", api::Arr({"0.0.0.1"})}})}})
          .With({"status", "loadBalancer", "ingress"}, api::Arr({api::Obj({{"ip", "0.0.0.2"}, {"ipMode", mode}})}));
  const Value slice = *api::ParseJson(
      R"({"metadata": {"namespace": "n", "labels": {"kubernetes.io/service-name": "s"}}, "addressType": "IPv4"})");
  return AddressesToAnnounce(node, {{"n/s", service}},
                             {{"n/s-1", slice.With("endpoints", api::Arr({*api::ParseJson(endpoint)}))}});
}

TEST(Speaker, AnnouncesWhatTheNodeCanDeliver) {
  EXPECT_EQ(Announced("Cluster", R"({"nodeName": "there"})"), (Addresses{1, 2}));
  EXPECT_EQ(Announced("Local", R"({"nodeName": "here"})"), (Addresses{1, 2}));
  EXPECT_EQ(Announced("Local", R"({"nodeName": "there"})"), Addresses{});
  EXPECT_EQ(Announced("Cluster", R"({"nodeName": "here", "conditions": {"ready": false}})"), Addresses{});
  EXPECT_EQ(Announced("Cluster", "{}", "Proxy"), Addresses{1});
}

TEST(Speaker, IsSilentOnNodesThatAreExcludedOrGone) {
  const Value excluded =
      kNode.With({"metadata", "labels", "node.kubernetes.io/exclude-from-external-load-balancers"}, "");
  EXPECT_EQ(Announced("Cluster", "{}", "VIP", excluded), Addresses{});
  EXPECT_EQ(Announced("Cluster", "{}", "VIP", Value()), Addresses{});
}

}  // namespace
}  // namespace kp::bgp
