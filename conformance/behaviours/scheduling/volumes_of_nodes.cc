// Where the volumes of pods let them run.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Using(const Value& pod, const std::string& claim) {
  return pod.With({"spec", "volumes"},
                  Arr({Obj({{"name", "data"}, {"persistentVolumeClaim", Obj({{"claimName", claim}})}})}));
}

// A volume that is reserved for the claim of the same name, which gets it. `change` is made to it before.
std::string BoundClaim(Context& t, std::string_view stem, const std::function<Value(const Value&)>& change) {
  const std::string name = t.UniqueName(stem);
  const Value reference = Obj({{"namespace", t.ns()}, {"name", name}});
  const Value source = Obj({{"driver", "csi.kubeproof.test"}, {"volumeHandle", name}});
  const Value volume = HostVolume(name, "", "1Gi").Without({"spec", "hostPath"}).With({"spec", "csi"}, source);
  t.MustCreate(kPersistentVolumes, change(volume.With({"spec", "claimRef"}, reference)));
  t.MustCreate(kPersistentVolumeClaims, Claim(name, "", "1Gi"));
  AwaitBinding(t, name);
  return name;
}

}  // namespace

BEHAVIOUR("scheduling/volumes/no-more-than-the-node-allows") {
  const std::string node = BareNode(t);
  const Value driver = Obj({{"name", "csi.kubeproof.test"},
                            {"nodeID", node},
                            {"topologyKeys", nullptr},
                            {"allocatable", Obj({{"count", 1}})}});
  t.MustCreate(client::kCSINodes, Named(node).With("spec", Obj({{"drivers", Arr({driver})}})));
  const auto same = [](const Value& volume) { return volume; };
  t.MustCreate(kPods, Using(PodFor("a", node), BoundClaim(t, "first", same)));
  t.Cite("3f3e621385 6453cc5942");
  AwaitBound(t, "a");
  t.MustCreate(kPods, Using(PodFor("b", node), BoundClaim(t, "second", same)));
  AwaitUnschedulable(t, "b", "1 node(s) exceed max volume count");
}

BEHAVIOUR("scheduling/volumes/take-their-pods-to-their-zone") {
  const std::string mark = t.UniqueName("m");
  std::string east;
  for (const char* zone : {"west", "north", "east"}) {
    east = BareNode(t, {.labels = Obj({{"mark", mark}, {"topology.kubernetes.io/zone", zone}})});
  }
  const std::string claim = BoundClaim(t, "zonal", [](const Value& volume) {
    return WithLabels(volume, Obj({{"topology.kubernetes.io/zone", "east"}}));
  });
  // Otherwise the second would go to an emptier node.
  for (const char* name : {"a", "b"}) {
    t.MustCreate(kPods, Using(PodForLabel(name, "mark", mark), claim));
    t.Cite("211027d247 41458869a7");
    t.ExpectEq(AwaitBound(t, name), east, "the node in the volume's zone");
    t.EndCitation();
  }
}

BEHAVIOUR("scheduling/volumes/keep-the-node-while-they-are-bound") {
  const std::string node = BareNode(t, {.cpu = "4"});
  const std::string group = t.UniqueName("class");
  t.MustCreate(kStorageClasses, Named(group)
                                    .With("provisioner", "kubernetes.io/no-provisioner")
                                    .With("volumeBindingMode", "WaitForFirstConsumer"));
  const std::vector<std::string> names = {"a", "b", "c", "d", "e"};
  for (const std::string& name : names) {
    t.MustCreate(kPersistentVolumes, HostVolume(t.UniqueName(name), group, "1Gi"));
    t.MustCreate(kPersistentVolumeClaims, Claim(name, group, "1Gi"));
  }
  t.Cite("a7059fdff3");
  // A scheduler that restarts may forget the reservation.
  t.Once([&] {
    for (const std::string& name : names)
      t.MustCreate(kPods, Using(WithRequest(PodFor(name, node), "cpu", "2500m"), name));
    t.Eventually("one pod gets the node", [&] { return std::ranges::any_of(t.MustList(kPods), IsBound); });
    t.Always("only one claim is bound",
             [&] { return std::ranges::count_if(t.MustList(kPersistentVolumeClaims), SaysBound) <= 1; });
  });
}

BEHAVIOUR("scheduling/volumes/wait-for-room-in-the-storage") {
  const std::string node = BareNode(t);
  const std::string driver = t.UniqueName("driver") + ".kubeproof.test";
  const std::string name = t.UniqueName("slow");
  t.MustCreate(client::kCSIDrivers, Named(driver).With("spec", Obj({{"storageCapacity", true}})));
  t.MustCreate(kStorageClasses,
               Named(name).With("provisioner", driver).With("volumeBindingMode", "WaitForFirstConsumer"));
  t.MustCreate(kPersistentVolumeClaims, Claim("data", name, "2Gi"));
  t.MustCreate(kPods, Using(PodFor("a", node), "data"));
  t.Cite(
      "003f4aefd5 01b3a52866 0707a130ed 25e3baab81 553acf65ef 6f7db6ceb7 71ef7ba21f a81fc8ef46 e7d6daa699 f0d9f2dd5e "
      "f17f744b17");
  AwaitUnschedulable(t, "a", "1 node(s) did not have enough free storage");
  const Value capacity = Named("room")
                             .With("storageClassName", name)
                             .With("nodeTopology", Obj({{"matchLabels", Obj({{"kubernetes.io/hostname", node}})}}));
  t.Cite(
      "003f4aefd5 01b3a52866 0707a130ed 25e3baab81 553acf65ef 6f7db6ceb7 71ef7ba21f 97976082e1 a81fc8ef46 e7d6daa699 "
      "f0d9f2dd5e f17f744b17");
  t.MustCreate(client::kCSIStorageCapacities, capacity.With("capacity", "3Gi"));
  t.Cite(
      "003f4aefd5 01b3a52866 0707a130ed 25e3baab81 553acf65ef 6f7db6ceb7 71ef7ba21f a81fc8ef46 e7d6daa699 f0d9f2dd5e "
      "f17f744b17");
  t.EventuallyObject(kPersistentVolumeClaims, "data", "the claim has the node", [&](const Value& claim) {
    return claim["metadata"]["annotations"]["volume.kubernetes.io/selected-node"].AsString() == node;
  });
}

BEHAVIOUR("scheduling/volumes/limits-apply-to-each-driver") {
  const std::string node = BareNode(t);
  const auto limited = [&](const char* driver) {
    return Obj({{"name", driver}, {"nodeID", node}, {"allocatable", Obj({{"count", 1}})}});
  };
  const Value drivers = Arr({limited("one.kubeproof.test"), limited("two.kubeproof.test")});
  t.MustCreate(client::kCSINodes, Named(node).With({"spec", "drivers"}, drivers));
  const auto create = [&](const char* pod, const char* driver) {
    const auto of_driver = [&](const Value& volume) { return volume.With({"spec", "csi", "driver"}, driver); };
    t.MustCreate(kPods, Using(PodFor(pod, node), BoundClaim(t, pod, of_driver)));
  };
  t.Cite("812d5ff9f3");
  create("a", "one.kubeproof.test");
  AwaitBound(t, "a");
  create("b", "two.kubeproof.test");
  AwaitBound(t, "b");
  create("c", "two.kubeproof.test");
  AwaitUnschedulable(t, "c", "1 node(s) exceed max volume count");
}

}  // namespace kp::conformance
