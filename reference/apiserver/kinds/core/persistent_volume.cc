// Source: kubernetes pkg/apis/core/validation ValidatePersistentVolume and ValidatePersistentVolumeUpdate.
#include <algorithm>
#include <string>

#include "reference/api/codecs/json.h"
#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/core/pod/pod_affinity.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/apiserver/kinds/warnings.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::FieldCauses;
using api::Value;

namespace {

constexpr std::string_view kPhaseTime = "lastPhaseTransitionTime";

Value PrepareCreate(const HookContext& context, const Value& object) {
  return object.With("status", api::Obj({{"phase", "Pending"}, {kPhaseTime, FormatRfc3339(context.now)}}));
}

// Who changes the phase may say since when it is so.
Value PrepareStatus(const HookContext& context, const Value& object, const Value& old) {
  const Value& before = old["status"];
  const Value& told = object["status"][kPhaseTime];
  if (object["status"]["phase"] != before["phase"]) {
    if (!told.is_null() && told != before[kPhaseTime]) return object;
    return object.With({"status", kPhaseTime}, FormatRfc3339(context.now));
  }
  return told.is_null() && before.Has(kPhaseTime) ? object.With({"status", kPhaseTime}, before[kPhaseTime]) : object;
}

ApiResult<Value> AdmitCreate(const HookContext&, const Value& object) {
  return WithFinalizer(object, "kubernetes.io/pv-protection");
}

// "/", however it is written.
bool IsRoot(std::string_view path) {
  const std::vector<std::string_view> parts = Split(path, '/');
  return path.starts_with('/') &&
         std::all_of(parts.begin(), parts.end(), [](std::string_view part) { return part.empty() || part == "."; });
}

// Source: checkMountOption in pkg/volume/validation/pv_validation.go.
void CheckOptionsAnnotation(const Value& volume, FieldCauses& causes) {
  const std::string key = "volume.beta.kubernetes.io/mount-options";
  if (!volume["metadata"]["annotations"].Has(key)) return;
  for (const char* type : {"awsElasticBlockStore", "azureDisk", "azureFile", "cephfs", "cinder", "gcePersistentDisk",
                           "glusterfs", "iscsi", "nfs", "photonPersistentDisk", "quobyte", "rbd", "vsphereVolume"}) {
    if (volume["spec"].Has(type)) return;
  }
  causes.push_back(
      api::ForbiddenCause("metadata.annotations." + key, "may not specify mount options for this volume type"));
}

FieldCauses Validate(const Value& object) {
  const Value& spec = object["spec"];
  FieldCauses causes;
  const Checked checked(spec, "spec", causes);
  CheckAccessModes(checked, "");
  const Value& capacity = spec["capacity"];
  if (capacity.empty()) causes.push_back(api::RequiredCause("spec.capacity"));
  if (!capacity.Has("storage") || capacity.size() > 1)
    causes.push_back(api::NotSupportedCause("spec.capacity", capacity, {"storage"}));
  for (const api::Member& amount : capacity.members()) {
    CheckStorageAmount(checked["capacity"].Entry(amount.key.text()));
  }
  CheckVolumeSource(spec, causes);
  const Value& affinity = spec["nodeAffinity"];
  if (affinity.is_object() && !affinity.Has("required")) {
    causes.push_back(api::RequiredCause("spec.nodeAffinity.required", "must specify required node constraints"));
  } else if (affinity.is_object()) {
    CheckNodeSelector(checked["nodeAffinity"]["required"]);
  } else if (spec.Has("local")) {
    causes.push_back(api::RequiredCause("spec.nodeAffinity", "Local volume requires node affinity"));
  }
  if (IsRoot(spec["hostPath"]["path"].AsString()) && spec["persistentVolumeReclaimPolicy"] == Value("Recycle")) {
    causes.push_back(
        api::ForbiddenCause("spec.persistentVolumeReclaimPolicy", "may not be 'recycle' for a hostPath mount of '/'"));
  }
  CheckClassNames(checked);
  CheckOptionsAnnotation(object, causes);
  const Value& attributes = spec["volumeAttributesClassName"];
  if (!attributes.is_null() && attributes.empty()) {
    causes.push_back(api::RequiredCause("spec.volumeAttributesClassName", "an empty string is disallowed"));
  }
  if (!attributes.is_null() && !spec.Has("csi")) {
    causes.push_back(api::RequiredCause("spec.csi", "has to be specified when using volumeAttributesClassName"));
  }
  return causes;
}

// Labels of nodes that got a name without "beta" may be replaced by that.
Value WithStableLabels(const Value& affinity) {
  static const std::vector<std::pair<std::string_view, std::string_view>> kStable = {
      {"failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"},
      {"failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"},
      {"beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"},
      {"beta.kubernetes.io/arch", "kubernetes.io/arch"},
      {"beta.kubernetes.io/os", "kubernetes.io/os"}};
  std::string text = api::ToJson(affinity);
  for (const auto& [beta, stable] : kStable) {
    for (size_t at = text.find(Quote(beta)); at != std::string::npos; at = text.find(Quote(beta))) {
      text.replace(at, beta.size() + 2, Quote(stable));
    }
  }
  return *api::ParseJson(text);
}

FieldCauses ValidateUpdate(const Value& object, const Value& old) {
  const Value& spec = object["spec"];
  const Value& before = old["spec"];
  FieldCauses causes;
  Value source = VolumeSourceOf(spec);
  // The secret for growing may be named later.
  constexpr std::string_view kExpandSecret = "controllerExpandSecretRef";
  if (before["csi"].is_object() && !before["csi"].Has(kExpandSecret)) source = source.Without({"csi", kExpandSecret});
  if (source != VolumeSourceOf(before)) {
    causes.push_back(
        api::ForbiddenCause("spec.persistentvolumesource", "spec.persistentvolumesource is immutable after creation"));
  }
  if (spec["volumeMode"] != before["volumeMode"]) {
    causes.push_back(api::InvalidCause("volumeMode", spec["volumeMode"], "field is immutable"));
  }
  const Value& affinity = before["nodeAffinity"];
  if (!affinity.is_null() && spec["nodeAffinity"] != affinity && spec["nodeAffinity"] != WithStableLabels(affinity)) {
    causes.push_back(api::InvalidCause("nodeAffinity", spec["nodeAffinity"], "field is immutable"));
  }
  if (before.Has("volumeAttributesClassName") && !spec.Has("volumeAttributesClassName")) {
    causes.push_back(
        api::ForbiddenCause("spec.volumeAttributesClassName", "update from non-nil value to nil is forbidden"));
  }
  return causes;
}

}  // namespace

void CheckAccessModes(const Checked& spec, std::string_view missing) {
  static const std::vector<std::string> kModes = {"ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"};
  const Checked modes = spec["accessModes"];
  if (modes.empty()) modes.Required(missing);
  bool one_pod = false;
  for (const Checked& mode : modes) {
    one_pod |= mode.text() == "ReadWriteOncePod";
    if (std::find(kModes.begin(), kModes.end(), mode.text()) == kModes.end()) {
      modes.Holding(mode.value()).NotSupported(kModes);
    }
  }
  if (one_pod && modes.size() > 1) modes.Forbidden("may not use ReadWriteOncePod with other access modes");
}

void CheckStorageAmount(const Checked& amount) {
  if (api::Quantity::OrZero(amount.value()).Sign() <= 0) amount.Invalid("must be greater than zero");
}

void CheckClassNames(const Checked& spec) {
  for (const char* field : {"storageClassName", "volumeAttributesClassName"}) {
    if (!spec[field].empty()) spec[field].Invalid(api::CheckDns1123Subdomain(spec[field].text()));
  }
}

Value WithFinalizer(const Value& object, std::string_view finalizer) {
  const Value& finalizers = object["metadata"]["finalizers"];
  for (const Value& each : finalizers.items()) {
    if (each.AsString() == finalizer) return object;
  }
  return object.With({"metadata", "finalizers"}, finalizers.Append(finalizer));
}

KindHooks PersistentVolumeHooks() {
  return {.prepare_create = PrepareCreate,
          .prepare_status = PrepareStatus,
          .admit_create = AdmitCreate,
          .validate = Validate,
          .validate_update = ValidateUpdate,
          .warn = WarnOfVolume,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
