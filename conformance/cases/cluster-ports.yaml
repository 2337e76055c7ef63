# The ports and addresses at which the components of a cluster answer.
- id: documented/cluster-ports/api-server
  then: The Service "kubernetes" leads to the endpoints of the API server, which speak only HTTPS and authenticate their clients.
  needs: [real-containers]
  steps:
    - {create: Pod/a}
    - {get: Service/kubernetes, in: default, has: {spec.ports.https.protocol: TCP}, save: svc, cites: "4d53e08d08"}
    - {list: EndpointSlice, in: default, labels: kubernetes.io/service-name=kubernetes, wait: true,
       has: {items.0.ports.https.protocol: TCP}, save: slices, cites: "4d53e08d08"}
    - {get: Pod/a, wait: 120s, has: &ready {status.conditions.Ready.status: "True"}}
    - each:
        - ["${svc.spec.clusterIP}", "${svc.spec.ports[0].port}"]
        - ["${slices.items[0].endpoints[0].addresses[0]}", "${slices.items[0].ports[0].port}"]
      exec: Pod/a
      cites: "4d53e08d08 e1b3956992"
      steps:
        - {run: [nc, -z, -w, "5", "${item[0]}", "${string(item[1])}"], wait: 60s, has: {exitCode: 0}}
        - note: without TLS, there is no answer of the API
          let: {server: "${item[0].contains(':') ? '[' + item[0] + ']' : item[0]}:${item[1]}"}
          expect: self.exitCode == 1 && !self.output.matches('^40[13]')
          steps:
            - {run: [get, "${server}/version"]}
            - {run: [get, "${server}/api/v1/namespaces/${ns}/pods/a/proxy/"], cites: "4b393333b4"}
    - {create: SelfSubjectReview, expect: "self.status.userInfo.username != 'system:anonymous'", cites: "e1b3956992"}
    - {create: SelfSubjectReview, as: {token: "${own}"}, status: 401, cites: "e1b3956992"}

- id: documented/cluster-ports/control-plane
  then: On a node of the control plane, the kubelet, the scheduler and the controller manager listen at their default ports.
  needs: [real-containers, disruption]
  leaveAlone: [security, scheduling]
  steps:
    - {list: Pod, in: kube-system, labels: "component in (kube-scheduler, kube-controller-manager)", save: components}
    - expect:
        - size(components.items.map(p, p.metadata.labels.component).distinct()) == 2
        - components.items.all(p, p.spec.hostNetwork && !p.spec.containers[0].command.exists(f, f.startsWith('--secure-port')))
      otherwise: the control plane does not run as pods with the default ports
    - let: {node: "${components.items[0].spec.nodeName}"}
    - {create: Pod/a, with: {spec: {nodeName: "${node}", hostNetwork: true, tolerations: [{operator: Exists}]}}}
    - {get: Pod/a, wait: 120s, has: *ready, otherwise: the node of the control plane does not run the pod}
    - exec: Pod/a
      run: [nc, -z, -w, "5", 127.0.0.1, "${item}"]
      wait: true
      has: {exitCode: 0}
      steps: [{each: ["10259"], cites: "c672bca93d"}, {each: ["10257"], cites: "66caffd86a"}]
    - {request: "GET /api/v1/nodes/${node}/proxy/configz", save: kubelet, otherwise: the kubelet does not show its configuration}
    - {expect: kubelet.body.kubeletconfig.port == 10250, otherwise: the kubelet is configured with another port}
    - request: GET /api/v1/nodes/${node}:10250/proxy/pods
      expect: self.body.items.exists(p, p.metadata.namespace == ns)
      cites: "3045a8c65b"

- id: documented/cluster-ports/https-to-an-unnamed-port
  then: The proxy of the API server speaks HTTPS to the unnamed port of a Service if the name has the scheme and a trailing colon.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {metadata.labels.app: a, spec.hostNetwork: true}}
    - {get: Pod/a, wait: 120s, has: *ready, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - note: the kubelet is the only server of the pod's address that speaks TLS
      create: Service/a
      with: {spec.ports: [{port: 443, targetPort: "${node.status.daemonEndpoints.kubeletEndpoint.Port}"}]}
    - request: GET /api/v1/namespaces/${ns}/pods/https:a:${node.status.daemonEndpoints.kubeletEndpoint.Port}/proxy/pods
      accept: "*/*"
      wait: true
      status: 401
      otherwise: the kubelet does not answer 401, as when it accepts anonymous requests
      setting: kubelet/anonymous-auth
    - {request: "GET /api/v1/namespaces/${ns}/services/https:a:/proxy/pods", accept: "*/*", wait: 60s, status: 401, cites: "b62663550c"}

- id: documented/cluster-ports/from-a-container
  then: A command in a container can connect to other pods, to Services and to nodes.
  needs: [real-containers, nodes>=2]
  steps:
    - {create: Pod/a, with: {metadata.labels.app: a, spec.containers.c.args: [http, --port=8080]}}
    - create: Pod/shell
      with:
        spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
          - {labelSelector: {matchLabels: {app: a}}, topologyKey: kubernetes.io/hostname}
    - {create: Service/a, with: {spec.type: NodePort, spec.ports.0.targetPort: 8080}, save: svc}
    - {each: [shell, a], get: "Pod/${item}", wait: 120s, has: *ready, save: pod}
    - each: [["${pod.status.podIP}", 8080], ["${svc.spec.clusterIP}", 80], ["${pod.status.hostIP}", "${svc.spec.ports[0].nodePort}"]]
      exec: Pod/shell
      run: [get, "${item[0].contains(':') ? '[' + item[0] + ']' : item[0]}:${item[1]}"]
      wait: 60s
      has: {output: "200\na\n"}
      cites: "daa95c5ab2"
