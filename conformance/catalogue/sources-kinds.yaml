# Further sources for workloads, PodDisruptionBudgets and the API of each kind.
- id: "UP:CM-10"
  words: ConfigMaps support all verbs.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/core/config-map-v1/"
- id: "UP:LR-10"
  words: LimitRanges support all verbs, in one namespace and across all namespaces.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/policy/limit-range-v1/"
- id: "UP:SA-14"
  words: ServiceAccounts support all verbs.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/authentication/service-account-v1/"
- id: "UP:EV-08"
  words: "Events are listed and deleted by label."
  page: "https://kubernetes.io/docs/reference/kubernetes-api/cluster/event-v1/"
- id: "UP:PDB-16"
  words: PodDisruptionBudgets support all verbs, and have a status subresource.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/policy/pod-disruption-budget-v1/"
- id: "UP:DS-15"
  words: DaemonSets support all verbs, and have a status subresource.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apps/daemon-set-v1/"
- id: "UP:CJ-16"
  words: CronJobs support all verbs, and have a status subresource.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/batch/cron-job-v1/"
- id: "UP:RC-08"
  words: A watch on ReplicationControllers delivers their creation, changes and deletion.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/core/replication-controller-v1/"
- id: "UP:ING-07"
  words: The status of an Ingress is written separately from its spec.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/networking/ingress-v1/"
- id: "UP:ING-08"
  words: Ingresses and IngressClasses support all verbs.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/networking/ingress-v1/"
- id: "UP:NP-14"
  words: NetworkPolicies support all verbs.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/networking/network-policy-v1/"
- id: "UP:STS-19"
  words: "StatefulSets have a scale and a status subresource."
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apps/stateful-set-v1/"
- id: "UP:RS-12"
  words: "ReplicaSets have a scale and a status subresource."
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apps/replica-set-v1/"
- id: "UP:DEP-19"
  words: The scale subresource of a Deployment can be read, updated and patched; a stale resourceVersion conflicts.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apps/deployment-v1/"
- id: "UP:RC-04"
  words: "ReplicationControllers have a scale subresource of autoscaling/v1."
  page: "https://kubernetes.io/docs/reference/kubernetes-api/core/replication-controller-v1/"
- id: "UP:RC-06"
  words: "ReplicationControllers adopt and release pods by their labels."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/controller_ref_manager.go (ClaimPods)"
- id: "UP:STS-17"
  words: A StatefulSet adopts matching pods that follow its naming pattern, and releases pods whose labels change.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/statefulset/stateful_set.go (getPodsForStatefulSet)"
- id: "UP:DS-11"
  words: "DaemonSets adopt and release pods by their labels."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/daemon/daemon_controller.go (getDaemonPods)"
- id: "UP:JOB-21"
  words: "Jobs adopt and release pods by their labels."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/job/job_controller.go (getPodsForJob)"
- id: "UP:JOB-06"
  words: Without spec.completions, one successful pod completes the Job. With completions 0, none is needed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/job/job_controller.go (syncJob)"
- id: "UP:JOB-15"
  words: A Job fails when more than maxFailedIndexes indexes have failed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/job/job_controller.go (syncJob)"
- id: "UP:JOB-22"
  words: By default, deleting a Job orphans its pods and returns a warning.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/batch/job/strategy.go (DefaultGarbageCollectionPolicy); https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/batch/job/storage/storage.go (Delete)"
- id: "UP:JOB-24"
  words: "With OnFailure containers restart in their pod."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/job/#handling-pod-and-container-failures"
- id: "UP:JOB-26"
  words: "Events about a Job's pods, and about its suspension."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/job/job_controller.go (syncJob)"
- id: "UP:CJ-10"
  words: More than 100 missed start times cause a warning, and only the most recent run starts.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/cronjob/utils.go (nextScheduleTime)"
- id: "UP:CJ-14"
  words: A new schedule applies only from the time of the change.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/cronjob/cronjob_controllerv2.go (updateCronJob)"
- id: "UP:CJ-15"
  words: "CronJobs own their Jobs, which the garbage collector deletes after them."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/"
- id: "UP:CJ-17"
  words: Existing Jobs keep the template that they were created from.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#modifying-a-cronjob"
- id: "UP:CJ-18"
  words: Jobs are created at their scheduled time.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/cronjob/cronjob_controllerv2.go (syncCronJob)"
- id: "UP:STS-14"
  words: A missing PersistentVolumeClaim of a pending pod is recreated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/statefulset/stateful_set_control.go (processReplica)"
- id: "UP:STS-16"
  words: The pods have DNS names under the headless Service that the StatefulSet refers to. The user creates that Service.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#stable-network-id"
- id: "UP:STS-18"
  words: Up to maxUnavailable pods are replaced at the same time.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/statefulset/stateful_set_control.go (updateStatefulSetAfterInvariantEstablished); https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/features/kube_features.go (MaxUnavailableStatefulSet)"
- id: "UP:STS-21"
  words: "Events about the pods and claims of a StatefulSet."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/statefulset/stateful_pod_control.go (recordPodEvent)"
- id: "UP:DS-09"
  words: The counts in the status of a DaemonSet.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/daemon/daemon_controller.go (updateDaemonSetStatus)"
- id: "UP:DS-10"
  words: DaemonSet pods have labels for their revision and their template generation.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/daemon/util/daemonset_util.go (CreatePodTemplate)"
- id: "UP:DS-13"
  words: Unavailable old pods are replaced first, regardless of maxUnavailable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/daemon/update.go (rollingUpdate)"
- id: "UP:DS-14"
  words: If a node has two pods of a DaemonSet, the older one is kept.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode)"
- id: "UP:DS-16"
  words: Each DaemonSet pod is pinned to its node by a node affinity on the node's name.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/daemon/util/daemonset_util.go (ReplaceDaemonSetPodNodeNameNodeAffinity)"
- id: "UP:DEP-08"
  words: Scaling during a rollout distributes replicas among the ReplicaSets in proportion to their size.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/deployment/sync.go (scale)"
- id: "UP:DEP-14"
  words: A Deployment copies the ReplicaFailure condition of its ReplicaSet.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/deployment/progress.go (syncRolloutStatus)"
- id: "UP:DEP-15"
  words: The counts in the status of a Deployment, and when its rollout is complete.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/deployment/sync.go (calculateStatus)"
- id: "UP:DEP-18"
  words: What happens to ReplicaSets and pods when a Deployment is deleted.
  page: "https://kubernetes.io/docs/concepts/architecture/garbage-collection/#cascading-deletion"
- id: "UP:RC-03"
  words: The ReplicaFailure condition reports why the API server rejects pods.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/replicaset/replica_set_utils.go (calculateStatus)"
- id: "UP:RC-05"
  words: Deleting a ReplicationController orphans its pods, unless the request sets another propagationPolicy.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/replicationcontroller/strategy.go (DefaultGarbageCollectionPolicy)"
- id: "UP:RC-09"
  words: The counts in the status of a ReplicationController.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/replicaset/replica_set_utils.go (calculateStatus)"
- id: "UP:RS-08"
  words: Pods are created in batches of increasing size, and creation stops at the first failed batch.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/replicaset/replica_set.go (slowStartBatch)"
- id: "UP:RS-14"
  words: What happens to the pods when a ReplicaSet is deleted.
  page: "https://kubernetes.io/docs/concepts/architecture/garbage-collection/#cascading-deletion"
- id: "UP:RS-15"
  words: "The deletion cost of a pod is an integer."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/validation/validation.go (ValidatePodSpecificAnnotations)"
- id: "UP:PDB-01"
  words: "A budget has minAvailable or maxUnavailable, as a number or a percentage."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/policy/validation/validation.go (ValidatePodDisruptionBudgetSpec)"
- id: "UP:PDB-13"
  words: Deleting a pod bypasses its PodDisruptionBudget.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets"
- id: "UP:PDB-14"
  words: "Rolling updates and scaling are not limited by budgets."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-budgets"
- id: "UP:PDB-15"
  words: A PodDisruptionBudget can block all evictions.
  page: "https://kubernetes.io/docs/tasks/run-application/configure-pdb/"
- id: "UP:PDB-17"
  words: Taint-based evictions ignore PodDisruptionBudgets.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/tainteviction/taint_eviction.go (deletePodHandler)"
- id: "UP:JOB-01"
  words: "Defaults of a Job."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/v1/defaults.go (SetDefaults_Job)"
- id: "UP:JOB-02"
  words: The selector and labels that identify the pods of a Job.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/batch/job/strategy.go (generateSelector)"
- id: "UP:JOB-03"
  words: Fields of a Job that depend on each other.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/validation/validation.go (validateJobSpec)"
- id: "UP:JOB-04"
  words: The mutable fields of a Job.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/validation/validation.go (ValidateJobSpecUpdate)"
- id: "UP:JOB-25"
  words: Validation of a Job's status.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/validation/validation.go (ValidateJobStatus)"
- id: "UP:CJ-01"
  words: "Schedules and time zones."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/validation/validation.go (validateCronJobSpec)"
- id: "UP:CJ-02"
  words: "Defaults of a CronJob, and the length of its name."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/batch/v1/defaults.go (SetDefaults_CronJob)"
- id: "UP:STS-01"
  words: "Defaults of a StatefulSet."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/apps/v1/defaults.go (SetDefaults_StatefulSet)"
- id: "UP:STS-02"
  words: The mutable fields of a StatefulSet.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/apps/validation/validation.go (ValidateStatefulSetUpdate)"
- id: "UP:STS-22"
  words: "The template of a StatefulSet."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/apps/validation/validation.go (ValidateStatefulSetSpec)"
- id: "UP:DS-01"
  words: Defaults and validation of a DaemonSet.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/apps/validation/validation.go (ValidateDaemonSetSpec)"
- id: "UP:RC-01"
  words: Defaults and validation of a ReplicationController.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/v1/defaults.go (SetDefaults_ReplicationController)"
- id: "UP:RC-10"
  words: The pods of a ReplicationController must have restartPolicy Always.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/validation/validation.go (ValidatePodTemplateSpecForRC)"
- id: "UP:ING-01"
  words: "Rules and paths of an Ingress."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/validation/validation.go (ValidateIngressSpec)"
- id: "UP:ING-02"
  words: "Backends of an Ingress."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/validation/validation.go (validateIngressBackend)"
- id: "UP:ING-03"
  words: "Hosts of an Ingress."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/validation/validation.go (validateIngressRules)"
- id: "UP:ING-06"
  words: "Controller and parameters of an IngressClass."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/validation/validation.go (validateIngressClassSpec)"
- id: "UP:ING-12"
  words: The objects that an Ingress refers to do not have to exist.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/validation/validation.go (ValidateIngressSpec)"
- id: "UP:NP-01"
  words: The policyTypes of a NetworkPolicy default according to its rules.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/v1/defaults.go (SetDefaults_NetworkPolicy)"
- id: "UP:NP-02"
  words: "Peers and ports of a NetworkPolicy."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/networking/validation/validation.go (ValidateNetworkPolicySpec)"
- id: "RM-3.2-04"
  words: Rolling updates and taint-based evictions respect PodDisruptionBudgets.
  page: "roadmap 3.2"
- id: "UP:CM-04"
  words: A file that is mounted with subPath is not updated when its source changes.
  page: "https://kubernetes.io/docs/concepts/storage/volumes/#configmap"
- id: "UP:CM-07"
  words: The files of an optional source appear when it is created and disappear when it is deleted.
  page: "https://kubernetes.io/docs/concepts/configuration/configmap/#optional-configmaps"
- id: "UP:SEC-08"
  words: "Pods only see Secrets of their own namespace, and nodes only those of their pods."
  page: "https://kubernetes.io/docs/concepts/configuration/secret/"
- id: "UP:POD-24"
  words: Environment variables for the Services in the pod's namespace.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#environment-variables"
- id: "UP:POD-35"
  words: Pods of a node that has been missing for 40 seconds are deleted. At most --terminated-pod-gc-threshold terminated pods are kept.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/podgc/gc_controller.go (gcOrphaned)"
- id: "UP:POD-41"
  words: A container's command and args override those of its image.
  page: "https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/"
- id: "UP:SA-03"
  words: automountServiceAccountToken on the pod takes precedence over the setting on its ServiceAccount.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#opt-out-of-api-credential-automounting"
- id: "UP:NS-07"
  words: "Pods are deleted before everything else in a namespace."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/namespace/deletion/namespaced_resources_deleter.go (deleteAllContent)"
- id: "UP:NS-11"
  words: The labels and status of a namespace can be updated like those of other objects.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/core/namespace-v1/"
- id: "UP:NS-12"
  words: "A namespace waits for pods that are slow to stop."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/namespace/deletion/namespaced_resources_deleter.go (deleteAllContent)"
- id: "RM-1.2-02"
  words: Controllers reconcile the actual state with the desired state, including after a restart.
  page: "roadmap 1.2"
- id: "RM-1.2-16"
  words: Deleting a namespace removes its contents, and then the namespace.
  page: "roadmap 1.2"
- id: "RM-2.1-09"
  words: "Logs of each container, also of its previous run."
  page: "roadmap 2.1"
- id: "RM-2.1-13"
  words: "Commands run in containers, and ports are forwarded."
  page: "roadmap 2.1"
- id: "RM-2.3-05"
  words: "An ExternalName is a CNAME in DNS."
  page: "roadmap 2.3"
- id: "RM-2.8-03"
  words: "Requests and limits in the documented units, and the QoS class that follows."
  page: "roadmap 2.8"
- id: "RM-3.2-02"
  words: "Draining a node respects budgets."
  page: "roadmap 3.2"
- id: "RM-3.3-01"
  words: Unschedulable pods are scheduled once a suitable node is added.
  page: "roadmap 3.3"
- id: "RM-3.3-05"
  words: The status, events and logs show why a container exits soon after it starts.
  page: "roadmap 3.3"
- id: "RM-3.3-06"
  words: The status and events show why an image cannot be pulled.
  page: "roadmap 3.3"
- id: "RM-4-03"
  words: A headless Service resolves to the addresses of its pods.
  page: "roadmap 4"
- id: "RM-N-01"
  words: A new Service is assigned a cluster IP automatically.
  page: "roadmap, network"
- id: "UP:EP-03"
  words: Endpoints that users create are mirrored to EndpointSlices.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#endpointslice-mirroring"
- id: "UP:EP-04"
  words: The EndpointSlices of a headless Service have a label that marks them as headless.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/#servicekubernetesioheadless"
- id: "UP:EP-05"
  words: Endpoints support all verbs, and their addresses and ports are validated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/validation/validation.go (validateEndpointSubsets)"
- id: "UP:EPS-07"
  words: "Addresses and ports of an EndpointSlice."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/discovery/validation/validation.go (ValidateEndpointSliceCreate)"
- id: "UP:EPS-10"
  words: EndpointSlices have hints when the Service requests them.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#traffic-distribution"
- id: "UP:EV-02"
  words: The required and the mutable fields of an events.k8s.io Event.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/validation/events.go (ValidateEventCreate)"
- id: "UP:EV-09"
  words: "Components report what happens to pods as events."
  page: "https://kubernetes.io/docs/reference/kubernetes-api/cluster/event-v1/"
- id: "UP:LEASE-01"
  words: "A PUT can create a Lease."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/coordination/lease/strategy.go (AllowCreateOnUpdate)"
- id: "UP:NODE-03"
  words: No pods are evicted when all nodes have stopped reporting.
  page: "https://kubernetes.io/docs/concepts/architecture/nodes/#rate-limits-on-eviction"
- id: "UP:POD-18"
  words: A probe can run a command, send an HTTP request, open a TCP connection or call a gRPC service.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#probe-check-methods"
- id: "UP:POD-29"
  words: The options that select a log and a part of it.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/validation/validation.go (ValidatePodLogOptions)"
- id: "UP:RBAC-06"
  words: A ClusterRole with an aggregationRule combines the rules of the ClusterRoles that it selects.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#aggregated-clusterroles"
- id: "UP:RBAC-13"
  words: Impersonation requires the impersonate verb.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation"
- id: "UP:RBAC-14"
  words: The bind and escalate verbs let a user grant permissions that the user does not have.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping"
- id: "UP:RBAC-17"
  words: A kubelet may read the objects that its pods use, and modify only its own Node and pods.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/node/"
- id: "UP:RQ-09"
  words: "A quota can select pods by their PriorityClass."
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/#resource-quota-per-priorityclass"
- id: "UP:RQ-15"
  words: A dry run is not charged to a quota.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#dry-run"
- id: "UP:RTC-01"
  words: A pod must refer to an existing RuntimeClass, and inherits its overhead.
  page: "https://kubernetes.io/docs/concepts/containers/runtime-class/"
- id: "UP:SVC-09"
  words: Fields that are valid only for Services of type LoadBalancer.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/core/validation/validation.go (ValidateService)"
- id: "UP:SVC-10"
  words: "The name of a Service."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/features/kube_features.go (RelaxedServiceNameValidation)"
- id: "UP:SVC-19"
  words: "Ports of different protocols are independent, also with the same number."
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#protocol-support"
- id: "UP:SVC-21"
  words: trafficDistribution prefers endpoints that are close to the client.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#traffic-distribution"
- id: "UP:POD-31"
  words: Requests and limits of running containers are resized in place, or with a restart if resizePolicy requires it. Conditions report pending resizes.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/"
- id: "UP:KUBELET-MESSAGE"
  words: The sources of a container's termination message.
  page: "https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/"
- id: "UP:POD-NETWORK"
  words: Pods and node agents can reach all pods without NAT.
  page: "https://kubernetes.io/docs/concepts/services-networking/#the-kubernetes-network-model"
- id: "UP:POD-36"
  words: The generation of a pod, and the observedGeneration in its status.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/#pod-generation"
- id: "UP:SA-02"
  words: The settings that a pod inherits from its ServiceAccount.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#serviceaccount-admission-controller"
- id: "UP:SA-11"
  words: The ServiceAccount files that are mounted in containers.
  page: "https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/#directly-accessing-the-rest-api"
- id: "UP:EPS-04"
  words: An EndpointSlice holds up to 100 endpoints.
  page: "https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#endpointslice-api"
- id: "UP:NS-08"
  words: "A namespace is not deleted while the resources of some API cannot be discovered."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/namespace/deletion/namespaced_resources_deleter.go (deleteAllContent)"
- id: "UP:NS-13"
  words: Namespace labels select the Pod Security Standards to enforce and to warn about.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/plugin/pkg/admission/security/podsecurity/admission.go"
- id: "UP:RQ-14"
  words: A ResourceQuota can count custom resources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/resourcequota/resource_quota_monitor.go (controllerFor)"
- id: "UP:SVC-12"
  words: "Each allocated address of a Service has an IPAddress object."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/service/ipallocator/ipallocator.go (createIPAddress)"
- id: "UP:SVC-24"
  words: The proxy subresource of a Service forwards requests with any method to an endpoint.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/registry/core/service/proxy.go (ProxyREST)"
- id: "UP:SLICES-NODE"
  words: Pods whose node does not exist are excluded from endpoints, unless the Service sets publishNotReadyAddresses.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/endpointslice/reconciler.go (reconcileByAddressType)"
