// The availability of pods, as their controllers count it.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance {
namespace {

Value SingleReplica(std::string_view kind) { return Deployment("web", 1, Obj({{"app", "web"}})).With("kind", kind); }

// A controller that waits for minReadySeconds from the time at which it sees the pod is an hour late.
void ExpectAvailableOnTime(Context& t, const client::Resource& resource, const Value& workload) {
  constexpr Duration kMinReady = 1h;
  t.MustCreate(resource, WithUnscheduledPods(workload.With({"spec", "minReadySeconds"}, kMinReady / 1s)));
  const std::string pod = AwaitActivePods(t, "app=web", 1)[0];
  t.Step("report that the pod has been ready for almost minReadySeconds");
  ReportReady(t, pod, kMinReady - 5s);
  t.EventuallyObject(resource, "web", "the pod is available",
                     [](const Value& now) { return now["status"]["availableReplicas"].AsInt() == 1; });
}

}  // namespace

BEHAVIOUR("apps/replicaset/counts-a-pod-as-available-on-time") {
  ExpectAvailableOnTime(t, client::kReplicaSets, SingleReplica("ReplicaSet"));
}

BEHAVIOUR("apps/replicaset/needs-no-labels-for-its-pods") {
  const Value absent = Obj({{"key", "app"}, {"operator", "DoesNotExist"}});
  const Value set = WithUnscheduledPods(SingleReplica("ReplicaSet"))
                        .With({"spec", "selector"}, Obj({{"matchExpressions", Arr({absent})}}))
                        .Without({"spec", "template", "metadata", "labels"});
  const auto created = t.Create(client::kReplicaSets, set);
  if (!created.ok()) return t.ExpectError(created, 422, "Invalid");
  const Value seen =
      t.EventuallyObject(client::kReplicaSets, "web", "it has a pod, or has given up", [](const Value& now) {
        return now["status"]["replicas"].AsInt() == 1 || HasCondition(now, "ReplicaFailure", "True");
      });
  t.ExpectEq(ConditionOf(seen, "ReplicaFailure")["message"].str(), "", "the message of ReplicaFailure");
}

BEHAVIOUR("apps/replicaset/gets-no-status-of-a-deleted-one") {
  const Value set = WithUnscheduledPods(SingleReplica("ReplicaSet"));
  const auto await_status = [&t](int64_t generation, int64_t replicas) {
    return t.EventuallyObject(client::kReplicaSets, "web", "its status describes its spec", [=](const Value& now) {
      return now["status"]["observedGeneration"].AsInt() == generation && now["status"]["replicas"].AsInt() == replicas;
    });
  };
  t.MustCreate(client::kReplicaSets, set);
  t.MustPatch(client::kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 2}})}}));
  const Value old = await_status(2, 2);
  // An experiment ends its faults at each wait, so none may come between here and the deletion of the pod.
  const std::vector<Value> pods = ActivePods(t, "app=web");
  t.Expect(!pods.empty(), "it has pods");
  const auto watcher = t.Watch(client::kReplicaSets, {.resource_version = old["metadata"]["resourceVersion"].str()});
  t.MustDelete(client::kReplicaSets, "web");
  const Value created = t.MustCreate(client::kReplicaSets, set);
  t.Step("delete a pod of the old ReplicaSet, unless the garbage collector has done that");
  (void)t.Delete(client::kPods, NameOf(pods[0]));
  await_status(1, 1);
  const auto has_observed = [&](int64_t generation) {
    return std::ranges::any_of(watcher->events(), [&](const WatchRecord& record) {
      return UidOf(record.object) == UidOf(created) &&
             record.object["status"]["observedGeneration"].AsInt() == generation;
    });
  };
  t.Eventually("the watch has reported that status", [&] { return has_observed(1); });
  t.Expect(!has_observed(2), "the new ReplicaSet has never had the observedGeneration of the old one");
}

BEHAVIOUR("apps/statefulset/counts-a-pod-as-available-on-time") {
  ExpectAvailableOnTime(t, client::kStatefulSets, SingleReplica("StatefulSet").With({"spec", "serviceName"}, "web"));
}

BEHAVIOUR("apps/daemonset/unready-old-pods-count-as-unavailable") {
  for (int i = 0; i < 2; ++i) BareNode(t, {.labels = Obj({{"test", t.ns()}})});
  const Value set = SingleReplica("DaemonSet");
  const Value pod = PodForLabel("p", "test", t.ns());
  t.MustCreate(client::kDaemonSets,
               set.With("spec", set["spec"].Without("replicas").With({"template", "spec"}, pod["spec"])));
  const std::vector<std::string> pods = AwaitActivePods(t, "app=web", 2);
  for (const std::string& name : pods) AwaitBound(t, name);
  ReportReady(t, pods[0]);
  t.EventuallyObject(client::kDaemonSets, "web", "one of the two pods is available",
                     [](const Value& now) { return now["status"]["numberAvailable"].AsInt() == 1; });
  Restart(t, client::kDaemonSets, "web");
  t.Eventually("the unready pod is deleted", [&] { return IsGoing(t, pods[1]); });
  t.Always("the only available pod stays", [&] { return !IsGoing(t, pods[0]); });
}

BEHAVIOUR("apps/deployment/an-annotation-makes-a-new-generation") {
  const auto generation_after = [&t](const char* field) {
    const Value patch = Obj({{"metadata", Obj({{field, Obj({{"example.com/note", "a"}})}})}});
    return t.MustPatch(client::kDeployments, "web", client::PatchType::kMerge, patch)["metadata"]["generation"];
  };
  t.MustCreate(client::kDeployments, Deployment("web", 0, Obj({{"app", "web"}})));
  t.EventuallyObject(client::kDeployments, "web", "the controller has annotated it", [](const Value& deployment) {
    return deployment["metadata"]["annotations"].Has("deployment.kubernetes.io/revision");
  });
  t.ExpectEq(generation_after("labels"), 1, "the generation after the controller's annotation and a new label");
  t.ExpectEq(generation_after("annotations"), 2, "the generation after a user's annotation");
}

}  // namespace kp::conformance
