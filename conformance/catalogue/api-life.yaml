# The lifecycle operations that the official conformance tests perform on each API, for all kinds at once.

- id: api/kind/each-has-a-whole-life
  level: must
  source: [API-VERBS, RM-3.4-01, "UP:CM-10", "UP:LR-10", "UP:SA-14", "UP:EV-08", "UP:PDB-16", "UP:DS-15", "UP:CJ-16", "UP:RC-08", "UP:ING-08", "UP:NP-14", UP:PV-22]
  maps_to:
    - "[sig-node] Pods should be submitted and removed [NodeConformance]"
    - "[sig-auth] Certificates API [Privileged:ClusterAdmin] should support CSR API operations"
    - "[sig-api-machinery] API priority and fairness should support FlowSchema API operations"
    - "[sig-api-machinery] API priority and fairness should support PriorityLevelConfiguration API operations"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should include webhook resources in discovery documents"
    - "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should support MutatingAdmissionPolicy API operations"
    - "[sig-api-machinery] MutatingAdmissionPolicy [Privileged:ClusterAdmin] should support MutatingAdmissionPolicyBinding API operations"
    - "[sig-api-machinery] ResourceQuota should be able to update and delete ResourceQuota."
    - "[sig-api-machinery] ResourceQuota should manage the lifecycle of a ResourceQuota"
    - "[sig-api-machinery] StorageVersionMigration CRUD Tests storagemigration.k8s.io/v1 StorageVersionMigration"
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should support ValidatingAdmissionPolicy API operations"
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should support ValidatingAdmissionPolicyBinding API operations"
    - "[sig-apps] ControllerRevision should manage the lifecycle of a ControllerRevision [Serial]"
    - "[sig-apps] CronJob should support CronJob API operations"
    - "[sig-apps] Daemon set should list and delete a collection of DaemonSets [Serial]"
    - "[sig-apps] Deployment should run the lifecycle of a Deployment"
    - "[sig-apps] DisruptionController Listing PodDisruptionBudgets for all namespaces should list and delete a collection of PodDisruptionBudgets"
    - "[sig-apps] DisruptionController should create a PodDisruptionBudget"
    - "[sig-apps] Job should delete a job"
    - "[sig-apps] Job should manage the lifecycle of a job"
    - "[sig-apps] ReplicaSet Replace and Patch tests"
    - "[sig-apps] ReplicaSet should list and delete a collection of ReplicaSets"
    - "[sig-apps] ReplicationController should test the lifecycle of a ReplicationController"
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should list, patch and delete a collection of StatefulSets"
    - "[sig-auth] PodCertificateRequest API [Privileged:ClusterAdmin] should support PodCertificateRequest API operations"
    - "[sig-auth] ServiceAccounts should run through the lifecycle of a ServiceAccount"
    - "[sig-auth] ServiceAccounts should update a ServiceAccount"
    - "[sig-auth] [FeatureGate:ClusterTrustBundle] [FeatureGate:ClusterTrustBundleProjection] CRUD Tests certificates.k8s.io/v1 ClusterTrustBundles [MinimumKubeletVersion:1.37]"
    - "[sig-instrumentation] Events API should delete a collection of events"
    - "[sig-instrumentation] Events API should ensure that an event can be fetched, patched, deleted, and listed"
    - "[sig-instrumentation] Events should delete a collection of events"
    - "[sig-instrumentation] Events should manage the lifecycle of an event"
    - "[sig-network] EndpointSlice should support creating EndpointSlice API operations"
    - "[sig-network] Endpoints should test the lifecycle of an Endpoint"
    - "[sig-network] Ingress API should support creating Ingress API operations"
    - "[sig-network] IngressClass API should support creating IngressClass API operations"
    - "[sig-network] Services should delete a collection of services"
    - "[sig-network] Services should find a service from listing all namespaces"
    - "[sig-node] ConfigMap should run through a ConfigMap lifecycle"
    - "[sig-node] ConfigMap should update ConfigMap successfully [NodeConformance]"
    - "[sig-node] Lease lease API should be available"
    - "[sig-node] PodTemplates should delete a collection of pod templates"
    - "[sig-node] PodTemplates should replace a pod template"
    - "[sig-node] PodTemplates should run the lifecycle of PodTemplates"
    - "[sig-node] Pods should be updated [NodeConformance]"
    - "[sig-node] Pods should delete a collection of pods"
    - "[sig-node] Pods should run through the lifecycle of Pods and PodStatus"
    - "[sig-node] RuntimeClass should support RuntimeClasses API operations"
    - "[sig-node] Secrets should patch a secret"
    - "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 DeviceClass"
    - "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 DeviceTaintRule"
    - "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceClaim"
    - "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceClaimTemplate"
    - "[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceSlice"
    - "[sig-scheduling] LimitRange should list, patch and delete a LimitRange by collection"
    - "[sig-scheduling] SchedulerPreemption PriorityClass endpoints verify PriorityClass endpoints can be operated with different HTTP methods [Serial]"
    - "[sig-storage] CSIInlineVolumes should run through the lifecycle of a CSIDriver"
    - "[sig-storage] CSINodes CSI Conformance should run through the lifecycle of a csinode"
    - "[sig-storage] CSIStorageCapacity should support CSIStorageCapacities API operations"
    - "[sig-storage] PersistentVolumes CSI Conformance should run through the lifecycle of a PV and a PVC"
    - "[sig-storage] StorageClasses CSI Conformance should run through the lifecycle of a StorageClass"
    - "[sig-storage] VolumeAttachment Conformance should run through the lifecycle of a VolumeAttachment"
    - "[sig-storage] VolumeAttributesClass [FeatureGate:VolumeAttributesClass] should run through the lifecycle of a VolumeAttributesClass"
  given: every kind except Namespace
  when: an object is created, read, listed cluster-wide, patched, updated and deleted, and another one is deleted as a collection by label
  then: discovery lists these verbs, each request takes effect, and a watch delivers all changes
  runs_on: [sim, process, remote]

- id: api/kind/each-status-is-read-and-written
  level: must
  source: [API-VERBS, "UP:STS-19", "UP:RS-12", "UP:DS-15", "UP:CJ-16", "UP:PDB-16", "UP:ING-07", UP:PV-22]
  maps_to:
    - "[sig-auth] Certificates API [Privileged:ClusterAdmin] should support CSR API operations"
    - "[sig-api-machinery] API priority and fairness should support FlowSchema API operations"
    - "[sig-api-machinery] API priority and fairness should support PriorityLevelConfiguration API operations"
    - "[sig-api-machinery] ResourceQuota should apply changes to a resourcequota status"
    - "[sig-api-machinery] ValidatingAdmissionPolicy [Privileged:ClusterAdmin] should support ValidatingAdmissionPolicy API operations"
    - "[sig-apps] CronJob should support CronJob API operations"
    - "[sig-apps] Daemon set should verify changes to a daemon set status [Serial]"
    - "[sig-apps] Deployment should run the lifecycle of a Deployment"
    - "[sig-apps] Deployment should validate Deployment Status endpoints"
    - "[sig-apps] DisruptionController should update/patch PodDisruptionBudget status"
    - "[sig-apps] Job should apply changes to a job status"
    - "[sig-apps] ReplicaSet should validate Replicaset Status endpoints"
    - "[sig-apps] ReplicationController should test the lifecycle of a ReplicationController"
    - "[sig-apps] StatefulSet Basic StatefulSet functionality [StatefulSetBasic] should validate Statefulset Status endpoints"
    - "[sig-auth] PodCertificateRequest API [Privileged:ClusterAdmin] should support PodCertificateRequest API operations"
    - "[sig-network] Ingress API should support creating Ingress API operations"
    - "[sig-network] Services should complete a service status lifecycle"
    - "[sig-node] Pods should patch a pod status"
    - "[sig-node] Pods should run through the lifecycle of Pods and PodStatus"
    - "[sig-storage] PersistentVolumes CSI Conformance should apply changes to a pv/pvc status"
    - "[sig-storage] VolumeAttachment Conformance should apply changes to a volumeattachment status"
  given: every kind with a status subresource
  when: the status is read, updated and patched
  then: discovery lists these verbs, and later reads return the status that was written
  runs_on: [sim, process, remote]
- id: api/kind/nodes-and-address-ranges-have-a-whole-life
  level: must
  source: [API-VERBS]
  maps_to:
    - "[sig-network] ServiceCIDR and IPAddress API should support IPAddress API operations"
    - "[sig-network] ServiceCIDR and IPAddress API should support ServiceCIDR API operations"
    - "[sig-node] Node Lifecycle should run through the lifecycle of a node"
  given: a Node, a ServiceCIDR and an IPAddress, if the Kubernetes release has these kinds
  when: each is created, read, listed, watched, patched, updated and deleted, and its status is written
  then: every request succeeds, and its effect is visible to later requests
  needs: [disruption]
  runs_on: [sim, process, remote]
- id: api/kind/each-takes-json-patches-of-what-it-shows
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply", "https://www.rfc-editor.org/rfc/rfc6902"]
  given: an object of every kind
  when: a JSON patch tests every value that a read has returned, and adds a label or a field of the status
  then: the patch applies, also below an empty status
  runs_on: [sim, process, remote]
