# Pods with the scheduler "nobody" never reach a node, so these cases decide when they are ready by writing their status.
- id: documented/daemonset-pods/one-on-each-node
  then: A DaemonSet puts one pod on each eligible node, leaves the placement to the scheduler that it names, and takes its pods with it.
  needs: [nodes]
  leaveAlone: [scheduling]
  steps:
    - create: DaemonSet/a
      with: {spec.template.spec: {schedulerName: nobody, nodeSelector: {}, tolerations: [{effect: NoSchedule, operator: Exists}]}}
    - {list: Node, save: nodes}
    - list: Pod
      wait: true
      save: pods
      expect:
        - size(self.items) > 0
        - >-
          nodes.items.filter(n, n.spec.?taints.orValue([]).all(t, t.effect != 'NoExecute')).all(n, self.items.exists_one(p,
          p.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchFields[0].values ==
          [n.metadata.name]))
      cites: "53426a238c c8c411aca2"
    - {list: Pod, stays: 2s, expect: "self.items.all(p, p.spec.schedulerName == 'nobody' && !has(p.spec.nodeName))", cites: "f44aa48285"}
    - {delete: DaemonSet/a}
    - {list: Pod, wait: 60s, has: {items: []}, cites: "18e4efda2f"}
- id: documented/daemonset-pods/node-selection
  then: The selector and the affinity of the template choose the node, and the pod gets an affinity for the name of that node instead.
  needs: [nodes]
  steps:
    - &probe
      steps:
        - {create: Pod/probe}
        - {get: Pod/probe, wait: true, save: probe, expect: "has(self.spec.nodeName)"}
        - {delete: Pod/probe}
        - {get: "Node/${probe.spec.nodeName}", save: node}
    - create: DaemonSet/a
      with: &single
        spec.template.spec:
          schedulerName: nobody
          nodeSelector: {kubernetes.io/hostname: "${node.metadata.labels['kubernetes.io/hostname']}"}
    - create: DaemonSet/b
      with:
        spec.selector.matchLabels.app: b
        spec.template.metadata.labels.app: b
        spec.template.spec.schedulerName: nobody
        spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: ["${node.metadata.labels['kubernetes.io/hostname']}"]}]
    - each: [a, b]
      list: Pod
      labels: app=${item}
      wait: true
      stays: 1s
      expect: size(self.items) == 1
      has:
        items.0.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - {matchExpressions: null, matchFields: [{key: metadata.name, operator: In, values: ["${node.metadata.name}"]}]}
      cites: "53426a238c 05a904df62"
- id: documented/daemonset-pods/tolerations
  then: A daemon pod has its own and the automatic tolerations. Only on the host network does it tolerate a missing network.
  needs: [nodes]
  leaveAlone: [security, namespaceLevel]
  steps:
    - *probe
    - each: [{name: a, host: false}, {name: b, host: true}]
      steps:
        - create: DaemonSet/${item.name}
          with:
            - *single
            - spec.selector.matchLabels.app: ${item.name}
              spec.template.metadata.labels.app: ${item.name}
              spec.template.spec: {hostNetwork: "${item.host}", tolerations: [{key: kubeproof.test/mine, operator: Exists}]}
        - {list: Pod, labels: "app=${item.name}", wait: true, save: pods, expect: "size(self.items) == 1"}
        - let:
            all: >-
              ${pods.items[0].spec.tolerations.filter(t, has(t.effect) && has(t.key) && !has(t.tolerationSeconds))
              .map(t, t.key + ':' + t.effect)}
          expect: >-
            ['not-ready:NoExecute', 'unreachable:NoExecute', 'disk-pressure:NoSchedule', 'memory-pressure:NoSchedule',
            'pid-pressure:NoSchedule', 'unschedulable:NoSchedule'].all(t, 'node.kubernetes.io/' + t in all)
          cites: "59f6ba05d3"
        - {expect: "('node.kubernetes.io/network-unavailable:NoSchedule' in all) == item.host", cites: "47073fe8fd"}
        - {expect: "pods.items[0].spec.tolerations.exists(t, has(t.key) && t.key == 'kubeproof.test/mine')", cites: "a1344dd256"}
- id: documented/daemonset-pods/selector
  then: A DaemonSet keeps a pod only while it has the labels and meets the expressions of its selector.
  needs: [nodes]
  steps:
    - *probe
    - create: DaemonSet/a
      with: [*single, {spec.template.metadata.labels.tier: x, spec.selector.matchExpressions: [{key: tier, operator: In, values: [x, z]}]}]
    - each: [{tier: other}, {app: other}]
      steps:
        - {list: Pod, labels: "app=a,tier=x", wait: true, save: pods, expect: "size(self.items) == 1"}
        - {let: {pod: "${pods.items[0].metadata.name}"}, update: "Pod/${pod}", with: {metadata.labels.tier: z}}
        - {get: "Pod/${pod}", stays: 1s, has: {metadata.ownerReferences: [{name: a}]}, cites: "61f318fa54 37e367e5bd"}
        - {update: "Pod/${pod}", with: {metadata.labels: "${item}"}}
        - {get: "Pod/${pod}", wait: true, has: {metadata.ownerReferences: null}, cites: "61f318fa54 934f36294c"}
- id: documented/daemonset-pods/adopted-pod-passes-as-updated
  then: A new DaemonSet with another template keeps an adopted pod until its template is changed once more.
  needs: [nodes]
  contradicts: "18c55ea3ac"
  correction: >-
    A new DaemonSet takes an adopted pod for up to date if its label pod-template-generation equals the DaemonSet's own count of
    templates, even if the templates differ. It replaces such a pod only after the next change of its template.
  steps:
    - *probe
    - {create: DaemonSet/a, with: *single}
    - {list: Pod, labels: app=a, wait: true, save: pods, expect: "size(self.items) == 1"}
    - {delete: DaemonSet/a, propagation: Orphan}
    - {get: DaemonSet/a, wait: 60s, status: 404}
    - {create: DaemonSet/b, with: [*single, {spec.updateStrategy.type: RollingUpdate, spec.template.metadata.labels.v: "2"}]}
    - list: Pod
      labels: app=a
      wait: true
      stays: 5s
      has: {items: [{metadata: {uid: "${pods.items[0].metadata.uid}", ownerReferences: [{name: b}]}}]}
    - {update: DaemonSet/b, with: {spec.template.metadata.labels.v: "3"}}
    - {list: Pod, labels: app=a, wait: true, has: {items: [{metadata: {labels: {v: "3"}}}]}}
- id: documented/daemonset-pods/unavailable-pod-ignores-surge
  then: When the surge is used up, a node whose old pod stops being ready or is evicted still gets a new pod at once.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - each: [a, b, c]
      steps:
        - &register
          create: Node/${own}-${item}
          with:
            metadata.labels: {kubeproof: "${own}"}
            spec.taints: [&mine {key: kubeproof.test/mine, value: "${own}", effect: NoSchedule}]
            status:
              capacity: {cpu: "1", memory: 1Gi, pods: "10", kubeproof.test/slot: "1"}
              conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]
    - create: DaemonSet/a
      with:
        - &onMine {spec.template.spec: {nodeSelector: {kubeproof: "${own}"}, tolerations: [*mine], terminationGracePeriodSeconds: 0}}
        - {spec.template.spec.schedulerName: nobody, spec.updateStrategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 3"}
    - each: ${pods.items}
      patch: Pod/${item.metadata.name}/status
      body: {status: {phase: Running, conditions: [{type: Ready, status: "True", lastTransitionTime: "${now}"}]}}
    - {get: DaemonSet/a, wait: true, has: {status.numberAvailable: 3}}
    - {update: DaemonSet/a, with: {spec.template.metadata.labels.v: "2"}}
    - {list: Pod, labels: v=2, wait: true, stays: 1s, save: surged, expect: "size(self.items) == 1"}
    - let: {waiting: "${pods.items.filter(p, p.spec.affinity != surged.items[0].spec.affinity).map(p, p.metadata.name)}"}
      patch: Pod/${waiting[0]}/status
      body: {status: {conditions: [{type: Ready, status: "False"}]}}
    - {list: Pod, labels: v=2, wait: true, expect: "size(self.items) == 2", cites: "9da866ef01"}
    - {create: "Pod/${waiting[1]}/eviction", from: {apiVersion: policy/v1, kind: Eviction, metadata: {name: "${waiting[1]}"}}}
    - {list: Pod, labels: v=2, wait: true, expect: "size(self.items) == 3", cites: "9da866ef01"}
- id: documented/daemonset-pods/nodes-under-pressure
  then: Daemon pods are scheduled onto a node under pressure, and onto one without a network only if they use the host network.
  needs: [disruption]
  leaveAlone: [scheduling, security, namespaceLevel]
  steps:
    - {each: [a], steps: [*register]}
    - patch: Node/${own}-a/status
      type: strategic
      body: {status: {conditions: "${['DiskPressure', 'MemoryPressure', 'PIDPressure'].map(t, {'type': t, 'status': 'True'})}"}}
    - {get: "Node/${own}-a", wait: true, expect: "size(self.spec.taints.filter(t, t.key.endsWith('-pressure'))) == 3"}
    - {create: DaemonSet/a, with: *onMine}
    - {list: Pod, wait: true, has: &placed {items: [{spec: {nodeName: "${own}-a"}}]}, cites: "015d0b0930 25f817e0fd c88c75175e"}
    - {patch: "Node/${own}-a/status", type: strategic, body: {status: {conditions: [{type: NetworkUnavailable, status: "True"}]}}}
    - {get: "Node/${own}-a", wait: true, expect: "self.spec.taints.exists(t, t.key.endsWith('/network-unavailable'))"}
    - each: [{name: plain, host: false}, {name: host, host: true}]
      create: DaemonSet/${item.name}
      with:
        - *onMine
        - spec.selector.matchLabels.app: ${item.name}
          spec.template.metadata.labels.app: ${item.name}
          spec.template.spec.hostNetwork: ${item.host}
    - {list: Pod, labels: app=host, wait: true, has: *placed, cites: "dffd799be4"}
    - {list: Pod, labels: app=plain, has: {items: []}, cites: "47073fe8fd"}
- id: documented/daemonset-pods/stay-on-failed-nodes
  then: A daemon pod stays on a node that is not ready or unreachable, while a pod without that toleration is evicted.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - {each: [a, b], steps: [*register]}
    - {create: DaemonSet/a, with: *onMine}
    - {list: Pod, wait: true, save: pods, expect: "size(self.items) == 2 && self.items.all(p, has(p.spec.nodeName))"}
    - each: &failures
        - {node: a, status: "False", taint: node.kubernetes.io/not-ready}
        - {node: b, status: Unknown, taint: node.kubernetes.io/unreachable}
      let: {name: "${own}-${item.node}"}
      steps:
        - create: Pod/control-${item.node}
          with:
            spec: {nodeName: "${name}", terminationGracePeriodSeconds: 0}
            spec.tolerations: [{key: "${item.taint}", operator: Exists, effect: NoExecute, tolerationSeconds: 0}]
        - {patch: "Node/${name}/status", body: {status: {conditions: [{type: Ready, status: "${item.status}"}]}}}
        - {update: "Node/${name}", with: {spec.taints: [*mine, {key: "${item.taint}", effect: NoExecute}]}}
        - {get: "Pod/control-${item.node}", wait: 90s, status: 404}
        - get: Pod/${pods.items.filter(p, p.spec.nodeName == name)[0].metadata.name}
          stays: 2s
          has: {metadata.deletionTimestamp: null}
          expect: self.spec.tolerations.exists(t, t.key == item.taint && t.effect == 'NoExecute' && !has(t.tolerationSeconds))
          cites: "9a5c0ca2e3 c6f30a24a5"
- id: documented/daemonset-pods/not-placed-on-failed-nodes
  then: With only its automatic tolerations, a DaemonSet puts no pod on a node that is not ready or unreachable.
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "d4725ab42c b97ec872f5 4e44da3265"
  correction: >-
    The automatic tolerations for not-ready and unreachable cover only NoExecute, so they keep existing pods on the node. Such a node
    also has the taint with NoSchedule, and gets a new daemon pod only if the template tolerates that.
  steps:
    - each: *failures
      steps:
        - create: Node/${own}-${item.node}
          with:
            metadata.labels: {kubeproof: "${own}"}
            spec.taints: [*mine, {key: "${item.taint}", effect: NoSchedule}]
            status: {capacity: {cpu: "1", memory: 1Gi, pods: "10"}, conditions: [{type: Ready, status: "${item.status}"}]}
        - {sleep: 2s}
        - {get: "Node/${own}-${item.node}", expect: "self.spec.taints.exists(t, t.key == item.taint && t.effect == 'NoSchedule')"}
        - {create: DaemonSet/a, with: *onMine}
        - {get: DaemonSet/a, wait: true, stays: 2s, has: {status: {observedGeneration: 1, desiredNumberScheduled: 0}}}
        - {update: DaemonSet/a, with: {spec.template.spec.tolerations.1: {key: "${item.taint}", operator: Exists}}}
        - {list: Pod, wait: true, has: {items: [{spec: {nodeName: "${own}-${item.node}"}}]}}
        - {delete: DaemonSet/a}
        - {list: Pod, wait: 60s, has: {items: []}}
        - {delete: "Node/${own}-${item.node}"}
- id: documented/daemonset-pods/replaced-from-template
  then: A daemon pod that fails, is deleted, or loses its node is replaced from the template, without the changes that were made to it.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - {each: [a], steps: [*register]}
    - {create: DaemonSet/a, with: *onMine}
    - {list: Pod, wait: true, save: pods, has: *placed}
    - each: [failure, deletion, node]
      let: {old: "${pods.items[0].metadata.name}"}
      steps:
        - {update: "Pod/${old}", with: {spec.containers.c.image: "${missingImage}"}, status: 200, cites: "37e367e5bd"}
        - {if: "item == 'failure'", patch: "Pod/${old}/status", body: {status: {phase: Failed}}}
        - {if: "item == 'deletion'", delete: "Pod/${old}"}
        - if: item == 'node'
          steps: [{delete: "Node/${own}-a"}, {delete: "Pod/${old}"}, {each: [a], steps: [*register]}]
        - list: Pod
          wait: 60s
          save: pods
          has: {items: [{spec: {nodeName: "${own}-a"}}], items.0.spec.containers.c.image: "${image}"}
          expect: self.items[0].metadata.name != old
          cites: "0f19baabe8 64e020adb0"
- id: documented/daemonset-pods/preempts-lower-priority
  then: A daemon pod that does not fit on its node displaces a pod of lower priority.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - {each: [a], steps: [*register]}
    - {create: "PriorityClass/${own}", with: {value: 1000000}}
    - create: Pod/low
      with:
        spec: {nodeSelector: {kubeproof: "${own}"}, tolerations: [*mine], terminationGracePeriodSeconds: 0}
        spec.containers.c.resources: &slot {limits: {kubeproof.test/slot: "1"}}
    - {get: Pod/low, wait: true, has: {spec.nodeName: "${own}-a"}}
    - create: DaemonSet/a
      with: [*onMine, {spec.template.spec.priorityClassName: "${own}", spec.template.spec.containers.c.resources: *slot}]
    - {list: Pod, wait: true, has: {items: [{metadata: {labels: {app: a}}, spec: {nodeName: "${own}-a"}}]}, cites: "71d24eda3c"}
- id: documented/daemonset-pods/reachable
  then: Daemon pods can be reached at a port of their node, through the records of a headless Service, and through an ordinary Service.
  needs: [real-containers, dns]
  leaveAlone: [security, namespaceLevel]
  steps:
    - create: DaemonSet/a
      with: {spec.template.spec.containers.c: {args: [http, --port=8080], ports: [{containerPort: 8080, hostPort: 28417}]}}
    - {create: Service/all, with: {spec.clusterIP: None, spec.ports.0.targetPort: 8080}}
    - {create: Service/any, with: {spec.ports.0.targetPort: 8080}}
    - {create: Service/local, with: {spec.ports.0.targetPort: 8080, spec.internalTrafficPolicy: Local}}
    - {create: Pod/client}
    - {get: DaemonSet/a, wait: 90s, expect: "self.status.numberReady > 0 && self.status.numberReady == self.status.desiredNumberScheduled"}
    - {get: Pod/client, wait: 60s, save: client, has: {status.phase: Running}}
    - {list: Pod, labels: app=a, save: pods}
    - exec: Pod/client
      wait: 60s
      steps:
        - each: ${pods.items}
          run: [get, "${item.status.hostIP.contains(':') ? '[' + item.status.hostIP + ']' : item.status.hostIP}:28417"]
          expect: self.output.contains(item.metadata.name)
          cites: "66c5db412c"
        - {run: [dns, all], expect: "pods.items.all(p, self.output.contains(p.status.podIP))", cites: "8f694c5af3"}
        - {run: [get, "any:80"], expect: "pods.items.exists(p, self.output.contains(p.metadata.name))", cites: "409514875c"}
        - run: [repeat, "10", get, "local:80"]
          has: {exitCode: 0}
          expect: pods.items.all(p, self.output.contains(p.metadata.name) == (p.spec.nodeName == client.spec.nodeName))
          cites: "8361b726da"
    - {get: Endpoints/all, wait: true, expect: "size(self.subsets[0].addresses) == size(pods.items)", cites: "8f694c5af3"}
