#include <algorithm>
#include <map>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {

using client::kDaemonSets;
using client::kNodes;
using client::kPods;

namespace {

constexpr char kSelector[] = "app=agent";

Value AgentWith(const Value& pod_spec) {
  const Value labels = Obj({{"app", "agent"}});
  const Value pods = PodTemplate(labels).With("spec", pod_spec);
  return Obj({{"apiVersion", "apps/v1"},
              {"kind", "DaemonSet"},
              {"metadata", Obj({{"name", "agent"}})},
              {"spec", Obj({{"selector", Obj({{"matchLabels", labels}})}, {"template", pods}})}});
}

Value RunningAgent(Context& t) { return AgentWith(OnFewNodes(t, Pod("agent")["spec"])); }

// For bare nodes that have the test's namespace as a label.
Value AgentForBareNodes(Context& t) { return AgentWith(PodForLabel("agent", "test", t.ns())["spec"]); }
std::string MarkedNode(Context& t) { return BareNode(t, {.labels = Obj({{"test", t.ns()}})}); }

Value Rolling(const Value& limits) { return Obj({{"type", "RollingUpdate"}, {"rollingUpdate", limits}}); }

Value AwaitAgents(Context& t) {
  return t.EventuallyObject(kDaemonSets, "agent", "the roll-out is complete", [](const Value& set) {
    const Value& status = set["status"];
    const int64_t wanted = status["desiredNumberScheduled"].AsInt();
    return status["observedGeneration"] == set["metadata"]["generation"] && wanted > 0 &&
           status["updatedNumberScheduled"].AsInt() == wanted && status["numberAvailable"].AsInt() == wanted;
  });
}

// The nodes of the pods that are not being deleted, sorted.
std::vector<std::string> NodesOfAgents(Context& t) {
  std::vector<std::string> nodes;
  for (const Value& pod : ActivePods(t, kSelector)) nodes.push_back(pod["spec"]["nodeName"].str());
  std::ranges::sort(nodes);
  return nodes;
}

// Plays a roll-out again, and says how many of its nodes had a ready pod at least.
size_t LeastServedNodes(Context& t, const std::function<void()>& roll_out) {
  std::map<std::string, Value> pods;
  for (const Value& pod : ActivePods(t, kSelector)) pods[UidOf(pod)] = pod;
  const auto watch = WatchPods(t, kSelector);
  roll_out();
  t.Eventually("the watch has delivered the new pods", [&] { return CreatedPods(*watch).size() >= pods.size(); });
  size_t least = pods.size();
  for (const WatchRecord& record : watch->events()) {
    pods[UidOf(record.object)] = record.object;
    if (record.type == client::EventType::kDeleted) pods.erase(UidOf(record.object));
    std::set<std::string> served;
    for (const auto& [uid, pod] : pods) {
      if (IsReady(pod) && !IsTerminating(pod)) served.insert(pod["spec"]["nodeName"].str());
    }
    least = std::min(least, served.size());
  }
  return least;
}

}  // namespace

BEHAVIOUR("apps/daemonset/a-pod-on-each-matching-node") {
  std::vector<std::string> nodes = {MarkedNode(t), MarkedNode(t)};
  const auto await_nodes = [&](std::string_view what) {
    std::ranges::sort(nodes);
    t.Eventually(what, [&] { return NodesOfAgents(t) == nodes; });
  };
  t.MustCreate(kDaemonSets, AgentForBareNodes(t));
  t.Cite("7c81245916 a3a84800e2 bb6c79ef4c c3d9c2068c eba3017d56 ecbcf2494a");
  await_nodes("a pod on each of the two nodes");
  t.Cite("74b66c0e0f 7c81245916 bb6c79ef4c c3d9c2068c eba3017d56 ecbcf2494a");
  nodes.push_back(MarkedNode(t));
  await_nodes("a pod on the new node, too");
  t.Cite("c3d9c2068c");
  t.Step("take the label from node " + nodes[0]);
  t.MustPatch(kNodes, nodes[0], client::PatchType::kMerge, WithLabels(Obj({}), Obj({{"test", Value()}})));
  nodes.erase(nodes.begin());
  t.Cite("36accfe10c c3d9c2068c eba3017d56");
  await_nodes("no pod on the node without the label");
}

BEHAVIOUR("apps/daemonset/tolerates-trouble-of-nodes") {
  const std::string node = MarkedNode(t);
  t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"spec", Obj({{"unschedulable", true}})}}));
  t.EventuallyObject(kNodes, node, "the node is tainted unschedulable", [](const Value& cordoned) {
    return HasTaint(cordoned, "node.kubernetes.io/unschedulable", "NoSchedule");
  });
  t.MustCreate(kDaemonSets, AgentForBareNodes(t));
  t.Cite("0517493097 1dedc3788f 407558f316 4367ec68c5 476692d081 c5488b2b56");
  t.Eventually("a pod on the node", [&] { return NodesOfAgents(t) == std::vector{node}; });
  t.EndCitation();
  const Value pod = ActivePods(t, kSelector)[0];
  t.Cite("2390bbf019 e99945f1ad");
  for (const std::string key : {"not-ready", "unreachable"}) {
    const Value wanted = Obj({{"key", "node.kubernetes.io/" + key}, {"operator", "Exists"}, {"effect", "NoExecute"}});
    const auto tolerations = pod["spec"]["tolerations"].items();
    t.Expect(std::ranges::count(tolerations, wanted) == 1, "it tolerates " + key + " for ever");
  }
}

BEHAVIOUR("apps/daemonset/leaves-nodes-with-other-taints") {
  const std::string tainted = BareNode(t);
  const std::string free = MarkedNode(t);
  AddTaint(t, tainted, Obj({{"key", "broken"}, {"effect", "NoSchedule"}}));
  // After the taint: a controller whose copy of the nodes is behind must not see the label alone.
  t.MustPatch(kNodes, tainted, client::PatchType::kMerge, WithLabels(Obj({}), Obj({{"test", t.ns()}})));
  t.MustCreate(kDaemonSets, AgentForBareNodes(t));
  t.Eventually("a pod on the other node", [&] { return NodesOfAgents(t) == std::vector{free}; });
  t.Step("taint the other node, too");
  AddTaint(t, free, Obj({{"key", "broken"}, {"effect", "NoSchedule"}}));
  t.Always(
      "the pod that is there stays", [&] { return NodesOfAgents(t) == std::vector{free}; }, 1s);
  AddTaint(t, free, Obj({{"key", "broken"}, {"effect", "NoExecute"}}));
  t.Eventually("NoExecute removes it", [&] { return ActivePods(t, kSelector).empty(); });
}

BEHAVIOUR("apps/daemonset/replaces-a-failed-pod") {
  t.MustCreate(kDaemonSets, RunningAgent(t));
  AwaitAgents(t);
  t.Cite("1f78206727");
  // See apps/replicaset/replaces-a-failed-pod.
  t.InTime([&] {
    const Value pod = ActivePods(t, kSelector)[0];
    const Value failed = Obj({{"status", Obj({{"phase", "Failed"}})}});
    t.Must(t.Patch(kPods, NameOf(pod), client::PatchType::kMerge, failed, "status"), "write the pod's status");
    t.Eventually("its node has a new pod", [&] {
      return std::ranges::any_of(ActivePods(t, kSelector), [&](const Value& other) {
        return UidOf(other) != UidOf(pod) && other["spec"]["nodeName"] == pod["spec"]["nodeName"] && IsReady(other);
      });
    });
  });
}

BEHAVIOUR("apps/daemonset/replaces-one-pod-at-a-time") {
  t.KeepContainersAlive();
  t.MustCreate(kDaemonSets, RunningAgent(t));
  const size_t nodes = static_cast<size_t>(AwaitAgents(t)["status"]["desiredNumberScheduled"].AsInt());
  t.Cite("64bd4ea23e 72c3a76833 7e66164ff1 b1dd1bc03e c612bd9c80 e4670c2ce3 e94c0c6e8f");
  const size_t least = LeastServedNodes(t, [&] {
    Restart(t, kDaemonSets, "agent");
    AwaitAgents(t);
  });
  t.Expect(least + 1 >= nodes,
           "at most one of " + std::to_string(nodes) + " nodes has no ready pod, not " + std::to_string(nodes - least));
}

BEHAVIOUR("apps/daemonset/starts-new-pods-first-with-a-surge") {
  t.KeepContainersAlive();
  t.MustCreate(kDaemonSets, RunningAgent(t).With({"spec", "updateStrategy"},
                                                 Rolling(Obj({{"maxSurge", 1}, {"maxUnavailable", 0}}))));
  const size_t nodes = static_cast<size_t>(AwaitAgents(t)["status"]["desiredNumberScheduled"].AsInt());
  t.Cite("22a0b15a66");
  const size_t least = LeastServedNodes(t, [&] {
    Restart(t, kDaemonSets, "agent");
    AwaitAgents(t);
  });
  t.ExpectEq(least, nodes, "nodes that had a ready pod at every moment");
}

BEHAVIOUR("apps/daemonset/leaves-updates-to-people") {
  t.KeepContainersAlive();
  t.MustCreate(kDaemonSets, RunningAgent(t).With({"spec", "updateStrategy"}, Obj({{"type", "OnDelete"}})));
  AwaitAgents(t);
  const std::vector<Value> pods = ActivePods(t, kSelector);
  Restart(t, kDaemonSets, "agent");
  t.Cite("05a313f605 dc8a8f3608 ef2e39015e");
  t.EventuallyObject(kDaemonSets, "agent", "it knows that its pods are old",
                     [](const Value& set) { return set["status"]["updatedNumberScheduled"].AsInt() == 0; });
  t.Always(
      "they stay", [&] { return t.Get(kPods, NameOf(pods[0])).ok(); }, 1s);
  t.MustDelete(kPods, NameOf(pods[0]));
  t.EventuallyObject(kDaemonSets, "agent", "the pod that takes its place is new",
                     [](const Value& set) { return set["status"]["updatedNumberScheduled"].AsInt() == 1; });
}

BEHAVIOUR("apps/daemonset/returns-to-an-old-revision") {
  const Value first = t.MustCreate(kDaemonSets, RunningAgent(t));
  t.Cite("29f49954b5 3539321a47 678241214c a43c006c34 aa10e2bb3b");
  ExpectOldRevisionAgain(
      t, first, [&] { AwaitAgents(t); }, kDaemonSets);
}

}  // namespace kp::conformance
