// What storage classes, and who makes volumes of them, say about claims and volumes.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/storage/storage.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

using client::kNodes;
using client::kVolumeAttributesClasses;
using client::PatchType;

namespace {

Value Asking(std::string_view size) {
  return Obj({{"spec", Obj({{"resources", Obj({{"requests", Obj({{"storage", size}})}})}})}});
}

const Value& SizeOf(const Value& claim KP_BORROWED) { return claim["status"]["capacity"]["storage"]; }

}  // namespace

BEHAVIOUR("storage/claim/grows-with-its-volume") {
  const Value storage_class = ProvisioningClass(t, "Immediate");
  if (!storage_class["allowVolumeExpansion"].AsBool()) t.NotApplicable("the default StorageClass allows no expansion");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", NameOf(storage_class), "1Gi"));
  if (IsRemote(t)) {
    // Most file systems grow only while a node has them mounted.
    t.MustCreate(client::kPods, PodWithClaim("p", "a", {"sleep"}));
    AwaitConsumer(t, "p", "Running");
  }
  const std::string volume = AwaitBinding(t, "a");
  if (IsRemote(t) && SizeOf(t.MustGet(kPersistentVolumeClaims, "a")) != Value("1Gi")) {
    t.NotApplicable("the default StorageClass has no volumes as small as 1Gi");
  }
  t.Cite("72e353e04e cd835351da");
  t.MustPatch(kPersistentVolumeClaims, "a", PatchType::kMerge, Asking("3Gi"));
  const auto has_grown = [](const Value& claim) { return SizeOf(claim) == Value("3Gi"); };
  if (!IsRemote(t)) {
    const Value claim = t.EventuallyObject(
        kPersistentVolumeClaims, "a", "it has grown, or waits for a pod",
        [&](const Value& now) { return has_grown(now) || HasCondition(now, "FileSystemResizePending", "True"); });
    if (!has_grown(claim)) t.MustCreate(client::kPods, PodWithClaim("p", "a", {"sleep"}));
  }
  t.Cite("1c08833a8e 4a61503e54 72e353e04e cd835351da");
  const Value grown = t.EventuallyObject(kPersistentVolumeClaims, "a", "it has grown", has_grown, StorageTime(t));
  t.Cite("1c08833a8e 4a61503e54");
  for (const char* type : {"Resizing", "FileSystemResizePending", "ControllerResizeError", "NodeResizeError"})
    t.Expect(ConditionOf(grown, type).is_null(), std::string("the grown claim has no condition ") + type);
  if (IsSince(t, 32) && !IsRemote(t)) {  // it depends on the release of the driver's resizer
    t.Cite("1c08833a8e 1d5d3427da 4a61503e54 53a0af31fb");
    t.ExpectEq(grown["status"]["allocatedResources"]["storage"], "3Gi", "what the storage was asked for");
    t.Cite("1c08833a8e 4a61503e54");
  }
  t.ExpectEq(t.MustGet(kPersistentVolumes, volume)["spec"]["capacity"]["storage"], "3Gi", "the volume's capacity");
}

BEHAVIOUR("storage/claim/grows-only-where-its-class-allows-it") {
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, Named(group).With("provisioner", "kubernetes.io/no-provisioner"));
  t.MustCreate(kPersistentVolumes, HostVolume(t.UniqueName("volume"), group, "1Gi"));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.Cite("c570566dc4");
  AwaitBinding(t, "a");
  t.Cite("5cae5e02c1 72e353e04e");
  t.ExpectError(t.Patch(kPersistentVolumeClaims, "a", PatchType::kMerge, Asking("2Gi")), 403, "Forbidden",
                "only dynamically provisioned pvc can be resized");
}

BEHAVIOUR("storage/claim/waits-for-whoever-lets-its-volume-grow") {
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses,
               Named(group).With("provisioner", "example.com/none").With("allowVolumeExpansion", true));
  const std::string volume = t.UniqueName("volume");
  const Value source = Obj({{"driver", "example.com"}, {"volumeHandle", volume}});
  const Value spec = HostVolume(volume, group, "1Gi")["spec"].Without("hostPath").With("csi", source);
  t.MustCreate(kPersistentVolumes, Named(volume).With("spec", spec));
  const Value claim = t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  AwaitBinding(t, "a");
  t.Cite("5cae5e02c1");
  t.MustPatch(kPersistentVolumeClaims, "a", PatchType::kMerge, Asking("2Gi"));
  t.Cite("f7be3cd399");
  t.Eventually("an event says so", [&] { return !EventsAbout(t, claim, "ExternalExpanding").empty(); });
  t.Step("the driver has made it larger, and the node has not");
  t.MustPatch(kPersistentVolumes, volume, PatchType::kMerge,
              Obj({{"spec", Obj({{"capacity", Obj({{"storage", "2Gi"}})}})}}));
  t.Always(
      "the claim still has the size of its file system",
      [&] { return SizeOf(t.MustGet(kPersistentVolumeClaims, "a")) == Value("1Gi"); }, 1s);
}

BEHAVIOUR("storage/claim/gets-a-default-class-that-comes-later") {
  t.MustCreate(kPersistentVolumeClaims, Claim("a", Value(), "1Gi"));
  t.MustCreate(kPersistentVolumeClaims, Claim("b", "", "1Gi"));
  const std::string name = t.UniqueName("default");
  const Value marked = Obj({{"storageclass.kubernetes.io/is-default-class", "true"}});
  t.MustCreate(
      kStorageClasses,
      Named(name).With("provisioner", "kubernetes.io/no-provisioner").With({"metadata", "annotations"}, marked));
  t.EventuallyObject(kPersistentVolumeClaims, "a", "it has the class",
                     [&](const Value& claim) { return claim["spec"]["storageClassName"].AsString() == name; });
  t.ExpectEq(t.MustGet(kPersistentVolumeClaims, "b")["spec"]["storageClassName"], "", "of a claim that wants none");
}

BEHAVIOUR("storage/claim/names-who-is-to-make-its-volume") {
  const std::string group = t.UniqueName("class");
  t.Cite("7c616b3e2a");
  t.MustCreate(kStorageClasses, Named(group).With("provisioner", "example.com/none"));
  t.EndCitation();
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  t.Cite("29fdc9dfb2");
  t.EventuallyObject(kPersistentVolumeClaims, "a", "it names the provisioner", [](const Value& claim) {
    const Value& annotations = claim["metadata"]["annotations"];
    return annotations["volume.kubernetes.io/storage-provisioner"].AsString() == "example.com/none" &&
           annotations["volume.beta.kubernetes.io/storage-provisioner"].AsString() == "example.com/none";
  });
}

BEHAVIOUR("storage/volume/is-deleted-by-whoever-made-it") {
  const std::string group = t.UniqueName("class");
  const std::string name = t.UniqueName("volume");
  const Value source = Obj({{"driver", "example.com"}, {"volumeHandle", name}});
  const Value spec = HostVolume(name, group, "1Gi")["spec"].Without("hostPath").With("csi", source);
  t.MustCreate(kPersistentVolumes, Named(name).With("spec", spec.With("persistentVolumeReclaimPolicy", "Delete")));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  AwaitBinding(t, "a");
  t.MustDelete(kPersistentVolumeClaims, "a");
  const auto is_released = [](const Value& v) { return v["status"]["phase"].AsString() == "Released"; };
  t.EventuallyObject(kPersistentVolumes, name, "it is Released", is_released);
  t.Always(
      "it waits for its driver", [&] { return is_released(t.MustGet(kPersistentVolumes, name)); }, 1s);
}

BEHAVIOUR("storage/volume/lies-where-its-class-allows-it") {
  const std::vector<Value> nodes = t.MustList(kNodes);
  const Value place = nodes[nodes.size() - 1]["metadata"]["labels"]["kubernetes.io/hostname"];
  const Value label = Obj({{"key", "kubernetes.io/hostname"}, {"values", Arr({place})}});
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, LocalClass(group, "Immediate")
                                    .With("allowedTopologies", Arr({Obj({{"matchLabelExpressions", Arr({label})}})}))
                                    .With("mountOptions", Arr({"noatime"})));
  for (const char* claim : {"a", "b", "c"}) {
    t.Cite("4972c66fc6 576b8115a6 6d1b27fca1 a5bcaef633 b63d3e03d1 b88cc9e28a");
    t.MustCreate(kPersistentVolumeClaims, Claim(claim, group, "1Gi"));
    const Value volume = t.MustGet(kPersistentVolumes, AwaitBinding(t, claim));
    t.Cite("10de5181be");
    const Value& term = volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0];
    t.ExpectEq(term["matchExpressions"][0]["values"], Arr({place}), "the node of the volume");
    t.Cite("00102bf97f 099d836971");
    t.ExpectEq(volume["spec"]["mountOptions"], Arr({"noatime"}), "spec.mountOptions");
    t.EndCitation();
  }
}

BEHAVIOUR("storage/attributes/class-stays-while-a-claim-names-it") {
  const std::string name = t.UniqueName("attributes");
  t.MustCreate(kVolumeAttributesClasses,
               Named(name).With("driverName", "example.com").With("parameters", Obj({{"iops", "100"}})));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", "", "1Gi").With({"spec", "volumeAttributesClassName"}, name));
  t.EventuallyObject(kVolumeAttributesClasses, name, "it is protected", [](const Value& attributes) {
    return attributes["metadata"]["finalizers"] == Arr({"kubernetes.io/vac-protection"});
  });
  t.MustDelete(kVolumeAttributesClasses, name);
  t.Always(
      "it is there, and Terminating", [&] { return IsTerminating(t.MustGet(kVolumeAttributesClasses, name)); }, 1s);
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.EventuallyGone(kVolumeAttributesClasses, name);
}

BEHAVIOUR("storage/snapshot/has-no-kind-without-its-definitions") {
  const auto asked = t.Raw("GET", "/apis/snapshot.storage.k8s.io/v1/namespaces/" + t.ns() + "/volumesnapshots");
  t.Expect(asked.ok() && asked->status == 404, "the server does not know the kind");
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, Named(group).With("provisioner", "example.com/none"));
  const Value source = Obj({{"apiGroup", "snapshot.storage.k8s.io"}, {"kind", "VolumeSnapshot"}, {"name", "s"}});
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi").With({"spec", "dataSource"}, source));
  t.Always(
      "a claim from a snapshot is Pending",
      [&] { return t.MustGet(kPersistentVolumeClaims, "a")["status"]["phase"].AsString() == "Pending"; }, 1s);
}

}  // namespace kp::conformance
