// Enums that the OpenAPI documents list but the schemas do not enforce, because a hook checks them or nothing does.
// Source: /openapi/v3 of kube-apiserver 1.34.3.
#pragma once

#include <string_view>

namespace kp::api {

struct DocumentedEnum {
  std::string_view type;  // the end of its OpenAPI name
  std::string_view field;
  std::string_view values;  // separated by commas
};

inline constexpr std::string_view kSignals =
    "SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,"
    "SIGPOLL,SIGPROF,SIGPWR,SIGQUIT,SIGRTMAX,SIGRTMAX-1,SIGRTMAX-10,SIGRTMAX-11,SIGRTMAX-12,SIGRTMAX-13,"
    "SIGRTMAX-14,SIGRTMAX-2,SIGRTMAX-3,SIGRTMAX-4,SIGRTMAX-5,SIGRTMAX-6,SIGRTMAX-7,SIGRTMAX-8,SIGRTMAX-9,SIGRTMIN,"
    "SIGRTMIN+1,SIGRTMIN+10,SIGRTMIN+11,SIGRTMIN+12,SIGRTMIN+13,SIGRTMIN+14,SIGRTMIN+15,SIGRTMIN+2,SIGRTMIN+3,"
    "SIGRTMIN+4,SIGRTMIN+5,SIGRTMIN+6,SIGRTMIN+7,SIGRTMIN+8,SIGRTMIN+9,SIGSEGV,SIGSTKFLT,SIGSTOP,SIGSYS,SIGTERM,"
    "SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGVTALRM,SIGWINCH,SIGXCPU,"
    "SIGXFSZ";

inline constexpr DocumentedEnum kDocumentedEnums[] = {
    {"admissionregistration.v1.MatchResources", "matchPolicy", "Equivalent,Exact"},
    {"admissionregistration.v1.MutatingWebhook", "failurePolicy", "Fail,Ignore"},
    {"admissionregistration.v1.MutatingWebhook", "matchPolicy", "Equivalent,Exact"},
    {"admissionregistration.v1.MutatingWebhook", "sideEffects", "None,NoneOnDryRun,Some,Unknown"},
    {"admissionregistration.v1.RuleWithOperations", "operations", "*,CONNECT,CREATE,DELETE,UPDATE"},
    {"admissionregistration.v1.ValidatingAdmissionPolicyBindingSpec", "validationActions", "Audit,Deny,Warn"},
    {"admissionregistration.v1.ValidatingAdmissionPolicySpec", "failurePolicy", "Fail,Ignore"},
    {"admissionregistration.v1.ValidatingWebhook", "failurePolicy", "Fail,Ignore"},
    {"admissionregistration.v1.ValidatingWebhook", "matchPolicy", "Equivalent,Exact"},
    {"admissionregistration.v1.ValidatingWebhook", "sideEffects", "None,NoneOnDryRun,Some,Unknown"},
    {"apps.v1.StatefulSetSpec", "podManagementPolicy", "OrderedReady,Parallel"},
    {"apps.v1.StatefulSetUpdateStrategy", "type", "OnDelete,RollingUpdate"},
    {"batch.v1.JobSpec", "completionMode", "Indexed,NonIndexed"},
    {"batch.v1.JobSpec", "podReplacementPolicy", "Failed,TerminatingOrFailed"},
    {"batch.v1.PodFailurePolicyOnExitCodesRequirement", "operator", "In,NotIn"},
    {"batch.v1.PodFailurePolicyRule", "action", "Count,FailIndex,FailJob,Ignore"},
    {"certificates.v1.CertificateSigningRequestSpec", "usages",
     "any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital "
     "signature,email protection,encipher only,ipsec end system,ipsec tunnel,ipsec user,key agreement,key "
     "encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping"},
    {"core.v1.ContainerStatus", "stopSignal", kSignals},
    {"core.v1.Lifecycle", "stopSignal", kSignals},
    {"core.v1.ModifyVolumeStatus", "status", "InProgress,Infeasible,Pending"},
    {"core.v1.NamespaceStatus", "phase", "Active,Terminating"},
    {"core.v1.NodeSelectorRequirement", "operator", "DoesNotExist,Exists,Gt,In,Lt,NotIn"},
    {"core.v1.NodeStatus", "phase", "Pending,Running,Terminated"},
    {"core.v1.PersistentVolumeClaimSpec", "accessModes", "ReadOnlyMany,ReadWriteMany,ReadWriteOnce,ReadWriteOncePod"},
    {"core.v1.PersistentVolumeClaimStatus", "accessModes", "ReadOnlyMany,ReadWriteMany,ReadWriteOnce,ReadWriteOncePod"},
    {"core.v1.PersistentVolumeClaimStatus", "allocatedResourceStatuses",
     "ControllerResizeInProgress,ControllerResizeInfeasible,NodeResizeInProgress,NodeResizeInfeasible,"
     "NodeResizePending"},
    {"core.v1.PersistentVolumeClaimStatus", "phase", "Bound,Lost,Pending"},
    {"core.v1.PersistentVolumeSpec", "accessModes", "ReadOnlyMany,ReadWriteMany,ReadWriteOnce,ReadWriteOncePod"},
    {"core.v1.PersistentVolumeStatus", "phase", "Available,Bound,Failed,Pending,Released"},
    {"core.v1.PodStatus", "phase", "Failed,Pending,Running,Succeeded,Unknown"},
    {"core.v1.PodStatus", "qosClass", "BestEffort,Burstable,Guaranteed"},
    {"core.v1.PortStatus", "protocol", "SCTP,TCP,UDP"},
    {"core.v1.ResourceQuotaSpec", "scopes",
     "BestEffort,CrossNamespacePodAffinity,NotBestEffort,NotTerminating,PriorityClass,Terminating,"
     "VolumeAttributesClass"},
    {"core.v1.ScopedResourceSelectorRequirement", "operator", "DoesNotExist,Exists,In,NotIn"},
    {"core.v1.ScopedResourceSelectorRequirement", "scopeName",
     "BestEffort,CrossNamespacePodAffinity,NotBestEffort,NotTerminating,PriorityClass,Terminating,"
     "VolumeAttributesClass"},
    {"core.v1.Taint", "effect", "NoExecute,NoSchedule,PreferNoSchedule"},
    {"core.v1.VolumeMount", "mountPropagation", "Bidirectional,HostToContainer,None"},
    {"networking.v1.HTTPIngressPath", "pathType", "Exact,ImplementationSpecific,Prefix"},
    {"networking.v1.IngressPortStatus", "protocol", "SCTP,TCP,UDP"},
    {"networking.v1.NetworkPolicyPort", "protocol", "SCTP,TCP,UDP"},
    {"networking.v1.NetworkPolicySpec", "policyTypes", "Egress,Ingress"},
    {"resource.v1.DeviceTaint", "effect", "NoExecute,NoSchedule,None"},
    {"resource.v1.DeviceToleration", "effect", "NoExecute,NoSchedule,None"},
    {"resource.v1.DeviceToleration", "operator", "Equal,Exists"},
    {"storage.v1.StorageClass", "reclaimPolicy", "Delete,Recycle,Retain"},
    {"apiextensions.v1.ValidationRule", "reason",
     "FieldValueDuplicate,FieldValueForbidden,FieldValueInvalid,FieldValueRequired"},
};

}  // namespace kp::api
