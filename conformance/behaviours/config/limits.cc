// LimitRanges: what they give to containers, and what they refuse.
#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

using client::kLimitRanges;
using client::kPersistentVolumeClaims;
using client::kPods;
using client::PatchType;

namespace {

Value Range(std::string_view name, const Value& limits) { return Named(name).With({"spec", "limits"}, limits); }

Value ForContainers(const Value& rules) { return Arr({rules.With("type", "Container")}); }

void Limit(Context& t, std::string_view name, const Value& limits) {
  const std::string uid = UidOf(t.MustCreate(kLimitRanges, Range(name, limits)));
  AwaitKnown(t, kLimitRanges, [&](const Value& range) { return UidOf(range) == uid; });
}

Value Needing(const Value& requests, const Value& limits) { return Obj({{"requests", requests}, {"limits", limits}}); }

Value PodNeeding(std::string_view name, const Value& resources) {
  const Value pod = Pod(name);
  return pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("resources", resources)}));
}

void ExpectRefusal(Context& t, const Value& pod, std::string_view why) {
  t.ExpectError(t.Create(kPods, pod), 403, "Forbidden",
                "pods \"" + NameOf(pod) + "\" is forbidden: " + std::string(why));
}

}  // namespace

BEHAVIOUR("config/limits/give-containers-what-they-do-not-say") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  NeedNoDefaultResources(t);
  Limit(t, "sizes",
        ForContainers(Obj({{"default", Obj({{"cpu", "500m"}, {"memory", "128Mi"}})},
                           {"defaultRequest", Obj({{"cpu", "100m"}, {"memory", "64Mi"}})}})));
  const Value said = Needing(Obj({{"cpu", "200m"}}), Obj({{"memory", "256Mi"}}));
  const Value one = Pod("a")["spec"]["containers"][0];
  const Value first = one.With("name", "first").With("args", Arr({"exit", "0"}));
  const Value pod = t.MustCreate(kPods, Pod("a")
                                            .With({"spec", "containers"}, Arr({one.With("resources", said)}))
                                            .With({"spec", "initContainers"}, Arr({first})));
  t.Cite("2a2dd02b22 4842e794e8 6a980a322c 8d7a47b3f3 ec65fc5781");
  t.ExpectEq(pod["spec"]["containers"][0]["resources"],
             Needing(Obj({{"cpu", "200m"}, {"memory", "256Mi"}}), Obj({{"cpu", "500m"}, {"memory", "256Mi"}})),
             "its own values are kept");
  t.ExpectEq(pod["spec"]["initContainers"][0]["resources"],
             Needing(Obj({{"cpu", "100m"}, {"memory", "64Mi"}}), Obj({{"cpu", "500m"}, {"memory", "128Mi"}})),
             "the init container has all defaults");
  t.EndCitation();
  t.ExpectEq(pod["metadata"]["annotations"]["kubernetes.io/limit-ranger"],
             "LimitRanger plugin set: cpu limit for container c; cpu, memory request for init container first; cpu, "
             "memory limit for init container first",
             "an annotation lists the added values");
}

BEHAVIOUR("config/limits/follow-from-each-other") {
  const Value rules = Obj({{"max", Obj({{"cpu", "2"}})}, {"default", Obj({{"memory", "1Gi"}})}});
  const Value limits = ForContainers(rules.With("min", Obj({{"ephemeral-storage", "1Gi"}})));
  const Value item = t.MustCreate(kLimitRanges, Range("sizes", limits))["spec"]["limits"][0];
  t.ExpectEq(item["default"], Obj({{"cpu", "2"}, {"memory", "1Gi"}}), "the default limits");
  t.ExpectEq(item["defaultRequest"], Obj({{"cpu", "2"}, {"memory", "1Gi"}, {"ephemeral-storage", "1Gi"}}),
             "the default requests");
}

BEHAVIOUR("config/limits/refuse-what-is-too-small-or-too-large") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  const Value rules = Obj({{"min", Obj({{"cpu", "100m"}})}, {"max", Obj({{"cpu", "1"}, {"memory", "1Gi"}})}});
  Limit(t, "sizes", ForContainers(rules));
  t.Cite("86bc47fef0 a1559d7e0f a43560b37a b745a2b318 d196d6b5d0");
  ExpectRefusal(t, PodNeeding("small", Needing(Obj({{"cpu", "50m"}}), Obj({{"cpu", "1"}}))),
                "minimum cpu usage per Container is 100m, but request is 50m");
  t.Cite("86bc47fef0 872e24e14f a1559d7e0f a43560b37a b745a2b318");
  const Value large = PodNeeding("large", Needing(Obj({{"cpu", "1"}}), Obj({{"cpu", "2"}, {"memory", "2Gi"}})));
  for (std::string_view each : {"maximum cpu usage per Container is 1, but limit is 2",
                                "maximum memory usage per Container is 1Gi, but limit is 2Gi"}) {
    t.ExpectError(t.Create(kPods, large), 403, "Forbidden", each);  // in any order
  }
  t.Cite("86bc47fef0 a1559d7e0f a43560b37a b745a2b318");
  t.ExpectError(t.Get(kPods, "small"), 404, "NotFound");
  t.Cite("86bc47fef0 a1559d7e0f a43560b37a");
  t.MustCreate(kPods, PodNeeding("right", Needing(Obj({{"cpu", "100m"}}), Obj({{"cpu", "1"}, {"memory", "1Gi"}}))));
}

BEHAVIOUR("config/limits/bound-how-far-a-limit-exceeds-its-request") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  Limit(t, "ratio", ForContainers(Obj({{"maxLimitRequestRatio", Obj({{"cpu", "2"}})}})));
  ExpectRefusal(t, PodNeeding("a", Needing(Obj({{"cpu", "100m"}}), Obj({{"cpu", "300m"}}))),
                "cpu max limit to request ratio per Container is 2, but provided ratio is 3.000000");
  t.Cite("c96f2b7f46");
  ExpectRefusal(t, Pod("a"),
                "cpu max limit to request ratio per Container is 2, but no request is specified or request is 0");
  t.EndCitation();
  t.MustCreate(kPods, PodNeeding("a", Needing(Obj({{"cpu", "100m"}}), Obj({{"cpu", "200m"}}))));
}

BEHAVIOUR("config/limits/add-up-the-containers-of-a-pod") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  Limit(t, "sizes", Arr({Obj({{"type", "Pod"}, {"max", Obj({{"cpu", "500m"}})}})}));
  const auto pod = [](const char* name, const char* cpu) {
    const Value one = PodNeeding(name, Needing(Obj({{"cpu", cpu}}), Obj({{"cpu", cpu}})));
    const Value& container = one["spec"]["containers"][0];
    return one.With({"spec", "containers"}, Arr({container, container.With("name", "d")}));
  };
  t.Cite("53b9c6e24d 86bc47fef0 a1559d7e0f");
  ExpectRefusal(t, pod("a", "300m"), "maximum cpu usage per Pod is 500m, but limit is 600m");
  t.MustCreate(kPods, pod("b", "250m"));
}

BEHAVIOUR("config/limits/are-for-init-containers-too") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  Limit(t, "sizes", ForContainers(Obj({{"min", Obj({{"cpu", "100m"}})}, {"max", Obj({{"cpu", "1"}})}})));
  const auto with_first = [](const char* name, const char* cpu) {
    const Value pod = PodNeeding(name, Needing(Obj({{"cpu", "100m"}}), Obj({{"cpu", "100m"}})));
    const Value first = PodNeeding("first", Needing(Obj({{"cpu", cpu}}), Obj({{"cpu", cpu}})))["spec"]["containers"][0];
    return pod.With({"spec", "initContainers"}, Arr({first.With("name", "first").With("args", Arr({"exit", "0"}))}));
  };
  ExpectRefusal(t, with_first("small", "50m"), "minimum cpu usage per Container is 100m, but request is 50m");
  ExpectRefusal(t, with_first("large", "2"), "maximum cpu usage per Container is 1, but limit is 2");
  t.MustCreate(kPods, with_first("right", "1"));
}

BEHAVIOUR("config/limits/bound-claims") {
  const Value sizes = Obj({{"min", Obj({{"storage", "1Gi"}})}, {"max", Obj({{"storage", "2Gi"}})}});
  Limit(t, "sizes", Arr({sizes.With("type", "PersistentVolumeClaim")}));
  t.Cite("4eb50e27d6 86bc47fef0 a1559d7e0f a43560b37a");
  t.ExpectError(
      t.Create(kPersistentVolumeClaims, Claim("a", "", "3Gi")), 403, "Forbidden",
      "persistentvolumeclaims \"a\" is forbidden: maximum storage usage per PersistentVolumeClaim is 2Gi, but "
      "request is 3Gi");
  t.Cite("86bc47fef0 a1559d7e0f a43560b37a");
  t.ExpectError(t.Create(kPersistentVolumeClaims, Claim("a", "", "500Mi")), 403, "Forbidden",
                "minimum storage usage per PersistentVolumeClaim is 1Gi, but request is 500Mi");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", "", "2Gi"));
}

BEHAVIOUR("config/limits/of-several-ranges-all-hold") {
  t.LeaveAlone(PodAspect::kResources);
  Limit(t, "a", ForContainers(Obj({{"max", Obj({{"cpu", "2"}})}})));
  Limit(t, "b", ForContainers(Obj({{"max", Obj({{"cpu", "1"}})}})));
  ExpectRefusal(t, PodNeeding("p", Needing(Obj({{"cpu", "1500m"}}), Obj({{"cpu", "1500m"}}))),
                "maximum cpu usage per Container is 1, but limit is 1500m");
}

BEHAVIOUR("config/limits/leave-what-exists-alone") {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  NeedNoDefaultResources(t);
  t.MustCreate(kPods, Pod("old"));
  Limit(t, "sizes", ForContainers(Obj({{"min", Obj({{"cpu", "100m"}})}, {"max", Obj({{"cpu", "1"}})}})));
  t.Cite("012df33610");
  const Value old = t.MustPatch(kPods, "old", PatchType::kMerge, WithLabels(Obj({}), Obj({{"x", "y"}})));
  t.Expect(old["spec"]["containers"][0]["resources"].empty(), "it still has no resources");
  t.EndCitation();
  const Value young = t.MustCreate(kPods, Pod("young"));
  t.ExpectEq(young["spec"]["containers"][0]["resources"]["limits"], Obj({{"cpu", "1"}}), "a new one has limits");
}

BEHAVIOUR("config/limits/a-default-may-contradict-a-request") {
  t.LeaveAlone(PodAspect::kCpu);
  Limit(t, "sizes", ForContainers(Obj({{"default", Obj({{"cpu", "500m"}})}})));
  const Value pod = PodNeeding("a", Obj({{"requests", Obj({{"cpu", "700m"}})}}));
  t.Cite("8b27da02e0 df41ca8994");
  ExpectCause(t, t.MustFail(t.Create(kPods, pod), 422, "Invalid"), "spec.containers[0].resources.requests",
              "FieldValueInvalid");
}

BEHAVIOUR("config/limits/must-make-sense") {
  const auto refused = [&](const Value& item, const std::string& field, std::string_view reason = "FieldValueInvalid") {
    const auto answer = t.Create(kLimitRanges, Range("a", Arr({item})));
    ExpectCause(t, t.MustFail(answer, 422, "Invalid"), "spec.limits[0]." + field, reason);
  };
  const Value container = Obj({{"type", "Container"}});
  const Value one = Obj({{"cpu", "1"}});
  const Value two = Obj({{"cpu", "2"}});
  refused(container.With("min", two).With("max", one), "min[cpu]");
  refused(container.With("defaultRequest", two).With("default", one), "defaultRequest[cpu]");
  refused(container.With("default", two).With("max", one), "default[cpu]");
  refused(container.With("maxLimitRequestRatio", Obj({{"cpu", "500m"}})), "maxLimitRequestRatio[cpu]");
  refused(container.With("max", Obj({{"cpus", "1"}})), "max[cpus]");
  refused(Obj({{"type", "Pot"}, {"max", one}}), "type");
  refused(Obj({{"type", "Pod"}, {"default", one}}), "default", "FieldValueForbidden");
  refused(Obj({{"type", "PersistentVolumeClaim"}}), "limits", "FieldValueRequired");
}

BEHAVIOUR("config/limits/combine-the-defaults-of-several-ranges") {
  t.LeaveAlone(PodAspect::kResources);
  NeedNoDefaultResources(t);
  Limit(t, "cpu", ForContainers(Obj({{"default", Obj({{"cpu", "200m"}})}})));
  Limit(t, "memory", ForContainers(Obj({{"defaultRequest", Obj({{"memory", "32Mi"}})}})));
  Limit(t, "none", ForContainers(Obj({})));
  const Value pod =
      Pod("a").With({"spec", "initContainers"}, Arr({Pod("a")["spec"]["containers"][0].With("name", "first")}));
  const Value expected = Needing(Obj({{"cpu", "200m"}, {"memory", "32Mi"}}), Obj({{"cpu", "200m"}}));
  t.Eventually("both containers of a new pod get the defaults for CPU and memory", [&] {
    const Value made = t.Must(t.Create(kPods, pod, {.dry_run = true}), "create a pod");
    return ContainerOf(made, "c")["resources"] == expected && ContainerOf(made, "first")["resources"] == expected;
  });
}

}  // namespace kp::conformance
