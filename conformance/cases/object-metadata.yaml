- id: documented/object-metadata/timestamps
  then: The server sets the times of creation and deletion from its own clock, and ignores a time from the client.
  steps:
    - {create: ConfigMap/first, save: first}
    - create: ConfigMap/a
      with: {metadata: {creationTimestamp: "2001-01-01T00:00:00Z", finalizers: [example.com/hold]}}
      save: made
    - {create: ConfigMap/b}
    - {update: ConfigMap/a, with: {metadata.creationTimestamp: "2002-01-01T00:00:00Z"}, save: updated}
    - {sleep: 3s}
    - {create: ConfigMap/middle, save: middle}
    - {delete: ConfigMap/a}
    - {delete: ConfigMap/b, propagation: Foreground, save: foreground}
    - {get: ConfigMap/a, save: deleted}
    - {patch: ConfigMap/a, body: {metadata: {finalizers: null}}}
    - {create: ConfigMap/last, save: last}
    - each:
        - ["${first}", "${made.metadata.creationTimestamp}", "${middle}"]
        - ["${first}", "${updated.metadata.creationTimestamp}", "${middle}"]
      expect: &between
        - timestamp(item[1]) >= timestamp(item[0].metadata.creationTimestamp) - duration('1s')
        - timestamp(item[1]) <= timestamp(item[2].metadata.creationTimestamp) + duration('1s')
      cites: "07abbd6c52 6c5712588c cd10890ca5"
    - each: [["${middle}", "${deleted.metadata.deletionTimestamp}", "${last}"]]
      expect: *between
      cites: "dc4093f92d b957f65e83 cd10890ca5"
    - {each: [["${middle}", "${foreground.metadata.deletionTimestamp}", "${last}"]], expect: *between, cites: "a173e64e4b"}
- id: documented/object-metadata/grace-periods
  then: A pod is due for deletion after its own grace period unless the request has one, and zero removes it at once.
  needs: [nodes]
  steps:
    - create: Pod/a
      with: {spec.terminationGracePeriodSeconds: 600, spec.containers.c.args: [stubborn]}
    - {get: Pod/a, wait: true, has: {status.phase: Running}}
    - {create: ConfigMap/before, save: before}
    - {delete: Pod/a, save: deleted, has: {metadata.deletionGracePeriodSeconds: 600}, cites: "debfca9e44"}
    - create: ConfigMap/after
      expect:
        - timestamp(deleted.metadata.deletionTimestamp) >= timestamp(before.metadata.creationTimestamp) + duration('599s')
        - timestamp(deleted.metadata.deletionTimestamp) <= timestamp(self.metadata.creationTimestamp) + duration('601s')
      cites: "b4f23d1918"
    - {delete: Pod/a, grace: 0}
    - {get: Pod/a, status: 404, cites: "debfca9e44"}
- id: documented/object-metadata/negative-grace-period
  then: A deletion with a negative grace period is accepted.
  contradicts: "de9546ae30"
  correction: The API server does not reject a negative grace period. For a pod that has a node, it uses one second instead.
  steps:
    - {create: Pod/a, with: {spec.nodeName: "${own}"}}
    - request: DELETE /api/v1/namespaces/${ns}/pods/a
      body: {apiVersion: v1, kind: DeleteOptions, gracePeriodSeconds: -5}
      has: {body.metadata.deletionGracePeriodSeconds: 1}
    - {delete: Pod/a, grace: 0}
- id: documented/object-metadata/generated-names
  then: A prefix yields a new name each time, and is ignored if the object has a name.
  steps:
    - create: ConfigMap
      with: {metadata.generateName: a-}
      cites: "2d907f97bc"
      steps:
        - {save: first, expect: "self.metadata.name.matches('^a-.+')"}
        - {expect: "self.metadata.name.matches('^a-.+') && self.metadata.name != first.metadata.name"}
        - {with: {metadata.name: b}, has: {metadata.name: b}}
- id: documented/object-metadata/identity
  then: An object is identified by group, resource, namespace and name in all versions, and its UID is a UUID that is never used again.
  steps:
    - {create: Pod/a, with: &gated {spec.schedulingGates: [{name: example.com/hold}]}, save: pod}
    - {create: Pod/a, with: *gated, status: 409, cites: "f9c6f04100 53abbf8245 8bea9be2b9"}
    - {create: Deployment/a, with: {spec.replicas: 0}, save: deployment, status: 200, cites: "f9c6f04100 53abbf8245"}
    - {create: "Namespace/${own}"}
    - {create: Pod/a, in: "${own}", with: *gated, save: elsewhere, status: 200, cites: "53abbf8245 df24d52043"}
    - {create: Deployment/a, in: "${own}", with: {spec.replicas: 0}, status: 200, cites: "df24d52043"}
    - {create: Service/a}
    - {get: Service/a, in: "${own}", status: 404, cites: "df24d52043 a9b38f4f5e"}
    - {create: CustomResourceDefinition, with: {metadata.name: "pods.${own}.example.com", spec.names: {kind: Thing, plural: pods}}}
    - {create: Thing/a, save: thing, status: 200, cites: "53abbf8245"}
    - {delete: Deployment/a}
    - {create: Deployment/a, with: {spec.replicas: 0}, save: again, wait: true}
    - let: {uids: "${[pod, deployment, elsewhere, thing, again].map(o, o.metadata.uid)}"}
      steps:
        - {expect: "uids.all(u, uids.exists_one(v, u == v))", cites: "5a808df7f0 fe4718e084"}
        - {expect: "uids.all(u, u.matches('^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$'))", cites: "0870b0a83c d360f5b735"}
    - create: HorizontalPodAutoscaler/a
      from: {spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}}
      steps:
        - {apiVersion: autoscaling/v1}
        - {apiVersion: autoscaling/v2, status: 409, cites: "ed2d9633f5"}
    - {create: "Namespace/${own}", status: 409, cites: "8b8c38b0d3"}
    - {create: SelfSubjectReview, each: [1, 2], has: {metadata.name: null}, cites: "8bea9be2b9"}
- id: documented/object-metadata/scopes
  then: Pods, Services and their like are in a namespace that cannot change, and namespaces, nodes and volumes are in none.
  steps:
    - request: GET /api/v1
      expect:
        - "['pods', 'services', 'replicationcontrollers'].all(n, self.body.resources.exists(r, r.name == n && r.namespaced))"
        - "['namespaces', 'nodes', 'persistentvolumes'].all(n, self.body.resources.exists(r, r.name == n && !r.namespaced))"
      cites: "3037f61104 22f0421401 5a25201a96"
    - dry: true
      with: {metadata.namespace: "${ns}"}
      has: {metadata.namespace: null}
      steps:
        - {create: "Namespace/${own}", cites: "22f0421401 a9b38f4f5e"}
        - {each: [Node, PersistentVolume], create: "${item}/${own}", cites: "5a25201a96 0095c3a953 f32fd71849"}
        - {create: "StorageClass/${own}", from: {provisioner: example.com/a}, cites: "0095c3a953 f32fd71849"}
    - each: [[api, nodes, false], [api, persistentvolumes, false], [apis/storage.k8s.io, storageclasses, false],
             [api, services, true], [apis/apps, deployments, true]]
      cites: "ab57b8e3aa f32fd71849"
      steps:
        - {request: "GET /${item[0]}/v1/${item[1]}?limit=1", status: 200}
        - {request: "GET /${item[0]}/v1/namespaces/${ns}/${item[1]}", status: "${item[2] ? 200 : 404}"}
    - {create: ConfigMap/a}
    - {update: ConfigMap/a, with: {metadata.namespace: default}, dry: true, status: 400, cites: "2197c452a4"}
    - {get: ConfigMap/a, has: {metadata.namespace: "${ns}"}}
- id: documented/object-metadata/empty-namespace
  then: An object without a namespace gets the one in the path of its request.
  contradicts: "62bb314593"
  correction: To the API server, an empty namespace stands for the one in the request's path. Only clients fall back to "default".
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All
      body: {metadata: {name: a, namespace: ""}}
      has: {body.metadata.namespace: "${ns}"}
- id: documented/object-metadata/name-formats
  then: Namespaces and Services are named by DNS labels, most kinds by subdomains, and roles by path segments.
  steps:
    - dry: true
      let: {long: "${lists.range(63).map(i, 'a').join()}"}
      with: {metadata.name: "${item}"}
      steps:
        - create: Namespace
          cites: "71007eb38b b31ba88e58 08250ad87d 82a3309426 272f469d81"
          steps:
            - {each: ["${own}-0", "${long}"], status: 200}
            - {each: [aB, a_b, a.b, a-, -a, "${long}a"], invalid: metadata.name}
        - create: Service
          steps:
            - {each: [a-0, "${long}"], status: 200}
            - {each: ["${long}a"], invalid: metadata.name, cites: "63837bb0fb"}
            - {each: [aB, a_b, a.b], invalid: metadata.name, cites: "0e9f77a09b"}
            - {each: [a-], invalid: metadata.name, cites: "934a39adc0"}
        - create: Role
          cites: "7024826c63"
          steps:
            - {each: ["A:b_c", "..."], status: 200}
            - {each: [".", "..", a/b, a%b], invalid: metadata.name}
    - each: [ConfigMap, Secret, Pod, ServiceAccount, Deployment, ReplicaSet, PersistentVolumeClaim, Lease]
      create: ${item}
      dry: true
      cites: "f5997810d4"
      steps:
        - {with: {metadata.name: "0.${long}.a-b"}, status: 200}
        - {with: {metadata.name: a_b}, invalid: metadata.name}
        - {with: {metadata.name: "${long}.${long}.${long}.${long}"}, invalid: metadata.name}
- id: documented/object-metadata/labels-may-begin-with-digits
  then: The name of a namespace may begin with a digit.
  contradicts: "d26f06945e d68a192fa3"
  correction: A name that must be an RFC 1123 label, such as that of a namespace, may begin with a digit as well as with a letter.
  steps:
    - {create: "Namespace/1-${own}", dry: true, has: {metadata.name: "1-${own}"}}
- id: documented/object-metadata/annotations
  then: Annotations have keys like labels and any strings as values, survive changes, and cannot be selected.
  steps:
    - create: ConfigMap/a
      dry: true
      let: {long: "${lists.range(63).map(i, 'a').join()}"}
      steps:
        - with: {metadata.annotations: {"${item}": a}}
          steps:
            - cites: "cea3804e4d"
              steps: [{each: [a, example.com/a], status: 200}, {each: [a/b/c, /a], invalid: metadata.annotations}]
            - cites: "cd406e2a6f"
              steps:
                - {each: [A-b_c.9, "${long}", "example.com/${long}"], status: 200}
                - {each: [example.com/, "${long}a", -a, a_, a b, "a:b"], invalid: metadata.annotations}
            - cites: "1832a82556"
              steps:
                - {each: ["${long}.${long}.${long}.${long.substring(2)}/a"], status: 200}
                - {each: ["${long}.${long}.${long}.${long.substring(1)}/a", a_b/c, a..b/c, -a/b], invalid: metadata.annotations}
        - with: {metadata.annotations.a: "${item}"}
          steps:
            - each: ["", '{"a": [1]}', "é !\n", "${lists.range(1000).map(i, long).join()}"]
              has: {metadata.annotations.a: "${item}"}
              cites: "fb7c3fdfa7"
            - {each: [1, true, [a], {b: c}], status: 400, cites: "9401237c17"}
    - {create: ConfigMap/a, with: {metadata.annotations.color: red}}
    - {create: ConfigMap/b, with: {metadata.labels.color: red}}
    - cites: "b27108e9e1 f79c368ae4"
      steps:
        - {list: ConfigMap, labels: color=red, has: {items: [{metadata: {name: b}}]}}
        - {list: ConfigMap, fields: metadata.annotations.color=red, status: 400}
    - {patch: ConfigMap/a, body: {data: {a: b}}, has: {metadata.annotations.color: red}, cites: "f79c368ae4"}
- id: documented/object-metadata/label-keys-are-unique
  then: An object cannot have two labels with one key.
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps?dryRun=All&fieldValidation=${item[0]}
      each: [[Ignore, 201], [Strict, 400]]
      body: '{"metadata": {"name": "a", "labels": {"twice": "b", "twice": "c"}}}'
      status: ${item[1]}
      expect: item[1] == 400 || size(self.text.findAll('"twice"')) == 1
      cites: "a345fcc760"
- id: documented/object-metadata/list-metadata
  then: A list has only the metadata of lists, with a version that follows changes, and nothing has a self link.
  steps:
    - create: ConfigMap/a
      with: {metadata.selfLink: /a}
      has: {metadata: {selfLink: null, continue: null, remainingItemCount: null}}
      save: made
      cites: "41c91c3fa3 c5d86903e9"
    - list: ConfigMap
      save: earlier
      has: {metadata: {selfLink: null, creationTimestamp: null, name: null, uid: null}}
      cites: "4eb3d2c83a 4e85a86378 c5d86903e9"
    - {patch: ConfigMap/a, body: {data: {a: b}}}
    - {list: ConfigMap, expect: self.metadata.resourceVersion != earlier.metadata.resourceVersion, cites: "0fcfa22299"}
    - get: ConfigMap/a
      save: stored
    - update: ConfigMap/a
      with: {metadata.resourceVersion: "${string(int(stored.metadata.resourceVersion) + 1000000)}"}
      status: 409
      cites: "a2e4927e8f"
- id: documented/object-metadata/required-parts
  then: A workload cannot be created without a name or without a spec.
  steps:
    - each: [Pod, Deployment, StatefulSet, Job, Service]
      create: ${item}
      dry: true
      steps:
        - {with: {metadata.name: a}, status: 200}
        - {with: {metadata.name: a, spec: null}, invalid: spec}
        - {with: {metadata.labels.a: b}, invalid: metadata.name}
- id: documented/object-metadata/optional-spec
  then: Objects of several kinds that have a spec can be created without one.
  contradicts: "279abef736 08fb9cf017 613fdac428"
  correction: A spec is needed only if it has required fields, as for workloads. A Namespace, a ResourceQuota or a Lease needs just a name.
  steps:
    - {each: [Namespace, ResourceQuota, Lease], create: "${item}/${own}", dry: true, from: {}, status: 200}

- id: documented/object-metadata/conditions
  then: A standard condition needs a well-formed type, one of three statuses and a reason, and its message may be empty.
  steps:
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}}
    - update: PodDisruptionBudget/a/status
      dry: true
      with: {status.conditions: [{type: Example, status: "True", reason: SomeReason, message: "", lastTransitionTime: "${now}"}]}
      steps:
        - {has: {status.conditions.0.message: ""}, cites: "61f8f2f330"}
        - with: {status.conditions.0.reason: "${item}"}
          invalid: status.conditions[0].reason
          steps: [{each: [""], cites: "a5f0331062"}, {each: [two words, 1st, a-b], cites: "f111c54928"}]
        - with: {status.conditions.0.status: "${item}"}
          cites: "74bed6fd2f"
          steps: [{each: ["True", "False", Unknown], status: 200}, {each: ["true", Maybe, ""], invalid: "status.conditions[0].status"}]
        - with: {status.conditions.0.type: "${item}"}
          cites: "8d81a2dfcc"
          steps:
            - {each: [CamelCase, foo.example.com/CamelCase], status: 200}
            - {each: [two words, a/b/C, ""], invalid: "status.conditions[0].type"}
- id: documented/object-metadata/condition-history
  then: A condition names the generation that it was computed for, and its time changes only with its status.
  steps:
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}}
    - {get: PodDisruptionBudget/a, wait: true, has: {status.conditions.DisruptionAllowed: {status: "False", observedGeneration: 1}}}
    - let: {since: "${self.status.conditions.filter(c, c.type == 'DisruptionAllowed')[0].lastTransitionTime}"}
      sleep: 2s
    - {patch: PodDisruptionBudget/a, body: {spec: {minAvailable: 2}}, has: {metadata.generation: 2}}
    - get: PodDisruptionBudget/a
      wait: true
      has: {status.conditions.DisruptionAllowed: {observedGeneration: 2, lastTransitionTime: "${since}"}}
      cites: "ec0170c488 5f971316f9"
    - {create: Pod/a, with: {metadata.labels.app: a, spec.schedulerName: "${own}"}}
    - {patch: Pod/a/status, body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}}
    - {patch: PodDisruptionBudget/a, body: {spec: {minAvailable: 0}}}
    - get: PodDisruptionBudget/a
      wait: true
      has: {status.conditions.DisruptionAllowed: {status: "True", observedGeneration: 3}}
      expect: self.status.conditions.exists(c, c.type == 'DisruptionAllowed' && timestamp(c.lastTransitionTime) > timestamp(since))
      cites: "ec0170c488 5f971316f9"
- id: documented/object-metadata/field-selector-requirements
  then: A requirement of a field selector has values if and only if its operator compares with them.
  steps:
    - create: SelfSubjectAccessReview
      dry: true
      from: {spec: {resourceAttributes: {verb: list, resource: pods}}}
      each: [[In, true], [NotIn, true], [Exists, false], [DoesNotExist, false]]
      with: {spec.resourceAttributes.fieldSelector.requirements: [{key: spec.nodeName, operator: "${item[0]}"}]}
      cites: "02c50f3620 9099446603"
      steps:
        - {with: {spec.resourceAttributes.fieldSelector.requirements.0.values: "${item[1] ? ['a'] : []}"}, status: 200}
        - with: {spec.resourceAttributes.fieldSelector.requirements.0.values: "${item[1] ? [] : ['a']}"}
          invalid: spec.resourceAttributes.fieldSelector.requirements[0].values
- id: documented/object-metadata/small-types
  then: A port keeps its JSON type, a reference may lack its name, and one field can have several causes of rejection.
  steps:
    - each: [8080, web]
      create: Service/a
      dry: true
      with: {spec.ports.0.targetPort: "${item}"}
      has: {spec.ports.0.targetPort: "${item}"}
      cites: "50db39666f"
    - {create: ServiceAccount/a, dry: true, with: {imagePullSecrets: [{}]}, status: 200, cites: "8801275b8a"}
    - create: Namespace/${lists.range(64).map(i, '_').join()}
      dry: true
      status: 422
      expect: size(self.details.causes.filter(c, c.field == 'metadata.name')) >= 2
      cites: "7a4382b0eb"
- id: documented/object-metadata/public-namespace
  then: A user without rights cannot read the namespace kube-public.
  contradicts: "48b3cdefc4 ec6ddfc674"
  correction: The namespace kube-public exists in every cluster, but is public only by convention. Reading it takes a role, as elsewhere.
  steps:
    - {get: Namespace/kube-public}
    - {each: [{user: "${own}"}, {anonymous: true}], list: ConfigMap, in: kube-public, as: "${item}", status: 403}
