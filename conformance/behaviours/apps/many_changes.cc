// Workloads that are changed while they still follow the change before.
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPods;
using client::kReplicaSets;

namespace {

constexpr const char* kMark = "kubectl.kubernetes.io/restartedAt";
constexpr int kChanges = 12;

Value Web() { return Obj({{"app", "web"}}); }

// Nodes elsewhere may have room for few pods.
int Many(Context& t, int here) { return t.cluster().backend() == fixtures::Backend::kRemote ? 6 : here; }

}  // namespace

BEHAVIOUR("apps/deployment/ends-at-the-last-of-many-changes") {
  t.MustCreate(kDeployments, Deployment("web", 3, Web()));
  for (int change = 1; change <= kChanges; ++change) {
    // Under faults there is time for each change to meet some.
    t.Sleep(t.UnderFaults() ? 700ms : 50ms);
    Value annotations = Obj({{kMark, std::to_string(change)}});
    Value pod_template = Obj({{"metadata", Obj({{"annotations", annotations}})}});
    t.MustPatch(kDeployments, "web", client::PatchType::kStrategic,
                Obj({{"spec", Obj({{"replicas", 2 + change % 3}, {"template", pod_template}})}}));
  }
  AwaitRollout(t, "web");
  std::vector<Value> pods = ActivePods(t, "app=web");
  t.Cite("37b6c98dfb 489a4d4b17");
  t.ExpectEq(pods.size(), size_t{2 + kChanges % 3}, "pods of the last size");
  for (const Value& pod : pods) {
    t.ExpectEq(pod.At({"metadata", "annotations", kMark}), std::to_string(kChanges), "the template of " + NameOf(pod));
  }
}

BEHAVIOUR("apps/replicaset/each-of-many-gets-its-pods") {
  const int sets = Many(t, 12);
  auto name = [](int i) { return "web-" + std::to_string(i); };
  for (int i = 0; i < sets; ++i) {
    if (t.UnderFaults()) t.Sleep(500ms);
    t.MustCreate(kReplicaSets, ReplicaSet(name(i), 2, Obj({{"app", name(i)}})));
  }
  for (int i = 0; i < sets; ++i) {
    t.EventuallyObject(kReplicaSets, name(i), "its pods are ready", [](const Value& set) {
      return set.At({"status", "readyReplicas"}).AsInt() == 2;
    });
  }
}

BEHAVIOUR("apps/replicaset/makes-no-pod-too-many") {
  const int replicas = Many(t, 30);
  // A create whose answer is lost is repeated, and may then have been done twice.
  t.Once([&] {
    auto watch = t.Watch(kPods, {.label_selector = "app=web"});
    t.MustCreate(kReplicaSets, ReplicaSet("web", replicas, Web()));
    t.EventuallyObject(kReplicaSets, "web", "all pods are ready", [&](const Value& set) {
      return set.At({"status", "readyReplicas"}).AsInt() == int64_t{replicas};
    });
    std::set<std::string> made;
    for (const WatchRecord& event : watch->events()) {
      if (event.type == client::EventType::kAdded) made.insert(UidOf(event.object));
    }
    t.ExpectEq(made.size(), static_cast<size_t>(replicas), "pods that were ever created");
  });
}

}  // namespace kp::conformance
