- id: documented/volume-placement/capacity-of-one-class
  then: A node is selected for a new volume only if a capacity object of its class covers the node and is large enough.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &nodes
      each: [a, b]
      create: Node/${own}-${item}
      from:
        metadata:
          labels: {"${own}": "${item}", kubernetes.io/hostname: "${own}-${item}"}
          annotations: {volumes.kubernetes.io/controller-managed-attach-detach: "true"}
        spec: {taints: [{key: "${own}", effect: NoSchedule}]}
        status: {capacity: {cpu: "8", memory: 32Gi, ephemeral-storage: 100Gi, pods: "50"}}
    - &tracked {create: "CSIDriver/${own}.example.com", from: {spec: {storageCapacity: true, attachRequired: false}}}
    - &delayed {create: "StorageClass/${own}", from: {provisioner: "${own}.example.com", volumeBindingMode: WaitForFirstConsumer}}
    - create: CSIStorageCapacity/${item.name}
      from: {storageClassName: "${own}", nodeTopology: {matchLabels: {"${own}": a}}}
      with: ${item.change}
      each:
        - {name: other-class, change: {capacity: 9Gi, storageClassName: "${own}-other"}}
        - {name: other-nodes, change: {capacity: 9Gi, "nodeTopology.matchLabels.${own}": c}}
        - {name: no-topology, change: {capacity: 9Gi, nodeTopology: null}}
        - {name: unset, change: {}}
        - {name: zero, change: {capacity: "0"}}
        - {name: small, change: {capacity: 1023Mi}}
        - {name: small-maximum, change: {capacity: 9Gi, maximumVolumeSize: 1023Mi}}
    - {create: PersistentVolumeClaim/a}
    - create: Pod/a
      with: &pod
        spec:
          terminationGracePeriodSeconds: 0
          tolerations: [{key: "${own}", operator: Exists}, {key: node.kubernetes.io/not-ready, operator: Exists},
                        {key: node.kubernetes.io/unreachable, operator: Exists}]
          nodeSelector: {}
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: Exists}]}]}
          volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]
    - cites: "ba1c20fb06 6111a5268c 7f650363aa e543ad73b0 5861e09c69 c18aac8550 e67eb7af26 d4e40f645e 3666e90519 c7ccfcafac c6e80d1223"
      steps:
        - &refused {get: Pod/a, wait: true, has: {status.conditions.PodScheduled.reason: Unschedulable}}
        - &unselected
          get: PersistentVolumeClaim/a
          stays: 2s
          expect: "!('volume.kubernetes.io/selected-node' in self.metadata.?annotations.orValue({}))"
    - create: CSIStorageCapacity/enough
      from: {storageClassName: "${own}", nodeTopology: {matchLabels: {"${own}": b}}, capacity: 1Gi}
    - get: PersistentVolumeClaim/a
      wait: 60s
      has: &on-b {metadata.annotations: {volume.kubernetes.io/selected-node: "${own}-b"}}
      cites: "ba1c20fb06 e543ad73b0 5861e09c69 e67eb7af26 3666e90519 c7ccfcafac c6e80d1223 dfc9bb6e66"

- id: documented/volume-placement/maximum-size-on-all-nodes
  then: An empty topology covers every node, and each request is compared with the maximum volume size without regard to other claims.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - *tracked
    - *delayed
    - {create: CSIStorageCapacity/a, from: {storageClassName: "${own}", nodeTopology: {}, capacity: 1Mi, maximumVolumeSize: 1Gi}}
    - each: [[large, a, 1025Mi], [a, a, 1Gi], [b, b, 1Gi]]
      steps:
        - {create: "PersistentVolumeClaim/${item[0]}", with: {spec.resources: {requests: {storage: "${item[2]}"}, limits: {storage: 9Gi}}}}
        - create: Pod/${item[0]}
          with: [*pod, {spec.nodeSelector: {"${own}": "${item[1]}"}, spec.volumes.v.persistentVolumeClaim.claimName: "${item[0]}"}]
    - get: PersistentVolumeClaim/${item}
      each: [a, b]
      wait: 60s
      has: {metadata.annotations: {volume.kubernetes.io/selected-node: "${own}-${item}"}}
      cites: "e085660cf8 7f650363aa 33172316db dfc9bb6e66"
    - {<<: *unselected, get: PersistentVolumeClaim/large, cites: "7f650363aa 33172316db dfc9bb6e66"}

- id: documented/volume-placement/capacity-tracking-can-be-switched-on
  then: Capacity is ignored until the driver's flag is set, and always for inline CSI volumes.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - {create: "CSIDriver/${own}.example.com", from: {spec: {attachRequired: false, volumeLifecycleModes: [Persistent, Ephemeral]}}}
    - *delayed
    - {create: CSIStorageCapacity/a, from: {storageClassName: "${own}", nodeTopology: {}, capacity: "0"}}
    - {create: "PersistentVolumeClaim/${item}", each: [a, b]}
    - {create: Pod/b, with: [*pod, {spec.nodeSelector: {"${own}": b}, spec.volumes.v.persistentVolumeClaim.claimName: b}]}
    - {get: PersistentVolumeClaim/b, wait: 60s, has: *on-b, cites: "020c34d76b"}
    - {update: "CSIDriver/${own}.example.com", with: {spec.storageCapacity: true}}
    - {create: Pod/inline, with: [*pod, {spec.volumes: [{name: v, csi: {driver: "${own}.example.com"}}]}]}
    - {get: Pod/inline, wait: true, stays: 3s, has: {status.conditions.PodScheduled.status: "True"}, cites: "147ac877a7"}
    - {create: Pod/a, with: *pod}
    - {cites: "020c34d76b", steps: [*refused, *unselected]}

- id: documented/volume-placement/failed-provisioning-is-retried
  then: When a provisioner withdraws the selected node, the scheduler selects a node again.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - *tracked
    - *delayed
    - {create: CSIStorageCapacity/a, from: {storageClassName: "${own}", nodeTopology: {matchLabels: {"${own}": a}}, capacity: 1Gi}}
    - {create: PersistentVolumeClaim/a}
    - {create: Pod/a, with: *pod}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {metadata.annotations: {volume.kubernetes.io/selected-node: "${own}-a"}}}
    - {delete: CSIStorageCapacity/a}
    - {create: CSIStorageCapacity/b, from: {storageClassName: "${own}", nodeTopology: {matchLabels: {"${own}": b}}, capacity: 1Gi}}
    - {get: Pod/a, stays: 3s, has: {spec.nodeName: null}}
    - {patch: PersistentVolumeClaim/a, body: {metadata: {annotations: {volume.kubernetes.io/selected-node: null}}}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: *on-b, cites: "70b7f467de c841b182f3"}

- id: documented/volume-placement/first-volume-can-strand-the-pod
  then: A pod stays unscheduled if its first volume is on a node without capacity for its second.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - *tracked
    - *delayed
    - {create: CSIStorageCapacity/b, from: {storageClassName: "${own}", nodeTopology: {matchLabels: {"${own}": b}}, capacity: 9Gi}}
    - create: PersistentVolume/${own}
      with: {spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: In, values: [a]}]}]}
    - {create: PersistentVolumeClaim/first, with: {spec.volumeName: "${own}"}}
    - {get: PersistentVolumeClaim/first, wait: 60s, has: {status.phase: Bound}}
    - {create: PersistentVolumeClaim/a}
    - {create: Pod/a, with: [*pod, {spec.volumes.1: {name: first, persistentVolumeClaim: {claimName: first}}}]}
    - {cites: "291a499368", steps: [*refused, *unselected]}
    - {create: CSIStorageCapacity/a, from: {storageClassName: "${own}", nodeTopology: {matchLabels: {"${own}": a}}, capacity: 9Gi}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {metadata.annotations: {volume.kubernetes.io/selected-node: "${own}-a"}}}

- id: documented/volume-placement/delayed-binding-follows-the-pod
  then: With delayed binding, a local volume is chosen on the node that the pod's selector, resources, affinity and tolerations allow.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - {update: "Node/${own}-b/status", with: {status.capacity: &thing {example.com/thing: "1"}, status.allocatable: *thing}}
    - {create: "StorageClass/${own}", from: {provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}}
    - note: the volumes on the node a fit the claims better
      each: [a1, b1, b2, b3, b4, b5]
      create: PersistentVolume/${own}-${item}
      with:
        spec: {csi: null, local: {path: "/tmp/${own}"}, capacity: {storage: "${item == 'a1' ? '1Gi' : '2Gi'}"}}
        spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: In, values: ["${item.charAt(0)}"]}]}]
    - create: Pod/avoided
      with: [*pod, {metadata.labels.app: avoided, spec.nodeName: "${own}-a", spec.volumes: null}]
    - each:
        - {name: selector, change: {spec.nodeSelector: {"${own}": b}, metadata.labels.app: liked}}
        - {name: resources, change: {spec.containers.c.resources.limits: *thing}}
        - name: affinity
          change:
            spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution:
              [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: liked}}}]
        - name: anti-affinity
          change:
            spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
              [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: avoided}}}]
        - {name: taint, change: {}}
      steps:
        - if: item.name == 'taint'
          update: Node/${own}-a
          with: {spec.taints.9: {key: "${own}-more", effect: NoSchedule}}
        - {if: item.name == 'taint' || item.name == 'selector', sleep: 2s, note: the scheduler learns of the nodes}
        - {create: "PersistentVolumeClaim/${item.name}"}
        - {create: "Pod/${item.name}", with: [*pod, "${item.change}", {spec.volumes.v.persistentVolumeClaim.claimName: "${item.name}"}]}
        - get: PersistentVolumeClaim/${item.name}
          wait: 60s
          expect: self.spec.volumeName.startsWith(own + '-b')
          cites: "df63041b44 2f29c84436 0cb7c7fc5d"

- id: documented/volume-placement/provisioning-follows-the-pod
  then: A class without allowed topologies provisions for whichever node the pod needs, but not for a pod with a node name.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - {<<: *delayed, with: {allowedTopologies: []}}
    - {create: "PersistentVolumeClaim/${item}", each: [named, a, b]}
    - {create: Pod/named, with: [*pod, {spec.nodeName: "${own}-a", spec.volumes.v.persistentVolumeClaim.claimName: named}]}
    - each: [a, b]
      steps:
        - create: Pod/${item}
          with: [*pod, {spec.nodeSelector: {"${own}": "${item}"}, spec.volumes.v.persistentVolumeClaim.claimName: "${item}"}]
        - get: PersistentVolumeClaim/${item}
          wait: 60s
          has: {metadata.annotations: {volume.kubernetes.io/selected-node: "${own}-${item}"}}
          cites: "962bb98fc0 df63041b44"
    - {<<: *unselected, get: PersistentVolumeClaim/named, has: {status.phase: Pending}, cites: "09878f26ac"}

- id: documented/volume-placement/immediate-binding-ignores-the-pod
  then: With immediate binding, a volume is bound without regard to its pod, which can then go only to the volume's node.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - {create: "StorageClass/${own}", from: {provisioner: kubernetes.io/no-provisioner, volumeBindingMode: Immediate}}
    - each: [[a, a], [b, a], [c, b]]
      create: PersistentVolume/${own}-${item[0]}
      with:
        metadata.labels.name: ${item[0]}
        spec: {csi: null, local: {path: "/tmp/${own}"}}
        spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: In, values: ["${item[1]}"]}]}]
    - each: [[a, {"${own}": b}], [b, {}], [c, {}]]
      create: Pod/${item[0]}
      with:
        - *pod
        - spec.nodeSelector: ${item[1]}
          spec.volumes.v.persistentVolumeClaim: null
          spec.volumes.v.ephemeral.volumeClaimTemplate.spec:
            storageClassName: ${own}
            accessModes: [ReadWriteOnce]
            resources: {requests: {storage: 1Gi}}
            selector: {matchLabels: {name: "${item[0]}"}}
    - {get: PersistentVolumeClaim/a-v, wait: 60s, has: {spec.volumeName: "${own}-a", status.phase: Bound}, cites: "eeb0d6671d"}
    - cites: "7a5e9f91e1 33992970a9"
      wait: 60s
      steps:
        - {get: Pod/b, has: {spec.nodeName: "${own}-a"}}
        - {get: Pod/c, has: {spec.nodeName: "${own}-b"}}
        - {get: Pod/a, stays: 2s, has: {spec.nodeName: null}}

- id: documented/volume-placement/shared-volume-counts-once
  then: A node's volume limit counts an attached volume once for all of its pods, and a node without a limit takes further volumes.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - create: CSINode/${own}-${item[0]}
      each: [[a, {count: 2}], [b, {}]]
      from: {spec: {drivers: [{name: "${own}.example.com", nodeID: "${item[0]}", allocatable: "${item[1]}"}]}}
    - each: [a, b, c]
      steps:
        - {create: "PersistentVolume/${own}-${item}", with: {spec.csi.volumeHandle: "${item}", spec.accessModes: [ReadWriteMany]}}
        - {create: "PersistentVolumeClaim/${item}", with: {spec.volumeName: "${own}-${item}", spec.accessModes: [ReadWriteMany]}}
    - {get: "PersistentVolumeClaim/${item}", each: [a, b, c], wait: 60s, has: {status.phase: Bound}}
    - {create: Pod/first, with: [*pod, &to-a {spec.nodeSelector: {"${own}": a}}]}
    - list: VolumeAttachment
      wait: 60s
      expect: self.items.exists(a, a.spec.nodeName == own + '-a' && a.spec.source.persistentVolumeName == own + '-a')
      save: attachments
    - update: VolumeAttachment/${attachments.items.filter(a, a.spec.nodeName == own + '-a')[0].metadata.name}/status
      with: {status.attached: true}
    - {get: "Node/${own}-a", wait: 60s, expect: size(self.status.volumesAttached) == 1, save: node}
    - {update: "Node/${own}-a/status", with: {status.volumesInUse: ["${node.status.volumesAttached[0].name}"]}}
    - {create: Pod/shares, with: [*pod, *to-a]}
    - {get: Pod/shares, wait: true, has: {spec.nodeName: "${own}-a"}, cites: "5b1c87bc0d"}
    - {create: Pod/second, with: [*pod, *to-a, {spec.volumes.v.persistentVolumeClaim.claimName: b}]}
    - {get: Pod/second, wait: true, has: {spec.nodeName: "${own}-a"}, cites: "5b1c87bc0d c01d1c61a2"}
    - {create: Pod/a, with: [*pod, *to-a, {spec.volumes.v.persistentVolumeClaim.claimName: c}]}
    - *refused
    - create: Pod/all
      with: [*pod, {spec.volumes: "${['a', 'b', 'c'].map(n, {'name': n, 'persistentVolumeClaim': {'claimName': n}})}"}]
    - {get: Pod/all, wait: true, has: {spec.nodeName: "${own}-b"}, cites: "0b415e01b6"}
    - note: clean up
      steps:
        - {update: "Node/${own}-a/status", with: {status.volumesInUse: null}}
        - {list: VolumeAttachment, wait: 60s, expect: "size(self.items.filter(a, a.spec.attacher.startsWith(own))) == 5", save: attachments}
        - each: ${attachments.items.filter(a, a.spec.attacher.startsWith(own))}
          update: VolumeAttachment/${item.metadata.name}/status
          with: {status.attached: true}
        - {delete: "Pod/${item}", each: [a, first, shares, second, all]}
    - {list: VolumeAttachment, wait: 60s, expect: "!self.items.exists(a, a.spec.attacher == own + '.example.com')"}

- id: documented/volume-placement/attach-unless-the-driver-declines
  then: A volume is attached if its CSIDriver requires that, has no such setting, or does not exist.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - create: "CSIDriver/${own}-${item[0]}"
      each: [[skips, false], [requires, true], [unset, null]]
      from: {spec: {attachRequired: "${item[1]}"}}
    - each: [skips, requires, unset, missing]
      steps:
        - {create: "PersistentVolume/${own}-${item}", with: {spec.csi.driver: "${own}-${item}"}}
        - {create: "PersistentVolumeClaim/${item}", with: {spec.volumeName: "${own}-${item}"}}
    - {get: "PersistentVolumeClaim/${item}", each: [skips, requires, unset, missing], wait: 60s, has: {status.phase: Bound}}
    - create: Pod/a
      with:
        - *pod
        - spec.nodeName: ${own}-a
          spec.volumes: "${['skips', 'requires', 'unset', 'missing'].map(n, {'name': n, 'persistentVolumeClaim': {'claimName': n}})}"
    - list: VolumeAttachment
      wait: 60s
      expect: >-
        sets.equivalent(self.items.filter(a, a.spec.nodeName == own + '-a').map(a, a.spec.attacher),
                        [own + '-requires', own + '-unset', own + '-missing'])
      save: attachments
      cites: "83122f9186"
    - note: clean up
      each: ${attachments.items.filter(a, a.spec.nodeName == own + '-a')}
      update: VolumeAttachment/${item.metadata.name}/status
      with: {status.attached: true}
    - {delete: Pod/a}
    - {list: VolumeAttachment, wait: 60s, expect: "!self.items.exists(a, a.spec.nodeName == own + '-a')"}

- id: documented/volume-placement/missing-driver-prevents-scheduling
  then: A driver can keep its pods from nodes that do not have it, and nodes can have different topology keys for it.
  since: "1.37"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - {create: "CSIDriver/${own}.example.com", from: {spec: {attachRequired: false, preventPodSchedulingIfMissing: true}}}
    - {create: "CSINode/${own}-a", from: {spec: {drivers: []}}}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: 60s, stays: 2s, has: {status.phase: Bound}}
    - {create: Pod/a, with: *pod}
    - {<<: *refused, stays: 2s, cites: "87ae7865b6"}
    - {create: "CSINode/${own}-b", from: {spec: {drivers: [{name: "${own}.example.com", nodeID: b, topologyKeys: [example.com/rack]}]}}}
    - {get: Pod/a, wait: 60s, has: {spec.nodeName: "${own}-b"}, cites: "87ae7865b6"}
    - update: CSINode/${own}-a
      with: {spec.drivers: [{name: "${own}.example.com", nodeID: a, topologyKeys: [example.com/zone]}]}
      has: {spec.drivers.0.topologyKeys: [example.com/zone]}
      cites: "e7eb9c74fe"
