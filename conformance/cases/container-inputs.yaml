- id: documented/container-inputs/downward-api
  then: Variables and files show a container the fields of its pod and its ephemeral storage.
  needs: [real-containers]
  steps:
    - {create: ServiceAccount/mine}
    - create: Pod/a
      wait: true
      with:
        spec.serviceAccountName: mine
        metadata: {labels: {a: b, c: d}, annotations: {note: "say \"x\"\nnow", other: e}}
        spec.containers.c:
          resources: {requests: {ephemeral-storage: 10Mi}, limits: {ephemeral-storage: 20Mi}}
          volumeMounts: &mounts [{name: v, mountPath: /v}]
          env: >-
            ${['metadata.uid', "metadata.annotations['other']", 'spec.serviceAccountName', 'spec.nodeName', 'status.hostIP',
            'status.hostIPs', 'status.podIPs'].map(f, {'name': f.find('[a-zA-Z]+$|other'), 'valueFrom': {'fieldRef': {'fieldPath': f}}}) +
            ['limits', 'requests'].map(f, {'name': f, 'valueFrom': {'resourceFieldRef': {'resource': f + '.ephemeral-storage'}}})}
        spec.volumes:
          - name: v
            downwardAPI:
              items:
                - {path: uid, fieldRef: {fieldPath: metadata.uid}}
                - {path: other, fieldRef: {fieldPath: "metadata.annotations['other']"}}
                - {path: labels, fieldRef: {fieldPath: metadata.labels}}
                - {path: annotations, fieldRef: {fieldPath: metadata.annotations}}
                - {path: limits, resourceFieldRef: {containerName: c, resource: limits.ephemeral-storage}}
                - {path: requests, resourceFieldRef: {containerName: c, resource: requests.ephemeral-storage}}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - exec: Pod/a
      steps:
        - each: [[uid, "${pod.metadata.uid}"], [other, e], [limits, "20971520"], [requests, "10485760"]]
          has: {output: "${item[1]}\n"}
          cites: "ddb285d2db b629086cc9 5827f373e9 31523804e9"
          steps: [{run: [env, "${item[0]}"]}, {run: [cat, "/v/${item[0]}"]}]
        - {run: [env, serviceAccountName, nodeName], has: {output: "mine\n${pod.spec.nodeName}\n"}, cites: "03c79dd7e6 436baea3c2"}
        - {run: [env, hostIP], has: {output: "${pod.status.hostIP}\n"}, cites: "11c00e9e91"}
        - each: [hostIP, podIP]
          run: [env, "${item}s"]
          expect: ["self.output.trim().split(',') == pod.status[item + 's'].map(i, i.ip)", "self.output.startsWith(pod.status[item])"]
          cites: "71460e76ce d5f9e576b4"
        - run: [cat, /v/labels]
          expect: "pod.metadata.labels.all(k, k + '=\"' + pod.metadata.labels[k] + '\"' in self.output.split('\\n'))"
          cites: "2557bd9300"
        - run: [cat, /v/annotations]
          expect:
            - r'note="say \"x\"\nnow"' in self.output.split('\n')
            - r'other="e"' in self.output.split('\n')
          cites: "f819ade56c"
- id: documented/container-inputs/commands-and-arguments
  then: A command replaces the image's entry point, arguments go to it, and only references of the form $(NAME) are expanded.
  needs: [real-containers]
  steps:
    - {create: ConfigMap/a, from: {data: {a: map}}}
    - {create: Secret/a, from: {stringData: {a: secret}}}
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers:
          - name: c
            image: test
            command: [echo, $(M)]
            args: [$(S), $(P), $P, $$(P), $$(NONE)]
            env:
              - {name: M, valueFrom: {configMapKeyRef: {name: a, key: a}}}
              - {name: S, valueFrom: {secretKeyRef: {name: a, key: a}}}
              - {name: P, value: plain}
          - {name: d, image: test, args: [env, HOSTNAME, KUBERNETES_PORT]}
          - {name: own, image: test, command: [/testpod], args: [echo, a]} # This fails as arguments of the image's entry point.
          - {name: e, image: test, args: [env, B], env: [{name: A, value: a}, {name: B, value: "$(A) $$(A) $$(NONE)"}]}
    - {get: Pod/a, wait: 60s, expect: "self.status.phase in ['Succeeded', 'Failed']"}
    - logs: Pod/a
      steps:
        - {container: own, has: {text: "a\n"}, cites: "2c48da3734 5ee96f0792"}
        - {has: {text: "map secret plain $P $(P) $(NONE)\n"}, cites: "2c48da3734 5ee96f0792 3c684d7fe4 1663f90270"}
        - {container: d, expect: "self.text.matches('^a\\ntcp://.+:[0-9]+\\n$')", cites: "90c8c68715 5ee96f0792"}
        - {container: e, has: {text: "a $(A) $(NONE)\n"}, cites: "fdf2a630fc"}
- id: documented/container-inputs/variables
  then: A container gets the variables of its spec and of the Services in its namespace, and keeps them until it restarts.
  needs: [real-containers]
  steps:
    - {create: "Namespace/${own}"}
    - {create: Service/foreign, in: "${own}"}
    - {create: Service/near, save: near}
    - {create: ConfigMap/a, from: {data: {M1: a, M2: b}}}
    - {create: Secret/a, from: {stringData: {S1: c, S2: d}}}
    - create: Pod/a
      with:
        spec.containers.c:
          args: [await, /tmp/end, now]
          env: [{name: A, value: e}]
          envFrom: [{configMapRef: {name: a}}, {secretRef: {name: a}}]
    - *ready
    - exec: Pod/a
      steps:
        - {run: [env, M1, M2, S1, S2, A], has: {output: "a\nb\nc\nd\ne\n"}, cites: "aae656b3cd a74f9d9706 5e60d32d63"}
        - {update: Secret/a, with: {data.S1: bmV3}}
        - {sleep: 2s}
        - {run: [env, S1], has: {output: "c\n"}, cites: "2daf6ae215"}
    - {exec: Pod/a, run: [write, /tmp/end, now]}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c: {restartCount: 1, ready: true}}}
    - exec: Pod/a
      steps:
        - {run: [env, S1], has: {output: "new\n"}, cites: "2daf6ae215"}
        - {run: [env, NEAR_SERVICE_HOST], has: {output: "${near.spec.clusterIP}\n"}, cites: "89b41e55f9"}
        - run: [env]
          expect: ["self.output.contains('KUBERNETES_SERVICE_HOST=')", "!self.output.contains('FOREIGN_')"]
          cites: "cbedaf6d6b"
- id: documented/container-inputs/secret-files
  then: A Secret volume has a file for each key, or only the listed keys at their paths, with a default mode that an item can override.
  needs: [real-containers]
  steps:
    - {create: Secret/a, from: {stringData: {username: u, password: p, other: o}}}
    - {create: Secret/b, from: {stringData: {username: v, password: q}}}
    - create: Pod/a
      with:
        spec.volumes:
          - name: v
            secret: {secretName: a, defaultMode: 292, items: [{key: username, path: group/name}, {key: password, path: p, mode: 365}]}
          - {name: a, secret: {secretName: a}}
          - {name: b, secret: {secretName: b}}
        spec.containers:
          - {name: c, image: test, volumeMounts: [{name: v, mountPath: /v}, {name: a, mountPath: /s}]}
          - {name: d, image: test, volumeMounts: [{name: b, mountPath: /s}]}
    - *ready
    - exec: Pod/a
      steps:
        - {run: [cat, /v/group/name], has: {output: "u\n"}, cites: "1d86f3bb14"}
        - {each: [username, other], run: [cat, "/v/${item}"], has: {exitCode: 1}, cites: "1d86f3bb14 035628f00e"}
        - run: [files, /v/group/name, /v/..data/p]
          expect: "self.output.matches('(?s)name: mode 100444.*p: mode 100555')"
          cites: "5fd6bb272f"
        - {run: [cat, /s/username, /s/password], has: {output: "u\np\n"}, cites: "5efca06c14 91b552b5bd"}
        - {container: d, run: [cat, /s/username, /s/password], has: {output: "v\nq\n"}, cites: "5efca06c14"}
- id: documented/container-inputs/volumes-come-first
  then: While a listed key of a Secret is missing, a pod runs nothing. Its conditions then become true in order.
  needs: [nodes]
  steps:
    - {create: Secret/a, from: {stringData: {a: a}}}
    - with: &blocked {spec.volumes: [{name: v, secret: {secretName: a, items: [{key: b, path: b}]}}],
      spec.containers.c.volumeMounts: *mounts}
      steps:
        - {create: Pod/a}
        - {create: Pod/b, with: {spec.initContainers: [{name: i, image: test, args: ["true"]}]}}
    - each: [a, b]
      steps:
        - {list: Event, fields: "reason=FailedMount,involvedObject.name=${item}", wait: true, expect: "size(self.items) > 0"}
        - get: Pod/${item}
          wait: true
          stays: 1s
          has:
            status.phase: Pending
            status.containerStatuses.c.state: {waiting: {}, running: null, terminated: null}
          cites: "8398a1bb28 8c6d4feea3 062386cc1f"
    - {get: Pod/a, save: plain}
    - {if: "!has(plain.spec.initContainers)", get: Pod/a, has: {status.conditions.Initialized.status: "True"}, cites: "7daee9c061"}
    - get: Pod/b
      has: {status.conditions.Initialized.status: "False", status.initContainerStatuses.i.state.waiting: {}}
      cites: "6d6c5b787a 4c3c8f28b5"
    - {update: Secret/a, with: {data.b: Yg==}}
    - get: Pod/b
      wait: 90s
      has:
        status.phase: Running
        status.conditions.PodReadyToStartContainers.status: "True"
        status.conditions.Initialized.status: "True"
        status.initContainerStatuses.i.state.terminated.exitCode: 0
        status.containerStatuses.c.state.running: {}
      expect: "self.status.podIP != '' && self.spec.nodeName != ''"
      cites: "4c3c8f28b5 ae8e468024"
- id: documented/container-inputs/sandbox-condition
  then: PodReadyToStartContainers is false while a volume is missing, and true once the pod has its network and before a container runs.
  needs: [nodes]
  steps:
    - {watch: Pod/a, save: changes}
    - {create: Pod/a, with: *blocked}
    - get: Pod/a
      wait: 60s
      stays: 2s
      has: {status.conditions.PodReadyToStartContainers.status: "False", status.podIP: null}
      cites: "398148338a d92f57712c 76160e5f28 ef9204f9ce a995a66690"
    - {create: Secret/a, from: {stringData: {b: b}}}
    - get: Pod/a
      wait: 90s
      has: {status.phase: Running, status.conditions.PodReadyToStartContainers.status: "True"}
      expect: "self.status.podIP != ''"
      cites: "ef9204f9ce a995a66690 03cfc94c0a"
    - expect: >-
        changes.map(e, e.object.status).filter(s, s.phase == 'Running')
          .all(s, s.conditions.exists(c, c.type == 'PodReadyToStartContainers' && c.status == 'True'))
      cites: "acdd2aca9e"
- id: documented/container-inputs/variable-files
  then: Each kind of container reads variables from a file, in which single quotes keep their content as it is.
  since: "1.35"
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers:
          - name: w
            image: test
            volumeMounts: *mounts
            args: [write, /v/a, "# A='no'\n\n  A='a  \\n $B \"b\"'\nB='one\ntwo'\nC='c # d'\n"]
          - name: i
            image: test
            args: &print [env, A, B, C]
            env: &all "${['A', 'B', 'C'].map(k, {'name': k, 'valueFrom': {'fileKeyRef': {'volumeName': 'v', 'path': 'a', 'key': k}}})}"
          - {name: s, image: test, restartPolicy: Always, env: *all}
        spec.containers.c.env: *all
    - *ready
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test, args: *print, env: *all}]}}
    - let: {values: "a  \\n $B \"b\"\none\ntwo\nc # d\n"}
      cites: "3d497839d4 174254a63a 932afd4069 eb0d05dc6a 594a7c504a 724012e699"
      steps:
        - {each: [c, s], exec: Pod/a, container: "${item}", run: *print, has: {output: "${values}"}}
        - {each: [i, e], logs: Pod/a, container: "${item}", wait: 60s, has: {text: "${values}"}}
- id: documented/container-inputs/variable-file-errors
  then: >-
    A container does not start if a required key is missing from its file of variables, or if the value is not in one pair of single quotes.
  since: "1.35"
  needs: [real-containers]
  steps:
    - let:
        files:
          good: "A='a'"
          missing: "B='a'"
          bare: A=a
          double: A="a"
          adjacent: "A='a''b'"
          joined: "A='a'$B"
          expanded: "A=${'$'}{B}"
      create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers: >-
          ${files.map(f, {'name': 'w-' + f, 'image': 'test', 'args': ['write', '/v/' + f, files[f]],
          'volumeMounts': [{'name': 'v', 'mountPath': '/v'}]})}
        spec.containers: >-
          ${files.map(f, {'name': f, 'image': 'test',
          'env': [{'name': 'A', 'valueFrom': {'fileKeyRef': {'volumeName': 'v', 'path': f, 'key': 'A', 'optional': false}}}]})}
    - {get: Pod/a, wait: 90s, has: {status.containerStatuses.good.ready: true}}
    - get: Pod/a
      wait: true
      has: {"status.containerStatuses.${item}.state.waiting.reason": CreateContainerConfigError}
      steps:
        - {each: [missing], cites: "d8146a4bd9"}
        - {each: [bare, double], cites: "f6f4c2d974 8c19ca7839 da5bb426c9 0721138673"}
        - {each: [adjacent, joined, expanded], cites: "0f2511dae0 7998669336"}
- id: documented/container-inputs/spaces-in-variable-files
  then: A space before the equals sign in a file of variables is an error, and one after it makes the value empty.
  since: "1.35"
  needs: [real-containers]
  contradicts: "0fb44d31c2"
  correction: >-
    Leading spaces and blank lines are ignored, but a space before the equals sign is an error, and one after it gives an empty value.
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers:
          - {name: i, image: test, volumeMounts: *mounts, args: [write, /v/a, "A= 'a'"]}
          - {name: j, image: test, volumeMounts: *mounts, args: [write, /v/b, "A ='a'"]}
        spec.containers:
          - {name: c, image: test, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: a, key: A}}}]}
          - {name: d, image: test, env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: b, key: A}}}]}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.d.state.waiting.reason: CreateContainerConfigError}}
    - get: Pod/a
      wait: true
      expect: "self.status.containerStatuses.exists(c, c.name == 'c' &&
        (c.ready || c.state.waiting.reason == 'CreateContainerConfigError'))"
    - {if: "self.status.containerStatuses.exists(c, c.ready)", exec: Pod/a, run: [env, A], has: {output: "\n"}}
- id: documented/container-inputs/image-names
  then: >-
    The kubelet accepts image names with a registry, a port, a tag or a digest. With the policy Never, it starts only an image that it has.
  needs: [nodes]
  steps:
    - &hash {let: {hash: "${'00000000'.replace('0', '01234567')}"}}
    - let:
        names: [":10443/a", "/a:latest", "/a:3.5", "/a:_Az.0-9", "/a:${hash}${hash}", "/a@sha256:${hash}", "/a:3.5@sha256:${hash}"]
      create: Pod/a
      with: &named
        spec.containers: >-
          ${names.map(n, {'name': 'c' + string(names.indexOf(n)), 'image': 'kubeproof.invalid' + n, 'imagePullPolicy': 'Never'})}
        spec.containers.99: {name: present, image: test, imagePullPolicy: Never}
    - each: ${names}
      get: Pod/a
      wait: 60s
      has: {"status.containerStatuses.c${names.indexOf(item)}.state.waiting.reason": ErrImageNeverPull}
      cites: "7a4b9bc047 e56e309d51 92c112e626 c9b1e49c65 e45fbf4176 afb2c04d7b 323d962004"
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.present.ready: true}, cites: "323d962004"}
- id: documented/container-inputs/local-image-is-preferred
  then: With the policy IfNotPresent, a node that has the image does not pull it, and with Never it pulls no image.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - *ready
    - create: Pod/b
      with:
        metadata.annotations: {kubeproof.test/node-has-the-image: "true"}
        spec.nodeName: ${pod.spec.nodeName}
        spec.containers.c.imagePullPolicy: IfNotPresent
        spec.containers.1: {name: d, image: "${missingImage}", imagePullPolicy: Never}
    - get: Pod/b
      wait: 60s
      has: {status.containerStatuses.c.ready: true, status.containerStatuses.d.state.waiting.reason: ErrImageNeverPull}
      cites: "45031c801f"
    - {list: Event, fields: "involvedObject.name=b,reason=Pulling", stays: 1s, expect: "size(self.items) == 0", cites: "45031c801f"}
- id: documented/container-inputs/malformed-image-names
  then: The kubelet tells a malformed tag or digest from an image that it merely lacks.
  needs: [real-containers]
  steps:
    - *hash
    - let:
        names: ["/a:_Az.0-9", "/a:${hash}${hash}", "/a@sha256:${hash}",
                "/a:-a", "/a:.a", "/a:a+b", "/a:${hash}${hash}0", "/a@${hash}", "/a@sha256:"]
      create: Pod/a
      with: *named
    - each: [0, 1, 2, 3, 4, 5, 6, 7, 8]
      get: Pod/a
      wait: true
      has: {"status.containerStatuses.c${item}.state.waiting.reason": "${item < 3 ? 'ErrImageNeverPull' : 'InvalidImageName'}"}
      cites: "9357bcfa34 fba0ddd3f8 90c9982cb5"
- id: documented/container-inputs/unknown-runtime-handler
  then: A pod whose RuntimeClass names an unknown handler does not start and gets a warning, while a pod without a class starts.
  needs: [real-containers]
  steps:
    - &class {create: "RuntimeClass/${own}", from: {handler: "${own}"}}
    - &classed {create: Pod/b, wait: true, with: {spec.runtimeClassName: "${own}"}}
    - {create: Pod/a}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, cites: "f1ee3f7f76"}
    - list: Event
      fields: type=Warning,involvedObject.name=b
      wait: true
      expect: "self.items.exists(e, e.reason != 'FailedScheduling')"
      cites: "bcf9a6264f"
    - {get: Pod/b, stays: 2s, expect: "self.status.phase in ['Pending', 'Failed']", cites: "c7e926cc13"}
- id: documented/container-inputs/unknown-runtime-does-not-fail
  then: A pod with an unknown RuntimeClass is rejected, and one with an unknown handler stays pending.
  needs: [real-containers]
  contradicts: "3022638dda"
  correction: Admission rejects a pod whose RuntimeClass does not exist. If the runtime lacks the handler, the pod stays Pending.
  steps:
    - {create: Pod/b, dry: true, with: {spec.runtimeClassName: "${own}-none"}, status: 403}
    - *class
    - *classed
    - {list: Event, fields: "reason=FailedCreatePodSandBox,involvedObject.name=b", wait: true, expect: "size(self.items) > 0"}
    - {get: Pod/b, stays: 5s, has: {status.phase: Pending}}
