// Who leaves for a more important pod.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"
#include "reference/client/resources.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value OfClass(const Value& pod, const std::string& priority_class) {
  return pod.With({"spec", "priorityClassName"}, priority_class);
}

// A pod that needs a whole node with 1 cpu, on some node with this mark or on that node.
Value Large(std::string_view name, std::string_view mark) {
  return WithRequest(PodForLabel(name, "mark", mark), "cpu", "1");
}

Value LargeOn(std::string_view name, const std::string& node) { return WithRequest(PodFor(name, node), "cpu", "1"); }

std::string SmallNode(Context& t, std::string_view mark) {
  return BareNode(t, {.cpu = "1", .labels = Obj({{"mark", mark}})});
}

void AwaitLeaving(Context& t, const std::string& name) {
  t.Eventually(name + " is to leave", [&] { return IsTerminating(t.MustGet(kPods, name)); });
}

void ExpectStays(Context& t, const std::string& name) {
  t.Expect(!IsTerminating(t.MustGet(kPods, name)), name + " stays");
}

void RemovePod(Context& t, const std::string& name) {
  client::DeleteOptions at_once;
  at_once.grace_period_seconds = 0;
  t.MustDelete(kPods, name, at_once);
}

}  // namespace

BEHAVIOUR("scheduling/preemption/the-least-important-leave") {
  const std::string mark = t.UniqueName("m");
  const auto class_of_ten = MustCreatePriorityClass(t, 10);
  t.MustCreate(kPods, OfClass(LargeOn("ten", SmallNode(t, mark)), class_of_ten));
  const auto class_of_five = MustCreatePriorityClass(t, 5);
  t.MustCreate(kPods, OfClass(LargeOn("five", SmallNode(t, mark)), class_of_five));
  AwaitBound(t, "ten");
  AwaitBound(t, "five");
  t.MustCreate(kPods, OfClass(Large("high", mark), MustCreatePriorityClass(t, 1000)));
  t.Cite("f696fc214d");
  AwaitLeaving(t, "five");
  ExpectStays(t, "ten");
}

BEHAVIOUR("scheduling/preemption/spares-pods-of-a-disruption-budget") {
  const std::string mark = t.UniqueName("m");
  const Value labels = Obj({{"app", "db"}});
  t.MustCreate(client::kPodDisruptionBudgets,
               Named("keep").With("spec", Obj({{"minAvailable", 1}, {"selector", Obj({{"matchLabels", labels}})}})));
  t.MustCreate(kPods, WithLabels(LargeOn("kept", SmallNode(t, mark)), labels));
  const auto class_of_free = MustCreatePriorityClass(t, 5);
  t.MustCreate(kPods, OfClass(LargeOn("free", SmallNode(t, mark)), class_of_free));
  AwaitBound(t, "kept");
  AwaitBound(t, "free");
  t.EventuallyObject(client::kPodDisruptionBudgets, "keep", "allows no disruption", [](const Value& budget) {
    return budget["status"]["observedGeneration"].AsInt() > 0 && budget["status"]["expectedPods"].AsInt() == 1;
  });
  t.MustCreate(kPods, OfClass(Large("high", mark), MustCreatePriorityClass(t, 1000)));
  t.Cite("36c798c80d");
  AwaitLeaving(t, "free");
  ExpectStays(t, "kept");
}

BEHAVIOUR("scheduling/preemption/nobody-else-while-victims-end") {
  const std::string node = BareNode(t, {.cpu = "1"});
  for (const char* name : {"a", "b"}) {
    t.MustCreate(kPods, WithRequest(PodFor(name, node), "cpu", "500m"));
    AwaitBound(t, name);
  }
  t.MustCreate(kPods, OfClass(WithRequest(PodFor("high", node), "cpu", "500m"), MustCreatePriorityClass(t, 1000)));
  t.Eventually("one pod is to leave",
               [&] { return IsTerminating(t.MustGet(kPods, "a")) != IsTerminating(t.MustGet(kPods, "b")); });
  t.Step("another pod leaves somewhere, so that the pod is tried again");
  const std::string other = BareNode(t);
  t.MustCreate(kPods, PodFor("x", other));
  AwaitBound(t, "x");
  RemovePod(t, "x");
  AwaitUnschedulable(t, "high", " preemption: not eligible due to a terminating pod on the nominated node.");
  t.Expect(IsTerminating(t.MustGet(kPods, "a")) != IsTerminating(t.MustGet(kPods, "b")), "only one pod leaves");
}

BEHAVIOUR("scheduling/preemption/tells-whom-it-was-for") {
  const std::string node = BareNode(t, {.cpu = "1"});
  const Value victim = t.MustCreate(kPods, LargeOn("low", node));
  AwaitBound(t, "low");
  const Value high = t.MustCreate(kPods, OfClass(LargeOn("high", node), MustCreatePriorityClass(t, 1000)));
  AwaitLeaving(t, "low");
  const Value condition = ConditionOf(t.MustGet(kPods, "low"), "DisruptionTarget");
  t.ExpectSays(condition["message"].AsString(), "default-scheduler: preempting to accommodate a higher priority pod");
  const std::string message = "Preempted by pod " + UidOf(high) + " on node " + node;
  t.Cite("a6807f4a42");
  t.Eventually("an event says it, too", [&] {
    const std::vector<Value> events = EventsAbout(t, victim, "Preempted");
    return !events.empty() && t.Says(events[0]["message"].AsString(), message);
  });
}

BEHAVIOUR("scheduling/preemption/the-most-important-gets-the-room") {
  const std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, LargeOn("low", node));
  AwaitBound(t, "low");
  const auto nominated = [&](const char* name) { return t.MustGet(kPods, name)["status"]["nominatedNodeName"].str(); };
  t.MustCreate(kPods, OfClass(LargeOn("middle", node), MustCreatePriorityClass(t, 10)));
  t.Eventually("the node is nominated for the first", [&] { return nominated("middle") == node; });
  t.MustCreate(kPods, OfClass(LargeOn("high", node), MustCreatePriorityClass(t, 1000)));
  t.Cite("dcad79d31d");
  t.Eventually("the node is nominated for the second alone",
               [&] { return nominated("high") == node && nominated("middle").empty(); });
  t.EndCitation();
  RemovePod(t, "low");
  t.Cite("b7c9ecbfc5");
  AwaitBound(t, "high");
  t.Expect(!IsBound(t.MustGet(kPods, "middle")), "the first still waits");
}

BEHAVIOUR("scheduling/priority/needs-a-class-that-exists") {
  t.Cite("c84528028f");
  t.ExpectError(t.Create(kPods, OfClass(Pod("p"), "no-such-class"), {.dry_run = true}), 403, "Forbidden",
                "no PriorityClass with name no-such-class was found");
}

BEHAVIOUR("scheduling/preemption/of-replicas-takes-the-least-and-once") {
  const std::string node = BareNode(t, {.cpu = "1"});
  const auto watch = t.Watch(kPods);
  const std::pair<int, const char*> levels[] = {{1, "200m"}, {2, "300m"}, {3, "450m"}};
  const auto selector = [](int level) { return "level=" + std::to_string(level); };
  for (const auto& [level, cpu] : levels) {
    const Value pod = OfClass(WithRequest(PodFor("any", node), "cpu", cpu), MustCreatePriorityClass(t, level));
    const Value labels = Obj({{"level", std::to_string(level)}});
    const Value set = ReplicaSet("level-" + std::to_string(level), 1, labels);
    t.MustCreate(client::kReplicaSets, set.With({"spec", "template", "spec"}, pod["spec"]));
    const std::string mine = selector(level);
    t.Eventually("its pod has the node", [&] {
      const std::vector<Value> pods = ActivePods(t, mine);
      return pods.size() == 1 && IsBound(pods[0]);
    });
  }
  t.MustCreate(kPods, OfClass(WithRequest(PodFor("high", node), "cpu", "500m"), MustCreatePriorityClass(t, 4)));
  for (const int level : {1, 2}) {
    t.Eventually("a pod of level " + std::to_string(level) + " is to leave", [&] {
      const std::vector<Value> pods = t.MustList(kPods, {.label_selector = selector(level)});
      const auto leaving = std::ranges::find_if(pods, IsTerminating);
      if (leaving != pods.end()) RemovePod(t, NameOf(*leaving));
      return leaving != pods.end();
    });
  }
  AwaitBound(t, "high");
  const auto made = [&](int level) {
    std::set<std::string> pods;
    for (const WatchRecord& event : watch->events()) {
      const bool mine = event.object.At({"metadata", "labels", "level"}).AsString() == std::to_string(level);
      if (mine) pods.insert(UidOf(event.object));
    }
    return pods.size();
  };
  t.Eventually("each that left has one successor", [&] { return made(1) == 2 && made(2) == 2; });
  t.Always(
      "nobody else leaves", [&] { return made(1) == 2 && made(2) == 2 && made(3) == 1; }, 5s);
}

}  // namespace kp::conformance
