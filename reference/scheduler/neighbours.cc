#include "reference/scheduler/neighbours.h"

#include <algorithm>

#include "reference/api/views/pod.h"
#include "reference/base/strings.h"

namespace kp::scheduler {
namespace {

using api::Requirement;
using api::Selector;
using api::SelectorOperator;
using api::Value;

// The API has validated it.
Selector SelectorOf(const Value& object) {
  auto selector = Selector::FromLabelSelector(object);
  return selector.ok() ? std::move(*selector) : Selector::Nothing();
}

// The labelSelector of a spread constraint together with what its matchLabelKeys make of the pod's own labels. Keys
// that the pod lacks say nothing. The API server writes them into the selector only from 1.34 on.
Selector SelectorOfRule(const Value& rule, const api::PodView& pod) {
  Selector selector = SelectorOf(rule["labelSelector"]);
  if (selector.selects_nothing()) return selector;
  std::vector<Requirement> requirements = selector.requirements();
  for (const Value& key : rule["matchLabelKeys"].items()) {
    const Value& own = pod.Labels()[key.AsString()];
    if (!own.is_null()) requirements.push_back({key.str(), SelectorOperator::kIn, {own.str()}});
  }
  return Selector::Of(std::move(requirements));
}

std::string TextOf(const Selector& selector) { return selector.selects_nothing() ? "-" : selector.ToString(); }

// The API server has merged the label keys of a term into its selector, where they keep their values from that time.
PodTerm TermOf(const Value& term, const api::PodView& pod, int64_t weight) {
  const Value& by_label = term["namespaceSelector"];
  PodTerm made{{}, SelectorOf(by_label), SelectorOf(term["labelSelector"]), term["topologyKey"].str(), weight, {}};
  for (const Value& name : term["namespaces"].items()) made.namespaces.push_back(name.str());
  if (made.namespaces.empty() && by_label.is_null()) made.namespaces.emplace_back(pod.Namespace());
  made.text = std::to_string(weight) + " " + made.topology_key + " " + Join(made.namespaces, ",") + " " +
              TextOf(made.further_namespaces) + " " + TextOf(made.selector);
  return made;
}

// `side` is podAffinity or podAntiAffinity; its preferences count `sign` times their weight.
void AddSide(const Value& side, const api::PodView& pod, int64_t sign, std::vector<PodTerm>& required,
             std::vector<PodTerm>& preferred) {
  for (const Value& term : side["requiredDuringSchedulingIgnoredDuringExecution"].items())
    required.push_back(TermOf(term, pod, 0));
  for (const Value& term : side["preferredDuringSchedulingIgnoredDuringExecution"].items())
    preferred.push_back(TermOf(term["podAffinityTerm"], pod, sign * term["weight"].AsInt()));
}

}  // namespace

SpreadConstraint ConstraintOf(const Value& rule, const Value& pod) {
  return {.selector = SelectorOfRule(rule, api::PodView(pod)),
          .topology_key = rule["topologyKey"].str(),
          .max_skew = rule["maxSkew"].AsInt(),
          .min_domains = rule["minDomains"].AsInt(1),
          .required = rule["whenUnsatisfiable"].AsString() == "DoNotSchedule",
          .honors_affinity = rule["nodeAffinityPolicy"].AsString("Honor") == "Honor",
          .honors_taints = rule["nodeTaintsPolicy"].AsString("Ignore") == "Honor"};
}

bool PodTerm::Matches(std::string_view ns, const Value& labels, const Value& namespace_labels) const {
  const bool there = std::ranges::find(namespaces, ns) != namespaces.end();
  return (there || further_namespaces.Matches(namespace_labels)) && selector.Matches(labels);
}

bool Neighbours::MayGain(const Value& old, const Value& now) const {
  const auto selects = [](const auto& rules, const Value& pod) {
    const api::PodView view(pod);
    return std::ranges::any_of(rules, [&](const auto& rule) { return rule.selector.Matches(view.Labels()); });
  };
  if (selects(near, now) || selects(spread, now)) return true;
  return !old.is_null() && (selects(apart, old) || selects(spread, old));
}

std::shared_ptr<const Neighbours> NeighboursOf(const Value& object) {
  const api::PodView pod(object);
  Neighbours made;
  AddSide(pod.PodAffinity(), pod, 1, made.near, made.preferred);
  AddSide(pod.PodAntiAffinity(), pod, -1, made.apart, made.preferred);
  for (const Value& rule : pod.TopologySpreadConstraints()) made.spread.push_back(ConstraintOf(rule, object));
  if (!made.has_terms() && made.spread.empty()) return nullptr;
  return std::make_shared<const Neighbours>(std::move(made));
}

}  // namespace kp::scheduler
