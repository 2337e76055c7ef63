// Claims that name their volume, and volumes that are kept for a claim.
#include "conformance/behaviour.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

namespace {

std::string AvailableVolume(Context& t, const std::string& storage_class, const char* size) {
  const std::string name = t.UniqueName("volume");
  t.MustCreate(kPersistentVolumes, HostVolume(name, storage_class, size));
  t.EventuallyObject(kPersistentVolumes, name, "it is Available",
                     [](const Value& volume) { return volume["status"]["phase"].AsString() == "Available"; });
  return name;
}

}  // namespace

BEHAVIOUR("storage/claim/can-name-its-volume") {
  const std::string group = t.UniqueName("class");
  const std::string small = AvailableVolume(t, group, "1Gi");
  const std::string large = AvailableVolume(t, group, "5Gi");
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi").With({"spec", "volumeName"}, large));
  t.Cite("a8327827e5");
  t.ExpectEq(AwaitBinding(t, "a"), large, "the volume that it names, though a smaller one would do");
  t.EndCitation();
  t.Step("a claim names a volume that is too small");
  const Value wrong =
      t.MustCreate(kPersistentVolumeClaims, Claim("b", group, "2Gi").With({"spec", "volumeName"}, small));
  AwaitEvent(t, wrong, "VolumeMismatch", "Cannot bind to requested volume");
  t.Expect(!SaysBound(t.MustGet(kPersistentVolumeClaims, "b")), "it does not get it");
}

BEHAVIOUR("storage/volume/can-be-kept-for-a-claim") {
  const std::string group = t.UniqueName("class");
  const std::string kept = t.UniqueName("volume");
  const Value reference = Obj({{"namespace", t.ns()}, {"name", "mine"}});
  t.MustCreate(kPersistentVolumes, HostVolume(kept, group, "5Gi").With({"spec", "claimRef"}, reference));
  t.MustCreate(kPersistentVolumeClaims, Claim("other", group, "1Gi"));
  t.Always(
      "another claim does not get it", [&] { return !SaysBound(t.MustGet(kPersistentVolumeClaims, "other")); }, 1s);
  t.MustDelete(kPersistentVolumeClaims, "other");
  t.EventuallyGone(kPersistentVolumeClaims, "other");
  AvailableVolume(t, group, "1Gi");
  t.MustCreate(kPersistentVolumeClaims, Claim("mine", group, "1Gi"));
  t.ExpectEq(AwaitBinding(t, "mine"), kept, "the volume that is kept for it, though a smaller one would do");
}

}  // namespace kp::conformance
