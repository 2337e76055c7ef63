// What containers may not exceed.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "reference/api/quantity.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("pods/limits/memory-ends-a-container") {
  t.KeepContainersAlive();
  const Value limits = Obj({{"limits", Obj({{"memory", "64Mi"}})}});
  const Value greedy = Container("greedy", {"allocate", "--megabytes=200"}).With("resources", limits);
  const Value made = t.MustCreate(kPods, WithPolicy(PodOf("p", {greedy, Container("modest")}), "Never"));
  const Value& limit = ContainerOf(made, "greedy")["resources"]["limits"]["memory"];
  if (IsRemote(t) && api::Quantity::OrZero(limit) > api::Quantity::FromInt(200'000'000)) {
    t.NotApplicable(reports::Inferred("mutating-admission", "the pod has the memory limit " + limit.str() +
                                                                " instead of 64Mi, as when admission raises it"));
  }
  t.Cite("4702cde645 5223df7e50 62e0b251ae 7030f893af 84622b75ef 9d42c312f3 a9dc55a191");
  const Value pod = t.EventuallyObject(
      kPods, "p", "the greedy container has ended",
      [](const Value& now) { return StatusOf(now, "greedy")["state"].Has("terminated"); }, 60s);
  const Value& end = StatusOf(pod, "greedy")["state"]["terminated"];
  t.Cite("0361798028 4702cde645 5223df7e50 62e0b251ae 7030f893af 84622b75ef 9d42c312f3 a9dc55a191");
  t.ExpectEq(end["reason"], "OOMKilled", "reason");
  t.Cite("4702cde645 5223df7e50 62e0b251ae 7030f893af 84622b75ef 9d42c312f3 a9dc55a191");
  t.ExpectEq(end["exitCode"], 137, "exit code");
  t.EndCitation();
  t.Expect(StatusOf(t.MustGet(kPods, "p"), "modest")["state"].Has("running"), "the other container runs");
}

}  // namespace kp::conformance
