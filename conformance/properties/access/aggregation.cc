// The rules of aggregated ClusterRoles. Nothing binds these roles, and their rules are about invented resources.
#include <algorithm>
#include <map>

#include "conformance/properties/access/policy_rules.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/properties/selected_labels.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {
namespace {

constexpr Rule kAggregation{
    "An aggregated ClusterRole has the rules of all other ClusterRoles that any of its selectors matches, and no "
    "others.",
    "reference/access-authn-authz/rbac/#aggregated-clusterroles",
    "c06e67ba24 fc29db79f8 72ee2db6f9 05c91207fb 9e232320e1"};
constexpr std::string_view kKeepsManualRules = "aggregation-keeps-manual-rules";

// Similar rules, because the controller may drop duplicates.
Value DrawSimilarRule(Draw& draw) {
  const Value rule = Yaml("{apiGroups: [$T.test], resources: [things], verbs: [get]}");
  const Value change = draw.Pick(
      "change", {Obj({}), Yaml("{verbs: [get, list]}"), Yaml("{resources: [others]}"), Yaml("{resourceNames: [a]}"),
                 Yaml("{resourceNames: [b]}"), Yaml("{verbs: [list]}"), Yaml("{apiGroups: [other.$T.test]}"),
                 Yaml("{apiGroups: null, resources: null, nonResourceURLs: [/$T/a]}"),
                 Yaml("{apiGroups: null, resources: null, nonResourceURLs: [/$T/b]}")});
  return api::ApplyMergePatch(rule, change);
}

Value DrawAggregationRule(Draw& draw) {
  const auto selector = [](Draw& in) {
    return in
        .Pick("selector", {Obj({}), Yaml("{matchLabels: {colour: red}}"), Yaml("{matchLabels: {colour: blue}}"),
                           Yaml("{matchExpressions: [{key: colour, operator: DoesNotExist}]}"),
                           Yaml("{matchExpressions: [{key: colour, operator: NotIn, values: [red]}]}")})
        .With({"matchLabels", "trial"}, "$T");
  };
  return Obj({{"clusterRoleSelectors", draw.List("selectors", 1, 3, selector)}});
}

// A step is the name of a role and a merge patch, which creates the role if it is missing. Null deletes it.
Value DrawAggregation(Draw& draw) {
  const auto source = [](Draw& in) {
    const Value labels = Obj({{"trial", "$T"}, {"colour", in.Pick("colour", {"red", "blue", nullptr})}});
    return Value().With({"metadata", "labels"}, labels).With("rules", in.List("rules", 0, 3, DrawSimilarRule));
  };
  const auto step = [&](Draw& in) {
    const std::string action =
        in.Text("do", {"write", "write", "write", "rules", "labels", "unlabel", "delete", "select", "overwrite"});
    if (action == "select") return Arr({"$T-all", Obj({{"aggregationRule", DrawAggregationRule(in)}})});
    if (action == "overwrite") return Arr({"$T-all", Obj({{"rules", in.List("manual", 0, 2, DrawSimilarRule)}})});
    const Value patch = action == "delete"    ? Value()
                        : action == "unlabel" ? Yaml("{metadata: {labels: null}}")
                        : action == "write"   ? source(in)
                                              : source(in).Without(action == "rules" ? "metadata" : "rules");
    return Arr({in.Pick("name", {"$T-a", "$T-a", "$T-ab", "$T-b"}), patch});
  };
  Value aggregated = Obj({{"aggregationRule", DrawAggregationRule(draw)}}).With({"metadata", "labels", "below"}, "$T");
  if (draw.Flag("selects itself", 3)) aggregated = aggregated.With({"metadata", "labels", "trial"}, "$T");
  if (draw.Flag("manual rule", 4))
    aggregated = aggregated.With("rules", Yaml("[{nonResourceURLs: [/$T/manual], verbs: [get]}]"));
  return Obj({{"first", Arr({"$T-a", draw.One("source", source)})},
              {"aggregated", Arr({"$T-all", aggregated})},
              {"begins plain", draw.Flag("begins plain", 4)},
              {"is nested", draw.Flag("is nested", 4)},
              {"steps", draw.List("steps", 2, 8, step)}});
}

// The rules of the roles that the role with this name selects.
Value SelectedRules(const std::map<std::string, Value>& roles, const std::string& aggregated) {
  Value rules;
  for (const auto& [name, role] : roles) {
    const Value& labels = role["metadata"]["labels"];
    const auto selects = [&](const Value& selector) { return AreSelectedLabels(labels, selector); };
    if (name == aggregated ||
        std::ranges::none_of(roles.at(aggregated)["aggregationRule"]["clusterRoleSelectors"].items(), selects))
      continue;
    for (const Value& rule : role["rules"].items()) rules = rules.Append(rule);
  }
  return rules;
}

void CheckAggregation(Trial& t, const Value& input) {
  std::map<std::string, Value> roles;
  const auto write = [&](const Value& step) {
    const std::string name = step[0].str();
    if (step[1].is_null()) {
      if (roles.erase(name) > 0) t.MustDelete(client::kClusterRoles, name);
      return;
    }
    const bool exists = roles.contains(name);
    roles[name] = api::ApplyMergePatch(exists ? roles[name] : Named(name), step[1]);
    exists ? t.MustPatch(client::kClusterRoles, name, client::PatchType::kMerge, step[1])
           : t.MustCreate(client::kClusterRoles, roles[name]);
  };
  Judge judge(t, {kKeepsManualRules});
  const auto watcher = t.Watch(client::kClusterRoles, {.field_selector = "metadata.name=" + t.Name("all")});
  Value manual = Value::EmptyArray();
  Value rules;
  int count = 0;
  const auto check = [&](const Value& step) {
    // The annotation shows that the watch has seen the step.
    const bool is_direct = step[0] == Value(t.Name("all"));
    write(is_direct ? step.WithItem(1, step[1].With({"metadata", "annotations", "step"}, std::to_string(++count)))
                    : step);
    rules = SelectedRules(roles, t.Name("all"));
    if (is_direct && step[1].Has("rules")) manual = PermissionsOf(step[1]["rules"]);
    if (!rules.empty()) manual = Value::EmptyArray();
    const auto read = [&] {
      const Value last = watcher->events().empty() ? Value() : watcher->events().back().object;
      return last["metadata"]["annotations"]["step"].str() == std::to_string(count) ? PermissionsOf(last["rules"])
                                                                                    : Value();
    };
    const auto allowed = [&](const Reading& reading) {
      return std::vector{rules.empty() && reading.contains(kKeepsManualRules) ? manual : PermissionsOf(rules)};
    };
    judge.Await(kAggregation, "after the step " + api::ToJson(step) + ", the list of aggregated permissions", read,
                allowed, 30s);
    t.Saw(rules.empty() ? "no rules" : "rules");
  };
  const Value above = t.Filled(
      Yaml("{metadata: {name: $T-top}, aggregationRule: {clusterRoleSelectors: [{matchLabels: {below: $T}}]}}"));
  if (input["is nested"].AsBool()) t.MustCreate(client::kClusterRoles, above);
  write(input["first"]);
  if (input["begins plain"].AsBool()) write(Arr({t.Name("all"), Obj({})}));
  check(input["aggregated"]);
  for (const Value& step : input["steps"].items()) check(step);
  if (input["is nested"].AsBool() && !rules.empty()) {
    t.Becomes(
        kAggregation, "the list of permissions of a role that selects the aggregated one",
        [&] { return PermissionsOf(t.MustGet(client::kClusterRoles, NameOf(above))["rules"]); }, PermissionsOf(rules));
  }
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/rbac/aggregation") {
  CheckModel(t, {.generate = DrawAggregation,
                 .check = CheckAggregation,
                 .outcomes = {"rules", "no rules"},
                 .trials = 30,
                 .at_once = 5});
}

}  // namespace kp::conformance
