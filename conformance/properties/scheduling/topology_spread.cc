// Topology spread constraints.
#include <algorithm>
#include <map>

#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr std::string_view kPage =
    "concepts/scheduling-eviction/topology-spread-constraints/#spread-constraint-definition";
constexpr Rule kSkew{
    "A node is possible if it has all topology keys, and if for each DoNotSchedule constraint its domain would have at "
    "most maxSkew more matching pods of the namespace than the emptiest eligible domain. That minimum is 0 if there "
    "are fewer than minDomains. Only nodes that pass nodeAffinityPolicy and nodeTaintsPolicy count.",
    kPage,
    "37eaa3d712 4f18e0eaf5 3820b16c4d d4716e658e 4cfb1464c5 4e1dbbc28e 2907f6bac7 72c659779f 2062d3317e 3c09aee4db "
    "7fcc4ebfe5 e2e5b15479 a30081747f f5ed4aeac5 86c4980622 ac0884e184 35bff9bb72 b23e39f48f bb85b4ac9a 44307ad982"};
constexpr Rule kBetter{
    "Among the possible nodes, a ScheduleAnyway constraint prefers those whose domain has fewer matching pods.",
    "concepts/scheduling-eviction/topology-spread-constraints/#example-one-topologyspreadconstraint",
    "ff56880bc3 54700444e5"};
constexpr Rule kValid{
    "maxSkew and minDomains are positive, and minDomains needs DoNotSchedule. Each pair of topologyKey and "
    "whenUnsatisfiable occurs once. matchLabelKeys needs a labelSelector, and shares no key with it.",
    kPage, "33b59bf21c ca3527588e 12cabc5757 4582f1b876 8b5259ed75"};

constexpr char kNodes[] = R"([
  {labels: {$W/zone: a, $W/rack: r, $W/disk: ssd}},
  {labels: {$W/zone: a, $W/rack: s}, taints: [{key: $W/hard, effect: NoSchedule}]},
  {labels: {$W/zone: b, $W/rack: s, $W/disk: ssd}, taints: [{key: $W/evicts, effect: NoExecute}]},
  {labels: {$W/zone: b, $W/disk: ssd}},
  {labels: {$W/zone: '', $W/rack: r}, taints: [{key: $W/soft, effect: PreferNoSchedule}]},
  {labels: {$W/rack: s, $W/disk: ssd}}])";

Value DrawConstraint(Draw& draw) {
  Value constraint = Obj({{"labelSelector", draw.One("labelSelector", DrawPodSelector)}});
  draw.Set(constraint, "maxSkew", {1, 1, 1, 1, 2, 2, 3});
  draw.Set(constraint, "topologyKey", {"$W/zone", "$W/zone", "$W/rack", "$W/rack", "$W/host"});
  const bool is_soft = draw.Flag("ScheduleAnyway", 3);
  if (!is_soft) draw.Set(constraint, "minDomains", {nullptr, nullptr, nullptr, nullptr, 1, 2, 2, 3, 3, 4});
  draw.Set(constraint, "matchLabelKeys", {nullptr, nullptr, nullptr, Arr({}), Arr({"rev"}), Arr({"absent", "rev"})});
  draw.Set(constraint, "nodeAffinityPolicy", {nullptr, "Honor", "Ignore"});
  draw.Set(constraint, "nodeTaintsPolicy", {nullptr, "Ignore", "Honor", "Honor"});
  constraint = constraint.With("whenUnsatisfiable", is_soft ? "ScheduleAnyway" : "DoNotSchedule");
  if (!draw.Flag("unusual", 7)) return constraint;
  const Value change = draw.Pick(
      "change", {Yaml("{labelSelector: null}"), Yaml("{labelSelector: {}}"), Yaml("{matchLabelKeys: [app, rev]}"),
                 Yaml("{labelSelector: {}, matchLabelKeys: [trial, app]}"), Yaml("{maxSkew: 0}"),
                 Yaml("{minDomains: 0}"), Yaml("{minDomains: 2, whenUnsatisfiable: ScheduleAnyway}")});
  for (const api::Member& field : change.members()) constraint = constraint.With(field.key.text(), field.value);
  return constraint;
}

Value DrawArrival(Draw& draw) {
  Value spec = Obj({{"topologySpreadConstraints", draw.List("constraints", 1, 2, DrawConstraint)}});
  spec = spec.With("tolerations", draw.Subset("tolerations", {Yaml("{key: $W/hard, operator: Exists}"),
                                                              Yaml("{key: $W/evicts, operator: Exists}"),
                                                              Yaml("{key: $W/soft, operator: Exists}")}));
  draw.Set(spec, "nodeSelector", {nullptr, nullptr, nullptr, Yaml("{$W/disk: ssd}"), Yaml("{$W/rack: s}")});
  const Value term =
      draw.Pick("nodeAffinity",
                {nullptr, nullptr, nullptr, Yaml("{matchExpressions: [{key: $W/zone, operator: In, values: [a, b]}]}"),
                 Yaml("{matchFields: [{key: metadata.name, operator: NotIn, values: [$0]}]}")});
  if (!term.is_null()) spec = spec.With({"affinity", "nodeAffinity", kRequired, "nodeSelectorTerms"}, Arr({term}));
  return Obj({{"labels", DrawPodLabels(draw)}, {"spec", spec}, {"choice", draw.Between("choice", 0, 11)}});
}

Value DrawResident(Draw& draw) {
  Value pod = Obj({{"labels", DrawPodLabels(draw)}, {"node", draw.Between("node", 0, 5)}, {"fate", DrawFate(draw)}});
  return draw.Flag("elsewhere", 6) ? pod.With("namespace", "$OTHER") : pod;
}

Value DrawSpread(Draw& draw) {
  return Obj({{"residents", draw.List("residents", 0, 12, DrawResident)},
              {"arrivals", draw.List("arrivals", 1, 30, DrawArrival)}});
}

// Each step of the reading departs from the text by one more known contradiction.
enum Reading : unsigned char { kText, kSoftKeys, kSoftTaints, kEmptySelector };
constexpr std::string_view kContradictions[] = {"", "spread-ignores-keys-of-soft-constraints",
                                                "spread-honors-only-hard-taints",
                                                "spread-empty-selector-counts-no-pod"};

bool ToleratesAll(const Value& spec, const Value& node, Reading reading) {
  return std::ranges::all_of(node["taints"].items(), [&](const Value& taint) {
    return Tolerates(spec, taint) || (reading >= kSoftTaints && taint["effect"] == Value("PreferNoSchedule"));
  });
}

bool IsSoft(const Value& constraint) { return constraint["whenUnsatisfiable"] == Value("ScheduleAnyway"); }

bool IsSelected(const Value& spec, const Value& node) {
  return MeetsNodeSelector(spec, node) && MeetsNodeAffinity(spec, node);
}

// Whether the node has the topology keys that it needs to count for a soft or a hard constraint.
bool HasKeys(const Value& spec, const Value& node, bool is_soft, Reading reading) {
  return std::ranges::all_of(spec["topologySpreadConstraints"].items(), [&](const Value& each) {
    return node["labels"].Has(each["topologyKey"].AsString()) || (reading >= kSoftKeys && IsSoft(each) != is_soft);
  });
}

using Counts = std::map<std::string, int64_t>;  // of the matching pods in each eligible domain

Counts CountsOf(const Stage& stage, const std::vector<Value>& pods, const Value& pod, const Value& constraint,
                Reading reading) {
  const Value& spec = pod["spec"];
  const Value selector = MergedSelector(constraint, pod["labels"]);
  Counts counts;
  for (const Value& node : stage.nodes()) {
    if (!HasKeys(spec, node, IsSoft(constraint), reading)) continue;
    if (constraint["nodeAffinityPolicy"] != Value("Ignore") && !IsSelected(spec, node)) continue;
    if (constraint["nodeTaintsPolicy"] == Value("Honor") && !ToleratesAll(spec, node, reading)) continue;
    counts[node["labels"][constraint["topologyKey"].AsString()].str()] += std::ranges::count_if(
        pods, [&](const Value& other) { return &stage.NodeOf(other) == &node && Selects(selector, other["labels"]); });
  }
  return counts;
}

bool IsPossible(const Stage& stage, const std::vector<Value>& pods, const Value& pod, const Value& target,
                Reading reading) {
  const Value& spec = pod["spec"];
  if (!IsSelected(spec, target) || !ToleratesAll(spec, target, kSoftTaints)) return false;
  if (!HasKeys(spec, target, false, reading)) return false;
  return std::ranges::all_of(spec["topologySpreadConstraints"].items(), [&](const Value& constraint) {
    const Value selector = MergedSelector(constraint, pod["labels"]);
    if (IsSoft(constraint) || (reading >= kEmptySelector && selector.empty())) return true;
    Counts counts = CountsOf(stage, pods, pod, constraint, reading);
    const int64_t own = counts[target["labels"][constraint["topologyKey"].AsString()].str()];
    int64_t least = std::ssize(counts) < constraint["minDomains"].AsInt(1) ? 0 : own;
    for (const auto& [domain, count] : counts) least = std::min(least, count);
    return own + (Selects(selector, pod["labels"]) ? 1 : 0) - least <= constraint["maxSkew"].AsInt();
  });
}

// The text does not say whether terminating and finished pods count, so a verdict must hold in each case.
struct Population {
  Population(Trial& t, const Stage& stage) : all(stage.pods()) {
    std::erase_if(all, [&](const Value& other) { return other["namespace"].AsString() != t.ns(); });
    unfinished = all;
    std::erase_if(unfinished, HasFinished);
    active = unfinished;
    std::erase_if(active, [](const Value& other) { return other["fate"] == Value("terminating"); });
  }

  std::vector<Value> all;
  std::vector<Value> unfinished;
  std::vector<Value> active;
};

// A node is better if no soft constraint counts more pods for it, and one counts fewer, in each reading.
Preference OrderOf(const Stage& stage, const Population& population, const Value& pod) {
  std::vector<Counts> by_node;  // for each reading, population and soft constraint
  size_t soft = 0;
  for (const Value& constraint : pod["spec"]["topologySpreadConstraints"].items()) {
    if (!IsSoft(constraint)) continue;
    if (MergedSelector(constraint, pod["labels"]).empty()) return {};
    ++soft;
    for (const Reading reading : {kText, kSoftTaints}) {
      for (const std::vector<Value>* pods : {&population.active, &population.unfinished, &population.all}) {
        Counts counts = CountsOf(stage, *pods, pod, constraint, reading);
        by_node.emplace_back();
        for (const Value& node : stage.nodes()) {
          by_node.back()[node["name"].str()] = counts[node["labels"][constraint["topologyKey"].AsString()].str()];
        }
      }
    }
  }
  if (soft == 0) return {};
  return {kBetter, [by_node, cases = by_node.size() / soft, &pod](const Value& node, const Value& rival) {
            std::set<size_t> won;
            for (size_t i = 0; i < by_node.size(); ++i) {
              const int64_t lead = by_node[i].at(rival["name"].str()) - by_node[i].at(node["name"].str());
              if (lead < 0) return false;
              if (lead > 0) won.insert(i % cases);
            }
            return won.size() == cases && !IsDiscouraged(pod["spec"], node);
          }};
}

std::optional<Verdict> Judge(const Stage& stage, const Population& population, const Value& pod, const Value& node) {
  const auto& [pods, unfinished, active] = population;
  Verdict verdict{IsPossible(stage, active, pod, node, kText), kSkew};
  bool is_possible = verdict.is_allowed;
  for (const Reading reading : {kText, kSoftKeys, kSoftTaints, kEmptySelector}) {
    const bool before = std::exchange(is_possible, IsPossible(stage, active, pod, node, reading));
    if (is_possible != before) verdict.contradiction = kContradictions[reading];
    for (const std::vector<Value>* more : {&unfinished, &pods}) {
      if (more->size() > active.size() && IsPossible(stage, *more, pod, node, reading) != is_possible) return {};
    }
  }
  if (!verdict.contradiction.empty() && is_possible == verdict.is_allowed) return {};
  return verdict;
}

// Nothing for a valid pod. Otherwise, the name of a known contradiction or "".
std::optional<std::string_view> Flaw(const Value& pod) {
  std::optional<std::string_view> flaw;
  std::set<std::string> pairs;
  for (const Value& each : pod["spec"]["topologySpreadConstraints"].items()) {
    const std::string when = each["whenUnsatisfiable"].str();
    if (each["maxSkew"].AsInt() < 1 || each["minDomains"].AsInt(1) < 1) return "";
    if (each.Has("minDomains") && when != "DoNotSchedule") return "";
    if (!pairs.insert(each["topologyKey"].str() + when).second) return "";
    for (const Value& key : each["matchLabelKeys"].items()) {
      if (each["labelSelector"].is_null()) return "";
      if (!Mentions(each["labelSelector"], key)) continue;
      if (pod["labels"].Has(key.AsString())) return "";
      flaw = "spread-accepts-key-in-selector-and-match-label-keys";
    }
  }
  return flaw;
}

void CheckSpread(Trial& t, Stage& stage, const Value& input) {
  stage.Populate(input["residents"]);
  stage.Sync();
  for (const Value& pod : input["arrivals"].items()) {
    if (const std::optional<std::string_view> flaw = Flaw(pod)) {
      stage.Refuse(pod, kValid, *flaw);
    } else {
      const Population population(t, stage);
      stage.Place(
          pod, [&](const Value& node) { return Judge(stage, population, pod, node); }, OrderOf(stage, population, pod));
    }
  }
}

}  // namespace

BEHAVIOUR("properties/scheduling/topology-spread") {
  const World world(t, {.nodes = Yaml(kNodes), .other_namespace = Value::EmptyObject()});
  // An empty selector would count the pods of other trials in the same namespace.
  CheckOnStage(t, world,
               {.generate = DrawSpread,
                .outcomes = {"bound", "preferred", "unschedulable", "invalid"},
                .covers = {{client::kPods, "spec.topologySpreadConstraints"}},
                .trials = 24,
                .at_once = 4,
                .own_namespaces = true},
               CheckSpread);
}

}  // namespace kp::conformance::scheduling
