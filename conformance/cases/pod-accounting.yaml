- id: documented/pod-accounting/effective-amounts
  then: A quota and a LimitRange count the larger of a pod's largest init container and the sum of its other containers.
  leaveAlone: [resources]
  steps:
    - &quota {create: ResourceQuota/q, from: {spec: {hard: {requests.cpu: "9", limits.cpu: "9", requests.memory: 9Gi, limits.memory: 9Gi}}}}
    - &counted {get: ResourceQuota/q, wait: true, expect: "size(self.status.used) == 4"}
    - create: Pod/a
      wait: true
      with: &pod
        spec.schedulerName: ${own}
        spec.initContainers:
          - {name: i, image: test, resources: {requests: {cpu: 300m, memory: 10Mi}, limits: {cpu: 600m, memory: 20Mi}}}
          - {name: j, image: test, resources: &small {requests: {cpu: 50m, memory: 20Mi}, limits: {cpu: 100m, memory: 40Mi}}}
        spec.containers: [{name: c, image: test, resources: *small}, {name: d, image: test, resources: *small}]
    - get: ResourceQuota/q
      wait: true
      has: {status.used: {requests.cpu: 300m, limits.cpu: 600m, requests.memory: 40Mi, limits.memory: 80Mi}}
      cites: "9e06fd2aa6 77b4d3d52c"
    - create: Pod/b
      with: [*pod, {spec.initContainers.2: {name: s, image: test, restartPolicy: Always, resources: *small}}]
    - get: ResourceQuota/q
      wait: true
      has: {status.used: {requests.cpu: 600m, limits.cpu: 1200m, requests.memory: 100Mi, limits.memory: 200Mi}}
      cites: "1247421995"
    - {create: LimitRange/l, from: {spec: {limits: [{type: Pod, max: {cpu: 600m}}]}}}
    - create: Pod/c
      dry: true
      with: *pod
      cites: "77b4d3d52c"
      steps:
        - {with: {spec.initContainers.i.resources.limits.cpu: 601m}, wait: true, status: 403}
        - {status: 200}
- id: documented/pod-accounting/pod-level-amounts
  then: A quota counts the pod-level resources instead of those of the containers.
  since: "1.34"
  leaveAlone: [resources]
  steps:
    - *quota
    - *counted
    - create: Pod/a
      wait: true
      with:
        spec.schedulerName: ${own}
        spec.resources: {requests: {cpu: 200m, memory: 50Mi}, limits: {cpu: 400m, memory: 70Mi}}
        spec.containers.c.resources: *small
    - get: ResourceQuota/q
      wait: true
      has: {status.used: {requests.cpu: 200m, limits.cpu: 400m, requests.memory: 50Mi, limits.memory: 70Mi}}
      cites: "04aa79ae36"
- id: documented/pod-accounting/pod-quota-bounds-a-deployment
  then: A Deployment gets only as many pods as the quota allows, and a user who can write everything in the namespace can remove the quota.
  steps:
    - {create: ResourceQuota/q, from: {spec: {hard: {pods: "2"}}}}
    - {get: ResourceQuota/q, wait: true, has: {status: {hard: {pods: "2"}, used: {pods: "0"}}}, cites: "fe9a1ce6c4"}
    - {create: Deployment/a, with: {spec.replicas: 3, spec.template.spec.schedulerName: "${own}"}}
    - get: Deployment/a
      wait: true
      has: {status.replicas: 2, status.conditions.ReplicaFailure.status: "True"}
      cites: "0e901ba462"
    - {list: Pod, stays: 2s, expect: "size(self.items) == 2", cites: "0e901ba462"}
    - {create: Role/all, from: {rules: [{apiGroups: ["*"], resources: ["*"], verbs: [create, update, patch, delete]}]}}
    - create: RoleBinding/all
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: all}, subjects: [{kind: User, name: "${own}"}]}
    - {delete: ResourceQuota/q, as: {user: "${own}"}, wait: true, status: 200, cites: "b39d3a0339"}
- id: documented/pod-accounting/limit-range-spares-existing-pods
  then: A new LimitRange rejects new pods outside its bounds, also for huge pages and devices, and leaves existing pods alone.
  leaveAlone: [resources]
  steps:
    - {create: Pod/a, with: {spec.schedulerName: "${own}", spec.containers.c.resources.limits: &large {cpu: 900m, memory: 900Mi}}}
    - create: LimitRange/l
      from:
        spec:
          limits:
            - type: Container
              min: {cpu: 100m, memory: 100Mi}
              max: {cpu: 500m, memory: 500Mi, hugepages-2Mi: 4Mi, example.com/gpu: "2"}
    - create: Pod/b
      dry: true
      with: {spec.containers.c.resources.limits: "${item}"}
      steps:
        - {each: [{cpu: 900m}, {cpu: 50m}, {memory: 900Mi}, {memory: 50Mi}], wait: true, status: 403, cites: "eab09f0244 60709d9afa"}
        - {each: [{hugepages-2Mi: 6Mi}, {example.com/gpu: "3"}], status: 403, cites: "8bfbf6d2aa"}
        - {each: [{hugepages-2Mi: 2Mi}, {example.com/gpu: "1"}], status: 200, cites: "8bfbf6d2aa"}
    - if: release >= 33
      steps:
        - {create: Pod/small, with: {spec.schedulerName: "${own}", spec.containers.c.resources.limits: {cpu: 200m, memory: 200Mi}}}
        - update: Pod/small/resize
          dry: true
          with: {spec.containers.c.resources: {requests: "${item}", limits: "${item}"}}
          cites: "eab09f0244 60709d9afa"
          steps:
            - {each: [{cpu: 400m, memory: 400Mi}], status: 200}
            - {each: [{cpu: 900m}, {cpu: 50m}, {memory: 900Mi}], status: 403}
    - get: Pod/a
      stays: 3s
      has: {metadata.deletionTimestamp: null, status.phase: Pending, spec.containers.c.resources.limits: *large}
      cites: "eab09f0244 60709d9afa"
- id: documented/pod-accounting/templates-make-pods
  then: Each workload controller makes its pods from its template, and a changed init container reaches the new pods of a Deployment.
  needs: [nodes]
  steps:
    - each: [Deployment, ReplicaSet, StatefulSet, ReplicationController, Job, DaemonSet]
      let: {label: "${item.lowerAscii()}"}
      steps:
        - create: ${item}/${label}
          with:
            - spec.template.metadata.labels: {app: "${label}"}
              spec.template.spec:
                schedulerName: ${own}
                initContainers: [{name: i, image: test, workingDir: "/${label}"}]
            - "${item == 'Job' ? {} : item == 'ReplicationController' ? {'spec.selector.app': label}
                : {'spec.selector.matchLabels.app': label}}"
        - {list: Pod, labels: "app=${label}", wait: true, has: {items.0.spec.initContainers.i.workingDir: "/${label}"}, cites: "d71cdce387"}
    - update: Deployment/deployment
      with: {spec.template.spec.initContainers.i: &changed {name: j, workingDir: /b, args: ["true"], env: [{name: A, value: b}]}}
    - list: Pod
      labels: app=deployment
      wait: true
      expect: "self.items.exists(p, p.spec.initContainers.exists(c, c.name == 'j' && c.workingDir == '/b' && c.env[0].value == 'b'))"
      cites: "1bbb7e2e0d"
    - {update: ReplicaSet/replicaset, with: {spec.template.spec.initContainers.i: *changed}}
    - {list: Pod, labels: app=replicaset, stays: 1s, has: {items.0.spec.initContainers.i.workingDir: /replicaset}, cites: "1bbb7e2e0d"}
- id: documented/pod-accounting/deleted-pod-is-terminating
  then: A deleted pod has 30 seconds by default, is listed as Terminating, and is replaced by its controller at once.
  steps:
    - note: no kubelet serves this node, so the pod stays
      create: ReplicaSet/a
      with: {spec.template.spec: {nodeName: "${own}", terminationGracePeriodSeconds: null}}
    - {list: Pod, wait: true, expect: "size(self.items) == 1"}
    - {let: {first: "${self.items[0]}"}, delete: "Pod/${first.metadata.name}"}
    - {get: "Pod/${first.metadata.name}", has: {metadata.deletionGracePeriodSeconds: 30}, cites: "ae641de49f"}
    - request: GET /api/v1/namespaces/${ns}/pods/${first.metadata.name}
      accept: application/json;as=Table;v=v1;g=meta.k8s.io
      expect: "'Terminating' in self.body.rows[0].cells"
      cites: "18e237ad29"
    - {list: Pod, wait: true, expect: "size(self.items) == 2", save: pods, cites: "730b4cb9a5"}
    - {get: ReplicaSet/a, wait: true, stays: 1s, has: {status.replicas: 1}, cites: "730b4cb9a5"}
    - {delete: ReplicaSet/a}
    - each: [Deployment, ReplicationController]
      let: {app: "${item.lowerAscii()}"}
      steps:
        - create: ${item}/${app}
          with:
            - {spec.template.metadata.labels.app: "${app}", spec.template.spec: {nodeName: "${own}", terminationGracePeriodSeconds: null}}
            - "${item == 'Deployment' ? {'spec.selector.matchLabels.app': app} : {'spec.selector.app': app}}"
        - {list: Pod, labels: "app=${app}", wait: true, expect: "size(self.items) == 1"}
        - {delete: "Pod/${self.items[0].metadata.name}"}
        - {list: Pod, labels: "app=${app}", wait: true, expect: "size(self.items) >= 2", cites: "730b4cb9a5"}
        - {delete: "${item}/${app}"}
    - {request: "DELETE /api/v1/namespaces/${ns}/pods?gracePeriodSeconds=0"}
- id: documented/pod-accounting/bound-once
  then: A pod that is bound to a node cannot be moved, and a pod that replaces it has another UID.
  steps:
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}, save: first}
    - {create: Pod/a/binding, from: {apiVersion: v1, kind: Binding, metadata: {name: a}, target: {name: "${own}-a"}}}
    - cites: "6671210900"
      steps:
        - {create: Pod/a/binding, from: {apiVersion: v1, kind: Binding, metadata: {name: a}, target: {name: "${own}-b"}}, status: 409}
        - {delete: Pod/a, grace: 0, status: 200}
        - {create: Pod/a, with: {spec.schedulerName: "${own}"}, expect: "self.metadata.uid != first.metadata.uid"}
- id: documented/pod-accounting/node-name-is-immutable
  then: An update cannot move a pod to another node.
  steps:
    - {create: Pod/a, with: {spec.nodeName: "${own}-a", spec.terminationGracePeriodSeconds: 0}}
    - {update: Pod/a, dry: true, each: ["${own}-b", ""], with: {spec.nodeName: "${item}"}, invalid: spec, cites: "6671210900 337b2ddc35"}
- id: documented/pod-accounting/unscheduled-terminating-pod-is-collected
  then: The pod garbage collector fails a deleted pod that has no node, and leaves a pod that has merely failed.
  needs: [fast-time]
  steps:
    - {create: Pod/failed, with: {spec.schedulerName: "${own}"}}
    - {patch: Pod/failed/status, body: {status: {phase: Failed}}}
    - {create: Pod/a, with: {spec.schedulerName: "${own}", metadata.finalizers: [kubeproof.test/a]}}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 90s, has: {status.phase: Failed}, cites: "0a22a941e8"}
    - {patch: Pod/a, body: {metadata: {finalizers: null}}}
    - {get: Pod/a, wait: true, status: 404, cites: "0a22a941e8"}
    - {get: Pod/failed, stays: 2s, has: {metadata.deletionTimestamp: null}, cites: "4a38cb12db d68ef839b3"}
- id: documented/pod-accounting/architecture-label
  then: Each node has a label with its architecture.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - get: Node/${pod.spec.nodeName}
      expect: ["self.status.nodeInfo.architecture != ''", "self.metadata.labels['kubernetes.io/arch'] == self.status.nodeInfo.architecture"]
      cites: "9640faed5b"
