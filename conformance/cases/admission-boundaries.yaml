- id: documented/admission-boundaries/concurrent-applies
  then: Of many concurrent applies to a missing object, exactly one creates it, and all others update that same object.
  steps:
    - each: [a, b, c]
      steps:
        - request: PATCH /api/v1/namespaces/${ns}/configmaps/${item}?fieldManager=test
          type: application/apply-patch+yaml
          body: {apiVersion: v1, kind: ConfigMap, metadata: {name: "${item}"}, data: {a: b}}
          background: 8
          save: answers
        - {wait: true, expect: "answers.all(r, r.order > 0)"}
        - {expect: "answers.all(r, r.status != 429)", inconclusive: the API server is overloaded}
        - {get: "ConfigMap/${item}", save: stored, has: {data.a: b}}
        - note: ${answers.map(r, r.status)}
          expect:
            - answers.all(r, r.status in [200, 201] && r.body.metadata.uid == stored.metadata.uid)
            - answers.exists_one(r, r.status == 201)
          cites: "8c22f419bd"

- id: documented/admission-boundaries/match-without-a-version
  then: A list with either value of resourceVersionMatch needs a resourceVersion.
  steps:
    - {request: "GET /api/v1/namespaces/${ns}/configmaps", save: current}
    - each: [Exact, NotOlderThan]
      let: {url: "/api/v1/namespaces/${ns}/configmaps?resourceVersionMatch=${item}"}
      cites: "21542d90e7"
      steps:
        - {request: "GET ${url}&resourceVersion=${current.body.metadata.resourceVersion}", status: 200}
        - {request: "GET ${url}", status: 422}

- id: documented/admission-boundaries/webhooks-of-both-kinds
  then: Mutating and validating webhooks can both warn a client, and both can refuse a connection through the proxy of a pod.
  needs: [nodes]
  steps:
    - webhook: hook
      answer: "request.operation == 'CONNECT' ? dyn({'allowed': false, 'status': {'code': 412}}) : {'allowed': true, 'warnings': [request.name]}"
    - each: [Mutating, Validating]
      let: {name: "${item.lowerAscii()}"}
      steps:
        - create: ${item}WebhookConfiguration/${own}
          from:
            webhooks:
              - name: a.example.com
                clientConfig: ${hook.clientConfig}
                rules: [{operations: [CREATE, CONNECT], apiGroups: [""], apiVersions: [v1], resources: [podtemplates, pods/proxy]}]
                matchConditions: [{name: own, expression: "request.name == '${name}'"}]
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
                sideEffects: None
                admissionReviewVersions: [v1]
        - request: POST /api/v1/namespaces/${ns}/podtemplates?dryRun=All
          body: {metadata: {name: "${name}"}, template: {spec: {containers: [{name: c, image: "${image}"}]}}}
          wait: true
          expect: self.headers.warning.contains('299 - "' + name + '"')
          cites: "7b1a40f4db"
        - {create: "Pod/${name}", with: {spec.schedulerName: nobody}}
        - {request: "GET /api/v1/namespaces/${ns}/pods/${name}/proxy/", wait: true, status: 412, cites: "350778358e"}

- id: documented/admission-boundaries/size-of-a-whole-config-map
  then: The limit of 1 MiB applies to the sum of all values of a ConfigMap, whether they are text or binary.
  steps:
    - let: {kibi: "${lists.range(256).map(i, 'abcd').join('')}"}
    - let: {large: "${lists.range(600).map(i, kibi).join('')}", small: "${lists.range(400).map(i, kibi).join('')}"}
    - create: ConfigMap/a
      dry: true
      each: [[data, data], [data, binaryData], [binaryData, binaryData]]
      with: {"${item[0]}.a": "${item[0] == 'data' ? dyn(large) : bytes(large)}"}
      cites: "841557f882"
      steps:
        - {with: {"${item[1]}.b": "${item[1] == 'data' ? dyn(small) : bytes(small)}"}, status: 200}
        - {with: {"${item[1]}.b": "${item[1] == 'data' ? dyn(large) : bytes(large)}"}, status: 422}

- id: documented/admission-boundaries/own-toleration-of-either-taint
  then: A pod that tolerates one of the two taints of lost nodes keeps its own toleration, and gets only the other one added.
  leaveAlone: [scheduling]
  steps:
    - each: [[not-ready, unreachable], [unreachable, not-ready]]
      create: Pod/a
      dry: true
      with: {spec.tolerations: [{key: "node.kubernetes.io/${item[0]}", operator: Exists, effect: NoExecute, tolerationSeconds: 7}]}
      expect:
        - self.spec.tolerations.filter(t, t.?key.orValue('') == 'node.kubernetes.io/' + item[0]).map(t, t.tolerationSeconds) == [7]
        - self.spec.tolerations.exists_one(t, t.?key.orValue('') == 'node.kubernetes.io/' + item[1] && t.tolerationSeconds != 7)
      cites: "497716652b c5338b9cc8"

- id: documented/admission-boundaries/every-scope-counts
  then: A quota with two scopes, or with two requirements in its selector, applies only to the pods that match both.
  leaveAlone: [resources]
  steps:
    - {create: Pod/a, dry: true, has: {status.qosClass: BestEffort},
       otherwise: "the pod is not BestEffort, as when admission adds resources", setting: mutating-admission}
    - each: [{scopes: [Terminating, NotBestEffort]}]
      cites: "6f6727c72e"
      steps: &both
        - {create: ResourceQuota/q, with: [{spec.hard.pods: "0"}, {spec: "${item}"}], status: 200}
        - &counted {get: ResourceQuota/q, wait: true, expect: has(self.status.used)}
        - create: Pod/a
          dry: true
          wait: true
          steps:
            - {with: [&deadline {spec.activeDeadlineSeconds: 60}, &asks {spec.containers.c.resources.requests.cpu: 1m}], status: 403}
            - {with: *deadline, status: 200}
            - {with: *asks, status: 200}
        - {delete: ResourceQuota/q, status: 200}
        - {create: Pod/a, dry: true, wait: true, with: [*deadline, *asks], status: 200}
    - each: [{scopeSelector: {matchExpressions: [{scopeName: Terminating, operator: Exists}, {scopeName: NotBestEffort, operator: Exists}]}}]
      cites: "8e75bf5bbe 3f992605a4"
      steps: *both

- id: documented/admission-boundaries/quota-without-requests
  then: Under a quota that limits only the number of pods, a container needs neither requests nor limits.
  contradicts: "b48097d106"
  correction: Only a quota for CPU or memory makes containers state resources, and only the requests or limits that the quota names.
  leaveAlone: [resources]
  steps:
    - {create: ResourceQuota/q, with: {spec.hard.pods: "1"}}
    - *counted
    - {create: Pod/a, wait: true, with: {spec.schedulerName: nobody}, status: 200}
    - {create: Pod/b, dry: true, wait: true, status: 403}

- id: documented/admission-boundaries/storage-request-without-a-limit
  then: A quota for requests of ephemeral storage rejects a pod that requests too much, although the pod sets no limit.
  contradicts: "c3c187d1ed 9b5de0b57c"
  correction: A quota counts the requests and the limits of ephemeral storage that a pod states. Only a pod that states neither escapes it.
  leaveAlone: [resources]
  steps:
    - {create: ResourceQuota/q, with: {spec.hard: {requests.ephemeral-storage: 1Gi}}}
    - *counted
    - create: Pod/a
      dry: true
      wait: true
      steps:
        - {with: {spec.containers.c.resources.requests.ephemeral-storage: 2Gi}, status: 403}
        - {with: {spec.containers.c.resources.requests.ephemeral-storage: 1Gi}, status: 200}

- id: documented/admission-boundaries/deadline-of-zero
  then: The active deadline of a pod can be lowered to one second, but not to zero.
  contradicts: "9b40e2ce51"
  correction: An update can lower the field to a smaller positive number. Zero is invalid.
  steps:
    - {create: Pod/a, with: {spec: {schedulerName: nobody, activeDeadlineSeconds: 100}}}
    - {update: Pod/a, dry: true, with: {spec.activeDeadlineSeconds: 1}, status: 200}
    - {update: Pod/a, dry: true, with: {spec.activeDeadlineSeconds: 0}, invalid: spec.activeDeadlineSeconds}

- id: documented/admission-boundaries/projected-secret-is-not-limited
  then: Despite the annotation for mountable secrets, a pod can mount an unlisted Secret through a projected volume.
  contradicts: "0dc55e0de2 f2df450edf"
  correction: Only volumes of the type `secret` are checked against the account's list. A projected volume can mount any Secret of the namespace.
  leaveAlone: [pullSecrets]
  steps:
    - {create: ServiceAccount/a, with: {metadata.annotations: {kubernetes.io/enforce-mountable-secrets: "true"}, secrets: [{name: listed}]}}
    - create: Pod/a
      dry: true
      wait: true
      with: {spec.serviceAccountName: a, spec.containers.c.volumeMounts: [{name: s, mountPath: /s}]}
      steps:
        - {with: {spec.volumes: [{name: s, secret: {secretName: listed}}]}, status: 200}
        - {with: {spec.volumes: [{name: s, secret: {secretName: other}}]}, status: 403}
        - {with: {spec.volumes: [{name: s, projected: {sources: [{secret: {name: other}}]}}]}, status: 200}

- id: documented/admission-boundaries/lists-in-a-rule
  then: A webhook is called if any of its rules matches, and a rule matches if any entry of each of its lists does.
  needs: [nodes]
  steps:
    - {webhook: hook, answer: "{'allowed': false, 'status': {'code': 412}}"}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules:
              - {operations: [CREATE], apiGroups: [apps, "", autoscaling], apiVersions: [v2, v1, v3],
                 resources: [podtemplates, deployments, horizontalpodautoscalers, jobs]}
              - {operations: [CREATE], apiGroups: [batch], apiVersions: [v1], resources: [cronjobs]}
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
            matchPolicy: Exact
    - dry: true
      cites: "161787a2d1 ab4b57e008 eb1c1fef03 35c769d185 d904dc10b4"
      steps:
        - {each: [PodTemplate, Deployment, CronJob], create: "${item}/a", wait: true, status: 412}
        - each: [autoscaling/v1, autoscaling/v2]
          create: HorizontalPodAutoscaler/a
          apiVersion: ${item}
          from: {spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}
          wait: true
          status: 412
        - {each: [Job, ReplicaSet], create: "${item}/a", status: 200}

- id: documented/admission-boundaries/keys-of-immutable-data
  then: No key can be added to an immutable ConfigMap or Secret, and none can be removed.
  steps:
    - each: [ConfigMap, Secret]
      let: {kind: "${item}"}
      steps:
        - {create: "${kind}/a", from: {data: {a: MQ==, b: MQ==}}}
        - {each: &edits [{data: {c: MQ==}}, {data: {b: null}}, {data: null}], patch: "${kind}/a", dry: true, body: "${item}", status: 200}
        - {patch: "${kind}/a", body: {immutable: true}}
        - {each: *edits, patch: "${kind}/a", dry: true, body: "${item}", invalid: data, cites: "47be3772f6 4e8dfeefd2"}
        - {patch: "${kind}/a", body: {metadata: {labels: {a: b}}}, has: {metadata.labels.a: b}, cites: "47be3772f6 4e8dfeefd2"}
