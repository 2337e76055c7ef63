# Server-side apply and the managers of fields. The steps name their managers, because the client's own name is in the
# entries of its other writes.

- id: api/apply/creates-what-is-missing
  level: must
  source: [UP:API-22]
  given: an object that does not exist
  when: a configuration is applied with server-side apply, and then a changed configuration
  then: the first apply creates the object and returns 201; the second changes it and returns 200
  steps:
    - let: {path: "/api/v1/namespaces/${ns}/configmaps/a"}
      request: PATCH ${path}?fieldManager=ann
      type: application/apply-patch+yaml
      once: true
      cites: &creates "309c29cea6 8c22f419bd a3b59175a6"
      steps:
        - {body: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: '1'}\n", status: 201}
        - {body: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: '2'}\n", status: 200}
    - {get: ConfigMap/a, expect: "self.data == {'k': '2'}", cites: *creates}

- id: api/apply/creates-namespaces
  level: must
  source: [UP:API-22]
  given: a namespace that does not exist
  when: the Namespace is sent with server-side apply, as Helm does
  then: the namespace is created
  steps:
    - {patch: "Namespace/${own}", type: apply, manager: ann, with: {metadata.labels.a: "1"}}
    - {get: "Namespace/${own}", has: {metadata.labels.a: "1"}}
    - delete: Namespace/${own}

- id: api/apply/names-its-type
  level: must
  source: [REQ-16]
  given: an applied configuration without a kind, or with the apiVersion of another group
  when: it is sent with server-side apply
  then: the request is rejected with 400 and a message that names the type in the configuration, and nothing is stored
  steps:
    - request: PATCH /api/v1/namespaces/${ns}/configmaps/a?fieldManager=ann
      type: application/apply-patch+yaml
      status: 400
      steps:
        - {body: {apiVersion: v1, metadata: {name: a}}, says: {body.message: "invalid object type: /v1, Kind="}}
        - body: {apiVersion: apps/v1, kind: ConfigMap, metadata: {name: a}}
          says: {body.message: "invalid object type: apps/v1, Kind=ConfigMap"}
    - &absent {get: ConfigMap/a, status: 404, has: {reason: NotFound}}

- id: api/apply/removes-what-is-no-longer-applied
  level: must
  source: [UP:API-22]
  given: an object that two field managers apply
  when: one of them applies fewer fields than before
  then: the fields that only this manager applied are removed
  steps:
    - patch: ConfigMap/a
      type: apply
      cites: "309c29cea6 77b06e9e04 e09968db1b"
      steps:
        - {manager: ann, with: {data: {both: "1", mine: "1"}}, status: 200}
        - {manager: bob, with: {data: {both: "1", other: "1"}}, status: 200}
        - {manager: ann, with: {data: {}}, expect: "self.data == {'both': '1', 'other': '1'}"}
    - {patch: ConfigMap/b, type: apply, manager: ann, with: {data: {}, metadata.labels.x: "y"}}
    - {patch: ConfigMap/b, type: apply, manager: ann, with: {data: {}}, has: {metadata.labels.x: null}}

- id: api/apply/conflicts-name-manager-and-field
  level: must
  source: [UP:API-22]
  basis: implementation
  given: an object created with server-side apply
  when: another field manager applies a different value for a field
  then: the apply is rejected with 409 and a message that names the manager and the field; a forced apply takes ownership of the field
  steps:
    - {patch: ConfigMap/a, type: apply, manager: ann, with: {data.k: "1"}, save: first}
    - patch: ConfigMap/a
      type: apply
      manager: bob
      with: {data.k: "2"}
      steps:
        - status: 409
          has: {reason: Conflict}
          says: {message: 'Apply failed with 1 conflict: conflict with "ann": .data.k'}
          expect: self.details.causes.exists(c, c.field == '.data.k' && c.reason == 'FieldManagerConflict')
        - {get: ConfigMap/a, expect: self == first}
        - {force: true, expect: ["self.data == {'k': '2'}", "self.metadata.managedFields.all(m, m.manager != 'ann')"]}

- id: api/apply/other-writes-take-fields
  level: must
  source: [UP:API-23]
  given: an object created with server-side apply
  when: another client patches one of its fields
  then: that client becomes the field's owner, and the next apply with a different value conflicts
  steps:
    - {patch: ConfigMap/a, type: apply, manager: ann, with: &both {data: {kept: "1", taken: "1"}}}
    - {patch: ConfigMap/a, manager: carl, with: {data.taken: "2"}, save: patched}
    - let: {entries: "${patched.metadata.managedFields}"}
      expect: "entries.filter(m, m.manager == 'carl' && m.operation == 'Update')[0].fieldsV1 == {'f:data': {'f:taken': {}}}"
    - expect: "entries.filter(m, m.manager == 'ann' && m.operation == 'Apply')[0].fieldsV1 == {'f:data': {'f:kept': {}}}"
      cites: "fef5fe78be"
    - patch: ConfigMap/a
      type: apply
      manager: ann
      with: *both
      status: 409
      has: {reason: Conflict}
      expect: self.details.causes.exists(c, c.field == '.data.taken' && c.reason == 'FieldManagerConflict')
      cites: "fef5fe78be"

- id: api/apply/managers-are-not-applied
  level: must
  source: [UP:API-22]
  given: an object that does not exist
  when: a configuration with managedFields is applied
  then: the API server returns 400, and nothing is stored
  steps:
    - patch: ConfigMap/a
      type: apply
      manager: ann
      with: {data: {}, metadata.managedFields: [{manager: ann, operation: Apply}]}
      status: 400
      has: {reason: BadRequest}
    - *absent

- id: api/apply/tracking-can-be-reset
  level: must
  source: [UP:API-23]
  given: an object created with server-side apply
  when: its managedFields are set to a single empty entry
  then: its fields keep their values but no longer have a manager
  steps:
    - {patch: ConfigMap/a, type: apply, manager: ann, with: {data.k: "1"}}
    - patch: ConfigMap/a
      with: {metadata.managedFields: [{}]}
      expect: ["self.metadata.?managedFields.orValue([]).all(m, m.manager != 'ann')", "self.data == {'k': '1'}"]

- id: api/apply/reports-all-conflicts-and-forgets-removed-fields
  level: must
  source: ["UP:API-22", "UP:API-23"]
  since: "1.22"
  given: fields that one manager has applied, and fields that another has set in two patches
  when: the second manager applies other values for all of them
  then: every field is reported as a conflict, and a field that a patch has removed can be applied without force
  steps:
    - {patch: ConfigMap/a, type: apply, manager: ann, with: {data: {a: old, b: old}}}
    - {each: [c, d], patch: ConfigMap/a, manager: bob, with: {"data.${item}": old}}
    - patch: ConfigMap/a
      type: apply
      manager: bob
      with: {data: {a: new, b: new, c: new, d: new, e: new}}
      status: 409
      has: {reason: Conflict}
      says: {message: 4 conflicts}
      save: conflict
    - {each: [a, b, c, d], expect: "conflict.details.causes.exists(c, c.field == '.data.${item}')", cites: "b66ecdbc6f"}
    - {patch: ConfigMap/a, manager: bob, body: {data: {a: null, c: null}}}
    - patch: ConfigMap/a
      type: apply
      manager: eve
      with: {data: {a: new, c: new}}
      expect: "self.data == {'a': 'new', 'b': 'old', 'c': 'new', 'd': 'old'}"

- id: api/managers/of-a-new-object-is-who-made-it
  level: must
  source: [REQ-01]
  given: a client that sends its name as fieldManager
  when: the client creates an object
  then: managedFields records the fields that the client set, the time and the apiVersion; fields set by the server have no manager
  steps:
    - {create: ConfigMap/a, manager: ann, with: {data.k: "1"}, save: made}
    - expect: "made.metadata.managedFields.filter(m, m.manager == 'ann')[0].fieldsV1['f:data'] == {'.': {}, 'f:k': {}}"
      cites: "0d120165d9 362fc033c7 5cd5214ddc e02484ec43"
    - let: {entry: "${made.metadata.managedFields.filter(m, m.manager == 'ann')[0]}"}
      expect: [entry.operation == 'Update', entry.apiVersion == 'v1', entry.fieldsType == 'FieldsV1']
      cites: "0d120165d9 e02484ec43"
    # Admission comes between the two times, and may be slow.
    - expect: timestamp(entry.time) <= timestamp(made.metadata.creationTimestamp)
    - {create: Service/s, manager: ann, save: service}
    - let: {spec: "${service.metadata.managedFields.filter(m, m.manager == 'ann')[0].fieldsV1['f:spec']}"}
      expect: "'f:selector' in spec && 'f:type' in spec && !('f:clusterIP' in spec)"
      note: the manager owns the requested fields and their defaults, but not those that the server assigns

- id: api/managers/updates-and-patches-take-what-they-change
  level: must
  source: [REQ-01, "https://kubernetes.io/docs/reference/using-api/server-side-apply/"]
  given: an object written by one client
  when: other clients update and patch it
  then: each client owns the fields that it changed, and the previous owner loses them
  steps:
    - {create: ConfigMap/a, manager: ann, with: {data: {one: "1", two: "2"}}, save: made}
    - update: ConfigMap/a
      manager: bob
      from: ${made}
      with: {data.two: "3"}
      expect:
        - "self.metadata.managedFields.filter(m, m.manager == 'ann')[0].fieldsV1['f:data'] == {'.': {}, 'f:one': {}}"
        - "self.metadata.managedFields.filter(m, m.manager == 'bob')[0].fieldsV1['f:data'] == {'f:two': {}}"
      cites: "2b374203b1 665b4fe31b e02484ec43"
    - patch: ConfigMap/a
      manager: carl
      body: {data: {one: null, three: "3"}}
      expect:
        - "self.metadata.managedFields.filter(m, m.manager == 'ann')[0].fieldsV1['f:data'] == {}"
        - "self.metadata.managedFields.filter(m, m.manager == 'carl')[0].fieldsV1['f:data'] == {'f:three': {}}"
      cites: "2b374203b1 e02484ec43"

- id: api/managers/subresources-are-named
  level: must
  source: [REQ-01]
  since: "1.22"
  given: a pod
  when: its status is patched
  then: the managedFields entry names the subresource and contains no field of the spec
  steps:
    - {create: Pod/a, manager: ann, with: {spec.nodeSelector: {"no": node}}}
    - patch: Pod/a/status
      manager: bob
      with: {status.message: "yes", spec.activeDeadlineSeconds: 5}
      expect:
        - self.metadata.managedFields.filter(m, m.manager == 'bob')[0].subresource == 'status'
        - "self.metadata.managedFields.filter(m, m.manager == 'bob')[0].fieldsV1 == {'f:status': {'f:message': {}}}"

- id: api/managers/only-ten-updaters-are-told-apart
  level: must
  source: [REQ-02]
  given: an object
  when: eleven clients change it
  then: managedFields has ten entries, one of which merges the oldest updates
  steps:
    - {create: ConfigMap/a, manager: m0, with: {data.m0: x}}
    - {each: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10], patch: ConfigMap/a, manager: "m${item}", with: {"data.m${item}": x}, save: last}
    - expect: size(last.metadata.managedFields) == 10
    - expect: size(last.metadata.managedFields.filter(m, m.manager == 'ancient-changes')[0].fieldsV1['f:data']) == 3
      note: data itself and the keys of the two oldest managers

- id: api/managers/an-apply-meets-who-made-the-object
  level: must
  source: [REQ-01]
  given: an object created by one client
  when: another client uses server-side apply to set a field to a different value
  then: the apply is rejected with 409, and the message names the client that created the object
  steps:
    - {create: ConfigMap/a, manager: ann, with: {data.k: "1"}}
    - patch: ConfigMap/a
      type: apply
      manager: bob
      with: {data.k: "2"}
      status: 409
      has: {reason: Conflict}
      says: {message: 'Apply failed with 1 conflict: conflict with "ann" using v1: .data.k'}
    - {patch: ConfigMap/a, type: apply, manager: bob, with: {data.k: "1"}}
