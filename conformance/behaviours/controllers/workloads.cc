// Rules that all workloads share, and edits of workloads that already have pods.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/apps/revisions.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance::scenario {

using client::kConfigMaps;
using client::kControllerRevisions;
using client::kDaemonSets;
using client::kDeployments;
using client::kJobs;
using client::kNodes;
using client::kPods;
using client::kReplicaSets;
using client::kReplicationControllers;
using client::kStatefulSets;

namespace {

std::string SetRevision(const Value& set) {
  return set["metadata"]["annotations"]["deployment.kubernetes.io/revision"].str();
}

// Each ReplicaSet of the Deployment "web" is described as REVISION:REPLICAS.
void AwaitSets(Context& t, std::string_view expected) {
  const auto describe = [](const Value& set) {
    return SetRevision(set) + ":" + std::to_string(set["spec"]["replicas"].AsInt());
  };
  AwaitStatus(t, kDeployments, "web", "");
  AwaitEach(t, kReplicaSets, "app=web", describe, expected);
}

// Gives the Deployment "web", which is at revision 1, these templates one after another.
void RollThrough(Context& t, const Words& marks) {
  int revision = 1;
  const auto await = [&] {
    t.EventuallyObject(kDeployments, "web", "it is at revision " + std::to_string(revision),
                       [&](const Value& now) { return SetRevision(now) == std::to_string(revision); });
  };
  await();
  for (const std::string& mark : marks) {
    Restart(t, kDeployments, "web", mark);
    ++revision;
    await();
  }
}

std::string TemplateAge(const Value& pod) {
  return pod["metadata"]["annotations"].Has("kubectl.kubernetes.io/restartedAt") ? "new" : "old";
}

// Waits for a step of a rollout, which must not go on by itself.
void AwaitStalledRollout(Context& t, std::string_view expected) {
  const auto age = [](const Value& pod) { return TemplateAge(pod); };
  AwaitEach(t, kPods, "app=web", age, expected);
  const auto pods = WatchPods(t, "app=web");
  t.Always(
      "no further pod is created", [&] { return CreatedPods(*pods).empty(); }, kBriefly);
  AwaitEach(t, kPods, "app=web", age, expected);
}

void ReportAllReady(Context& t) {
  for (const Value& pod : ActivePods(t, "app=web")) {
    if (!IsReady(pod)) ReportReady(t, NameOf(pod), 1h);
  }
}

}  // namespace

BEHAVIOUR("apps/workload/pods-get-the-metadata-of-the-template") {
  for (const auto& kind : {kReplicaSets, kReplicationControllers, kDeployments, kStatefulSets, kDaemonSets, kJobs}) {
    t.MustCreate(kind, Merged(IdleWorkload(t, kind, kind.plural, 1),
                              "metadata: {labels: {own: a}, annotations: {own: a}}, spec: {template: {metadata: "
                              "{labels: {rank: b}, annotations: {note: c}, finalizers: [kubeproof.test/hold]}}}"));
    const Value pod = t.MustGet(kPods, AwaitActivePods(t, "app=" + kind.plural, 1)[0]);
    t.MustPatch(kPods, NameOf(pod), client::PatchType::kStrategic,
                Fields("metadata: {$deleteFromPrimitiveList/finalizers: [kubeproof.test/hold]}"));
    t.Cite("098948d87b 36b6564ec5 489a4d4b17 815b8790f5 aab9e7ad6e c1489f99ee d7062c000c e054ccc06c");
    ExpectFields(t, pod,
                 "metadata: {labels: {rank: b, own: null}, annotations: {note: c, own: null}, "
                 "ownerReferences: [{controller: true, blockOwnerDeletion: true}]}");
    t.Cite("489a4d4b17 815b8790f5 aab9e7ad6e d7062c000c e054ccc06c");
    t.Expect(std::ranges::count(pod["metadata"]["finalizers"].items(), Value("kubeproof.test/hold")) == 1,
             NameOf(pod) + " has the finalizer of the template");
    t.EndCitation();
  }
}

BEHAVIOUR("apps/workload/adopts-no-pod-that-only-looks-like-its-own") {
  const std::string other = OtherNamespace(t, {});
  const Value owner = ReferenceTo(t.MustCreate(kConfigMaps, ConfigMap("owner"))).With("controller", true);
  for (const auto& kind : {kReplicaSets, kReplicationControllers, kStatefulSets, kDaemonSets}) {
    const std::string& name = kind.plural;
    const auto pod = [&](const char* suffix) { return UnscheduledPod(name + suffix, "bystander: a, app: " + name); };
    t.Must(t.CreateAt({kPods, other, "", ""}, pod("-0")), "create a pod in the other namespace");
    t.MustCreate(kPods, WithOwners(pod("-1"), Arr({owner})));
    t.MustCreate(kPods, Merged(pod("-2"), "metadata: {labels: {app: other}}"));
    t.MustCreate(kind, IdleWorkload(t, kind, name, 1));
    t.Cite("698fddbb85");
    AwaitActivePods(t, "!bystander,app=" + name, 1);
    AwaitStatus(t, kind, name, kind == kDaemonSets ? "currentNumberScheduled: 1" : "replicas: 1");
    ExpectFields(t, t.Must(t.GetAt({kPods, other, name + "-0", ""}), "get the pod of the other namespace"),
                 "metadata: {ownerReferences: null}");
    ExpectFields(t, t.MustGet(kPods, name + "-1"), "metadata: {ownerReferences: [{name: owner}]}");
    ExpectFields(t, t.MustGet(kPods, name + "-2"), "metadata: {ownerReferences: null}");
    t.EndCitation();
  }
}

BEHAVIOUR("apps/workload/adoption-and-release-keep-other-owners") {
  const Value owner = ReferenceTo(t.MustCreate(kConfigMaps, ConfigMap("owner")));
  for (const auto& kind : {kReplicaSets, kReplicationControllers, kStatefulSets, kDaemonSets}) {
    const std::string pod = StartWorkload(t, kind, kind.plural, 1)[0];
    t.Step("replace the controller of its pod with an ordinary owner");
    t.MustPatch(kPods, pod, client::PatchType::kMerge, WithOwners(Value(), Arr({owner})));
    t.EventuallyObject(kPods, pod, "the pod is adopted, and has two owners",
                       [](const Value& now) { return now["metadata"]["ownerReferences"].size() == 2; });
    Edit(t, kPods, pod, "metadata: {labels: {app: other}}");
    AwaitFields(t, kPods, pod, "metadata: {ownerReferences: [{name: owner}]}");
  }
}

BEHAVIOUR("apps/workload/only-reports-status-while-terminating") {
  for (const auto& kind : {kReplicaSets, kReplicationControllers, kDeployments, kStatefulSets}) {
    const std::string& name = kind.plural;
    const std::string pod = StartWorkload(t, kind, name, 1)[0];
    Edit(t, kind, name, "metadata: {finalizers: [kubeproof.test/hold]}");
    t.MustDelete(kind, name, {.propagation = client::Propagation::kBackground});
    Edit(t, kind, name, "spec: {replicas: 3}");
    AwaitStatus(t, kind, name, "replicas: 1");
    t.MustCreate(kPods, UnscheduledPod(name + "-1", "app: " + name));
    ReportReady(t, pod);
    AwaitStatus(t, kind, name, "replicas: 1, readyReplicas: 1");
    t.ExpectEq(ActivePods(t, "app=" + name).size(), 2, "number of pods, including the orphan");
    ExpectFields(t, t.MustGet(kPods, name + "-1"), "metadata: {ownerReferences: null}");
    RemoveFinalizers(t, kind, name);
  }
}

BEHAVIOUR("apps/workload/availability-can-be-lost-again") {
  for (const auto& kind : {kReplicaSets, kReplicationControllers, kDeployments, kStatefulSets, kDaemonSets}) {
    const auto await = [&](const std::string& ready, const std::string& available) {
      AwaitStatus(t, kind, kind.plural,
                  kind == kDaemonSets ? "numberReady: " + ready + ", numberAvailable: " + available
                                      : "readyReplicas: " + ready + ", availableReplicas: " + available);
    };
    const Words pods = StartWorkload(t, kind, kind.plural, 2);
    ReportReady(t, pods[0], 1h);
    ReportReady(t, pods[1], 3h);
    t.Cite("6ac34ac016 bdc9abc07c d26e4d2f1a f90ec4e52b");
    await("2", "2");
    Edit(t, kind, kind.plural, "spec: {minReadySeconds: 7200}");
    await("2", "1");
    EditStatus(t, kPods, pods[1], "conditions: [{type: Ready, status: 'False'}]");
    await("1", "0");
    Edit(t, kind, kind.plural, "spec: {minReadySeconds: 60}");
    await("1", "1");
    t.EndCitation();
  }
}

BEHAVIOUR("apps/workload/a-lower-history-limit-spares-revisions-in-use") {
  const auto number = [](const Value& revision) { return std::to_string(revision["revision"].AsInt()); };
  for (const auto& kind : {kStatefulSets, kDaemonSets}) {
    const std::string& name = kind.plural;
    StartWorkload(t, kind, name, 1, "updateStrategy: {type: OnDelete}");
    // The first status of a StatefulSet determines its currentRevision, which is kept as well.
    AwaitStatus(t, kind, name, "");
    std::string all = "1";
    t.Cite("531a851c35");
    for (const std::string revision : {"2", "3", "4", "5"}) {
      Restart(t, kind, name, revision);
      all += " " + revision;
      AwaitEach(t, kControllerRevisions, "app=" + name, number, all);
      AwaitStatus(t, kind, name, "");
    }
    t.EndCitation();
    Edit(t, kind, name, "spec: {revisionHistoryLimit: 2}");
    AwaitStatus(t, kind, name, "");
    t.Cite("24ea43c4b9 5dbd0ed1dd 6fdc9c1193");
    // Only a DaemonSet counts the old revisions that are in use towards the limit.
    AwaitEach(t, kControllerRevisions, "app=" + name, number, kind == kDaemonSets ? "1 4 5" : "1 3 4 5");
    t.EndCitation();
    Edit(t, kind, name, "spec: {revisionHistoryLimit: 0}");
    t.Cite("44940843cb 5dbd0ed1dd fea01b5d84");
    AwaitEach(t, kControllerRevisions, "app=" + name, number, "1 5");
    t.EndCitation();
  }
}

BEHAVIOUR("apps/replicaset/ranks-pods-by-each-criterion-in-turn") {
  const auto ready = [](const std::string& since, const std::string& restarts) {
    return "phase: Running, conditions: [{type: Ready, status: 'True', lastTransitionTime: " + since +
           "}], containerStatuses: [{name: c, restartCount: " + restarts + "}]";
  };
  const std::string recently = Ago(t, 1h);
  const std::string long_ago = Ago(t, 100h);
  const Words statuses = {"phase: Pending",     "phase: Unknown",     "phase: Running",     ready(long_ago, "0"),
                          ready(recently, "0"), ready(long_ago, "5"), ready(long_ago, "2"), ready(long_ago, "0")};
  const Words pods = StartWorkload(t, kReplicaSets, "web", 8);
  Edit(t, kPods, pods[2], "metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: '9'}}");
  Edit(t, kPods, pods[3], "metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: '-1'}}");
  for (size_t i = 0; i < pods.size(); ++i) EditStatus(t, kPods, pods[i], statuses[i]);
  AwaitStatus(t, kReplicaSets, "web", "readyReplicas: 5");
  for (size_t i = 0; i + 1 < pods.size(); ++i) {
    const std::string replicas = "replicas: " + std::to_string(pods.size() - i - 1);
    Edit(t, kReplicaSets, "web", "spec: {" + replicas + "}");
    AwaitStatus(t, kReplicaSets, "web", replicas);
    t.Expect(IsGoing(t, pods[i]), "the next pod to be deleted is " + pods[i] + " with " + statuses[i]);
  }
}

BEHAVIOUR("apps/replicaset/counts-fully-labeled-pods-after-edits") {
  for (const auto& kind : {kReplicaSets, kReplicationControllers}) {
    const Words pods = StartWorkload(t, kind, kind.plural, 3);
    Edit(t, kind, kind.plural, "spec: {template: {metadata: {labels: {rank: a}}}}");
    t.Cite("99eac6e30b");
    AwaitStatus(t, kind, kind.plural, "replicas: 3, fullyLabeledReplicas: 0");
    Edit(t, kPods, pods[0], "metadata: {labels: {rank: b}}");
    Edit(t, kPods, pods[1], "metadata: {labels: {rank: a, extra: c}}");
    ReportReady(t, pods[2]);
    AwaitStatus(t, kind, kind.plural, "readyReplicas: 1, fullyLabeledReplicas: 1");
    Edit(t, kind, kind.plural, "spec: {template: {metadata: {labels: {rank: null}}}}");
    AwaitStatus(t, kind, kind.plural, "fullyLabeledReplicas: 3");
    t.EndCitation();
  }
}

BEHAVIOUR("apps/deployment/copies-annotations-to-its-newest-set-only") {
  StartWorkload(t, kDeployments, "web", 0);
  RollThrough(t, {"a"});
  const auto describe = [](const Value& set) {
    return SetRevision(set) + ":" + set["metadata"]["annotations"]["kubernetes.io/change-cause"].str();
  };
  Edit(t, kDeployments, "web", "metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: '{}'}}");
  for (const std::string cause : {"first", "corrected"}) {
    Edit(t, kDeployments, "web", "metadata: {annotations: {kubernetes.io/change-cause: " + cause + "}}");
    AwaitEach(t, kReplicaSets, "app=web", describe, "1: 2:" + cause);
  }
  for (const Value& set : t.MustList(kReplicaSets)) {
    ExpectFields(t, set, "metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration: null}}");
  }
}

BEHAVIOUR("apps/deployment/orders-its-history-by-revision-after-rollbacks") {
  StartWorkload(t, kDeployments, "web", 0);
  RollThrough(t, {"a", "b", "a", "c", "a", "d"});
  AwaitSets(t, "1:0 3:0 5:0 6:0 7:0");
  Edit(t, kDeployments, "web", "spec: {revisionHistoryLimit: 2}");
  t.Cite("dc9a55bff7");
  AwaitSets(t, "5:0 6:0 7:0");
  t.EndCitation();
  const Value deployment = Edit(t, kDeployments, "web", "spec: {revisionHistoryLimit: 1, paused: true}");
  AwaitSets(t, "6:0 7:0");
  ExpectFields(t, SetsOf(t, deployment).at(0),
               "metadata: {annotations: {deployment.kubernetes.io/revision-history: '2,4'}}");
}

BEHAVIOUR("apps/deployment/follows-strategy-edits-during-a-rollout") {
  StartWorkload(t, kDeployments, "web", 4, "strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}");
  ReportAllReady(t);
  AwaitRollout(t, "web");
  Restart(t, kDeployments, "web");
  t.Cite("276dd4b7b4 37e8ae3d4e");
  AwaitSets(t, "1:4 2:1");
  AwaitStatus(t, kDeployments, "web", "replicas: 5, updatedReplicas: 1, readyReplicas: 4, unavailableReplicas: 1");
  t.EndCitation();
  Edit(t, kDeployments, "web", "spec: {strategy: {rollingUpdate: {maxSurge: 2}}}");
  t.Cite("97f0f3c66a");
  AwaitSets(t, "1:4 2:2");
  t.EndCitation();
  Edit(t, kDeployments, "web", "spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}");
  t.Cite("f68b310870");
  AwaitSets(t, "1:3 2:3");
  t.Cite("bf8e720b3d");
  Value now = AwaitStatus(t, kDeployments, "web", "replicas: 6, availableReplicas: 3, unavailableReplicas: 3");
  t.EndCitation();
  t.Expect(HasCondition(now, "Available", "True"), "three available pods are enough");
  Edit(t, kDeployments, "web", "spec: {strategy: {type: Recreate, rollingUpdate: null}}");
  AwaitSets(t, "1:0 2:4");
  now = AwaitStatus(t, kDeployments, "web", "replicas: 4, availableReplicas: 0");
  t.Expect(HasCondition(now, "Available", "False"), "it is no longer available");
}

BEHAVIOUR("apps/deployment/reports-a-refused-replicaset") {
  LimitUse(t, "none", Fields("count/replicasets.apps: '0'"));
  t.MustCreate(kDeployments, IdleWorkload(t, kDeployments, "web", 0));
  t.Cite("dd33d484ac");
  t.EventuallyObject(kDeployments, "web", "it reports the refusal", [](const Value& now) {
    return HasFields(ConditionOf(now, "Progressing"), "status: 'False', reason: ReplicaSetCreateError");
  });
  t.EndCitation();
  t.MustDelete(client::kResourceQuotas, "none");
  int edits = 0;
  t.Eventually("it has a ReplicaSet", [&] {
    // An edit makes the controller retry without waiting for its backoff.
    Edit(t, kDeployments, "web", "metadata: {labels: {retry: r" + std::to_string(++edits) + "}}");
    return !t.MustList(kReplicaSets).empty();
  });
  t.EventuallyObject(kDeployments, "web", "it is progressing",
                     [](const Value& now) { return HasCondition(now, "Progressing", "True"); });
}

BEHAVIOUR("apps/deployment/the-largest-deadline-disables-progressing") {
  StartWorkload(t, kDeployments, "web", 0);
  t.EventuallyObject(kDeployments, "web", "it is progressing",
                     [](const Value& now) { return HasCondition(now, "Progressing", "True"); });
  Edit(t, kDeployments, "web", "spec: {progressDeadlineSeconds: 2147483647}");
  t.EventuallyObject(kDeployments, "web", "it has no Progressing condition",
                     [](const Value& now) { return ConditionOf(now, "Progressing").is_null(); });
}

BEHAVIOUR("apps/deployment/recreate-numbers-a-rollback-at-once") {
  StartWorkload(t, kDeployments, "web", 0, "strategy: {type: Recreate}");
  RollThrough(t, {"a", "b"});
  Edit(t, kDeployments, "web", "spec: {replicas: 1}");
  AwaitSets(t, "1:0 2:0 3:1");
  const Value list = t.Must(t.List(kReplicaSets), "list the ReplicaSets");
  const auto sets = t.Watch(kReplicaSets, {.resource_version = list["metadata"]["resourceVersion"].str()});
  Restart(t, kDeployments, "web", "a");
  const auto first_change = [&]() -> std::string {
    for (const WatchRecord& event : sets->events()) {
      if (SetRevision(event.object) == "4") return "revision 4 is assigned";
      if (SetRevision(event.object) == "3" && event.object["spec"]["replicas"] == Value(0)) return "a scale-down";
    }
    return "";
  };
  t.Eventually("the rollback begins", [&] { return !first_change().empty(); });
  t.ExpectEq(first_change(), "revision 4 is assigned", "the first change");
}

BEHAVIOUR("apps/deployment/avoids-a-hash-collision") {
  StartWorkload(t, kDeployments, "web", 0);
  AwaitSets(t, "1:0");
  t.Step("change the template of the ReplicaSet, whose name the Deployment still needs");
  Restart(t, kReplicaSets, NameOf(t.MustList(kReplicaSets).at(0)));
  t.Cite("11d824d9a0 628b1cb53d");
  AwaitSets(t, "1:0 2:0");
  Edit(t, kDeployments, "web", "spec: {replicas: 1}");
  AwaitStatus(t, kDeployments, "web", "collisionCount: 1, updatedReplicas: 1");
}

BEHAVIOUR("apps/statefulset/follows-edits-of-its-first-ordinal") {
  StartWorkload(t, kStatefulSets, "web", 3, "ordinals: {start: 7}");
  const std::string kept = UidOf(t.MustGet(kPods, "web-9"));
  Edit(t, kStatefulSets, "web", "spec: {ordinals: {start: 9}}");
  AwaitNames(t, kPods, "app=web", "web-10 web-11 web-9");
  ExpectFields(t, t.MustGet(kPods, "web-10"), "metadata: {labels: {apps.kubernetes.io/pod-index: '10'}}");
  Edit(t, kStatefulSets, "web", "spec: {replicas: 2}");
  AwaitNames(t, kPods, "app=web", "web-10 web-9");
  t.ExpectEq(UidOf(t.MustGet(kPods, "web-9")), kept, "uid of the pod that was always in range");
  Edit(t, kStatefulSets, "web", "spec: {ordinals: null}");
  t.Cite("177cc8039e 7f55dd37e0 d3201a0dfa");
  AwaitNames(t, kPods, "app=web", "web-0 web-1");
}

BEHAVIOUR("apps/statefulset/follows-its-partition-down-and-up") {
  const auto await = [&](std::string_view pods, const std::string& counts) {
    AwaitEach(
        t, kPods, "app=web", [](const Value& pod) { return NameOf(pod) + ":" + TemplateAge(pod); }, pods);
    ReportAllReady(t);
    return AwaitStatus(t, kStatefulSets, "web", "readyReplicas: 2, " + counts)["status"];
  };
  const auto partition = [&](const std::string& at) {
    Edit(t, kStatefulSets, "web", "spec: {updateStrategy: {rollingUpdate: {partition: " + at + "}}}");
    AwaitStatus(t, kStatefulSets, "web", "");
  };
  StartWorkload(t, kStatefulSets, "web", 2);
  partition("5");
  const Value first = await("web-0:old web-1:old", "updatedReplicas: 2")["currentRevision"];
  Restart(t, kStatefulSets, "web");
  t.Cite("389849c4ee f79fb140d3");
  await("web-0:old web-1:old", "currentReplicas: 2, updatedReplicas: 0");
  partition("1");
  t.Cite("389849c4ee 6d337dbf85 f79fb140d3");
  t.ExpectEq(await("web-0:old web-1:new", "currentReplicas: 1, updatedReplicas: 1")["currentRevision"], first,
             "currentRevision during the rollout");
  t.Cite("389849c4ee f79fb140d3");
  partition("2");
  t.Once([&] { t.MustDelete(kPods, "web-1"); });
  await("web-0:old web-1:old", "currentReplicas: 2, updatedReplicas: 0");
  partition("1");
  await("web-0:old web-1:new", "updatedReplicas: 1");
  partition("0");
  const Value last = await("web-0:new web-1:new", "currentReplicas: 2, updatedReplicas: 2");
  t.EndCitation();
  t.ExpectEq(last["currentRevision"], last["updateRevision"], "currentRevision after the rollout");
}

BEHAVIOUR("apps/statefulset/identifies-its-pods-by-name") {
  const Words strangers = {"web-x", "other-0", "web-a-0"};
  for (const std::string& name : strangers) t.MustCreate(kPods, UnscheduledPod(name, "app: web"));
  t.MustCreate(kStatefulSets, IdleWorkload(t, kStatefulSets, "web", 1));
  AwaitNames(t, kPods, "app=web", "other-0 web-0 web-a-0 web-x");
  ReportReady(t, "web-0");
  for (const std::string wrong : {"null", "web-1"}) {
    Edit(t, kPods, "web-0", "metadata: {labels: {statefulset.kubernetes.io/pod-name: " + wrong + "}}");
    AwaitFields(t, kPods, "web-0", "metadata: {labels: {statefulset.kubernetes.io/pod-name: web-0}}");
  }
  for (const std::string& name : strangers)
    ExpectFields(t, t.MustGet(kPods, name), "metadata: {ownerReferences: null}");
}

BEHAVIOUR("apps/daemonset/follows-taints-that-come-and-go") {
  const std::string pod = StartWorkload(t, kDaemonSets, "web", 1)[0];
  const std::string node = NameOf(t.MustList(kNodes, {.label_selector = "test=" + t.ns()}).at(0));
  // In Kubernetes 1.34, a new taint alone causes a sync only if it evicts a bound pod. A new node always causes one.
  // Source: syncNodeUpdate in pkg/controller/daemon/daemon_controller.go.
  const auto taint_and_add_node = [&](const std::string& effect) {
    AddTaint(t, node, Fields("key: hard, effect: " + effect));
    BareNode(t, {.labels = Obj({{"test", t.ns()}})});
  };
  AddTaint(t, node, Fields("key: soft, effect: PreferNoSchedule"));
  taint_and_add_node("NoSchedule");
  t.Cite("3a87852c91 75f054e5c9 efece0970c");
  AwaitStatus(t, kDaemonSets, "web", "desiredNumberScheduled: 1, currentNumberScheduled: 1, numberMisscheduled: 1");
  RemoveTaint(t, node, "hard");
  AwaitStatus(t, kDaemonSets, "web", "desiredNumberScheduled: 2, currentNumberScheduled: 2, numberMisscheduled: 0");
  t.EndCitation();
  t.Expect(!IsGoing(t, pod), "the first pod has stayed");
  taint_and_add_node("NoExecute");
  t.EventuallyGone(kPods, pod);
  RemoveTaint(t, node, "hard");
  AwaitActivePods(t, "app=web", 3);
}

BEHAVIOUR("apps/daemonset/follows-edits-of-its-node-affinity") {
  StartWorkload(t, kDaemonSets, "web", 2, "updateStrategy: {type: OnDelete}");
  const std::vector<Value> nodes = t.MustList(kNodes, {.label_selector = "test=" + t.ns()});
  const std::string required = "requiredDuringSchedulingIgnoredDuringExecution";
  const auto target = [&](const Value& pod) {
    const Value& terms = pod.At({"spec", "affinity", "nodeAffinity", required, "nodeSelectorTerms"});
    return terms[0]["matchFields"][0]["values"][0].str();
  };
  Edit(t, kNodes, NameOf(nodes.at(0)), "metadata: {labels: {disk: fast}}");
  t.Cite("218bae0608");
  for (const std::string test : {"In", "NotIn"}) {
    Edit(t, kDaemonSets, "web",
         "spec: {template: {spec: {affinity: {nodeAffinity: {" + required +
             ": {nodeSelectorTerms: [{matchExpressions: [{key: disk, values: [fast], operator: " + test + "}]}]}}}}}}");
    t.Cite("218bae0608 e352365e68");
    AwaitEach(t, kPods, "app=web", target, NameOf(nodes.at(test == "In" ? 0 : 1)));
    t.Cite("218bae0608");
  }
  t.EndCitation();
  Edit(t, kNodes, NameOf(nodes[0]), "metadata: {labels: {disk: slow}}");
  t.Cite("36accfe10c");
  AwaitStatus(t, kDaemonSets, "web", "currentNumberScheduled: 2");
}

BEHAVIOUR("apps/daemonset/deletes-pods-while-new-ones-are-refused") {
  const Words pods = StartWorkload(t, kDaemonSets, "web", 2);
  AwaitStatus(t, kDaemonSets, "web", "currentNumberScheduled: 2");
  LimitUse(t, "none", Fields("pods: '0'"));
  t.MustDelete(kPods, pods[0]);
  t.EventuallyGone(kPods, pods[0]);
  t.Once([&] { EditStatus(t, kPods, pods[1], "phase: Failed"); });
  t.EventuallyGone(kPods, pods[1]);
}

BEHAVIOUR("apps/daemonset/rounds-max-unavailable-up") {
  StartWorkload(t, kDaemonSets, "web", 3, "updateStrategy: {rollingUpdate: {maxUnavailable: 40%}}");
  ReportAllReady(t);
  AwaitStatus(t, kDaemonSets, "web", "numberAvailable: 3");
  Restart(t, kDaemonSets, "web");
  t.Cite("07065e4481 72c3a76833 8f3351241b 963947ec8e c72728707a ef2e39015e");
  AwaitStalledRollout(t, "new new old");
  AwaitStatus(t, kDaemonSets, "web", "updatedNumberScheduled: 2, numberAvailable: 1, numberUnavailable: 2");
  t.EndCitation();
  Edit(t, kDaemonSets, "web", "spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 3}}}");
  t.Cite("07065e4481 963947ec8e");
  AwaitStatus(t, kDaemonSets, "web", "updatedNumberScheduled: 3");
}

BEHAVIOUR("apps/daemonset/a-surge-waits-for-available-pods") {
  const Words old =
      StartWorkload(t, kDaemonSets, "web", 3,
                    "minReadySeconds: 7200, updateStrategy: {rollingUpdate: {maxSurge: 40%, maxUnavailable: 0}}");
  for (const std::string& pod : old) ReportReady(t, pod, 3h);
  AwaitStatus(t, kDaemonSets, "web", "numberAvailable: 3");
  Restart(t, kDaemonSets, "web");
  t.Cite("22a0b15a66 22d584d76f 67b892bec9 b905585551");
  AwaitStalledRollout(t, "new new old old old");
  t.EndCitation();
  t.Step("the new pods become ready, but not yet available");
  ReportAllReady(t);
  t.Cite("a7689d5bec");
  AwaitStalledRollout(t, "new new old old old");
  Edit(t, kDaemonSets, "web", "spec: {minReadySeconds: 60}");
  AwaitStalledRollout(t, "new new new old");
}

BEHAVIOUR("apps/daemonset/status-follows-a-new-taint") {
  StartWorkload(t, kDaemonSets, "web", 1);
  const std::string node = NameOf(t.MustList(kNodes, {.label_selector = "test=" + t.ns()}).at(0));
  AwaitStatus(t, kDaemonSets, "web", "currentNumberScheduled: 1");
  t.Always(
      "the pod is not misscheduled",
      [&] { return t.MustGet(kDaemonSets, "web")["status"]["numberMisscheduled"].AsInt() == 0; }, 1s);
  AddTaint(t, node, Fields("key: hard, effect: NoSchedule"));
  AwaitStatus(t, kDaemonSets, "web", "desiredNumberScheduled: 0, numberMisscheduled: 1");
}

BEHAVIOUR("apps/daemonset/deletes-the-unscheduled-pod-of-a-deleted-node") {
  const std::string pod = StartWorkload(t, kDaemonSets, "web", 1)[0];
  t.MustDelete(kNodes, NameOf(t.MustList(kNodes, {.label_selector = "test=" + t.ns()}).at(0)));
  // In Kubernetes, the deletion of a node causes no sync, but a new node does.
  BareNode(t, {.labels = Obj({{"test", t.ns()}})});
  t.Cite("fc05d1eb2e");
  t.EventuallyGone(kPods, pod);
  t.EndCitation();
  AwaitActivePods(t, "app=web", 1);
  AwaitStatus(t, kDaemonSets, "web", "desiredNumberScheduled: 1, currentNumberScheduled: 1, numberMisscheduled: 0");
}

BEHAVIOUR("apps/daemonset/a-surge-avoids-tainted-nodes") {
  StartWorkload(t, kDaemonSets, "web", 1, "updateStrategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}");
  const Value labels = Obj({{"test", t.ns()}});
  const std::string tainted = BareNode(t);
  AddTaint(t, tainted, Fields("key: hard, effect: NoSchedule"));
  t.MustPatch(kNodes, tainted, client::PatchType::kMerge, WithLabels(Obj({}), labels));
  // The controller sees this node after the tainted one.
  BareNode(t, {.labels = labels});
  AwaitStatus(t, kDaemonSets, "web", "desiredNumberScheduled: 2, currentNumberScheduled: 2, numberMisscheduled: 0");
  AwaitActivePods(t, "app=web", 2);
}

}  // namespace kp::conformance::scenario
