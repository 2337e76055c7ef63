// Source: kubernetes pkg/api/persistentvolume/util.go GetWarningsForPersistentVolume, pkg/api/persistentvolumeclaim
// GetWarningsForPersistentVolumeClaim, pkg/api/storage GetWarningsForStorageClass.
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kClass = "volume.beta.kubernetes.io/storage-class";
constexpr std::string_view kOptions = "volume.beta.kubernetes.io/mount-options";

void WarnOfOldClass(const Checked& annotations, Warnings& out) {
  if (annotations.value().Has(kClass)) {
    out.Say(annotations.Entry(kClass), R"(deprecated since v1.8; use "storageClassName" attribute instead)");
  }
}

}  // namespace

std::vector<std::string> WarnOfVolume(const Value& object, const Value& /*old*/) {
  api::FieldCauses causes;
  Warnings out;
  const Checked annotations(object["metadata"]["annotations"], "metadata.annotations", causes);
  WarnOfOldClass(annotations, out);
  if (annotations.value().Has(kOptions)) {
    out.Say(annotations.Entry(kOptions), R"(deprecated since v1.31; use "mountOptions" attribute instead)");
  }
  const Checked spec(object["spec"], "spec", causes);
  if (spec["persistentVolumeReclaimPolicy"].text() == "Recycle") {
    out.Say(spec["persistentVolumeReclaimPolicy"],
            "The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic "
            "provisioning.");
  }
  for (const Checked& term : spec["nodeAffinity"]["required"]["nodeSelectorTerms"]) {
    for (const Checked& expression : term["matchExpressions"]) WarnOfNodeLabel(expression["key"], out);
  }
  for (const char* source : {"cephfs", "photonPersistentDisk", "scaleIO", "storageos", "glusterfs", "rbd"}) {
    if (spec[source].is_set()) WarnOfVolumeSource(spec, source, out);
  }
  return out.texts;
}

std::vector<std::string> WarnOfClaim(const Value& object, const Value& /*old*/) {
  api::FieldCauses causes;
  Warnings out;
  WarnOfOldClass(Checked(object["metadata"]["annotations"], "metadata.annotations", causes), out);
  WarnOfClaimSpec(Checked(object["spec"], "spec", causes), out);
  return out.texts;
}

void WarnOfClaimSpec(const Checked& spec, Warnings& out) {
  for (const char* amounts : {"requests", "limits"}) WarnOfFraction(spec["resources"][amounts].Entry("storage"), out);
}

std::vector<std::string> WarnOfStorageClass(const Value& object, const Value& /*old*/) {
  api::FieldCauses causes;
  Warnings out;
  for (const Checked& topology : Checked(object["allowedTopologies"], "allowedTopologies", causes)) {
    for (const Checked& label : topology["matchLabelExpressions"]) {
      const std::string_view about = AboutNodeLabel(label["key"].text());
      if (!about.empty()) out.Say(label["key"], about);
    }
  }
  return out.texts;
}

}  // namespace kp::apiserver
