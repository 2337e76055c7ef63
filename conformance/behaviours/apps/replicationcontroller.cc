#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kPods;
using client::kReplicationControllers;

namespace {

Value Web(int replicas) {
  const Value labels = Obj({{"app", "web"}});
  return Obj({{"apiVersion", "v1"},
              {"kind", "ReplicationController"},
              {"metadata", Obj({{"name", "web"}})},
              {"spec", Obj({{"replicas", replicas}, {"selector", labels}, {"template", PodTemplate(labels)}})}});
}

void AwaitPods(Context& t, const std::string& selector, size_t count) {
  t.Eventually(std::to_string(count) + " pods with " + selector,
               [&] { return ActivePods(t, selector).size() == count; });
}

}  // namespace

BEHAVIOUR("apps/replicationcontroller/keeps-the-asked-number-of-pods") {
  const Value controller = t.MustCreate(kReplicationControllers, Web(2));
  t.Cite("12d08bc402 23ea20d58e 2ff488fe64 815b8790f5 8afc03628e");
  // Ready, so that nothing but the deletion happens to them.
  t.EventuallyObject(kReplicationControllers, "web", "2 pods are ready",
                     [](const Value& now) { return now["status"]["readyReplicas"].AsInt() == 2; });
  const Value pod = ActivePods(t, "app=web")[0];
  t.ExpectEq(ControllerOf(pod)["uid"], UidOf(controller), "the pod's controller");
  t.MustDelete(kPods, NameOf(pod));
  t.Eventually("another pod takes its place", [&] {
    const std::vector<Value> pods = ActivePods(t, "app=web");
    return pods.size() == 2 && UidOf(pods[0]) != UidOf(pod) && UidOf(pods[1]) != UidOf(pod);
  });
}

BEHAVIOUR("apps/replicationcontroller/releases-pods-when-its-selector-changes") {
  t.MustCreate(kReplicationControllers, Web(1));
  AwaitPods(t, "app=web", 1);
  const std::string old = NameOf(ActivePods(t, "app=web")[0]);
  const Value labels = Obj({{"app", "shop"}});
  t.MustPatch(kReplicationControllers, "web", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"selector", labels}, {"template", WithLabels(Obj({}), labels)}})}}));
  AwaitPods(t, "app=shop", 1);
  t.EventuallyObject(kPods, old, "the old pod is nobody's",
                     [](const Value& pod) { return ControllerOf(pod).is_null(); });
}

}  // namespace kp::conformance
