# Request handling that is common to all kinds.

- id: api/managers/of-a-new-object-is-who-made-it
  level: must
  source: [REQ-01]
  given: a client that sends its name as fieldManager
  when: the client creates an object
  then: managedFields records the fields that the client set, the time and the apiVersion; fields set by the server have no manager
  runs_on: [sim, process, remote]

- id: api/managers/updates-and-patches-take-what-they-change
  level: must
  source: [REQ-01, "https://kubernetes.io/docs/reference/using-api/server-side-apply/"]
  given: an object written by one client
  when: other clients update and patch it
  then: each client owns the fields that it changed, and the previous owner loses them
  runs_on: [sim, process, remote]

- id: api/managers/subresources-are-named
  level: must
  source: [REQ-01]
  since: "1.22"
  given: a pod
  when: its status is patched
  then: the managedFields entry names the subresource and contains no field of the spec
  runs_on: [sim, process, remote]

- id: api/managers/only-ten-updaters-are-told-apart
  level: must
  source: [REQ-02]
  given: an object
  when: eleven clients change it
  then: managedFields has ten entries, one of which merges the oldest updates
  runs_on: [sim, process, remote]

- id: api/managers/an-apply-meets-who-made-the-object
  level: must
  source: [REQ-01]
  given: an object created by one client
  when: another client uses server-side apply to set a field to a different value
  then: the apply is rejected with 409, and the message names the client that created the object
  runs_on: [sim, process, remote]

- id: api/apply/unknown-fields-are-refused
  level: must
  source: [REQ-03]
  given: an applied configuration with a field that the kind does not have
  when: it is sent with server-side apply
  then: the request fails with 400, 422 or 500 and a message that names the field, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/apply/keys-may-not-stand-twice
  level: must
  source: [REQ-03]
  given: a Service with two ports that have the same number and protocol
  when: it is sent with server-side apply
  then: the request fails with 400, 422 or 500 and a message that names the list and the duplicate key
  runs_on: [sim, process, remote]

- id: api/apply/of-a-scale-owns-the-replicas
  level: must
  source: [REQ-04]
  since: "1.23"
  given: a Deployment
  when: a different replica count is applied to its scale subresource
  then: the apply is rejected with 409 unless it is forced; after a forced apply, the applying manager owns spec.replicas
  runs_on: [sim, process, remote]

- id: api/request/body-of-a-change-has-the-name
  level: must
  source: [REQ-05]
  given: an existing object, and a name that is not in use
  when: the object is updated, and the unused name is applied, with request bodies that have no metadata.name
  then: both requests are rejected with 400, and nothing changes
  runs_on: [sim, process, remote]

- id: api/request/timeouts-are-durations
  level: must
  source: [REQ-TIMEOUT]
  given: an object
  when: it is read with timeout=10s, and with a timeout that is not a duration
  then: the first request succeeds, and the second is rejected with 400
  runs_on: [sim, process, remote]

- id: api/request/managers-have-short-names
  level: must
  source: [REQ-06]
  given: a fieldManager of 129 characters, or one with a line break
  when: an object is written with that fieldManager
  then: the API server returns 422 with a cause on fieldManager
  runs_on: [sim, process, remote]

- id: api/request/version-of-the-future-is-504
  level: must
  source: [REQ-07]
  basis: implementation
  given: an object
  when: it is read at a resourceVersion that does not exist yet
  then: the API server returns 504 Timeout with the cause ResourceVersionTooLarge
  runs_on: [sim, process, remote]

- id: api/request/new-objects-have-no-version
  level: must
  source: [REQ-08]
  given: a new object that has metadata.resourceVersion set
  when: it is created
  then: the request fails with 500, although a dry run succeeds
  runs_on: [sim, process, remote]

- id: api/request/owners-that-stand-twice-become-one
  level: must
  source: [REQ-09]
  since: "1.20"
  given: an object that lists the same owner twice
  when: it is created
  then: the duplicate is removed, and the response has a warning
  runs_on: [sim, process, remote]

- id: api/request/fields-that-kinds-do-not-select-by
  level: must
  source: [REQ-10]
  given: nodes and namespaces
  when: they are listed with a field selector on metadata.namespace
  then: both requests are rejected with 400; other kinds support this selector
  runs_on: [sim, process, remote]

- id: api/patch/that-makes-no-object-is-422
  level: must
  source: [REQ-11]
  given: an object
  when: a patch sets a numeric field to a string, or has an unknown operation
  then: the API server returns 422, and the object does not change
  runs_on: [sim, process, remote]

- id: api/delete/options-in-the-body-are-all
  level: must
  source: [REQ-12]
  given: an object
  when: it is deleted with options in the body and different ones in the query
  then: only the options in the body are used
  runs_on: [sim, process, remote]

- id: api/delete/some-kinds-answer-what-was-there
  level: must
  source: [REQ-13]
  given: a Service, a ServiceAccount and a PodTemplate
  when: each is deleted
  then: the response is the deleted object
  runs_on: [sim, process, remote]

- id: api/object/name-of-one-that-is-going
  level: must
  source: [REQ-14]
  since: "1.19"
  given: an object that is being deleted and still has a finalizer
  when: another object with the same name is created
  then: the API server returns 409 AlreadyExists, with a message that the object is being deleted
  runs_on: [sim, process, remote]

- id: api/request/deletions-are-no-fields
  level: must
  source: [REQ-15]
  given: an object
  when: an update sets its deletionTimestamp or deletionGracePeriodSeconds
  then: the API server returns 422 with a cause for the field, and the object does not change
  runs_on: [sim, process, remote]

- id: api/apply/names-its-type
  level: must
  source: [REQ-16]
  given: an applied configuration without a kind, or with the apiVersion of another group
  when: it is sent with server-side apply
  then: the request is rejected with 400 and a message that names the type in the configuration, and nothing is stored
  runs_on: [sim, process, remote]

- id: api/list/of-one-name-is-whole
  level: must
  source: [REQ-17]
  given: two objects
  when: a list with limit=1 selects one of them by name
  then: the response has no continue token
  runs_on: [sim, process, remote]

- id: api/watch/from-a-version-to-come-ends-with-an-error
  level: should
  source: [REQ-07]
  basis: implementation
  since: "1.34"
  given: a resourceVersion that the server has not reached
  when: a watch requests initial events that are at least that new
  then: the watch is accepted, delivers a single ERROR event with code 504, and closes
  runs_on: [sim, process, remote]
