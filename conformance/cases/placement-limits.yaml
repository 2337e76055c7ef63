# The limits of what taints, nominations and bindings do.
- id: documented/placement-limits/no-schedule-binds-only-the-scheduler
  then: >-
    A NoSchedule taint keeps the scheduler from placing pods that do not tolerate it. The node's running pods continue, and a pod that
    names the node starts there.
  needs: [nodes, disruption]
  leaveAlone: [scheduling]
  steps:
    - {create: Pod/old}
    - {get: Pod/old, wait: 60s, has: {status.phase: Running}, save: old}
    - {get: "Node/${old.spec.nodeName}", save: node}
    - let: {key: "kubeproof.test/${own}"}
    - create: Pod/dry
      dry: true
      expect: "self.spec.?tolerations.orValue([]).all(t, has(t.key))"
      otherwise: the pod tolerates all taints, as when admission adds such a toleration
      setting: mutating-admission
    - note: no check may fail before the taint is removed; the label comes with it, so a scheduler that sees one knows the other
      update: Node/${node.metadata.name}
      with:
        metadata.labels: {"${key}": a}
        spec.taints: "${node.spec.?taints.orValue([]) + [{'key': key, 'effect': 'NoSchedule'}]}"
    - {create: Pod/named, with: {spec.nodeName: "${node.metadata.name}"}}
    - with: {spec.nodeSelector: {"${key}": a}}
      steps:
        - {create: Pod/kept}
        - {create: Pod/tolerant, with: {spec.tolerations: "${old.spec.?tolerations.orValue([]) + [{'key': key, 'operator': 'Exists'}]}"}}
    - let: {phases: {}}
    - each: ${lists.range(120)}
      if: "!['named', 'tolerant'].all(name, phases[?name].orValue('') == 'Running')"
      steps:
        - sleep: 500ms
        - {list: Pod, save: pods}
        - let: {phases: "${pods.items.transformMapEntry(i, p, {p.metadata.name: p.status.phase})}"}
    - {get: "Node/${node.metadata.name}", save: tainted}
    - update: Node/${node.metadata.name}
      with: {metadata.labels: {"${key}": null}, spec.taints: "${tainted.spec.taints.filter(t, t.key != key)}"}
    - cites: "3c4820dc36"
      steps:
        - {expect: "['old', 'named', 'tolerant'].all(name, phases[name] == 'Running')"}
        - {expect: "pods.items.exists(p, p.metadata.name == 'kept' && !has(p.spec.nodeName))"}
        - {get: Pod/old, has: {metadata.deletionTimestamp: null, status.phase: Running, status.containerStatuses.c.restartCount: 0}}

- id: documented/placement-limits/nomination-without-preemption
  then: A pod that waits for its volume to be provisioned has a nominated node, although it preempts nothing.
  since: "1.35"
  contradicts: "a0ab8ffb9c"
  correction: >-
    The scheduler sets nominatedNodeName when a pod preempts others and waits for them to end. It also sets it when it has chosen a node,
    and the binding has to wait, such as for a volume.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &node
      let:
        pinned: {nodeSelector: {kubeproof.test/case: "${own}"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
      create: Node/${own}
      from:
        metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
          conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]
    - {create: "StorageClass/${own}", from: {provisioner: "${own}.example.com", volumeBindingMode: WaitForFirstConsumer}}
    - {create: PersistentVolumeClaim/a, with: {spec.storageClassName: "${own}"}}
    - {create: Pod/a, with: {spec: "${pinned}", spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}}
    - {get: Pod/a, wait: true, has: {status.nominatedNodeName: "${own}", spec.nodeName: null}}

- id: documented/placement-limits/empty-runtime-class
  then: A pod may leave runtimeClassName out, but the API server rejects an empty name.
  contradicts: "ebe3a2eb01"
  correction: If runtimeClassName is unset, the pod uses the default runtime handler. An empty string is rejected.
  steps:
    - {create: Pod/a, dry: true, status: 200}
    - {create: PodTemplate/a, dry: true, status: 200}
    - {create: PodTemplate/a, dry: true, with: {template.spec.runtimeClassName: ""}, invalid: template.spec.runtimeClassName}

- id: documented/placement-limits/pod-of-a-dead-node-never-starts
  then: A pod cannot be bound a second time. If its node never starts it and is then removed, the pod is deleted, and has run nowhere.
  needs: [nodes, disruption, fast-time]
  leaveAlone: [scheduling]
  steps:
    - {create: Pod/alive}
    - {get: Pod/alive, wait: 60s, has: {status.phase: Running}, save: alive}
    - *node
    - {watch: Pod, save: changes}
    - {create: Pod/a, with: {spec: {schedulerName: "${own}", terminationGracePeriodSeconds: 0}}}
    - cites: "f5ee94abb3"
      steps:
        - request: POST /api/v1/namespaces/${ns}/pods/${item[0]}/binding
          body: {apiVersion: v1, kind: Binding, metadata: {name: "${item[0]}"}, target: {kind: Node, name: "${item[1]}"}}
          steps:
            - {each: [[a, "${own}"]], status: 201}
            - {each: [[a, "${alive.spec.nodeName}"], [alive, "${own}"]], status: 409}
        - {update: "Node/${own}/status", with: {status.conditions.Ready.status: Unknown}, status: 200}
        - {get: Pod/a, stays: 3s, has: {status.phase: Pending, spec.nodeName: "${own}"}}
        - {delete: "Node/${own}", status: 200}
        - {wait: 180s, expect: "changes.exists(e, e.type == 'DELETED' && e.object.metadata.name == 'a')"}
        - expect: >-
            changes.filter(e, e.object.metadata.name == 'a').all(e,
            e.object.spec.?nodeName.orValue(own) == own && e.object.status.phase in ['Pending', 'Failed'])
        - {get: Pod/alive, has: {spec.nodeName: "${alive.spec.nodeName}", status.phase: Running, status.containerStatuses.c.restartCount: 0}}
