#include "conformance/properties/access/policy_rules.h"

#include <algorithm>
#include <map>

#include "reference/api/codecs/json.h"

namespace kp::conformance {

bool Contains(const Value& list, const Value& item) { return std::ranges::count(list.items(), item) > 0; }

Value DrawResourceRule(Draw& draw) {
  Value rule = Value::EmptyObject();
  draw.Set(rule, "verbs", {Arr({"get"}), Arr({"list", "get"}), Arr({"*"}), Arr({"$T", "Update"}), Arr({"list", "*"})});
  draw.Set(rule, "apiGroups", {Arr({"$T.test"}), Arr({"other.$T.test", "$T.test"}), Arr({"*"}), Arr({""})});
  draw.Set(rule, "resources",
           {Arr({"$T-things"}), Arr({"$T-others", "$T-things"}), Arr({"$T-things/status"}), Arr({"*"}),
            Arr({"$T-things/scale", "$T-Others"}), Arr({"*/status"}), Arr({"$T-things/*"}), Arr({"$T-others", "*"})});
  draw.Set(rule, "resourceNames",
           {nullptr, nullptr, Arr({}), Arr({"a"}), Arr({"b", "a"}), Arr({"A", "b:c"}), Arr({"*"})});
  return WithoutRealPermissions(rule);
}

Value DrawPathRule(Draw& draw) {
  Value rule = Value::EmptyObject();
  draw.Set(rule, "verbs", {Arr({"get"}), Arr({"post", "get"}), Arr({"*"})});
  draw.Set(rule, "nonResourceURLs",
           {Arr({"/$T/a"}), Arr({"/$T/a/*"}), Arr({"/$T/a*"}), Arr({"/$T/B", "/$T/a/"}), Arr({"/$T/b/*", "/$T/a"}),
            Arr({"*"})});
  return WithoutRealPermissions(rule);
}

Value WithoutRealPermissions(const Value& rule) {
  const bool has_real_group = Contains(rule["apiGroups"], "*") || Contains(rule["apiGroups"], "");
  const bool has_real_resource = Contains(rule["resources"], "*") || Contains(rule["resources"], "*/status");
  const bool is_real = (has_real_group && has_real_resource) || Contains(rule["nonResourceURLs"], "*");
  return is_real ? rule.With("verbs", Arr({"$T"})) : rule;
}

bool Allows(const Value& rule, const Value& request, bool is_generous) {
  const auto covers = [&](const char* list, const std::string& item) {
    return Contains(rule[list], item) || Contains(rule[list], "*");
  };
  if (!covers("verbs", request["verb"].str())) return false;
  if (request.Has("path")) {
    return std::ranges::any_of(rule["nonResourceURLs"].items(), [&](const Value& url) {
      const std::string_view text = url.AsString();
      return text.ends_with('*') ? request["path"].AsString().starts_with(text.substr(0, text.size() - 1))
                                 : url == request["path"];
    });
  }
  const std::string resource = request["resource"].str();
  const std::string subresource = request["subresource"].empty() ? "" : "/" + request["subresource"].str();
  // The reference of SelfSubjectRulesReview defines "*/status".
  const bool is_implied = !subresource.empty() && (covers("resources", "*" + subresource) ||
                                                   (is_generous && covers("resources", resource + "/*")));
  return covers("apiGroups", request["group"].str()) && (covers("resources", resource + subresource) || is_implied) &&
         (rule["resourceNames"].empty() || Contains(rule["resourceNames"], request["name"]));
}

std::vector<Value> RequestsOf(const Value& rule) {
  std::vector<Value> requests;
  const Value names = rule["resourceNames"].empty() ? Arr({""}) : rule["resourceNames"];
  for (const Value& verb : rule["verbs"].items()) {
    for (const Value& path : rule["nonResourceURLs"].items()) requests.push_back(Obj({{"verb", verb}, {"path", path}}));
    for (const Value& group : rule["apiGroups"].items()) {
      for (const Value& resource : rule["resources"].items()) {
        const std::string_view text = resource.AsString();
        const size_t slash = text.find('/');
        for (const Value& name : names.items()) {
          requests.push_back(Obj({{"verb", verb},
                                  {"group", group},
                                  {"resource", text.substr(0, slash)},
                                  {"subresource", slash == std::string_view::npos ? "" : text.substr(slash + 1)},
                                  {"name", name}}));
        }
      }
    }
  }
  return requests;
}

Value PermissionsOf(const Value& rules) {
  std::map<std::string, Value> all;
  for (const Value& rule : rules.items()) {
    for (const Value& request : RequestsOf(rule)) all[api::ToJson(request)] = request;
  }
  std::vector<Value> sorted;
  for (const auto& [json, request] : all) sorted.push_back(request);
  return Value::Array(std::move(sorted));
}

Value BindingOf(const std::string& name, const std::string& kind, const std::string& role, const Value& subject) {
  return Named(name)
      .With("roleRef", Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", kind}, {"name", role}}))
      .With("subjects", Arr({subject}));
}

}  // namespace kp::conformance
