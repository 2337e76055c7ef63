// PersistentVolumes that an administrator creates.
#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

BEHAVIOUR("storage/volume/finds-its-node-by-the-hostname-label") {
  const std::string node = BareNode(t);
  const std::string hostname = t.UniqueName("host");
  t.MustPatch(client::kNodes, node, client::PatchType::kMerge,
              WithLabels(Value::EmptyObject(), Obj({{kHostnameLabel, hostname}})));
  const Value on_host = Obj({{"key", kHostnameLabel}, {"operator", "In"}, {"values", Arr({hostname})}});
  const std::string name = t.UniqueName("volume");
  t.MustCreate(kPersistentVolumes, HostVolume(name, name, "1Gi")
                                       .With({"spec", "nodeAffinity", "required", "nodeSelectorTerms"},
                                             Arr({Obj({{"matchExpressions", Arr({on_host})}})})));
  t.MustCreate(kPersistentVolumeClaims, Claim("data", name, "1Gi"));
  AwaitBinding(t, "data");
  const Value volumes = PodWithClaim("p", "data", {})["spec"]["volumes"];
  t.MustCreate(client::kPods, PodForLabel("p", kHostnameLabel, hostname).With({"spec", "volumes"}, volumes));
  t.ExpectEq(AwaitBound(t, "p"), node, "the node with the hostname");
}

BEHAVIOUR("storage/volume/of-a-driver-waits-for-it-when-released") {
  const std::string name = t.UniqueName("volume");
  const Value volume = HostVolume(name, name, "1Gi");
  const Value source = Obj({{"driver", "absent.example.com"}, {"volumeHandle", name}});
  const Value spec = volume["spec"].Without("hostPath").With("csi", source);
  t.MustCreate(kPersistentVolumes, volume.With("spec", spec.With("persistentVolumeReclaimPolicy", "Delete")));
  t.MustCreate(kPersistentVolumeClaims, Claim("data", name, "1Gi"));
  AwaitBinding(t, "data");
  t.MustDelete(kPersistentVolumeClaims, "data");
  t.EventuallyObject(kPersistentVolumes, name, "it is not bound", [](const Value& now) { return !SaysBound(now); });
  t.Always("its phase is Released", [&] { return HasPhase(t.MustGet(kPersistentVolumes, name), "Released"); });
}

BEHAVIOUR("storage/volume/keeps-no-invalid-attributes-class") {
  const std::string name = t.UniqueName("volume");
  const Value volume = HostVolume(name, name, "1Gi").With({"spec", "volumeAttributesClassName"}, "");
  const auto created = t.Create(kPersistentVolumes, volume, {.dry_run = true});
  if (created.ok()) {
    t.Expect(!(*created)["spec"].Has("volumeAttributesClassName"), "the field is dropped");
  } else {
    t.ExpectError(created, 422, "Invalid");
  }
}

BEHAVIOUR("storage/claim/names-the-pod-that-it-waits-for") {
  const std::string name = t.UniqueName("class");
  t.MustCreate(kStorageClasses, Named(name)
                                    .With("provisioner", "kubernetes.io/no-provisioner")
                                    .With("volumeBindingMode", "WaitForFirstConsumer"));
  t.MustCreate(client::kPods, PodWithClaim("user", "data", {}).With({"spec", "schedulerName"}, "nobody"));
  t.Once([&] {
    AwaitEvent(t, t.MustCreate(kPersistentVolumeClaims, Claim("data", name, "1Gi")), "WaitForPodScheduled", "user");
  });
}

BEHAVIOUR("storage/claim/needs-the-same-attributes-class") {
  const std::string name = t.UniqueName("volume");
  const auto with_class = [&](const Value& object) { return object.With({"spec", "volumeAttributesClassName"}, name); };
  const Value small = HostVolume(name + "-small", name, "1Gi")
                          .Without({"spec", "hostPath"})
                          .With({"spec", "csi"}, Obj({{"driver", "absent.example.com"}, {"volumeHandle", name}}));
  for (const Value& volume : {with_class(small), HostVolume(name + "-large", name, "2Gi")}) {
    t.MustCreate(kPersistentVolumes, volume);
    t.EventuallyObject(kPersistentVolumes, NameOf(volume), "it is available",
                       [](const Value& now) { return HasPhase(now, "Available"); });
  }
  t.MustCreate(kPersistentVolumeClaims, Claim("plain", name, "1Gi"));
  t.Cite("6f50c68fe2 d0115ea31d fc53a19d88");
  t.ExpectEq(AwaitBinding(t, "plain"), name + "-large", "the volume of the claim without the class");
  t.MustCreate(kPersistentVolumeClaims, with_class(Claim("tuned", name, "1Gi")));
  t.ExpectEq(AwaitBinding(t, "tuned"), name + "-small", "the volume of the claim with the class");
}

BEHAVIOUR("storage/claim/takes-a-reserved-volume-of-another-class") {
  const std::string name = t.UniqueName("volume");
  const Value reference = Obj({{"namespace", t.ns()}, {"name", "data"}});
  t.MustCreate(kPersistentVolumes, HostVolume(name, name, "1Gi").With({"spec", "claimRef"}, reference));
  t.MustCreate(kPersistentVolumeClaims, Claim("data", name + "-other", "1Gi"));
  t.ExpectEq(AwaitBinding(t, "data"), name, "the volume of the claim");
}

BEHAVIOUR("storage/volume/records-who-reserved-it") {
  for (const bool reserved : {true, false}) {
    const std::string name = t.UniqueName(reserved ? "reserved" : "free");
    const Value volume = HostVolume(name, name, "1Gi");
    const Value reference = Obj({{"namespace", t.ns()}, {"name", name}});
    t.MustCreate(kPersistentVolumes, reserved ? volume.With({"spec", "claimRef"}, reference) : volume);
    t.EventuallyObject(kPersistentVolumes, name, "it is available",
                       [](const Value& now) { return HasPhase(now, "Available"); });
    t.MustCreate(kPersistentVolumeClaims, Claim(name, name, "1Gi"));
    AwaitBinding(t, name);
    const Value annotations = t.MustGet(kPersistentVolumes, name)["metadata"]["annotations"];
    t.ExpectEq(annotations["pv.kubernetes.io/bound-by-controller"].str(), reserved ? "" : "yes",
               "the annotation bound-by-controller of " + name);
  }
}

}  // namespace kp::conformance
