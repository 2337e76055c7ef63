- id: documented/provisioned-volumes/csi-driver-on-its-node
  then: >-
    If the default class has a CSI driver, a pod's ephemeral volume is provisioned for its node, whose CSINode lists the driver, and whose
    labels have the driver's topology keys. An attachment of the volume names the driver, and reports success.
  needs: [nodes, default-storage-class]
  bundled: has no default StorageClass with a CSI driver
  steps:
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - {name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}
    - {get: Pod/a, wait: 180s, has: {status.phase: Running}, save: pod, cites: "1086490cd8"}
    - {get: PersistentVolumeClaim/a-v, save: claim}
    - {get: "PersistentVolume/${claim.spec.volumeName}", save: volume}
    - {get: "StorageClass/${claim.spec.storageClassName}", save: usual}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - if: has(volume.spec.csi)
      steps:
        - if: usual.volumeBindingMode == 'WaitForFirstConsumer'
          expect: claim.metadata.annotations['volume.kubernetes.io/selected-node'] == pod.spec.nodeName
          cites: "5259bb9abe"
        - get: CSINode/${pod.spec.nodeName}
          expect: self.spec.drivers.exists(d, d.name == volume.spec.csi.driver && d.nodeID != '')
          cites: "3efc8967c9 a38054e40b 95fc2f6133"
        - {get: "CSINode/${pod.spec.nodeName}", save: registered}
        - let:
            keys: ${registered.spec.drivers.filter(d, has(d.topologyKeys) && d.topologyKeys != null).map(d, d.topologyKeys).flatten()}
        - if: size(keys) > 0
          expect: keys.all(k, k in node.metadata.labels)
          cites: "6a2e4793e7"
        - {list: VolumeAttachment, save: listed}
        - let: {attachments: "${listed.items.filter(a, a.spec.source.?persistentVolumeName.orValue('') == volume.metadata.name)}"}
        - if: size(attachments) > 0
          expect: attachments.all(a, a.spec.attacher == volume.spec.csi.driver && a.status.attached)
          cites: "3993600456 868a93f826 c437185668"
    - {delete: Pod/a}
    - {get: "PersistentVolume/${claim.spec.volumeName}", wait: 180s, status: 404}
