# How the control plane treats nodes by their conditions and taints. The cases report the status of nodes that have no kubelet.
- id: documented/node-health/pressure-taints
  then: A pressure condition becomes a taint that keeps pods away, unless they tolerate it.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &node
      note: a node without a kubelet, and the spec of pods that only it takes
      let:
        "n": 0
        form: exactly
        pinned: {nodeSelector: {kubeproof.test/case: "${own}"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
      create: Node/${own}
      from: &machine
        metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
          conditions: [{type: Ready, status: "True"}]
    - {update: "Node/${own}/status", with: {status.conditions.1: {type: DiskPressure, status: "True"}}}
    - get: Node/${own}
      wait: true
      expect: "self.spec.taints.map(t, t.key).sort() == ['kubeproof.test/case', 'node.kubernetes.io/disk-pressure']"
      cites: "8df50ce605"
    - steps: &informed
        - {let: {"n": "${n + 1}"}, patch: "Node/${own}", body: {metadata: {labels: {mark: "m${n}"}}}}
        - {create: "Pod/m${n}", with: {spec: "${pinned}", spec.nodeSelector.mark: "m${n}"}}
        - {get: "Pod/m${n}", wait: true, has: {spec.nodeName: "${own}"}, note: the scheduler knows the state of the node}
    - &ordinary {create: Pod/a, with: {spec: "${pinned}", spec.tolerations: [&mine {key: kubeproof.test/case, operator: Exists}]}}
    - {get: Pod/a, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}, cites: "8df50ce605"}
    - {create: Pod/b, with: {spec: "${pinned}", spec.tolerations: [*mine, {key: node.kubernetes.io/disk-pressure, operator: Exists}]}}
    - {get: Pod/b, wait: true, has: {spec.nodeName: "${own}"}, cites: "767364852a edb9698c84"}

- id: documented/node-health/not-ready
  then: A node that is not ready has the not-ready taint and gets no pods. It stays registered, and is used when it has recovered.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {get: "Node/${own}", wait: true, expect: "size(self.spec.taints) == 1", note: a new node loses its initial not-ready taint}
    - {update: "Node/${own}/status", with: {status.conditions.Ready.status: "False"}}
    - get: Node/${own}
      wait: true
      expect: "self.spec.taints.exists(t, t.key == 'node.kubernetes.io/not-ready' && t.effect == 'NoSchedule')"
      cites: "46050598b4 c6c35394f5"
    - steps: *informed
    - *ordinary
    - {get: Pod/a, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}, cites: "0647ddcbcb f0278629dc"}
    - {update: "Node/${own}/status", with: {status.conditions.Ready.status: "True"}}
    - {get: "Node/${own}", wait: true, expect: "size(self.spec.taints) == 1", cites: "c6c35394f5 cde9ba9016"}
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}"}, cites: "f0278629dc cde9ba9016"}

- id: documented/node-health/silent-node
  then: A node without heartbeats becomes Unknown and unreachable, its pods are evicted, and it stays registered.
  needs: [disruption, fast-time, nodes]
  leaveAlone: [scheduling]
  steps:
    - {<<: *node, with: {metadata.labels: {topology.kubernetes.io/zone: "${own}"}}}
    - create: Pod/a
      with:
        spec: ${pinned}
        spec.nodeName: ${own}
        spec.tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
    - create: DaemonSet/d
      with: {spec.template.spec: "${pinned}", spec.template.spec.tolerations: [*mine]}
    - {list: Pod, labels: app=a, wait: true, has: {items: [{spec: {nodeName: "${own}"}}]}, save: daemons}
    - {get: "Node/${own}", wait: 150s, has: {status.conditions.Ready.status: Unknown}, cites: "6b5db7dc73"}
    - get: Node/${own}
      wait: 300s
      expect:
        - "self.spec.taints.filter(t, t.key == 'node.kubernetes.io/unreachable').map(t, t.effect).sort() == ['NoExecute', 'NoSchedule']"
      cites: "94f11e5ec2 39095e5de0 94cca34221"
      save: lost
    - expect: "lost.spec.taints.filter(t, t.effect == 'NoExecute').all(t, t.timeAdded > lost.metadata.creationTimestamp)"
      cites: "c56bd9aa0a"
    - {expect: "lost.status.conditions[0].lastTransitionTime > lost.metadata.creationTimestamp", cites: "e0a9b08399"}
    - {get: Pod/a, wait: true, status: 404}
    - {get: "Pod/${daemons.items[0].metadata.name}", stays: 2s, has: {metadata.deletionTimestamp: null}}
    - {update: "Node/${own}/status", with: {status.conditions.Ready: {status: "False", lastHeartbeatTime: "${now}"}}}
    - get: Node/${own}
      wait: 120s
      expect:
        - "self.spec.taints.filter(t, t.key == 'node.kubernetes.io/not-ready').map(t, t.effect).sort() == ['NoExecute', 'NoSchedule']"
      cites: "94f11e5ec2 39095e5de0 94cca34221 12273c15c9"
    - list: Pod
      labels: app=a
      stays: 2s
      has: {items: [{metadata: {uid: "${daemons.items[0].metadata.uid}", deletionTimestamp: null}}]}
      cites: "9491434492"
    - note: the tolerations do not expire later
      each: [not-ready, unreachable]
      expect: >-
        cel.bind(matching, daemons.items[0].spec.tolerations.filter(t, t.?key.orValue('') == 'node.kubernetes.io/' + item),
        size(matching) > 0 && matching.all(t, !has(t.tolerationSeconds)))
      cites: "9491434492"

- id: documented/node-health/daemon-tolerations
  then: The pods of a DaemonSet go to a node under pressure, and to one without a network only if they use that of the host.
  needs: [disruption]
  leaveAlone: [scheduling, security]
  steps:
    - *node
    - update: Node/${own}/status
      with:
        status.conditions: "${['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'].map(t, {'type': t, 'status': 'True'})}"
    - {get: "Node/${own}", wait: true, expect: "self.spec.taints.filter(t, t.key.endsWith('-pressure')).size() == 3"}
    - steps: *informed
    - {create: DaemonSet/a, with: {spec.template.spec: "${pinned}", spec.template.spec.tolerations: [*mine]}}
    - list: Pod
      labels: app=a
      wait: true
      has: {items: [{spec: {nodeName: "${own}"}}]}
      cites: "b6af6a4a11 dc25fb0a99 0586e29f7c"
      save: daemons
    - expect: "daemons.items[0].spec.tolerations.all(t, t.?key.orValue('') != 'node.kubernetes.io/network-unavailable')"
      cites: "eb7b2979d5"
    - {update: "Node/${own}/status", with: {status.conditions.4: {type: NetworkUnavailable, status: "True"}}}
    - {get: "Node/${own}", wait: true, expect: "self.spec.taints.exists(t, t.key == 'node.kubernetes.io/network-unavailable')"}
    - steps: *informed
    - create: DaemonSet/b
      with:
        - {spec.selector.matchLabels.app: b, spec.template.metadata.labels.app: b, spec.template.spec: "${pinned}"}
        - {spec.template.spec: {hostNetwork: true, tolerations: [*mine]}}
    - {list: Pod, labels: app=b, wait: true, has: {items: [{spec: {nodeName: "${own}"}}]}, cites: "eb7b2979d5"}

- id: documented/node-health/memory-pressure-needs-a-plugin
  then: With the default admission plugins, a Burstable pod does not tolerate memory pressure and is kept off such a node.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  contradicts: "e05a160565 6f17eb431c"
  correction: >-
    Only the admission plugin PodTolerationRestriction, which is off by default, adds the toleration for memory pressure to Burstable and
    Guaranteed pods. Without it, the taint keeps new pods of every QoS class away.
  steps:
    - *node
    - {update: "Node/${own}/status", with: {status.conditions.1: {type: MemoryPressure, status: "True"}}}
    - {get: "Node/${own}", wait: true, expect: "self.spec.taints.exists(t, t.key == 'node.kubernetes.io/memory-pressure')"}
    - steps: *informed
    - create: Pod/a
      with: {spec: "${pinned}", spec.tolerations: [*mine], spec.containers.c.resources.requests.memory: 32Mi}
      expect: "self.spec.tolerations.all(t, t.key != 'node.kubernetes.io/memory-pressure')"
    - {get: Pod/a, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}}

- id: documented/node-health/cordon
  then: An unschedulable node gets a taint and no condition, keeps its pods, and gets no new ones.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - *ordinary
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}"}}
    - {patch: "Node/${own}", body: {spec: {unschedulable: true}}}
    - steps: *informed
    - {<<: *ordinary, create: Pod/b}
    - {get: Pod/b, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}, cites: "0e5b8f55d5"}
    - {get: Pod/a, has: {metadata.deletionTimestamp: null}, cites: "0e5b8f55d5"}
    - {get: "Node/${own}", has: {spec.unschedulable: true, status.conditions.SchedulingDisabled: null}, cites: "fe4419fa7a"}
    - request: GET /api/v1/nodes/${own}
      accept: application/json;as=Table;g=meta.k8s.io;v=v1
      expect: "'Ready,SchedulingDisabled' in self.body.rows[0].cells"

- id: documented/node-health/control-plane-taint
  then: The taint of control plane nodes keeps away every pod that does not tolerate it, critical or not.
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "74aea05b21"
  correction: The taint admits the pods that tolerate it. Whether a pod has a critical priority makes no difference.
  steps:
    - *node
    - patch: Node/${own}
      body: [{op: add, path: /spec/taints/-, value: &role {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}}]
    - steps: *informed
    - {create: Pod/a, with: {spec: "${pinned}", spec.tolerations: [*mine, *role]}}
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}"}}
    - {create: Pod/b, with: {spec: "${pinned}", spec.tolerations: [*mine], spec.priorityClassName: system-cluster-critical}}
    - {get: Pod/b, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}}

- id: documented/node-health/out-of-service
  then: A terminating pod of a StatefulSet on a dead node blocks its replacement, until either out-of-service taint is put on the node.
  needs: [disruption, fast-time]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: [NoSchedule, NoExecute]
      let: {name: "${item.lowerAscii()}"}
      steps:
        - {create: "Node/${own}-${name}", from: *machine, with: {metadata.labels.effect: "${name}"}}
        - create: StatefulSet/${name}
          with:
            - {spec.selector.matchLabels.app: "${name}", spec.template.metadata.labels.app: "${name}", spec.template.spec: "${pinned}"}
            - {spec.template.spec: {terminationGracePeriodSeconds: 1, nodeSelector: {effect: "${name}"}, tolerations: [*mine]}}
        - {get: "Pod/${name}-0", wait: true, has: {spec.nodeName: "${own}-${name}"}}
        - {update: "Node/${own}-${name}/status", with: {status.conditions.Ready.status: "False"}}
        - {get: "Node/${own}-${name}", wait: true, expect: "self.spec.taints.exists(t, t.key == 'node.kubernetes.io/not-ready')"}
        - {delete: "Pod/${name}-0"}
        - if: item == 'NoSchedule'
          note: longer than the period of the pod garbage collector
          get: Pod/${name}-0
          stays: 25s
          expect: has(self.metadata.deletionTimestamp)
          cites: "5dd8c3c80b"
        - {create: "Node/${own}-${name}-spare", from: *machine, with: {metadata.labels.effect: "${name}"}}
        - get: Pod/${name}-0
          stays: 4s
          expect: "has(self.metadata.deletionTimestamp) && self.spec.nodeName == own + '-' + name"
          cites: "aeffa8aa1b 71721f801e"
        - patch: Node/${own}-${name}
          body: [{op: add, path: /spec/taints/-, value: {key: node.kubernetes.io/out-of-service, effect: "${item}"}}]
        - {get: "Pod/${name}-0", wait: 60s, has: {spec.nodeName: "${own}-${name}-spare"}, cites: "11e0dcf116 ca013e362a"}
        - {delete: "StatefulSet/${name}", propagation: Orphan}
        - {get: "StatefulSet/${name}", wait: true, status: 404}
        - {delete: "Pod/${name}-0", grace: 0}

- id: documented/node-health/missing-node
  then: A pod that names a node that does not exist never runs, and is deleted.
  needs: [fast-time]
  steps:
    - {watch: Pod, save: changes}
    - {create: Pod/a, with: {spec.nodeName: "${own}"}}
    - {get: Pod/a, wait: 180s, status: 404, cites: "5d0dba27ee"}
    - {expect: "changes.all(e, e.object.status.phase in ['Pending', 'Failed'])", cites: "5d0dba27ee"}

- id: documented/node-health/dns-address-types
  then: A node may report addresses of the types InternalDNS and ExternalDNS.
  contradicts: "4cff7ff0e1"
  correction: The type of an address is Hostname, ExternalIP, InternalIP, ExternalDNS or InternalDNS.
  steps:
    - create: Node/${own}
      dry: true
      from: {status: {addresses: &names [{type: InternalDNS, address: a.example.com}, {type: ExternalDNS, address: b.example.com}]}}
      has: {status.addresses: *names}

- id: documented/node-health/unhealthy-zone
  then: Evictions stop in a small zone of which most nodes are unhealthy. When all are, they resume at one node in ten seconds.
  needs: [disruption, fast-time, nodes]
  steps:
    - {watch: Node, labels: "kubeproof.test/case=${own}", save: changes}
    - <<: &zoned
        create: Node/${own}-${item}
        from: *machine
        with:
          metadata.labels: {topology.kubernetes.io/zone: "${own}"}
          status.conditions.Ready.status: "${item == 'last' || item.startsWith('well') ? 'True' : item == 'b' ? 'Unknown' : 'False'}"
      each: [last, well1, well2, a, b, c, d]
    - {sleep: 12s, note: the controller assesses the zone}
    - &heartbeat {update: "Node/${own}-last/status", with: {status.conditions.Ready.lastHeartbeatTime: "${now}"}}
    - {<<: *heartbeat, each: [well1, well2], update: "Node/${own}-${item}/status"}
    - {<<: *zoned, each: [late, well3], note: "five of nine nodes are unhealthy, which is just above the threshold"}
    - list: Node
      labels: kubeproof.test/case=${own}
      let: {evicting: "items.filter(n, n.spec.taints.exists(t, t.effect == 'NoExecute')).map(n, n.metadata.name)"}
      steps:
        - {save: assessed}
        - stays: 22s
          expect: self.${evicting} == assessed.${evicting} && !(own + '-late' in self.${evicting})
          cites: "b248ee0679 f620e6fb77 4773ce4e20"
    - {each: [d, well1, well2, well3], delete: "Node/${own}-${item}"}
    - {<<: *heartbeat, with: {status.conditions.Ready: {status: "False", lastHeartbeatTime: "${now}"}}}
    - each: [late, last]
      get: Node/${own}-${item}
      wait: 120s
      expect: "self.spec.taints.exists(t, t.effect == 'NoExecute')"
      cites: "f0ab63d9b0"
    - wait: true
      expect: "changes.exists(e, e.object.metadata.name == own + '-last' && e.object.spec.taints.exists(t, t.effect == 'NoExecute'))"
    - let:
        times: >-
          ${['-late', '-last'].map(name, changes.filter(e, e.object.metadata.name == own + name)
          .map(e, e.object.spec.taints.filter(t, t.effect == 'NoExecute')).flatten()[0].timeAdded).sort()}
      expect: "timestamp(times[1]) - timestamp(times[0]) >= duration('8s')"
      cites: "8fa12af159 d8ef71bf0b f0ab63d9b0"

- id: documented/node-health/registered-as-unschedulable
  then: A node that registers as unschedulable gets the taint for it, and a pod that names the node is on it in spite of its taints.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - {<<: *node, with: {spec.unschedulable: true}}
    - get: "Node/${own}"
      wait: true
      expect: "self.spec.taints.exists(t, t.key == 'node.kubernetes.io/unschedulable')"
    - {create: Pod/a, with: {spec: {nodeName: "${own}", terminationGracePeriodSeconds: 0}}}
    - {get: Pod/a, stays: 2s, has: {spec.nodeName: "${own}", metadata.deletionTimestamp: null}, cites: "5c67357a2f"}

- id: documented/node-health/budgets-do-not-protect
  then: The pods of an unreachable node are deleted although their disruption budget allows no eviction.
  needs: [disruption, fast-time, nodes]
  leaveAlone: [scheduling]
  contradicts: "edbcc6b7fe"
  correction: The node is tainted, and pods that do not tolerate that are deleted directly. The Eviction API and its budgets are not used.
  steps:
    - {<<: *node, with: {metadata.labels: {topology.kubernetes.io/zone: "${own}"}}}
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 1, selector: {}}}}
    - create: Pod/a
      with:
        spec: {nodeName: "${own}", terminationGracePeriodSeconds: 0}
        spec.tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
    - {update: Pod/a/status, with: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}}
    - {get: PodDisruptionBudget/a, wait: true, has: {status: {currentHealthy: 1, disruptionsAllowed: 0}}}
    - {update: "Node/${own}/status", with: {status.conditions.Ready.status: Unknown}}
    - {get: Pod/a, wait: 120s, status: 404}

- id: documented/node-health/evicted-pods-are-replaced
  then: A Deployment and a StatefulSet replace a pod that its kubelet has evicted.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: [Deployment, StatefulSet]
      let: {app: "${item.lowerAscii()}"}
      steps:
        - create: ${item}/${app}
          with: {spec.selector.matchLabels.app: "${app}", spec.template.metadata.labels.app: "${app}", spec.template.spec: "${pinned}"}
        - {list: Pod, labels: "app=${app}", wait: true, has: {items: [{spec: {nodeName: "${own}"}}]}}
        - {update: "Pod/${self.items[0].metadata.name}/status", with: {status: {phase: Failed, reason: Evicted}}, save: evicted}
        - list: Pod
          labels: app=${app}
          wait: true
          expect: "self.items.exists(p, p.metadata.uid != evicted.metadata.uid)"
          cites: "0bcaf0d1b7"

- id: documented/node-health/attachment-on-a-dead-node
  then: While a pod is stuck on a dead node, its volume stays attached there and is not attached to another node.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - {<<: *node, with: &managed {metadata.annotations: {volumes.kubernetes.io/controller-managed-attach-detach: anything}}}
    - {create: "Node/${own}-b", from: *machine, with: *managed}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: true, has: {status.phase: Bound}}
    - <<: &user
        create: Pod/a
        with: {spec: "${pinned}", spec.nodeName: "${own}", spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}
      steps:
        - {with: {spec.containers.c.volumeMounts: &mounts [{name: v, mountPath: /v}]}}
    - <<: &attachments {list: VolumeAttachment, save: all}
      wait: true
      expect: &there "self.items.filter(a, a.spec.attacher == own + '.example.com').map(a, a.spec.nodeName) == [own]"
      cites: "3ace2be8fc"
    - update: VolumeAttachment/${all.items.filter(a, a.spec.nodeName == own)[0].metadata.name}/status
      with: {status.attached: true}
    - {get: "Node/${own}", wait: true, expect: "size(self.status.volumesAttached) == 1"}
    - update: Node/${own}/status
      with: {status.volumesInUse: ["${self.status.volumesAttached[0].name}"], status.conditions.Ready.status: "False"}
    - {delete: Pod/a, grace: 1}
    - {<<: *user, create: Pod/b, steps: [{with: {spec.nodeName: "${own}-b", spec.containers.c.volumeMounts: *mounts}}]}
    - {<<: *attachments, stays: 4s, expect: *there, cites: "095a197527"}
    - {each: [b, a], delete: "Pod/${item}", grace: 0}
    - {update: "Node/${own}/status", with: {status.volumesInUse: null}}
