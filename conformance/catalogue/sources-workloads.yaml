# Source code of the kubelet, the scheduler and the controllers for pods, nodes, Services and workloads.
- id: "UP:SIDECAR-END"
  words: Sidecars stop after the other containers, in reverse order, within the grace period of the pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_termination_order.go#newTerminationOrdering"
- id: "UP:SIDECAR-READY"
  words: "A pod is ready when its containers and its sidecars are."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/generate.go#GenerateContainersReadyCondition"
- id: "UP:SANDBOX"
  words: In a new sandbox, a pod starts again with its first init container.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_manager.go#computePodActions"
- id: "UP:PROBE-PORT"
  words: A probe uses a port of the pod, by its number or by its name in the container.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/probe/util.go#ResolveContainerPort"
- id: "UP:NODE-TAINT"
  words: Each new node has the taint not-ready.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/nodetaint/admission.go#addNotReadyTaint"
- id: "UP:SVC-ALLOC"
  words: Addresses and node ports of a Service are allocated before it is stored, and released when it is rejected.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/alloc.go#allocateCreate"
- id: "UP:EPS-PORT"
  words: A named target port must have the same protocol, and belong to a container or to a sidecar.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/utils.go#FindPort"
- id: "UP:POD-SUM"
  words: The effective request of a pod is the sum of its containers and sidecars, or more if an init container needs more.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/component-helpers/resource/helpers.go#PodRequests"
- id: "UP:POD-WHOLE"
  words: Pod-level requests replace the sum of the container requests.
  page: "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#pod-level-resource-specification; https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/component-helpers/resource/helpers.go#PodRequests; https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/pods.go (Constraints, PodUsageFunc)"
- id: "UP:SCH-PORTS"
  words: Host ports of containers and of sidecars count for a node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/util/utils.go#GetHostPorts"
- id: "UP:DEP-ROUND"
  words: maxSurge is rounded up, maxUnavailable down; if both are 0, one pod may be unavailable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/util/deployment_util.go#ResolveFenceposts"
- id: "UP:KUBELET-PHASE"
  words: The phase of a pod depends on the states of its containers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#getPhase"
- id: "UP:KUBELET-STATUS"
  words: "The pod status that a kubelet reports: phase, conditions, addresses."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#generateAPIPodStatus"
- id: "UP:KUBELET-STATES"
  words: "The container status that a kubelet reports: state, last state and number of restarts."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#convertToAPIContainerStatuses"
- id: "UP:KUBELET-READY"
  words: A pod is ready when its containers are, and its readiness gates are True.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/generate.go#GeneratePodReadyCondition"
- id: "UP:KUBELET-INITIALIZED"
  words: A pod is initialized when its init containers have finished.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/generate.go#GeneratePodInitializedCondition"
- id: "UP:KUBELET-RESTORES"
  words: The kubelet restores a pod status that another client has changed within ten seconds.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/status_manager.go#needsReconcile"
- id: "UP:KUBELET-TERMINAL"
  words: A final phase is only reported when all containers have stopped.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/status/status_manager.go#mergePodStatus"
- id: "UP:KUBELET-ACTIONS"
  words: Which containers of a pod to start and to stop.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_manager.go#computePodActions"
- id: "UP:KUBELET-INIT"
  words: Init containers run one after another; sidecars keep running.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_container.go#computeInitContainerActions"
- id: "UP:KUBELET-BACKOFF"
  words: The restart delay of a failing container starts at 10 s and doubles each time.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_manager.go#doBackOff"
- id: "UP:KUBELET-RESTART"
  words: Whether a finished container restarts.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/container/helpers.go#ShouldContainerBeRestarted"
- id: "UP:KUBELET-START"
  words: Pulls the image, creates the container, starts it, runs its postStart hook.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_container.go#startContainer"
- id: "UP:KUBELET-KILL"
  words: Runs the preStop hook, sends SIGTERM, and SIGKILL after the grace period.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_container.go#killContainer"
- id: "UP:KUBELET-IMAGE"
  words: "When an image is pulled, and why a container waits for it."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/images/image_manager.go#EnsureImageExists"
- id: "UP:KUBELET-DEADLINE"
  words: A pod fails when it is active for longer than activeDeadlineSeconds.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/active_deadline.go#ShouldEvict"
- id: "UP:KUBELET-PROBE"
  words: "How often a probe runs, and what its results mean."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/prober/worker.go#doProbe"
- id: "UP:KUBELET-SANDBOX"
  words: "Settings that the containers of a pod share: host name, DNS, host ports."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_sandbox.go#generatePodSandboxConfig"
- id: "UP:KUBELET-NAMESPACES"
  words: Which namespaces of the node a pod uses.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/util/util.go#NamespacesForPod"
- id: "UP:KUBELET-DNS"
  words: The content of a pod's resolv.conf.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/network/dns/dns.go#GetPodDNS"
- id: "UP:KUBELET-HOSTS"
  words: The content of a pod's /etc/hosts.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#managedHostsFileContent"
- id: "UP:KUBELET-ENV"
  words: The sources of a container's environment variables.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#makeEnvironmentVariables"
- id: "UP:KUBELET-ROOT"
  words: A container with runAsNonRoot is not started as root.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/security_context_others.go#verifyRunAsNonRoot"
- id: "UP:KUBELET-MOUNTS"
  words: Which part of a volume a container can access, and where.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#makeMounts"
- id: "UP:KUBELET-VOLUMES"
  words: A pod waits until all of its volumes are mounted.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/volumemanager/volume_manager.go#WaitForAttachAndMount"
- id: "UP:KUBELET-EMPTYDIR"
  words: A pod is evicted when an emptyDir exceeds its size limit.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/eviction_manager.go#emptyDirLimitEviction"
- id: "UP:EPHEMERAL"
  words: A generic ephemeral volume has its own claim, named after pod and volume. If another claim has that name, it is not used, and the pod cannot start.
  page: "https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#generic-ephemeral-volumes"
- id: "UP:EPHEMERAL-CONTROLLER"
  words: Claims for ephemeral volumes are created from their template, with the pod as their controller.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/volume/ephemeral/controller.go#handleVolume"
- id: "UP:ENV-FILE"
  words: Environment variables can come from a file written by an init container, in lines such as NAME='value'.
  page: "https://kubernetes.io/docs/tasks/inject-data-application/define-environment-variable-via-file/; https://github.com/kubernetes/kubernetes/blob/v1.35.0/pkg/kubelet/util/env/env_util.go (ParseEnv)"
- id: "UP:KUBELET-STORAGE"
  words: A pod is evicted when its containers exceed their limits for ephemeral-storage.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/eviction/eviction_manager.go#localStorageEviction"
- id: "UP:VOLUME-WRITER"
  words: All files of a volume change atomically.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/util/atomic_writer.go#Write"
- id: "UP:VOLUME-CONFIGMAP"
  words: "The files of a volume from a ConfigMap."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/configmap/configmap.go#SetUpAt"
- id: "UP:VOLUME-SECRET"
  words: "The files of a volume from a Secret."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/secret/secret.go#SetUpAt"
- id: "UP:VOLUME-PROJECTED"
  words: A projected volume has the files of all its sources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/projected/projected.go#collectData"
- id: "UP:VOLUME-HOSTPATH"
  words: A hostPath must have its declared type, otherwise the pod waits.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/hostpath/host_path.go#checkTypeInternal"
- id: "UP:KUBELET-TOKEN"
  words: A token is replaced before it expires.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/token/token_manager.go#requiresRefresh"
- id: "UP:KUBELET-FILES"
  words: Each file in the static pod directory defines a pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/config/file.go#extractFromFile"
- id: "UP:KUBELET-LOGS"
  words: Logs since a time, the last lines, or a limited number of bytes; optionally with timestamps.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/cri-client/pkg/logs/logs.go#ReadLogs"
- id: "UP:KUBELET-FORMER-LOG"
  words: Logs of the previous run, and the error if there is none.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_pods.go#validateContainerLogStatus"
- id: "UP:KUBELET-MIRROR"
  words: The API has a mirror pod for each static pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/pod/mirror_client.go#CreateMirrorPod"
- id: "UP:KUBELET-NODE"
  words: A kubelet checks the status of its node every ten seconds and writes it if it has changed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_node_status.go#tryUpdateNodeStatus"
- id: "UP:KUBELET-REGISTERS"
  words: The fields with which a node registers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kubelet_node_status.go#initialNode"
- id: "UP:KUBELET-NODE-IMAGES"
  words: A node reports its images, the largest first.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/nodestatus/setters.go#Images"
- id: "UP:KUBELET-LEASE"
  words: The Lease of a node names the node, and is renewed after a quarter of its duration.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/component-helpers/apimachinery/lease/controller.go#newLease"
- id: "UP:POD-BINDING"
  words: A binding assigns a node to a pod, unless the pod already has one or has scheduling gates.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/storage.go#setPodNodeAndMetadata"
- id: "UP:POD-BINDING-CREATE"
  words: An invalid binding gets 500.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/storage/storage.go#Create"
- id: "UP:POD-GRACE"
  words: The grace period of a pod; 0 if it has no node or has finished.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go#CheckGracefulDelete"
- id: "UP:GRACE"
  words: A second deletion can only shorten the grace period.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go#BeforeDelete"
- id: "UP:POD-APPARMOR-SKEW"
  words: Annotations and fields for AppArmor are kept in sync.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go#applyAppArmorVersionSkew"
- id: "UP:POD-LOG"
  words: Which container's log is returned; a pod without a node has an empty log.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go#LogLocation"
- id: "UP:POD-LOG-OPTIONS"
  words: Validation of log options.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodLogOptions"
- id: "UP:POD-EXEC"
  words: Which container runs a command when the request does not name one.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go#streamLocation"
- id: "UP:POD-DEFAULTS"
  words: "The defaults of a pod."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/defaults.go#SetDefaults_PodSpec"
- id: "UP:CONTAINER-DEFAULTS"
  words: "The defaults of a container."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/defaults.go#SetDefaults_Container"
- id: "UP:POD-REQUESTS"
  words: A missing request defaults to the limit.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/defaults.go#SetDefaults_Pod"
- id: "UP:SERVICE-DEFAULTS"
  words: "The defaults of a Service."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/defaults.go#SetDefaults_Service"
- id: "UP:POD-UPDATE"
  words: "Which fields of a pod may change, and how."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodUpdate"
- id: "UP:POD-RULES"
  words: Validation of pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidatePodSpec"
- id: "UP:PROBE-RULES"
  words: Validation of liveness probes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#validateLivenessProbe"
- id: "UP:RESOURCE-RULES"
  words: A request cannot exceed its limit.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateContainerResourceRequirements"
- id: "UP:MOUNT-RULES"
  words: Validation of mount paths and subPaths.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateVolumeMounts"
- id: "UP:DEVICE-RULES"
  words: Which volumes can be block devices.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateVolumeDevices"
- id: "UP:NODE-UPDATE"
  words: "Which fields of a node may change."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateNodeUpdate"
- id: "UP:SERVICE-RULES"
  words: Validation of Services.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateServiceCreate"
- id: "UP:SERVICE-UPDATE"
  words: "Which fields of a Service may change."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/validation/validation.go#ValidateServiceUpdate"
- id: "UP:POD-QOS"
  words: The QoS class, from requests and limits.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/helper/qos/qos.go#ComputePodQOS"
- id: "UP:ADMIT-TOLERATIONS"
  words: Pods tolerate the loss of their node for five minutes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/defaulttolerationseconds/admission.go#Admit"
- id: "UP:ADMIT-ACCOUNT"
  words: Each container gets the pod's service account token.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/serviceaccount/admission.go#mountServiceAccountToken"
- id: "UP:ADMIT-PRIORITY"
  words: A pod gets the priority of its class.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/priority/admission.go#admitPod"
- id: "UP:PRIORITY-SYSTEM"
  words: The built-in priority classes.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/scheduling/v1/helpers.go#SystemPriorityClasses"
- id: "UP:ADMIT-RUNTIME"
  words: A pod gets overhead and scheduling settings from its RuntimeClass.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/runtimeclass/admission.go#Admit"
- id: "UP:ADMIT-TOPOLOGY"
  words: A pod that is bound gets the zone and region labels of its node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/plugin/pkg/admission/podtopologylabels/admission.go#admitBinding"
- id: "UP:SERVICE-IPS"
  words: How service addresses are allocated, and when a request for one is rejected.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/alloc.go#allocIPs"
- id: "UP:SERVICE-PORTS"
  words: How node ports are allocated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/alloc.go#initNodePorts"
- id: "UP:SERVICE-PATCH"
  words: An update that omits allocated values keeps them.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/storage.go#patchAllocatedValues"
- id: "UP:SERVICE-TYPE"
  words: A change of the type removes the values that only the old type has.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/strategy.go#dropTypeDependentFields"
- id: "UP:SERVICE-FAMILIES"
  words: Which IP families a Service gets.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/alloc.go#initIPFamilyFields"
- id: "UP:SERVICE-KUBERNETES"
  words: The Service kubernetes points to the API servers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controlplane/controller/kubernetesservice/controller.go#UpdateKubernetesService"
- id: "UP:RS-MANAGE"
  words: A ReplicaSet creates missing pods and deletes surplus ones.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/replicaset/replica_set.go#manageReplicas"
- id: "UP:RS-ACTIVE"
  words: Finished pods and pods that are being deleted do not count.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/controller_utils.go#IsPodActive"
- id: "UP:RS-CLAIM"
  words: "Which pods a controller adopts and releases."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/controller_ref_manager.go#ClaimPods"
- id: "UP:RS-RANKS"
  words: The order in which pods are deleted.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/controller_utils.go#Less"
- id: "UP:RS-STATUS"
  words: The status of a ReplicaSet.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/replicaset/replica_set_utils.go#calculateStatus"
- id: "UP:RS-EVENTS"
  words: An event is recorded for each created pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/controller_utils.go#createPods"
- id: "UP:DEP-NEW-SET"
  words: The ReplicaSet for a template is reused, or created with the next revision.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/sync.go#getNewReplicaSet"
- id: "UP:DEP-SCALE"
  words: How a change of size is distributed over the ReplicaSets.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/sync.go#scale"
- id: "UP:DEP-SCALE-EVENT"
  words: An event records the old and new size of a scaled ReplicaSet.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/sync.go#scaleReplicaSet"
- id: "UP:DEP-CLEAN"
  words: Old ReplicaSets over the history limit are deleted, the oldest first.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/sync.go#cleanupDeployment"
- id: "UP:DEP-ROLLING"
  words: New pods are created and old ones deleted within maxSurge and maxUnavailable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/rolling.go#rolloutRolling"
- id: "UP:DEP-RECREATE"
  words: No new pod is created while an old one is running.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/recreate.go#rolloutRecreate"
- id: "UP:DEP-PROGRESS"
  words: The reasons of the condition Progressing.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/progress.go#syncRolloutStatus"
- id: "UP:DEP-STATUS"
  words: The reasons of the condition Available.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/sync.go#calculateStatus"
- id: "UP:DEP-PAUSED"
  words: The condition Progressing reports that a Deployment is paused.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/deployment/sync.go#checkPausedConditions"
- id: "UP:DEP-RULES"
  words: Validation of Deployments.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidateDeploymentSpec"
- id: "UP:DEP-UPDATE"
  words: The selector of a Deployment is immutable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidateDeploymentUpdate"
- id: "UP:DEP-DEFAULTS"
  words: "The defaults of a Deployment."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/v1/defaults.go#SetDefaults_Deployment"
- id: "UP:RS-RULES"
  words: "The selector of a ReplicaSet matches its template."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/apps/validation/validation.go#ValidatePodTemplateSpecForReplicaSet"
- id: "UP:ENDPOINTS-SYNC"
  words: "Endpoints list the pods of their Service, ready or not."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/endpoint/endpoints_controller.go#syncService"
- id: "UP:ENDPOINTS-WATCH"
  words: Deleted Endpoints are created again.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/endpoint/endpoints_controller.go#onEndpointsDelete"
- id: "UP:SLICES-SYNC"
  words: EndpointSlices list the pods of their Service.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/reconciler.go#Reconcile"
- id: "UP:SLICES-ENDPOINT"
  words: How a pod appears in an EndpointSlice.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/utils.go#podToEndpoint"
- id: "UP:SLICES-NEW"
  words: EndpointSlices refer to their Service as their owner.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/utils.go#newEndpointSlice"
- id: "UP:SLICES-LABELS"
  words: The labels of an EndpointSlice.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/utils.go#setEndpointSliceLabels"
- id: "UP:SLICES-WATCH"
  words: Changes of an EndpointSlice by others are reverted.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/endpointslice/endpointslice_controller.go#onEndpointSliceUpdate"
- id: "UP:SLICES-MIRROR"
  words: Which Endpoints are mirrored to EndpointSlices.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go#shouldMirror"
- id: "UP:SLICES-HINTS"
  words: Zone hints of endpoints, from trafficDistribution.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/staging/src/k8s.io/endpointslice/trafficdist/trafficdist.go#ReconcileHints"
- id: "UP:PROXY-TOPOLOGY"
  words: Which endpoints serve the clients on a node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/proxy/topology.go#CategorizeEndpoints"
- id: "UP:PROXY-SYNC"
  words: Service addresses and ports route to their endpoints; without endpoints, connections are refused.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/proxy/iptables/proxier.go#syncProxyRules"
- id: "UP:PROXY-LOCAL"
  words: Pods and processes on a node reach all endpoints through external addresses and node ports, regardless of externalTrafficPolicy.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/proxy/iptables/proxier.go#syncProxyRules"
- id: "UP:NODE-TAINTS"
  words: Conditions of a node, and cordoning, result in taints.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/nodelifecycle/node_lifecycle_controller.go#doNoScheduleTaintingPass"
- id: "UP:NODE-HEALTH"
  words: A node without heartbeats during the grace period becomes Unknown.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/nodelifecycle/node_lifecycle_controller.go#tryUpdateNodeHealth"
- id: "UP:NODE-DISRUPTION"
  words: Nothing is evicted when all nodes have stopped reporting.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/nodelifecycle/node_lifecycle_controller.go#handleDisruption"
- id: "UP:NODE-EVICTION"
  words: "When a NoExecute taint evicts a pod."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/tainteviction/taint_eviction.go#processPodOnNode"
- id: "UP:NODE-EVICTED"
  words: An evicted pod has a condition with the reason.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/tainteviction/taint_eviction.go#addConditionAndDeletePod"
- id: "UP:NODE-GC"
  words: Pods of a deleted node are deleted.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/podgc/gc_controller.go#gcOrphaned"
- id: "UP:NODE-RANGES"
  words: Each node gets a pod CIDR.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/nodeipam/ipam/range_allocator.go#AllocateOrOccupyCIDR"
- id: "UP:SCH-BIND"
  words: A pod is bound to its node, and an event records it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/schedule_one.go#bindingCycle"
- id: "UP:SCH-FAIL"
  words: A pod that fits on no node reports the reason.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/schedule_one.go#handleSchedulingFailure"
- id: "UP:SCH-MESSAGE"
  words: The message about an unschedulable pod counts the nodes by reason.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/types.go#Error"
- id: "UP:SCH-OURS"
  words: A scheduler handles the pods with its schedulerName.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/eventhandlers.go#responsibleForPod"
- id: "UP:SCH-QUEUE"
  words: Pods with a higher priority are scheduled first.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/queuesort/priority_sort.go#Less"
- id: "UP:SCH-MOVE"
  words: Which changes can make waiting pods schedulable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/backend/queue/scheduling_queue.go#MoveAllToActiveOrBackoffQueue"
- id: "UP:SCH-FIT"
  words: A pod fits on a node that has enough free resources for its requests.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/fit.go#fitsRequest"
- id: "UP:SCH-LEAST"
  words: Nodes with fewer allocated resources are preferred.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/noderesources/least_allocated.go#leastResourceScorer"
- id: "UP:SCH-NODEPORTS"
  words: A host port can only be used by one pod on a node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeports/node_ports.go#Filter"
- id: "UP:SCH-NODEAFFINITY"
  words: A pod only runs on nodes that it selects.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go#Filter"
- id: "UP:SCH-NODEPREFERENCE"
  words: Preferred node affinity of a pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go#Score"
- id: "UP:SCH-TAINTS"
  words: A pod only runs on nodes whose taints it tolerates.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go#Filter"
- id: "UP:SCH-UNSCHEDULABLE"
  words: No pod is scheduled on a cordoned node.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go#Filter"
- id: "UP:SCH-NEIGHBOURS"
  words: Required affinity and anti-affinity between pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/filtering.go#Filter"
- id: "UP:SCH-NEIGHBOUR-SCORE"
  words: Preferred affinity between pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/interpodaffinity/scoring.go#Score"
- id: "UP:SCH-SPREAD"
  words: Pods are spread within maxSkew.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/podtopologyspread/filtering.go#Filter"
- id: "UP:SCH-SPREAD-SCORE"
  words: Preferred spread of pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/podtopologyspread/scoring.go#Score"
- id: "UP:SCH-SPREAD-DEFAULT"
  words: Pods of Services and controllers are spread by default.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/podtopologyspread/common.go#buildDefaultConstraints"
- id: "UP:SCH-IMAGES"
  words: Nodes that have the image are preferred.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/imagelocality/image_locality.go#Score"
- id: "UP:SCH-GATES"
  words: A pod with scheduling gates is not scheduled.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/schedulinggates/scheduling_gates.go#PreEnqueue"
- id: "UP:GATED"
  words: A pod with scheduling gates reports this from its creation on.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/pod/strategy.go#applySchedulingGatedCondition"
- id: "UP:SCH-PREEMPT"
  words: As few pods as possible are preempted for a pod with a higher priority.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go#SelectVictimsOnNode"
- id: "UP:SCH-PREEMPT-MAY"
  words: Whether other pods can be preempted for a pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go#PodEligibleToPreemptOthers"
- id: "UP:SCH-NOMINATED"
  words: Resources freed for a pod are reserved for it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/scheduler/framework/runtime/framework.go#RunFilterPluginsWithNominatedPods"
- id: "UP:SYSCTLS"
  words: Pods can set sysctls that only affect themselves; a node has to allow all others explicitly.
  page: "https://kubernetes.io/docs/tasks/administer-cluster/sysctl-cluster/"
- id: "UP:KUBELET-SYSCTLS"
  words: Which sysctls a node allows, and how it rejects a pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/sysctl/allowlist.go#Admit"
- id: "UP:KUBELET-LINUX-SANDBOX"
  words: Sysctls and security settings that the containers of a pod share.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/kuberuntime/kuberuntime_sandbox.go#generatePodSandboxLinuxConfig"
- id: "UP:POD-FQDN"
  words: With setHostnameAsFQDN, the fully qualified name of a pod is its host name.
  page: "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-sethostnameasfqdn-field"
- id: "UP:NODE-OOM"
  words: When the node is out of memory, the kernel kills containers in the order of their pods' QoS class and requests.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#node-out-of-memory-behavior"
- id: "UP:KUBELET-OOM"
  words: The OOM score adjustment of each container.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/kubelet/qos/policy.go#GetContainerOOMScoreAdjust"
- id: "UP:SECURITY-CONTEXT"
  words: With fsGroup, volumes belong to a group of which all containers of the pod are members.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/security-context/"
- id: "UP:VOLUME-OWNER"
  words: The permissions that the group gets.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/volume_linux.go#changeFilePermission"
