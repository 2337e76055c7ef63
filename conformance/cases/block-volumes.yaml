# Volumes on block devices. A pod attaches a loop device to a file, and marks it to be
# detached when its last user ends. Volumes name it through a link that goes with that pod, so they never find a device that was reused.
- id: documented/block-volumes/raw-local-device
  then: A local volume in the mode Block reaches a container and an ephemeral container as a device, whose content is untouched.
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
    - let: {megabytes: 1}
    - &device
      note: a device that is full of the letter x
      steps:
        - create: Pod/disk
          with:
            spec: {nodeName: "${node}", volumes: [{name: e, emptyDir: {}}]}
            spec.containers.c:
              securityContext: {privileged: true, runAsUser: 0}
              volumeMounts: [{name: e, mountPath: /e}]
              args: [loop-device, /e/device, "${string(megabytes)}"]
        - {get: Pod/disk, wait: 60s, has: {status.phase: Running}, save: disk, otherwise: the node has no loop devices}
        - {logs: Pod/disk, wait: true, expect: "self.text.contains('ready /dev/')", save: made, otherwise: the node has no loop devices}
        - {get: "Node/${node}", save: machine}
        - let:
            source: ${made.text.find('ready /dev/.*').substring(6)}
            device: /var/lib/kubelet/pods/${disk.metadata.uid}/volumes/kubernetes.io~empty-dir/e/device
    - let: {volume: {name: a, mode: Block, local: {path: "${device}"}}}
      steps: &local
        - create: PersistentVolume/${own}-${volume.name}
          with:
            spec: {csi: null, volumeMode: "${volume.mode}", local: "${volume.local}"}
            spec.nodeAffinity.required.nodeSelectorTerms: &here
              - matchExpressions:
                  - {key: kubernetes.io/hostname, operator: In, values: ["${machine.metadata.labels['kubernetes.io/hostname']}"]}
        - create: PersistentVolumeClaim/${volume.name}
          with: {spec: {volumeName: "${own}-${volume.name}", volumeMode: "${volume.mode}"}}
        - {get: "PersistentVolumeClaim/${volume.name}", wait: 60s, has: {status.phase: Bound}}
    - &raw
      create: Pod/a
      with:
        spec: {nodeName: "${node}", volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}
        spec.containers.c: {securityContext: &root {runAsUser: 0}, volumeDevices: [{name: v, devicePath: /dev/raw}]}
    - cites: "f3d0f31f3a 9e06ea16f3 e24946581e b34dc9481a"
      steps: &untouched
        - &running {get: Pod/a, wait: 90s, has: {status.phase: Running}}
        - {exec: Pod/a, run: [files, /dev/raw], expect: "self.output.startsWith('/dev/raw: mode 60')"}
        - {exec: Pod/a, run: [cat, /dev/raw], expect: &letters "size(self.output) == 1048577 && self.output.replace('x', '') == '\\n'"}
    - update: Pod/a/ephemeralcontainers
      with:
        spec.ephemeralContainers:
          - {name: e, image: test, imagePullPolicy: IfNotPresent, securityContext: *root, volumeDevices: [{name: v, devicePath: /dev/other}]}
    - cites: "3bfb25f933"
      steps:
        - {get: Pod/a, wait: 60s, expect: "has(self.status.ephemeralContainerStatuses[0].state.running)"}
        - {exec: Pod/a, container: e, run: [files, /dev/other], expect: "self.output.startsWith('/dev/other: mode 60')"}
        - {exec: Pod/a, container: e, run: [cat, /dev/other], expect: *letters}
    - each: [a]
      steps: &remove
        - {delete: "Pod/${item}"}
        - {get: "Pod/${item}", wait: 90s, status: 404}

- id: documented/block-volumes/raw-csi-device
  then: The same claim and pod get a raw device from a CSI driver, which is asked for block access.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - let: {megabytes: 1, driver: "${own}.example.com"}
    - *device
    - {create: "CSIDriver/${driver}", from: {spec: {attachRequired: false}}}
    - plugin: calls
      options: {pod: plugin, socket: "/var/lib/kubelet/plugins_registry/${driver}", while: "true"}
      answer:
        GetInfo: {type: CSIPlugin, name: "${driver}", supported_versions: [1.0.0]}
        NodeGetInfo: {node_id: a}
        NodePublishVolume: "{'run': size(calls.NodePublishVolume) > 1 ? ['true'] : ['link', device, request.target_path]}"
        NodeUnpublishVolume: "{'run': ['remove', request.target_path]}"
    - {get: "CSINode/${node}", wait: 60s, expect: "self.spec.drivers.exists(d, d.name == driver)"}
    - {create: "PersistentVolume/${own}-a", with: {spec.volumeMode: Block}}
    - {create: PersistentVolumeClaim/a, with: {spec: {volumeName: "${own}-a", volumeMode: Block}}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - *raw
    - cites: "010ab7c184 357f4052f0"
      steps:
        - steps: *untouched
        - expect: calls.NodePublishVolume.all(r, has(r.volume_capability.block))
    - {each: [a], steps: *remove}

- id: documented/block-volumes/empty-device-is-formatted
  then: >-
    An empty device in the mode Filesystem gets a file system before its first mount, and keeps it. As a generic ephemeral volume,
    it holds no more than its size.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - let: {megabytes: 4}
    - *device
    - {let: {volume: {name: a, mode: Filesystem, local: {path: "${device}"}}}, steps: *local}
    - &mounting
      create: Pod/a
      with:
        spec: {nodeName: "${node}", volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]}
        spec.containers.c: {securityContext: *root, volumeMounts: [{name: v, mountPath: /v}]}
    - cites: &formatted "0d5e6ca73b 7a3996f807 a681d84021 16710028cb 790113fbba"
      steps:
        - *running
        - &mounts {exec: Pod/a, run: [cat, /proc/mounts], expect: "self.output.contains(source + ' /v ')"}
        - {exec: Pod/a, run: [write, /v/file, text], has: {exitCode: 0}}
    - {each: [a], steps: *remove}
    - *mounting
    - *running
    - {exec: Pod/a, run: [cat, /v/file], has: {output: "text\n"}, cites: *formatted}
    - {each: [a], steps: *remove}
    - note: the same device as a raw volume
      steps:
        - {let: {volume: {name: raw, mode: Block, local: {path: "${device}"}}}, steps: *local}
        - create: Pod/a
          with:
            spec: {nodeName: "${node}", volumes: [{name: v, persistentVolumeClaim: {claimName: raw}}]}
            spec.containers.c.volumeDevices: [{name: v, devicePath: /dev/raw}]
        - *running
        - {exec: Pod/a, run: [files, /dev/raw], expect: "self.output.startsWith('/dev/raw: mode 60')", cites: "790113fbba"}
    - {each: [a], steps: *remove}
    - create: PersistentVolume/${own}-b
      with: {spec: {csi: null, local: {path: "${device}"}}, spec.nodeAffinity.required.nodeSelectorTerms: *here}
    - create: Pod/a
      with:
        spec.nodeName: ${node}
        spec.volumes:
          - name: v
            ephemeral:
              volumeClaimTemplate: {spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 4Mi}}}}
        spec.containers.c: {args: [fill, /v/large, --megabytes=8], securityContext: *root, volumeMounts: [{name: v, mountPath: /v}]}
    - *running
    - {logs: Pod/a, wait: true, expect: "self.text.contains('/v/large: ')", cites: "9d97fae5da"}
    - exec: Pod/a
      run: [files, /v/large]
      expect: "cel.bind(n, int(self.output.find('size [0-9]+').substring(5)), n > 0 && n <= 4194304)"
      cites: "9d97fae5da"
    - {each: [a], steps: *remove}

- id: documented/block-volumes/type-of-the-file-system
  then: A local volume on a device is mounted with its fsType. One on a directory ignores that field.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - {exec: Pod/plugin, run: [cat, /proc/filesystems], expect: "self.output.contains('ext3')", otherwise: the node has no ext3}
    - let: {megabytes: 4}
    - *device
    - {let: {volume: {name: a, mode: Filesystem, local: {path: "${device}", fsType: ext3}}}, steps: *local}
    - *mounting
    - {<<: *running,
       otherwise: "the pod with an ext3 volume does not run, as on a node that cannot make that file system", setting: node/mkfs.ext3}
    - {<<: *mounts, expect: "self.output.contains(source + ' /v ext3 ')", cites: "435449a0d2 a3b47be58b e400086324"}
    - let: {volume: {name: b, mode: Filesystem, local: {path: "${device.replace('/device', '')}", fsType: unknown}}}
      steps: *local
    - create: Pod/b
      with:
        spec: {nodeName: "${node}", volumes: [{name: v, persistentVolumeClaim: {claimName: b}}]}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - {<<: *running, get: Pod/b, cites: "a3b47be58b e400086324"}
    - {exec: Pod/b, run: [files, /v/device], has: {exitCode: 0}, cites: "a3b47be58b e400086324"}
    - {each: [a, b], steps: *remove}
