- id: documented/reaching-services/proxy-paths
  then: The API server forwards plain HTTP to a port of a Service, given by number or not at all, once it has authorized the client.
  needs: [nodes, real-containers]
  steps:
    - &server {create: Pod/a, with: {metadata.labels.app: a, spec.containers.c.args: [http, --port=8080]}}
    - {create: Service/plain, with: {spec.ports: [{port: 80, targetPort: 8080}]}}
    - {create: Service/named, with: {spec.ports: [{name: web, port: 81, targetPort: 8080}]}}
    - &running {get: Pod/a, wait: true, has: {status.conditions.Ready.status: "True"}}
    - request: GET /api/v1/namespaces/${ns}/${item}/proxy/request
      accept: "*/*"
      steps:
        - wait: true
          expect: self.text.startsWith('GET /request HTTP/1') && !self.text.lowerAscii().contains('authorization:')
          steps:
            - {each: [services/plain], cites: "d044d2d6a8 c7b8966a1f e89d7e4b01"}
            - {each: ["services/plain:80", "services/named:81"], cites: "fac81de827"}
            - {each: ["pods/a:8080"], cites: "e89d7e4b01"}
        - each: [services/plain]
          cites: "92496eb047"
          steps: [{as: {user: "${own}"}, status: 403}, {as: {token: "${own}"}, status: 401}]
- id: documented/reaching-services/proxy-to-a-node
  then: Unless the client names a scheme, the API server forwards plain HTTP without credentials to a port of a node.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.hostNetwork: true, spec.containers.c: {args: [http, --port=18347], ports: [{containerPort: 18347}]}}}
    - {<<: *running, save: pod}
    - accept: "*/*"
      wait: true
      expect: self.text.startsWith('GET /request HTTP/1')
      steps:
        - {request: "GET /api/v1/nodes/http:${pod.spec.nodeName}:18347/proxy/request",
           otherwise: "the proxy of the API server does not reach a port of the node, as behind a firewall",
           setting: control-plane/route-to-node-ports}
        - request: GET /api/v1/nodes/${pod.spec.nodeName}:18347/proxy/request
          expect: self.text.startsWith('GET /request HTTP/1') && !self.text.lowerAscii().contains('authorization:')
          cites: "e89d7e4b01"

- id: documented/reaching-services/proxy-balances
  then: The API server spreads the requests for a Service over its pods, and a pod that is not ready gets none.
  needs: [nodes, real-containers]
  steps:
    - each: [a, b]
      create: Pod/${item}
      with:
        metadata.labels.app: a
        spec.containers.c: {args: [http, --port=8080], readinessProbe: {httpGet: {port: 8080, path: /readyz}, periodSeconds: 1}}
    - {create: Service/web, with: {spec.ports: [{port: 80, targetPort: 8080}]}}
    - {each: [a, b], <<: *running, get: "Pod/${item}"}
    - each: [a, b]
      request: GET /api/v1/namespaces/${ns}/services/web/proxy/
      accept: "*/*"
      wait: true
      has: {text: "${item}\n"}
      cites: "079de9c081"
    - &clients {exec: Pod/a, run: [repeat, 20, get, "web:80"], wait: true, expect: "self.output.contains('b')"}
    - {exec: Pod/b, run: [get, "127.0.0.1:8080/set/readyz/500"]}
    - {<<: *clients, expect: "size(self.output.findAll('(?m)^a$')) == 20", cites: "31a6462f75"}
    - {list: EndpointSlice, labels: kubernetes.io/service-name=web, wait: true, cites: "31a6462f75",
       expect: "self.items.all(s, s.endpoints.all(e, e.conditions.ready == (e.targetRef.name == 'a')))"}
- id: documented/reaching-services/names-from-a-pod
  then: A container asks the cluster's DNS, which finds a Service by its name, or by its name and namespace.
  needs: [nodes, real-containers]
  steps:
    - *server
    - {create: "Namespace/${own}"}
    - {create: Service/far, in: "${own}", save: far}
    - {create: Service/near, with: {spec.ports: [{port: 80, targetPort: 8080}]}, save: near}
    - {<<: *running, save: pod}
    - exec: Pod/a
      wait: true
      steps:
        - {run: [dns, near], has: {output: "near: ${near.spec.clusterIP}\n"}, cites: "2501dc53f0"}
        - {run: [dns, "far.${own}"], has: {output: "far.${own}: ${far.spec.clusterIP}\n"}}
        - {each: ["near:80", "${pod.status.podIP}:8080"], run: [get, "${item}"], has: {output: "200\na\n"}}
- id: documented/reaching-services/short-names-cross-namespaces
  then: The name of a Service and its namespace suffice to find it from another namespace.
  needs: [nodes, real-containers]
  contradicts: "279bd942b4 223d9db6a7"
  correction: To reach a Service in another namespace, add that namespace to its name. The search path of a pod supplies the rest.
  steps:
    - *server
    - {create: "Namespace/${own}"}
    - {create: Service/far, in: "${own}", save: far}
    - *running
    - {exec: Pod/a, run: [dns, "far.${own}"], wait: true, has: {output: "far.${own}: ${far.spec.clusterIP}\n"}}
- id: documented/reaching-services/health-check-port
  then: A load balancer with local traffic gets a port for health checks, which may also be chosen.
  steps:
    - create: Service/a
      with: &balancer {spec: {type: LoadBalancer, loadBalancerClass: example.com/none, externalTrafficPolicy: Local}}
      save: first
      expect: self.spec.healthCheckNodePort > 0 && self.spec.healthCheckNodePort != self.spec.ports[0].nodePort
      cites: "287d5102c6"
    - note: the port is taken from the node ports
      create: Service/b
      with: {spec.type: NodePort, spec.ports.0.nodePort: "${first.spec.healthCheckNodePort}"}
      invalid: spec.ports[0].nodePort
      cites: "287d5102c6"
    - {delete: Service/a}
    - create: Service/c
      with: [*balancer, {spec.healthCheckNodePort: "${first.spec.healthCheckNodePort}"}]
      cites: "a66777a7d8"
      steps:
        - {dry: true, with: {spec.externalTrafficPolicy: Cluster}, invalid: spec.healthCheckNodePort}
        - {dry: true, with: {spec: {type: NodePort, loadBalancerClass: null}}, invalid: spec.healthCheckNodePort}
        - {wait: true, has: {spec.healthCheckNodePort: "${first.spec.healthCheckNodePort}"}}
- id: documented/reaching-services/other-protocols
  then: A Service carries bytes that are not HTTP, but the proxy of the API server cannot talk to such a server.
  needs: [nodes, real-containers]
  steps:
    - {create: Pod/a, with: {metadata.labels.app: a, spec.containers.c.args: [tcp, --port=8080]}}
    - {create: Pod/client}
    - {create: Service/echo, with: {spec.ports: [{port: 80, targetPort: 8080}]}, save: service}
    - {<<: *running, each: [a, client], get: "Pod/${item}"}
    - exec: Pod/client
      run: [get, "${service.spec.clusterIP}:80"]
      note: the answer is the request itself, so the client prints a piece of "GET / HTTP/1.1" as the status
      wait: true
      expect: self.output.startsWith('P/1')
      cites: "0f7124ddb9"
    - {request: "GET /api/v1/namespaces/${ns}/services/echo/proxy/", accept: "*/*", status: 503, cites: "2b48c48746"}
- id: documented/reaching-services/inner-traffic-of-a-local-balancer
  then: Traffic from a pod to a load balancer with the policy Local is spread evenly over all of its pods.
  needs: [nodes, real-containers]
  steps:
    - {<<: *server, each: [a, b, c], create: "Pod/${item}"}
    - {create: Pod/client}
    - {create: Service/web, with: [*balancer, {spec.ports: [{port: 80, targetPort: 8080}]}], save: service}
    - {<<: *running, each: [a, b, c, client], get: "Pod/${item}"}
    - exec: Pod/client
      run: [repeat, 60, get, "${service.spec.clusterIP}:80"]
      wait: 60s
      expect: "['a', 'b', 'c'].all(p, size(self.output.split('\\n').filter(l, l == p)) >= 12)"
      cites: "4d5abfcf21"
