// Dependents of a kind that the garbage collector may not watch yet.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"

namespace kp::conformance {

BEHAVIOUR("gc/delete/orphan-leaves-dependents-of-a-new-kind") {
  const Value owner = t.MustCreate(client::kConfigMaps, ConfigMap("owner"));
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith("{type: object}")}));
  const auto create = [&](std::string_view name, std::string_view owner_name, std::string_view uid) {
    const Value reference = Obj({{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", owner_name}, {"uid", uid}});
    t.MustCreate(kind.resource, kind.Object(name, "{}").With({"metadata", "ownerReferences"}, Arr({reference})));
  };
  create("dependent", "owner", UidOf(owner));
  t.MustDelete(client::kConfigMaps, "owner", {.propagation = client::Propagation::kOrphan});
  t.EventuallyGone(client::kConfigMaps, "owner");
  t.Step("wait until the garbage collector handles the new kind");
  create("garbage", "absent", "00000000-0000-0000-0000-000000000000");
  t.EventuallyGone(kind.resource, "garbage");
  t.Always("the dependent stays", [&] { return t.Get(kind.resource, "dependent").ok(); });
}

}  // namespace kp::conformance
