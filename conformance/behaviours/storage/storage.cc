#include "conformance/behaviours/storage/storage.h"

#include "conformance/guest/add_ons.h"
#include "reference/client/local_storage.h"

namespace kp::conformance {

namespace {

Value Storage(std::string_view size) { return Obj({{"storage", size}}); }

}  // namespace

Value HostVolume(std::string_view name, std::string_view storage_class, std::string_view size) {
  return Named(name).With("spec", Obj({{"capacity", Storage(size)},
                                       {"accessModes", Arr({"ReadWriteOnce"})},
                                       {"storageClassName", storage_class},
                                       {"hostPath", Obj({{"path", "/kubeproof/" + std::string(name)}})}}));
}

Value Claim(std::string_view name, const Value& storage_class, std::string_view size) {
  const Value spec = Obj({{"accessModes", Arr({"ReadWriteOnce"})}, {"resources", Obj({{"requests", Storage(size)}})}});
  return Named(name).With("spec", storage_class.is_null() ? spec : spec.With("storageClassName", storage_class));
}

Value LocalClass(std::string_view name, std::string_view binding_mode) {
  return Named(name).With("provisioner", client::kLocalStorage).With("volumeBindingMode", binding_mode);
}

Value ProvisioningClass(Context& t, std::string_view binding_mode) {
  if (!IsRemote(t)) {
    return t.MustCreate(kStorageClasses,
                        LocalClass(t.UniqueName("class"), binding_mode).With("allowVolumeExpansion", true));
  }
  const Value found = DefaultStorageClass(t.MustList(kStorageClasses));
  t.Expect(!found.is_null(), "the cluster has a default StorageClass");
  if (found["reclaimPolicy"] == Value("Retain")) t.NotApplicable("the default StorageClass would retain the volume");
  return found;
}

void MakeStaticClaim(Context& t, std::string_view claim, std::string_view access_mode) {
  const std::string name = t.UniqueName("volume");
  const Value modes = Arr({access_mode});
  t.MustCreate(
      kPersistentVolumes,
      HostVolume(name, name, "1Gi").With({"spec", "hostPath", "path"}, "/tmp").With({"spec", "accessModes"}, modes));
  t.MustCreate(kPersistentVolumeClaims, Claim(claim, name, "1Gi").With({"spec", "accessModes"}, modes));
  AwaitBinding(t, std::string(claim));
}

Duration StorageTime(Context& t) { return IsRemote(t) ? Duration(4min) : Duration(30s); }

Value AwaitConsumer(Context& t, const std::string& pod, std::string_view phase) {
  return t.EventuallyObject(
      client::kPods, pod, "the pod is " + std::string(phase), [&](const Value& now) { return HasPhase(now, phase); },
      StorageTime(t));
}

bool SaysBound(const Value& object) { return object["status"]["phase"].AsString() == "Bound"; }

std::string AwaitBinding(Context& t, const std::string& claim) {
  const Value bound = t.EventuallyObject(kPersistentVolumeClaims, claim, "the claim is bound", SaysBound);
  const std::string name = bound["spec"]["volumeName"].str();
  const Value volume = t.EventuallyObject(kPersistentVolumes, name, "so is its volume", SaysBound);
  t.ExpectEq(volume["spec"]["claimRef"]["uid"], UidOf(bound), "the volume's spec.claimRef.uid");
  return name;
}

Value PodWithClaim(std::string_view name, std::string_view claim, const std::vector<std::string>& args) {
  const Value mount = Obj({{"name", "data"}, {"mountPath", "/data"}});
  const Value source = Obj({{"claimName", claim}});
  const Value pod = PodOf(name, {Container("c", args).With("volumeMounts", Arr({mount}))});
  return WithPolicy(pod, "Never")
      .With({"spec", "volumes"}, Arr({Obj({{"name", "data"}, {"persistentVolumeClaim", source}})}));
}

std::string TextSeenBy(Context& t, std::string_view pod) {
  return StatusOf(AwaitPhase(t, pod, "Succeeded"), "c")["state"]["terminated"]["message"].str();
}

}  // namespace kp::conformance
