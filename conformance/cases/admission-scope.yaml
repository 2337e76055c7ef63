- id: documented/admission-scope/wildcards
  then: The wildcards of a webhook's rule match resources of several groups and versions, and subresources only where they name them.
  needs: [nodes]
  steps:
    - steps:
        - {create: Service/a, with: {spec.selector: null, spec.clusterIP: None}}
        - {create: Deployment/a, with: {spec.replicas: 0}}
        - create: HorizontalPodAutoscaler/a
          apiVersion: autoscaling/v2
          with: {spec: {maxReplicas: 1, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}}
    - webhook: hook
      answer: "{'allowed': true, 'warnings': ['was-called']}"
    - create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - name: a.example.com
            clientConfig: ${hook.clientConfig}
            rules: [{operations: [UPDATE], apiGroups: ["*"], apiVersions: ["*"], resources: ["*/*"], scope: Namespaced}]
            matchPolicy: Exact
            namespaceSelector: &here {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            matchConditions: [{name: trial, expression: request.dryRun}]
            sideEffects: None
            admissionReviewVersions: [v1]
    - let:
        paths:
          - /api/v1/namespaces/${ns}/services/a
          - /apis/apps/v1/namespaces/${ns}/deployments/a
          - /apis/autoscaling/v2/namespaces/${ns}/horizontalpodautoscalers/a
      body: {metadata: {annotations: {a: b}}}
      type: application/merge-patch+json
      cites: "0c95ffa889 833d91f1d9 b3a32f8d1e bcc7912e83 e61881832a"
      steps:
        - &object
          each: ${paths}
          request: PATCH ${item}?dryRun=All
          wait: true
          expect: &called "'warning' in self.headers && self.headers.warning.contains('was-called')"
        - &status {each: "${paths}", request: "PATCH ${item}/status?dryRun=All", wait: true, expect: *called}
        - {request: "PATCH ${paths[1]}/scale?dryRun=All", wait: true, expect: *called}
    - {update: "ValidatingWebhookConfiguration/${own}", with: {webhooks.0.rules.0.resources: ["*"]}}
    - body: {metadata: {annotations: {a: b}}}
      type: application/merge-patch+json
      cites: "ee696e3985"
      steps:
        - {<<: *status, expect: &skipped "!('warning' in self.headers && self.headers.warning.contains('was-called'))"}
        - *object
    - {update: "ValidatingWebhookConfiguration/${own}", with: {webhooks.0.rules.0.resources: ["*/status"]}}
    - body: {metadata: {annotations: {a: b}}}
      type: application/merge-patch+json
      cites: "fb21a80bc6"
      steps:
        - {<<: *object, expect: *skipped}
        - {request: "PATCH ${paths[1]}/scale?dryRun=All", wait: true, expect: *skipped}
        - *status
- id: documented/admission-scope/rejection-is-immediate
  then: After a mutating webhook rejects a request, no later webhook is called. A rejection in either phase stores nothing.
  needs: [nodes]
  steps:
    - {webhook: first, answer: "{'allowed': request.name != 'early'}"}
    - {webhook: second, answer: "{'allowed': true}"}
    - {webhook: last, answer: "{'allowed': request.name != 'late'}"}
    - create: MutatingWebhookConfiguration/${own}
      from:
        webhooks:
          - &hook
            name: a.example.com
            clientConfig: ${first.clientConfig}
            rules: [&rule {operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
            namespaceSelector: *here
            sideEffects: None
            admissionReviewVersions: [v1]
          - {<<: *hook, name: b.example.com, clientConfig: "${second.clientConfig}"}
    - create: ValidatingWebhookConfiguration/${own}
      from: {webhooks: [{<<: *hook, clientConfig: "${last.clientConfig}"}]}
    - cites: "a6896418dc"
      steps:
        - {each: [late, early], create: "ConfigMap/${item}", dry: true, wait: true, status: 400, stays: 2s}
        - {each: [early, late], create: "ConfigMap/${item}", status: 400}
        - {each: [early, late], get: "ConfigMap/${item}", status: 404}
        - {create: ConfigMap/admitted, status: 200}
        - get: ConfigMap/admitted
          wait: true
          expect: "[second, last].all(h, h.reviews.exists(r, r.request.name == 'admitted'))"
        - expect:
            - "!second.reviews.exists(r, r.request.name == 'early')"
            - "!last.reviews.exists(r, r.request.name == 'early' && !r.request.dryRun)"
- id: documented/admission-scope/defaults-of-both-kinds
  then: Mutating and validating webhooks have the same defaults for their failure policy, match policy and timeout.
  steps:
    - each: [MutatingWebhookConfiguration, ValidatingWebhookConfiguration]
      create: ${item}/${own}
      dry: true
      from: {webhooks: [{<<: *hook, clientConfig: {service: {namespace: "${ns}", name: none}}}]}
      steps:
        - {has: {webhooks.0.failurePolicy: Fail}, cites: "49b9c0f03a 7610cc8395"}
        - {has: {webhooks.0.matchPolicy: Equivalent}, cites: "94f0d4ef6c"}
        - {has: {webhooks.0.timeoutSeconds: 10}, cites: "da08cd199a"}
- id: documented/admission-scope/check-of-the-request-resource
  then: In a policy, the check of the request's resource is about that resource, name and namespace.
  steps:
    - create: Role/a
      with:
        rules:
          - {apiGroups: [""], resources: [configmaps, secrets], verbs: [create]}
          - {apiGroups: [""], resources: [configmaps], verbs: [delete], resourceNames: [mine]}
    - create: RoleBinding/a
      with:
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}
        subjects: [{kind: User, name: "${own}"}]
    - create: ValidatingAdmissionPolicy/${own}
      with:
        spec:
          matchConstraints: {namespaceSelector: *here, resourceRules: [{<<: *rule, resources: [configmaps, secrets]}]}
          matchConditions: [{name: user, expression: "request.userInfo.username == '${own}'"}]
          validations: [{expression: "authorizer.requestResource.check('delete').allowed()"}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", with: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - as: {user: "${own}"}
      dry: true
      wait: true
      cites: "470ec0db4f"
      steps:
        - {create: ConfigMap/other, status: 422}
        - {create: Secret/mine, status: 422}
        - {create: ConfigMap/mine, status: 200}
