# How the kubelet measures memory, and how often the node controller looks at nodes.
- id: documented/node-observations/file-cache
  then: The available memory of a node is its capacity less what it uses. Inactive file pages do not count as used, but active ones do.
  since: "1.33"
  needs: [real-containers]
  bundled: has no metrics of file pages at /metrics/cadvisor
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - let: {kubelet: "/api/v1/nodes/${pod.spec.nodeName}/proxy", same: false}
    - each: ${lists.range(10)}
      note: it repeats until both endpoints show the same sample of the root control group
      if: "!same"
      steps:
        - {request: "GET ${kubelet}/stats/summary?only_cpu_and_memory=true", save: summary, otherwise: the kubelet has no summary}
        - request: GET ${kubelet}/metrics/cadvisor
          accept: text/plain
          metrics:
            usage: container_memory_usage_bytes{id="/"}
            anonymous: container_memory_rss{id="/"}
            active: container_memory_total_active_file_bytes{id="/"}
            inactive: container_memory_total_inactive_file_bytes{id="/"}
          save: group
          otherwise: the kubelet has no metrics of control groups
        - let: {memory: "${summary.body.node.memory}", root: "${group.metrics.transformMap(k, v, int(v))}"}
        - let: {same: "${root.usage == memory.usageBytes && root.anonymous == memory.rssBytes}"}
    - expect: same && root.active > 0 && root.inactive > 0 && root.usage > root.inactive
      otherwise: the kubelet does not show the file pages of the same sample
    - expect: memory.availableBytes == quantity(node.status.capacity.memory).asInteger() - (root.usage - root.inactive)
      cites: "c2d9e7b88e d9267780ed"

- id: documented/node-observations/five-second-rounds
  then: Nodes that fall silent one second apart are marked as unknown in batches, which are five seconds apart.
  needs: [nodes, disruption, fast-time]
  bundled: does not run its controller manager in a pod
  steps:
    - list: Pod
      in: kube-system
      labels: component=kube-controller-manager
      expect: >-
        size(self.items) > 0 && self.items.all(p, p.spec.containers.all(c,
        (c.?command.orValue([]) + c.?args.orValue([])).all(word, !word.contains('node-monitor-'))))
      otherwise: the controller manager hides its flags, or has other periods
    - each: ${lists.range(8)}
      steps:
        - create: Node/${own}-${item}
          from:
            metadata:
              labels:
                kubeproof.test/case: ${own}
                topology.kubernetes.io/zone: ${own}
                node.kubernetes.io/exclude-from-external-load-balancers: ""
            spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
            status: {conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]}
        - sleep: 1s
    - list: Node
      labels: kubeproof.test/case=${own}
      wait: 120s
      expect: size(self.items) == 8 && self.items.all(n, n.status.conditions.exists(c, c.type == 'Ready' && c.status == 'Unknown'))
      otherwise: the test's Nodes are not all marked as unknown, as when a cloud's controller deletes them
      setting: controller/cloud-node-lifecycle
      save: lost
    - let: {times: "${lost.items.map(n, int(timestamp(n.status.conditions.filter(c, c.type == 'Ready')[0].lastTransitionTime))).sort()}"}
    - let: {gaps: "${lists.range(7).map(i, times[i + 1] - times[i])}"}
    - {expect: "gaps.exists(gap, gap in [4, 5, 6]) && gaps.all(gap, !(gap in [2, 3]))", cites: "80cc34d800"}
