// Priority and fairness: which flow a request belongs to, and the objects that say so.
#include <algorithm>
#include <memory>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kFlowSchemas;
using client::kPriorityLevelConfigurations;

namespace {

constexpr std::string_view kSchemaHeader = "x-kubernetes-pf-flowschema-uid";
constexpr std::string_view kLevelHeader = "x-kubernetes-pf-prioritylevel-uid";

Value SchemaFor(const std::string& name, const std::string& user, const std::string& level) {
  const Value subject = Obj({{"kind", "User"}, {"user", Obj({{"name", user}})}});
  const Value rule = Obj({{"verbs", Arr({"*"})}, {"nonResourceURLs", Arr({"/version"})}});
  return Named(name).With(
      "spec", Obj({{"matchingPrecedence", 100},
                   {"priorityLevelConfiguration", Obj({{"name", level}})},
                   {"rules", Arr({Obj({{"subjects", Arr({subject})}, {"nonResourceRules", Arr({rule})}})})}}));
}

}  // namespace

BEHAVIOUR("api/fairness/answers-name-their-flow") {
  const Exchange answer = MustSend(t, "GET", PathTo(t, client::kConfigMaps), 200);
  const auto is_named = [](const std::vector<Value>& objects, std::string_view uid) {
    return std::ranges::any_of(objects, [uid](const Value& object) { return UidOf(object) == uid; });
  };
  t.Expect(is_named(t.MustList(kFlowSchemas), answer.headers.Get(kSchemaHeader)), "the answer names a FlowSchema");
  t.Expect(is_named(t.MustList(kPriorityLevelConfigurations), answer.headers.Get(kLevelHeader)),
           "the answer names a PriorityLevelConfiguration");
}

BEHAVIOUR("api/fairness/every-cluster-has-levels") {
  const auto has = [&](const client::Resource& resource, std::string_view name) {
    return t.Get(resource, std::string(name)).ok();
  };
  for (const char* level : {"exempt", "catch-all", "system", "node-high", "leader-election", "workload-high",
                            "workload-low", "global-default"}) {
    t.Expect(has(kPriorityLevelConfigurations, level), "there is the level " + std::string(level));
  }
  for (const char* schema :
       {"exempt", "probes", "system-leader-election", "system-node-high", "system-nodes", "kube-controller-manager",
        "kube-scheduler", "kube-system-service-accounts", "service-accounts", "global-default", "catch-all"}) {
    t.Expect(has(kFlowSchemas, schema), "there is the schema " + std::string(schema));
  }
}

BEHAVIOUR("api/fairness/schemas-sort-requests") {
  const fixtures::Identity user{.acts_as = t.UniqueName("user")};
  const Value schema = t.MustCreate(kFlowSchemas, SchemaFor(t.UniqueName("flow"), user.acts_as, "workload-low"));
  t.Cite("1710195174 7c7f345099 dc22dc6288 f3ebb62056");
  t.Eventually("the user's requests belong to the new schema", [&] {
    std::string uid;
    t.As(user, [&] { uid = std::string(Send(t, "GET", "/version").headers.Get(kSchemaHeader)); });
    return uid == UidOf(schema);
  });
  t.Expect(Send(t, "GET", "/version").headers.Get(kSchemaHeader) != UidOf(schema), "those of others do not");
}

BEHAVIOUR("api/fairness/refuses-what-is-too-much") {
  const fixtures::Identity user{.acts_as = t.UniqueName("user")};
  const std::string name = t.UniqueName("flow");
  const Value narrow = Obj(
      {{"nominalConcurrencyShares", 0}, {"borrowingLimitPercent", 0}, {"limitResponse", Obj({{"type", "Reject"}})}});
  t.MustCreate(kPriorityLevelConfigurations, Named(name).With("spec", Obj({{"type", "Limited"}, {"limited", narrow}})));
  const Value schema = SchemaFor(name, user.acts_as, name);
  const Value lists = Obj({{"verbs", Arr({"list"})},
                           {"apiGroups", Arr({""})},
                           {"resources", Arr({"configmaps"})},
                           {"namespaces", Arr({"*"})}});
  t.MustCreate(kFlowSchemas, schema.With("spec", schema["spec"].With("rules", Arr({schema["spec"]["rules"][0].With(
                                                                                  "resourceRules", Arr({lists}))}))));
  Grant(t, user.acts_as, "reader", Arr({Rule({"list"}, {""}, {"configmaps"})}));
  auto client = t.cluster().ClientAs(user);
  if (!client.ok()) t.NotApplicable(client.status().message());
  const std::string path = PathTo(t, client::kConfigMaps);
  t.Cite("1710195174 546abce1b4 7a5c8ca349 7c7f345099 f3ebb62056 f9a559be07 ff547079b9");
  t.Once([&] {
    t.Eventually("of many requests at once some are refused, and others are not", [&] {
      constexpr int kRequests = 20;
      const auto refused = std::make_shared<int>(0);
      const auto served = std::make_shared<int>(0);
      const auto ended = std::make_shared<int>(0);
      for (int i = 0; i < kRequests; ++i) {
        (*client)->Raw("GET", path, "", "application/json", "", [refused, served, ended](const auto& answer) {
          ++*ended;
          if (answer.ok() && answer->status == 200) ++*served;
          if (answer.ok() && answer->status == 429 && !answer->headers.Get("retry-after").empty()) ++*refused;
        });
      }
      t.cluster().Pump([&] { return *ended == kRequests; }, 30s);
      return *refused > 0 && *served > 0;
    });
  });
}

BEHAVIOUR("api/fairness/metrics-show-the-seats-of-a-level") {
  const auto metrics = [&] { return Send(t, "GET", "/metrics", {.accept = "*/*"}); };
  if (metrics().status != 200) t.NotApplicable("the metrics of the API server cannot be read");
  const std::string level = t.UniqueName("level");
  const Value limited = Obj({{"nominalConcurrencyShares", 1}, {"limitResponse", Obj({{"type", "Reject"}})}});
  t.MustCreate(kPriorityLevelConfigurations,
               Named(level).With("spec", Obj({{"type", "Limited"}, {"limited", limited}})));
  const std::string sample = "apiserver_flowcontrol_nominal_limit_seats{priority_level=\"" + level + "\"}";
  t.Cite("3c36048ecd");
  t.Eventually("the metrics have " + sample, [&] { return metrics().text.find(sample) != std::string::npos; });
}

BEHAVIOUR("api/fairness/tells-of-missing-levels") {
  const std::string name = t.UniqueName("flow");
  const std::string level = t.UniqueName("level");
  t.MustCreate(kFlowSchemas, SchemaFor(name, "nobody", level));
  const auto await = [&](std::string_view status) {
    t.EventuallyObject(kFlowSchemas, name, "its condition Dangling is " + std::string(status),
                       [status](const Value& now) { return ConditionOf(now, "Dangling")["status"] == Value(status); });
  };
  await("True");
  const Value limited = Obj({{"nominalConcurrencyShares", 1}, {"limitResponse", Obj({{"type", "Reject"}})}});
  t.MustCreate(kPriorityLevelConfigurations,
               Named(level).With("spec", Obj({{"type", "Limited"}, {"limited", limited}})));
  await("False");
}

}  // namespace kp::conformance
