// The rules of aggregated ClusterRoles. Nothing binds these roles, and their rules are about invented resources.
#include <algorithm>
#include <map>
#include <set>

#include "conformance/properties/access/policy_rules.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance {
namespace {

constexpr Rule kAggregation{
    "An aggregated ClusterRole has the rules of all other ClusterRoles that any of its selectors matches, and no "
    "others.",
    "reference/access-authn-authz/rbac/#aggregated-clusterroles"};
constexpr std::string_view kKeepsManualRules = "aggregation-keeps-manual-rules";

// Similar rules, because the controller may drop duplicates.
Value DrawSimilarRule(Draw& draw) {
  const Value rule = Yaml("{apiGroups: [$T.test], resources: [things], verbs: [get]}");
  const Value change = draw.Pick("change", {Obj({}), Yaml("{verbs: [get, list]}"), Yaml("{resources: [others]}"),
                                            Yaml("{resourceNames: [a]}"), Yaml("{apiGroups: [other.$T.test]}"),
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
  return Obj({{"clusterRoleSelectors", draw.List("selectors", 1, 2, selector)}});
}

// A step is the name of a role and a merge patch, which creates the role if it is missing. Null deletes it.
Value DrawAggregation(Draw& draw) {
  const auto source = [](Draw& in) {
    const Value labels = Obj({{"trial", "$T"}, {"colour", in.Pick("colour", {"red", "blue", nullptr})}});
    return Value().With({"metadata", "labels"}, labels).With("rules", in.List("rules", 0, 3, DrawSimilarRule));
  };
  const auto step = [&](Draw& in) {
    const std::string action = in.Text("do", {"write", "write", "write", "delete", "select"});
    if (action == "select") return Arr({"$T-all", Obj({{"aggregationRule", DrawAggregationRule(in)}})});
    return Arr({in.Pick("name", {"$T-a", "$T-b"}), action == "write" ? source(in) : Value()});
  };
  Value aggregated = Obj({{"aggregationRule", DrawAggregationRule(draw)}});
  if (draw.Flag("selects itself", 3)) aggregated = aggregated.With({"metadata", "labels", "trial"}, "$T");
  if (draw.Flag("manual rule", 4))
    aggregated = aggregated.With("rules", Yaml("[{nonResourceURLs: [/$T/manual], verbs: [get]}]"));
  return Obj({{"first", Arr({"$T-a", draw.One("source", source)})},
              {"aggregated", Arr({"$T-all", aggregated})},
              {"steps", draw.List("steps", 1, 6, step)}});
}

bool IsSelected(const Value& selector, const Value& colour) {
  const Value& op = selector["matchExpressions"][0]["operator"];
  if (!op.is_null()) return op == Value("NotIn") ? colour != Value("red") : colour.is_null();
  return !selector["matchLabels"].Has("colour") || selector["matchLabels"]["colour"] == colour;
}

// Neither the order nor the grouping of permissions is promised.
Value PermissionsOf(const Value& rules) {
  std::set<std::string> all;
  for (const Value& rule : rules.items()) {
    for (const Value& request : RequestsOf(rule)) all.insert(api::ToJson(request));
  }
  Value sorted = Value::EmptyArray();
  for (const std::string& each : all) sorted = sorted.Append(*api::ParseJson(each));
  return sorted;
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
  Value manual = PermissionsOf(input["aggregated"][1]["rules"]);
  const auto check = [&](const Value& step) {
    write(step);
    Value rules;
    for (const auto& [name, role] : roles) {
      const Value& colour = role["metadata"]["labels"]["colour"];
      const auto selects = [&](const Value& selector) { return IsSelected(selector, colour); };
      if (name == t.Name("all") ||
          std::ranges::none_of(roles.at(t.Name("all"))["aggregationRule"]["clusterRoleSelectors"].items(), selects))
        continue;
      for (const Value& rule : role["rules"].items()) rules = rules.Append(rule);
    }
    if (!rules.empty()) manual = Value::EmptyArray();
    const auto read = [&] {
      return watcher->events().empty() ? Value() : PermissionsOf(watcher->events().back().object["rules"]);
    };
    const auto allowed = [&](const Reading& reading) {
      return std::vector{rules.empty() && reading.contains(kKeepsManualRules) ? manual : PermissionsOf(rules)};
    };
    judge.Await(kAggregation, "after the step " + api::ToJson(step) + ", the list of aggregated permissions", read,
                allowed, 30s);
    t.Saw(rules.empty() ? "no rules" : "rules");
  };
  write(input["first"]);
  check(input["aggregated"]);
  for (const Value& step : input["steps"].items()) check(step);
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/rbac/aggregation") {
  CheckModel(t, {.generate = DrawAggregation,
                 .check = CheckAggregation,
                 .outcomes = {"rules", "no rules"},
                 .trials = 40,
                 .at_once = 5});
}

}  // namespace kp::conformance
