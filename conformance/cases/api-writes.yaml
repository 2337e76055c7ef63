- id: documented/api-writes/field-validation
  then: Each unknown or duplicate field yields a warning or is named in a refusal, unless the body cannot be decoded at all.
  steps:
    - let: {path: "/api/v1/namespaces/${ns}/configmaps?dryRun=All&fieldValidation"}
    - body: '{"metadata": {"name": "a"}, "bogus": 1, "surplus": 2, "immutable": true, "immutable": true}'
      steps:
        - request: POST ${path}=Warn
          expect: >-
            ['bogus', 'surplus', 'immutable'].all(f, self.headers.warning.split('\n').exists_one(w, w.contains(f) &&
            size(w.findAll('bogus|surplus|immutable')) == 1))
          cites: "429b49fb43"
        - request: POST ${path}=Strict
          status: 400
          expect: "['bogus', 'surplus', 'immutable'].all(f, self.body.message.contains(f))"
          cites: "261ef47fff"
    - request: POST ${path}=Strict
      body: '{"metadata": {"name": "a"}, ${item}"immutable": true}'
      cites: "e8a23514ef"
      steps:
        - {each: [""], status: 201}
        - {each: ['"bogus": 1, ', '"immutable": true, '], status: 400}
    - each: [Ignore, Warn, Strict]
      request: POST ${path}=${item}
      body: '{"metadata": {"name": "a"}, "bogus": 1, "immutable": "text"}'
      status: 400
      expect: "!self.text.contains('bogus') && !self.headers.?warning.orValue('').contains('bogus')"
      cites: "fdbb9fa16c e3fad5c67a"
- id: documented/api-writes/dry-run-stages
  then: A dry run merges, defaults, mutates and validates like the real request, gives the same answer, and stores nothing.
  steps:
    - {create: Lease/a, with: {spec.holderIdentity: x}, save: stored}
    - webhook: mutate
      answer: "{'allowed': true, 'patch': [{'op': 'add', 'path': '/metadata/annotations', 'value': {'mutated': 'a'}}]}"
    - create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - name: ${own}.example.com
            clientConfig: ${mutate.clientConfig}
            rules: &writes [{operations: [CREATE, UPDATE], apiGroups: ["*"], apiVersions: [v1], resources: [leases, podtemplates]}]
            namespaceSelector: &here {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
    - &policy
      create: ValidatingAdmissionPolicy/${own}
      from: {spec: {matchConstraints: {resourceRules: *writes, namespaceSelector: *here}}}
      with: {spec.validations: [{expression: "'mutated' in object.metadata.annotations && object.metadata.name != 'denied'"}]}
    - &binding {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - dry: true
      cites: "606dce5c1f 0fb4e12d9a"
      steps:
        - {create: Lease/denied, wait: true, status: 422}
        - create: PodTemplate/a
          wait: true
          has: {metadata.annotations.mutated: a, template.spec.restartPolicy: Always}
          save: trial
        - {create: Lease/b, with: {spec.leaseDurationSeconds: -1}, invalid: spec.leaseDurationSeconds}
        - {patch: Lease/a, body: {spec: {leaseDurationSeconds: 5}}, has: {spec: {holderIdentity: x, leaseDurationSeconds: 5}}}
        - {patch: Lease/a, type: apply, manager: other, body: {spec: {holderIdentity: z}}, status: 409}
    - {get: Lease/a, expect: self == stored, cites: "606dce5c1f"}
    - create: PodTemplate/a
      expect: self.template == trial.template && self.metadata.annotations == trial.metadata.annotations
      cites: "511a9c7297 8072afd9de"
- id: documented/api-writes/dry-run-without-a-value
  then: The parameter dryRun needs the value All.
  contradicts: "787685c9fd 73e481f6e8 af3d1c569f"
  correction: A request with an empty dryRun parameter is invalid. To allow side effects, leave the parameter out.
  steps:
    - each: [dryRun, "dryRun&pretty=true"]
      request: POST /api/v1/namespaces/${ns}/configmaps?${item}
      body: {metadata: {name: a}}
      status: 422
    - {get: ConfigMap/a, status: 404}
- id: documented/api-writes/put-creates-or-updates
  then: A PUT needs the right to create if its object does not exist, and otherwise only the right to update.
  steps:
    - {create: Role/a, from: {rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [update]}]}}
    - {create: RoleBinding/a, from: {roleRef: {kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}}
    - {create: Lease/a, save: lease}
    - let: {leases: "/apis/coordination.k8s.io/v1/namespaces/${ns}/leases"}
      cites: "02fefa7d3b"
      steps:
        - {request: "PUT ${leases}/a", body: "${lease}", as: {user: "${own}"}, wait: true, status: 200}
        - {request: "PUT ${leases}/b", body: {metadata: {name: b}}, as: {user: "${own}"}, status: 403}
        - {request: "PUT ${leases}/b", body: {metadata: {name: b}}, status: 201}
- id: documented/api-writes/patches-and-replacement
  then: A patch succeeds in spite of other changes unless it names a version, and a replacement drops whatever it omits.
  steps:
    - {create: ConfigMap/a, with: {data.a: "1"}, save: first}
    - {patch: ConfigMap/a, body: {data: {b: "2"}}}
    - {patch: ConfigMap/a, body: [&change {op: replace, path: /data/a, value: "3"}], has: {data: {a: "3", b: "2"}}, cites: "152a1ee028"}
    - {update: ConfigMap/a, from: "${first}", status: 409, cites: "152a1ee028"}
    - {get: ConfigMap/a, save: last}
    - each: [["${first}", 409], ["${last}", 200]]
      patch: ConfigMap/a
      body: [*change, {op: replace, path: /metadata/resourceVersion, value: "${item[0].metadata.resourceVersion}"}]
      status: ${item[1]}
      cites: "a5c1e5d521"
    - {update: ConfigMap/a, from: {data: {c: "4"}}, expect: "self.data == {'c': '4'}", cites: "8e6cd53dbc"}
- id: documented/api-writes/retain-keys-anywhere
  then: The directive to retain keys also clears a map whose field has no such strategy.
  contradicts: "b1bdc173fa"
  correction: The API server obeys $retainKeys in any map of a strategic merge patch. The tag only tells clients where to generate it.
  steps:
    - {create: Lease/a, with: {spec: {holderIdentity: x, leaseDurationSeconds: 5}}}
    - patch: Lease/a
      type: strategic
      body: {spec: {$retainKeys: [holderIdentity], holderIdentity: z}}
      has: {spec: {holderIdentity: z, leaseDurationSeconds: null}}
- id: documented/api-writes/subresource-patches
  then: The status and scale of built-in and custom objects can be patched, and a subresource that a kind lacks is not found.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.subresources: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}
        spec.versions.0.schema.openAPIV3Schema.properties.status: {type: object, x-kubernetes-preserve-unknown-fields: true}
    - each: [Deployment, Thing]
      steps:
        - {create: "${item}/a", with: {spec.replicas: 0}}
        - dry: true
          cites: "c18a8a2a8d"
          steps:
            - {patch: "${item}/a/scale", body: {spec: {replicas: 2}}, has: {kind: Scale, spec.replicas: 2}}
            - {patch: "${item}/a/status", body: {status: {replicas: 3}}, has: {status.replicas: 3}}
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}}
    - {if: release >= 33, patch: Pod/a/resize, dry: true, body: {}, has: {kind: Pod}, cites: "c18a8a2a8d"}
    - {create: ConfigMap/a}
    - {each: [ConfigMap/a/status, Pod/a/scale, Thing/a/resize], patch: "${item}", body: {}, status: 404, cites: "0384bd2206"}
- id: documented/api-writes/managed-field-entries
  then: An entry of managedFields is an apply or an update, has the version of the main resource, and names fields, keys and values.
  steps:
    - patch: Deployment/a
      type: apply
      body:
        metadata: {finalizers: [example.com/a]}
        spec:
          replicas: 0
          selector: {matchLabels: {app: a}}
          template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: test}], schedulerName: "${own}"}}
      save: applied
    - {patch: Deployment/a, body: {metadata: {finalizers: null}}}
    - let: {fields: "${applied.metadata.managedFields.filter(m, m.manager == 'test')[0].fieldsV1}"}
      expect:
        - fields['f:spec']['f:replicas'] == {}
        - fields['f:metadata']['f:finalizers']['v:"example.com/a"'] == {}
        - fields['f:spec']['f:template']['f:spec']['f:containers']['k:{"name":"c"}']['f:image'] == {}
      cites: "4fff01b075"
    - {patch: Deployment/a/scale, manager: scaler, body: {spec: {replicas: 1}}, has: {apiVersion: autoscaling/v1}}
    - get: Deployment/a
      expect: self.metadata.managedFields.exists(m, m.manager == 'scaler' && m.subresource == 'scale' && m.apiVersion == 'apps/v1')
      cites: "41ed646be2"
    - patch: Deployment/a
      dry: true
      body:
        metadata:
          managedFields: [{manager: m, operation: "${item[0]}", apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {"f:spec": {}}}]
      each: [[Apply, true], [Update, true], [Patch, false]]
      expect: self.metadata.managedFields.exists(m, m.manager == 'm') == item[1]
      cites: "2e2fce5a63"
- id: documented/api-writes/clearing-managed-fields
  then: Any write but an apply can reset managedFields with one empty entry, and a write that omits them keeps them.
  steps:
    - {patch: ConfigMap/a, type: apply, manager: first, body: {data: {a: "1"}}}
    - dry: true
      steps:
        - has: {metadata.managedFields: null}
          cites: "a9e3585d92"
          steps:
            - {patch: ConfigMap/a, each: [merge, strategic], type: "${item}", body: {metadata: {managedFields: [{}]}}}
            - {patch: ConfigMap/a, body: [{op: replace, path: /metadata/managedFields, value: [{}]}]}
            - {update: ConfigMap/a, with: {metadata.managedFields: [{}]}}
        - {patch: ConfigMap/a, type: apply, body: {metadata: {managedFields: [{}]}}, status: 400, cites: "a9e3585d92"}
        - update: ConfigMap/a
          with: {metadata.managedFields: null}
          expect: self.metadata.managedFields.exists(m, m.manager == 'first')
          cites: "0810ee8a7c"
- id: documented/api-writes/reset-with-changes
  then: A write that resets managedFields and changes a field leaves the object without any owners.
  contradicts: "d791536387"
  correction: The other changes of such a write are stored, but not tracked. The object has no managedFields until the next apply.
  steps:
    - {patch: ConfigMap/a, type: apply, manager: first, body: {data: {a: "1"}}}
    - patch: ConfigMap/a
      manager: second
      body: {metadata: {managedFields: [{}]}, data: {b: "2"}}
      has: {metadata.managedFields: null, data.b: "2"}
- id: documented/api-writes/list-types
  then: Any list can be atomic, a set holds scalars or atomic values, and a map list holds objects with scalar keys.
  steps:
    - create: CustomResourceDefinition
      dry: true
      let:
        text: {type: string}
        record: {type: object, required: [a, b], properties: {a: {type: string}, b: {type: object}}}
      with: {spec.versions.0.schema.openAPIV3Schema.properties.list: {type: array, x-kubernetes-list-type: "${item[0]}",
             items: "${item[1]}", x-kubernetes-list-map-keys: "${item[2]}"}}
      status: ${item[3]}
      steps:
        - each: [[atomic, "${text}", null, 200], [atomic, "${record}", null, 200], [atomic, {type: array, items: "${text}"}, null, 200]]
          cites: "cf49246a05"
        - {each: [[map, "${record}", [a], 200], [map, "${text}", [a], 422]], cites: "11b5f800f1"}
        - {each: [[map, "${record}", [b], 422]], cites: "1db236c228"}
- id: documented/api-writes/sets-of-atomic-values
  then: A set may hold objects if they are atomic.
  contradicts: "0930e0047b"
  correction: The items of a set are scalars, or else objects or lists that are marked as atomic.
  steps:
    - each: [[atomic, 200], [granular, 422]]
      create: CustomResourceDefinition
      dry: true
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.list:
          {type: array, x-kubernetes-list-type: set, items: {type: object, x-kubernetes-map-type: "${item[0]}"}}
      status: ${item[1]}
- id: documented/api-writes/ways-out-of-a-conflict
  then: An atomic list is owned as a whole, and forcing, omitting or sharing a contested field each make the applied values hold.
  steps:
    - {patch: Role/a, type: apply, manager: first, body: {rules: [&pods {apiGroups: [""], resources: [pods], verbs: [get]}]}}
    - patch: Role/a
      type: apply
      manager: second
      dry: true
      let: {two: [*pods, {apiGroups: [""], resources: [services], verbs: [get]}]}
      steps:
        - {body: {rules: "${two}"}, status: 409, cites: "8eac272074"}
        - body: {rules: "${two}"}
          force: true
          has: {rules: "${two}"}
          expect: self.metadata.managedFields.all(m, m.manager != 'first')
          cites: "8eac272074 ed49e6bae6"
        - {body: {metadata: {labels: {a: b}}}, has: {metadata.labels.a: b, rules: [*pods]}, cites: "ed49e6bae6"}
        - {body: {rules: [*pods]}, has: {rules: [*pods]}, cites: "ed49e6bae6"}
- id: documented/api-writes/atomic-becomes-granular
  then: After a map has become granular, its former owner keeps the map but not its keys.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.data:
          {type: object, additionalProperties: {type: string}, x-kubernetes-map-type: atomic}
    - {patch: Thing/a, type: apply, manager: first, body: {data: {a: "1", b: "2"}}}
    - &second {patch: Thing/a, type: apply, manager: second, body: {data: {a: "3"}}, status: 409}
    - update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.0.schema.openAPIV3Schema.properties.data.x-kubernetes-map-type: granular}
    - <<: *second
      status: 200
      wait: true
      has: {data: {a: "3", b: "2"}}
      expect: "self.metadata.managedFields.exists(m, m.manager == 'first' && m.fieldsV1 == {'f:data': {}})"
- id: documented/api-writes/order-of-checks
  then: A request is authenticated, then authorized, and only a write is then admitted.
  steps:
    - {create: Lease/a}
    - {<<: *policy, with: {spec.validations: [{expression: "!request.dryRun"}], spec.matchConstraints.resourceRules.0.operations: ["*"]}}
    - *binding
    - dry: true
      cites: "8be27cae54 b0fd99aaba"
      steps:
        - {create: Lease/b, wait: true, status: 422}
        - {update: Lease/a, with: {spec.holderIdentity: x}, wait: true, status: 422}
        - {patch: Lease/a, body: {spec: {holderIdentity: x}}, wait: true, status: 422}
        - {request: "DELETE /apis/coordination.k8s.io/v1/namespaces/${ns}/leases/a?dryRun=All", dry: false, wait: true, status: 422}
        - {get: Lease/a, status: 200}
        - {create: Lease/b, as: {user: "${own}"}, status: 403}
        - {create: Lease/b, as: {token: "${own}"}, status: 401}
- id: documented/api-writes/label-selector-maps
  then: The selectors of Services and ReplicationControllers are plain maps, which select as equality does.
  steps:
    - each: [Service, ReplicationController]
      create: ${item}/a
      dry: true
      cites: "12358002e6"
      steps:
        - {has: {spec.selector: {app: a}}}
        - {with: {spec.selector: {matchExpressions: [{key: app, operator: Exists}]}}, status: 400}
        - {with: {spec.selector: app in (a)}, status: 400}
    - each: [[a, {app: a, more: b}], [b, {app: b}], [c, {more: a}]]
      create: Pod/${item[0]}
      with: {metadata.labels: "${item[1]}", spec.schedulerName: "${own}"}
    - {create: ReplicationController/a}
    - each: [app=a, app in (a)]
      list: Pod
      labels: ${item}
      wait: true
      expect: self.items.exists(p, p.metadata.name == 'a' && has(p.metadata.ownerReferences))
      cites: "71ad23c789"
    - {each: [b, c], get: "Pod/${item}", has: {metadata.ownerReferences: null}, cites: "71ad23c789"}
