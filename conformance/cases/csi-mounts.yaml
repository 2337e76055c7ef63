# Mounts and expansions of CSI volumes. As in csi-node-calls.yaml, the cases play the node plugin, the attacher and the resizer.
- id: documented/csi-mounts/delegated-group
  then: >-
    A driver that can set the group of a mount is told the pod's fsGroup. The kubelet then changes neither owner nor mode, under any
    fsGroupChangePolicy, although it does for another driver.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: &elsewhere keeps the directories of its kubelets elsewhere
  steps:
    - &host
      note: a pod with the directory of its kubelet
      steps:
        - create: Pod/plugin
          with:
            spec.volumes: [{name: kubelet, hostPath: {path: /var/lib/kubelet, type: Directory}}]
            spec.containers.c.securityContext: {privileged: true, runAsUser: 0}
            spec.containers.c.volumeMounts: [{name: kubelet, mountPath: /var/lib/kubelet, mountPropagation: HostToContainer}]
        - {get: Pod/plugin, wait: 90s, has: {status.phase: Running}, save: host,
           otherwise: "a pod that mounts /var/lib/kubelet does not run, as with another --root-dir of the kubelet", setting: root-dir}
        - exec: Pod/plugin
          run: [files, "/var/lib/kubelet/pods/${host.metadata.uid}"]
          has: {exitCode: 0}
          otherwise: /var/lib/kubelet lacks the pod's directory, as with another --root-dir of the kubelet
          setting: root-dir
        - let:
            node: ${host.spec.nodeName}
            there: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: ["${host.spec.nodeName}"]}]}]}
    - &plain {let: {info: {node_id: a}, extra: {}, serves: true, publishes: true, expands: true, unpublishes: true}}
    - each: [{name: able, spec: {fsGroupPolicy: File}, can: [VOLUME_MOUNT_GROUP]}, {name: unable, spec: {fsGroupPolicy: File}}]
      steps: &install
        - let: {driver: "${own}.${item.name}"}
          create: CSIDriver/${driver}
          from: {spec: {attachRequired: false, volumeLifecycleModes: [Persistent, Ephemeral]}}
          with: {spec: "${item.spec}"}
        - plugin: ${item.name}
          options: {pod: plugin, socket: "/var/lib/kubelet/plugins_registry/${driver}", while: serves}
          answer:
            GetInfo: {type: CSIPlugin, name: "${driver}", supported_versions: [1.0.0]}
            NodeGetInfo: info
            NodeGetCapabilities:
              capabilities: "${(item.?can.orValue([]) + ['STAGE_UNSTAGE_VOLUME', 'EXPAND_VOLUME']).map(c, {'rpc': {'type': c}})}"
            NodePublishVolume: "{'run': publishes ? ['mkdir', request.target_path] : ['false']}"
            NodeUnpublishVolume: "{'run': [string(unpublishes)]}"
            NodeExpandVolume: "{'run': [string(expands)]}"
        - {get: "CSINode/${node}", wait: 60s, expect: "self.spec.drivers.exists(d, d.name == driver)"}
    - each: [{name: a, driver: able}, {name: b, driver: unable}]
      steps: &bind
        - create: PersistentVolume/${own}-${item.name}
          with: {spec.csi: {driver: "${own}.${item.driver}", volumeHandle: "handle-${item.name}"}, spec: "${extra}"}
        - {create: "PersistentVolumeClaim/${item.name}", with: {spec.volumeName: "${own}-${item.name}"}}
        - {get: "PersistentVolumeClaim/${item.name}", wait: 60s, has: {status.phase: Bound}}
    - let: {volumes: [&claim {name: a, persistentVolumeClaim: {claimName: a}}, {name: b, persistentVolumeClaim: {claimName: b}}]}
    - each: [Always, OnRootMismatch]
      steps:
        - create: Pod/a
          with:
            - &mounts
              spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: ${there}
              spec.volumes: ${volumes}
              spec.containers.c.volumeMounts: "${volumes.map(v, {'name': v.name, 'mountPath': '/' + v.name})}"
            - spec.securityContext: {fsGroup: 2000, fsGroupChangePolicy: "${item}"}
        - &running {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: pod}
        - {exec: Pod/a, run: [files, /b], expect: "self.output.contains('mode 42775 owner 0:2000 ')"}
        - cites: "d7f98ccd90 26becfadd4"
          steps:
            - {exec: Pod/a, run: [files, /a], expect: "self.output.contains('mode 40755 owner 0:0 ')"}
            - expect: (able.NodeStageVolume + able.NodePublishVolume).all(r, r.volume_capability.mount.volume_mount_group == '2000')
        - &remove {steps: [{delete: Pod/a}, {get: Pod/a, wait: 90s, status: 404}]}

- id: documented/csi-mounts/three-kinds-in-one-pod
  then: >-
    One pod has a persistent, a generic ephemeral and an inline volume of a driver. Only the first two are attached and reported as in
    use. The driver gets the mount options.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - {each: [{name: disk, spec: {attachRequired: true}}], steps: *install}
    - let: {extra: {mountOptions: [noatime, nodev]}}
    - {each: [{name: a, driver: disk}], steps: *bind}
    - {create: "PersistentVolume/${own}-b", with: {spec.csi: {driver: "${driver}", volumeHandle: handle-b}}}
    - let:
        volumes:
          - *claim
          - name: b
            ephemeral:
              volumeClaimTemplate: {spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
          - {name: c, csi: {driver: "${driver}"}}
    - &unused {get: "Node/${node}", expect: "!self.status.?volumesInUse.orValue([]).exists(v, v.contains(driver))", cites: "39b67a9fa1"}
    - &pod {create: Pod/a, with: *mounts}
    - {list: VolumeAttachment, wait: 60s, expect: "size(self.items.filter(a, a.spec.attacher == driver)) >= 2", save: requested}
    - each: ${requested.items.filter(a, a.spec.attacher == driver)}
      patch: VolumeAttachment/${item.metadata.name}/status
      body: {status: {attached: true}}
    - {<<: *running, cites: "839a9a2f3b 016fdd5a05"}
    - each: [a, b, c]
      exec: Pod/a
      run: [files, "/${item}"]
      has: {exitCode: 0}
      expect: "disk.NodePublishVolume.exists(r, r.target_path.contains('/' + (item == 'c' ? '' : own + '-') + item + '/'))"
      cites: "839a9a2f3b 016fdd5a05"
    - list: VolumeAttachment
      expect: self.items.filter(a, a.spec.attacher == driver).map(a, a.spec.source.persistentVolumeName).sort() == [own + '-a', own + '-b']
      cites: "0cac8f29c8"
    - expect: >-
        (disk.NodeStageVolume + disk.NodePublishVolume).filter(r, r.volume_id == 'handle-a')
        .all(r, sets.contains(r.volume_capability.mount.mount_flags, ['noatime', 'nodev']))
    - get: Node/${node}
      wait: 60s
      expect: self.status.volumesInUse.filter(v, v.contains(driver)).map(v, v.find('handle-.')).sort() == ['handle-a', 'handle-b']
      cites: "39b67a9fa1"
    - *remove
    - {expect: "disk.NodeUnpublishVolume.exists(r, r.target_path.contains('/c/'))", cites: "016fdd5a05"}
    - {<<: *unused, wait: 90s}
    - {list: VolumeAttachment, wait: 90s, expect: "self.items.all(a, a.spec.attacher != driver)"}

- id: documented/csi-mounts/failed-inline-volume
  then: A pod whose inline volume cannot be made stays on its node, and starts there once the driver succeeds.
  needs: [nodes>=2, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - &disk {each: [{name: disk, spec: {}}], steps: *install}
    - let: {publishes: false, volumes: [{name: a, csi: {driver: "${driver}"}}]}
    - create: Pod/a
      with:
        - *mounts
        - spec.affinity.nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution: null
            preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: "${there.nodeSelectorTerms[0]}"}]
    - {get: Pod/a, wait: 60s, expect: "has(self.spec.nodeName)", save: first}
    - {expect: "first.spec.nodeName == node", inconclusive: the scheduler has preferred another node}
    - {expect: "size(disk.NodePublishVolume) >= 4", wait: 60s}
    - get: Pod/a
      stays: 5s
      has: &same {metadata: {uid: "${first.metadata.uid}", deletionTimestamp: null}, spec.nodeName: "${node}"}
      expect: self.status.phase == 'Pending'
      cites: "a861ff6942"
    - let: {publishes: true}
    - {get: Pod/a, wait: 120s, has: *same, expect: "self.status.phase == 'Running'", cites: "a861ff6942"}
    - *remove

- id: documented/csi-mounts/expansion-at-the-start-and-online
  then: >-
    A file system is expanded when its pod starts, and again while that runs, without a restart. The claim shows the work of the node,
    and a transient error leaves it in progress.
  since: "1.34"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - *disk
    - &class {create: "StorageClass/${own}", from: {provisioner: "${driver}", allowVolumeExpansion: true}}
    - let: {extra: {csi: {fsType: ext4}}, volumes: [*claim]}
    - &bound {each: [{name: a, driver: disk}], steps: *bind}
    - each: [2Gi]
      steps: &grow
        - {patch: PersistentVolumeClaim/a, wait: true, body: {spec: {resources: {requests: {storage: "${item}"}}}}}
        - patch: PersistentVolumeClaim/a/status
          body: {status: {allocatedResources: {storage: "${item}"}, allocatedResourceStatuses: {storage: NodeResizePending}}}
        - {patch: "PersistentVolume/${own}-a", body: {spec: {capacity: {storage: "${item}"}}}}
    - {get: PersistentVolumeClaim/a, stays: 3s, has: {status: {capacity: {storage: 1Gi}, allocatedResourceStatuses: {storage: NodeResizePending}}}}
    - *pod
    - *running
    - {expect: "disk.NodeExpandVolume != []", cites: "87b70116ca"}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.capacity.storage: 2Gi}, cites: "87b70116ca"}
    - let: {expands: false, earlier: "${size(disk.NodeExpandVolume)}"}
    - {watch: PersistentVolumeClaim/a, save: changes}
    - {each: [3Gi], steps: *grow}
    - &nudge {note: a change of the pod saves the wait for its next sync, patch: Pod/a, body: {metadata: {annotations: {at: "${now}"}}}}
    - {expect: "size(disk.NodeExpandVolume) >= earlier + 2", wait: 240s, cites: "87b70116ca"}
    - get: PersistentVolumeClaim/a
      stays: 2s
      has: {status: {capacity: {storage: 2Gi}, allocatedResourceStatuses: {storage: NodeResizeInProgress}}}
      cites: "318c084b9b d40292fa80"
    - expect: changes.all(c, !c.object.status.?allocatedResourceStatuses.?storage.orValue('').matches('Failed|Infeasible'))
      cites: "d40292fa80"
    - let: {expands: true}
    - cites: "87b70116ca 5b87a42f0b"
      steps:
        - {get: PersistentVolumeClaim/a, wait: 240s, has: {status: {capacity: {storage: 3Gi}, allocatedResourceStatuses: null}}}
        - expect: >-
            disk.NodeUnpublishVolume == [] && disk.NodeExpandVolume.exists(r,
            int(r.capacity_range.required_bytes) == 3221225472 && r.volume_path == disk.NodePublishVolume[0].target_path)
        - {get: Pod/a, has: {metadata.uid: "${pod.metadata.uid}", status.phase: Running, status.containerStatuses.c.restartCount: 0}}
    - *remove

- id: documented/csi-mounts/expansion-of-any-file-system
  then: A volume with the file system btrfs is expanded for a pod that is already running.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  contradicts: "3be83866d2 680fdca33c"
  correction: >-
    The driver of a CSI volume decides which file systems it can expand. A file system is expanded when a pod uses its claim for
    reading and writing, and that pod does not have to be new.
  steps:
    - *host
    - *plain
    - *disk
    - *class
    - let: {extra: {csi: {fsType: btrfs}}, volumes: [*claim]}
    - *bound
    - *pod
    - *running
    - {each: [2Gi], steps: *grow}
    - *nudge
    - {get: PersistentVolumeClaim/a, wait: 240s, has: {status.capacity.storage: 2Gi}}
    - expect: disk.NodeExpandVolume.exists(r, r.volume_capability.mount.fs_type == 'btrfs')
    - *remove

- id: documented/csi-mounts/claim-outlasts-the-unmounting
  then: When a StatefulSet that deletes claims is scaled down, a claim is not marked for deletion until its volume has been unmounted.
  since: "1.32"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - *disk
    - {create: "PersistentVolume/${own}", with: {spec.csi.driver: "${driver}"}}
    - create: StatefulSet/a
      with:
        spec.persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
        spec.volumeClaimTemplates:
          - {metadata: {name: v}, spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: ${there}
        spec.template.spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - {<<: *running, get: Pod/a-0}
    - let: {unpublishes: false}
    - {update: StatefulSet/a, with: {spec.replicas: 0}}
    - cites: "c1bb376261"
      steps:
        - {expect: "size(disk.NodeUnpublishVolume) >= 2", wait: 60s}
        - {get: PersistentVolumeClaim/v-a-0, stays: 4s, has: {metadata.deletionTimestamp: null}}
        - {get: "PersistentVolume/${own}", has: {status.phase: Bound}}
        - {let: {unpublishes: true}, get: PersistentVolumeClaim/v-a-0, wait: 120s, status: 404}
    - {expect: "disk.NodeUnstageVolume != []", wait: 60s}

- id: documented/csi-mounts/topology-keys
  then: The topology keys that a driver gives at its registration appear in the CSINode.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - let: {info: {node_id: a, accessible_topology: {segments: {"${own}.disk/zone": a, "${own}.disk/region": b}}}}
    - *disk
    - {get: "CSINode/${node}", save: registered}
    - let: {serves: false}
    - {patch: "Node/${node}", body: {metadata: {labels: {"${driver}/zone": null, "${driver}/region": null}}}}
    - expect: registered.spec.drivers.exists(d, d.name == driver && d.topologyKeys.sort() == [driver + '/region', driver + '/zone'])
      cites: "ebfa887ade"
