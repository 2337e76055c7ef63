# The allocation of addresses and node ports, and the objects that list a Service's endpoints.
- id: documented/service-allocation/node-port-bands
  then: Node ports that Kubernetes chooses come from the upper band of the configured range.
  steps:
    - {create: Service/a, with: {spec: {type: NodePort, ports: [{port: 80, nodePort: 1}]}}, invalid: "spec.ports[0].nodePort",
       save: refusal,
       otherwise: "the node port 1 is not refused as invalid, as with another --service-node-port-range", setting: service-node-port-range}
    - let: {range: "${refusal.message.findAll('[0-9]+-[0-9]+$').map(r, r.split('-').map(n, int(n))).flatten()}"}
    - {expect: "size(range) == 2 && range[1] - range[0] >= 1000", otherwise: the range of node ports is unknown or small}
    - let: {band: "${[[16, (range[1] - range[0] + 1) / 32].max(), 128].min()}"}
    - note: of 200 ports that are drawn from the whole default range, six would be in the lower band
      each: ${lists.range(20)}
      steps:
        - create: Service/a
          with: {spec: {type: NodePort, selector: null, ports: "${lists.range(10).map(i, {'name': 'p' + string(i), 'port': i + 1})}"}}
          wait: true
          otherwise: a Service with ten node ports is rejected, as by a quota or an admission policy
          setting: validating-admission
          save: svc
        - {expect: "svc.spec.ports.all(p, p.nodePort >= range[0] && p.nodePort <= range[1])", cites: "2f24c4f72d"}
        - {expect: "svc.spec.ports.all(p, p.nodePort >= range[0] + band)", cites: "14f188410b"}
        - {delete: Service/a}

- id: documented/service-allocation/small-range
  then: A range of 16 IPv4 addresses has 14 for Services, which are all but its first and its last.
  since: "1.33"
  needs: [alone]  # other Services would get addresses of the range, and keep it from being deleted
  steps:
    - {create: Service/a, dry: true, has: {spec.ipFamilies: [IPv4]}, otherwise: Services are of IPv6}
    - {create: "ServiceCIDR/${own}", with: {spec.cidrs: [198.51.100.64/28]}}
    - each: ${lists.range(14).map(i, '198.51.100.' + string(65 + i))}
      create: Service/s${item.replace('.', '-')}
      with: {spec.clusterIP: "${item}"}
      wait: true
      has: {spec.clusterIP: "${item}"}
      cites: "f82f0ddfb9"
    - {each: [198.51.100.64, 198.51.100.79], create: Service/a, with: {spec.clusterIP: "${item}"}, invalid: spec.clusterIPs,
       cites: "f82f0ddfb9"}

- id: documented/service-allocation/repair
  then: Kubernetes restores the deleted IPAddress of a Service, and deletes one whose Service does not exist.
  since: "1.33"
  needs: [disruption, fast-time]
  steps:
    - {create: Service/a, save: svc}
    - {get: "IPAddress/${svc.spec.clusterIP}", wait: true, save: address}
    - {create: Service/gone, save: gone}
    - {delete: Service/gone}
    - create: IPAddress/${gone.spec.clusterIP}
      wait: true
      with: {metadata.labels: "${address.metadata.labels}", spec.parentRef: {resource: services, namespace: "${ns}", name: never}}
      save: orphan
    - {delete: "IPAddress/${svc.spec.clusterIP}"}
    - {get: "IPAddress/${svc.spec.clusterIP}", wait: 300s, has: {spec.parentRef: {namespace: "${ns}", name: a}}, cites: "28c256e261"}
    - list: IPAddress
      fields: metadata.name=${gone.spec.clusterIP}
      wait: 300s
      expect: self.items.all(a, a.metadata.uid != orphan.metadata.uid)
      cites: "28c256e261"

- id: documented/service-allocation/range-of-the-flag
  then: The ServiceCIDR "kubernetes" has the ranges of the API server's flag.
  since: "1.33"
  steps:
    - {list: Pod, in: kube-system, labels: component=kube-apiserver, save: servers}
    - let:
        flags: >-
          ${servers.items.map(p, p.spec.containers.map(c, c.?command.orValue([]) + c.?args.orValue([]))).flatten(2)
          .filter(f, f.startsWith('--service-cluster-ip-range=')).distinct()}
    - {expect: "size(flags) == 1", otherwise: the flags of the API server are not visible}
    - get: ServiceCIDR/kubernetes
      expect: self.spec.cidrs == flags[0].split('=')[1].split(',').map(c, string(cidr(c).masked()))
      cites: "802ccfe352"

- id: documented/service-allocation/separate-addresses
  then: No address of a pod or a node is in a range for Services, and a pod has no address of a node.
  since: "1.33"
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: pod}
    - {list: Node, save: nodes}
    - get: ServiceCIDR/kubernetes
      let:
        ofPod: ${pod.status.podIPs.map(a, a.ip)}
        ofNodes: ${nodes.items.map(n, n.status.?addresses.orValue([]).filter(a, a.type == 'InternalIP').map(a, a.address)).flatten()}
      expect: ["(ofPod + ofNodes).all(a, !self.spec.cidrs.exists(c, cidr(c).containsIP(a)))", "ofPod.all(a, !(a in ofNodes))"]
      cites: "36173fc5a6"

- id: documented/service-allocation/two-cluster-ips
  then: A Service can have a cluster IP of each family, in either order, but no third one.
  needs: [dual-stack]
  steps:
    - each: [[IPv4, IPv6], [IPv6, IPv4]]
      steps:
        - {create: Service/a, with: {spec: {ipFamilyPolicy: RequireDualStack, ipFamilies: "${item}"}}, save: first}
        - {create: Service/b, save: third}
        - {delete: Service/a}
        - {delete: Service/b}
        - create: Service/a
          with: {spec: {ipFamilyPolicy: RequireDualStack, clusterIP: "${first.spec.clusterIP}", clusterIPs: "${first.spec.clusterIPs}"}}
          cites: "2717f62f07"
          steps:
            - {dry: true, with: {spec.clusterIPs.2: "${third.spec.clusterIP}"}, invalid: spec.clusterIPs}
            - {wait: true, has: {spec: {clusterIPs: "${first.spec.clusterIPs}", ipFamilies: "${item}"}}}
        - {delete: Service/a}

- id: documented/service-allocation/changed-slice-is-filled-first
  then: New endpoints first fill the slice that changes anyway, and each pod is listed once.
  steps:
    - {create: Service/a, dry: true, save: svc}
    - let: {prefix: "${svc.spec.ipFamilies[0] == 'IPv4' ? '192.0.2.' : '2001:db8::'}"}
      note: no node runs these pods, and the Service leaves out the first ten
      each: ${lists.range(210)}
      steps:
        - create: Pod/p${item}
          with: {metadata.labels: {app: a, early: "${string(item >= 10)}"}, spec.schedulerName: "${own}"}
        - {patch: "Pod/p${item}/status", body: {status: {podIP: "${prefix}${item + 1}", podIPs: [{ip: "${prefix}${item + 1}"}]}}}
    - {create: Service/a, with: {spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: null, early: "true"}}}}
    - {list: EndpointSlice, wait: 60s, expect: "self.items.map(s, size(s.endpoints)).sum() == 200", save: full}
    - {expect: "full.items.map(s, size(s.endpoints)) == [100, 100]",
       otherwise: "a slice does not hold 100 endpoints, as with another --max-endpoints-per-slice", setting: max-endpoints-per-slice}
    - {note: the next selector drops this pod, update: "Pod/${full.items[1].endpoints[5].targetRef.name}", with: {metadata.labels.app: b}}
    - {each: "${full.items.map(s, s.endpoints.slice(0, 5)).flatten()}", delete: "Pod/${item.targetRef.name}"}
    - {list: EndpointSlice, wait: 60s, stays: 2s, expect: "self.items.map(s, size(s.endpoints)) == [95, 95]"}
    - {update: Service/a, with: {spec.selector: {early: null, app: a}}}
    - list: EndpointSlice
      wait: 60s
      steps:
        - {expect: "self.items.map(s, size(s.endpoints)) == [99, 100]", cites: "5a4065b324"}
        - {expect: "self.items.all(s, size(s.endpoints.map(e, e.addresses[0]).distinct()) == size(s.endpoints))", cites: "c70b2da824"}

- id: documented/service-allocation/subsets-by-ports
  then: Pods with different addresses share a subset of Endpoints if they have the same ports.
  needs: [nodes]
  contradicts: "e9163f3e1c"
  correction: Addresses are placed into subsets by the ports that they share, and not by their IPs.
  steps:
    - {create: Service/a, with: {spec.ports.0.targetPort: web}}
    - each: [[a, 8080], [b, 8080], [c, 8081]]
      create: Pod/${item[0]}
      with: {metadata.labels.app: a, spec.containers.c.ports: [{name: web, containerPort: "${item[1]}"}]}
    - get: Endpoints/a
      wait: 120s
      expect: "self.subsets.transformMapEntry(i, s, {string(s.ports[0].port): size(s.addresses)}) == {'8080': 2, '8081': 1}"

- id: documented/service-allocation/entry-points
  then: The status of a Service or an Ingress takes an IP address only as its ip, and a DNS name only as its hostname.
  steps:
    - {create: Service/a, with: {spec: {type: LoadBalancer, loadBalancerClass: example.com/none, allocateLoadBalancerNodePorts: false}}}
    - {create: Ingress/a, with: &ingress {spec: {ingressClassName: "${own}", defaultBackend: {service: {name: a, port: {number: 80}}}}}}
    - dry: true
      with: {status.loadBalancer.ingress: ["${item}"]}
      steps:
        - update: Service/a/status
          cites: "22adc78aff 3278f212e5"
          steps: &points
            - {each: [{ip: 192.0.2.1}, {hostname: a.example.com}], has: {status.loadBalancer.ingress: ["${item}"]}}
            - {each: [{ip: a.example.com}, {hostname: 192.0.2.1}, {hostname: a_b}], invalid: status.loadBalancer.ingress}
        - {update: Ingress/a/status, cites: "e0f39b34ea 01849a85c0", steps: *points}
    - create: Ingress/b
      dry: true
      with: [*ingress, {spec.tls: [{hosts: [a.example.com]}]}]
      has: {spec.tls: [{hosts: [a.example.com], secretName: null}]}
      cites: "6776d0b745"

- id: documented/service-allocation/several-default-classes
  then: With two default IngressClasses, an Ingress without a class is admitted and gets the newer one.
  needs: [disruption]
  contradicts: "c116ef36a1"
  correction: If several IngressClasses are marked as the default, a new Ingress without a class gets the one that was created last.
  steps:
    - each: [b, a]
      steps:
        - create: IngressClass/${own}-${item}
          with: {metadata.annotations: {ingressclass.kubernetes.io/is-default-class: "true"}, spec.controller: example.com/none}
        - {create: Ingress/a, dry: true, with: [*ingress, {spec.ingressClassName: null}], wait: true,
           has: {spec.ingressClassName: "${own}-${item}"}}

- id: documented/service-allocation/other-class
  then: The default load balancer leaves a Service with a class to another implementation, whose address then stays.
  needs: [load-balancer, fast-time]
  steps:
    - {create: Service/other, with: {spec: {type: LoadBalancer, loadBalancerClass: example.com/none}, spec.ports.0.port: 18322}}
    - {create: Service/usual, with: {spec.type: LoadBalancer, spec.ports.0.port: 18323}}
    - {get: Service/usual, wait: 300s, expect: "size(self.status.loadBalancer.ingress) > 0"}
    - get: Service/other
      stays: 3s
      has: {status.loadBalancer.ingress: null}
      cites: "bdddbe40d5 67504770de 93a903c6af"
    - {update: Service/other/status, with: &address {status.loadBalancer.ingress: [{hostname: a.example.com}]}}
    - {get: Service/other, stays: 3s, has: *address, cites: "bdddbe40d5 67504770de 93a903c6af"}
    - {delete: Service/usual}
    - {get: Service/usual, wait: 300s, status: 404}
