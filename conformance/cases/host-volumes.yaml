- id: documented/host-volumes/created-and-exposed
  then: A hostPath volume creates a missing directory or file with fixed modes, and exposes what is on the node, also through a link.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - &first
      create: Pod/a
      with:
        spec.volumes: [{name: v, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - &running {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - exec: Pod/a
      run: [files, /v]
      expect: "self.output.matches('^/v: mode 40755 owner 0:0 size [0-9]+\\n(  [.]+\\n)*$')"
      cites: "da68e89061 cd04810320"
    - &write {exec: Pod/a, run: [write, /v/file, text], has: {exitCode: 0}}
    - {exec: Pod/a, run: [link, "/tmp/${own}/file", /v/link], has: {exitCode: 0}}
    - create: Pod/b
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.volumes:
          - {name: new, hostPath: {path: "/tmp/${own}/new", type: FileOrCreate}}
          - {name: old, hostPath: {path: "/tmp/${own}/file", type: FileOrCreate}}
          - {name: file, hostPath: {path: "/tmp/${own}/file", type: File}}
          - {name: link, hostPath: {path: "/tmp/${own}/link"}}
          - {name: any-file, hostPath: {path: "/tmp/${own}/file"}}
          - {name: any-directory, hostPath: {path: "/tmp/${own}"}}
        spec.containers.c.volumeMounts: >-
          ${['new', 'old', 'file', 'link', 'any-file', 'any-directory'].map(v, {'name': v, 'mountPath': '/' + v})}
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - exec: Pod/b
      steps:
        - {run: [files, /new], has: {output: "/new: mode 100644 owner 0:0 size 0\n\n"}, cites: "0ed51e31f7 0ee2e923e0"}
        - {run: [cat, /old], has: {output: "text\n"}, cites: "0ed51e31f7 0ee2e923e0"}
        - {run: [cat, /file], has: {output: "text\n"}, cites: "b7637d4e2a 2e234621aa"}
        - {run: [cat, /link], has: {output: "text\n"}, cites: "032c04fc37"}
        - {run: [cat, /any-file, /any-directory/file], has: {output: "text\ntext\n"}, cites: "f2fbc91e80 4cb1e15854 a02c177468"}

- id: documented/host-volumes/type-is-checked
  then: A pod does not start if its hostPath is not of the given type, or if the parent of a file to create is missing.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - *first
    - *running
    - *write
    - create: Pod/${item[0]}
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.volumes: [{name: v, hostPath: {path: "/tmp/${own}${item[1]}", type: "${item[2]}"}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
      each:
        - [no-file, /none, File]
        - [file, "", File]
        - [socket, /file, Socket]
        - [character, /file, CharDevice]
        - [block, /file, BlockDevice]
        - [parent, /parent/file, FileOrCreate]
        - [create-directory, /file, DirectoryOrCreate]
        - [create-file, "", FileOrCreate]
        - [control, /file, File]
    - {get: Pod/control, wait: 60s, stays: 3s, has: {status.phase: Running}}
    - get: Pod/${item}
      expect: self.status.phase in ['Pending', 'Failed']
      steps:
        - {each: [no-file, file], cites: "b7637d4e2a 2e234621aa"}
        - {each: [socket], cites: "34914b1a08 a5ad2b3016"}
        - {each: [character], cites: "877ef7bec3 d872b731f9"}
        - {each: [block], cites: "76bf6a6bbf 5fb910a14b"}
        - {each: [parent], cites: "fa046d0349"}
        - {each: [create-directory], cites: "f6c4f56c61"}
        - {each: [create-file], cites: "4c9200c289"}
    - {exec: Pod/a, run: [files, /v/parent], has: {output: "/v/parent: none\n"}, cites: "7e100f92a1"}

- id: documented/host-volumes/special-files
  then: A pod starts with a socket and a character device that exist, and does not if a socket or a device is missing.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - <<: *first
      steps: [{with: {spec.containers.c: {args: [relay, --socket=/v/socket], stdin: true}}}]
    - *running
    - {exec: Pod/a, run: [files, /v/socket], wait: true, expect: "self.output.contains('mode 14')"}
    - each: [Socket, CharDevice, BlockDevice]
      create: Pod/${item.lowerAscii()}
      with:
        spec: {nodeName: "${pod.spec.nodeName}", volumes: [{name: v, hostPath: {path: "/tmp/${own}/none", type: "${item}"}}]}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - create: Pod/control
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.volumes:
          - {name: socket, hostPath: {path: "/tmp/${own}/socket", type: Socket}}
          - {name: device, hostPath: {path: /dev/null, type: CharDevice}}
        spec.containers.c.volumeMounts: [{name: socket, mountPath: /socket}, {name: device, mountPath: /device}]
    - {get: Pod/control, wait: 60s, stays: 3s, has: {status.phase: Running}, cites: "34914b1a08 a5ad2b3016 877ef7bec3 d872b731f9"}
    - get: Pod/${item}
      expect: self.status.phase in ['Pending', 'Failed']
      steps:
        - {each: [socket], cites: "34914b1a08 a5ad2b3016"}
        - {each: [chardevice], cites: "877ef7bec3 d872b731f9"}
        - {each: [blockdevice], cites: "76bf6a6bbf 5fb910a14b"}

- id: documented/host-volumes/data-outlives-pods-claims-and-volumes
  then: The data of a retained hostPath PersistentVolume outlasts its pod, its claim and the volume, and a new volume finds it.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - &volume {create: "PersistentVolume/${own}", with: {spec: {csi: null, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}}}
    - {create: PersistentVolumeClaim/a}
    - create: Pod/a
      with: &pod
        spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}, {name: scratch, emptyDir: {}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}, {name: scratch, mountPath: /scratch}]
    - *running
    - *write
    - {exec: Pod/a, run: [write, /scratch/file, text], has: {exitCode: 0}}
    - {delete: Pod/a}
    - {delete: PersistentVolumeClaim/a}
    - {get: "PersistentVolume/${own}", wait: 60s, has: {status.phase: Released}}
    - {delete: "PersistentVolume/${own}"}
    - {get: "PersistentVolume/${own}", wait: 60s, status: 404}
    - *volume
    - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - create: Pod/b
      with:
        - *pod
        - spec.nodeName: ${pod.spec.nodeName}
          spec.volumes.2: {name: host, hostPath: {path: "/tmp/${own}"}}
          spec.containers.c.volumeMounts.2: {name: host, mountPath: /host}
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - exec: Pod/b
      steps:
        - {run: [cat, /host/file], has: {output: "text\n"}, cites: "5ea54629c6 0b23cc50a8 44af2091cc"}
        - {run: [cat, /v/file], has: {output: "text\n"}, cites: "13cdee0835 499eedfbae dc06ae2880 2e75f1bba6"}
        - {run: [files, /scratch/file], has: {output: "/scratch/file: none\n"}, cites: "dc06ae2880"}

- id: documented/host-volumes/pod-makes-a-claim-read-only
  then: A claim for reading and writing is read-only if the pod's volume says so, whatever the mount says.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - each: [closed, both]
      with: {spec.accessModes: [ReadWriteOnce, ReadOnlyMany]}
      steps:
        - create: PersistentVolume/${own}-${item}
          with: {spec: {csi: null, hostPath: {path: "/tmp/${own}-${item}", type: DirectoryOrCreate}}}
        - {create: "PersistentVolumeClaim/${item}", with: {spec.volumeName: "${own}-${item}"}}
    - create: Pod/a
      with:
        spec.volumes:
          - {name: both, persistentVolumeClaim: {claimName: both}}
          - {name: closed, persistentVolumeClaim: {claimName: closed, readOnly: true}}
        spec.containers.c.volumeMounts: "${['both', 'closed'].map(v, {'name': v, 'mountPath': '/' + v, 'readOnly': false})}"
    - *running
    - {exec: Pod/a, run: [write, /both/file, text], has: {exitCode: 0}, cites: "75bcfce973"}
    - {exec: Pod/a, run: [write, /closed/file, text], has: {exitCode: 1}, cites: "d02be58f70 75bcfce973"}

- id: documented/host-volumes/access-mode-does-not-protect
  then: A pod can write to a hostPath PersistentVolume whose only access mode is ReadOnlyMany.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - create: PersistentVolume/${own}
      with: {spec: {csi: null, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}, accessModes: [ReadOnlyMany]}}
    - {create: PersistentVolumeClaim/a, with: {spec.accessModes: [ReadOnlyMany]}}
    - {create: Pod/a, with: *pod}
    - *running
    - {<<: *write, cites: "a2cdb3701e"}

- id: documented/host-volumes/mount-options
  then: A local volume is mounted with the mount options of its PersistentVolume.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - *first
    - *running
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - each:
        - {name: plain, change: {}}
        - {name: field, change: {spec.mountOptions: [ro]}}
      steps:
        - create: PersistentVolume/${own}-${item.name}
          with:
            - spec: {csi: null, local: {path: "/tmp/${own}"}}
              spec.nodeAffinity.required.nodeSelectorTerms:
                - matchExpressions:
                    - {key: kubernetes.io/hostname, operator: In, values: ["${node.metadata.labels['kubernetes.io/hostname']}"]}
            - ${item.change}
        - {create: "PersistentVolumeClaim/${item.name}", with: {spec.volumeName: "${own}-${item.name}"}}
    - create: Pod/b
      with:
        spec.volumes: "${['plain', 'field'].map(v, {'name': v, 'persistentVolumeClaim': {'claimName': v}})}"
        spec.containers.c.volumeMounts: "${['plain', 'field'].map(v, {'name': v, 'mountPath': '/' + v})}"
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - {exec: Pod/b, run: [write, /plain/file, text], has: {exitCode: 0}}
    - {exec: Pod/b, run: [write, /field/file, text], has: {exitCode: 1}, cites: "b4f0e3922d"}

- id: documented/host-volumes/generic-ephemeral-directory
  then: A generic ephemeral volume is a directory of its own pod, and another pod can use its claim like any other.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - create: PersistentVolume/${own}-${item}
      each: [a, b]
      with: {spec: {csi: null, hostPath: {path: "/tmp/${own}-${item}", type: DirectoryOrCreate}}}
    - create: Pod/a
      with: &ephemeral
        spec.volumes:
          - name: v
            ephemeral:
              volumeClaimTemplate: {spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - *running
    - {<<: *write, cites: "830913b032"}
    - create: Pod/b
      with:
        - *ephemeral
        - spec.nodeName: ${pod.spec.nodeName}
          spec.volumes.1: {name: other, persistentVolumeClaim: {claimName: a-v}}
          spec.containers.c.volumeMounts.1: {name: other, mountPath: /other}
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - {exec: Pod/b, run: [files, /v/file], has: {output: "/v/file: none\n"}, cites: "830913b032"}
    - {exec: Pod/b, run: [cat, /other/file], has: {output: "text\n"}, cites: "2fde75e0c3"}
