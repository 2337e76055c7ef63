#include "chaos/experiments/runner/plan/peer_choice.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

constexpr char kPeerPods[] = R"(
- {metadata: {name: a, labels: {app: db}}, status: {podIPs: [{ip: 10.1.0.2}, {ip: "fd00::2"}]}}
- {metadata: {name: b, labels: {app: db}}, status: {podIPs: [{ip: 10.1.0.3}]}}
- {metadata: {name: ended, labels: {app: db}}, status: {phase: Failed, podIPs: [{ip: 10.1.0.4}]}}
- {metadata: {name: waits, labels: {app: db}}}
- {metadata: {name: web, labels: {app: web}}, status: {podIPs: [{ip: 10.1.0.5}]}})";
constexpr char kPeerNodes[] = R"(
- metadata: {name: one}
  status: {addresses: [{type: Hostname, address: one}, {type: InternalIP, address: 10.0.0.1}]})";

Result<Experiment> WithPeers(const std::string& fault) {
  return Experiment::Parse(
      "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {steadyState: [{name: answers, "
      "path: /readyz}], faults: [{" +
      fault + "}]}}");
}

std::string DrawnPeers(const std::string& peers, const char* objects) {
  const Experiment experiment = WithPeers("fault: partition, objects: {}, peers: " + peers).value();
  Random random(1);
  const auto drawn = experiment.faults[0].node->peers->Draw(api::ParseYaml(objects).value(), random);
  return drawn.ok() ? *drawn : drawn.status().message();
}

TEST(PeerChoice, HasTheAddressesOfWhatRuns) {
  EXPECT_EQ(DrawnPeers("{selector: app=db}", kPeerPods), "10.1.0.2,10.1.0.3,fd00::2");
  EXPECT_EQ(DrawnPeers("{names: [b, web]}", kPeerPods), "10.1.0.3,10.1.0.5");
  EXPECT_EQ(DrawnPeers("{kind: Node}", kPeerNodes), "10.0.0.1");
  for (const std::string count : {"1", "50%"}) {
    EXPECT_THAT(DrawnPeers("{names: [b, web], count: " + count + "}", kPeerPods),
                testing::AnyOf("10.1.0.3", "10.1.0.5"));
  }
}

TEST(PeerChoice, NobodyIsNotEverybody) {
  EXPECT_EQ(DrawnPeers("{selector: app=db, names: [waits]}", kPeerPods),
            "no peer has an address: all of the pods in default with app=db named waits");
}

TEST(PeerChoice, IsRefusedWhereItWouldLimitNothing) {
  const auto error = [](const std::string& fault) { return WithPeers(fault).status().message(); };
  EXPECT_EQ(error("fault: pause, objects: {}, peers: {}"), "spec.faults[0]: pause has no peer");
  EXPECT_EQ(error("fault: partition, peers: {}"), "spec.faults[0].peers: partition does not take this field here");
  EXPECT_EQ(error("fault: loss, objects: {}, peer: 10.0.0.1, peers: {}"), "spec.faults[0]: use either peer or peers");
  EXPECT_THAT(error("fault: loss, objects: {}, peers: {selector: 'a in'}"), testing::HasSubstr("peers.selector: "));
  EXPECT_THAT(error("fault: loss, objects: {}, peer: '10.0.0.1,'"), testing::HasSubstr("an address is missing"));
  const Experiment of_nodes = WithPeers("fault: partition, objects: {kind: Node}, peers: {kind: Node}").value();
  EXPECT_TRUE(of_nodes.NeedsAgents(fixtures::Backend::kSim));
}

TEST(PeerChoice, IncludesTheServicesThatLeadOnlyToItsPods) {
  const api::Value pods = *api::ParseYaml(R"(
- {metadata: {name: a, labels: {app: db, tier: data}}, status: {podIPs: [{ip: 10.1.0.1}]}}
- {metadata: {name: b, labels: {app: queue, tier: data}}, status: {podIPs: [{ip: 10.1.0.2}]}}
)");
  const api::Value services = *api::ParseYaml(R"(
- {metadata: {name: db}, spec: {selector: {app: db}, clusterIPs: [10.96.0.1]}}
- {metadata: {name: peers}, spec: {selector: {app: db}, clusterIPs: [None]}}
- {metadata: {name: data}, spec: {selector: {tier: data}, clusterIPs: [10.96.0.2]}}
)");
  Random random(1);
  EXPECT_EQ(*PeerChoice::Parse(*api::ParseYaml("{selector: app=db, count: all}"))->Draw(pods, random, services),
            "10.1.0.1,10.96.0.1");
  const auto named = PeerChoice::OfHostName("data.shop.svc.cluster.local");
  ASSERT_TRUE(named);
  EXPECT_EQ(named->ToString(), "the Service data in shop");
  EXPECT_EQ(*named->Draw(pods, random, services), "10.1.0.1,10.1.0.2,10.96.0.2");
  EXPECT_FALSE(named->Draw(pods, random, {}).ok());
  EXPECT_FALSE(PeerChoice::OfHostName("db.example.com"));
}

}  // namespace
}  // namespace kp::chaos
