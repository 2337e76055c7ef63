// Clients outside of the cluster: a load balancer, and the health checks of a node that is being deleted.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/test_image.h"
#include "fixtures/clients/outside_client.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

void ExpectOutsideAnswers(Context& t, const std::string& address, const Names& expected, std::string_view what) {
  t.Eventually(what, [&] {
    Names names;
    for (int i = 0; i < 20; ++i) {
      const auto response = fixtures::GetFromOutside(t.cluster(), address, "/");
      names.insert(response.ok() ? std::string(Trim(response->body)) : kNobody);
    }
    return names == expected;
  });
}

// "10.0.5.1:30123", for each node.
std::vector<std::string> NodePortsOf(Context& t, const Value& service) {
  const std::string port = std::to_string(service["spec"]["ports"][0]["nodePort"].AsInt());
  std::vector<std::string> addresses;
  for (const Value& node : t.MustList(client::kNodes)) {
    if (TakesTestPods(node)) addresses.push_back(At(node["status"]["addresses"][0]["address"].str(), port));
  }
  return addresses;
}

}  // namespace

BEHAVIOUR("services/load-balancer/adds-to-the-other-addresses") {
  t.KeepContainersAlive();
  for (const char* name : {"a", "b"}) t.MustCreate(client::kPods, Server(name));
  // Only a load balancer with an algorithm has an address in the simulated network.
  const Value service =
      t.MustCreate(client::kServices,
                   Service("s", Web())
                       .With({"spec", "type"}, "LoadBalancer")
                       .With({"metadata", "annotations", "kubeproof.dev/load-balancer-algorithm"}, "round-robin"));
  t.Cite("45f466c40c 5cc026b313 378d37787c a697546877");
  const auto address_of = [](const Value& now) { return now["status"]["loadBalancer"]["ingress"][0]["ip"].str(); };
  const Value balanced = t.EventuallyObject(client::kServices, "s", "it has an address",
                                            [&](const Value& now) { return !address_of(now).empty(); });
  ExpectOutsideAnswers(t, At(address_of(balanced), "80"), {"a", "b"}, "both pods answer a client outside");
  t.Cite("378d37787c a697546877");
  for (const std::string& address : NodePortsOf(t, service))
    ExpectAnswers(t, address, {"a", "b"}, "they also answer at " + address);
  t.Cite("378d37787c");
  ExpectAnswers(t, At(service["spec"]["clusterIP"].str(), "80"), {"a", "b"}, "they also answer at the cluster IP");
}

BEHAVIOUR("services/load-balancer/a-deleted-node-fails-only-its-readiness") {
  t.KeepContainersAlive();
  t.MustCreate(client::kPods, Server("a"));
  const Value service = t.MustCreate(
      client::kServices,
      Service("s", Web()).With({"spec", "type"}, "LoadBalancer").With({"spec", "externalTrafficPolicy"}, "Local"));
  const std::string local_port = std::to_string(service["spec"]["healthCheckNodePort"].AsInt());
  const Value pod = AwaitReadyPod(t, "a");
  const auto answers = [&](const std::string& port, const std::string& path, int status) {
    const auto response = fixtures::GetFromOutside(t.cluster(), At(pod["status"]["hostIP"].str(), port), path);
    return response.ok() && response->status == status;
  };
  t.Cite("332947c569");
  t.Eventually("both health checks pass",
               [&] { return answers("10256", "/healthz", 200) && answers(local_port, "/healthz", 200); });
  const std::string node = pod["spec"]["nodeName"].str();
  t.MustPatch(client::kNodes, node, client::PatchType::kMerge,
              Value().With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"})));
  t.MustDelete(client::kNodes, node);
  t.Cite("332947c569 dfb3310761 35a5553046");
  t.Eventually("/healthz answers 503", [&] { return answers("10256", "/healthz", 503); });
  t.Cite("35a5553046");
  t.Eventually("/livez answers 200", [&] { return answers("10256", "/livez", 200); });
  t.Cite("bac441e089");
  t.Eventually("the health check of the Service still passes", [&] { return answers(local_port, "/healthz", 200); });
}

}  // namespace kp::conformance
