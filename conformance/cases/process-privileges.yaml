# The identity and the privileges of a container's processes, compared with those of its node and its image.
- id: documented/process-privileges/groups-of-the-image
  then: A container also gets its user's groups from the image, unless the pod's supplementalGroupsPolicy is Strict.
  since: "1.33"
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: &member {spec.securityContext: {runAsUser: 50001, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000]}}}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - {exec: Pod/a, run: [cat, /etc/group], expect: "self.output.contains(':50000:member')", otherwise: the test image is too old}
    - exec: Pod/a
      run: &status [cat, /proc/1/status]
      expect: &merged self.output.matches(r'Groups:\s2000 3000 4000 50000 ?\n')
      cites: "cc619b6a38 3e8e0715d4 70c8c8358c"
    - {get: "Node/${pod.spec.nodeName}"}
    - if: self.status.?features.?supplementalGroupsPolicy.orValue(false)
      steps:
        - each: [Merge, Strict]
          create: Pod/${item.lowerAscii()}
          with: [*member, {spec.nodeName: "${pod.spec.nodeName}", spec.securityContext.supplementalGroupsPolicy: "${item}"}]
        - {each: [merge, strict], get: "Pod/${item}", wait: 60s, has: {status.conditions.Ready.status: "True"}}
        - {exec: Pod/merge, run: *status, expect: *merged, cites: "a734eeb3bc d0cfda1dbf 91c514a80f ce70e3a48f"}
        - exec: Pod/strict
          run: *status
          expect: self.output.matches(r'Groups:\s2000 3000 4000 ?\n')
          cites: "1c7fe8f71f 01f9338513 91c514a80f ce70e3a48f"

- id: documented/process-privileges/strict-groups-need-support
  then: A node that does not support supplementalGroupsPolicy rejects a pod with the policy Strict, and reports that in an event.
  since: "1.33"
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a}
    - *ready
    - get: Node/${pod.spec.nodeName}
      expect: "!self.status.?features.?supplementalGroupsPolicy.orValue(false)"
      otherwise: the node supports the policy
    - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}", spec.securityContext.supplementalGroupsPolicy: Strict}}
    - {get: Pod/b, wait: 60s, has: {status.phase: Failed}, cites: "edbe50e423"}
    - list: Event
      fields: involvedObject.name=b,type=Warning,reason=SupplementalGroupsPolicyNotSupported
      wait: true
      expect: size(self.items) > 0
      cites: "7273086c5c"

- id: documented/process-privileges/identity-can-change
  then: A process with the capabilities for it changes its user and groups, and the status keeps the identity with which it started.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 0, runAsGroup: 3000, supplementalGroups: [4000]}
        spec.containers.1: {name: d, image: test, args: [switch-user, "1234"], securityContext: {capabilities: {add: [SETUID, SETGID]}}}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.state.running: {}}}
    - &recent {exec: Pod/a, run: [help], expect: "self.errors.contains('switch-user')", otherwise: the test image is too old}
    - *ready
    - exec: Pod/a
      container: d
      run: *status
      wait: true
      expect: self.output.matches(r'(?s)Uid:\s1234\s.*Gid:\s1234\s.*Groups:\s1234 ?\n')
      cites: "830f72097f 14029d24de"
    - {get: Pod/a, expect: "self.status.containerStatuses.exists(c, c.name == 'd' && c.?user.?linux.?uid.orValue(0) == 0)"}

- id: documented/process-privileges/signals-between-containers
  then: With a shared process namespace, a container can signal another one, and process 1 is the sandbox.
  needs: [real-containers]
  steps:
    - &shared
      create: Pod/a
      with:
        spec.shareProcessNamespace: true
        spec.containers.1: {name: d, image: test, command: [/bin/testpod], args: [signals]}
    - *ready
    - *recent
    - steps: &find
        - {logs: Pod/a, container: d, wait: true, has: {text: "ready\n"}}
        - {exec: Pod/a, run: [files, /proc]}
        - {exec: Pod/a, run: "${['files'] + self.output.findAll('(?m)^  [0-9]+$').map(p, '/proc/' + p.trim() + '/cmdline')}"}
        - let: {process: "${self.output.find('/proc/[0-9]+/cmdline.*\\n/bin/testpod').find('[0-9]+')}"}
    - {expect: "!(process in ['', '1'])", cites: "eb11e55543"}
    - {exec: Pod/a, run: [cat, /proc/1/cmdline], expect: "!self.output.contains('testpod')", cites: "eb11e55543 79f5048909"}
    - {exec: Pod/a, run: [kill, "1", "1"], cites: "79f5048909", expect: "!self.errors.contains('No such process')"}
    - {exec: Pod/a, run: [kill, "${process}", "10"], has: {exitCode: 0}, cites: "acda0769a8 eb11e55543"}
    - {logs: Pod/a, container: d, wait: true, has: {text: "ready\nUSR1\n"}, cites: "acda0769a8 eb11e55543 79f5048909"}

- id: documented/process-privileges/signals-need-no-ptrace
  then: A container without any capability can signal a process of its own user in another container.
  needs: [real-containers]
  leaveAlone: [security]
  contradicts: "197299f6ce"
  correction: A signal needs no SYS_PTRACE. The sender must have the user of the target, or the capability KILL.
  steps:
    - steps: [*shared]
      with: {spec.containers.c.securityContext.capabilities.drop: [ALL]}
    - *ready
    - *recent
    - steps: *find
    - {exec: Pod/a, run: [cat, /proc/self/status], expect: "self.output.matches('CapEff:.0{16}')"}
    - {exec: Pod/a, run: [kill, "${process}", "1"], has: {exitCode: 0}}
    - {logs: Pod/a, container: d, wait: true, has: {text: "ready\nHUP\n"}}

- id: documented/process-privileges/signal-to-the-sandbox
  then: A signal to process 1 of a shared process namespace can end the sandbox. The new one has no ephemeral containers.
  needs: [real-containers]
  bundled: has a process 1 that signals from containers do not end
  leaveAlone: [security]
  steps:
    - *shared
    - *ready
    - *recent
    - update: Pod/a/ephemeralcontainers
      steps:
        - {dry: true, with: {spec.ephemeralContainers: [{name: e, image: test, resources: {requests: {cpu: 1m}}}]},
           invalid: spec.ephemeralContainers, cites: "b07bcd6f53"}
        - {with: {spec.ephemeralContainers: [{name: e, image: test}, {name: brief, image: test, args: [exit, "1"]}]}}
    - get: Pod/a
      wait: 60s
      stays: 3s
      has: {status.ephemeralContainerStatuses.e.state.running: {}, status.ephemeralContainerStatuses.brief: {restartCount: 0,
            state: {terminated: {}}}}
      cites: "b07bcd6f53"
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers.2: {name: sender, image: test, args: [kill, "1", "15"]}}}
    - get: Pod/a
      wait: 120s
      expect: "self.status.containerStatuses.all(c, c.restartCount > 0 && has(c.state.running))"
      otherwise: the sandbox does not end on this signal
    - get: Pod/a
      stays: 5s
      expect: "self.status.ephemeralContainerStatuses.all(c, c.restartCount == 0 && !has(c.state.running))"
      cites: "b07bcd6f53 79f5048909"

- id: documented/process-privileges/root-of-the-node
  then: Pods run in the user namespace of their node by default, and a privileged container is root with all capabilities of its runtime.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.hostPID: true
        spec.containers.c: {args: [cat, /proc/self/status, /dev/stdin], stdin: true, securityContext: {privileged: true, runAsUser: 0}}
    - *ready
    - {logs: Pod/a, wait: true, expect: "self.text.contains('Seccomp:')", save: mine}
    - note: the parent is a process of the container runtime
      let: {parent: "/proc/${mine.text.find('PPid:.[0-9]+').substring(6)}"}
      exec: Pod/a
      run: [cat, "${parent}/status"]
      save: runtime
    - expect:
        - mine.text.find('CapEff:.{17}').substring(14) == runtime.output.find('CapBnd:.{17}').substring(14)
        - mine.text.find('Uid:.*') == runtime.output.find('Uid:.*') && mine.text.matches(r'Uid:\s0\s')
        - mine.text.find('Seccomp:.*') == runtime.output.find('Seccomp:.*')
      cites: "1ff15f8d6c a360249324"
    - {exec: Pod/a, run: [inside, "${parent}/ns/user", /proc/self/ns/user], save: seen}
    - let: {links: "${seen.output.findAll('link to user:.*')}"}
      expect: ["size(links) == 2 && links[0] == links[1]", "seen.output.contains('writing to /sys/kernel: allowed')"]
      cites: "a360249324"
    - with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.containers.c.securityContext: {runAsUser: 0}
      steps: [{create: Pod/absent}, {create: Pod/given, with: {spec.hostUsers: true}}]
    - each: [absent, given]
      steps:
        - {get: "Pod/${item}", wait: 60s, has: {status.conditions.Ready.status: "True"}}
        - exec: Pod/${item}
          run: [inside, /proc/self/ns/user]
          expect: ["self.output.contains(links[0])", "self.output.contains('\\nuser: 0 0\\n')"]
          cites: "496fb629ef 22f36e2556 6171d9a7e7"

- id: documented/process-privileges/capability-with-prefix
  then: With containerd, a capability is added only if its name lacks the prefix CAP_.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext.runAsUser: 0
        spec.containers:
          - {name: c, image: test, securityContext: {capabilities: {add: [NET_ADMIN]}}}
          - {name: d, image: test, securityContext: {capabilities: {add: [CAP_NET_ADMIN]}}}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.state.running: {}}, save: pod}
    - get: Node/${pod.spec.nodeName}
      expect: self.status.nodeInfo.containerRuntimeVersion.startsWith('containerd:')
      otherwise: other runtimes may accept the prefix
    - {exec: Pod/a, run: [cat, /proc/self/status], expect: "self.output.matches('CapEff:.{13}[13579bdf]')", cites: "0e2bb3b64d"}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.d.state.running: {}}, otherwise: the runtime rejects the name}
    - {exec: Pod/a, container: d, run: [cat, /proc/self/status], expect: "self.output.matches('CapEff:.{13}[02468ace]')",
       cites: "0e2bb3b64d"}

- id: documented/process-privileges/node-without-apparmor
  then: A node without AppArmor runs a pod that names no profile, and rejects one that asks for the default profile.
  needs: [real-containers]
  bundled: ignores appArmorProfile
  leaveAlone: [security]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod, cites: "b791690925"}
    - {exec: Pod/a, run: [files, /sys/module/apparmor/parameters/enabled], expect: "!self.output.contains('\\nY')",
       otherwise: the node has AppArmor}
    - {exec: Pod/a, run: [files, /proc/self/attr/current], expect: "!self.output.contains('(enforce)')", otherwise: the node has AppArmor}
    - with: {spec.nodeName: "${pod.spec.nodeName}"}
      steps:
        - {create: Pod/free, with: {spec.containers.c.securityContext.appArmorProfile.type: Unconfined}}
        - {create: Pod/confined, with: {spec.containers.c.securityContext.appArmorProfile.type: RuntimeDefault}}
    - {get: Pod/free, wait: 60s, has: {status.phase: Running}}
    - {get: Pod/confined, wait: 60s, expect: "self.status.?reason.orValue('') != '' && self.status.phase != 'Running'", cites: "7525fd4c54"}

- id: documented/process-privileges/node-without-selinux
  then: On a node without SELinux, seLinuxOptions change neither the label of a process nor the mount of its volume.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: &volume {spec.volumes: [{name: v, emptyDir: {}}], spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]}}
    - *ready
    - exec: Pod/a
      run: [files, /proc/self/attr/current]
      expect: "!self.output.matches('[a-z]+_r:')"
      otherwise: the node has SELinux
      save: plain
    - create: Pod/b
      with:
        - *volume
        - spec.nodeName: ${pod.spec.nodeName}
          spec.securityContext.seLinuxOptions: {user: none_u, role: none_r, type: none_t, level: "s0:c123,c456"}
    - cites: "651f379c67"
      steps:
        - {get: Pod/b, wait: 60s, has: {status.conditions.Ready.status: "True"}}
        - {exec: Pod/b, run: [files, /proc/self/attr/current], has: {output: "${plain.output}"}}
        - {exec: Pod/b, run: [cat, /proc/self/mounts], expect: "self.output.contains(' /v ') && !self.output.contains('c123')"}
        - {exec: Pod/b, run: [write, /v/a, a], has: {exitCode: 0}}

- id: documented/process-privileges/failed-user-namespaces-are-counted
  then: The kubelet counts the pods whose user namespace could not be created.
  since: "1.34"
  needs: [real-containers]
  bundled: has no metric kubelet_started_user_namespaced_pods_errors_total
  steps:
    - {create: Pod/a}
    - *ready
    - get: Node/${pod.spec.nodeName}
      expect: "!self.status.?runtimeHandlers.orValue([]).exists(h, h.?features.?userNamespaces.orValue(false))"
      otherwise: the node can create user namespaces
    - request: GET /api/v1/nodes/${pod.spec.nodeName}/proxy/metrics
      accept: "*/*"
      let: {line: "(?m)^kubelet_started_user_namespaced_pods_errors_total .*"}
      steps:
        - {save: before}
        - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}", spec.hostUsers: false}}
        - {list: Event, fields: "involvedObject.name=b,reason=FailedCreatePodSandBox", wait: 60s, expect: "size(self.items) > 0",
           otherwise: the sandbox did not fail}
        - wait: true
          expect: "double(self.text.find(line).split(' ')[1]) > double(before.text.find(line).split(' ')[1])"
          cites: "41d0c0a49e"

- id: documented/process-privileges/group-change-policy
  then: >-
    The files of a local volume get the fsGroup at each mount, but with OnRootMismatch only if its root directory lacks it. Those of a
    hostPath volume never do.
  needs: [real-containers, disruption]  # it leaves a directory in the node's /tmp
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.volumes:
          - {name: v, hostPath: {path: "/tmp/${own}/v", type: DirectoryOrCreate}}
          - &host {name: h, hostPath: {path: "/tmp/${own}/h", type: DirectoryOrCreate}}
        spec.containers.c.volumeMounts: &mounts [{name: v, mountPath: /v}, {name: h, mountPath: /h}]
    - *ready
    - {exec: Pod/a, run: [write, /h/a, "", "401"], has: {exitCode: 0},
       otherwise: a pod cannot write to its hostPath volume, setting: node/host-path-access}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - create: PersistentVolume/${own}
      with:
        spec: {csi: null, local: {path: "/tmp/${own}/v"}}
        spec.nodeAffinity.required.nodeSelectorTerms:
          - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["${node.metadata.labels['kubernetes.io/hostname']}"]}]
    - {create: PersistentVolumeClaim/a, with: {spec.volumeName: "${own}"}}
    - {get: PersistentVolumeClaim/a, wait: 60s, has: {status.phase: Bound}}
    - each:
        - {name: mismatch, context: {fsGroupChangePolicy: OnRootMismatch}, mode: "661"}
        - {name: match, context: {fsGroupChangePolicy: OnRootMismatch}, mode: "401"}
        - {name: always, context: {fsGroupChangePolicy: Always}, mode: "661"}
        - {name: default, context: {}, mode: "661"}
      steps:
        - {exec: Pod/a, run: [write, "/v/${item.name}", "", "401"], has: {exitCode: 0}}
        - create: Pod/${item.name}
          with:
            - spec.securityContext: ${item.context}
            - spec.securityContext.fsGroup: 2000
              spec.volumes: [{name: v, persistentVolumeClaim: {claimName: a}}, *host]
              spec.containers.c.volumeMounts: *mounts
        - {get: "Pod/${item.name}", wait: 90s, has: {status.conditions.Ready.status: "True"}}
        - exec: Pod/${item.name}
          run: [files, "/v/${item.name}"]
          expect: self.output.contains(' mode 100' + item.mode + ' owner 0:2000 ')
          cites: "83ae52a6e5 da5a3d7f6d 9bf91fd840 73f0418cdc fe199040b8 69c0783e06 af2ce7544e 3743e99149"
        - {exec: "Pod/${item.name}", run: [files, /h/a], expect: "self.output.contains(' mode 100401 owner 0:0 ')",
           cites: "8174ecb6c6 b6856e4bcb"}
        - {delete: "Pod/${item.name}"}
        - {get: "Pod/${item.name}", wait: 90s, status: 404}
