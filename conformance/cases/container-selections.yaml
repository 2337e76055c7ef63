# What a container gets when there is more than one thing to choose from.
- id: documented/container-selections/keys-of-objects
  then: A variable gets the key that it names from among several, and envFrom gives a variable for each key of a Secret.
  needs: [nodes]
  steps:
    - each: [first, second, third]
      let: {data: {a: "${item}-a", b: "${item}-b", c: "${item}-c"}}
      steps:
        - {create: "ConfigMap/${item}", from: {data: "${data}"}}
        - {create: "Secret/${item}", from: {stringData: "${data.transformMap(k, v, 'secret-' + v)}"}}
    - create: Pod/a
      with:
        metadata.labels: {a: one, b: two, c: three}
        spec.restartPolicy: Never
        spec.containers:
          - name: map
            image: test
            args: [tell, env, a, X]
            env:
              - {name: a, valueFrom: {configMapKeyRef: {name: second, key: b}}}
              - {name: X, valueFrom: {configMapKeyRef: {name: third, key: c}}}
          - name: secret
            image: test
            args: [tell, env, a, X]
            env:
              - {name: a, valueFrom: {secretKeyRef: {name: second, key: b}}}
              - {name: X, valueFrom: {secretKeyRef: {name: third, key: c}}}
          - {name: all, image: test, args: [tell, env, a, b, c], envFrom: [{secretRef: {name: second}}]}
          - {name: label, image: test, args: [tell, env, X], env: [{name: X, valueFrom: {fieldRef: {fieldPath: "metadata.labels['b']"}}}]}
    - get: Pod/a
      wait: 90s
      steps:
        - has: {status.containerStatuses.map.state.terminated.message: "second-b\nthird-c\n"}
          cites: "55ed8ee050 8d5e627178 8e1650ac08 982a79ecd1 ef84fe91c0"
        - has: {status.containerStatuses.secret.state.terminated.message: "secret-second-b\nsecret-third-c\n"}
          cites: "0382074d22 479baf594d c9880985c7 eeb0007fc9"
        - has: {status.containerStatuses.all.state.terminated.message: "secret-second-a\nsecret-second-b\nsecret-second-c\n"}
          cites: "09bb06b6c8 30c9f9a46a 4405b269fb"
        - {has: {status.containerStatuses.label.state.terminated.message: "two\n"}, cites: "5e4652a107"}

- id: documented/container-selections/every-key-is-a-file
  then: Without items, a secret volume and a projected Secret have a file for each key.
  needs: [nodes]
  steps:
    - {create: Secret/a, from: {stringData: {a: one, b: two, c: three}}}
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.volumes: [{name: plain, secret: {secretName: a}}, {name: projected, projected: {sources: [{secret: {name: a}}]}}]
        spec.containers: >-
          ${['plain', 'projected'].map(v, {'name': dyn(v), 'image': dyn('test'), 'args': dyn(['tell', 'cat', '/v/a', '/v/b', '/v/c']),
          'volumeMounts': dyn([{'name': v, 'mountPath': '/v'}])})}
    - get: Pod/a
      wait: 90s
      has: {"status.containerStatuses.${item}.state.terminated.message": "one\ntwo\nthree\n"}
      steps:
        - {each: [plain], cites: "1808825525"}
        - {each: [projected], cites: "03e893a157"}

- id: documented/container-selections/path-of-a-token
  then: A projected token of the pod's ServiceAccount is at the path that the source names, below the mount point.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: deep/credential}}]}}]
        spec.containers.c: {args: [tell, cat, /v/deep/credential], volumeMounts: [{name: v, mountPath: /v}]}
    - cites: "70cc9b78fb 872389fb52 f29b6e1d77"
      steps:
        - {get: Pod/a, wait: 90s, has: {status.containerStatuses.c.state.terminated.exitCode: 0}, save: pod}
        - request: POST /apis/authentication.k8s.io/v1/tokenreviews
          body:
            apiVersion: authentication.k8s.io/v1
            kind: TokenReview
            spec: {token: "${pod.status.containerStatuses.filter(c, c.name == 'c')[0].state.terminated.message.trim()}"}
          has: {body.status.user.username: "system:serviceaccount:${ns}:default"}

- id: documented/container-selections/file-before-log
  then: With FallbackToLogsOnError, the message is the log only if the container has failed and its termination message file is empty.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: empty, image: test, args: [sh, -c, "echo log; exit 1"], terminationMessagePolicy: FallbackToLogsOnError}
          - {name: good, image: test, args: [sh, -c, "echo log; exit 0"], terminationMessagePolicy: FallbackToLogsOnError}
          - {name: written, image: test, args: [sh, -c, "echo log; sleep 600; exit 1"], terminationMessagePolicy: FallbackToLogsOnError}
        spec.containers.written.livenessProbe: {exec: {command: [/testpod, cat, /dev/shm/alive]}, periodSeconds: 1, failureThreshold: 1}
        spec.containers.written.startupProbe: {exec: {command: [/testpod, cat, /dev/shm/go]}, periodSeconds: 1, failureThreshold: 600}
    - {get: Pod/a, wait: 90s, has: {status.containerStatuses.written.state.running: {}}}
    - {logs: Pod/a, container: written, wait: true, has: {text: "log\n"}}
    - {exec: Pod/a, container: written, run: [write, /dev/termination-log, file], has: {exitCode: 0}}
    - {note: the liveness probe now ends the container, exec: Pod/a, container: written, run: [write, /dev/shm/go, a]}
    - get: Pod/a
      wait: 90s
      has:
        status.containerStatuses.empty.state.terminated.message: "log\n"
        status.containerStatuses.good.state.terminated: {exitCode: 0, message: null}
        status.containerStatuses.written.state.terminated.message: file
      expect: self.status.containerStatuses.exists(c, c.name == 'written' && c.state.terminated.exitCode != 0)
      cites: "157b8f9f42 74371f2e28"

- id: documented/container-selections/user-of-each-container
  then: The user and group of a pod apply to every process of every container, except for a container that names its own.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {runAsUser: 1000, runAsGroup: 3000}
        spec.initContainers: [{name: i, image: test, args: [cat, /proc/self/status]}]
        spec.containers:
          - {name: c, image: test}
          - {name: own, image: test, securityContext: {runAsUser: 1001, runAsGroup: 3001}}
          - {name: d, image: test}
    - {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}
    - logs: Pod/a
      container: i
      expect: ["self.text.contains('Uid:\\t1000\\t')", "self.text.contains('Gid:\\t3000\\t')"]
      cites: "643c82ac34 b1cccbb163"
    - each: [/proc/1/status, /proc/self/status]
      let: {path: "${item}"}
      steps:
        - exec: Pod/a
          container: ${item[0]}
          run: [cat, "${path}"]
          expect: ["self.output.contains('Uid:\\t' + item[1] + '\\t')", "self.output.contains('Gid:\\t' + item[2] + '\\t')"]
          steps:
            - {each: [[c, "1000", "3000"], [d, "1000", "3000"]], cites: "643c82ac34 b1cccbb163 82ed1b2e17 b418a2e704"}
            - {each: [[own, "1001", "3001"]], cites: "82ed1b2e17 b418a2e704"}

- id: documented/container-selections/sets-of-exit-codes
  then: A restart rule compares the exit code with each of its values.
  since: "1.35"
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - {name: in-listed, image: test, args: [exit, "42"], restartPolicy: Never,
             restartPolicyRules: &in [{action: Restart, exitCodes: {operator: In, values: [40, 42, 44]}}]}
          - {name: in-other, image: test, args: [exit, "43"], restartPolicy: Never, restartPolicyRules: *in}
          - {name: out-listed, image: test, args: [exit, "42"], restartPolicy: Never,
             restartPolicyRules: &out [{action: Restart, exitCodes: {operator: NotIn, values: [40, 42, 44]}}]}
          - {name: out-other, image: test, args: [exit, "43"], restartPolicy: Never, restartPolicyRules: *out}
    - get: Pod/a
      wait: 90s
      stays: 2s
      has:
        status.containerStatuses.in-other: {restartCount: 0, state: {terminated: {exitCode: 43}}}
        status.containerStatuses.out-listed: {restartCount: 0, state: {terminated: {exitCode: 42}}}
      expect: size(self.status.containerStatuses.filter(c, c.name in ['in-listed', 'out-other'] && c.restartCount > 0)) == 2
      cites: "1503ae7e8f 18582df829 21fe0c5ded f4be61cfaf"

- id: documented/container-selections/host-directory
  then: A hostPath of the type Directory is mounted if it is a directory, and not if it is missing or a file.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - {exec: Pod/a, run: [write, /v/file, text], has: {exitCode: 0}}
    - each: [[missing, /none], [file, /file], [directory, ""]]
      create: Pod/${item[0]}
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.volumes: [{name: v, hostPath: {path: "/tmp/${own}${item[1]}", type: Directory}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - cites: "202c0258b2 db78d9f409"
      steps:
        - {get: Pod/directory, wait: 60s, stays: 3s, has: {status.phase: Running}}
        - {each: [missing, file], get: "Pod/${item}", expect: "self.status.phase in ['Pending', 'Failed']"}
    - {exec: Pod/a, run: [remove, /v/file]}
