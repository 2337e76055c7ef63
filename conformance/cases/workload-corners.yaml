- id: documented/workload-corners/outdated-budget
  then: While the status of a budget is for an earlier generation, the disruptions that it allows do not count.
  steps:
    - {create: Pod/a, with: {metadata.labels.app: a, spec.schedulerName: "${own}"}}
    - {update: Pod/a/status, with: {status: {phase: Running, conditions: [{type: Ready, status: "True"}]}}}
    - {create: PodDisruptionBudget/a, from: {spec: {minAvailable: 0, selector: {matchLabels: {app: a}}}}}
    - &current {get: PodDisruptionBudget/a, wait: 60s, has: {status: {disruptionsAllowed: 1, observedGeneration: 1}}}
    - &evict
      request: POST /api/v1/namespaces/${ns}/pods/a/eviction?dryRun=All
      headers: {user-agent: kubeproof}
      body: {apiVersion: policy/v1, kind: Eviction, metadata: {name: a}}
      status: 201
    - note: the policy keeps the controller from writing the status of the second generation
      create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            resourceRules: [{operations: [UPDATE], apiGroups: [policy], apiVersions: [v1], resources: [poddisruptionbudgets/status]}]
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
          validations: [{expression: "request.dryRun ? object.status.observedGeneration != 2 : object.metadata.generation != 2"}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {update: PodDisruptionBudget/a/status, with: {status.observedGeneration: 2}, dry: true, wait: true, status: 422}
    - {update: PodDisruptionBudget/a, with: {spec.minAvailable: 0%}, has: {metadata.generation: 2}}
    - {<<: *evict, status: 200, background: 1, save: answer}
    - {wait: true, expect: "answer[0].order > 0"}
    - {<<: *current, wait: false, inconclusive: "the status of the budget has changed, perhaps through another API server"}
    - {expect: "answer[0].status == 429", cites: "3d1572fffd"}
    - {update: PodDisruptionBudget/a, with: {spec.minAvailable: 0}}
    - {<<: *current, has: {status: {disruptionsAllowed: 1, observedGeneration: 3}}}
    - {<<: *evict, cites: "3d1572fffd"}

- id: documented/workload-corners/minimum-of-zero-does-not-reactivate
  then: An autoscaler whose target was scaled to zero by hand stays inactive when its own minimum becomes zero.
  since: "1.37"
  needs: [fast-time]
  contradicts: "99853936db"
  correction: Only a change of the target's replicas reactivates the autoscaler. Lowering its minimum to zero does not.
  steps:
    - {create: Deployment/a, with: {spec.replicas: 0, spec.template.spec.schedulerName: "${own}"}}
    - create: HorizontalPodAutoscaler/a
      from:
        spec:
          maxReplicas: 3
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}
          metrics: [{type: External, external: {metric: {name: m}, target: {type: AverageValue, averageValue: "1"}}}]
    - &disabled
      get: HorizontalPodAutoscaler/a
      wait: 60s
      has: {status.conditions.ScalingActive: {status: "False", reason: ScalingDisabled}}
    - {update: HorizontalPodAutoscaler/a, with: {spec.minReplicas: 0}}
    - {<<: *disabled, stays: 35s}
    - {update: Deployment/a/scale, with: {spec.replicas: 1}}
    - {get: HorizontalPodAutoscaler/a, wait: 60s, expect: "self.status.conditions.all(c, c.reason != 'ScalingDisabled')"}

- id: documented/workload-corners/selectors-of-jobs-and-daemon-sets
  then: A Job gets a generated selector and refuses another by default, whereas a DaemonSet needs one from its author.
  contradicts: "a306caf551"
  correction: The selector of a DaemonSet has the syntax of a Job's. But it is required, and is never generated.
  steps:
    - dry: true
      steps:
        - {create: Job/a, expect: size(self.spec.selector.matchLabels) > 0}
        - create: Job/a
          with: {spec.selector.matchLabels.app: a, spec.template.metadata.labels.app: a}
          invalid: spec.selector
        - {create: DaemonSet/a, expect: "self.spec.selector == {'matchLabels': {'app': 'a'}}"}
        - {create: DaemonSet/a, with: {spec.selector: null}, invalid: spec.selector|spec.template.metadata.labels}
