// The life of volumes, and of what is in them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/storage/storage.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;
using client::PatchType;

namespace {

void AwaitVolumePhase(Context& t, const std::string& name, std::string_view phase) {
  t.EventuallyObject(kPersistentVolumes, name, "the volume is " + std::string(phase),
                     [&](const Value& volume) { return volume["status"]["phase"].AsString() == phase; });
}

// A claim of the nodes' own storage; its volume.
std::string MakeLocalClaim(Context& t, const Value& storage_class) {
  t.MustCreate(kStorageClasses, storage_class);
  t.MustCreate(kPersistentVolumeClaims, Claim("a", storage_class["metadata"]["name"], "1Gi"));
  return AwaitBinding(t, "a");
}

// Pod "writer" has written /data/f to the volume of claim "a"; returns the name of that volume.
std::string WriteToNewVolume(Context& t) {
  const std::string group = NameOf(ProvisioningClass(t, "Immediate"));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.MustCreate(kPods, PodWithClaim("writer", "a", {"write", "/data/f", "text"}));
  AwaitConsumer(t, "writer", "Succeeded");
  return AwaitBinding(t, "a");
}

}  // namespace

BEHAVIOUR("storage/volume/keeps-files-from-pod-to-pod") {
  t.KeepContainersAlive();
  t.Cite("27291764ed 6989a78e6f 99ed724279 d31f769b5c f88a929486");
  WriteToNewVolume(t);
  t.MustDelete(kPods, "writer");
  t.EventuallyGone(kPods, "writer");
  t.Cite("27291764ed 383fc4f7f5 6989a78e6f 99ed724279 d31f769b5c f88a929486");
  t.MustCreate(kPods, PodWithClaim("reader", "a", {"tell", "cat", "/data/f"}));
  t.Cite("27291764ed 383fc4f7f5 6989a78e6f 99ed724279 a1a140cb46 d31f769b5c f88a929486");
  AwaitConsumer(t, "reader", "Succeeded");
  t.ExpectEq(TextSeenBy(t, "reader"), "text\n", "what the second pod finds");
}

BEHAVIOUR("storage/volume/can-be-a-raw-device") {
  t.KeepContainersAlive();
  const std::string group = t.UniqueName("class");
  const std::string name = t.UniqueName("volume");
  const auto raw = [](const Value& object) { return object.With({"spec", "volumeMode"}, "Block"); };
  t.MustCreate(kPersistentVolumes,
               raw(HostVolume(name, group, "1Gi")).With({"spec", "hostPath", "path"}, "/dev/" + name));
  t.MustCreate(kPersistentVolumeClaims, Claim("files", group, "1Gi"));
  t.MustCreate(kPersistentVolumeClaims, raw(Claim("a", group, "1Gi")));
  t.Cite("1a7e19f057");
  t.ExpectEq(AwaitBinding(t, "a"), name, "the volume of the claim that wants a device");
  t.EndCitation();
  const auto pod = [](std::string_view pod_name, const std::vector<std::string>& args) {
    const Value mounted = PodWithClaim(pod_name, "a", args);
    const Value device = Obj({{"name", "data"}, {"devicePath", "/dev/disk"}});
    return mounted.With({"spec", "containers"}, Arr({Container("c", args).With("volumeDevices", Arr({device}))}));
  };
  t.Cite("b623a3bc59 f5c43d7b8c fc6eadfd75");
  t.MustCreate(kPods, pod("writer", {"write", "/dev/disk", "text"}));
  t.Cite("410e58864b b623a3bc59 f5c43d7b8c fc6eadfd75");
  const Value node = AwaitPhase(t, "writer", "Succeeded")["spec"]["nodeName"];
  t.MustCreate(kPods, pod("reader", {"tell", "cat", "/dev/disk"}).With({"spec", "nodeName"}, node));
  t.ExpectEq(TextSeenBy(t, "reader"), "text\n", "what the second pod reads from the device");
  t.Cite("fc6eadfd75");
  t.Step("a pod that mounts it as a file system");
  const Value wrong = t.MustCreate(kPods, PodWithClaim("wrong", "a", {"true"}));
  AwaitEvent(t, wrong, "FailedMount", "volume data has volumeMode Block, but is specified in volumeMounts");
  t.Cite("1a7e19f057");
  t.Expect(!SaysBound(t.MustGet(kPersistentVolumeClaims, "files")), "the claim that wants files does not get it");
}

BEHAVIOUR("storage/volume/lies-where-pods-may-go") {
  t.KeepContainersAlive();
  BareNode(t);  // has a taint, and fewer volumes than any other
  MakeLocalClaim(t, LocalClass(t.UniqueName("class"), "Immediate"));
  t.MustCreate(kPods, PodWithClaim("writer", "a", {"write", "/data/f", "text"}));
  AwaitPhase(t, "writer", "Succeeded");
}

BEHAVIOUR("storage/volume/is-released-and-kept") {
  const std::string group = t.UniqueName("class");
  const std::string name = t.UniqueName("volume");
  t.MustCreate(kPersistentVolumes, HostVolume(name, group, "1Gi"));
  t.Cite("675b84f210 77064b5a7d fe285a42c6");
  AwaitVolumePhase(t, name, "Available");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  AwaitBinding(t, "a");
  t.Cite("675b84f210 fe285a42c6");
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.Cite("675b84f210 a3837aeb8a ebf7604cda fe285a42c6");
  AwaitVolumePhase(t, name, "Released");
  t.Cite("a3837aeb8a ebf7604cda");
  t.Step("no other claim gets it until an administrator releases it");
  t.MustCreate(kPersistentVolumeClaims, Claim("b", group, "1Gi"));
  t.Always(
      "the new claim waits until the administrator releases the volume",
      [&] {
        return !SaysBound(t.MustGet(kPersistentVolumeClaims, "b")) &&
               t.MustGet(kPersistentVolumes, name)["status"]["phase"] == Value("Released");
      },
      1s);
  t.Cite("ebf7604cda");
  t.MustPatch(kPersistentVolumes, name, PatchType::kMerge, Obj({{"spec", Obj({{"claimRef", nullptr}})}}));
  t.ExpectEq(AwaitBinding(t, "b"), name, "the volume of the new claim");
}

BEHAVIOUR("storage/volume/goes-with-its-claim-when-made-for-it") {
  t.KeepContainersAlive();
  const std::string name = WriteToNewVolume(t);
  // Other provisioners may choose other names.
  if (!IsRemote(t)) t.ExpectEq(name, "pvc-" + UidOf(t.MustGet(kPersistentVolumeClaims, "a")), "the name of the volume");
  t.MustDelete(kPods, "writer");
  t.Cite("2563861a88 5ab1072a3f b29490d04f");
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.EventuallyGone(kPersistentVolumes, name, StorageTime(t));
}

BEHAVIOUR("storage/volume/keeps-its-source") {
  const std::string name = t.UniqueName("volume");
  t.MustCreate(kPersistentVolumes, HostVolume(name, "", "1Gi"));
  const Value moved = Obj({{"spec", Obj({{"hostPath", Obj({{"path", "/elsewhere"}})}})}});
  const auto refused = t.MustFail(t.Patch(kPersistentVolumes, name, PatchType::kMerge, moved), 422, "Invalid");
  ExpectCause(t, refused, "spec.persistentvolumesource", "FieldValueForbidden");
}

BEHAVIOUR("storage/volume/takes-its-pods-to-its-node") {
  t.KeepContainersAlive();
  const std::string group = t.UniqueName("class");
  std::vector<Value> nodes = t.MustList(kNodes);
  std::erase_if(nodes, [](const Value& node) { return !TakesTestPods(node); });
  if (nodes.empty()) t.NotApplicable("no node takes the tests' pods");
  const std::string home = NameOf(nodes.back());
  const Value& host = nodes.back()["metadata"]["labels"]["kubernetes.io/hostname"];
  const Value is_it = Obj({{"key", "kubernetes.io/hostname"}, {"operator", "In"}, {"values", Arr({host})}});
  const Value there = Obj({{"nodeSelectorTerms", Arr({Obj({{"matchExpressions", Arr({is_it})}})})}});
  t.MustCreate(kPersistentVolumes, HostVolume(t.UniqueName("volume"), group, "1Gi")
                                       .With({"spec", "hostPath", "path"}, "/tmp")
                                       .With({"spec", "nodeAffinity"}, Obj({{"required", there}})));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  AwaitBinding(t, "a");
  t.Cite("5b9c399f32 7bad9b59c4 bd428eb04c fc18887dcf");
  for (const char* name : {"one", "two", "three"}) {
    t.MustCreate(kPods, PodWithClaim(name, "a", {"true"}));
    t.Cite("5b9c399f32 6f7db6ceb7 7bad9b59c4 bd428eb04c fc18887dcf");
    t.ExpectEq(AwaitPhase(t, name, "Succeeded")["spec"]["nodeName"], home, "the node of pod " + std::string(name));
    t.Cite("5b9c399f32 7bad9b59c4 bd428eb04c fc18887dcf");
  }
}

BEHAVIOUR("storage/volume/read-only-many-refuses-writes") {
  t.KeepContainersAlive();
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, LocalClass(group, "Immediate"));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi").With({"spec", "accessModes"}, Arr({"ReadOnlyMany"})));
  t.MustCreate(kPods, PodWithClaim("p", "a", {"write", "/data/f", "text"}));
  AwaitPhase(t, "p", "Failed");
}

}  // namespace kp::conformance
