#include "reference/apiserver/rest/configuration.h"

#include <algorithm>
#include <string>
#include <utility>

#include "reference/api/codecs/yaml.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/rest/body.h"
#include "reference/apiserver/rest/strict_errors.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// "default/web; apps/v1, Kind=Deployment", as upstream's errors name an object.
std::string Shown(const api::Kind& kind, const Value& object) {
  const Value& meta = object["metadata"];
  return meta["namespace"].str() + "/" + meta["name"].str() + "; " + kind.gvk.group + "/" + kind.gvk.version +
         ", Kind=" + object["kind"].str();
}

// The type that a document claims; none where its apiVersion cannot be read.
std::string TypeOf(const Value& document) {
  const std::string version = document["apiVersion"].str();
  const auto slashes = std::ranges::count(version, '/');
  if (slashes > 1) return "/, Kind=";
  return (slashes == 0 ? "/" : "") + version + ", Kind=" + document["kind"].str();
}

}  // namespace

ApiResult<Value> ReadConfiguration(const Call& call, const api::Kind& kind) {
  const Result<Value> parsed = api::ParseYaml(call.request.body);
  if (!parsed.ok()) return ApiStatus::BadRequest("error decoding patch: " + parsed.status().message());
  if (call.audit != nullptr) call.audit->SetPatch(*parsed);
  if (!parsed->is_object() && !parsed->is_null()) {
    return ApiStatus::BadRequest("error decoding patch: error unmarshaling JSON: while decoding JSON: " +
                                 NotOfType(*parsed, kGoObject));
  }
  if ((*parsed)["apiVersion"] != Value(kind.api_version()) || (*parsed)["kind"] != Value(kind.gvk.kind)) {
    return ApiStatus::BadRequest("invalid object type: " + TypeOf(*parsed));
  }
  if (!(*parsed)["metadata"]["managedFields"].is_null()) {
    return ApiStatus::BadRequest("metadata.managedFields must be nil");
  }
  return *parsed;
}

// Source: k8s.io/apiserver pkg/endpoints/handlers/patch.go, applyPatcher.
ApiStatus CheckConfigurationKeys(Call& call) {
  const FieldValidation validation = FieldValidationOf(call.request);
  const std::string error = validation == FieldValidation::kIgnore ? "" : YamlDuplicatesError(call.request.body);
  if (error.empty()) return {};
  const std::string converting = "error converting YAML to JSON: " + error;
  if (validation == FieldValidation::kStrict)
    return ApiStatus::BadRequest("error strict decoding patch: " + converting);
  for (std::string& warning : StrictWarnings({error})) call.warnings.push_back(std::move(warning));
  return {};
}

ApiResult<Value> DecodeApplied(const api::Kind& kind, const Value& object) {
  api::DecodeReport report;
  Value canonical = api::Canonicalize(kind, object, report);
  if (report.type_errors.empty()) return canonical;
  return ApiStatus(
      500, "",
      "failed to convert new object (" + Shown(kind, object) + ") to proper version: " + WhyUndecodable(report));
}

}  // namespace kp::apiserver
