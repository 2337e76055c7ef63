// Traffic that stays in its zone. Nodes without a zone get one for the duration of a test.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kEndpointSlices;
using client::kNodes;
using client::kPods;
using client::kServices;
using client::PatchType;

namespace {

constexpr char kZoneLabel[] = "topology.kubernetes.io/zone";
constexpr char kTopologyModeKey[] = "service.kubernetes.io/topology-mode";
constexpr char kControlPlaneRole[] = "node-role.kubernetes.io/control-plane";
constexpr char kMasterRole[] = "node-role.kubernetes.io/master";

struct ZonedNode {
  std::string name;
  std::string zone;
  Value cpu;

  Asker Client() const { return {.spec = Obj({{"nodeName", name}})}; }
};

// Runs `body` while each node in `values` that lacks the label has it, with the value for its name.
void WhileNodesHaveLabel(Context& t, std::string_view key, const Value& values, FunctionRef<void()> body) {
  std::vector<std::string> labelled;
  const auto set = [&](const std::string& node, const Value& value) {
    return t.Patch(kNodes, node, PatchType::kMerge, WithLabels(Value(), Obj({{key, value}})));
  };
  const auto restore = [&] {
    for (const std::string& node : labelled) (void)set(node, Value());
  };
  try {
    for (const Value& node : t.MustList(kNodes)) {
      if (!values.Has(NameOf(node)) || node["metadata"]["labels"].Has(key)) continue;
      labelled.push_back(NameOf(node));
      t.Must(set(NameOf(node), values[NameOf(node)]), "label a node");
    }
    body();
  } catch (const TestEnd&) {
    restore();
    throw;
  }
  restore();
}

void CreateServerOn(Context& t, std::string_view name, const ZonedNode& node) {
  t.MustCreate(kPods, Server(name).With({"spec", "nodeName"}, node.name));
}

// Runs `body` with the ready pod "near" on one node, and "far" on a node of another zone.
void InTwoZones(Context& t, FunctionRef<void(const ZonedNode& near, const ZonedNode& far)> body) {
  std::vector<ZonedNode> nodes;
  for (const Value& node : t.MustList(kNodes)) {
    if (!TakesTestPods(node) || node.At({"status", "nodeInfo", "kubeletVersion"}).empty()) continue;
    const Value& zone = node["metadata"]["labels"][kZoneLabel];
    if (!nodes.empty() && zone.str() == nodes[0].zone) continue;
    nodes.push_back(
        {NameOf(node), zone.empty() ? t.UniqueName("zone") : zone.str(), node["status"]["allocatable"]["cpu"]});
  }
  if (nodes.size() < 2) t.NotApplicable("all nodes are in one zone");
  t.KeepContainersAlive();
  WhileNodesHaveLabel(t, kZoneLabel, Obj({{nodes[0].name, nodes[0].zone}, {nodes[1].name, nodes[1].zone}}), [&] {
    CreateServerOn(t, "near", nodes[0]);
    CreateServerOn(t, "far", nodes[1]);
    for (const char* name : {"near", "far"}) AwaitReadyPod(t, name);
    body(nodes[0], nodes[1]);
  });
}

std::string CreateServiceAt(Context& t, const Value& service) {
  return At(t.MustCreate(kServices, service)["spec"]["clusterIP"].str(), "80");
}

void ChangeSpecOfService(Context& t, std::string_view field, const Value& value) {
  t.MustPatch(kServices, "s", PatchType::kMerge, Value().With({"spec", field}, value));
}

// `zones` has the hinted zone of each endpoint, or "none", in any order.
void ExpectHintedZones(Context& t, const std::multiset<std::string>& zones, std::string_view what) {
  int readings = 0;
  t.Eventually(what, [&] {
    // A real controller need not return to a Service when a Node changes.
    t.MustPatch(kServices, "s", PatchType::kMerge,
                Value().With({"metadata", "annotations", "kubeproof.test/nudge"}, std::to_string(++readings)));
    t.Sleep(200ms);
    std::multiset<std::string> found;
    for (const Value& slice : t.MustList(kEndpointSlices, {.label_selector = "kubernetes.io/service-name=s"})) {
      for (const Value& endpoint : slice["endpoints"].items())
        found.emplace(endpoint["hints"]["forZones"][0]["name"].AsString("none"));
    }
    return found == zones;
  });
}

// The slice of the Service "s", which has no selector.
Value SliceWithHints(Context& t, const Value& near_hints, const Value& far_hints) {
  const auto endpoint = [&](const std::string& name, const Value& hints) {
    const Value pod = t.MustGet(kPods, name);
    return Obj({{"addresses", Arr({pod["status"]["podIP"]})}, {"nodeName", pod["spec"]["nodeName"]}, {"hints", hints}});
  };
  return WithLabels(Named("s"), Obj({{"kubernetes.io/service-name", "s"}}))
      .With("addressType", t.MustGet(kServices, "s")["spec"]["ipFamilies"][0])
      .With("ports", Arr({Obj({{"name", "web"}, {"port", 80}})}))
      .With("endpoints", Arr({endpoint("near", near_hints), endpoint("far", far_hints)}));
}

Value ServiceWithoutSelector() {
  return Service("s", Value()).With({"spec", "ports"}, Arr({Obj({{"name", "web"}, {"port", 80}})}));
}

Value HintFor(std::string_view kind, const std::string& name) { return Obj({{kind, Arr({Obj({{"name", name}})})}}); }

// The hints depend on all nodes, so the others count as control plane meanwhile.
void WhileOthersAreIgnored(Context& t, const ZonedNode& near, const ZonedNode& far, FunctionRef<void()> body) {
  if (near.cpu != far.cpu) t.NotApplicable("the nodes of the two zones have different numbers of CPUs");
  Value others;
  for (const Value& node : t.MustList(kNodes)) {
    const Value& labels = node["metadata"]["labels"];
    const bool is_chosen = NameOf(node) == near.name || NameOf(node) == far.name;
    if (is_chosen && (labels.Has(kControlPlaneRole) || labels.Has(kMasterRole)))
      t.NotApplicable("pods run on a node of the control plane");
    if (!is_chosen) others = others.With(NameOf(node), "");
  }
  WhileNodesHaveLabel(t, kMasterRole, others, body);
}

}  // namespace

BEHAVIOUR("services/zones/traffic-can-prefer-the-zone") {
  InTwoZones(t, [&](const ZonedNode& near, const ZonedNode& far) {
    const std::string host = CreateServiceAt(t, Service("s", Web()));
    ExpectAnswers(t, host, {"near", "far"}, "without a preference both zones answer", near.Client());
    ChangeSpecOfService(t, "trafficDistribution", "PreferClose");
    t.Cite("9e3fd4f4e9");
    ExpectAnswers(t, host, {"near"}, "with PreferClose the client's zone answers", near.Client());
    t.EndCitation();
    ChangeSpecOfService(t, "trafficDistribution", Value());
    ExpectHintedZones(t, {"none", "none"}, "without a preference there are no hints");
    ChangeSpecOfService(t, "trafficDistribution", "PreferSameZone");
    t.Cite("8f92129bd1");
    ExpectHintedZones(t, {near.zone, far.zone}, "each zone has an endpoint with its hint");
    t.Cite("8f92129bd1 9f0f769159 da01b96209 d4c8cbdd31");
    ExpectAnswers(t, host, {"near"}, "the client's zone answers", near.Client());
    ExpectAnswers(t, host, {"far"}, "so it does for a client in the other zone", far.Client());
    t.MustDelete(kPods, "near");
    t.Cite("25afdafeec da01b96209");
    ExpectAnswers(t, host, {"far"}, "without an endpoint in the client's zone, the other one answers", near.Client());
  });
}

BEHAVIOUR("services/zones/hints-yield-to-the-local-policy") {
  InTwoZones(t, [&](const ZonedNode& near, const ZonedNode& far) {
    const std::string host =
        CreateServiceAt(t, ServiceWithoutSelector().With({"metadata", "annotations", kTopologyModeKey}, "Auto"));
    const std::string local =
        CreateServiceAt(t, Service("local", Web()).With({"spec", "internalTrafficPolicy"}, "Local"));
    t.MustCreate(kEndpointSlices, SliceWithHints(t, HintFor("forZones", far.zone), HintFor("forZones", near.zone)));
    t.Cite("7a9d79a24c d4c8cbdd31 0f0aedec2c");
    ExpectAnswers(t, host, {"far"}, "the endpoint with the hint for the client's zone answers", near.Client());
    t.Cite("0f0aedec2c");
    ExpectAnswers(t, local, {"near"}, "another Service keeps its traffic on the node", near.Client());
    ChangeSpecOfService(t, "internalTrafficPolicy", "Local");
    t.Cite("84e7a6bc14 0f0aedec2c");
    ExpectAnswers(t, host, {"near"}, "with the policy Local the hints do not count", near.Client());
  });
}

BEHAVIOUR("services/zones/same-node-falls-back-to-the-zone") {
  InTwoZones(t, [&](const ZonedNode& near, const ZonedNode& far) {
    const std::string host =
        CreateServiceAt(t, ServiceWithoutSelector().With({"spec", "trafficDistribution"}, "PreferSameNode"));
    const auto slice = [&](const std::string& zone) {
      const auto hints = [&](const std::string& of) {
        return HintFor("forZones", of).With("forNodes", Arr({Obj({{"name", far.name}})}));
      };
      const Value made = SliceWithHints(t, hints(far.zone), hints(zone));
      return made.With("endpoints", Arr({made["endpoints"][0].With("nodeName", far.name), made["endpoints"][1]}));
    };
    t.MustCreate(kEndpointSlices, slice(near.zone));
    t.Cite("61f26a17af");
    ExpectAnswers(t, host, {"far"}, "no endpoint is for the client's node, so that for its zone answers",
                  near.Client());
    t.MustPatch(kEndpointSlices, "s", PatchType::kMerge, slice(far.zone));
    ExpectAnswers(t, host, {"near", "far"}, "none is for its zone either, so all answer", near.Client());
  });
}

BEHAVIOUR("services/zones/automatic-hints-have-safeguards") {
  InTwoZones(t, [&](const ZonedNode& near, const ZonedNode& far) {
    WhileOthersAreIgnored(t, near, far, [&] {
      const std::string host =
          CreateServiceAt(t, Service("s", Web()).With({"metadata", "annotations", kTopologyModeKey}, "Auto"));
      t.Cite("79ece247a3 a9604aec11 6fa4e6c6f0");
      ExpectHintedZones(t, {near.zone, far.zone}, "each zone has an endpoint with its hint");
      ExpectAnswers(t, host, {"near"}, "the client's zone answers", near.Client());
      const auto add_node = [&](const BareNodeOptions& options, const std::string& what) {
        const std::string node = BareNode(t, options);
        ExpectHintedZones(t, {"none", "none"}, "there are no hints with " + what);
        ExpectAnswers(t, host, {"near", "far"}, "both zones answer with " + what, near.Client());
        t.Cite("c1e3eb9b17");
        t.MustPatch(kNodes, node, PatchType::kMerge, WithLabels(Value(), Obj({{kControlPlaneRole, ""}})));
        ExpectHintedZones(t, {near.zone, far.zone}, "the node does not count once it is of the control plane");
      };
      const Value in_near_zone = Obj({{kZoneLabel, near.zone}});
      t.Cite("06d00349e0 934d455638");
      add_node({}, "a node without a zone");
      t.Cite("06d00349e0 934d455638");
      add_node({.cpu = "0", .labels = in_near_zone}, "a node without CPUs");
      t.Cite("fa56f236de 934d455638");
      add_node({.cpu = "10000", .labels = in_near_zone}, "a zone that is far larger than the other");
      t.EndCitation();
      t.Step("add a zone whose only node has a taint that the pods do not tolerate");
      const std::string third = t.UniqueName("zone");
      const std::string cpu = near.cpu.str();
      BareNode(t, {.cpu = cpu, .labels = Obj({{kZoneLabel, third}})});
      CreateServerOn(t, "further", near);
      AwaitReadyPod(t, "further");
      t.Cite("b4e476efbb 9d675f9a92");
      ExpectHintedZones(t, {near.zone, far.zone, third}, "that zone gets its share of the endpoints");
    });
  });
}

}  // namespace kp::conformance
