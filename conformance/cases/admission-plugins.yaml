- id: documented/admission-plugins/place-in-a-request
  then: Admission sees only writes that are authenticated and authorized. One rejection prevents the write, and reads are never affected.
  steps:
    - {create: ConfigMap/old}
    - {webhook: allow, answer: "{'allowed': true}"}
    - create: ValidatingWebhookConfiguration/${own}
      with:
        webhooks.0: &hook
          name: a.example.com
          clientConfig: ${allow.clientConfig}
          rules: &rules [{operations: ["*"], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
          namespaceSelector: &here {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          sideEffects: None
          admissionReviewVersions: [v1]
    - {create: ConfigMap/new, dry: true, wait: true, expect: "allow.reviews.exists(r, r.request.name == 'new')"}
    - {create: ConfigMap/stranger, as: {token: wrong}, status: 401, cites: "5c6ed46e89"}
    - {create: ConfigMap/stranger, as: {user: "${own}"}, status: 403, cites: "5c6ed46e89"}
    - create: ValidatingAdmissionPolicy/${own}
      with: {spec: {matchConstraints: {namespaceSelector: *here, resourceRules: *rules}, validations: [{expression: "false"}]}}
    - {create: "ValidatingAdmissionPolicyBinding/${own}", with: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {create: ConfigMap/new, dry: true, wait: true, status: 422}
    - {create: ConfigMap/new, status: 422, cites: "5c6ed46e89"}
    - {get: ConfigMap/new, status: 404, cites: "5c6ed46e89"}
    - {expect: "allow.reviews.all(r, r.request.name != 'stranger')", cites: "5c6ed46e89"}
    - cites: "aa68000eb9"
      status: 200
      steps:
        - {get: ConfigMap/old}
        - {list: ConfigMap}
        - {request: "GET /api/v1/namespaces/${ns}/configmaps?watch=true&timeoutSeconds=1", expect: "self.text.contains('ADDED')"}
        - {expect: "allow.reviews.all(r, r.request.name != 'old')"}
    - {delete: "ValidatingAdmissionPolicyBinding/${own}"}
- id: documented/admission-plugins/two-phases
  then: A mutating webhook runs once, before the validating ones, which see its change and cannot make one of their own.
  steps:
    - webhook: mutate
      answer: "{'allowed': true, 'patch': [{'op': 'add', 'path': '/data', 'value': {'by': 'mutate'}}]}"
    - webhook: allow
      answer: >-
        request.name == 'patched' ? {'allowed': true, 'patch': [{'op': 'add', 'path': '/data', 'value': {'by': 'validate'}}]} :
        {'allowed': true}
    - {create: "ValidatingWebhookConfiguration/${own}", with: [{webhooks.0: *hook}, {webhooks.0.failurePolicy: Ignore}]}
    - create: MutatingWebhookConfiguration/${own}
      with: [{webhooks.0: *hook}, {webhooks.0.clientConfig: null}, {webhooks.0.clientConfig: "${mutate.clientConfig}"}]
    - {create: ConfigMap/probe, dry: true, wait: true, expect: "allow.reviews.exists(r, r.request.name == 'probe')"}
    - {create: ConfigMap/ready, dry: true, wait: true, has: {data.by: mutate}}
    - {create: ConfigMap/a, has: {data.by: mutate}, cites: "8c6f9bf5dc"}
    - expect:
        - mutate.reviews.filter(r, r.request.name == 'a').map(r, has(r.request.object.data)) == [false]
        - allow.reviews.filter(r, r.request.name == 'a').map(r, r.request.object.data.by) == ['mutate']
      cites: "070f7e3f48 ac39da0349 5fe99fb268 f143f138c7"
    - {create: ConfigMap/patched, has: {data.by: mutate}, cites: "8c6f9bf5dc f143f138c7"}
- id: documented/admission-plugins/quota-is-a-side-effect
  then: Admitting an object raises the usage in the quota before the request is answered.
  steps:
    - {create: ResourceQuota/a, with: {spec.hard: {count/podtemplates: "5", pods: "0"}}}
    - {create: Pod/a, dry: true, wait: true, status: 403}
    - {get: ResourceQuota/a, wait: true, has: {status.used: {count/podtemplates: "0"}}}
    - {create: PodTemplate/a, wait: true}
    - {get: ResourceQuota/a, has: {status.used: {count/podtemplates: "1"}}, cites: "c4e9508c9d fcc7f59e04"}
- id: documented/admission-plugins/no-default-storage-class
  then: Where no StorageClass is the default, a claim without a class gets none.
  steps:
    - {list: StorageClass, save: classes}
    - if: >-
        !classes.items.exists(c, has(c.metadata.annotations) && c.metadata.annotations.exists(k, k.endsWith('/is-default-class')))
      create: PersistentVolumeClaim/a
      dry: true
      with: {spec.storageClassName: null}
      has: {spec.storageClassName: null}
      cites: "2aa0e059e1"
- id: documented/admission-plugins/volume-of-another-class
  then: A claim that names a volume of another class stays pending, while one of the same class is bound.
  steps:
    - {each: [a, b], create: "PersistentVolume/${own}-${item}", with: {spec.csi.volumeHandle: "${item}"}}
    - {create: PersistentVolumeClaim/a, with: {spec.volumeName: "${own}-a", spec.storageClassName: null}}
    - {create: PersistentVolumeClaim/b, with: {spec.volumeName: "${own}-b"}}
    - {get: PersistentVolumeClaim/b, wait: 60s, has: {status.phase: Bound}}
    - {get: PersistentVolumeClaim/a, stays: 3s, has: {status.phase: Pending}, cites: "5173333613"}
- id: documented/admission-plugins/no-default-cpu-request
  then: Without a LimitRange, a pod in the namespace default gets no request for CPU.
  leaveAlone: [resources]
  contradicts: "df6789590a"
  correction: LimitRanger applies defaults only from LimitRange objects, and Kubernetes creates none, not even in the namespace default.
  steps:
    - {list: LimitRange, in: default, has: {items: []}}
    - {create: "Pod/${own}", in: default, dry: true, has: {spec.containers.c.resources.requests.cpu: null}}
- id: documented/admission-plugins/matching-overhead-is-accepted
  then: A pod may state its overhead if that equals the overhead of its RuntimeClass.
  contradicts: "ee92681ea0"
  correction: A pod that sets its overhead is rejected only if its RuntimeClass has a different overhead or none.
  steps:
    - {create: "RuntimeClass/${own}", with: {handler: a, overhead.podFixed.cpu: 10m}}
    - create: Pod/a
      dry: true
      with: {spec.runtimeClassName: "${own}"}
      steps:
        - {with: {spec.overhead.cpu: 10m}, wait: true, has: {spec.overhead.cpu: 10m}}
        - {with: {spec.overhead.cpu: 20m}, status: 403}
- id: documented/admission-plugins/labels-of-bindings
  then: Labels that a webhook puts on a binding reach the pod, overwrite its own, and can be read through the downward API.
  since: "1.35"
  needs: [real-containers]
  steps:
    - webhook: allow
      answer: >-
        {'allowed': true, 'patch': [{'op': 'add', 'path': '/metadata/labels',
        'value': {'kept': 'webhook', 'added': 'webhook', 'topology.kubernetes.io/zone': 'z', 'topology.kubernetes.io/region': 'r'}}]}
    - create: MutatingWebhookConfiguration/${own}
      with: [{webhooks.0: *hook}, {webhooks.0.rules.0.resources: [pods/binding, podtemplates]}]
    - {create: PodTemplate/a, dry: true, wait: true, has: {metadata.labels.added: webhook}}
    - create: Pod/a
      with:
        metadata.labels.kept: pod
        spec.containers.c.env:
          - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
          - {name: REGION, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/region']"}}}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}}
    - {get: Pod/a, has: {metadata.labels: {kept: webhook, added: webhook}}, cites: "815b15ecbe"}
    - {exec: Pod/a, run: [env, ZONE, REGION], has: {output: "z\nr\n"}, cites: "5294af5e25 7df048feaf"}
- id: documented/admission-plugins/topology-labels
  then: A pod gets the zone and the region of the node to which it is bound.
  since: "1.35"
  needs: [disruption]
  steps:
    - create: Node/${own}
      with:
        metadata.labels: &topology {topology.kubernetes.io/zone: "${own}", topology.kubernetes.io/region: "${own}"}
        spec.taints: [{key: kubeproof.test/mine, value: "${own}", effect: NoSchedule}]
    - {sleep: 1s}
    - {create: Pod/a, with: {spec: {schedulerName: nobody, terminationGracePeriodSeconds: 0}}}
    - {create: Pod/a/binding, from: {apiVersion: v1, kind: Binding, metadata: {name: a}, target: {kind: Node, name: "${own}"}}}
    - {get: Pod/a, has: {metadata.labels: *topology}, cites: "5294af5e25"}
- id: documented/admission-plugins/service-account-of-pod
  then: Each container gets a token of the service account of its pod, which the API server accepts.
  needs: [real-containers]
  steps:
    - {create: Pod/a, with: {spec.containers.1: {name: d, image: test}}}
    - {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - each: [c, d]
      cites: "633eb2b85e df39b88f80"
      steps:
        - exec: Pod/a
          container: "${item}"
          run: [cat, /var/run/secrets/kubernetes.io/serviceaccount/token]
          save: file
          has: {exitCode: 0}
        - create: SelfSubjectReview
          as: {token: "${file.output.trim()}"}
          has: {status.userInfo.username: "system:serviceaccount:${ns}:default"}
