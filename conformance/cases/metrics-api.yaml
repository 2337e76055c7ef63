- id: documented/metrics-api/usage-of-pods-and-nodes
  then: The Metrics API reports the CPU in cores and the memory of a pod and of its node, and nothing else, to those who may read it.
  needs: [nodes, metrics-api, fast-time]
  steps:
    - {create: Pod/a, with: {spec.containers.c.args: [burn, --cpu=0.1]}}
    - {get: Pod/a, wait: 120s, save: pod, has: {status.phase: Running}}
    - let: {api: /apis/metrics.k8s.io/v1beta1}
      wait: 180s
      steps:
        - request: GET ${api}/namespaces/${ns}/pods/a
          has: {body: {apiVersion: metrics.k8s.io/v1beta1, kind: PodMetrics, metadata: {name: a, namespace: "${ns}"}}}
          expect:
            - &sample timestamp(self.body.timestamp) > timestamp('2020-01-01T00:00:00Z') && duration(self.body.window) > duration('0s')
            - self.body.containers.all(c, size(c.usage) == 2 && 'cpu' in c.usage && 'memory' in c.usage)
            - self.body.containers.exists(c, c.name == 'c' && quantity(c.usage.memory).isGreaterThan(quantity('0')))
          cites: "df6e10bdd3 38688aed27 e856c4d2a1"
        - request: GET ${api}/namespaces/${ns}/pods/a
          expect: >
            self.body.containers.exists(c, c.name == 'c' &&
              quantity(c.usage.cpu).isGreaterThan(quantity('30m')) && quantity(c.usage.cpu).isLessThan(quantity('200m')))
          cites: "ad345e20c7"
        - request: GET ${api}/nodes/${pod.spec.nodeName}
          has: {body: {apiVersion: metrics.k8s.io/v1beta1, kind: NodeMetrics, metadata: {name: "${pod.spec.nodeName}"}}}
          expect:
            - *sample
            - size(self.body.usage) == 2 && ['cpu', 'memory'].all(k, quantity(self.body.usage[k]).isGreaterThan(quantity('0')))
          cites: "df6e10bdd3 38688aed27 6f816fe7e8"
    - &read {request: "GET ${api}/namespaces/${ns}/pods/a", as: {user: "${own}"}, status: 403, cites: "75fc53e86d"}
    - {create: Role/a, from: {rules: [{verbs: [get], apiGroups: [metrics.k8s.io], resources: [pods]}]}}
    - create: RoleBinding/a
      from: {roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: a}, subjects: [{kind: User, name: "${own}"}]}
    - {<<: *read, wait: true, status: 200, has: {body.metadata.name: a}}
