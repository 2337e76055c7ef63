# Creating, reading, replacing and deleting objects, which works alike for every kind.

- id: api/object/create-conflicts-on-a-taken-name
  level: must
  source: [UP:API-01]
  given: an existing object
  when: another object with the same name is created
  then: the API server returns 409 AlreadyExists with details; the existing object does not change
  steps:
    - {create: ConfigMap/a, with: {data.k: "1"}, has: {metadata.namespace: "${ns}"}, save: made}
    - {expect: "made.metadata.uid != '' && made.metadata.resourceVersion != ''", cites: "a811f3dc66 dbdf9106bb eab19eef26"}
    - &unchanged {get: ConfigMap/a, expect: self == made}
    - create: ConfigMap/a
      with: {data.k: "2"}
      once: true
      status: 409
      has: {reason: AlreadyExists, details: {name: a, kind: configmaps}}
      cites: "1593917364 367b813e3c 718705a5de be1e5e594a c593f004ff fb23ec8e9e"
    - *unchanged

- id: api/object/create-answers-201
  level: must
  source: [UP:API-01]
  given: an object name that is not in use
  when: an object with that name is created
  then: the API server returns 201 with the object, including kind and apiVersion
  steps:
    # A dry run may be repeated, so this holds under faults, too.
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
      status: 201
      has: {body: {apiVersion: v1, kind: ConfigMap}}
      cites: "c315308005 d0845c7f2d d331cb6292"

- id: api/object/create-in-a-missing-namespace-is-404
  level: must
  source: [UP:API-01]
  given: a namespace that does not exist
  when: an object is created in it, by POST or by PUT
  then: the API server returns 404 NotFound for the namespace
  steps:
    - status: 404
      cites: "c114097e4b"
      steps:
        - {create: ConfigMap/a, in: "${own}", has: {reason: NotFound}, says: {message: 'namespaces "${own}" not found'}}
        - request: PUT /apis/coordination.k8s.io/v1/namespaces/${own}/leases/lock
          body: &lease
            {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: lock}, spec: {holderIdentity: me, leaseDurationSeconds: 15}}
          has: {body.details.kind: namespaces}

- id: api/object/missing-object-is-404
  level: must
  source: [UP:API-02]
  given: an object that does not exist
  when: it is read, updated or patched
  then: the API server returns 404 NotFound with details; nothing is created
  steps:
    - status: 404
      has: {reason: NotFound}
      steps:
        - get: ConfigMap/none
          has: {reason: NotFound, details: {name: none, kind: configmaps}}
          says: {message: configmaps "none" not found}
        - {update: ConfigMap/none, from: {}}
        - {patch: ConfigMap/none, with: {data.k: "1"}}
        - get: ConfigMap/none

- id: api/object/update-creates-where-the-kind-allows-it
  level: should
  source: [UP:API-02, UP:LEASE-01]
  basis: implementation
  given: a Lease that does not exist
  when: the Lease is sent with PUT
  then: the Lease is created
  steps:
    - {update: Lease/lock, from: *lease, expect: self.metadata.uid != '', cites: "411a3e8420"}
    - {get: Lease/lock, has: {spec.holderIdentity: me}, cites: "411a3e8420"}

- id: api/object/some-kinds-refuse-update-without-version
  level: should
  source: [UP:API-03]
  basis: implementation
  given: a Lease
  when: it is updated without a resourceVersion
  then: the API server returns 422 with a cause on metadata.resourceVersion
  steps:
    - {create: Lease/lock, from: *lease}
    - {update: Lease/lock, from: *lease, with: {spec.holderIdentity: you}, invalid: metadata.resourceVersion, cause: "*"}
    - {get: Lease/lock, has: {spec.holderIdentity: me}}

- id: api/object/stale-update-conflicts-and-changes-nothing
  level: must
  source: [UP:API-03]
  given: an object that has changed since it was read
  when: it is updated with the stale resourceVersion
  then: the API server returns 409 Conflict, and the newer change is kept
  steps:
    - {create: ConfigMap/a, with: {data.k: "1"}, save: first}
    - update: ConfigMap/a
      from: ${first}
      steps:
        - {with: {data.k: "2"}, expect: self.metadata.resourceVersion != first.metadata.resourceVersion}
        - with: {data.k: "3"}
          status: 409
          has: {reason: Conflict}
          says: {message: the object has been modified}
          cites: "0ec8532f4d c4b308056f"
    - {get: ConfigMap/a, expect: "self.data == {'k': '2'}", cites: "0ec8532f4d c4b308056f"}

- id: api/object/stale-patch-conflicts-and-changes-nothing
  level: must
  source: [UP:API-03]
  given: an object that has changed since it was read
  when: it is patched with the stale resourceVersion
  then: the API server returns 409 Conflict, and the newer change is kept
  steps:
    - {create: ConfigMap/a, with: {data.k: "1"}, save: first}
    - {update: ConfigMap/a, from: "${first}", with: {data.k: "2"}}
    - patch: ConfigMap/a
      with: {metadata.resourceVersion: "${first.metadata.resourceVersion}", data.k: "3"}
      status: 409
      has: {reason: Conflict}
    - {get: ConfigMap/a, expect: "self.data == {'k': '2'}"}

- id: api/object/update-without-version-is-unconditional
  level: must
  source: [UP:API-03]
  basis: implementation
  given: an object that has changed since it was read
  when: it is updated without a resourceVersion
  then: the update succeeds, and the UID does not change
  steps:
    - {create: ConfigMap/a, with: {data.k: "1"}, save: first}
    - {update: ConfigMap/a, from: "${first}", with: {data.k: "2"}}
    - {update: ConfigMap/a, from: {data: {k: "3"}}}
    - {get: ConfigMap/a, expect: "self.data == {'k': '3'}", save: last, cites: "1659f54386 eccd123918"}
    - expect: last.metadata.uid == first.metadata.uid

- id: api/object/uid-and-creation-time-never-change
  level: must
  source: [UP:API-06]
  basis: implementation
  given: an object
  when: it is updated with a different uid or a different creationTimestamp
  then: a different uid is rejected with 409, and a different creationTimestamp is ignored
  steps:
    - {create: ConfigMap/a, save: made}
    - {expect: "made.metadata.creationTimestamp.matches('^.{10}T.{8}Z$')", cites: "8b08b9cf7a ec9d28d375"}
    - update: ConfigMap/a
      from: ${made}
      steps:
        - with: {metadata.uid: 11111111-2222-3333-4444-555555555555, data.k: "1"}
          status: 409
          has: {reason: Conflict}
          cites: "2bf723d73b 580d5b1ff7 a811f3dc66"
        - with: {metadata.creationTimestamp: "2001-01-01T00:00:00Z", data.k: "2"}
          has: {metadata: {uid: "${made.metadata.uid}", creationTimestamp: "${made.metadata.creationTimestamp}"}}
          save: updated
          cites: "7f1d604c5c"
    - expect: "updated.data == {'k': '2'}"

- id: api/object/recreated-object-has-another-uid
  level: must
  source: [UP:API-06]
  given: an object that was deleted
  when: an object with the same name is created
  then: the new object has a different UID
  steps:
    - {create: ConfigMap/a, save: first}
    - {delete: ConfigMap/a, status: 200, cites: "8e1a4e6af5 f822421194"}
    - {create: ConfigMap/a, expect: self.metadata.uid != first.metadata.uid, cites: "8e1a4e6af5 f822421194"}

- id: api/object/no-op-update-keeps-the-version
  level: must
  source: [UP:API-07]
  basis: implementation
  given: an object
  when: a write leaves the object unchanged
  then: its resourceVersion does not change; a write that changes the object gives it a new resourceVersion
  steps:
    - {create: ConfigMap/a, with: {data.k: "1"}, save: made}
    - expect: self.metadata.resourceVersion == made.metadata.resourceVersion
      cites: "0ec8532f4d 2a3bc3850c 4fd786c7ba 7a7f776c43 bcedd8573a"
      steps:
        - {patch: ConfigMap/a, with: {data.k: "1"}}
        - {update: ConfigMap/a, from: "${made}", once: true}
        - {patch: ConfigMap/a, with: {data.k: "2"}, expect: self.metadata.resourceVersion != made.metadata.resourceVersion}

- id: api/object/generation-counts-changes-of-the-spec
  level: must
  source: [UP:API-08]
  given: a ReplicaSet
  when: "its metadata, spec and status are changed in turn"
  then: generation starts at 1 and only increases when the spec changes
  steps:
    - {create: ReplicaSet/web, with: {spec.replicas: 0}, has: {metadata.generation: 1}, cites: "4806ee80d4"}
    - {patch: ReplicaSet/web, with: {metadata.labels.x: "y"}, has: {metadata.generation: 1}, cites: "04cfd16a71"}
    - has: {metadata.generation: 2}
      steps:
        - {patch: ReplicaSet/web, with: {spec.minReadySeconds: 1}, cites: "04cfd16a71"}
        - {patch: ReplicaSet/web/status, with: {status: {observedGeneration: 2, replicas: 0}}, cites: "04cfd16a71"}
        - {patch: ReplicaSet/web, with: {metadata.generation: 9}, cites: "ced91d121c"}

- id: api/object/defaults-are-filled-in
  level: must
  source: [API-DEFAULTS, RM-1.1-03]
  given: objects that omit fields
  when: they are created
  then: the response contains the documented defaults
  steps:
    - {create: Service/web, has: {spec: {type: ClusterIP, sessionAffinity: None, ports: [{targetPort: 80}]}}}
    - create: ReplicaSet/web
      with: {spec.template.spec.nodeSelector: {"no": node}}
      has: {spec.template.spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, schedulerName: default-scheduler}}
      save: set
    - {expect: set.spec.replicas == 1, cites: "74e2b5df21"}

- id: api/object/name-of-one-that-is-going
  level: must
  source: [REQ-14]
  since: "1.19"
  given: an object that is being deleted and still has a finalizer
  when: another object with the same name is created
  then: the API server returns 409 AlreadyExists, with a message that the object is being deleted
  steps:
    - {create: ConfigMap/a, with: &held {metadata.finalizers: [kubeproof.test/hold]}}
    - {create: ConfigMap/a, once: true, status: 409, has: {reason: AlreadyExists}, says: {message: configmaps "a" already}}
    - delete: ConfigMap/a
    - {create: ConfigMap/a, status: 409, has: {reason: AlreadyExists}, says: {message: 'object is being deleted: configmaps "a"'}}
    - {patch: ConfigMap/a, body: {metadata: {finalizers: null}}}

- id: api/name/generated-from-a-prefix
  level: must
  source: [UP:API-09]
  basis: implementation
  given: objects with a generateName
  when: they are created
  then: the server appends five characters from a fixed alphabet to the prefix, which it truncates to 58 characters
  steps:
    # The suffix has no vowels, and no characters that look like one. Source: k8s.io/apimachinery/pkg/util/rand.
    - let: {suffix: "[bcdfghjklmnpqrstvwxz2456789]{5}$"}
      create: ConfigMap
      with: {metadata.generateName: job-}
      once: true
      cites: "3b493e26a1 a6bcbb3ace ba40c3d4be c131d76499 c867419a90 f3fe4c371f"
      steps:
        - {expect: "self.metadata.name.matches('^job-' + suffix)", save: first}
        - expect: ["self.metadata.name.matches('^job-' + suffix)", self.metadata.name != first.metadata.name]
        - with: {metadata.generateName: "${lists.range(70).map(i, 'x').join()}"}
          expect: self.metadata.name.matches('^x{58}' + suffix)

- id: api/name/labels-and-annotations-are-checked
  level: must
  source: [UP:API-10]
  given: labels and annotations that are malformed or too long
  when: objects with them are created
  then: the API server returns 422 with a cause, and nothing is stored
  steps:
    - let: {kibibyte: "${lists.range(1024).map(i, 'v').join()}"}
      create: ConfigMap/a
      steps:
        - each: [{k: "${kibibyte.substring(0, 64)}"}, {a/b/c: v}, {k: two words}]
          with: {metadata.labels: "${item}"}
          invalid: metadata.labels
          cause: Invalid
        - {with: {metadata.annotations.k: "${lists.range(256).map(i, kibibyte).join()}"}, invalid: metadata.annotations, cause: TooLong}
        - &absent {get: ConfigMap/a, status: 404, has: {reason: NotFound}}
        - with: {metadata.labels: {example.com/k: "${kibibyte.substring(0, 63)}", empty: ""}}

- id: api/name/of-body-and-url-must-agree
  level: must
  source: [UP:API-02]
  basis: implementation
  given: a request body whose name or namespace differs from the one in the URL
  when: it is sent
  then: the API server returns 400 BadRequest, and nothing is stored
  steps:
    - create: ConfigMap/a
    - request: PUT /api/v1/namespaces/${ns}/configmaps/a
      body: {apiVersion: v1, kind: ConfigMap, metadata: {name: b}}
      status: 400
      has: {body.reason: BadRequest}
      cites: "93dd13c552"
    - {create: ConfigMap/c, with: {metadata.namespace: elsewhere}, status: 400, has: {reason: BadRequest}, says: {message: namespace}}
    - {each: [b, c], get: "ConfigMap/${item}", status: 404, has: {reason: NotFound}}

- id: api/delete/answers-success-then-404
  level: must
  source: [UP:API-05]
  given: an object
  when: it is deleted twice
  then: the first request returns a Status of Success that names the object, and the second returns 404
  steps:
    - {create: ConfigMap/a, save: made}
    - delete: ConfigMap/a
      once: true
      cites: "b66689ae73 c90bdd5782 cdef3db84f"
      steps:
        - has: {kind: Status, status: Success, details: {name: a, uid: "${made.metadata.uid}"}}
        - {status: 404, has: {reason: NotFound}}
    - *absent

- id: api/delete/collection-honours-its-selector
  level: must
  source: [UP:API-18]
  given: objects of which some match a selector, including one with a finalizer
  when: the collection is deleted with that selector
  then: the matching objects are deleted, the one with the finalizer remains until the finalizer is removed, and the other objects are not affected
  steps:
    - {each: [a, b], create: "ConfigMap/${item}", with: {metadata.labels.kp: go}}
    - {create: ConfigMap/held, with: [*held, {metadata.labels.kp: go}]}
    - {create: ConfigMap/c, with: {metadata.labels.kp: stay}}
    - {request: "DELETE /api/v1/namespaces/${ns}/configmaps?labelSelector=kp%3Dgo", status: 200, cites: "a12c41b9c5"}
    - {list: ConfigMap, labels: kp, expect: "self.items.map(i, i.metadata.name) == ['c', 'held']", cites: "a12c41b9c5"}
    - {get: ConfigMap/held, expect: self.metadata.deletionTimestamp != null, cites: "647d0db436"}
    - {get: ConfigMap/c, has: {metadata.deletionTimestamp: null}, cites: "647d0db436"}
    - status: 200
      cites: "681dd098dc"
      steps:
        - {patch: ConfigMap/held, body: {metadata: {finalizers: null}}}
        - request: DELETE /api/v1/namespaces/${ns}/configmaps?fieldSelector=metadata.name%3Dc
        - {list: ConfigMap, labels: kp, has: {items: []}}

- id: api/delete/options-in-the-body-are-all
  level: must
  source: [REQ-12]
  given: an object
  when: it is deleted with options in the body and different ones in the query
  then: only the options in the body are used
  steps:
    - {each: [a, b], create: "ConfigMap/${item}"}
    - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/a?dryRun=All", status: 200}
    - get: ConfigMap/a
    - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/b?uid=1", status: 409}
    - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/a?dryRun=All&uid=1", body: {kind: DeleteOptions, apiVersion: v1}, status: 200}
    - *absent

- id: api/delete/some-kinds-answer-what-was-there
  level: must
  source: [REQ-13]
  given: a Service, a ServiceAccount and a PodTemplate
  when: each is deleted
  then: the response is the deleted object
  steps:
    - {create: Service/a, save: service}
    - {create: ServiceAccount/robot, save: account}
    - {create: PodTemplate/a, save: template}
    - once: true
      steps:
        - each: [[services, "${service}"], [serviceaccounts, "${account}"], [podtemplates, "${template}"]]
          request: DELETE /api/v1/namespaces/${ns}/${item[0]}/${item[1].metadata.name}
          status: 200
          has: {body.kind: "${item[1].kind}", body.metadata.uid: "${item[1].metadata.uid}"}

- id: api/delete/propagation-replaces-only-its-own-finalizers
  level: must
  source: ["UP:API-05", "UP:API-19"]
  basis: implementation
  given: an object with a custom finalizer and the finalizer orphan or foregroundDeletion
  when: it is deleted with propagationPolicy, orphanDependents or neither
  then: an explicit option replaces the garbage collector's finalizer, and the custom finalizer stays
  steps:
    - each:
        - {name: a, before: orphan, query: "", after: [orphan]}
        - {name: b, before: foregroundDeletion, query: "", after: [foregroundDeletion]}
        - {name: c, before: orphan, query: "&propagationPolicy=Foreground", after: [foregroundDeletion]}
        - {name: d, before: foregroundDeletion, query: "&propagationPolicy=Orphan", after: [orphan]}
        - {name: e, before: foregroundDeletion, query: "&propagationPolicy=Background", after: []}
        - {name: f, before: foregroundDeletion, query: "&orphanDependents=true", after: [orphan]}
        - {name: g, before: orphan, query: "&orphanDependents=false", after: []}
      steps:
        - {create: "ConfigMap/${item.name}", with: {metadata.finalizers: [kubeproof.test/hold, "${item.before}"]}}
        # A dry run keeps the garbage collector from removing its finalizer.
        - {request: "DELETE /api/v1/namespaces/${ns}/configmaps/${item.name}?dryRun=All${item.query}", save: deleted}
        - {patch: "ConfigMap/${item.name}", body: {metadata: {finalizers: null}}}
        - expect: deleted.body.metadata.finalizers == ['kubeproof.test/hold'] + item.after
          note: ${item.before}${item.query}

- id: api/event/one-object-in-two-groups
  level: must
  source: [UP:EV-01]
  maps_to:
    - "[sig-instrumentation] Events API should ensure that an event can be fetched, patched, deleted, and listed"
  given: an Event created in the core group
  when: it is read and deleted through events.k8s.io
  then: both groups serve the same object, each with its own field names
  steps:
    - create: Event/e
      apiVersion: v1
      from: &event
        metadata: {labels: {kp: kind}}
        involvedObject: {apiVersion: v1, kind: ConfigMap, name: a, namespace: "${ns}"}
        reason: Tested
        message: it happened
        type: Normal
    - {get: Event/e, apiVersion: events.k8s.io/v1, has: {apiVersion: events.k8s.io/v1}, save: other, cites: "8edd35d7cf abb632b708"}
    - expect: [other.note == 'it happened', other.reason == 'Tested']
    - {expect: other.regarding.name == 'a', cites: "a4a9b1ecec"}
    - {delete: Event/e, apiVersion: events.k8s.io/v1}
    - &no-event {get: Event/e, apiVersion: v1, status: 404, has: {reason: NotFound}}

- id: api/event/selected-by-what-it-is-about
  level: must
  source: [UP:EV-05]
  given: Events
  when: they are listed with field selectors
  then: exactly the matching Events are returned
  steps:
    - {create: Event/one, apiVersion: v1, from: *event, with: {reason: First}}
    - {create: Event/two, apiVersion: v1, from: *event, with: {reason: Second}}
    - list: Event
      apiVersion: v1
      labels: kp=kind
      steps:
        - {fields: "involvedObject.name=a,involvedObject.kind=ConfigMap", expect: "self.items.map(i, i.metadata.name) == ['one', 'two']"}
        - {fields: involvedObject.name=b, has: {items: []}}
        - {fields: "reason=Second,type=Normal", has: {items: [{metadata: {name: two}}]}}

- id: api/event/lives-where-its-object-does
  level: must
  source: [UP:EV-03]
  basis: implementation
  given: an Event about an object in another namespace
  when: it is created
  then: the API server returns 422 with a cause on involvedObject.namespace
  steps:
    - create: Event/e
      apiVersion: v1
      from: *event
      with: {involvedObject.namespace: elsewhere}
      invalid: involvedObject.namespace
      cause: "*"
    - *no-event
