- id: documented/names-and-heartbeats/taken-names
  then: If each name that it generates is taken, the API server tries eight names and then reports a conflict.
  steps:
    - {webhook: hook, answer: "{'allowed': true, 'warnings': [own], 'delay': request.dryRun ? '0s' : '3s'}"}
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            objectSelector: {matchLabels: {held: "true"}}
            sideEffects: None
            admissionReviewVersions: [v1]
    - body: {metadata: {generateName: a-, labels: {held: "true"}}}
      let: {names: "hook.reviews.filter(r, !r.request.dryRun).map(r, r.request.object.metadata.name)"}
      steps:
        - {request: "POST /api/v1/namespaces/${ns}/configmaps?dryRun=All", wait: true, expect: self.headers.warning.contains(own)}
        - {request: "POST /api/v1/namespaces/${ns}/configmaps", background: 1, save: creation}
    - note: the test takes each name while the webhook delays its attempt
      each: ${lists.range(8)}
      steps:
        - {wait: true, expect: "size(${names}) > item || creation[0].order > 0"}
        - if: creation[0].order == 0
          create: ConfigMap/${hook.reviews.filter(r, !r.request.dryRun)[item].request.object.metadata.name}
          inconclusive: the cluster is too slow to take a name in time
    - {wait: true, expect: "creation[0].order > 0"}
    - {expect: "creation[0].status != 504", inconclusive: the cluster is too slow for eight attempts}
    - {expect: "creation[0].status == 409", cites: "a7dc77aae9"}
    - {expect: "creation[0].status == 409 && size(${names}.distinct()) == 8", cites: "6cf79367fa"}
- id: documented/names-and-heartbeats/renewal-time
  then: A node is ready as long as the renewal time of its Lease advances, and its pods outlast their deletion time when it is silent.
  needs: [disruption, fast-time]
  leaveAlone: [scheduling]
  steps:
    - create: Node/${own}
      from:
        metadata: {labels: {topology.kubernetes.io/zone: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status: {capacity: {cpu: "1", memory: 1Gi, pods: "10"}, conditions: [{type: Ready, status: "True"}]}
      save: node
    - create: Lease/${own}
      in: kube-node-lease
      with:
        metadata.ownerReferences: [{apiVersion: v1, kind: Node, name: "${own}", uid: "${node.metadata.uid}"}]
        spec: {holderIdentity: "${own}", leaseDurationSeconds: 40}
    - each: ${lists.range(16)}
      steps:
        - {patch: "Lease/${own}", in: kube-node-lease, body: {spec: {renewTime: "${now.substring(0, 19)}.000000Z"}}}
        - {sleep: 5s}
    - {get: "Node/${own}", has: {status.conditions.Ready.status: "True"}, cites: "3771f4c33b"}
    - {create: Pod/a, with: {spec: {nodeName: "${own}", tolerations: [{operator: Exists}]}}}
    - {get: "Node/${own}", wait: 300s, has: {status.conditions.Ready.status: Unknown}, cites: "3771f4c33b"}
    - {delete: Pod/a, grace: 1}
    - {get: Pod/a, stays: 10s, expect: has(self.metadata.deletionTimestamp), cites: "2107d267b7"}
    - {delete: Pod/a, grace: 0}
    - {get: Pod/a, wait: true, status: 404, cites: "2107d267b7"}
- id: documented/names-and-heartbeats/acquisition-time
  then: The Lease of the scheduler keeps the time at which its holder got it, while the holder renews it.
  steps:
    - &lease {get: Lease/kube-scheduler, in: kube-system, save: first,
       otherwise: the scheduler has no Lease in kube-system, setting: leader-elect}
    - {<<: *lease, save: later, wait: true, expect: self.spec.renewTime != first.spec.renewTime,
       otherwise: nobody renews the Lease, setting: leader-elect}
    - {expect: later.spec.holderIdentity == first.spec.holderIdentity, inconclusive: the leader has changed}
    - let: {age: "${(timestamp(later.spec.acquireTime) - timestamp(later.metadata.creationTimestamp)).getSeconds()}"}
      expect:
        - later.spec.acquireTime == first.spec.acquireTime && timestamp(later.spec.acquireTime) < timestamp(later.spec.renewTime)
        - age > -60 && (later.spec.leaseTransitions > 0 || age < 60)
      cites: "4fac6ee76b"
- id: documented/names-and-heartbeats/apply-needs-an-object
  then: A resource without metadata cannot be applied, unlike an object.
  steps:
    - {request: GET /api/v1, has: {body: {kind: APIResourceList, metadata: null}}, save: resources}
    - type: application/apply-patch+yaml
      steps:
        - request: PATCH /api/v1/namespaces/${ns}/configmaps/a?fieldManager=a
          body: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}
        - {request: "PATCH /api/v1?fieldManager=a&dryRun=All", body: "${resources.body}", status: 405, cites: "40ccbc38fe 0d51659078"}
