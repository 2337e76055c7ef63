// How long Events are kept, and how those of the same thing are counted.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kEvents;
using client::kPods;
using client::PatchType;

BEHAVIOUR("api/event/lasts-an-hour") {
  const Value about = Obj({{"kind", "Pod"}, {"name", "p"}, {"namespace", t.ns()}});
  const Value event = Obj({{"involvedObject", about}, {"reason", "Tested"}, {"message", "text"}, {"type", "Normal"}});
  t.Cite("03864896e7 6d979da121");
  // A new leader of the store gives each lease its whole time again, so no fault may end the old one.
  t.Once([&] {
    for (const char* name : {"kept", "renewed"}) t.MustCreate(kEvents, event.With("metadata", Named(name)["metadata"]));
    t.Sleep(50min);
    t.MustPatch(kEvents, "renewed", PatchType::kMerge, Obj({{"count", 2}}));
    t.Expect(t.Get(kEvents, "kept").ok(), "it is there after 50 minutes");
    t.Sleep(15min);
    t.ExpectError(t.Get(kEvents, "kept"), 404, "NotFound");
    t.Expect(t.Get(kEvents, "renewed").ok(), "the one that has changed meanwhile is there");
  });
}

BEHAVIOUR("api/event/repeated-ones-are-counted") {
  t.KeepContainersAlive();
  const Value pod = t.MustCreate(kPods, WithProbe(Pod("p"), "readinessProbe", "false", 1));
  t.Cite("cca92c1110");
  t.Eventually("an event has the number of failed probes", [&] {
    const std::vector<Value> events = EventsAbout(t, pod, "Unhealthy");
    return !events.empty() && events[0]["count"].AsInt() >= 3;
  });
  t.ExpectEq(EventsAbout(t, pod, "Unhealthy").size(), size_t{1}, "events of that reason");
}

BEHAVIOUR("api/event/neither-limited-nor-waited-for") {
  constexpr int kMany = 150;
  const Value about = Obj({{"kind", "Pod"}, {"name", "p"}, {"namespace", t.ns()}});
  const Value event = Obj({{"involvedObject", about}, {"reason", "Tested"}, {"message", "text"}, {"type", "Normal"}});
  for (int i = 0; i < kMany; ++i)
    t.MustCreate(kEvents, event.With("metadata", Named("e" + std::to_string(i))["metadata"]));
  t.Step("refuse all further Events of the namespace, and start a pod");
  const std::string name = t.UniqueName("no-events");
  const Value rule = Obj({{"operations", Arr({"CREATE"})},
                          {"apiGroups", Arr({"", "events.k8s.io"})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({"events"})}});
  const Value here = Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", t.ns()}})}});
  t.MustCreate(
      client::kValidatingAdmissionPolicies,
      Named(name).With("spec",
                       Obj({{"matchConstraints", Obj({{"namespaceSelector", here}, {"resourceRules", Arr({rule})}})},
                            {"validations", Arr({Obj({{"expression", "false"}})})}})));
  t.MustCreate(client::kValidatingAdmissionPolicyBindings,
               Named(name).With("spec", Obj({{"policyName", name}, {"validationActions", Arr({"Deny"})}})));
  t.Eventually("Events are refused", [&] {
    return !t.Create(kEvents, event.With("metadata", Named("refused")["metadata"]), {.dry_run = true}).ok();
  });
  const Value pod = t.MustCreate(kPods, Pod("quiet"));
  AwaitReadyPod(t, "quiet");
  t.Expect(EventsAbout(t, pod, "Started").empty(), "the pod runs without Events");
}

}  // namespace kp::conformance
