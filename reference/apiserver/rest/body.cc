#include "reference/apiserver/rest/body.h"

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/protobuf_codec.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/custom_schema.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/rest/strict_errors.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

bool IsYaml(std::string_view type) {
  return type == "application/yaml" || type == "application/x-yaml" || type == "text/yaml";
}

// Evictions may still name the version of their group that is gone.
// Source: AcceptsGroupVersion in kubernetes pkg/registry/core/pod/storage/eviction.go.
bool IsAccepted(const api::Kind& kind, std::string_view api_version) {
  return api_version == kind.api_version() || (kind.gvk.kind == "Eviction" && api_version == "policy/v1beta1");
}

std::string CannotBeHandled(const api::Kind& kind, std::string_view why) {
  return kind.gvk.kind + " in version " + Quote(kind.gvk.version) + " cannot be handled as a " + kind.gvk.kind + ": " +
         std::string(why);
}

}  // namespace

std::string WhyUndecodable(const api::DecodeReport& report) {
  const std::string& first = report.type_errors[0];
  return first.starts_with("json: ") ? first : "json: cannot unmarshal: " + first;
}

std::string NotOfType(const Value& value, std::string_view go_type) {
  const std::string_view type = value.is_object()   ? "object"
                                : value.is_array()  ? "array"
                                : value.is_string() ? "string"
                                : value.is_bool()   ? "bool"
                                                    : "number";
  return "json: cannot unmarshal " + std::string(type) + " into Go value of type " + std::string(go_type);
}

ApiResult<Value> WithTypeOf(const api::Kind& kind, const Value& object) {
  const std::string api_version = object["apiVersion"].str();
  const std::string name = object["kind"].str();
  if (!api_version.empty() && !IsAccepted(kind, api_version)) {
    return ApiStatus::BadRequest("the API version in the data (" + api_version +
                                 ") does not match the expected API version (" + kind.api_version() + ")");
  }
  if (!name.empty() && name != kind.gvk.kind) {
    return ApiStatus::BadRequest(name + " in version " + Quote(kind.gvk.version) + " cannot be handled as a " +
                                 kind.gvk.kind + ": no kind " + Quote(name) + " is served here");
  }
  return object.With("apiVersion", kind.api_version()).With("kind", kind.gvk.kind);
}

std::vector<std::string> AcceptedBodyTypes() {
  return {"application/json", "application/yaml", std::string(api::kProtobufMediaType)};
}

FieldValidation FieldValidationOf(const transport::HttpRequest& request) {
  const std::string_view text = request.Query("fieldValidation");
  if (text == "Strict") return FieldValidation::kStrict;
  return text == "Ignore" ? FieldValidation::kIgnore : FieldValidation::kWarn;
}

namespace {

std::vector<std::string> StrictErrorsOf(const Call& call, const api::Kind& kind, const api::DecodeReport& report,
                                        const std::vector<std::string>& duplicates) {
  const std::string type = MediaTypeOf(call.request.headers.Get("content-type"));
  if (IsYaml(type)) {
    std::vector<std::string> errors = StrictErrorsByPhase(report.unknown_fields, {});
    if (!duplicates.empty()) errors.insert(errors.begin(), YamlDuplicatesError(call.request.body));
    return errors;
  }
  if (type == api::kProtobufMediaType || api::CustomSchemaOf(kind) != nullptr)
    return StrictErrorsByPhase(report.unknown_fields, duplicates);
  return StrictErrorsInTextOrder(call.request.body, report.unknown_fields, duplicates);
}

ApiResult<Value> CheckDecoded(Call& call, const api::Kind& kind, const Value& object,
                              const std::vector<std::string>& duplicates, FieldValidation validation) {
  api::DecodeReport report;
  Value canonical = api::Canonicalize(kind, object, report);
  if (!report.type_errors.empty()) {
    return ApiStatus::BadRequest(CannotBeHandled(kind, WhyUndecodable(report)));
  }
  if (validation == FieldValidation::kIgnore || (report.unknown_fields.empty() && duplicates.empty())) return canonical;
  const std::vector<std::string> strict = StrictErrorsOf(call, kind, report, duplicates);
  if (validation == FieldValidation::kStrict) {
    return ApiStatus::BadRequest(CannotBeHandled(kind, "strict decoding error: " + Join(strict, ", ")));
  }
  for (std::string& warning : StrictWarnings(strict)) call.warnings.push_back(std::move(warning));
  return canonical;
}

ApiResult<Value> ParseBody(const Call& call, const api::Registry& registry, const api::Kind& kind,
                           std::vector<std::string>& duplicates) {
  const std::string type = MediaTypeOf(call.request.headers.Get("content-type"));
  const std::string& body = call.request.body;
  Result<Value> parsed = Value();
  if (type == api::kProtobufMediaType) {
    parsed = api::DecodeProtobuf(registry, body, &kind);
    if (parsed.status().code() == Code::kUnimplemented) return ApiStatus::UnsupportedMediaType(AcceptedBodyTypes());
  } else if (IsYaml(type)) {
    parsed = api::ParseYaml(body, {.duplicate_keys = &duplicates});
  } else if (type.empty() || type == "application/json") {
    parsed = api::ParseJson(body, {.duplicate_keys = &duplicates});
  } else {
    return ApiStatus::UnsupportedMediaType(AcceptedBodyTypes());
  }
  if (parsed.ok() && parsed->is_object()) return *parsed;
  const std::string why = parsed.ok() ? "the body is not an object" : parsed.status().message();
  return ApiStatus::BadRequest(CannotBeHandled(kind, why));
}

// No type in Go tells the kind of a custom object, so it must name it.
ApiStatus CheckKindOfCustom(const api::Kind& kind, const Value& object) {
  if (api::CustomSchemaOf(kind) == nullptr || object["kind"].AsString() == kind.gvk.kind) return {};
  if (object["kind"].empty()) {
    return ApiStatus::BadRequest("the object provided is unrecognized (must be of type " + kind.gvk.kind +
                                 "): Object 'Kind' is missing");
  }
  return ApiStatus::Invalid(kind.gvk.group, object["kind"].AsString(), object["metadata"]["name"].AsString(),
                            {api::InvalidCause("kind", object["kind"], "must be " + kind.gvk.kind)});
}

}  // namespace

ApiResult<Value> ReadObject(Call& call, const api::Registry& registry, const api::Kind& kind) {
  std::vector<std::string> duplicates;
  ApiResult<Value> parsed = ParseBody(call, registry, kind, duplicates);
  if (!parsed.ok()) return parsed;
  if (ApiStatus status = CheckKindOfCustom(kind, *parsed); !status.ok()) return status;
  ApiResult<Value> typed = WithTypeOf(kind, *parsed);
  if (!typed.ok()) return typed;
  ApiResult<Value> object = CheckDecoded(call, kind, *typed, duplicates, FieldValidationOf(call.request));
  if (object.ok() && call.audit != nullptr) call.audit->SetRequest(kind, *object);
  return object;
}

ApiResult<Value> ReadDeleteOptions(Call& call, const api::Registry& registry) {
  if (call.request.body.empty()) return Value();
  const api::Kind& kind = api::BuiltinKind("", "v1", "DeleteOptions");
  std::vector<std::string> duplicates;
  ApiResult<Value> parsed = ParseBody(call, registry, kind, duplicates);
  if (!parsed.ok()) return parsed;
  // Clients write them under the group of what they delete.
  ApiResult<Value> typed = WithTypeOf(kind, parsed->Without("apiVersion"));
  if (!typed.ok()) return typed;
  ApiResult<Value> options = CheckDecoded(call, kind, *typed, duplicates, FieldValidation::kIgnore);
  if (options.ok() && call.audit != nullptr) call.audit->SetRequest(kind, *options);
  return options;
}

}  // namespace kp::apiserver
