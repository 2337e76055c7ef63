- id: documented/container-identity/users-and-groups
  then: The user and groups of a pod apply to all its containers and their files, unless a container has its own.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000]}
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.containers:
          - {name: c, image: test, volumeMounts: &mounts [{name: v, mountPath: /v}]}
          - {name: d, image: test}
          - {name: own, image: test, volumeMounts: *mounts, securityContext: {runAsUser: 1001, runAsGroup: 3001}}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - exec: Pod/a
      steps:
        - each: [[c, 1000, 3000], [d, 1000, 3000], [own, 1001, 3001]]
          container: ${item[0]}
          run: [inside]
          expect:
            - "self.output.startsWith('user: %d %d\\ngroup: %d %d\\n'.format([item[1], item[1], item[2], item[2]]))"
            - "self.output.contains('\\ngroups: 2000 %d 4000\\n'.format([item[2]]))"
          cites: "96d2fc5838 d6ea5c65bb a2b7585281 0be05b3326 f42df647da"
        - {each: [/tmp/a, /v/a], run: [write, "${item}", a], has: {exitCode: 0}, cites: "d18091f927"}
        - {run: [files, /tmp/a], expect: "self.output.contains(' owner 1000:3000 ')", cites: "df2e69b9f0"}
        - {run: [files, /v/a], expect: "self.output.contains(' owner 1000:2000 ')", cites: "2917268a34"}
        - container: own
          run: [files, /v]
          expect: "self.output.matches('^/v: mode 4..7. owner 0:2000 ')"
          cites: "2917268a34 ca1a760648 d18091f927"
- id: documented/container-identity/default-group
  then: Without runAsGroup and supplementalGroups, a container has only the group root, and can use that group's files.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 1000}
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers:
          - {name: i, image: test, args: [write, /v/a, a, "040"], volumeMounts: *mounts, securityContext: {runAsUser: 1001}}
        spec.containers.c.volumeMounts: *mounts
    - *ready
    - exec: Pod/a
      run: [inside]
      expect: "self.output.matches('\\ngroup: 0 0\\ngroups: 0?\\n')"
      cites: "37e16c22a2 21aed6cb53 4253faad19"
    - {exec: Pod/a, run: [cat, /v/a], has: {output: "a\n"}, cites: "4253faad19"}
- id: documented/container-identity/identity-in-status
  then: A node tells whether it supports supplementalGroupsPolicy. If so, a container's status shows the identity of its first process.
  since: "1.33"
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.securityContext: {runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000]}}}
    - *ready
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - let: {supported: "${node.status.?features.?supplementalGroupsPolicy.orValue(false)}"}
      expect: "supported == pod.status.containerStatuses.exists(c, has(c.user))"
      cites: "5501566432"
    - if: supported
      cites: "f7d396a923"
      steps:
        - {exec: Pod/a, run: [cat, /proc/1/status], expect: "self.output.matches('(?s)Uid:.1000.*Gid:.3000.*Groups:.2000 3000 4000 ?\\n')"}
        - get: Pod/a
          has: {status.containerStatuses.c.user.linux: {uid: 1000, gid: 3000}}
          expect: >-
            self.status.containerStatuses.exists(c, c.name == 'c' && sets.equivalent(c.user.linux.supplementalGroups, [2000, 3000, 4000]))
- id: documented/container-identity/change-policy-and-ephemeral-volumes
  then: With either fsGroupChangePolicy or none, all files of a Secret, a ConfigMap and an emptyDir volume get the fsGroup.
  needs: [real-containers]
  steps:
    - {create: Secret/a, from: {stringData: {a: a}}}
    - {create: ConfigMap/a, from: {data: {a: a}}}
    - each: [[always, Always], [onrootmismatch, OnRootMismatch], [unset, null]]
      create: Pod/${item[0]}
      with:
        spec.securityContext: {fsGroup: 2000, fsGroupChangePolicy: "${item[1]}"}
        spec.volumes:
          - {name: e, emptyDir: {}}
          - {name: s, secret: {secretName: a, defaultMode: 256, items: &deep [{key: a, path: d/a}]}}
          - {name: m, configMap: {name: a, defaultMode: 256, items: *deep}}
        spec.containers.c.volumeMounts: [{name: e, mountPath: /e}, {name: s, mountPath: /s}, {name: m, mountPath: /m}]
    - each: [always, onrootmismatch, unset]
      steps:
        - {get: "Pod/${item}", wait: 60s, has: {status.phase: Running}}
        - exec: Pod/${item}
          run: [files, /e, /s/d/a, /m/d/a]
          expect: ["self.output.matches('/e: mode 42... owner 0:2000')",
            "size(self.output.findAll('d/a: mode 100440 owner [0-9]+:2000')) == 2"]
          cites: "9fe88c7b64 ab0912d3d4"
- id: documented/container-identity/capabilities-and-seccomp
  then: A container's capabilities, its seccomp filter and its flag no_new_privs follow its security context.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 0, seccompProfile: {type: RuntimeDefault}}
        spec.containers:
          - {name: c, image: test, securityContext: {allowPrivilegeEscalation: true}}
          - {name: more, image: test, securityContext: {capabilities: {add: [NET_ADMIN, SYS_TIME]}, seccompProfile: {type: Unconfined}}}
          - {name: less, image: test, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
    - *ready
    - exec: Pod/a
      run: [cat, /proc/1/status]
      steps:
        - {expect: "self.output.matches('CapEff:.{10}[014589cd]..[02468ace]...\\n')", cites: "8ea394c2c3"}
        - {expect: "self.output.matches('NoNewPrivs:.0')", cites: "49be345fe7 0d1343f147"}
        - {expect: "self.output.matches('Seccomp:.2')", cites: "098cd090ca f564d4ce8d"}
        - container: more
          steps:
            - {expect: "self.output.matches('CapEff:.{10}[2367abef]..[13579bdf]...\\n')", cites: "b393c2ae00 e97c1b9f12 fdfe7e36f3"}
            - {expect: "self.output.matches('Seccomp:.0')", cites: "098cd090ca f564d4ce8d"}
        - container: less
          steps:
            - {expect: "self.output.matches('CapEff:.0{16}')", cites: "e97c1b9f12 fdfe7e36f3"}
            - {expect: "self.output.matches('NoNewPrivs:.1')", cites: "49be345fe7 0d1343f147"}
- id: documented/container-identity/privileged
  then: A privileged container has capabilities that it has dropped, and cannot be kept from gaining privileges.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 0}
        spec.containers.c.securityContext: {privileged: true, capabilities: {drop: [NET_ADMIN]}}
    - *ready
    - exec: Pod/a
      run: [cat, /proc/1/status, /proc/1/mounts]
      steps:
        - {expect: ["self.output.matches('CapEff:.{13}[13579bdf]...\\n')", "!self.output.contains(' /proc/sys ')"], cites: "36ad899de0"}
        - {expect: "self.output.matches('NoNewPrivs:.0')", cites: "ea081eb160"}
    - create: Pod/b
      dry: true
      with: {spec.containers.c.securityContext: {privileged: true, allowPrivilegeEscalation: false}}
      invalid: spec.containers[0].securityContext
      cites: "ea081eb160"
- id: documented/container-identity/privileged-is-not-a-pod-field
  then: The security context of a pod has no field for privileged mode.
  leaveAlone: [security]
  contradicts: "f7dc5310bf"
  correction: Privileged mode is set in the security context of a container. That of the pod has no such field.
  steps:
    - {create: PodTemplate/a, dry: true, with: {template.spec.securityContext.privileged: true},
       has: {template.spec.securityContext.privileged: null}}
- id: documented/container-identity/sys-admin-without-escalation
  then: A container with the capability SYS_ADMIN can have the flag no_new_privs.
  needs: [real-containers]
  leaveAlone: [security]
  contradicts: "c537080966"
  correction: >-
    Validation rejects allowPrivilegeEscalation false only together with the spelling CAP_SYS_ADMIN. With the usual spelling
    SYS_ADMIN, the container has the capability and escalation is still turned off.
  steps:
    - create: Pod/a
      with: {spec.containers.c.securityContext: {runAsUser: 0, allowPrivilegeEscalation: false, capabilities: {add: [SYS_ADMIN]}}}
    - *ready
    - {exec: Pod/a, run: [cat, /proc/1/status], expect: "self.output.matches('(?s)CapEff:.{11}[2367abef].....\\n.*NoNewPrivs:.1')"}
- id: documented/container-identity/masked-and-read-only-paths
  then: By default, those sensitive paths of /proc and /sys that the kernel has are empty or read-only in a container.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - *ready
    - {exec: Pod/a, run: [inside], save: seen}
    - each: [/proc/asound, /proc/acpi, /proc/kcore, /proc/keys, /proc/latency_stats, /proc/timer_list, /proc/timer_stats,
             /proc/sched_debug, /proc/scsi, /sys/firmware, /sys/devices/virtual/powercap]
      expect: "seen.output.matches('kernel file ' + item + ': (none|0 files|c 1:3 )')"
      cites: >-
        a5527248ae c71ef0b081 bfb7a07a69 f27c874f8f 156e4f6bf6 3341e36335 58b45a9b12 5740ec52d7 00598584b3 6d130be9fd 2b41935226
        d804c66ffa 5e7b585804
    - each: [/proc/bus, /proc/fs, /proc/irq, /proc/sys, /proc/sysrq-trigger]
      expect: "seen.output.contains('mount ' + item + ': proc ro,') || seen.output.contains('writing to ' + item + ': No such file')"
      cites: "a5527248ae c71ef0b081 67e7035794 a7ec56d90e 6e65cbbc56 ec442837bf 619e71e086"
- id: documented/container-identity/safe-sysctls
  then: Each safe sysctl can be set, with dots or slashes, and holds in all containers of that pod and in no other pod.
  since: "1.32"
  needs: [real-containers]
  steps:
    - let:
        settings:
          - {name: kernel.shm_rmid_forced, value: "1"}
          - {name: net.ipv4.ip_local_port_range, value: "20000 50000"}
          - {name: net/ipv4/tcp_syncookies, value: "2"}
          - {name: net.ipv4.ping_group_range, value: "100 200"}
          - {name: net.ipv4.ip_unprivileged_port_start, value: "500"}
          - {name: net.ipv4.ip_local_reserved_ports, value: "30001"}
          - {name: net.ipv4.tcp_keepalive_time, value: "601"}
          - {name: net.ipv4.tcp_fin_timeout, value: "17"}
          - {name: net.ipv4.tcp_keepalive_intvl, value: "31"}
          - {name: net.ipv4.tcp_keepalive_probes, value: "4"}
          - {name: net.ipv4.tcp_rmem, value: "4097 87381 1000001"}
          - {name: net.ipv4.tcp_wmem, value: "4098 16385 1000002"}
      create: Pod/a
      with: {spec.securityContext.sysctls: "${settings}", spec.containers.1: {name: d, image: test}}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod, cites: "41cffd55ab"}
    - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}"}}
    - {get: Pod/b, wait: 60s, has: {status.phase: Running}}
    - run: "${['cat'] + settings.map(s, '/proc/sys/' + s.name.replace('.', '/'))}"
      steps:
        - each: [c, d]
          exec: Pod/a
          container: ${item}
          expect: "self.output.replace('\\t', ' ') == settings.map(s, s.value + '\\n\\n').join()"
          cites: >-
            42f48ba0b3 d9868c6988 1825aa07dd 6683d89ff5 5dfbd0ce99 3fe0e15831 a5ec262f1b c97b67f80d 12f4206fbd d3b34856d6 1a6bf5ad7e
            bd483bc029 95f69d29a0 41cffd55ab 88c750d874 885356839c
        - exec: Pod/b
          expect: ["self.exitCode == 0", "!self.output.matches('(?m)^(601|30001|500|20000.50000|4097.*)$')"]
          cites: "3ac1ee9429"
- id: documented/container-identity/unsafe-sysctls
  then: A pod with an unsafe sysctl, or with one that has no namespace, is scheduled but does not start.
  needs: [nodes]
  steps:
    - each: [[a, fs.mqueue.msg_default, "10"], [c, vm.kubeproof_none, "0"]]
      create: Pod/${item[0]}
      with: {spec.securityContext.sysctls: [{name: "${item[1]}", value: "${item[2]}"}]}
    - {get: Pod/a, wait: 60s, has: &refused {status.phase: Failed, status.reason: SysctlForbidden}, cites: "40400891f8 8c6d4feea3"}
    - {get: Pod/c, wait: 60s, has: *refused, cites: "ab4ae20147"}
- id: documented/container-identity/shared-context
  then: The containers of a pod share its network, IPC and hostname, which differ from those of another pod, but not processes or files.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec.containers.1: {name: d, image: test, args: [http, --port=8080]}}}
    - *ready
    - {create: Pod/b, with: {spec.nodeName: "${pod.spec.nodeName}"}}
    - get: Pod/b
      wait: 60s
      has: {status.conditions.Ready.status: "True"}
      expect:
        - "size(self.status.podIPs) == size(pod.status.podIPs) && !self.status.podIPs.exists(i, i in pod.status.podIPs)"
        - "size(self.status.podIPs) == 1 || self.status.podIPs.exists_one(i, i.ip.contains(':'))"
      cites: "daf5f7ed67 9c41e836f6"
    - run: [inside, /proc/self/ns]
      steps: [{exec: Pod/a, save: first}, {exec: Pod/a, container: d, save: second}, {exec: Pod/b, save: other}]
    - each: [[net, true], [ipc, true], [uts, true], [pid, false], [mnt, false]]
      let: {link: "${first.output.find('link to ' + item[0] + ':.*')}"}
      expect: ["link != ''", "second.output.contains(link) == item[1]", "!other.output.contains(link)"]
      cites: "41b9146f93 d7a9fcd2a8 df354d9695 619a9fdace 9c41e836f6 010723493c"
    - {exec: Pod/a, run: [get, "localhost:8080"], wait: true, has: {output: "200\na\n"}, cites: "57bff1e39b e8a8a435b8"}
    - {exec: Pod/b, run: [get, "localhost:8080"], has: {exitCode: 1}, cites: "57bff1e39b"}
    - {exec: Pod/a, run: [tcp, --port=8080], has: {exitCode: 1}, cites: "df354d9695 e8a8a435b8"}
    - {exec: Pod/a, run: [write, /dev/shm/a, a]}
    - {exec: Pod/a, container: d, run: [cat, /dev/shm/a], has: {output: "a\n"}, cites: "619a9fdace"}
    - {exec: Pod/b, run: [cat, /dev/shm/a], has: {exitCode: 1}, cites: "9c41e836f6"}
- id: documented/container-identity/shared-processes
  then: With a shared process namespace, a container sees the arguments, variables and files of another, as far as permissions allow.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.shareProcessNamespace: true
        spec.containers:
          - {name: c, image: test}
          - {name: d, image: test, command: [/bin/testpod], args: [hold, /tmp/a, word]}
          - {name: stranger, image: test, securityContext: {runAsUser: 1001}}
    - *ready
    - {exec: Pod/a, run: [files, /proc]}
    - exec: Pod/a
      run: "${['files'] + self.output.findAll('(?m)^  [0-9]+$').map(p, '/proc/' + p.trim() + '/cmdline')}"
      expect: "self.output.contains('/bin/testpod')"
      cites: "f68d42a9b2"
    - let: {process: "${self.output.find('/proc/[0-9]+/cmdline.*\\n/bin/testpod').find('/proc/[0-9]+')}"}
      expect: "process != '/proc/1'"
      cites: "7ba34ba295"
    - exec: Pod/a
      steps:
        - {run: [meet, word], has: {exitCode: 0}, cites: "f68d42a9b2"}
        - {run: [cat, "${process}/environ"], expect: "self.output.contains('=')", cites: "f68d42a9b2 23f48d3622"}
        - {run: [cat, "${process}/root/tmp/a"], wait: true, has: {output: "word\n"}, cites: "1453ecb9dc 707101c6cb"}
        - {run: [cat, /tmp/a], has: {exitCode: 1}}
        - container: stranger
          cites: "23f48d3622 707101c6cb"
          steps:
            - {run: [cat, "${process}/cmdline"], expect: "self.output.contains('/bin/testpod')"}
            - {each: [environ, root/tmp/a], run: [cat, "${process}/${item}"], expect: "!self.output.matches('=|word')"}
- id: documented/container-identity/hostnames
  then: A pod's hostname is its name or its field hostname, and its fully qualified name adds the subdomain, namespace and cluster domain.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - {create: Pod/b, with: {spec.hostname: foo, spec.subdomain: bar}}
    - {each: [a, b], get: "Pod/${item}", wait: 60s, has: {status.phase: Running}}
    - exec: Pod/a
      run: &names [cat, /proc/sys/kernel/hostname, /etc/hosts]
      expect: "self.output.matches('(?s)^a\\n.*[0-9a-f]\\ta\\n')"
      cites: "26381aae7f"
    - exec: Pod/b
      run: *names
      expect: "self.output.matches('(?s)^foo\\n.*[0-9a-f]\\tfoo.bar.' + ns + '.svc.[^\\t]+\\tfoo\\n')"
      cites: "089f793754 3565280856"
- id: documented/container-identity/hostname-as-fqdn
  then: With setHostnameAsFQDN, the hostname is the fully qualified name, and the pod does not start if that is too long.
  needs: [real-containers]
  steps:
    - with: {spec.subdomain: s, spec.setHostnameAsFQDN: true}
      steps:
        - {create: Pod/a}
        - {create: Pod/b, with: {spec.hostname: h}}
        - {create: Pod/long, with: {spec.hostname: "${'aaaaaa'.replace('a', 'aaaaaaaaaa')}"}}
    - each: [[a, a], [b, h]]
      steps:
        - {get: "Pod/${item[0]}", wait: 60s, has: {status.phase: Running}}
        - exec: Pod/${item[0]}
          run: *names
          expect:
            - "self.output.startsWith(item[1] + '.s.' + ns + '.svc.')"
            - "self.output.contains('\\t' + self.output.split('\\n')[0] + '\\t')"
          cites: "daca5dbbd5 537c97a847"
    - {list: Event, fields: "type=Warning,involvedObject.name=long", wait: true, expect: "size(self.items) > 0", cites: "59cc125fd3"}
    - get: Pod/long
      wait: true
      stays: 2s
      has: {status.phase: Pending}
      expect: self.status.containerStatuses.exists(c, c.name == 'c' && c.state.waiting.reason in ['ContainerCreating', 'PodInitializing'])
      cites: "cf6e3678c2 59cc125fd3"
- id: documented/container-identity/hostname-override
  then: An overriding hostname holds inside the pod, while the pod's DNS record still follows its hostname and subdomain.
  since: "1.35"
  needs: [real-containers, dns]
  steps:
    - {create: Service/bar, with: {spec.clusterIP: None}}
    - {create: Pod/a, with: {metadata.labels.app: a, spec.hostname: foo, spec.subdomain: bar, spec.hostnameOverride: other}}
    - *ready
    - exec: Pod/a
      steps:
        - {run: *names, expect: "self.output.matches('(?s)^other\\n.*[0-9a-f]\\tother\\n')", cites: "fb63237a3d"}
        - {run: [dns, foo.bar], wait: 60s, expect: "self.output.contains(pod.status.podIP)", cites: "aafae7b74d c5b118e19f"}
        - {run: [dns, other.bar], has: {exitCode: 1}, cites: "c5b118e19f"}
