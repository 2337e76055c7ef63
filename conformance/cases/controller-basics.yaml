- id: documented/controller-basics/failed-pods-are-replaced
  then: A Deployment and a StatefulSet make their pods from their templates, and replace one that has failed.
  steps:
    - each: [[Deployment, a], [StatefulSet, b]]
      steps:
        - create: ${item[0]}/${item[1]}
          with:
            spec.selector.matchLabels.app: ${item[1]}
            spec.template: {metadata: {labels: {app: "${item[1]}"}}, spec: {schedulerName: "${own}"}}
            spec.template.spec.containers.c.workingDir: /from-template
        - &pods
          list: Pod
          labels: app=${item[1]}
          wait: true
          has: {items: [{spec: {schedulerName: "${own}"}}], items.0.spec.containers.c.workingDir: /from-template}
          cites: "e468a3c0ff"
        - {patch: "Pod/${self.items[0].metadata.name}/status", body: {status: {phase: Failed}}, save: failed}
        - <<: *pods
          fields: status.phase=Pending
          expect: self.items[0].metadata.uid != failed.metadata.uid
          cites: "b71107da12 656534fcf4"
- id: documented/controller-basics/job-deletes-only-its-own
  then: The deletion of a Job takes the pods that it owns, whatever their labels, and spares those of a Deployment and look-alikes.
  steps:
    - with: {spec.template.spec.schedulerName: "${own}", spec.template.metadata.labels.app: a}
      steps: [{create: Deployment/d}, {create: Job/j, save: job}]
    - {list: Pod, labels: app=a, wait: true, expect: size(self.items) == 2}
    - let:
        owned: ${self.items.filter(p, p.metadata.ownerReferences[0].kind == 'Job')[0]}
        other: ${self.items.filter(p, p.metadata.ownerReferences[0].kind != 'Job')[0]}
    - {create: ConfigMap/keeper, save: keeper}
    - create: Pod/alike
      with:
        spec.schedulerName: ${own}
        metadata.labels: ${owned.metadata.labels}
        metadata.ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: keeper, uid: "${keeper.metadata.uid}", controller: true}]
    - create: Pod/unlabelled
      with:
        spec.schedulerName: ${own}
        metadata.ownerReferences: [{apiVersion: batch/v1, kind: Job, name: j, uid: "${job.metadata.uid}"}]
    - {delete: Job/j, propagation: Background}
    - {each: ["${owned.metadata.name}", unlabelled], get: "Pod/${item}", wait: true, status: 404, cites: "124083ccf7"}
    - has: {metadata.deletionTimestamp: null}
      stays: 1s
      steps: [{get: Pod/alike, cites: "124083ccf7"}, {get: "Pod/${other.metadata.name}", cites: "42fbda4cfa"}]
- id: documented/controller-basics/foreground-finalizer
  then: In a foreground deletion, a finalizer keeps the owner until its blocking dependent has gone.
  contradicts: "2ea83f0c52"
  correction: The finalizer that a foreground deletion adds to the owner is named foregroundDeletion.
  steps:
    - {create: ConfigMap/owner}
    - create: ConfigMap/dependent
      with:
        metadata.finalizers: [example.com/hold]
        metadata.ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "${self.metadata.uid}", blockOwnerDeletion: true}]
    - {sleep: 2s, note: the collector learns of the dependent}
    - {delete: ConfigMap/owner, propagation: Foreground}
    - steps:
        - {get: ConfigMap/dependent, wait: true, expect: has(self.metadata.deletionTimestamp)}
        - {get: ConfigMap/owner, stays: 2s, has: {metadata.finalizers: [foregroundDeletion]}}
        - {patch: ConfigMap/dependent, body: {metadata: {finalizers: null}}, status: 200}
        - {get: ConfigMap/owner, wait: true, status: 404}
- id: documented/controller-basics/volume-protection
  then: A deleted volume stays for as long as a claim is bound to it, whether or not a pod uses the claim.
  contradicts: "4491100706 3de072c3d2 e8ace16d08"
  correction: >-
    Every PersistentVolume gets the finalizer kubernetes.io/pv-protection. It is removed once the deleted volume is not bound to a claim.
    Pods matter only indirectly, because they keep their claims.
  steps:
    - {create: "PersistentVolume/${own}"}
    - &protected {get: "PersistentVolume/${own}", wait: true, expect: "'kubernetes.io/pv-protection' in self.metadata.finalizers"}
    - {create: PersistentVolumeClaim/a}
    - {get: "PersistentVolume/${own}", wait: true, has: {status.phase: Bound}}
    - {delete: "PersistentVolume/${own}"}
    - {<<: *protected, stays: 3s}
    - {delete: PersistentVolumeClaim/a}
    - {get: "PersistentVolume/${own}", wait: true, status: 404}
- id: documented/controller-basics/namespace-finalizer
  then: A namespace with a finalizer that nobody serves can be created, and stays terminating until the finalizer is removed.
  steps:
    - {create: "Namespace/${own}", with: {spec.finalizers: [example.com/none]}}
    - {delete: "Namespace/${own}"}
    - get: Namespace/${own}
      wait: 90s
      stays: 2s
      has: {status.phase: Terminating, spec.finalizers: [example.com/none]}
      cites: "36f29b0b04"
    - {update: "Namespace/${own}/finalize", with: {spec.finalizers: []}}
- id: documented/controller-basics/claims-are-namespaced
  then: ResourceClaims and their templates are in namespaces.
  since: "1.34"
  steps:
    - request: GET /apis/resource.k8s.io/v1
      has: {body.resources.resourceclaims.namespaced: true, body.resources.resourceclaimtemplates.namespaced: true}
      cites: "0608e1954e"
- id: documented/controller-basics/no-swap-requests
  then: A container can request memory, but not swap space.
  steps:
    - create: Pod/a
      dry: true
      cites: "1a9fb704ee"
      steps:
        - {with: {spec.containers.c.resources.requests.memory: 1Mi}, status: 200}
        - {with: {spec.containers.c.resources.requests.swap: 1Mi}, invalid: "spec.containers[0].resources.requests"}
- id: documented/controller-basics/storage-in-bytes
  then: An extended resource that is advertised in bytes can be requested in any amount up to its capacity.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - &node
      steps:
        - {create: "Node/${own}", with: {metadata.labels.own: "${own}", spec.taints: [{key: "${own}", effect: NoSchedule}]}}
        - patch: Node/${own}/status
          body:
            status:
              capacity: &room {cpu: "4", memory: 4Gi, pods: "10", example.com/storage: 800Gi}
              allocatable: *room
              conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]
    - each: [[large, "${800 * 1073741824 + 1}"], [small, 1], [rest, "${800 * 1073741824 - 1}"]]
      create: Pod/${item[0]}
      with:
        spec: &there {nodeSelector: {own: "${own}"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
        spec.containers.c.resources.limits: {example.com/storage: "${item[1]}"}
    - wait: true
      cites: "cea22d0f5d"
      steps:
        - {each: [small, rest], get: "Pod/${item}", has: {spec.nodeName: "${own}"}}
        - {get: Pod/large, has: {status.conditions.PodScheduled.reason: Unschedulable}}
- id: documented/controller-basics/daemons-on-a-cordoned-node
  then: A DaemonSet replaces an evicted pod even on a node that is marked unschedulable.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {patch: "Node/${own}", body: {spec: {unschedulable: true}}}
    - create: DaemonSet/a
      with: {spec.template.spec: *there}
    - &placed {list: Pod, labels: app=a, wait: true, has: {items: [{spec: {nodeName: "${own}"}}]}}
    - let: {first: "${self.items[0].metadata}"}
      create: Pod/${first.name}/eviction
      from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: "${first.name}"}}
    - {<<: *placed, expect: "self.items[0].metadata.uid != first.uid", cites: "afee255dc7"}
- id: documented/controller-basics/daemon-rollout-without-room
  then: The rollout of a DaemonSet does not finish while its new pod does not fit on a node.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - {create: DaemonSet/a, with: {spec.template.spec: *there}}
    - *placed
    - {update: DaemonSet/a, with: {spec.template.spec.containers.c.resources: {requests: {cpu: "5"}, limits: null}}}
    - {list: Pod, wait: true, has: {items.0.status.conditions.PodScheduled.reason: Unschedulable}, cites: "898e69214e"}
    - get: DaemonSet/a
      wait: true
      stays: 2s
      has: {status: {observedGeneration: 2, desiredNumberScheduled: 1, numberUnavailable: 1}}
      cites: "898e69214e"
- id: documented/controller-basics/daemon-revisions
  then: A DaemonSet has defaults for its rollouts, and each revision keeps its template and the annotations of that time.
  steps:
    - create: DaemonSet/a
      with: {metadata.annotations: {kubernetes.io/change-cause: first, note: a}, spec.template.spec.nodeSelector.own: "${own}"}
      has: {spec.updateStrategy.rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}
      expect: self.spec.?minReadySeconds.orValue(0) == 0
      cites: "16b809fd6c"
    - {list: ControllerRevision, wait: true, expect: size(self.items) == 1}
    - update: DaemonSet/a
      with: {metadata.annotations: {kubernetes.io/change-cause: second, note: b}, spec.template.spec.containers.c.workingDir: /b}
    - each: [[1, first, a, ""], [2, second, b, /b]]
      list: ControllerRevision
      wait: true
      expect: >-
        self.items.exists(r, r.revision == item[0] && r.metadata.annotations['kubernetes.io/change-cause'] == item[1] &&
        r.metadata.annotations.note == item[2] && r.data.spec.template.spec.containers[0].?workingDir.orValue('') == item[3])
      cites: "741117546e 34383adaaa"
- id: documented/controller-basics/daemon-rollouts
  then: A rolling update ends the old daemon of a node before it makes the new one, and stops at a template that cannot run.
  needs: [nodes>=2]
  steps:
    - {watch: Pod, save: events}
    - {create: DaemonSet/a}
    - &rolled
      get: DaemonSet/a
      wait: 90s
      expect: >-
        cel.bind(s, self.status, s.observedGeneration == self.metadata.generation && s.desiredNumberScheduled >= 2 &&
        s.updatedNumberScheduled == s.desiredNumberScheduled && s.numberAvailable == s.desiredNumberScheduled)
    - {update: DaemonSet/a, with: {spec.template.spec.containers.c.image: "${missingImage}"}}
    - get: DaemonSet/a
      wait: true
      stays: 4s
      has: {status: {observedGeneration: 2, updatedNumberScheduled: 1}}
      expect: self.status.numberAvailable == self.status.desiredNumberScheduled - 1
      cites: "e4018b15f6"
    - {update: DaemonSet/a, with: {spec.template.spec.containers.c: {image: "${image}", workingDir: /}}}
    - *rolled
    - let: {seen: "${events}"}
      note: a pod appears only after each earlier one of its node has stopped or gone
      expect: >-
        cel.bind(added, lists.range(size(seen)).filter(i, seen[i].type == 'ADDED'), size(added) >= 4 && added.all(later,
        added.filter(i, i < later && seen[i].object.spec.affinity == seen[later].object.spec.affinity).all(earlier,
        lists.range(later).exists(i, seen[i].object.metadata.uid == seen[earlier].object.metadata.uid &&
        (seen[i].type == 'DELETED' || seen[i].object.status.phase in ['Succeeded', 'Failed'])))))
      cites: "aadacb02c2"
- id: documented/controller-basics/budget-of-a-stateful-set
  then: With three replicas of which two must stay, one of three concurrent evictions is granted, and none while a replica is unhealthy.
  steps:
    - create: StatefulSet/a
      with: {spec: {replicas: 3, podManagementPolicy: Parallel}, spec.template.spec.schedulerName: "${own}"}
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 2, selector: {matchLabels: {app: a}}}}}
    - &ready
      each: [a-0, a-1]
      patch: Pod/${item}/status
      wait: true
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}
    - {get: PodDisruptionBudget/a, wait: true, has: {status.currentHealthy: 2}}
    - &evict
      each: [a-0]
      request: POST /api/v1/namespaces/${ns}/pods/${item}/eviction
      headers: {}
      body: {apiVersion: policy/v1, kind: Eviction, metadata: {name: "${item}"}}
      status: 429
      cites: "2bd374d0da"
    - {<<: *ready, each: [a-2]}
    - {get: PodDisruptionBudget/a, wait: true, has: {status.disruptionsAllowed: 1}}
    - each: ["0", "1", "2"]
      let: {pod: "a-${item}"}
      request: POST /api/v1/namespaces/${ns}/pods/${pod}/eviction
      body: {apiVersion: policy/v1, kind: Eviction, metadata: {name: "${pod}"}}
      background: 1
      steps: [{if: "item == '0'", save: first}, {if: "item == '1'", save: second}, {if: "item == '2'", save: third}]
    - {wait: 90s, expect: "(first + second + third).all(r, r.order > 0)"}
    - {expect: "(first + second + third).exists_one(r, r.status in [200, 201])", cites: "2bd374d0da 11dc8396be"}
    - {list: Pod, fields: status.phase=Running, wait: true, expect: size(self.items) == 2, cites: "2bd374d0da 11dc8396be"}
    - {<<: *evict, each: "${self.items.map(p, p.metadata.name)}", cites: "2bd374d0da 11dc8396be"}
- id: documented/controller-basics/second-scheduler
  then: Another scheduler can bind its pods while the default one handles the others.
  needs: [nodes]
  steps:
    - {create: Pod/mine, with: {spec.schedulerName: "${own}"}}
    - {create: Pod/usual}
    - {get: Pod/usual, wait: true, has: {status.phase: Running}, save: usual}
    - {get: Pod/mine, has: {spec.nodeName: null}, cites: "d69430cabe"}
    - create: Pod/mine/binding
      from: {apiVersion: v1, kind: Binding, metadata: {name: mine}, target: {kind: Node, name: "${usual.spec.nodeName}"}}
    - {get: Pod/mine, wait: true, has: {status.phase: Running}, cites: "d69430cabe"}
