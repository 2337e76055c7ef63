// Inter-pod affinity and anti-affinity.
#include <algorithm>
#include <map>
#include <tuple>

#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr std::string_view kPage = "concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity";
constexpr std::string_view kReference = "reference/kubernetes-api/workload-resources/pod-v1/#PodAffinity";
constexpr Rule kNear{
    "Each required affinity term allows the nodes in the domains of the pods that it selects. The pod can go to the "
    "nodes that all terms allow, unless required anti-affinity forbids it.",
    kReference,
    "cddb5bc37d 9b74a26244 d20ae0032c 7803709173 de1efe0b51 fcec365ffa d2536d577a 034be4a519 34143b1a08 2b85fe9de5 "
    "8f24fb84fc 367e095c82 7b8523f6ac 26009c33df e430e1e298 494c97cdef 28209b187b 3f17218fa8 55159fb540 7ef7d5fdd5 "
    "620d8f6215 1d3a46db7d f2dd35f444 91860732b6"};
constexpr Rule kFirst{
    "A pod that matches its own affinity terms can go to any node with their topology keys, if no other pod in the "
    "cluster matches.",
    "concepts/scheduling-eviction/assign-pod-node/#scheduling-a-group-of-pods-with-inter-pod-affinity-to-themselves",
    "d3aa208a73"};
constexpr Rule kApart{
    "A pod does not join the domain of a pod that its required anti-affinity selects, or whose required anti-affinity "
    "selects it.",
    kPage, "aab40a0a8a ea22f08b5a cb57c69a13"};
constexpr Rule kBetter{
    "Among the possible nodes, a pod prefers the one with the greatest sum. A preferred term that selects a pod in the "
    "node's domain adds its weight for affinity, and subtracts it for anti-affinity.",
    kReference, "885f7f663d"};
constexpr Rule kValid{
    "A term has a topologyKey, and a weight is between 1 and 100. matchLabelKeys and mismatchLabelKeys need a "
    "labelSelector, and share no key with it.",
    kReference};

constexpr char kSelectsExcluded[] = "affinity-selects-excluded-namespaces";

constexpr char kNodes[] = R"([
  {labels: {$W/zone: a, $W/rack: a}}, {labels: {$W/zone: a, $W/rack: b}}, {labels: {$W/zone: b, $W/rack: a}},
  {labels: {$W/zone: b}}, {labels: {$W/zone: '', $W/rack: c}}, {labels: {$W/rack: c}}, {labels: {}}])";

Value DrawTerm(Draw& draw) {
  Value term = Obj({{"labelSelector", draw.One("labelSelector", DrawPodSelector)}});
  draw.Set(term, "topologyKey", {"$W/zone", "$W/rack", "$W/host"});
  draw.Set(term, "namespaces",
           {nullptr, nullptr, nullptr, Arr({}), Arr({"$NS"}), Arr({"$OTHER"}), Arr({"$OTHER", "$NS"})});
  draw.Set(term, "namespaceSelector",
           {nullptr, nullptr, nullptr, nullptr, nullptr, Yaml("{}"), Yaml("{matchLabels: {kubeproof.test/team: blue}}"),
            Yaml("{matchLabels: {kubeproof.test/team: red}}"),
            Yaml("{matchExpressions: [{key: kubeproof.test/team, operator: NotIn, values: [red]}]}"),
            Yaml("{matchExpressions: [{key: kubeproof.test/team, operator: DoesNotExist}]}")});
  const Value keys = draw.Pick("keys", {nullptr, nullptr, "matchLabelKeys", "mismatchLabelKeys"});
  if (!keys.is_null()) draw.Set(term, keys.AsString(), {Arr({"rev"}), Arr({"absent", "rev"}), Arr({"rev", "app"})});
  if (!draw.Flag("unusual", 15)) return term;
  const Value change = draw.Pick("change", {Yaml("{labelSelector: null}"), Yaml("{topologyKey: ''}"),
                                            Yaml("{labelSelector: {}, matchLabelKeys: [trial]}")});
  for (const api::Member& field : change.members()) term = term.With(field.key.text(), field.value);
  return term;
}

// Nothing for a valid pod. Otherwise, the name of a known contradiction or "".
std::optional<std::string_view> Flaw(const Value& pod) {
  std::optional<std::string_view> flaw;
  for (const api::Member& kind : pod["spec"]["affinity"].members()) {
    std::vector<Value> terms(kind.value[kRequired].items().begin(), kind.value[kRequired].items().end());
    for (const Value& each : kind.value[kPreferred].items()) {
      if (each["weight"].AsInt() < 1 || each["weight"].AsInt() > 100) return "";
      terms.push_back(each["podAffinityTerm"]);
    }
    for (const Value& term : terms) {
      if (term["topologyKey"].empty()) return "";
      for (const std::string_view list : {"matchLabelKeys", "mismatchLabelKeys"}) {
        for (const Value& key : term[list].items()) {
          if (term["labelSelector"].is_null()) return "";
          if (!Mentions(term["labelSelector"], key)) continue;
          if (list == "matchLabelKeys" && pod["labels"].Has(key.AsString())) return "";
          flaw = "affinity-accepts-key-in-selector-and-label-keys";
        }
      }
    }
  }
  return flaw;
}

// Each kind of required terms occurs once in `one_in` pods.
Value DrawPod(Draw& draw, size_t one_in) {
  Value pod = Obj({{"labels", DrawPodLabels(draw)}});
  for (const std::string kind : {"podAffinity", "podAntiAffinity"}) {
    if (draw.Flag(kind, one_in))
      pod = pod.With({"spec", "affinity", kind, kRequired},
                     draw.List(kind + "-terms", 1, kind == "podAffinity" ? 2 : 3, DrawTerm));
    if (!draw.Flag("preferred-" + kind, 10)) continue;
    const Value preferred =
        Obj({{"weight", 1}, {"podAffinityTerm", draw.One("preferred-" + kind + "-term", DrawTerm)}});
    pod = pod.With({"spec", "affinity", kind, kPreferred}, Arr({preferred}));
  }
  return pod;
}

Value DrawResident(Draw& draw) {
  Value pod = DrawPod(draw, 3).With("node", draw.Between("node", 0, 6)).With("fate", DrawFate(draw));
  draw.Set(pod, "namespace", {nullptr, nullptr, "$OTHER"});
  return Flaw(pod) ? pod.Without("spec") : pod;
}

// A pod with several preferred terms. Its label keeps the terms of other pods from selecting it.
Value DrawVisitor(Draw& draw) {
  const auto weighted = [](Draw& inner) {
    const Value weight =
        inner.Flag("invalid", 40) ? inner.Pick("flaw", {0, 101}) : inner.Pick("weight", {1, 2, 30, 40, 100});
    const Value term = DrawTerm(inner);
    const bool has_app = Mentions(term["labelSelector"], "app");
    return Obj({{"weight", weight},
                {"podAffinityTerm", has_app ? term.Without("matchLabelKeys").Without("mismatchLabelKeys") : term}});
  };
  Value pod = DrawPod(draw, 8).With({"labels", "trial"}, "$T-visitor");
  for (const std::string kind : {"podAffinity", "podAntiAffinity"}) {
    pod = pod.With({"spec", "affinity", kind, kPreferred}, draw.List(kind + "-preferences", 0, 4, weighted));
  }
  return pod.With("choice", draw.Between("choice", 0, 23));
}

Value DrawNeighbours(Draw& draw) {
  const auto arrival = [](Draw& inner) { return DrawPod(inner, 2).With("choice", inner.Between("choice", 0, 11)); };
  Value arrivals = draw.List("arrivals", 1, 15, arrival);
  const Value visitors = draw.List("visitors", 0, 7, DrawVisitor);
  for (const Value& visitor : visitors.items()) arrivals = arrivals.Append(visitor);
  return Obj({{"residents", draw.List("residents", 0, 8, DrawResident)}, {"arrivals", arrivals}});
}

struct Neighbourhood {
  const Stage& stage;
  std::string other_namespace;
  Value pod;
  // The wrong reading of kSelectsExcluded, in which the terms of `pod` also try their selector on no labels.
  bool forgets_namespace_labels = false;

  // Whether a term of the pod `owner` selects the pod `other`.
  bool Finds(const Value& owner, const Value& term, const Value& other) const {
    const Value& ns = other["namespace"];
    const Value ns_labels = ns.AsString() == other_namespace ? Yaml("{kubeproof.test/team: blue}") : Value();
    const bool is_selected = Selects(term["namespaceSelector"], ns_labels) ||
                             (forgets_namespace_labels && &owner == &pod && Selects(term["namespaceSelector"], {}));
    const bool is_in_scope = term["namespaces"].empty() && !term.Has("namespaceSelector")
                                 ? ns == owner["namespace"]
                                 : std::ranges::count(term["namespaces"].items(), ns) > 0 || is_selected;
    return is_in_scope && Selects(MergedSelector(term, owner["firstLabels"]), other["labels"]);
  }

  bool Shares(const Value& term, const Value& node, const Value& other) const {
    const Value& domain = node["labels"][term["topologyKey"].AsString()];
    return !domain.is_null() && domain == stage.NodeOf(other)["labels"][term["topologyKey"].AsString()];
  }

  bool Repels(const Value& node, const Value& other) const {
    const auto avoids = [&](const Value& owner, const Value& avoided) {
      return std::ranges::any_of(
          owner.At({"spec", "affinity", "podAntiAffinity", kRequired}).items(),
          [&](const Value& term) { return Shares(term, node, other) && Finds(owner, term, avoided); });
    };
    return avoids(pod, other) || avoids(other, pod);
  }

  // The text adds a weight once for a node, and Kubernetes adds it for each selected pod. These are both sums.
  std::pair<int64_t, int64_t> Sums(const Value& node) const {
    std::pair<int64_t, int64_t> sums;
    for (const auto& [kind, sign] : {std::pair("podAffinity", 1), std::pair("podAntiAffinity", -1)}) {
      for (const Value& each : pod.At({"spec", "affinity", kind, kPreferred}).items()) {
        const Value& term = each["podAffinityTerm"];
        const int64_t count = std::ranges::count_if(stage.pods(), [&](const Value& other) {
          return !HasFinished(other) && Shares(term, node, other) && Finds(pod, term, other);
        });
        sums.first += sign * each["weight"].AsInt() * std::min<int64_t>(count, 1);
        sums.second += sign * each["weight"].AsInt() * count;
      }
    }
    return sums;
  }

  // Kubernetes also scores the terms of other pods that select this one, for which the text gives no weights.
  bool IsScoredByOthers() const {
    return std::ranges::any_of(stage.pods(), [&](const Value& other) {
      const auto finds = [&](const Value& each) {
        return Finds(other, each.Has("weight") ? each["podAffinityTerm"] : each, pod);
      };
      const Value& affinity = other["spec"]["affinity"];
      return std::ranges::any_of(affinity["podAffinity"][kRequired].items(), finds) ||
             std::ranges::any_of(affinity["podAffinity"][kPreferred].items(), finds) ||
             std::ranges::any_of(affinity["podAntiAffinity"][kPreferred].items(), finds);
    });
  }

  Preference Order() const {
    if (IsScoredByOthers()) return {};
    std::map<std::string, std::pair<int64_t, int64_t>> sums;
    for (const Value& node : stage.nodes()) sums[node["name"].str()] = Sums(node);
    return {kBetter, [sums](const Value& node, const Value& rival) {
              const auto& own = sums.at(node["name"].str());
              const auto& other = sums.at(rival["name"].str());
              return own.first > other.first && own.second > other.second;
            }};
  }

  std::optional<Verdict> Judge(const Value& node) const {
    std::vector<Value> running = stage.pods();
    std::erase_if(running, HasFinished);
    const auto any_pod = [&](const auto& holds) { return std::ranges::any_of(running, holds); };
    if (any_pod([&](const Value& other) { return Repels(node, other); })) return Verdict{false, kApart};

    const auto terms = pod.At({"spec", "affinity", "podAffinity", kRequired}).items();
    const auto all_terms = [&](const auto& holds) { return std::ranges::all_of(terms, holds); };
    const auto has_key = [](const Value& at, const Value& term) {
      return at["labels"].Has(term["topologyKey"].AsString());
    };
    const auto matches_all = [&](const Value& other) {
      return all_terms([&](const Value& term) { return Finds(pod, term, other); });
    };
    const auto is_near = [&](const auto& counts) {
      return all_terms([&](const Value& term) {
        return any_pod([&](const Value& other) { return Shares(term, node, other) && counts(term, other); });
      });
    };
    if (is_near([&](const Value&, const Value& other) { return matches_all(other); })) return Verdict{true, kNear};
    const bool is_allowed = is_near([&](const Value& term, const Value& other) { return Finds(pod, term, other); });
    const bool may_be_first = matches_all(pod) && all_terms([&](const Value& term) { return has_key(node, term); });
    const bool has_group = any_pod([&](const Value& other) {
      return matches_all(other) && !all_terms([&](const Value& term) { return !has_key(stage.NodeOf(other), term); });
    });
    if (!may_be_first || has_group) {
      return Verdict{is_allowed, kNear, is_allowed ? "affinity-terms-need-one-pod-for-all" : ""};
    }
    if (is_allowed) return Verdict{true, kNear};
    if (any_pod(matches_all)) return Verdict{false, kFirst, "affinity-first-pod-ignores-pods-without-domain"};
    // The text does not say whether a finished pod, or one that matches only some terms, belongs to the group.
    const bool has_relative = std::ranges::any_of(stage.pods(), [&](const Value& other) {
      return !all_terms([&](const Value& term) { return !Finds(pod, term, other); });
    });
    return has_relative ? std::nullopt : std::optional(Verdict{true, kFirst});
  }
};

// The effect of the wrong reading of kSelectsExcluded on one node.
struct Misreading {
  bool may_allow = true;
  bool may_forbid = false;
  bool differs = false;  // in the verdict or in the score
};

std::map<std::string, Misreading> MisreadingsOf(const Neighbourhood& right) {
  Neighbourhood wrong = right;
  wrong.forgets_namespace_labels = true;
  const auto view = [](const Neighbourhood& around, const Value& node) {
    const std::optional<Verdict> verdict = around.Judge(node);
    return std::tuple(verdict && verdict->is_allowed, verdict ? verdict->contradiction : "silent", around.Sums(node));
  };
  std::map<std::string, Misreading> by_node;
  for (const Value& node : right.stage.nodes()) {
    const auto misread = view(wrong, node);
    const auto& [is_allowed, doubt, sums] = misread;
    by_node[node["name"].str()] = {.may_allow = is_allowed || !doubt.empty(),
                                   .may_forbid = !is_allowed || !doubt.empty(),
                                   .differs = view(right, node) != misread};
  }
  return by_node;
}

void Place(Stage& stage, const Value& pod, const Neighbourhood& around) {
  std::map<std::string, Misreading> misreadings = MisreadingsOf(around);
  try {
    stage.Place(
        pod, [&](const Value& node) { return around.Judge(node); }, around.Order());
  } catch (Violation& violation) {
    const Misreading expected = misreadings[violation.expected];
    const Misreading actual = misreadings[violation.actual];
    const bool is_explained =
        violation.actual == kNowhere ? expected.may_forbid : actual.may_allow && (actual.differs || expected.differs);
    if (is_explained && violation.contradiction.empty() && !violation.is_timeout)
      violation.contradiction = kSelectsExcluded;
    throw;
  }
}

}  // namespace

BEHAVIOUR("properties/scheduling/pod-affinity") {
  const World world(t, {.nodes = Yaml(kNodes), .other_namespace = Yaml("{kubeproof.test/team: blue}")});
  const Value avoiding =
      Pod("a").With({"spec", "affinity", "podAntiAffinity", kRequired}, Yaml("[{topologyKey: kubeproof.test/zone}]"));
  if (const auto tried = t.Create(client::kPods, avoiding, {.dry_run = true});
      !tried.ok() && tried.error().code() == 403) {
    t.NotApplicable(reports::Inferred(
        "admission-plugin/LimitPodHardAntiAffinityTopology",
        "anti-affinity by zone is forbidden, as when admission limits its topology keys: " + tried.error().message()));
  }
  const auto check = [&](Trial& trial, Stage& stage, const Value& input) {
    stage.Populate(input["residents"]);
    stage.Sync();
    for (const Value& pod : input["arrivals"].items()) {
      if (const std::optional<std::string_view> flaw = Flaw(pod)) {
        stage.Refuse(pod, kValid, *flaw);
        continue;
      }
      Place(stage, pod,
            {stage, world.other_namespace, pod.With("namespace", trial.ns()).With("firstLabels", pod["labels"])});
    }
  };
  CheckOnStage(
      t, world,
      {.generate = DrawNeighbours,
       .outcomes = {"bound", "preferred", "unschedulable", "invalid"},
       .covers = {{client::kPods, "spec.affinity.podAffinity"}, {client::kPods, "spec.affinity.podAntiAffinity"}},
       .trials = 30},
      check);
}

}  // namespace kp::conformance::scheduling
