// What becomes of pods whose kubelet was away, and the containers with it.
#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/forgotten_past.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("pods/init/run-again-in-a-new-sandbox") {
  const Value init = Arr({Container("first", {"exit", "0"})});
  t.MustCreate(kPods, PodOf("p", {Container("app")}).With({"spec", "initContainers"}, init));
  const Value node = AwaitReadyPod(t, "p")["spec"]["nodeName"];
  t.Cite("796037964f c284c8ed8d");
  t.Once([&] {
    WhileAway(t, "kubelet-" + node.str(), [] {});
    t.EventuallyObject(kPods, "p", "its containers run again, after the init container", [](const Value& pod) {
      return RestartsOf(pod, "first") >= 1 && RestartsOf(pod, "app") >= 1 && IsReady(pod);
    });
  });
}

BEHAVIOUR("pods/deletion/while-its-node-was-away") {
  t.MustCreate(kPods, Pod("old"));
  const Value node = AwaitReadyPod(t, "old")["spec"]["nodeName"];
  t.Cite("2b4c64587a");
  t.Once([&] {
    WhileAway(t, "kubelet-" + node.str(), [&] {
      t.MustDelete(kPods, "old");
      t.MustCreate(kPods, Pod("new").With({"spec", "nodeName"}, node));
    });
    t.EventuallyGone(kPods, "old");
    AwaitReadyPod(t, "new");
  });
}

BEHAVIOUR("pods/deletion/of-a-pod-recreated-while-the-watch-was-lost") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p"));
  const Value node = AwaitReadyPod(t, "p")["spec"]["nodeName"];
  t.Cite("15a00cb26e");
  t.Once([&] {
    WhilePaused(t, "kubelet-" + node.str(), [&] {
      t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
      t.MustCreate(kPods, WithPolicy(Pod("p", Value(), {"exit", "0"}), "Never").With({"spec", "nodeName"}, node));
    });
    AwaitPhase(t, "p", "Succeeded");
  });
}

}  // namespace kp::conformance
