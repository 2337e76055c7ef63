- id: documented/claim-administration/default-class-comes-and-goes
  then: >-
    A claim whose class is missing or null gets a default class that appears later, and is then no longer bound to a volume without a
    class. An administrator can change the default class, or have none.
  needs: [disruption, fast-time]
  bundled: runs these steps in the next case, without other tests
  steps: &classes
    - list: StorageClass
      expect: "self.items.all(c, c.metadata.?annotations.orValue({}).all(k, !k.endsWith('/is-default-class') ||
        c.metadata.annotations[k] != 'true'))"
      otherwise: the cluster already has a default StorageClass
    - request: GET /api/v1/persistentvolumeclaims
      expect: self.body.items.all(c, has(c.spec.storageClassName))
      otherwise: the claims of others would get the test's class
    - {create: PersistentVolumeClaim/missing, with: &none {spec.storageClassName: null, spec.selector.matchLabels.owner: "${own}"}}
    - request: POST /api/v1/namespaces/${ns}/persistentvolumeclaims
      type: application/yaml
      body: |
        metadata: {name: empty}
        spec:
          storageClassName:
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}
          selector: {matchLabels: {owner: "${own}"}}
      has: {body.spec.storageClassName: null}
    - create: StorageClass/${own}-a
      from: &default {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "true"}}, provisioner: "${own}.example.com"}
    - {get: "PersistentVolumeClaim/${item}", each: [missing, empty], wait: 60s, has: {spec.storageClassName: "${own}-a"},
       cites: "2b185c5d03"}
    - &withdraw {patch: "StorageClass/${own}-a", body: {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "false"}}}}
    - {create: "PersistentVolume/${own}", with: {metadata.labels.owner: "${own}", spec.storageClassName: ""}}
    - note: the controller looks at pending claims every 15 seconds
      get: PersistentVolume/${own}
      wait: true
      stays: 20s
      has: {status.phase: Available}
      cites: "6825914a43"
    - {create: PersistentVolumeClaim/control, with: [*none, {spec.storageClassName: ""}]}
    - {get: PersistentVolumeClaim/control, wait: 60s, has: {spec.volumeName: "${own}"}}
    - {create: "StorageClass/${own}-b", from: *default}
    - {create: PersistentVolumeClaim/a, dry: true, with: *none, wait: true, has: {spec.storageClassName: "${own}-b"}, cites: "b99b8e3212"}
    - {<<: *withdraw, patch: "StorageClass/${own}-b"}
    - {create: PersistentVolumeClaim/a, dry: true, with: *none, wait: true, stays: 2s, has: {spec.storageClassName: null},
       cites: "b99b8e3212"}
    - {create: PersistentVolumeClaim/a, with: *none}
    - get: PersistentVolumeClaim/a
      stays: 2s
      has: {spec.storageClassName: null}
      expect: "!('volume.kubernetes.io/storage-provisioner' in self.metadata.?annotations.orValue({}))"
      cites: "b99b8e3212"

- id: documented/claim-administration/default-class-of-an-own-cluster
  then: Claims also follow the default class on a cluster that no other test uses.
  needs: [alone, fast-time]
  steps: *classes

- id: documented/claim-administration/manual-recovery-from-expansion
  then: After an expansion has failed, a new claim of the old size gets the retained volume, and no expansion is pending for it.
  steps:
    - {create: "StorageClass/${own}", from: {provisioner: "${own}.example.com", allowVolumeExpansion: true}}
    - {create: "PersistentVolume/${own}", with: {spec.persistentVolumeReclaimPolicy: Delete}}
    - {create: PersistentVolumeClaim/a}
    - &bound {get: PersistentVolumeClaim/a, wait: 60s, has: {status: {phase: Bound, capacity: {storage: 1Gi}}}}
    - {update: PersistentVolumeClaim/a, with: {spec.resources.requests.storage: 4Gi}, wait: true}
    - note: as the resizer
      update: PersistentVolumeClaim/a/status
      with:
        status.allocatedResources.storage: 4Gi
        status.allocatedResourceStatuses.storage: ControllerResizeInfeasible
        status.conditions: [{type: Resizing, status: "True"}]
    - {update: "PersistentVolume/${own}", with: {spec.persistentVolumeReclaimPolicy: Retain}}
    - {delete: PersistentVolumeClaim/a}
    - {get: "PersistentVolume/${own}", wait: 60s, has: {status.phase: Released}, cites: "11b237689b"}
    - {update: "PersistentVolume/${own}", with: {spec.claimRef: null}}
    - {create: PersistentVolumeClaim/a, with: {spec.volumeName: "${own}"}}
    - <<: *bound
      stays: 1s
      expect: ["!has(self.status.allocatedResourceStatuses)", "self.status.?conditions.orValue([]).all(c, c.type != 'Resizing')"]
      cites: "11b237689b"

- id: documented/claim-administration/finalizer-of-in-tree-volumes
  then: A volume that an in-tree plugin has provisioned gets the controller's finalizer, and one that a user has created does not.
  bundled: has no in-tree provisioner
  steps:
    - with: {spec: {csi: null, hostPath: {path: "/tmp/${own}"}, persistentVolumeReclaimPolicy: Delete}}
      steps:
        - {create: "PersistentVolume/${own}-static"}
        - create: PersistentVolume/${own}-dynamic
          with: {metadata.annotations: {pv.kubernetes.io/provisioned-by: kubernetes.io/host-path}}
    - cites: "431fb6134c"
      wait: 60s
      has: {status.phase: Available}
      steps:
        - {get: "PersistentVolume/${own}-dynamic", expect: "'kubernetes.io/pv-controller' in self.metadata.finalizers"}
        - {get: "PersistentVolume/${own}-static", stays: 2s, expect: "!('kubernetes.io/pv-controller' in self.metadata.finalizers)"}
    - {update: "PersistentVolume/${own}-dynamic", with: {spec.persistentVolumeReclaimPolicy: Retain}, note: clean up}
    - {get: "PersistentVolume/${own}-dynamic", wait: 60s, expect: "!('kubernetes.io/pv-controller' in self.metadata.finalizers)"}

- id: documented/claim-administration/claim-can-request-other-resources
  then: A volume can have no other capacity than storage, but a claim can request further resources, and is bound without them.
  contradicts: "479c3a0b88"
  correction: The capacity of a volume can only have the resource storage. A claim can request other resources too, which are ignored.
  steps:
    - {create: "PersistentVolume/${own}", dry: true, with: {spec.capacity: {example.com/iops: "100"}}, invalid: spec.capacity}
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a, with: &iops {spec.resources.requests: {example.com/iops: "100"}}, has: *iops}
    - *bound

- id: documented/claim-administration/failed-volume-has-no-reason
  then: A volume that could not be reclaimed has the phase Failed and a message, but no reason.
  contradicts: "b3876ad40b"
  correction: The controller describes a failure only in the message. It leaves the reason empty.
  steps:
    - create: PersistentVolume/${own}
      with:
        spec: {csi: null, local: {path: "/tmp/${own}"}, persistentVolumeReclaimPolicy: Delete}
        spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: Exists}]}]
    - {create: PersistentVolumeClaim/a}
    - *bound
    - {delete: PersistentVolumeClaim/a}
    - {get: "PersistentVolume/${own}", wait: 60s, has: {status: {phase: Failed, reason: null}}, expect: has(self.status.message)}

- id: documented/claim-administration/time-of-a-condition
  then: The transition time of a claim's condition moves when its status changes, and stays when the claim changes otherwise.
  since: "1.37"
  steps:
    - {create: "PersistentVolume/${own}"}
    - {create: PersistentVolumeClaim/a}
    - *bound
    - get: PersistentVolumeClaim/a
      wait: 30s
      has: {status.conditions.Unused.status: "True"}
      otherwise: the claim does not get the condition Unused
      setting: feature-gate/PersistentVolumeClaimUnusedSinceTime
    - let: {before: "${self.status.conditions.filter(c, c.type == 'Unused')[0].lastTransitionTime}"}
    - {sleep: 3s}
    - {update: PersistentVolumeClaim/a, with: {metadata.labels.a: b}}
    - {get: PersistentVolumeClaim/a, stays: 2s, has: {status.conditions.Unused.lastTransitionTime: "${before}"}, cites: "eaec626ab0"}
    - create: Pod/a
      with: {spec.schedulerName: "${own}", spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}
      save: pod
    - get: PersistentVolumeClaim/a
      wait: 60s
      expect: >-
        self.status.conditions.exists(c, c.type == 'Unused' && c.status == 'False' &&
        timestamp(c.lastTransitionTime) >= timestamp(before) + duration('4s') &&
        timestamp(c.lastTransitionTime) <= timestamp(pod.metadata.creationTimestamp) + duration('90s'))
      cites: "eaec626ab0"

- id: documented/claim-administration/local-volume-of-an-unhealthy-node
  then: A pod whose local volume is on a node that is not ready gets no node, although a pod without it does, until that node is ready.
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
    - create: PersistentVolume/${own}
      with:
        spec: {csi: null, local: {path: "/tmp/${own}"}}
        spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: In, values: [a]}]}]
    - {create: PersistentVolumeClaim/a}
    - *bound
    - &health
      each: [[a, "False"], [b, "True"]]
      update: Node/${own}-${item[0]}/status
      with: {status.conditions: [{type: Ready, status: "${item[1]}", lastHeartbeatTime: "${now}", lastTransitionTime: "${now}"}]}
    - with:
        spec.tolerations: [{key: "${own}", operator: Exists}]
        spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchExpressions: [{key: "${own}", operator: Exists}]
      steps:
        - {create: Pod/a, with: {spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}}
        - {create: Pod/control}
    - {get: Pod/control, wait: 30s, has: {spec.nodeName: "${own}-b"}}
    - {get: Pod/a, wait: true, stays: 3s, has: {status.conditions.PodScheduled.status: "False"}, cites: "4444928f33 ee8f147a2c"}
    - {<<: *health, each: [[a, "True"]]}
    - {get: Pod/a, wait: 60s, has: {spec.nodeName: "${own}-a"}}
    - {delete: "Pod/${item}", each: [a, control], grace: 0}

- id: documented/claim-administration/attached-to-many-nodes
  then: A volume with the access mode ReadOnlyMany or ReadWriteMany is attached to two nodes at once.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *nodes
    - each: [[reads, ReadOnlyMany], [writes, ReadWriteMany]]
      with: {spec.accessModes: ["${item[1]}"]}
      steps:
        - {create: "PersistentVolume/${own}-${item[0]}", with: {spec.csi.volumeHandle: "${item[0]}"}}
        - {create: "PersistentVolumeClaim/${item[0]}", with: {spec.volumeName: "${own}-${item[0]}"}}
    - {get: "PersistentVolumeClaim/${item}", each: [reads, writes], wait: 60s, has: {status.phase: Bound}}
    - create: Pod/${item}
      each: [a, b]
      with:
        spec: {nodeName: "${own}-${item}", tolerations: [{operator: Exists}]}
        spec.volumes: "${['reads', 'writes'].map(n, {'name': n, 'persistentVolumeClaim': {'claimName': n, 'readOnly': n == 'reads'}})}"
    - list: VolumeAttachment
      wait: 60s
      expect: size(self.items.filter(a, a.spec.source.?persistentVolumeName.orValue('') == own + '-' + item)) == 2
      steps: [{each: [reads], cites: "097b6e19ef"}, {each: [writes], cites: "54bedd5bbd"}]
    - each: ${self.items.filter(a, a.spec.nodeName.startsWith(own)).map(a, a.metadata.name)}
      note: as the attacher, because the controller detaches nothing while it waits for one
      update: VolumeAttachment/${item}/status
      with: {status.attached: true}
    - {delete: "Pod/${item}", each: [a, b], grace: 0}
    - {list: VolumeAttachment, wait: 60s, expect: "self.items.all(a, !a.spec.nodeName.startsWith(own))", note: clean up}

- id: documented/claim-administration/states-of-a-failed-resize
  then: The states of a resize that has failed for good end in Infeasible. The documented names that end in Failed are rejected.
  since: "1.32"
  contradicts: "11ec40f3d8 2a9bcdff39 ef3819228e"
  correction: The states after a terminal error are ControllerResizeInfeasible and NodeResizeInfeasible.
  steps:
    - {create: PersistentVolumeClaim/a}
    - each: [Controller, Node]
      update: PersistentVolumeClaim/a/status
      dry: true
      steps:
        - {with: &state {status.allocatedResourceStatuses.storage: "${item}ResizeInfeasible"}, has: *state}
        - with: {status.allocatedResourceStatuses.storage: "${item}ResizeFailed"}
          invalid: status.allocatedResourceStatuses|status.allocatedResourceStatus
