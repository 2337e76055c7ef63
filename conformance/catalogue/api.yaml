# API behaviour that applies to objects of every kind, and the API server's own endpoints.

- id: api/object/invalid-ones-are-refused-with-their-fields
  level: must
  source: [RM-1.1-03, UP:API-29]
  given: objects with a missing, an invalid or an unsupported field
  when: they are created
  then: the API server returns 422 with a cause that names the field, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/name/invalid-ones-are-refused
  level: must
  source: [UP:API-10]
  given: invalid object names
  when: objects with these names are created
  then: the API server returns 422 with a cause on metadata.name; the longest valid name is accepted
  runs_on: [sim, process, remote]

- id: api/patch/json-patch-applies-its-steps
  level: must
  source: [UP:API-04]
  given: a ConfigMap
  when: a JSON patch with every kind of operation is sent
  then: the operations are applied in order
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

- id: api/apply/needs-a-manager
  level: must
  source: [UP:API-22]
  given: an object that does not exist
  when: a configuration is applied without a fieldManager
  then: the API server returns 422 with a cause on fieldManager, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/apply/lists-merge-by-key
  level: must
  source: [UP:API-22]
  given: a Deployment with one container in its template
  when: another field manager applies a second container
  then: the template has both containers, and each manager can change its own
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

- id: api/write/dry-run-is-refused-like-the-write
  level: must
  source: [UP:API-24, UP:RQ-15]
  given: a name that is in use, and a ResourceQuota
  when: objects are created with dryRun=All under that name, within the quota, and beyond the quota
  then: the used name is rejected with 409 AlreadyExists and exceeding the quota with 403; a dry run is not charged to the quota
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

- id: api/representation/protobuf-bodies-are-taken
  level: must
  source: [UP:API-28]
  given: a ReplicaSet with zero replicas, encoded in protobuf
  when: it is created
  then: every field is decoded, including the zero, and invalid bytes are rejected with 400
  runs_on: [sim, process, remote]

- id: api/error/body-over-the-limit-is-413
  level: must
  source: [UP:API-28]
  basis: implementation
  given: a body of 4 MiB
  when: it is sent
  then: the API server returns 413, and nothing is stored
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

- id: api/event/each-group-watches-its-own-form
  level: must
  source: [UP:EV-01]
  given: a watch on Events in the core group, and one in events.k8s.io
  when: an Event is created
  then: each watch delivers the Event with the apiVersion and the field names of its group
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
