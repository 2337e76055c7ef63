#include "conformance/behaviours/api/kinds.h"

#include <algorithm>

#include "conformance/guest/served_release.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/schema.h"
#include "reference/base/check.h"
#include "reference/base/kubernetes_version.h"

namespace kp::conformance {
namespace {

// Requests for certificates, in PEM and in DER, and a root certificate.
constexpr char kRequest[] =
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlISE1IQUNBUUF3RGpFTU1Bb0dBMVVFQXd3RFlXNXVNRmt3RXdZSEtvWkl6ajBD"
    "QVFZSUtvWkl6ajBEQVFjRApRZ0FFS2pSdW1rcG1LOXFYMWhITVN1ZFd4ZE45RDNmdmF4Zm95WVcycENRNlQ2U0Z6TnZaUVptT3R3eFdoVGNaCnRX"
    "ajZjKzMzVm9Ka1FDV0JkUzF0SmRWV2lxQUFNQW9HQ0NxR1NNNDlCQU1DQTBjQU1FUUNJRjFNUGo0N0JQT3YKak5GM2V2NExQaVRnTFAyZCt2Yk03"
    "dDFrUW1XZEdoT3RBaUE3c0k4SWlwVFNocEloYzFCQks4ZkdrbFlWS2VpbgozWlR6RUhJV1JhV2NQUT09Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJF"
    "UVVFU1QtLS0tLQo=";
constexpr char kPodRequest[] =
    "MIG6MGICAQAwADBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCo0bppKZival9YRzErnVsXTfQ9372sX6MmFtqQkOk+khczb2UGZjrcMVoU3GbVo"
    "+nPt91aCZEAlgXUtbSXVVoqgADAKBggqhkjOPQQDAgNIADBFAiEAyTMvfyCVfhzRBrYe2/ebuVj0+u0LPp4wVZyZ4DIm8iYCIAVMD5YOdcLy6ZCv"
    "6G6/nxVhcgHRtkeuJpEg8HLn2Vt9";
constexpr char kRoot[] =
    "-----BEGIN CERTIFICATE-----\n"
    "MIIBdTCCARugAwIBAgIUPBkqjilTu3QnUoyJ3klVSQhtw8AwCgYIKoZIzj0EAwIw\n"
    "DzENMAsGA1UEAwwEcm9vdDAgFw0yNjEyMjEyMTE3MTdaGA8yMTI2MTEyNzIxMTcx\n"
    "N1owDzENMAsGA1UEAwwEcm9vdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCo0\n"
    "bppKZival9YRzErnVsXTfQ9372sX6MmFtqQkOk+khczb2UGZjrcMVoU3GbVo+nPt\n"
    "91aCZEAlgXUtbSXVVoqjUzBRMB0GA1UdDgQWBBRAWTBJJfOUJtlMemHVqwWo2NAc\n"
    "GDAfBgNVHSMEGDAWgBRAWTBJJfOUJtlMemHVqwWo2NAcGDAPBgNVHRMBAf8EBTAD\n"
    "AQH/MAoGCCqGSM49BAMCA0gAMEUCIBpQA0USl+30UQ5yeLpW++7/2F/Lu8+qEY2N\n"
    "MrUocDwGAiEA/kGqVHwAyogmxfdO21EZ469qvjHhTIAk53Y1BgfUSe4=\n"
    "-----END CERTIFICATE-----\n";

constexpr char kPodTemplate[] =
    "template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}], nodeSelector: {no: node}";
constexpr char kRule[] = "{operations: [CREATE], apiGroups: [example.com], apiVersions: [v1], resources: [dreams]}";
constexpr char kCondition[] =
    "{conditions: [{type: Tested, status: 'True', reason: Tested, message: '', lastTransitionTime: "
    "'2026-01-01T00:00:00Z'}]}";

struct Text {
  const client::Resource& resource;
  const char* kind;
  std::string fields;
  std::string status = "";
};

std::vector<Text> Workloads() {
  const std::string pods = std::string("{selector: {matchLabels: {a: b}}, ") + kPodTemplate;
  const std::string once = std::string("{suspend: true, ") + kPodTemplate + ", restartPolicy: Never}}}";
  return {
      {client::kStatefulSets, "StatefulSet", "spec: " + pods + "}}, replicas: 0, serviceName: s}", "{replicas: 3}"},
      {client::kDaemonSets, "DaemonSet", "spec: " + pods + "}}}", "{numberReady: 3}"},
      {client::kReplicationControllers, "ReplicationController",
       std::string("spec: {selector: {a: b}, replicas: 0, ") + kPodTemplate + "}}}", "{replicas: 3}"},
      {client::kPodTemplates, "PodTemplate", std::string(kPodTemplate) + "}}"},
      {client::kControllerRevisions, "ControllerRevision", "revision: 1, data: {}"},
      {client::kJobs, "Job", "spec: " + once, "{active: 3}"},
      {client::kCronJobs, "CronJob", "spec: {schedule: '@yearly', suspend: true, jobTemplate: {spec: " + once + "}}",
       "{lastScheduleTime: '2026-01-01T00:00:00Z'}"},
      {client::kPodDisruptionBudgets, "PodDisruptionBudget", "spec: {minAvailable: 1}", "{expectedPods: 3}"},
      {client::kHorizontalPodAutoscalers, "HorizontalPodAutoscaler",
       "spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: example.com/v1, kind: Dream, name: a}}",
       "{currentReplicas: 3}"},
  };
}

std::vector<Text> Networks() {
  return {
      {client::kNetworkPolicies, "NetworkPolicy", "spec: {podSelector: {matchLabels: {no: pod}}}"},
      {client::kIngresses, "Ingress",
       "spec: {ingressClassName: none.example.com, defaultBackend: {service: {name: a, port: {number: 1}}}}",
       "{loadBalancer: {ingress: [{ip: 192.0.2.1}]}}"},
      {client::kIngressClasses, "IngressClass", "spec: {controller: example.com/none}"},
      {client::kIPAddresses, "IPAddress", "spec: {parentRef: {resource: dreams, name: a}}"},
      {client::kServiceCIDRs, "ServiceCIDR", "spec: {cidrs: [192.0.2.0/24]}", kCondition},
  };
}

std::vector<Text> Certificates() {
  const std::string signer = "signerName: example.com/none, ";
  const std::string who =
      "podName: a, podUID: a, serviceAccountName: a, serviceAccountUID: a, nodeName: a, nodeUID: a, ";
  return {
      {client::kCertificateSigningRequests, "CertificateSigningRequest",
       "spec: {" + signer + "usages: [client auth], request: " + kRequest + "}",
       "{conditions: [{type: Failed, status: 'True'}]}"},
      {client::kClusterTrustBundles, "ClusterTrustBundle", "spec: {}"},
      {client::kPodCertificateRequests, "PodCertificateRequest",
       "spec: {" + signer + who + "stubPKCS10Request: " + kPodRequest + "}",
       "{conditions: [{type: Denied, status: 'True', reason: Tested, message: '', lastTransitionTime: "
       "'2026-01-01T00:00:00Z'}]}"},
  };
}

std::vector<Text> Storage() {
  return {
      {client::kVolumeAttachments, "VolumeAttachment",
       "spec: {attacher: none.example.com, nodeName: none, source: {persistentVolumeName: none}}", "{attached: true}"},
      {client::kCSIDrivers, "CSIDriver", "spec: {}"},
      {client::kCSINodes, "CSINode", "spec: {drivers: []}"},
      {client::kCSIStorageCapacities, "CSIStorageCapacity", "storageClassName: none"},
      {client::kVolumeAttributesClasses, "VolumeAttributesClass",
       "driverName: none.example.com, parameters: {speed: high}"},
      {client::kStorageVersionMigrations, "StorageVersionMigration",
       "spec: {resource: {group: example.com, resource: dreams}}", "{resourceVersion: '7'}"},
  };
}

std::vector<Text> Requests() {
  const std::string rules = std::string("{resourceRules: [") + kRule + "]}";
  const std::string flow = "{conditions: [{type: Dangling, status: 'False'}]}";
  return {
      {client::kFlowSchemas, "FlowSchema", "spec: {matchingPrecedence: 9999, priorityLevelConfiguration: {name: none}}",
       flow},
      {client::kPriorityLevelConfigurations, "PriorityLevelConfiguration",
       "spec: {type: Limited, limited: {limitResponse: {type: Reject}}}", flow},
      {client::kAPIServices, "APIService", "spec: {version: v1, groupPriorityMinimum: 1, versionPriority: 1}", flow},
      {client::kValidatingWebhookConfigurations, "ValidatingWebhookConfiguration", "webhooks: []"},
      {client::kMutatingWebhookConfigurations, "MutatingWebhookConfiguration", "webhooks: []"},
      {client::kValidatingAdmissionPolicies, "ValidatingAdmissionPolicy",
       "spec: {matchConstraints: " + rules + ", validations: [{expression: 'true'}]}", "{observedGeneration: 3}"},
      {client::kValidatingAdmissionPolicyBindings, "ValidatingAdmissionPolicyBinding",
       "spec: {policyName: none, validationActions: [Audit]}"},
      {client::kMutatingAdmissionPolicies, "MutatingAdmissionPolicy",
       "spec: {reinvocationPolicy: Never, matchConstraints: " + rules +
           ", mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: \"add\", path: \"/data\", "
           "value: {}}]'}}]}"},
      {client::kMutatingAdmissionPolicyBindings, "MutatingAdmissionPolicyBinding", "spec: {policyName: none}"},
  };
}

std::vector<Text> Devices() {
  const std::string claim = "{devices: {requests: [{name: a, exactly: {deviceClassName: none}}]}}";
  return {
      {client::kResourceClaims, "ResourceClaim", "spec: " + claim,
       "{allocation: {devices: {results: [{request: a, driver: none.example.com, pool: p, device: d}]}}}"},
      {client::kResourceClaimTemplates, "ResourceClaimTemplate", "spec: {spec: " + claim + "}"},
      {client::kDeviceClasses, "DeviceClass", "spec: {}"},
      {client::kResourceSlices, "ResourceSlice",
       "spec: {driver: none.example.com, nodeName: none, pool: {name: p, resourceSliceCount: 1}}"},
      {client::kDeviceTaintRules, "DeviceTaintRule",
       "spec: {deviceSelector: {driver: none.example.com}, taint: {key: a, effect: None}}", kCondition},
  };
}

// Those that most tests are about.
std::vector<Text> Usual() {
  const std::string pods = std::string("{replicas: 0, selector: {matchLabels: {a: b}}, ") + kPodTemplate + "}}}";
  const std::string claim = "accessModes: [ReadWriteOnce], storageClassName: none.example.com";
  const std::string rule = "rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]";
  const std::string role = "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ";
  return {
      {client::kConfigMaps, "ConfigMap", "data: {a: b}"},
      {client::kSecrets, "Secret", "stringData: {a: b}"},
      {client::kServiceAccounts, "ServiceAccount", ""},
      {client::kEndpoints, "Endpoints", ""},
      {client::kEndpointSlices, "EndpointSlice", "addressType: IPv4, endpoints: []"},
      {client::kLeases, "Lease", "spec: {holderIdentity: me}"},
      {client::kPods, "Pod", "spec: {containers: [{name: c, image: i}], nodeSelector: {no: node}}", kCondition},
      {client::kReplicaSets, "ReplicaSet", "spec: " + pods, "{replicas: 3}"},
      {client::kDeployments, "Deployment", "spec: " + pods, "{replicas: 3}"},
      {client::kServices, "Service", "spec: {ports: [{port: 80}]}", kCondition},
      {client::kLimitRanges, "LimitRange", "spec: {limits: [{type: Pod, max: {cpu: '64'}}]}"},
      {client::kResourceQuotas, "ResourceQuota", "spec: {hard: {configmaps: '100'}}", "{hard: {configmaps: '99'}}"},
      {client::kPersistentVolumeClaims, "PersistentVolumeClaim",
       "spec: {" + claim + ", resources: {requests: {storage: 1Ti}}}", "{phase: Lost}"},
      {client::kPersistentVolumes, "PersistentVolume",
       "spec: {" + claim +
           ", capacity: {storage: 1Mi}, persistentVolumeReclaimPolicy: Retain, "
           "csi: {driver: none.example.com, volumeHandle: a}}",
       "{phase: Failed}"},
      {client::kStorageClasses, "StorageClass", "provisioner: none.example.com"},
      {client::kPriorityClasses, "PriorityClass", "value: 1"},
      {client::kRuntimeClasses, "RuntimeClass", "handler: none"},
      {client::kRoles, "Role", rule},
      {client::kClusterRoles, "ClusterRole", rule},
      {client::kRoleBindings, "RoleBinding", role + "Role, name: none}"},
      {client::kClusterRoleBindings, "ClusterRoleBinding", role + "ClusterRole, name: none}"},
      {client::kNodes, "Node", "spec: {unschedulable: true, taints: [{key: kubeproof.test/none, effect: NoExecute}]}",
       kCondition},
  };
}

// An event about nothing, in each of the two groups.
std::vector<Text> Events(const std::string& ns) {
  static const client::Resource kNewEvents{"events.k8s.io", "v1", "events"};
  const std::string about = ": {kind: ConfigMap, name: a, namespace: " + ns + "}, reason: Tested, type: Normal";
  return {{client::kEvents, "Event", "involvedObject" + about},
          {kNewEvents, "Event",
           "regarding" + about +
               ", action: Test, eventTime: '2026-01-01T00:00:00.000000Z', "
               "reportingController: example.com/none, reportingInstance: a"}};
}

Value Parsed(const std::string& yaml) {
  const Result<Value> value = api::ParseYaml(yaml);
  CHECK(value.ok()) << yaml << ": " << value.status().message();
  return *value;
}

// An IPAddress is called as it is.
std::string AnyAddress(Context& t) { return "192.0.2." + std::to_string(t.random().Below(256)); }

KindSample SampleOf(Context& t, const Text& text) {
  const std::string mark = t.UniqueName("kind");
  const std::string_view kind = text.kind;
  const std::string name = kind == "IPAddress" ? AnyAddress(t) : kind == "APIService" ? "v1." + mark : mark;
  Value object = Parsed("{" + text.fields + "}")
                     .With("apiVersion", text.resource.GroupVersion())
                     .With("kind", text.kind)
                     .With("metadata", Obj({{"name", name}, {"labels", Obj({{"kp", mark}})}}));
  if (object["kind"] == Value("ClusterTrustBundle")) object = object.With({"spec", "trustBundle"}, kRoot);
  if (kind == "APIService") object = object.With({"spec", "group"}, mark);
  if (kind == "ServiceCIDR" && IsRemote(t) && t.cluster().Has("disruption")) {
    // The Services of others would get addresses of a new range, and keep it from being deleted.
    object = object.With("spec", t.MustGet(client::kServiceCIDRs, "kubernetes")["spec"]);
  }
  return {text.resource, object, text.status.empty() ? Value() : Parsed(text.status)};
}

// Those whose kind the cluster's release has.
void AddSamples(Context& t, const std::vector<Text>& texts, std::vector<KindSample>& samples) {
  const int64_t release = ServedRelease(t.cluster().ServerIdentity()).value_or(kNewestRelease);
  const api::Registry& registry =
      api::RegistryOf(static_cast<int>(std::clamp<int64_t>(release, kOldestRelease, kNewestRelease)));
  for (const Text& text : texts) {
    const api::GroupVersionKind gvk{std::string(text.resource.group), std::string(text.resource.version), text.kind};
    if (registry.FindKind(gvk) == nullptr) continue;
    const KindSample sample = SampleOf(t, text);
    if (!IsRemote(t) || !IsClusterWide(sample) || t.cluster().Has("disruption")) samples.push_back(sample);
  }
}

}  // namespace

bool IsClusterWide(const KindSample& sample) {
  const client::Resource& kind = sample.resource;
  return kind == client::kNodes || kind == client::kServiceCIDRs || kind == client::kIPAddresses;
}

std::vector<KindSample> KindSamples(Context& t) {
  std::vector<KindSample> samples;
  for (const auto& texts : {Workloads(), Networks(), Certificates(), Storage(), Requests(), Devices()}) {
    AddSamples(t, texts, samples);
  }
  return samples;
}

std::vector<KindSample> AllKindSamples(Context& t) {
  std::vector<KindSample> samples = KindSamples(t);
  for (const auto& texts : {Usual(), Events(t.ns())}) AddSamples(t, texts, samples);
  return samples;
}

}  // namespace kp::conformance
