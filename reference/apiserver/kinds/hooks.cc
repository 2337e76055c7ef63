#include "reference/apiserver/kinds/hooks.h"

#include <array>
#include <utility>

#include "reference/api/custom_schema.h"
#include "reference/apiserver/custom/object_rules.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

// Each in the file of its kind.
KindHooks ApiServiceHooks();
KindHooks CertificateSigningRequestHooks();
KindHooks ClusterTrustBundleHooks();
KindHooks ComponentStatusHooks();
KindHooks ConfigMapHooks();
KindHooks ControllerRevisionHooks();
KindHooks CoreEventHooks();
KindHooks CronJobHooks();
KindHooks CsiDriverHooks();
KindHooks CsiNodeHooks();
KindHooks CsiStorageCapacityHooks();
KindHooks CustomResourceDefinitionHooks();
KindHooks DaemonSetHooks();
KindHooks DeploymentHooks();
KindHooks DeviceClassHooks();
KindHooks DeviceTaintRuleHooks();
KindHooks EndpointSliceHooks();
KindHooks EndpointsHooks();
KindHooks EventHooks();
KindHooks FlowSchemaHooks();
KindHooks HorizontalPodAutoscalerHooks();
KindHooks IngressClassHooks();
KindHooks IngressHooks();
KindHooks IpAddressHooks();
KindHooks JobHooks();
KindHooks LeaseHooks();
KindHooks LimitRangeHooks();
KindHooks MutatingAdmissionPolicyBindingHooks();
KindHooks MutatingAdmissionPolicyHooks();
KindHooks NamespaceHooks();
KindHooks NetworkPolicyHooks();
KindHooks NodeHooks();
KindHooks PersistentVolumeClaimHooks();
KindHooks PersistentVolumeHooks();
KindHooks PodCertificateRequestHooks();
KindHooks PodDisruptionBudgetHooks();
KindHooks PodHooks();
KindHooks PodTemplateHooks();
KindHooks PriorityClassHooks();
KindHooks PriorityLevelConfigurationHooks();
KindHooks ReplicaSetHooks();
KindHooks ReplicationControllerHooks();
KindHooks ResourceClaimHooks();
KindHooks ResourceClaimTemplateHooks();
KindHooks ResourceQuotaHooks();
KindHooks ResourceSliceHooks();
KindHooks RoleBindingHooks();
KindHooks RoleHooks();
KindHooks RuntimeClassHooks();
KindHooks SecretHooks();
KindHooks ServiceAccountHooks();
KindHooks ServiceCidrHooks();
KindHooks ServiceHooks();
KindHooks StatefulSetHooks();
KindHooks StorageClassHooks();
KindHooks StorageVersionMigrationHooks();
KindHooks ValidatingAdmissionPolicyBindingHooks();
KindHooks ValidatingAdmissionPolicyHooks();
KindHooks VolumeAttachmentHooks();
KindHooks VolumeAttributesClassHooks();
KindHooks WebhookConfigurationHooks();

// tidy: allow function-size, because it is a table with a line for each kind
static const KindHooks& FindHooks(const api::Kind& kind) {
  using GroupAndKind = std::pair<std::string_view, std::string_view>;
  constexpr std::string_view kRbac = "rbac.authorization.k8s.io";
  static const auto* hooks = new std::map<GroupAndKind, KindHooks>{
      {{"", "ComponentStatus"}, ComponentStatusHooks()},
      {{"", "ConfigMap"}, ConfigMapHooks()},
      {{"", "Endpoints"}, EndpointsHooks()},
      {{"", "Event"}, CoreEventHooks()},
      {{"", "LimitRange"}, LimitRangeHooks()},
      {{"", "Namespace"}, NamespaceHooks()},
      {{"", "Node"}, NodeHooks()},
      {{"", "PersistentVolume"}, PersistentVolumeHooks()},
      {{"", "PersistentVolumeClaim"}, PersistentVolumeClaimHooks()},
      {{"", "Pod"}, PodHooks()},
      {{"", "PodTemplate"}, PodTemplateHooks()},
      {{"", "ReplicationController"}, ReplicationControllerHooks()},
      {{"", "ResourceQuota"}, ResourceQuotaHooks()},
      {{"", "Secret"}, SecretHooks()},
      {{"", "Service"}, ServiceHooks()},
      {{"", "ServiceAccount"}, ServiceAccountHooks()},
      {{"admissionregistration.k8s.io", "MutatingAdmissionPolicy"}, MutatingAdmissionPolicyHooks()},
      {{"admissionregistration.k8s.io", "MutatingAdmissionPolicyBinding"}, MutatingAdmissionPolicyBindingHooks()},
      {{"admissionregistration.k8s.io", "MutatingWebhookConfiguration"}, WebhookConfigurationHooks()},
      {{"admissionregistration.k8s.io", "ValidatingAdmissionPolicy"}, ValidatingAdmissionPolicyHooks()},
      {{"admissionregistration.k8s.io", "ValidatingAdmissionPolicyBinding"}, ValidatingAdmissionPolicyBindingHooks()},
      {{"admissionregistration.k8s.io", "ValidatingWebhookConfiguration"}, WebhookConfigurationHooks()},
      {{"apiextensions.k8s.io", "CustomResourceDefinition"}, CustomResourceDefinitionHooks()},
      {{"apiregistration.k8s.io", "APIService"}, ApiServiceHooks()},
      {{"apps", "ControllerRevision"}, ControllerRevisionHooks()},
      {{"apps", "DaemonSet"}, DaemonSetHooks()},
      {{"apps", "Deployment"}, DeploymentHooks()},
      {{"apps", "ReplicaSet"}, ReplicaSetHooks()},
      {{"apps", "StatefulSet"}, StatefulSetHooks()},
      {{"autoscaling", "HorizontalPodAutoscaler"}, HorizontalPodAutoscalerHooks()},
      {{"batch", "CronJob"}, CronJobHooks()},
      {{"batch", "Job"}, JobHooks()},
      {{"certificates.k8s.io", "CertificateSigningRequest"}, CertificateSigningRequestHooks()},
      {{"certificates.k8s.io", "ClusterTrustBundle"}, ClusterTrustBundleHooks()},
      {{"certificates.k8s.io", "PodCertificateRequest"}, PodCertificateRequestHooks()},
      {{"coordination.k8s.io", "Lease"}, LeaseHooks()},
      {{"discovery.k8s.io", "EndpointSlice"}, EndpointSliceHooks()},
      {{"events.k8s.io", "Event"}, EventHooks()},
      {{"flowcontrol.apiserver.k8s.io", "FlowSchema"}, FlowSchemaHooks()},
      {{"flowcontrol.apiserver.k8s.io", "PriorityLevelConfiguration"}, PriorityLevelConfigurationHooks()},
      {{"networking.k8s.io", "IPAddress"}, IpAddressHooks()},
      {{"networking.k8s.io", "Ingress"}, IngressHooks()},
      {{"networking.k8s.io", "IngressClass"}, IngressClassHooks()},
      {{"networking.k8s.io", "NetworkPolicy"}, NetworkPolicyHooks()},
      {{"networking.k8s.io", "ServiceCIDR"}, ServiceCidrHooks()},
      {{"node.k8s.io", "RuntimeClass"}, RuntimeClassHooks()},
      {{"policy", "PodDisruptionBudget"}, PodDisruptionBudgetHooks()},
      {{kRbac, "ClusterRole"}, RoleHooks()},
      {{kRbac, "ClusterRoleBinding"}, RoleBindingHooks()},
      {{kRbac, "Role"}, RoleHooks()},
      {{kRbac, "RoleBinding"}, RoleBindingHooks()},
      {{"resource.k8s.io", "DeviceClass"}, DeviceClassHooks()},
      {{"resource.k8s.io", "DeviceTaintRule"}, DeviceTaintRuleHooks()},
      {{"resource.k8s.io", "ResourceClaim"}, ResourceClaimHooks()},
      {{"resource.k8s.io", "ResourceClaimTemplate"}, ResourceClaimTemplateHooks()},
      {{"resource.k8s.io", "ResourceSlice"}, ResourceSliceHooks()},
      {{"scheduling.k8s.io", "PriorityClass"}, PriorityClassHooks()},
      {{"storage.k8s.io", "CSIDriver"}, CsiDriverHooks()},
      {{"storage.k8s.io", "CSINode"}, CsiNodeHooks()},
      {{"storage.k8s.io", "CSIStorageCapacity"}, CsiStorageCapacityHooks()},
      {{"storage.k8s.io", "StorageClass"}, StorageClassHooks()},
      {{"storage.k8s.io", "VolumeAttachment"}, VolumeAttachmentHooks()},
      {{"storage.k8s.io", "VolumeAttributesClass"}, VolumeAttributesClassHooks()},
      {{"storagemigration.k8s.io", "StorageVersionMigration"}, StorageVersionMigrationHooks()},
  };
  static const auto* none = new KindHooks();
  static const auto* custom = new KindHooks(CustomObjectHooks());
  if (api::CustomMessageOf(kind) != nullptr) return *custom;
  const auto it = hooks->find({kind.gvk.group, kind.gvk.kind});
  return it == hooks->end() ? *none : it->second;
}

// A request asks for the same kind dozens of times.
const KindHooks& HooksOf(const api::Kind& kind) {
  static std::array<std::pair<const api::Kind*, const KindHooks*>, 32> recent;
  auto& entry = recent[(reinterpret_cast<uintptr_t>(&kind) * 0x9e3779b97f4a7c15ULL) >> 59];
  if (entry.first == &kind) return *entry.second;
  // Only the built-in kinds keep their addresses.
  if (api::BuiltinRegistry().FindKind(kind.gvk) != &kind) return FindHooks(kind);
  entry = {&kind, &FindHooks(kind)};
  return *entry.second;
}

api::Value HookContext::Find(const ObjectKey& key) const {
  if (const WatchCache::Entry* cached = storage->Cache(*key.kind).Find(key.CacheKey())) return cached->object;
  if (fetched == nullptr) return {};
  const auto it = fetched->find(key.StoreKey());
  return it == fetched->end() ? api::Value() : it->second;
}

}  // namespace kp::apiserver
