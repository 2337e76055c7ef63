// The steps that verbs share when they write an object. Pure.
#pragma once

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/rest/call.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/time.h"

namespace kp::apiserver {

// What a write is for: the object, its status, or another part with rules of its own.
struct WriteTarget {
  bool status = false;
  const PartHooks* part = nullptr;

  bool object() const { return !status && part == nullptr; }
};

WriteTarget TargetOf(const Call& call);
FieldWriter WriterOf(const Call& call, WallTime now);
bool IsApply(const Call& call);

// The name and namespace of the body must be those of the URL. The namespace may be left out, and the name of an object
// to be made.
api::ApiResult<api::Value> WithAddress(const Call& call, const api::Value& object);

// With the defaults of the schema, then those of the kind's hooks.
api::Value WithDefaults(const api::Kind& kind, const api::Value& object);
// The violations of the schema, but for the kind's unvalidated fields and the parts that are the same in `old`.
api::FieldCauses CheckSchema(const api::Kind& kind, const api::Value& object, const api::Value& old);
// All that is wrong with an object as it stands: in its metadata, by the schema, and by the kind's hooks.
api::FieldCauses CheckObject(const api::Kind& kind, const api::Value& object, int release = kNewestRelease);
api::ApiStatus Invalid(const api::Kind& kind, const api::Value& object, api::FieldCauses causes);
// Collects the kind's warnings about an object that is accepted; `old` is null for a new one.
void Warn(const HookContext& context, const api::Kind& kind, const api::Value& object, const api::Value& old);

// `object` with defaults, as the client wants it, where `built` is what the server made of that.
api::Value Requested(const api::Kind& kind, const WriteTarget& target, const api::Value& object,
                     const api::Value& built, const api::Value& old);
// `built` with its managers; `current` where a time among these would be all that is new.
// Source: k8s.io/apiserver, IgnoreManagedFieldsTimestampsTransformer.
api::Value Settled(const api::Value& built, const api::Value& managers, const api::Value& current);

// To write what was built, or to delete what only waited for this change.
api::ApiResult<Decision> Decided(const api::Kind& kind, const api::ApiResult<api::Value>& built);

}  // namespace kp::apiserver
