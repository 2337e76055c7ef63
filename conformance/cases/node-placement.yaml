# Where the scheduler puts pods. The nodes have no kubelet, and only the pods of their case tolerate them.
- id: documented/node-placement/integer-comparison
  then: Gt and Lt compare integers, and a pod whose value is no integer is not scheduled.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - &node
      note: a node without a kubelet, and the spec of pods that only it takes
      let:
        "n": 0
        form: exactly
        pinned: {nodeSelector: {kubeproof.test/case: "${own}"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
      create: Node/${own}
      from: &machine
        metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "64", memory: 64Gi, ephemeral-storage: 64Gi, pods: "100"}
          conditions: [{type: Ready, status: "True"}]
    - {patch: "Node/${own}", body: {metadata: {labels: {size: "10"}}}}
    - each: [[Gt, "9", "True"], [Lt, "011", "True"], [Lt, "9", "False"], [Gt, "1.5", "False"], [Lt, many, "False"]]
      let: {"n": "${n + 1}"}
      steps:
        - create: Pod/p${n}
          with:
            spec: ${pinned}
            spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
              - matchExpressions: [{key: size, operator: "${item[0]}", values: ["${item[1]}"]}]
        - {get: "Pod/p${n}", wait: true, has: {status.conditions.PodScheduled.status: "${item[2]}"}, cites: "03689c5e82 e380d5ccc9"}

- id: documented/node-placement/terms-and-expressions
  then: A node must match all expressions of one term of a pod, and an empty preferred term changes nothing.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - &second
      note: another node of this kind
      create: Node/${own}-b
      from: *machine
      with: {metadata.labels.side: b}
    - let:
        isB: {key: side, operator: Exists}
        never: {key: nowhere, operator: Exists}
        isA: {key: metadata.name, operator: In, values: ["${own}"]}
        at: spec.affinity.nodeAffinity
      steps:
        - each:
            - {terms: [{matchExpressions: ["${never}"]}, {matchExpressions: ["${isB}"]}], node: "${own}-b"}
            - {terms: [{matchExpressions: ["${never}"]}, {matchFields: ["${isA}"]}], node: "${own}"}
            - {terms: [{matchExpressions: ["${isB}", "${never}"]}], node: null}
            - {terms: [{matchExpressions: ["${isB}"], matchFields: ["${isA}"]}], node: null}
          let: {"n": "${n + 1}"}
          steps:
            - create: Pod/p${n}
              with: {spec: "${pinned}", "${at}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms": "${item.terms}"}
            - get: Pod/p${n}
              wait: true
              has: {spec.nodeName: "${item.node}", status.conditions.PodScheduled.status: "${item.node == null ? 'False' : 'True'}"}
              cites: "1c2d95d693"
        - each: [{preference: {}}, {}, {preference: {}}, {}]
          let: {"n": "${n + 1}"}
          steps:
            - create: Pod/p${n}
              with:
                spec: ${pinned}
                ${at}.preferredDuringSchedulingIgnoredDuringExecution:
                  - {weight: 100}
                  - {weight: 1, preference: {matchExpressions: ["${isB}"]}}
                ${at}.preferredDuringSchedulingIgnoredDuringExecution.0: ${item}
            - {get: "Pod/p${n}", wait: true, has: {spec.nodeName: "${own}-b"}, cites: "e94aee12f6 b2ed9f45b6"}

- id: documented/node-placement/runtime-class-nodes
  then: A pod goes only to nodes that the selector of its RuntimeClass matches, and to any node if the class has no scheduling.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - *second
    - {create: "RuntimeClass/${own}-any", from: {handler: a}}
    - {create: "RuntimeClass/${own}-b", from: {handler: a, scheduling: {nodeSelector: {side: b}}}}
    - each: [[any, "", "True"], [any, -b, "True"], [b, -b, "True"], [b, "", "False"]]
      let: {"n": "${n + 1}"}
      steps:
        - create: Pod/p${n}
          wait: true
          with:
            spec: ${pinned}
            spec.runtimeClassName: ${own}-${item[0]}
            spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
              - matchFields: [{key: metadata.name, operator: In, values: ["${own}${item[1]}"]}]
        - get: Pod/p${n}
          wait: true
          has: {status.conditions.PodScheduled.status: "${item[2]}"}
          cites: "31dd8dd572 e653c6e230 40b2b88818"

- id: documented/node-placement/allowed-topologies
  then: A volume is provisioned only for a node that has one of the values of each requirement of a term of its class.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {patch: "Node/${own}", body: {metadata: {labels: {rack: a, row: b}}}}
    - each:
        - {fits: true, all: [{key: rack, values: [x, a]}, {key: row, values: [b]}]}
        - {fits: false, all: [{key: rack, values: [a]}, {key: row, values: [x]}]}
        - {fits: false, all: [{key: row, values: [a]}]}
      let: {"n": "${n + 1}"}
      steps:
        - create: StorageClass/${own}-${n}
          from:
            provisioner: ${own}.example.com
            volumeBindingMode: WaitForFirstConsumer
            allowedTopologies: [{matchLabelExpressions: "${item.all}"}]
        - {create: "PersistentVolumeClaim/v${n}", with: {spec.storageClassName: "${own}-${n}"}}
        - {create: "Pod/p${n}", with: {spec: "${pinned}", spec.volumes: [{name: v, persistentVolumeClaim: {claimName: "v${n}"}}]}}
        - {if: "!item.fits", get: "Pod/p${n}", wait: true, has: {status.conditions.PodScheduled.status: "False"}}
        - get: PersistentVolumeClaim/v${n}
          wait: true
          stays: 1s
          expect: "('volume.kubernetes.io/selected-node' in self.metadata.?annotations.orValue({})) == item.fits"
          cites: "6d41e4d997 52842a0530 b3a9774bd7"

- id: documented/node-placement/spread-example
  then: With matching pods spread as 3, 1 and 1 over three zones, a new one may go to either of the emptier zones, but not to the first.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {each: [z1, z2, z3], create: "Node/${own}-${item}", from: *machine, with: {metadata.labels.zone: "${item}"}}
    - let: {spread: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: a}}}]}
    - each: [z1, z1, z1, z2, z3]
      steps: &settle
        - let: {"n": "${n + 1}"}
          create: Pod/p${n}
          with: {spec: "${pinned}", metadata.labels.app: a, spec.nodeSelector.zone: "${item}"}
        - {get: "Pod/p${n}", wait: true, has: {spec.nodeName: "${own}-${item}"}}
    - each: [[z1, "False"], [z2, "True"], [z3, "True"]]
      steps:
        - create: Pod/to-${item[0]}
          with:
            metadata.labels.app: a
            spec: ${pinned}
            spec.nodeSelector.zone: ${item[0]}
            spec.topologySpreadConstraints: ${spread}
            spec.topologySpreadConstraints.0.nodeAffinityPolicy: Ignore
        - {get: "Pod/to-${item[0]}", wait: true, has: {status.conditions.PodScheduled.status: "${item[1]}"}, cites: "e6cbda2a6f"}

- id: documented/node-placement/spread-counts-tainted-nodes
  then: By default, a constraint counts the nodes whose taints the pod does not tolerate, and the pods on them.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {create: "Node/${own}-z2", from: *machine, with: {metadata.labels.zone: z2, spec.taints.1: {key: other, effect: NoSchedule}}}
    - {create: "Node/${own}-z1", from: *machine, with: {metadata.labels.zone: z1}}
    - {each: [z2, z1, z1], steps: *settle}
    - get: Node/${own}-z1
      wait: true
      expect: size(self.spec.taints) == 1
    - <<: &spreading
        create: Pod/a
        with:
          metadata.labels.app: a
          spec: ${pinned}
          spec.tolerations: [{key: kubeproof.test/case, operator: Exists}]
          spec.topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: a}}}
    - {get: Pod/a, wait: true, stays: 1s, has: {status.conditions.PodScheduled.status: "False"}, cites: "58ce3fe9de"}
    - {each: [z2], steps: *settle}
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}-z1"}, cites: "58ce3fe9de 6ec6aea235"}

- id: documented/node-placement/spread-of-pods-that-do-not-match
  then: Pods that their own constraint does not select can pile up in one zone.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {each: [z1, z2], create: "Node/${own}-${item}", from: *machine, with: {metadata.labels.zone: "${item}"}}
    - {each: [z1, z2], steps: *settle}
    - each: [1, 2, 3]
      <<: *spreading
      create: Pod/b${item}
      steps:
        - with:
            metadata.labels.app: b
            spec: {nodeSelector: {zone: z1}, tolerations: [{operator: Exists}]}
            spec.topologySpreadConstraints.0.nodeAffinityPolicy: Ignore
    - {each: [1, 2, 3], get: "Pod/b${item}", wait: true, has: {spec.nodeName: "${own}-z1"}, cites: "fcf7c112e8"}

- id: documented/node-placement/revisions-of-a-deployment
  then: With the key pod-template-hash, affinity and spreading consider only the pods of the same revision of a Deployment.
  since: "1.34"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {each: [z1, z2], create: "Node/${own}-${item}", from: *machine, with: {metadata.labels.zone: "${item}"}}
    - let: {rule: {topologyKey: zone, matchLabelKeys: [pod-template-hash]}, at: spec.template.spec}
      each: [affine, spread]
      steps:
        - create: Deployment/${item}
          with:
            - {spec.selector.matchLabels.app: "${item}", spec.template.metadata.labels.app: "${item}"}
            - {"${at}": "${pinned}", "${at}.nodeSelector.zone": z1}
            - ${at}.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution: ["${rule}"]
              ${at}.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution.0.labelSelector.matchLabels.app: ${item}
              ${at}.topologySpreadConstraints: ["${rule}"]
              ${at}.topologySpreadConstraints.0:
                {maxSkew: 1, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Ignore, labelSelector: {matchLabels: {app: "${item}"}}}
            - {"${at}.${item == 'affine' ? 'topologySpreadConstraints' : 'affinity'}": null}
            - {spec.strategy.rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
        - {list: Pod, labels: "app=${item}", wait: true, expect: "self.items.exists(p, has(p.spec.nodeName))"}
    - {update: Deployment/affine, with: {"${at}.nodeSelector.zone": z2, spec.template.metadata.labels.new: a}}
    - {update: Deployment/spread, with: {spec.template.metadata.labels.new: b}}
    - {list: Pod, labels: new=a, wait: true, expect: "self.items.exists(p, p.spec.nodeName == own + '-z2')", cites: "ae2ebeda8e"}
    - {list: Pod, labels: new=b, wait: true, expect: "self.items.exists(p, p.spec.nodeName == own + '-z1')", cites: "d53296b023"}

- id: documented/node-placement/preferences-of-existing-pods
  then: The preferred affinity and anti-affinity of a pod on a node influence where new pods go.
  needs: [disruption]
  leaveAlone: [scheduling]
  contradicts: "f8051d70e2 338f0066ac"
  correction: >-
    By default, the scheduler also scores nodes by the preferred affinity and anti-affinity that the existing pods have for the new pod.
  steps:
    - *node
    - {each: [z1, z2], create: "Node/${own}-${item}", from: *machine, with: {metadata.labels: {zone: "${item}", zoned: a}}}
    - each: [[podAffinity, z1], [podAntiAffinity, z2]]
      let: {kind: "${item[0]}", app: "${item[0].lowerAscii()}", zone: "${item[1]}"}
      steps:
        - {each: [z2], steps: *settle}
        - create: Pod/${app}
          with:
            spec: ${pinned}
            spec.nodeSelector.zone: z1
            spec.affinity.${kind}.preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 100, podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {app: "${app}"}}}}
        - {get: "Pod/${app}", wait: true, has: {spec.nodeName: "${own}-z1"}}
        - each: [1, 2, 3, 4]
          steps:
            - {create: "Pod/${app}${item}", with: {spec: "${pinned}", spec.nodeSelector.zoned: a, metadata.labels.app: "${app}"}}
            - {get: "Pod/${app}${item}", wait: true, has: {spec.nodeName: "${own}-${zone}"}}

- id: documented/node-placement/nominated-node
  then: The scheduler first tries the node that someone has nominated for a pod, even if the pod prefers another.
  since: "1.35"
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - *second
    - {create: Pod/first, with: {spec: "${pinned}", spec.nodeSelector.side: b}}
    - {get: Pod/first, wait: true, has: {spec.nodeName: "${own}-b"}}
    - create: Pod/a
      with:
        spec: ${pinned}
        spec.schedulingGates: [{name: kubeproof.test/a}]
        spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: side, operator: Exists}]}}
    - {update: Pod/a/status, with: {status.nominatedNodeName: "${own}"}}
    - {update: Pod/a, with: {spec.schedulingGates: null}}
    - {get: Pod/a, wait: true, has: {spec.nodeName: "${own}"}, cites: "9da65b2bf0 0f98603fdb"}

- id: documented/node-placement/no-nomination-without-waiting
  then: A pod that can be bound at once gets no nominated node, and its scheduling event names its scheduler.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {watch: Pod, save: changes}
    - {create: Pod/a, with: {spec: "${pinned}"}}
    - {wait: true, expect: "changes.exists(e, has(e.object.spec.nodeName))"}
    - {expect: "changes.all(e, !has(e.object.status.nominatedNodeName))", cites: "6c1d3459fd"}
    - list: Event
      apiVersion: events.k8s.io/v1
      wait: true
      expect: "self.items.exists(e, e.reason == 'Scheduled' && e.reportingController == 'default-scheduler')"
      cites: "7fe6648905"

- id: documented/node-placement/blocked-pods-do-not-block-others
  then: Pods of a high priority that fit nowhere, preempting or not, do not hold up a pod of a lower priority.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - each: [Never, PreemptLowerPriority]
      let: {name: "${item.lowerAscii()}"}
      steps:
        - {create: "PriorityClass/${own}-${name}", from: {value: 1000, preemptionPolicy: "${item}"}}
        - create: Pod/${name}
          wait: true
          with: {spec: "${pinned}", spec.priorityClassName: "${own}-${name}", spec.containers.c.resources.requests.cpu: "100"}
        - {get: "Pod/${name}", wait: true, has: {status.conditions.PodScheduled.status: "False"}}
    - {create: Pod/low, with: {spec: "${pinned}", spec.containers.c.resources.requests.cpu: "1"}}
    - {get: Pod/low, wait: true, has: {spec.nodeName: "${own}"}, cites: "7eea051d42"}

- id: documented/node-placement/victims-and-their-grace
  then: The victim of a preemption is chosen by priority and not by QoS class, and the preemptor waits while it has its grace period.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - {each: [1, 2, 3], create: "PriorityClass/${own}-${item}", from: {value: "${item}"}}
    - each:
        - [guaranteed, 1, {limits: {cpu: "30", memory: 1Gi}}]
        - [burstable, 2, {requests: {cpu: "30"}}]
        - [high, 3, {requests: {cpu: "30"}}]
      steps:
        - create: Pod/${item[0]}
          wait: true
          with:
            spec: ${pinned}
            spec.terminationGracePeriodSeconds: "${item[0] == 'burstable' ? dyn(77) : null}"
            spec.priorityClassName: ${own}-${item[1]}
            spec.containers.c.resources: ${item[2]}
        - {if: "item[1] < 3", get: "Pod/${item[0]}", wait: true, has: {spec.nodeName: "${own}"}}
    - {get: Pod/guaranteed, wait: true, has: {metadata.deletionGracePeriodSeconds: 30}, cites: "ed261c11b6 a077175891"}
    - {get: Pod/high, stays: 2s, has: {spec.nodeName: null}, cites: "5cd011d3f2"}
    - {get: Pod/burstable, has: {metadata.deletionTimestamp: null}, cites: "ed261c11b6"}
    - {delete: Pod/guaranteed, grace: 0}
    - {get: Pod/high, wait: true, has: {spec.nodeName: "${own}"}, cites: "5cd011d3f2"}
    - {create: Pod/next, with: {spec: "${pinned}", spec.priorityClassName: "${own}-3", spec.containers.c.resources.requests.cpu: "30"}}
    - {get: Pod/burstable, wait: true, has: {metadata.deletionGracePeriodSeconds: 77}, cites: "a077175891"}
    - {each: [next, burstable, high], delete: "Pod/${item}", grace: 0}

- id: documented/node-placement/critical-pods-come-first
  then: A pod of either built-in critical class displaces one of the highest priority that users can define.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - {create: "PriorityClass/${own}", from: {value: 1000000000}}
    - create: ResourceQuota/critical
      note: some clusters admit critical pods only where a quota covers them
      from:
        spec:
          hard: {pods: "9"}
          scopeSelector:
            matchExpressions: [{scopeName: PriorityClass, operator: In, values: [system-cluster-critical, system-node-critical]}]
    - each: ["${own}", system-cluster-critical, system-node-critical]
      steps:
        - create: Pod/${item}
          wait: true
          with: {spec: "${pinned}", spec.priorityClassName: "${item}", spec.containers.c.resources.requests.cpu: "40"}
        - {get: "Pod/${item}", wait: true, has: {spec.nodeName: "${own}"}, cites: "2569a75d6a"}

- id: documented/node-placement/operating-system-label
  then: A pod may have any value in the label kubernetes.io/os, which the scheduler ignores.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {patch: "Node/${own}", body: {metadata: {labels: {kubernetes.io/os: plan9}}}}
    - each: [windows, anything]
      steps:
        - create: Pod/${item}
          with: {spec: "${pinned}", metadata.labels: {kubernetes.io/os: "${item}"}}
          has: {metadata.labels: {kubernetes.io/os: "${item}"}}
          cites: "dc92896b6a 87c2b02ecc"
        - {get: "Pod/${item}", wait: true, has: {spec.nodeName: "${own}"}, cites: "fd8abc18b7"}

- id: documented/node-placement/resource-scores
  then: Of two equally full nodes, the scheduler prefers the one whose CPU and memory the pod leaves more balanced.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - *node
    - *second
    - each: [["", 30, 2], [-b, 2, 30]]
      steps:
        - create: Pod/load${item[0]}
          with:
            spec: ${pinned}
            spec.containers.c.resources.requests: {cpu: "${item[1]}", memory: "${item[2]}Gi"}
            spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
              - matchFields: [{key: metadata.name, operator: In, values: ["${own}${item[0]}"]}]
        - {get: "Pod/load${item[0]}", wait: true, has: {spec.nodeName: "${own}${item[0]}"}}
    - each: [[a, 2, 30, ""], [b, 30, 2, -b]]
      steps:
        - create: "Pod/${item[0]}"
          with: {spec: "${pinned}", spec.containers.c.resources.requests: {cpu: "${item[1]}", memory: "${item[2]}Gi"}}
        - {get: "Pod/${item[0]}", wait: true, has: {spec.nodeName: "${own}${item[3]}"}, cites: "2bbaad0065"}
        - {delete: "Pod/${item[0]}"}
        - {sleep: 1s, note: the scheduler learns of the deletion}

- id: documented/node-placement/disk-restrictions
  then: Two pods that write to the same iSCSI target do not share a node, but two that only read it do.
  needs: [disruption]
  leaveAlone: [scheduling, security]
  steps:
    - *node
    - each: [[r1, true, "True"], [r2, true, "True"], [w1, false, "True"], [w2, false, "False"]]
      steps:
        - create: Pod/${item[0]}
          with:
            spec: ${pinned}
            spec.volumes:
              - {name: v, iscsi: {targetPortal: a.invalid, iqn: "iqn.2001-04.com.example:${item[1]}", lun: 0, readOnly: "${item[1]}"}}
        - {get: "Pod/${item[0]}", wait: true, has: {status.conditions.PodScheduled.status: "${item[2]}"}, cites: "80326da5f1"}

- id: documented/node-placement/default-spreading-over-zones
  then: Without constraints of their own, the pods of a ReplicaSet are spread over zones.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - each: [a1, a2, a3, a4, b1]
      create: Node/${own}-${item}
      from: *machine
      with: {metadata.labels: {zoned: a, kubernetes.io/hostname: "${own}-${item}", topology.kubernetes.io/zone: "${own}-${item.charAt(0)}"}}
    - {create: Pod/probe, with: {spec: "${pinned}", spec.nodeSelector: {kubernetes.io/hostname: "${own}-b1"}}}
    - {get: Pod/probe, wait: true, has: {spec.nodeName: "${own}-b1"}}
    - {create: ReplicaSet/a, with: {spec.replicas: 10, spec.template.spec: "${pinned}", spec.template.spec.nodeSelector.zoned: a}}
    - list: Pod
      labels: app=a
      wait: true
      expect:
        - "self.items.filter(p, has(p.spec.nodeName)).size() == 10"
        - "self.items.filter(p, p.spec.nodeName == own + '-b1').size() >= 3"
      cites: "11ebde3a27"

- id: documented/node-placement/few-nodes-are-all-checked
  then: With few feasible nodes, the scheduler always finds the one that a pod prefers.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - {each: "${lists.range(11)}", create: "Node/${own}-${item}", from: *machine}
    - *second
    - {create: Pod/probe, with: {spec: "${pinned}", spec.nodeSelector.side: b}}
    - {get: Pod/probe, wait: true, has: {spec.nodeName: "${own}-b"}}
    - each: ${lists.range(6)}
      create: Pod/p${item}
      with:
        spec: ${pinned}
        spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 100, preference: {matchExpressions: [{key: side, operator: Exists}]}}
    - {each: "${lists.range(6)}", get: "Pod/p${item}", wait: true, has: {spec.nodeName: "${own}-b"}}
