# What the API server accepts in, and adds to, the scheduling fields of pods, nodes and their classes.
- id: documented/scheduling-fields/node-names-and-roles
  then: A node is named by a DNS subdomain, and its role labels follow the syntax of labels and may have any value.
  steps:
    - <<: &node {create: Node, dry: true, from: {metadata: {name: "${own}"}}}
      steps:
        - let: {good: [.example.com, -a], bad: [_a, .A, ".", " a", "${lists.range(127).map(i, '.a').join()}"], field: metadata.name}
          with: {metadata.name: "${own}${item}"}
          cites: "6e713080a2 bfcd26af4c"
          steps: &values
            - {each: "${good}", status: 200}
            - {each: "${bad}", invalid: "${field}"}
        - let: {good: [worker, A_b.c], bad: [a b, a/b, -a, "${lists.range(64).map(i, 'a').join('')}"], field: metadata.labels}
          with: {metadata.labels: {"node-role.kubernetes.io/${item}": "", node-role.kubernetes.io/second: second}}
          steps: *values
          cites: "2cb0a06830 10f02e17a2"

- id: documented/scheduling-fields/role-label-values
  then: The roles of a node come from the keys of its role labels, whatever their values are.
  needs: [disruption]
  steps:
    - create: Node/${own}
      from:
        metadata: {labels: {node-role.kubernetes.io/one: "", node-role.kubernetes.io/two: other}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
    - request: GET /api/v1/nodes/${own}
      accept: application/json;as=Table;g=meta.k8s.io;v=v1
      expect: "'one,two' in self.body.rows[0].cells"
      cites: "f4c3ee9656"

- id: documented/scheduling-fields/node-spec-and-status
  then: A node has one pod range for each family and a key in each taint, and its allocatable resources default to its capacity.
  steps:
    - <<: *node
      steps:
        - let:
            good: [[192.0.2.0/24], [192.0.2.0/24, "2001:db8::/64"], ["2001:db8::/64", 192.0.2.0/24]]
            bad: [[192.0.2.0/25, 192.0.2.128/25], ["2001:db8::/64", "2001:db8:1::/64"], [192.0.2.0/25, "2001:db8::/64", 192.0.2.128/25]]
            field: spec.podCIDRs
          with: {spec: {podCIDR: "${item[0]}", podCIDRs: "${item}"}}
          steps: *values
          cites: "d966ca9f47"
        - with: {spec: {podCIDR: 192.0.2.0/25, podCIDRs: [192.0.2.128/25]}}
          expect: "self.spec.podCIDRs[0] == self.spec.podCIDR"
          cites: "b79e9b24be"
        - let: {good: [a], bad: [null], field: "spec.taints|metadata.taints"}
          with: {spec.taints: [{effect: NoSchedule}], spec.taints.0.key: "${item}"}
          steps: *values
          cites: "07ad598081"
        - {with: {status.capacity: &amounts {cpu: "3", memory: 5Gi}}, has: {status.allocatable: *amounts}, cites: "80f2b2029b"}
        - {with: {status: {capacity: *amounts, allocatable: {cpu: "1"}}}, has: {status.allocatable.cpu: "1"}}

- id: documented/scheduling-fields/node-status-is-separate
  then: An update of a node leaves its status alone.
  needs: [disruption]
  steps:
    - {create: "Node/${own}", from: {spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}, status: {capacity: {cpu: "1"}}}}
    - {update: "Node/${own}", with: {status.capacity.cpu: "2"}, has: {status.capacity.cpu: "1"}, cites: "5e99dc968f"}
    - {list: Node, wait: true, expect: "self.items.exists(n, n.metadata.name == own)", cites: "0e2874b267"}

- id: documented/scheduling-fields/node-selector-values
  then: The operators Gt and Lt take one value, and a strategic merge patch replaces the values of a requirement.
  steps:
    - let: {at: affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms}
      each: [Gt, Lt]
      create: Pod/a
      dry: true
      steps:
        - let: {op: "${item}", good: [["1"]], bad: [[], ["1", "2"]], field: "spec.${at}[0].matchExpressions[0].values"}
          with: {"spec.${at}": [{matchExpressions: [{key: a, operator: "${op}", values: "${item}"}]}]}
          steps: *values
          cites: "03689c5e82"
    - {create: PodTemplate/a, with: {"template.spec.${at}": [{matchExpressions: [{key: a, operator: In, values: [a, b]}]}]}}
    - patch: PodTemplate/a
      type: strategic
      body:
        template:
          spec:
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: [c]}]}]
      has: {"template.spec.${at}": [{matchExpressions: [{values: [c]}]}]}
      cites: "1c2f388759"

- id: documented/scheduling-fields/pod-affinity-terms
  then: A weighted term needs a term and a weight from 1 to 100, and a term has no label keys by default.
  leaveAlone: [scheduling]
  steps:
    - create: Pod/a
      dry: true
      each: [podAffinity, podAntiAffinity]
      let: {at: "spec.affinity.${item}.preferredDuringSchedulingIgnoredDuringExecution"}
      with:
        metadata.labels.a: b
        ${at}: [{weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: {matchLabels: {c: d}}}}]
      steps:
        - has: {"${at}.0.podAffinityTerm": {matchLabelKeys: null, mismatchLabelKeys: null, labelSelector: {matchExpressions: null}}}
          cites: "0a03fe84c1 47fd0d98c1"
        - {with: {"${at}.0.podAffinityTerm": null}, invalid: "${at}[0].podAffinityTerm", cites: "f67e829fd9"}
        - let: {good: [1, 100], bad: [-1, 0, 101], field: "${at}[0].weight"}
          with: {"${at}.0.weight": "${item}"}
          steps: *values
          cites: "d25bc8d84a"

- id: documented/scheduling-fields/spread-label-keys
  then: The label keys of a constraint join its selector when the pod is created, and must not be in it already.
  since: "1.34"
  leaveAlone: [scheduling]
  steps:
    - <<: &spread
        create: Pod/a
        with:
          metadata.labels: {app: a, revision: "1"}
          spec.schedulerName: nobody
          spec.topologySpreadConstraints:
            - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: a}}}
      let: {at: spec.topologySpreadConstraints.0}
      steps:
        - {dry: true, with: {"${at}.matchLabelKeys": [app]}, invalid: "spec.topologySpreadConstraints[0]", cites: "4ce9be43a8"}
        - dry: true
          each: [null, []]
          with: {"${at}.matchLabelKeys": "${item}"}
          expect: "self.spec.topologySpreadConstraints[0].labelSelector == {'matchLabels': {'app': 'a'}}"
          cites: "e537f45e8e"
        - with: {"${at}.matchLabelKeys": [revision]}
          has: &merged {"${at}.labelSelector": {matchLabels: {app: a}, matchExpressions: [{key: revision, operator: In, values: ["1"]}]}}
          cites: "06e87a022a"
    - {update: Pod/a, with: {metadata.labels.revision: "2"}, has: *merged, cites: "82d67e0392"}

- id: documented/scheduling-fields/spread-has-no-defaults
  then: A constraint without maxSkew or whenUnsatisfiable is rejected.
  leaveAlone: [scheduling]
  contradicts: "70ac5735b8 dfd0f3d038 ade77ab3df"
  correction: maxSkew and whenUnsatisfiable have no defaults. A constraint must set both, and maxSkew must be positive.
  steps:
    - <<: *spread
      dry: true
      steps:
        - {status: 200}
        - each: [maxSkew, whenUnsatisfiable]
          with: {"spec.topologySpreadConstraints.0.${item}": null}
          invalid: spec.topologySpreadConstraints[0].${item}

- id: documented/scheduling-fields/toleration-seconds-need-no-execute
  then: A toleration with seconds is rejected unless its effect is NoExecute.
  contradicts: "2a3c78f0fa"
  correction: tolerationSeconds is not ignored for other effects. A pod that sets it without the effect NoExecute is rejected.
  steps:
    - create: Pod/a
      dry: true
      let: {good: [NoExecute], bad: [NoSchedule, ""], field: spec.tolerations}
      with: {spec.tolerations: [{key: a, effect: "${item}", tolerationSeconds: 1}]}
      steps: *values

- id: documented/scheduling-fields/gated-pod-gains-terms
  then: A gated pod without required node affinity may get terms, but not further ones, because these would widen its choice.
  leaveAlone: [scheduling]
  steps:
    - {create: Pod/a, with: {spec.schedulingGates: [{name: kubeproof.test/a}], spec.affinity.nodeAffinity: {}}}
    - update: Pod/a
      let: {at: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms}
      steps:
        - with: &terms {"${at}": [{matchExpressions: [{key: a, operator: Exists}]}, {matchExpressions: [{key: b, operator: Exists}]}]}
          has: *terms
          cites: "a3da822b18"
        - {dry: true, with: {"${at}.2.matchExpressions": [{key: c, operator: Exists}]}, invalid: "${at}"}

- id: documented/scheduling-fields/runtime-class-handler
  then: The handler of a RuntimeClass is a DNS label that cannot be changed, and a pod cannot bring another overhead than that of its class.
  leaveAlone: [scheduling]
  steps:
    - create: RuntimeClass/${own}
      from: {handler: a, overhead: {podFixed: {cpu: 10m}}}
      steps:
        - let: {good: [a-1], bad: ["", A, a.b, a_b, "${lists.range(64).map(i, 'a').join()}"], field: handler}
          dry: true
          with: {handler: "${item}"}
          steps: *values
          cites: "47497a3f00"
        - {status: 200}
    - {update: "RuntimeClass/${own}", dry: true, with: {handler: b}, invalid: handler, cites: "47497a3f00"}
    - {create: Pod/a, dry: true, wait: true, with: {spec.runtimeClassName: "${own}"}, has: {spec.overhead.cpu: 10m}}
    - {create: Pod/a, dry: true, with: {spec: {runtimeClassName: "${own}", overhead: {cpu: 20m}}}, status: 403}

- id: documented/scheduling-fields/equal-overhead
  then: A pod may state the overhead of its RuntimeClass itself.
  leaveAlone: [scheduling, resources]
  contradicts: "c9f1d6a146"
  correction: A pod that already has an overhead is rejected only if it differs from that of its RuntimeClass.
  steps:
    - {create: "RuntimeClass/${own}", from: {handler: a, overhead: {podFixed: {cpu: 10m}}}}
    - {create: Pod/a, dry: true, wait: true, with: {spec: {runtimeClassName: "${own}", overhead: {cpu: 10m}}}, status: 200}

- id: documented/scheduling-fields/priority-class-fields
  then: A PriorityClass has any description or none, is no default unless it says so, and preempts by default.
  steps:
    - <<: &class {create: "PriorityClass/${own}", dry: true, from: {value: 7}}
      steps:
        - {has: {value: 7, globalDefault: null, description: null}, cites: "8c1527b4bf"}
        - {with: {globalDefault: text}, status: 400, note: the field is known and has a type, cites: "8c1527b4bf"}
        - {has: {preemptionPolicy: PreemptLowerPriority}, cites: "c08cad4689"}
        - {with: &text {description: "Any text: {ü}\n/ *"}, has: *text, cites: "f9f45b672b 65ec4aeb34 8c1527b4bf"}

- id: documented/scheduling-fields/priority-class-value
  then: The value of a user's PriorityClass is at most one billion, and it is zero if it is left out.
  contradicts: "62a3b0c187 0cb2a03202"
  correction: The value is a 32-bit integer, which for a class of a user must not exceed 1000000000. A class without it has the value 0.
  steps:
    - <<: *class
      steps:
        - {each: [-2147483648, 1000000000], with: {value: "${item}"}, has: {value: "${item}"}}
        - {with: {value: 1000000001}, invalid: value}
        - {with: {value: null}, has: {value: 0}}

- id: documented/scheduling-fields/deleted-priority-class
  then: Pods keep their priority when its class is deleted, but no new pod can name the class. Every QoS class can have a priority.
  leaveAlone: [scheduling, resources]
  steps:
    - {create: "PriorityClass/${own}", from: {value: 7}}
    - <<: &ranked {create: Pod/b, dry: true, wait: true, with: {spec: {priorityClassName: "${own}", schedulerName: nobody}}}
      steps:
        - each: [{}, {requests: {cpu: 10m}}, {limits: {cpu: 10m, memory: 32Mi}}]
          with: {spec.containers.c.resources: "${item}"}
          has: {spec.priority: 7}
          cites: "24347a70bd"
        - {create: Pod/a, dry: false}
    - {delete: "PriorityClass/${own}"}
    - {<<: *ranked, status: 403, cites: "4432722461"}
    - get: Pod/a
      stays: 1s
      has: {spec: {priority: 7, priorityClassName: "${own}"}, metadata.deletionTimestamp: null}
      cites: "4432722461"

- id: documented/scheduling-fields/qos-needs-all-containers
  then: A pod is Guaranteed only if each container has equal requests and limits for CPU and memory.
  leaveAlone: [resources]
  steps:
    - create: Pod/a
      dry: true
      with:
        spec.containers: [{name: c, image: test, resources: &equal {limits: &both {cpu: 10m, memory: 32Mi}, requests: *both}}]
        spec.containers.1: {name: d, image: test}
      steps:
        - with: {spec.containers.d.resources: *equal}
          expect: "size(self.spec.containers) > 2 || has(self.spec.initContainers) || self.status.qosClass == 'Guaranteed'"
          cites: "e6a00b36ba"
        - each: [{}, {requests: *both}, {limits: *both, requests: {cpu: 5m}}]
          with: {spec.containers.d.resources: "${item}"}
          has: {status.qosClass: Burstable}
          cites: "e6a00b36ba"
        - with: {spec.containers: [{name: c, image: test, resources: {limits: {memory: 200Mi}, requests: {memory: 100Mi}}}]}
          has: {status.qosClass: Burstable}
          cites: "572cf52651"
