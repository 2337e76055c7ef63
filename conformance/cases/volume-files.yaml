- id: documented/volume-files/items-and-modes
  then: Volumes and projections show only the listed keys, with their own or the default mode, which does not apply to directories.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - &config {create: ConfigMap/a, from: {data: {a: first, b: second, c: third}}}
    - &secret {create: Secret/a, from: {stringData: {a: first, b: second, c: third}}}
    - let:
        keys: [{key: a, path: d/a}, {key: b, path: d/b, mode: 292}]
        facts:
          - {path: d/a, fieldRef: {fieldPath: "metadata.labels['a']"}}
          - {path: d/b, mode: 292, fieldRef: {fieldPath: "metadata.labels['b']"}}
        volumes: [config, secret, downward, p-config, p-secret, p-downward]
    - create: Pod/a
      with:
        metadata.labels: {a: first, b: second}
        spec.containers.c.volumeMounts: "${volumes.map(v, {'name': v, 'mountPath': '/' + v})}"
        spec.volumes:
          - {name: config, configMap: {name: a, defaultMode: 256, items: "${keys}"}}
          - {name: secret, secret: {secretName: a, defaultMode: 256, items: "${keys}"}}
          - {name: downward, downwardAPI: {defaultMode: 256, items: "${facts}"}}
          - {name: p-config, projected: {defaultMode: 256, sources: [{configMap: {name: a, items: "${keys}"}}]}}
          - {name: p-secret, projected: {defaultMode: 256, sources: [{secret: {name: a, items: "${keys}"}}]}}
          - {name: p-downward, projected: {defaultMode: 256, sources: [{downwardAPI: {items: "${facts}"}}]}}
    - &running {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - exec: Pod/a
      run: [files, "/${item}/d/.", "/${item}/d/a", "/${item}/d/b", "/${item}/a", "/${item}/b", "/${item}/c"]
      expect:
        - "self.output.matches('/d/a: mode 100400 .*\\nfirst\\n') && self.output.matches('/d/b: mode 100444 .*\\nsecond\\n')"
        - "self.output.matches('/d/.: mode 4[0-7]7[57][57] ')"
        - "['a', 'b', 'c'].all(key, self.output.contains('/' + item + '/' + key + ': none'))"
      steps:
        - {each: [config], cites: "fca1f9c2d5 deeae5992d fba7b6e2d5"}
        - {each: [secret], cites: "b2eb1863cc cac83f736e deeae5992d aa674926a9"}
        - {each: [downward], cites: "5ce10223ab 0d448adf60 f42d40f81c"}
        - {each: [p-config], cites: "8dfb2786ec 8145daf201 fba7b6e2d5"}
        - {each: [p-secret], cites: "8dfb2786ec e4016d7d87 aa674926a9"}
        - {each: [p-downward], cites: "8dfb2786ec 0d448adf60"}

- id: documented/volume-files/missing-keys-and-objects
  then: A pod does not start if a volume or projection lacks its ConfigMap, its Secret or a listed key, unless it is optional.
  needs: [nodes]
  steps:
    - *config
    - *secret
    - let:
        keys: [{key: a, path: a}, {key: none, path: none}]
    - let:
        volumes:
          - {name: config-key, configMap: {name: a, items: "${keys}"}}
          - {name: config, configMap: {name: none}}
          - {name: secret-key, secret: {secretName: a, items: "${keys}"}}
          - {name: secret, secret: {secretName: none}}
          - {name: p-config-key, projected: {sources: [{configMap: {name: a, items: "${keys}"}}]}}
          - {name: p-config, projected: {sources: [{configMap: {name: none}}]}}
          - {name: p-secret-key, projected: {sources: [{secret: {name: a, items: "${keys}"}}]}}
          - {name: p-secret, projected: {sources: [{secret: {name: none}}]}}
    - create: Pod/${item.name}
      each: ${volumes}
      with: {spec.volumes: ["${item}"], spec.containers.c.volumeMounts: [{name: "${item.name}", mountPath: /v}]}
    - create: Pod/a
      with:
        - spec.volumes: ${volumes}
          spec.containers.c.volumeMounts: "${volumes.map(v, {'name': v.name, 'mountPath': '/' + v.name})}"
        - spec.volumes.config-key.configMap.optional: true
          spec.volumes.config.configMap.optional: true
          spec.volumes.secret-key.secret.optional: true
          spec.volumes.secret.secret.optional: true
          spec.volumes.p-config-key.projected.sources.0.configMap.optional: true
          spec.volumes.p-config.projected.sources.0.configMap.optional: true
          spec.volumes.p-secret-key.projected.sources.0.secret.optional: true
          spec.volumes.p-secret.projected.sources.0.secret.optional: true
    - {<<: *running, cites: "3d14653932 aa934b0e00 8171d795cf e0e7433187 99ae1cf118 2146fedc8e 32783fb321 5c5a7ece14"}
    - {get: Pod/config-key, stays: 3s, has: {status.phase: Pending}, cites: "3d14653932 aa934b0e00"}
    - get: Pod/${item}
      has: {status.phase: Pending}
      steps:
        - {each: [config], cites: "aa934b0e00"}
        - {each: [secret-key, secret], cites: "8171d795cf e0e7433187"}
        - {each: [p-config-key, p-config], cites: "99ae1cf118 2146fedc8e"}
        - {each: [p-secret-key, p-secret], cites: "32783fb321 5c5a7ece14"}

- id: documented/volume-files/sources-are-of-the-same-namespace
  then: A projected volume does not find a ConfigMap or a Secret of another namespace.
  needs: [nodes, real-containers]
  steps:
    - {create: "Namespace/${own}"}
    - {create: ConfigMap/other, in: "${own}", from: {data: {config: a}}}
    - {create: Secret/other, in: "${own}", from: {stringData: {secret: a}}}
    - *config
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            projected:
              sources: [{configMap: {name: a}}, {configMap: {name: other, optional: true}}, {secret: {name: other, optional: true}}]
    - *running
    - {exec: Pod/a, run: [cat, /v/a], has: {output: "first\n"}, cites: "bfeee9f7fa"}
    - {exec: Pod/a, run: [files, /v/config, /v/secret], has: {output: "/v/config: none\n/v/secret: none\n"}, cites: "bfeee9f7fa"}

- id: documented/volume-files/read-only-text-and-bytes
  then: ConfigMap, Secret and downward API volumes are read-only, text is in UTF-8, binary data is unchanged, and secrets are in a tmpfs.
  needs: [nodes, real-containers]
  steps:
    - {create: ConfigMap/a, from: {data: {text: "é€"}, binaryData: {latin: 6Q==, ascii: YWJj}}}
    - *secret
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: "${['config', 'secret', 'downward'].map(v, {'name': v, 'mountPath': '/' + v, 'readOnly': false})}"
        spec.volumes:
          - {name: config, configMap: {name: a, defaultMode: 438}}
          - {name: secret, secret: {secretName: a, defaultMode: 438}}
          - {name: downward, downwardAPI: {defaultMode: 438, items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}
    - *running
    - {exec: Pod/a, run: [cat, /config/text], has: {output: "é€\n"}, cites: "1f9ef15e40"}
    - {exec: Pod/a, run: [cat, /config/ascii], has: {output: "abc\n"}, cites: "e7faa22cc7"}
    - {exec: Pod/a, run: [files, /config/..data/latin], expect: "self.output.contains(' size 1\\n')", cites: "e7faa22cc7"}
    - {exec: Pod/a, run: [cat, /downward/name], has: {output: "a\n"}, cites: "5db6c1a760"}
    - exec: Pod/a
      run: [write, "${item}", changed]
      has: {exitCode: 1}
      steps:
        - {each: [/config/text, /config/new], cites: "daba3c67bb"}
        - {each: [/secret/a, /secret/new], cites: "e08ae61d90"}
        - {each: [/downward/name], cites: "5db6c1a760"}
    - {exec: Pod/a, run: [cat, /proc/self/mountinfo], expect: "self.output.matches(' /secret .* - tmpfs ')", cites: "2d6aed167f"}

- id: documented/volume-files/downward-fields
  then: A downward API volume shows five fields of the pod and no others, and CPU in cores and memory in bytes by default.
  needs: [nodes, real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        metadata: {labels: {a: b}, annotations: {c: d}}
        spec.containers.c.resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: "2", memory: 64Mi}}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            downwardAPI:
              items:
                - {path: name, fieldRef: {fieldPath: metadata.name}}
                - {path: namespace, fieldRef: {fieldPath: metadata.namespace}}
                - {path: uid, fieldRef: {fieldPath: metadata.uid}}
                - {path: labels, fieldRef: {fieldPath: metadata.labels}}
                - {path: annotations, fieldRef: {fieldPath: metadata.annotations}}
                - {path: cpu, resourceFieldRef: {containerName: c, resource: limits.cpu}}
                - {path: memory, resourceFieldRef: {containerName: c, resource: limits.memory}}
                - {path: cpu-1, resourceFieldRef: {containerName: c, resource: limits.cpu, divisor: "1"}}
                - {path: memory-1, resourceFieldRef: {containerName: c, resource: limits.memory, divisor: "1"}}
      steps:
        - dry: true
          each: [spec.nodeName, spec.serviceAccountName, status.podIP, status.hostIP, metadata.generation]
          with: {spec.volumes.v.downwardAPI.items.0.fieldRef.fieldPath: "${item}"}
          invalid: spec.volumes
          cites: "f4f537a943"
        - {has: {metadata.name: a}}
    - *running
    - exec: Pod/a
      steps:
        - {run: [cat, /v/name, /v/namespace, /v/uid], has: {output: "a\n${ns}\n${pod.metadata.uid}\n"}, cites: "f4f537a943"}
        - {run: [cat, /v/labels], expect: "'a=\"b\"' in self.output.split('\\n')", cites: "f4f537a943"}
        - {run: [cat, /v/annotations], expect: "'c=\"d\"' in self.output.split('\\n')", cites: "f4f537a943"}
        - run: [cat, /v/cpu, /v/memory, /v/cpu-1, /v/memory-1]
          has: {output: "2\n67108864\n2\n67108864\n"}
          cites: "0ff3e279e7 5f32020840"

- id: documented/volume-files/links-and-sub-paths
  then: The files of a downward API volume are links through "..data", and an update does not reach a mount with a subPath.
  needs: [nodes, real-containers, fast-time]
  steps:
    - create: Pod/a
      with:
        metadata.labels.a: old
        spec.containers.c.volumeMounts:
          - {name: v, mountPath: /v}
          - {name: v, mountPath: /v-part, subPath: labels}
          - {name: p, mountPath: /p}
          - {name: p, mountPath: /p-part, subPath: labels}
        spec.volumes:
          - name: v
            downwardAPI: &facts
              items:
                - {path: labels, fieldRef: {fieldPath: metadata.labels}}
                - {path: annotations, fieldRef: {fieldPath: metadata.annotations}}
          - {name: p, projected: {sources: [{downwardAPI: *facts}]}}
    - *running
    - exec: Pod/a
      run: [inside, /v]
      wait: true
      expect:
        - "['labels', 'annotations'].all(f, self.output.contains('file /v/' + f + ': link to ..data/' + f))"
        - >-
          ['labels', 'annotations'].all(f,
          self.output.contains('file /v/' + self.output.find('/v/..data: link to .+').split(' ')[3] + '/' + f + ': - '))
      cites: "1661be8603 e803d35857 7cb44c39c7"
    - {update: Pod/a, with: {metadata.labels.a: new}}
    - {exec: Pod/a, each: [/v, /p], run: [cat, "${item}/labels"], wait: 150s, expect: "self.output.contains('a=\"new\"')"}
    - exec: Pod/a
      steps:
        - {run: [cat, /v-part], expect: "self.output.contains('a=\"old\"')", cites: "5e0b6bf9d5 371d8eb8ec"}
        - {run: [cat, /p-part], expect: "self.output.contains('a=\"old\"')", cites: "d1c5c4b0b3"}

- id: documented/volume-files/empty-dir-lives-with-its-pod
  then: An emptyDir starts empty and outlasts a restart of a container, whose own files are lost. A new pod gets a new one.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with: &scratch
        spec.containers.c.args: [await, /tmp/end, now]
        spec.containers.c.volumeMounts: "${['disk', 'memory', 'host'].map(v, {'name': v, 'mountPath': '/' + v})}"
        spec.volumes:
          - {name: disk, emptyDir: {}}
          - {name: memory, emptyDir: {medium: Memory}}
          - {name: host, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}
    - *running
    - &empty
      exec: Pod/a
      each: [/disk, /memory]
      run: [files, "${item}"]
      expect: "self.exitCode == 0 && self.output.split('\\n').filter(l, l.startsWith('  ')).all(l, l.trim() in ['.', '..'])"
      cites: "b5c5ab4816 a69e635855 3e5da4307e f9ce261800"
    - {exec: Pod/a, each: [/disk, /memory, /host, /tmp], run: [write, "${item}/f", kept], has: {exitCode: 0}}
    - {exec: Pod/a, run: [cat, /disk/f, /tmp/f], has: {output: "kept\nkept\n"}, cites: "6d13272e25 4b676b37b4"}
    - {exec: Pod/a, run: [write, /tmp/end, now], note: this ends the container}
    - get: Pod/a
      wait: 60s
      expect: "self.status.containerStatuses.exists(c, c.name == 'c' && c.restartCount > 0 && has(c.state.running))"
    - {exec: Pod/a, run: [files, /tmp/f], has: {output: "/tmp/f: none\n"}, cites: "28572f3f9a e0139e6cf7"}
    - {exec: Pod/a, run: [cat, /disk/f, /memory/f, /host/f], has: {output: "kept\nkept\nkept\n"}, cites: "77d849b547 f9ce261800"}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - {create: Pod/a, with: [*scratch, {spec.nodeName: "${pod.spec.nodeName}"}]}
    - *running
    - *empty

- id: documented/volume-files/empty-dir-medium
  then: An emptyDir is by default on the file system of the kubelet's files, and one in memory is a tmpfs of its limit or the pod's.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers.c.resources.limits.memory: 40Mi
        spec.containers.1: {name: d, image: test, resources: {limits: {memory: 24Mi}}}
        spec.containers.c.volumeMounts: "${['disk', 'small', 'large'].map(v, {'name': v, 'mountPath': '/' + v})}"
        spec.volumes:
          - {name: disk, emptyDir: {}}
          - {name: small, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
          - {name: large, emptyDir: {medium: Memory, sizeLimit: 1Gi}}
    - *running
    - {exec: Pod/a, run: [cat, /proc/self/mountinfo], save: mounts}
    - note: the kubelet keeps the hosts file of a pod in its root directory
      expect: >-
        mounts.output.find(' [0-9]+:[0-9]+ [^ ]+ /disk ').split(' ')[1] ==
        mounts.output.find(' [0-9]+:[0-9]+ [^ ]+ /etc/hosts ').split(' ')[1]
      cites: "0dc2fdb491 ac52981415 7853341010 3e5da4307e"
    - {expect: "mounts.output.matches(' /small .* - tmpfs .*size=8192k')", cites: "6671791cbf 604f5a2b16 3e5da4307e"}
    - if: "!has(pod.spec.overhead) && size(pod.spec.containers) == 2 && !has(pod.spec.initContainers)"
      expect: "mounts.output.matches(' /large .* - tmpfs .*size=65536k')"
      cites: "604f5a2b16"

- id: documented/volume-files/memory-volume-without-a-size
  then: A memory volume without a size, in a pod without limits, is as large as the allocatable memory of the node.
  needs: [nodes, real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with: {spec.containers.c.volumeMounts: [{name: v, mountPath: /v}], spec.volumes: [{name: v, emptyDir: {medium: Memory}}]}
    - *running
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - exec: Pod/a
      if: "!pod.spec.containers.all(c, c.?resources.?limits.?memory.hasValue())"
      run: [cat, /proc/self/mountinfo]
      note: the kernel rounds to pages
      expect: >-
        [int(self.output.find(' /v .* - tmpfs .*size=[0-9]+').split('size=')[1]) -
        quantity(node.status.allocatable.memory).asInteger() / 1024]
        .all(difference, difference >= -64 && difference <= 64)

- id: documented/volume-files/memory-volume-follows-the-limit
  then: A volume in memory without a size is as large as the memory limit of its pod.
  needs: [nodes, real-containers]
  leaveAlone: [resources]
  contradicts: "4a21a24f85"
  correction: Without a size, a memory-backed volume is as large as the pod's memory limit, or else as the node's allocatable memory.
  steps:
    - create: Pod/a
      with:
        spec.containers.c: {volumeMounts: [{name: v, mountPath: /v}], resources: {limits: {memory: 64Mi}}}
        spec.volumes: [{name: v, emptyDir: {medium: Memory}}]
      expect: "!has(self.spec.overhead) && size(self.spec.containers) == 1 && !has(self.spec.initContainers)"
      otherwise: the pod has an overhead or further containers, which admission may have added
      setting: mutating-admission
    - *running
    - {exec: Pod/a, run: [cat, /proc/self/mountinfo], expect: "self.output.matches(' /v .* - tmpfs .*size=65536k')"}

- id: documented/volume-files/read-only-is-per-mount
  then: A read-only mount keeps only its own container from writing, and the pod's status shows each mount with its recursive mode.
  since: "1.33"
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}, {name: w, emptyDir: {}}]
        spec.containers.c.volumeMounts:
          - {name: v, mountPath: /unset, readOnly: true}
          - {name: v, mountPath: /disabled, readOnly: true, recursiveReadOnly: Disabled}
          - {name: w, mountPath: /possible, readOnly: true, recursiveReadOnly: IfPossible}
        spec.containers.1: {name: writer, image: test, volumeMounts: [{name: v, mountPath: /v}]}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - exec: Pod/a
      cites: "39c5240d42 3a28184dd4"
      steps:
        - {run: [write, /unset/f, reader], has: {exitCode: 1}}
        - {container: writer, run: [write, /v/f, writer], has: {exitCode: 0}}
        - {run: [cat, /unset/f], has: {output: "writer\n"}}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - let:
        supported: >-
          ${node.status.?runtimeHandlers.orValue([]).exists(h, h.?name.orValue('') == '' &&
          h.?features.?recursiveReadOnlyMounts.orValue(false))}
    - get: Pod/a
      has:
        status.containerStatuses.c.volumeMounts.0: {name: v, mountPath: /unset, readOnly: true, recursiveReadOnly: Disabled}
        status.containerStatuses.c.volumeMounts.1: {name: v, mountPath: /disabled, readOnly: true, recursiveReadOnly: Disabled}
        status.containerStatuses.c.volumeMounts.w: {mountPath: /possible, readOnly: true}
        status.containerStatuses.writer.volumeMounts.v: {mountPath: /v, readOnly: null, recursiveReadOnly: null}
      expect: >-
        self.status.containerStatuses.exists(c, c.name == 'c' &&
        c.volumeMounts[2].recursiveReadOnly in (supported ? ['Enabled'] : ['Enabled', 'Disabled']))
      cites: "b2641a7391 87db377d6a e09e536106 ed3218eef7 9ca3c7f320 290971b322 c33b5211f9"

- id: documented/volume-files/volumes-can-be-nested
  then: A volume can be mounted inside another volume.
  contradicts: "c3f2d93988"
  correction: The mount path of a volume can lie inside another volume. The inner volume then hides that part of the outer one.
  needs: [nodes, real-containers]
  steps:
    - *config
    - create: Pod/a
      with:
        spec.volumes: [{name: outer, emptyDir: {}}, {name: inner, configMap: {name: a}}]
        spec.containers.c.volumeMounts: [{name: outer, mountPath: /outer}, {name: inner, mountPath: /outer/inner}]
    - *running
    - {exec: Pod/a, run: [cat, /outer/inner/a], has: {output: "first\n"}}

- id: documented/volume-files/propagation-modes
  then: A mount is private by default and with None, a slave with HostToContainer, and shared with Bidirectional.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /unset}, {name: v, mountPath: /none, mountPropagation: None}]
        spec.containers.1: {name: slave, image: test, volumeMounts: [{name: v, mountPath: /v, mountPropagation: HostToContainer}]}
        spec.containers.2:
          name: shared
          image: test
          securityContext: {privileged: true}
          volumeMounts: [{name: v, mountPath: /v, mountPropagation: Bidirectional}]
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - exec: Pod/a
      run: [cat, /proc/self/mountinfo]
      steps:
        - {expect: "self.output.matches(' /none [^ ]+ - ')", cites: "dcc117e43a 05541345e9 781fda6f3e f81a960a9c 276f03e2df"}
        - {expect: "self.output.matches(' /unset [^ ]+ - ')", cites: "b01680b4ef 18ac21f599"}
        - container: slave
          expect: "self.output.matches(' /v [^ ]+ master:[0-9]+ (propagate_from:[0-9]+ )?- ')"
          save: slave
          cites: "0516967d2f 30791c8884 276f03e2df"
        - container: shared
          note: this mount is in the peer group of the node's mount, from which the slave receives
          expect: >-
            self.output.matches(' /v [^ ]+ shared:' + slave.output.find(' /v [^ ]+ master:[0-9]+').split('master:')[1] + ' ')
          cites: "276f03e2df 117030fea6 fa5ef30b21 dd09709051 0897b5b682"
