// Taints and what they do to pods that are there already. On nodes of the test's own.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

const Value& Broken() {
  static const auto* taint = new Value(Obj({{"key", "broken"}, {"value", "yes"}, {"effect", "NoExecute"}}));
  return *taint;
}

// A pod on the node with more tolerations.
void Place(Context& t, std::string_view name, const std::string& node, const std::vector<Value>& tolerations = {}) {
  Value pod = PodFor(name, node);
  for (const Value& toleration : tolerations) {
    pod = pod.With({"spec", "tolerations"}, pod["spec"]["tolerations"].Append(toleration));
  }
  t.MustCreate(kPods, pod);
  AwaitBound(t, name);
}

}  // namespace

BEHAVIOUR("nodes/registration/keeps-pods-away-at-first") {
  const Value node = t.Must(t.Create(kNodes, Named(t.UniqueName("node")), {.dry_run = true}), "create a node");
  t.Cite("ae7306d0f2");
  t.Expect(HasTaint(node, "node.kubernetes.io/not-ready", "NoSchedule"), "it is tainted as not ready");
}

BEHAVIOUR("nodes/taints/no-execute-evicts-at-once") {
  std::string node = BareNode(t);
  Place(t, "intolerant", node);
  Place(t, "equal", node, {Obj({{"key", "broken"}, {"operator", "Equal"}, {"value", "yes"}, {"effect", "NoExecute"}})});
  Place(t, "exists", node, {Obj({{"key", "broken"}, {"operator", "Exists"}})});
  Place(t, "other", node, {Obj({{"key", "broken"}, {"operator", "Equal"}, {"value", "no"}, {"effect", "NoExecute"}})});
  t.Cite("4f36147307 a7bc9f687e d1610df16e e32adef962");
  t.InTime([&] {
    AddTaint(t, node, Broken());
    for (const char* name : {"intolerant", "other"}) {
      t.Eventually(
          std::string(name) + " is evicted", [&] { return IsGoing(t, name); }, 5s);
    }
  });
  t.Cite("1e0cb84c8f 4f36147307 d1610df16e e32adef962");
  t.Always(
      "pods that tolerate the taint stay", [&] { return !IsGoing(t, "equal") && !IsGoing(t, "exists"); }, 1s);
}

BEHAVIOUR("nodes/taints/no-execute-evicts-after-toleration-seconds") {
  std::string node = BareNode(t);
  Place(t, "while", node,
        {Obj({{"key", "broken"}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", 3}})});
  t.Once([&] {
    AddTaint(t, node, Broken());
    t.Always(
        "the pod stays for its toleration", [&] { return !IsGoing(t, "while"); }, 1500ms);
    t.Eventually(
        "it is evicted then", [&] { return IsGoing(t, "while"); }, 10s);
  });
}

BEHAVIOUR("nodes/taints/first-toleration-that-matches-counts") {
  std::string node = BareNode(t);
  const Value always = Obj({{"key", "broken"}, {"operator", "Exists"}});
  const Value shortly = always.With("effect", "NoExecute").With("tolerationSeconds", 1);
  Place(t, "stays", node, {always, shortly});
  Place(t, "goes", node, {shortly, always});
  AddTaint(t, node, Broken());
  t.Eventually("the pod whose first toleration has a time limit is evicted", [&] { return IsGoing(t, "goes"); });
  t.Always(
      "the pod whose second toleration has a time limit stays", [&] { return !IsGoing(t, "stays"); }, 2s);
}

BEHAVIOUR("nodes/taints/eviction-is-called-off-with-the-taint") {
  std::string node = BareNode(t);
  Place(t, "while", node,
        {Obj({{"key", "broken"}, {"operator", "Exists"}, {"effect", "NoExecute"}, {"tolerationSeconds", 2}})});
  t.Once([&] {
    AddTaint(t, node, Broken());
    t.Sleep(500ms);
    RemoveTaint(t, node, "broken");
  });
  t.Always(
      "the pod stays", [&] { return !IsGoing(t, "while"); }, 3s);
}

BEHAVIOUR("nodes/taints/evicted-pod-tells-of-its-disruption") {
  std::string node = BareNode(t);
  Place(t, "p", node);
  AddTaint(t, node, Broken());
  Value pod = t.EventuallyObject(kPods, "p", "the pod is evicted", IsTerminating);
  t.Cite("75de60b93c");
  t.ExpectEq(ConditionOf(pod, "DisruptionTarget")["status"], "True", "the condition DisruptionTarget");
  t.ExpectEq(ConditionOf(pod, "DisruptionTarget")["reason"], "DeletionByTaintManager", "its reason");
}

BEHAVIOUR("nodes/taints/no-schedule-leaves-pods-alone") {
  std::string node = BareNode(t);
  Place(t, "there", node);
  AddTaint(t, node, Obj({{"key", "full"}, {"effect", "NoSchedule"}}));
  t.MustCreate(kPods, PodForLabel("late", "mark", Marked(t, node)));
  AwaitUnschedulable(t, "late");
  t.Expect(!IsGoing(t, "there"), "the pod that was there stays");
}

BEHAVIOUR("nodes/taints/cordon-is-a-taint") {
  std::string node = BareNode(t);
  auto cordon = [&](bool on) {
    t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"spec", Obj({{"unschedulable", on}})}}));
  };
  cordon(true);
  t.EventuallyObject(kNodes, node, "the node is tainted unschedulable",
                     [](const Value& n) { return HasTaint(n, "node.kubernetes.io/unschedulable", "NoSchedule"); });
  cordon(false);
  t.EventuallyObject(kNodes, node, "the taint is gone",
                     [](const Value& n) { return !HasTaint(n, "node.kubernetes.io/unschedulable", "NoSchedule"); });
}

BEHAVIOUR("nodes/taints/trouble-is-a-taint") {
  const std::string node = BareNode(t);
  const auto tell = [&](std::string_view type, std::string_view status) {
    const Value condition = Obj({{"type", type}, {"status", status}, {"reason", "Tested"}, {"message", "by a test"}});
    t.Must(t.Patch(kNodes, node, client::PatchType::kStrategic,
                   Obj({{"status", Obj({{"conditions", Arr({condition})}})}}), "status"),
           "write " + std::string(type));
  };
  for (const auto& [type, key] : {std::pair{"MemoryPressure", "node.kubernetes.io/memory-pressure"},
                                  {"DiskPressure", "node.kubernetes.io/disk-pressure"},
                                  {"PIDPressure", "node.kubernetes.io/pid-pressure"},
                                  {"NetworkUnavailable", "node.kubernetes.io/network-unavailable"}}) {
    tell(type, "True");
    t.Cite("30cce5587a be084200cc f1d4506365");
    t.EventuallyObject(kNodes, node, std::string("it has the taint ") + key,
                       [&, key = key](const Value& n) { return HasTaint(n, key, "NoSchedule"); });
    t.EndCitation();
    tell(type, "False");
    t.Cite("d93bf967eb");
    t.EventuallyObject(kNodes, node, "the taint is gone",
                       [&, key = key](const Value& n) { return !HasTaint(n, key, "NoSchedule"); });
    t.EndCitation();
  }
}

BEHAVIOUR("nodes/deletion/takes-its-pods-along") {
  std::string node = BareNode(t);
  Place(t, "p", node);
  t.MustDelete(kNodes, node);
  t.Cite("2d9573bb8c 78fe51066c");
  t.EventuallyGone(kPods, "p", 110s);
}

BEHAVIOUR("nodes/deletion/marks-its-pods-as-disrupted") {
  const std::string node = BareNode(t);
  t.MustCreate(kPods, PodFor("p", node).With({"metadata", "finalizers"}, Arr({"example.com/hold"})));
  AwaitBound(t, "p");
  t.MustDelete(kNodes, node);
  t.Cite("0530b02359 f6a6084bad");
  const Value pod = t.EventuallyObject(kPods, "p", "it is terminating", IsTerminating, 110s);
  t.ExpectEq(pod["status"]["phase"], "Failed", "its phase");
  t.Cite("4308e39496 f393503b1a f6a6084bad");
  t.ExpectEq(ConditionOf(pod, "DisruptionTarget")["reason"], "DeletionByPodGC", "the reason of the disruption");
  t.EndCitation();
  RemoveFinalizers(t, kPods, "p");
}

BEHAVIOUR("nodes/failure/an-out-of-service-node-loses-its-pods") {
  const std::string node = BareNode(t);
  Place(t, "p", node);
  const Value not_ready = Obj({{"type", "Ready"}, {"status", "False"}});
  t.Must(t.Patch(kNodes, node, client::PatchType::kStrategic,
                 Obj({{"status", Obj({{"conditions", Arr({not_ready})}})}}), "status"),
         "report the node as not ready");
  AddTaint(t, node, Obj({{"key", "node.kubernetes.io/out-of-service"}, {"effect", "NoExecute"}}));
  t.Cite("04db33ca92 55d474e6a2");
  // Where a cloud's controller deletes the node first, the pod goes as those of deleted nodes do.
  t.EventuallyGone(kPods, "p", 110s);
}

BEHAVIOUR("nodes/taints/terminating-pods-are-marked-too") {
  const std::string node = BareNode(t);
  Place(t, "p", node);
  const Value condition = Obj({{"type", "DisruptionTarget"}, {"status", "True"}, {"reason", "EvictionByEvictionAPI"}});
  t.MustDelete(kPods, "p", {.grace_period_seconds = 30});
  t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, Obj({{"status", Obj({{"conditions", Arr({condition})}})}}),
                 "status"),
         "mark the pod as evicted");
  AddTaint(t, node, Broken());
  t.EventuallyObject(kPods, "p", "the taint is the reason of its disruption", [](const Value& pod) {
    return ConditionOf(pod, "DisruptionTarget")["reason"].AsString() == "DeletionByTaintManager";
  });
}

BEHAVIOUR("nodes/taints/a-cancelled-eviction-is-reported") {
  const std::string node = BareNode(t);
  Place(t, "p", node, {Broken().With("tolerationSeconds", 3600)});
  Place(t, "witness", node);
  t.InTime([&] {
    AddTaint(t, node, Broken());
    t.Eventually("the controller has seen the taint", [&] { return IsGoing(t, "witness"); });
    RemoveTaint(t, node, "broken");
    // In Kubernetes, this event does not have the pod's uid.
    t.Eventually("an event reports the cancellation", [&] {
      return std::ranges::any_of(
          t.MustList(client::kEvents, {.field_selector = "involvedObject.name=p"}),
          [](const Value& event) { return event["reason"].AsString() == "TaintManagerEviction"; });
    });
  });
  t.Expect(!IsGoing(t, "p"), "the pod stays");
}

}  // namespace kp::conformance
