# Known bugs of the upstream API server; etcd.yaml explains the keys.
- id: batch/job/rests-while-suspended
  target: "1.32.0-1.32.9, 1.33.0-1.33.5, 1.34.0-1.34.1"
  seen: "1.32.3"
  assertion: "it has a new start time, and no pod counts as failed last seen: * condition Suspended is True*"
  reason: "the API server refuses the new start time of a resumed Job, so its status is never updated again"
  link: https://github.com/kubernetes/kubernetes/issues/134521
- id: api/audit/watches-begin-and-end
  target: "1.30.0-1.30.3"
  seen: "1.30.3"
  assertion: "expected: the events of the stages RequestReceived ResponseStarted ResponseComplete arrive"
  reason: "with APIServingWithRoutine, a watch is recorded as complete before it is served"
  link: https://github.com/kubernetes/kubernetes/issues/126466
- id: api/custom/rules-find-subnets-in-a-cidr
  target: "1.31, 1.32.0-1.32.3"
  seen: "1.31.4, 1.32.3"
  assertion: "a later subnet: refused: Invalid (422): *failed rule: *containsCIDR(self)"
  reason: "the CEL function containsCIDR is false for a subnet that does not start at the first address of the range"
  link: https://github.com/kubernetes/kubernetes/pull/130450
- id: documented/cel-libraries/addresses
  target: "1.31, 1.32.0-1.32.3"
  seen: "1.32.3"
  assertion: '{"data.fact":"contains"}: expected success, got Invalid (422): *denied request: failed expression: *'
  reason: "the CEL function containsCIDR is false for a subnet that does not start at the first address of the range"
  link: https://github.com/kubernetes/kubernetes/pull/130450
- id: api/custom/rules-compare-sets-by-their-items
  target: "1.29-1.36"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: "create things/a: Invalid (422): *: the set equals a list that lacks one of its items"
  reason: "in a CEL rule, the set [1, 2] equals the list [1, 1]"
  link: https://github.com/kubernetes/kubernetes/pull/140293
- id: api/custom/each-rule-has-its-own-field-path
  target: "1.29"
  seen: "1.29.4"
  assertion: "of field spec.height in Status 422 *spec.width.height: Invalid value*"
  reason: "the fieldPath of one CEL rule is prepended to the field paths that later rules report"
  link: https://github.com/kubernetes/kubernetes/pull/123475
- id: api/custom/comparing-quantities-and-urls-is-cheap
  target: "1.29-1.31"
  seen: "1.29.4, 1.30.3, 1.31.4"
  assertion: "create the CRD: Invalid (422): *estimated rule cost exceeds budget*"
  reason: "a CRD is rejected as too costly if a CEL rule compares two quantities or URLs with =="
  link: https://github.com/kubernetes/kubernetes/pull/126359
- id: api/custom/max-length-bounds-the-cost-of-int-or-string
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "create the CRD: Invalid (422): *estimated rule cost exceeds budget*"
  reason: "a CRD is rejected as too costly because the CEL cost estimate ignores maxLength of an int-or-string field"
  link: https://github.com/kubernetes/kubernetes/pull/132837
- id: api/custom/max-items-bounds-the-cost-of-a-mapped-list
  target: "1.29"
  seen: "1.29.4"
  assertion: "create the CRD: Invalid (422): *estimated rule cost exceeds budget*"
  reason: "a CRD is rejected as too costly if a CEL rule iterates over the result of map()"
  link: https://github.com/kubernetes/kubernetes/pull/123562
- id: api/custom/length-of-names-bounds-the-cost-of-rules
  target: "1.29-1.36"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: "create the CRD: Invalid (422): *estimated rule cost exceeds budget*"
  reason: "a CRD is rejected as too costly because the CEL cost estimate ignores that metadata.name has at most 253 characters"
  link: https://github.com/kubernetes/kubernetes/pull/139573
- id: api/custom/number-formats-cause-no-warning
  target: "1.34.0"
  seen: "1.34.0"
  assertion: 'the warnings: expected "", got *unrecognized format*'
  reason: "a CRD with the format int32 causes a warning that the format is unrecognized"
  link: https://github.com/kubernetes/kubernetes/pull/133896
- id: api/custom/status-errors-name-the-whole-path
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: "a size above the maximum: expected 422 * of status.size, got *is invalid: size: Invalid value: 11*"
  reason: "validation errors of a custom resource's status lack the prefix status in their field path"
  link: https://github.com/kubernetes/kubernetes/pull/123822
- id: api/custom/unchanged-status-passes-new-limits
  target: "1.30-1.32"
  seen: "1.30.3, 1.31.4, 1.32.3"
  assertion: "another field: refused: Invalid (422): *size in body should be less than or equal to 5"
  reason: "validation ratcheting does not apply to the status subresource, so a tightened schema blocks updates of other status fields"
  link: https://github.com/kubernetes/kubernetes/pull/129506
- id: api/custom/applying-the-status-owns-no-metadata
  target: "1.29-1.35"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: 'the manager owns only the status: {"f:metadata":{"f:labels":{"f:tier":{}}},"f:status":{"f:size":{}}}'
  reason: "applying a custom resource's status makes the manager the owner of labels that the write ignores"
  link: https://github.com/kubernetes/kubernetes/pull/137689
- id: api/apply/empty-maps-again-change-nothing
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: 'the resourceVersion after the second apply: expected "*", got "*"'
  reason: "applying the same configuration again changes the resourceVersion if the configuration has an empty map"
  link: https://github.com/kubernetes/kubernetes/pull/125317
- id: api/apply/custom-objects-again-change-nothing
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: 'the resourceVersion after the second apply: expected "*", got "*"'
  reason: "applying the same custom resource again changes its resourceVersion if the configuration has creationTimestamp: null"
  link: https://github.com/kubernetes/kubernetes/pull/125263
- id: api/apply/backend-port-of-an-ingress-is-atomic
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: "force a numbered port: Invalid (422): *cannot set both port name & port number"
  reason: "a forced apply cannot change the port of an Ingress backend from a name to a number, because both are merged"
  link: https://github.com/kubernetes/kubernetes/pull/126207
- id: api/apply/creates-no-terminating-object
  target: "1.29-1.36"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: 'deletionTimestamp: expected null, got "2020-01-01T00:00:00Z"'
  reason: "server-side apply creates an object with the deletionTimestamp of the configuration, which a POST clears"
  link: https://github.com/kubernetes/kubernetes/pull/138908
- id: api/apply/creates-no-object-of-a-terminating-crd
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "expected: the apply is rejected too: accepted"
  reason: "server-side apply creates a custom resource while its CRD is being deleted"
  link: https://github.com/kubernetes/kubernetes/pull/132467
- id: api/object/update-of-a-deleted-object-is-404
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "expected 404 NotFound, got Conflict (409): *StorageError: invalid object*"
  reason: "an update of a deleted object gets 409 with a StorageError instead of 404"
  link: https://github.com/kubernetes/kubernetes/issues/124347
- id: api/list/exact-future-version-is-504
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "expected 504 Timeout, got * (500): *required revision is a future revision"
  reason: "a list at an exact resourceVersion that the server has not reached gets 500 with etcd's error instead of 504"
  link: https://github.com/kubernetes/kubernetes/pull/132374
- id: api/list/empty-lists-have-items
  target: "1.30.0-1.30.3"
  seen: "1.30.3"
  assertion: "expected: the list has items: ValidatingAdmissionPolicyList"
  reason: "an empty list of ValidatingAdmissionPolicies has no items"
  link: https://github.com/kubernetes/kubernetes/pull/124568
- id: api/watch/of-one-namespace-by-its-path
  target: "1.29.0-1.29.7, 1.30.0-1.30.3"
  seen: "1.29.4, 1.30.3"
  assertion: "expected: the watch delivers the change"
  reason: "a watch of /api/v1/watch/namespaces/NAME delivers no changes"
  link: https://github.com/kubernetes/kubernetes/pull/125145
- id: api/delete/shorter-grace-period-does-not-end-in-the-past
  target: "1.29-1.32"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3"
  assertion: "expected: deletionTimestamp * is not before the second deletion, at *"
  reason: "a second deletion with a shorter grace period moves a pod's deletionTimestamp into the past"
  link: https://github.com/kubernetes/kubernetes/pull/122646
- id: api/discovery/openapi-requires-the-key-of-pod-ips
  target: "1.30"
  seen: "1.30.3"
  assertion: 'the required fields of PodIP: expected ["ip"], got null'
  reason: "the OpenAPI schema makes ip the key of status.podIPs, but neither requires nor defaults it"
  link: https://github.com/kubernetes/kubernetes/pull/126057
- id: api/webhook/undecodable-patch-can-be-ignored
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "the ConfigMap is accepted: InternalError (500): *cannot unmarshal string into *Patch"
  reason: "a mutating webhook's undecodable patch fails the request although its failurePolicy is Ignore"
  link: https://github.com/kubernetes/kubernetes/pull/131627
- id: api/delete/unreadable-options-are-refused
  target: "1.29-1.34"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: "expected 400, got 500: *cannot unmarshal number into *preconditions.uid*"
  reason: "DeleteOptions of the wrong type get 500 instead of 400"
  link: https://github.com/kubernetes/kubernetes/pull/133358
- id: config/quota/a-deadline-moves-a-pod-to-another-scope
  target: "1.29-1.32"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3"
  assertion: 'it says {"pods":"1"} is used last seen: ResourceQuota jobs * status.used.pods: "0"'
  reason: "an update that moves a pod to another quota scope is not checked against that scope's ResourceQuota"
  link: https://github.com/kubernetes/kubernetes/pull/130060
- id: validation/pods/qos-class-is-immutable
  target: "1.29-1.31"
  seen: "1.29.4, 1.30.3, 1.31.4"
  assertion: "must be refused: another class: accepted"
  reason: "a write of a pod's status can change its QoS class"
  link: https://github.com/kubernetes/kubernetes/pull/127744
- id: validation/pods/required-node-affinity-has-label-values
  target: "1.29-1.32"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3"
  assertion: "must be refused: a value with a space: accepted"
  reason: "a pod is accepted although its required node affinity has a value that no label can have"
  link: https://github.com/kubernetes/kubernetes/pull/128212
- id: validation/pods/empty-runtime-class-is-no-server-error
  target: "1.29-"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: "the response is no server error: Status 500 (*resource name may not be empty)"
  reason: "a pod with an empty runtimeClassName gets 500"
  link: https://github.com/kubernetes/kubernetes/issues/139462
- id: validation/pods/projected-token-does-not-overlap-itself
  target: "1.32-1.33"
  seen: "1.32.3, 1.33.4"
  assertion: 'no paths overlap: *(ServiceAccountToken) with *(ServiceAccountToken)"'
  reason: "a warning says that a projected token overlaps itself"
  link: https://github.com/kubernetes/kubernetes/pull/121968
- id: validation/services/plain-headless-service-causes-no-warning
  target: "1.34.0-1.34.2"
  seen: "1.34.0"
  assertion: 'the warnings: expected "", got *SessionAffinity is ignored for headless services*'
  reason: "every headless Service causes a warning that its session affinity is ignored, even if it has none"
  link: https://github.com/kubernetes/kubernetes/pull/134054
- id: validation/statefulsets/service-name-is-a-dns-label
  target: "1.29-1.32"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3"
  assertion: "must be refused: a name with an underscore: accepted"
  reason: "a StatefulSet is accepted with a serviceName that is no DNS label, with which it cannot create pods"
  link: https://github.com/kubernetes/kubernetes/pull/130233
- id: validation/statefulsets/pod-template-is-validated
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "must be refused: a container name with an underscore: accepted"
  reason: "a StatefulSet is accepted with an invalid pod template"
  link: https://github.com/kubernetes/kubernetes/pull/131790
- id: validation/controllerrevisions/data-is-an-object
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: "expected: a string is rejected: ControllerRevision a *"
  reason: "a ControllerRevision is accepted although its data is not a JSON object"
  link: https://github.com/kubernetes/kubernetes/pull/125549
- id: validation/cronjobs/pod-conditions-default-to-true
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "create the CronJob: Invalid (422): *onPodConditions[0].status: Required value*"
  reason: "a CronJob is rejected if a pod failure policy omits the status of a condition, which is documented to default to True"
  link: https://github.com/kubernetes/kubernetes/pull/131525
- id: validation/jobs/failure-policy-omits-unset-fields
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: "the rule has no null fields: *onExitCodes.containerName: null *onPodConditions: null"
  reason: "a Job's pod failure policy is returned with null for its unset optional fields"
  link: https://github.com/kubernetes/kubernetes/pull/126046
- id: validation/claims/errors-name-allocated-resource-statuses
  target: "1.32-1.33"
  seen: "1.32.3, 1.33.4"
  assertion: "an unknown state: expected 422 *is invalid: status.allocatedResourceStatus: Unsupported value*"
  reason: "a validation error of a PersistentVolumeClaim names status.allocatedResourceStatus, a field that does not exist"
  link: https://github.com/kubernetes/kubernetes/pull/131213
- id: validation/replicasets/update-errors-are-reported-once
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "the number of causes that name spec.minReadySeconds: expected 1, got 2"
  reason: "an update of a ReplicaSet is validated twice, and reports each error twice"
  link: https://github.com/kubernetes/kubernetes/pull/131873
- id: validation/daemonsets/update-errors-are-reported-once
  target: "1.29-1.33"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4"
  assertion: "the number of causes that name spec.minReadySeconds: expected 1, got 2"
  reason: "an update of a DaemonSet is validated twice, and reports each error twice"
  link: https://github.com/kubernetes/kubernetes/pull/132548
- id: auth/node/reads-what-ephemeral-containers-refer-to
  target: "1.29-1.32"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3"
  assertion: "expected: the kubelet may read the Secret of the new container"
  reason: "a kubelet may not read a Secret that only a new ephemeral container of its pod refers to"
  link: https://github.com/kubernetes/kubernetes/pull/129670
- id: auth/rbac/apply-says-that-create-is-missing
  target: "1.29-1.31"
  seen: "1.29.4, 1.30.3, 1.31.4"
  assertion: 'expected 403 Forbidden with "cannot create resource", got Forbidden (403)*'
  reason: "an apply that lacks the permission to create is rejected with a message that gives no reason"
  link: https://github.com/kubernetes/kubernetes/pull/126523
- id: autoscaling/object/average-of-an-object-metric-survives-v1
  target: "1.29-1.35"
  seen: "1.29.4, 1.30.3, 1.31.4, 1.32.3, 1.33.4, 1.34.0, 1.34.3"
  assertion: "update horizontalpodautoscalers/web: Invalid (422): *object.target.value: *must be positive"
  reason: "an autoscaler with an average target on an object metric cannot be written back through autoscaling/v1"
  link: https://github.com/kubernetes/kubernetes/pull/137856
- id: batch/job/success-policy-needs-completions
  target: "1.31-"
  seen: "1.34.3"
  assertion: "expected 422 Invalid, got Unreachable (599): UNAVAILABLE: connection lost*"
  reason: "the validation dereferences the missing completions, so the request is aborted"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/apis/batch/validation/validation.go
- id: api/custom/versions-may-share-selectable-fields
  target: "1.31-"
  seen: "1.34.3"
  assertion: "spec.selectableFields: Invalid value: *may only be set when validations.schema is included"
  reason: "selectableFields that all versions share are only accepted with a shared schema"
  link: https://github.com/kubernetes/kubernetes/issues/140689
- id: services/address/cannot-become-none
  target: "1.29-"
  seen: "1.34.3"
  assertion: "expected 422 Invalid, got Unreachable (599): UNAVAILABLE: connection lost*"
  reason: "a single-stack cluster dereferences the missing allocator of the second IP family, so the request is aborted"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/registry/core/service/storage/alloc.go
- id: validation/services/a-repeated-port-is-invalid-in-an-update
  target: "1.29-"
  seen: "1.30.3, 1.32.3, 1.34.3"
  assertion: "expected 422 Invalid, got * (500): *duplicate nodePort*"
  reason: "the allocation of node ports fails with 500 before the Service is validated"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/registry/core/service/storage/alloc.go
- id: validation/services/a-health-check-port-outside-the-range-is-invalid
  target: "1.29-"
  seen: "1.30.3, 1.34.3"
  assertion: "expected 422 Invalid, got InternalError (500): *failed to allocate requested HealthCheck NodePort*"
  reason: "the failed allocation of the port is reported as an internal error"
  link: https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/registry/core/service/storage/alloc.go
- id: services/defaults/are-the-same-in-a-watch
  target: "1.29-"
  seen: "1.30.3, 1.32.3, 1.34.3"
  assertion: 'the spec in the watch: these fields differ internalTrafficPolicy: expected nothing, got "Cluster"'
  reason: "the defaults that are applied on reading do not reach the events of the watch cache"
  link: https://github.com/kubernetes/kubernetes/issues/138735
- id: storage/volume/keeps-no-invalid-attributes-class
  target: "1.29-1.30"
  seen: "1.29.4, 1.30.3"
  assertion: "expected: the field is dropped"
  reason: "the disabled field is stored without validation, and every update of the volume is then refused"
  link: https://github.com/kubernetes/kubernetes/blob/v1.30.3/pkg/registry/core/persistentvolume/strategy.go
- id: api/selector/fields-of-replicasets
  target: "1.29-"
  seen: "1.37.3"
  assertion: "list replicasets: BadRequest (400): *status.replicas*"
  reason: "the documentation lists status.replicas as a field selector of ReplicaSets, but the API server rejects it"
  link: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/apps/replicaset/strategy.go
