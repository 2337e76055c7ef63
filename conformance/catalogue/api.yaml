# API behaviour that applies to objects of every kind, and the API server's own endpoints.

- id: api/object/create-conflicts-on-a-taken-name
  level: must
  source: [UP:API-01]
  given: an existing object
  when: another object with the same name is created
  then: the API server returns 409 AlreadyExists with details; the existing object does not change
  runs_on: [sim, process, remote]

- id: api/object/create-answers-201
  level: must
  source: [UP:API-01]
  given: an object name that is not in use
  when: an object with that name is created
  then: the API server returns 201 with the object, including kind and apiVersion
  runs_on: [sim, process, remote]

- id: api/object/create-in-a-missing-namespace-is-404
  level: must
  source: [UP:API-01]
  given: a namespace that does not exist
  when: an object is created in it, by POST or by PUT
  then: the API server returns 404 NotFound for the namespace
  runs_on: [sim, process, remote]

- id: api/object/missing-object-is-404
  level: must
  source: [UP:API-02]
  given: an object that does not exist
  when: it is read, updated or patched
  then: the API server returns 404 NotFound with details; nothing is created
  runs_on: [sim, process, remote]

- id: api/object/update-creates-where-the-kind-allows-it
  level: should
  source: [UP:API-02, UP:LEASE-01]
  basis: implementation
  given: a Lease that does not exist
  when: the Lease is sent with PUT
  then: the Lease is created
  runs_on: [sim, process, remote]

- id: api/object/some-kinds-refuse-update-without-version
  level: should
  source: [UP:API-03]
  basis: implementation
  given: a Lease
  when: it is updated without a resourceVersion
  then: the API server returns 422 with a cause on metadata.resourceVersion
  runs_on: [sim, process, remote]

- id: api/object/stale-update-conflicts-and-changes-nothing
  level: must
  source: [UP:API-03]
  given: an object that has changed since it was read
  when: it is updated with the stale resourceVersion
  then: the API server returns 409 Conflict, and the newer change is kept
  runs_on: [sim, process, remote]

- id: api/object/stale-patch-conflicts-and-changes-nothing
  level: must
  source: [UP:API-03]
  given: an object that has changed since it was read
  when: it is patched with the stale resourceVersion
  then: the API server returns 409 Conflict, and the newer change is kept
  runs_on: [sim, process, remote]

- id: api/object/update-without-version-is-unconditional
  level: must
  source: [UP:API-03]
  basis: implementation
  given: an object that has changed since it was read
  when: it is updated without a resourceVersion
  then: the update succeeds, and the UID does not change
  runs_on: [sim, process, remote]

- id: api/object/uid-and-creation-time-never-change
  level: must
  source: [UP:API-06]
  basis: implementation
  given: an object
  when: it is updated with a different uid or a different creationTimestamp
  then: a different uid is rejected with 409, and a different creationTimestamp is ignored
  runs_on: [sim, process, remote]

- id: api/object/recreated-object-has-another-uid
  level: must
  source: [UP:API-06]
  given: an object that was deleted
  when: an object with the same name is created
  then: the new object has a different UID
  runs_on: [sim, process, remote]

- id: api/object/no-op-update-keeps-the-version
  level: must
  source: [UP:API-07]
  basis: implementation
  given: an object
  when: a write leaves the object unchanged
  then: its resourceVersion does not change; a write that changes the object gives it a new resourceVersion
  runs_on: [sim, process, remote]

- id: api/object/generation-counts-changes-of-the-spec
  level: must
  source: [UP:API-08]
  given: a ReplicaSet
  when: "its metadata, spec and status are changed in turn"
  then: generation starts at 1 and only increases when the spec changes
  runs_on: [sim, process, remote]

- id: api/object/defaults-are-filled-in
  level: must
  source: [API-DEFAULTS, RM-1.1-03]
  given: objects that omit fields
  when: they are created
  then: the response contains the documented defaults
  runs_on: [sim, process, remote]

- id: api/object/invalid-ones-are-refused-with-their-fields
  level: must
  source: [RM-1.1-03, UP:API-29]
  given: objects with a missing, an invalid or an unsupported field
  when: they are created
  then: the API server returns 422 with a cause that names the field, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/name/generated-from-a-prefix
  level: must
  source: [UP:API-09]
  basis: implementation
  given: objects with a generateName
  when: they are created
  then: the server appends five characters from a fixed alphabet to the prefix, which it truncates to 58 characters
  runs_on: [sim, process, remote]

- id: api/name/invalid-ones-are-refused
  level: must
  source: [UP:API-10]
  given: invalid object names
  when: objects with these names are created
  then: the API server returns 422 with a cause on metadata.name; the longest valid name is accepted
  runs_on: [sim, process, remote]

- id: api/name/labels-and-annotations-are-checked
  level: must
  source: [UP:API-10]
  given: labels and annotations that are malformed or too long
  when: objects with them are created
  then: the API server returns 422 with a cause, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/name/of-body-and-url-must-agree
  level: must
  source: [UP:API-02]
  basis: implementation
  given: a request body whose name or namespace differs from the one in the URL
  when: it is sent
  then: the API server returns 400 BadRequest, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/patch/json-patch-applies-its-steps
  level: must
  source: [UP:API-04]
  given: a ConfigMap
  when: a JSON patch with every kind of operation is sent
  then: the operations are applied in order
  runs_on: [sim, process, remote]

- id: api/patch/failed-json-patch-test-changes-nothing
  level: must
  source: [UP:API-04]
  basis: implementation
  given: a JSON patch whose test operation fails
  when: it is sent
  then: the API server returns 422 and applies none of the operations
  runs_on: [sim, process, remote]

- id: api/patch/malformed-is-400
  level: must
  source: [UP:API-04]
  given: a malformed patch
  when: it is sent
  then: the API server returns 400, and nothing changes
  runs_on: [sim, process, remote]

- id: api/patch/unknown-media-type-is-415
  level: must
  source: [UP:API-04]
  basis: implementation
  given: a patch with the content type application/json
  when: it is sent
  then: the API server returns 415 UnsupportedMediaType, and nothing changes
  runs_on: [sim, process, remote]

- id: api/patch/merge-removes-by-null-and-replaces-lists
  level: must
  source: [UP:API-04]
  given: an object with labels and a list
  when: a merge patch is sent
  then: null removes a key, and a list replaces the existing list
  runs_on: [sim, process, remote]

- id: api/patch/strategic-merges-lists-by-key
  level: must
  source: [UP:API-04]
  basis: implementation
  maps_to:
    - "[sig-cli] Kubectl client Kubectl patch should add annotations for pods in rc"
  given: a pod template with two containers
  when: strategic merge patches of its containers are sent
  then: containers are merged by name, and the $patch directives delete and replace work
  runs_on: [sim, process, remote]

- id: api/patch/result-must-be-valid
  level: must
  source: [UP:API-04, RM-1.1-03]
  given: a ReplicaSet
  when: a patch would make it invalid
  then: the API server returns 422 with a cause, and nothing changes
  runs_on: [sim, process, remote]

- id: api/apply/creates-what-is-missing
  level: must
  source: [UP:API-22]
  given: an object that does not exist
  when: a configuration is applied with server-side apply, and then a changed configuration
  then: the first apply creates the object and returns 201; the second changes it and returns 200
  runs_on: [sim, process, remote]

- id: api/apply/creates-namespaces
  level: must
  source: [UP:API-22]
  given: a namespace that does not exist
  when: the Namespace is sent with server-side apply, as Helm does
  then: the namespace is created
  runs_on: [sim, process, remote]

- id: api/apply/needs-a-manager
  level: must
  source: [UP:API-22]
  given: an object that does not exist
  when: a configuration is applied without a fieldManager
  then: the API server returns 422 with a cause on fieldManager, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/apply/removes-what-is-no-longer-applied
  level: must
  source: [UP:API-22]
  given: an object that two field managers apply
  when: one of them applies fewer fields than before
  then: the fields that only this manager applied are removed
  runs_on: [sim, process, remote]

- id: api/apply/conflicts-name-manager-and-field
  level: must
  source: [UP:API-22]
  basis: implementation
  given: an object created with server-side apply
  when: another field manager applies a different value for a field
  then: the apply is rejected with 409 and a message that names the manager and the field; a forced apply takes ownership of the field
  runs_on: [sim, process, remote]

- id: api/apply/lists-merge-by-key
  level: must
  source: [UP:API-22]
  given: a Deployment with one container in its template
  when: another field manager applies a second container
  then: the template has both containers, and each manager can change its own
  runs_on: [sim, process, remote]

- id: api/apply/other-writes-take-fields
  level: must
  source: [UP:API-23]
  given: an object created with server-side apply
  when: another client patches one of its fields
  then: that client becomes the field's owner, and the next apply with a different value conflicts
  runs_on: [sim, process, remote]

- id: api/apply/scaling-takes-the-replicas
  level: must
  source: [UP:API-23]
  given: a Deployment created with server-side apply
  when: it is scaled through its scale subresource
  then: applying a different replica count conflicts, and applying without spec.replicas keeps the current count
  runs_on: [sim, process, remote]

- id: api/apply/the-same-again-changes-nothing
  level: must
  source: [UP:API-22]
  basis: implementation
  given: an object created with server-side apply
  when: the same configuration is applied again later
  then: the object does not change, not even its resourceVersion
  runs_on: [sim, process, remote]

- id: api/apply/managers-are-not-applied
  level: must
  source: [UP:API-22]
  given: an object that does not exist
  when: a configuration with managedFields is applied
  then: the API server returns 400, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/apply/tracking-can-be-reset
  level: must
  source: [UP:API-23]
  given: an object created with server-side apply
  when: its managedFields are set to a single empty entry
  then: its fields keep their values but no longer have a manager
  runs_on: [sim, process, remote]

- id: api/list/shows-every-acknowledged-write
  level: must
  source: [UP:API-12]
  given: objects that were just created or deleted
  when: they are listed without a resourceVersion
  then: the list reflects exactly the acknowledged writes
  runs_on: [sim, process, remote]

- id: api/list/is-of-its-kind-and-namespace
  level: must
  source: [UP:API-12, RM-1.1-06]
  given: objects in a namespace
  when: they are listed in that namespace and across all namespaces
  then: each response is a list of that kind with a resourceVersion, and the namespaced list contains only objects from that namespace
  runs_on: [sim, process, remote]

- id: api/list/pages-show-one-state-of-the-store
  level: must
  source: [UP:API-11]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] Servers with support for API chunking should return chunks of results for list calls"
  given: more objects than fit on a page
  when: they are listed page by page while other clients write
  then: each object of the initial state appears once, all pages have one resourceVersion, and remainingItemCount is exact
  runs_on: [sim, process, remote]

- id: api/list/invalid-continue-is-400
  level: must
  source: [UP:API-11]
  basis: implementation
  given: a continue token that the server did not issue
  when: a list is requested with it
  then: the API server returns 400 BadRequest
  runs_on: [sim, process, remote]

- id: api/list/exact-version-shows-the-past
  level: must
  source: [UP:API-12]
  given: an object that was changed
  when: a list is requested at the resourceVersion before the change
  then: resourceVersionMatch=Exact returns the object as it was; NotOlderThan may return a newer state
  runs_on: [sim, process, remote]

- id: api/list/version-of-the-future-is-504
  level: must
  source: [UP:API-12]
  basis: implementation
  given: a resourceVersion that does not exist yet
  when: a list is requested at that resourceVersion
  then: the API server returns 504 Timeout with cause ResourceVersionTooLarge and retryAfterSeconds 1
  runs_on: [sim, process, remote]

- id: api/list/impossible-versions-are-refused
  level: must
  source: [UP:API-12]
  given: resourceVersionMatch without a resourceVersion, with an unknown value, or Exact with resourceVersion 0
  when: a list is requested with these options
  then: the API server returns 422 with a cause on resourceVersionMatch
  runs_on: [sim, process, remote]

- id: api/selector/label-requirements
  level: must
  source: [UP:API-17]
  given: objects with different labels
  when: they are listed with each form of label requirement
  then: exactly the matching objects are returned, and a malformed selector is rejected with 400
  runs_on: [sim, process, remote]

- id: api/selector/fields
  level: must
  source: [UP:API-17]
  given: objects of two kinds
  when: they are listed with field selectors
  then: exactly the matching objects are returned
  runs_on: [sim, process, remote]

- id: api/selector/unknown-field-is-400
  level: must
  source: [UP:API-17]
  given: a field that the kind does not support in field selectors
  when: a list is requested with a selector on that field
  then: the API server returns 400 BadRequest
  runs_on: [sim, process, remote]

- id: api/watch/delivers-each-change-once-in-order
  level: must
  source: [UP:API-13, RM-1.1-07]
  maps_to:
    - "[sig-api-machinery] Watchers should observe add, update, and delete watch notifications on configmaps"
    - "[sig-api-machinery] Watchers should receive events on concurrent watches in same order"
  given: two watches that start at the resourceVersion of a list
  when: "objects are created, changed and deleted"
  then: both watches deliver every change once, in order, with its resourceVersion
  runs_on: [sim, process, remote]

- id: api/watch/resumes-from-any-version
  level: must
  source: [UP:API-13, RM-1.1-06]
  maps_to:
    - "[sig-api-machinery] Watchers should be able to restart watching from the last resource version observed by the previous watch"
    - "[sig-api-machinery] Watchers should be able to start watching from a specific resource version"
  given: an object that was changed several times
  when: a watch starts from each of its resourceVersions
  then: each watch delivers exactly the later changes
  runs_on: [sim, process, remote]

- id: api/watch/without-version-starts-with-what-is-there
  level: must
  source: [UP:API-14, RM-1.4-21]
  given: existing objects
  when: a watch starts without a resourceVersion
  then: the watch first delivers an ADDED event for each object, and then later changes
  runs_on: [sim, process, remote]

- id: api/watch/bookmark-ends-the-initial-events
  level: should
  source: [UP:API-14]
  since: "1.34"
  given: existing objects
  when: a watch starts with sendInitialEvents=true
  then: each object arrives as an ADDED event, followed by a BOOKMARK; another watch can start at the bookmark's resourceVersion
  runs_on: [sim, process, remote]

- id: api/watch/initial-events-need-bookmarks-and-a-match
  level: should
  source: [UP:API-14]
  since: "1.34"
  given: sendInitialEvents without resourceVersionMatch=NotOlderThan
  when: a watch is requested with these options
  then: the API server returns 422 with one cause on resourceVersionMatch
  runs_on: [sim, process, remote]

- id: api/watch/selector-shows-comers-and-goers
  level: must
  source: [UP:API-16]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] Watchers should observe add, update, and delete watch notifications on configmaps"
    - "[sig-api-machinery] Watchers should observe an object deletion if it stops meeting the requirements of the selector"
  given: a watch with a label selector
  when: an object starts and stops matching
  then: the watch delivers ADDED when the object starts matching, and DELETED when it stops, with its last matching state and the resourceVersion of the change
  runs_on: [sim, process, remote]

- id: api/watch/of-one-object-by-field-selector
  level: must
  source: [UP:API-17, UP:API-16]
  given: a watch with a field selector on metadata.name
  when: that object and others change
  then: only the changes of that object arrive
  runs_on: [sim, process, remote]

- id: api/watch/of-one-namespace-or-of-all
  level: must
  source: [UP:API-13]
  given: two namespaces in which objects are created
  when: one watch covers one of the namespaces, and another covers all namespaces
  then: the first watch delivers only objects from its namespace, and the second delivers all objects in the order of their changes
  runs_on: [sim, process, remote]

- id: api/watch/ends-in-order-after-its-time
  level: must
  source: [UP:API-13, RM-1.1-07]
  basis: api-reference
  given: a watch with timeoutSeconds
  when: the timeout expires
  then: the stream closes without an error, and each of its lines is one JSON document
  runs_on: [sim, process, remote]

- id: api/watch/version-that-is-no-number-is-refused
  level: must
  source: [UP:API-12]
  basis: implementation
  given: a resourceVersion that is not a number
  when: a list or a watch is requested with it
  then: the response is an error Status, not a list
  runs_on: [sim, process, remote]

- id: api/watch/spares-clients-further-lists
  level: must
  source: [RM-1.3-16, RM-1.4-10, RM-2.1-03]
  given: a cluster in which nothing changes
  when: 20 minutes pass
  then: the scheduler, the controllers and the kubelets do not relist pods or nodes
  needs: [nodes>=1, alone, fast-time]
  runs_on: [sim]

- id: api/watch/as-server-sent-events
  level: must
  source: [RM-1.1-08]
  given: a watch that accepts text/event-stream
  when: objects change
  then: the events arrive as Server-Sent Events; Kubernetes itself only streams newline-delimited JSON
  runs_on: [sim, process, remote]
  profile: roadmap

- id: api/delete/answers-success-then-404
  level: must
  source: [UP:API-05]
  given: an object
  when: it is deleted twice
  then: the first request returns a Status of Success that names the object, and the second returns 404
  runs_on: [sim, process, remote]

- id: api/delete/preconditions-must-hold
  level: must
  source: [UP:API-05]
  given: an object
  when: it is deleted with a precondition on a different uid or resourceVersion
  then: the API server returns 409 Conflict and keeps the object; with matching preconditions, the object is deleted
  runs_on: [sim, process, remote]

- id: api/delete/unreadable-options-are-refused
  level: must
  source: [UP:API-05]
  given: an object
  when: the object or its collection is deleted with DeleteOptions that are malformed or have wrong types
  then: the API server returns 400 BadRequest, and the object is not deleted
  runs_on: [sim, process, remote]

- id: api/delete/finalizer-holds-the-object
  level: must
  source: [UP:API-19, UP:API-05]
  given: an object with a finalizer
  when: it is deleted
  then: the object remains, with a deletionTimestamp, until the finalizer is removed
  runs_on: [sim, process, remote]

- id: api/delete/goes-on-once-begun
  level: must
  source: [UP:API-19]
  given: an object that is being deleted and still has a finalizer
  when: another finalizer is added, or the deletionTimestamp is removed
  then: adding the finalizer is rejected with 422, and removing the deletionTimestamp has no effect
  runs_on: [sim, process, remote]

- id: api/delete/collection-honours-its-selector
  level: must
  source: [UP:API-18]
  given: objects of which some match a selector, including one with a finalizer
  when: the collection is deleted with that selector
  then: the matching objects are deleted, the one with the finalizer remains until the finalizer is removed, and the other objects are not affected
  runs_on: [sim, process, remote]

- id: api/write/dry-run-stores-nothing
  level: must
  source: [UP:API-24]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl server-side dry-run should check if kubectl can dry-run update Pods"
  given: objects
  when: "they are created, changed and deleted with dryRun=All"
  then: the responses are the same as for real writes, including validation errors, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/write/dry-run-is-refused-like-the-write
  level: must
  source: [UP:API-24, UP:RQ-15]
  given: a name that is in use, and a ResourceQuota
  when: objects are created with dryRun=All under that name, within the quota, and beyond the quota
  then: the used name is rejected with 409 AlreadyExists and exceeding the quota with 403; a dry run is not charged to the quota
  runs_on: [sim, process, remote]

- id: api/write/other-dry-runs-are-refused
  level: must
  source: [UP:API-24]
  given: a dryRun value other than All
  when: an object is created with it
  then: the API server returns 422 with a cause, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/write/strict-validation-names-unknown-and-duplicate-fields
  level: must
  source: [UP:API-25]
  since: "1.27"
  maps_to:
    - "[sig-api-machinery] FieldValidation should detect unknown and duplicate fields of a typed object"
    - "[sig-api-machinery] FieldValidation should detect unknown metadata fields of a typed object"
  given: a body with unknown and duplicate fields
  when: it is sent with fieldValidation=Strict
  then: the request is rejected with 400 and a message that lists each of these fields
  runs_on: [sim, process, remote]

- id: api/write/strict-validation-is-for-changes-too
  level: must
  source: [UP:API-25]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] FieldValidation should detect unknown and duplicate fields of a typed object"
    - "[sig-api-machinery] FieldValidation should detect unknown metadata fields of a typed object"
  given: an object
  when: it is updated, or patched with any patch type, with fieldValidation=Strict and an unknown field
  then: the update is rejected with 400, the patches are rejected with 422, and nothing changes
  runs_on: [sim, process, remote]

- id: api/write/unknown-fields-are-warned-of-and-dropped
  level: must
  source: [UP:API-25]
  since: "1.27"
  given: a body with unknown and duplicate fields
  when: it is sent with fieldValidation=Warn, or without fieldValidation
  then: the request succeeds with a Warning header, and the unknown fields are dropped
  runs_on: [sim, process, remote]

- id: api/write/ignore-validation-is-silent
  level: must
  source: [UP:API-25]
  since: "1.27"
  given: a body with unknown fields
  when: it is sent with fieldValidation=Ignore
  then: the request succeeds without a warning
  runs_on: [sim, process, remote]

- id: api/subresource/status-and-spec-are-written-apart
  level: must
  source: [UP:API-26]
  given: a Pod
  when: a change of both spec and status is sent to the Pod, and then to its status subresource
  then: the request to the Pod changes only the spec, and the request to the subresource changes only the status
  runs_on: [sim, process, remote]

- id: api/subresource/create-ignores-status
  level: must
  source: [UP:API-26]
  given: a Pod with a status
  when: it is created
  then: the server ignores the submitted status and sets the initial status itself
  runs_on: [sim, process, remote]

- id: api/subresource/scale-changes-replicas-only
  level: must
  source: [UP:API-27]
  given: a ReplicaSet
  when: its scale subresource is read, updated and patched
  then: the subresource is an autoscaling/v1 Scale with the selector as a string; writes change only spec.replicas, and a negative count is rejected with 422
  runs_on: [sim, process, remote]

- id: api/representation/protobuf-bodies-are-taken
  level: must
  source: [UP:API-28]
  given: a ReplicaSet with zero replicas, encoded in protobuf
  when: it is created
  then: every field is decoded, including the zero, and invalid bytes are rejected with 400
  runs_on: [sim, process, remote]

- id: api/representation/yaml-in-and-out
  level: must
  source: [UP:API-28]
  given: a ConfigMap in YAML
  when: it is created, and a ConfigMap is read as YAML
  then: the content is the same as in JSON
  runs_on: [sim, process, remote]

- id: api/representation/lists-as-tables
  level: must
  source: [UP:API-28]
  given: pods
  when: they are listed as a Table
  then: the Table has column definitions and, for each pod, a row with cells and the pod's metadata
  runs_on: [sim, process, remote]

- id: api/representation/metadata-only
  level: must
  source: [UP:API-28]
  basis: api-reference
  given: ConfigMaps
  when: they are read as PartialObjectMetadata
  then: the response contains metadata but no data
  runs_on: [sim, process, remote]

- id: api/error/unsupported-accept-is-406
  level: must
  source: [UP:API-28, UP:API-29]
  given: an Accept header without a type that the server supports
  when: an object is read
  then: the API server returns 406 NotAcceptable
  runs_on: [sim, process, remote]

- id: api/error/unsupported-body-is-415
  level: must
  source: [UP:API-28, UP:API-29]
  basis: implementation
  given: a body with an unknown media type
  when: it is sent
  then: the API server returns 415 UnsupportedMediaType
  runs_on: [sim, process, remote]

- id: api/error/malformed-body-is-400
  level: must
  source: [UP:API-29, RM-1.1-03]
  given: bodies that are not valid objects of the kind
  when: they are sent
  then: the API server returns 400 BadRequest, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/error/body-over-the-limit-is-413
  level: must
  source: [UP:API-28]
  basis: implementation
  given: a body of 4 MiB
  when: it is sent
  then: the API server returns 413, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/error/status-tells-all
  level: must
  source: [UP:API-29]
  given: an object that does not exist
  when: it is read
  then: the response is a Status with code, reason, message and details
  runs_on: [sim, process, remote]

- id: api/error/unknown-paths-are-404
  level: must
  source: [UP:API-29]
  given: paths, groups, versions and resources that do not exist
  when: they are read
  then: the API server returns 404
  runs_on: [sim, process, remote]

- id: api/error/wrong-method-is-405
  level: must
  source: [UP:API-29]
  given: an existing path
  when: it is requested with a method that it does not support
  then: the API server returns 405
  runs_on: [sim, process, remote]

- id: api/discovery/lists-versions-groups-and-resources
  level: must
  source: [UP:API-30]
  maps_to:
    - "[sig-api-machinery] Discovery should locate the groupVersion and a resource within each APIGroup"
    - "[sig-api-machinery] Discovery should validate PreferredVersion for each APIGroup"
    - "[sig-cli] Kubectl client Kubectl api-versions should check if v1 is in available api versions"
  given: an API server
  when: its discovery documents are read
  then: the documents list the versions, the groups, and each resource with its kind, scope, names, verbs and subresources
  runs_on: [sim, process, remote]

- id: api/discovery/aggregated-in-two-documents
  level: must
  source: [UP:API-30]
  since: "1.30"
  maps_to:
    - "[sig-api-machinery] AggregatedDiscovery should support aggregated discovery interface"
    - "[sig-api-machinery] AggregatedDiscovery should support raw aggregated discovery endpoint Accept headers"
  given: an API server
  when: /api and /apis are requested in the aggregated format
  then: both documents list their groups with versions and resources, and have an ETag
  runs_on: [sim, process, remote]

- id: api/discovery/openapi-index-leads-to-schemas
  level: must
  source: [UP:API-30]
  since: "1.27"
  given: an API server
  when: the OpenAPI v3 index is read, and its links are followed
  then: the links lead to the schema of each kind, at a URL that contains the document's hash
  runs_on: [sim, process, remote]

- id: api/server/health
  level: must
  source: [UP:API-33]
  given: a healthy API server
  when: "/healthz, /livez and /readyz are read"
  then: each endpoint returns ok; ?verbose lists the checks, ?exclude skips a check, and each check has its own path
  runs_on: [sim, process, remote]

- id: api/server/version
  level: must
  source: [UP:API-33]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] server version should find the server version"
    - "[sig-cli] Kubectl client Kubectl version should check is all data is printed"
  given: an API server
  when: /version is read
  then: the response has major, minor and a matching gitVersion
  runs_on: [sim, process, remote]

- id: api/kind/serves-every-verb
  level: must
  source: [API-VERBS, RM-3.4-01, RM-1.1-07]
  given: each namespaced kind
  when: objects are created, read, listed, watched, patched, updated and deleted, individually and as a collection
  then: every verb works
  runs_on: [sim, process, remote]

- id: api/kind/each-is-kept-until-it-is-deleted
  level: must
  source: [API-VERBS]
  given: each kind that has no dedicated tests, from StatefulSet to StorageVersionMigration
  when: an object is created, read, listed, updated and deleted
  then: reads return the object and its changes until it is deleted, and 404 afterwards
  runs_on: [sim, process, remote]

- id: api/kind/each-is-patched-and-applied
  level: must
  source: [API-VERBS, "UP:API-04"]
  given: each kind that has no dedicated tests, from StatefulSet to StorageVersionMigration
  when: two field managers apply different values to an object, and it is then changed by a merge patch and a strategic merge patch
  then: the first apply creates the object, the second conflicts, and both patches take effect
  runs_on: [sim, process, remote]

- id: api/kind/each-is-watched-and-deleted-as-a-collection
  level: must
  source: [API-VERBS]
  given: a watch on each kind that has no dedicated tests, from StatefulSet to StorageVersionMigration
  when: an object is created, and then deleted as a collection by label
  then: the watch delivers an ADDED and a DELETED event
  runs_on: [sim, process, remote]

- id: api/kind/each-keeps-its-status-apart
  level: must
  source: [API-VERBS]
  given: each kind that has a status but no dedicated tests, from StatefulSet to StorageVersionMigration
  when: a status is sent in a create request, to the status subresource, and in a patch of the object
  then: only the status subresource changes the status, and it does not change the spec
  runs_on: [sim, process, remote]

- id: api/event/one-object-in-two-groups
  level: must
  source: [UP:EV-01]
  maps_to:
    - "[sig-instrumentation] Events API should ensure that an event can be fetched, patched, deleted, and listed"
  given: an Event created in the core group
  when: it is read and deleted through events.k8s.io
  then: both groups serve the same object, each with its own field names
  runs_on: [sim, process, remote]

- id: api/event/each-group-watches-its-own-form
  level: must
  source: [UP:EV-01]
  given: a watch on Events in the core group, and one in events.k8s.io
  when: an Event is created
  then: each watch delivers the Event with the apiVersion and the field names of its group
  runs_on: [sim, process, remote]

- id: api/event/selected-by-what-it-is-about
  level: must
  source: [UP:EV-05]
  given: Events
  when: they are listed with field selectors
  then: exactly the matching Events are returned
  runs_on: [sim, process, remote]

- id: api/event/lives-where-its-object-does
  level: must
  source: [UP:EV-03]
  basis: implementation
  given: an Event about an object in another namespace
  when: it is created
  then: the API server returns 422 with a cause on involvedObject.namespace
  runs_on: [sim, process, remote]

- id: api/event/neither-limited-nor-waited-for
  level: must
  source: [UP:EV-10]
  since: "1.30"
  given: a namespace in which 150 Events were created in a burst, and an admission policy that rejects all further Events there
  when: a pod is created in that namespace
  then: the pod becomes ready although its Events are rejected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/event/lasts-an-hour
  level: must
  source: [UP:EV-04]
  given: two Events, one of which is updated after 50 minutes
  when: 65 minutes have passed since their creation
  then: the unchanged Event has expired and the updated one still exists, because an Event expires one hour after its last change
  needs: [fast-time]
  runs_on: [sim]

- id: api/event/repeated-ones-are-counted
  level: must
  source: [UP:EV-07]
  given: a container whose readiness probe fails every second
  when: the Events of its pod are listed
  then: all failures are aggregated into one Unhealthy Event with a count
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/list/forgotten-versions-are-410
  level: must
  source: [UP:API-11, UP:API-12]
  basis: api-reference
  maps_to:
    - "[sig-api-machinery] Servers with support for API chunking should support continue listing from the last key if the original version has been compacted away, though the list is inconsistent [Slow]"
  given: a continue token and a resourceVersion that etcd has since compacted
  when: the list is continued with the token, or requested at that resourceVersion
  then: both requests return 410 Expired; the response to the first has a new token that continues the list from a newer, inconsistent state
  needs: [fast-time]
  runs_on: [sim, remote]

- id: api/watch/forgotten-version-is-410-in-the-stream
  level: must
  source: [UP:API-15]
  basis: implementation
  given: a resourceVersion that etcd has compacted, and an API server that has restarted since
  when: a watch starts from that resourceVersion
  then: the watch delivers one ERROR event with a 410 Expired Status, and closes
  needs: [store, faults]
  runs_on: [sim, process]

- id: api/watch/bookmarks-cover-what-was-sent-and-no-more
  level: must
  source: [UP:API-15]
  given: a watch with allowWatchBookmarks
  when: a bookmark arrives
  then: the bookmark contains only a resourceVersion, which covers all events sent so far; a watch that starts from it misses nothing
  needs: [fast-time]
  runs_on: [sim, process, remote]
