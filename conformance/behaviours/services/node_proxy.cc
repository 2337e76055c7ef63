// The duties of a node's Service proxy besides routing new connections: UDP flows, opt-out labels and its health port.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/test_image.h"
#include "fixtures/clients/outside_client.h"

namespace kp::conformance {

using client::kEndpointSlices;
using client::kPods;
using client::kServices;

namespace {

// A null value removes the label.
void PatchOneLabel(Context& t, const client::Resource& resource, const std::string& name, std::string_view key,
                   const Value& value) {
  t.MustPatch(resource, name, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{key, value}})}})}}));
}

// Starts the pod "to-SERVER". It sends to each address from one source port until that server answers.
void StartFlows(Context& t, const std::string& cluster_ip, const std::string& node_port, const std::string& server) {
  const Value pod = PodOf("to-" + server, {Container("c", {"tell", kSend, cluster_ip, server}),
                                           Container("node-port", {"tell", kSend, node_port, server})});
  // On the node that has this node port.
  const Value node = t.MustGet(kPods, "a")["spec"]["nodeName"];
  t.MustCreate(kPods, WithPolicy(pod, "Never").With({"spec", "nodeName"}, node));
  t.EventuallyObject(kPods, NameOf(pod), "the client has started",
                     [](const Value& now) { return !HasPhase(now, "Pending"); });
  t.Sleep(2s);
}

void AwaitFlows(Context& t, const std::string& server) {
  const Value pod = t.EventuallyObject(
      kPods, "to-" + server, "both flows reach pod " + server,
      [](const Value& now) { return HasPhase(now, "Succeeded") || HasPhase(now, "Failed"); }, 60s);
  if (StatusOf(pod, "c")["state"]["terminated"]["exitCode"].AsInt() == 2) {
    t.NotApplicable(TestImage() + " is of an earlier release: it cannot keep a UDP flow");
  }
  t.Expect(HasPhase(pod, "Succeeded"), "the client has had both answers");
}

}  // namespace

BEHAVIOUR("services/traffic/udp-flows-follow-the-endpoints") {
  t.KeepContainersAlive();
  const Value ports = Arr({Obj({{"port", 80}, {"protocol", "UDP"}})});
  const Value service = t.MustCreate(
      kServices,
      Service("s", Obj({{"role", "server"}})).With({"spec", "type"}, "NodePort").With({"spec", "ports"}, ports));
  for (const char* name : {"a", "b"}) t.MustCreate(kPods, Server(name));
  AwaitReadyPod(t, "b");
  const std::string node_ip = AwaitReadyPod(t, "a")["status"]["hostIP"].str();
  const std::string node_port = At(node_ip, std::to_string(service["spec"]["ports"][0]["nodePort"].AsInt()));
  const std::string cluster_ip = At(service["spec"]["clusterIP"].str(), "80");
  t.Step("send datagrams before the Service has an endpoint");
  StartFlows(t, cluster_ip, node_port, "a");
  PatchOneLabel(t, kPods, "a", "role", "server");
  t.Cite("8623e3ee17");
  AwaitFlows(t, "a");
  t.EndCitation();
  t.Step("send datagrams while another pod replaces the endpoint");
  StartFlows(t, cluster_ip, node_port, "b");
  PatchOneLabel(t, kPods, "b", "role", "server");
  t.Sleep(1s);
  PatchOneLabel(t, kPods, "a", "role", Value());
  AwaitFlows(t, "b");
}

BEHAVIOUR("services/traffic/labels-turn-the-proxy-off") {
  t.KeepContainersAlive();
  const Value ports = Arr({Obj({{"name", "web"}, {"port", 80}})});
  const Value service = t.MustCreate(kServices, Service("s", Value()).With({"spec", "ports"}, ports));
  const std::string host = At(service["spec"]["clusterIP"].str(), "80");
  t.MustCreate(kPods, Server("a"));
  const Value address = AwaitReadyPod(t, "a")["status"]["podIP"];
  t.MustCreate(kEndpointSlices, WithLabels(Named("s"), Obj({{"kubernetes.io/service-name", "s"}}))
                                    .With("addressType", service["spec"]["ipFamilies"][0])
                                    .With("ports", ports)
                                    .With("endpoints", Arr({Obj({{"addresses", Arr({address})}})})));
  ExpectAnswers(t, host, {"a"}, "the pod answers");
  for (const auto& [resource, label] : {std::pair(&kEndpointSlices, "service.kubernetes.io/headless"),
                                        std::pair(&kServices, "service.kubernetes.io/service-proxy-name")}) {
    PatchOneLabel(t, *resource, "s", label, "other");
    t.Cite("25cc8c114d");
    ExpectAnswers(t, host, {kNobody}, "nothing answers with the label " + std::string(label));
    PatchOneLabel(t, *resource, "s", label, Value());
    ExpectAnswers(t, host, {"a"}, "the pod answers again without the label");
    t.EndCitation();
  }
}

BEHAVIOUR("services/load-balancer/proxy-health-drains-a-node") {
  t.MustCreate(kPods, Pod("p"));
  const Value pod = AwaitReadyPod(t, "p");
  const std::string node = pod["spec"]["nodeName"].str();
  const auto await_status = [&](const std::string& path, int status) {
    t.Eventually(path + " answers " + std::to_string(status), [&] {
      const auto response = fixtures::GetFromOutside(t.cluster(), At(pod["status"]["hostIP"].str(), "10256"), path);
      return response.ok() && response->status == status;
    });
  };
  constexpr char kTaint[] = "ToBeDeletedByClusterAutoscaler";
  t.Cite("06818f62f6 6e5041d81d fac78e5f29");
  await_status("/healthz", 200);
  t.Cite("06818f62f6");
  AddTaint(t, node, Obj({{"key", kTaint}, {"effect", "NoSchedule"}}));
  await_status("/healthz", 503);
  await_status("/livez", 200);
  RemoveTaint(t, node, kTaint);
  await_status("/healthz", 200);
}

}  // namespace kp::conformance
