# The API server functions that validate all kinds other than pods.
- id: "UP:RULE-META"
  words: Validation of labels, annotations, owner references and finalizers.
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/validation/objectmeta.go#ValidateObjectMetaAccessor"
- id: "UP:RULE-FINALIZERS"
  words: A finalizer without a domain must be a built-in one.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateKubeFinalizerName"
- id: "UP:RULE-NAMES"
  words: Validation of object names.
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/api/validation/generic.go#NameIsDNSSubdomain"
- id: "UP:RULE-SERVICE"
  words: Validation of Services, by type.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateService"
- id: "UP:RULE-SERVICE-NAME"
  words: Names of Services are DNS labels that can start with a digit.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateServiceCreate"
- id: "UP:RULE-SERVICE-IPS"
  words: Addresses and IP families of a Service must match.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateServiceClusterIPsRelatedFields"
- id: "UP:RULE-SERVICE-TRAFFIC"
  words: Settings for external traffic require a type that receives it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateServiceExternalTrafficPolicy"
- id: "UP:RULE-SERVICE-UPDATE"
  words: Immutable fields of a Service.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateServiceUpdate"
- id: "UP:RULE-SERVICE-STATUS"
  words: Validation of load balancer addresses.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateLoadBalancerStatus"
- id: "UP:RULE-SERVICE-TYPE"
  words: A Service loses the fields that its new type does not use.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/strategy.go#dropTypeDependentFields"
- id: "UP:RULE-SERVICE-FAMILIES"
  words: A headless Service without a selector has both IP families, whatever the cluster supports.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/alloc.go#initIPFamilyFields"
- id: "UP:RULE-SERVICE-DEFAULTS"
  words: Settings for session affinity are dropped when there is none.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/defaults.go#SetDefaults_Service"
- id: "UP:RULE-ENDPOINTS"
  words: Validation of addresses and ports of Endpoints.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateEndpointSubsets"
- id: "UP:RULE-SLICES"
  words: Validation of addresses, ports and topology of EndpointSlices.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/discovery/validation/validation.go#ValidateEndpointSlice"
- id: "UP:RULE-NODE"
  words: Validation of a Node's taints, pod CIDRs and resources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateNode"
- id: "UP:RULE-NODE-UPDATE"
  words: Immutable fields of a Node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateNodeUpdate"
- id: "UP:RULE-NODE-STATUS"
  words: A Node keeps the status with which it is created.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/node/strategy.go#PrepareForCreate"
- id: "UP:RULE-NAMESPACE"
  words: Validation of a Namespace's finalizers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateNamespace"
- id: "UP:RULE-CONFIGMAP"
  words: Validation of the entries of a ConfigMap.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateConfigMap"
- id: "UP:RULE-SECRET"
  words: Required entries of each type of Secret.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateSecret"
- id: "UP:RULE-QUOTA"
  words: Resources and scopes of a ResourceQuota.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateResourceQuotaSpec"
- id: "UP:RULE-LIMITS"
  words: Resources and values of a LimitRange.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateLimitRange"
- id: "UP:RULE-VOLUME"
  words: Validation of PersistentVolumes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePersistentVolumeSpec"
- id: "UP:RULE-VOLUME-UPDATE"
  words: Immutable fields of a PersistentVolume.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePersistentVolumeUpdate"
- id: "UP:RULE-CLAIM"
  words: Validation of PersistentVolumeClaims.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePersistentVolumeClaimSpec"
- id: "UP:RULE-CLAIM-UPDATE"
  words: Immutable fields of a PersistentVolumeClaim.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePersistentVolumeClaimUpdate"
- id: "UP:RULE-CLASS"
  words: Validation and immutable fields of a StorageClass.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/storage/validation/validation.go#ValidateStorageClass"
- id: "UP:RULE-EVENT"
  words: Validation and immutable fields of an Event.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/events.go#ValidateEventCreate"
- id: "UP:RULE-LEASE"
  words: Validation of a Lease's duration and number of transitions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/coordination/validation/validation.go#ValidateLeaseSpec"
- id: "UP:RULE-DEPLOYMENT"
  words: Validation of the step sizes of a rollout.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidateDeploymentSpec"
- id: "UP:RULE-REPLICASET"
  words: The selector of a workload must match its template and must not be empty.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidateReplicaSetSpec"
- id: "UP:RULE-REPLICAS"
  words: Validation of the numbers in a workload's status.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidateDeploymentStatus"
- id: "UP:RULE-ROLE"
  words: Validation of the rules of a role.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/rbac/validation/validation.go#ValidatePolicyRule"
- id: "UP:RULE-BINDING"
  words: Validation of a binding's subjects; its role is immutable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/rbac/validation/validation.go#ValidateRoleBinding"
- id: "UP:RULE-SUBJECT"
  words: A ServiceAccount without a namespace is in the namespace of the binding.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/rbac/validation/rule.go#appliesToUser"
- id: "UP:WARN-SERVICE"
  words: Warnings about Service fields that have no effect or are deprecated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/api/service/warnings.go#GetWarningsForService"
- id: "UP:WARN-VOLUME"
  words: Warnings about deprecated fields of volumes, claims and storage classes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/api/persistentvolume/util.go#GetWarningsForPersistentVolume"
- id: "UP:WARN-SECRET"
  words: Warns about a certificate and a key that do not match.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/secret/strategy.go#warningsForSecret"
- id: "UP:WARN-KIND"
  words: Each response for a deprecated kind has a warning.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/deprecation/deprecation.go#WarningMessage"
- id: "UP:POD-ZONE"
  words: The admission plugin that copies zone labels handles pods and their binding subresource.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/podtopologylabels/admission.go#shouldAdmit"
- id: "UP:POD-APPARMOR"
  words: AppArmor profiles in annotations are copied to the fields of new pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go#applyAppArmorVersionSkew"
