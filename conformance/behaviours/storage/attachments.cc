// How the volumes of storage drivers come to nodes. No driver runs here: the nodes are objects alone, and tests say in
// their place what they have mounted.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

using client::kCSIDrivers;
using client::kNodes;
using client::kPods;
using client::kVolumeAttachments;
using client::PatchType;

namespace {

struct DriverVolume {
  std::string driver;
  std::string name;
};

// With the annotation by which a kubelet leaves attachments to the controller.
std::string ManagedNode(Context& t) {
  std::string node = BareNode(t);
  const Value managed = Obj({{"volumes.kubernetes.io/controller-managed-attach-detach", "true"}});
  t.MustPatch(kNodes, node, PatchType::kMerge, Obj({{"metadata", Obj({{"annotations", managed}})}}));
  return node;
}

// A volume with claim "a".
DriverVolume BoundVolume(Context& t, std::string_view mode) {
  const DriverVolume volume{t.UniqueName("driver"), t.UniqueName("volume")};
  const Value source = Obj({{"driver", volume.driver}, {"volumeHandle", volume.name}});
  const Value spec = HostVolume(volume.name, volume.driver, "1Gi")["spec"]
                         .Without("hostPath")
                         .With("csi", source)
                         .With("accessModes", Arr({mode}));
  t.MustCreate(kPersistentVolumes, Named(volume.name).With("spec", spec));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", volume.driver, "1Gi").With({"spec", "accessModes"}, Arr({mode})));
  AwaitBinding(t, "a");
  return volume;
}

Value PodWithVolume(std::string_view name, const std::string& node) {
  const Value claim = Obj({{"claimName", "a"}});
  return PodFor(name, node).With({"spec", "volumes"}, Arr({Obj({{"name", "data"}, {"persistentVolumeClaim", claim}})}));
}

// Null when there is none.
Value AttachmentOf(Context& t, const DriverVolume& volume, const std::string& node) {
  for (const Value& attachment : t.MustList(kVolumeAttachments)) {
    const Value& spec = attachment["spec"];
    if (spec["source"]["persistentVolumeName"].AsString() == volume.name && spec["nodeName"].AsString() == node)
      return attachment;
  }
  return Value();
}

Value AwaitAttachment(Context& t, const DriverVolume& volume, const std::string& node) {
  Value found;
  t.Eventually("the volume is to be attached to " + node, [&] {
    found = AttachmentOf(t, volume, node);
    return !found.is_null();
  });
  return found;
}

void AwaitDetached(Context& t, const DriverVolume& volume, const std::string& node, Duration within = 30s) {
  t.Eventually(
      "the volume is not attached to " + node, [&] { return AttachmentOf(t, volume, node).is_null(); }, within);
}

void StaysAttached(Context& t, const DriverVolume& volume, const std::string& node, Duration time = 1s) {
  t.Always(
      "the volume is attached to " + node, [&] { return !AttachmentOf(t, volume, node).is_null(); }, time);
}

// As the driver's attacher does.
void SayAttached(Context& t, const Value& attachment) {
  t.Must(t.Patch(kVolumeAttachments, NameOf(attachment), PatchType::kMerge,
                 Obj({{"status", Obj({{"attached", true}})}}), "status"),
         "the volume is attached");
}

// As a kubelet does.
void SayMounted(Context& t, const std::string& node, const DriverVolume& volume, bool mounted) {
  const std::string name = "kubernetes.io/csi/" + volume.driver + "^" + volume.name;
  const Value names = mounted ? Arr({name}) : Arr({});
  t.Must(t.Patch(kNodes, node, PatchType::kMerge, Obj({{"status", Obj({{"volumesInUse", names}})}}), "status"),
         "the node says what it uses");
}

void SayUnready(Context& t, const std::string& node) {
  const Value ready = Obj({{"type", "Ready"}, {"status", "False"}, {"reason", "Test"}});
  t.Must(t.Patch(kNodes, node, PatchType::kStrategic, Obj({{"status", Obj({{"conditions", Arr({ready})}})}}), "status"),
         "the node is not ready");
}

// A pod on the node had the volume, and is gone; the node still has it mounted.
DriverVolume LeftMounted(Context& t, const std::string& node) {
  const DriverVolume volume = BoundVolume(t, "ReadWriteOnce");
  t.MustCreate(kPods, PodWithVolume("p", node));
  SayAttached(t, AwaitAttachment(t, volume, node));
  SayMounted(t, node, volume, true);
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  StaysAttached(t, volume, node);
  return volume;
}

}  // namespace

BEHAVIOUR("storage/attachment/lasts-as-long-as-a-pod-needs-it") {
  const std::string node = ManagedNode(t);
  const DriverVolume volume = BoundVolume(t, "ReadWriteOnce");
  t.MustCreate(kPods, PodWithVolume("p", node));
  t.Cite("5be77cea4e 6990a55bd4 9a71ecf27d a8ac0b8a54 c55f49bdd8 d5fe175d7d de3d4fdb68 f6d8061b3d fd03ca4003");
  const Value attachment = AwaitAttachment(t, volume, node);
  t.Cite("5be77cea4e a8ac0b8a54 c55f49bdd8 de3d4fdb68 f6d8061b3d fd03ca4003");
  t.ExpectEq(attachment["spec"]["attacher"], volume.driver, "spec.attacher");
  t.Cite("07f52243bd 4393278872 5be77cea4e a8ac0b8a54 b77a2bf4ef c55f49bdd8");
  SayAttached(t, attachment);
  t.Cite("07f52243bd 5be77cea4e a8ac0b8a54 b77a2bf4ef c55f49bdd8");
  const std::string name = "kubernetes.io/csi/" + volume.driver + "^" + volume.name;
  t.Cite("07f52243bd 09960184ba 5be77cea4e a8ac0b8a54 b77a2bf4ef c55f49bdd8");
  t.EventuallyObject(kNodes, node, "it lists the volume as attached",
                     [&](const Value& n) { return n["status"]["volumesAttached"][0]["name"].AsString() == name; });
  t.Cite("09960184ba 5be77cea4e a8ac0b8a54 c55f49bdd8");
  t.MustDelete(kPods, "p", {.grace_period_seconds = 0});
  AwaitDetached(t, volume, node);
  t.Cite("09960184ba a8ac0b8a54");
  t.EventuallyObject(kNodes, node, "it lists nothing any more",
                     [](const Value& n) { return n["status"]["volumesAttached"].empty(); });
}

BEHAVIOUR("storage/attachment/is-for-one-node-at-a-time") {
  const std::string first = ManagedNode(t);
  const std::string second = ManagedNode(t);
  const DriverVolume volume = BoundVolume(t, "ReadWriteOnce");
  t.MustCreate(kPods, PodWithVolume("p1", first));
  SayAttached(t, AwaitAttachment(t, volume, first));
  const Value waiting = t.MustCreate(kPods, PodWithVolume("p2", second));
  t.Cite("d31f769b5c");
  t.Eventually("the second pod is told who has the volume", [&] {
    const auto events = EventsAbout(t, waiting, "FailedAttachVolume");
    return std::any_of(events.begin(), events.end(), [&](const Value& event) {
      return t.Says(event["message"].AsString(), "Volume is already used by pod(s) p1");
    });
  });
  t.Expect(AttachmentOf(t, volume, second).is_null(), "the volume is attached to one node only");
  t.MustDelete(kPods, "p1", {.grace_period_seconds = 0});
  SayAttached(t, AwaitAttachment(t, volume, second));
  t.Expect(AttachmentOf(t, volume, first).is_null(), "the first node has given it back");
}

BEHAVIOUR("storage/attachment/of-a-shared-volume-is-for-many-nodes") {
  const std::string first = ManagedNode(t);
  const std::string second = ManagedNode(t);
  const DriverVolume volume = BoundVolume(t, "ReadWriteMany");
  t.MustCreate(kPods, PodWithVolume("p1", first));
  t.MustCreate(kPods, PodWithVolume("p2", second));
  SayAttached(t, AwaitAttachment(t, volume, first));
  SayAttached(t, AwaitAttachment(t, volume, second));
}

BEHAVIOUR("storage/attachment/is-not-made-for-drivers-that-need-none") {
  const std::string node = ManagedNode(t);
  const DriverVolume volume = BoundVolume(t, "ReadWriteOnce");
  t.Cite("1137958c43");
  t.MustCreate(kCSIDrivers, Named(volume.driver).With({"spec", "attachRequired"}, false));
  t.EndCitation();
  t.MustCreate(kPods, PodWithVolume("p", node));
  AwaitBound(t, "p");
  t.Cite("5e07f9c963 7d10f3cbac");
  t.Always(
      "the volume is not attached", [&] { return AttachmentOf(t, volume, node).is_null(); }, 1s);
}

BEHAVIOUR("storage/attachment/stays-while-the-node-has-the-volume-mounted") {
  const std::string node = ManagedNode(t);
  const DriverVolume volume = LeftMounted(t, node);
  SayMounted(t, node, volume, false);
  AwaitDetached(t, volume, node);
}

BEHAVIOUR("storage/attachment/is-taken-from-a-dead-node-after-six-minutes") {
  const std::string node = ManagedNode(t);
  const DriverVolume volume = LeftMounted(t, node);
  SayUnready(t, node);
  t.Cite("473d60d339");
  StaysAttached(t, volume, node, 5min);
  // A controller that is started again meanwhile counts anew.
  AwaitDetached(t, volume, node, 15min);
}

BEHAVIOUR("storage/attachment/is-taken-from-a-node-out-of-service") {
  const std::string node = ManagedNode(t);
  const DriverVolume volume = LeftMounted(t, node);
  AddTaint(t, node,
           Obj({{"key", "node.kubernetes.io/out-of-service"}, {"value", "nodeshutdown"}, {"effect", "NoExecute"}}));
  t.Cite("04db33ca92");
  AwaitDetached(t, volume, node);
}

}  // namespace kp::conformance
