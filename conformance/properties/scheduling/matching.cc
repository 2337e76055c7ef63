#include "conformance/properties/scheduling/matching.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::conformance::scheduling {
namespace {

bool Meets(const Value& labels, const Value& requirement) {
  const Value& label = labels[requirement["key"].AsString()];
  const std::string_view op = requirement["operator"].AsString();
  if (op == "Exists" || op == "DoesNotExist") return label.is_null() == (op == "DoesNotExist");
  if (op == "In" || op == "NotIn")
    return (std::ranges::count(requirement["values"].items(), label) > 0) == (op == "In");
  const std::optional<int64_t> own = ParseInt(label.AsString());
  const std::optional<int64_t> bound = ParseInt(requirement["values"][0].AsString());
  return own && bound && (op == "Gt" ? *own > *bound : *own < *bound);
}

bool MeetsAll(const Value& labels, const Value& requirements) {
  return std::ranges::all_of(requirements.items(), [&](const Value& each) { return Meets(labels, each); });
}

bool HasAll(const Value& labels, const Value& wanted) {
  return std::ranges::all_of(wanted.members(),
                             [&](const api::Member& label) { return labels[label.key.text()] == label.value; });
}

}  // namespace

bool Selects(const Value& selector, const Value& labels) {
  return !selector.is_null() && HasAll(labels, selector["matchLabels"]) &&
         MeetsAll(labels, selector["matchExpressions"]);
}

bool Mentions(const Value& selector, const Value& key) {
  const auto has_key = [&](const Value& requirement) { return requirement["key"] == key; };
  return selector["matchLabels"].Has(key.AsString()) ||
         std::ranges::any_of(selector["matchExpressions"].items(), has_key);
}

Value MergedSelector(const Value& term, const Value& labels) {
  Value selector = term["labelSelector"];
  for (const auto& [list, op] : {std::pair("matchLabelKeys", "In"), std::pair("mismatchLabelKeys", "NotIn")}) {
    for (const Value& key : term[list].items()) {
      if (!labels.Has(key.AsString())) continue;
      const Value requirement = Obj({{"key", key}, {"operator", op}, {"values", Arr({labels[key.AsString()]})}});
      selector = selector.With("matchExpressions", selector["matchExpressions"].Append(requirement));
    }
  }
  return selector;
}

bool MeetsNodeSelector(const Value& spec, const Value& node) { return HasAll(node["labels"], spec["nodeSelector"]); }

bool MeetsNodeTerm(const Value& term, const Value& node) {
  const bool is_empty = term["matchExpressions"].empty() && term["matchFields"].empty();
  return !is_empty && MeetsAll(node["labels"], term["matchExpressions"]) &&
         MeetsAll(Obj({{"metadata.name", node["name"]}}), term["matchFields"]);
}

bool MeetsNodeAffinity(const Value& spec, const Value& node) {
  const Value& required = spec["affinity"]["nodeAffinity"][kRequired];
  return required.is_null() || std::ranges::any_of(required["nodeSelectorTerms"].items(),
                                                   [&](const Value& term) { return MeetsNodeTerm(term, node); });
}

bool Tolerates(const Value& spec, const Value& taint) {
  return std::ranges::any_of(spec["tolerations"].items(), [&](const Value& toleration) {
    return (toleration["key"].empty() || toleration["key"] == taint["key"]) &&
           (toleration["effect"].empty() || toleration["effect"] == taint["effect"]) &&
           (toleration["operator"] == Value("Exists") || toleration["value"].str() == taint["value"].str());
  });
}

bool IsDiscouraged(const Value& spec, const Value& node) {
  return std::ranges::any_of(node["taints"].items(), [&](const Value& taint) {
    return taint["effect"] == Value("PreferNoSchedule") && !Tolerates(spec, taint);
  });
}

Value DrawPodLabels(Draw& draw) {
  Value labels = Obj({{"trial", "$T"}});
  draw.Set(labels, "app", {"x", "x", "x", "x", "x", "x", "z", "z", "z", nullptr, nullptr, "X", "xx"});
  draw.Set(labels, "rev", {"1", "1", "2", "", nullptr});
  return labels;
}

Value DrawPodSelector(Draw& draw) {
  Value selector = Obj({{"matchLabels", Obj({{"trial", "$T"}})}});
  if (const Value app = draw.Pick("app", {nullptr, nullptr, nullptr, "x", "z"}); !app.is_null()) {
    selector = selector.With({"matchLabels", "app"}, app);
  }
  if (!draw.Flag("expressions", 3)) return selector;
  draw.Set(selector, "matchExpressions",
           {Yaml("[{key: app, operator: In, values: [x]}]"), Yaml("[{key: app, operator: In, values: [z, x]}]"),
            Yaml("[{key: app, operator: NotIn, values: [z]}]"), Yaml("[{key: app, operator: Exists}]"),
            Yaml("[{key: app, operator: DoesNotExist}]"),
            Yaml("[{key: app, operator: Exists}, {key: app, operator: NotIn, values: [x]}]")});
  return selector;
}

Value DrawFate(Draw& draw) {
  if (!draw.Flag("changes", 4)) return {};
  return draw.Pick("fate", {"gone", "terminating", "Succeeded", "Failed", Yaml("{app: z}"), Yaml("{app: x, rev: '2'}"),
                            Yaml("{app: null}")});
}

}  // namespace kp::conformance::scheduling
