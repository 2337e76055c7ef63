- id: documented/claim-lifecycle/without-a-class
  then: A volume without a class and a claim with the empty class are bound only to each other.
  steps:
    - note: the volumes are too small for the claims of others
      with: {metadata.labels.owner: "${own}", spec.capacity.storage: "1"}
      steps:
        - {create: "PersistentVolume/${own}-class"}
        - {create: "PersistentVolume/${own}-none", with: {spec.storageClassName: null, spec.capacity.storage: "2"}}
    - {get: "PersistentVolume/${own}-${item}", each: [class, none], wait: true, has: {status.phase: Available}}
    - with: {spec.selector.matchLabels.owner: "${own}", spec.resources.requests.storage: "1"}
      steps:
        - {create: PersistentVolumeClaim/class, with: {spec.resources.requests.storage: "2"}}
        - {get: PersistentVolumeClaim/class, stays: 2s, has: {spec.volumeName: null}, cites: "833a688f01 f5f2bc1120"}
        - {create: PersistentVolumeClaim/first, with: {spec.storageClassName: ""}}
        - get: PersistentVolumeClaim/first
          wait: 60s
          has: {spec.volumeName: "${own}-none"}
          cites: "833a688f01 f5f2bc1120 33d1f96c64"
        - {create: PersistentVolumeClaim/second, with: {spec.storageClassName: ""}}
        - {get: PersistentVolumeClaim/second, stays: 2s, has: {spec: {volumeName: null, storageClassName: ""}}, cites: "33d1f96c64"}

- id: documented/claim-lifecycle/access-modes-of-the-volume
  then: A volume is bound to a claim for any of its access modes, and not to a claim for another.
  steps:
    - {create: "PersistentVolume/${own}-${item}", each: [a, b], with: {spec.accessModes: [ReadWriteOnce, ReadOnlyMany]}}
    - {get: "PersistentVolume/${own}-${item}", each: [a, b], wait: true, has: {status.phase: Available}}
    - {create: PersistentVolumeClaim/other, with: {spec.accessModes: [ReadWriteMany]}}
    - {get: PersistentVolumeClaim/other, stays: 2s, has: {spec.volumeName: null}, cites: "7c496803b5"}
    - each: [ReadWriteOnce, ReadOnlyMany]
      steps:
        - {create: "PersistentVolumeClaim/${item.lowerAscii()}", with: {spec.accessModes: ["${item}"]}}
        - {get: "PersistentVolumeClaim/${item.lowerAscii()}", wait: 60s, has: {status.phase: Bound}, cites: "7c496803b5"}

- id: documented/claim-lifecycle/unsupported-reclaiming-fails
  then: A released volume fails if its plugin cannot delete or recycle it, and then remains until a user deletes it.
  steps:
    - each: [Delete, Recycle, Retain]
      let: {name: "${item.lowerAscii()}"}
      steps:
        - create: PersistentVolume/${own}-${name}
          with:
            spec: {csi: null, local: {path: "/tmp/${own}"}, persistentVolumeReclaimPolicy: "${item}"}
            spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: Exists}]}]
        - {create: "PersistentVolumeClaim/${name}", with: {spec.volumeName: "${own}-${name}"}}
    - {get: "PersistentVolumeClaim/${item}", each: [delete, recycle, retain], wait: 60s, has: {status.phase: Bound}}
    - {delete: "PersistentVolumeClaim/${item}", each: [delete, recycle, retain]}
    - wait: 60s
      stays: 1s
      steps:
        - {get: "PersistentVolume/${own}-delete", has: {status.phase: Failed}, cites: "ae4c9c1fe5 b001b3e65a 0c37ed3b95 719768e7c9"}
        - {get: "PersistentVolume/${own}-recycle", has: {status.phase: Failed}, cites: "acab01ccc0 5b901dd66d b001b3e65a 0c37ed3b95"}
        - {get: "PersistentVolume/${own}-retain", has: {status.phase: Released}, cites: "719768e7c9"}

- id: documented/claim-lifecycle/manual-volume-keeps-its-policy
  then: A manually created volume is retained by default, although its class has the policy Delete.
  steps:
    - {create: "StorageClass/${own}", from: {provisioner: "${own}.example.com", reclaimPolicy: Delete}}
    - create: PersistentVolume/${own}
      dry: true
      with: {spec: {csi: null, hostPath: {path: "/tmp/${own}"}, persistentVolumeReclaimPolicy: "${item}"}}
      cites: "38a7ed047a"
      steps:
        - {each: [Retain, Delete, Recycle], has: {spec.persistentVolumeReclaimPolicy: "${item}"}}
        - {each: [Archive], invalid: spec.persistentVolumeReclaimPolicy}
    - {create: "PersistentVolume/${own}", has: {spec.persistentVolumeReclaimPolicy: Retain}, cites: "38a7ed047a"}
    - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - {delete: PersistentVolumeClaim/a}
    - get: PersistentVolume/${own}
      wait: 60s
      stays: 2s
      has: {status.phase: Released, spec.persistentVolumeReclaimPolicy: Retain}
      cites: "5693228e9e"

- id: documented/claim-lifecycle/claims-are-namespaced
  then: A pod uses only a claim of its own namespace, and a volume for many nodes is still bound to only one claim.
  needs: [nodes]
  steps:
    - {create: "Namespace/${own}"}
    - {create: "CSIDriver/${own}.example.com", from: {spec: {attachRequired: false}}}
    - {create: "PersistentVolume/${own}", with: &many {spec.accessModes: [ReadWriteMany, ReadOnlyMany]}}
    - {create: PersistentVolumeClaim/a, in: "${own}", with: *many}
    - {get: PersistentVolumeClaim/a, in: "${own}", wait: 60s, has: {status.phase: Bound}}
    - {create: PersistentVolumeClaim/b, with: [*many, {spec.volumeName: "${own}"}]}
    - {create: Pod/a, with: {spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}}
    - cites: "be79b8a6df f809c5dbbf fa9b13c8f6 1eb9d5a2c7 ccf4aaaa66"
      steps:
        - {get: Pod/a, wait: true, stays: 2s, has: {status.conditions.PodScheduled.status: "False"}}
    - {get: PersistentVolumeClaim/b, has: {status.phase: Pending}, cites: "ccf4aaaa66"}
    - {create: "PersistentVolume/${own}-second"}
    - {create: PersistentVolumeClaim/a}
    - {get: Pod/a, wait: 60s, has: {status.conditions.PodScheduled.status: "True"}, cites: "be79b8a6df f809c5dbbf fa9b13c8f6 1eb9d5a2c7"}

- id: documented/claim-lifecycle/unscheduled-pod-does-not-protect
  then: A claim is deleted although a pod that has no node refers to it.
  contradicts: "d8711fc17f"
  correction: A claim is in use when a pod that is assigned to a node refers to it. A pod that is not scheduled does not protect it.
  steps:
    - {create: PersistentVolumeClaim/a}
    - {create: Pod/a, with: {spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}}
    - {get: Pod/a, wait: true, has: {status.conditions.PodScheduled.status: "False"}}
    - {delete: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: true, status: 404}
    - {get: Pod/a, has: {metadata.deletionTimestamp: null}}

- id: documented/claim-lifecycle/external-provisioner
  then: A claim of an external provisioner's class is marked for it, and is bound to the volume that it creates.
  steps:
    - {create: "StorageClass/${own}", from: {provisioner: "${own}.example.com"}}
    - {create: PersistentVolumeClaim/a}
    - get: PersistentVolumeClaim/a
      wait: 60s
      has: {metadata.annotations: {volume.kubernetes.io/storage-provisioner: "${own}.example.com"}, status.phase: Pending}
      save: claim
      cites: "6e892de6a8"
    - create: PersistentVolume/${own}
      with:
        metadata.annotations: {pv.kubernetes.io/provisioned-by: "${own}.example.com"}
        spec.claimRef: {namespace: "${ns}", name: a, uid: "${claim.metadata.uid}"}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {spec.volumeName: "${own}", status.phase: Bound}, cites: "6e892de6a8"}

- id: documented/claim-lifecycle/no-provisioner-for-local-or-nfs
  then: Kubernetes provisions neither local nor NFS volumes, and binds a local volume that a user creates.
  steps:
    - each: [local-volume, no-provisioner, nfs]
      steps:
        - {create: "StorageClass/${own}-${item}", from: {provisioner: "kubernetes.io/${item}"}}
        - {create: "PersistentVolumeClaim/${item}", with: {spec.storageClassName: "${own}-${item}"}}
    - {get: PersistentVolumeClaim/nfs, stays: 3s, has: {spec.volumeName: null}, cites: "8c6902d6e0"}
    - cites: "4c1a5d5630 2116769dd8"
      steps:
        - {get: "PersistentVolumeClaim/${item}", each: [local-volume, no-provisioner], has: {spec.volumeName: null}}
        - create: PersistentVolume/${own}
          with:
            spec: {csi: null, local: {path: "/tmp/${own}"}, storageClassName: "${own}-no-provisioner"}
            spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: Exists}]}]
          has: {metadata.name: "${own}"}
        - {get: PersistentVolumeClaim/no-provisioner, wait: 60s, has: {status.phase: Bound}}

- id: documented/claim-lifecycle/default-class-provisions
  then: A claim without a class gets the default class, which tables mark, and a new volume of it instead of one without a class.
  needs: [nodes, default-storage-class]
  bundled: has no default StorageClass when it is started for tests
  steps:
    - {create: "PersistentVolume/${own}", with: {spec.storageClassName: null, spec.capacity.storage: "1"}}
    - create: PersistentVolumeClaim/tiny
      with: {spec: {storageClassName: null, volumeName: "${own}", resources: {requests: {storage: "1"}}}}
    - {create: PersistentVolumeClaim/a, with: {spec.storageClassName: null}, save: claim}
    - get: StorageClass/${claim.spec.storageClassName}
      expect: self.metadata.annotations.exists(k, k.endsWith('/is-default-class') && self.metadata.annotations[k] == 'true')
      cites: "5f45b89cc3 11ccd285ba"
    - {create: "StorageClass/${own}", from: {provisioner: example.com/a}}
    - accept: application/json;as=Table;g=meta.k8s.io;v=v1
      request: GET /apis/storage.k8s.io/v1/storageclasses
      expect: sets.contains(self.body.rows.map(r, r.cells[0]), [claim.spec.storageClassName + ' (default)', own])
      cites: "b33cb8b21a"
    - {create: Pod/a, with: {spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}}
    - {get: PersistentVolumeClaim/a, wait: 120s, has: {status.phase: Bound}, save: claim, cites: "a6c7a093b8 5f45b89cc3"}
    - get: PersistentVolume/${claim.spec.volumeName}
      has: {spec.storageClassName: "${claim.spec.storageClassName}"}
      cites: "a6c7a093b8 5f45b89cc3 11ccd285ba"
    - {get: PersistentVolumeClaim/tiny, stays: 1s, has: {status.phase: Pending}, cites: "11ccd285ba"}

- id: documented/claim-lifecycle/provisioned-volume-inherits-the-policy
  then: A provisioned volume has the reclaim policy of its class, so it is deleted with the claim of its pod unless the class retains it.
  needs: [nodes, default-storage-class]
  steps:
    - {create: PersistentVolumeClaim/a, dry: true, with: {spec.storageClassName: null}, save: probe}
    - {let: {usual: {provisioner: local.kubeproof.dev}}, note: the bundled cluster has this provisioner without a default class}
    - {if: has(probe.spec.storageClassName), get: "StorageClass/${probe.spec.storageClassName}", save: usual}
    - create: StorageClass/${own}-${item[0]}
      each: [[default, null], [retain, Retain]]
      from: {provisioner: "${usual.provisioner}", parameters: "${usual.?parameters.orValue({})}", volumeBindingMode: WaitForFirstConsumer}
      with: {reclaimPolicy: "${item[1]}"}
    - create: Pod/a
      with:
        spec.volumes: [{name: default}, {name: retain}]
        spec.volumes.default.ephemeral.volumeClaimTemplate.spec:
          {storageClassName: "${own}-default", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        spec.volumes.retain.ephemeral.volumeClaimTemplate.spec:
          {storageClassName: "${own}-retain", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - {get: PersistentVolumeClaim/a-default, wait: 120s, has: {status.phase: Bound}, save: deleted}
    - {get: PersistentVolumeClaim/a-retain, wait: 120s, has: {status.phase: Bound}, save: kept}
    - cites: "4f8971e617 cb6761cc6f 3dc953adaf 38a7ed047a"
      steps:
        - {get: "PersistentVolume/${deleted.spec.volumeName}", has: {spec.persistentVolumeReclaimPolicy: Delete}}
        - {get: "PersistentVolume/${kept.spec.volumeName}", has: {spec.persistentVolumeReclaimPolicy: Retain}}
    - {delete: Pod/a}
    - {get: PersistentVolumeClaim/a-default, wait: 90s, status: 404, cites: "7e8d7fd864 a8778cf7aa"}
    - {get: "PersistentVolume/${deleted.spec.volumeName}", wait: 120s, status: 404, cites: "7e8d7fd864 a8778cf7aa 30740e3f93"}
    - {get: "PersistentVolume/${kept.spec.volumeName}", wait: 60s, stays: 2s, has: {status.phase: Released}, cites: "81b9cc8f3d a522ec2135"}
    - {update: "PersistentVolume/${kept.spec.volumeName}", note: clean up, with: {spec.persistentVolumeReclaimPolicy: Delete}}
    - {get: "PersistentVolume/${kept.spec.volumeName}", wait: 120s, status: 404}
