#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("pods/sidecar/holds-the-pod-back-until-it-has-started") {
  t.KeepContainersAlive();
  const Value probe =
      Obj({{"exec", Obj({{"command", Arr({"false"})}})}, {"periodSeconds", 1}, {"failureThreshold", 100}});
  const Value sidecar = Container("side").With("restartPolicy", "Always").With("startupProbe", probe);
  t.MustCreate(kPods, PodOf("p", {Container("c")}).With({"spec", "initContainers"}, Arr({sidecar})));
  t.Cite("0deca73a0c 4b315d16e9 6685253675");
  const Value pod = t.EventuallyObject(kPods, "p", "the sidecar runs",
                                       [](const Value& now) { return StatusOf(now, "side")["state"].Has("running"); });
  t.Cite("0deca73a0c");
  t.ExpectEq(StatusOf(pod, "side")["started"], false, "whether it has started");
  t.Expect(HasCondition(pod, "Initialized", "False"), "the pod is not initialized");
  t.ExpectEq(pod["status"]["phase"], "Pending", "phase");
  t.Expect(StatusOf(pod, "c")["state"].Has("waiting"), "the other container waits");
}

}  // namespace kp::conformance
