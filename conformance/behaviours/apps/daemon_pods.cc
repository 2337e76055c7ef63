// More of DaemonSets: what they count, and which of several pods they keep. Most pods here are on nodes without a
// machine, and never run.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {

using client::kDaemonSets;
using client::kPods;

namespace {

constexpr char kWatchers[] = "app=watcher";

Value WatcherLabels() { return Obj({{"app", "watcher"}}); }

Value WatcherSet(const Value& pod_spec) {
  const Value pods = Obj({{"metadata", Obj({{"labels", WatcherLabels()}})}, {"spec", pod_spec}});
  return Obj({{"apiVersion", "apps/v1"},
              {"kind", "DaemonSet"},
              {"metadata", Obj({{"name", "watcher"}})},
              {"spec", Obj({{"selector", Obj({{"matchLabels", WatcherLabels()}})}, {"template", pods}})}});
}

Value StartIdleSet(Context& t, int nodes) {
  t.MustCreate(kDaemonSets, WatcherSet(IdleDaemonSpec(t, nodes)));
  return t.EventuallyObject(kDaemonSets, "watcher", "it has a pod on each of its nodes",
                            [&](const Value& set) { return set["status"]["currentNumberScheduled"].AsInt() == nodes; });
}

}  // namespace

BEHAVIOUR("apps/daemonset/reports-status") {
  StartIdleSet(t, 2);
  t.Cite("52afe4b44a");
  const Value set = t.EventuallyObject(kDaemonSets, "watcher", "the status has all numbers", [](const Value& now) {
    return now["status"]["updatedNumberScheduled"].AsInt() == 2;
  });
  const Value& status = set["status"];
  t.Cite("3a87852c91 52afe4b44a");
  t.ExpectEq(status["desiredNumberScheduled"], 2, "desiredNumberScheduled");
  t.Cite("52afe4b44a");
  t.ExpectEq(status["numberMisscheduled"], 0, "numberMisscheduled");
  t.ExpectEq(status["numberReady"], 0, "numberReady");
  t.ExpectEq(status["numberUnavailable"], 2, "numberUnavailable");
  t.Cite("52afe4b44a 5b9b330b29");
  t.ExpectEq(status["observedGeneration"], set["metadata"]["generation"], "observedGeneration");
  t.EndCitation();
  const std::string revision = NameOf(t.MustList(client::kControllerRevisions).at(0));
  for (const Value& pod : ActivePods(t, kWatchers)) {
    t.ExpectEq("watcher-" + std::string(RevisionOf(pod)), revision, "the pod's label with its revision");
    t.ExpectEq(pod["metadata"]["labels"]["pod-template-generation"], "1", "its label with the number of the template");
  }
}

BEHAVIOUR("apps/daemonset/replaces-unready-pods-at-once") {
  StartIdleSet(t, 3);
  const std::string old(RevisionOf(ActivePods(t, kWatchers)[0]));
  Restart(t, kDaemonSets, "watcher");
  // Nobody runs them, and so they do not go for good.
  t.Eventually("all three old ones are being deleted, though maxUnavailable is 1", [&] {
    return std::ranges::none_of(ActivePods(t, kWatchers), [&](const Value& pod) { return RevisionOf(pod) == old; });
  });
}

BEHAVIOUR("apps/daemonset/keeps-the-older-of-two-pods") {
  StartIdleSet(t, 1);
  const Value first = ActivePods(t, kWatchers)[0];
  AwaitBound(t, NameOf(first));
  t.Sleep(1100ms);  // times of creation are in seconds
  const Value labels = first["metadata"]["labels"];
  t.MustCreate(kPods, WithLabels(PodFor("second", AwaitBound(t, NameOf(first))), labels));
  t.Eventually("the younger one is deleted", [&] { return IsGoing(t, "second"); });
  t.ExpectEq(UidOf(ActivePods(t, kWatchers).at(0)), UidOf(first), "the pod that is left");
}

BEHAVIOUR("apps/daemonset/pods-wait-for-room-on-their-node") {
  const std::string full = BareNode(t, {.cpu = "1", .labels = Obj({{"test", t.ns()}})});
  const Value pod = WithRequest(PodForLabel("watcher", "test", t.ns()), "cpu", "2");
  t.MustCreate(kDaemonSets, WatcherSet(pod["spec"]));
  t.Eventually("it has a pod", [&] { return ActivePods(t, kWatchers).size() == 1; });
  const Value waiting = ActivePods(t, kWatchers)[0];
  t.Cite("7c81245916 e352365e68");
  AwaitUnschedulable(t, NameOf(waiting), "Insufficient cpu");
  t.Cite("e352365e68 ecbcf2494a");
  const Value& affinity = waiting["spec"]["affinity"]["nodeAffinity"];
  const Value& term = affinity["requiredDuringSchedulingIgnoredDuringExecution"]["nodeSelectorTerms"][0];
  t.ExpectEq(term["matchFields"][0]["key"], "metadata.name", "what its affinity selects by");
  t.ExpectEq(term["matchFields"][0]["values"], Arr({full}), "the node that it selects");
}

BEHAVIOUR("apps/daemonset/rolls-back-without-restarts") {
  t.KeepContainersAlive();
  const Value set = t.MustCreate(kDaemonSets, WatcherSet(OnFewNodes(t, PodTemplate(WatcherLabels())["spec"])));
  const auto await_pods = [&] {
    return t.EventuallyObject(kDaemonSets, "watcher", "all its pods are new and available", [](const Value& now) {
      const Value& status = now["status"];
      const int64_t wanted = status["desiredNumberScheduled"].AsInt();
      return status["observedGeneration"] == now["metadata"]["generation"] && wanted > 0 &&
             status["updatedNumberScheduled"].AsInt() == wanted && status["numberAvailable"].AsInt() == wanted;
    });
  };
  await_pods();
  std::vector<std::string> before;
  for (const Value& pod : ActivePods(t, kWatchers)) before.push_back(UidOf(pod));
  const auto change = [&](const Value& value) {
    const Value step = Obj({{"op", "replace"}, {"path", "/spec/template"}, {"value", value}});
    t.MustPatch(kDaemonSets, "watcher", client::PatchType::kJson, Arr({step}));
  };
  t.Step("roll out a template whose pods are never ready");
  const Value& good = set["spec"]["template"];
  t.Cite("64bd4ea23e");
  change(good.With({"spec", "readinessGates"}, Arr({Obj({{"conditionType", "kubeproof.test/never"}})})));
  t.EventuallyObject(kDaemonSets, "watcher", "one pod is new", [](const Value& now) {
    return now["status"]["observedGeneration"] == now["metadata"]["generation"] &&
           now["status"]["updatedNumberScheduled"].AsInt() == 1;
  });
  t.EndCitation();
  t.Step("return to the first template");
  t.Cite("c4bdcc1536");
  change(good);
  await_pods();
  t.EndCitation();
  const std::vector<Value> after = ActivePods(t, kWatchers);
  const auto was_there = [&](const Value& pod) { return std::ranges::find(before, UidOf(pod)) != before.end(); };
  t.ExpectEq(std::ranges::count_if(after, was_there) + 1, before.size(), "pods that were there all the time, and one");
}

}  // namespace kp::conformance
