- id: documented/pod-fields-security/capabilities
  then: A container has the runtime's default capabilities plus the added and minus the dropped ones, and can be denied new privileges.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: c, image: test, args: &status [cat, /proc/self/status]}
          - name: changed
            image: test
            args: *status
            securityContext: {capabilities: {add: [NET_ADMIN], drop: [CHOWN]}, allowPrivilegeEscalation: false}
          - {name: writes, image: test, args: [write, /file, text]}
    - &ended {get: Pod/a, wait: 120s, expect: "self.status.phase in ['Succeeded', 'Failed']"}
    - {get: Pod/a, has: {status.containerStatuses.writes.state.terminated.exitCode: 0}, cites: "0cd818e382"}
    - logs: Pod/a
      steps:
        - {note: CHOWN is bit 0 and NET_ADMIN bit 12, expect: 'self.text.matches(r"CapEff:\s\w{12}[02468ace]\w\w[13579bdf]\n")',
           cites: "4a39d603a2 0e069fe99a"}
        - {expect: 'self.text.matches(r"Gid:\s0\s")', cites: "4e892026e3 99b0e44ccf"}
        - {expect: 'self.text.matches(r"NoNewPrivs:\s0")', cites: "c73afb3769 8b3ecd2a26"}
        - {container: changed, expect: 'self.text.matches(r"NoNewPrivs:\s1")', cites: "c73afb3769 8b3ecd2a26"}
        - {container: changed, expect: 'self.text.matches(r"CapEff:\s\w{12}[13579bdf]")', cites: "093149a969 b351d6a9db 34e3f3c447"}
        - {container: changed, expect: 'self.text.matches(r"CapEff:\s\w{15}[02468ace]")', cites: "b3746ab377 b351d6a9db 34e3f3c447"}

- id: documented/pod-fields-security/privileged
  then: A privileged container runs as root with the administrative capabilities, no seccomp filter and a writable /sys.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c: {args: [cat, /proc/self/status, /proc/self/mounts], securityContext: {privileged: true}}
    - *ended
    - logs: Pod/a
      expect: ['self.text.matches(r"CapEff:\s\w{10}ffffff\n")', 'self.text.matches(r"Uid:\s0\s")', "self.text.contains(' /sys sysfs rw')"]
      cites: "4f78895a24"

- id: documented/pod-fields-security/no-escalation-with-sys-admin
  then: A container with the capability SYS_ADMIN can be denied new privileges, and a privileged one that asks for that is rejected.
  needs: [real-containers]
  leaveAlone: [security]
  contradicts: "54b32f459c"
  correction: >-
    The value false is rejected together with privileged, or with a capability that is spelled CAP_SYS_ADMIN. With the usual
    spelling SYS_ADMIN, it is accepted and takes effect. The field must be unset in Windows pods.
  steps:
    - each: [{privileged: true}, {capabilities: {add: [CAP_SYS_ADMIN]}}]
      create: Pod/a
      dry: true
      with: [{spec.containers.c.securityContext: "${item}"}, {spec.containers.c.securityContext.allowPrivilegeEscalation: false}]
      invalid: spec.containers[0].securityContext
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c: {args: *status, securityContext: {capabilities: {add: [SYS_ADMIN]}, allowPrivilegeEscalation: false}}
    - *ended
    - {logs: Pod/a, expect: 'self.text.matches(r"NoNewPrivs:\s1")'}

- id: documented/pod-fields-security/non-root
  then: With runAsNonRoot, from the container or else the pod, a container that would run as root does not start.
  needs: [nodes]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext.runAsNonRoot: true
        spec.containers:
          - {name: c, image: test}
          - {name: exempt, image: test, securityContext: {runAsNonRoot: false}}
          - {name: user, image: test, securityContext: {runAsUser: 1000}}
    - create: Pod/b
      with: {spec.containers.1: {name: unset, image: test}, spec.containers.c.securityContext.runAsNonRoot: true}
    - create: Pod/c
      with:
        spec.securityContext.runAsNonRoot: false
        spec.containers: [{name: c, image: test, securityContext: {runAsNonRoot: true}}, {name: unset, image: test}]
    - wait: 120s
      steps:
        - get: Pod/a
          has: {status.containerStatuses.c: &refused {state: {waiting: {reason: CreateContainerConfigError}}}}
          cites: "3c7851de85 942ef6acf2 1e9a9d3204"
        - {get: Pod/a, has: {status.containerStatuses.user.state.running: {}}, cites: "942ef6acf2"}
        - {get: Pod/a, has: {status.containerStatuses.exempt.state.running: {}}, cites: "09c16d9f39 c08686b3a8 0cfd0c3e64"}
        - {get: Pod/b, has: {status.containerStatuses.c: *refused}, cites: "4d39d247e5"}
        - {get: Pod/b, has: {status.containerStatuses.unset.state.running: {}}, cites: "9989ba0afa 0cfd0c3e64"}
        - {get: Pod/c, has: {status.containerStatuses.unset.state.running: {}}, cites: "9989ba0afa"}
        - {get: Pod/c, has: {status.containerStatuses.c: *refused}, cites: "09c16d9f39 c08686b3a8"}

- id: documented/pod-fields-security/groups
  then: All containers get the fsGroup and the supplemental groups, and only an fsGroup changes the group and mode of volumes.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Secret/s, with: {stringData: {k: v}}}
    - {create: ConfigMap/s, with: {data: {k: v}}}
    - with:
        spec.volumes:
          - {name: v, emptyDir: {}}
          - {name: s, secret: {secretName: s, defaultMode: 256}}
          - {name: m, configMap: {name: s, defaultMode: 256}}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}, {name: s, mountPath: /s}, {name: m, mountPath: /m}]
        spec.securityContext: {runAsUser: 1000, runAsGroup: 2000}
      steps:
        - create: Pod/a
          with:
            spec.securityContext: {fsGroup: 3000, supplementalGroups: [4000, 5000], fsGroupChangePolicy: OnRootMismatch}
            spec.containers.1: {name: d, image: test}
        - {create: Pod/b}
    - {each: [a, b], get: "Pod/${item}", wait: 120s, has: {status.conditions.Ready.status: "True"}}
    - each: [c, d]
      exec: Pod/a
      container: ${item}
      run: [cat, /proc/1/status]
      expect: ['self.output.matches(r"Groups:\s(2000 )?3000 4000 5000\s*\n")', 'self.output.matches(r"Gid:\s2000\s")']
      cites: "f63b0e56b4 41ad969ade"
    - {exec: Pod/b, run: [cat, /proc/1/status], expect: 'self.output.matches(r"Groups:\s(2000)?\s*\n")', cites: "032c3d7af1"}
    - {exec: Pod/a, run: [write, /v/new, text], has: {exitCode: 0}}
    - exec: Pod/a
      run: [files, /v, /v/new]
      expect: ["self.output.matches('/v: mode 4[23]')", "self.output.contains(' owner 1000:3000 ')"]
      cites: "03c1a0cd29 9608b315e0"
    - each: [/s/..data/k, /m/..data/k]
      run: [files, "${item}"]
      steps:
        - {exec: Pod/a, expect: "self.output.contains('mode 100440 owner 0:3000 ')", cites: "9608b315e0"}
        - {exec: Pod/b, expect: "self.output.contains('mode 100400 owner 0:0 ')", cites: "49e7767f65"}

- id: documented/pod-fields-security/seccomp
  then: A container runs under the seccomp profile that it names, or else under that of its pod.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - each: [[a, RuntimeDefault, Unconfined], [b, Unconfined, RuntimeDefault]]
      create: Pod/${item[0]}
      with:
        spec: {restartPolicy: Never, securityContext: {seccompProfile: {type: "${item[1]}"}}}
        spec.containers:
          - {name: c, image: test, args: *status}
          - {name: own, image: test, args: *status, securityContext: {seccompProfile: {type: "${item[2]}"}}}
    - {each: [a, b], get: "Pod/${item}", wait: 120s, has: {status.phase: Succeeded}}
    - {logs: Pod/a, expect: &filtered 'self.text.matches(r"Seccomp:\s2")', cites: "8956890296 674fdf2d24 eb4aed394d"}
    - {logs: Pod/b, container: own, expect: *filtered, cites: "70511bd59b 1cb529484e"}
    - {logs: Pod/b, save: free}
    - {logs: Pod/a, save: confined}
    - note: the node itself may run under a filter, so the filters are counted
      let: {count: 'Seccomp:\s\d(\nSeccomp_filters:\s\d+)?'}
      expect: free.text.find(count) < confined.text.find(count)
      cites: "219f653f1b 674fdf2d24"
    - {logs: Pod/a, container: own, expect: "self.text.find(count) == free.text.find(count)", cites: "70511bd59b 1cb529484e"}

- id: documented/pod-fields-security/process-namespaces
  then: An ephemeral container joins the processes of its target, or else follows the pod's setting, and has its own security context.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with: {spec.containers.c.args: [sleep, 1234h], spec.securityContext: {runAsUser: 1000, runAsGroup: 2000}}
    - {create: Pod/b, with: {spec.containers.c.args: [sleep, 1234h], spec.shareProcessNamespace: true}}
    - {each: [a, b], get: "Pod/${item}", wait: 120s, has: {status.phase: Running}}
    - update: Pod/a/ephemeralcontainers
      with:
        spec.ephemeralContainers:
          - {name: joined, image: test, targetContainerName: c, args: [meet, 1234h]}
          - {name: links, image: test, targetContainerName: c, args: &links [inside, /proc/self/ns]}
          - {name: alone, image: test, args: *status, securityContext: {runAsUser: 3000}}
    - {update: Pod/b/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test, args: [meet, 1234h]}]}}
    - {get: Pod/a, wait: 120s, has: {status.ephemeralContainerStatuses.joined.state.terminated.exitCode: 0}, cites: "6f73452c72 8b4cd73ddb"}
    - {exec: Pod/a, run: *links, let: {link: "ns/(ipc|net|pid|uts): link to .*"}, save: target}
    - logs: Pod/a
      container: links
      wait: 120s
      expect: size(self.text.findAll(link)) == 4 && self.text.findAll(link).sort() == target.output.findAll(link).sort()
      cites: "8b4cd73ddb"
    - {get: Pod/a, wait: 120s, has: {status.ephemeralContainerStatuses.alone.state.terminated.exitCode: 0}}
    - logs: Pod/a
      steps:
        - {container: alone, expect: 'self.text.matches(r"\nPid:\s1\n")', cites: "71395b34d1"}
        - {container: alone, expect: 'self.text.matches(r"Uid:\s3000\s.*\nGid:\s2000\s")', cites: "faee7fcab7 de367e0658"}
    - {get: Pod/b, wait: 120s, has: {status.ephemeralContainerStatuses.e.state.terminated.exitCode: 0}, cites: "71395b34d1"}

- id: documented/pod-fields-security/host-users
  then: A pod without hostUsers has the same mapping of users as one that sets it to true.
  since: "1.33"
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - with: {spec.restartPolicy: Never, spec.containers.c.args: [cat, /proc/self/uid_map]}
      steps: [{create: Pod/a}, {create: Pod/b, with: {spec.hostUsers: true}}]
    - {each: [a, b], get: "Pod/${item}", wait: 120s, has: {status.phase: Succeeded}}
    - {logs: Pod/b, save: host}
    - {logs: Pod/a, has: {text: "${host.text}"}, cites: "f005d3b78a"}

- id: documented/pod-fields-security/masked-proc
  then: By default, parts of /proc are read-only or hidden in a container.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.restartPolicy: Never, spec.containers.c.args: [cat, /proc/self/mounts]}}
    - *ended
    - logs: Pod/a
      expect: ["self.text.contains(' /proc/sys proc ro')", "self.text.matches(' /proc/[a-z_]+ (dev)?tmpfs ')"]
      cites: "b5656219a2"
