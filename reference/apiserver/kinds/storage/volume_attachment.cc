// Source: kubernetes pkg/apis/storage/validation, ValidateVolumeAttachment.
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr size_t kMaxMetadataBytes = 256 * 1024;
constexpr size_t kMaxMessageBytes = 1024;

void CheckSource(const Checked& source) {
  constexpr std::string_view kOneOf = "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
  const Checked name = source["persistentVolumeName"];
  const Checked inline_spec = source["inlineVolumeSpec"];
  if (!name.is_set() && !inline_spec.is_set()) {
    source.Required(kOneOf);
  } else if (name.is_set() && inline_spec.is_set()) {
    source.Forbidden(kOneOf);
  } else if (name.is_set() && name.empty()) {
    name.Required("must specify non empty persistentVolumeName");
  }
  if (name.is_set()) name.Invalid(api::CheckDns1123Subdomain(name.text()));
}

void CheckError(const Checked& error) {
  if (error["message"].text().size() > kMaxMessageBytes) error["message"].TooLong(kMaxMessageBytes);
  if (error["errorCode"].number() < 0) error["errorCode"].Invalid("must be between 0 and 2147483647, inclusive");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  if (!spec["attacher"].empty()) CheckDriverName(spec["attacher"]);
  CheckSource(spec["source"]);
  if (!spec["nodeName"].empty()) spec["nodeName"].Invalid(api::CheckDns1123Subdomain(spec["nodeName"].text()));
  const Checked status(object["status"], "status", causes);
  size_t size = 0;
  for (const api::Member& entry : status["attachmentMetadata"].value().members()) {
    size += entry.key.text().size() + entry.value.AsString().size();
  }
  if (size > kMaxMetadataBytes) status["attachmentMetadata"].TooLong(kMaxMetadataBytes);
  CheckError(status["attachError"]);
  CheckError(status["detachError"]);
  return causes;
}

}  // namespace

KindHooks VolumeAttachmentHooks() { return {.validate = Validate, .version_required = true, .returns_deleted = true}; }

}  // namespace kp::apiserver
