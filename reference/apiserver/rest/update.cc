// PUT: replaces an object. It is read, admitted, validated and stored, in the order of this file.
//
// Patches, server-side apply and some endpoints join at Changed or BuildUpdate.
#include "reference/apiserver/rest/update.h"

#include <algorithm>

#include "reference/api/custom_schema.h"
#include "reference/api/object_rules.h"
#include "reference/api/same_value.h"
#include "reference/api/views/metadata.h"
#include "reference/apiserver/admission/privileged.h"
#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/auth/node_restriction.h"
#include "reference/apiserver/custom/object_rules.h"
#include "reference/apiserver/custom/write_conversions.h"
#include "reference/apiserver/kinds/feature_gates.h"
#include "reference/apiserver/kinds/gated_values.h"
#include "reference/apiserver/kinds/older_rules.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/create.h"
#include "reference/apiserver/rest/metadata_rules.h"
#include "reference/apiserver/rest/owner_references.h"
#include "reference/apiserver/rest/preconditions.h"
#include "reference/apiserver/rest/rest.h"
#include "reference/apiserver/storage/stored_object.h"
#include "reference/apiserver/webhooks/in_turn.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::MetadataView;
using api::Value;

namespace {

// Of another object under the same name.
ApiStatus CheckUid(const api::Kind& kind, const Value& wanted, const Value& current) {
  const Preconditions same{.uid = std::string(MetadataView(wanted).Uid()), .resource_version = {}};
  return same.Check(kind, current);
}

// For kinds that a PUT may create. It needs a client that may create, and a namespace that takes new objects, as a
// POST.
void UpdateOrCreate(Backend& backend, const SharedCall& call, const Decide& update, const Value& wanted) {
  if (ApiStatus status = backend.authorizer.CheckVerb(*call, "create"); !status.ok()) return call->Answer(status);
  const auto decide = [&backend, call, update, wanted](const Value& current) -> ApiResult<Decision> {
    if (!current.is_null()) return update(current);
    const Value nobody = api::Obj({{"metadata", api::Obj({{"name", call->info.name}, {"namespace", call->info.ns}})}});
    if (ApiStatus status = CheckUid(*call->kind, wanted, nobody); !status.ok()) return status;
    return Decided(*call->kind, NewObject(backend, call, wanted));
  };
  const auto store = [&backend, call, decide] { backend.Modify(call, decide); };
  WithNamespace(backend, call, store);
}

}  // namespace

void UpdateResource(Backend& backend, const SharedCall& call) {
  ApiResult<Value> object = ReadObject(*call, backend.registry, *call->kind);
  if (object.ok()) object = WithAddress(*call, *object);
  if (!object.ok()) return call->Answer(object.error());
  const Value wanted = WithEachOwnerOnce(*object, false, call->warnings);
  const auto update = [&backend, call, wanted](const Value& current) -> ApiResult<Decision> {
    const api::Kind& kind = *call->kind;
    if (current.is_null()) return ApiStatus::NotFound(kind.gvk.group, kind.plural, call->info.name);
    if (ApiStatus status = CheckUid(kind, wanted, current); !status.ok()) return status;
    return Decided(kind, Changed(backend, call, wanted, current));
  };
  const bool creates = HooksOf(*call->kind).create_on_update && call->info.subresource.empty();
  if (!creates) return backend.Modify(call, update);
  backend.Modify(call, update, [&backend, call, update, wanted](const ApiResult<Outcome>& outcome) {
    if (outcome.ok() || !outcome.error().IsNotFound()) return backend.Answer(call, outcome);
    UpdateOrCreate(backend, call, update, wanted);
  });
}

ApiResult<Value> Changed(Backend& backend, const SharedCall& call, const Value& object, const Value& current) {
  const WriteTarget target = TargetOf(*call);
  const auto managers = [&](const Value& built) {
    const Value requested = Requested(*call->kind, target, object, built, current);
    const Value& sent = object["metadata"]["managedFields"];
    return TrackUpdate(WriterOf(*call, backend.env.Wall()), current, requested, sent);
  };
  const ApiResult<Value> built = BuildUpdate(backend.ContextOf(call), *call->kind, target, object, current, managers);
  if (!built.ok()) return built;
  return Settled(*built, (*built)["metadata"]["managedFields"], current);
}

namespace {

ApiStatus CheckVersion(const api::Kind& kind, const Value& object, const Value& old) {
  const std::string_view name = old["metadata"]["name"].AsString();
  const ApiResult<int64_t> version = VersionOf(object);
  if (!version.ok()) return version.error();
  if (*version == 0) {
    if (!HooksOf(kind).version_required) return {};
    // Upstream names the resource here, where other messages have the kind.
    return ApiStatus::Invalid(kind.gvk.group, kind.plural, name,
                              {api::InvalidCause("metadata.resourceVersion", 0, "must be specified for an update")});
  }
  if (*version == ResourceVersionOf(old)) return {};
  return ApiStatus::Conflict(kind.gvk.group, kind.plural, name);
}

// What was stored may lack the defaults of fields that came later.
bool IsNewGeneration(const api::Kind& kind, const WriteTarget& target, const Value& object, const Value& old) {
  if (const std::string_view field = HooksOf(kind).generation_covers; !field.empty() && !target.status) {
    const Value& now = object["metadata"][field];
    const Value& before = old["metadata"][field];
    if (now != before && !(now.empty() && before.empty())) return true;
  }
  return api::SpecChanged(kind, object, old) && api::SpecChanged(kind, object, WithDefaults(kind, old));
}

// What the target lets through of `object`.
Value TakeTarget(const api::Kind& kind, const WriteTarget& target, const Value& object, const Value& old) {
  if (target.status) return api::TakeStatus(kind, object, old);
  if (target.part != nullptr) return target.part->take(old, object);
  return kind.HasStatus() ? api::KeepStatus(kind, object, old) : object;
}

void Append(FieldCauses& causes, FieldCauses more) {
  for (api::FieldCause& cause : more) causes.push_back(std::move(cause));
}

// What CheckMetadata looks at.
bool SharesMetadata(const Value& object, const Value& old) {
  constexpr std::string_view kChecked[] = {"annotations", "finalizers", "generateName",   "labels",
                                           "name",        "namespace",  "ownerReferences"};
  return std::ranges::all_of(kChecked, [&now = object["metadata"], &held = old["metadata"]](std::string_view name) {
    return api::SameValue(now[name], held[name]);
  });
}

// Updates of these kinds only check that generateName could be part of a path. The others check all metadata again.
bool TakesAnyPrefix(const api::Kind& kind) {
  constexpr std::string_view kKinds[] = {"APIService",
                                         "CSIDriver",
                                         "CronJob",
                                         "CustomResourceDefinition",
                                         "DaemonSet",
                                         "Deployment",
                                         "HorizontalPodAutoscaler",
                                         "Lease",
                                         "PodTemplate",
                                         "PriorityClass",
                                         "ReplicaSet",
                                         "ResourceQuota",
                                         "ResourceSlice",
                                         "Service",
                                         "ServiceCIDR",
                                         "StatefulSet"};
  constexpr std::string_view kSince37[] = {"DeviceClass", "Event", "Job", "NetworkPolicy", "ReplicationController"};
  const bool is_newer = kind.today == nullptr || kind.release >= 37;
  return std::ranges::count(kKinds, kind.gvk.kind) > 0 || (is_newer && std::ranges::count(kSince37, kind.gvk.kind) > 0);
}

// What `old` was stored with does not keep it from being changed elsewhere: an older release allowed it. Rules that see
// nothing new are left out.
FieldCauses CheckChanged(const api::Kind& kind, const Value& object, const Value& old) {
  const KindHooks& hooks = HooksOf(kind);
  const bool same_metadata = SharesMetadata(object, old);
  const bool same_for_hook = hooks.validate_ignores_status && same_metadata && object["spec"].SameNode(old["spec"]);
  FieldCauses causes = same_metadata ? FieldCauses() : CheckMetadata(kind, object);
  if (!causes.empty() && TakesAnyPrefix(kind) &&
      api::CheckPathSegment(object["metadata"]["generateName"].AsString()).empty()) {
    std::erase_if(causes, [](const api::FieldCause& cause) { return cause.field == "metadata.generateName"; });
  }
  Append(causes, CheckSchema(kind, object, old));
  if (hooks.validate && !same_for_hook) Append(causes, hooks.validate(object));
  causes = AsOfRelease(kind, object, std::move(causes));
  if (causes.empty()) return causes;
  const FieldCauses before = CheckObject(kind, WithDefaults(kind, old));
  std::erase_if(causes, [&](const api::FieldCause& cause) { return std::ranges::find(before, cause) != before.end(); });
  return causes;
}

// All that is wrong with `built`, which was made of `object` and is to replace `old`.
FieldCauses CheckUpdate(const api::Kind& kind, const WriteTarget& target, const Value& built, const Value& object,
                        const Value& old) {
  const KindHooks& hooks = HooksOf(kind);
  FieldCauses causes = CheckChanged(kind, built, old);
  Append(causes, CheckMetadataUpdate(built, object, old));
  Append(causes, api::ValidateUpdate(kind, built, old));
  if (hooks.validate_update && target.object()) Append(causes, hooks.validate_update(built, WithDefaults(kind, old)));
  if (hooks.validate_status && target.status) Append(causes, hooks.validate_status(built, old));
  if (target.part != nullptr && target.part->validate) Append(causes, target.part->validate(built, old));
  return UpdateAsOfRelease(kind, built, old, std::move(causes));
}

// The same for a custom kind. Rules that the stored object breaks as well become warnings.
FieldCauses CheckCustomUpdate(const HookContext& context, const CustomWrite& write, const Value& sent) {
  FieldCauses causes =
      SharesMetadata(write.object, write.old) ? FieldCauses() : CheckMetadata(write.kind, write.object);
  Append(causes, CheckMetadataUpdate(write.object, sent, write.old));
  custom::BrokenRules broken = CheckCustomObject(write, std::move(causes));
  for (const api::FieldCause& cause : broken.tolerated) {
    if (context.warnings != nullptr) context.warnings->push_back(cause.field + ": " + cause.message);
  }
  return std::move(broken.causes);
}

// What the server makes of `object` before anybody else is asked.
ApiResult<Value> AdmittedChange(const HookContext& context, const api::Kind& kind, const WriteTarget& target,
                                const Value& object, const Value& old) {
  const KindHooks& hooks = HooksOf(kind);
  Value built = TakeTarget(kind, target, KeepIdentity(object, old), old);
  if (!target.status) built = WithoutGatedValues(kind, built, old);
  if (context.admission != nullptr) built = WithoutDisabledFields(kind, context.admission->feature_gates, built, old);
  if (ApiStatus status = RestrictNodeUpdate(context, kind, built, old); !status.ok()) return status;
  if (hooks.prepare_update && target.object()) built = hooks.prepare_update(context, built, old);
  if (hooks.prepare_status && target.status) built = hooks.prepare_status(context, built, old);
  if (target.part != nullptr && target.part->prepare) built = target.part->prepare(context, built, old);
  built = WithDefaults(kind, built);
  // The stored parts of a custom object have the defaults of the storage version, and not those of the request's.
  if (target.status && api::CustomMessageOf(kind) != nullptr) built = api::TakeStatus(kind, built, old);
  if (hooks.admit_update && target.object()) {
    ApiResult<Value> admitted = hooks.admit_update(context, built, old);
    if (!admitted.ok()) return admitted;
    built = std::move(*admitted);
  }
  if (hooks.admit_status && target.status) {
    if (ApiStatus status = hooks.admit_status(context, built, old); !status.ok()) return status;
  }
  if (target.part != nullptr && target.part->admit) {
    if (ApiStatus status = target.part->admit(context, built); !status.ok()) return status;
  }
  return built;
}

// `built` after policies and webhooks that change objects, and what the server makes of that. They see `managers`.
ApiResult<Value> MutatedChange(const HookContext& context, const api::Kind& kind, const WriteTarget& target,
                               const Value& built, const Value& old, const Value& managers) {
  const auto readmit = [context, &kind, target, old, managers](const Value& object) -> ApiResult<Value> {
    const ApiResult<Value> admitted = AdmittedChange(context, kind, target, object, old);
    if (!admitted.ok()) return admitted;
    return WithManagers(*admitted, managers);
  };
  const std::string_view part = context.request == nullptr ? "" : std::string_view(context.request->subresource);
  const Value seen = WithManagers(built, managers);
  const ApiResult<Value> mutated = MutateInTurn({context, kind, "UPDATE", seen, old, part}, readmit);
  if (!mutated.ok()) return mutated;
  return *mutated == seen ? built : AdmittedChange(context, kind, target, *mutated, old);
}

}  // namespace

ApiResult<Value> BuildUpdate(const HookContext& context, const api::Kind& kind, const WriteTarget& target,
                             const Value& object, const Value& old, const ManagersOf& managers) {
  if (ApiStatus status = CheckVersion(kind, object, old); !status.ok()) return status;
  ApiResult<Value> admitted = AdmittedChange(context, kind, target, object, old);
  if (!admitted.ok()) return admitted;
  const Value tracked = managers ? managers(*admitted) : old["metadata"]["managedFields"];
  if (context.call != nullptr && context.call->conversions != nullptr) {
    if (ApiStatus status = context.call->conversions->Check(); !status.ok()) return status;
  }
  const std::string_view subresource = context.request == nullptr ? "" : std::string_view(context.request->subresource);
  // Of a Scale others have been asked already.
  const bool is_asked = subresource == "scale";
  if (!is_asked && MayMutate(context)) {
    admitted = MutatedChange(context, kind, target, *admitted, old, tracked);
  }
  if (!admitted.ok()) return admitted;
  Value built = std::move(*admitted);
  if (kind.has_generation && IsNewGeneration(kind, target, built, old)) {
    built = built.With({"metadata", "generation"}, old["metadata"]["generation"].AsInt() + 1);
  }
  FieldCauses causes = api::CustomSchemaOf(kind) != nullptr
                           ? CheckCustomUpdate(context, {kind, built, old, target.status, context.release}, object)
                           : CheckUpdate(kind, target, built, object, old);
  if (causes.empty() && !target.status) causes = CheckPrivileged(context, kind, built);
  if (!causes.empty()) return Invalid(kind, built, std::move(causes));
  built = WithManagers(built, tracked);
  if (!is_asked) {
    const ApiResult<Value> valid = ValidateInTurn({context, kind, "UPDATE", built, old, subresource});
    if (!valid.ok()) return valid;
    built = *valid;
  }
  if (target.object()) Warn(context, kind, built, old);
  return built;
}

}  // namespace kp::apiserver
