// Pods that are run in another way than usual.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/validation/pods.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kPods;
using client::kRuntimeClasses;

BEHAVIOUR("pods/runtime/takes-over-what-its-class-says") {
  t.LeaveAlone(PodAspect::kScheduling);
  const std::string name = t.UniqueName("runtime");
  const Value tolerated = Json(R"({"key": "kubeproof.test/runtime", "operator": "Exists"})");
  const Value of_both = Json(R"({"key": "kubeproof.test/both", "operator": "Exists"})");
  t.MustCreate(kRuntimeClasses, Named(name)
                                    .With("handler", "runc")
                                    .With({"overhead", "podFixed", "cpu"}, "250m")
                                    .With("scheduling", Obj({{"nodeSelector", Obj({{"runtime", "special"}})},
                                                             {"tolerations", Arr({of_both, tolerated})}})));
  const client::WriteOptions dry{.dry_run = true};
  const Value pod = PodWith(R"({"nodeSelector": {"disk": "fast"}})")
                        .With({"spec", "runtimeClassName"}, name)
                        .With({"spec", "tolerations"}, Arr({of_both}));
  const Value spec = t.Must(t.Create(kPods, pod, dry), "create a pod")["spec"];
  t.Cite("345240fa0a 8e9b8c52fb cc5f215f74 ffb584e348");
  t.ExpectEq(spec["overhead"], Json(R"({"cpu": "250m"})"), "overhead");
  t.Cite("f4cffc238d");
  t.ExpectEq(spec["nodeSelector"], Json(R"({"disk": "fast", "runtime": "special"})"), "nodeSelector");
  t.Cite("703494638d c2ed9df71a");
  for (const Value& wanted : {tolerated, of_both}) {
    int64_t times = 0;
    for (const Value& toleration : spec["tolerations"].items()) times += toleration == wanted ? 1 : 0;
    t.ExpectEq(times, int64_t{1}, "how often a toleration of the class is there");
  }
  t.Cite("541bc8bb06");
  t.ExpectError(t.Create(kPods, pod.With({"spec", "nodeSelector", "runtime"}, "usual"), dry), 403, "Forbidden",
                "runtime");
  t.EndCitation();
  t.ExpectError(t.Create(kPods, pod.With({"spec", "overhead", "cpu"}, "1"), dry), 403, "Forbidden", "Overhead");
  t.Must(t.Create(kPods, pod.With({"spec", "overhead", "cpu"}, "0.25"), dry), "the same overhead in other units");
}

BEHAVIOUR("pods/runtime/runs-by-its-class") {
  const std::string name = t.UniqueName("runtime");
  t.MustCreate(kRuntimeClasses, Named(name).With("handler", "runc"));
  t.MustCreate(kPods, Pod("p").With({"spec", "runtimeClassName"}, name));
  AwaitReadyPod(t, "p");
  t.MustDelete(kRuntimeClasses, name);
  t.Eventually("a class that is gone is refused", [&] {
    const auto late = t.Create(kPods, Pod("late").With({"spec", "runtimeClassName"}, name), {.dry_run = true});
    return !late.ok() && late.error().code() == 403;
  });
}

}  // namespace kp::conformance
