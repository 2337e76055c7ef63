// Edits of the references between objects: owners and dependents, pods and claims, claims and volumes.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/controllers/scenario.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance::scenario {

using client::kClusterRoles;
using client::kConfigMaps;
using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kPods;
using client::kStatefulSets;

namespace {

// Creates a ConfigMap with the label "graph", and returns a reference to it.
Value CreateVertex(Context& t, std::string_view name, const Value& owners = Arr({})) {
  return ReferenceTo(t.MustCreate(kConfigMaps, WithOwners(WithLabels(ConfigMap(name), Fields("graph: a")), owners)));
}

void SetOwners(Context& t, const client::Resource& resource, const std::string& name, const Value& owners) {
  t.Step("change the owners of " + name);
  t.MustPatch(resource, name, client::PatchType::kMerge, WithOwners(Value(), owners));
}

// The StatefulSet "db" with the claim templates "data" and "logs", whose claims stay pending.
Value SetWithTwoClaims(Context& t, int replicas) {
  const std::string storage_class = t.UniqueName("class");
  const Value logs =
      Merged(Claim("logs", storage_class, "2Gi"), "metadata: {labels: {use: a}, annotations: {note: b}}");
  return IdleWorkload(t, kStatefulSets, "db", replicas)
      .With({"spec", "volumeClaimTemplates"}, Arr({Claim("data", storage_class, "1Gi"), logs}));
}

void ExpectStaysPending(Context& t, const std::string& claim) {
  t.Always(
      "the claim " + claim + " stays pending",
      [&] { return HasFields(t.MustGet(kPersistentVolumeClaims, claim), "status: {phase: Pending}"); }, kBriefly);
}

}  // namespace

BEHAVIOUR("gc/owner/edits-of-references-decide-what-is-deleted") {
  const Value first = CreateVertex(t, "first");
  const Value second = CreateVertex(t, "second");
  for (const char* name : {"freed", "moved"}) CreateVertex(t, name, Arr({first}));
  for (const char* name : {"adopted", "late"}) CreateVertex(t, name);
  SetOwners(t, kConfigMaps, "freed", Value());
  SetOwners(t, kConfigMaps, "moved", Arr({second}));
  SetOwners(t, kConfigMaps, "adopted", Arr({first}));
  t.MustDelete(kConfigMaps, "first");
  AwaitNames(t, kConfigMaps, "graph", "freed late moved second");
  SetOwners(t, kConfigMaps, "late", Arr({first}));
  t.MustDelete(kConfigMaps, "second");
  AwaitNames(t, kConfigMaps, "graph", "freed");
}

BEHAVIOUR("gc/delete/each-policy-removes-only-its-own-reference") {
  using client::Propagation;
  const Value before = CreateVertex(t, "before");
  const Value after = CreateVertex(t, "after").With("controller", true).With("blockOwnerDeletion", true);
  const std::pair<std::string, Propagation> policies[] = {{"orphan", Propagation::kOrphan},
                                                          {"foreground", Propagation::kForeground},
                                                          {"background", Propagation::kBackground}};
  for (const auto& [name, policy] : policies) {
    const Value owner = CreateVertex(t, name).With("blockOwnerDeletion", true);
    CreateVertex(t, "of-" + name, Arr({before, owner, after}));
    Edit(t, kConfigMaps, name, "metadata: {finalizers: [kubeproof.test/hold]}");
    t.MustDelete(kConfigMaps, name, {.propagation = policy});
    AwaitFields(t, kConfigMaps, name, "metadata: {finalizers: [kubeproof.test/hold]}");
    t.ExpectEq(t.MustGet(kConfigMaps, "of-" + name)["metadata"]["ownerReferences"].size(),
               policy == Propagation::kBackground ? 3 : 2, "number of owners while " + name + " is terminating");
    RemoveFinalizers(t, kConfigMaps, name);
    AwaitFields(
        t, kConfigMaps, "of-" + name,
        "metadata: {ownerReferences: [{name: before}, {name: after, controller: true, blockOwnerDeletion: true}]}");
  }
}

BEHAVIOUR("gc/delete/foreground-ends-when-an-edit-unblocks-it") {
  for (const std::string name : {"unblocked", "detached"}) {
    const Value top = CreateVertex(t, name);
    const Value middle = CreateVertex(t, name + "-middle", Arr({top.With("blockOwnerDeletion", true)}));
    const std::string leaf = name + "-leaf";
    CreateVertex(t, leaf, Arr({middle.With("blockOwnerDeletion", true)}));
    Edit(t, kConfigMaps, leaf, "metadata: {finalizers: [kubeproof.test/hold]}");
    t.MustDelete(kConfigMaps, name, {.propagation = client::Propagation::kForeground});
    AwaitNames(t, kConfigMaps, "graph", "");
    t.Always(
        "the top of the chain waits for the leaf", [&] { return t.Get(kConfigMaps, name).ok(); }, kBriefly);
    SetOwners(t, kConfigMaps, leaf, name == "unblocked" ? Arr({middle.With("blockOwnerDeletion", false)}) : Value());
    t.EventuallyGone(kConfigMaps, name);
    RemoveFinalizers(t, kConfigMaps, leaf);
  }
}

BEHAVIOUR("gc/owner/an-unresolvable-reference-deletes-nothing") {
  const auto create_role = [&](const Value& owners) {
    return t.MustCreate(kClusterRoles, WithOwners(Named(t.UniqueName("role")), owners));
  };
  const std::string invalid = NameOf(create_role(Arr({CreateVertex(t, "namespaced")})));
  CreateVertex(t, "unknown", Arr({Fields("apiVersion: none.kubeproof.test/v1, kind: ConfigMap, name: a, uid: a")}));
  t.MustDelete(kConfigMaps, "namespaced");
  t.Step("in contrast, a cluster-scoped owner takes dependents of both scopes with it");
  const Value owner = create_role(Arr({}));
  const std::string valid = NameOf(create_role(Arr({ReferenceTo(owner)})));
  CreateVertex(t, "valid", Arr({ReferenceTo(owner)}));
  t.Always(
      "the dependent of an existing owner stays", [&] { return t.Get(kConfigMaps, "valid").ok(); }, kBriefly);
  t.MustDelete(kClusterRoles, NameOf(owner));
  t.EventuallyGone(kClusterRoles, valid);
  AwaitNames(t, kConfigMaps, "graph", "unknown");
  t.MustGet(kClusterRoles, invalid);
}

BEHAVIOUR("apps/statefulset/merges-claim-templates-with-other-volumes") {
  t.MustCreate(kStatefulSets,
               Merged(SetWithTwoClaims(t, 1),
                      "spec: {ordinals: {start: 3}, template: {spec: {volumes: [{name: logs, emptyDir: {}}, "
                      "{name: scratch, emptyDir: {}}]}}}"));
  const Value pod = t.MustGet(kPods, AwaitActivePods(t, "app=db", 1)[0]);
  Value volumes;
  for (const Value& volume : pod["spec"]["volumes"].items()) volumes = volumes.With(volume["name"].AsString(), volume);
  t.Cite("5b45f880b3 dd7b409f7c");
  ExpectFields(t, volumes,
               "data: {persistentVolumeClaim: {claimName: data-db-3}}, "
               "logs: {persistentVolumeClaim: {claimName: logs-db-3}}, scratch: {name: scratch}");
  AwaitFields(t, kPersistentVolumeClaims, "data-db-3", "metadata: {labels: {app: db, use: null}}");
  AwaitFields(
      t, kPersistentVolumeClaims, "logs-db-3",
      "metadata: {labels: {app: db, use: a}, annotations: {note: b}}, spec: {resources: {requests: {storage: 2Gi}}}");
}

BEHAVIOUR("apps/statefulset/follows-edits-of-its-claim-retention-policy") {
  t.MustCreate(kStatefulSets, SetWithTwoClaims(t, 2));
  const Words pods = AwaitActivePods(t, "app=db", 2);
  SetOwners(t, kPersistentVolumeClaims, "logs-db-1", Arr({CreateVertex(t, "backup")}));
  const auto owners = [](const Value& claim) {
    std::string text = NameOf(claim);
    for (const Value& owner : claim["metadata"]["ownerReferences"].items()) text += ":" + owner["name"].str();
    return text;
  };
  Edit(t, kStatefulSets, "db", "spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}}");
  // Kubernetes does not watch the claims. A change of a pod makes it read them again.
  ReportReady(t, pods[0]);
  t.Cite("964d7a3d43");
  AwaitEach(t, kPersistentVolumeClaims, "app=db", owners, "data-db-0:db data-db-1:db logs-db-0:db logs-db-1:backup:db");
  t.EndCitation();
  Edit(t, kStatefulSets, "db",
       "spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Delete}}");
  AwaitStatus(t, kStatefulSets, "db", "readyReplicas: 1");
  ReportReady(t, pods[1]);
  AwaitEach(t, kPersistentVolumeClaims, "app=db", owners, "data-db-0 data-db-1 logs-db-0 logs-db-1:backup");
  AwaitStatus(t, kStatefulSets, "db", "readyReplicas: 2");
  Edit(t, kStatefulSets, "db", "spec: {replicas: 1}");
  AwaitEach(t, kPersistentVolumeClaims, "app=db", owners, "data-db-0 logs-db-0 logs-db-1:backup");
}

BEHAVIOUR("storage/claim/binds-once-an-edit-makes-a-volume-fit") {
  struct Case {
    std::string name;
    std::string obstacle;
    std::string remedy;
  };
  const std::vector<Case> cases = {
      {"label", "metadata: {labels: {disk: slow}}", "metadata: {labels: {disk: fast}}"},
      {"size", "spec: {capacity: {storage: 1Gi}}", "spec: {capacity: {storage: 2Gi}}"},
      {"mode", "spec: {accessModes: [ReadWriteOnce]}", "spec: {accessModes: [ReadOnlyMany, ReadWriteOnce]}"},
      {"reserved", "spec: {claimRef: {namespace: kubeproof-none, name: reserved}}", "spec: {claimRef: null}"}};
  const std::string prefix = t.UniqueName("volume") + "-";
  const std::string modes = "accessModes: [ReadWriteOnce, ReadOnlyMany]";
  for (const Case& each : cases) {
    const std::string name = prefix + each.name;
    const Value fitting =
        Merged(HostVolume(name, name, "2Gi"), "metadata: {labels: {disk: fast}}, spec: {" + modes + "}");
    t.MustCreate(kPersistentVolumes, Merged(fitting, each.obstacle));
    AwaitFields(t, kPersistentVolumes, name, "status: {phase: Available}");
    t.MustCreate(kPersistentVolumeClaims,
                 Merged(Claim(each.name, name, "2Gi"), "spec: {selector: {matchLabels: {disk: fast}}, " + modes + "}"));
  }
  t.Always(
      "no claim is bound", [&] { return std::ranges::none_of(t.MustList(kPersistentVolumeClaims), SaysBound); },
      kBriefly);
  for (const Case& each : cases) Edit(t, kPersistentVolumes, prefix + each.name, each.remedy);
  for (const Case& each : cases) t.ExpectEq(AwaitBinding(t, each.name), prefix + each.name, "the claim's volume");
}

BEHAVIOUR("storage/volume/is-not-inherited-by-a-claim-of-the-same-name") {
  const std::string name = t.UniqueName("volume");
  const Value claim = Claim("data", name, "1Gi").With({"spec", "volumeName"}, name);
  t.MustCreate(kPersistentVolumes, HostVolume(name, name, "2Gi"));
  AwaitFields(t, kPersistentVolumes, name, "status: {phase: Available}");
  t.MustCreate(kPersistentVolumeClaims, claim);
  AwaitBinding(t, "data");
  t.MustDelete(kPersistentVolumeClaims, "data");
  t.EventuallyGone(kPersistentVolumeClaims, "data");
  t.MustCreate(kPersistentVolumeClaims, claim);
  AwaitFields(t, kPersistentVolumes, name, "status: {phase: Released}");
  ExpectStaysPending(t, "data");
  t.Once([&] { Edit(t, kPersistentVolumes, name, "spec: {claimRef: {uid: null, resourceVersion: null}}"); });
  AwaitBinding(t, "data");
  AwaitFields(t, kPersistentVolumeClaims, "data", "status: {capacity: {storage: 2Gi}}");
}

BEHAVIOUR("storage/claim/is-protected-until-its-last-pod-is-gone") {
  const std::string node = BareNode(t);
  const auto user = [&](std::string_view name) {
    return Merged(Pod(name),
                  "spec: {terminationGracePeriodSeconds: 0, nodeName: " + node +
                      ", volumes: [{name: a, emptyDir: {}}, {name: b, persistentVolumeClaim: {claimName: data}}, "
                      "{name: c, persistentVolumeClaim: {claimName: logs}}]}");
  };
  OtherNamespace(t, {user("elsewhere")});
  const Words claims = {"data", "logs", "unused"};
  for (const std::string& name : claims)
    t.MustCreate(kPersistentVolumeClaims, Claim(name, t.UniqueName("class"), "1Gi"));
  for (const char* name : {"first", "last"}) t.MustCreate(kPods, user(name));
  for (const std::string& name : claims) t.MustDelete(kPersistentVolumeClaims, name);
  t.EventuallyGone(kPersistentVolumeClaims, "unused");
  t.MustDelete(kPods, "first");
  t.MustDelete(kPods, "last", {.grace_period_seconds = 600});
  t.Cite("880da7fe3a c4c33fe0ca");
  t.Always(
      "the terminating pod keeps both claims", [&] { return t.MustList(kPersistentVolumeClaims).size() == 2; },
      kBriefly);
  t.MustDelete(kPods, "last", {.grace_period_seconds = 0});
  for (const std::string& name : claims) t.EventuallyGone(kPersistentVolumeClaims, name);
}

BEHAVIOUR("storage/claim/of-each-ephemeral-volume-is-restored") {
  const Value claim =
      Claim("", t.UniqueName("class"), "1Gi").With("metadata", Fields("labels: {use: a}, annotations: {note: b}"));
  const Value volume = Value().With({"ephemeral", "volumeClaimTemplate"}, claim);
  const Value volumes = Arr({Fields("name: plain, emptyDir: {}"), volume.With("name", "a"), volume.With("name", "b")});
  t.MustCreate(kPods, UnscheduledPod("pod").With({"spec", "volumes"}, volumes));
  t.Cite("5434736657 c7fc839c80 eadd9d2781");
  AwaitNames(t, kPersistentVolumeClaims, "use=a", "pod-a pod-b");
  t.EndCitation();
  const std::string deleted = UidOf(t.MustGet(kPersistentVolumeClaims, "pod-b"));
  t.Once([&] { t.MustDelete(kPersistentVolumeClaims, "pod-b"); });
  const Value restored = t.EventuallyObject(kPersistentVolumeClaims, "pod-b", "the claim is created again",
                                            [&](const Value& now) { return UidOf(now) != deleted; });
  t.Cite("5434736657 ");
  ExpectFields(t, restored, "metadata: {annotations: {note: b}, ownerReferences: [{name: pod, controller: true}]}");
}

BEHAVIOUR("storage/claim/and-volume-regain-their-finalizers") {
  const std::string name = t.UniqueName("volume");
  const auto expect_restored = [&](const client::Resource& resource, const Value& object, const Value& finalizer) {
    const Value created = t.MustCreate(resource, object);
    t.Expect(std::ranges::count(created["metadata"]["finalizers"].items(), finalizer) == 1,
             "it is created with the finalizer " + finalizer.str());
    Edit(t, resource, NameOf(object), "metadata: {finalizers: null}");
    t.EventuallyObject(resource, NameOf(object), "it has the finalizer " + finalizer.str(), [&](const Value& now) {
      return std::ranges::count(now["metadata"]["finalizers"].items(), finalizer) == 1;
    });
  };
  t.Cite("52f8b27c6d 8faae714e7 beea6666ff");
  expect_restored(kPersistentVolumeClaims, Claim("data", name + "-other", "1Gi"), "kubernetes.io/pvc-protection");
  t.Cite("39db1d6921 8faae714e7 beea6666ff da038d6dd5");
  expect_restored(kPersistentVolumes, HostVolume(name, name, "1Gi"), "kubernetes.io/pv-protection");
}

BEHAVIOUR("storage/claim/ephemeral-does-not-block-a-foreground-deletion") {
  const std::string node = BareNode(t);
  const Value claim = Claim("", t.UniqueName("class"), "1Gi").With("metadata", Fields("labels: {use: a}"));
  const Value volume = Fields("name: data").With({"ephemeral", "volumeClaimTemplate"}, claim);
  const Value pod = Merged(Pod("pod"), "spec: {terminationGracePeriodSeconds: 0, nodeName: " + node + "}");
  t.MustCreate(kPods, pod.With({"spec", "volumes"}, Arr({volume})));
  AwaitNames(t, kPersistentVolumeClaims, "use=a", "pod-data");
  t.MustDelete(kPods, "pod", {.propagation = client::Propagation::kForeground});
  t.EventuallyGone(kPods, "pod");
  t.EventuallyGone(kPersistentVolumeClaims, "pod-data");
}

BEHAVIOUR("storage/volume/is-freed-if-its-claim-has-another") {
  MakeStaticClaim(t, "data");
  const std::string uid = UidOf(t.MustGet(kPersistentVolumeClaims, "data"));
  const Value reference = Obj({{"namespace", t.ns()}, {"name", "data"}, {"uid", uid}});
  const auto expect = [&](std::string_view fields, std::string_view outcome) {
    const std::string name = t.UniqueName("volume");
    t.MustCreate(kPersistentVolumes,
                 Merged(HostVolume(name, name, "1Gi"), fields).With({"spec", "claimRef"}, reference));
    AwaitFields(t, kPersistentVolumes, name, outcome);
  };
  expect("metadata: {annotations: {pv.kubernetes.io/bound-by-controller: 'yes'}}",
         "spec: {claimRef: null}, status: {phase: Available}");
  expect("spec: {persistentVolumeReclaimPolicy: Retain}",
         "spec: {claimRef: {name: data, uid: null}}, status: {phase: Available}");
  expect(
      "metadata: {annotations: {pv.kubernetes.io/provisioned-by: absent.example.com}}, "
      "spec: {persistentVolumeReclaimPolicy: Delete}",
      "status: {phase: Released}");
}

BEHAVIOUR("storage/claim/copied-without-its-volume-name-is-lost") {
  const Value claim = Claim("copy", t.UniqueName("class"), "1Gi");
  t.MustCreate(kPersistentVolumeClaims,
               claim.With({"metadata", "annotations", "pv.kubernetes.io/bind-completed"}, "yes"));
  t.Cite("cf84c446e4");
  AwaitFields(t, kPersistentVolumeClaims, "copy", "status: {phase: Lost}");
}

BEHAVIOUR("storage/claim/prefers-fewer-access-modes-to-a-smaller-size") {
  const std::string name = t.UniqueName("volume");
  const Value small =
      Merged(HostVolume(name + "-small", name, "1Gi"), "spec: {accessModes: [ReadWriteOnce, ReadWriteMany]}");
  for (const Value& volume : {HostVolume(name + "-large", name, "2Gi"), small}) {
    t.MustCreate(kPersistentVolumes, volume);
    AwaitFields(t, kPersistentVolumes, NameOf(volume), "status: {phase: Available}");
  }
  t.MustCreate(kPersistentVolumeClaims, Claim("data", name, "1Gi"));
  t.ExpectEq(AwaitBinding(t, "data"), name + "-large", "the volume of the claim");
}

BEHAVIOUR("apps/statefulset/deletes-claims-outside-its-ordinals") {
  t.MustCreate(kStatefulSets, SetWithTwoClaims(t, 3));
  AwaitActivePods(t, "app=db", 3);
  Edit(t, kStatefulSets, "db",
       "spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}}");
  // Kubernetes skips claims that are not yet in its cache, and reads them again only in the next sync.
  int syncs = 0;
  t.Eventually("the StatefulSet owns all claims", [&] {
    t.MustPatch(kPods, "db-1", client::PatchType::kMerge,
                WithLabels(Obj({}), Obj({{"sync", std::to_string(++syncs)}})));
    const auto is_owned = [](const Value& claim) { return !claim["metadata"]["ownerReferences"].empty(); };
    return std::ranges::count_if(t.MustList(kPersistentVolumeClaims), is_owned) == 6;
  });
  Edit(t, kStatefulSets, "db", "spec: {replicas: 1, ordinals: {start: 1}}");
  AwaitNames(t, kPods, "app=db", "db-1");
  AwaitNames(t, kPersistentVolumeClaims, "app=db", "data-db-1 logs-db-1");
}

}  // namespace kp::conformance::scenario
