// The phases of volumes and claims, and what is left when one of the two goes.
#include "conformance/behaviour.h"
#include "conformance/behaviours/storage/storage.h"

namespace kp::conformance {

using client::PatchType;

BEHAVIOUR("storage/claim/is-lost-with-its-volume") {
  const std::string group = t.UniqueName("class");
  const std::string name = t.UniqueName("volume");
  t.MustCreate(kPersistentVolumes, HostVolume(name, group, "1Gi"));
  t.MustCreate(kPersistentVolumeClaims, Claim("a", group, "1Gi"));
  AwaitBinding(t, "a");
  t.Step("delete the volume, which a finalizer holds, and remove that");
  t.Cite("39db1d6921 880da7fe3a b2e3158aa4 da038d6dd5");
  t.MustDelete(kPersistentVolumes, name);
  t.Cite("39db1d6921 880da7fe3a b2e3158aa4 c4c33fe0ca da038d6dd5");
  t.Expect(IsTerminating(t.MustGet(kPersistentVolumes, name)), "the volume stays while it is bound");
  t.EndCitation();
  t.MustPatch(kPersistentVolumes, name, PatchType::kMerge, Obj({{"metadata", Obj({{"finalizers", Value()}})}}));
  t.Cite("1f1829e5fc");
  const Value lost = t.EventuallyObject(kPersistentVolumeClaims, "a", "the claim is Lost", [](const Value& claim) {
    return claim["status"]["phase"].AsString() == "Lost";
  });
  t.EndCitation();
  AwaitEvent(t, lost, "ClaimLost");
  t.Step("another volume that fits");
  t.MustCreate(kPersistentVolumes, HostVolume(t.UniqueName("volume"), group, "1Gi"));
  t.Always(
      "the claim does not get it",
      [&] { return t.MustGet(kPersistentVolumeClaims, "a")["status"]["phase"].AsString() == "Lost"; }, 1s);
}

BEHAVIOUR("storage/volume/says-since-when-it-has-its-phase") {
  t.Cite("284f990e11 2e228459e6");
  // Times are compared, so the server's clock must not jump.
  t.Once([&] {
    const std::string name = t.UniqueName("volume");
    const auto since = [](const Value& volume) { return volume["status"]["lastPhaseTransitionTime"]; };
    const Value made = t.MustCreate(kPersistentVolumes, HostVolume(name, t.UniqueName("class"), "1Gi"));
    t.ExpectEq(made["status"]["phase"], "Pending", "the phase of a new volume");
    t.Expect(!since(made).empty(), "a new volume has the time");
    const Value available = t.EventuallyObject(kPersistentVolumes, name, "it is Available", [](const Value& volume) {
      return volume["status"]["phase"].AsString() == "Available";
    });
    t.Sleep(1100ms);
    const auto patch = [&](const Value& status) {
      return t.Must(t.Patch(kPersistentVolumes, name, PatchType::kMerge, Obj({{"status", status}}), "status"),
                    "write its status");
    };
    t.ExpectEq(since(patch(Obj({{"reason", "Tested"}}))), since(available), "the time, if something else changes");
    const Value failed = patch(Obj({{"phase", "Failed"}}));
    t.Expect(SecondsBetween(since(available), since(failed)) >= 1, "the phase has changed later");
  });
}

}  // namespace kp::conformance
