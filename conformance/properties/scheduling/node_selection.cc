// nodeSelector, node affinity, taints and tolerations, and unschedulable nodes.
#include <algorithm>

#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/stage.h"
#include "reference/base/strings.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kSelector{"A pod goes only to nodes that have all labels of its nodeSelector.",
                         "concepts/scheduling-eviction/assign-pod-node/#nodeselector", "414cf9031b b1db4aa5bc"};
constexpr Rule kAffinity{
    "A pod goes only to nodes that meet all requirements of at least one term of its required node affinity. An empty "
    "term matches no node.",
    "reference/kubernetes-api/workload-resources/pod-v1/#NodeAffinity",
    "dcba8e0e5b 43b2635f04 3e8a300ac9 b27386ec1f 3b8d78e4fb 427a316ef2 f27fb95f0f 8ac3111234 dd5f17e7a3 5f72d5cf72 "
    "ca26dd46a7 f76beb7249 4c6c6fd6a1 17b72a8de9 ca7c85841a e5135760ee 7b117054f2"};
constexpr Rule kTaints{
    "A pod goes only to nodes whose NoSchedule and NoExecute taints it tolerates, by key, value and effect.",
    "concepts/scheduling-eviction/taint-and-toleration/#concepts",
    "b798af2437 bdbb408b14 bb0f09b142 86866b53f0 087d58ebf5 77928f693e 53326e16f1 7de7341ee1 785c908d01 585eeefba3 "
    "733744eee1 f787b292eb 135c3e98e4 a029c3662c"};
constexpr Rule kCordon{"An unschedulable node gets only pods that tolerate the taint node.kubernetes.io/unschedulable.",
                       "concepts/workloads/controllers/daemonset/#taints-and-tolerations", "c684719811"};
constexpr Rule kPossible{
    "A pod can go to each node that it selects and whose taints it tolerates. Preferences exclude no node.",
    "concepts/scheduling-eviction/assign-pod-node/#node-affinity", "e93b5d5174 5cc6ec51a4"};
constexpr Rule kBetter{
    "Among the possible nodes, a pod prefers the one with the greatest sum of the weights of its matching preferred "
    "terms, and avoids PreferNoSchedule taints that it does not tolerate.",
    "concepts/scheduling-eviction/assign-pod-node/#node-affinity-weight",
    "8bf17de514 fa4a8b8a6f 58163931f0 028d321b45"};
constexpr Rule kComparison{"Gt requires that the pod's value is greater than the node's label, and Lt that it is less.",
                           "concepts/scheduling-eviction/assign-pod-node/#operators"};

constexpr char kNodes[] = R"([
  {labels: {$W/a: '5', $W/b: x}},
  {labels: {$W/a: '10', $W/b: ''}},
  {labels: {$W/a: x}, taints: [{key: $W/a, value: x, effect: PreferNoSchedule}]},
  {labels: {$W/b: '5'}, taints: [{key: $W/a, value: x, effect: NoSchedule}]},
  {labels: {$W/a: '05', $W/b: x}, taints: [{key: $W/a, effect: NoExecute}]},
  {labels: {$W/a: ''}, taints: [{key: $W/a, value: x, effect: NoExecute}, {key: $W/a, value: z, effect: NoSchedule}]},
  {labels: {$W/a: '9', $W/b: '4294967297'},
   taints: [{key: $W/a, value: x, effect: PreferNoSchedule}, {key: $W/b, effect: NoSchedule}]},
  {labels: {$W/a: '5'}, unschedulable: true}])";

Value DrawRequirement(Draw& draw) {
  const std::string op = draw.Text("operator", {"In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"});
  const Value requirement = Obj({{"key", draw.Pick("key", {"$W/a", "$W/a", "$W/b"})}, {"operator", op}});
  if (op.ends_with("In")) return requirement.With("values", draw.Subset("values", {"5", "x", "", "10", "X"}, 1));
  if (op.size() > 2) return requirement;
  return requirement.With("values",
                          Arr({draw.Pick("bound", {"5", "0", "4", "6", "9", "10", "010", "4294967296", "x"})}));
}

Value DrawName(Draw& draw) {
  return Obj({{"key", "metadata.name"},
              {"operator", draw.Pick("operator", {"In", "NotIn"})},
              {"values", Arr({draw.Pick("node", {"$0", "$1", "$3", "$7", "$T"})})}});
}

Value DrawTerm(Draw& draw) {
  Value term = Value::EmptyObject();
  const std::string kind = draw.Text("kind", {"labels", "labels", "labels", "labels", "name", "both", "both", "empty"});
  if (kind == "labels" || kind == "both")
    term = term.With("matchExpressions", draw.List("labels", 1, 2, DrawRequirement));
  if (kind == "name" || kind == "both") term = term.With("matchFields", draw.List("names", 1, 2, DrawName));
  return term;
}

bool HasInvalidBound(const Value& term) {
  return std::ranges::any_of(term["matchExpressions"].items(), [](const Value& each) {
    const bool compares = each["operator"] == Value("Gt") || each["operator"] == Value("Lt");
    return compares && !ParseInt(each["values"][0].AsString());
  });
}

// The text does not say what a bound that is no integer does to a preference.
Value DrawPreference(Draw& draw) {
  const Value term = DrawTerm(draw);
  return Obj({{"weight", draw.Pick("weight", {1, 30, 30, 40, 40, 100})},
              {"preference", HasInvalidBound(term) ? Value::EmptyObject() : term}});
}

Value DrawToleration(Draw& draw) {
  Value toleration = Value::EmptyObject();
  draw.Set(toleration, "key",
           {"$W/a", "$W/a", "$W/a", "$W/a", "$W/b", "$W/A", "$W/aa", "node.kubernetes.io/unschedulable", nullptr});
  draw.Set(toleration, "operator", {"Exists", "Equal", nullptr});
  if (!toleration.Has("key")) toleration = toleration.With("operator", "Exists");
  if (toleration["operator"] != Value("Exists"))
    draw.Set(toleration, "value", {nullptr, "x", "x", "x", "z", "X", "xx"});
  draw.Set(toleration, "effect", {nullptr, nullptr, "NoSchedule", "NoExecute", "PreferNoSchedule"});
  if (toleration["effect"] == Value("NoExecute")) draw.Set(toleration, "tolerationSeconds", {nullptr, 3600, 0});
  return toleration;
}

Value DrawArrival(Draw& draw) {
  Value spec = Obj({{"tolerations", draw.List("tolerations", 0, 4, DrawToleration)}});
  if (draw.Flag("selects", 4)) {
    draw.Set(spec, "nodeSelector",
             {Yaml("{}"), Yaml("{$W/a: '5'}"), Yaml("{$W/b: x}"), Yaml("{$W/b: ''}"), Yaml("{$W/b: X}"),
              Yaml("{$W/a: '5', $W/b: x}")});
  }
  if (!draw.Flag("anywhere", 3)) {
    spec = spec.With({"affinity", "nodeAffinity", kRequired, "nodeSelectorTerms"}, draw.List("terms", 1, 3, DrawTerm));
  }
  if (draw.Flag("prefers")) {
    spec = spec.With({"affinity", "nodeAffinity", kPreferred}, draw.List("preferences", 1, 5, DrawPreference));
    if (draw.Flag("tolerates all", 3)) spec = spec.With("tolerations", Yaml("[{operator: Exists}]"));
  }
  return Obj({{"spec", spec}, {"choice", draw.Between("choice", 0, 23)}});
}

Value DrawSelection(Draw& draw) {
  return Obj({{"arrivals", draw.List("arrivals", 1, 40, DrawArrival)}, {"compares", draw.Flag("compares", 4)}});
}

Value PodRequiring(const Value& requirement) {
  return Value().With({"spec", "affinity", "nodeAffinity", kRequired, "nodeSelectorTerms"},
                      Arr({Obj({{"matchExpressions", Arr({requirement})}})}));
}

std::optional<Verdict> Judge(const Value& spec, const Value& node) {
  if (!MeetsNodeSelector(spec, node)) return Verdict{false, kSelector};
  if (!MeetsNodeAffinity(spec, node)) return Verdict{false, kAffinity};
  for (const Value& taint : node["taints"].items()) {
    if (taint["effect"] != Value("PreferNoSchedule") && !Tolerates(spec, taint)) return Verdict{false, kTaints};
  }
  if (node.Has("unschedulable") &&
      !Tolerates(spec, Yaml("{key: node.kubernetes.io/unschedulable, effect: NoSchedule}"))) {
    return Verdict{false, kCordon};
  }
  // One sentence keeps a pod with a bound that is no integer from all nodes, and another lets any of its terms match.
  const Value& terms = spec.At({"affinity", "nodeAffinity", kRequired, "nodeSelectorTerms"});
  if (std::ranges::any_of(terms.items(), HasInvalidBound)) return {};
  return Verdict{true, kPossible};
}

// The text does not weigh a taint against a preferred term.
bool Outranks(const Value& spec, const Value& node, const Value& rival) {
  const auto sum = [&](const Value& at) {
    int64_t weights = 0;
    for (const Value& term : spec.At({"affinity", "nodeAffinity", kPreferred}).items()) {
      if (MeetsNodeTerm(term["preference"], at)) weights += term["weight"].AsInt();
    }
    return weights;
  };
  if (IsDiscouraged(spec, node)) return false;
  return IsDiscouraged(spec, rival) ? sum(node) >= sum(rival) : 5 * sum(node) > 6 * sum(rival);
}

void CheckSelection(Trial&, Stage& stage, const Value& input) {
  stage.Sync();
  for (const Value& pod : input["arrivals"].items()) {
    const auto outranks = [&](const Value& node, const Value& rival) { return Outranks(pod["spec"], node, rival); };
    stage.Place(pod, [&](const Value& node) { return Judge(pod["spec"], node); }, {kBetter, outranks});
  }
  // The checks above follow the API reference, where the operator relates the label to the value. The table of
  // operators has the opposite direction.
  if (!input["compares"].AsBool()) return;
  stage.Place(PodRequiring(stage.Filled(Yaml("{key: $W/a, operator: Gt, values: ['6']}"))), [&](const Value& node) {
    const Verdict by_table{true, kComparison, "node-affinity-compares-the-other-way"};
    return &node == stage.nodes().data() ? std::optional(by_table) : std::nullopt;
  });
}

}  // namespace

BEHAVIOUR("properties/scheduling/node-selection") {
  CheckOnStage(t, World(t, {.nodes = Yaml(kNodes)}),
               {.generate = DrawSelection,
                .outcomes = {"bound", "preferred", "unschedulable"},
                .covers = {{client::kPods, "spec.affinity.nodeAffinity"}, {client::kPods, "spec.tolerations"}},
                .trials = 15,
                .at_once = 6},
               CheckSelection);
}

}  // namespace kp::conformance::scheduling
