#include "reference/apiserver/rest/write_steps.h"

#include <algorithm>
#include <functional>

#include "reference/api/custom_schema.h"
#include "reference/api/object_rules.h"
#include "reference/api/views/metadata.h"
#include "reference/apiserver/apply/managed_fields.h"
#include "reference/apiserver/custom/object_rules.h"
#include "reference/apiserver/custom/write_conversions.h"
#include "reference/apiserver/kinds/idle_fields.h"
#include "reference/apiserver/kinds/older_rules.h"
#include "reference/apiserver/kinds/reported_causes.h"
#include "reference/apiserver/rest/metadata_rules.h"
#include "reference/apiserver/rest/object_patch.h"
#include "reference/apiserver/rest/write_options.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::FieldCauses;
using api::MetadataView;
using api::Value;

namespace {

// True for an object that only waited for its last finalizer.
bool IsFinished(const api::Kind& kind, const Value& object) {
  const KindHooks& hooks = HooksOf(kind);
  const Value& meta = object["metadata"];
  if (meta["deletionTimestamp"].empty() || !meta["finalizers"].empty()) return false;
  if (hooks.held && hooks.held(object)) return false;
  return meta["deletionGracePeriodSeconds"].AsInt() == 0;
}

}  // namespace

WriteTarget TargetOf(const Call& call) {
  const std::string& subresource = call.info.subresource;
  if (subresource == "status") return {.status = true};
  const std::vector<PartHooks>& parts = HooksOf(*call.kind).parts;
  const auto part = std::ranges::find(parts, subresource, &PartHooks::subresource);
  return {.status = false, .part = part == parts.end() ? nullptr : &*part};
}

FieldWriter WriterOf(const Call& call, WallTime now) {
  FieldWriter writer{.manager = ManagerOf(call), .subresource = call.info.subresource, .kind = call.kind, .now = now};
  if (call.conversions != nullptr) writer.convert = std::bind_front(&WriteConversions::Convert, call.conversions);
  return writer;
}

bool IsApply(const Call& call) {
  if (call.info.verb != "patch") return false;
  const ApiResult<PatchForm> form = PatchFormOf(call);
  return form.ok() && *form == PatchForm::kApply;
}

ApiResult<Value> WithAddress(const Call& call, const Value& object) {
  const Value& meta = object["metadata"];
  const RequestInfo& info = call.info;
  Value out = object;
  if (call.kind->namespaced) {
    if (!meta["namespace"].empty() && meta["namespace"].AsString() != info.ns) {
      return ApiStatus::BadRequest(
          "the namespace of the provided object does not match the namespace sent on the request");
    }
    out = out.With({"metadata", "namespace"}, info.ns);
  } else {
    out = out.Without({"metadata", "namespace"});
  }
  if (info.name.empty()) return out;
  if (meta["name"].empty()) {
    return ApiStatus::BadRequest("the name of the object (" + info.name +
                                 " based on URL) was undeterminable: name must be provided");
  }
  if (meta["name"].AsString() != info.name) {
    return ApiStatus::BadRequest("the name of the object (" + meta["name"].str() +
                                 ") does not match the name on the URL (" + info.name + ")");
  }
  return out;
}

Value WithDefaults(const api::Kind& kind, const Value& object) {
  const Value filled = api::ApplyDefaults(kind, object);
  const KindHooks& hooks = HooksOf(kind);
  return hooks.defaults ? hooks.defaults(filled) : filled;
}

FieldCauses CheckSchema(const api::Kind& kind, const Value& object, const Value& old) {
  FieldCauses causes = api::Validate(kind, object, old);
  for (const std::string_view field : HooksOf(kind).unvalidated) {
    std::erase_if(causes, [field](const api::FieldCause& cause) { return cause.field == field; });
  }
  return causes;
}

FieldCauses CheckObject(const api::Kind& kind, const Value& object, int release) {
  FieldCauses causes = CheckMetadata(kind, object);
  if (api::CustomSchemaOf(kind) != nullptr) {
    return CheckCustomObject({kind, object, Value(), /*of_status=*/false, release}, std::move(causes)).causes;
  }
  for (api::FieldCause& cause : CheckSchema(kind, object, Value())) causes.push_back(std::move(cause));
  const KindHooks& hooks = HooksOf(kind);
  if (hooks.validate) {
    for (api::FieldCause& cause : hooks.validate(object)) causes.push_back(std::move(cause));
  }
  return AsOfRelease(kind, object, std::move(causes));
}

ApiStatus Invalid(const api::Kind& kind, const Value& object, FieldCauses causes) {
  return ApiStatus::Invalid(kind.gvk.group, kind.gvk.kind, MetadataView(object).Name(),
                            AsReported(kind, object, std::move(causes)));
}

void Warn(const HookContext& context, const api::Kind& kind, const Value& object, const Value& old) {
  const KindHooks& hooks = HooksOf(kind);
  if (context.warnings == nullptr) return;
  for (std::string& warning : WarnOfIdleFields(kind, object, old)) context.warnings->push_back(std::move(warning));
  if (!hooks.warn) return;
  for (std::string& warning : hooks.warn(object, old)) {
    if (!IsWarningOfLater(warning, kind)) context.warnings->push_back(std::move(warning));
  }
}

Value Requested(const api::Kind& kind, const WriteTarget& target, const Value& object, const Value& built,
                const Value& old) {
  const KindHooks& hooks = HooksOf(kind);
  const bool changes = old.is_null() ? hooks.prepare_create != nullptr || hooks.admit_create != nullptr
                                     : hooks.prepare_update != nullptr || hooks.admit_update != nullptr;
  if (changes && target.object()) return WithDefaults(kind, object);
  // A writer that sends another time of deletion owns it, though the old one stays.
  const Value& deletion = object["metadata"]["deletionTimestamp"];
  return old.is_null() || deletion.empty() ? built : built.With({"metadata", "deletionTimestamp"}, deletion);
}

Value Settled(const Value& built, const Value& managers, const Value& current) {
  const Value& held = current["metadata"]["managedFields"];
  if (!managers.SameNode(held) && !held.empty() && DifferAtMostInTime(managers, held)) {
    const Value& version = current["metadata"]["resourceVersion"];
    if (WithManagers(built, held).With({"metadata", "resourceVersion"}, version) == current) return current;
  }
  return WithManagers(built, managers);
}

ApiResult<Decision> Decided(const api::Kind& kind, const ApiResult<Value>& built) {
  if (!built.ok()) return built.error();
  if (IsFinished(kind, *built)) return Decision::Finish(*built);
  return Decision::Write(*built);
}

}  // namespace kp::apiserver
