# Pods that run in a user namespace of their own.
- id: documented/user-namespace-pods/mapping
  then: >-
    A pod with hostUsers false gets a new user namespace, whose root is an ordinary user of the node. Its IDs on the node lie above 65535,
    and no other pod shares any of them.
  since: "1.33"
  needs: [real-containers]
  bundled: &none has no user namespaces
  leaveAlone: [security]
  steps:
    - &supported
      note: sets `there` to the spec of pods on a node that can run a pod with a user namespace
      steps:
        - {create: Pod/plain, with: {spec.hostUsers: true, spec.securityContext.runAsUser: 0}}
        - {get: Pod/plain, wait: 60s, has: {status.phase: Running}, save: plain}
        - {expect: "!has(plain.spec.runtimeClassName)", otherwise: pods get another runtime}
        - let: {there: {nodeName: "${plain.spec.nodeName}", securityContext: {runAsUser: 0, runAsGroup: 0}}}
        - create: Pod/a
          with:
            - {spec: "${there}", spec.hostUsers: false}
            - {spec.volumes: [{name: v, emptyDir: {}}], spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]}
        - {get: Pod/a, wait: 45s, has: {status.phase: Running}, otherwise: the node cannot run a pod with a user namespace}
    - {create: Pod/b, with: {spec: "${there}", spec.hostUsers: false}}
    - {create: Pod/other, with: {spec: "${there}", spec.hostUsers: true}}
    - &ready {each: [b, other], get: "Pod/${item}", wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - let: {links: []}
    - each: [a, b, plain, other]
      steps:
        - exec: Pod/${item}
          run: [inside, /proc/self/ns/user]
          expect: self.output.matches('(?m)^user. 0 0$')
          cites: "bf263732ef 2653b74b40 c285461699"
        - let: {links: "${links + [self.output.find('link to user:.*')]}"}
    - expect: "size(links.slice(0, 3).distinct()) == 3 && links[2] == links[3]"
      cites: "2003e899f1 ccc223df8e aafccb7b32 8cec94bca2 c8e3beb3e2"
    - each: [uid_map, gid_map]
      note: a line of a map has the first ID in the pod, the first ID on the node, and their number
      steps:
        - {exec: Pod/plain, run: [cat, "/proc/self/${item}"], expect: "self.output.matches('^ *0 ')", save: shared}
        - {exec: Pod/a, run: [cat, "/proc/self/${item}"], expect: self.output != shared.output, cites: "ccc223df8e aafccb7b32 8cec94bca2"}
        - let: {a: "${self.output.findAll('[0-9]+').map(n, int(n))}"}
        - {exec: Pod/b, run: [cat, "/proc/self/${item}"]}
        - let: {b: "${self.output.findAll('[0-9]+').map(n, int(n))}"}
        - expect: "[a, b].all(m, size(m) == 3 && m[0] == 0 && m[1] > 65535)"
          cites: "4fb260384a 9efab4e98a bf263732ef c8e3beb3e2 2653b74b40 38085d01de c285461699"
        - {expect: "a[1] + a[2] <= b[1] || b[1] + b[2] <= a[1]", cites: "f312b67b2d a5e0923b1e"}
    - get: Node/${there.nodeName}
      expect: self.status.runtimeHandlers.exists(h, h.?name.orValue('') == '' && h.features.userNamespaces)
      cites: "947ebe9c7d"

- id: documented/user-namespace-pods/capabilities
  then: >-
    Root in a user namespace can use its capabilities on the files, processes and namespaces of its pod. It cannot do what needs the same
    capabilities on the node, although a pod without a user namespace can.
  since: "1.33"
  needs: [real-containers]
  bundled: *none
  leaveAlone: [security]
  steps:
    - *supported
    - with:
        spec: ${there}
        spec.containers.c.securityContext:
          capabilities: {add: [SYS_ADMIN, MKNOD, DAC_OVERRIDE]}
          seccompProfile: {type: Unconfined}
          appArmorProfile: {type: Unconfined}
        spec.containers.1: {name: d, image: test, args: [switch-user, "1234"], securityContext: {capabilities: {add: [SETUID, SETGID]}}}
      steps: [{create: Pod/b, with: {spec.hostUsers: false}}, {create: Pod/other, with: {spec.hostUsers: true}}]
    - *ready
    - note: the kernel lets only those with MKNOD and SYS_ADMIN on the node make a block device and read their own kernel stack
      exec: Pod/other
      otherwise: the node itself lacks these rights, or its kernel shows no stacks
      steps:
        - {run: [inside], expect: "self.output.contains('making a device: works')", save: outside}
        - {run: [cat, /proc/self/stack], expect: "self.output.trim() != ''"}
    - exec: Pod/b
      cites: "3bfbd938f7 e6eeb4d848 d84ce010ad 1a33777ea1 2925e04900 c285461699"
      steps:
        - run: [inside]
          expect:
            - self.output.matches('(?m)^user. 0 0$')
            - self.output.find('CapEff.*') == outside.output.find('CapEff.*')
            - "self.output.contains('making a device: Operation not permitted')"
        - {run: [cat, /proc/1/uid_map], expect: "int(self.output.findAll('[0-9]+')[1]) > 0"}
        - {run: [write, /own, a, "0"], has: {exitCode: 0}}
        - {run: [write, /own, b], has: {exitCode: 0}}
        - {container: d, run: [cat, /proc/1/status], wait: true, expect: "self.output.matches('Uid:.1234')"}
    - exec: Pod/b
      cites: "f686ad3567 3bfbd938f7 e6eeb4d848 d84ce010ad 2925e04900"
      steps:
        - {run: [inside], expect: "self.output.contains('a new mount namespace: works')"}
        - {run: [cat, /proc/self/stack], expect: "self.output.trim() == ''"}

- id: documented/user-namespace-pods/owners-in-volumes
  then: >-
    The users and groups of a security context are those within the pod. The files of its volumes have the same owners with and without
    a user namespace, so both kinds of pod can share a directory of the node.
  since: "1.33"
  needs: [real-containers]
  bundled: *none
  leaveAlone: [security]
  steps:
    - *supported
    - &directory
      note: the directory of the node is the emptyDir of a pod, so nothing stays behind
      steps:
        - create: Pod/owner
          with:
            spec: ${there}
            spec.volumes: [{name: v, emptyDir: {}}]
            spec.containers:
              - {name: c, image: test, volumeMounts: &v [{name: v, mountPath: /v}]}
              - {name: last, image: test, volumeMounts: *v, securityContext: {runAsUser: 65535, runAsGroup: 65535}}
              - {name: beyond, image: test, volumeMounts: *v, securityContext: {runAsUser: 65536, runAsGroup: 65536}}
        - {get: Pod/owner, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: owner, otherwise: the node lacks high user IDs}
        - let: {path: "/var/lib/kubelet/pods/${owner.metadata.uid}/volumes/kubernetes.io~empty-dir/v"}
    - {create: ConfigMap/a, with: {data.key: a}}
    - {create: Secret/a, with: {stringData.key: a}}
    - let: {mounts: "${['host', 'disk', 'memory', 'map', 'secret', 'fields', 'token'].map(n, {'name': n, 'mountPath': '/' + n})}"}
      with:
        - spec: ${there}
        - spec.securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000]}
          spec.containers.c.volumeMounts: ${mounts}
          spec.volumes:
            - &host {name: host, hostPath: {path: "${path}", type: Directory}}
            - {name: disk, emptyDir: {}}
            - {name: memory, emptyDir: {medium: Memory}}
            - {name: map, configMap: {name: a, defaultMode: 256}}
            - {name: secret, secret: {secretName: a, defaultMode: 256}}
            - {name: fields, downwardAPI: {defaultMode: 256, items: [{path: key, fieldRef: {fieldPath: metadata.namespace}}]}}
            - {name: token, projected: {sources: [{serviceAccountToken: {path: key}}]}}
      steps: [{create: Pod/b, with: {spec.hostUsers: false}}, {create: Pod/other, with: {spec.hostUsers: true}}]
    - &mounted {<<: *ready, otherwise: "the kubelet's directory is not /var/lib/kubelet, or a file system cannot map IDs"}
    - {exec: Pod/b, run: [cat, /proc/self/uid_map], expect: "int(self.output.findAll('[0-9]+')[1]) > 0", cites: "e9ea79d96f"}
    - exec: Pod/b
      run: [cat, /proc/1/status]
      expect: self.output.matches(r'(?s)Uid:\s1000\s.*Gid:\s3000\s.*Groups:\s2000 (3000 )?4000 ?\n')
      cites: "e9ea79d96f"
    - each: [b, other]
      exec: Pod/${item}
      cites: "e9ea79d96f c14e8d5d55 15c470991e bf75c4192f 6b6b02e3c8"
      steps:
        - {run: [write, "/host/${item}", "${item}", "600"], has: {exitCode: 0}}
        - {run: [write, /disk/a, a, "600"], has: {exitCode: 0}}
        - {run: [write, /memory/a, a, "600"], has: {exitCode: 0}}
        - {run: [files, /disk/a, /memory/a], expect: "size(self.output.findAll(' owner 1000:2000 ')) == 2"}
        - {run: [cat, /map/key, /secret/key, /fields/key, /token/key], has: {exitCode: 0}}
    - cites: "c14e8d5d55 15c470991e bf75c4192f 6b6b02e3c8"
      steps:
        - run: [files, /disk/a, /memory/a, /host/b, /host/other, /map/..data/key, /secret/..data/key, /fields/..data/key, /token/..data/key]
          steps:
            - {exec: Pod/other, has: {exitCode: 0}, save: without}
            - {exec: Pod/b, expect: "self.output.findAll('mode [0-9]+ owner [0-9:]+') == without.output.findAll('mode [0-9]+ owner [0-9:]+')"}
        - {exec: Pod/owner, run: [files, /v/b, /v/other], expect: "size(self.output.findAll('mode 100600 owner 1000:3000 ')) == 2"}
        - each: [[b, other], [other, b]]
          exec: Pod/${item[0]}
          steps:
            - {run: [cat, "/host/${item[1]}"], has: {output: "${item[1]}\n"}}
            - {run: [write, "/host/${item[1]}", changed], has: {exitCode: 0}}

- id: documented/user-namespace-pods/range-of-ids
  then: >-
    By default, a pod with a user namespace has the IDs up to 65535, and no process can start with a higher one. A file with a higher
    owner appears with the overflow ID, and neither root nor that ID can change it.
  since: "1.33"
  needs: [real-containers]
  bundled: *none
  leaveAlone: [security]
  steps:
    - *supported
    - request: GET /api/v1/nodes/${there.nodeName}/proxy/configz
      expect: self.body.kubeletconfig.?userNamespaces.?idsPerPod.orValue(65536) == 65536
      otherwise: the kubelet hides its configuration, or has another number of IDs for a pod
    - each: [uid_map, gid_map]
      exec: Pod/a
      run: [cat, "/proc/self/${item}"]
      expect: self.output.matches(r'^ *0 +[0-9]+ +65536\s*$')
      cites: "6fe58b9d5d bda4fa75d1"
    - *directory
    - {each: [last, beyond], exec: Pod/owner, container: "${item}", run: [write, "/v/${item}", old, "664"], has: {exitCode: 0}}
    - {exec: Pod/a, run: [cat, /proc/sys/kernel/overflowuid, /proc/sys/kernel/overflowgid]}
    - let: {overflow: "${self.output.findAll('[0-9]+').map(n, int(n))}"}
    - create: Pod/b
      with:
        - {spec: "${there}", spec.hostUsers: false, spec.volumes: [*host]}
        - spec.containers:
            - {name: c, image: test, volumeMounts: &h [{name: host, mountPath: /v}]}
            - {name: last, image: test, volumeMounts: *h, securityContext: {runAsUser: 65535, runAsGroup: 65535}}
            - {name: nobody, image: test, volumeMounts: *h, securityContext: {runAsUser: "${overflow[0]}", runAsGroup: "${overflow[1]}"}}
    - {get: Pod/b, wait: 60s, has: {status.containerStatuses.c.ready: true}, otherwise: the pod cannot mount that directory of the node}
    - {<<: *ready, each: [b], cites: "bda4fa75d1 38b3ae4807"}
    - exec: Pod/b
      steps:
        - {run: [files, /v/last], expect: "self.output.contains(' owner 65535:65535 ')", cites: "bda4fa75d1 38b3ae4807"}
        - {container: last, run: [write, /v/last, new], has: {exitCode: 0}, cites: "bda4fa75d1 38b3ae4807"}
        - {run: [files, /v/beyond], expect: "self.output.contains(' owner %d:%d '.format(overflow))", cites: "9731a85035 38b3ae4807"}
        - {each: [c, nobody], container: "${item}", run: [write, /v/beyond, new], has: {exitCode: 1}, cites: "39fcba6e7f"}
        - {container: nobody, run: [write, /v/own, new], has: {exitCode: 0}}
    - {exec: Pod/owner, run: [cat, /v/beyond], has: {output: "old\n"}, cites: "39fcba6e7f"}
    - each: [[user, {runAsUser: 65536}], [group, {runAsGroup: 65536}]]
      create: Pod/${item[0]}
      with: {spec: "${there}", spec.hostUsers: false, spec.restartPolicy: Never, spec.containers.c.securityContext: "${item[1]}"}
    - each: [user, group]
      cites: "bda4fa75d1 38b3ae4807"
      steps:
        - {list: Event, fields: "involvedObject.name=${item},type=Warning", wait: 60s, expect: "size(self.items) > 0"}
        - {get: "Pod/${item}", stays: 2s, expect: "self.status.?containerStatuses.orValue([]).all(c, c.name != 'c' || !has(c.state.running))"}

- id: documented/user-namespace-pods/unmasked-proc
  then: With procMount Unmasked, a container has a writable /proc over which nothing is mounted, and /sys/firmware is not hidden either.
  since: "1.33"
  needs: [real-containers]
  bundled: *none
  leaveAlone: [security]
  steps:
    - *supported
    - create: Pod/b
      with:
        - {spec: "${there}", spec.hostUsers: false, spec.containers.c.securityContext.procMount: Default}
        - spec.containers.1: {name: d, image: test, securityContext: {procMount: Unmasked}}
    - {<<: *ready, each: [b], cites: "45bc464063 63a70b61e7"}
    - exec: Pod/b
      run: [cat, /proc/self/mounts]
      steps:
        - {expect: "self.output.contains(' /proc/sys proc ro') && self.output.matches(' /proc/[a-z_]+ (dev)?tmpfs ')", cites: "45bc464063"}
        - container: d
          expect: self.output.contains(' /proc proc rw') && !self.output.contains(' /proc/')
          cites: "45bc464063 2f8359d834 63a70b61e7"
        - {container: d, expect: "!self.output.contains(' /sys/firmware ')", cites: "52f8b5b5af"}
    - {exec: Pod/b, run: [cat, /proc/self/mounts], expect: "self.output.contains(' /sys/firmware ')", otherwise: the node has no firmware to hide}
