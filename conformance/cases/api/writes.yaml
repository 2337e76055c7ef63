# Patches, the options of writes, and the subresources status and scale.

- id: api/patch/failed-json-patch-test-changes-nothing
  level: must
  source: [UP:API-04]
  basis: implementation
  given: a JSON patch whose test operation fails
  when: it is sent
  then: the API server returns 422 and applies none of the operations
  steps:
    - &create {create: ConfigMap/a, with: {data.k: "1"}, save: made}
    - patch: ConfigMap/a
      body: [{op: replace, path: /data/k, value: "2"}, {op: test, path: /data/k, value: "1"}]
      status: 422
      has: {reason: Invalid}
    - &unchanged {get: ConfigMap/a, expect: self == made}
    - {patch: ConfigMap/a, body: [{op: remove, path: /data/none}], status: 422, has: {reason: Invalid}}

- id: api/patch/malformed-is-400
  level: must
  source: [UP:API-04]
  given: a malformed patch
  when: it is sent
  then: the API server returns 400, and nothing changes
  steps:
    - *create
    - request: &patch PATCH /api/v1/namespaces/${ns}/configmaps/a
      status: 400
      steps:
        - {type: application/json-patch+json, body: '{"op":"remove"}'}
        - {type: application/json-patch+json, body: "[{"}
        - {type: application/merge-patch+json, body: "{"}
        - {type: application/strategic-merge-patch+json, body: '{"data":'}
    - &same-data {get: ConfigMap/a, expect: "self.data == {'k': '1'}"}

- id: api/patch/cannot-change-the-type-of-an-object
  level: should
  source: ["https://github.com/kubernetes/apiserver/blob/v0.37.0/pkg/endpoints/handlers/patch.go"]
  given: a ConfigMap
  when: a patch changes its apiVersion or its kind
  then: a JSON patch and a JSON merge patch are rejected with 422 Invalid, and a strategic merge patch has no effect on the type
  steps:
    - create: ConfigMap/a
    - each: [[apiVersion, v1], [kind, ConfigMap]]
      patch: ConfigMap/a
      steps:
        - {body: {"${item[0]}": Other}, status: 422, has: {reason: Invalid}}
        - {body: [{op: replace, path: "/${item[0]}", value: Other}], status: 422, has: {reason: Invalid}}
        - {body: {"${item[0]}": Other}, type: strategic, has: {"${item[0]}": "${item[1]}"}}
    - {patch: ConfigMap/a, body: {kind: null}, has: {kind: ConfigMap}}

- id: api/patch/unknown-media-type-is-415
  level: must
  source: [UP:API-04]
  basis: implementation
  given: a patch with the content type application/json
  when: it is sent
  then: the API server returns 415 UnsupportedMediaType, and nothing changes
  steps:
    - *create
    - {request: *patch, type: application/json, body: {data: {k: "2"}}, status: 415, has: {body.reason: UnsupportedMediaType}}
    - *same-data

- id: api/patch/result-must-be-valid
  level: must
  source: [UP:API-04, RM-1.1-03]
  given: a ReplicaSet
  when: a patch would make it invalid
  then: the API server returns 422 with a cause, and nothing changes
  steps:
    - &set {create: ReplicaSet/web, with: {spec.replicas: 0}, save: made}
    - {patch: ReplicaSet/web, with: {spec.replicas: -1}, invalid: spec.replicas, cause: Invalid}
    - {patch: ReplicaSet/web, with: {spec.selector.matchLabels.app: x}, status: 422, has: {reason: Invalid}}
    - &same-spec {get: ReplicaSet/web, expect: self.spec == made.spec}

- id: api/patch/that-makes-no-object-is-422
  level: must
  source: [REQ-11]
  given: an object
  when: a patch sets a numeric field to a string, or has an unknown operation
  then: the API server returns 422, and the object does not change
  steps:
    - *set
    - each: [merge, strategic]
      patch: ReplicaSet/web
      type: ${item}
      with: {spec.replicas: many}
      invalid: patch
      cause: Invalid
      cites: "7cbed6ae4f"
    - {patch: ReplicaSet/web, body: [{op: jump, path: /spec}], status: 422, has: {reason: Invalid}}
    - *same-spec

- id: api/write/dry-run-stores-nothing
  level: must
  source: [UP:API-24]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl server-side dry-run should check if kubectl can dry-run update Pods"
  given: objects
  when: "they are created, changed and deleted with dryRun=All"
  then: the responses are the same as for real writes, including validation errors, and nothing is stored
  steps:
    - cites: "01e50f0565 1787ebf494 3616aa0286 381835efc9"
      steps:
        - {create: Service/a, dry: true, has: {spec.type: ClusterIP}, expect: self.metadata.uid != ''}
        - {get: Service/a, status: 404, has: {reason: NotFound}}
        - create: Service/a
          with: {spec.ports.0.port: 0}
          dry: true
          status: 422
          has: {reason: Invalid}
          cites: "01e50f0565 1787ebf494 3616aa0286 381835efc9 da597a1b28"
        - {create: ConfigMap/b, with: {data.k: "1"}, status: 200, save: stored}
        - {patch: ConfigMap/b, with: {data.k: "2"}, dry: true, expect: "self.data == {'k': '2'}"}
        - {update: ConfigMap/b, from: "${stored}", with: {data.k: "3"}, dry: true, status: 200}
        - {each: [configmaps/b, configmaps], request: "DELETE /api/v1/namespaces/${ns}/${item}?dryRun=All", status: 200}
        - {get: ConfigMap/b, expect: self == stored}

- id: api/write/other-dry-runs-are-refused
  level: must
  source: [UP:API-24]
  given: a dryRun value other than All
  when: an object is created with it
  then: the API server returns 422 with a cause, and nothing is stored
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=Some
      body: {metadata: {name: a}}
      status: 422
      expect: self.body.details.causes.exists(c, c.field == 'dryRun' && c.reason == 'FieldValueNotSupported')
      cites: "bceabb24b7"
    - {get: ConfigMap/a, status: 404, has: {reason: NotFound}, cites: "bceabb24b7"}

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
  steps:
    - {create: ConfigMap/a, save: stored}
    - request: PUT /api/v1/namespaces/${ns}/configmaps/a?fieldValidation=Strict
      from: ${stored}
      with: {colour: red}
      status: 400
      says: {body.message: 'strict decoding error: unknown field "colour"'}
      cites: "b9ff2d766f"
    - request: PATCH /api/v1/namespaces/${ns}/configmaps/a?fieldValidation=Strict
      status: 422
      expect: self.body.details.causes.exists(c, c.field == 'patch' && c.reason == 'FieldValueInvalid')
      cites: "b9ff2d766f"
      steps:
        - {type: application/merge-patch+json, body: {colour: red}}
        - {type: application/strategic-merge-patch+json, body: {colour: red}}
        - {type: application/json-patch+json, body: [{op: add, path: /colour, value: red}]}
    - {get: ConfigMap/a, has: {metadata.resourceVersion: "${stored.metadata.resourceVersion}"}}

- id: api/write/strict-validation-reports-fields-in-the-order-of-the-request
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/test/e2e/apimachinery/field_validation.go"]
  given: an object with unknown and duplicate fields
  when: it is created with fieldValidation=Strict
  then: the error lists each field once, in the order of the request, and nothing inside an unknown field
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps?fieldValidation=Strict
      body: >-
        {"zebra": {"a": 1, "a": 2}, "metadata": {"name": "a", "name": "b", "name": "c",
        "ownerReferences": [{}, {"colour": "red"}]}, "ape": 1, "ape": 2}
      status: 400
      says:
        body.message: >-
          strict decoding error: unknown field "zebra", duplicate field "metadata.name",
          unknown field "metadata.ownerReferences[1].colour", unknown field "ape"

- id: api/write/duplicate-fields-are-found-in-each-form
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation"]
  given: a ConfigMap with a duplicate key
  when: it is sent as JSON, as YAML, as a merge patch and by server-side apply
  then: Strict rejects the request, Warn accepts it with a warning, and Ignore accepts it silently; the last value is kept
  steps:
    - create: ConfigMap/a
    - let: {apiVersion: v1, kind: ConfigMap, field: data, path: "/api/v1/namespaces/${ns}/configmaps"}
      cites: "29feac3175 4929c37c2d 88ebf7980f b9ff2d766f"
      steps: &duplicates
        - let:
            json: '{"apiVersion": "${apiVersion}", "kind": "${kind}", "metadata": {"name": "%s"}, "${field}": {"k": "1", "k": "2"}}'
            yaml: "apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: %s\n${field}:\n  k: '1'\n  k: '2'\n"
            post: POST ${path}?dryRun=All&fieldManager=test
            patch: PATCH ${path}/a?dryRun=All&fieldManager=test
          steps:
            - each:
                - {line: "${post}", type: json, body: "${json.format(['b'])}", refusal: 400, success: 201}
                - {line: "${post}", type: yaml, body: "${yaml.format(['b'])}", refusal: 400, success: 201}
                - {line: "${patch}", type: merge-patch+json, body: '{"${field}": {"k": "1", "k": "2"}}', refusal: 422, success: 200}
                - {line: "${patch}", type: apply-patch+yaml, body: "${yaml.format(['a'])}", refusal: 400, success: 200}
                - {line: "${patch}", type: apply-patch+yaml, body: "${json.format(['a'])}", refusal: 400, success: 200}
              let: {words: "${item.type.endsWith('yaml') ? 'already set in map' : 'duplicate field'}"}
              type: application/${item.type}
              body: ${item.body}
              status: ${item.success}
              note: ${item.type}
              steps:
                - {request: "${item.line}&fieldValidation=Strict", status: "${item.refusal}", says: {body.message: "${words}"}}
                - {request: "${item.line}&fieldValidation=Warn", says: {headers.warning: "${words}"}, has: {"body.${field}.k": "2"}}
                - {request: "${item.line}&fieldValidation=Ignore", has: {headers.warning: null}}

- id: api/custom/duplicate-fields-are-found-where-unknown-ones-are-kept
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#field-validation"]
  given: a custom resource with a duplicate key in a field that preserves unknown fields
  when: it is sent as JSON, as YAML, as a merge patch and by server-side apply
  then: Strict rejects the request, Warn accepts it with a warning, and Ignore accepts it silently; the last value is kept
  steps:
    - create: CustomResourceDefinition
    - {create: Thing/a, with: {spec: {}}}
    - let: {apiVersion: "${own}.example.com/v1", kind: Thing, field: spec, path: "/apis/${own}.example.com/v1/namespaces/${ns}/things"}
      steps: *duplicates

- id: api/subresource/status-and-spec-are-written-apart
  level: must
  source: [UP:API-26]
  given: a Pod
  when: a change of both spec and status is sent to the Pod, and then to its status subresource
  then: the request to the Pod changes only the spec, and the request to the subresource changes only the status
  steps:
    - {create: Pod/a, with: &unschedulable {spec.nodeSelector: {"no": node}}}
    - patch: Pod/a
      with: {status.message: "no", spec.activeDeadlineSeconds: 1000}
      has: {status.message: null, spec.activeDeadlineSeconds: 1000}
    - patch: Pod/a/status
      with: {status.message: "yes", spec.activeDeadlineSeconds: 500}
      has: {status.message: "yes", spec.activeDeadlineSeconds: 1000}
    - {get: Pod/a/status, has: {status.message: "yes"}}

- id: api/subresource/create-ignores-status
  level: must
  source: [UP:API-26]
  given: a Pod with a status
  when: it is created
  then: the server ignores the submitted status and sets the initial status itself
  steps:
    - {create: Pod/a, with: [*unschedulable, {status: {message: hello, phase: Running}}], has: {status: {phase: Pending, message: null}}}

- id: api/subresource/scale-changes-replicas-only
  level: must
  source: [UP:API-27]
  given: a ReplicaSet
  when: its scale subresource is read, updated and patched
  then: the subresource is an autoscaling/v1 Scale with the selector as a string; writes change only spec.replicas, and a negative count is rejected with 422
  steps:
    - {create: ReplicaSet/web, with: {spec.replicas: 0, spec.selector.matchLabels.tier: x, spec.template.metadata.labels.tier: x}}
    - get: ReplicaSet/web/scale
      has: {apiVersion: autoscaling/v1, kind: Scale}
      expect: self.?spec.?replicas.orValue(0) == 0
      save: scale
      cites: "053af11b84 88ea7c9344 9fa40b4154"
    - {expect: "scale.status.selector == 'app=a,tier=x'", cites: "053af11b84 3681e46184 6dc6db8429 88ea7c9344 9fa40b4154"}
    - {update: ReplicaSet/web/scale, from: "${scale}", with: {spec.replicas: 1, metadata.resourceVersion: null}, has: {spec.replicas: 1}}
    - {get: ReplicaSet/web, has: {spec.replicas: 1}}
    - {patch: ReplicaSet/web/scale, with: {spec.replicas: 0}}
    - {get: ReplicaSet/web, has: {spec.replicas: 0}}
    - update: ReplicaSet/web/scale
      from: ${scale}
      with: {spec.replicas: -1, metadata.resourceVersion: null}
      status: 422
      expect: [self.reason == 'Invalid', "self.details.causes.exists(c, c.field == 'spec.replicas')"]
      says: {message: Scale.autoscaling}
    - {get: ReplicaSet/none/scale, status: 404, has: {reason: NotFound}}

- id: api/request/body-of-a-change-has-the-name
  level: must
  source: [REQ-05]
  given: an existing object, and a name that is not in use
  when: the object is updated, and the unused name is applied, with request bodies that have no metadata.name
  then: both requests are rejected with 400, and nothing changes
  steps:
    - {create: ConfigMap/a, save: made}
    - request: PUT /api/v1/namespaces/${ns}/configmaps/a?fieldManager=ann
      body: &nameless {apiVersion: v1, kind: ConfigMap, data: {a: "1"}}
      status: 400
      says: {body.message: "the name of the object (a based on URL) was undeterminable: name must be provided"}
    - *unchanged
    - request: PATCH /api/v1/namespaces/${ns}/configmaps/b?fieldManager=ann
      type: application/apply-patch+yaml
      body: *nameless
      status: 400
      says: {body.message: "the name of the object (b based on URL) was undeterminable: name must be provided"}
    - {get: ConfigMap/b, status: 404, has: {reason: NotFound}}

- id: api/request/managers-have-short-names
  level: must
  source: [REQ-06]
  given: a fieldManager of 129 characters, or one with a line break
  when: an object is written with that fieldManager
  then: the API server returns 422 with a cause on fieldManager
  steps:
    - {create: ConfigMap/a, save: made}
    - manager: ${lists.range(129).map(i, 'm').join()}
      status: 422
      expect: [self.reason == 'Invalid', "self.details.causes.exists(c, c.field == 'fieldManager' && c.reason == 'FieldValueTooLong')"]
      steps:
        - {create: ConfigMap/b, says: {message: CreateOptions.meta.k8s.io}}
        - {update: ConfigMap/a, from: "${made}", says: {message: UpdateOptions.meta.k8s.io}}
        - {patch: ConfigMap/a, with: {data.k: "1"}, says: {message: PatchOptions.meta.k8s.io}}
    - {get: ConfigMap/b, status: 404, has: {reason: NotFound}}
    - {create: ConfigMap/b, manager: "a\nb", invalid: fieldManager, cause: Invalid}
    - {create: ConfigMap/b, manager: "${lists.range(128).map(i, 'm').join()}"}

- id: api/request/new-objects-have-no-version
  level: must
  source: [REQ-08]
  given: a new object that has metadata.resourceVersion set
  when: it is created
  then: the request fails with 500, although a dry run succeeds
  steps:
    - create: ConfigMap/a
      with: {metadata.resourceVersion: "5"}
      steps:
        - {dry: true, note: it does not reach the store}
        - {once: true, status: 500, says: {message: resourceVersion should not be set on objects to be created}}
    - {get: ConfigMap/a, status: 404, has: {reason: NotFound}}

- id: api/request/owners-that-stand-twice-become-one
  level: must
  source: [REQ-09]
  since: "1.20"
  given: an object that lists the same owner twice
  when: it is created
  then: the duplicate is removed, and the response has a warning
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      body: {metadata: {name: a, ownerReferences: [&owner {apiVersion: v1, kind: Pod, name: p, uid: "1"}, *owner]}}
      status: 201
      expect: size(self.body.metadata.ownerReferences) == 1
      says: {headers.warning: "duplicate UID(s) observed: 1"}

- id: api/request/deletions-are-no-fields
  level: must
  source: [REQ-15]
  given: an object
  when: an update sets its deletionTimestamp or deletionGracePeriodSeconds
  then: the API server returns 422 with a cause for the field, and the object does not change
  steps:
    - {create: ConfigMap/a, save: made}
    - update: ConfigMap/a
      from: ${made}
      cause: "*"
      steps:
        - {with: {metadata.deletionTimestamp: "2020-01-01T00:00:00Z"}, invalid: metadata.deletionTimestamp}
        - {with: {metadata.deletionGracePeriodSeconds: 3}, invalid: metadata.deletionGracePeriodSeconds}
    - *unchanged

- id: api/kubectl/label-marks-and-unmarks
  level: must
  source: ["OFFICIAL:KUBECTL"]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl label should update the label on a resource"
  given: a pod
  when: one merge patch adds a label, and another removes it
  then: a label selector matches the pod only while it has the label
  steps:
    - {create: Pod/p, with: {spec.nodeSelector: {kubeproof.test/no-node: has-this}}}
    - {patch: Pod/p, with: {metadata.labels.mark: set}, has: {metadata.labels.mark: set}}
    - {list: Pod, labels: mark=set, expect: size(self.items) == 1}
    - {patch: Pod/p, body: {metadata: {labels: {mark: null}}}, has: {metadata.labels.mark: null}}
    - {list: Pod, labels: mark=set, has: {items: []}}
