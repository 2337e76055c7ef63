# Summaries of the sources cited under `source:`, each with the page or field that it comes from.
- id: "RM-1.1-03"
  words: The API server validates objects and sets defaults; invalid objects are rejected with their fields, and not stored.
  page: "roadmap 1.1"
- id: "RM-1.1-06"
  words: At startup, components list objects from the API server, and then watch from the list's resourceVersion.
  page: "roadmap 1.1"
- id: "RM-1.1-07"
  words: A watch is one long response that delivers changes as they happen.
  page: "roadmap 1.1"
- id: "RM-1.1-08"
  words: A watch can be streamed as Server-Sent Events; Kubernetes itself only streams newline-delimited JSON.
  page: "roadmap 1.1"
- id: "RM-1.2-03"
  words: A node that stops reporting becomes Unknown, gets a taint, and its pods are evicted.
  page: "roadmap 1.2"
- id: "RM-1.2-05"
  words: Deployments roll out within their limits, keep a history, can be paused, and time out.
  page: "roadmap 1.2"
- id: "RM-1.2-11"
  words: EndpointSlices follow the selector and the readiness of pods.
  page: "roadmap 1.2"
- id: "RM-1.2-14"
  words: "The claim controller binds claims to matching volumes."
  page: "roadmap 1.2"
- id: "RM-1.2-17"
  words: The controllers that the others depend on, among them ReplicaSet.
  page: "roadmap 1.2"
- id: "RM-1.2-18"
  words: Deleted or failed pods of a controller are replaced automatically.
  page: "roadmap 1.2"
- id: "RM-1.2-20"
  words: Volumes have capacity, access modes, reclaim policy and class, and outlive pods.
  page: "roadmap 1.2"
- id: "RM-1.2-21"
  words: An administrator creates a volume, a developer a claim; the smallest match is bound and mounted, and keeps its files.
  page: "roadmap 1.2"
- id: "RM-1.2-22"
  words: The documented volume, claim and pod work together.
  page: "roadmap 1.2"
- id: "RM-1.2-23"
  words: "Access modes are enforced."
  page: "roadmap 1.2"
- id: "RM-1.2-24"
  words: Volumes are Available, Bound or Released, depending on their claims; Retain keeps the data.
  page: "roadmap 1.2"
- id: "RM-1.3-01"
  words: The scheduler only handles unassigned pods that have its schedulerName.
  page: "roadmap 1.3"
- id: "RM-1.3-02"
  words: Taints keep pods without a toleration away.
  page: "roadmap 1.3"
- id: "RM-1.3-03"
  words: Requests are compared with the allocatable resources of nodes; limits replace missing requests.
  page: "roadmap 1.3"
- id: "RM-1.3-04"
  words: "Node selectors and required node affinity."
  page: "roadmap 1.3"
- id: "RM-1.3-06"
  words: No pod is scheduled on a node that is not ready or cordoned.
  page: "roadmap 1.3"
- id: "RM-1.3-07"
  words: The remaining nodes are scored; the least allocated one is preferred.
  page: "roadmap 1.3"
- id: "RM-1.3-10"
  words: No pod is lost or bound twice when the scheduler's connection fails.
  page: "roadmap 1.3"
- id: "RM-1.3-11"
  words: "A binding sets the node once; a second one gets 409."
  page: "roadmap 1.3"
- id: "RM-1.3-12"
  words: A patch of spec.nodeName binds a pod like the binding subresource; Kubernetes itself only has the latter.
  page: "roadmap 1.3"
- id: "RM-1.3-13"
  words: A pod that fits on no node reports the reasons, with the number of nodes for each, and is tried again.
  page: "roadmap 1.3"
- id: "RM-1.3-14"
  words: Several schedulers work in parallel, distinguished by name.
  page: "roadmap 1.3"
- id: "RM-1.4-02"
  words: The store implements the etcd v3 API.
  page: "roadmap 1.4"
- id: "RM-1.4-04"
  words: A linearizable read returns the latest state, whichever member it is sent to.
  page: "roadmap 1.4"
- id: "RM-1.4-05"
  words: Without a majority no write is acknowledged, serializable reads succeed, and nothing is lost.
  page: "roadmap 1.4"
- id: "RM-1.4-06"
  words: When the leader fails, another member takes over, with every acknowledged write.
  page: "roadmap 1.4"
- id: "RM-1.4-08"
  words: Acknowledged writes survive a crash of all members.
  page: "roadmap 1.4"
- id: "RM-1.4-09"
  words: A watch from a revision is ordered and complete, and delivers whole revisions.
  page: "roadmap 1.4"
- id: "RM-1.4-11"
  words: Reads below the compacted revision fail.
  page: "roadmap 1.4"
- id: "RM-1.4-20"
  words: A Service gets a virtual address, and the addresses of its pods become its endpoints.
  page: "roadmap 1.4"
- id: "RM-1.4-23"
  words: DNS resolves the names of Services, and follows their changes.
  page: "roadmap 1.4"
- id: "RM-1.6-01"
  words: A node runs the static pods in its manifest directory and tracks changes to the files, without an API server.
  page: "roadmap 1.6"
- id: "RM-1.6-02"
  words: Each static pod has a mirror pod in the API, which only reflects it.
  page: "roadmap 1.6"
- id: "RM-1.6-04"
  words: An invalid manifest is reported, and the others run.
  page: "roadmap 1.6"
- id: "RM-2.1-01"
  words: "A kubelet registers its node and keeps Lease and status up to date."
  page: "roadmap 2.1"
- id: "RM-2.1-02"
  words: Finished containers restart according to restartPolicy, with an exponential back-off.
  page: "roadmap 2.1"
- id: "RM-2.1-05"
  words: Images are pulled according to imagePullPolicy; failures are reported and retried.
  page: "roadmap 2.1"
- id: "RM-2.1-06"
  words: "Liveness, readiness and startup probes."
  page: "roadmap 2.1"
- id: "RM-2.1-08"
  words: The resource usage of nodes, pods and containers can be read, as kubectl top does.
  page: "roadmap 2.1"
- id: "RM-2.1-14"
  words: "Graceful termination, hooks and init containers."
  page: "roadmap 2.1"
- id: "RM-2.2-01"
  words: Each pod has its own address.
  page: "roadmap 2.2"
- id: "RM-2.2-02"
  words: "The phases and conditions of a pod."
  page: "roadmap 2.2"
- id: "RM-2.2-03"
  words: "A failed pod is replaced by its controller."
  page: "roadmap 2.2"
- id: "RM-2.3-02"
  words: A Service's ports map to the pods' ports, by number or name.
  page: "roadmap 2.3"
- id: "RM-2.3-03"
  words: "NodePort: the same port on every node, from the documented range."
  page: "roadmap 2.3"
- id: "RM-2.3-06"
  words: Kernel rules balance connections, keep session affinity, and refuse connections without endpoints.
  page: "roadmap 2.3"
- id: "RM-2.3-08"
  words: An endpoint that becomes unready gets no new connections.
  page: "roadmap 2.3"
- id: "RM-2.4-02"
  words: "A headless Service has no virtual address."
  page: "roadmap 2.4"
- id: "RM-2.4-03"
  words: Endpoints that users create for a Service without a selector are kept; those of the controller are restored.
  page: "roadmap 2.4"
- id: "RM-2.7-01"
  words: Volumes of every common kind, subPaths, and read-only mounts.
  page: "roadmap 2.7"
- id: "RM-2.7-02"
  words: A volume survives a crash of a container.
  page: "roadmap 2.7"
- id: "RM-2.7-03"
  words: Storage classes provision volumes for claims without one.
  page: "roadmap 2.7"
- id: "RM-2.7-04"
  words: A volume is either a filesystem or a raw block device.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#raw-block-volume-support"
- id: "RM-2.7-05"
  words: Projected volumes; changes are applied to all files atomically.
  page: "roadmap 2.7"
- id: "RM-2.7-06"
  words: A claim that cannot be bound reports the reason.
  page: "roadmap 2.7"
- id: "RM-2.7-07"
  words: Claims with the storage class of a missing cloud provider stay Pending, with an event.
  page: "roadmap 2.7"
- id: "RM-2.8-01"
  words: ConfigMaps can be immutable, and configure an application without a new image.
  page: "roadmap 2.8"
- id: "RM-2.8-02"
  words: "Secrets: encoded data, write-only stringData, and validated types."
  page: "roadmap 2.8"
- id: "RM-2.8-04"
  words: Each namespace has a default ServiceAccount, whose token authenticates to the API.
  page: "roadmap 2.8"
- id: "RM-2.8-05"
  words: Roles and bindings grant exactly the listed permissions.
  page: "roadmap 2.8"
- id: "RM-2.8-06"
  words: Users and their ways to authenticate.
  page: "roadmap 2.8"
- id: "RM-2.9-01"
  words: Effects of taints, and the tolerations for them.
  page: "roadmap 2.9"
- id: "RM-2.9-02"
  words: A NoExecute taint evicts pods without a toleration immediately, and others after tolerationSeconds.
  page: "roadmap 2.9"
- id: "RM-2.9-03"
  words: Filters run in the documented order, taints first, and the explanation shows it.
  page: "roadmap 2.9"
- id: "RM-3.3-02"
  words: When a quota rejects pods, its status shows the usage. Raising the limit or deleting objects fixes the problem.
  page: "roadmap 3.3"
- id: "RM-3.3-03"
  words: When pods wait for a claim, the claim reports the reason. A new claim or volume fixes the problem.
  page: "roadmap 3.3"
- id: "RM-3.4-01"
  words: The listed kinds, each with every verb.
  page: "roadmap 3.4"
- id: "RM-3.4-02"
  words: Quotas and LimitRanges are enforced at admission, also when many objects are created at the same time.
  page: "roadmap 3.4"
- id: "RM-3.4-03"
  words: The rollout commands and their effects.
  page: "roadmap 3.4"
- id: "RM-4-01"
  words: A ReplicaSet is rejected if its template does not match its selector.
  page: "roadmap 4"
- id: "RM-5-01"
  words: The Deployment and the Service of the exercise run once their mistakes are corrected.
  page: "roadmap 5"
- id: "RM-5-02"
  words: "Every manifest of the roadmap: its mistakes get a clear error, and the corrected version works."
  page: "roadmap 5"
- id: "RM-6-01"
  words: Every change of a pod's status is reported, also after a lost connection.
  page: "roadmap 6"
- id: "RM-N-02"
  words: One Service represents many pods.
  page: "roadmap, network"
- id: "RM-N-03"
  words: Every node has rules that route a Service's address to its pods.
  page: "roadmap, network"
- id: "UP:API-01"
  words: The response to a create.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/handlers/create.go (createHandler)"
- id: "UP:API-02"
  words: "Reading and replacing objects, and those that are missing."
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/generic/registry/store.go (Store.Update)"
- id: "UP:API-03"
  words: A stale resourceVersion is a conflict; for most kinds, a missing one makes the update unconditional.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/generic/registry/store.go (Store.Update)"
- id: "UP:API-04"
  words: The patch types and their errors.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/handlers/patch.go (PatchResource)"
- id: "UP:API-05"
  words: The response to a delete, and its preconditions.
  page: "meta/v1 DeleteOptions; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/generic/registry/store.go (Store.Delete)"
- id: "UP:API-06"
  words: The server sets uid and creationTimestamp, which never change.
  page: "meta/v1 ObjectMeta; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/rest/update.go (BeforeUpdate)"
- id: "UP:API-07"
  words: resourceVersion changes with every stored change, and only then.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/etcd3/store.go (store.GuaranteedUpdate)"
- id: "UP:API-08"
  words: generation counts changes of the desired state.
  page: "meta/v1 ObjectMeta; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/rest/update.go (BeforeUpdate)"
- id: "UP:API-09"
  words: The server creates a name from generateName.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#generated-values; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/rest/create.go (BeforeCreate)"
- id: "UP:API-10"
  words: "Which names, labels and annotations are valid."
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/names/; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/api/validation/objectmeta.go (ValidateObjectMetaAccessor)"
- id: "UP:API-11"
  words: Paged lists have one consistent resourceVersion.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#retrieving-large-results-sets-in-chunks; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/continue.go (DecodeContinue)"
- id: "UP:API-12"
  words: The meaning of resourceVersion in get, list and watch.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/apis/meta/internalversion/validation/validation.go (ValidateListOptions)"
- id: "UP:API-13"
  words: "A watch delivers every later change once and in order."
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/etcd3/watcher.go (watcher.Watch)"
- id: "UP:API-14"
  words: How a watch starts with the existing objects, and the bookmark after them.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#streaming-lists; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/cacher/cacher.go (Cacher.Watch)"
- id: "UP:API-15"
  words: A watch from a compacted resourceVersion gets an error in the stream; bookmarks only have a resourceVersion.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#watch-bookmarks; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/cacher/cache_watcher.go (cacheWatcher.nextBookmarkTime)"
- id: "UP:API-16"
  words: A watch with a selector reports objects that start and stop matching.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/cacher/cache_watcher.go (cacheWatcher.convertToWatchEvent)"
- id: "UP:API-17"
  words: The syntax of label and field selectors.
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/fields/selector.go (ParseSelector)"
- id: "UP:API-18"
  words: "Deleting a collection."
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#collections; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/generic/registry/store.go (Store.DeleteCollection)"
- id: "UP:API-19"
  words: Finalizers block the deletion of an object.
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/generic/registry/store.go (deletionFinalizersForGarbageCollection)"
- id: "UP:API-20"
  words: Dependents are deleted after or before their owner, or orphaned, depending on the policy.
  page: "https://kubernetes.io/docs/concepts/architecture/garbage-collection/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem)"
- id: "UP:API-21"
  words: An owner reference is valid only if the owner exists, has the same UID and is in the same namespace.
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/garbagecollector/garbagecollector.go (classifyReferences)"
- id: "UP:API-22"
  words: "Server-side apply: managers own fields, and conflicts between them."
  page: "https://kubernetes.io/docs/reference/using-api/server-side-apply/; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/util/managedfields/internal/structuredmerge.go (structuredMergeManager.Apply)"
- id: "UP:API-23"
  words: metadata.managedFields records the owners of fields.
  page: "https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/util/managedfields/internal/managedfieldsupdater.go (managedFieldsUpdater.Update)"
- id: "UP:API-24"
  words: A dry run does everything except storing.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#dry-run; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/generic/registry/dryrun.go (DryRunnableStorage)"
- id: "UP:API-25"
  words: "Unknown and duplicate fields: errors, warnings or ignored."
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/handlers/rest.go (fieldValidation)"
- id: "UP:API-26"
  words: spec and status are written through different endpoints.
  page: "https://github.com/kubernetes/community/blob/24e7d8f5409c1a0121394a613746e524f781e044/contributors/devel/sig-architecture/api-conventions.md#spec-and-status; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/rest/update.go (BeforeUpdate)"
- id: "UP:API-27"
  words: "The scale subresource."
  page: "autoscaling/v1 Scale; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/apps/replicaset/storage/storage.go (ScaleREST)"
- id: "UP:API-28"
  words: Media types of requests and responses, and size limits.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#alternate-representations-of-resources; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/handlers/response.go (transformResponseObject)"
- id: "UP:API-29"
  words: "Errors are Status objects."
  page: "meta/v1 Status; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/api/errors/errors.go (NewInvalid)"
- id: "UP:API-30"
  words: "Discovery and OpenAPI."
  page: "https://kubernetes.io/docs/concepts/overview/kubernetes-api/#discovery-api; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/discovery/aggregated/handler.go (resourceDiscoveryManager)"
- id: "UP:API-31"
  words: Impersonation requires the verb impersonate.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/filters/impersonation/impersonation.go (WithImpersonation)"
- id: "UP:API-33"
  words: "Health and version of the server."
  page: "https://kubernetes.io/docs/reference/using-api/health-checks/; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/server/healthz/healthz.go (handleRootHealth)"
- id: "UP:CM-01"
  words: "Keys and sizes of ConfigMaps."
  page: "core/v1 ConfigMap; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateConfigMap)"
- id: "UP:CM-02"
  words: "Immutable ConfigMaps."
  page: "https://kubernetes.io/docs/concepts/configuration/configmap/#configmap-immutable; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateConfigMapUpdate)"
- id: "UP:CM-03"
  words: "ConfigMaps as volumes."
  page: "https://kubernetes.io/docs/concepts/configuration/configmap/#using-configmaps-as-files-from-a-pod"
- id: "UP:CM-05"
  words: Environment variables from ConfigMaps.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/"
- id: "UP:CM-06"
  words: A pod waits for a ConfigMap that it needs; optional ones can be missing.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-pod-configmap/#restrictions"
- id: "UP:CM-08"
  words: All entries of a ConfigMap change atomically in a volume.
  page: "https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically"
- id: "UP:CM-11"
  words: Binary data belongs in binaryData.
  page: "core/v1 ConfigMap; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateConfigMap)"
- id: "UP:DEP-01"
  words: "The defaults of a Deployment."
  page: "apps/v1 DeploymentSpec"
- id: "UP:DEP-02"
  words: Validation of Deployments; the selector is immutable.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#selector"
- id: "UP:DEP-03"
  words: The pod-template-hash label names a Deployment's ReplicaSets and distinguishes them.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pod-template-hash-label"
- id: "UP:DEP-04"
  words: Only a changed template starts a rollout.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#updating-a-deployment"
- id: "UP:DEP-05"
  words: A rolling update respects maxSurge and maxUnavailable.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment"
- id: "UP:DEP-06"
  words: Recreate stops all old pods before it creates new ones.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#recreate-deployment"
- id: "UP:DEP-07"
  words: A newer template takes over during a rollout.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rollover-aka-multiple-updates-in-flight"
- id: "UP:DEP-09"
  words: Revisions are counted; a previous template reuses its ReplicaSet.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment"
- id: "UP:DEP-10"
  words: "Old ReplicaSets beyond revisionHistoryLimit are deleted."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#clean-up-policy"
- id: "UP:DEP-11"
  words: A paused Deployment can be scaled but does not roll out.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment"
- id: "UP:DEP-12"
  words: "The condition Progressing and its reasons."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#deployment-status"
- id: "UP:DEP-13"
  words: "The condition Available."
  page: "apps/v1 DeploymentCondition"
- id: "UP:DEP-16"
  words: "minReadySeconds delays availability."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#min-ready-seconds"
- id: "UP:DEP-17"
  words: A Deployment adopts a matching ReplicaSet without an owner.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"
- id: "UP:DEP-20"
  words: Unhealthy old pods are deleted first.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment"
- id: "UP:DEP-21"
  words: An event is recorded for each scaling step.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"
- id: "UP:DEP-22"
  words: A change of the template's annotations starts a rollout.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/"
- id: "UP:EP-01"
  words: Endpoints with the Service's name list its ready and unready addresses.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#endpoints"
- id: "UP:EPS-01"
  words: EndpointSlices have the Service's name, their manager and an owner reference.
  page: "https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#ownership"
- id: "UP:EPS-02"
  words: Each endpoint has ready, serving, terminating, its pod and its node.
  page: "https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#conditions"
- id: "UP:EPS-03"
  words: Finished pods and pods without an address are excluded.
  page: "https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/"
- id: "UP:EPS-05"
  words: Named ports are resolved for each pod.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#field-spec-ports"
- id: "UP:EPS-06"
  words: Without a selector, the control plane creates no EndpointSlice.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors"
- id: "UP:EPS-08"
  words: EndpointSlices are deleted with their Service; changes by others are reverted.
  page: "https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#ownership"
- id: "UP:EPS-09"
  words: Changed labels or selectors change the endpoints.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/"
- id: "UP:ETCD-AUTH"
  words: With authentication enabled, each request belongs to a user and is limited to the permissions of the user's roles.
  page: "https://etcd.io/docs/v3.5/op-guide/authentication/rbac/"
- id: "UP:ETCD-BUGS"
  words: Bugs described in etcd's changelogs, which other implementations of the API must not have either.
  page: "https://github.com/etcd-io/etcd/blob/c34dc7ee0048fd2bcc44d50beff002e5e8069b69/CHANGELOG/CHANGELOG-3.4.md"
- id: "UP:ETCD-COMPACT"
  words: Compaction removes the revisions before the given one; later reads of them fail with a fixed error.
  page: "https://etcd.io/docs/v3.5/op-guide/maintenance/#history-compaction-v3-api-key-value-database"
- id: "UP:ETCD-ELECTION"
  words: "Campaign, proclaim and resign over the oldest key of a prefix."
  page: "https://etcd.io/docs/v3.5/dev-guide/api_concurrency_reference_v3/"
- id: "UP:ETCD-KV"
  words: Revisions count writes; each key has the revisions of its creation and last change, and the number of changes since.
  page: "https://etcd.io/docs/v3.5/learning/api/#key-value-api"
- id: "UP:ETCD-LEASE"
  words: Keys are deleted with their lease, and never before it expires.
  page: "https://etcd.io/docs/v3.5/learning/api/#lease-api"
- id: "UP:ETCD-LIMITS"
  words: A request has at most 1.5 MiB, a transaction at most 128 operations.
  page: "https://etcd.io/docs/v3.5/dev-guide/limit/"
- id: "UP:ETCD-LINEAR"
  words: Reads are linearizable by default; acknowledged writes are durable.
  page: "https://etcd.io/docs/v3.5/learning/api_guarantees/"
- id: "UP:ETCD-LOCK"
  words: A lock is a key below its name, owned by a lease; the oldest such key holds the lock.
  page: "https://etcd.io/docs/v3.5/dev-guide/api_concurrency_reference_v3/"
- id: "UP:ETCD-MAINT"
  words: "Alarms, status, hashes and defragmentation of a member."
  page: "https://etcd.io/docs/v3.5/dev-guide/api_reference_v3/"
- id: "UP:ETCD-MEMBERS"
  words: Members are added, promoted from learners, and removed one at a time, as long as there is a quorum.
  page: "https://etcd.io/docs/v3.5/op-guide/runtime-configuration/"
- id: "UP:ETCD-STREAM"
  words: A range can be streamed in chunks, all at one revision.
  page: "https://github.com/etcd-io/etcd/blob/v3.7.1/api/etcdserverpb/rpc.proto"
- id: "UP:ETCD-TXN"
  words: A transaction first compares, then executes all operations of one branch at one revision.
  page: "https://etcd.io/docs/v3.5/learning/api/#transaction"
- id: "UP:ETCD-WATCH"
  words: "Watch events are ordered, unique, complete and resumable."
  page: "https://etcd.io/docs/v3.5/learning/api_guarantees/#watch-apis"
- id: "UP:EV-01"
  words: Events are available in two API groups.
  page: "events.k8s.io/v1 Event; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/events/rest/storage_events.go (RESTStorageProvider.v1Storage)"
- id: "UP:EV-03"
  words: An Event is in the namespace of the object that it is about.
  page: "core/v1 Event; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/events.go (legacyValidateEvent)"
- id: "UP:EV-05"
  words: Supported field selectors for Events.
  page: "core/v1 Event; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/event/strategy.go (ToSelectableFields)"
- id: "UP:LR-01"
  words: Missing values of a LimitRange are derived from the others.
  page: "https://kubernetes.io/docs/concepts/policy/limit-range/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/v1/defaults.go (SetDefaults_LimitRangeItem)"
- id: "UP:LR-02"
  words: Containers get missing requests and limits, and an annotation lists them.
  page: "https://kubernetes.io/docs/tasks/administer-cluster/manage-resources/memory-default-namespace/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (mergePodResourceRequirements)"
- id: "UP:LR-03"
  words: A violation of a LimitRange gets 403 with all reasons.
  page: "https://kubernetes.io/docs/concepts/policy/limit-range/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (PodValidateLimitFunc)"
- id: "UP:LR-04"
  words: Values with a bound are required.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (minConstraint)"
- id: "UP:LR-05"
  words: Limits for pods apply to the sum of their containers, and have no defaults.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (PodValidateLimitFunc)"
- id: "UP:LR-06"
  words: Limits for claims apply to the requested storage.
  page: "https://kubernetes.io/docs/tasks/administer-cluster/limit-storage-consumption/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (PersistentVolumeClaimValidateLimitFunc)"
- id: "UP:LR-07"
  words: min <= defaultRequest <= default <= max.
  page: "core/v1 LimitRangeItem; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateLimitRange)"
- id: "UP:LR-08"
  words: All LimitRanges of a namespace apply.
  page: "https://kubernetes.io/docs/concepts/policy/limit-range/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (runLimitFunc)"
- id: "UP:LR-09"
  words: A LimitRange only affects new pods.
  page: "https://kubernetes.io/docs/concepts/policy/limit-range/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/limitranger/admission.go (SupportsAttributes)"
- id: "UP:LR-11"
  words: A default limit below the request of a container makes the pod invalid.
  page: "https://kubernetes.io/docs/concepts/policy/limit-range/#limitrange-and-admission-checks-for-pods; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateContainerResourceRequirements)"
- id: "UP:NODE-01"
  words: Heartbeats through Leases; a node without them becomes Unknown and gets the taint unreachable.
  page: "https://kubernetes.io/docs/concepts/architecture/nodes/#heartbeats"
- id: "UP:NODE-02"
  words: A cordoned node has a taint and gets no new pods.
  page: "https://kubernetes.io/docs/concepts/architecture/nodes/#manual-node-administration"
- id: "UP:NODE-04"
  words: The pods of a deleted node are deleted; a node's pod CIDR is assigned once.
  page: "https://kubernetes.io/docs/concepts/architecture/nodes/"
- id: "UP:NODE-05"
  words: An ExternalIP of a node can be reached from outside the cluster.
  page: "https://kubernetes.io/docs/reference/node/node-status/#addresses"
- id: "UP:NS-01"
  words: The label with the name of a namespace.
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#automatic-labelling; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/namespace/strategy.go (PrepareForCreate)"
- id: "UP:NS-02"
  words: "The namespaces that every cluster has and that cannot be deleted."
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#initial-namespaces; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controlplane/controller/systemnamespaces/system_namespaces_controller.go (sync)"
- id: "UP:NS-03"
  words: spec.finalizers only changes through the finalize subresource.
  page: "core/v1 NamespaceSpec; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/namespace/strategy.go (PrepareForUpdate)"
- id: "UP:NS-04"
  words: The content of a deleted namespace is deleted first, then the namespace.
  page: "https://kubernetes.io/docs/tasks/administer-cluster/namespaces/#deleting-a-namespace; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/namespace/deletion/namespaced_resources_deleter.go (Delete)"
- id: "UP:NS-05"
  words: Nothing can be created in a namespace that is being deleted.
  page: "https://kubernetes.io/docs/tasks/administer-cluster/namespaces/#deleting-a-namespace; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/admission/plugin/namespace/lifecycle/admission.go (Admit)"
- id: "UP:NS-06"
  words: "The conditions of a namespace that is being deleted."
  page: "core/v1 NamespaceStatus; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/namespace/deletion/status_condition_utils.go (namespaceConditionUpdater)"
- id: "UP:NS-09"
  words: Objects with other finalizers block the deletion of their namespace.
  page: "https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/namespace/deletion/namespaced_resources_deleter.go (deleteAllContent)"
- id: "UP:NS-10"
  words: The objects that every new namespace gets.
  page: "https://kubernetes.io/docs/concepts/security/service-accounts/#default-service-accounts; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/serviceaccount/serviceaccounts_controller.go (syncNamespace)"
- id: "UP:POD-01"
  words: "The defaults of a pod."
  page: "core/v1 PodSpec"
- id: "UP:POD-02"
  words: Admission adds tolerations for lost nodes and a volume with the service account token.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/"
- id: "UP:POD-03"
  words: "The defaults of containers, ports, probes and volumes."
  page: "core/v1 Container"
- id: "UP:POD-04"
  words: Missing requests default to the limits; a request above its limit is rejected.
  page: "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/"
- id: "UP:POD-05"
  words: A container port can be a host port, on all addresses of the node or on one.
  page: "core/v1 ContainerPort"
- id: "UP:POD-06"
  words: "Few fields of a pod's spec may change."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/#pod-update-and-replacement"
- id: "UP:POD-07"
  words: The QoS class, from requests and limits.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-qos/"
- id: "UP:POD-08"
  words: A binding sets nodeName; a pod created with it needs no scheduler.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#nodename"
- id: "UP:POD-09"
  words: The condition of an unschedulable pod.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/"
- id: "UP:POD-10"
  words: "The phases of a pod."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-phase"
- id: "UP:POD-11"
  words: "The conditions of a pod."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-conditions"
- id: "UP:POD-12"
  words: "The states of a container."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-states"
- id: "UP:POD-13"
  words: "restartPolicy and the back-off of restarts."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy"
- id: "UP:POD-14"
  words: Init containers run in order, each until it succeeds.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/init-containers/"
- id: "UP:POD-15"
  words: Sidecars start with the init containers and keep running.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/"
- id: "UP:POD-16"
  words: Startup probes run first; liveness failures restart the container.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-probes"
- id: "UP:POD-17"
  words: Readiness decides which pods get traffic.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-probes"
- id: "UP:POD-19"
  words: "Grace periods of deletions."
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination"
- id: "UP:POD-20"
  words: preStop hook, SIGTERM, SIGKILL, last status, removal of the object.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination-flow"
- id: "UP:POD-21"
  words: "Lifecycle hooks of containers."
  page: "https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/"
- id: "UP:POD-22"
  words: activeDeadlineSeconds limits the run time of a pod.
  page: "core/v1 PodSpec.activeDeadlineSeconds"
- id: "UP:POD-23"
  words: Environment variables can refer to earlier ones.
  page: "https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/"
- id: "UP:POD-25"
  words: Containers can read the fields and resources of their pod through the downward API.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/downward-api/"
- id: "UP:POD-26"
  words: The termination message of a container is in its status.
  page: "https://kubernetes.io/docs/tasks/debug/debug-application/determine-reason-pod-failure/"
- id: "UP:POD-27"
  words: Host name and DNS settings of a pod.
  page: "https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy"
- id: "UP:POD-28"
  words: Ephemeral containers can be added to a running pod for debugging; each runs once.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/ephemeral-containers/"
- id: "UP:POD-30"
  words: Commands in a container, with their streams, exit code and end of input.
  page: "https://kubernetes.io/docs/tasks/debug/debug-application/get-shell-running-container/"
- id: "UP:POD-32"
  words: The security settings of a pod are enforced.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/security-context/"
- id: "UP:POD-33"
  words: Evicted pods have the condition DisruptionTarget with the reason.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#pod-disruption-conditions"
- id: "UP:POD-34"
  words: NoExecute taints evict pods immediately or after tolerationSeconds.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions"
- id: "UP:POD-37"
  words: With shareProcessNamespace, the containers of a pod see each other's processes.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/share-process-namespace/"
- id: "UP:POD-38"
  words: A pod can use the process and IPC namespaces of its node.
  page: "core/v1 PodSpec.hostPID, PodSpec.hostIPC"
- id: "UP:POD-39"
  words: The containers of a pod can communicate through semaphores and shared memory.
  page: "https://kubernetes.io/docs/concepts/workloads/pods/#pod-networking"
- id: "UP:POD-40"
  words: The events about a pod are recorded in order.
  page: "https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/#using-kubectl-describe-pod-to-fetch-details-about-pods"
- id: "UP:PV-01"
  words: The source of a volume is immutable.
  page: "core/v1 PersistentVolumeSpec; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidatePersistentVolumeUpdate)"
- id: "UP:PV-02"
  words: A claim without a class gets the default class; an empty class name means none.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#class-1; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/admission/storage/storageclass/setdefault/admission.go (Admit)"
- id: "UP:PV-03"
  words: Only the size in a claim's spec can change, and only increase.
  page: "core/v1 PersistentVolumeClaimSpec; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidatePersistentVolumeClaimUpdate)"
- id: "UP:PV-04"
  words: A claim gets the smallest volume that matches its size, access modes, class and labels.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/persistentvolume/index.go (findBestMatchForClaim)"
- id: "UP:PV-05"
  words: A volume is bound to at most one claim.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/persistentvolume/pv_controller.go (syncVolume)"
- id: "UP:PV-BOUND-BEFORE"
  words: A claim can name its volume, and a volume its claim.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/persistentvolume/pv_controller.go (syncUnboundClaim)"
- id: "UP:PV-07"
  words: "Claims of a class with WaitForFirstConsumer are bound where their pod runs."
  page: "https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/persistentvolume/pv_controller.go (syncUnboundClaim)"
- id: "UP:PV-08"
  words: A provisioned volume gets policy and class from the StorageClass.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#dynamic; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/persistentvolume/pv_controller.go (provisionClaim)"
- id: "UP:PV-09"
  words: When its claim is deleted, a volume is kept as Released, or deleted.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reclaiming; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/persistentvolume/pv_controller.go (reclaimVolume)"
- id: "UP:PV-10"
  words: "Claims and volumes that are in use are not removed."
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/volume/pvcprotection/pvc_protection_controller.go (processPVC)"
- id: "UP:PV-13"
  words: With ReadWriteOncePod, only one pod can use a claim.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go (Filter)"
- id: "UP:PV-17"
  words: "A volume's node affinity decides where its pods run."
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#node-affinity; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go (Filter)"
- id: "UP:PV-18"
  words: A pod whose claim has no volume waits, and reports it.
  page: "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#claims-as-volumes; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/scheduler/framework/plugins/volumebinding/volume_binding.go (PreFilter)"
- id: "UP:PV-20"
  words: Volumes are mounted with their mode, subPath and readOnly, and their type is checked.
  page: "https://kubernetes.io/docs/concepts/storage/volumes/"
- id: "UP:PV-23"
  words: "An emptyDir, on disk or in memory, is shared by the containers of a pod and has a limit."
  page: "https://kubernetes.io/docs/concepts/storage/volumes/#emptydir"
- id: "UP:RBAC-01"
  words: Requests that no rule allows are denied.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/auth/authorizer/rbac/rbac.go (RBACAuthorizer.Authorize)"
- id: "UP:RBAC-02"
  words: The scope of a binding.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#rolebinding-and-clusterrolebinding; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/rbac/validation/rule.go (VisitRulesFor)"
- id: "UP:RBAC-03"
  words: "roleRef cannot change; subjects can."
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#clusterrolebinding-example; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/rbac/validation/validation.go (ValidateRoleBindingUpdate)"
- id: "UP:RBAC-04"
  words: Users can only grant permissions that they have.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#privilege-escalation-prevention-and-bootstrapping; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/rbac/validation/rule.go (ConfirmNoEscalation)"
- id: "UP:RBAC-05"
  words: "resourceNames and the requests they can restrict."
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/rbac/v1/evaluation_helpers.go (ResourceNameMatches)"
- id: "UP:RBAC-07"
  words: "The default roles."
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#default-roles-and-role-bindings; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go (ClusterRoles)"
- id: "UP:RBAC-08"
  words: "What view, edit and admin do not allow."
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go (ClusterRoles)"
- id: "UP:RBAC-10"
  words: Changes of roles and bindings take effect immediately.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/plugin/pkg/auth/authorizer/rbac/rbac.go (RBACAuthorizer.Authorize)"
- id: "UP:RBAC-11"
  words: Permissions for subresources are granted separately.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/rbac/v1/evaluation_helpers.go (ResourceMatches)"
- id: "UP:RBAC-12"
  words: "The access reviews agree with the decisions."
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authorization/#checking-api-access; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/authorization/subjectaccessreview/rest.go (Create)"
- id: "UP:RBAC-15"
  words: A binding to a missing role grants nothing until the role exists.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/rbac/validation/rule.go (GetRoleReferenceRules)"
- id: "UP:RBAC-16"
  words: Permissions for non-resource URLs.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/rbac/#referring-to-resources; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/rbac/v1/evaluation_helpers.go (NonResourceURLMatches)"
- id: "UP:RQ-01"
  words: A quota can limit compute resources, and the number of objects of any kind.
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/quota/v1/evaluator/core/registry.go (NewEvaluators)"
- id: "UP:RQ-02"
  words: A request that exceeds a limit gets 403 with the numbers; nothing is stored or charged.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/admission/plugin/resourcequota/controller.go (CheckRequest)"
- id: "UP:RQ-03"
  words: Containers must set requests and limits for CPU and memory that a quota limits.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/pods.go"
- id: "UP:RQ-04"
  words: The status of a quota has its limits and the current usage.
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/resourcequota/resource_quota_controller.go (syncResourceQuota)"
- id: "UP:RQ-05"
  words: Objects created at the same time cannot exceed a limit together.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/admission/plugin/resourcequota/controller.go (checkQuotas)"
- id: "UP:RQ-06"
  words: Deleted objects and finished pods are not charged.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/pods.go"
- id: "UP:RQ-07"
  words: A quota can be lowered below the current usage; existing objects stay.
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/admission/plugin/resourcequota/controller.go (CheckRequest)"
- id: "UP:RQ-08"
  words: Scopes select the pods that count, and are immutable.
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-scopes; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/quota/v1/evaluator/core/pods.go (podMatchesScopeFunc)"
- id: "UP:RQ-STORAGE"
  words: Quotas limit the storage that claims request, in total and by storage class.
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/#quota-for-storage; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/quota/v1/evaluator/core/persistent_volume_claims.go (pvcEvaluator.Usage)"
- id: "UP:RQ-10"
  words: A request must fit into all quotas.
  page: "https://kubernetes.io/docs/concepts/policy/resource-quotas/; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/admission/plugin/resourcequota/controller.go (checkQuotas)"
- id: "UP:RQ-11"
  words: A change that increases the usage of an object must fit, too.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/services.go"
- id: "UP:RQ-12"
  words: A pod is charged what the scheduler counts, including its init containers.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/pods.go"
- id: "UP:RQ-13"
  words: A pod that gets a deadline moves to the quotas of its new scope, if it fits.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/quota/v1/evaluator/core/pods.go (Handles); https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/resourcequota/controller.go (CheckRequest)"
- id: "UP:RS-01"
  words: "A ReplicaSet defaults to one replica; its selector is required and must match the template."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#pod-selector"
- id: "UP:RS-02"
  words: A ReplicaSet maintains the requested number of pods, named after it and owned by it.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
- id: "UP:RS-03"
  words: Deleted or finished pods are replaced; terminating ones do not count.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
- id: "UP:RS-04"
  words: "Matching pods without a controller are adopted; surplus pods are deleted."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#non-template-pod-acquisitions"
- id: "UP:RS-05"
  words: "A pod whose labels stop matching is released and replaced."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#isolating-pods-from-a-replicaset"
- id: "UP:RS-06"
  words: "Controllers with overlapping selectors do not take each other's pods."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
- id: "UP:RS-07"
  words: The order in which a ReplicaSet deletes pods when it scales down.
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#scaling-a-replicaset"
- id: "UP:RS-09"
  words: The counts in a ReplicaSet's status. A pod is available once it has been ready for minReadySeconds.
  page: "apps/v1 ReplicaSetStatus"
- id: "UP:RS-10"
  words: A ReplicaSet whose pods are rejected reports the reason, in a condition and in events.
  page: "apps/v1 ReplicaSetConditionType"
- id: "UP:RS-11"
  words: Events are recorded for each created or deleted pod.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/controller_utils.go"
- id: "UP:RS-13"
  words: "A changed template affects new pods only."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
- id: "UP:RS-16"
  words: "Zero replicas are a valid size."
  page: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/"
- id: "UP:SA-01"
  words: "The default ServiceAccount of each namespace."
  page: "https://kubernetes.io/docs/concepts/security/service-accounts/#default-service-accounts; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/serviceaccount/serviceaccounts_controller.go (syncNamespace)"
- id: "UP:SA-04"
  words: No Secret with a token is created automatically.
  page: "https://kubernetes.io/docs/concepts/configuration/secret/#serviceaccount-token-secrets; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/serviceaccount/tokens_controller.go (TokensController.syncServiceAccount)"
- id: "UP:SA-05"
  words: The TokenRequest API and its limits.
  page: "authentication.k8s.io/v1 TokenRequest; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/serviceaccount/storage/token.go (TokenREST.Create)"
- id: "UP:SA-06"
  words: "The claims of a ServiceAccount's token."
  page: "https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/serviceaccount/claims.go (Claims)"
- id: "UP:SA-07"
  words: The content of a TokenReview.
  page: "authentication.k8s.io/v1 TokenReview; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/authentication/tokenreview/storage.go (Create)"
- id: "UP:SA-08"
  words: A token is invalid once the object that it is bound to is deleted.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/serviceaccount/claims.go (validator.Validate)"
- id: "UP:SA-09"
  words: "The token in a projected volume is replaced before it expires."
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/"
- id: "UP:SA-13"
  words: A recreated ServiceAccount does not accept the tokens of its predecessor.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/serviceaccount/claims.go (validator.Validate)"
- id: "UP:SCH-01"
  words: A pod fits if its requests are at most what is free.
  page: "https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled"
- id: "UP:SCH-02"
  words: Node selectors, affinity, taints and cordoned nodes.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/"
- id: "UP:SCH-03"
  words: Affinity and anti-affinity between pods, by topology.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity"
- id: "UP:SCH-04"
  words: "Pods spread evenly over topology domains."
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/"
- id: "UP:SCH-05"
  words: Pods with a higher priority are scheduled first.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/"
- id: "UP:SCH-06"
  words: Unschedulable pods are tried again after relevant changes.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/"
- id: "UP:SCH-07"
  words: The requests on a node never exceed its allocatable resources.
  page: "https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/"
- id: "UP:SEC-01"
  words: "Types and stringData of Secrets."
  page: "core/v1 Secret; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateSecretUpdate)"
- id: "UP:SEC-02"
  words: "Data of Secrets is base64; keys and sizes."
  page: "core/v1 Secret; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateSecret)"
- id: "UP:SEC-03"
  words: The required keys of each type of Secret.
  page: "https://kubernetes.io/docs/concepts/configuration/secret/#secret-types; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateSecret)"
- id: "UP:SEC-04"
  words: "Immutable Secrets."
  page: "https://kubernetes.io/docs/concepts/configuration/secret/#secret-immutable; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/validation/validation.go (ValidateSecretUpdate)"
- id: "UP:SEC-06"
  words: "Secrets as volumes."
  page: "https://kubernetes.io/docs/concepts/configuration/secret/#using-secrets-as-files-from-a-pod"
- id: "UP:SEC-07"
  words: Environment variables from Secrets.
  page: "https://kubernetes.io/docs/concepts/configuration/secret/#using-secrets-as-environment-variables"
- id: "UP:SEC-10"
  words: Secrets can be selected by type.
  page: "core/v1 Secret; https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/registry/core/secret/strategy.go (SelectableFields)"
- id: "UP:SVC-01"
  words: "The defaults of a Service."
  page: "core/v1 ServiceSpec"
- id: "UP:SVC-02"
  words: Cluster IPs are unique, come from one range, can be requested, and are released.
  page: "https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/"
- id: "UP:SVC-03"
  words: The cluster IP of a Service does not change.
  page: "core/v1 ServiceSpec.clusterIP"
- id: "UP:SVC-04"
  words: "clusterIP None makes a Service headless."
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#headless-services"
- id: "UP:SVC-05"
  words: The ports of a Service have unique names.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#multi-port-services"
- id: "UP:SVC-06"
  words: Node ports come from a range, are unique, and are released.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport"
- id: "UP:SVC-07"
  words: An ExternalName Service is a DNS alias without an address.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#externalname"
- id: "UP:SVC-08"
  words: A Service can request IP families.
  page: "https://kubernetes.io/docs/concepts/services-networking/dual-stack/"
- id: "UP:SVC-11"
  words: default/kubernetes points to the API servers.
  page: "https://kubernetes.io/docs/tasks/access-application-cluster/access-cluster/"
- id: "UP:SVC-13"
  words: A Service's address and port route to the target port of a ready endpoint.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/"
- id: "UP:SVC-14"
  words: Without ready endpoints, connections are refused immediately.
  page: "https://kubernetes.io/docs/reference/networking/virtual-ips/"
- id: "UP:SVC-15"
  words: Node ports accept connections on every node.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport"
- id: "UP:SVC-16"
  words: internalTrafficPolicy Local only uses endpoints on the client's node.
  page: "https://kubernetes.io/docs/concepts/services-networking/service-traffic-policy/"
- id: "UP:SVC-17"
  words: sessionAffinity ClientIP keeps a client on the same endpoint.
  page: "https://kubernetes.io/docs/reference/networking/virtual-ips/#session-affinity"
- id: "UP:SVC-18"
  words: Terminating endpoints are used if no other endpoint is ready.
  page: "https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-to-terminating-endpoints"
- id: "UP:SVC-22"
  words: Services and their pods have DNS names.
  page: "https://github.com/kubernetes/dns/blob/1.26.7/docs/specification.md"
- id: "UP:SVC-25"
  words: A Service without a selector has the endpoints that users create for it.
  page: "https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors"
