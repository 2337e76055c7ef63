#include "reference/apiserver/rest/object_patch.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/typed_json.h"
#include "reference/api/custom_schema.h"
#include "reference/api/patch/go_text.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/patch/patch.h"
#include "reference/api/patch/schema_patch_meta.h"
#include "reference/api/patch/strategic_patch.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/rest/strict_errors.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

ApiResult<Value> Apply(const api::Kind& kind, const Value& current, const PatchBody& body) {
  if (body.form == PatchForm::kMerge) return api::ApplyMergePatch(current, body.patch);
  if (body.form == PatchForm::kStrategic) {
    return api::ApplyStrategicPatch(current, body.patch, api::SchemaPatchMeta(), kind.message);
  }
  // Its paths refer to the object as clients read it, with the empty fields that Go's types always write.
  const bool is_custom = api::CustomSchemaOf(kind) != nullptr;
  ApiResult<Value> patched = api::ApplyJsonPatch(is_custom ? current : api::AsTyped(kind, current), body.patch);
  // Upstream keeps to itself why a patch does not apply.
  if (!patched.ok() && patched.error().code() == 422) return ApiStatus(422, "Invalid", patched.error().message());
  return patched;
}

// The error is about the object that came out, or about the patch where that is one object with the patched.
ApiStatus Undecodable(const PatchBody& body, const Value& patched, const std::string& why) {
  const std::string shown = body.form == PatchForm::kStrategic ? api::GoText(body.patch) : api::ToJson(patched);
  return ApiStatus::Invalid("", "", "", {api::InvalidCause("patch", Value(shown), why)});
}

// A strategic merge patch is decoded into the known type, and the result of another patch into the type that it names.
ApiResult<Value> WithOwnType(const api::Kind& kind, const PatchBody& body, const Value& patched) {
  const Value& version = patched["apiVersion"];
  const Value& name = patched["kind"];
  const std::string own_version = kind.api_version();
  if (version.AsString() == own_version && name.AsString() == kind.gvk.kind) return patched;
  for (const Value* field : {&version, &name}) {
    if (!field->is_null() && !field->is_string()) return Undecodable(body, patched, NotOfType(*field, "string"));
  }
  if (body.form != PatchForm::kStrategic) {
    if (version.empty()) return ApiStatus::BadRequest("the patched object has no apiVersion");
    if (version.AsString() != own_version || (!name.empty() && name.AsString() != kind.gvk.kind)) {
      return Undecodable(
          body, patched,
          "no kind " + Quote(name.AsString(kind.gvk.kind)) + " is registered for version " + Quote(version.AsString()));
    }
  }
  return patched.With("apiVersion", own_version).With("kind", kind.gvk.kind);
}

// Upstream words it otherwise where fieldValidation is Ignore.
ApiStatus CheckType(const PatchBody& body) {
  const std::string prefix = body.form == PatchForm::kStrategic ? "" : "error decoding patch: ";
  const auto refuse = [&](const Value& value, std::string_view type) {
    return ApiStatus::BadRequest(prefix + NotOfType(value, type));
  };
  if (body.form != PatchForm::kJson) return body.patch.is_object() ? ApiStatus() : refuse(body.patch, kGoObject);
  if (!body.patch.is_array()) return refuse(body.patch, "[]handlers.jsonPatchOp");
  for (const Value& operation : body.patch.items()) {
    if (!operation.is_object()) return refuse(operation, "handlers.jsonPatchOp");
  }
  return {};
}

}  // namespace

ApiResult<PatchForm> PatchFormOf(const Call& call) {
  const std::string type = MediaTypeOf(call.request.headers.Get("content-type"));
  if (type == "application/json-patch+json") return PatchForm::kJson;
  if (type == "application/merge-patch+json") return PatchForm::kMerge;
  const bool is_custom =
      call.kind != nullptr && api::CustomSchemaOf(*call.kind) != nullptr && call.info.subresource != "scale";
  if (type == "application/strategic-merge-patch+json" && !is_custom) return PatchForm::kStrategic;
  if (type == "application/apply-patch+yaml") return PatchForm::kApply;
  std::vector<std::string> types = {"application/json-patch+json", "application/merge-patch+json",
                                    "application/strategic-merge-patch+json", "application/apply-patch+yaml"};
  if (is_custom) types.erase(types.begin() + 2);
  return ApiStatus::UnsupportedMediaType(std::move(types));
}

ApiResult<PatchBody> PatchBody::Parse(const Call& call, PatchForm form) {
  PatchBody body{.form = form, .patch = {}, .validation = FieldValidationOf(call.request), .duplicates = {}};
  const Result<Value> patch = api::ParseJson(call.request.body, {.duplicate_keys = &body.duplicates});
  if (!patch.ok()) return ApiStatus::BadRequest("invalid JSON patch");
  if (call.audit != nullptr) call.audit->SetPatch(*patch);
  body.patch = *patch;
  if (patch->is_null()) {
    if (form == PatchForm::kMerge) return ApiStatus::BadRequest("Invalid JSON Patch");
    body.patch = form == PatchForm::kJson ? Value::EmptyArray() : Value::EmptyObject();
  }
  if (ApiStatus status = CheckType(body); !status.ok()) return status;
  return body;
}

ApiResult<Value> PatchObject(Call& call, const api::Kind& kind, const Value& current, const PatchBody& body) {
  ApiResult<Value> patched = Apply(kind, current, body);
  if (!patched.ok()) return patched;
  if (api::CustomSchemaOf(kind) == nullptr) patched = WithOwnType(kind, body, *patched);
  if (!patched.ok()) return patched;
  api::DecodeReport report;
  Value canonical = api::CanonicalizeChanged(kind, *patched, current, report);
  if (!report.type_errors.empty()) {
    return Undecodable(body, *patched, WhyUndecodable(report));
  }
  call.warnings.clear();
  std::vector<std::string> strict = StrictErrorsByPhase(report.unknown_fields, body.duplicates);
  if (strict.empty() || body.validation == FieldValidation::kIgnore) return canonical;
  if (body.validation == FieldValidation::kStrict) {
    return Undecodable(body, *patched, "strict decoding error: " + Join(strict, ", "));
  }
  call.warnings = std::move(strict);
  return canonical;
}

}  // namespace kp::apiserver
