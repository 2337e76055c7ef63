// Server-side apply, which comes as a PATCH: changes the object, or creates it.
#include <functional>

#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/rest/configuration.h"
#include "reference/apiserver/rest/create.h"
#include "reference/apiserver/rest/owner_references.h"
#include "reference/apiserver/rest/preconditions.h"
#include "reference/apiserver/rest/rest.h"
#include "reference/apiserver/rest/update.h"
#include "reference/apiserver/rest/write_steps.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// `applied`, a configuration that was applied to nothing, becomes a new object.
void ApplyNew(Backend& backend, const SharedCall& call, const ApiResult<Applied>& applied) {
  if (!applied.ok()) return call->Answer(applied.error());
  const Value& uid = applied->object["metadata"]["uid"];
  if (!uid.empty()) {
    return call->Answer(ApiStatus::Conflict(
        call->kind->gvk.group, call->kind->plural, call->info.name,
        "uid mismatch: the provided object specified uid " + uid.str() + ", and no existing object was found"));
  }
  const ApiResult<Value> placed = WithAddress(*call, applied->object);
  if (!placed.ok()) return call->Answer(placed.error());
  // A version is passed over, but must be one.
  if (const ApiResult<int64_t> version = VersionOf(*placed); !version.ok()) return call->Answer(version.error());
  if (ApiStatus status = backend.authorizer.CheckVerb(*call, "create"); !status.ok()) return call->Answer(status);
  CreateObject(backend, call, WithManagers(WithEachOwnerOnce(*placed, true, call->warnings), applied->managers));
}

}  // namespace

void ApplyResource(Backend& backend, const SharedCall& call) {
  const ApiResult<Value> configuration = ReadConfiguration(*call, *call->kind);
  if (!configuration.ok()) return call->Answer(configuration.error());
  const auto apply = [&backend, call, configuration = *configuration](const Value& current) {
    call->warnings.clear();
    ApiResult<Applied> applied = ApplyConfiguration(
        WriterOf(*call, backend.env.Wall()), current, configuration, QueryFlag(call->request, "force"),
        [call](const Value& object) { return DecodeApplied(*call->kind, object); });
    const ApiStatus keys = applied.ok() ? CheckConfigurationKeys(*call) : ApiStatus();
    return keys.ok() ? applied : ApiResult<Applied>(keys);
  };
  const auto decide = [&backend, call, apply](const Value& current) -> ApiResult<Decision> {
    const api::Kind& kind = *call->kind;
    if (current.is_null()) return ApiStatus::NotFound(kind.gvk.group, kind.plural, call->info.name);
    const ApiResult<Applied> applied = apply(current);
    if (!applied.ok()) return applied.error();
    const ApiResult<Value> placed = WithAddress(*call, applied->object);
    if (!placed.ok()) return placed.error();
    const Value object = WithEachOwnerOnce(*placed, true, call->warnings);
    const ApiResult<Value> built = BuildUpdate(backend.ContextOf(call), kind, TargetOf(*call), object, current,
                                               [&applied](const Value&) { return applied->managers; });
    if (!built.ok()) return built.error();
    return Decided(kind, Settled(*built, applied->managers, current));
  };
  backend.Modify(call, decide, [&backend, call, apply](const ApiResult<Outcome>& outcome) {
    const bool missing = !outcome.ok() && outcome.error().IsNotFound();
    if (!missing || !call->info.subresource.empty()) return backend.Answer(call, outcome);
    ApplyNew(backend, call, apply(Value()));
  });
}

}  // namespace kp::apiserver
