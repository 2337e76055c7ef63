- id: documented/kubelet-metrics/resource-usage
  then: A kubelet reports the processor time and the working set of its node and its containers, as metrics and in a summary.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test, args: [allocate, --megabytes=30], resources: {limits: {memory: 100Mi}}}
          - {name: busy, image: test, args: [burn, 2m], resources: {limits: {cpu: 50m}}}
    - &running {get: Pod/a, wait: true, has: {status.conditions.Ready.status: "True"}, save: pod}
    - let: &kubelet {kubelet: "/api/v1/nodes/${pod.spec.nodeName}/proxy"}
    - request: GET ${kubelet}/stats/summary
      wait: 60s
      expect: >-
        self.body.node.cpu.usageCoreNanoSeconds > 0 && self.body.node.memory.workingSetBytes > 0 &&
        self.body.pods.exists(p, p.podRef.uid == pod.metadata.uid && p.containers.exists(c, c.name == 'c' &&
        c.memory.workingSetBytes >= 30 * 1048576 && c.memory.workingSetBytes <= 100 * 1048576))
      cites: "65ffce7548 e5ca37a062 1c60b0eac0 77eafff02d"
    - request: GET ${kubelet}/metrics/resource
      accept: text/plain
      wait: 60s
      expect:
        - self.text.contains('\nnode_cpu_usage_seconds_total ') && self.text.contains('\nnode_memory_working_set_bytes ')
        - self.text.contains('container_cpu_usage_seconds_total{container="busy",namespace="${ns}",pod="a"} ')
        - >-
          double(self.text.split('container_memory_working_set_bytes{container="c",namespace="${ns}",pod="a"} ')[1].find('[0-9.e+]+'))
          >= 30.0 * 1048576.0
      cites: "65ffce7548 e5ca37a062 ead140c2b4 1c60b0eac0 77eafff02d"
- id: documented/kubelet-metrics/endpoints
  then: A kubelet has separate endpoints with the metrics of cAdvisor, of resources and of probes.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with: {spec.containers.c: {args: [http], readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}}}
    - *running
    - let: *kubelet
    - each: [[cadvisor, container_cpu_usage_seconds_total], [resource, container_cpu_usage_seconds_total], [probes, prober_probe_total]]
      request: GET ${kubelet}/metrics/${item[0]}
      accept: text/plain
      wait: 60s
      expect: self.text.split('\n').exists(l, l.startsWith(item[1]) && l.contains('namespace="${ns}"'))
      cites: "bd70f84255"
- id: documented/kubelet-metrics/swap
  then: A kubelet reports the swap space of its machine, and a container of a guaranteed pod uses none.
  since: "1.34"
  needs: [nodes, real-containers]
  leaveAlone: [resources]
  steps:
    - {create: Pod/a, with: {spec.containers.c.resources.limits: {cpu: 50m, memory: 50Mi}}}
    - *running
    - {exec: Pod/a, run: [cat, /proc/meminfo], let: *kubelet}
    - let: {total: "${int(self.output.find('SwapTotal: *[0-9]+').find('[0-9]+')) * 1024}"}
      accept: text/plain
      wait: 60s
      steps:
        - request: GET ${kubelet}/metrics/cadvisor
          expect: double(self.text.find('\nmachine_swap_bytes.*').find(' [0-9.e+]+').trim()) == double(total)
          cites: "21a007b33f"
        - request: GET ${kubelet}/metrics/resource
          steps:
            - {expect: "double(self.text.split('\\nnode_swap_usage_bytes ')[1].find('[0-9.e+]+')) <= double(total)"}
            - expect: self.text.matches('container_swap_usage_bytes.container="c",namespace="${ns}",pod="a". 0\\s')
