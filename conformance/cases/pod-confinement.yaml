- id: documented/pod-confinement/privileged-level
  then: The privileged level admits a pod that asks for all kinds of access to its host.
  leaveAlone: [security, namespaceLevel]
  steps:
    - &privileged {patch: "Namespace/${ns}", body: {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged}}}}
    - create: Pod/a
      dry: true
      wait: true
      with:
        spec: {hostNetwork: true, hostPID: true, hostIPC: true, volumes: [{name: host, hostPath: {path: /tmp}}]}
        spec.containers.c.ports: [{containerPort: 80, hostPort: 80}]
        spec.containers.c.securityContext:
          privileged: true
          runAsUser: 0
          capabilities: {add: [SYS_ADMIN]}
          seccompProfile: {type: Unconfined}
          appArmorProfile: {type: Unconfined}
          seLinuxOptions: {type: spc_t}
      status: 200
      cites: "a09df7299c"

- id: documented/pod-confinement/host-process
  then: The baseline level objects to hostProcess in the pod and in each kind of container.
  leaveAlone: [security, namespaceLevel]
  steps:
    - &baseline
      patch: Namespace/${ns}
      let: {pods: "/api/v1/namespaces/${ns}/pods"}
      body: {metadata: {labels: {pod-security.kubernetes.io/enforce: privileged, pod-security.kubernetes.io/warn: baseline}}}
    - let: {host: {windowsOptions: {hostProcess: true}}}
    - note: hostProcess needs hostNetwork, which is forbidden as well, so only the explanation tells them apart
      request: POST ${pods}?dryRun=All
      body: {metadata: {name: b}, spec: "${item}"}
      wait: true
      steps:
        - each: [{hostNetwork: true, containers: [&regular {name: regular, image: test}]}]
          expect: "!self.headers.warning.matches('hostProcess|regular')"
        - each: [{hostNetwork: true, securityContext: "${host}", containers: [*regular]}]
          expect: self.headers.warning.contains('hostProcess')
          cites: "159abbe66d b4aa333f58"
        - each: [{hostNetwork: true, containers: [{<<: *regular, securityContext: "${host}"}]}]
          expect: self.headers.warning.contains('regular')
          cites: "159abbe66d fbc2761fae"
        - each:
            - {hostNetwork: true, securityContext: "${host}", containers: [*regular],
               initContainers: [{name: initial, image: test, securityContext: "${host}"}]}
          expect: self.headers.warning.contains('initial')
          cites: "602acd53e7"
    - {create: Pod/a, with: {spec: {schedulerName: "${own}", hostNetwork: true, securityContext: "${host}"}}}
    - request: PATCH ${pods}/a/ephemeralcontainers?dryRun=All
      type: application/merge-patch+json
      body: {spec: {ephemeralContainers: [{name: debugger, image: test, securityContext: "${host}"}]}}
      wait: true
      expect: self.headers.warning.contains('debugger')
      cites: "ff5f2b7b25"

- id: documented/pod-confinement/ephemeral-host-port
  then: At the baseline level, an ephemeral container cannot have a host port.
  leaveAlone: [namespaceLevel]
  steps:
    - &enforce {patch: "Namespace/${ns}", body: {metadata: {labels: {pod-security.kubernetes.io/enforce: baseline}}}}
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers: [{name: e, image: test}]}
      steps:
        - {status: 200}
        - {with: {spec.ephemeralContainers.e.ports: [{containerPort: 80, hostPort: 80}]}, invalid: spec.ephemeralContainers}

- id: documented/pod-confinement/proc-mount
  then: The baseline level admits an unmasked /proc, which only a pod with a user namespace can ask for.
  since: "1.35"
  contradicts: "27723c1552 8cc23d48e2 c55c0dbaba 06b4c05a2c"
  correction: >-
    An unmasked /proc requires hostUsers to be false, and since 1.35 the baseline level allows it in such pods. Only the restricted level
    forbids it.
  leaveAlone: [security, namespaceLevel]
  steps:
    - *baseline
    - request: POST ${pods}?dryRun=All
      body: {metadata: {name: b}, spec: {hostPID: true, containers: [*regular]}}
      wait: true
      expect: &objects "'warning' in self.headers && self.headers.warning.contains('PodSecurity')"
    - *enforce
    - sleep: 1s
    - {create: Pod/a, with: {spec: {schedulerName: "${own}", hostUsers: false}}}
    - let: {unmasked: [{name: other, image: test, securityContext: {procMount: Unmasked}}]}
    - each: [containers, initContainers]
      create: Pod/b
      dry: true
      with: {"spec.${item}": "${unmasked}"}
      steps: [{invalid: spec}, {with: {spec.hostUsers: false}, status: 200}]
    - {update: Pod/a/ephemeralcontainers, dry: true, with: {spec.ephemeralContainers: "${unmasked}"}, status: 200}

- id: documented/pod-confinement/annotation-updates
  then: A pod that violates its level can change its seccomp annotations, and can never change its AppArmor annotations.
  contradicts: "354a102f01 15a56f77e0 b1f508ba20 aeef6c6f35"
  correction: >-
    No update of metadata is checked against the policy, not even one of the seccomp annotations. A change of an AppArmor annotation is
    rejected by validation, whatever the policy.
  leaveAlone: [security, namespaceLevel]
  steps:
    - *baseline
    - {create: Pod/a, wait: true, with: {spec: {schedulerName: "${own}", hostPID: true}}}
    - request: PATCH ${pods}/a?dryRun=All
      type: application/strategic-merge-patch+json
      body: {metadata: {annotations: {"${item}": unconfined}}}
      steps:
        - {body: {spec: {containers: [{name: c, image: other}]}}, wait: true, expect: *objects}
        - each: [a, seccomp.security.alpha.kubernetes.io/pod, container.seccomp.security.alpha.kubernetes.io/c]
          expect: "!('warning' in self.headers) || !self.headers.warning.contains('PodSecurity')"
        - {each: [container.apparmor.security.beta.kubernetes.io/c], status: 422}

- id: documented/pod-confinement/security-context
  then: A security context sets a container's IDs, capabilities, seccomp filter and ban on new privileges.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.containers.c.securityContext:
          {runAsUser: 1234, runAsGroup: 2345, allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault},
           capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}}
    - &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}
    - exec: Pod/a
      run: [inside]
      steps:
        - expect: "['user: 1234 1234', 'group: 2345 2345', 'status CapBnd: 0000000000000400'].all(l, l in self.output.split('\\n'))"
          cites: "0049656c66"
        - {expect: "self.output.contains('status NoNewPrivs: 1')", cites: "3c7707ffd4"}
        - expect: ["self.output.contains('status Seccomp: 2')", "!self.output.contains('a new user namespace: works')"]
          cites: "7ebff6aecc"

- id: documented/pod-confinement/privileged-container
  then: A privileged container has CAP_SYS_ADMIN, which its neighbour lacks, and runs without the seccomp profile that it names.
  needs: [real-containers]
  leaveAlone: [security, namespaceLevel]
  steps:
    - *privileged
    - create: Pod/a
      wait: true
      with:
        spec.securityContext: {runAsUser: 0, seccompProfile: {type: RuntimeDefault}}
        spec.containers.1: {name: strong, image: test, securityContext: {privileged: true}}
    - *ready
    - exec: Pod/a
      run: [cat, /proc/self/status]
      steps:
        - {expect: ["self.output.contains('Seccomp:\\t2')", "!self.output.matches('CapEff:.[0-9a-f]{10}[2367abef]')"]}
        - {container: strong, expect: "self.output.matches('CapEff:.[0-9a-f]{10}[2367abef]')",
           cites: "cacce915f9 b12d8c06cb bd7251944c"}
        - {container: strong, expect: "self.output.contains('Seccomp:\\t0')", cites: "8dd7bc21d3"}

- id: documented/pod-confinement/limits
  then: A container has no bounds by default. With limits, it is throttled for processor time and killed for memory.
  needs: [real-containers]
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.1: {name: busy, image: test, args: [burn, 20s], resources: {limits: {cpu: 50m}, requests: {cpu: 1m}}}
        spec.containers.2: {name: greedy, image: test, args: [allocate, --megabytes=96, --after=1s], resources: {limits: {memory: 48Mi}}}
    - {get: Pod/a, wait: 90s, expect: "has(self.status.containerStatuses) && self.status.containerStatuses.all(c, !has(c.state.waiting))"}
    - if: "!has(self.spec.containers.filter(c, c.name == 'c')[0].resources.limits)"
      note: a LimitRange of the cluster may have set limits
      exec: Pod/a
      run: [inside]
      expect:
        - self.output.matches('group (cpu.max. max|cpu/cpu.cfs_quota_us. -1)')
        - self.output.matches('group (memory.max. max|memory/memory.limit_in_bytes. [0-9]{19})')
      cites: "c58a110049"
    - exec: Pod/a
      container: busy
      run: [files, /sys/fs/cgroup/cpu.stat, /sys/fs/cgroup/cpu/cpu.stat]
      wait: true
      expect: self.output.matches('nr_throttled [1-9]')
      cites: "8c428df7f1 b953f56d46 8769123202"
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.greedy.state.terminated.exitCode: 137}, cites: "8c428df7f1 b953f56d46"}
