- id: documented/webhook-effects/ignored-failures
  then: Under the policy Ignore, an answer that is late, is no success or belongs to another review is dropped.
  needs: [nodes]
  steps:
    - &faulty
      webhook: hook
      answer: >
        {'allowed': true,
         'patch': request.name == 'merge' ? 'W3sib3AiOiJhZGQiLCJwYXRoIjoiL2RhdGEiLCJ2YWx1ZSI6eyJhIjoiYiJ9fV0=' :
                  dyn([{'op': 'add', 'path': '/data', 'value': {'a': 'b'}}]),
         'patchType': request.name == 'merge' ? 'MergePatch' : 'JSONPatch',
         'delay': request.name == 'late' ? '5s' : '0s',
         'httpStatus': request.name == 'broken' ? 503 : 200,
         'uid': request.name == 'stranger' ? 'another' : request.uid}
    - &ignoring
      create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - &hook
            name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules: [&rule {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            sideEffects: None
            admissionReviewVersions: [v1]
      with: {webhooks.0: {failurePolicy: Ignore, timeoutSeconds: 2}}
    - &good {create: ConfigMap/good, dry: true, wait: true, has: {data.a: b}}
    - dry: true
      has: {data: null}
      steps:
        - {create: ConfigMap/late, cites: "9a8aacf83b"}
        - {create: ConfigMap/broken, cites: "0ba9adbbe8 e7065402da"}
        - {create: ConfigMap/stranger, cites: "0ba9adbbe8 e7065402da"}
    - update: MutatingWebhookConfiguration/${own}
      dry: true
      with: {webhooks.0.failurePolicy: Retry}
      invalid: webhooks[0].failurePolicy
      cites: "0ba9adbbe8"

- id: documented/webhook-effects/only-json-patches
  then: A patch whose type is not JSONPatch is not applied.
  needs: [nodes]
  steps:
    - *faulty
    - *ignoring
    - *good
    - {create: ConfigMap/merge, dry: true, has: {data: null}, cites: "a2b1a2d171"}

- id: documented/webhook-effects/timeout-fails-the-request
  then: Under the policy Fail, a webhook that answers too late fails the request.
  needs: [nodes, fast-time] # On a user's cluster, the tester repeats such a request for a while.
  steps:
    - *faulty
    - create: MutatingWebhookConfiguration/${own}
      from: {webhooks: [{<<: *hook, failurePolicy: Fail, timeoutSeconds: 2}]}
    - *good
    - {create: ConfigMap/late, dry: true, status: 500, cites: "9a8aacf83b 0ba9adbbe8 70a19c4544 e7065402da"}

- id: documented/webhook-effects/validating-failures
  then: An error of a validating webhook is ignored or fails the request, as its policy says. A timeout is counted as a failed call.
  needs: [nodes, fast-time]
  steps:
    - webhook: hook
      answer: "{'allowed': true, 'httpStatus': request.name == 'broken' ? 503 : 200, 'delay': request.name == 'late' ? '5s' : '0s'}"
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - {<<: *hook, failurePolicy: Ignore, objectSelector: {matchLabels: {row: ignore}}}
          - {<<: *hook, name: b.example.com, failurePolicy: Fail, objectSelector: {matchLabels: {row: fail}}}
          - {<<: *hook, name: "${own}.example.com", failurePolicy: Fail, timeoutSeconds: 2, objectSelector: {matchLabels: {row: late}}}
    - dry: true
      steps:
        - {create: ConfigMap/broken, with: {metadata.labels.row: ignore}, wait: true, expect: "size(hook.reviews) > 0", cites: "ae9e2cd92d"}
        - {create: ConfigMap/good, with: {metadata.labels.row: fail}, wait: true}
        - {create: ConfigMap/broken, with: {metadata.labels.row: fail}, wait: true, status: 500, cites: "ae9e2cd92d"}
        - {create: ConfigMap/late, with: {metadata.labels.row: late}, wait: true, status: 500}
    - request: GET /metrics
      accept: text/plain
      wait: true
      expect: >
        self.text.findAll('apiserver_admission_webhook_rejection_count.*').exists(line,
          line.contains('name="${own}.example.com"') && line.contains('error_type="calling_webhook_error"'))
      cites: "e337b894a1"

- id: documented/webhook-effects/errors-are-counted
  then: The metric of rejections tells a failed call from a patch that the server could not apply, and names the webhook.
  needs: [nodes, fast-time]
  steps:
    - webhook: hook
      answer: >
        {'allowed': true, 'httpStatus': request.name == 'broken' ? 503 : 200,
         'patch': [{'op': 'add', 'path': request.name == 'misfit' ? '/absent/a' : '/data', 'value': {'a': 'b'}}]}
    - {create: "MutatingWebhookConfiguration/${own}", from: {webhooks: [{<<: *hook, name: "${own}.example.com"}]}}
    - *good
    - request: GET /metrics
      accept: text/plain
      wait: true
      expect: >
        self.text.findAll('apiserver_admission_webhook_rejection_count.*').exists(line,
          line.contains('name="${own}.example.com"') && line.contains('error_type="${error}"'))
      steps:
        - {create: ConfigMap/misfit, dry: true, status: 500, expect: "true"}
        - {let: {error: apiserver_internal_error}, cites: "5fa821ca3b 851b91fe7e 6eaef6da9a 8cf1a242d1"}
        - {create: ConfigMap/broken, dry: true, status: 500, expect: "true"}
        - {let: {error: calling_webhook_error}, cites: "e337b894a1 851b91fe7e"}

- id: documented/webhook-effects/order-of-phases
  then: Mutating webhooks run first, then the server validates the result, and validating webhooks see only what has passed.
  needs: [nodes]
  steps:
    - webhook: hook
      answer: >
        has(request.object.data) ? {'allowed': true} :
        {'allowed': true, 'patch': [{'op': 'add', 'path': '/data', 'value': {request.name == 'invalid' ? 'a b' : 'a': 'b'}}]}
    - {create: "ValidatingWebhookConfiguration/${own}", from: {webhooks: [{<<: *hook, admissionReviewVersions: [v1beta1]}]}}
    - {create: ConfigMap/first, dry: true, with: {data.a: b}, wait: true, expect: "size(hook.reviews) > 0"}
    - create: MutatingWebhookConfiguration/${own}
      from: {webhooks: [*hook, {<<: *hook, name: b.example.com}]}
    - {create: ConfigMap/first, dry: true, with: {data.a: b}, wait: true, expect: "hook.reviews.exists(r, r.apiVersion.endsWith('/v1'))"}
    - dry: true
      steps:
        - create: ConfigMap/valid
          has: {data.a: b}
          expect: >
            hook.reviews.filter(r, r.request.name == 'valid').map(r, [r.apiVersion.endsWith('beta1'), has(r.request.object.data)]) ==
              [[false, false], [false, true], [true, true]]
          cites: "dd79f4dda7 987af1374d"
        - create: ConfigMap/invalid
          invalid: data
          expect: "!hook.reviews.exists(r, r.request.name == 'invalid' && r.apiVersion.endsWith('beta1'))"

- id: documented/webhook-effects/validating-webhooks-run-in-parallel
  then: Eight validating webhooks that each take two seconds delay a request by much less than their sum.
  needs: [nodes]
  steps:
    - {webhook: hook, answer: "{'allowed': true, 'delay': request.name == 'slow' ? '2s' : '0s'}"}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks: [*hook, {<<: *hook, name: b.example.com}, {<<: *hook, name: c.example.com}, {<<: *hook, name: d.example.com},
                   {<<: *hook, name: e.example.com}, {<<: *hook, name: f.example.com}, {<<: *hook, name: g.example.com},
                   {<<: *hook, name: h.example.com}]
    - {create: ConfigMap/a, dry: true, wait: true, expect: "size(hook.reviews) >= 8"}
    - let: {start: "${now}"}
      create: ConfigMap/slow
      dry: true
      expect: ["size(hook.reviews.filter(r, r.request.name == 'slow')) >= 8", "timestamp(now) - timestamp(start) < duration('15s')"]
      cites: "ef81b851e6 cd1153aa28"
    - {webhook: veto, answer: "{'allowed': false}"}
    - update: ValidatingWebhookConfiguration/${own}
      with: [{webhooks.4.clientConfig: null}, {webhooks.4.clientConfig: "${veto.clientConfig}"}]
    - {create: ConfigMap/a, dry: true, wait: true, status: 400, cites: "cd1153aa28"}

- id: documented/webhook-effects/mutated-pods
  then: The built-in plugins complete a container that a webhook adds, and a pod that a webhook makes invalid is rejected.
  needs: [nodes]
  leaveAlone: [resources]
  steps:
    - webhook: hook
      answer: >
        {'allowed': true, 'patch': request.name == 'cpu' ?
          [{'op': 'add', 'path': '/spec/containers/0/resources/requests/cpu', 'value': '200m'}] :
          [{'op': 'add', 'path': '/spec/containers/-', 'value': {'name': 'sidecar', 'image': request.object.spec.containers[0].image,
            'securityContext': request.object.spec.containers[0].?securityContext.orValue({})}}]}
    - create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - &pods {<<: *hook, rules: [{<<: *rule, resources: [pods]}], objectSelector: {matchLabels: {case: once}}}
          - {<<: *pods, name: b.example.com, reinvocationPolicy: IfNeeded, objectSelector: {matchLabels: {case: again}}}
    - dry: true
      wait: true
      with: {metadata.labels.case: once, spec.automountServiceAccountToken: true}
      steps:
        - create: Pod/a
          expect: self.spec.containers.filter(c, c.name == 'sidecar').map(c, has(c.volumeMounts)) == [true]
          cites: "140eaffe70"
        - {create: Pod/a, with: {metadata.labels.case: again}, invalid: spec.containers, cites: "140eaffe70 2cb08f9fbe"}
        - {create: Pod/cpu, with: {spec.containers.c.resources.limits.cpu: 300m}, has: {spec.containers.c.resources.requests.cpu: 200m}}
        - {create: Pod/cpu, with: {spec.containers.c.resources.limits.cpu: 100m}, invalid: "spec.containers[0]", cites: "cf9d60ff49"}

- id: documented/webhook-effects/every-writer-is-seen
  then: A webhook is called again when someone removes its label, for the pods of a controller, and for events.
  needs: [nodes]
  steps:
    - webhook: hook
      answer: "{'allowed': true, 'patch': [{'op': 'add', 'path': '/metadata/labels/added', 'value': 'a'}]}"
    - create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - <<: *hook
            rules: [{<<: *rule, operations: [CREATE, UPDATE], resources: ["*"]}]
            objectSelector: {matchLabels: {app: a}}
    - with: {metadata.labels.app: a}
      has: {metadata.labels.added: a}
      steps:
        - {create: ConfigMap/a, dry: true, wait: true}
        - {create: ConfigMap/a}
        - {update: ConfigMap/a, with: {metadata.labels.added: null}, cites: "e637296244"}
        - {create: Event/a, apiVersion: v1, dry: true, with: {involvedObject: {kind: Pod, namespace: "${ns}"}}, cites: "e0521df141"}
    - {create: ReplicaSet/a, with: {spec.template.spec.schedulingGates: [{name: example.com/never}]}}
    - {list: Pod, labels: added=a, wait: true, expect: "size(self.items) == 1", save: pods}
    - {delete: "Pod/${pods.items[0].metadata.name}"}
    - list: Pod
      labels: added=a
      wait: true
      expect: self.items.exists(p, p.metadata.uid != pods.items[0].metadata.uid)
      cites: "245b530647"

- id: documented/webhook-effects/defaults-of-custom-resources
  then: A webhook gives defaults to new custom objects only, and the defaults of the schema are applied again after its patch.
  needs: [nodes]
  steps:
    - webhook: hook
      answer: "{'allowed': true, 'patch': [{'op': 'add', 'path': '/spec', 'value': {'byWebhook': 1}}]}"
    - create: CustomResourceDefinition
      with: {spec.versions.0.schema.openAPIV3Schema.properties.spec.properties.bySchema: {type: integer, default: 1}}
    - {create: Thing/old, with: {spec.a: 1}, has: {spec.bySchema: 1}, cites: "bc78e340a5"}
    - create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - &custom {<<: *hook, rules: [{<<: *rule, apiGroups: ["${own}.example.com"], resources: [things]}]}
          - {<<: *custom, name: b.example.com} # This one sees what has become of the first patch.
    - {create: Thing/a, dry: true, wait: true, has: {spec.byWebhook: 1}, cites: "bc78e340a5"}
    - {expect: "hook.reviews.exists(r, r.request.object.?spec.orValue({}) == {'byWebhook': 1, 'bySchema': 1})", cites: "06d374febe"}
    - {get: Thing/old, has: {spec.byWebhook: null}, cites: "bc78e340a5"}
