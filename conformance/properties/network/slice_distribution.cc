// The distribution of a Service's endpoints over EndpointSlices, and over zones by Topology Aware Routing. The pods are
// on Nodes without a machine. The hints depend on all Nodes, so the others are labelled as control plane meanwhile.
#include <map>
#include <set>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr Rule kProportionalHints{
    "With the topology mode Auto, each zone gets endpoints in proportion to the CPUs of its ready worker nodes. There "
    "are no hints if such a node has no zone, or if there are too few endpoints for a balance.",
    "concepts/services-networking/topology-aware-routing/#safeguards",
    "8a141ea672 bbac0535b5 24b304bbb8 3ef8071d14 7e7a268e48 d0db51f236 9eb0e034f5"};
constexpr Rule kFullSlices{"An EndpointSlice has at most 100 endpoints, and each selected pod is in one of them.",
                           "concepts/services-networking/endpoint-slices/#endpointslice-resource", "7160bbd563"};
constexpr char kIgnoredRole[] = "node-role.kubernetes.io/master";

void CreateReadyBackend(Trial& t, size_t number, const std::string& node, const Value& labels) {
  const std::string name = t.Name("p" + std::to_string(number));
  t.MustCreate(client::kPods, WithLabels(PodFor(name, node).With({"spec", "nodeName"}, node), labels));
  const std::string address = "192.0.2." + std::to_string(number + 1);
  const Value status = Yaml("{phase: Running, conditions: [{type: Ready, status: 'True'}]}")
                           .With("podIP", address)
                           .With("podIPs", Arr({Obj({{"ip", address}})}));
  t.Must(t.Patch(client::kPods, name, client::PatchType::kMerge, Obj({{"status", status}}), "status"),
         "report the status of a pod");
}

std::vector<Value> SlicesOfTrial(Trial& t) {
  return t.MustList(client::kEndpointSlices, {"kubernetes.io/service-name=" + t.Name("s")});
}

// Each zone has a node with one CPU for each of its `shares`, which add up to 4. All proportions are thus exact.
Value DrawZones(Draw& draw) {
  const Value shares =
      draw.Pick("shares", {Yaml("[[2], [1, 1]]"), Yaml("[[1], [3]]"), Yaml("[[1, 2], [1]]"), Yaml("[[1], [2], [1]]")});
  const auto count = static_cast<size_t>(draw.Pick("count", {4, 4, 4, 8, 8, 2, 1}).AsInt());
  return Obj({{"shares", shares},
              {"pods", draw.List("pods", count, count, [](Draw& inner) { return Value(inner.Between("node", 0, 2)); })},
              {"further", draw.Pick("further", {"none", "control-plane", "master", "unready", "without zone"})},
              {"annotation", draw.Pick("annotation", {"topology-mode", "topology-mode", "topology-aware-hints"})},
              {"prefers-close", draw.Flag("prefers-close", 3)}});
}

void AddFurtherNode(Trial& t, const std::string& kind) {
  if (kind == "none") return;
  Value labels = kind == "without zone" ? Value() : Obj({{"topology.kubernetes.io/zone", "0"}});
  if (kind == "control-plane" || kind == "master") labels = labels.With("node-role.kubernetes.io/" + kind, "");
  const std::string node = BareNode(t, {.labels = labels, .renews_lease = false});
  if (kind != "unready") return;
  t.Must(t.Patch(client::kNodes, node, client::PatchType::kStrategic,
                 Yaml("{status: {conditions: [{type: Ready, status: 'False'}]}}"), "status"),
         "report that a node is not ready");
}

void ExpectHints(Trial& t, const Value& due) {
  int readings = 0;
  const auto read = [&] {
    // A real controller need not return to a Service when a Node changes.
    if (t.cluster().backend() != fixtures::Backend::kSim && ++readings % 3 == 0) {
      t.MustPatch(client::kServices, t.Name("s"), client::PatchType::kMerge,
                  Value().With({"metadata", "annotations", "kubeproof.test/nudge"}, std::to_string(readings)));
    }
    Value counts;
    for (const Value& slice : SlicesOfTrial(t)) {
      for (const Value& endpoint : slice["endpoints"].items()) {
        const std::string_view zone = endpoint["hints"]["forZones"][0]["name"].AsString("none");
        counts = counts.With(zone, counts[zone].AsInt() + 1);
      }
    }
    return counts;
  };
  t.Becomes(kProportionalHints, "the number of endpoints for each zone", read, due);
}

void CheckZones(Trial& t, const Value& input) {
  const size_t count = input["pods"].size();
  std::vector<std::string> nodes;
  Value due;
  bool is_exact = true;
  for (size_t zone = 0; zone < input["shares"].size(); ++zone) {
    size_t cpus = 0;
    for (const Value& share : input["shares"][zone].items()) {
      const std::string cpu = std::to_string(share.AsInt());
      const Value labels = Obj({{"topology.kubernetes.io/zone", std::to_string(zone)}});
      nodes.push_back(BareNode(t, {.cpu = cpu, .labels = labels, .renews_lease = false}));
      cpus += static_cast<size_t>(share.AsInt());
    }
    due = due.With(std::to_string(zone), count * cpus / 4);
    is_exact &= count * cpus % 4 == 0;
  }
  AddFurtherNode(t, input["further"].str());
  const Value labels = Obj({{"trial", t.prefix()}});
  for (size_t i = 0; i < count; ++i) {
    CreateReadyBackend(t, i, nodes[static_cast<size_t>(input["pods"][i].AsInt()) % nodes.size()], labels);
  }
  const bool has_hints = is_exact && input["further"] != Value("without zone");
  const std::string key = "service.kubernetes.io/" + input["annotation"].str();
  Value service = Service(t.Name("s"), labels).With({"metadata", "annotations", key}, "Auto");
  if (has_hints && input["prefers-close"].AsBool())
    service = service.With({"spec", "trafficDistribution"}, "PreferClose");
  t.MustCreate(client::kServices, service);
  const Value none = Obj({{"none", count}});
  ExpectHints(t, has_hints ? due : none);
  t.Saw(has_hints ? "hints" : "no hints");
  t.MustPatch(client::kServices, t.Name("s"), client::PatchType::kMerge,
              Yaml("{spec: {trafficDistribution: null}}").With({"metadata", "annotations", key}, Value()));
  ExpectHints(t, none);
}

void LabelAsControlPlane(Context& t, const std::vector<Value>& nodes, const Value& value) {
  for (const Value& node : nodes) {
    if (node["metadata"]["labels"].Has(kIgnoredRole)) continue;
    (void)t.Patch(client::kNodes, NameOf(node), client::PatchType::kMerge,
                  WithLabels(Value(), Obj({{kIgnoredRole, value}})));
  }
}

// The pod with the number i has the label of each size above i, so the selector decides on the number of endpoints.
void CheckSliceSizes(Trial& t, const Value& sizes) {
  const auto label = [&](int64_t size) { return "first-" + std::to_string(size); };
  const std::string node = BareNode(t, {.cpu = "1000", .memory = "1000Gi", .pods = 200});
  for (int64_t i = 0; i < 103; ++i) {
    Value labels;
    for (const int64_t size : {2, 99, 100, 101, 103}) labels = i < size ? labels.With(label(size), t.prefix()) : labels;
    CreateReadyBackend(t, static_cast<size_t>(i), node, labels);
  }
  t.MustCreate(client::kServices, Service(t.Name("s"), Obj({{label(103), t.prefix()}})));
  for (const Value& size : sizes.items()) {
    const Value selector = Obj({{label(size.AsInt()), t.prefix()}});
    t.MustPatch(client::kServices, t.Name("s"), client::PatchType::kJson,
                Arr({Obj({{"op", "replace"}, {"path", "/spec/selector"}, {"value", selector}})}));
    const auto read = [&] {
      std::set<std::string> addresses;
      size_t count = 0;
      for (const Value& slice : SlicesOfTrial(t)) {
        t.InRange(kFullSlices, "the size of " + NameOf(slice), std::ssize(slice["endpoints"].items()), 0, 100);
        for (const Value& endpoint : slice["endpoints"].items()) addresses.insert(endpoint["addresses"][0].str());
        count += slice["endpoints"].size();
      }
      return Arr({count, addresses.size()});
    };
    t.Becomes(kFullSlices, "the pair of the numbers of endpoints and of addresses", read, Arr({size, size}));
    t.Saw(size.AsInt() > 100 ? "several slices" : "one slice");
  }
}

}  // namespace

BEHAVIOUR("properties/network/zone-hints") {
  const std::vector<Value> others = t.MustList(client::kNodes);
  LabelAsControlPlane(t, others, "");
  try {
    CheckModel(t, {.generate = DrawZones,
                   .check = CheckZones,
                   .outcomes = {"hints", "no hints"},
                   .trials = t.cluster().backend() == fixtures::Backend::kSim ? 20 : 3,
                   .at_once = 1});
  } catch (const TestEnd&) {
    LabelAsControlPlane(t, others, Value());
    throw;
  }
  LabelAsControlPlane(t, others, Value());
}

BEHAVIOUR("properties/network/slice-sizes") {
  const auto generate = [](Draw& draw) {
    return draw.List("sizes", 12, 12, [](Draw& inner) { return inner.Pick("size", {103, 2, 99, 100, 101}); });
  };
  CheckModel(
      t, {.generate = generate, .check = CheckSliceSizes, .outcomes = {"several slices"}, .trials = 1, .at_once = 1});
}

}  // namespace kp::conformance
