# The scheduler, the controller manager and kube-proxy listen on the loopback address, so these cases forward a port of their pods.
- id: documented/component-metrics/pod-resources
  then: The scheduler reports the requests and limits of each pod until the pod has ended, to clients that may get that path.
  needs: [nodes]
  bundled: has no pods for its control plane
  leaveAlone: [resources]
  steps:
    - &reader
      steps:
        - {create: ServiceAccount/a}
        - {create: ServiceAccount/a/token, from: {spec: {}}, save: token}
        - {create: "ClusterRole/${own}", from: {rules: [{verbs: [get], nonResourceURLs: [/metrics]}]}}
        - create: ClusterRoleBinding/${own}
          from: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, name: a, namespace: "${ns}"}]}
    - let: {component: kube-scheduler, port: 10259}
    - &leader
      steps:
        - {get: "Lease/${component}", in: kube-system, save: lease,
           otherwise: the component has no Lease in kube-system, setting: leader-elect}
        - {list: Pod, in: kube-system, labels: "component=${component}", save: found}
        - let: {leaders: "${found.items.filter(p, lease.spec.holderIdentity.startsWith(p.spec.nodeName + '_'))}"}
          expect: size(leaders) == 1
          otherwise: the leader of the component is not a pod in kube-system
        - let: {target: {pod: "${leaders[0].metadata.name}", in: kube-system, port: "${port}", tls: true}}
          request: GET /healthz
          forward: ${target}
          otherwise: the usual port of the component cannot be reached
          setting: secure-port
    - <<: &scrape {forward: "${target}", as: {token: "${token.status.token}"}, accept: text/plain, wait: 60s}
      steps:
        - {request: GET /metrics, metrics: {}}
        - {request: GET /metrics/resources, status: 403, cites: "634198e86c"}
    - {update: "ClusterRole/${own}", with: {rules.0.nonResourceURLs: [/metrics/resources]}}
    - {create: "PriorityClass/${own}", from: {value: -7, preemptionPolicy: Never}}
    - create: Pod/a
      with:
        spec.priorityClassName: ${own}
        spec.containers.c.resources: &resources {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: 500m, memory: 64Mi}}
    - create: Pod/waiting
      with: {spec.schedulerName: "${own}", spec.containers.c.resources: {requests: {cpu: "0"}, limits: {cpu: 500m}}}
      save: waiting
    - each: [[succeeded, "0", Never], [failed, "1", Never], [done, "0", OnFailure]]
      create: Pod/${item[0]}
      with: {spec.restartPolicy: "${item[2]}", spec.containers.c: {args: [exit, "${item[1]}"], resources: *resources}}
    - {get: Pod/a, wait: 90s, has: {status.phase: Running}, save: pod}
    - {expect: "size(pod.spec.containers) == 1 && !has(pod.spec.initContainers)",
       otherwise: "the pod has further containers, which admission may have added", setting: mutating-admission}
    - <<: *scrape
      request: GET /metrics/resources
      metrics:
        requests: kube_pod_resource_request{namespace="${ns}",pod="a"}
        limits: kube_pod_resource_limit{namespace="${ns}",pod="a"}
        zero: kube_pod_resource_request{namespace="${ns}",pod="waiting",resource="cpu"}
        unbound: kube_pod_resource_limit{namespace="${ns}",pod="waiting",resource="cpu"}
      steps:
        - expect:
            - self.samples.requests.exists(s, s.labels.resource == 'cpu' && s.value == 0.01)
            - self.samples.requests.exists(s, s.labels.resource == 'memory' && s.value == 33554432.0)
            - self.samples.limits.exists(s, s.labels.resource == 'cpu' && s.value == 0.5)
            - self.samples.limits.exists(s, s.labels.resource == 'memory' && s.value == 67108864.0)
          has: {samples: {zero: [], unbound: [{value: 0.5}]}}
          cites: "5f3cce987e d4c80c6730 3efc7b0929 7ba579daea edf05ca842 3ed68aaa30 2e3c724b56 634198e86c"
        - has: {samples.unbound: [{labels: {node: ""}}], samples.limits.0.labels.node: "${pod.spec.nodeName}"}
          cites: "5e3febe186"
        - {has: {samples.limits.0.labels.priority: "-7"}, cites: "1da3cc1ffe"}
        - has: {samples.unbound: [{labels: {scheduler: "${own}"}}], samples.limits.0.labels.scheduler: "${pod.spec.schedulerName}"}
          cites: "d79209f9ac"
        - expect: "[['cpu', 'cores'], ['memory', 'bytes']].all(u, self.samples.limits.exists(s, [s.labels.resource, s.labels.unit] == u))"
          cites: "a9711d09d9"
    - {each: [Succeeded, Failed], get: "Pod/${item.lowerAscii()}", wait: 90s, has: {status.phase: "${item}"}}
    - {get: Pod/done, wait: 90s, has: {status.phase: Succeeded}}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - <<: *scrape
      request: GET /metrics/resources
      metrics: {requests: 'kube_pod_resource_request{namespace="${ns}"}', limits: 'kube_pod_resource_limit{namespace="${ns}"}'}
      expect: size(self.samples.limits) > 0 && (self.samples.requests + self.samples.limits).all(s, s.labels.pod == 'waiting')
      cites: "2fd91704a7"
- id: documented/component-metrics/scheduling-times
  then: The scheduler has histograms of the time that its algorithm takes, and of the time until a pod is bound.
  needs: [nodes]
  bundled: has no pods for its control plane
  steps:
    - *reader
    - let: {component: kube-scheduler, port: 10259}
    - *leader
    - &times
      <<: *scrape
      request: GET /metrics
      metrics:
        whole: scheduler_pod_scheduling_sli_duration_seconds_bucket{le="+Inf"}
        algorithm: scheduler_scheduling_algorithm_duration_seconds_bucket{le="+Inf"}
      save: before
    - {create: Pod/a}
    - {get: Pod/a, wait: true, has: {status.conditions.PodScheduled.status: "True"}}
    - {<<: *times, save: after, has: {types.whole: histogram}, expect: self.metrics.whole > before.metrics.whole, cites: "9091cd2e65"}
    - <<: *times
      save: after
      has: {types.algorithm: histogram}
      expect: self.metrics.algorithm > before.metrics.algorithm
      cites: "637e41f597 c672bca93d"
- id: documented/component-metrics/claim-queue
  then: The controller manager reports the additions to the queue of the ResourceClaim controller, its depth and the time of its work.
  since: "1.34"
  bundled: has no pods for its control plane
  steps:
    - *reader
    - let: {component: kube-controller-manager, port: 10257}
    - *leader
    - &queue
      <<: *scrape
      request: GET /metrics
      metrics:
        adds: workqueue_adds_total{name="resource_claim"}
        depth: workqueue_depth{name="resource_claim"}
        work: workqueue_work_duration_seconds_bucket{name="resource_claim",le="+Inf"}
      save: before
    - create: ResourceClaimTemplate/a
      with: {spec.spec.devices.requests: [{name: a, exactly: {deviceClassName: "${own}"}}]}
    - create: Pod/a
      with: {spec.resourceClaims: [{name: a, resourceClaimTemplateName: a}], spec.schedulerName: "${own}"}
    - {list: ResourceClaim, wait: true, expect: size(self.items) == 1}
    - <<: *queue
      save: after
      steps:
        - {has: {types.adds: counter}, expect: self.metrics.adds > before.metrics.adds, cites: "d28844483a"}
        - {has: {types.depth: gauge, samples.depth: [{value: 0.0}]}, cites: "e003dbd77d"}
        - {has: {types.work: histogram}, expect: self.metrics.work > before.metrics.work, cites: "a3528bc70e 66caffd86a"}
- id: documented/component-metrics/all-components
  then: Each component has Prometheus metrics at /metrics.
  needs: [nodes]
  bundled: has no pods for its control plane
  steps:
    - *reader
    - {list: Pod, in: kube-system, labels: k8s-app=kube-proxy, fields: status.phase=Running, save: proxies}
    - {expect: size(proxies.items) > 0, otherwise: kube-proxy is not a pod in kube-system}
    - request: GET /proxyMode
      accept: "*/*"
      forward: &proxy {pod: "${proxies.items[0].metadata.name}", in: kube-system, port: 10249}
      otherwise: the usual port of kube-proxy cannot be reached
      setting: metrics-bind-address
    - request: GET /metrics
      accept: text/plain
      metrics: {own: kubeproxy_sync_proxy_rules_last_timestamp_seconds}
      forward: *proxy
      has: {types.own: gauge}
      cites: "27fe60c249 a755d8e04b"
    - each: [[kube-scheduler, 10259], [kube-controller-manager, 10257]]
      let: {component: "${item[0]}", port: "${item[1]}"}
      steps:
        - *leader
        - <<: *scrape
          request: GET /metrics
          metrics: &build {build: kubernetes_build_info}
          has: &built {types.build: gauge}
          cites: "a755d8e04b"
    - each: [/metrics, "/api/v1/nodes/${proxies.items[0].spec.nodeName}/proxy/metrics"]
      request: GET ${item}
      accept: text/plain
      metrics: *build
      has: *built
      cites: "a755d8e04b"
- id: documented/component-metrics/no-etcd-latencies
  then: The controller manager has metrics of the Go runtime, but none of requests to etcd.
  bundled: has no pods for its control plane
  contradicts: "70aae4b3a8"
  correction: These metrics include those of the Go runtime and of the controllers. The latencies of etcd are metrics of the API server.
  steps:
    - *reader
    - let: {component: kube-controller-manager, port: 10257}
    - *leader
    - <<: *scrape
      request: GET /metrics
      expect: self.text.contains('\ngo_goroutines ') && !self.text.contains('\netcd_request')
