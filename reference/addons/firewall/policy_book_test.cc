#include "reference/addons/firewall/policy_book.h"

#include <gtest/gtest.h>

#include "reference/addons/firewall/judgement.h"
#include "reference/api/codecs/yaml.h"

namespace kp::firewall {
namespace {

using api::Value;

Value Yaml(const std::string& text) {
  const auto value = api::ParseYaml(text);
  CHECK(value.ok()) << value.status().ToString();
  return *value;
}

// On node-1 are web (10.244.1.2) and db (.3), on node-2 a client (10.244.2.2) of another namespace.
class PolicyBookTest : public testing::Test {
 protected:
  void SetUp() override {
    SetPod("shop/web", "1", "10.244.1.2", "app: web", "Running");
    SetPod("shop/db", "1", "10.244.1.3", "app: db", "Running");
    SetPod("users/client", "2", "10.244.2.2", "app: client", "Running");
    book_.SetNamespace("shop", Yaml("metadata: {name: shop, labels: {team: one}}"));
    book_.SetNamespace("users", Yaml("metadata: {name: users, labels: {team: two}}"));
  }
  void SetPod(const std::string& key, const std::string& node, const std::string& address, const std::string& labels,
              const std::string& phase) {
    const std::string ns = key.substr(0, key.find('/'));
    book_.SetPod(key, Yaml("{metadata: {name: " + key.substr(ns.size() + 1) + ", namespace: " + ns + ", labels: {" +
                           labels + "}}, spec: {nodeName: node-" + node +
                           ", containers: [{name: c, ports: [{name: http, containerPort: 8080}]}]}, status: {podIP: " +
                           address + ", phase: " + phase + "}}"));
  }
  void SetPolicy(const std::string& name, const std::string& spec) {
    book_.SetPolicy("shop/" + name, Yaml("{metadata: {name: " + name + ", namespace: shop}, spec: " + spec + "}"));
  }
  Judgement Ask(const std::string& from, const std::string& to, uint16_t port = 8080) {
    const std::map<Ip, std::string> nodes = {{*ParseIpv4("10.243.0.1"), "node-1"},
                                             {*ParseIpv4("10.243.0.2"), "node-2"}};
    return Judge(book_, nodes, {*ParseIpv4(from), *ParseIpv4(to), Protocol::kTcp, port});
  }

  PolicyBook book_;
};

TEST_F(PolicyBookTest, TellsWhichPoliciesDecide) {
  EXPECT_TRUE(Ask("10.244.2.2", "10.244.1.2").ingress.policies.empty());
  SetPolicy("closed", "{podSelector: {}, policyTypes: [Ingress]}");
  SetPolicy("web",
            "{podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress], ingress: [{from: "
            "[{namespaceSelector: {matchLabels: {team: two}}}], ports: [{port: http}]}]}");
  const Judgement allowed = Ask("10.244.2.2", "10.244.1.2");
  EXPECT_TRUE(allowed.allowed());
  EXPECT_EQ(allowed.ingress.policies, std::vector<std::string>{"shop/web"});
  const Judgement denied = Ask("10.244.2.2", "10.244.1.2", 80);
  EXPECT_FALSE(denied.allowed());
  EXPECT_EQ(denied.ingress.policies, (std::vector<std::string>{"shop/closed", "shop/web"}));
  EXPECT_FALSE(Ask("10.244.1.2", "10.244.1.3").allowed());
  EXPECT_TRUE(Ask("10.244.1.3", "10.244.1.3").allowed()) << "to itself";
  EXPECT_TRUE(Ask("10.243.0.1", "10.244.1.3").allowed()) << "from its own node";
  EXPECT_FALSE(Ask("10.243.0.2", "10.244.1.3").allowed()) << "from another node";
}

// Caches of groups must not outlive what they were made of.
TEST_F(PolicyBookTest, FollowsPodsAndNamespaces) {
  SetPolicy("p",
            "{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {}, namespaceSelector: "
            "{matchLabels: {team: two}}}]}]}");
  EXPECT_TRUE(Ask("10.244.2.2", "10.244.1.2").allowed());
  SetPod("users/late", "2", "10.244.2.3", "app: late", "Running");
  EXPECT_TRUE(Ask("10.244.2.3", "10.244.1.2").allowed()) << "a pod that came later";
  SetPod("users/late", "2", "10.244.2.3", "app: late", "Succeeded");
  EXPECT_FALSE(Ask("10.244.2.3", "10.244.1.2").allowed()) << "its address may be another pod's now";
  EXPECT_TRUE(book_.SetNamespace("users", Yaml("metadata: {name: users, labels: {team: one}}")));
  EXPECT_FALSE(Ask("10.244.2.2", "10.244.1.2").allowed());
  EXPECT_FALSE(book_.SetNamespace("users", Yaml("metadata: {name: users, labels: {team: one}, generation: 7}")));
  EXPECT_TRUE(book_.SetPolicy("shop/p", {}));
  EXPECT_TRUE(book_.empty() && Ask("10.244.2.2", "10.244.1.2").allowed());
}

TEST_F(PolicyBookTest, FollowsTheSelectorOfAPolicyAndTheLabelsOfItsPods) {
  const auto is_open = [this](const char* pod) { return Ask("10.244.2.2", pod).allowed(); };
  SetPolicy("other", "{podSelector: {matchLabels: {app: none}}, policyTypes: [Ingress]}");
  EXPECT_TRUE(is_open("10.244.1.2"));
  SetPolicy("p", "{podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}");
  EXPECT_TRUE(!is_open("10.244.1.2") && is_open("10.244.1.3"));
  SetPolicy("p", "{podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress]}");
  EXPECT_TRUE(is_open("10.244.1.2") && !is_open("10.244.1.3"));
  SetPod("shop/web", "1", "10.244.1.2", "app: db", "Running");
  EXPECT_FALSE(is_open("10.244.1.2"));
  book_.SetPolicy("shop/p", {});
  EXPECT_TRUE(is_open("10.244.1.2") && is_open("10.244.1.3"));
}

TEST_F(PolicyBookTest, NamesTheDomainsThatCouldAllowAConnection) {
  book_.SetPolicy("shop/p", Yaml("{metadata: {name: p, namespace: shop, annotations: {kubeproof.dev/egress-domains: "
                                 "'a.org:443, b.org'}}, spec: {policyTypes: [Egress]}}"));
  const Judgement judgement = Ask("10.244.1.2", "192.0.2.1", 80);
  EXPECT_FALSE(judgement.allowed());
  EXPECT_EQ(judgement.egress.domains, std::vector<std::string>{"b.org"});
}

// Watches leave out an empty selector.
TEST_F(PolicyBookTest, WithoutASelectorItIsForAllPods) {
  SetPolicy("p", "{policyTypes: [Ingress]}");
  EXPECT_FALSE(Ask("10.244.2.2", "10.244.1.2").allowed());
}

TEST_F(PolicyBookTest, ABlockOfTheOtherFamilyAllowsNobody) {
  SetPolicy("p", "{podSelector: {}, policyTypes: [Ingress], ingress: [{from: [{ipBlock: {cidr: '::/0'}}]}]}");
  EXPECT_FALSE(Ask("10.244.2.2", "10.244.1.2").allowed());
}

}  // namespace
}  // namespace kp::firewall
