// The attributes by which requests are authorized, and the reviews that users make of themselves. The resources and
// paths do not exist, so a request that is authorized gets the status 404.
#include <algorithm>

#include "conformance/behaviours/exchange.h"
#include "conformance/properties/access/policy_rules.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kRequestAttributes{
    "A request is forbidden unless a rule covers its verb, group, resource, subresource, name and namespace, or its "
    "method and path. Only a list or a watch gets a name from its field selector.",
    "reference/access-authn-authz/authorization/#determine-the-request-verb",
    "13a43a8ece 5be3ec09e4 6f5ef3ed80 17facdc8b9 b3bde0611e 7d16639441 444cbda277 a37830d0cc 8322e20a63 6792e1e6bd "
    "5dd1379e21 67a76c13ac 790e09b067 bc2038c02f af004d5e01 5c241bdd39 ef507c48d3"};
constexpr Rule kOwnAccess{"A SelfSubjectAccessReview gives the decision for the user who sends it.",
                          "reference/access-authn-authz/authorization/#checking-api-access",
                          "bd521cb85c 719b21cb15 007de25dc7 c913a60d2c"};
constexpr Rule kOwnRules{
    "A SelfSubjectRulesReview lists only permissions that the user has in the namespace, and all of them unless it is "
    "incomplete.",
    "reference/kubernetes-api/authorization-resources/self-subject-rules-review-v1/",
    "8b4cdc4f13 1a8b76011b b512a40aa0 7184299133"};
constexpr std::string_view kListsIdlePaths = "rules-review-lists-paths-of-role-bindings";

// The method, the end of the URL, and the attributes that follow from them.
constexpr char kRequestShapes[] = R"(
- [GET, /a, {verb: get, name: a}]
- [HEAD, /a, {verb: get, name: a}]
- [HEAD, '', {verb: list}]
- [GET, /ab, {verb: get, name: ab}]
- [GET, /a/status, {verb: get, name: a, subresource: status}]
- [GET, '', {verb: list}]
- [GET, '?watch=false', {verb: list}]
- [GET, '?watch=true', {verb: watch}]
- [GET, '?watch=1&fieldSelector=metadata.name%3Da', {verb: watch, name: a}]
- [GET, '?fieldSelector=metadata.name%3Da', {verb: list, name: a}]
- [GET, '?fieldSelector=metadata.name%3Dab', {verb: list, name: ab}]
- [GET, '?fieldSelector=metadata.name!%3Da', {verb: list}]
- [GET, '?fieldSelector=metadata.namespace%3Da&labelSelector=metadata.name%3Da', {verb: list}]
- [POST, '?dryRun=All', {verb: create}]
- [POST, '/a/status?dryRun=All', {verb: create, name: a, subresource: status}]
- [PUT, '/a?dryRun=All', {verb: update, name: a}]
- [PUT, '/a/status?dryRun=All', {verb: update, name: a, subresource: status}]
- [PATCH, '/a?dryRun=All', {verb: patch, name: a}]
- [DELETE, '/a?dryRun=All', {verb: delete, name: a}]
- [DELETE, '?dryRun=All', {verb: deletecollection}]
- [DELETE, '?dryRun=All&fieldSelector=metadata.name%3Da', {verb: deletecollection}]
)";

// A `place` is a namespace, or "" for the cluster.
Value DrawUserGrant(Draw& draw, const std::string& group) {
  const std::string place = draw.Text("place", {"$NS", "$NS", "", "", "$NS-2"});
  const bool is_cluster_role = place.empty() || draw.Flag("ClusterRole");
  Value rules = draw.List("rules", 1, 2, [&](Draw& in) {
    Value rule = Obj(
        {{"apiGroups", Arr({group})},
         {"verbs",
          in.Subset("verbs", {"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"}, 1)}});
    in.Set(rule, "resources", {Arr({"$T-things"}), Arr({"$T-things/status", "$T-things"}), Arr({"$T-things/status"})});
    in.Set(rule, "resourceNames", {nullptr, Arr({"b", "a"})});
    return rule;
  });
  if (is_cluster_role) {
    const Value verbs = draw.Subset("methods", {"get", "post", "put", "patch", "delete", "create"}, 1);
    rules = rules.Append(Obj({{"nonResourceURLs", Arr({"/$T/*"})}, {"verbs", verbs}}));
  }
  const Value subject = draw.Pick("subject", {Yaml("{kind: User, name: $T-user}"), Yaml("{kind: Group, name: $T-b}")});
  return Obj(
      {{"place", place}, {"kind", is_cluster_role ? "ClusterRole" : "Role"}, {"rules", rules}, {"subject", subject}});
}

// Each shape is sent once.
Value DrawUserRequests(Draw& draw) {
  const std::string group = draw.Text("group", {"$T.test", "$T.test", ""});
  const Value shapes = Yaml(kRequestShapes);
  Value requests;
  for (const Value& shape : shapes.items()) {
    const std::string ns =
        draw.Text("namespace " + std::to_string(requests.size()), {"$NS", "$NS", "$NS", "$NS-2", ""});
    const std::string url = (group.empty() ? "/api/v1" : "/apis/" + group + "/v1") +
                            (ns.empty() ? "" : "/namespaces/" + ns) + "/$T-things" + shape[1].str();
    requests = requests.Append(
        Arr({shape[0], url, shape[2].With("group", group).With("resource", "$T-things").With("namespace", ns)}));
  }
  const Value methods = draw.Subset("methods", {"GET", "POST", "PUT", "PATCH", "DELETE"});
  for (const Value& method : methods.items()) {
    requests =
        requests.Append(Arr({method, "/$T/a/b?dryRun=All", Obj({{"verb", Lower(method.str())}, {"path", "/$T/a/b"}})}));
  }
  const auto reviewed = [&](Draw& in) {
    return requests[static_cast<size_t>(in.Between("request", 0, std::ssize(requests.items()) - 1))][2];
  };
  return Obj({{"grants", draw.List("grants", 1, 3, [&](Draw& in) { return DrawUserGrant(in, group); })},
              {"requests", requests},
              {"reviews", draw.List("reviews", 2, 4, reviewed)}});
}

bool IsGranted(const Value& grants, const Value& request) {
  return std::ranges::any_of(grants.items(), [&](const Value& grant) {
    return (grant["place"].empty() || grant["place"] == request["namespace"]) &&
           std::ranges::any_of(grant["rules"].items(), [&](const Value& rule) { return Allows(rule, request, false); });
  });
}

Value ReviewSelf(Trial& t, const char* plural, const Value& spec) {
  return t.Must(t.CreateAt({{"authorization.k8s.io", "v1", plural, false}, "", "", ""}, Obj({{"spec", spec}})),
                "review")["status"];
}

void CheckOwnRules(Trial& t, Judge& judge, const Value& grants) {
  const auto expected = [&](const Reading& reading) {
    Value rules;
    for (const Value& grant : grants.items()) {
      for (const Value& rule : grant["rules"].items()) {
        const bool applies = rule.Has("resources") || reading.contains(kListsIdlePaths);
        if (grant["place"].empty() || (applies && grant["place"] == Value(t.ns()))) rules = rules.Append(rule);
      }
    }
    return rules;
  };
  const auto read = [&] {
    const Value status = ReviewSelf(t, "selfsubjectrulesreviews", Obj({{"namespace", t.ns()}}));
    Value rules = status["incomplete"].AsBool() || !status["evaluationError"].empty() ? expected({}) : Value();
    for (const char* list : {"resourceRules", "nonResourceRules"}) {
      for (const Value& rule : status[list].items()) {
        if (api::ToJson(rule).find(t.prefix()) != std::string::npos) rules = rules.Append(rule);
      }
    }
    return PermissionsOf(rules);
  };
  judge.Await(kOwnRules, "the list of the user's permissions", read,
              [&](const Reading& reading) { return std::vector{PermissionsOf(expected(reading))}; });
}

void CheckAsUser(Trial& t, const Value& input) {
  Judge judge(t, {kListsIdlePaths});
  CheckOwnRules(t, judge, input["grants"]);
  const auto decision = [&](const Value& request) {
    return std::vector<Value>{IsGranted(input["grants"], request) ? "authorized" : "forbidden"};
  };
  for (const Value& request : input["requests"].items()) {
    const auto send = [&] {
      return Value(Send(t, request[0].str(), request[1].str()).status == 403 ? "forbidden" : "authorized");
    };
    t.Saw(judge
              .Await(kRequestAttributes, "the request " + request[0].str() + " " + request[1].str(), send,
                     [&](const Reading&) { return decision(request[2]); })
              .str());
  }
  for (const Value& request : input["reviews"].items()) {
    const Value spec = Obj({{request.Has("path") ? "nonResourceAttributes" : "resourceAttributes", request}});
    const auto ask = [&] {
      return Value(ReviewSelf(t, "selfsubjectaccessreviews", spec)["allowed"].AsBool() ? "authorized" : "forbidden");
    };
    judge.Await(kOwnAccess, "the review " + api::ToJson(spec), ask, [&](const Reading&) { return decision(request); });
  }
  judge.Finish();
}

void CheckUserRequests(Trial& t, const Value& input) {
  int count = 0;
  for (const Value& grant : input["grants"].items()) {
    const std::string name = t.Name(std::to_string(count++));
    const std::string place = grant["place"].str();
    const bool is_role = grant["kind"] == Value("Role");
    t.Must(t.CreateAt({is_role ? client::kRoles : client::kClusterRoles, is_role ? place : "", "", ""},
                      Named(name).With("rules", grant["rules"])),
           "create a role");
    t.Must(t.CreateAt({place.empty() ? client::kClusterRoleBindings : client::kRoleBindings, place, "", ""},
                      BindingOf(name, grant["kind"].str(), name, grant["subject"])),
           "create a binding");
  }
  t.As({.user = t.Name("user"), .groups = {t.Name("a"), t.Name("b")}}, [&] { CheckAsUser(t, input); });
}

}  // namespace

BEHAVIOUR("properties/rbac/requests") {
  t.MustCreate(client::kNamespaces, Named(t.ns() + "-2"));
  const std::string stranger = t.UniqueName("stranger");
  t.As({.user = stranger}, [&] {
    for (const std::string& url : {"/" + stranger, "/apis/" + stranger + ".test/v1/things"}) {
      if (IsRemote(t) && Send(t, "GET", url).status != 403)
        t.NotApplicable(reports::Inferred("authorization-mode", "a user without roles is not refused at " + url +
                                                                    ", as with a proxy or another authorizer"));
    }
  });
  CheckModel(t, {.generate = DrawUserRequests,
                 .check = CheckUserRequests,
                 .outcomes = {"authorized", "forbidden"},
                 .trials = 16,
                 .at_once = 8});
}

}  // namespace kp::conformance
