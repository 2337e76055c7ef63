// Garbage collection: what happens to dependents when their owner is deleted.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/gc/collector.h"
#include "conformance/behaviours/lost_answers.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kReplicaSets;
using client::kSecrets;
using client::Propagation;

namespace {

Value OwnedBy(const Value& owner, bool blocks = false) {
  Value reference = Obj(
      {{"apiVersion", owner["apiVersion"]}, {"kind", owner["kind"]}, {"name", NameOf(owner)}, {"uid", UidOf(owner)}});
  return blocks ? reference.With("blockOwnerDeletion", true) : reference;
}

Value WithOwners(const Value& object, const Value& owners) {
  return object.With({"metadata", "ownerReferences"}, owners);
}

// An object of a kind that dependents may name as their owner.
Value Owner(Context& t, std::string_view name) { return t.MustCreate(kConfigMaps, ConfigMap(name)); }

Value Dependent(Context& t, std::string_view name, const Value& owners) {
  return t.MustCreate(kSecrets, WithOwners(Named(name), owners));
}

void ExpectStays(Context& t, const std::string& name) {
  t.Always(
      "secrets/" + name + " stays",
      [&] {
        auto secret = t.Get(kSecrets, name);
        return secret.ok() && !IsTerminating(*secret);
      },
      2s);
}

}  // namespace

BEHAVIOUR("gc/delete/background-takes-dependents") {
  Value owner = Owner(t, "owner");
  Value middle = t.MustCreate(kConfigMaps, WithOwners(ConfigMap("middle"), Arr({OwnedBy(owner)})));
  Dependent(t, "leaf", Arr({OwnedBy(middle)}));
  Dependent(t, "free", Arr({}));
  t.Cite("6f975f5627");
  t.MustDelete(kConfigMaps, "owner", {.propagation = Propagation::kBackground});
  t.ExpectError(t.Get(kConfigMaps, "owner"), 404, "NotFound");
  t.Cite("6f975f5627 b60fea95cf");
  t.EventuallyGone(kConfigMaps, "middle");
  t.EventuallyGone(kSecrets, "leaf");
  t.EndCitation();
  t.Expect(t.Get(kSecrets, "free").ok(), "objects without an owner stay");
}

BEHAVIOUR("gc/delete/background-is-the-default") {
  Value set = t.MustCreate(kReplicaSets, ReplicaSet("web", 0, Obj({{"app", "web"}})));
  Dependent(t, "leaf", Arr({OwnedBy(set)}));
  t.MustDelete(kReplicaSets, "web");
  t.EventuallyGone(kReplicaSets, "web");
  t.EventuallyGone(kSecrets, "leaf");
}

BEHAVIOUR("gc/delete/foreground-waits-for-dependents") {
  Value owner = Owner(t, "owner");
  Value held = Named("leaf").With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"}));
  t.MustCreate(kSecrets, WithOwners(held, Arr({OwnedBy(owner, true)})));
  AwaitCollector(t, kSecrets);
  Value answer = t.Must(t.Delete(kConfigMaps, "owner", {.propagation = Propagation::kForeground}), "delete");
  t.ExpectEq(answer.At({"metadata", "finalizers"}), Arr({"foregroundDeletion"}), "finalizers in the answer");
  t.Cite("17441594a3 1aeabd780b 533623ab4d 6f975f5627");
  t.EventuallyObject(kSecrets, "leaf", "the dependent is being deleted", IsTerminating);
  t.Always(
      "the owner waits", [&] { return t.Get(kConfigMaps, "owner").ok(); }, 2s);
  t.Expect(IsTerminating(t.MustGet(kConfigMaps, "owner")), "the owner has a deletionTimestamp");
  RemoveFinalizers(t, kSecrets, "leaf");
  t.EventuallyGone(kSecrets, "leaf");
  t.EventuallyGone(kConfigMaps, "owner");
}

BEHAVIOUR("gc/delete/foreground-waits-for-blocking-dependents-only") {
  Value owner = Owner(t, "owner");
  Value held = Named("leaf").With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"}));
  t.MustCreate(kSecrets, WithOwners(held, Arr({OwnedBy(owner)})));
  t.Cite("17441594a3");
  t.MustDelete(kConfigMaps, "owner", {.propagation = Propagation::kForeground});
  t.EventuallyGone(kConfigMaps, "owner");
  t.EventuallyObject(kSecrets, "leaf", "the dependent is being deleted", IsTerminating);
  t.EndCitation();
  RemoveFinalizers(t, kSecrets, "leaf");
}

BEHAVIOUR("gc/delete/a-circle-of-owners-goes-as-a-whole") {
  Value first = Owner(t, "first");
  Value second = t.MustCreate(kConfigMaps, WithOwners(ConfigMap("second"), Arr({OwnedBy(first, true)})));
  Value third = t.MustCreate(kConfigMaps, WithOwners(ConfigMap("third"), Arr({OwnedBy(second, true)})));
  t.MustPatch(kConfigMaps, "first", client::PatchType::kMerge, WithOwners(Obj({}), Arr({OwnedBy(third, true)})));
  t.MustDelete(kConfigMaps, "first", {.propagation = Propagation::kForeground});
  for (const char* name : {"first", "second", "third"}) t.EventuallyGone(kConfigMaps, name);
}

BEHAVIOUR("gc/delete/orphan-leaves-dependents") {
  Value owner = Owner(t, "owner");
  Value leaf = Dependent(t, "leaf", Arr({OwnedBy(owner)}));
  AwaitCollector(t, kSecrets);
  t.Cite("6f975f5627");
  t.MustDelete(kConfigMaps, "owner", {.propagation = Propagation::kOrphan});
  t.EventuallyGone(kConfigMaps, "owner");
  Value now = t.MustGet(kSecrets, "leaf");
  t.ExpectEq(UidOf(now), UidOf(leaf), "the dependent's uid");
  t.Expect(now.At({"metadata", "ownerReferences"}).empty(), "the reference to the owner is gone");
  ExpectStays(t, "leaf");
}

BEHAVIOUR("gc/delete/a-dependent-may-orphan-its-own") {
  Value owner = Owner(t, "owner");
  Value middle = ConfigMap("middle").With({"metadata", "finalizers"}, Arr({"orphan"}));
  middle = t.MustCreate(kConfigMaps, WithOwners(middle, Arr({OwnedBy(owner)})));
  Dependent(t, "leaf", Arr({OwnedBy(middle)}));
  AwaitCollector(t, kSecrets);
  t.MustDelete(kConfigMaps, "owner", {.propagation = Propagation::kBackground});
  t.EventuallyGone(kConfigMaps, "middle");
  t.Expect(t.MustGet(kSecrets, "leaf").At({"metadata", "ownerReferences"}).empty(), "its dependent has no owner now");
  ExpectStays(t, "leaf");
}

BEHAVIOUR("gc/owner/another-living-owner-keeps-the-dependent") {
  Value zero = Owner(t, "zero");
  Value one = Owner(t, "one");
  Value two = Owner(t, "two");
  Dependent(t, "leaf", Arr({OwnedBy(zero, true), OwnedBy(one), OwnedBy(two)}));
  AwaitCollector(t, kSecrets);
  t.Step("delete an owner that waits for its dependents");
  t.MustDelete(kConfigMaps, "zero", {.propagation = Propagation::kForeground});
  t.EventuallyGone(kConfigMaps, "zero");
  t.ExpectEq(t.MustGet(kSecrets, "leaf").At({"metadata", "ownerReferences"}).size(), size_t{2}, "the owners left");
  t.MustDelete(kConfigMaps, "one", {.propagation = Propagation::kBackground});
  Value leaf = t.EventuallyObject(kSecrets, "leaf", "only the living owner is left", [](const Value& secret) {
    return secret.At({"metadata", "ownerReferences"}).size() == 1;
  });
  t.ExpectEq(leaf.At({"metadata", "ownerReferences"})[0]["uid"], UidOf(two), "the owner that is left");
  ExpectStays(t, "leaf");
  t.MustDelete(kConfigMaps, "two", {.propagation = Propagation::kBackground});
  t.EventuallyGone(kSecrets, "leaf");
}

BEHAVIOUR("gc/owner/another-uid-is-another-owner") {
  Value owner = Owner(t, "owner");
  Value wrong = OwnedBy(owner).With("uid", "11111111-2222-3333-4444-555555555555");
  Dependent(t, "stray", Arr({wrong}));
  Dependent(t, "leaf", Arr({OwnedBy(owner)}));
  t.Cite("2143d7f0e2 60044939f4");
  t.EventuallyGone(kSecrets, "stray");
  ExpectStays(t, "leaf");
}

BEHAVIOUR("gc/owner/counts-in-its-own-namespace-only") {
  std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  Value owner = t.Must(t.CreateAt({kConfigMaps, other, "", ""}, ConfigMap("owner")), "create elsewhere");
  Dependent(t, "leaf", Arr({OwnedBy(owner)}));
  t.Cite("2143d7f0e2");
  t.EventuallyGone(kSecrets, "leaf");
  t.EndCitation();
  t.Expect(t.GetAt({kConfigMaps, other, "owner", ""}).ok(), "the owner in the other namespace lives");
}

}  // namespace kp::conformance
