#include "reference/apiserver/kinds/core/pod/pod_network.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

TEST(PodNetwork, ResolversHaveRoomForSomeNames) {
  const auto searching = [](const std::string& domains) { return "dnsConfig: {searches: [" + domains + "]}"; };
  std::string many = "a";
  for (int i = 1; i < 32; ++i) many += ", a";
  // Eight of 253 letters, with blanks between them.
  std::string longest = std::string(16, 'a');
  for (int i = 0; i < 8; ++i) longest += ", " + std::string(253, 'a');
  const std::string searches = "dnsConfig.searches Invalid";
  ExpectComplaints(PodComplaints, {{searching(many), ""},
                                   {searching(many + ", a"), searches},
                                   {searching(longest), ""},
                                   {searching("a" + longest), searches},
                                   {searching("., a_b."), ""},
                                   {"dnsConfig: {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3]}", ""}});
}

TEST(PodNetwork, AHostHasANameOf64Letters) {
  EXPECT_EQ(PodComplaints("hostnameOverride: " + std::string(64, 'a')), "");
  EXPECT_EQ(PodComplaints("hostnameOverride: " + std::string(65, 'a')), "hostnameOverride TooLong");
}

TEST(PodNetwork, OnTheNodesNetworkPortsAreThoseOfTheNode) {
  const auto judge = [](const std::string& port) {
    return PodComplaints("hostNetwork: true, containers: [{name: c, image: b, ports: [{" + port + "}]}]");
  };
  ExpectComplaints(judge, {{"containerPort: 80", ""},
                           {"containerPort: 80, hostPort: 80", ""},
                           {"containerPort: 80, hostPort: 81", "containers[0].ports[0].hostPort Invalid"}});
}

TEST(PodSpec, GroupsAndGatesHaveNames) {
  const auto responders = [](int count) {
    std::string list = "evictionResponders: [";
    for (int i = 0; i < count; ++i) list += (i > 0 ? ", " : "") + std::string("{name: a.b/c}");
    return list + "]";
  };
  ExpectComplaints(PodComplaints,
                   {{responders(10), ""},
                    {responders(11), "evictionResponders TooMany"},
                    {"evictionResponders: [{priority: 1}]", ""},
                    {"evictionResponders: [{name: a.b/c d}]", "evictionResponders[0].name Invalid"},
                    {"schedulingGroup: {podGroupName: A}", "schedulingGroup.podGroupName Invalid"},
                    {"readinessGates: [{conditionType: a b}]", "readinessGates[0].conditionType Invalid"},
                    {"nodeSelector: {a b: c}", "nodeSelector Invalid"}});
}

TEST(PodSpec, OfATemplateHasItsAnnotationsChecked) {
  const api::Value pod = FromYaml(
      "{metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: much}}, spec: {containers: [{name: c, "
      "image: "
      "b}]}}");
  EXPECT_EQ(Listed(CheckPodTemplate(pod, "template")),
            "template.annotations[controller.kubernetes.io/pod-deletion-cost] Invalid");
}

}  // namespace
}  // namespace kp::apiserver
