# The conditions under which containers start, and the identity and files that they start with.
- id: documented/container-startup/running-needs-all-containers
  then: A pod stays Pending while one of its containers cannot be created, although another one runs.
  needs: [nodes]
  steps:
    - create: Pod/a
      with: {spec.containers.1: {name: d, image: test, envFrom: [{configMapRef: {name: late}}]}}
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.c.state.running: {}, status.containerStatuses.d.state.waiting: {}}
    - {get: Pod/a, stays: 2s, has: {status.phase: Pending}, cites: "3d1f62d47e a0eb82680b"}
    - {create: ConfigMap/late}
    - get: Pod/a
      wait: 120s
      has: {status.phase: Running, status.containerStatuses.d.state.running: {}}
      expect: self.spec.nodeName != ''
      cites: "3d1f62d47e a0eb82680b"

- id: documented/container-startup/never-uses-the-local-image
  then: With the pull policy Never, a container runs if its node has the image, and waits without a pull otherwise.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: &ready {status.conditions.Ready.status: "True"}, save: a}
    - create: Pod/b
      with:
        spec.nodeName: ${a.spec.nodeName}
        spec.containers:
          - {name: c, image: test, imagePullPolicy: Never}
          - {name: absent, image: "${missingImage}", imagePullPolicy: Never}
    - {get: Pod/b, has: {spec.containers.c.imagePullPolicy: Never},
       otherwise: "the pod has another pull policy, as with the admission plugin AlwaysPullImages",
       setting: admission-plugin/AlwaysPullImages}
    - get: Pod/b
      wait: 120s
      has: {status.containerStatuses.c.state.running: {}, status.containerStatuses.absent.state.waiting.reason: ErrImageNeverPull}
      cites: "5fb74bc2a7"
    - list: Event
      fields: involvedObject.name=b,reason=Pulling
      stays: 2s
      expect: "!self.items.exists(e, e.involvedObject.?fieldPath.orValue('') in ['spec.containers{c}', 'spec.containers{absent}'])"
      cites: "5fb74bc2a7"

- id: documented/container-startup/probes-wait-for-the-startup-probe
  then: Neither the liveness nor the readiness probe runs before the startup probe has succeeded, and both run afterwards.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers.c:
          startupProbe: {exec: {command: [/testpod, cat, /dev/shm/gate]}, periodSeconds: 1, timeoutSeconds: 10, failureThreshold: 1000}
          livenessProbe: {exec: {command: [/testpod, write, /dev/shm/live, ran]}, periodSeconds: 1, timeoutSeconds: 10}
          readinessProbe: {exec: {command: [/testpod, write, /dev/shm/ready, ran]}, periodSeconds: 1, timeoutSeconds: 10}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.state.running: {}}}
    - {each: [live, ready], exec: Pod/a, run: [cat, "/dev/shm/${item}"], stays: 3s, has: {exitCode: 1}, cites: "58d110a628"}
    - {exec: Pod/a, run: [write, /dev/shm/gate, open], has: {exitCode: 0}}
    - {each: [live, ready], exec: Pod/a, run: [cat, "/dev/shm/${item}"], wait: 60s, has: {exitCode: 0}, cites: "58d110a628"}

- id: documented/container-startup/post-start-runs-beside-the-container
  then: A container's code runs while its postStart hook does, and the kubelet reports the container as ready only after the hook.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - name: c
            image: test
            args: [hold, /dev/shm/mark, here]
            lifecycle: {postStart: {exec: {command: [/testpod, await, /dev/shm/mark, here]}}}
          - {name: slow, image: test, lifecycle: {postStart: {exec: {command: [/testpod, sleep, "4"]}}}}
    - get: Pod/a
      wait: 120s
      has: *ready
      expect: >-
        self.status.containerStatuses.filter(c, c.name == 'slow').all(c, timestamp(c.state.running.startedAt) + duration('2s') <=
        timestamp(self.status.conditions.filter(each, each.type == 'Ready')[0].lastTransitionTime))
      cites: "d7b2dc2022"

- id: documented/container-startup/sidecar-in-the-init-sequence
  then: A sidecar waits for the init container before it, and the one after it runs while the sidecar does.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.initContainers:
          - {name: before, image: test, args: [await, /dev/shm/gate, open]}
          - {name: side, image: test, restartPolicy: Always}
          - {name: after, image: test, args: [exit, "0"]}
    - {get: Pod/a, wait: 120s, has: {status.initContainerStatuses.before.state.running: {}}}
    - {get: Pod/a, stays: 2s, has: {status.initContainerStatuses.side.state.waiting: {}}, cites: "a3c4ee55c8"}
    - {exec: Pod/a, container: before, run: [write, /dev/shm/gate, open]}
    - get: Pod/a
      wait: 120s
      has: {status.initContainerStatuses.side.state.running: {}, status.initContainerStatuses.after.state.terminated.exitCode: 0}
      cites: "a3c4ee55c8"

- id: documented/container-startup/ephemeral-containers-have-no-guarantees
  then: An ephemeral container can neither request resources nor be restarted, whatever its exit code.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: *ready}
    - patch: Pod/a/ephemeralcontainers
      type: strategic
      steps:
        - dry: true
          body: {spec: {ephemeralContainers: [{name: good, image: test, args: [exit, "0"], resources: {requests: {cpu: 10m}}}]}}
          invalid: spec.ephemeralContainers
          cites: "e6bb7d02a9"
        - body: {spec: {ephemeralContainers: [{name: good, image: test, args: [exit, "0"]}, {name: bad, image: test, args: [exit, "3"]}]}}
    - get: Pod/a
      wait: 120s
      stays: 5s
      has:
        status.ephemeralContainerStatuses.good: {restartCount: 0, state: {terminated: {exitCode: 0}}}
        status.ephemeralContainerStatuses.bad: {restartCount: 0, state: {terminated: {exitCode: 3}}}
      cites: "e6bb7d02a9"

- id: documented/container-startup/security-context-of-pod-and-container
  then: The pod's user, group, ban on root and seccomp profile apply to each container that does not set its own.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 1001, runAsGroup: 2002, runAsNonRoot: true, seccompProfile: {type: Unconfined}}
        spec.containers:
          - {name: c, image: test}
          - {name: banned, image: test, securityContext: {runAsUser: 0}}
          - name: own
            image: test
            securityContext: {runAsUser: 0, runAsGroup: 3003, runAsNonRoot: false, seccompProfile: {type: RuntimeDefault}}
    - get: Pod/a
      wait: 120s
      steps:
        - has:
            status.containerStatuses.c.state.running: {}
            status.containerStatuses.banned.state.waiting.reason: CreateContainerConfigError
          cites: "2c8042b38a"
        - {has: {status.containerStatuses.own.state.running: {}}, cites: &override "370bfd2697 7eedd373da b06be1a87d"}
    - exec: Pod/a
      run: [cat, /proc/self/status]
      steps:
        - {expect: ["self.output.matches('Uid:.1001')", "self.output.matches('Gid:.2002')"], cites: "2c8042b38a"}
        - container: own
          expect: ["self.output.matches('Uid:.0')", "self.output.matches('Gid:.3003')", "self.output.matches('Seccomp:.2')"]
          cites: *override

- id: documented/container-startup/secret-references
  then: Each key of a Secret becomes a file. A missing optional Secret is ignored, and a missing key of a required one blocks the start.
  needs: [real-containers]
  steps:
    - {create: Secret/a, from: {stringData: {one: "1", two: "2"}}}
    - create: Pod/a
      with:
        spec.volumes: [{name: there, secret: {secretName: a}}, {name: absent, secret: {secretName: absent, optional: true}}]
        spec.containers:
          - name: c
            image: test
            volumeMounts: [{name: there, mountPath: /there}, {name: absent, mountPath: /absent}]
            env: [{name: A, valueFrom: {secretKeyRef: {name: absent, key: one, optional: true}}}]
            envFrom: [{secretRef: {name: absent, optional: true}}]
          - {name: d, image: test, env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: three}}}]}
    - create: Pod/b
      with:
        spec.volumes: [{name: v, secret: {secretName: a, items: [{key: three, path: three}]}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.state.running: {}}, cites: "56d3457e3e"}
    - {exec: Pod/a, run: [cat, /there/one, /there/two], has: {output: "1\n2\n"}, cites: "78ac7795f3"}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.d.state.waiting.reason: CreateContainerConfigError}, cites: "81950638db"}
    - {get: Pod/b, wait: 120s, stays: 5s, has: {status.containerStatuses.c.state.waiting: {}}, cites: "81950638db"}

- id: documented/container-startup/qualified-host-name
  then: With setHostnameAsFQDN, the kernel's host name includes the subdomain, the namespace and the cluster's domain.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec: {hostname: h, subdomain: s, setHostnameAsFQDN: true}}}
    - {get: Pod/a, wait: 120s, has: *ready}
    - exec: Pod/a
      run: [cat, /etc/resolv.conf]
      save: resolver
      expect: self.output.contains('search ' + ns + '.svc.')
      otherwise: the search path does not begin with the pod's namespace, as with a kubelet that has no cluster domain
      setting: cluster-domain
    - exec: Pod/a
      run: [cat, /proc/sys/kernel/hostname]
      expect: self.output.trim() == 'h.s.' + resolver.output.find('search .*').split(' ')[1]
      cites: "9443005bb3 cdc1bb5ba8 d8ee55eb34 db79d85d79"
