// Leases. Source: kubernetes pkg/registry/coordination/lease/strategy.go.
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::Value;

namespace {

// The fields of CoordinatedLeaderElection, a feature that is off by default, are there once they are stored.
Value KeepStored(const Value& object, const Value& old) {
  Value out = object;
  for (const char* field : {"strategy", "preferredHolder"}) {
    if (object["spec"].Has(field) && !old["spec"].Has(field)) out = out.Without({"spec", field});
  }
  return out;
}

Value PrepareCreate(const HookContext&, const Value& object) { return KeepStored(object, Value()); }
Value PrepareUpdate(const HookContext&, const Value& object, const Value& old) { return KeepStored(object, old); }

}  // namespace

KindHooks LeaseHooks() {
  return {.prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .create_on_update = true,
          .version_required = true};
}

}  // namespace kp::apiserver
