// Volumes of a storage driver (CSI) that runs on every node.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

using client::kCSIDrivers;
using client::kCSINodes;
using client::kPods;
using client::kVolumeAttachments;
using client::PatchType;

namespace {

constexpr std::string_view kDriver = "folder.csi.kubeproof.dev";

// Claim "a" of a class of the driver's.
void ClaimFromDriver(Context& t) {
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, Named(group)
                                    .With("provisioner", kDriver)
                                    .With("allowVolumeExpansion", true)
                                    .With("volumeBindingMode", "WaitForFirstConsumer"));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
}

}  // namespace

BEHAVIOUR("storage/driver/volume-comes-and-goes-with-its-claim") {
  t.KeepContainersAlive();
  ClaimFromDriver(t);
  t.MustCreate(kPods, PodWithClaim("p", "a", {"write", "/data/f", "text"}));
  t.Cite("078b2d4f65 16a2050ea2 79523e463b c8d0720ac2");
  const Value pod = AwaitPhase(t, "p", "Succeeded");
  const std::string name = AwaitBinding(t, "a");
  const Value volume = t.MustGet(kPersistentVolumes, name);
  t.ExpectEq(volume["spec"]["csi"]["driver"], kDriver, "the volume's driver");
  t.Cite("01506dec58 16a2050ea2 1dc621eacc 5b024a4a33 9ba85605b6 c8d0720ac2");
  t.ExpectEq(t.MustGet(kCSINodes, pod["spec"]["nodeName"].str())["spec"]["drivers"][0]["name"], kDriver,
             "the driver of the pod's node");
  t.EndCitation();
  t.MustDelete(kPods, "p");
  t.Eventually("the volume is detached", [&] {
    for (const Value& attachment : t.MustList(kVolumeAttachments)) {
      if (attachment["spec"]["source"]["persistentVolumeName"].AsString() == name) return false;
    }
    return true;
  });
  t.Cite("28a35b0416");
  t.MustDelete(kPersistentVolumeClaims, "a");
  t.EventuallyGone(kPersistentVolumes, name);
}

BEHAVIOUR("storage/driver/volume-keeps-files-from-pod-to-pod") {
  t.KeepContainersAlive();
  ClaimFromDriver(t);
  t.Cite("916f38fb93 a259ad2c46");
  t.MustCreate(kPods, PodWithClaim("writer", "a", {"write", "/data/f", "text"}));
  const Value writer = AwaitPhase(t, "writer", "Succeeded");
  t.MustDelete(kPods, "writer");
  t.EventuallyGone(kPods, "writer");
  // Another node would have another folder.
  t.MustCreate(kPods,
               PodWithClaim("reader", "a", {"tell", "cat", "/data/f"})
                   .With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", writer["spec"]["nodeName"]}})));
  t.Cite("16a2050ea2 916f38fb93 a259ad2c46 c8d0720ac2");
  t.ExpectEq(TextSeenBy(t, "reader"), "text\n", "what the second pod finds");
}

BEHAVIOUR("storage/driver/file-system-grows-while-a-pod-uses-it") {
  t.KeepContainersAlive();
  ClaimFromDriver(t);
  t.MustCreate(kPods, PodWithClaim("p", "a", {"sleep"}));
  AwaitPhase(t, "p", "Running");
  t.Cite("622ed5e98f cb0b8e7428 f7be3cd399");
  t.MustPatch(kPersistentVolumeClaims, "a", PatchType::kMerge,
              Obj({{"spec", Obj({{"resources", Obj({{"requests", Obj({{"storage", "2Gi"}})}})}})}}));
  t.EventuallyObject(kPersistentVolumeClaims, "a", "it has grown", [](const Value& claim) {
    const auto is_about_size = [](const Value& condition) { return condition["type"].AsString() != "Unused"; };
    return claim["status"]["capacity"]["storage"].AsString() == "2Gi" &&
           std::ranges::none_of(claim["status"]["conditions"].items(), is_about_size);
  });
}

BEHAVIOUR("storage/driver/volume-may-be-a-part-of-its-pod") {
  t.KeepContainersAlive();
  const Value modes = Arr({"Persistent", "Ephemeral"});
  t.MustCreate(kCSIDrivers,
               Named(kDriver).With("spec", Obj({{"volumeLifecycleModes", modes}, {"podInfoOnMount", true}})));
  const Value volume = Obj({{"name", "data"}, {"csi", Obj({{"driver", kDriver}})}});
  t.Cite("b8615307cd c416d0649b");
  t.MustCreate(kPods, PodWithClaim("p", "", {"write", "/data/f", "text"}).With({"spec", "volumes"}, Arr({volume})));
  AwaitPhase(t, "p", "Succeeded");
  t.EndCitation();
  t.Expect(t.MustList(kVolumeAttachments).empty(), "nothing is attached for it");
}

}  // namespace kp::conformance
