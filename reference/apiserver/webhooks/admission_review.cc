#include "reference/apiserver/webhooks/admission_review.h"

#include <optional>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/admission/described.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiStatus;
using api::Value;

namespace {

constexpr std::string_view kReviewGroup = "admission.k8s.io/";
constexpr int kFirstErrorCode = 400;

Status Wrong(const std::string& what) { return {Code::kInvalidArgument, "received invalid webhook response: " + what}; }

std::string KindOf(const Value& object) {
  return object["apiVersion"].empty() ? "/, Kind=" + object["kind"].str()
                                      : object["apiVersion"].str() + ", Kind=" + object["kind"].str();
}

Status CheckPatchFields(const Value& response, ReviewPurpose purpose) {
  const bool has_patch = !response["patch"].empty();
  const bool has_type = !response["patchType"].is_null();
  if (purpose == ReviewPurpose::kValidate) {
    if (has_patch) return Wrong("validating webhook may not return response.patch");
    return has_type ? Wrong("validating webhook may not return response.patchType") : Status();
  }
  if (has_patch && !has_type) return Wrong("webhook returned response.patch but not response.patchType");
  if (!has_patch && has_type) return Wrong("webhook returned response.patchType but not response.patch");
  if (has_type && response["patchType"].empty()) return Wrong("webhook returned invalid response.patchType of \"\"");
  return {};
}

// Go reads bytes from base64 and from a list of numbers. kube-rs sends the list.
std::optional<std::string> BytesOfPatch(const Value& encoded) {
  if (!encoded.is_array()) return Base64Decode(encoded.AsString());
  std::string bytes;
  for (const Value& byte : encoded.items()) {
    if (!byte.is_int() || byte.AsInt() < 0 || byte.AsInt() > 255) return std::nullopt;
    bytes += static_cast<char>(byte.AsInt());
  }
  return bytes;
}

Result<Value> ReadPatch(const Value& response) {
  const Value& encoded = response["patch"];
  if (encoded.empty()) return Value();
  const std::optional<std::string> text = BytesOfPatch(encoded);
  if (!text) return Status(Code::kInvalidArgument, "failed to call webhook: illegal base64 data in response.patch");
  Result<Value> patch = api::ParseJson(*text);
  if (!patch.ok() || !patch->is_array()) {
    return Status(Code::kInvalidArgument, "received undecodable patch in webhook response: " +
                                              (patch.ok() ? "it is no list" : patch.status().message()));
  }
  return patch->empty() ? Value() : *patch;
}

}  // namespace

Result<Value> MakeReview(const Value& webhook, const AdmissionRequest& request, const api::Kind& as,
                         const ReviewedObjects& objects, const std::string& uid) {
  for (const Value& version : webhook["admissionReviewVersions"].items()) {
    if (version.AsString() != "v1" && version.AsString() != "v1beta1") continue;
    const Value asked =
        Described(request, as).With("uid", uid).With("object", objects.object).With("oldObject", objects.old);
    return api::Obj(
        {{"kind", "AdmissionReview"}, {"apiVersion", std::string(kReviewGroup) + version.str()}, {"request", asked}});
  }
  return Status(Code::kInvalidArgument,
                "could not create admission objects: webhook does not accept known AdmissionReview versions (v1, "
                "v1beta1)");
}

Result<ReviewAnswer> ReadReview(const Value& review, const Value& question, ReviewPurpose purpose) {
  const Value& response = review["response"];
  if (!response.is_object()) return Wrong("webhook response was absent");
  // Those of v1beta1 need not say what they answer.
  if (question["apiVersion"].AsString() == std::string(kReviewGroup) + "v1") {
    const std::string uid = question["request"]["uid"].str();
    if (response["uid"].AsString() != uid) {
      return Wrong("expected response.uid=" + Quote(uid) + ", got " + Quote(response["uid"].AsString()));
    }
    if (KindOf(review) != KindOf(question)) {
      return Wrong("expected webhook response of " + KindOf(question) + ", got " + KindOf(review));
    }
    if (Status status = CheckPatchFields(response, purpose); !status.ok()) return status;
  }
  ReviewAnswer answer{.allowed = response["allowed"].AsBool(),
                      .patch = {},
                      .status = response["status"],
                      .warnings = {},
                      .audit_annotations = response["auditAnnotations"]};
  for (const Value& warning : response["warnings"].items()) answer.warnings.push_back(warning.str());
  if (purpose == ReviewPurpose::kValidate || !answer.allowed) return answer;
  const Result<Value> patch = ReadPatch(response);
  if (!patch.ok()) return patch.status();
  // In v1beta1, every patch is a JSON patch.
  const bool has_type = question["apiVersion"].AsString().ends_with("/v1");
  if (has_type && !patch->is_null() && response["patchType"].AsString() != "JSONPatch") {
    return Status(Code::kInvalidArgument, "unsupported patch type " + Quote(response["patchType"].AsString()));
  }
  answer.patch = *patch;
  return answer;
}

ApiStatus Refused(std::string_view webhook, const Value& status) {
  const std::string by = "admission webhook " + Quote(webhook) + " denied the request";
  const std::string_view why = status["message"].empty() ? status["reason"].AsString() : status["message"].AsString();
  const Value refusal = (status.is_object() ? status : Value::EmptyObject())
                            .With("status", "Failure")
                            .With("message", why.empty() ? by + " without explanation" : by + ": " + std::string(why));
  const bool has_code = status["code"].AsInt() >= kFirstErrorCode;
  return ApiStatus::FromValue(has_code ? refusal : refusal.With("code", kFirstErrorCode));
}

}  // namespace kp::apiserver
