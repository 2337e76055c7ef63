// Every identity with every verb on every resource: what is denied is exactly what was not granted.
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"

namespace kp::conformance {

namespace {

using client::kConfigMaps;
using client::kPods;
using client::kReplicaSets;
using client::Resource;

struct Probe {
  std::string_view verb;
  std::string_view method;
  bool on_object;
  std::string_view body;
};

// Nothing here may change anything, so that the matrix may be walked in any order: the object does not exist,
// and the rest are dry runs.
constexpr Probe kProbes[] = {
    {"get", "GET", true, ""},
    {"list", "GET", false, ""},
    {"watch", "GET", false, ""},
    {"create", "POST", false, R"({"metadata":{"name":"UPPER"}})"},
    {"update", "PUT", true, R"({"metadata":{"name":"none","resourceVersion":"1"}})"},
    {"patch", "PATCH", true, "{}"},
    {"delete", "DELETE", true, ""},
    {"deletecollection", "DELETE", false, ""},
};

const std::vector<Resource>& Resources() {
  static const auto* list = new std::vector<Resource>{
      client::kPods,        client::kServices,    client::kConfigMaps, client::kSecrets, client::kServiceAccounts,
      client::kReplicaSets, client::kDeployments, client::kLeases,     client::kRoles,   client::kRoleBindings};
  return *list;
}

struct Actor {
  std::string user;
  std::set<std::string> verbs;
  std::set<std::string> resources;

  bool May(std::string_view verb, const Resource& resource) const {
    return verbs.contains(std::string(verb)) && resources.contains(resource.plural);
  }
};

int Ask(Context& t, const Probe& probe, const Resource& resource) {
  std::string target = PathTo(t, resource, probe.on_object ? "none" : "");
  if (probe.verb == "watch") target += "?watch=true&timeoutSeconds=1&resourceVersion=not-a-version";
  if (probe.method != "GET") target += "?dryRun=All";
  ExchangeOptions options{.body = std::string(probe.body)};
  if (!probe.body.empty()) options.content_type = "application/json";
  if (probe.verb == "patch") options.content_type = "application/merge-patch+json";
  return Send(t, std::string(probe.method), target, options).status;
}

Value ArrayOf(const std::set<std::string>& texts) {
  return Value::Array(std::vector<Value>(texts.begin(), texts.end()));
}

}  // namespace

BEHAVIOUR("auth/rbac/denies-exactly-what-was-not-granted") {
  std::vector<Actor> actors = {
      {NewUser(t, "nobody"), {}, {}},
      {NewUser(t, "reader"), {"get", "list", "watch"}, {"pods", "configmaps", "deployments"}},
      {NewUser(t, "writer"), {"create", "update", "patch"}, {"secrets", "services"}},
      {NewUser(t, "sweeper"), {"delete", "deletecollection"}, {"leases", "replicasets", "serviceaccounts"}},
  };
  for (const Actor& actor : actors) {
    if (actor.verbs.empty()) continue;
    Value rule = Obj({{"verbs", ArrayOf(actor.verbs)},
                      {"apiGroups", Arr({"", "apps", "coordination.k8s.io"})},
                      {"resources", ArrayOf(actor.resources)}});
    Grant(t, actor.user, actor.user, Arr({rule}));
  }
  AwaitMayGet(t, actors[1].user, {client::kPods, t.ns(), "none", ""}, true, "the policy has arrived");
  size_t denials = 0;
  t.Cite("a210c8f6d2 fb3a477950");
  for (const Actor& actor : actors) {
    t.Step("as " + actor.user);
    t.As({.user = actor.user}, [&] {
      for (const Resource& resource : Resources()) {
        for (const Probe& probe : kProbes) {
          bool may = actor.May(probe.verb, resource);
          std::string what = actor.user + " " + std::string(probe.verb) + " " + resource.plural;
          // A grant reaches the server's caches within moments; what was never granted is denied from the start.
          if (may) {
            t.Eventually(
                "not denied: " + what, [&] { return Ask(t, probe, resource) != 403; }, 10s);
          } else {
            t.ExpectEq(Ask(t, probe, resource), 403, what);
          }
          denials += !may;
        }
      }
    });
  }
  t.EndCitation();
  t.Expect(denials >= 100, "at least 100 denials: " + std::to_string(denials));
}

BEHAVIOUR("auth/rbac/stars-stand-for-all") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 0, Obj({{"app", "web"}})));
  const auto user_with = [&](std::string_view name, const Value& rule) {
    const std::string user = NewUser(t, name);
    Grant(t, user, name, Arr({rule}));
    return user;
  };
  const client::ObjectRef config{kConfigMaps, t.ns(), "a", ""};
  const client::ObjectRef set{kReplicaSets, t.ns(), "web", ""};
  const client::ObjectRef scale{kReplicaSets, t.ns(), "web", "scale"};
  const std::string verbs = user_with("verbs", Rule({"*"}, {""}, {"configmaps"}));
  AwaitMayGet(t, verbs, config, true, "all verbs are granted");
  t.As({.user = verbs}, [&] {
    t.MustCreate(kConfigMaps, ConfigMap("a"));
    t.MustDelete(kConfigMaps, "a");
    t.ExpectError(t.List(kPods), 403, "Forbidden");
  });
  const std::string groups = user_with("groups", Rule({"get"}, {"*"}, {"configmaps", "replicasets"}));
  AwaitMayGet(t, groups, set, true, "all API groups are granted");
  t.Expect(MayGet(t, groups, config), "including the core group");
  t.As({.user = groups}, [&] { t.ExpectError(t.List(kReplicaSets), 403, "Forbidden"); });
  const std::string resources = user_with("resources", Rule({"get"}, {"apps"}, {"*"}));
  AwaitMayGet(t, resources, set, true, "all resources of a group are granted");
  t.Expect(MayGet(t, resources, scale), "including their subresources");
  t.Expect(!MayGet(t, resources, config), "those of other groups are not");
  const std::string scales = user_with("scales", Rule({"get"}, {"apps"}, {"*/scale"}));
  AwaitMayGet(t, scales, scale, true, "the scale of all resources is granted");
  t.Expect(!MayGet(t, scales, set), "the resources themselves are not");
}

}  // namespace kp::conformance
