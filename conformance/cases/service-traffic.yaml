- id: documented/service-traffic/pod-network
  then: Pods have their own addresses and reach each other without translation on any node. Containers of a pod share their localhost.
  needs: [real-containers, nodes>=2]
  steps:
    - &pods
      steps:
        - create: Pod/x
          with: &server
            metadata.labels: {app: a}
            spec.containers.c.args: [http, --port=8080]
            spec.containers.c.readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
        - {get: Pod/x, wait: 120s, has: &ready {status.conditions.Ready.status: "True"}, save: near}
        - create: Pod/z
          with:
            - *server
            - spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
                - {labelSelector: {matchLabels: {app: a}}, topologyKey: kubernetes.io/hostname}
        - {create: Pod/client, with: {spec.nodeName: "${near.spec.nodeName}"}}
        - {get: Pod/z, wait: 120s, has: *ready, save: far}
        - {get: Pod/client, wait: 120s, has: *ready, save: client}
        - let:
            family: "${near.status.podIP.contains(':') ? 'IPv6' : 'IPv4'}"
            open: "${near.status.podIP.contains(':') ? '[' : ''}"
            close: "${near.status.podIP.contains(':') ? ']' : ''}"
    - {expect: "size([near, far, client].map(p, p.status.podIP).distinct()) == 3", cites: "3e1bb12643"}
    - each: ["${near}", "${far}"]
      exec: Pod/client
      run: [get, "${open}${item.status.podIP}${close}:8080/client"]
      wait: true
      has: {output: "200\nclient ${client.status.podIP}\n"}
      cites: "0f9177a080 37fa36e6ac"
    - {exec: Pod/client, run: [get, "localhost:8080"], has: {exitCode: 1}, cites: "fdc50c1afd"}
    - {create: Pod/two, with: [*server, {spec.containers.1: {name: d, image: test}}]}
    - {get: Pod/two, wait: 120s, has: *ready, cites: "61184578f4"}
    - {exec: Pod/two, container: d, run: [get, "localhost:8080"], has: {output: "200\ntwo\n"}, cites: "7e671f0807 d765aaf6ff fdc50c1afd"}
    - {exec: Pod/two, run: [cat, /proc/net/dev], expect: "self.output.contains(' lo:')", cites: "58ec440768"}

- id: documented/service-traffic/cluster-ip
  then: A Service keeps its address while its pods change, and spreads connections over the ready ones that its policy allows.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {create: Service/a, with: {spec.ports.0.targetPort: 8080}, save: svc}
    - exec: Pod/client
      run: &many [repeat, "30", get, "${open}${svc.spec.clusterIP}${close}:80"]
      wait: 60s
      steps:
        - expect: &both "self.exitCode == 0 && self.output.contains('x') && self.output.contains('z')"
          cites: "4a2746aa94 9b5c2f9d11 bef658876a a422d915b8"
        - expect: &even "self.exitCode == 0 && size(self.output.findAll('x')) >= 10 && size(self.output.findAll('z')) >= 10"
          cites: "a92b220825"
    - note: repeated attempts would let an uneven proxy pass, so this sample is large and is taken once
      exec: Pod/client
      run: [repeat, "80", get, "${open}${svc.spec.clusterIP}${close}:80"]
      steps: &sample [{save: one}, {save: two}]
    - {expect: &balanced "['x', 'z'].all(p, size((one.output + two.output).findAll(p)) >= 48)", cites: "a92b220825"}
    - {update: Service/a, with: {spec.internalTrafficPolicy: Local}}
    - exec: Pod/client
      run: *many
      wait: 60s
      expect: &near "self.exitCode == 0 && !self.output.contains('z')"
      cites: "bef658876a"
    - {update: Service/a, with: {spec.internalTrafficPolicy: Cluster}}
    - {exec: Pod/x, run: [get, "localhost:8080/set/readyz/500"]}
    - exec: Pod/client
      run: *many
      wait: 60s
      expect: &far "self.exitCode == 0 && !self.output.contains('x')"
      cites: "bef658876a"
    - {delete: Pod/z}
    - {create: Pod/new, with: *server}
    - exec: Pod/client
      run: &once [get, "${open}${svc.spec.clusterIP}${close}:80"]
      wait: 120s
      has: {output: "200\nnew\n"}
      cites: "fe97b379b6"

- id: documented/service-traffic/written-endpoints
  then: A Service without a selector uses the first address of each endpoint in its slices, and terminating ones only if no other is left.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - &manual {create: Service/a, with: {spec.selector: null}, save: svc}
    - &slice
      create: EndpointSlice/a
      with:
        metadata.labels: {kubernetes.io/service-name: a}
        addressType: ${family}
        ports: [{name: "", port: 8080}]
        endpoints:
          - {addresses: ["${near.status.podIP}"], nodeName: "${near.spec.nodeName}"}
          - {addresses: ["${far.status.podIP}"], nodeName: "${far.spec.nodeName}"}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *both, cites: "a422d915b8 8a93a7765e"}
    - {update: EndpointSlice/a, with: {endpoints.0.conditions: &ending {ready: false, serving: true, terminating: true}}}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *far, cites: "d1925a18f3 68fcea278d"}
    - {update: Service/a, with: {spec.internalTrafficPolicy: Local}}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *near, cites: "ded2082fdd"}
    - {update: EndpointSlice/a, with: {endpoints.1.nodeName: "${near.spec.nodeName}"}, note: both endpoints now count as local}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *far, cites: "68fcea278d"}
    - {update: EndpointSlice/a, with: {endpoints.1.nodeName: "${far.spec.nodeName}"}}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *near}
    - {update: Service/a, with: {spec.internalTrafficPolicy: Cluster}}
    - {update: EndpointSlice/a, with: {endpoints.0.conditions.serving: false, endpoints.1.conditions: {ready: false, terminating: true}}}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *far, cites: "0e4811fc63"}
    - {update: EndpointSlice/a, with: {endpoints: [{addresses: ["${near.status.podIP}", "${far.status.podIP}"]}]}}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *near, cites: "5e5986e992"}

- id: documented/service-traffic/written-legacy-endpoints
  then: A Service without a selector reaches each address of an Endpoints subset on each of its ports.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {create: Service/a, with: {spec: {selector: null, ports: [{name: one, port: 80}, {name: two, port: 81}]}}, save: svc}
    - create: Endpoints/a
      with:
        subsets:
          - addresses: [{ip: "${near.status.podIP}"}, {ip: "${far.status.podIP}"}]
            ports: [{name: one, port: 8080}, {name: two, port: 8080}]
    - each: [80, 81]
      exec: Pod/client
      run: [repeat, "30", get, "${open}${svc.spec.clusterIP}${close}:${item}"]
      wait: 60s
      expect: *both
      cites: "2330c4548d a422d915b8"

- id: documented/service-traffic/proxy-needs-pods
  then: The API server proxies to a Service whose endpoints refer to pods, but not to one that lists the same address without a reference.
  needs: [real-containers]
  steps:
    - {create: Pod/x, with: *server}
    - {get: Pod/x, wait: 120s, has: *ready, save: near}
    - {create: Service/b, with: {spec.ports.0.targetPort: 8080}}
    - *manual
    - {create: Endpoints/a, with: {subsets: [{addresses: [{ip: "${near.status.podIP}"}], ports: [{port: 8080}]}]}}
    - {list: EndpointSlice, labels: kubernetes.io/service-name=a, wait: 60s, expect: "size(self.items) == 1"}
    - {request: "GET /api/v1/namespaces/${ns}/services/b:80/proxy/", wait: 60s, has: {text: "x\n"}}
    - {request: "GET /api/v1/namespaces/${ns}/services/a:80/proxy/", stays: 1s, status: 503, cites: "4559da4cae"}

- id: documented/service-traffic/chained-services
  then: An endpoint whose address is the cluster IP of another Service gets no traffic.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {create: Service/b, with: {spec.ports.0: {port: 8080}}, save: inner}
    - {exec: Pod/client, run: [get, "${open}${inner.spec.clusterIP}${close}:8080"], wait: 60s, has: {exitCode: 0}}
    - *manual
    - *slice
    - {exec: Pod/client, run: *once, wait: 60s, has: {exitCode: 0}}
    - {update: EndpointSlice/a, with: {endpoints: [{addresses: ["${inner.spec.clusterIP}"]}]}}
    - {exec: Pod/client, run: *once, wait: 60s, has: {exitCode: 1}, cites: "b26ced5231"}

- id: documented/service-traffic/incomplete-zone-hints
  then: All endpoints get traffic if none is hinted for the client's zone, or if one of them has no hint.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {get: "Node/${near.spec.nodeName}", save: node}
    - {create: Service/a, with: {spec.selector: null, metadata.annotations: {service.kubernetes.io/topology-mode: Auto}}, save: svc}
    - *slice
    - each:
        - [{forZones: [{name: "${own}-a"}]}, {forZones: [{name: "${own}-b"}]}]
        - [{forZones: [{name: "${node.metadata.labels[?'topology.kubernetes.io/zone'].orValue(own)}"}]}, null]
      steps:
        - {update: EndpointSlice/a, with: {endpoints.1.conditions.ready: false}}
        - {exec: Pod/client, run: *many, wait: 60s, expect: *near}
        - {update: EndpointSlice/a, with: {endpoints.0.hints: "${item[0]}", endpoints.1: {hints: "${item[1]}", conditions: null}}}
        - {if: "item[1] != null", exec: Pod/client, run: *many, wait: 60s, expect: *both, cites: "63780cf649"}
        - {if: "item[1] == null", exec: Pod/client, run: *many, wait: 60s, expect: *both, cites: "7d0e0a5eaf"}

- id: documented/service-traffic/same-node
  then: With PreferSameNode, the endpoint on the client's node gets all traffic, and without one another node does.
  since: "1.34"
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {create: Service/a, with: {spec: {trafficDistribution: PreferSameNode}, spec.ports.0.targetPort: 8080}, save: svc}
    - {list: EndpointSlice, wait: 60s, expect: "self.items.map(s, s.endpoints.filter(e, e.conditions.ready)).flatten().size() == 2"}
    - {exec: Pod/client, run: *many, wait: 60s, stays: 3s, expect: *near, cites: "6df4a403d5"}
    - {exec: Pod/x, run: [get, "localhost:8080/set/readyz/500"]}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *far, cites: "6df4a403d5"}

- id: documented/service-traffic/node-port
  then: A node port forwards from every node to the ready endpoints, with TCP and UDP, and a LoadBalancer Service has one too.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - each: [NodePort, LoadBalancer]
      steps:
        - create: Service/${item.lowerAscii()}
          with:
            spec: {type: "${item}", loadBalancerClass: "${item == 'NodePort' ? dyn(null) : 'example.com/none'}"}
            spec.ports: [{name: tcp, port: 80, targetPort: 8080}, {name: udp, port: 81, targetPort: 8080, protocol: UDP}]
          save: svc
        - {exec: Pod/client, run: *many, wait: 60s, expect: *both, cites: "24483a7b80 3d8f95a1f4"}
        - each: ["${open}${near.status.hostIP}${close}", "${open}${far.status.hostIP}${close}"]
          exec: Pod/client
          wait: 60s
          steps:
            - run: [repeat, "30", get, "${item}:${svc.spec.ports[0].nodePort}"]
              expect: *both
              cites: "3c4c3e4143 3d8f95a1f4 24483a7b80 3cbd744fee a6a145ce5a f2f5418e0e"
            - {run: [send, "${item}:${svc.spec.ports[1].nodePort}"], has: {exitCode: 0}, cites: "2e96e4762c"}
    - {exec: Pod/x, run: [get, "localhost:8080/set/readyz/500"]}
    - exec: Pod/client
      run: [repeat, "30", get, "${open}${near.status.hostIP}${close}:${svc.spec.ports[0].nodePort}"]
      wait: 60s
      expect: *far
      cites: "f2f5418e0e"

- id: documented/service-traffic/external-policy
  then: Under Local, a node sends outside traffic only to its own endpoints with the source intact, or drops it. By default it uses all.
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - *pods
    - &outside
      steps:
        - {create: Pod/outside, with: {spec: {nodeName: "${near.spec.nodeName}", hostNetwork: true}}}
        - {get: Pod/outside, wait: 120s, has: *ready}
    - {create: Service/a, with: {spec.type: NodePort, spec.ports.0.targetPort: 8080}, has: {spec.externalTrafficPolicy: Cluster}, save: svc}
    - let: &door {door: "${open}${far.status.hostIP}${close}:${svc.spec.ports[0].nodePort}"}
      exec: Pod/outside
      run: &external [repeat, "30", get, "${door}"]
      wait: 60s
      expect: *even
      cites: "538b0609b3 bfdb051c61"
    - {exec: Pod/outside, run: [repeat, "80", get, "${door}"], steps: *sample}
    - {expect: *balanced, cites: "538b0609b3"}
    - {update: Service/a, with: {spec.externalTrafficPolicy: Local}}
    - exec: Pod/outside
      wait: 60s
      cites: "a6c9db8a16 a2aa524024"
      steps:
        - {run: *external, expect: *far, cites: "a6c9db8a16 a2aa524024 bfdb051c61"}
        - {run: [get, "${door}/client"], has: {output: "200\nclient ${near.status.hostIP}\n"}}
    - {exec: Pod/z, run: [get, "localhost:8080/set/readyz/500"]}
    - {exec: Pod/outside, run: [get, "${door}"], wait: 60s, has: {exitCode: 1}, cites: "a2aa524024 bfdb051c61"}

- id: documented/service-traffic/policies-and-distribution
  then: The hints of a traffic distribution guide internal and external traffic, unless the policy for that traffic is Local.
  since: "1.34"
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - *pods
    - *outside
    - {create: Service/a, with: {spec: {selector: null, type: NodePort, trafficDistribution: PreferSameNode}}, save: svc}
    - *slice
    - note: each endpoint is hinted for the other node
      update: EndpointSlice/a
      with:
        endpoints.0.hints: {forNodes: [{name: "${far.spec.nodeName}"}]}
        endpoints.1.hints: {forNodes: [{name: "${near.spec.nodeName}"}]}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *far, cites: "99b92e22e6"}
    - {let: *door, exec: Pod/outside, run: *external, wait: 60s, expect: *near, cites: "99b92e22e6"}
    - {update: Service/a, with: {spec: {internalTrafficPolicy: Local, externalTrafficPolicy: Local}}}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *near, cites: "4a977c3ba2"}
    - {exec: Pod/outside, run: *external, wait: 60s, expect: *far, cites: "4a977c3ba2"}

- id: documented/service-traffic/affinity-timeout
  then: A client sticks to one pod, by default for three hours, but can get another one after a pause that is longer than the timeout.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {create: Service/a, with: {spec.ports.0.targetPort: 8080}, save: svc}
    - {exec: Pod/client, run: *many, wait: 60s, expect: *both}
    - update: Service/a
      with: {spec.sessionAffinity: ClientIP}
      has: {spec.sessionAffinityConfig.clientIP.timeoutSeconds: 10800}
      cites: "5000a4daff"
    - exec: Pod/client
      run: *many
      wait: 60s
      expect: self.exitCode == 0 && self.output.contains('x') != self.output.contains('z')
      cites: "2c50df2469 5000a4daff"
    - {exec: Pod/client, run: *once, save: first}
    - {update: Service/a, with: {spec.sessionAffinityConfig.clientIP.timeoutSeconds: 1}, let: {last: "${first}"}}
    - each: ${lists.range(25)}
      if: last.output == first.output || last.exitCode != 0
      steps: [{sleep: 2s}, {exec: Pod/client, run: *once, save: last}]
    - {expect: "last.exitCode == 0 && last.output != first.output", cites: "2c50df2469 5000a4daff"}

- id: documented/service-traffic/late-service
  then: A pod has no variables for a Service that is younger than itself, but finds it through DNS.
  needs: [real-containers, dns]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: *ready}
    - {create: Service/late, save: svc}
    - exec: Pod/a
      run: [dns, late]
      if: "!svc.spec.clusterIP.contains(':')"
      wait: 60s
      has: {output: "late: ${svc.spec.clusterIP}\n"}
      cites: "632ad43517"
    - {exec: Pod/a, run: [env], expect: "self.output.contains('KUBERNETES_') && !self.output.contains('LATE_')", cites: "5c0829eb29"}

- id: documented/service-traffic/slices-of-names
  then: The controller makes slices of IP addresses, and a slice of the type FQDN gets no traffic.
  needs: [real-containers, nodes>=2]
  steps:
    - *pods
    - {create: Service/b}
    - {list: EndpointSlice, wait: 60s, has: {items: [{addressType: "${family}"}]}, cites: "58aa4ba4bc"}
    - if: family == 'IPv4'
      steps:
        - *manual
        - note: an IPv4 address is also a well-formed name
          create: EndpointSlice/names
          with:
            metadata.labels: {kubernetes.io/service-name: a}
            addressType: FQDN
            ports: [{name: "", port: 8080}]
            endpoints: [{addresses: ["${far.status.podIP}"]}]
        - *slice
        - {update: EndpointSlice/a, with: {endpoints.1: null}}
        - {exec: Pod/client, run: *many, wait: 60s, expect: *near, cites: "58aa4ba4bc"}
