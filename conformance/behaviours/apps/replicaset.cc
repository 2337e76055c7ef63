#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

using client::kPods;
using client::kReplicaSets;

namespace {

const Value& Web() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

void AwaitPods(Context& t, size_t count, const std::string& selector = "app=web") {
  t.Eventually(std::to_string(count) + " active pods with " + selector,
               [&] { return ActivePods(t, selector).size() == count; });
}

Value AwaitReady(Context& t, const std::string& name, int64_t count) {
  return t.EventuallyObject(kReplicaSets, name, std::to_string(count) + " replicas are ready", [&](const Value& set) {
    return set.At({"status", "readyReplicas"}).AsInt() == count && set.At({"status", "replicas"}).AsInt() == count;
  });
}

}  // namespace

BEHAVIOUR("apps/replicaset/makes-the-asked-number-of-pods") {
  Value set = t.MustCreate(kReplicaSets, ReplicaSet("web", 3, Web()));
  t.Cite("5f9d83f8ae 89444d3228 fc8cbc035d");
  AwaitPods(t, 3);
  t.EndCitation();
  for (const Value& pod : ActivePods(t, "app=web")) {
    t.Cite("9d9895c44c");
    t.Expect(NameOf(pod).starts_with("web-"), "the pod is named after its set: " + NameOf(pod));
    t.Cite("05e01c1407 60044939f4 61319c6b97 d2c29e8ede d925953d1d");
    const Value& owner = ControllerOf(pod);
    t.ExpectEq(owner["uid"], UidOf(set), "the pod's controller");
    t.Cite("05e01c1407 667a7d2ee6");
    t.ExpectEq(owner["kind"], "ReplicaSet", "the controller's kind");
    t.Cite("05e01c1407 a2bb606993");
    t.ExpectEq(owner["apiVersion"], "apps/v1", "the controller's version");
    t.Cite("05e01c1407");
    t.ExpectEq(owner["blockOwnerDeletion"], true, "blockOwnerDeletion");
    t.EndCitation();
  }
  t.Cite("5f9d83f8ae fc8cbc035d");
  t.Always(
      "no more than 3 pods", [&] { return ActivePods(t, "app=web").size() == 3; }, 1s);
}

BEHAVIOUR("apps/replicaset/replaces-a-deleted-pod") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 2, Web()));
  // Ready, so that nothing but the deletion happens to them.
  AwaitReady(t, "web", 2);
  Value victim = ActivePods(t, "app=web")[0];
  t.Step("delete pod " + NameOf(victim));
  t.MustDelete(kPods, NameOf(victim));
  t.Cite("5f9d83f8ae 96225fce55");
  t.Eventually("two pods again, the deleted one not among them", [&] {
    std::vector<Value> pods = ActivePods(t, "app=web");
    return pods.size() == 2 && UidOf(pods[0]) != UidOf(victim) && UidOf(pods[1]) != UidOf(victim);
  });
}

BEHAVIOUR("apps/replicaset/replaces-a-failed-pod") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()));
  AwaitReady(t, "web", 1);
  Value pod = ActivePods(t, "app=web")[0];
  t.Step("mark pod " + NameOf(pod) + " as failed");
  // A kubelet that has not heard of it yet may write its own view over it.
  const Value failed = Obj({{"status", Obj({{"phase", "Failed"}})}});
  t.Cite("072b0d72ac 82e3d6e2be 89444d3228 96225fce55");
  t.Eventually("a new pod replaces it", [&] {
    const std::vector<Value> pods = ActivePods(t, "app=web");
    if (pods.size() == 1 && UidOf(pods[0]) == UidOf(pod)) {
      t.Must(t.Patch(kPods, NameOf(pod), client::PatchType::kMerge, failed, "status"), "write the pod's status");
    }
    return std::ranges::any_of(pods, [&](const Value& each) { return UidOf(each) != UidOf(pod); });
  });
}

BEHAVIOUR("apps/replicaset/adopts-matching-orphan") {
  Value orphan = t.MustCreate(kPods, Pod("orphan", Web()));
  // Who watches two kinds sees no order between them: when it has a node, it is known.
  AwaitBound(t, "orphan");
  Value set = t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()));
  t.Cite("e8e91eb805");
  t.Eventually("the ReplicaSet is its controller", [&] {
    const Context::ApiResult pod = t.Get(kPods, "orphan");
    if (!pod.ok() && pod.error().IsNotFound() && t.UnderFaults()) {
      t.Inconclusive("a controller that sees the orphan late has created its own pod by then, and deletes one of them");
    }
    return pod.ok() && ControllerOf(*pod)["uid"].AsString() == UidOf(set);
  });
  t.Always(
      "no other pod is created", [&] { return ActivePods(t, "app=web").size() == 1; }, 1s);
}

BEHAVIOUR("apps/replicaset/selects-by-conditions-too") {
  t.MustCreate(kPods, Pod("canary", Web().With("rank", "canary")));
  // See adopts-matching-orphan.
  AwaitBound(t, "canary");
  const Value stable = Obj({{"key", "rank"}, {"operator", "NotIn"}, {"values", Arr({"canary"})}});
  t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()).With({"spec", "selector", "matchExpressions"}, Arr({stable})));
  t.Cite("20a9a542de 6b6294e168");
  AwaitPods(t, 1, "app=web,!rank");
  t.Always(
      "the pod that does not match matchExpressions is not adopted",
      [&] { return ControllerOf(t.MustGet(kPods, "canary")).is_null(); }, 1s);
}

BEHAVIOUR("apps/replicaset/leaves-pods-that-have-ended") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("done", Value(), {"exit", "0"}).With({"spec", "restartPolicy"}, "Never"));
  t.EventuallyObject(kPods, "done", "it has ended", [](const Value& pod) {
    return pod.At({"status", "phase"}).AsString() == "Succeeded";
  });
  // Who knows its label knows that it has ended.
  t.MustPatch(kPods, "done", client::PatchType::kMerge, WithLabels(Obj({}), Web()));
  t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()));
  AwaitReady(t, "web", 1);
  t.Expect(ControllerOf(t.MustGet(kPods, "done")).is_null(), "the finished pod has no controller");
}

BEHAVIOUR("apps/replicaset/releases-a-pod-whose-labels-change") {
  Value set = t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()));
  AwaitPods(t, 1);
  std::string name = NameOf(ActivePods(t, "app=web")[0]);
  t.Step("take pod " + name + " so that the selector no longer matches");
  t.MustPatch(kPods, name, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"app", "other"}})}})}}));
  t.Cite("6b6294e168 e8e91eb805");
  t.EventuallyObject(kPods, name, "it has no controller", [](const Value& pod) { return ControllerOf(pod).is_null(); });
  AwaitPods(t, 1);
  t.Expect(!IsTerminating(t.MustGet(kPods, name)), "the released pod still exists");
  t.ExpectEq(ControllerOf(ActivePods(t, "app=web")[0])["uid"], UidOf(set), "the replacement's controller");
}

BEHAVIOUR("apps/replicaset/does-not-take-pods-of-another-controller") {
  t.MustCreate(kReplicaSets, ReplicaSet("first", 2, Web()));
  AwaitPods(t, 2);
  Value second = t.MustCreate(kReplicaSets, ReplicaSet("second", 1, Web()));
  AwaitPods(t, 3);
  size_t own = 0;
  for (const Value& pod : ActivePods(t, "app=web")) own += ControllerOf(pod)["uid"].AsString() == UidOf(second);
  t.ExpectEq(own, size_t{1}, "pods of the second set");
  t.Always(
      "both keep their own", [&] { return ActivePods(t, "app=web").size() == 3; }, 1s);
}

BEHAVIOUR("apps/replicaset/deletes-unready-pods-first") {
  Value set = ReplicaSet("web", 3, Web());
  t.MustCreate(kReplicaSets, set);
  AwaitReady(t, "web", 3);
  // A fourth pod that can be scheduled nowhere: of all it is the least useful.
  Value pending = Pod("pending", Web()).With({"spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 4}})}}));
  AwaitReady(t, "web", 4);
  t.MustCreate(kPods, pending);
  t.Eventually("the set is down to four, the pending pod gone", [&] {
    std::vector<Value> pods = ActivePods(t, "app=web");
    if (pods.size() != 4) return false;
    for (const Value& pod : pods) {
      if (NameOf(pod) == "pending") return false;
    }
    return true;
  });
}

BEHAVIOUR("apps/replicaset/deletes-pods-of-lower-deletion-cost-first") {
  // One that is not ready goes before, whatever it costs.
  t.KeepContainersAlive();
  t.MustCreate(kReplicaSets,
               ReplicaSet("web", 3, Web()).With({"spec", "template", "metadata", "labels", "rank"}, "front"));
  AwaitReady(t, "web", 3);
  // All else being equal, it would be the last one to go.
  const std::vector<Value> pods = ActivePods(t, "app=web");
  const auto last = std::ranges::max_element(pods, {}, [](const Value& pod) { return pod["metadata"]["uid"].str(); });
  const std::string cheap = NameOf(*last);
  Value annotations = Obj({{"controller.kubernetes.io/pod-deletion-cost", "-10"}});
  Value labels = Obj({{"rank", "back"}});
  t.MustPatch(kPods, cheap, client::PatchType::kMerge,
              Obj({{"metadata", Obj({{"annotations", annotations}, {"labels", labels}})}}));
  // The cost counts from when it is known, and the label shows that it is.
  t.EventuallyObject(kReplicaSets, "web", "the controller has seen the change of the pod", [](const Value& s) {
    return s.At({"status", "fullyLabeledReplicas"}).AsInt() == 2;
  });
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 2}})}}));
  t.Cite("b10fc758c0 ce1b8669e5");
  t.EventuallyGone(kPods, cheap);
  t.Cite("b10fc758c0");
  AwaitPods(t, 2);
}

BEHAVIOUR("apps/replicaset/deletes-pods-of-crowded-nodes-first") {
  const Value web = Obj({{"app", "web"}});
  const std::string crowded = BareNode(t);
  for (const char* name : {"a", "b", "c", "d"}) t.MustCreate(kPods, WithLabels(PodFor(name, crowded), web));
  for (const char* name : {"e", "f"}) t.MustCreate(kPods, WithLabels(PodFor(name, BareNode(t)), web));
  for (const char* name : {"a", "b", "c", "d", "e", "f"}) AwaitBound(t, name);
  // Pods are compared with those of all sets that have the same controller.
  const Value owner = t.MustCreate(client::kConfigMaps, ConfigMap("owner"));
  const Value reference = Obj(
      {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", "owner"}, {"uid", UidOf(owner)}, {"controller", true}});
  t.MustCreate(kReplicaSets, ReplicaSet("web", 6, web).With({"metadata", "ownerReferences"}, Arr({reference})));
  t.EventuallyObject(kReplicaSets, "web", "it has adopted all six",
                     [](const Value& set) { return set["status"]["replicas"].AsInt() == 6; });
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 3}})}}));
  t.Eventually("three are left", [&] { return ActivePods(t, "app=web").size() == 3; });
  int there = 0;
  for (const Value& pod : ActivePods(t, "app=web")) there += pod["spec"]["nodeName"].AsString() == crowded ? 1 : 0;
  t.ExpectEq(there, 1, "pods left on the node that had four");
}

BEHAVIOUR("apps/replicaset/reports-status") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 2, Web()));
  t.Cite("0be77cde8c 152ac19ed1");
  Value set = AwaitReady(t, "web", 2);
  set = t.EventuallyObject(kReplicaSets, "web", "the status has all numbers", [](const Value& s) {
    return s.At({"status", "availableReplicas"}).AsInt() == 2 && s.At({"status", "fullyLabeledReplicas"}).AsInt() == 2;
  });
  t.Cite("0be77cde8c");
  t.ExpectEq(set.At({"status", "observedGeneration"}), set.At({"metadata", "generation"}), "observedGeneration");
}

BEHAVIOUR("apps/replicaset/counts-as-available-after-min-ready-seconds") {
  // However late the controller and the test look at the pod, this time has not passed.
  t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()).With({"spec", "minReadySeconds"}, 3600));
  const Value ready = AwaitReady(t, "web", 1);
  t.ExpectEq(ready.At({"status", "availableReplicas"}).AsInt(), int64_t{0}, "available replicas when it became ready");
  t.Step("shorten the time, and add a replica for which only its passing wakes the controller");
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge,
              Obj({{"spec", Obj({{"minReadySeconds", 4}, {"replicas", 2}})}}));
  t.EventuallyObject(kReplicaSets, "web", "the replicas count as available", [](const Value& s) {
    return s.At({"status", "availableReplicas"}).AsInt() == 2;
  });
}

BEHAVIOUR("apps/replicaset/tells-of-created-and-deleted-pods") {
  Value set = t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()));
  AwaitPods(t, 1);
  std::string pod = NameOf(ActivePods(t, "app=web")[0]);
  AwaitEvent(t, set, "SuccessfulCreate", "Created pod: " + pod);
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 0}})}}));
  AwaitEvent(t, set, "SuccessfulDelete", "Deleted pod: " + pod);
}

BEHAVIOUR("apps/replicaset/template-change-leaves-running-pods") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 1, Web()));
  AwaitReady(t, "web", 1);
  Value before = ActivePods(t, "app=web")[0];
  Value labels = Obj({{"spec", Obj({{"template", Obj({{"metadata", Obj({{"labels", Obj({{"rank", "new"}})}})}})}})}});
  t.MustPatch(kReplicaSets, "web", client::PatchType::kStrategic, labels);
  t.Always(
      "the old pod does not change",
      [&] {
        std::vector<Value> pods = ActivePods(t, "app=web");
        return pods.size() == 1 && UidOf(pods[0]) == UidOf(before);
      },
      1s);
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 2}})}}));
  t.Eventually("the next pod has the new label", [&] { return ActivePods(t, "app=web,rank=new").size() == 1; });
}

BEHAVIOUR("apps/replicaset/scales-to-zero-and-stays") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 2, Web()));
  AwaitPods(t, 2);
  t.MustPatch(kReplicaSets, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 0}})}}));
  t.Cite("74e2b5df21");
  AwaitPods(t, 0);
  t.EventuallyObject(kReplicaSets, "web", "status.replicas is 0", [](const Value& s) {
    return s.At({"status", "replicas"}).AsInt() == 0;
  });
}

BEHAVIOUR("apps/replicaset/selector-must-match-template") {
  Value set = ReplicaSet("web", 1, Web()).With({"spec", "template", "metadata", "labels"}, Obj({{"app", "other"}}));
  api::ApiStatus status = t.MustFail(t.Create(kReplicaSets, set), 422, "Invalid", "selector");
  bool named = false;
  for (const api::FieldCause& cause : status.causes()) named |= cause.field == "spec.template.metadata.labels";
  t.Expect(named, "the cause names spec.template.metadata.labels: " + status.ToString());
  t.ExpectError(t.Get(kReplicaSets, "web"), 404, "NotFound");
}

}  // namespace kp::conformance
