// What a ResourceQuota says is used while objects come and go.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kPods;
using client::kResourceQuotas;

namespace {

void AwaitUsed(Context& t, const std::string& quota, const std::string& what, std::string_view amount) {
  t.EventuallyObject(kResourceQuotas, quota, std::string(amount) + " of " + what + " are used",
                     [&](const Value& now) { return now["status"]["used"][what].AsString() == amount; });
}

// Admission charges a new object. If the controller is still counting after an earlier deletion, and its cache lacks
// the object, it takes the charge back until its next count, minutes later. A new limit makes it count at once.
void AwaitCharged(Context& t, const std::string& quota, const std::string& what,
                  FunctionRef<bool(const Value&)> holds) {
  Time next_count = t.cluster().env().Now() + 5s;
  int limit = 100;
  t.EventuallyObject(kResourceQuotas, quota, "the new object is counted as " + what, [&](const Value& now) {
    if (holds(now)) return true;
    if (!HasStockApiserver(t) || t.cluster().env().Now() < next_count) return false;
    const Value patch = Value().With({"spec", "hard", what}, std::to_string(++limit));
    t.MustPatch(kResourceQuotas, quota, client::PatchType::kMerge, patch);
    next_count = t.cluster().env().Now() + 5s;
    return false;
  });
}

Value WorkloadOf(std::string_view kind) {
  const Value labels = Obj({{"app", "a"}});
  const Value set = Deployment("a", 0, labels).With("kind", kind);
  return kind == "ReplicationController" ? set.With("apiVersion", "v1").With({"spec", "selector"}, labels) : set;
}

}  // namespace

BEHAVIOUR("config/quota/follows-the-life-of-objects") {
  const Value service = Service("a", Obj({{"no", "pod"}})).With({"spec", "type"}, "NodePort");
  const struct {
    const client::Resource& resource;
    const char* counted_as;
    Value object;
  } cases[] = {{client::kConfigMaps, "configmaps", ConfigMap("a")},
               {client::kSecrets, "secrets", Named("a")},
               {client::kServices, "services.nodeports", service},
               {client::kReplicaSets, "count/replicasets.apps", WorkloadOf("ReplicaSet")},
               {client::kReplicationControllers, "replicationcontrollers", WorkloadOf("ReplicationController")}};
  Value hard = Value::EmptyObject();
  for (const auto& each : cases) hard = hard.With(each.counted_as, "100");
  LimitUse(t, "all", hard);
  t.ExpectEq(t.MustGet(kResourceQuotas, "all")["status"]["hard"], hard, "status.hard");
  t.Cite("193f4aa258 9086599468 c526e465c1");
  // Controllers may add ConfigMaps and Secrets to the namespace at any time, so the usage is compared with a list.
  for (const auto& each : cases) {
    const std::string what = each.counted_as;
    const auto used = [&](const Value& quota) {
      return ParseInt(quota["status"]["used"][what].AsString()).value_or(-1);
    };
    const auto existing = [&] {
      if (each.resource != client::kServices) return std::ssize(t.MustList(each.resource));
      return std::ranges::count_if(t.MustList(each.resource),
                                   [](const Value& one) { return one["spec"]["type"] == Value("NodePort"); });
    };
    const int64_t before = used(t.MustGet(kResourceQuotas, "all"));
    t.MustCreate(each.resource, each.object);
    AwaitCharged(t, "all", what, [&](const Value& quota) { return used(quota) > before && used(quota) <= existing(); });
    t.MustDelete(each.resource, "a");
    t.EventuallyObject(kResourceQuotas, "all", "only the remaining objects are counted as " + what,
                       [&](const Value& quota) { return used(quota) == existing(); });
  }
}

BEHAVIOUR("config/quota/follows-the-life-of-pods-by-scope") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  const char* const scopes[] = {"BestEffort", "NotBestEffort", "Terminating", "NotTerminating"};
  for (const std::string scope : scopes) {
    t.MustCreate(kResourceQuotas, Obj({{"apiVersion", "v1"},
                                       {"kind", "ResourceQuota"},
                                       {"metadata", Obj({{"name", Lower(scope)}})},
                                       {"spec", Obj({{"hard", Obj({{"pods", "5"}})}, {"scopes", Arr({scope})}})}}));
    AwaitUsed(t, Lower(scope), "pods", "0");
  }
  const Value idle = Pod("a").With({"spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
  const Value resources = Obj({{"requests", Obj({{"cpu", "100m"}})}});
  const Value asking =
      idle.With({"spec", "containers"}, Arr({idle["spec"]["containers"][0].With("resources", resources)}));
  const auto expect = [&](std::string_view what, const Value& pod, const std::vector<std::string>& counting) {
    t.Step(std::string(what));
    t.MustCreate(kPods, pod);
    for (const std::string& scope : counting)
      AwaitCharged(t, scope, "pods", [](const Value& quota) { return quota["status"]["used"]["pods"] == Value("1"); });
    for (const std::string scope : scopes) {
      if (std::ranges::count(counting, Lower(scope)) > 0) continue;
      t.ExpectEq(t.MustGet(kResourceQuotas, Lower(scope))["status"]["used"]["pods"], "0", "pods in the scope " + scope);
    }
    t.MustDelete(kPods, "a");
    for (const std::string& scope : counting) AwaitUsed(t, scope, "pods", "0");
  };
  t.Cite("030252b21a 280da09de4 2ae5c70b2f 2d3a693956 5b55074901 6f6727c72e 73a05e0838");
  expect("a pod without requests", idle, {"besteffort", "notterminating"});
  expect("a pod with a request", asking, {"notbesteffort", "notterminating"});
  expect("a pod with a deadline", asking.With({"spec", "activeDeadlineSeconds"}, 3600),
         {"notbesteffort", "terminating"});
}

}  // namespace kp::conformance
