# What kube-proxy does with its default settings, which a pod on the host's network reads from it.
- id: documented/service-proxy/choice-of-backend
  then: In iptables mode, a connection to a cluster IP goes to a random pod, or with affinity to the same one, and keeps its source address.
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - &pods
      steps:
        - {create: Pod/host, with: {spec.hostNetwork: true}}
        - {get: Pod/host, wait: 120s, has: &ready {status.conditions.Ready.status: "True"}, save: host}
        - exec: Pod/host
          run: [get, "127.0.0.1:10249/configz"]
          has: {exitCode: 0}
          otherwise: the node has no kube-proxy that shows its configuration
          save: proxy
        - let: {settings: "${proxy.output.lowerAscii().replace('\"', '')}"}
        - {expect: "settings.matches('[{,]mode:(iptables)?,')", otherwise: kube-proxy is not in iptables mode}
        - with: &server
            metadata.labels: {app: a}
            spec.containers.c.args: [http, --port=8080]
            spec.containers.c.readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
          steps:
            - {create: Pod/x, with: {spec.nodeName: "${host.spec.nodeName}"}}
            - create: Pod/z
              with:
                spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
                  - {labelSelector: {matchLabels: {app: a}}, topologyKey: kubernetes.io/hostname}
        - {create: Pod/client, with: {spec.nodeName: "${host.spec.nodeName}"}}
        - {wait: 120s, has: *ready, steps: [{get: Pod/x, save: near}, {get: Pod/z, save: far}, {get: Pod/client, save: client}]}
        - let:
            open: "${near.status.podIP.contains(':') ? '[' : ''}"
            close: "${near.status.podIP.contains(':') ? ']' : ''}"
    - {create: Service/a, with: {spec.ports.0.targetPort: 8080}, save: svc}
    - let: {vip: "${open}${svc.spec.clusterIP}${close}:80"}
    - note: pods that take turns would get exactly half each
      exec: Pod/client
      run: [repeat, "30", get, "${vip}"]
      wait: 60s
      expect: self.exitCode == 0 && size(self.output.findAll('x')) in [10, 11, 12, 13, 17, 18, 19, 20]
      cites: "048c109dc2 b7a156a191"
    - if: >-
        !settings.contains('masqueradeall:true') && settings.findAll('clustercidr:[0-9a-f]+[.:][^,]*')
        .all(c, cidr(c.substring(12)).containsIP(client.status.podIP))
      exec: Pod/client
      run: [repeat, "30", get, "${vip}/client"]
      wait: true
      expect: size(self.output.split('\n').filter(l, l == 'client ' + client.status.podIP)) == 30
      cites: "b7a156a191"
    - {update: Service/a, with: {spec.sessionAffinity: ClientIP}}
    - exec: Pod/client
      run: [repeat, "30", get, "${vip}"]
      wait: 60s
      expect: self.exitCode == 0 && self.output.contains('x') != self.output.contains('z')
      cites: "b7a156a191"

- id: documented/service-proxy/source-of-external-traffic
  then: By default, a node passes external traffic on to the pods of all nodes and hides its source. Under Local, it does neither.
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - *pods
    - each: [NodePort, LoadBalancer]
      steps:
        - create: Service/${item.lowerAscii()}
          with:
            spec: {type: "${item}", loadBalancerClass: "${item == 'NodePort' ? dyn(null) : 'example.com/none'}"}
            spec.ports.0.targetPort: 8080
          save: svc
        - let: {door: "${open}${far.status.hostIP}${close}:${svc.spec.ports[0].nodePort}"}
        - &spread
          exec: Pod/host
          run: [repeat, "30", get, "${door}"]
          wait: 60s
          expect: self.exitCode == 0 && size(self.output.findAll('x')) >= 10 && size(self.output.findAll('z')) >= 10
          cites: "3585beb5b6 9093bc1a1d"
        - &sources
          <<: *spread
          run: [repeat, "30", get, "${door}/client"]
          expect: self.exitCode == 0 && !self.output.contains('client ' + host.status.hostIP + '\n')
          cites: "21d60acdd8 3585beb5b6 9093bc1a1d"
        - {update: "Service/${svc.metadata.name}", with: {spec.externalTrafficPolicy: Local}}
        - {<<: *spread, expect: "self.exitCode == 0 && !self.output.contains('x')", cites: "adb8cce533"}
        - <<: *sources
          expect: size(self.output.split('\n').filter(l, l == 'client ' + host.status.hostIP)) == 30
          cites: "adb8cce533"

- id: documented/service-proxy/modes-of-an-address
  then: Nodes route a load balancer's address to the pods in the default mode VIP. In the mode Proxy, they expect it to use a node port.
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - *pods
    - {note: the pod z stands for the load balancer, update: Pod/z, with: {metadata.labels.app: balancer}}
    - create: Service/a
      with: {spec: {type: LoadBalancer, loadBalancerClass: example.com/none, ports: [{port: 8080}]}}
      save: svc
    - &balancer {exec: Pod/client, run: [get, "${open}${far.status.podIP}${close}:8080"], wait: 60s, has: {output: "200\nz\n"}}
    - update: Service/a/status
      with: {status.loadBalancer.ingress: [{ip: "${far.status.podIP}"}]}
      has: {status.loadBalancer.ingress.0.ipMode: VIP}
      cites: "629ffad4d0"
    - {<<: *balancer, has: {output: "200\nx\n"}, cites: "629ffad4d0 b98454197b"}
    - exec: Pod/client
      run: [get, "${open}${far.status.podIP}${close}:8080/client"]
      wait: true
      expect: self.exitCode == 0 && !self.output.contains('client ' + client.status.podIP + '\n')
      cites: "9093bc1a1d"
    - {update: Service/a/status, with: {status.loadBalancer.ingress.0.ipMode: Proxy}}
    - {<<: *balancer, cites: "86f7b76514"}
    - each: ["${open}${near.status.hostIP}${close}:${svc.spec.ports[0].nodePort}", "${open}${near.status.podIP}${close}:8080"]
      exec: Pod/z
      run: [get, "${item}"]
      wait: 60s
      has: {output: "200\nx\n"}
      cites: "86f7b76514"

- id: documented/service-proxy/inner-traffic-under-local
  then: Under Local, clients in the cluster reach the pods of all nodes at a Service's external addresses, as they do by default.
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - *pods
    - note: the addresses are those of idle pods, so that no request leaves the cluster
      each: [one, two]
      create: Pod/${item}
    - {wait: 120s, has: *ready, steps: [{get: Pod/one, save: one}, {get: Pod/two, save: two}]}
    - create: Service/a
      with:
        spec: {type: LoadBalancer, loadBalancerClass: example.com/none, externalTrafficPolicy: Local, externalIPs: ["${one.status.podIP}"]}
        spec.ports.0.targetPort: 8080
      otherwise: a Service with external IPs is rejected, as by the admission plugin DenyServiceExternalIPs
      setting: admission-plugin/DenyServiceExternalIPs
      save: svc
    - {update: Service/a/status, with: {status.loadBalancer.ingress: [{ip: "${two.status.podIP}"}]}}
    - each: ["${one.status.podIP}", "${two.status.podIP}"]
      run: [repeat, "30", get, "${open}${item}${close}:80"]
      wait: 60s
      expect: self.exitCode == 0 && self.output.contains('x') && self.output.contains('z')
      cites: "630f4a4894"
      steps:
        - {exec: Pod/host}
        - note: kube-proxy tells pods from other clients by this setting
          if: "settings.findAll('clustercidr:[0-9a-f]+[.:][^,]*').exists(c, cidr(c.substring(12)).containsIP(client.status.podIP))"
          exec: Pod/client
    - {update: Service/a, with: {spec.externalTrafficPolicy: Cluster}}
    - {update: Pod/x, with: {metadata.labels.app: none}}
    - exec: Pod/client
      run: [repeat, "10", get, "${open}${one.status.podIP}${close}:80"]
      wait: 60s
      expect: self.exitCode == 0 && !self.output.contains('x')
      cites: "94a8a25cb2"
    - {exec: Pod/client, run: [get, "${open}${one.status.podIP}${close}:8080"], has: {exitCode: 1}, cites: "94a8a25cb2"}

- id: documented/service-proxy/node-port-on-all-addresses
  then: In iptables mode, a node port by default answers at all addresses of its node, even at 127.0.0.1, which a metric counts.
  needs: [real-containers, nodes>=2]
  leaveAlone: [security]
  steps:
    - *pods
    - expect: ["open == ''", "settings.matches('nodeportaddresses:(null|\\\\[\\\\])')", "!settings.contains('localhostnodeports:false')"]
      otherwise: node ports are limited to certain addresses, or are of IPv6
    - {create: Service/a, with: {spec.type: NodePort, spec.ports.0.targetPort: 8080}, save: svc}
    - exec: Pod/host
      run: [get, "${item}:${svc.spec.ports[0].nodePort}"]
      wait: 60s
      has: {exitCode: 0}
      steps: [{each: ["${host.status.hostIP}"], cites: "b67b380335"}, {each: [127.0.0.1], cites: "b67b380335 e5725c57c7"}]
    - {exec: Pod/host, run: &metrics [get, "127.0.0.1:10249/metrics"], save: metrics}
    - note: the metric needs a module of the kernel
      if: metrics.output.contains('iptables_localhost_nodeports_accepted_packets_total')
      exec: Pod/host
      run: *metrics
      wait: true
      expect: self.output.matches('iptables_localhost_nodeports_accepted_packets_total [1-9]')
      cites: "8decf85f05"
    - if: metrics.output.contains('iptables_localhost_nodeports_accepted_packets_total')
      exec: Pod/host
      let: {line: "(?m)^[a-z_]*iptables_localhost_nodeports_accepted_packets_total .*"}
      steps:
        - {run: *metrics, save: earlier}
        - {sleep: 2s}
        - {run: *metrics, save: idle}
        - {run: [repeat, "50", get, "${host.status.hostIP}:${svc.spec.ports[0].nodePort}"]}
        - note: connections to another address do not count, which shows only while nobody else uses localhost
          if: idle.output.find(line) == earlier.output.find(line)
          run: *metrics
          expect: double(self.output.find(line).split(' ')[1]) < double(idle.output.find(line).split(' ')[1]) + 50.0
          cites: "8decf85f05"

- id: documented/service-proxy/health-metrics
  then: kube-proxy counts the answers of its readiness and liveness endpoints in two metrics.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/host, with: {spec.hostNetwork: true}}
    - {get: Pod/host, wait: 120s, has: *ready}
    - {exec: Pod/host, run: [get, "127.0.0.1:10249/configz"], has: {exitCode: 0}, otherwise: no kube-proxy shows its metrics}
    - each: [healthz, livez]
      let: {series: 'proxy_${item}_total.code="200". '}
      exec: Pod/host
      steps:
        - {run: &health [get, "127.0.0.1:10256/${item}"], wait: true, has: {exitCode: 0},
           otherwise: "kube-proxy is not healthy at port 10256, as with another --healthz-bind-address", setting: healthz-bind-address}
        - {run: *metrics, expect: "self.output.matches(series)", save: before, cites: "fd813eb0bb"}
        - {run: *health}
        - run: *metrics
          expect: double(self.output.find(series + '.*').split(' ')[1]) > double(before.output.find(series + '.*').split(' ')[1])
          cites: "fd813eb0bb"
