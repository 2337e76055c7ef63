// Controllers that were away learn what happened meanwhile from what there is, for nobody tells them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/forgotten_past.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPods;
using client::kReplicaSets;

namespace {

Value AwaitReplicas(Context& t, int64_t count) {
  return t.EventuallyObject(kReplicaSets, "web", std::to_string(count) + " replicas are ready",
                            [&](const Value& set) { return set["status"]["readyReplicas"].AsInt() == count; });
}

}  // namespace

BEHAVIOUR("apps/replicaset/catches-up-after-its-controller-was-away") {
  t.KeepContainersAlive();
  t.MustCreate(kReplicaSets, ReplicaSet("web", 2, Obj({{"app", "web"}})));
  AwaitReplicas(t, 2);
  t.Once([&] {
    WhileAway(t, kControllers, [&] {
      const std::string victim = NameOf(ActivePods(t, "app=web")[0]);
      t.MustDelete(kPods, victim);
      t.EventuallyGone(kPods, victim);
      t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 3}})}}));
    });
    AwaitReplicas(t, 3);
  });
}

BEHAVIOUR("apps/replicaset/recreated-while-the-watch-was-lost") {
  t.KeepContainersAlive();
  t.MustCreate(kReplicaSets, ReplicaSet("web", 2, Obj({{"app", "web"}})));
  AwaitReplicas(t, 2);
  t.Once([&] {
    std::string uid;
    WhilePaused(t, kControllers, [&] {
      t.MustDelete(kReplicaSets, "web");
      uid = UidOf(t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Obj({{"app", "web"}}))));
    });
    t.Eventually("only its one pod exists", [&] {
      const std::vector<Value> pods = ActivePods(t, "app=web");
      return pods.size() == 1 && ControllerOf(pods[0])["uid"].AsString() == uid;
    });
  });
}

BEHAVIOUR("apps/deployment/recreated-while-the-watch-was-lost") {
  t.KeepContainersAlive();
  t.MustCreate(kDeployments, Deployment("web", 1, Obj({{"app", "web"}})));
  AwaitRollout(t, "web");
  t.Once([&] {
    std::string uid;
    WhilePaused(t, kControllers, [&] {
      t.MustDelete(kDeployments, "web");
      uid = UidOf(t.MustCreate(kDeployments, Deployment("web", 1, Obj({{"app", "web"}}))));
    });
    t.Eventually("only its ReplicaSet and one pod exist", [&] {
      const std::vector<Value> sets = t.MustList(kReplicaSets);
      return sets.size() == 1 && ControllerOf(sets[0])["uid"].AsString() == uid && ActivePods(t, "app=web").size() == 1;
    });
  });
}

BEHAVIOUR("nodes/failure/pods-become-unready-after-a-controller-restart") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, PodFor("p", node));
  AwaitBound(t, "p");
  ReportReady(t, "p");
  const Value unknown = Obj({{"type", "Ready"}, {"status", "Unknown"}, {"reason", "NodeStatusUnknown"}});
  const Value patch = Obj({{"status", Obj({{"conditions", Arr({unknown})}})}});
  t.Once([&] {
    // This is the state that a controller leaves if it crashes before it has updated the pods.
    WhileAway(t, kControllers, [&] {
      t.Must(t.Patch(client::kNodes, node, client::PatchType::kStrategic, patch, "status"), "mark the node as lost");
      AddTaint(t, node, Obj({{"key", "node.kubernetes.io/unreachable"}, {"effect", "NoExecute"}}));
    });
    t.EventuallyObject(kPods, "p", "it is not ready", [](const Value& pod) { return !IsReady(pod); });
  });
}

BEHAVIOUR("nodes/taints/evict-also-while-their-controller-was-away") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, PodFor("p", node));
  AwaitBound(t, "p");
  t.Once([&] {
    WhileAway(t, kControllers, [&] { AddTaint(t, node, Obj({{"key", "broken"}, {"effect", "NoExecute"}})); });
    t.EventuallyObject(kPods, "p", "it is evicted", IsTerminating);
  });
}

}  // namespace kp::conformance
