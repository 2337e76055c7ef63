#include <algorithm>
#include <map>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPods;
using client::kReplicaSets;

namespace {

constexpr std::string_view kRevision = "deployment.kubernetes.io/revision";

const Value& Web() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

Value Rolling(int replicas, const Value& max_surge, const Value& max_unavailable) {
  return Deployment("web", replicas, Web())
      .With({"spec", "strategy"},
            Obj({{"type", "RollingUpdate"},
                 {"rollingUpdate", Obj({{"maxSurge", max_surge}, {"maxUnavailable", max_unavailable}})}}));
}

// A new template: the annotation that `kubectl rollout restart` sets.
void Restart(Context& t, std::string_view mark) {
  Value annotations = Obj({{"kubectl.kubernetes.io/restartedAt", mark}});
  t.MustPatch(kDeployments, "web", client::PatchType::kStrategic,
              Obj({{"spec", Obj({{"template", Obj({{"metadata", Obj({{"annotations", annotations}})}})}})}}));
}

// From what is there now on: the pods, and a watch of all that changes after that.
struct History {
  std::vector<Value> before;
  std::unique_ptr<Watcher> after;
};

History Record(Context& t, const client::Resource& resource) {
  Value list = t.Must(t.List(resource, {.label_selector = "app=web"}), "list the " + resource.plural);
  std::string version = list.At({"metadata", "resourceVersion"}).str();
  return {std::vector<Value>(list["items"].items().begin(), list["items"].items().end()),
          t.Watch(resource, {.label_selector = "app=web", .resource_version = version})};
}
History RecordPods(Context& t) { return Record(t, kPods); }

// A Deployment whose new pods fit on no node, so that nothing can progress, from when its deadline has passed.
Value Overdue(Context& t) {
  t.MustCreate(kDeployments, Deployment("web", 1, Web())
                                 .With({"spec", "progressDeadlineSeconds"}, 2)
                                 .With({"spec", "template", "spec", "nodeSelector"}, Obj({{"no-such-label", "x"}})));
  return t.EventuallyObject(kDeployments, "web", "Progressing is False by ProgressDeadlineExceeded",
                            [](const Value& d) {
                              const Value& progressing = ConditionOf(d, "Progressing");
                              return progressing["status"].AsString() == "False" &&
                                     progressing["reason"].AsString() == "ProgressDeadlineExceeded";
                            });
}

std::string RevisionOf(const Value& object) { return object.At({"metadata", "annotations", kRevision}).str(); }

}  // namespace

BEHAVIOUR("apps/deployment/makes-a-replicaset-named-by-its-template") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 2, Web()));
  t.Cite("7a9cbd1484");
  AwaitRollout(t, "web");
  t.Cite("7a9cbd1484 c1489f99ee");
  std::vector<Value> sets = SetsOf(t, deployment);
  t.Cite("7a9cbd1484 a226448d19 c1489f99ee e75cf518e7 f651126ed8");
  t.ExpectEq(sets.size(), size_t{1}, "number of ReplicaSets");
  t.Cite("7a9cbd1484 a226448d19 e75cf518e7 f651126ed8");
  std::string hash = sets[0].At({"metadata", "labels", "pod-template-hash"}).str();
  t.Expect(!hash.empty(), "the set has label pod-template-hash");
  t.Cite("7a9cbd1484 9d9895c44c a226448d19 e75cf518e7 f651126ed8");
  t.ExpectEq(NameOf(sets[0]), "web-" + hash, "the set's name");
  t.Cite("7a9cbd1484 a226448d19 e75cf518e7 f651126ed8");
  t.ExpectEq(sets[0].At({"spec", "selector", "matchLabels", "pod-template-hash"}), hash, "the selector's hash");
  t.Cite("33a45bba45 55cb1c6cba 7076bf936a 7a9cbd1484 800d1d31e5 a226448d19 e75cf518e7 f651126ed8");
  t.ExpectEq(ActivePods(t, "app=web,pod-template-hash=" + hash).size(), size_t{2}, "pods with the hash");
}

BEHAVIOUR("apps/deployment/rolls-out-a-new-template") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 3, Web()));
  t.Cite("2c16efdd0f 5232e44c31");
  AwaitRollout(t, "web");
  t.EndCitation();
  std::vector<Value> before = ActivePods(t, "app=web");
  Restart(t, "1");
  t.Cite("13f7a26937 4c91ce29fd 544fde49bb 6efe806758 89444d3228 b959cf18b1 dc52928ea8 e4670c2ce3 f8f346f461");
  AwaitRollout(t, "web");
  t.ExpectEq(SetsOf(t, deployment).size(), size_t{2}, "number of ReplicaSets");
  for (const Value& pod : ActivePods(t, "app=web")) {
    for (const Value& old : before) t.Expect(UidOf(old) != UidOf(pod), "no old pod is left: " + NameOf(pod));
  }
}

BEHAVIOUR("apps/deployment/scaling-is-no-rollout") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  AwaitRollout(t, "web");
  t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 3}})}}));
  Value after = AwaitRollout(t, "web");
  t.Cite("248194c383");
  t.ExpectEq(SetsOf(t, deployment).size(), size_t{1}, "number of ReplicaSets");
  t.ExpectEq(RevisionOf(after), "1", "the revision");
}

BEHAVIOUR("apps/deployment/keeps-within-surge-and-unavailable") {
  t.KeepContainersAlive();
  t.MustCreate(kDeployments, Rolling(4, 1, 1));
  AwaitRollout(t, "web");
  History pods = RecordPods(t);
  History sets = Record(t, kReplicaSets);
  Restart(t, "1");
  t.Cite("668ddf0008");
  AwaitRollout(t, "web");
  t.Cite("3ef4d34a14 668ddf0008");
  // What the ReplicaSets want together: one whose number went down may have its last pod for a moment more.
  // Source: kubernetes pkg/controller/deployment/util/deployment_util.go, NewRSNewReplicas.
  t.Step("replay the history of the ReplicaSets: never more than 5 pods in total");
  t.Cite("29c82e2bd3 3ef4d34a14 4c91ce29fd 668ddf0008 b959cf18b1");
  std::map<std::string, int64_t> wanted;
  for (const Value& set : sets.before) wanted[UidOf(set)] = set["spec"]["replicas"].AsInt();
  for (const WatchRecord& record : sets.after->events()) {
    const bool gone = record.type == client::EventType::kDeleted;
    wanted[UidOf(record.object)] = gone ? 0 : record.object["spec"]["replicas"].AsInt();
    int64_t together = 0;
    for (const auto& [uid, count] : wanted) together += count;
    t.Expect(together <= 5, "at most 5 pods, not " + std::to_string(together));
  }
  t.Cite("3ef4d34a14 668ddf0008");
  t.Step("replay the history of the pods: always at least 3 ready");
  t.Cite("29c82e2bd3 3ef4d34a14 4094b129d6 4c91ce29fd 668ddf0008 6b4e5888d6 b959cf18b1 fe5fe73018");
  std::map<std::string, Value> live;
  for (const Value& pod : pods.before) live[UidOf(pod)] = pod;
  t.ExpectEq(live.size(), size_t{4}, "pods before the rollout");
  for (const WatchRecord& record : pods.after->events()) {
    std::string uid = UidOf(record.object);
    bool gone = record.type == client::EventType::kDeleted || IsTerminating(record.object);
    if (gone) {
      live.erase(uid);
    } else {
      live[uid] = record.object;
    }
    auto ready = std::count_if(live.begin(), live.end(), [](const auto& entry) { return IsReady(entry.second); });
    t.Expect(ready >= 3, "at least 3 ready pods, not " + std::to_string(ready));
  }
  t.Expect(!pods.after->events().empty(), "the watch has seen the rollout");
}

BEHAVIOUR("apps/deployment/recreate-ends-old-pods-first") {
  t.KeepContainersAlive();
  Value lingering = PodTemplate(Web(), {"stubborn"}).With({"spec", "terminationGracePeriodSeconds"}, 2);
  Value deployment = Deployment("web", 2, Web()).With({"spec", "strategy"}, Obj({{"type", "Recreate"}}));
  t.MustCreate(kDeployments, deployment.With({"spec", "template"}, lingering));
  AwaitRollout(t, "web");
  History pods = RecordPods(t);
  std::set<std::string> old;
  for (const Value& pod : pods.before) old.insert(UidOf(pod));
  Restart(t, "1");
  AwaitRollout(t, "web");
  auto added = [&](const WatchRecord& record) {
    return record.type == client::EventType::kAdded && !old.contains(UidOf(record.object));
  };
  t.Cite("7f68a68adf ae9bcd0ca8");
  // A pod whose creation got no answer is made again, and one of the three goes.
  t.Eventually("the watch has delivered both new pods",
               [&] { return std::ranges::count_if(pods.after->events(), added) >= 2; });
  std::set<std::string> left = old;
  for (const WatchRecord& record : pods.after->events()) {
    std::string_view phase = record.object.At({"status", "phase"}).AsString();
    bool ended = record.type == client::EventType::kDeleted || phase == "Succeeded" || phase == "Failed";
    if (ended) left.erase(UidOf(record.object));
    if (added(record))
      t.Expect(left.empty(), "a new pod was created while an old one still existed: " + NameOf(record.object));
  }
}

BEHAVIOUR("apps/deployment/counts-revisions") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  t.ExpectEq(RevisionOf(AwaitRollout(t, "web")), "1", "the first revision");
  Restart(t, "1");
  AwaitRollout(t, "web");
  t.Cite("248194c383 4e24bb49e7 5fb7bac834 684105fc88 cd8429ca82");
  t.EventuallyObject(kDeployments, "web", "revision 2", [](const Value& d) { return RevisionOf(d) == "2"; });
  std::vector<Value> sets = SetsOf(t, deployment);
  t.ExpectEq(sets.size(), size_t{2}, "number of ReplicaSets");
  t.ExpectEq(RevisionOf(sets[0]), "1", "the old set's revision");
  t.ExpectEq(RevisionOf(sets[1]), "2", "the new set's revision");
}

BEHAVIOUR("apps/deployment/returns-to-an-old-template-by-its-old-set") {
  Value first = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  AwaitRollout(t, "web");
  std::string old_set = NameOf(SetsOf(t, first)[0]);
  Restart(t, "1");
  AwaitRollout(t, "web");
  t.Step("restore the first template, like rollout undo");
  Value patch = Arr({Obj({{"op", "replace"}, {"path", "/spec/template"}, {"value", first.At({"spec", "template"})}})});
  t.MustPatch(kDeployments, "web", client::PatchType::kJson, patch);
  t.Cite("2fa7ff42f6 5fb7bac834");
  AwaitRollout(t, "web");
  t.EventuallyObject(kReplicaSets, old_set, "the old set has revision 3 and the pods", [](const Value& set) {
    return RevisionOf(set) == "3" && set.At({"status", "readyReplicas"}).AsInt() == 1;
  });
  t.EndCitation();
  t.ExpectEq(SetsOf(t, first).size(), size_t{2}, "number of ReplicaSets");
  Value kept = t.MustGet(kReplicaSets, old_set);
  t.ExpectEq(kept.At({"metadata", "annotations", "deployment.kubernetes.io/revision-history"}), "1",
             "the old revision in the set's history");
}

BEHAVIOUR("apps/deployment/keeps-the-asked-history") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()).With({"spec", "revisionHistoryLimit"}, 1));
  AwaitRollout(t, "web");
  for (const char* mark : {"1", "2", "3"}) {
    Restart(t, mark);
    AwaitRollout(t, "web");
  }
  t.Cite("dc9a55bff7");
  t.Eventually("the new set and one old set remain", [&] { return SetsOf(t, deployment).size() == 2; });
  std::vector<Value> sets = SetsOf(t, deployment);
  t.ExpectEq(RevisionOf(sets[0]), "3", "the old set that remains");
}

BEHAVIOUR("apps/deployment/pause-holds-the-rollout-back") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  AwaitRollout(t, "web");
  t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"paused", true}})}}));
  t.EventuallyObject(kDeployments, "web", "Progressing has the reason DeploymentPaused", [](const Value& d) {
    return ConditionOf(d, "Progressing")["reason"].AsString() == "DeploymentPaused";
  });
  Restart(t, "1");
  t.Cite("1fcce7fb73 51d09603aa 9ec6036fa8");
  t.Always(
      "no second set", [&] { return SetsOf(t, deployment).size() == 1; }, 1s);
  t.EndCitation();
  t.Step("scaling works while paused");
  t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 2}})}}));
  t.Cite("9ec6036fa8");
  t.Eventually("two pods", [&] { return ActivePods(t, "app=web").size() == 2; });
  t.EndCitation();
  t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"paused", Value()}})}}));
  t.Cite("04555fa1bf 1fcce7fb73 9ec6036fa8");
  AwaitRollout(t, "web");
  t.ExpectEq(SetsOf(t, deployment).size(), size_t{2}, "number of ReplicaSets after resuming");
}

BEHAVIOUR("apps/deployment/scales-what-it-has-while-paused") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  AwaitRollout(t, "web");
  const auto set = [&](std::string_view field, const Value& value) {
    t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{field, value}})}}));
  };
  set("paused", true);
  set("replicas", 0);
  t.Cite("5d504774a0");
  t.Eventually("no pod is left", [&] { return ActivePods(t, "app=web").empty(); });
  t.EndCitation();
  Restart(t, "1");
  set("replicas", 2);
  t.Eventually("two pods of the old template", [&] { return ActivePods(t, "app=web").size() == 2; });
  t.ExpectEq(SetsOf(t, deployment).size(), size_t{1}, "number of ReplicaSets");
}

BEHAVIOUR("apps/deployment/tells-when-the-deadline-passes") { Overdue(t); }

BEHAVIOUR("apps/deployment/a-new-template-gets-time-of-its-own") {
  t.Cite("2451fb6617 84d003aa6a");
  auto watch = t.Watch(kDeployments, {.resource_version = VersionOf(Overdue(t))});
  t.EndCitation();
  // A slow controller would exceed the short deadline again before it writes its first status.
  const Value spec = Obj({{"progressDeadlineSeconds", 600}}).With({"template", "metadata", "annotations", "new"}, "1");
  const Value generation =
      t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", spec}})).At({"metadata", "generation"});
  Value first;
  t.Cite("62dea35810 84d003aa6a");
  t.Eventually("the controller has seen the new template", [&] {
    for (const WatchRecord& record : watch->events()) {
      if (first.is_null() && record.object.At({"status", "observedGeneration"}) == generation) first = record.object;
    }
    return !first.is_null();
  });
  t.Cite("d0490e3928");
  t.ExpectEq(ConditionOf(first, "Progressing")["reason"], "NewReplicaSetCreated",
             "the first status of the new generation");
}

BEHAVIOUR("apps/deployment/tells-that-the-rollout-is-complete") {
  t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  t.EventuallyObject(kDeployments, "web", "Progressing is True by NewReplicaSetAvailable", [](const Value& d) {
    const Value& progressing = ConditionOf(d, "Progressing");
    return progressing["status"].AsString() == "True" && progressing["reason"].AsString() == "NewReplicaSetAvailable";
  });
}

BEHAVIOUR("apps/deployment/tells-of-availability") {
  Value deployment = Rolling(1, 1, 0).With({"spec", "template", "spec", "nodeSelector"}, Obj({{"no-such-label", "x"}}));
  t.MustCreate(kDeployments, deployment);
  t.EventuallyObject(kDeployments, "web", "Available is False", [](const Value& d) {
    const Value& available = ConditionOf(d, "Available");
    return available["status"].AsString() == "False" && available["reason"].AsString() == "MinimumReplicasUnavailable";
  });
  t.Step("let the pods be scheduled");
  t.MustPatch(kDeployments, "web", client::PatchType::kJson,
              Arr({Obj({{"op", "remove"}, {"path", "/spec/template/spec/nodeSelector"}})}));
  t.EventuallyObject(kDeployments, "web", "Available is True", [](const Value& d) {
    const Value& available = ConditionOf(d, "Available");
    return available["status"].AsString() == "True" && available["reason"].AsString() == "MinimumReplicasAvailable";
  });
}

BEHAVIOUR("apps/deployment/min-ready-seconds-delays-availability") {
  // A slow controller may first see a pod when it has been ready for several seconds.
  const Value patient = Deployment("later", 1, Obj({{"app", "later"}})).With({"spec", "progressDeadlineSeconds"}, 7200);
  t.MustCreate(kDeployments, patient.With({"spec", "minReadySeconds"}, 3600));
  const Value ready = t.EventuallyObject(kDeployments, "later", "the replica is ready", [](const Value& d) {
    return d.At({"status", "readyReplicas"}).AsInt() == 1;
  });
  t.ExpectEq(ready.At({"status", "availableReplicas"}).AsInt(), int64_t{0}, "available replicas when it became ready");
  t.Step("it becomes available when the time is over");
  t.MustCreate(kDeployments, Deployment("web", 1, Web()).With({"spec", "minReadySeconds"}, 4));
  AwaitRollout(t, "web");
}

BEHAVIOUR("apps/deployment/min-ready-seconds-can-go-back-to-zero") {
  t.MustCreate(kDeployments, Deployment("web", 1, Web()).With({"spec", "minReadySeconds"}, 500));
  t.EventuallyObject(kDeployments, "web", "the replica is ready", [](const Value& d) {
    return d.At({"status", "readyReplicas"}).AsInt() == 1;
  });
  t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"minReadySeconds", 0}})}}));
  AwaitRollout(t, "web");
}

BEHAVIOUR("apps/deployment/adopts-a-matching-replicaset") {
  Value labels = Obj({{"app", "web"}});
  t.MustCreate(kReplicaSets, ReplicaSet("by-hand", 1, labels));
  // Who watches two kinds sees no order between them: the set must be known before the Deployment is there.
  t.EventuallyObject(kReplicaSets, "by-hand", "its controller has seen it", [](const Value& set) {
    return set.At({"status", "observedGeneration"}).AsInt() >= 1;
  });
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, labels));
  t.Cite("0b9926322d");
  t.EventuallyObject(kReplicaSets, "by-hand", "the Deployment is its controller",
                     [&](const Value& set) { return ControllerOf(set)["uid"].AsString() == UidOf(deployment); });
  AwaitRollout(t, "web");
  t.ExpectEq(SetsOf(t, deployment).size(), size_t{1}, "number of ReplicaSets");
}

BEHAVIOUR("apps/deployment/a-newer-template-overtakes-a-rollout") {
  Value deployment = t.MustCreate(kDeployments, Rolling(2, 1, 0));
  AwaitRollout(t, "web");
  t.Step("a template whose pods cannot be scheduled");
  t.MustPatch(kDeployments, "web", client::PatchType::kStrategic,
              Obj({{"spec", Obj({{"template", Obj({{"spec", Obj({{"nodeSelector", Obj({{"no-such", "x"}})}})}})}})}}));
  t.Eventually("its set exists", [&] { return SetsOf(t, deployment).size() == 2; });
  t.Step("correct it before the rollout has finished");
  t.MustPatch(kDeployments, "web", client::PatchType::kJson,
              Arr({Obj({{"op", "remove"}, {"path", "/spec/template/spec/nodeSelector"}})}));
  Restart(t, "2");
  AwaitRollout(t, "web");
  t.Cite("0c27b25989");
  for (const Value& set : SetsOf(t, deployment)) {
    bool newest = RevisionOf(set) == RevisionOf(t.MustGet(kDeployments, "web"));
    t.ExpectEq(set.At({"spec", "replicas"}), newest ? 2 : 0, "replicas of " + NameOf(set));
  }
}

BEHAVIOUR("apps/deployment/tells-of-each-scaling") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 2, Web()));
  AwaitRollout(t, "web");
  std::string set = NameOf(SetsOf(t, deployment)[0]);
  t.Cite("18f479c399");
  AwaitEvent(t, deployment, "ScalingReplicaSet", "Scaled up replica set " + set + " from 0 to 2");
  t.EndCitation();
  t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 1}})}}));
  AwaitEvent(t, deployment, "ScalingReplicaSet", "Scaled down replica set " + set + " from 2 to 1");
}

BEHAVIOUR("apps/deployment/tells-again-when-its-events-are-gone") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  AwaitRollout(t, "web");
  std::string up = "Scaled up replica set " + NameOf(SetsOf(t, deployment)[0]) + " from 1 to 2";
  auto scale = [&](int replicas) {
    t.MustPatch(kDeployments, "web", client::PatchType::kMerge, Obj({{"spec", Obj({{"replicas", replicas}})}}));
    AwaitRollout(t, "web");
  };
  scale(2);
  AwaitEvent(t, deployment, "ScalingReplicaSet", up);
  scale(1);
  t.Step("delete its events, and scale it in the same way");
  for (const Value& event : EventsAbout(t, deployment, "ScalingReplicaSet"))
    t.MustDelete(client::kEvents, NameOf(event));
  scale(2);
  AwaitEvent(t, deployment, "ScalingReplicaSet", up);
}

BEHAVIOUR("apps/deployment/zero-surge-and-zero-unavailable-is-invalid") {
  api::ApiStatus status = t.MustFail(t.Create(kDeployments, Rolling(2, 0, 0)), 422, "Invalid", "maxUnavailable");
  bool named = false;
  for (const api::FieldCause& cause : status.causes()) {
    named |= cause.field == "spec.strategy.rollingUpdate.maxUnavailable";
  }
  t.Expect(named, "the cause names maxUnavailable: " + status.ToString());
}

BEHAVIOUR("apps/deployment/selector-is-immutable") {
  Value deployment = t.MustCreate(kDeployments, Deployment("web", 1, Web()));
  Value changed = Obj({{"app", "web"}, {"more", "x"}});
  Value patch = Obj({{"spec", Obj({{"selector", Obj({{"matchLabels", changed}})},
                                   {"template", Obj({{"metadata", Obj({{"labels", changed}})}})}})}});
  t.ExpectInvalid(t.Patch(kDeployments, "web", client::PatchType::kMerge, patch), "spec.selector",
                  "field is immutable");
}

BEHAVIOUR("apps/deployment/defaults") {
  Value made = t.MustCreate(kDeployments, Deployment("web", 1, Web()).Without({"spec", "replicas"}));
  const Value& spec = made["spec"];
  t.Cite("4be05a1187 55cb1c6cba 5d504774a0");
  t.ExpectEq(spec["replicas"], 1, "replicas");
  t.Cite("a6f40c0d30");
  t.ExpectEq(spec["revisionHistoryLimit"], 10, "revisionHistoryLimit");
  t.Cite("a9f8ffe37b");
  t.ExpectEq(spec["progressDeadlineSeconds"], 600, "progressDeadlineSeconds");
  t.Cite("29c82e2bd3 a088bc9f47 e06fa053a7");
  t.ExpectEq(spec["strategy"],
             Obj({{"type", "RollingUpdate"}, {"rollingUpdate", Obj({{"maxSurge", "25%"}, {"maxUnavailable", "25%"}})}}),
             "strategy");
}

}  // namespace kp::conformance
