#include "reference/apiserver/kinds/idle_fields.h"

#include <string_view>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/field_pattern.h"
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {
namespace {

struct IdleField {
  std::string_view pattern;
  std::string_view usual = {};  // in JSON: the value that asks for what happens anyway
};

constexpr IdleField kIdleInPods[] = {
    {"hostUsers", "true"},
    {"schedulingGroup|evictionResponders"},
    {"securityContext.seLinuxOptions|seLinuxChangePolicy"},
    {"securityContext.appArmorProfile.type", R"("Unconfined")"},
    {"containers|initContainers.securityContext.seLinuxOptions"},
    {"containers|initContainers.securityContext.appArmorProfile.type", R"("Unconfined")"},
    {"containers|initContainers.volumeMounts.bindMountOptions"},
    {"containers|initContainers.livenessProbe|readinessProbe|startupProbe.httpGet|grpc.protocol|mode"},
    {"containers|initContainers.lifecycle.postStart|preStop.httpGet.protocol"},
    {"volumes.emptyDir.mode"},
    {"volumes.secret|configMap|downwardAPI|projected.defaultUser"},
    {"volumes.secret|configMap|downwardAPI.items.user"},
    {"volumes.projected.sources.secret|configMap|downwardAPI.items.user"},
    {"volumes.projected.sources.serviceAccountToken|clusterTrustBundle|podCertificate.user"},
};

struct IdleInKind {
  std::string_view group;
  std::string_view kind;
  IdleField field;
};

constexpr std::string_view kResourceGroup = "resource.k8s.io";

constexpr IdleInKind kIdleInKinds[] = {
    {"", "Node", {"spec.podPreemptionPolicy"}},
    {"batch", "Job", {"spec.scheduling"}},
    {"batch", "CronJob", {"spec.jobTemplate.spec.scheduling"}},
    {"coordination.k8s.io", "Lease", {"spec.strategy|preferredHolder"}},
    {"flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration", {"spec.limited.borrowingLimitPercent", "0"}},
    {"flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration", {"spec.limited|exempt.lendablePercent", "0"}},
    {"storage.k8s.io", "CSIDriver", {"spec.seLinuxMount", "false"}},
    {"storage.k8s.io", "CSIDriver", {"spec.nodeAllocatableUpdatePeriodSeconds"}},
    {"storage.k8s.io", "VolumeAttachment", {"spec.source.inlineVolumeSpec"}},
    {kResourceGroup, "DeviceClass", {"spec.extendedResourceName"}},
    {kResourceGroup, "ResourceClaim", {"spec.devices.requests.exactly|firstAvailable.derivedAttributes"}},
    {kResourceGroup, "ResourceClaimTemplate", {"spec.spec.devices.requests.exactly|firstAvailable.derivedAttributes"}},
    {kResourceGroup, "ResourceSlice", {"spec.partitionTypeAttribute|skipNodeOperations"}},
    {kResourceGroup, "ResourceSlice", {"spec.devices.nodeAllocatableResources"}},
    {kResourceGroup, "ResourceSlice", {"spec.devices.attributes.*.ints|bools|strings|versions"}},
    {kResourceGroup, "ResourceSlice", {"spec.devices.consumesCounters.compatibilityGroups"}},
};

void WarnOfIdle(const Checked& part, const IdleField& idle, Warnings& out) {
  ForEachField(part, idle.pattern, [&](const Checked& field) {
    // Charts write "seLinuxOptions: {}" where they have nothing to say.
    const std::string text = api::ToJson(field.value());
    if (text != idle.usual && text != "{}" && text != "[]")
      out.Say(field, "is stored, but has no effect in this cluster");
  });
}

}  // namespace

std::vector<std::string> WarnOfIdleFields(const api::Kind& kind, const api::Value& object, const api::Value& old) {
  if (!old.is_null() && object["spec"] == old["spec"]) return {};
  api::FieldCauses causes;
  const Checked whole(object, "", causes);
  Warnings out;
  for (const IdleInKind& idle : kIdleInKinds) {
    if (idle.kind == kind.gvk.kind && idle.group == kind.gvk.group) WarnOfIdle(whole, idle.field, out);
  }
  const std::string_view pod_spec = PodSpecPattern(kind);
  if (pod_spec.empty()) return out.texts;
  ForEachField(whole, pod_spec, [&](const Checked& spec) {
    for (const IdleField& idle : kIdleInPods) WarnOfIdle(spec, idle, out);
  });
  return out.texts;
}

}  // namespace kp::apiserver
