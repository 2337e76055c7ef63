// How claims find volumes.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/forgotten_past.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

using client::kPods;
using client::PatchType;

namespace {

void StaysPending(Context& t, const std::string& claim) {
  t.Always(
      "the claim is Pending",
      [&] { return t.MustGet(kPersistentVolumeClaims, claim)["status"]["phase"].AsString() == "Pending"; }, 1s);
}

// A pod that runs this, and is in this phase then, keeps its claim until it is deleted itself.
void ExpectHeldBy(Context& t, const std::vector<std::string>& args, const std::string& phase) {
  t.KeepContainersAlive();
  MakeStaticClaim(t, "a");
  t.MustCreate(kPods, PodWithClaim("p", "a", args));
  AwaitPhase(t, "p", phase);
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.Always(
      "the claim is there, and Terminating", [&] { return IsTerminating(t.MustGet(kPersistentVolumeClaims, "a")); },
      1s);
  t.MustDelete(kPods, "p", {.grace_period_seconds = 1});
  t.EventuallyGone(kPersistentVolumeClaims, "a");
}

// Pod "p" with a volume "data" of its own, at /data.
Value PodWithEphemeralVolume(const std::string& storage_class, const std::vector<std::string>& args) {
  const Value wanted =
      Obj({{"metadata", Obj({{"labels", Obj({{"app", "web"}})}})}, {"spec", Claim("", storage_class, "1Gi")["spec"]}});
  const Value source = Obj({{"volumeClaimTemplate", wanted}});
  return PodWithClaim("p", "", args).With({"spec", "volumes"}, Arr({Obj({{"name", "data"}, {"ephemeral", source}})}));
}

}  // namespace

BEHAVIOUR("storage/claim/is-made-for-an-ephemeral-volume") {
  t.KeepContainersAlive();
  const std::string group = NameOf(ProvisioningClass(t, "WaitForFirstConsumer"));
  const Value pod = t.MustCreate(kPods, PodWithEphemeralVolume(group, {"write", "/data/f", "text"}));
  t.Cite("0952ba9d68 a44fd562aa c7fc839c80 ce0b65ec4b eadd9d2781");
  const Value claim =
      t.EventuallyObject(kPersistentVolumeClaims, "p-data", "it exists", [](const Value&) { return true; });
  t.Cite("0952ba9d68 a44fd562aa ce0b65ec4b");
  t.ExpectEq(claim["metadata"]["labels"]["app"], "web", "the label of the template");
  t.Cite("0952ba9d68 1c8af9df52 45461c1123 a44fd562aa ce0b65ec4b");
  t.ExpectEq(claim["metadata"]["ownerReferences"][0]["uid"], UidOf(pod), "its owner");
  t.Cite("0952ba9d68 1c8af9df52 a44fd562aa ce0b65ec4b");
  AwaitConsumer(t, "p", "Succeeded");
  t.Cite("1c8af9df52 a44fd562aa");
  t.MustDelete(kPods, "p");
  t.EventuallyGone(kPersistentVolumeClaims, "p-data");
}

BEHAVIOUR("storage/claim/of-another-is-no-ephemeral-volume") {
  MakeStaticClaim(t, "p-data");
  t.MustCreate(kPods, PodWithEphemeralVolume(t.UniqueName("class"), {"write", "/data/f", "text"}));
  t.Cite("09130c768c 2840616b7b b34068019e");
  const Value waiting = t.EventuallyObject(kPods, "p", "it cannot be scheduled", [](const Value& pod) {
    return pod["status"]["conditions"][0]["reason"].AsString() == "Unschedulable";
  });
  const std::string message = waiting["status"]["conditions"][0]["message"].str();
  t.ExpectSays(message, "pod is not owner");
}

BEHAVIOUR("storage/claim/gets-the-smallest-volume-that-fits") {
  const std::string group = t.UniqueName("class");
  std::string fits;
  for (const char* size : {"1Gi", "5Gi", "2Gi", "3Gi"}) {
    const std::string name = t.UniqueName("volume");
    t.MustCreate(kPersistentVolumes, HostVolume(name, group, size));
    t.EventuallyObject(kPersistentVolumes, name, "it is Available",
                       [](const Value& v) { return v["status"]["phase"].AsString() == "Available"; });
    if (std::string_view(size) == "2Gi") fits = name;
  }
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1500Mi"));
  t.Cite("0f4a2df2bb 1b113249fc b7616b7201 ba2509e0c1 bce8e09b2a");
  t.ExpectEq(AwaitBinding(t, "a"), fits, "the volume of 2Gi");
  const Value claim = t.MustGet(kPersistentVolumeClaims, "a");
  t.ExpectEq(claim["status"]["capacity"]["storage"], "2Gi", "the claim's capacity");
  t.EndCitation();
  t.ExpectEq(claim["status"]["accessModes"], Arr({"ReadWriteOnce"}), "and access modes");
}

BEHAVIOUR("storage/claim/needs-a-volume-that-matches") {
  const std::string group = t.UniqueName("class");
  const std::string name = t.UniqueName("volume");
  t.MustCreate(kPersistentVolumes, WithLabels(HostVolume(name, group, "1Gi"), Obj({{"speed", "slow"}})));
  const Value good = Claim("good", group, "1Gi");
  const Value fast = Obj({{"matchLabels", Obj({{"speed", "fast"}})}});
  t.MustCreate(kPersistentVolumeClaims, Claim("class", t.UniqueName("other"), "1Gi"));
  t.MustCreate(kPersistentVolumeClaims, Claim("size", group, "2Gi"));
  t.MustCreate(kPersistentVolumeClaims,
               Claim("mode", group, "1Gi").With({"spec", "accessModes"}, Arr({"ReadWriteMany"})));
  t.MustCreate(kPersistentVolumeClaims, Claim("labels", group, "1Gi").With({"spec", "selector"}, fast));
  t.Cite("054066a80b 1b113249fc 5a3a76d9c4 7845310ce0 bce8e09b2a cd8eb81da7 ef2251215a");
  for (const char* claim : {"class", "size", "mode", "labels"}) StaysPending(t, claim);
  t.MustCreate(kPersistentVolumeClaims, good);
  t.ExpectEq(AwaitBinding(t, "good"), name, "the volume of the claim that matches");
}

BEHAVIOUR("storage/claim/has-its-volume-for-itself") {
  const std::string group = t.UniqueName("class");
  constexpr int kVolumes = 3;
  for (int i = 0; i < kVolumes; ++i) t.MustCreate(kPersistentVolumes, HostVolume(t.UniqueName("volume"), group, "1Gi"));
  for (int i = 0; i < kVolumes + 1; ++i)
    t.MustCreate(kPersistentVolumeClaims, Claim("claim-" + std::to_string(i), group, "1Gi"));
  const auto bound = [&] {
    std::vector<Value> claims = t.MustList(kPersistentVolumeClaims);
    std::erase_if(claims, [](const Value& claim) { return !SaysBound(claim); });
    return claims;
  };
  t.Cite("2c1a76f4d2");
  t.Eventually("every volume has a claim", [&] { return bound().size() >= kVolumes; });
  t.Always(
      "one claim has none", [&] { return bound().size() == kVolumes; }, 1s);
  std::set<std::string> volumes;
  for (const Value& claim : bound()) volumes.insert(claim["spec"]["volumeName"].str());
  t.ExpectEq(volumes.size(), kVolumes, "different volumes");
}

BEHAVIOUR("storage/claim/keeps-its-volume") {
  const std::string group = t.UniqueName("class");
  t.Cite("8e92b2d830");
  t.MustCreate(kPersistentVolumes, HostVolume(t.UniqueName("volume"), group, "1Gi"));
  t.EndCitation();
  const std::string uid = UidOf(t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi")));
  t.Cite("2c1a76f4d2 3de5a4e761 7924c75840");
  const std::string volume = AwaitBinding(t, "a");
  t.MustPatch(kPersistentVolumes, volume, PatchType::kMerge, Obj({{"spec", Obj({{"claimRef", nullptr}})}}));
  t.EventuallyObject(kPersistentVolumes, volume, "it is the claim's again",
                     [&](const Value& now) { return now["spec"]["claimRef"]["uid"].AsString() == uid; });
}

BEHAVIOUR("storage/claim/says-why-it-has-no-volume") {
  t.Cite("0132a4b173 b88cc9e28a");
  // Larger than any volume that others may have left.
  AwaitEvent(t, t.MustCreate(kPersistentVolumeClaims, Claim("none", "", "512Pi")), "FailedBinding",
             "no persistent volumes available for this claim and no storage class is set");
  t.Cite("b88cc9e28a");
  const std::string missing = t.UniqueName("missing");
  AwaitEvent(t, t.MustCreate(kPersistentVolumeClaims, Claim("missing", missing, "1Gi")), "ProvisioningFailed",
             "storageclass.storage.k8s.io \"" + missing + "\" not found");
  t.Step("a class whose provisioner is not running");
  const std::string foreign = t.UniqueName("foreign");
  t.MustCreate(kStorageClasses, Named(foreign).With("provisioner", "example.com/nobody"));
  AwaitEvent(t, t.MustCreate(kPersistentVolumeClaims, Claim("foreign", foreign, "1Gi")), "ExternalProvisioning",
             "aiting for a volume to be created");  // with another first letter since 1.28
  for (const char* claim : {"none", "missing", "foreign"}) StaysPending(t, claim);
}

BEHAVIOUR("storage/claim/gets-the-default-class") {
  const std::string name = t.UniqueName("default");
  const Value marked = Obj({{"storageclass.kubernetes.io/is-default-class", "true"}});
  t.MustCreate(
      kStorageClasses,
      Named(name).With("provisioner", "kubernetes.io/no-provisioner").With({"metadata", "annotations"}, marked));
  t.Cite("c9c34cecca");
  t.ExpectEq(t.MustCreate(kPersistentVolumeClaims, Claim("a", Value(), "1Gi"))["spec"]["storageClassName"], name,
             "the class of a claim that names none");
  t.Cite("0132a4b173 c9c34cecca");
  const Value none = t.MustCreate(kPersistentVolumeClaims, Claim("b", "", "1Gi"));
  t.ExpectEq(none["spec"]["storageClassName"], "", "the class of one that wants none");
}

BEHAVIOUR("storage/claim/keeps-its-spec") {
  t.MustCreate(kPersistentVolumeClaims, Claim("a", "", "1Gi"));
  const Value modes = Obj({{"spec", Obj({{"accessModes", Arr({"ReadWriteMany"})}})}});
  const Value group = Obj({{"spec", Obj({{"storageClassName", "other"}})}});
  for (const Value& patch : {modes, group}) {
    const auto refused = t.MustFail(t.Patch(kPersistentVolumeClaims, "a", PatchType::kMerge, patch), 422, "Invalid",
                                    "spec is immutable after creation");
    ExpectCause(t, refused, "spec", "FieldValueForbidden");
  }
}

BEHAVIOUR("storage/claim/stays-while-a-pod-uses-it") { ExpectHeldBy(t, {"sleep"}, "Running"); }

BEHAVIOUR("storage/claim/stays-until-its-pod-is-deleted") {
  NeedPodsThatEnd(t);
  t.Cite("52f8b27c6d");
  ExpectHeldBy(t, {"true"}, "Succeeded");
}

BEHAVIOUR("storage/claim/is-not-held-by-a-pod-without-a-node") {
  const std::string group = t.UniqueName("class");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.MustCreate(kPods, PodWithClaim("p", "a", {"true"}));
  t.EventuallyObject(kPods, "p", "it waits for its claim",
                     [](const Value& p) { return HasCondition(p, "PodScheduled", "False"); });
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.EventuallyGone(kPersistentVolumeClaims, "a");
}

BEHAVIOUR("storage/claim/is-released-by-a-pod-recreated-while-the-watch-was-lost") {
  t.KeepContainersAlive();
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, LocalClass(group, "Immediate"));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.MustCreate(kPods, PodWithClaim("p", "a", {"sleep"}));
  AwaitPhase(t, "p", "Running");
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.Once([&] {
    WhilePaused(t, kControllers, [&] {
      t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
      t.MustCreate(kPods, Pod("p"));
    });
    t.EventuallyGone(kPersistentVolumeClaims, "a");
  });
}

BEHAVIOUR("storage/claim/waits-for-its-first-consumer") {
  t.KeepContainersAlive();
  const Value storage_class = ProvisioningClass(t, "WaitForFirstConsumer");
  if (storage_class["volumeBindingMode"] == Value("Immediate"))
    t.NotApplicable("the default StorageClass binds at once");
  const Value claim = t.MustCreate(kPersistentVolumeClaims, Claim("a", NameOf(storage_class), "1Gi"));
  t.Cite("576b8115a6 9704fe76ba a7059fdff3");
  AwaitEvent(t, claim, "WaitForFirstConsumer", "waiting for first consumer to be created before binding");
  StaysPending(t, "a");
  t.MustCreate(kPods, PodWithClaim("p", "a", {"write", "/data/f", "text"}));
  const Value pod = AwaitConsumer(t, "p", "Succeeded");
  const Value volume = t.MustGet(kPersistentVolumes, AwaitBinding(t, "a"));
  t.EndCitation();
  if (IsRemote(t)) return;  // its volumes may be in a zone, or anywhere
  if (t.cluster().Has("stock") && !volume["spec"].Has("nodeAffinity")) return;  // stock kubelets share one directory
  const Value& place = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0];
  t.ExpectEq(place["values"][0], pod["spec"]["nodeName"], "the node that the volume is on");
}

BEHAVIOUR("storage/claim/holds-its-pod-back-until-it-is-bound") {
  t.KeepContainersAlive();
  const std::string group = t.UniqueName("class");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.MustCreate(kPods, PodWithClaim("p", "a", {"true"}));
  // A scheduler that has not heard of the claim yet says that first.
  t.EventuallyObject(kPods, "p", "it is unschedulable for its claim", [&](const Value& p) {
    const std::string_view message = ConditionOf(p, "PodScheduled")["message"].AsString();
    return t.Says(message, "pod has unbound immediate PersistentVolumeClaims");
  });
  t.Step("a volume comes");
  t.MustCreate(kPersistentVolumes,
               HostVolume(t.UniqueName("volume"), group, "1Gi").With({"spec", "hostPath", "path"}, "/tmp"));
  AwaitPhase(t, "p", "Succeeded");
}

BEHAVIOUR("storage/claim/of-one-pod-is-not-shared") {
  t.KeepContainersAlive();
  MakeStaticClaim(t, "a", "ReadWriteOncePod");
  t.MustCreate(kPods, PodWithClaim("first", "a", {"sleep"}));
  AwaitPhase(t, "first", "Running");
  t.MustCreate(kPods, PodWithClaim("second", "a", {"true"}));
  t.EventuallyObject(kPods, "second", "it is unschedulable",
                     [](const Value& p) { return HasCondition(p, "PodScheduled", "False"); });
  t.MustDelete(kPods, "first", {.grace_period_seconds = 1});
  AwaitPhase(t, "second", "Succeeded");
}

BEHAVIOUR("storage/claim/says-whether-it-is-unused") {
  const auto await_unused = [&](const char* status, const char* reason) {
    t.EventuallyObject(kPersistentVolumeClaims, "a", std::string("Unused is ") + status, [&](const Value& claim) {
      return HasCondition(claim, "Unused", status) && ConditionOf(claim, "Unused")["reason"] == Value(reason);
    });
  };
  MakeStaticClaim(t, "a");
  await_unused("True", "NoPodsUsingPVC");
  t.MustCreate(client::kPods, PodWithClaim("p", "a", {"sleep"}).With({"spec", "schedulerName"}, "nobody"));
  await_unused("False", "PodUsingPVC");
  t.Must(t.Patch(client::kPods, "p", PatchType::kMerge, Obj({{"status", Obj({{"phase", "Failed"}})}}), "status"),
         "end the pod");
  await_unused("True", "NoPodsUsingPVC");
}

}  // namespace kp::conformance
