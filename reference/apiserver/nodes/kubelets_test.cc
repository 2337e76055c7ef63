#include "reference/apiserver/nodes/kubelets.h"

#include "reference/apiserver/kinds/test_rules.h"
#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

TEST(Kubelets, AreAskedForOneContainer) {
  const Value pod = FromYaml(
      "{metadata: {name: p}, spec: {initContainers: [{name: first}], containers: [{name: a}, {name: b}], "
      "ephemeralContainers: [{name: debug}]}}");
  const auto container = [](const Value& of, const char* named) {
    const api::ApiResult<std::string> found = ContainerOf(of, named);
    return found.ok() ? *found : found.error().message();
  };
  for (const char* name : {"first", "a", "b", "debug"}) EXPECT_EQ(container(pod, name), name);
  EXPECT_EQ(container(pod, "c"), "container c is not valid for pod p");
  EXPECT_EQ(container(pod, ""), "a container name must be specified for pod p, choose one of: [first a b debug]");
  EXPECT_EQ(container(pod.With({"spec", "containers"}, FromYaml("[{name: a}]")), ""), "a");
}

// Source: kubernetes cmd/kube-apiserver, --kubelet-preferred-address-types.
TEST(Kubelets, AreWhereTheirNodeSays) {
  const auto address = [](const std::string& addresses, int port = 10250) {
    return KubeletAddress(FromYaml("status: {addresses: [" + addresses +
                                   "], daemonEndpoints: {kubeletEndpoint: {Port: " + std::to_string(port) + "}}}"),
                          ServerOptions().kubelet_address_types);
  };
  const std::string outside = "{type: ExternalIP, address: 192.0.2.1}";
  const std::string inside = outside + ", {type: InternalIP, address: 10.0.0.1}";
  EXPECT_EQ(address(outside), "192.0.2.1:10250");
  EXPECT_EQ(address(inside), "10.0.0.1:10250");
  EXPECT_EQ(address(inside + ", {type: InternalDNS, address: a}"), "a:10250");
  EXPECT_EQ(address("{type: Hostname, address: a}"), "");
  EXPECT_EQ(address(inside, 0), "");
}

TEST(Kubelets, AreOutOfReachWithoutACertificate) {
  TestServer t;
  const std::string pods = "/api/v1/namespaces/default/pods";
  t.Do("POST", "/api/v1/nodes", R"({"metadata":{"name":"n"}})");
  t.Do("POST", pods, R"({"metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}})");
  for (const char* path : {"exec", "attach", "portforward"}) {
    const auto reply = t.Do("GET", pods + "/p/" + path);
    EXPECT_EQ(reply->status, 503) << path;
    EXPECT_NE(reply->body.find("no client certificate for kubelets"), std::string::npos);
    EXPECT_EQ(t.Do("DELETE", pods + "/p/" + path)->status, 405) << path;
  }
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes/n/proxy")->status, 503);
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes/n:9100/proxy")->status, 400) << "it has no address";
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes/m:9100/proxy")->status, 404);
  EXPECT_EQ(t.Do("GET", "/api/v1/nodes/a:b:c:d/proxy")->status, 400);
}

// To run a command takes more than to read a pod, however it is asked for.
TEST(Kubelets, AreForThoseWhoMayCreate) {
  TestServer t;
  t.Do("POST", "/apis/rbac.authorization.k8s.io/v1/clusterroles", R"({"metadata":{"name":"r"},"rules":[
      {"verbs":["get"],"apiGroups":[""],"resources":["pods/exec"]}]})");
  t.Do("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", R"({"metadata":{"name":"b"},
      "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"r"},
      "subjects":[{"kind":"User","name":"eve"}]})");
  t.peer = {.verified = true, .common_name = "eve"};
  EXPECT_EQ(t.Do("GET", "/api/v1/namespaces/default/pods/p/exec")->status, 403);
}

}  // namespace
}  // namespace kp::apiserver
