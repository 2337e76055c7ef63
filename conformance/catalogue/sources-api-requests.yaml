# Sources for api-requests.yaml. For k8s.io/apiserver and k8s.io/apimachinery, the page is a source file and a function.

- id: "REQ-01"
  words: Each write records the fields that it changes in its manager's entry in managedFields, starting with the creation.
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/managedfields/internal/fieldmanager.go (Update)"
- id: "REQ-02"
  words: An object keeps entries of ten managers that update it; the oldest ones are merged.
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/managedfields/internal/capmanagers.go"
- id: "REQ-03"
  words: An applied configuration must match the schema of its kind, and have no duplicate keys in a list.
  page: "https://github.com/kubernetes-sigs/structured-merge-diff/blob/v6.4.2/typed/validate.go"
- id: "REQ-04"
  words: Server-side apply works on the scale subresource, where it owns the replicas of the main object.
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/managedfields/scalehandler.go"
- id: "REQ-05"
  words: The body of an update or patch has the same object name as the URL.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/rest.go (checkName)"
- id: "REQ-06"
  words: "Write options are validated together: a field manager has at most 128 printable characters."
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/apis/meta/v1/validation/validation.go"
- id: "REQ-07"
  words: A read at a future resourceVersion waits for it, and then times out.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#unavailable-resource-versions; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/cacher/watch_cache.go (waitUntilFreshAndBlock)"
- id: "REQ-08"
  words: The storage layer rejects a new object with a resourceVersion; a dry run does not reach it.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/storage/etcd3/store.go (Create)"
- id: "REQ-09"
  words: Duplicate owner references are merged, and the client gets a warning.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/rest.go (dedupOwnerReferences)"
- id: "REQ-10"
  words: Each kind defines its supported field selectors.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/core/v1/conversion.go (addConversionFuncs)"
- id: "REQ-11"
  words: A patch whose result cannot be decoded is invalid, with the field patch as the cause.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/patch.go (applyPatchToCurrentObject)"
- id: "REQ-12"
  words: A delete takes its options from the body; from the query only if there is no body.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/handlers/delete.go (DeleteResource)"
- id: "REQ-13"
  words: For pods, services, service accounts, volumes, claims, quotas, namespaces and storage classes, a delete returns the deleted object.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/service/storage/storage.go (ReturnDeletedObject)"
- id: "REQ-14"
  words: Creating an object whose name is being deleted returns an error that says so.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/registry/generic/registry/store.go (create)"
- id: "REQ-15"
  words: The server sets the deletion fields of an object; clients cannot.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/object-meta/ (deletionTimestamp); https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/rest/create.go (BeforeCreate)"
- id: "REQ-16"
  words: An applied configuration has the apiVersion and kind of the object in the URL.
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.3/pkg/util/managedfields/internal/versioncheck.go"
- id: "REQ-17"
  words: A list whose field selector names one object reads only that object, so its limit has no effect.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/registry/generic/registry/store.go (ListPredicate)"
- id: "REQ-TIMEOUT"
  words: Requests other than watches and streams can set a timeout, as a Go duration.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/request_deadline.go"

# Server functions that implement the behaviours in api.yaml, auth.yaml, config-*.yaml, gc.yaml, namespaces.yaml and
# storage.yaml.

- id: "API-TOKEN-ID"
  words: Each ServiceAccount token has a new UUID as its jti claim; since 1.30 without a feature gate.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.31.0/pkg/serviceaccount/claims.go (Claims)"
- id: "API-APPLY-CREATES"
  words: An apply that would create an object needs the verb create in addition to patch.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/handlers/patch.go (patcher.patchResource), update.go (withAuthorization)"
- id: "API-GC-ABSENT-OWNER"
  words: The garbage collector looks up owners that it does not know, and deletes the dependents of missing ones.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/controller/garbagecollector/graph_builder.go (GraphBuilder.addDependentToOwners)"
- id: "API-DEFAULTS"
  words: Missing fields of a pod get their defaults when it is decoded.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.36.2/pkg/apis/core/v1/defaults.go (SetDefaults_PodSpec)"
- id: "API-VERBS"
  words: Each resource is served with the verbs that its storage supports.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/endpoints/installer.go (APIInstaller.registerResourceHandlers)"
- id: "API-CERTIFICATES"
  words: A client certificate only identifies a user if one of the cluster's CAs signed it.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/authentication/request/x509/x509.go (Authenticator.AuthenticateRequest)"
- id: "API-ANONYMOUS"
  words: A request without credentials is made by system:anonymous, in the group system:unauthenticated.
  page: "https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/authentication/request/anonymous/anonymous.go (NewAuthenticator)"

# Summaries of the sources that api-forms.yaml cites, each with its page or source file.
- id: "UP:FORM-01"
  words: "Objects in a list have neither kind nor apiVersion: in Go's types only the list has them."
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.2/pkg/runtime/serializer/json/collections.go"
- id: "UP:FORM-02"
  words: JSON contains fields without omitempty, and structs, even when they are unset.
  page: "https://github.com/kubernetes/api/blob/v0.37.2/core/v1/types.go, the json tags"
- id: "UP:FORM-03"
  words: Built-in kinds are served as protobuf, in a runtime.Unknown envelope after the prefix k8s\0.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/runtime/serializer/protobuf/protobuf.go (Serializer.Encode)"
- id: "UP:FORM-04"
  words: In a watch, each event is a WatchEvent after its length in four bytes, with the object in an envelope.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/watch.go, HandleHTTP"
- id: "UP:FORM-05"
  words: An error is a Status in the encoding that the client accepts, or in JSON if none is supported.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/responsewriters/writers.go, ErrorNegotiated"
- id: "UP:FORM-06"
  words: The supported type with the highest quality value is used, wildcards last; unsupported types are skipped.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/negotiation/negotiate.go, NegotiateMediaTypeOptions"
- id: "UP:FORM-07"
  words: Metadata of an object are a PartialObjectMetadata, those of a list a PartialObjectMetadataList; they are not interchangeable.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/response.go, asPartialObjectMetadata and asPartialObjectMetadataList"

# API Priority and Fairness.

- id: "APF:HEADERS"
  words: Response headers identify the FlowSchema and the PriorityLevelConfiguration of the request.
  page: "https://kubernetes.io/docs/reference/debug-cluster/flow-control/"
- id: "APF:DEFAULTS"
  words: Each cluster has mandatory and suggested objects, which the API server maintains.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#defaults"
- id: "APF:MATCHING"
  words: A request belongs to the matching FlowSchema with the numerically lowest matchingPrecedence.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#flowschema"
- id: "APF:DANGLING"
  words: The Dangling condition of a FlowSchema reports whether its priority level is missing.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/flowcontrol/flow-schema-v1/#FlowSchemaStatus"
- id: "APF:LIMITS"
  words: A priority level with limitResponse Reject returns 429 for requests beyond its concurrency limit.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/flowcontrol/priority-level-configuration-v1/#PriorityLevelConfigurationSpec"
- id: "UP:API-32"
  words: Requests are classified into flows and priority levels, which the response identifies. Excess requests are rejected.
  page: "https://kubernetes.io/docs/concepts/cluster-administration/flow-control/"

# Summaries of the sources that api-aggregation.yaml cites, each with its page or source file.
- id: "UP:AGG-01"
  words: Each API group version that the API server serves itself has a local APIService, which is always available.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/controllers/autoregister/autoregister_controller.go"
- id: "UP:AGG-02"
  words: The Available condition reports whether the extension server responds, and if not, why.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/controllers/status/remote/remote_available_controller.go (sync)"
- id: "UP:AGG-03"
  words: Requests for the group and version of an APIService are proxied to its Service, with their method, path, query and body.
  page: "https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/"
- id: "UP:AGG-04"
  words: The API server authenticates to the extension server with a client certificate, and passes the user in headers.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#original-request-username-and-group"
- id: "UP:AGG-05"
  words: kube-system/extension-apiserver-authentication contains the CAs and header names that extension servers need.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#kubernetes-apiserver-client-authentication"
- id: "UP:AGG-06"
  words: The extension server's certificate must be valid for NAME.NAMESPACE.svc and signed by caBundle, unless verification is disabled.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/configure-aggregation-layer/#contacting-the-extension-apiserver"
- id: "UP:AGG-07"
  words: Discovery and OpenAPI include the groups of all extension servers. A group whose server does not respond is marked as stale.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/apiserver/handler_discovery.go"
- id: "UP:AGG-08"
  words: Deleting an APIService removes its group. The APIServices of CRDs are recreated automatically.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/controllers/autoregister/autoregister_controller.go (checkAPIService)"
- id: "UP:AGG-09"
  words: Requests for an unavailable group get 503; other groups are not affected.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/apiserver/handler_proxy.go (ServeHTTP)"
- id: "UP:AGG-10"
  words: The status of an APIService is a subresource.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apiregistration/api-service-v1/"
- id: "UP:AGG-11"
  words: groupPriorityMinimum orders the groups, versionPriority the versions of one group; the first is preferred.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/apiregistration/api-service-v1/#APIServiceSpec"
- id: "UP:AGG-12"
  words: Responses from the extension server reach the client unchanged.
  page: "https://github.com/kubernetes/kube-aggregator/blob/v0.37.2/pkg/apiserver/handler_proxy.go (ServeHTTP)"
- id: "AGG:METRICS"
  words: metrics-server provides the metrics.k8s.io API through its own APIService.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/#metrics-api"
