# Sources for api-requests.yaml. For k8s.io/apiserver and k8s.io/apimachinery, the page is a source file and a function.

- id: "REQ-01"
  words: Each write records the fields that it changes in its manager's entry in managedFields, starting with the creation.
  page: "https://github.com/kubernetes/apimachinery/blob/master/pkg/util/managedfields/internal/fieldmanager.go (Update)"
- id: "REQ-02"
  words: An object keeps entries of ten managers that update it; the oldest ones are merged.
  page: "https://github.com/kubernetes/apimachinery/blob/master/pkg/util/managedfields/internal/capmanagers.go"
- id: "REQ-03"
  words: An applied configuration must match the schema of its kind, and have no duplicate keys in a list.
  page: "https://github.com/kubernetes-sigs/structured-merge-diff/blob/master/typed/validate.go"
- id: "REQ-04"
  words: Server-side apply works on the scale subresource, where it owns the replicas of the main object.
  page: "https://github.com/kubernetes/apimachinery/blob/master/pkg/util/managedfields/scalehandler.go"
- id: "REQ-05"
  words: The body of an update or patch has the same object name as the URL.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/rest.go (checkName)"
- id: "REQ-06"
  words: "Write options are validated together: a field manager has at most 128 printable characters."
  page: "https://github.com/kubernetes/apimachinery/blob/master/pkg/apis/meta/v1/validation/validation.go"
- id: "REQ-07"
  words: A read at a future resourceVersion waits for it, and then times out.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#unavailable-resource-versions; https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/storage/cacher/watch_cache.go (waitUntilFreshAndBlock)"
- id: "REQ-08"
  words: The storage layer rejects a new object with a resourceVersion; a dry run does not reach it.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/storage/etcd3/store.go (Create)"
- id: "REQ-09"
  words: Duplicate owner references are merged, and the client gets a warning.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/rest.go (dedupOwnerReferences)"
- id: "REQ-10"
  words: Each kind defines its supported field selectors.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/v1/conversion.go (addConversionFuncs)"
- id: "REQ-11"
  words: A patch whose result cannot be decoded is invalid, with the field patch as the cause.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/patch.go (applyPatchToCurrentObject)"
- id: "REQ-12"
  words: A delete takes its options from the body; from the query only if there is no body.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/handlers/delete.go (DeleteResource)"
- id: "REQ-13"
  words: For pods, services, service accounts, volumes, claims, quotas, namespaces and storage classes, a delete returns the deleted object.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/service/storage/storage.go (ReturnDeletedObject)"
- id: "REQ-14"
  words: Creating an object whose name is being deleted returns an error that says so.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/registry/generic/registry/store.go (create)"
- id: "REQ-15"
  words: The server sets the deletion fields of an object; clients cannot.
  page: "https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/object-meta/ (deletionTimestamp); https://github.com/kubernetes/apiserver/blob/v0.35.0/pkg/registry/rest/create.go (BeforeCreate)"
- id: "REQ-16"
  words: An applied configuration has the apiVersion and kind of the object in the URL.
  page: "https://github.com/kubernetes/apimachinery/blob/master/pkg/util/managedfields/internal/versioncheck.go"
- id: "REQ-17"
  words: A list whose field selector names one object reads only that object, so its limit has no effect.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/registry/generic/registry/store.go (ListPredicate)"
- id: "REQ-TIMEOUT"
  words: Requests other than watches and streams can set a timeout, as a Go duration.
  page: "https://github.com/kubernetes/apiserver/blob/master/pkg/endpoints/filters/request_deadline.go"
