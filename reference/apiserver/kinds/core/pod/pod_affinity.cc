// Source: kubernetes pkg/apis/core/validation validateAffinity, validateTopologySpreadConstraints,
// ValidateMatchLabelKeysAndMismatchLabelKeys; pkg/registry/core/pod podStrategy.PrepareForCreate.
#include "reference/apiserver/kinds/core/pod/pod_affinity.h"

#include <algorithm>
#include <set>

namespace kp::apiserver {

using api::Value;

namespace {

constexpr char kRequired[] = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr char kPreferred[] = "preferredDuringSchedulingIgnoredDuringExecution";

// Preferred nodes may be described by values that no label can have: no node is better then.
enum class Values : unsigned char { kLabels, kAny };

void CheckLabelRequirement(const Checked& requirement, Values values) {
  const std::string_view op = requirement["operator"].text();
  const Checked compared = requirement["values"];
  if (op == "In" || op == "NotIn") {
    if (compared.empty()) compared.Required("must be specified when `operator` is 'In' or 'NotIn'");
  } else if (op == "Exists" || op == "DoesNotExist") {
    if (!compared.empty()) compared.Forbidden("may not be specified when `operator` is 'Exists' or 'DoesNotExist'");
  } else if (op == "Gt" || op == "Lt") {
    if (compared.size() != 1) compared.Required("must be specified single value when `operator` is 'Lt' or 'Gt'");
  } else {
    requirement["operator"].Invalid("not a valid selector operator");
  }
  requirement["key"].Invalid(api::CheckQualifiedName(requirement["key"].text()));
  if (values == Values::kAny) return;
  for (const Checked& value : compared) value.Invalid(api::CheckLabelValue(value.text()));
}

void CheckFieldRequirement(const Checked& requirement) {
  const std::string_view op = requirement["operator"].text();
  const Checked values = requirement["values"];
  if (op != "In" && op != "NotIn") {
    requirement["operator"].Invalid("not a valid selector operator");
  } else if (values.size() != 1) {
    values.Required("must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
  }
  if (requirement["key"].text() != "metadata.name") {
    return requirement["key"].Invalid("not a valid field selector key");
  }
  for (const Checked& value : values) value.Invalid(api::CheckDns1123Subdomain(value.text()));
}

void CheckNodeTerm(const Checked& term, Values values) {
  for (const Checked& requirement : term["matchExpressions"]) CheckLabelRequirement(requirement, values);
  for (const Checked& requirement : term["matchFields"]) CheckFieldRequirement(requirement);
}

std::set<std::string_view> Texts(const Value& list) {
  std::set<std::string_view> texts;
  for (const Value& text : list.items()) texts.insert(text.AsString());
  return texts;
}

// A key with which the selector limits pods already. In a pod, the selector holds the pod's own value as well.
void CheckSelectedTwice(const Checked& term) {
  const Checked selector = term["labelSelector"];
  const auto keys = term["matchLabelKeys"].value().items();
  std::set<std::string_view> selected;
  for (const api::Member& label : selector["matchLabels"].value().members()) selected.insert(label.key.text());
  for (const Checked& expression : selector["matchExpressions"]) {
    const auto* const found = std::find(keys.begin(), keys.end(), expression["key"].value());
    if (!selected.insert(expression["key"].text()).second && found != keys.end()) {
      term.Holding(term["matchLabelKeys"].value())
          .Item(static_cast<size_t>(found - keys.begin()))
          .Invalid("exists in both matchLabelKeys and labelSelector");
    }
  }
}

void CheckLabelKeys(const Checked& term) {
  for (const char* list : {"matchLabelKeys", "mismatchLabelKeys"}) {
    const Checked keys = term[list];
    if (keys.empty()) continue;
    if (!term["labelSelector"].is_set()) {
      keys.Forbidden("must not be specified when labelSelector is not set");
      continue;
    }
    for (const Checked& key : keys) key.Invalid(api::CheckQualifiedName(key.text()));
  }
  CheckSelectedTwice(term);
  const auto others = Texts(term["mismatchLabelKeys"].value());
  for (const Checked& key : term["matchLabelKeys"]) {
    if (others.contains(key.text())) key.Invalid("exists in both matchLabelKeys and mismatchLabelKeys");
  }
}

void CheckPodTerm(const Checked& term) {
  for (const Checked& name : term["namespaces"]) {
    term["namespace"].Holding(name.value()).Invalid(api::CheckDns1123Label(name.text()));
  }
  CheckLabelKeys(term);
  term["topologyKey"].Invalid(api::CheckQualifiedName(term["topologyKey"].text()));
}

Value WithOwnLabels(const Value& rule, const Value& labels) {
  Value selector = rule["labelSelector"];
  if (selector.is_null()) return rule;
  for (const auto& [list, op] : {std::pair("matchLabelKeys", "In"), {"mismatchLabelKeys", "NotIn"}}) {
    for (const Value& key : rule[list].items()) {
      if (!labels.Has(key.AsString())) continue;
      selector = selector.With("matchExpressions",
                               selector["matchExpressions"].Append(api::Obj(
                                   {{"key", key}, {"operator", op}, {"values", api::Arr({labels[key.AsString()]})}})));
    }
  }
  return selector == rule["labelSelector"] ? rule : rule.With("labelSelector", selector);
}

}  // namespace

void CheckNodeSelector(const Checked& selector) {
  for (const Checked& term : selector["nodeSelectorTerms"]) CheckNodeTerm(term, Values::kLabels);
}

void CheckAffinity(const Checked& affinity) {
  CheckNodeSelector(affinity["nodeAffinity"][kRequired]);
  for (const Checked& term : affinity["nodeAffinity"][kPreferred]) CheckNodeTerm(term["preference"], Values::kAny);
  for (const char* side : {"podAffinity", "podAntiAffinity"}) {
    for (const Checked& term : affinity[side][kRequired]) CheckPodTerm(term);
    for (const Checked& term : affinity[side][kPreferred]) CheckPodTerm(term["podAffinityTerm"]);
  }
}

void CheckTopologySpread(const Checked& constraints) {
  for (size_t i = 0; i < constraints.size(); ++i) {
    const Checked constraint = constraints.Item(i);
    const std::string_view action = constraint["whenUnsatisfiable"].text();
    const auto is_same = [&](const Value& other) {
      return other["topologyKey"] == constraint["topologyKey"].value() &&
             other["whenUnsatisfiable"].AsString() == action;
    };
    const auto all = constraints.value().items();
    if (std::any_of(all.begin() + i + 1, all.end(), is_same)) {
      const Value pair("{" + std::string(constraint["topologyKey"].text()) + ", " + std::string(action) + "}");
      constraint["{topologyKey, whenUnsatisfiable}"].Holding(pair).Duplicate();
    }
    if (constraint["minDomains"].is_set() && action != "DoNotSchedule") {
      constraint["minDomains"].Invalid("can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " +
                                       std::string(action));
    }
    CheckLabelKeys(constraint);
  }
}

Value WithOwnLabelsSelected(const Value& spec, const Value& labels) {
  const auto changed = [&](const Value& list, const auto& change) {
    Value out = list;
    for (size_t i = 0; i < list.size(); ++i) out = out.WithItem(i, change(list[i]));
    return out;
  };
  const auto own = [&](const Value& rule) { return WithOwnLabels(rule, labels); };
  const auto own_term = [&](const Value& weighted) {
    return weighted.With("podAffinityTerm", own(weighted["podAffinityTerm"]));
  };
  Value out = spec;
  for (const char* side : {"podAffinity", "podAntiAffinity"}) {
    const Value& rules = spec["affinity"][side];
    if (!rules[kRequired].empty()) out = out.With({"affinity", side, kRequired}, changed(rules[kRequired], own));
    if (!rules[kPreferred].empty())
      out = out.With({"affinity", side, kPreferred}, changed(rules[kPreferred], own_term));
  }
  const Value& spread = spec["topologySpreadConstraints"];
  return spread.empty() ? out : out.With("topologySpreadConstraints", changed(spread, own));
}

}  // namespace kp::apiserver
