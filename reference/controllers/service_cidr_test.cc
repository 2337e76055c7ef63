#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/api/views/conditions.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/test_view.h"

namespace kp::controllers {
namespace {

using api::Value;
using client::kIPAddresses;
using client::kServiceCIDRs;
using client::kServices;
using testing::ElementsAre;
using testing::IsEmpty;

const WallTime kNow = *ParseRfc3339("2025-01-02T00:00:00Z");

Value Yaml(const std::string& text) { return *api::ParseYaml(text); }

class ServiceCidrTest : public testing::Test {
 protected:
  std::vector<std::string> Address(const std::string& key) {
    return Texts(MakeServiceAddressObjects({})->Reconcile(world_.view(), key, kNow));
  }
  Plan Range(const std::string& key, Duration later = 0s) {
    return MakeServiceCidrController({})->Reconcile(world_.view(), key, kNow + later);
  }
  void PutService(const std::string& address) {
    world_.Put(kServices, Yaml("{metadata: {name: s, namespace: ns}, spec: {clusterIP: " + address + ", clusterIPs: [" +
                               address + "]}}"));
  }
  // As the controller makes them.
  void PutAddress(const std::string& address) {
    PutService(address);
    const Plan plan = MakeServiceAddressObjects({})->Reconcile(world_.view(), "ns/s", kNow);
    ASSERT_EQ(plan.writes.size(), 1U);
    world_.Put(kIPAddresses, plan.writes[0].body);
  }
  void PutRange(const std::string& name, const std::string& cidr, const std::string& more = "") {
    world_.Put(kServiceCIDRs, Yaml("{metadata: {name: " + name + more +
                                   ", finalizers: [networking.k8s.io/service-cidr-finalizer]}, spec: {cidrs: [" + cidr +
                                   "]}, status: {}}"));
  }

  TestView world_{{kServices, kIPAddresses, kServiceCIDRs}};
};

TEST_F(ServiceCidrTest, EachAddressOfAServiceIsAnObject) {
  PutService("10.96.0.5");
  EXPECT_THAT(Address("ns/s"), ElementsAre("create ipaddresses 10.96.0.5"));
  PutAddress("10.96.0.5");
  EXPECT_THAT(Address("ns/s"), IsEmpty());
  EXPECT_THAT(Address("10.96.0.5"), IsEmpty());
  PutService("None");
  EXPECT_THAT(Address("ns/s"), IsEmpty());
  EXPECT_THAT(Address("10.96.0.5"), ElementsAre("delete ipaddresses 10.96.0.5"));
}

TEST_F(ServiceCidrTest, AddressesOfOthersStay) {
  world_.Put(kIPAddresses, Yaml("{metadata: {name: 10.96.0.9}, spec: {parentRef: {resource: gateways, name: g}}}"));
  EXPECT_THAT(Address("10.96.0.9"), IsEmpty());
}

TEST_F(ServiceCidrTest, ANewRangeIsReadyOnceItIsKept) {
  world_.Put(kServiceCIDRs, Yaml("{metadata: {name: r}, spec: {cidrs: [10.0.0.0/24]}, status: {}}"));
  EXPECT_THAT(Texts(Range("r")), ElementsAre("update servicecidrs r"));
  PutRange("r", "10.0.0.0/24");
  const Plan plan = Range("r");
  ASSERT_THAT(Texts(plan), ElementsAre("update servicecidrs/status r"));
  EXPECT_TRUE(api::HasCondition(world_.Put(kServiceCIDRs, plan.writes[0].body), "Ready", "True"));
  EXPECT_TRUE(Range("r").empty());
}

TEST_F(ServiceCidrTest, ARangeStaysWhileAddressesNeedIt) {
  const std::string deleted = ", deletionTimestamp: '2025-01-02T00:00:00Z'";
  PutAddress("10.0.0.7");
  PutRange("r", "10.0.0.0/24", deleted);
  EXPECT_EQ(api::ConditionOf(Range("r", 1h).writes.at(0).body, "Ready")["reason"], Value("Terminating"));
  PutRange("larger", "10.0.0.0/16");
  EXPECT_EQ(Range("r", 400ms).requeue_after, 600ms) << "servers may still use it";
  EXPECT_THAT(Texts(Range("r", 1s)), ElementsAre("update servicecidrs r"));
}

TEST_F(ServiceCidrTest, AServiceWaitsForTheAddressOfADeletedOne) {
  const auto delay = [this] {
    return MakeServiceAddressObjects({})->Reconcile(world_.view(), "ns/s", kNow).requeue_after;
  };
  PutAddress("10.96.0.5");
  EXPECT_EQ(delay(), std::nullopt);
  world_.Put(kIPAddresses, world_.Get(kIPAddresses, "10.96.0.5").With({"spec", "parentRef", "name"}, "deleted"));
  EXPECT_EQ(delay(), 1s);
}

}  // namespace
}  // namespace kp::controllers
