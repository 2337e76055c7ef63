# In the first cases, the pod `observer` mounts the directory in which the kubelet keeps the volumes of another pod of the case.
- id: documented/node-volumes/local-copies-come-and-go
  then: >-
    The kubelet keeps an emptyDir and the files of a ConfigMap, a Secret and the downward API on the node before any container starts,
    and removes them when the pod is deleted or evicted.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  bundled: &elsewhere keeps the volumes of pods in another directory than /var/lib/kubelet
  steps:
    - {create: ConfigMap/a, with: {data.key: plain}}
    - {create: Secret/a, with: {stringData.key: hidden}}
    - create: Pod/a
      with: &waiting
        spec.initContainers: [{name: never, image: "${missingImage}", imagePullPolicy: Never}]
        spec.containers.c.volumeMounts: "${['scratch', 'map', 'secret', 'facts'].map(v, {'name': v, 'mountPath': '/' + v})}"
        spec.volumes:
          - {name: scratch, emptyDir: {}}
          - {name: map, configMap: {name: a}}
          - {name: secret, secret: {secretName: a}}
          - {name: facts, downwardAPI: {items: [{path: key, fieldRef: {fieldPath: metadata.namespace}}]}}
    - &stuck {get: Pod/a, wait: 60s, expect: "self.status.initContainerStatuses.exists(c, c.state.waiting.reason.contains('Pull'))",
       save: a}
    - {create: Pod/b, with: [*waiting, {spec.nodeName: "${a.spec.nodeName}"}]}
    - {<<: *stuck, get: Pod/b, save: b}
    - create: Pod/observer
      with:
        spec.nodeName: ${a.spec.nodeName}
        spec.volumes: >-
          ${[a, b].map(p, {'name': p.metadata.name, 'hostPath': {'path': '/var/lib/kubelet/pods/' + p.metadata.uid, 'type': 'Directory'}})}
        spec.containers.c.volumeMounts: "${['a', 'b'].map(p, {'name': p, 'mountPath': '/' + p, 'mountPropagation': 'HostToContainer'})}"
    - &observing
      get: Pod/observer
      wait: 60s
      has: {status.containerStatuses.c.ready: true}
      otherwise: a pod that mounts /var/lib/kubelet does not run, as with another --root-dir of the kubelet
      setting: root-dir
    - each: [a, b]
      let: {at: "/${item}/volumes/kubernetes.io~"}
      exec: Pod/observer
      steps:
        - {run: [write, "${at}empty-dir/scratch/key", kept], has: {exitCode: 0}, cites: "40902be05a 2466e17092"}
        - run: [cat, "${at}configmap/map/key", "${at}secret/secret/key", "${at}downward-api/facts/key"]
          has: {output: "plain\nhidden\n${ns}\n"}
          cites: "2466e17092"
    - {delete: Pod/a}
    - {create: Pod/b/eviction, from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: b}}}
    - each: [a, b]
      let: {at: "/${item}/volumes/kubernetes.io~"}
      exec: Pod/observer
      run: [files, "${at}${item}/key"]
      wait: 120s
      has: {output: "${at}${item}/key: none\n"}
      steps:
        - {each: [empty-dir/scratch], cites: "8de5777062 2e75f1bba6 2466e17092"}
        - {each: [secret/secret], cites: "06aa0405d8 2e75f1bba6 2466e17092"}
        - {each: [configmap/map, downward-api/facts], cites: "2e75f1bba6 2466e17092"}

- id: documented/node-volumes/read-only-and-submounts
  then: >-
    A read-only mount leaves the mounts below it writable, unless it is recursively read-only. If the runtime cannot make it so,
    IfPossible has no effect, and a container with Enabled does not start.
  since: "1.33"
  needs: [nodes, real-containers]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - &submount
      create: Pod/a
      with: {spec.volumes: [{name: inner, emptyDir: {medium: Memory}}], spec.containers.c.volumeMounts: [{name: inner, mountPath: /v}]}
    - &ready {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.ready: true}, save: a}
    - {get: "Node/${a.spec.nodeName}", save: node}
    - let:
        supported: >-
          ${node.status.?runtimeHandlers.orValue([]).exists(h, h.?name.orValue('') == a.spec.?runtimeClassName.orValue('') &&
          h.?features.?recursiveReadOnlyMounts.orValue(false))}
    - with: &outer
        spec.nodeName: ${a.spec.nodeName}
        spec.volumes: [{name: v, hostPath: {path: "/var/lib/kubelet/pods/${a.metadata.uid}/volumes/kubernetes.io~empty-dir",
          type: Directory}}]
      steps:
        - create: Pod/observer
          with:
            spec.containers.c.volumeMounts:
              - {name: v, mountPath: /unset, readOnly: true}
              - {name: v, mountPath: /disabled, readOnly: true, recursiveReadOnly: Disabled}
              - {name: v, mountPath: /possible, readOnly: true, recursiveReadOnly: IfPossible}
        - create: Pod/enabled
          with: {spec.containers.c.volumeMounts: [{name: v, mountPath: /enabled, readOnly: true, recursiveReadOnly: Enabled}]}
          steps:
            - each: [{readOnly: false}, {mountPropagation: HostToContainer}]
              dry: true
              with: {spec.containers.c.volumeMounts.v: "${item}"}
              invalid: spec.containers[0].volumeMounts
              cites: "ca0677c0e9"
            - {status: 200}
    - *observing
    - exec: Pod/observer
      steps:
        - {each: [unset, disabled, possible], run: [write, "/${item}/file", a], has: {exitCode: 1}, cites: "8045c32730 2e38ab9b6c"}
        - {run: [write, /unset/inner/file, a], has: {exitCode: 0}, cites: "62da31fc2c 8045c32730"}
        - {run: [write, /disabled/inner/file, a], has: {exitCode: 0}, cites: "8045c32730 30deab8f9f"}
        - {run: [cat, /possible/inner/file], has: {output: "a\n"}}
        - {run: [write, /possible/inner/file, a], has: {exitCode: "${supported ? 1 : 0}"}, cites: "2e38ab9b6c 518beefd49"}
    - if: supported
      cites: "82cdca3df1 31a3a1466e"
      steps:
        - {get: Pod/enabled, wait: 60s, has: {status.containerStatuses.c.ready: true}}
        - {exec: Pod/enabled, run: [cat, /enabled/inner/file], has: {output: "a\n"}}
        - {exec: Pod/enabled, each: [file, inner/file], run: [write, "/enabled/${item}", a], has: {exitCode: 1}}
    - if: "!supported"
      get: Pod/enabled
      wait: 60s
      stays: 2s
      expect: >-
        self.status.phase == 'Failed' && has(self.status.message) ||
        self.status.containerStatuses.exists(c, c.name == 'c' && has(c.state.waiting.message))
      cites: "ca0677c0e9 31a3a1466e"

- id: documented/node-volumes/propagation-is-recursive
  then: The propagation mode of a mount also holds for the mounts below it, which are private, slaves or shared.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *submount
    - *ready
    - create: Pod/observer
      with:
        - *outer
        - spec.containers:
            - {name: c, image: test, volumeMounts: [{name: v, mountPath: /v, mountPropagation: None}]}
            - {name: slave, image: test, volumeMounts: [{name: v, mountPath: /v, mountPropagation: HostToContainer}]}
            - name: shared
              image: test
              securityContext: {privileged: true}
              volumeMounts: [{name: v, mountPath: /v, mountPropagation: Bidirectional}]
    - *observing
    - {get: Pod/observer, wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - each: [/v, /v/inner]
      exec: Pod/observer
      run: [cat, /proc/self/mountinfo]
      steps:
        - {expect: "self.output.matches(' ' + item + ' [^ ]+ - ')", cites: "b96800e2b6"}
        - container: slave
          expect: "self.output.matches(' ' + item + ' [^ ]+ master:[0-9]+ (propagate_from:[0-9]+ )?- ')"
          save: slave
          cites: "c81fced6d7 78f9d762ef"
        - container: shared
          let: {group: "${slave.output.find(' ' + item + ' [^ ]+ master:[0-9]+').split('master:')[1]}"}
          expect: "self.output.matches(' ' + item + ' [^ ]+ shared:' + group + ' ')"
          cites: "b391478b99 ccb7a668a1"

- id: documented/node-volumes/host-path-on-two-nodes
  then: >-
    Pods on two nodes can mount a volume for many nodes, for writing or only for reading. If it is a hostPath volume, each node has
    its own data.
  needs: [nodes>=2, real-containers]
  leaveAlone: [security]
  bundled: has nodes that share the files of one machine
  steps:
    - each: [[writable, ReadWriteMany], [readable, ReadOnlyMany]]
      with: {spec.accessModes: ["${item[1]}"]}
      steps:
        - create: PersistentVolume/${own}-${item[0]}
          with: {spec: {csi: null, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}}
        - {create: "PersistentVolumeClaim/${item[0]}", with: {spec.volumeName: "${own}-${item[0]}"}}
    - create: Pod/a
      with: &many
        spec.volumes:
          - {name: writable, persistentVolumeClaim: {claimName: writable}}
          - {name: readable, persistentVolumeClaim: {claimName: readable, readOnly: true}}
        spec.containers.c.volumeMounts: [{name: writable, mountPath: /writable}, {name: readable, mountPath: /readable}]
    - *ready
    - {exec: Pod/a, run: [write, /writable/a, a], has: {exitCode: 0}, cites: "54bedd5bbd"}
    - create: Pod/b
      with:
        - *many
        - spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
            - matchFields: [{key: metadata.name, operator: NotIn, values: ["${a.spec.nodeName}"]}]
    - {get: Pod/b, wait: 60s, has: {status.containerStatuses.c.ready: true}, cites: "54bedd5bbd 097b6e19ef"}
    - {exec: Pod/b, run: [files, /writable/a], has: {output: "/writable/a: none\n"}, cites: "a777f53345"}
    - each: [a, b]
      exec: Pod/${item}
      steps:
        - {run: [write, "/writable/${item}", text], has: {exitCode: 0}, cites: "54bedd5bbd a777f53345"}
        - {run: [cat, "/readable/${item}"], has: {output: "text\n"}, cites: "097b6e19ef a777f53345"}
        - {run: [write, "/readable/${item}", text], has: {exitCode: 1}, cites: "097b6e19ef"}

- id: documented/node-volumes/single-pod-mode-without-csi
  then: A hostPath volume with the access mode ReadWriteOncePod is bound and mounted, and keeps a second pod from being scheduled.
  contradicts: "f3b098f870"
  correction: The mode is accepted for other volume types too, and the scheduler enforces it for them.
  needs: [nodes]
  leaveAlone: [security]
  steps:
    - with: {spec.accessModes: [ReadWriteOncePod]}
      steps:
        - {create: "PersistentVolume/${own}", with: {spec: {csi: null, hostPath: {path: /tmp}}}}
        - {create: PersistentVolumeClaim/a}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - create: Pod/a
      with: &claimed
        spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
    - *ready
    - {create: Pod/b, with: *claimed}
    - {get: Pod/b, wait: 60s, has: {status.conditions.PodScheduled.status: "False"}}

- id: documented/node-volumes/mount-options
  then: A local volume is mounted with each option of its list.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  bundled: applies only the mount option ro
  steps:
    - &directory
      create: Pod/a
      with:
        spec.volumes: [{name: v, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - *ready
    - &node {get: "Node/${a.spec.nodeName}", save: node}
    - let:
        changes:
          plain: {}
          field: {spec.mountOptions: [ro, noexec]}
    - &local
      each: ${changes.map(n, n)}
      steps:
        - create: PersistentVolume/${own}-${item}
          with:
            - spec: {csi: null, local: {path: "/tmp/${own}"}}
              spec.nodeAffinity.required.nodeSelectorTerms:
                - matchExpressions:
                    - {key: kubernetes.io/hostname, operator: In, values: ["${node.metadata.labels['kubernetes.io/hostname']}"]}
            - ${changes[item]}
        - {create: "PersistentVolumeClaim/${item}", with: {spec.volumeName: "${own}-${item}"}}
    - &mounts
      create: Pod/b
      with:
        spec.volumes: "${changes.map(v, {'name': v, 'persistentVolumeClaim': {'claimName': v}})}"
        spec.containers.c.volumeMounts: "${changes.map(v, {'name': v, 'mountPath': '/' + v})}"
    - &mounted {get: Pod/b, wait: 60s, has: {status.containerStatuses.c.ready: true}}
    - {exec: Pod/b, run: [write, /plain/file, ""], has: {exitCode: 0}}
    - create: Pod/observer
      note: runc 1.4 does not pass these options on to a container, so the node's own mount is read
      with: {spec: {nodeName: "${a.spec.nodeName}", hostPID: true}}
    - {get: Pod/observer, wait: 60s, has: {status.phase: Running}}
    - exec: Pod/observer
      run: [cat, /proc/1/mountinfo]
      let: {mount: "local-volume/${own}-field [^ ]+"}
      expect: self.output.matches(mount)
      otherwise: a pod does not see the mounts of its kubelet
      setting: node/host-path-access
    - exec: Pod/observer
      run: [cat, /proc/1/mountinfo]
      expect: sets.contains(self.output.find(mount).split(' ')[1].split(','), ['ro', 'noexec'])
      cites: "4ac867f911"

- id: documented/node-volumes/annotation-for-mount-options
  then: The old annotation for mount options is accepted for an NFS volume, but not for a CSI or a local volume, which have the field.
  contradicts: "9ee648998d"
  correction: The annotation is still accepted for some in-tree types, such as nfs and iscsi. A csi or local volume with it is rejected.
  steps:
    - create: PersistentVolume/${own}
      dry: true
      with:
        metadata.annotations: {volume.beta.kubernetes.io/mount-options: ro}
        spec.nodeAffinity.required.nodeSelectorTerms: [{matchExpressions: [{key: "${own}", operator: Exists}]}]
      steps:
        - {with: {spec: {csi: null, nfs: {server: kubeproof.invalid, path: /a}}}, status: 200}
        - each: [{}, {csi: null, local: {path: /a}}]
          with: {spec: "${item}"}
          steps:
            - {invalid: metadata.annotations}
            - {with: {metadata.annotations: null, spec.mountOptions: [ro]}, status: 200}

- id: documented/node-volumes/invalid-option-of-a-directory
  then: A local volume that is a directory is mounted although its mount option does not exist.
  contradicts: "e482b062f8 5afeab454d"
  correction: >-
    Mount options are not validated. An invalid one fails the mount only if the file system reads it. The bind mount of a local directory
    ignores it.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - *directory
    - *ready
    - *node
    - let: {changes: {invalid: {spec.mountOptions: [no-such-option]}}}
    - *local
    - *mounts
    - *mounted

- id: documented/node-volumes/git-repo-is-disabled
  then: A pod with a gitRepo volume does not start, although its repository is on its node.
  since: "1.33"
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - note: two directories and the file HEAD are an empty repository
      create: Pod/a
      with:
        spec.volumes: "${['', '/objects', '/refs'].map(d, {'name': 'v' + d.replace('/', '-'),
          'hostPath': {'path': '/tmp/' + own + d, 'type': 'DirectoryOrCreate'}})}"
        spec.containers.c.volumeMounts: "${['v', 'v-objects', 'v-refs'].map(v, {'name': v, 'mountPath': '/' + v})}"
    - *ready
    - {exec: Pod/a, run: [write, /v/HEAD, "ref: refs/heads/main\n"], has: {exitCode: 0}}
    - with: {spec.nodeName: "${a.spec.nodeName}", spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]}
      steps:
        - create: Pod/git
          with: {spec.volumes: [{name: v, gitRepo: {repository: "/tmp/${own}"}}]}
          otherwise: a pod with a gitRepo volume is rejected, as by an admission policy
          setting: validating-admission
        - {create: Pod/b, with: {spec.volumes: [{name: v, emptyDir: {}}]}}
    - *mounted
    - {get: Pod/git, stays: 5s, expect: "self.status.phase in ['Pending', 'Failed']", cites: "5178cf942d"}

- id: documented/node-volumes/static-pods-refer-to-no-objects
  then: A static pod does not run if it refers to a ConfigMap, a Secret, a ServiceAccount or a claim, although these exist.
  since: "1.34"
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: does not serve the kubelet's configuration
  steps:
    - {create: ConfigMap/a, with: {data.key: a}}
    - {create: Secret/a, with: {stringData.key: a}}
    - {create: ServiceAccount/a}
    - {create: "PersistentVolume/${own}", with: {spec: {csi: null, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}}}
    - {create: PersistentVolumeClaim/a}
    - note: this pod makes the objects readable for its node
      create: Pod/a
      with:
        spec.serviceAccountName: a
        spec.containers.c.envFrom: [{configMapRef: {name: a}}, {secretRef: {name: a}}]
        spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - *ready
    - request: GET /api/v1/nodes/${a.spec.nodeName}/proxy/configz
      expect: self.body.kubeletconfig.staticPodPath != ''
      save: config
      otherwise: the kubelet does not show a directory for static pods
    - let:
        kinds:
          map-variable: ["envFrom: [{configMapRef: {name: a}}],", "", ""]
          secret-variable: ["env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: key}}}],", "", ""]
          map-volume: ["", "{name: w, configMap: {name: a}},", ""]
          secret-volume: ["", "{name: w, secret: {secretName: a}},", ""]
          claim: ["", "{name: w, persistentVolumeClaim: {claimName: a}},", ""]
          account: ["", "", "serviceAccountName: a,"]
          control: ["", "", ""]
        manifest: |
          apiVersion: v1
          kind: Pod
          metadata: {name: NAME, namespace: "${ns}"}
          spec: {PART2 terminationGracePeriodSeconds: 1, volumes: [PART1 {name: v, hostPath: {path: "/tmp/${own}"}}],
            containers: [{PART0 name: c, image: "${image}", imagePullPolicy: Never, args: [hold, /v/NAME, runs],
            volumeMounts: [{name: v, mountPath: /v}]}]}
    - note: each container removes its manifest when it is stopped
      create: Pod/b
      with:
        spec.nodeName: ${a.spec.nodeName}
        spec.terminationGracePeriodSeconds: 30
        spec.volumes: [{name: v, hostPath: {path: "${config.body.kubeletconfig.staticPodPath}", type: DirectoryOrCreate}}]
        spec.containers: >-
          ${kinds.map(k, {'name': k, 'image': 'test', 'volumeMounts': [{'name': 'v', 'mountPath': '/v'}],
          'args': ['hold', '/v/' + own + '-' + k + '.yaml', manifest.replace('NAME', k)
          .replace('PART0', kinds[k][0]).replace('PART1', kinds[k][1]).replace('PART2', kinds[k][2])]})}
    - {get: Pod/b, wait: 90s, has: {status.conditions.Ready.status: "True"},
       otherwise: a pod that writes into the directory of static pods does not become ready, setting: node/host-path-access}
    - {exec: Pod/a, run: [cat, /v/control], wait: 90s, has: {output: "runs\n"},
       otherwise: the node runs no static pod from that directory, setting: kubelet/static-pods}
    - exec: Pod/a
      run: [files, "/v/${item}"]
      has: {output: "/v/${item}: none\n"}
      steps:
        - {each: [map-variable], stays: 25s, cites: "25c2507453 29b826b7af"}
        - {each: [map-volume, secret-variable, secret-volume], cites: "25c2507453 29b826b7af"}
        - {each: [claim, account], cites: "25c2507453"}
    - {delete: Pod/b}
    - {exec: Pod/a, run: [files, /v/control], wait: 90s, has: {output: "/v/control: none\n"}, note: clean up}

- id: documented/node-volumes/layer-and-log-count-together
  then: A pod is evicted when the writable layer and the log of one container together exceed its limit, and not for either alone.
  needs: [nodes, real-containers, fast-time]
  leaveAlone: [resources, security]
  steps:
    - create: Pod/${item[0]}
      each: [[a, 2], [layer, 2], [log, 0]]
      with:
        spec.restartPolicy: Never
        spec.containers.c: {args: [fill, /tmp/file, "--megabytes=${item[1]}"], resources: {limits: {ephemeral-storage: 3584Ki}}}
        spec.containers.1: {name: d, image: test, resources: {limits: {ephemeral-storage: 64Mi}}}
    - {get: "Pod/${item}", each: [layer, log], wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - *ready
    - request: GET /api/v1/nodes/${a.spec.nodeName}/proxy/stats/summary
      expect: self.body.node.fs.capacityBytes == self.body.node.runtime.imageFs.capacityBytes
      otherwise: the node does not show that the writable layers are on the kubelet's file system
    - note: two megabytes go to the output of the container's first process
      let: {x8: xxxxxxxx}
      each: [log, a]
      exec: Pod/${item}
      run: [repeat, "64", write, /proc/1/fd/1, "${x8.replace('x', x8).replace('x', x8).replace('x', x8).replace('x', x8)}\n"]
    - {get: Pod/a, wait: 240s, expect: "self.status.phase in ['Failed', 'Succeeded']", cites: "be737e7596"}
    - {list: Event, fields: "involvedObject.name=a,reason=Evicted", wait: true, expect: size(self.items) > 0, cites: "be737e7596"}
    - {get: "Pod/${item}", each: [layer, log], has: {status.phase: Running}}

- id: documented/node-volumes/empty-dir-is-within-the-limit
  then: The ephemeral storage of a pod is the sum of its containers' amounts, to which the size limit of its emptyDir adds nothing.
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        spec.schedulingGates: [{name: example.com/a}]
        spec.volumes: [{name: v, emptyDir: {sizeLimit: 500Mi}}]
        spec.containers:
          - &half
            name: c
            image: test
            resources: {requests: {ephemeral-storage: 2Gi}, limits: {ephemeral-storage: 4Gi}}
            volumeMounts: [{name: v, mountPath: /v}]
          - {<<: *half, name: d}
      expect: size(self.spec.containers) == 2 && !has(self.spec.initContainers)
      otherwise: the pod has further containers, which admission may have added
      setting: mutating-admission
    - {create: ResourceQuota/a, from: {spec: {hard: {requests.ephemeral-storage: 1Ti, limits.ephemeral-storage: 1Ti}}}}
    - get: ResourceQuota/a
      wait: 60s
      has: {status.used: {requests.ephemeral-storage: 4Gi, limits.ephemeral-storage: 8Gi}}
      cites: "2e1e862aaa"
