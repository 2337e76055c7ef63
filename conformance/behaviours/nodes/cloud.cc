// What the cloud controller manager does: nodes get what their cloud knows, and Services get addresses.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"
#include "fixtures/backends/cluster/local_cloud.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/api/views/node.h"

namespace kp::conformance {

using client::kNodes;
using client::kServices;

namespace {

constexpr char kUninitialized[] = "node.cloudprovider.kubernetes.io/uninitialized";

// The last node leaves all to the cloud.
std::string CloudNode(Context& t) { return "node-" + std::to_string(t.cluster().nodes()); }

void SetCloud(Context& t, const std::string& yaml) {
  auto* owner = dynamic_cast<fixtures::CloudOwner*>(&t.cluster());
  if (owner == nullptr) t.NotApplicable("this cluster has no local cloud");
  const Status put = owner->PutCloud(yaml);
  if (!put.ok()) t.NotApplicable(put.message());
}

std::string AddressOf(const Value& service) { return service["status"]["loadBalancer"]["ingress"][0]["ip"].str(); }

Value Balanced(std::string_view name) {
  return Service(name, Obj({{"app", "web"}})).With({"spec", "type"}, "LoadBalancer");
}

std::string AwaitAddress(Context& t, const std::string& name) {
  return AddressOf(t.EventuallyObject(kServices, name, "it gets an address of the cloud",
                                      [](const Value& service) { return !AddressOf(service).empty(); }));
}

}  // namespace

BEHAVIOUR("nodes/cloud/completes-nodes") {
  const Value found = t.EventuallyObject(kNodes, CloudNode(t), "the cloud has completed the node", [](const Value& n) {
    const api::NodeView node(n);
    for (const api::TaintView taint : node.Taints()) {
      if (taint.Key() == kUninitialized) return false;
    }
    return !node.ProviderId().empty();
  });
  const api::NodeView node(found);
  t.ExpectEq(node.ProviderId(), "local://" + CloudNode(t), "spec.providerID");
  t.ExpectEq(node.Zone(), "a", "the zone");
  t.ExpectEq(node.Label("node.kubernetes.io/instance-type"), "small", "the type");
  t.MustCreate(client::kPods, Pod("a").With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", CloudNode(t)}})));
  t.EventuallyObject(client::kPods, "a", "a pod runs there",
                     [](const Value& pod) { return HasCondition(pod, "Ready", "True"); });
}

BEHAVIOUR("nodes/cloud/deletes-nodes-whose-instances-are-gone") {
  const std::string node = CloudNode(t);
  t.MustGet(kNodes, node);
  SetCloud(t, "instances: [{name: node-1}]");
  t.Always(
      "a node that answers stays", [&] { return t.Get(kNodes, node).ok(); }, 20s);
  t.Once([&] {
    (void)t.cluster().faults()->Kill("kubelet-" + node);
    t.EventuallyGone(kNodes, node, 120s);
    t.MustGet(kNodes, "node-1");
  });
}

BEHAVIOUR("services/load-balancer/has-an-address-of-its-own") {
  t.MustCreate(kServices, Balanced("a"));
  t.MustCreate(kServices, Balanced("b"));
  const std::string a = AwaitAddress(t, "a");
  const std::string b = AwaitAddress(t, "b");
  t.Expect(a != b, "each Service has another address");
  t.Cite("59aa2bbb9e c949152edc");
  t.MustDelete(kServices, "a");
  t.EventuallyGone(kServices, "a");
  // The cloud has four.
  for (const char* name : {"c", "d", "e"}) {
    t.MustCreate(kServices, Balanced(name));
    t.Expect(AwaitAddress(t, name) != b, "addresses that are in use are not given to others");
  }
}

BEHAVIOUR("services/load-balancer/gives-its-address-back") {
  // Where load balancers share the addresses of nodes, port 80 may be taken.
  t.MustCreate(kServices, Balanced("a").With({"spec", "ports"}, Arr({Obj({{"port", 18321}})})));
  const auto has_address = [](const Value& service) { return !service["status"]["loadBalancer"]["ingress"].empty(); };
  const Duration within = IsRemote(t) ? Duration(4min) : Duration(30s);
  t.Cite("8f0efb653b 963ea0466f a907d0bb55 c949152edc");
  t.EventuallyObject(kServices, "a", "it gets an address", has_address, within);
  t.Cite("c949152edc");
  t.MustPatch(kServices, "a", client::PatchType::kMerge, Obj({{"spec", Obj({{"type", "ClusterIP"}})}}));
  t.EventuallyObject(
      kServices, "a", "it has no address and no finalizer any more",
      [&](const Value& service) { return !has_address(service) && service["metadata"]["finalizers"].empty(); }, within);
}

}  // namespace kp::conformance
