// What a ResourceQuota says is used while objects come and go.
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
  for (const auto& each : cases) hard = hard.With(each.counted_as, "10");
  LimitUse(t, "all", hard);
  const Value before = t.MustGet(kResourceQuotas, "all")["status"];
  t.ExpectEq(before["hard"], hard, "status.hard");
  for (const auto& each : cases) {
    const std::string what = each.counted_as;
    const std::string one_more = std::to_string(std::stoi(before["used"][what].str()) + 1);
    t.MustCreate(each.resource, each.object);
    AwaitUsed(t, "all", what, one_more);
    t.MustDelete(each.resource, "a");
    AwaitUsed(t, "all", what, before["used"][what].AsString());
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
    for (const std::string& scope : counting) AwaitUsed(t, scope, "pods", "1");
    int64_t all = 0;
    for (const Value& quota : t.MustList(kResourceQuotas)) all += quota["status"]["used"]["pods"] == Value("1") ? 1 : 0;
    t.ExpectEq(all, counting.size(), "quotas that count the pod");
    t.MustDelete(kPods, "a");
    for (const std::string& scope : counting) AwaitUsed(t, scope, "pods", "0");
  };
  expect("a pod without requests", idle, {"besteffort", "notterminating"});
  expect("a pod with a request", asking, {"notbesteffort", "notterminating"});
  expect("a pod with a deadline", asking.With({"spec", "activeDeadlineSeconds"}, 3600),
         {"notbesteffort", "terminating"});
}

}  // namespace kp::conformance
