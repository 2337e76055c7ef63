// How sidecars live and end beside the other containers.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Sidecar(std::string_view name, const std::vector<std::string>& args = {}) {
  return Container(name, args).With("restartPolicy", "Always");
}

Value WithSidecars(const Value& pod, std::initializer_list<Value> sidecars) {
  return pod.With({"spec", "initContainers"}, Arr(sidecars));
}

}  // namespace

BEHAVIOUR("pods/sidecar/ends-after-what-started-later") {
  t.KeepContainersAlive();
  Value last;
  // All times are the node's, whose clock must not be set between them.
  t.Once([&] {
    auto watch = t.Watch(kPods);
    // The second one takes all the time that there is.
    t.MustCreate(kPods,
                 WithSidecars(PodOf("p", {Container("app")}), {Sidecar("first"), Sidecar("second", {"stubborn"})}));
    AwaitReadyPod(t, "p");
    t.MustDelete(kPods, "p", {.grace_period_seconds = 4});
    t.Eventually("the watch has seen it go", [&] {
      for (const WatchRecord& record : watch->events()) {
        if (record.type == client::EventType::kDeleted) last = record.object;
      }
      return !last.is_null();
    });
  });
  t.Cite("0deca73a0c 35616c80dc 4b315d16e9");
  const auto end_of = [&](std::string_view name) { return StatusOf(last, name)["state"]["terminated"]["finishedAt"]; };
  const int64_t longer = SecondsBetween(end_of("app"), end_of("first"));
  t.Expect(longer >= 2, "the first sidecar runs until the second has ended, not " + std::to_string(longer) +
                            " s longer than the other container");
}

BEHAVIOUR("pods/sidecar/must-be-ready-too") {
  t.KeepContainersAlive();
  const Value probe = Obj({{"exec", Obj({{"command", Arr({"false"})}})}, {"periodSeconds", 1}});
  t.MustCreate(kPods, WithSidecars(PodOf("p", {Container("app")}), {Sidecar("side").With("readinessProbe", probe)}));
  t.Cite("a3c382249c");
  t.EventuallyObject(kPods, "p", "the other container is ready",
                     [](const Value& pod) { return StatusOf(pod, "app")["ready"].AsBool(); });
  t.Cite("a3c382249c");
  t.Always("the pod is not", [&] { return HasCondition(t.MustGet(kPods, "p"), "Ready", "False"); });
}

}  // namespace kp::conformance
