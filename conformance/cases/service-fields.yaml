- id: documented/service-fields/cluster-ip-values
  then: A cluster IP is empty, None or an address, a free address in the range is granted, and an ExternalName Service has none.
  steps:
    - {create: Service/taken, save: taken}
    - create: Service/a
      dry: true
      steps:
        - {with: {spec.clusterIP: ""}, expect: "isIP(self.spec.clusterIP)", cites: "9757f99509"}
        - with: {spec: {clusterIP: None, clusterIPs: [None]}}
          has: {spec: {clusterIP: None, clusterIPs: [None]}}
          cites: "9757f99509 3a6dd85dfd"
        - each: [none, example.com, 10.0.0.0/8]
          with: {spec: {clusterIP: "${item}", clusterIPs: ["${item}"]}}
          invalid: spec.clusterIPs
          cites: "9757f99509"
        - {with: {spec: &external {type: ExternalName, externalName: a.example.com}}, has: {spec: {clusterIP: null, clusterIPs: null}}}
        - with: [{spec: *external}, {spec: &same {clusterIP: "${taken.spec.clusterIP}", clusterIPs: ["${taken.spec.clusterIP}"]}}]
          invalid: spec.clusterIPs
          cites: "d61f7c1d8b c7190af67b b8bd74286d"
        - each: [ClusterIP, NodePort, LoadBalancer]
          with: {spec.type: "${item}"}
          expect: isIP(self.spec.clusterIP) && self.spec.clusterIPs[0] == self.spec.clusterIP
          cites: "d61f7c1d8b c7190af67b"
    - {create: Service/a, with: {spec: *same}, invalid: spec.clusterIPs, cites: "06bc984ec3"}
    - {create: Service/a, with: {spec: {clusterIP: 192.0.2.1, clusterIPs: [192.0.2.1]}}, invalid: spec.clusterIPs, cites: "06bc984ec3"}
    - {delete: Service/taken}
    - {create: Service/a, with: {spec: *same}, wait: true, has: {spec: *same}, cites: "06bc984ec3 9757f99509"}

- id: documented/service-fields/empty-entry-of-cluster-ips
  then: The API server rejects a Service whose clusterIPs hold an empty string.
  contradicts: "4992491fe3"
  correction: An entry of clusterIPs is "None" or an IP address. To have an address allocated, leave the list empty or omit it.
  steps:
    - create: Service/a
      dry: true
      steps:
        - {with: {spec.clusterIPs: []}, expect: "isIP(self.spec.clusterIPs[0])"}
        - {with: {spec: {clusterIP: "", clusterIPs: [""]}}, invalid: spec.clusterIPs}

- id: documented/service-fields/cluster-ip-updates
  then: The cluster IPs change only when a Service turns into an ExternalName Service, which clears them, or back, which may choose them.
  steps:
    - {create: Service/a}
    - {create: Service/taken, save: taken}
    - {delete: Service/taken}
    - update: Service/a
      cites: "53fb5e22f4"
      steps:
        - {with: {spec: *same}, invalid: spec.clusterIPs}
        - {with: [{spec: *external}, {spec: *same}], invalid: spec.clusterIPs}
        - {with: [{spec: *external}, {spec: {clusterIP: null, clusterIPs: null}}], has: {spec.clusterIPs: null}}
        - {dry: true, with: {spec: {type: ClusterIP, externalName: null}}, expect: "isIP(self.spec.clusterIPs[0])"}
        - {with: [{spec: {type: ClusterIP, externalName: null}}, {spec: *same}], wait: true, has: {spec: *same}}

- id: documented/service-fields/ip-families
  then: A Service has one family by default, and its cluster IPs match its families.
  steps:
    - {create: Service/taken, has: {spec.ipFamilyPolicy: SingleStack}, save: taken}
    - {delete: Service/taken}
    - create: Service/a
      dry: true
      with: {spec: *same}
      steps:
        - {with: {spec.ipFamilies: "${taken.spec.ipFamilies}"}, wait: true}
        - with: {spec.ipFamilies: ["${taken.spec.ipFamilies[0] == 'IPv4' ? 'IPv6' : 'IPv4'}"]}
          invalid: spec.clusterIPs
          cites: "20093cd3dd 1e07da1e2f"
    - each: [{selector: null}, {clusterIP: None}]
      create: Service/a
      dry: true
      with: {spec: "${item}"}
      has: {spec: {ipFamilyPolicy: SingleStack, ipFamilies: "${taken.spec.ipFamilies}"}}
      cites: "532700d723"

- id: documented/service-fields/family-policy-without-selector-and-address
  then: A headless Service without a selector gets the policy RequireDualStack.
  contradicts: "24a050c2da"
  correction: The default is SingleStack, except for a headless Service without a selector, which gets RequireDualStack.
  steps:
    - {create: Service/a, dry: true, with: {spec: {clusterIP: None, selector: null}}, has: {spec.ipFamilyPolicy: RequireDualStack}}

- id: documented/service-fields/protocols
  then: A port is TCP by default and can be TCP, UDP or SCTP. Its application protocol is a service name or a prefixed name.
  steps:
    - create: Service/a
      dry: true
      steps:
        - each: &types [{type: ClusterIP}, {type: NodePort}, {type: LoadBalancer}, *external]
          with: {spec: "${item}"}
          has: {spec.ports.0.protocol: TCP}
          cites: "d39441aad9"
        - {each: [TCP, UDP, SCTP], with: {spec.ports.0.protocol: "${item}"}, has: {spec.ports.0.protocol: "${item}"}, cites: "182216f621"}
        - each: [TCP, UDP, SCTP]
          with: {spec.type: NodePort, spec.ports.0.protocol: "${item}"}
          expect: self.spec.ports[0].nodePort > 0
          cites: "2e96e4762c"
        - {each: [HTTP, ICMP, tcp], with: {spec.ports.0.protocol: "${item}"}, invalid: spec.ports, cites: "182216f621"}
        - with: {spec.ports.0.appProtocol: "${item}"}
          has: {spec.ports.0.appProtocol: "${item}"}
          steps:
            - {each: [http, postgresql], cites: "fad8db7e44"}
            - {each: [kubernetes.io/ws, kubernetes.io/wss]}

- id: documented/service-fields/external-ips
  then: A Service of any type can have external IPs.
  steps:
    - each: *types
      create: Service/a
      dry: true
      with: [{spec: "${item}"}, {spec.externalIPs: [192.0.2.1]}]
      has: {spec.externalIPs: [192.0.2.1]}
      cites: "a5b7aa38a1"

- id: documented/service-fields/status
  then: The status is written only through its subresource, where the mode of an address defaults to VIP and a port has a known protocol.
  steps:
    - create: Service/a
      with:
        spec: {type: LoadBalancer, loadBalancerClass: example.com/none, allocateLoadBalancerNodePorts: false}
        status: &status {loadBalancer: {ingress: [{hostname: a.example.com}]}}
      has: {status.loadBalancer.ingress: null}
      cites: "5041a36ebe"
    - {update: Service/a, with: {status: *status}, has: {status.loadBalancer.ingress: null}, cites: "5041a36ebe"}
    - update: Service/a/status
      dry: true
      steps:
        - {with: {status.loadBalancer.ingress: [{ip: 192.0.2.1}]}, has: {status.loadBalancer.ingress.0.ipMode: VIP}}
        - each: [TCP, UDP, SCTP]
          with: {status.loadBalancer.ingress: [{ip: 192.0.2.1, ports: [{port: 80, protocol: "${item}"}]}]}
          has: {status.loadBalancer.ingress.0.ports.0.protocol: "${item}"}

- id: documented/service-fields/selector-of-external-name
  then: A selector yields EndpointSlices for the three types with a cluster IP, but not for an ExternalName Service.
  steps:
    - {create: Service/external, with: {spec: *external}}
    - {create: Service/a}
    - {create: Service/b, with: {spec.type: NodePort}}
    - {create: Service/c, with: {spec: {type: LoadBalancer, loadBalancerClass: example.com/none}}}
    - list: EndpointSlice
      wait: 60s
      stays: 1s
      expect: self.items.map(s, s.metadata.labels['kubernetes.io/service-name']).distinct().sort() == ['a', 'b', 'c']
      cites: "6177361b42"

- id: documented/service-fields/mixed-protocols
  then: A LoadBalancer Service can have ports of different protocols.
  contradicts: "749e157d5a"
  correction: The API server accepts different protocols in one LoadBalancer Service. Whether they work depends on the load balancer.
  steps:
    - {create: Service/a, dry: true, with: {spec: {type: LoadBalancer, ports: [{name: a, port: 80}, {name: b, port: 81, protocol: UDP}]}}}

- id: documented/service-fields/headless-target-port
  then: A headless Service without a selector can have a target port that differs from its port.
  contradicts: "a8a4d26b34"
  correction: The two ports may differ, but nothing translates between them, so clients must connect to the port of the endpoint.
  steps:
    - create: Service/a
      dry: true
      with: {spec: {clusterIP: None, selector: null, ports: [{port: 80, targetPort: 8080}]}}
      has: {spec.ports.0.targetPort: 8080}

- id: documented/service-fields/name
  then: The name of a Service can begin with a digit.
  since: "1.36"
  contradicts: "d475839fe8"
  correction: Since 1.36, the name of a Service is by default an RFC 1123 label, so it can begin with a digit.
  steps:
    - {create: Service/1a, dry: true}
    - {each: [A, a.b, a-], create: "Service/${item}", dry: true, invalid: metadata.name}

- id: documented/service-fields/allocation
  then: Services get different addresses from a ServiceCIDR, and each is an IPAddress that names its Service and can be shown to users.
  since: "1.33"
  steps:
    - {each: "${lists.range(6)}", create: "Service/s${item}"}
    - {list: Service, save: services}
    - {list: ServiceCIDR, save: ranges}
    - let: {ips: "${services.items.map(s, s.spec.clusterIP)}", cidrs: "${ranges.items.map(r, r.spec.cidrs).flatten()}"}
      expect: ["size(ips.distinct()) == 6", "ips.all(i, cidrs.exists(c, cidr(c).containsIP(i)))"]
      cites: "20896ec90a 20d5283e4b 83597d5c0a"
    - get: IPAddress/${ips[0]}
      steps:
        - {expect: "self.spec.parentRef.?group.orValue('') == ''", cites: "b1e82411b5"}
        - {has: {spec.parentRef.namespace: "${ns}"}, cites: "d68de0b12d"}
        - {has: {spec.parentRef: {resource: services, name: s0}}, cites: "55f8725b04"}
    - {get: "IPAddress/${ips[0]}", as: {user: "${own}"}, status: 403}
    - create: "ClusterRole/${own}"
      with: {rules: [{apiGroups: [networking.k8s.io], resources: [ipaddresses], verbs: [get], resourceNames: ["${ips[0]}"]}]}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: User, name: "${own}"}]}
    - {get: "IPAddress/${ips[0]}", as: {user: "${own}"}, wait: true, has: {spec.parentRef.name: s0}, cites: "d195c74cb4"}

- id: documented/service-fields/default-range
  then: The ServiceCIDR "kubernetes" holds the Service of that name at its first address.
  since: "1.33"
  steps:
    - {get: ServiceCIDR/kubernetes, save: range}
    - get: Service/kubernetes
      in: default
      let: {base: "${string(cidr(range.spec.cidrs[0]).masked().ip())}"}
      expect: >-
        base.endsWith('::') ? self.spec.clusterIP == base + '1' : base.contains(':') ? cidr(base + '/127').containsIP(self.spec.clusterIP) :
        self.spec.clusterIP != base && cidr(base + '/31').containsIP(self.spec.clusterIP)
      cites: "47b480466b"

- id: documented/service-fields/ip-addresses
  then: An IPAddress is named by the canonical form of its address, and needs a parent.
  since: "1.33"
  steps:
    - create: IPAddress/${item}
      dry: true
      with: {spec.parentRef: {resource: services, namespace: "${ns}", name: a}}
      steps:
        - {each: [192.0.2.1, "2001:db8::1"], status: 200, cites: "3349ce284d"}
        - {each: [192.0.02.1, "2001:DB8::1", "2001:db8:0:0:0:0:0:1", "2001:0db8::1", a], invalid: metadata.name, cites: "3349ce284d"}
        - {each: [192.0.2.1], with: {spec.parentRef: null}, invalid: spec.parentRef, cites: "20eb37b958"}

- id: documented/service-fields/service-cidr-values
  then: A ServiceCIDR has at most one range of each family.
  since: "1.33"
  steps:
    - create: ServiceCIDR/${own}
      dry: true
      with: {spec.cidrs: "${item}"}
      steps:
        - {each: [[&four 192.0.2.0/24], [&six "2001:db8::/64"], [*four, *six], [*six, *four]], status: 200, cites: "dab3a66a89"}
        - each: [[*four, 198.51.100.0/24], [*six, "2001:db8:1::/64"], [*four, *six, 198.51.100.0/24]]
          invalid: spec.cidrs|spec
          cites: "dab3a66a89"

- id: documented/service-fields/service-cidr-second-family
  then: The ranges of a ServiceCIDR cannot be replaced, but a range of the other family can be added.
  since: "1.33"
  contradicts: "230d8bb5e6"
  correction: An existing range cannot be changed or removed, but a ServiceCIDR with one range can be given one of the other family.
  steps:
    - {get: ServiceCIDR/kubernetes, save: range}
    - update: ServiceCIDR/kubernetes
      dry: true
      steps:
        - {with: {spec.cidrs.0: *four}, invalid: spec.cidrs}
        - if: "size(range.spec.cidrs) == 1"
          with: {spec.cidrs.1: "${range.spec.cidrs[0].contains(':') ? '192.0.2.0/24' : '2001:db8::/64'}"}

- id: documented/service-fields/service-cidr-policies
  then: An admission policy can limit ServiceCIDRs to certain ranges or forbid them, and can exempt one by its name.
  since: "1.33"
  steps:
    - create: ValidatingAdmissionPolicy/${own}
      with:
        spec:
          matchConstraints:
            objectSelector: {matchLabels: {"${own}": "true"}}
            resourceRules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [servicecidrs]}]
          matchConditions: [{name: exempt, expression: "object.metadata.name != 'kubernetes'"}]
          variables: [{name: allowed, expression: "['192.0.2.0/24', '2001:db8::/64']"}]
          validations: [{expression: "object.spec.cidrs.all(c, variables.allowed.exists(a, cidr(a).containsCIDR(c)))"}]
    - {create: "ValidatingAdmissionPolicyBinding/${own}", with: {spec: {policyName: "${own}", validationActions: [Deny]}}}
    - dry: true
      with: {metadata.labels: {"${own}": "true"}}
      steps:
        - {create: "ServiceCIDR/${own}", with: {spec.cidrs: [198.51.100.0/24]}, wait: true, status: 422, cites: "62faeec9af b0430626c1"}
        - {create: "ServiceCIDR/${own}", with: {spec.cidrs: [192.0.2.128/25]}, status: 200, cites: "62faeec9af"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.validations: [{expression: "false"}]}}
    - dry: true
      with: {metadata.labels: {"${own}": "true"}}
      steps:
        - {create: "ServiceCIDR/${own}", with: {spec.cidrs: [192.0.2.128/25]}, wait: true, status: 422, cites: "2243ecf723 b0430626c1"}
        - {update: ServiceCIDR/kubernetes, status: 200, cites: "ee61f10e99 2243ecf723"}
    - {update: "ValidatingAdmissionPolicy/${own}", with: {spec.matchConditions: null}}
    - {update: ServiceCIDR/kubernetes, dry: true, with: {metadata.labels: {"${own}": "true"}}, wait: true, status: 422, cites: "b0430626c1"}
