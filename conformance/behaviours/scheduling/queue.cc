// When pods are tried, in which order, and which of several nodes they get.
#include <algorithm>
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/forgotten_past.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "fixtures/injection/faults/fault_port.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

client::DeleteOptions AtOnce() {
  client::DeleteOptions options;
  options.grace_period_seconds = 0;
  return options;
}

}  // namespace

BEHAVIOUR("scheduling/retry/when-a-node-changes") {
  std::string mark = t.UniqueName("m");
  std::string node = BareNode(t);
  t.MustCreate(kPods, PodForLabel("p", "mark", mark));
  AwaitUnschedulable(t, "p");
  t.Cite("9ede8a1fbe d2705913fc");
  t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"mark", mark}})}})}}));
  t.ExpectEq(AwaitBound(t, "p"), node, "the node that was given the label");
}

BEHAVIOUR("scheduling/retry/of-a-pod-recreated-while-the-watch-was-lost") {
  const std::string mark = t.UniqueName("m");
  const std::string node = BareNode(t);
  // Without a token volume, whose name is random, both pods have the same spec.
  const Value pod = PodForLabel("p", "mark", mark).With({"spec", "automountServiceAccountToken"}, false);
  t.MustCreate(kPods, pod);
  AwaitUnschedulable(t, "p");
  t.Once([&] {
    WhilePaused(t, "scheduler-0", [&] {
      t.MustDelete(kPods, "p", AtOnce());
      t.MustCreate(kPods, pod);
    });
    t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", Obj({{"mark", mark}})}})}}));
    AwaitBound(t, "p");
  });
}

BEHAVIOUR("scheduling/retry/when-a-pod-goes") {
  std::string node = BareNode(t, {.cpu = "1"});
  t.MustCreate(kPods, WithRequest(PodFor("first", node), "cpu", "1"));
  AwaitBound(t, "first");
  t.MustCreate(kPods, WithRequest(PodFor("second", node), "cpu", "1"));
  t.Cite("d8ec1b4211");
  AwaitUnschedulable(t, "second");
  t.MustDelete(kPods, "first", AtOnce());
  t.ExpectEq(AwaitBound(t, "second"), node, "the node that has room again");
}

BEHAVIOUR("scheduling/retry/when-a-node-joins") {
  std::string mark = t.UniqueName("m");
  t.MustCreate(kPods, PodForLabel("p", "mark", mark));
  AwaitUnschedulable(t, "p");
  std::string node = BareNode(t, {.labels = Obj({{"mark", mark}})});
  t.Cite("693d829fe8 a18e6ea4c9");
  t.ExpectEq(AwaitBound(t, "p"), node, "the node that has joined");
}

BEHAVIOUR("scheduling/score/spreads-over-the-least-allocated") {
  std::string mark = t.UniqueName("m");
  BareNode(t, {.labels = Obj({{"mark", mark}})});
  BareNode(t, {.labels = Obj({{"mark", mark}})});
  std::map<std::string, int> pods;
  for (int i = 0; i < 6; ++i) {
    std::string name = "p-" + std::to_string(i);
    Value pod = WithRequest(WithRequest(PodForLabel(name, "mark", mark), "cpu", "500m"), "memory", "1Gi");
    t.MustCreate(kPods, pod);
    ++pods[AwaitBound(t, name)];
  }
  if (IsRemote(t) && pods.size() == 1) t.NotApplicable(reports::Inferred("scoring-strategy", kPacksPods));
  t.Cite("7ca4fb3e69");
  t.ExpectEq(pods.size(), size_t{2}, "number of nodes used");
  for (const auto& [node, count] : pods) t.ExpectEq(count, 3, "pods on " + node);
}

BEHAVIOUR("scheduling/score/prefers-nodes-of-preferred-affinity") {
  std::string mark = t.UniqueName("m");
  std::string liked = BareNode(t, {.labels = Obj({{"mark", mark}, {"disk", "ssd"}})});
  BareNode(t, {.labels = Obj({{"mark", mark}, {"disk", "hdd"}})});
  Value term = Obj({{"matchExpressions", Arr({Obj({{"key", "disk"}, {"operator", "In"}, {"values", Arr({"ssd"})}})})}});
  for (int i = 0; i < 3; ++i) {
    std::string name = "p-" + std::to_string(i);
    t.MustCreate(kPods,
                 PodForLabel(name, "mark", mark)
                     .With({"spec", "affinity", "nodeAffinity", "preferredDuringSchedulingIgnoredDuringExecution"},
                           Arr({Obj({{"weight", 100}, {"preference", term}})})));
    t.Cite("040711c4f3 5b283ea503 ffcb462de2");
    t.ExpectEq(AwaitBound(t, name), liked, "the node that " + name + " prefers");
    t.EndCitation();
  }
}

BEHAVIOUR("scheduling/score/prefers-nodes-that-have-the-image") {
  const std::string pair = t.UniqueName("pair");
  const std::string image = "kubeproof.test/" + pair + ":1";
  const std::string node = BareNode(t, {.labels = Obj({{"pair", pair}})});
  BareNode(t, {.labels = Obj({{"pair", pair}})});
  // So large that it counts also where few of many nodes have it.
  const Value has = Obj({{"names", Arr({image})}, {"sizeBytes", int64_t{1} << 40}});
  t.Must(t.Patch(kNodes, node, client::PatchType::kMerge, Obj({{"status", Obj({{"images", Arr({has})}})}}), "status"),
         "report that a node has the image");
  t.MustCreate(kPods, PodForLabel("first", "mark", Marked(t, node)));
  AwaitBound(t, "first");
  for (const char* name : {"a", "b", "c"}) {
    const Value pod = PodForLabel(name, "pair", pair);
    t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("image", image)})));
    t.Cite("e0f500d9b7");
    t.ExpectEq(AwaitBound(t, name), node, "the node that has the image of " + std::string(name));
    t.EndCitation();
  }
}

BEHAVIOUR("scheduling/gates/hold-a-pod-back") {
  const auto gated = [](const Value& pod) {
    return pod.With({"spec", "schedulingGates"}, Arr({Obj({{"name", "a"}}), Obj({{"name", "b"}})}));
  };
  const auto waits = [](const Value& pod) {
    return !IsBound(pod) && ConditionOf(pod, "PodScheduled")["reason"].AsString() == "SchedulingGated";
  };
  const auto remove = [&](std::string_view gate) {
    const Value gone = Arr({Obj({{"$patch", "delete"}, {"name", gate}})});
    t.MustPatch(kPods, "p", client::PatchType::kStrategic, Obj({{"spec", Obj({{"schedulingGates", gone}})}}));
  };
  t.Cite("1bf74d3f5e 37d90f22bc");
  t.Expect(waits(t.MustCreate(kPods, gated(Pod("p")))), "it reports from the start that it is gated");
  const Exchange table =
      MustSend(t, "GET", PathTo(t, kPods, "p"), 200, {.accept = "application/json;as=Table;v=v1;g=meta.k8s.io"});
  t.ExpectEq(table.body["rows"][0]["cells"][2], "SchedulingGated", "the column Status of kubectl get");
  t.Cite("1bf74d3f5e");
  t.MustCreate(kPods, gated(PodForLabel("misfit", "kubeproof.test/no-node", "has-this")));
  t.Cite("1bf74d3f5e bfc0be050d");
  remove("a");
  t.Cite("13bcd214ed 1bf74d3f5e bfc0be050d");
  t.Always(
      "the scheduler does not look for a node",
      [&] { return waits(t.MustGet(kPods, "p")) && waits(t.MustGet(kPods, "misfit")); }, 1s);
  t.Cite("bfc0be050d");
  remove("b");
  AwaitBound(t, "p");
  t.EndCitation();
  t.Expect(HasCondition(t.MustGet(kPods, "p"), "PodScheduled", "True"), "PodScheduled is True then");
}

BEHAVIOUR("scheduling/explain/what-is-lost-is-told-again") {
  Unheard(t, "scheduler-0", [&] { t.MustCreate(kPods, PodForLabel("p", "no-such", "x")); });
  AwaitUnschedulable(t, "p");
}

BEHAVIOUR("scheduling/assign/a-lost-binding-is-made-again") {
  const std::string node = BareNode(t);
  Unheard(t, "scheduler-0", [&] { t.MustCreate(kPods, PodFor("p", node)); });
  t.Cite("d8ec1b4211");
  AwaitBound(t, "p");
}

BEHAVIOUR("scheduling/assign/a-binding-without-an-answer-keeps-its-room") {
  const std::string node = BareNode(t, {.cpu = "1"});
  fixtures::FaultPort* faults = t.cluster().faults();
  (void)faults->Begin(
      {.kind = fixtures::FaultKind::kDelay, .process = "apiserver-0", .peer = "scheduler-0", .amount = 2s});
  for (const char* name : {"a", "b"}) t.MustCreate(kPods, WithRequest(PodFor(name, node), "cpu", "1"));
  const auto bound = [&] { return std::ranges::count_if(t.MustList(kPods), IsBound); };
  t.Eventually("one has the node", [&] { return bound() == 1; });
  t.Eventually("the scheduler has tried both", [&] {
    return std::ranges::none_of(t.MustList(kPods),
                                [](const Value& pod) { return pod["status"]["conditions"].empty(); });
  });
  t.Step("the scheduler does not receive the response");
  (void)faults->Begin({fixtures::FaultKind::kReset, "scheduler-0"});
  t.Always(
      "the other pod waits", [&] { return bound() == 1; }, 10s);
  faults->HealAll();
}

BEHAVIOUR("scheduling/restart/no-pod-is-lost-or-moved") {
  std::string node = BareNode(t);
  auto watch = t.Watch(kPods);
  auto create = [&](int from, int to) {
    for (int i = from; i < to; ++i) t.MustCreate(kPods, PodFor("p-" + std::to_string(i), node));
  };
  create(0, 6);
  t.Step("kill the scheduler in the middle of its work");
  fixtures::FaultPort* faults = t.cluster().faults();
  for (const std::string& process : faults->Processes()) {
    if (!process.starts_with("scheduler-")) continue;
    Status killed = faults->Kill(process);
    t.Expect(killed.ok(), "it is killed: " + killed.ToString());
    create(6, 12);
    t.Sleep(100ms);
    (void)faults->Restart(process);
  }
  t.Eventually(
      "all pods have the node",
      [&] {
        std::vector<Value> pods = t.MustList(kPods);
        return std::count_if(pods.begin(), pods.end(), IsBound) == 12;
      },
      90s);
  std::map<std::string, std::string> nodes;
  for (const WatchRecord& record : watch->events()) {
    std::string now = record.object["spec"]["nodeName"].str();
    std::string& before = nodes[UidOf(record.object)];
    t.Expect(before.empty() || before == now, "no pod changes its node: " + NameOf(record.object));
    before = now;
  }
}

}  // namespace kp::conformance
