- id: documented/custom-resource-definitions/names
  then: A CRD has no namespace and a name derived from its plural and group. Its kind, names and categories appear in discovery.
  steps:
    - create: CustomResourceDefinition
      dry: true
      steps:
        - {with: {spec.names.plural: Things, metadata.name: "Things.${own}.example.com"}, invalid: spec.names.plural, cites: "20cc68e382"}
        - {with: {metadata.name: "others.${own}.example.com"}, invalid: metadata.name, cites: "9a48c5cbb4"}
        - with: {spec.group: "${own}_.example.com", metadata.name: "things.${own}_.example.com"}
          invalid: metadata.name
          cites: "9a48c5cbb4"
    - create: CustomResourceDefinition
      with: {spec.names: {kind: CronTab, singular: single, categories: ["${own}"]}}
      has: {metadata.namespace: null}
      cites: "aeb4e9de3f"
    - request: GET /apis/${own}.example.com/v1
      wait: true
      steps:
        - {has: {body.resources.things.singularName: single}, cites: "41c87ba13e"}
        - {has: {body.resources.things.categories: ["${own}"]}, cites: "4e66071a99 ab4ff97d0b"}
        - {has: {body.resources.things.namespaced: true}, cites: "4c1a9502b4 ca4804fcaf"}
    - {create: "Namespace/${own}"}
    - {each: ["${ns}", "${own}"], create: CronTab/a, in: "${item}", has: {metadata.namespace: "${item}"}, cites: "aeb4e9de3f ca4804fcaf"}
    - {get: CronTab/a, has: {kind: CronTab}, cites: "d2add5d117 5d70c73e04"}
    - create: CronTab
      dry: true
      steps:
        - {with: {metadata.name: b, kind: Thing}, invalid: kind, cites: "d2add5d117"}
        - {with: {metadata.name: a.b-c}, status: 200, cites: "64d11351ed"}
        - {each: [A, a_b, "a:b", -a, "${lists.range(254).map(i, 'a').join()}"], with: {metadata.name: "${item}"}, invalid: metadata.name,
           cites: "64d11351ed 3f05e22983"}

- id: documented/custom-resource-definitions/cluster-scope
  then: The objects of a cluster-scoped CRD have no namespace, and are not served below one.
  steps:
    - {create: CustomResourceDefinition, with: {spec.scope: Cluster}}
    - cites: "4c1a9502b4 ca4804fcaf"
      steps:
        - {create: "Thing/${own}", has: {metadata.namespace: null}}
        - {request: "GET /apis/${own}.example.com/v1/namespaces/${ns}/things/${own}", status: 404}

- id: documented/custom-resource-definitions/accepted-names
  then: A name that another CRD has is not accepted and not served. The conditions report that, and when it changed.
  steps:
    - {create: CustomResourceDefinition, with: {spec.names.shortNames: ["${own}"]}}
    - create: CustomResourceDefinition/others.${own}.example.com
      with: {spec.names: {kind: Other, plural: others, shortNames: ["${own}-b"]}}
    - {get: "CustomResourceDefinition/others.${own}.example.com", save: before}
    - {sleep: 2s}
    - {update: "CustomResourceDefinition/others.${own}.example.com", with: {spec.names.shortNames: ["${own}"]}}
    - get: CustomResourceDefinition/others.${own}.example.com
      steps:
        - {wait: true, has: {status.conditions.NamesAccepted.status: "False"}}
        - {has: {status.acceptedNames.shortNames: ["${own}-b"]}, cites: "d8b4878210"}
        - {expect: "self.status.conditions.all(c, c.status in ['True', 'False', 'Unknown'])", cites: "e2ebfd62e9"}
        - {expect: "self.status.conditions.all(c, c.reason.matches('^[A-Z][A-Za-z]*$'))", cites: "60f2ce0e9b"}
        - expect: >
            self.status.conditions.all(c, before.status.conditions.filter(b, b.type == c.type).all(b,
              c.status == b.status ? c.lastTransitionTime == b.lastTransitionTime : c.lastTransitionTime > b.lastTransitionTime))
          cites: "1e12a7a44e"
    - request: "GET /apis/${own}.example.com/v1"
      wait: true
      stays: 1s
      has: {body.resources.others.shortNames: ["${own}-b"]}
      cites: "0ea06e8f6d"

- id: documented/custom-resource-definitions/common-features
  then: Custom resources use the server's authentication and RBAC, and accept JSON patches, but have no other subresources.
  steps:
    - {create: CustomResourceDefinition, with: {spec.versions.0.subresources.status: {}}}
    - {create: Thing/a, with: {spec.a: 1}}
    - {patch: Thing/a, body: [{op: move, from: /spec/a, path: /spec/b}], has: {spec: {a: null, b: 1}}, cites: "6dc5487209"}
    - {each: [log, exec], request: "GET /apis/${own}.example.com/v1/namespaces/${ns}/things/a/${item}", status: 404, cites: "544b304f27"}
    - {get: Thing/a, as: {token: invalid}, status: 401, cites: "d3b08de6dc"}
    - {create: Role/user, from: {rules: [{verbs: [get, update], apiGroups: ["${own}.example.com"], resources: [things]}]}}
    - {create: Role/controller, from: {rules: [{verbs: [patch], apiGroups: ["${own}.example.com"], resources: [things/status]}]}}
    - {create: Role/wildcard, from: {rules: [{verbs: [get], apiGroups: ["*"], resources: ["*"]}]}}
    - each: [[Role, user], [Role, controller], [Role, wildcard], [ClusterRole, admin], [ClusterRole, cluster-admin]]
      create: RoleBinding/${item[1]}
      from:
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: "${item[0]}", name: "${item[1]}"}
        subjects: [{kind: User, name: "${own}-${item[1]}"}]
    - wait: true
      status: 200
      steps:
        - {each: [wildcard, cluster-admin], get: Thing/a, as: {user: "${own}-${item}"}, cites: "bfbcf3919a"}
        - {list: ConfigMap, as: {user: "${own}-admin"}}
        - {get: Thing/a, as: {user: "${own}-admin"}, status: 403, cites: "bfbcf3919a a078e8b390"}
        - as: {user: "${own}-user"}
          cites: "e039898ea1 a078e8b390 d3b08de6dc"
          steps:
            - {update: Thing/a, with: {spec.a: 2, status.a: 2}, has: {spec.a: 2, status: null}}
            - {update: Thing/a/status, status: 403}
        - as: {user: "${own}-controller"}
          cites: "e039898ea1"
          steps:
            - {patch: Thing/a/status, body: {spec: {a: 3}}, has: {spec.a: 2}}
            - {patch: Thing/a, body: {spec: {a: 3}}, status: 403}

- id: documented/custom-resource-definitions/no-protobuf
  then: A custom object is not available as Protobuf.
  steps:
    - {create: CustomResourceDefinition}
    - {create: Thing/a}
    - request: GET /apis/${own}.example.com/v1/namespaces/${ns}/things/a
      accept: application/vnd.kubernetes.protobuf
      status: 406
      cites: "7039ec94be"

- id: documented/custom-resource-definitions/status-validation
  then: An update of the status subresource validates the status, and not the spec that it carries.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.subresources.status: {}
        spec.versions.0.schema.openAPIV3Schema.properties:
          spec: &small {type: object, properties: {a: {type: integer, maximum: 1}}}
          status: *small
    - {create: Thing/a}
    - {update: Thing/a, with: {spec.a: 2}, invalid: spec.a}
    - {update: Thing/a/status, with: {spec.a: 2, status.a: 1}, has: {status.a: 1}, cites: "07bcf00c6d"}
    - {update: Thing/a/status, with: {status.a: 2}, invalid: "*", cites: "07bcf00c6d"}
    - note: the stored object becomes invalid outside its status
      update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.0.schema.openAPIV3Schema.required: [spec]}
    - {create: Thing/b, dry: true, wait: true, invalid: spec}
    - {update: Thing/a/status, with: {status.a: 0}, has: {status.a: 0}, cites: "07bcf00c6d"}

- id: documented/custom-resource-definitions/scale-paths
  then: The paths of the scale subresource must begin with a dot and lie below the spec or the status, as each of them requires.
  contradicts: "f61f19737f 8417c7cc46 3ca3e0f63d"
  correction: >-
    The API server checks only that a path begins with .spec. or .status., as its field requires. It accepts brackets after that,
    so use the dot notation although nothing enforces it.
  steps:
    - &scalable
      create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.status: {type: object, x-kubernetes-preserve-unknown-fields: true}
        spec.versions.0.subresources.scale:
          specReplicasPath: .spec.size
          statusReplicasPath: .status.size
          labelSelectorPath: .status.pods
    - update: CustomResourceDefinition/things.${own}.example.com
      dry: true
      invalid: "*"
      let: {scale: spec.versions.0.subresources.scale}
      steps:
        - {each: [.status.a, "['spec']['a']", ".spec['a']"], with: {"${scale}.specReplicasPath": "${item}"}}
        - {each: [.spec.a, "['status']['a']", ".status['a']"], with: {"${scale}.statusReplicasPath": "${item}"}}
        - {each: [.metadata.name, "['spec']['a']", ".status['a']"], with: {"${scale}.labelSelectorPath": "${item}"}}
    - update: "CustomResourceDefinition/things.${own}.example.com"
      with: {"${scale}.labelSelectorPath": .spec.a}
      status: 200
    - update: CustomResourceDefinition/things.${own}.example.com
      dry: true
      each: [[specReplicasPath, .spec], [statusReplicasPath, .status], [labelSelectorPath, .status]]
      steps: [{with: {"${scale}.${item[0]}": "${item[1]}.a['b']"}}, {with: {"${scale}.${item[0]}": "${item[1]}.a[0]"}}]

- id: documented/custom-resource-definitions/scale-paths-have-no-indexes
  then: A path of the scale subresource may contain an index, which is then taken as a part of a field's name.
  contradicts: "91a598a10a 34041100ae 6064a392b2"
  correction: Array notation is not supported, but neither is it rejected. The brackets are treated as a part of the name of a field.
  steps:
    - <<: *scalable
      steps:
        - with:
            spec.versions.0.subresources.scale:
              {specReplicasPath: ".spec.a[0]", statusReplicasPath: ".status.a[0]", labelSelectorPath: ".status.b[0]"}
    - {create: Thing/a, with: {spec: {a: [5], "a[0]": 1}, status: {a: [5], b: [a=b]}}}
    - {get: Thing/a/scale, has: {spec.replicas: 1, status.replicas: 0, status.selector: null}}

- id: documented/custom-resource-definitions/scale-selector-is-a-string
  then: The selector of a scale is read from a string, and an object with a structured selector in its place is invalid.
  steps:
    - *scalable
    - {create: Thing/a, with: {spec.size: 1, status: {size: 1, pods: app=a}}}
    - {get: Thing/a/scale, has: {status.selector: app=a}, cites: "10e4f3a377 7b8da0d295"}
    - {update: Thing/a, with: {status.pods: {matchLabels: {app: a}}}, invalid: "*", cites: "10e4f3a377 7b8da0d295"}

- id: documented/custom-resource-definitions/autoscaler-needs-the-selector
  then: An autoscaler cannot work with a custom resource whose scale has no path for the selector.
  needs: [fast-time]
  steps:
    - *scalable
    - {create: Thing/a, with: {spec.size: 1, status: {size: 1, pods: app=a}}}
    - {update: "CustomResourceDefinition/things.${own}.example.com", with: {spec.versions.0.subresources.scale.labelSelectorPath: null}}
    - {get: Thing/a/scale, wait: true, has: {status.selector: null}}
    - &autoscaler
      create: HorizontalPodAutoscaler/a
      from: {spec: {scaleTargetRef: {apiVersion: "${own}.example.com/v1", kind: Thing, name: a}, maxReplicas: 3}}
    - get: HorizontalPodAutoscaler/a
      wait: 120s
      has: {status.conditions.ScalingActive: {status: "False", reason: InvalidSelector}}
      cites: "29cac03394"

- id: documented/custom-resource-definitions/scale-for-controllers
  then: A disruption budget takes the expected number of pods from the scale of a custom resource, and an autoscaler changes it.
  needs: [fast-time] # The controllers discover a new kind within 30 seconds.
  steps:
    - *scalable
    - {create: Thing/a, with: {spec.size: 5, status: {size: 5, pods: app=a}}, save: thing}
    - *autoscaler # This comes first, because the controller of budgets does not try again if it does not know the kind.
    - {get: Thing/a, wait: 120s, has: {spec.size: 3}, cites: "fc670161fc"}
    - create: Pod/a
      with:
        metadata.labels.app: a
        metadata.ownerReferences:
          - {apiVersion: "${thing.apiVersion}", kind: Thing, name: a, uid: "${thing.metadata.uid}", controller: true}
        spec.schedulingGates: [{name: example.com/never}]
    - {create: PodDisruptionBudget/a, from: {spec: {maxUnavailable: 1, selector: {matchLabels: {app: a}}}}}
    - get: PodDisruptionBudget/a
      wait: true
      has: {status.expectedPods: 3, status.desiredHealthy: 2}
      cites: "9cf25fc6e9 fc670161fc"

- id: documented/custom-resource-definitions/printer-columns
  then: A table has the definition of each column, shows values by their types, and leaves out a value of another type.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.additionalPrinterColumns:
          - {name: Number, type: number, format: double, priority: 2, description: How much, jsonPath: .spec.number}
          - {name: String, type: string, jsonPath: .spec.string}
          - {name: Boolean, type: boolean, jsonPath: .spec.boolean}
          - {name: Date, type: date, jsonPath: .spec.date}
    - {create: Thing/a, with: {spec: {number: 1.5, string: text, boolean: true, date: "${string(timestamp(now) - duration('252h'))}"}}}
    - {create: Thing/b, with: {spec: {number: a, boolean: 1, date: true}}}
    - request: GET /apis/${own}.example.com/v1/namespaces/${ns}/things
      accept: application/json;as=Table;v=v1;g=meta.k8s.io
      wait: 5s
      steps:
        - {has: {body.columnDefinitions.Number.description: How much}, cites: "40d64cc161"}
        - {has: {body.columnDefinitions.Number.format: double}, cites: "b8f2232d90"}
        - {has: {body.columnDefinitions.Number.priority: 2, body.columnDefinitions.String.priority: 0}, cites: "e4caaf2b77"}
        - {has: {body.columnDefinitions.0.format: name, body.rows.0.cells.0: a}, cites: "0e0152c195"}
        - {has: {body.columnDefinitions.Number.type: number, body.rows.0.cells.1: 1.5}, cites: "40fa5892e6 bc976f6b9f"}
        - {has: {body.rows.0.cells.2: text}, cites: "825f6ff731"}
        - {has: {body.rows.0.cells.3: true}, cites: "2eefaaec36"}
        - {has: {body.rows.0.cells.4: 10d}, cites: "d60d24d909"}
        - {has: {body.rows.1.cells: [b, null, null, null, null]}}
- id: documented/custom-resource-definitions/columns-convert-values
  then: A column of the type string shows a number as text, and one of the type integer shows the whole part of a fraction.
  contradicts: "61d648fc1a"
  correction: >-
    A column of the type string shows a value of any type as text, and the numeric types convert between integers and fractions.
    Other values that do not match the type of their column are omitted.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.additionalPrinterColumns:
          - {name: String, type: string, jsonPath: .spec.a}
          - {name: Integer, type: integer, jsonPath: .spec.a}
          - {name: Boolean, type: boolean, jsonPath: .spec.a}
    - {create: Thing/a, with: {spec.a: 1.5}}
    - request: GET /apis/${own}.example.com/v1/namespaces/${ns}/things
      accept: application/json;as=Table;v=v1;g=meta.k8s.io
      wait: 5s
      has: {body.rows.0.cells: [a, "1.5", 1, null]}

- id: documented/custom-resource-definitions/selectable-fields
  then: A field selector with two terms finds the custom objects that satisfy both.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions.0.schema.openAPIV3Schema.properties.spec.properties: {color: {type: string}, size: {type: string}}
        spec.versions.0.selectableFields: [{jsonPath: .spec.color}, {jsonPath: .spec.size}]
    - each: [[a, blue, S], [b, blue, M], [c, green, M], [d, green, S]]
      create: Thing/${item[0]}
      with: {spec: {color: "${item[1]}", size: "${item[2]}"}}
    - {list: Thing, fields: "spec.color=green,spec.size=M", has: {items: [{metadata: {name: c}}]}, cites: "339789ca64"}

- id: documented/custom-resource-definitions/deprecation-and-priority
  then: Discovery prefers the most stable version, and a default warning recommends the newest served version that is at least as stable.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions:
          - &version {name: v1beta1, served: true, storage: false, deprecated: true, schema: {openAPIV3Schema: {type: object}}}
          - {<<: *version, name: v1}
          - {<<: *version, name: v2beta1, deprecated: false, storage: true}
          - {<<: *version, name: v1beta2, deprecated: false}
          - {<<: *version, name: v3beta1, deprecated: false, served: false}
          - {<<: *version, name: v4alpha1, deprecated: false}
    - {request: "GET /apis/${own}.example.com", wait: true, has: {body.preferredVersion.version: v1}, cites: "06abdd3fd4"}
    - wait: 5s
      cites: "5c94a50cc7"
      steps:
        - request: GET /apis/${own}.example.com/v1beta1/things
          expect: self.headers.warning.contains('deprecated') && self.headers.warning.findAll('/v[0-9a-z]+') == ['/v1beta1', '/v2beta1']
        - request: GET /apis/${own}.example.com/v1/things
          expect: self.headers.warning.contains('deprecated') && self.headers.warning.findAll('/v[0-9a-z]+') == ['/v1']

- id: documented/custom-resource-definitions/finalizers-need-no-domain
  then: A custom object may have a finalizer without a domain.
  contradicts: "0dcf1d8356"
  correction: This form is recommended, but not enforced for custom resources. A finalizer without a domain only causes a warning.
  steps:
    - {create: CustomResourceDefinition}
    - {create: Thing/a, dry: true, with: {metadata.finalizers: [plain]}, has: {metadata.finalizers: [plain]}}
