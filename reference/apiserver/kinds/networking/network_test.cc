// The rules of NetworkPolicies, Ingresses and the addresses of services.
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kGroup[] = "networking.k8s.io";

std::function<std::string(const std::string&)> JudgeOf(const std::string& kind, const std::string& before,
                                                       const std::string& after, const std::string& within) {
  return [=](const std::string& fields) {
    return Listed(HooksFor(kind, kGroup).validate(FromYaml(before + fields + after)), within);
  };
}

TEST(NetworkPolicy, NamesPortsByNumberOrName) {
  const auto judge = JudgeOf("NetworkPolicy", "{spec: {ingress: [{ports: [{", "}]}]}}", "spec.ingress[0].ports[0].");
  ExpectComplaints(judge, {{"port: 80, protocol: UDP", ""},
                           {"protocol: ICMP", "protocol NotSupported"},
                           {"port: 0", "port Invalid"},
                           {"port: 80, endPort: 90", ""},
                           {"port: 80, endPort: 70", "endPort Invalid"},
                           {"port: http", ""},
                           {"port: http, endPort: 90", "endPort Invalid"},
                           {"port: a_b", "port Invalid"},
                           {"endPort: 90", "endPort Invalid"}});
}

TEST(NetworkPolicy, NamesPeersByLabelsOrAddress) {
  const auto judge = JudgeOf("NetworkPolicy", "{spec: {egress: [{to: [{", "}]}]}}", "spec.egress[0].to[0].");
  ExpectComplaints(judge, {{"podSelector: {}, namespaceSelector: {}", ""},
                           {"ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}", ""},
                           {"ipBlock: {cidr: 10.0.0.0/8, except: [11.1.0.0/16]}", "ipBlock.except[0] Invalid"},
                           {"ipBlock: {cidr: 10.0.0.0/8, except: [10.0.0.0/8]}", "ipBlock.except[0] Invalid"},
                           {"ipBlock: {cidr: 10.0.0.0}", "ipBlock.cidr Invalid"},
                           {"ipBlock: {cidr: '2001:db8::/32', except: ['2001:db8:1::/48']}", ""}});
  EXPECT_EQ(judge(""), "spec.egress[0].to[0] Required");
  EXPECT_EQ(judge("podSelector: {}, ipBlock: {cidr: 10.0.0.0/8}"), "spec.egress[0].to[0] Forbidden");
}

TEST(NetworkPolicy, IsForTheDirectionsOfItsRules) {
  const auto types = [](const std::string& spec) {
    return api::ToJson(
        HooksFor("NetworkPolicy", kGroup).defaults(FromYaml("{spec: {" + spec + "}}"))["spec"]["policyTypes"]);
  };
  EXPECT_EQ(types("podSelector: {}"), R"(["Ingress"])");
  EXPECT_EQ(types("egress: [{}]"), R"(["Ingress","Egress"])");
  EXPECT_EQ(types("policyTypes: [Egress]"), R"(["Egress"])");
}

TEST(Ingress, LeadsToServicesOrObjects) {
  const auto judge = JudgeOf("Ingress", "{spec: {defaultBackend: {", "}}}", "spec.defaultBackend.");
  ExpectComplaints(judge, {{"service: {name: web, port: {number: 80}}", ""},
                           {"service: {name: web, port: {name: http}}", ""},
                           {"service: {name: Web, port: {number: 80}}", "service.name Invalid"},
                           {"service: {name: web, port: {number: 70000}}", "service.port.number Invalid"},
                           {"resource: {kind: Bucket, name: a, apiGroup: example.com}", ""},
                           {"resource: {kind: Bucket, name: a/b}", "resource.name Invalid"}});
  for (const char* wrong : {"", "service: {name: web}", "service: {name: web, port: {name: a, number: 1}}",
                            "service: {name: web, port: {number: 1}}, resource: {kind: A, name: a}"}) {
    EXPECT_TRUE(judge(wrong).starts_with("spec.defaultBackend ")) << wrong << ": " << judge(wrong);
  }
}

TEST(Ingress, MatchesPathsAndHosts) {
  const std::string backend = ", backend: {service: {name: web, port: {number: 80}}}";
  const auto path =
      JudgeOf("Ingress", "{spec: {rules: [{http: {paths: [{", backend + "}]}}]}}", "spec.rules[0].http.paths[0].");
  ExpectComplaints(path, {{"pathType: Prefix, path: /a", ""},
                          {"path: /a", "pathType Required"},
                          {"pathType: Regex, path: /a", "pathType NotSupported"},
                          {"pathType: Exact, path: a", "path Invalid"},
                          {"pathType: Exact, path: /a//b", "path Invalid"},
                          {"pathType: Exact, path: /a/..", "path Invalid"},
                          {"pathType: ImplementationSpecific", ""},
                          {"pathType: ImplementationSpecific, path: /a//b", ""}});
  const auto host = JudgeOf("Ingress", "{spec: {rules: [{host: '", "'}]}}", "spec.rules[0].");
  ExpectComplaints(
      host, {{"a.example.com", ""}, {"*.example.com", ""}, {"a.*.com", "host Invalid"}, {"10.0.0.1", "host Invalid"}});
  EXPECT_EQ(JudgeOf("Ingress", "{", "}", "")("spec: {}"), "spec Invalid");
}

TEST(IngressClass, NamesItsControllerWithADomain) {
  const auto judge = JudgeOf("IngressClass", "{spec: {", "}}", "spec.");
  const std::string controller = "controller: example.com/ingress";
  const std::string parameters = controller + ", parameters: {kind: A, name: a, scope: ";
  ExpectComplaints(judge, {{controller, ""},
                           {"controller: ingress", "controller Invalid"},
                           {parameters + "Cluster}", ""},
                           {parameters + "Cluster, namespace: b}", "parameters.namespace Forbidden"},
                           {parameters + "Namespace, namespace: b}", ""},
                           {parameters + "Namespace}", "parameters.namespace Required"},
                           {parameters + "World}", "parameters.scope NotSupported"}});
}

TEST(ServiceCidr, HasARangeOfEachFamilyAtMost) {
  const auto judge = JudgeOf("ServiceCIDR", "{spec: {cidrs: [", "]}}", "spec.");
  ExpectComplaints(judge, {{"10.0.0.0/24", ""},
                           {"10.0.0.0/24, '2001:db8::/64'", ""},
                           {"", "cidrs Required"},
                           {"10.0.0.1/24", "cidrs[0] Invalid"},
                           {"10.0.0.0/24, 10.0.1.0/24", "cidrs Invalid"},
                           {"a, b, c", "cidrs Invalid"}});
}

TEST(ServiceCidr, MayGetTheOtherFamilyLater) {
  const auto judge = [](const std::string& ranges) {
    const Value old = FromYaml("{spec: {cidrs: [10.0.0.0/24]}}");
    return Listed(HooksFor("ServiceCIDR", kGroup).validate_update(FromYaml("{spec: {cidrs: [" + ranges + "]}}"), old),
                  "spec.");
  };
  ExpectComplaints(judge, {{"10.0.0.0/24", ""},
                           {"10.0.0.0/24, '2001:db8::/64'", ""},
                           {"'2001:db8::/64', 10.0.0.0/24", "cidrs[0] Invalid"},
                           {"10.0.1.0/24", "cidrs[0] Invalid"},
                           {"", "cidrs Invalid"}});
}

TEST(IpAddress, IsNamedForItsAddress) {
  const auto& check = HooksFor("IPAddress", kGroup).check_name;
  EXPECT_TRUE(check("10.0.0.1").empty());
  EXPECT_TRUE(check("2001:db8::1").empty());
  EXPECT_FALSE(check("2001:db8:0::1").empty());
  EXPECT_FALSE(check("web").empty());
}

}  // namespace
}  // namespace kp::apiserver
