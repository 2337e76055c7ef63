- id: documented/secret-data/keys-and-names
  then: Keys of Secrets and ConfigMaps allow only letters, digits, "-", "_" and ".", and the name of a Secret is a DNS subdomain.
  steps:
    - each: [{key: aZ0-_.b, code: 200}, {key: a b, code: 422}, {key: a/b, code: 422}, {key: "a:b", code: 422}, {key: ä, code: 422}]
      dry: true
      status: ${item.code}
      steps:
        - {create: ConfigMap/a, with: {data: {"${item.key}": a}}, cites: "cbc2c561e7"}
        - {create: ConfigMap/a, with: {binaryData: {"${item.key}": YQ==}}, cites: "cbc2c561e7 a6b10c3f32"}
        - {create: Secret/a, with: {data: {"${item.key}": YQ==}}, cites: "a39e721fdb 552019b5e3"}
        - {create: Secret/a, with: {stringData: {"${item.key}": a}}, cites: "552019b5e3"}
    - {create: Secret/a.b-1, dry: true, status: 200, cites: "95aab73f26"}
    - each: [A, a_b, -a, "a..b", "${lists.range(127).map(i, 'a').join('.')}a"]
      create: Secret/${item}
      dry: true
      invalid: metadata.name
      cites: "95aab73f26"

- id: documented/secret-data/defaults-and-types
  then: Secrets and ConfigMaps are mutable by default, a Secret may have any type, and a TLS Secret needs two keys of any content.
  steps:
    - each: [Secret, ConfigMap]
      cites: "f6fc714521 3126ea9c42"
      steps:
        - {create: "${item}/a", with: {data.a: YQ==}, has: {immutable: null}}
        - {update: "${item}/a", with: {data.a: Yg==}, has: {data.a: Yg==}}
    - {each: [example.com/a, "Any thing: ü!"], create: Secret/b, dry: true, with: {type: "${item}"}, has: {type: "${item}"},
       cites: "69187ca82a"}
    - create: Secret/b
      dry: true
      with: {type: kubernetes.io/tls}
      cites: "a5a766e12e"
      steps:
        - {each: [data, stringData], with: {"${item}": {tls.key: YQ==, tls.crt: YQ==}}, status: 200}
        - {each: [tls.key, tls.crt], with: {data: {"${item}": YQ==}}, invalid: data}

- id: documented/secret-data/bytes
  then: Only binaryData keeps a value that is not UTF-8.
  steps:
    - request: POST /api/v1/namespaces/${ns}/configmaps
      body: '{"metadata": {"name": "a"}, "binaryData": {"bytes": "7aCA"}, "data": {"text": "\ud800"}}'
    - {get: ConfigMap/a, has: {binaryData.bytes: 7aCA, data.text: "\uFFFD"}, cites: "fd17ca51d9"}

- id: documented/secret-data/size
  then: The values of a Secret together may not exceed 1 MiB.
  steps:
    - &half
      let: {half: "${cel.bind(k, lists.range(1024).map(i, 'a').join(''), lists.range(512).map(i, k).join(''))}"}
    - create: Secret/a
      dry: true
      cites: "dbc691e920"
      steps:
        - {note: just below the limit, with: {stringData: {a: "${half}", b: "${half.substring(1)}"}}, status: 200}
        - {note: just above the limit, with: {stringData: {a: "${half}", b: "${half}a"}}, invalid: data}

- id: documented/secret-data/size-limit-is-inclusive
  then: A Secret with exactly 1 MiB of values is accepted.
  contradicts: "ffbbc5a663"
  correction: The values may total up to and including MaxSecretSize, which is 1 MiB.
  steps:
    - *half
    - {create: Secret/a, dry: true, note: at the limit, with: {stringData: {a: "${half}", b: "${half}"}}, status: 200}

- id: documented/secret-data/table-and-quota
  then: The table of Secrets counts their keys, and a quota limits how many Secrets a namespace has.
  steps:
    - {create: Secret/a, with: {stringData: {a: a, b: b, c: c}}}
    - request: GET /api/v1/namespaces/${ns}/secrets/a
      accept: application/json;as=Table;g=meta.k8s.io;v=v1
      expect: string(self.body.rows[0].cells[self.body.columnDefinitions.map(c, c.name).indexOf('Data')]) == '3'
      cites: "463311f4d9"
    - {create: ResourceQuota/q, with: {spec.hard.secrets: "1"}}
    - {get: ResourceQuota/q, wait: true, expect: has(self.status.used)}
    - {create: Secret/b, dry: true, wait: true, status: 403, cites: "110f9215c1"}
    - {update: ResourceQuota/q, with: {spec.hard.secrets: "100"}}
    - {create: Secret/b, dry: true, wait: true, status: 200, cites: "110f9215c1"}

- id: documented/secret-data/config-map-variables
  then: A container gets exactly the ConfigMap keys that it asks for as variables, also in its arguments, and never binary keys.
  needs: [real-containers]
  steps:
    - {create: ConfigMap/special, with: {data: {how: very, other: hidden, lines: "a\nb"}}}
    - {create: ConfigMap/all, with: {data: {LOG_LEVEL: INFO, WHOLE: value}, binaryData: {BINARY: YQ==}}}
    - create: Pod/a
      with:
        spec.containers.c.envFrom: [{configMapRef: {name: all}}, {configMapRef: {name: missing, optional: true}}]
        spec.containers.c.env:
          - &special {name: SPECIAL, valueFrom: {configMapKeyRef: {name: special, key: how}}}
          - {name: LEVEL, valueFrom: {configMapKeyRef: {name: all, key: LOG_LEVEL}}}
          - {name: LINES, valueFrom: {configMapKeyRef: {name: special, key: lines}}}
          - {name: BYTES, valueFrom: {configMapKeyRef: {name: all, key: BINARY, optional: true}}}
          - {name: NO_MAP, valueFrom: {configMapKeyRef: {name: missing, key: a, optional: true}}}
          - {name: NO_KEY, valueFrom: {configMapKeyRef: {name: all, key: missing, optional: true}}}
        spec.initContainers: [{name: say, image: "${image}", command: [/testpod, echo, "$(SPECIAL)"], args: ["$(SPECIAL)"],
          env: [*special]}]
    - &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}
    - {logs: Pod/a, container: say, wait: true, has: {text: "very very\n"}, cites: "a9b173263c 5b4d24f128"}
    - exec: Pod/a
      run: [env]
      steps:
        - {run: [env, SPECIAL, LEVEL], has: {output: "very\nINFO\n"}, cites: "74fdaa3d84 5b4d24f128"}
        - {run: [env, LOG_LEVEL, WHOLE], has: {output: "INFO\nvalue\n"}, cites: "599968aa29"}
        - {run: [env, LINES], has: {output: "a\nb\n"}, cites: "41872169a6"}
        - {expect: "!self.output.contains('=hidden')", cites: "ccc43111c8"}
        - {expect: "!self.output.matches('(BINARY|BYTES)=')", cites: "711c3daa59"}
        - {expect: "!self.output.matches('NO_(MAP|KEY)=.')", cites: "f93bda52e7 ff2ff09e8a 8c440f11c5"}

- id: documented/secret-data/unusual-variable-names
  then: Keys that are no C identifiers become variables like any other.
  since: "1.32"
  needs: [real-containers]
  contradicts: "c8ed9308de c9eebbbb5a c7a45dfb4f"
  correction: Since 1.32, every valid ConfigMap key is a valid variable name. No key is skipped, and no InvalidVariableNames event appears.
  steps:
    - {create: ConfigMap/a, with: {data: {1badkey: a, 2alsobad: b}}}
    - {create: Pod/a, with: {spec.containers.c.envFrom: [{configMapRef: {name: a}}]}}
    - *ready
    - {exec: Pod/a, run: [env, 1badkey, 2alsobad], has: {output: "a\nb\n"}}
    - {list: Event, expect: "self.items.all(e, !e.reason.contains('Invalid'))"}

- id: documented/secret-data/volumes
  then: A container sees only the volumes that it mounts. They are read-only, and are empty if optional and missing.
  needs: [real-containers]
  steps:
    - {create: ConfigMap/a, with: {data: {word: a, lines: "a\nb"}}}
    - {create: Secret/a, with: {stringData: {.secret-file: hidden}}}
    - create: Pod/a
      with:
        spec.volumes:
          - {name: map, configMap: {name: a}}
          - {name: secret, secret: {secretName: a}}
          - {name: no-map, configMap: {name: missing, optional: true}}
          - {name: no-key, configMap: {name: a, optional: true, items: [{key: missing, path: file}]}}
          - {name: memory, emptyDir: {medium: Memory}}
        spec.containers.c.volumeMounts: "${['map', 'secret', 'no-map', 'no-key', 'memory'].map(n, {'name': n, 'mountPath': '/' + n})}"
        spec.containers.1: {name: second, image: test, volumeMounts: [{name: map, mountPath: /elsewhere}]}
    - *ready
    - exec: Pod/a
      steps:
        - {run: [cat, /map/word, /map/lines], has: {output: "a\na\nb\n"}, cites: "fdeaaa3402 41872169a6 5b4d24f128"}
        - {run: [write, /map/word, b], expect: "self.exitCode != 0", cites: "fdeaaa3402"}
        - {container: second, run: [cat, /elsewhere/word], has: {output: "a\n"}, cites: "df9aeb2017"}
        - {container: second, run: [files, /map], has: {exitCode: 1}, cites: "df9aeb2017"}
        - {run: [cat, /secret/.secret-file], has: {output: "hidden\n"}, cites: "bd8a3ee796 023e9a7e2b"}
        - run: [files, /secret]
          expect: self.output.split('\n').filter(l, l.matches('^  [.]?[^.]')) == ['  .secret-file']
          cites: "bd8a3ee796"
        - each: [/no-map, /no-key]
          run: [files, "${item}"]
          expect: ["self.exitCode == 0", "!self.output.matches('\\\\n  [^.]')"]
          cites: "be49c9d3f9 4ad574c066 f93bda52e7 ff2ff09e8a 4e9130d09d"
        - run: [cat, /proc/self/mounts]
          expect: "['secret', 'memory'].all(n, self.output.contains(' /' + n + ' tmpfs '))"
          cites: "1871d19cf5"
        - container: second
          run: [inside]
          expect: "!self.output.matches('mount /secret|: hidden') && self.output.contains('mount /var/run/secrets/kubernetes.io/')"
          cites: "023e9a7e2b 6ca173c61d"

- id: documented/secret-data/updates
  then: A change reaches whole volumes promptly once the pod is annotated, but neither subPath mounts nor the variables of a running pod.
  needs: [real-containers]
  steps:
    - {create: ConfigMap/a, with: {data.key: old}}
    - {create: Secret/a, with: {stringData.key: old}}
    - create: Pod/a
      with: &consumer
        spec.volumes: [{name: map, configMap: {name: a}}, {name: secret, secret: {secretName: a}}]
        spec.containers.c.envFrom: [{configMapRef: {name: a}}]
        spec.containers.c.volumeMounts:
          - {name: map, mountPath: /map}
          - {name: secret, mountPath: /secret}
          - {name: map, mountPath: /part/map, subPath: key}
          - {name: secret, mountPath: /part/secret, subPath: key}
    - *ready
    - {update: ConfigMap/a, with: {data: {key: new, added: new}}}
    - {update: Secret/a, with: {stringData: {key: new, added: new}}}
    - sleep: 2s
    - &touch {patch: Pod/a, body: {metadata: {annotations: {refresh: "1"}}}}
    - exec: Pod/a
      steps:
        - run: [cat, /map/key, /map/added, /secret/key, /secret/added]
          wait: 150s
          has: {output: "new\nnew\nnew\nnew\n"}
        - {run: [cat, /part/map], has: {output: "old\n"}, cites: "6a1ffde1ad"}
        - {run: [cat, /part/secret], has: {output: "old\n"}, cites: "97ba790b17"}
        - {run: [env, key], has: {output: "old\n"}, cites: "5e184d4f3f"}
    - {update: ConfigMap/a, with: {data.key: newer}}
    - sleep: 2s
    - {patch: Pod/a, body: {metadata: {annotations: {refresh: "2"}}}}
    - {exec: Pod/a, run: [cat, /map/key], wait: true, has: {output: "newer\n"}, cites: "cb4ff56a5c"}
    - {create: Pod/b, with: *consumer}
    - {<<: *ready, get: Pod/b}
    - {exec: Pod/b, run: [env, key], has: {output: "newer\n"}, cites: "5e184d4f3f"}

- id: documented/secret-data/deleted-sources
  then: A running pod keeps the files of an immutable ConfigMap or Secret that has been deleted.
  needs: [real-containers]
  steps:
    - {create: ConfigMap/a, with: {immutable: true, data.key: old}}
    - {create: Secret/a, with: {immutable: true, stringData.key: old}}
    - {create: Pod/a, with: *consumer}
    - *ready
    - {each: [ConfigMap, Secret], delete: "${item}/a"}
    - *touch
    - {exec: Pod/a, run: [cat, /map/key, /secret/key], has: {output: "old\nold\n"}, stays: 3s, cites: "ebf23312aa a3b9df937b"}

- id: documented/secret-data/required-secret
  then: No container starts while a Secret is missing. The kubelet reports that, and starts the pod once the Secret exists.
  needs: [nodes]
  steps:
    - {create: ConfigMap/late}
    - create: Pod/a
      with:
        spec.volumes: [{name: s, secret: {secretName: late}}]
        spec.containers.c.volumeMounts: [{name: s, mountPath: /s}]
        spec.containers.1: {name: unrelated, image: test}
    - list: Event
      fields: involvedObject.name=a
      wait: 60s
      expect: self.items.exists(e, e.type == 'Warning' && e.message.contains('"late"'))
      cites: "9fb1553c4a"
    - &waiting
      get: Pod/a
      expect: "!has(self.status.containerStatuses) || self.status.containerStatuses.all(c, has(c.state.waiting))"
      stays: 2s
      cites: "d98f09c8e1 d35d889869"
    - {create: Secret/late}
    - {<<: *ready, cites: "d82ba15889"}

- id: documented/secret-data/variable-holds-back-one-container
  then: If only the variables of one container need a missing Secret, the pod's other containers start.
  needs: [nodes]
  contradicts: "4ad387c1ed"
  correction: >-
    A missing Secret of a mounted volume keeps all containers of the pod from starting. One that supplies variables holds back only the
    containers that refer to it, and those that must wait for them.
  steps:
    - create: Pod/a
      with: {spec.containers.c.envFrom: [{secretRef: {name: missing}}], spec.containers.1: {name: unrelated, image: test}}
    - get: Pod/a
      wait: 90s
      has:
        status.containerStatuses.c.state.waiting.reason: CreateContainerConfigError
        status.containerStatuses.unrelated.state.running: {}

- id: documented/secret-data/required-config-map
  then: A pod does not start while its ConfigMap exists only in another namespace, or lacks the key that the pod needs.
  needs: [nodes]
  steps:
    - {create: "Namespace/${own}"}
    - {create: ConfigMap/far, in: "${own}", with: {data.key: a}}
    - {create: ConfigMap/near, with: {data.other: a}}
    - create: Pod/a
      with:
        spec.containers: >-
          ${['far', 'near'].map(n, {'name': n, 'image': 'test',
            'env': [{'name': 'A', 'valueFrom': {'configMapKeyRef': {'name': n, 'key': 'key'}}}]})}
    - get: Pod/a
      wait: 90s
      steps:
        - {has: {status.containerStatuses.far.state.waiting.reason: CreateContainerConfigError}, cites: "454d69a515"}
        - {has: {status.containerStatuses.near.state.waiting.reason: CreateContainerConfigError}, cites: "8c440f11c5"}
    - {create: ConfigMap/far, with: {data.key: a}}
    - {update: ConfigMap/near, with: {data.key: a}}
    - *touch
    - {<<: *ready, cites: "454d69a515 8c440f11c5"}

- id: documented/secret-data/access-through-workloads
  then: A user who may only create workloads can read the Secrets and ConfigMaps of the namespace, and act as any of its accounts.
  needs: [real-containers]
  steps:
    - {create: Secret/a, with: {stringData.key: hidden}}
    - {create: ConfigMap/a, with: {data.key: setting}}
    - {create: ServiceAccount/strong}
    - {create: Role/create, with: {rules: [{verbs: [create], apiGroups: ["", apps], resources: [pods, deployments]}]}}
    - {create: Role/read, with: {rules: [{verbs: [get], apiGroups: [""], resources: [secrets]}]}}
    - {create: RoleBinding/create, with: {roleRef: {kind: Role, name: create}, subjects: [{kind: User, name: "${own}"}]}}
    - create: RoleBinding/read
      with: {roleRef: {kind: Role, name: read}, subjects: [{kind: ServiceAccount, name: strong, namespace: "${ns}"}]}
    - create: Pod/a
      as: {user: "${own}"}
      wait: true
      with:
        metadata.labels.app: direct
        spec: &reader
          serviceAccountName: strong
          volumes: [{name: map, configMap: {name: a}}, {name: secret, secret: {secretName: a}}]
          containers: [{name: c, image: test, volumeMounts: [{name: map, mountPath: /map}, {name: secret, mountPath: /secret}]}]
    - {create: Deployment/a, as: {user: "${own}"}, wait: true, with: {spec.template.spec: *reader}}
    - {get: Secret/a, as: {user: "${own}"}, status: 403}
    - each: [direct, a]
      cites: "60ce8ef118 4ccea48abf 44c3c790c2 4603702779 feea5dc3d5"
      steps:
        - {list: Pod, labels: "app=${item}", wait: 90s, has: {items.0.status.conditions.Ready.status: "True"}, save: pods}
        - exec: Pod/${pods.items[0].metadata.name}
          run: [cat, /secret/key, /map/key, /var/run/secrets/kubernetes.io/serviceaccount/token]
          expect: self.output.startsWith('hidden\nsetting\n')
          save: seen
        - {get: Secret/a, as: {token: "${seen.output.split('\\n')[2]}"}, wait: true, status: 200}

- id: documented/secret-data/neighbours
  then: A pod does not see the Secret of another pod on its node, and a volume hides the files that the image has at its path.
  needs: [real-containers]
  steps:
    - {create: ConfigMap/a, with: {data.key: a}}
    - {create: Secret/a, with: {stringData.key: hidden}}
    - {create: Pod/a, with: *consumer}
    - {<<: *ready, save: first}
    - {exec: Pod/a, run: [cat, /secret/key], has: {output: "hidden\n"}}
    - {exec: Pod/a, run: [files, /bin/sh], has: {exitCode: 0}}
    - create: Pod/b
      with:
        spec: {nodeName: "${first.spec.nodeName}", volumes: [{name: map, configMap: {name: a}}]}
        spec.containers.c.volumeMounts: [{name: map, mountPath: /bin}]
    - {<<: *ready, get: Pod/b}
    - exec: Pod/b
      steps:
        - {run: [files, /secret/key], has: {exitCode: 1}, cites: "480a54c68d"}
        - run: [cat, /proc/self/mountinfo]
          expect: self.exitCode == 0 && !self.output.contains(first.metadata.uid) && !self.output.contains(' /secret ')
          cites: "480a54c68d"
        - {run: [files, /bin/key], has: {exitCode: 0}}
        - {run: [files, /bin/sh], has: {exitCode: 1}, cites: "33af8237b7"}

- id: documented/secret-data/periodic-refresh
  then: New keys of a ConfigMap or Secret reach a pod's volumes within the kubelet's sync period and the delay of its cache.
  needs: [real-containers, fast-time]
  steps:
    - {create: ConfigMap/a, with: {data.key: old}}
    - {create: Secret/a, with: {stringData.key: old}}
    - {create: Pod/a, with: *consumer}
    - *ready
    - {update: ConfigMap/a, with: {data.added: new}}
    - {update: Secret/a, with: {stringData.added: new}}
    - {exec: Pod/a, run: [cat, /map/added], wait: 180s, has: {output: "new\n"}, cites: "4f6b570925 5799f08c53"}
    - {exec: Pod/a, run: [cat, /secret/added], wait: 180s, has: {output: "new\n"}, cites: "feef9707e9"}
