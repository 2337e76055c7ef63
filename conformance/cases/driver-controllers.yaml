# The provisioner, the resizer and the modifier of a CSI driver, with the driver of fixtures/storage_driver. It returns the parameters
# of a new volume as its attributes, rejects sizes above 1Pi, and needs a node to finish an expansion.
- id: documented/driver-controllers/classes-configure-volumes
  then: Each class passes its own parameters to its provisioner, and gives the new volume its reclaim policy, before any pod exists.
  needs: [nodes, storage-driver]
  steps:
    - each: [[a, Delete], [b, Retain]]
      steps:
        - create: StorageClass/${own}-${item[0]}
          from: {provisioner: folder.csi.kubeproof.dev, parameters: {tier: "${item[0]}"}, reclaimPolicy: "${item[1]}"}
        - {create: "PersistentVolumeClaim/${item[0]}", with: {spec.storageClassName: "${own}-${item[0]}"}}
        - cites: "1001ff0854 79e4c5cf0f"
          steps:
            - {get: "PersistentVolumeClaim/${item[0]}", wait: 60s, has: {status.phase: Bound}, save: claim}
            - get: PersistentVolume/${claim.spec.volumeName}
              has:
                spec.csi: {driver: folder.csi.kubeproof.dev, volumeAttributes: {tier: "${item[0]}"}}
                spec.persistentVolumeReclaimPolicy: ${item[1]}
        - {update: "PersistentVolume/${claim.spec.volumeName}", with: {spec.persistentVolumeReclaimPolicy: Delete}, note: clean up}

- id: documented/driver-controllers/selector-prevents-provisioning
  then: No volume is provisioned for a claim with a selector, although one is for the same claim without it.
  needs: [nodes, storage-driver]
  steps:
    - &class {create: "StorageClass/${own}", from: {provisioner: folder.csi.kubeproof.dev, allowVolumeExpansion: true}}
    - {create: PersistentVolumeClaim/selects, with: {spec.selector.matchLabels.a: b}}
    - &claim {create: PersistentVolumeClaim/a}
    - &bound {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}, save: claim}
    - list: PersistentVolume
      stays: 20s
      expect: "self.items.filter(v, v.spec.?storageClassName.orValue('') == own).map(v, v.spec.claimRef.name) == ['a']"
      cites: "1551cab52d"

- id: documented/driver-controllers/expansion-waits-for-a-pod
  then: >-
    The status of a claim follows an expansion from the controller to the node. The claim keeps its size until a pod uses it, and then
    has no state of a resize.
  needs: [nodes, storage-driver]
  steps:
    - *class
    - *claim
    - *bound
    - {get: PersistentVolumeClaim/a, has: {status.allocatedResourceStatuses: null}}
    - &watch {watch: PersistentVolumeClaim/a, save: changes}
    - {update: PersistentVolumeClaim/a, with: {spec.resources.requests.storage: 2Gi}}
    - get: PersistentVolumeClaim/a
      wait: 60s
      stays: 20s
      has: {status: {allocatedResourceStatuses: {storage: NodeResizePending}, allocatedResources: {storage: 2Gi}, capacity: {storage: 1Gi}}}
      cites: "26a28a3a20 6694140156 5580e9cae0 2fbaad3479 1901f84e08"
    - {get: "PersistentVolume/${claim.spec.volumeName}", has: {spec.capacity.storage: 2Gi}, cites: "26a28a3a20"}
    - expect: >-
        changes.exists(c, c.object.status.?allocatedResourceStatuses.?storage.orValue('') == 'ControllerResizeInProgress' &&
        c.object.status.conditions.exists(k, k.type == 'Resizing' && k.status == 'True'))
      cites: "a43816bcc5 967f902651"
    - &pod
      create: Pod/a
      with: {spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}], spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]}
    - &grown
      get: PersistentVolumeClaim/a
      wait: 180s
      has: {status: {allocatedResourceStatuses: null, capacity: {storage: 2Gi}}}
      cites: "2fbaad3479 5b1ecb2162"
    - expect: >-
        changes.map(c, c.object.status.?allocatedResourceStatuses.?storage.orValue('')).filter(s, s != '').distinct().slice(0, 2) ==
        ['ControllerResizeInProgress', 'NodeResizePending']
      cites: "5b1ecb2162 34bdf534d3"
    - list: Event
      fields: involvedObject.kind=PersistentVolumeClaim
      wait: true
      expect: sets.contains(self.items.map(e, e.reason), ['Resizing', 'FileSystemResizeRequired'])
      cites: "34bdf534d3"

- id: documented/driver-controllers/expansion-is-retried-and-lowered
  then: >-
    An expansion beyond the limits of the storage is tried again and again. A smaller request then succeeds, and lowers the allocated size.
  since: "1.34"
  needs: [nodes, storage-driver, fast-time]
  steps:
    - *class
    - *claim
    - *bound
    - *pod
    - {update: PersistentVolumeClaim/a, with: {spec.resources.requests.storage: 2Pi}}
    - get: PersistentVolumeClaim/a
      wait: 60s
      has: {status: {allocatedResourceStatuses: {storage: ControllerResizeInfeasible}, allocatedResources: {storage: 2Pi}}}
    - list: Event
      fields: involvedObject.kind=PersistentVolumeClaim,reason=VolumeResizeFailed
      wait: 1800s
      expect: self.items.map(e, int(e.?count.orValue(1))).sum() >= 4
      cites: "98e4cbb51a"
    - {update: PersistentVolumeClaim/a, with: {spec.resources.requests.storage: 2Gi}}
    - {<<: *grown, wait: 600s, expect: self.status.allocatedResources.storage == '2Gi', cites: "442ec121e8"}

- id: documented/driver-controllers/modification-waits-for-its-class
  then: >-
    A claim that names a missing attributes class is Pending for that class. Once the class exists, the modification is in progress, and
    its status is removed at the end.
  since: "1.34"
  needs: [nodes, storage-driver]
  steps:
    - *class
    - *claim
    - {<<: *bound, expect: "!has(self.status.modifyVolumeStatus)", cites: "7a616321b0"}
    - *watch
    - {update: PersistentVolumeClaim/a, with: {spec.volumeAttributesClassName: "${own}"}}
    - get: PersistentVolumeClaim/a
      wait: 60s
      stays: 5s
      has: {status: {modifyVolumeStatus: {status: Pending, targetVolumeAttributesClassName: "${own}"},
        currentVolumeAttributesClassName: null}}
      cites: "28bf53052d 564b37d113 26a5642299 7a616321b0"
    - {create: "VolumeAttributesClass/${own}", from: {driverName: folder.csi.kubeproof.dev, parameters: {tier: a}}}
    - get: PersistentVolumeClaim/a
      wait: 60s
      has: {status: {modifyVolumeStatus: null, currentVolumeAttributesClassName: "${own}"}}
      cites: "564b37d113 7a616321b0"
    - wait: true
      expect: >-
        changes.exists(c, c.object.status.?modifyVolumeStatus.orValue({}) == {'status': 'InProgress',
        'targetVolumeAttributesClassName': own})
      cites: "8ef8134e6e 26a5642299 7a616321b0"
