- id: documented/endpoint-objects/legacy-endpoints
  then: Endpoints name each pod's node and each port's protocol, and list a pod either as ready or as not ready.
  needs: [real-containers]
  steps:
    - {create: Service/a, with: {spec.ports: [{name: a, port: 8080}, {name: b, port: 8080, protocol: UDP}]}}
    - create: Pod/a
      with:
        metadata.labels.app: a
        spec.containers.c:
          args: [http, --port=8080, --healthy-after=1h]
          readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
    - {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: a}
    - &unready
      get: Endpoints/a
      wait: 60s
      has: {subsets: [{addresses: null, notReadyAddresses: &address [{ip: "${a.status.podIP}"}]}]}
      cites: "c11e44349d 000c189bb7"
    - {exec: Pod/a, run: [get, "localhost:8080/set/readyz/200"], wait: true, has: {exitCode: 0}}
    - get: Endpoints/a
      wait: 60s
      steps:
        - {has: {subsets: [{addresses: *address, notReadyAddresses: null}]}, cites: "000c189bb7"}
        - {has: {subsets.0.addresses.0.nodeName: "${a.spec.nodeName}"}, cites: "060a3d590c"}
        - {has: {subsets.0.ports.a.protocol: TCP, subsets.0.ports.b.protocol: UDP}, cites: "e76bb179ae"}
    - {exec: Pod/a, run: [get, "localhost:8080/set/readyz/500"]}
    - *unready

- id: documented/endpoint-objects/failed-liveness-check
  then: Endpoints list a pod as not ready while its container waits for a restart after a failed liveness probe.
  needs: [nodes, fast-time]
  steps:
    - {create: Service/a}
    - create: Pod/a
      with: {metadata.labels.app: a, spec.containers.c.livenessProbe: {tcpSocket: {port: 8099}, periodSeconds: 1, failureThreshold: 2}}
    - {get: Pod/a, wait: 120s, expect: "self.status.containerStatuses.exists(s, s.name == 'c' && s.restartCount > 0)", save: a}
    - {<<: *unready, wait: 120s, cites: "c11e44349d"}

- id: documented/endpoint-objects/partly-ready-pod
  then: A pod with one ready and one unready container is listed as not ready for the ports of both, in one subset.
  needs: [nodes]
  contradicts: "4c1a14317c"
  correction: Readiness belongs to the whole pod. If one container is not ready, the address is not ready for any port of the Service.
  steps:
    - {create: Service/a, with: {spec.ports: [{name: a, port: 80, targetPort: a}, {name: b, port: 81, targetPort: b}]}}
    - create: Pod/a
      with:
        metadata.labels.app: a
        spec.containers:
          - {name: c, image: test, ports: [{name: a, containerPort: 8080}]}
          - {name: d, image: test, ports: [{name: b, containerPort: 8081}], readinessProbe: {tcpSocket: {port: 8099}}}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.ready: true}}
    - {get: Endpoints/a, wait: 60s, stays: 2s, has: {subsets: [{addresses: null, notReadyAddresses: [{}], ports: [{}, {}]}]}}

- id: documented/endpoint-objects/slice-names
  then: Two EndpointSlices of a namespace cannot have the same name.
  steps:
    - {create: EndpointSlice/a, with: {addressType: IPv4}}
    - {create: EndpointSlice/a, with: {addressType: IPv6}, status: 409, cites: "d64cf99ff2"}

- id: documented/endpoint-objects/many-ports
  then: An EndpointSlice can have more than 100 ports.
  contradicts: "51f054b415"
  correction: The API server accepts far more than 100 ports in a slice.
  steps:
    - create: EndpointSlice/a
      dry: true
      with: {addressType: IPv4, ports: "${lists.range(200).map(i, {'name': 'p' + string(i), 'port': i + 1})}"}

- id: documented/endpoint-objects/many-addresses
  then: An Endpoints object can be given more than 1000 addresses by hand.
  contradicts: "18f4ec0e0c"
  correction: Only the controller cuts Endpoints off at 1000 addresses. The API server accepts an update with more.
  steps:
    - {create: Endpoints/a}
    - update: Endpoints/a
      dry: true
      with: {subsets: [{ports: [{port: 80}], addresses: "${lists.range(1001).map(i, {'ip': '2001:db8::' + string(i + 1)})}"}]}
      expect: size(self.subsets[0].addresses) == 1001

- id: documented/endpoint-objects/distribution
  then: The controller fills a slice before it adds one, removes and updates endpoints where they are, and does not rebalance.
  steps:
    - &filled
      steps:
        - {create: Service/a, dry: true, save: svc}
        - let: {prefix: "${svc.spec.ipFamilies[0] == 'IPv4' ? '192.0.2.' : '2001:db8::'}"}
          note: no node runs these pods, and the Service leaves out the first ten
          each: ${lists.range(210)}
          steps:
            - create: Pod/p${item}
              with: {metadata.labels: {app: a, early: "${string(item >= 10)}"}, spec.schedulerName: "${own}"}
            - {patch: "Pod/p${item}/status", body: {status: {podIP: "${prefix}${item + 1}", podIPs: [{ip: "${prefix}${item + 1}"}]}}}
        - {create: Service/a, with: {spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {early: "true"}}}}
        - {list: EndpointSlice, wait: 60s, expect: "self.items.map(s, size(s.endpoints)).sum() == 200", save: full}
    - note: the size of a slice can be configured
      if: &usual full.items.map(s, size(s.endpoints)).max() == 100
      steps:
        - {expect: "size(full.items) == 2", cites: "2221a99430 cf5a87db21"}
        - {each: "${full.items[0].endpoints.slice(0, 10)}", delete: "Pod/${item.targetRef.name}"}
        - let: {changed: "${full.items[0].endpoints[10].targetRef.name}"}
          patch: Pod/${changed}/status
          body: {status: {conditions: [{type: Ready, status: "True"}]}}
        - get: EndpointSlice/${full.items[0].metadata.name}
          wait: 60s
          expect: size(self.endpoints) == 90 && self.endpoints.exists(e, e.targetRef.name == changed && e.conditions.serving)
          cites: "7deb9a92c8"
        - {list: EndpointSlice, stays: 1s, expect: "self.items.map(s, size(s.endpoints)).sort() == [90, 100]", cites: "cf5a87db21"}

- id: documented/endpoint-objects/new-slice-before-two-updates
  then: Ten new endpoints go into a new slice if the two existing slices have room for only five each. A single one needs none.
  steps:
    - *filled
    - if: *usual
      steps:
        - {each: "${full.items.map(s, s.endpoints.slice(0, 5)).flatten()}", delete: "Pod/${item.targetRef.name}"}
        - {list: EndpointSlice, wait: 60s, expect: "self.items.map(s, size(s.endpoints)) == [95, 95]"}
        - {update: Service/a, with: {spec.selector.early: null}}
        - list: EndpointSlice
          wait: 60s
          expect: self.items.map(s, size(s.endpoints)).sort() == [10, 95, 95]
          cites: "9d9251872a de6a70c981 6a573721cc"
        - {create: Pod/one, with: {metadata.labels.app: a, spec.schedulerName: "${own}"}}
        - {patch: Pod/one/status, body: {status: {podIP: "${prefix}250", podIPs: [{ip: "${prefix}250"}]}}}
        - list: EndpointSlice
          wait: 60s
          expect: size(self.items) == 3 && self.items.map(s, size(s.endpoints)).sum() == 201
          cites: "9d9251872a"

- id: documented/endpoint-objects/topology-mode-first
  then: With the topology mode Auto, a Service with too few endpoints gets no hints, although its traffic distribution would give some.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - create: Node/${own}
      with: {metadata.labels: {topology.kubernetes.io/zone: "${own}"}, spec.taints: [{key: "${own}", effect: NoSchedule}]}
    - create: Service/a
      with: {spec: {clusterIP: None, publishNotReadyAddresses: true, trafficDistribution: PreferClose}}
      save: svc
    - {create: Pod/a, with: {metadata.labels.app: a, spec: {nodeName: "${own}", terminationGracePeriodSeconds: 0}}}
    - let: {address: "${svc.spec.ipFamilies[0] == 'IPv4' ? '192.0.2.1' : '2001:db8::1'}"}
      patch: Pod/a/status
      body: {status: {podIP: "${address}", podIPs: [{ip: "${address}"}]}}
    - {list: EndpointSlice, wait: 60s, has: {items: [{endpoints: [{hints: {forZones: [{name: "${own}"}]}}]}]}}
    - {update: Service/a, with: {metadata.annotations: {service.kubernetes.io/topology-mode: Auto}}}
    - {list: EndpointSlice, wait: 60s, has: {items: [{endpoints: [{hints: null}]}]}, cites: "50306eb495"}

- id: documented/endpoint-objects/address-form
  then: The addresses in an EndpointSlice must be IP addresses of its family in their canonical form.
  since: "1.36"
  steps:
    - create: EndpointSlice/a
      dry: true
      with: {addressType: "${item[0]}", endpoints: [{addresses: ["${item[1]}"]}]}
      cites: "3bd9b26069"
      steps:
        - {each: [[IPv4, 192.0.2.1], [IPv6, "2001:db8::1"]], status: 200}
        - {each: [[IPv4, 192.0.02.1], [IPv4, a.example.com], [IPv6, "2001:DB8:0::1"], [IPv6, 192.0.2.1]], invalid: endpoints}
