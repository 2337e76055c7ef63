# Each value that a statement allows is accepted, and each way to break its rule is rejected.
- id: documented/allowed-values/port-names
  then: The name of a port of a Service or of an Endpoints object is a DNS label.
  steps:
    - let: {longest: abcdefghij-abcdefghij-abcdefghij-abcdefghij-abcdefghij-12345678}
      dry: true
      steps:
        - create: Service/a
          with: {spec.ports.0.name: "${item}"}
          cites: "a28f6ac22f 761d04e2b5"
          steps:
            - {each: &labels [a, 1-b, "${longest}"], has: {spec.ports.0.name: "${item}"}}
            - {each: &others [Web, wEb, a_b, a.b, a b, -a, a-, "${longest}9"], invalid: "spec.ports[0].name"}
        - create: Endpoints/a
          from: {subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{name: "${item}", port: 80}]}]}
          cites: "1d39f5fdbf"
          steps:
            - {each: *labels, has: {subsets.0.ports.0.name: "${item}"}}
            - {each: *others, invalid: "subsets[0].ports[0].name"}

- id: documented/allowed-values/service-types
  then: A Service has one of four types, and one of two external traffic policies.
  steps:
    - create: Service/a
      dry: true
      steps:
        - each:
            - {type: ClusterIP}
            - {type: NodePort}
            - {type: LoadBalancer, loadBalancerClass: kubeproof.test/none}
            - {type: ExternalName, externalName: none.invalid}
          with: {spec: "${item}"}
          has: {spec.type: "${item.type}"}
          cites: "d389ee88f8"
        - {each: [Headless, nodePort], with: {spec.type: "${item}"}, invalid: spec.type, cites: "d389ee88f8"}
        - with: {spec: {type: NodePort, externalTrafficPolicy: "${item}"}}
          cites: "fa9ee8d445"
          steps:
            - {each: [Cluster, Local], has: {spec.externalTrafficPolicy: "${item}"}}
            - {each: [local, Zone], invalid: spec.externalTrafficPolicy}

- id: documented/allowed-values/ip-families
  then: A headless Service without a selector can have either IP family, or both in either order, on any cluster.
  steps:
    - create: Service/a
      dry: true
      with: {spec: {clusterIP: None, selector: null, ipFamilies: "${item}", ipFamilyPolicy: "${size(item) == 1 ? 'SingleStack' : 'RequireDualStack'}"}}
      cites: "92dbf611ca f6c16f462b"
      steps:
        - {each: [[IPv4], [IPv6], [IPv4, IPv6], [IPv6, IPv4]], has: {spec.ipFamilies: "${item}"}}
        - {each: [[IPv5], [ipv4], [IPv4, IPv4], [IPv4, IPv6, IPv4]], invalid: spec.ipFamilies}

- id: documented/allowed-values/default-ip-family
  then: A Service has by default the family of the first range of the default ServiceCIDR, which reflects the configuration of the API server.
  since: "1.33"
  steps:
    - {get: ServiceCIDR/kubernetes, save: ranges}
    - create: Service/a
      let: {is_v6: "${ranges.spec.cidrs[0].contains(':')}"}
      has: {spec.ipFamilies: ["${is_v6 ? 'IPv6' : 'IPv4'}"]}
      expect: "self.spec.clusterIP.contains(':') == is_v6"
      cites: "d94ed88f24"

- id: documented/allowed-values/volume-names
  then: The name of a PersistentVolume is a DNS subdomain.
  steps:
    - create: PersistentVolume/${own}${item}
      dry: true
      cites: "9dfb73ebc0"
      steps:
        - {each: [-a, .1-b.c], status: 200}
        - {each: [-A, _a, "-", ..a, "${lists.range(253).map(i, 'a').join()}"], invalid: metadata.name}

- id: documented/allowed-values/reclaim-policies
  then: A PersistentVolume has one of three reclaim policies.
  steps:
    - create: PersistentVolume/${own}
      dry: true
      with: {spec: {csi: null, nfs: {server: none.invalid, path: /none}, persistentVolumeReclaimPolicy: "${item}"}}
      cites: "7d49936f27"
      steps:
        - {each: [Retain, Recycle, Delete], has: {spec.persistentVolumeReclaimPolicy: "${item}"}}
        - {each: [Keep, retain], invalid: spec.persistentVolumeReclaimPolicy}

- id: documented/allowed-values/claim-selector-operators
  then: The selector of a claim accepts the four operators of label selectors.
  steps:
    - create: PersistentVolumeClaim/a
      dry: true
      with: {spec.selector.matchExpressions: ["${item}"]}
      cites: "70ad6bd423"
      steps:
        - each:
            - {key: a, operator: In, values: [b]}
            - {key: a, operator: NotIn, values: [b]}
            - {key: a, operator: Exists}
            - {key: a, operator: DoesNotExist}
          has: {spec.selector.matchExpressions: ["${item}"]}
        - {each: [{key: a, operator: Gt, values: ["1"]}], invalid: spec.selector}

- id: documented/allowed-values/huge-pages-need-cpu-or-memory
  then: A container that asks for huge pages must also ask for CPU or for memory.
  leaveAlone: [resources]
  steps:
    - {list: LimitRange, has: {items: []}, otherwise: a LimitRange may add the missing request}
    - create: Pod/a
      dry: true
      with: {spec.containers.0.resources.limits.hugepages-2Mi: 2Mi}
      cites: "28f51943db"
      steps:
        - {each: [{cpu: 10m}, {memory: 64Mi}], with: {spec.containers.0.resources.requests: "${item}"}, status: 200}
        - {invalid: "spec.containers[0].resources"}

- id: documented/allowed-values/affinity-needs-topology-key
  then: Required and preferred terms of both pod affinity and anti-affinity need a topology key.
  leaveAlone: [scheduling]
  steps:
    - each: [podAffinity, podAntiAffinity]
      let: {which: "${item}"}
      create: Pod/a
      dry: true
      cites: "b4fbad0695"
      steps:
        - with: {"spec.affinity.${which}.requiredDuringSchedulingIgnoredDuringExecution": [&term {labelSelector: {}, topologyKey: "${key}"}]}
          steps: &keys
            - {let: {key: kubernetes.io/hostname}, status: 200}
            - {let: {key: ""}, invalid: "spec.affinity.${which}"}
        - with: {"spec.affinity.${which}.preferredDuringSchedulingIgnoredDuringExecution": [{weight: 1, podAffinityTerm: *term}]}
          steps: *keys

- id: documented/allowed-values/toleration-effects
  then: A toleration has one of three effects, if it has any.
  leaveAlone: [scheduling]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.tolerations: [{key: kubeproof.test/a, operator: Exists, effect: "${item}"}]}
      cites: "7aa435984b"
      steps:
        - {each: [NoSchedule, PreferNoSchedule, NoExecute], status: 200}
        - {each: [noschedule, Never], invalid: spec.tolerations}

- id: documented/allowed-values/gated-preferences
  then: While a pod has a scheduling gate, its preferred node affinity can be extended, changed and removed.
  leaveAlone: [scheduling]
  steps:
    - create: Pod/a
      with:
        spec.schedulingGates: [{name: kubeproof.test/a}]
        spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution:
          - &preferred {weight: 1, preference: &labelled {matchExpressions: [{key: a, operator: Exists}]}}
    - each:
        - [*preferred, {weight: 2, preference: {matchFields: [{key: metadata.name, operator: In, values: [a]}]}}]
        - [{weight: 50, preference: *labelled}]
        - [{weight: 50, preference: {matchExpressions: [{key: b, operator: DoesNotExist}]}}]
        - null
        - [*preferred]
      update: Pod/a
      with: &preferences {spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution: "${item}"}
      has: *preferences
      cites: "40c62e68af"
