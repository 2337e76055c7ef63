// The decisions of RBAC, as SubjectAccessReviews show them.
#include <algorithm>
#include <map>

#include "conformance/behaviours/exchange.h"
#include "conformance/properties/access/policy_rules.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kDecision{
    "A request is allowed exactly if a binding names its user or one of its groups, applies to its namespace, and "
    "refers to a role with a rule that covers it.",
    "reference/access-authn-authz/rbac/#api-overview",
    "135dce98ca 26fe2d48ef 4decff921e 0cea08e292 11567b38de 4781154da8 77e2ab4fb2 a45a36c5c5 09c639b6af ed0bb51f49 "
    "b40394429d 34575c23c9 2359ab75e3 7207c49f85 eab4de40a7 41bec923e9 4fe0cb3311 9a6802bf65 b9ee531d8d 4548c33674 "
    "951366beb3 0cd64a7d77 52954715d3 aebe38560c 80a35914b4 94becd5b7f 02ff4acf18 4e3c548fab e39e258463 775169f638 "
    "d7b7ffc13c 398d7a4c1c 1dd9c7b257 4915a6c1e3 560753d4b9 2c7443e111 6da01de499"};
constexpr Rule kErrors{"The authorizer reports an error for a binding whose role is missing.",
                       "reference/kubernetes-api/authorization-resources/role-binding-v1/#RoleBinding"};
constexpr std::string_view kErrorInReason = "rbac-missing-role-is-no-evaluation-error";
const client::Resource kReviews{"authorization.k8s.io", "v1", "subjectaccessreviews", false};
const client::Resource kLocalReviews{"authorization.k8s.io", "v1", "localsubjectaccessreviews"};

// An object's `place` is a namespace, or "" for the cluster. All roles have the same name.
bool IsBinding(const Value& object) { return object.Has("roleRef"); }
std::string PlaceOfRole(const Value& binding) {
  return binding["roleRef"]["kind"] == Value("Role") ? binding["place"].str() : "";
}

Value DrawRole(Draw& draw, const std::string& place) {
  const auto rule = [&](Draw& in) {
    return place.empty() && in.Flag("path", 3) ? DrawPathRule(in) : DrawResourceRule(in);
  };
  return Named("$T-role").With("place", place).With("rules", draw.List("rules", 1, 3, rule));
}

Value DrawBinding(Draw& draw, const std::string& name, const std::string& other) {
  const std::string place = draw.Pick("place", {"cluster", "cluster", "own", "own", "other"}).str();
  const auto subject = [&](Draw& in) {
    const Value named = Obj(
        {{"kind", in.Pick("kind", {"User", "Group", "ServiceAccount"})}, {"name", in.Pick("name", {"$T-a", "$T-b"})}});
    if (named["kind"] != Value("ServiceAccount")) return named;
    const std::string ns = in.Text("namespace", {"own", "other", "absent"});
    return ns == "absent" && place != "cluster" ? named : named.With("namespace", ns == "other" ? other : "$NS");
  };
  const char* kind = place != "cluster" && draw.Flag("Role") ? "Role" : "ClusterRole";
  return Named(name)
      .With("place", place == "cluster" ? ""
                     : place == "own"   ? "$NS"
                                        : other)
      .With("roleRef", Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", kind}, {"name", "$T-role"}}))
      .With("subjects", draw.List("subjects", 1, 3, subject));
}

// A request that a binding and a role would allow together, mostly with one other attribute.
Value DrawRequest(Draw& draw, const Value& objects, const std::string& other) {
  const auto one_of = [&](const char* name, const auto& list) {
    return list.empty() ? Value() : list[static_cast<size_t>(draw.Between(name, 0, std::ssize(list) - 1))];
  };
  std::vector<Value> bindings;
  std::ranges::copy_if(objects.items(), std::back_inserter(bindings), IsBinding);
  const Value binding = one_of("binding", bindings);
  const bool is_astray = draw.Flag("other role", 8);
  std::vector<Value> granted;
  for (const Value& role : objects.items()) {
    if ((role["place"].str() == PlaceOfRole(binding)) == is_astray) continue;
    for (const Value& rule : role["rules"].items()) std::ranges::copy(RequestsOf(rule), std::back_inserter(granted));
  }
  Value request = granted.empty() ? Yaml("{verb: get, group: $T.test, resource: $T-things}") : one_of("grant", granted);
  if (!request.Has("path")) request = request.With("namespace", binding["place"]);
  const Value subject = one_of("subject", binding["subjects"].items());
  const std::string ns = (subject.Has("namespace") ? subject["namespace"] : binding["place"]).str();
  const std::string name = subject["name"].str();
  const std::string account = subject["kind"] == Value("ServiceAccount") ? "system:serviceaccount:" + ns + ":" : "";
  const bool is_group = subject["kind"] == Value("Group");
  const Value user =
      Obj({{"user", is_group ? "$T-c" : account + name}, {"groups", Arr({"$T-c", is_group ? name : "$T-d"})}});
  const std::map<std::string, std::vector<Value>> values = {
      {"verb", {"get", "list", "watch", "update", "patch", "GET", "*"}},
      {"group", {"$T.test", "other.$T.test", "test", "", "*"}},
      {"resource", {"$T-things", "$T-others", "$T-things2", "$T-thing", "*"}},
      {"subresource", {"", "status", "scale"}},
      {"name", {"", "a", "b", "ab", "A"}},
      {"namespace", {"", "own", "other"}},
      {"path", {"/$T/a", "/$T/a/", "/$T/ab", "/$T/a/b", "/$T/a/b/c", "/$T/b", "/$T"}}};
  const std::string changed =
      request.Has("path")
          ? draw.Text("change of path", {"", "user", "verb", "path", "path"})
          : draw.Text("change", {"", "user", "verb", "group", "resource", "subresource", "name", "namespace"});
  for (const auto& [key, options] : values) {
    if (key != changed && !request[key].AsString().ends_with('*')) continue;
    const Value value = draw.Pick(key, options);
    request = request.With(key, value == Value("own") ? Value("$NS") : value == Value("other") ? Value(other) : value);
  }
  // RBAC does not look at these attributes.
  if (!request.Has("path") && draw.Flag("narrowed", 6)) {
    request = request.With("version", "v7").With({"labelSelector", "rawSelector"}, "a=b");
  }
  const std::vector<Value> strangers = {user.With("user", name).Without("groups"),
                                        Obj({{"groups", Arr({name})}}),
                                        Obj({{"groups", Arr({account + name})}}),
                                        Obj({{"user", "system:serviceaccount:$NS:" + name}}),
                                        Obj({{"user", "system:serviceaccount:" + other + ":" + name}}),
                                        Obj({{"user", account + name + "x"}, {"groups", Arr({name + "x"})}}),
                                        Obj({{"user", account + "$T-A"}, {"groups", Arr({"$T-A"})}})};
  return (changed == "user" ? one_of("stranger", strangers) : user)
      .With(request.Has("path") ? "nonResourceAttributes" : "resourceAttributes", request);
}

// A subject or a rule with one other field.
Value DrawAltered(Draw& draw, const Value& item, const std::string& other) {
  if (item["kind"] == Value("ServiceAccount"))
    return item.With("namespace", item["namespace"].str() == other ? "$NS" : other);
  if (item.Has("kind")) return item.With("kind", item["kind"] == Value("User") ? "Group" : "User");
  if (item.Has("nonResourceURLs")) return item.With("nonResourceURLs", Arr({"/$T/b"}));
  const Value change =
      draw.Pick("altered field", {Arr({"resourceNames", "ab"}), Arr({"verbs", "$T-verb"}),
                                  Arr({"apiGroups", "other.$T.test"}), Arr({"resources", "$T-others"})});
  return item.With(change[0].AsString(), Arr({change[1]}));
}

Value DrawWorld(Draw& draw, const std::string& other) {
  int count = 0;
  const Value bindings =
      draw.List("bindings", 1, 3, [&](Draw& in) { return DrawBinding(in, "$T-" + std::to_string(count++), other); });
  const std::vector<std::string> places = {"", "$NS", other};
  size_t next = 0;
  const Value roles = draw.List("roles", places.size(), places.size(), [&](Draw& in) {
    const std::string& place = places[next++];
    const bool is_used =
        std::ranges::any_of(bindings.items(), [&](const Value& each) { return PlaceOfRole(each) == place; });
    return is_used != in.Flag("missing or unused", 6) ? DrawRole(in, place) : Value();
  });
  Value objects = bindings;
  for (const Value& role : roles.items()) {
    if (!role.is_null()) objects = objects.Append(role);
  }
  // Half of the edits are of the role of the first binding, so that they often matter.
  auto edited = static_cast<size_t>(draw.Between("edited", 0, std::ssize(objects.items()) - 1));
  const bool edits_role = draw.Flag("edits a role");
  for (size_t i = bindings.size(); edits_role && i < objects.size(); ++i) {
    if (objects[i]["place"].str() == PlaceOfRole(bindings[0])) edited = i;
  }
  const std::string edit = draw.Text("edit", {"delete", "delete", "empty", "shorten", "replace", "alter", "alter"});
  const char* key = IsBinding(objects[edited]) ? "subjects" : "rules";
  const auto items = objects[edited][key].items();
  Value list = Value::Array(std::vector(edit == "shorten" ? items.begin() + 1 : items.end(), items.end()));
  if (edit == "replace") {
    list = IsBinding(objects[edited]) ? Yaml("[{kind: User, name: $T-b}]") : Arr({draw.One("rule", DrawResourceRule)});
  }
  if (edit == "alter")
    list = objects[edited][key].WithItem(items.size() - 1, DrawAltered(draw, items[items.size() - 1], other));
  const Value after = objects.WithItem(edited, edit == "delete" ? Value() : objects[edited].With(key, list));
  const auto request = [&](Draw& in) {
    return DrawRequest(in, in.Flag("later", 4) && (edit == "replace" || edit == "alter") ? after : objects, other);
  };
  return Obj({{"objects", objects},
              {"edited", edited},
              {"after", after},
              {"requests", draw.List("requests", 6, 16, request)}});
}

bool Applies(const Value& binding, const Value& review, bool is_generous) {
  const std::string place = binding["place"].str();
  if (!place.empty() && review["resourceAttributes"]["namespace"].str() != place) return false;
  return std::ranges::any_of(binding["subjects"].items(), [&](const Value& subject) {
    if (subject["kind"] == Value("User")) return review["user"] == subject["name"];
    if (subject["kind"] == Value("Group")) return Contains(review["groups"], subject["name"]);
    // The text does not say that a missing namespace is that of the binding.
    const std::string ns = subject.Has("namespace") ? subject["namespace"].str() : is_generous ? place : "";
    return review["user"].str() == "system:serviceaccount:" + ns + ":" + subject["name"].str();
  });
}

// Null if it is missing.
Value RoleOf(const Value& binding, const Value& objects) {
  for (const Value& each : objects.items()) {
    if (each.Has("rules") && each["place"].str() == PlaceOfRole(binding)) return each;
  }
  return {};
}

Value Decision(const Value& objects, const Value& review, bool is_generous) {
  const Value& request = review[review.Has("resourceAttributes") ? "resourceAttributes" : "nonResourceAttributes"];
  for (const Value& binding : objects.items()) {
    const Value role = Applies(binding, review, is_generous) ? RoleOf(binding, objects) : Value();
    const auto allows = [&](const Value& rule) { return Allows(rule, request, is_generous); };
    if (std::ranges::any_of(role["rules"].items(), allows)) return "allowed";
  }
  return "denied";
}

client::ObjectRef RefOf(const Value& object, const std::string& name) {
  const std::string place = object["place"].str();
  if (IsBinding(object)) return {place.empty() ? client::kClusterRoleBindings : client::kRoleBindings, place, name, ""};
  return {place.empty() ? client::kClusterRoles : client::kRoles, place, name, ""};
}

void CheckReview(Trial& t, Judge& judge, const Value& objects, const Value& review) {
  // The verb chooses the kind of review, so that both kinds occur.
  const std::string json = api::ToJson(review);
  const std::string ns =
      review["resourceAttributes"]["verb"] == Value("list") ? review["resourceAttributes"]["namespace"].str() : "";
  Value status;
  const auto ask = [&] {
    status = t.Must(t.CreateAt({ns.empty() ? kReviews : kLocalReviews, ns, "", ""}, Obj({{"spec", review}})),
                    "review")["status"];
    return Value(!status["allowed"].AsBool() ? "denied" : status["denied"].AsBool() ? "allowed and denied" : "allowed");
  };
  const Value decision = judge.Await(kDecision, "the request " + json, ask, [&](const Reading&) {
    return std::vector{Decision(objects, review, false), Decision(objects, review, true)};
  });
  t.Saw(decision.str());
  const auto dangles = [&](const Value& each) {
    return Applies(each, review, false) && RoleOf(each, objects).is_null();
  };
  if (decision == Value("allowed") || std::ranges::none_of(objects.items(), dangles)) return;
  const auto find_error = [&] {
    ask();
    if (!status["evaluationError"].empty()) return Value("in evaluationError");
    return Value(status["reason"].AsString().find(t.Name("role")) == std::string::npos ? "absent" : "only in reason");
  };
  judge.Await(kErrors, "the error of the missing role for " + json, find_error, [](const Reading& reading) {
    return std::vector<Value>{reading.contains(kErrorInReason) ? "only in reason" : "in evaluationError"};
  });
}

void CheckWorld(Trial& t, const Value& input) {
  Judge judge(t, {kErrorInReason});
  const Value& objects = input["objects"];
  const auto create = [&](const Value& object) {
    t.Must(t.CreateAt(RefOf(object, ""), object.Without("place")), "create " + NameOf(object));
  };
  for (const Value& object : objects.items()) create(object);
  // The requests that are allowed come first, because they show that the authorizer knows the objects.
  for (const char* decision : {"allowed", "denied"}) {
    for (const Value& review : input["requests"].items()) {
      if (Decision(objects, review, true) == Value(decision)) CheckReview(t, judge, objects, review);
    }
  }
  const auto edited = static_cast<size_t>(input["edited"].AsInt());
  const client::ObjectRef ref = RefOf(objects[edited], NameOf(objects[edited]));
  const Value& after = input["after"];
  if (after[edited].is_null()) {
    t.Must(t.DeleteAt(ref), "delete");
  } else {
    MustSend(t, "PATCH", client::PathOf(ref), 200,
             {.content_type = "application/merge-patch+json", .body = api::ToJson(after[edited].Without("place"))});
  }
  Value revoked;
  int asked = 0;
  for (const Value& review : input["requests"].items()) {
    const Value now = Decision(after, review, true);
    const bool has_changed = now != Decision(objects, review, true);
    if (!has_changed && (now == Value("denied") || ++asked > 3)) continue;
    CheckReview(t, judge, after, review);
    if (has_changed) t.Saw(now == Value("denied") ? "revoked" : "granted later");
    if (has_changed) revoked = review;
  }
  if (after[edited].is_null() && !revoked.is_null()) {
    create(objects[edited]);
    CheckReview(t, judge, objects, revoked);
  }
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/rbac/decisions") {
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.ns() + "-2")));
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawWorld(draw, other); },
                 .check = CheckWorld,
                 .outcomes = {"allowed", "denied", "revoked"},
                 .covers = {{client::kClusterRoles, "rules"}, {client::kRoleBindings, "subjects"}},
                 .trials = 64});
}

}  // namespace kp::conformance
