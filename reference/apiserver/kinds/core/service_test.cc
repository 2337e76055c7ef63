#include "reference/apiserver/kinds/core/service_fields.h"
#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

// A service with an address and a port, unless `spec` says otherwise.
Value ServiceOf(const std::string& spec, const std::string& metadata = "") {
  Value service = FromYaml("{metadata: {" + metadata +
                           "}, spec: {type: ClusterIP, clusterIP: 10.0.0.1, ports: [{port: 80, "
                           "protocol: TCP}]}}");
  const Value said = FromYaml("{" + spec + "}");
  for (const api::Member& field : said.members()) service = service.With({"spec", field.key.text()}, field.value);
  return HooksFor("Service").defaults(service);
}

std::string ServiceComplaints(const std::string& spec) { return Listed(CheckService(ServiceOf(spec)), "spec."); }

TEST(Service, PortsHaveTargetsAndNodePortsOfTheirOwn) {
  const auto judge = [](const std::string& fields) {
    return ServiceComplaints("type: NodePort, ports: [{port: 80, protocol: TCP, name: a, " + fields + "}]");
  };
  ExpectComplaints(
      judge, {{"targetPort: 65535", ""},
              {"targetPort: 65536", "ports[0].targetPort Invalid"},
              {"targetPort: -1", "ports[0].targetPort Invalid"},
              {"targetPort: a", ""},
              {"nodePort: 30080}, {port: 81, name: b, protocol: UDP, nodePort: 30080", ""},
              {"nodePort: 30080}, {port: 81, name: b, protocol: TCP, nodePort: 30080", "ports[1].nodePort Duplicate"}});
  EXPECT_EQ(
      ServiceOf(
          "ports: [{port: 80, targetPort: ''}, {port: 81, targetPort: 0}, {port: 82, targetPort: 1}]")["spec"]["ports"],
      FromYaml("[{port: 80, targetPort: 80}, {port: 81, targetPort: 81}, {port: 82, targetPort: 1}]"));
}

TEST(Service, ANameOfOthersHasNoAddresses) {
  const auto judge = [](const std::string& spec) {
    return Listed(CheckService(FromYaml("spec: {type: ExternalName, " + spec + "}")), "spec.");
  };
  ExpectComplaints(judge, {{"externalName: a", ""},
                           {"externalName: a., clusterIPs: [10.0.0.1]", "clusterIPs Forbidden"},
                           {"externalName: a, ipFamilies: [IPv4]", "ipFamilies Forbidden"},
                           {"externalName: A", "externalName Invalid"}});
}

TEST(Service, RangesMayStandInAnAnnotation) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    const Value service = ServiceOf(given.substr(slash + 3),
                                    "annotations: {service.beta.kubernetes.io/load-balancer-"
                                    "source-ranges: '" +
                                        given.substr(0, slash) + "'}");
    return Listed(CheckService(service));
  };
  const std::string key = "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges] ";
  const std::string balanced = "type: LoadBalancer";
  ExpectComplaints(judge, {{"10.0.0.0/8, 11.0.0.0/8 / " + balanced, ""},
                           {"10.0.0.0/8, a / " + balanced, key + "Invalid"},
                           {"  / " + balanced, ""},
                           {"10.0.0.0/8 / type: NodePort", key + "Forbidden"},
                           {"a / " + balanced + ", loadBalancerSourceRanges: [10.0.0.0/8]", ""}});
}

TEST(Service, TopologyIsSaidOnce) {
  const auto judge = [](const std::string& annotations) {
    return Listed(CheckService(ServiceOf("", "annotations: {" + annotations + "}")));
  };
  const std::string mode = "service.kubernetes.io/topology-mode: Auto";
  const std::string hints = "service.kubernetes.io/topology-aware-hints: ";
  ExpectComplaints(
      judge, {{mode, ""},
              {hints + "Auto", ""},
              {mode + ", " + hints + "Auto", ""},
              {mode + ", " + hints + "Disabled", "metadata.annotations[service.kubernetes.io/topology-mode] Invalid"}});
}

// Source: kubernetes pkg/apis/core/validation ValidateServiceClusterIPsRelatedFields.
TEST(Service, AddressesAreOfTheirFamilies) {
  const std::string none = "clusterIP: None, ";
  ExpectComplaints(
      ServiceComplaints,
      {{"", ""},
       {"clusterIP: 'fd00::1'", ""},
       {"ipFamilies: [IPv4, IPv4], ipFamilyPolicy: PreferDualStack", "ipFamilies[1] Duplicate"},
       {none + "ipFamilies: [IPv4, IPv6], ipFamilyPolicy: SingleStack", "ipFamilyPolicy Invalid"},
       {none + "clusterIPs: [None, None]", "clusterIPs Invalid"},
       {"clusterIPs: [10.0.0.1, 10.0.0.2], ipFamilyPolicy: PreferDualStack", "clusterIPs Invalid"},
       {"clusterIPs: [10.0.0.1, 'fd00::1'], ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4, IPv6]", ""},
       {"clusterIPs: [10.0.0.1, 'fd00::1', 10.0.0.2], ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv4, IPv6]",
        "clusterIPs Invalid, clusterIPs Invalid"},
       {"clusterIPs: [10.0.0.1, 'fd00::1'], ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv6, IPv4]",
        "clusterIPs[0] Invalid, clusterIPs[1] Invalid"}});
}

TEST(Service, WithoutEndpointsOfItsOwnItHasBothFamilies) {
  const auto families = [](const std::string& spec) {
    return ServiceOf("clusterIP: None, " + spec)["spec"]["ipFamilies"];
  };
  EXPECT_EQ(families(""), FromYaml("[IPv4, IPv6]"));
  EXPECT_EQ(families("ipFamilies: [IPv6]"), FromYaml("[IPv6, IPv4]"));
  EXPECT_EQ(families("ipFamilies: [IPv6, IPv4]"), FromYaml("[IPv6, IPv4]"));
  EXPECT_EQ(families("ipFamilyPolicy: SingleStack"), FromYaml("[IPv4]"));
  EXPECT_EQ(families("selector: {a: b}"), FromYaml("[IPv4]"));
}

TEST(Service, ALoadBalancerIsReachedAtAnAddressOrAName) {
  const auto judge = [](const std::string& ingress) {
    const Value service =
        FromYaml("{spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: [{" + ingress + "}]}}}");
    return Listed(CheckServiceStatus(HooksFor("Service").defaults(service), service),
                  "status.loadBalancer.ingress[0].");
  };
  ExpectComplaints(judge, {{"ip: 192.0.2.1", ""},
                           {"ip: 192.0.2.1, ipMode: Proxy", ""},
                           {"ip: 192.0.2.1, ipMode: VIP, hostname: a", ""},
                           {"hostname: A", "hostname Invalid"},
                           {"hostname: 192.0.2.1", "hostname Invalid"}});
  EXPECT_EQ(Listed(CheckServiceStatus(FromYaml("spec: {type: ClusterIP}"), Value())), "");
}

// ---- updates ----

// What is stored of `now`, sent by a client to a service `old`.
Value Kept(const std::string& old, const std::string& now) {
  return HooksFor("Service").prepare_update({}, FromYaml("spec: {" + now + "}"),
                                            FromYaml("spec: {" + old + "}"))["spec"];
}

const std::string kAddress =
    "clusterIP: 10.0.0.1, clusterIPs: [10.0.0.1], ipFamilies: [IPv4], ipFamilyPolicy: SingleStack";

TEST(ServiceUpdate, KeepsAddressesThatTheClientLeavesOut) {
  const std::string old = "type: ClusterIP, " + kAddress;
  const Value kept = Kept(old, "type: ClusterIP");
  EXPECT_EQ(kept["clusterIP"], Value("10.0.0.1"));
  EXPECT_EQ(kept["clusterIPs"], FromYaml("[10.0.0.1]"));
  EXPECT_EQ(kept["ipFamilyPolicy"], Value("SingleStack"));
  const Value other = Kept(old, "type: ClusterIP, clusterIP: 10.0.0.2, clusterIPs: [10.0.0.1]");
  EXPECT_EQ(other["clusterIPs"], FromYaml("[10.0.0.2]")) << "it knows one of the fields alone";
  EXPECT_FALSE(Kept("type: ExternalName, externalName: a", "type: ClusterIP").Has("clusterIP"));
}

TEST(ServiceUpdate, PortsKeepTheirNodePortsByName) {
  const std::string old = "type: NodePort, ports: [{name: a, port: 1, nodePort: 31}, {name: b, port: 2, nodePort: 32}]";
  const auto ports = [&](const std::string& now) { return Kept(old, now)["ports"]; };
  const auto number = [&](const std::string& now, int i) { return ports(now)[i]["nodePort"].AsInt(); };
  const std::string turned = "type: NodePort, ports: [{name: b, port: 2}, {name: a, port: 1}, {name: c, port: 3}]";
  EXPECT_EQ(number(turned, 0), 32);
  EXPECT_EQ(number(turned, 1), 31);
  EXPECT_EQ(number(turned, 2), 0);
  const std::string taken = "type: NodePort, ports: [{name: a, port: 1}, {name: c, port: 3, nodePort: 31}]";
  EXPECT_EQ(number(taken, 0), 0) << "another port asks for that number";
  EXPECT_EQ(number("type: ClusterIP, ports: [{name: a, port: 1}]", 0), 0);
}

TEST(ServiceUpdate, ATypeTakesItsFieldsAlong) {
  const std::string old =
      "type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 33, loadBalancerClass: "
      "a/b, allocateLoadBalancerNodePorts: true, ports: [{port: 1, nodePort: 31}]";
  EXPECT_EQ(Kept(old, "type: LoadBalancer, externalTrafficPolicy: Local")["healthCheckNodePort"], Value(33));
  const std::string same = old.substr(old.find(','));
  const Value inside = Kept(old, "type: ClusterIP" + same);
  for (const char* field :
       {"externalTrafficPolicy", "healthCheckNodePort", "loadBalancerClass", "allocateLoadBalancerNodePorts"}) {
    EXPECT_FALSE(inside.Has(field)) << field;
  }
  EXPECT_FALSE(inside["ports"][0].Has("nodePort"));
  const Value asked = Kept(old, "type: ClusterIP, ports: [{port: 1, nodePort: 35}], loadBalancerClass: c/d");
  EXPECT_EQ(asked["ports"][0]["nodePort"], Value(35)) << "the client is told that it makes no sense";
  EXPECT_EQ(asked["loadBalancerClass"], Value("c/d"));
  const Value status = FromYaml("{spec: {type: ClusterIP}, status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}");
  EXPECT_TRUE(HooksFor("Service").prepare_update({}, status, status)["status"]["loadBalancer"].empty());
}

TEST(ServiceUpdate, TheSecondFamilyGoesWithTheWishForOne) {
  const std::string both = "type: ClusterIP, clusterIP: None, ipFamilies: [IPv4, IPv6], ipFamilyPolicy: ";
  EXPECT_EQ(Kept(both + "PreferDualStack", both + "SingleStack")["ipFamilies"], FromYaml("[IPv4]"));
  EXPECT_EQ(Kept(both + "PreferDualStack", both + "PreferDualStack")["ipFamilies"], FromYaml("[IPv4, IPv6]"));
}

TEST(ServiceUpdate, SomeFieldsStay) {
  const auto judge = [](const std::string& given) {
    const size_t arrow = given.find(" -> ");
    return Listed(CheckServiceUpdate(FromYaml("spec: {" + given.substr(arrow + 4) + "}"),
                                     FromYaml("spec: {" + given.substr(0, arrow) + "}")),
                  "spec.");
  };
  const std::string balanced = "type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: ";
  ExpectComplaints(judge,
                   {{"clusterIPs: [a] -> clusterIPs: [a]", ""},
                    {"clusterIPs: [a] -> clusterIPs: [b]", "clusterIPs[0] Invalid"},
                    {"clusterIPs: [a] -> clusterIPs: [a, b]", ""},
                    {"clusterIPs: [a] -> type: ClusterIP", "clusterIPs[0] Invalid"},
                    {"clusterIPs: [None] -> clusterIPs: [a]", "clusterIPs[0] Invalid"},
                    {"clusterIPs: [a] -> type: ExternalName", ""},
                    {"type: ExternalName -> clusterIPs: [a]", ""},
                    {balanced + "1 -> " + balanced + "1", ""},
                    {balanced + "1 -> " + balanced + "2", "healthCheckNodePort Forbidden"},
                    {balanced + "1 -> type: LoadBalancer, healthCheckNodePort: 2", ""},
                    {"type: LoadBalancer, loadBalancerClass: a -> type: LoadBalancer", "loadBalancerClass Invalid"},
                    {"type: LoadBalancer, loadBalancerClass: a -> type: NodePort", ""}});
}

}  // namespace
}  // namespace kp::apiserver
