- id: documented/request-forms/no-conversion
  then: Without a conversion webhook, two versions of an object differ only in apiVersion.
  steps:
    - create: CustomResourceDefinition
      with:
        spec.versions:
          - &version
            name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
          - {<<: *version, name: v2, storage: false}
    - create: Thing/a
      apiVersion: ${own}.example.com/v1
      with: {metadata: {labels: {a: b}, annotations: {c: d}}, spec: {size: 1}, status: {items: [a, b]}}
    - {get: Thing/a, apiVersion: "${own}.example.com/v1", save: first}
    - get: Thing/a
      apiVersion: ${own}.example.com/v2
      wait: true
      has: {apiVersion: "${own}.example.com/v2", spec.size: 1, status.items: [a, b]}
      expect: size(self) == size(first) && first.all(key, key == 'apiVersion' || self[key] == first[key])
      cites: "e9df020a40 f01874b691"
- id: documented/request-forms/equal-groups-by-name
  then: Discovery sorts groups of the same priority by name, whatever the order of their creation.
  steps:
    - each: [b, c, a]
      create: CustomResourceDefinition/things.${own}-${item}.example.com
      with: {spec.group: "${own}-${item}.example.com"}
    - each: [a, b, c]
      get: APIService/v1.${own}-${item}.example.com
      wait: true
      save: service
    - each: [a, b]
      get: APIService/v1.${own}-${item}.example.com
      has: {spec.groupPriorityMinimum: "${service.spec.groupPriorityMinimum}"}
    - request: GET /apis
      wait: true
      expect: >-
        self.body.groups.map(g, g.name).filter(n, n.startsWith(own + '-')) == ['a', 'b', 'c'].map(n, own + '-' + n + '.example.com')
      cites: "9c2c9e85df"
- id: documented/request-forms/all-namespaces
  then: A list without a namespace has the objects of all namespaces.
  steps:
    - {create: "Namespace/${own}"}
    - each: ["${ns}", "${own}"]
      in: ${item}
      with: {metadata.labels: {kubeproof.test/list: "${own}"}, spec.replicas: 0}
      steps: [{create: ReplicaSet/a}, {create: ReplicaSet/b}]
    - request: GET /apis/apps/v1/replicasets?labelSelector=kubeproof.test/list%3D${own}
      expect:
        - size(self.body.items) == 4
        - "[ns, own].all(n, ['a', 'b'].all(a, self.body.items.exists(i, i.metadata.namespace == n && i.metadata.name == a)))"
      cites: "9c97bc9fe5"
- id: documented/request-forms/initial-events-need-a-match
  then: A watch with initial events accepts only the match NotOlderThan.
  since: "1.34"
  steps:
    - {create: ConfigMap/a, save: made}
    - let:
        path: /api/v1/namespaces/${ns}/configmaps?watch=true&timeoutSeconds=1&sendInitialEvents=true&resourceVersion=${made.metadata.resourceVersion}
      cites: "51568da968"
      steps:
        - {request: "GET ${path}&resourceVersionMatch=NotOlderThan", status: 200}
        - {each: ["", "&resourceVersionMatch=Exact"], request: "GET ${path}${item}", status: 422}
- id: documented/request-forms/dry-runs-need-the-same-rights
  then: Each kind of write is allowed or forbidden in the same way with and without a dry run.
  steps:
    - {create: ConfigMap/a}
    - {create: Secret/a}
    - create: Role/a
      with: {rules: [{apiGroups: [""], resources: [configmaps], verbs: [create, update, patch, delete]}]}
    - create: RoleBinding/a
      with:
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}
        subjects: [{kind: User, name: "${own}"}]
    - {create: ConfigMap/b, as: {user: "${own}"}, dry: true, wait: true, stays: 2s}
    - each: ["?dryRun=All", ""]
      let: {base: "/api/v1/namespaces/${ns}"}
      as: {user: "${own}"}
      cites: "c9de77fa2b"
      steps:
        - {request: "POST ${base}/configmaps${item}", body: &new {metadata: {name: b}}, status: 201}
        - {request: "POST ${base}/secrets${item}", body: *new, status: 403}
        - {request: "PUT ${base}/configmaps/a${item}", body: &old {metadata: {name: a}}, status: 200}
        - {request: "PUT ${base}/secrets/a${item}", body: *old, status: 403}
        - {request: "PATCH ${base}/configmaps/a${item}", body: *old, type: application/merge-patch+json, status: 200}
        - {request: "PATCH ${base}/secrets/a${item}", body: *old, type: application/merge-patch+json, status: 403}
        - {request: "DELETE ${base}/configmaps/a${item}", status: 200}
        - {request: "DELETE ${base}/secrets/a${item}", status: 403}
- id: documented/request-forms/scale-shows-the-current-state
  then: The scale subresource of each workload sets the number of replicas, and reports how many exist.
  steps:
    - each: [Deployment, ReplicaSet, StatefulSet, ReplicationController]
      steps:
        - create: ${item}/a
          with:
            spec: "${item == 'StatefulSet' ? {'podManagementPolicy': 'Parallel'} : {}}"
            spec.replicas: 1
            spec.selector: "${item == 'ReplicationController' ? dyn({'app': item}) : dyn({'matchLabels': {'app': item}})}"
            spec.template.metadata.labels.app: ${item}
            spec.template.spec.schedulingGates: [{name: example.com/hold}]
        - cites: "d3ba21874e"
          steps:
            - {get: "${item}/a/scale", wait: true, has: {spec.replicas: 1, status.replicas: 1}}
            - {patch: "${item}/a/scale", body: {spec: {replicas: 2}}, has: {spec.replicas: 2}}
            - {list: Pod, labels: "app=${item}", wait: true, expect: "size(self.items) == 2"}
            - {get: "${item}/a/scale", wait: true, has: {spec.replicas: 2, status.replicas: 2}}
- id: documented/request-forms/patch-of-the-scale-adds-a-pod
  then: A patch of a Deployment's scale from two to three starts one more pod, and keeps the others.
  needs: [nodes]
  steps:
    - {create: Deployment/a, with: {spec.replicas: 2}}
    - {get: Deployment/a, wait: true, has: {status.readyReplicas: 2}}
    - {list: Pod, labels: app=a, save: before}
    - {patch: Deployment/a/scale, body: {spec: {replicas: 3}}}
    - list: Pod
      labels: app=a
      wait: true
      expect:
        - size(self.items) == 3 && self.items.all(p, p.status.phase == 'Running')
        - before.items.all(b, self.items.exists(p, p.metadata.uid == b.metadata.uid))
      cites: "5ac43162f9"
- id: documented/request-forms/template-leaves-existing-pods
  then: A change of a template reaches only new pods, and leaves the metadata and spec of existing ones.
  steps:
    - {create: ReplicaSet/a, with: {spec.template.spec.schedulingGates: [{name: example.com/hold}]}}
    - {list: Pod, labels: app=a, wait: true, expect: "size(self.items) == 1", save: before}
    - update: ReplicaSet/a
      with:
        spec.replicas: 2
        spec.template.metadata: {labels: {rank: new}, annotations: {rank: new}}
        spec.template.spec.containers.c.image: ${missingImage}
    - {list: Pod, labels: app=a, wait: true, expect: "size(self.items) == 2"}
    - {list: Pod, labels: rank=new, wait: true, expect: "size(self.items) == 1"}
    - get: Pod/${before.items[0].metadata.name}
      stays: 3s
      has:
        metadata.uid: ${before.items[0].metadata.uid}
        metadata.deletionTimestamp: null
        metadata.labels.rank: null
        metadata.annotations.rank: null
      expect: self.spec.containers == before.items[0].spec.containers
      cites: "8ee72f8330"
