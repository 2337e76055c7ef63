// The roles and bindings that a user may write, in dry runs.
#include <algorithm>
#include <map>

#include "conformance/properties/access/policy_rules.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kEscalation{
    "A user may write a role or a binding exactly if the user has all permissions of the role at the object's scope, "
    "or else the verb escalate for a role, or bind for the role of a binding.",
    "reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping",
    "486e3b0911 c4f58445d4 ebac655663 2c38ae46ee ba69395724"};
constexpr const char* kRbac = "rbac.authorization.k8s.io";

// A scope is "Cluster" or "", which begins the kind of a role or a binding.
client::Resource RolesAt(const Value& scope) { return scope.empty() ? client::kRoles : client::kClusterRoles; }
client::Resource BindingsAt(const Value& scope) {
  return scope.empty() ? client::kRoleBindings : client::kClusterRoleBindings;
}

// The scopes of a binding and of its role.
Value DrawScopes(Draw& draw) {
  return draw.Pick("scopes",
                   {Arr({"", ""}), Arr({"", "Cluster"}), Arr({"Cluster", "Cluster"}), Arr({"Cluster", "Cluster"})});
}

Value DrawRuleAt(Draw& draw, const Value& scope) {
  return !scope.empty() && draw.Flag("path", 4) ? DrawPathRule(draw) : DrawResourceRule(draw);
}

// A rule that the user holds, mostly with one list that is cut, extended or taken from another rule.
Value DrawWantedRule(Draw& draw, const Value& grants, const Value& scope) {
  std::vector<Value> held;
  for (const Value& grant : grants.items()) {
    std::ranges::copy_if(grant["rules"].items(), std::back_inserter(held),
                         [&](const Value& rule) { return !scope.empty() || rule.Has("resources"); });
  }
  if (held.empty()) return DrawResourceRule(draw);
  const Value rule = held[static_cast<size_t>(draw.Between("held", 0, std::ssize(held) - 1))];
  const bool is_path = rule.Has("nonResourceURLs");
  // Two rules that the user holds need not cover their combination.
  const Value second = held[static_cast<size_t>(draw.Between("second", 0, std::ssize(held) - 1))];
  const Value other = second != rule && second.Has("nonResourceURLs") == is_path && draw.Flag("combined") ? second
                      : is_path ? draw.One("path rule", DrawPathRule)
                                : draw.One("rule", DrawResourceRule);
  const std::string list = is_path
                               ? draw.Text("list of paths", {"nonResourceURLs", "nonResourceURLs", "verbs"})
                               : draw.Text("list", {"verbs", "apiGroups", "resources", "resources", "resourceNames"});
  const std::string change = draw.Text("change", {"cut", "extend", "replace", "replace"});
  if (change == "cut") return rule[list].empty() ? rule : rule.With(list, Arr({rule[list][0]}));
  if (other[list].empty()) return WithoutRealPermissions(rule.Without(list));
  return WithoutRealPermissions(rule.With(list, change == "extend" ? rule[list].Append(other[list][0]) : other[list]));
}

// The plain method is POST for a creation, and PUT for an update. A patch creates by server-side apply.
Value DrawMethod(Draw& draw) { return draw.Pick("by", {"plain method", "plain method", "patch"}); }

Value DrawEscalation(Draw& draw) {
  Value grants = draw.List("grants", 1, 3, [](Draw& in) {
    const Value scopes = DrawScopes(in);
    return Obj({{"scopes", scopes},
                {"to", in.Pick("to", {"User", "Group"})},
                {"is elsewhere", scopes[0].empty() && in.Flag("is elsewhere", 5)},
                {"rules", in.List("rules", 1, 3, [&](Draw& of) { return DrawRuleAt(of, scopes[1]); })}});
  });
  const Value held = grants;
  const auto wanted = [&](Draw& in, const Value& scope) {
    return in.List("rules", 1, 2, [&](Draw& of) { return DrawWantedRule(of, held, scope); });
  };
  const Value scopes = DrawScopes(draw);
  const Value target = Obj({{"scopes", scopes}, {"rules", wanted(draw, scopes[1])}});
  // These verbs are granted only for the trial's own role, or in the test's namespaces.
  if (const Value verb = draw.Pick("verb", {nullptr, "bind", "escalate"}); !verb.is_null()) {
    const bool is_other_kind = draw.Flag("other kind", 5);
    const Value rule = Obj({{"apiGroups", Arr({kRbac})},
                            {"verbs", Arr({verb})},
                            {"resources", Arr({scopes[1].empty() != is_other_kind ? "roles" : "clusterroles"})},
                            {"resourceNames", Arr({draw.Flag("other name", 5) ? "$T-other" : "$T-target"})}});
    const bool is_for_all = grants[0]["scopes"][0].empty() && draw.Flag("all names");
    grants = grants.WithItem(
        0, grants[0].With("rules", grants[0]["rules"].Append(is_for_all ? rule.Without("resourceNames") : rule)));
  }
  const auto write = [&](Draw& in) {
    const std::string action = in.Text("do", {"create role", "create role", "create role", "update role",
                                              "create binding", "update binding", "label role"});
    if (action == "label role") return Obj({{"do", action}, {"scope", scopes[1]}, {"rules", target["rules"]}});
    if (action == "update binding") return Obj({{"do", action}, {"scope", scopes[0]}, {"by", DrawMethod(in)}});
    const Value scope = action == "update role" || (action == "create binding" && scopes[1].empty())
                            ? scopes[1]
                            : in.Pick("scope", {"", "Cluster"});
    const Value drawn = Obj({{"do", action}, {"scope", scope}, {"by", DrawMethod(in)}});
    return action == "create binding" ? drawn : drawn.With("rules", wanted(in, scope));
  };
  return Obj({{"grants", grants},
              {"target", target},
              {"has namesake", draw.Flag("has namesake", 3)},
              {"writes", draw.List("writes", 3, 15, write)}});
}

bool Holds(const Value& grants, const Value& scope, const Value& request, bool is_generous) {
  // The text does not say whether the paths of a ClusterRole matter to a RoleBinding, in which they have no effect.
  if (request.Has("path") && scope.empty() && is_generous) return true;
  return std::ranges::any_of(grants.items(), [&](const Value& grant) {
    const bool applies =
        !grant["scopes"][0].empty() || (scope.empty() && !request.Has("path") && !grant["is elsewhere"].AsBool());
    return applies && std::ranges::any_of(grant["rules"].items(),
                                          [&](const Value& rule) { return Allows(rule, request, is_generous); });
  });
}

Value VerdictFor(const Value& input, const Value& write, const std::string& target, bool is_generous) {
  const auto holds = [&](const Value& request) { return Holds(input["grants"], write["scope"], request, is_generous); };
  const bool is_role = write.Has("rules");
  const Value privilege = Obj({{"verb", is_role ? "escalate" : "bind"},
                               {"group", kRbac},
                               {"resource", RolesAt(is_role ? write["scope"] : input["target"]["scopes"][1]).plural},
                               {"name", write["do"] == Value("create role") ? "" : target}});
  const auto holds_all = [&](const Value& rule) { return std::ranges::all_of(RequestsOf(rule), holds); };
  return holds(privilege) || std::ranges::all_of((is_role ? write : input["target"])["rules"].items(), holds_all)
             ? "admitted"
             : "forbidden";
}

// An absent list equals an empty one here.
std::vector<std::vector<Value>> GrantsOf(const Value& role) {
  std::vector<std::vector<Value>> all;
  std::ranges::transform(role["rules"].items(), std::back_inserter(all), RequestsOf);
  return all;
}

Context::ApiResult TryWrite(Trial& t, const Value& input, const Value& write) {
  const bool is_new = write["do"].AsString().starts_with("create");
  const bool is_role = write.Has("rules");
  const std::string name = t.Name(is_new ? "new" : "target");
  const client::Resource resource = is_role ? RolesAt(write["scope"]) : BindingsAt(write["scope"]);
  if (write["do"] == Value("label role")) {
    return t.Patch(resource, name, client::PatchType::kMerge, Yaml("{metadata: {labels: {a: b}}}"), "",
                   {.dry_run = true});
  }
  const Value object = (is_role ? Named(name).With("rules", write["rules"])
                                : BindingOf(name, input["target"]["scopes"][1].str() + "Role", t.Name("target"),
                                            Obj({{"kind", "User"}, {"name", t.Name("friend")}})))
                           .With("apiVersion", resource.GroupVersion())
                           .With("kind", write["scope"].str() + (is_role ? "Role" : "RoleBinding"));
  client::WriteOptions options{.dry_run = true};
  if (write["by"] != Value("patch"))
    return is_new ? t.Create(resource, object, options) : t.Update(resource, object, "", options);
  options.field_manager = "kubeproof";
  return t.Patch(resource, name, is_new ? client::PatchType::kApply : client::PatchType::kMerge, object, "", options);
}

void CheckEscalation(Trial& t, const Value& input, const std::string& writers) {
  const auto create = [&](const Value& drawn, const client::Resource& resource, const Value& object) {
    const std::string ns = t.ns() + (drawn["is elsewhere"].AsBool() ? "-2" : "");
    t.Must(t.CreateAt({resource, resource.namespaced ? ns : "", "", ""}, object), "create " + NameOf(object));
  };
  const auto grant = [&](const Value& drawn, const std::string& name, const Value& subject) {
    create(drawn, RolesAt(drawn["scopes"][1]), Named(name).With("rules", drawn["rules"]));
    create(drawn, BindingsAt(drawn["scopes"][0]), BindingOf(name, drawn["scopes"][1].str() + "Role", name, subject));
  };
  for (size_t i = 0; i < input["grants"].size(); ++i) {
    const Value& drawn = input["grants"][i];
    grant(drawn, t.Name(std::to_string(i)), Obj({{"kind", drawn["to"]}, {"name", t.Name(drawn["to"].AsString())}}));
  }
  // This is a group with the name of the user.
  grant(input["target"], t.Name("target"), Obj({{"kind", "Group"}, {"name", t.Name("User")}}));
  if (input["has namesake"].AsBool())
    t.MustCreate(RolesAt(input["target"]["scopes"][1].empty() ? "Cluster" : ""), Named(t.Name("target")));
  Judge judge(t);
  const auto check = [&](const Value& write) {
    const auto send = [&] { return Value(VerdictOf(TryWrite(t, input, write))); };
    const auto allowed = [&](const Reading&) {
      std::vector verdicts = {VerdictFor(input, write, t.Name("target"), false),
                              VerdictFor(input, write, t.Name("target"), true)};
      // The text does not say whether an update that changes nothing is checked.
      if (write["do"] == Value("update role") && GrantsOf(write) == GrantsOf(input["target"]))
        verdicts.emplace_back("admitted");
      return verdicts;
    };
    t.Saw((write.Has("rules") ? "role " : "binding ") +
          judge.Await(kEscalation, "the write " + api::ToJson(write), send, allowed).str());
  };
  // The writes that are admitted come first, because they show that the authorizer knows the objects.
  std::map<std::string, Value> ordered;
  for (const Value& write : input["writes"].items())
    ordered[VerdictFor(input, write, t.Name("target"), false).str() + api::ToJson(write)] = write;
  t.As({.user = t.Name("User"), .groups = {writers, t.Name("Group")}}, [&] {
    for (const auto& [key, write] : ordered) check(write);
  });
}

}  // namespace

BEHAVIOUR("properties/rbac/escalation") {
  const std::string writers = t.UniqueName("writers");
  const Value rule =
      Yaml("{verbs: [create, update, patch], resources: [roles, clusterroles, rolebindings, clusterrolebindings]}");
  t.MustCreate(client::kClusterRoles, Named(writers).With("rules", Arr({rule.With("apiGroups", Arr({kRbac}))})));
  t.MustCreate(client::kClusterRoleBindings,
               BindingOf(writers, "ClusterRole", writers, Obj({{"kind", "Group"}, {"name", writers}})));
  t.MustCreate(client::kNamespaces, Named(t.ns() + "-2"));
  t.As({.user = writers, .groups = {writers}}, [&] {
    t.Eventually("the group may create empty roles",
                 [&] { return t.Create(client::kRoles, Named("empty"), {.dry_run = true}).ok(); });
  });
  CheckModel(t, {.generate = DrawEscalation,
                 .check = [&](Trial& trial, const Value& input) { CheckEscalation(trial, input, writers); },
                 .outcomes = {"role admitted", "role forbidden", "binding admitted", "binding forbidden"},
                 .trials = 48});
}

}  // namespace kp::conformance
