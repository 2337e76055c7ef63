# Pods with the scheduler "nobody" never reach a node, so these cases end them by writing their status.
- id: documented/workload-decisions/one-success-of-a-work-queue
  then: A Job without a number of completions is complete after one success, even if its other pods fail, and it does not replace them.
  steps:
    - {create: Job/a, with: [&idle {spec.template.spec.schedulerName: nobody}, {spec.parallelism: 3}], has: {spec.completions: null}}
    - {list: Pod, wait: 60s, save: pods, expect: "size(self.items) == 3", cites: "27d2a038f9"}
    - {patch: "Pod/${pods.items[0].metadata.name}/status", body: &success {status: {phase: Succeeded}}}
    - {get: Job/a, wait: true, has: {status.succeeded: 1}}
    - {each: [1, 2], patch: "Pod/${pods.items[item].metadata.name}/status", body: {status: {phase: Failed}}}
    - {get: Job/a, wait: 60s, has: {status: {succeeded: 1, failed: 2}, status.conditions.Complete.status: "True"}, cites: "27d2a038f9"}
    - {list: Pod, expect: "self.items.all(p, pods.items.exists(q, q.metadata.uid == p.metadata.uid))", cites: "27d2a038f9"}

- id: documented/workload-decisions/inside-of-an-interval
  then: An interval in a success rule includes the indexes between its ends. The Job is complete only after its other pods were deleted.
  since: "1.31"
  steps:
    - create: Job/a
      with:
        - *idle
        - spec: {completionMode: Indexed, completions: 6, parallelism: 6, successPolicy: {rules: [{succeededIndexes: "0-2,4"}]}}
    - {list: Pod, wait: 60s, save: pods, expect: "size(self.items) == 6"}
    - &finish
      each: "${pods.items.filter(p, p.metadata.annotations['batch.kubernetes.io/job-completion-index'] in ['0', '2', '4'])}"
      patch: Pod/${item.metadata.name}/status
      body: *success
    - get: Job/a
      wait: true
      stays: 2s
      has: {status: {succeeded: 3, active: 3, conditions: null}}
      cites: &intervals "5aaf6eeba5 881cbf97f5 3d0e2e817e fd5519dc43"
    - {watch: Job, save: events}
    - {<<: *finish, each: "${pods.items.filter(p, p.metadata.annotations['batch.kubernetes.io/job-completion-index'] == '1')}"}
    - {get: Job/a, wait: true, has: {status.conditions.Complete: {status: "True", reason: SuccessPolicy}}, cites: *intervals}
    - list: Pod
      expect: self.items.all(p, p.status.phase == 'Succeeded' || has(p.metadata.deletionTimestamp))
      cites: "01099f669e"
    - wait: true
      expect: >
        cel.bind(done, events.map(e, e.object.status).filter(s, s.?conditions.orValue([]).exists(c, c.type == 'Complete')),
          size(done) > 0 && done.all(s, s.?active.orValue(0) == 0))
      cites: "01099f669e"

- id: documented/workload-decisions/largest-of-several-metrics
  then: An autoscaler follows the metric that asks for the most replicas, wherever it is in the list, but stays within its maximum.
  needs: [nodes, disruption, fast-time]
  steps:
    - let:
        wanted: {two: 2, three: 3, four: 4}
        rows:
          - {name: first, metrics: [four, two, three], most: 9, ends: 4}
          - {name: middle, metrics: [three, four, two], most: 9, ends: 4}
          - {name: last, metrics: [two, three, four], most: 9, ends: 4}
          - {name: capped, metrics: [four, two], most: 3, ends: 3}
    - server: adapter
      options: {apis: [external.metrics.k8s.io/v1beta1]}
      answer: >
        cel.bind(metric, request.path.split('/namespaces/' + ns + '/')[?1].orValue(''),
          !(metric in wanted) ? dyn({'status': 404}) :
          {'body': {'apiVersion': 'external.metrics.k8s.io/v1beta1', 'kind': 'ExternalMetricValueList',
            'items': [{'metricName': metric, 'metricLabels': {}, 'timestamp': request.time, 'value': string(wanted[metric])}]}})
    - each: ${rows}
      steps:
        - create: ReplicaSet/${item.name}
          with: [*idle, {spec.selector.matchLabels.app: "${item.name}", spec.template.metadata.labels.app: "${item.name}"}]
        - {get: "ReplicaSet/${item.name}", wait: true, has: {status.replicas: 1}}
        - create: HorizontalPodAutoscaler/${item.name}
          with:
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: ReplicaSet, name: "${item.name}"}
              maxReplicas: ${item.most}
              metrics: >-
                ${item.metrics.map(m, {'type': dyn('External'), 'external': dyn({'metric': {'name': m},
                  'target': {'type': 'AverageValue', 'averageValue': '1'}})})}
    - each: ${rows}
      get: ReplicaSet/${item.name}
      wait: 120s
      has: {spec.replicas: "${item.ends}"}
      cites: &largest "fe6329445e 32b6b1fb2f 2bdbf30bd4"
    - {list: ReplicaSet, stays: 20s, expect: "rows.all(r, self.items.exists(s, s.metadata.name == r.name && s.spec.replicas == r.ends))",
       cites: *largest}

- id: documented/workload-decisions/what-makes-a-revision
  then: A new label or image in the template of a Deployment makes a new revision. Changes outside the template make none.
  steps:
    - {create: Deployment/a, with: [*idle, {spec.replicas: 0}]}
    - each:
        - {revision: 1, change: {metadata.labels.a: b}}
        - {revision: 2, change: {spec.template.metadata.labels.a: b}}
        - {revision: 2, change: {spec.minReadySeconds: 5, spec.strategy.rollingUpdate.maxSurge: 3}}
        - {revision: 3, change: {spec.template.spec.containers.c.image: "${missingImage}"}}
        - {revision: 3, change: {metadata.annotations.a: b, spec.replicas: 1}}
      cites: "248194c383 4e24bb49e7"
      steps:
        - {update: Deployment/a, with: "${item.change}", status: 200}
        - get: Deployment/a
          wait: true
          expect:
            - self.status.observedGeneration == self.metadata.generation
            - self.metadata.annotations['deployment.kubernetes.io/revision'] == string(item.revision)
        - {list: ReplicaSet, expect: size(self.items) == item.revision}

- id: documented/workload-decisions/too-little-memory-on-the-named-node
  then: A pod that names its node and requests more memory than the node has fails, and its reason names the memory.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 90s, save: placed, has: {status.phase: Running}}
    - create: Pod/b
      with: {spec.nodeName: "${placed.spec.nodeName}", spec.containers.c.resources: {requests: {memory: 1Pi}, limits: {memory: 1Pi}}}
      otherwise: a pod with 1Pi of memory is rejected, as by a quota or an admission policy
      setting: validating-admission
    - {get: Pod/b, wait: 60s, has: {status: {phase: Failed, reason: OutOfmemory}}, cites: "8a5a2c41a0"}

- id: documented/workload-decisions/finalizer-outlasts-the-accounting
  then: While the status of its Job cannot be written, a pod that has ended keeps its finalizer. Afterwards it is counted and can go.
  since: "1.30"
  steps:
    - {create: Job/a, with: *idle}
    - {list: Pod, wait: 60s, save: pods, expect: "size(self.items) == 1"}
    - {get: Job/a, wait: true, has: {status.active: 1}}
    - create: ValidatingAdmissionPolicy/${own}
      from:
        spec:
          matchConstraints:
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            resourceRules: [{operations: [UPDATE], apiGroups: [batch], apiVersions: [v1], resources: [jobs/status]}]
          validations: [{expression: "false"}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - {patch: Job/a/status, dry: true, body: {status: {active: 1}}, wait: true, stays: 2s, status: 422}
    - {let: {name: "${pods.items[0].metadata.name}"}, patch: "Pod/${name}/status", body: *success}
    - {delete: "Pod/${name}"}
    - {get: "Pod/${name}", stays: 3s, expect: "'batch.kubernetes.io/job-tracking' in self.metadata.finalizers", cites: "8d34ea1683"}
    - {delete: "ValidatingAdmissionPolicyBinding/${own}"}
    - {get: "Pod/${name}", wait: 90s, status: 404, cites: "8d34ea1683"}
    - {get: Job/a, wait: true, has: {status.succeeded: 1}, cites: "8d34ea1683"}

- id: documented/workload-decisions/one-container-without-a-request
  then: If one of a pod's two containers requests no CPU, the pod has no utilization, and the autoscaler leaves its workload as it is.
  needs: [nodes, disruption, fast-time]
  leaveAlone: [resources]
  steps:
    - server: adapter
      options: {apis: [metrics.k8s.io/v1beta1]}
      answer: >
        !request.path.endsWith('/namespaces/' + ns + '/pods') ? dyn({'status': 404}) :
        {'body': {'apiVersion': 'metrics.k8s.io/v1beta1', 'kind': 'PodMetricsList', 'items':
          ['whole', 'partial'].filter(n, request.query.?labelSelector.orValue('') in ['', 'app=' + n]).map(n, {
            'metadata': {'name': n, 'namespace': ns, 'labels': {'app': n}}, 'timestamp': request.time, 'window': '15s',
            'containers': ['c', 'd'].map(c, {'name': c, 'usage': {'cpu': '100m', 'memory': '0'}})})}}
    - each: [{name: whole, second: &asks {requests: {cpu: 10m}}}, {name: partial, second: {}}]
      let: {past: "${string(timestamp(now) - duration('1h'))}"}
      steps:
        - create: Pod/${item.name}
          with:
            metadata.labels.app: ${item.name}
            spec.schedulerName: nobody
            spec.containers: [{name: c, image: test, resources: *asks}, {name: d, image: test, resources: "${item.second}"}]
          expect: size(self.spec.containers) == 2 && self.spec.containers[1].?resources.?requests.?cpu.hasValue() == (item.name == 'whole')
          otherwise: the pod has further containers or requests, which admission may have added
          setting: mutating-admission
        - patch: Pod/${item.name}/status
          body: {status: {phase: Running, startTime: "${past}", conditions: [{type: Ready, status: "True", lastTransitionTime: "${past}"}]}}
        - create: Deployment/${item.name}
          with: {spec.paused: true, spec.selector.matchLabels.app: "${item.name}", spec.template.metadata.labels.app: "${item.name}"}
        - create: HorizontalPodAutoscaler/${item.name}
          with:
            spec:
              scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: "${item.name}"}
              maxReplicas: 2
              metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]
    - {get: Deployment/whole, wait: 120s, has: {spec.replicas: 2}}
    - {get: Deployment/partial, stays: 20s, has: {spec.replicas: 1}, cites: "f170e497d4"}
    - {get: HorizontalPodAutoscaler/partial, wait: 60s, has: {status.conditions.ScalingActive.status: "False"}, cites: "f170e497d4"}
