#include "reference/apiserver/nodes/http_proxy.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

std::string Text(const api::ApiResult<std::string>& address) {
  return address.ok() ? *address : address.error().message();
}

TEST(HttpProxy, NameMayTellProtocolAndPort) {
  const auto whole = ProxyName::Parse("https:web:metrics");
  ASSERT_TRUE(whole.ok());
  EXPECT_TRUE(whole->tls);
  EXPECT_EQ(whole->name + " " + whole->port, "web metrics");
  EXPECT_EQ(ProxyName::Parse("web:80")->port, "80");
  EXPECT_EQ(ProxyName::Parse("web")->port, "");
  EXPECT_EQ(ProxyName::Parse(":web:80")->name, "web");
  for (const char* bad : {"", ":80", "ftp:web:21", "http:web:80:90"}) EXPECT_FALSE(ProxyName::Parse(bad).ok()) << bad;
}

TEST(HttpProxy, PodIsReachedAtItsFirstPortUnlessAnotherIsNamed) {
  const api::Value pod = *api::ParseYaml(
      "spec: {containers: [{name: a}, {name: b, ports: "
      "[{containerPort: 8080}, {containerPort: 9090}]}]}\n"
      "status: {podIP: 10.0.0.7}\n");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("a"), pod)), "10.0.0.7:8080");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("a:9090"), pod)), "10.0.0.7:9090");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("a"), pod.Without("status"))), "pod \"a\" has no address yet");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("a:web"), pod)), "invalid port \"web\"");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("a"), pod.With({"status", "podIP"}, "127.0.0.1"))),
            "address not allowed");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("a"), pod.Without("spec"))), "10.0.0.7:80");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("https:a:"), pod.Without("spec"))), "10.0.0.7:443");
}

TEST(HttpProxy, NodeIsReachedAtOtherPortsByItsInternalAddress) {
  const api::Value node = *api::ParseYaml(
      "status: {addresses: [{type: InternalDNS, address: localhost}, {type: InternalIP, address: 10.243.0.1}]}");
  EXPECT_EQ(Text(NodeProxyAddress(*ProxyName::Parse("n:9100"), node)), "10.243.0.1:9100");
  EXPECT_EQ(Text(NodeProxyAddress(*ProxyName::Parse("n:web"), node)), "invalid port \"web\"");
  EXPECT_EQ(Text(NodeProxyAddress(*ProxyName::Parse("n:9100"), {})), "address not allowed");
  const api::Value local = *api::ParseYaml("status: {addresses: [{type: InternalIP, address: 127.0.0.1}]}");
  EXPECT_EQ(Text(NodeProxyAddress(*ProxyName::Parse("n:9100"), local)), "address not allowed");
}

TEST(HttpProxy, LeavesAddressesAloneThatAreNoHostsOfTheCluster) {
  for (const char* good : {"10.0.0.1", "192.168.3.4", "169.253.0.1", "8.8.8.8", "223.255.255.255"}) {
    EXPECT_TRUE(IsProxyable(good)) << good;
  }
  for (const char* bad : {"", "name", "0.0.0.0", "127.0.0.1", "169.254.1.1", "224.0.0.1", "255.255.255.255"}) {
    EXPECT_FALSE(IsProxyable(bad)) << bad;
  }
}

TEST(HttpProxy, ServiceIsReachedAtAReadyEndpoint) {
  const api::Value service = *api::ParseYaml("spec: {ports: [{name: web, port: 80}, {name: metrics, port: 90}]}");
  const api::Value endpoints = *api::ParseYaml(
      "subsets: [{addresses: [{ip: 10.0.0.7}, {ip: 10.0.0.8}], "
      "notReadyAddresses: [{ip: 10.0.0.9}],\n"
      "           ports: [{name: web, port: 8080}, {name: "
      "metrics, port: 9090}]}]\n");
  const auto at = [&](const char* name, uint64_t choice = 0) {
    return Text(ProxyAddress(*ProxyName::Parse(name), service, endpoints, choice));
  };
  EXPECT_EQ(at("s:80"), "10.0.0.7:8080");
  EXPECT_EQ(at("s:metrics", 1), "10.0.0.8:9090");
  const api::Value of_ipv6 =
      *api::ParseYaml("subsets: [{addresses: [{ip: 'fd00::7'}], ports: [{name: web, port: 80}]}]");
  EXPECT_EQ(Text(ProxyAddress(*ProxyName::Parse("s:80"), service, of_ipv6, 0)), "[fd00::7]:80");
  EXPECT_EQ(at("s:81"), "no service port 81 found for service \"s\"");
  EXPECT_EQ(at("s:none"), "no endpoints available for service \"s\"");
}

TEST(HttpProxy, TellsWhatCannotBeReached) {
  TestServer t;
  EXPECT_EQ(t.Do("GET", "/api/v1/namespaces/default/pods/none/proxy/")->status, 404);
  t.Do("POST", "/api/v1/namespaces/default/services", R"({"metadata":{"name":"s"},"spec":{"ports":[{"port":80}]}})");
  const std::string proxy = "/api/v1/namespaces/default/services/s:80/proxy";
  const auto reply = t.Do("GET", proxy + "/x");
  EXPECT_EQ(reply->status, 503) << reply->body;
  EXPECT_EQ(t.Do("GET", proxy)->status, 503);
}

TEST(HttpProxy, SendsReadersToTheRootOfAPage) {
  TestServer t;
  t.Do("POST", "/api/v1/namespaces/default/services", R"({"metadata":{"name":"s"},"spec":{"ports":[{"port":80}]}})");
  t.Do("POST", "/api/v1/namespaces/default/endpoints",
       R"({"metadata":{"name":"s"},"subsets":[{"addresses":[{"ip":"10.0.0.7",
           "targetRef":{"kind":"Pod","namespace":"default","name":"p"}}],"ports":[{"port":8080}]}]})");
  const std::string proxy = "/api/v1/namespaces/default/services/s:80/proxy";
  EXPECT_EQ(t.Do("GET", proxy)->status, 503) << "no pod has that address";
  t.Do("POST", "/api/v1/namespaces/default/pods",
       R"({"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}})");
  t.Patch("/api/v1/namespaces/default/pods/p/status", R"({"status":{"podIP":"10.0.0.7"}})");
  const auto root = t.Do("GET", proxy + "?a=b");
  EXPECT_EQ(root->status, 301);
  EXPECT_EQ(root->headers.Get("location"), proxy + "/?a=b");
}

}  // namespace
}  // namespace kp::apiserver
