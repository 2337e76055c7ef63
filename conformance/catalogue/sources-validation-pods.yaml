# The API server functions that validate pods.
- id: "UP:POD-RULE-01"
  words: "Validation of tolerations: operators, values and seconds."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateTolerations"
- id: "UP:POD-RULE-02"
  words: "Validation of node selectors: the operators and their number of values."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateNodeSelectorRequirement"
- id: "UP:POD-RULE-03"
  words: Validation of pod affinity terms.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validatePodAffinityTerm"
- id: "UP:POD-RULE-04"
  words: Validation of topology spread constraints.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateTopologySpreadConstraints"
- id: "UP:POD-RULE-05"
  words: Names of a pod's gates; a pod with scheduling gates cannot have a node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateSchedulingGates"
- id: "UP:POD-RULE-06"
  words: Validation of containers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateContainerCommon"
- id: "UP:POD-RULE-07"
  words: Fields that init containers cannot have unless they are sidecars.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateInitContainers"
- id: "UP:POD-RULE-08"
  words: Validation of container ports and host ports.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateContainerPorts"
- id: "UP:POD-RULE-09"
  words: Validation of a container's restart policy and rules.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateContainerRestartPolicy"
- id: "UP:POD-RULE-10"
  words: Validation of probes; liveness and startup probes have a success threshold of 1.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateProbe"
- id: "UP:POD-RULE-11"
  words: Validation of lifecycle hooks.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateLifecycle"
- id: "UP:POD-RULE-12"
  words: Validation of the sources of environment variables.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateEnv"
- id: "UP:POD-RULE-13"
  words: Fields of a pod and resources that containers can refer to.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateObjectFieldSelector"
- id: "UP:POD-RULE-14"
  words: Validation of environment variables from files.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateFileKeySelector"
- id: "UP:POD-RULE-15"
  words: Validation of container resources, and of requests and limits.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateContainerResourceRequirements"
- id: "UP:POD-RULE-16"
  words: Validation of resize policies.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateResizePolicy"
- id: "UP:POD-RULE-17"
  words: Validation of resource claims of pods and their containers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validatePodResourceClaim"
- id: "UP:POD-RULE-18"
  words: Validation of resources for a whole pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validatePodResources"
- id: "UP:POD-RULE-19"
  words: Validation of volume sources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateVolumeSource"
- id: "UP:POD-RULE-20"
  words: Validation of file paths in volumes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateKeyToPath"
- id: "UP:POD-RULE-21"
  words: "Validation of projected volumes: conflicts between sources."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateProjectionSources"
- id: "UP:POD-RULE-22"
  words: Validation of volumes of storage systems.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateISCSIVolumeSource"
- id: "UP:POD-RULE-23"
  words: Validation of volume mounts.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateVolumeMounts"
- id: "UP:POD-RULE-24"
  words: Validation of volume devices.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateVolumeDevices"
- id: "UP:POD-RULE-25"
  words: Validation of security contexts.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateSecurityContext"
- id: "UP:POD-RULE-26"
  words: Sysctls that a pod can set.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateSysctls"
- id: "UP:POD-RULE-27"
  words: Fields that pods for Windows or Linux cannot have.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodSpec"
- id: "UP:POD-RULE-28"
  words: Validation of host names and host aliases.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateHostAliases"
- id: "UP:POD-RULE-29"
  words: Validation of a pod's DNS configuration.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validatePodDNSConfig"
- id: "UP:POD-RULE-30"
  words: Host namespaces that a pod with its own user namespace cannot use.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateHostUsers"
- id: "UP:POD-RULE-31"
  words: Fields that cannot be combined with hostnameOverride.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodSpec"
- id: "UP:POD-RULE-32"
  words: Templates of a Deployment have the restart policy Always and no deadline, and follow the rules for pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidatePodTemplateSpecForReplicaSet"
- id: "UP:POD-RULE-33"
  words: Validation of annotations with a meaning for pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodSpecificAnnotations"
- id: "UP:POD-RULE-34"
  words: Warnings about valid but suspicious fields.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/api/pod/warnings.go#warningsForPodSpecAndMeta"
- id: "UP:POD-RULE-35"
  words: A pod refers to an existing RuntimeClass, and has its overhead.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/runtimeclass/admission.go#validateOverhead"
- id: "UP:POD-RULE-36"
  words: Fields of an existing pod that can change.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodUpdate"
- id: "UP:POD-RULE-37"
  words: Fields that ephemeral containers cannot have.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateEphemeralContainers"
- id: "UP:POD-RULE-38"
  words: Validation of a pod's status.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodStatusUpdate"
