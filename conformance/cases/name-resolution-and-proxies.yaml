- id: documented/name-resolution-and-proxies/resolver-of-the-node
  then: A pod with the DNS policy Default has the servers, search domains and options of the file that its kubelet is configured with.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.dnsPolicy: Default}}
    - &running {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: pod}
    - request: GET /api/v1/nodes/${pod.spec.nodeName}/proxy/configz
      expect: self.body.kubeletconfig.resolvConf != ''
      otherwise: the kubelet does not show its resolver file
      save: kubelet
    - create: Pod/node
      with:
        spec.nodeName: ${pod.spec.nodeName}
        spec.volumes: [{name: v, hostPath: {path: "${kubelet.body.kubeletconfig.resolvConf}", type: File}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /file, readOnly: true}]
    - {get: Pod/node, wait: 60s, has: {status.phase: Running},
       otherwise: a pod that mounts the resolver file does not run, setting: node/host-path-access}
    - {exec: Pod/node, run: [cat, /file], has: {exitCode: 0}, save: file,
       otherwise: a pod cannot read the resolver file, setting: node/host-path-access}
    - {exec: Pod/a, run: [cat, /etc/resolv.conf], has: {exitCode: 0}, save: own_file}
    - each: [nameserver, search, options]
      steps:
        - let: {lines: "${[file, own_file].map(f, f.output.findAll('(?m)^' + item + '[ \\t].*'))}"}
        - let: {words: "${lines.map(f, f.map(l, l.findAll('[^ \\t]*[^ \\t.]').filter(w, w != item)).flatten().distinct())}"}
        - note: a runtime may fill in a file that has no settings, and a kubelet drops what exceeds its limits
          if: >-
            size(lines[0]) <= (item == 'nameserver' ? 3 : 1) && size(words[0]) <= 6 && !lines[0].exists(l, l.matches('[#;]'))
          expect: "words[0] == [] ? !own_file.output.contains(ns + '.svc.') : sets.equivalent(words[0], words[1])"
          cites: "a60cbcc954"

- id: documented/name-resolution-and-proxies/credentials-for-the-kubelet
  then: The proxy to the HTTPS port of a node's kubelet presents credentials, unlike the proxy to a pod at the same address and port.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  contradicts: "8372189cc7"
  correction: >-
    With the prefix https:, the proxy sends no client credentials to a pod, a Service, or another port of a node than the kubelet's.
    For the kubelet's port, it uses the API server's own credentials and settings for kubelets.
  steps:
    - {create: Pod/a, with: {spec.hostNetwork: true}}
    - *running
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - let: {port: "${node.status.daemonEndpoints.kubeletEndpoint.Port}"}
    - {request: "GET /api/v1/namespaces/${ns}/pods/https:a:${port}/proxy/healthz", accept: "*/*", wait: true, status: 401}
    - {request: "GET /api/v1/nodes/https:${pod.spec.nodeName}:${port}/proxy/healthz", accept: "*/*", status: 200}

- id: documented/name-resolution-and-proxies/series-of-a-healthy-proxy
  then: A kube-proxy that has always been live has no series with the code 503 for its liveness endpoint.
  needs: [nodes, real-containers]
  leaveAlone: [security]
  contradicts: "c58c0d2d32"
  correction: Each metric has a series for the code 200 and one for 503, but only after the endpoint has first answered with that code.
  steps:
    - {create: Pod/a, with: {spec.hostNetwork: true}}
    - *running
    - {exec: Pod/a, run: [get, "127.0.0.1:10256/livez"], has: {exitCode: 0}, otherwise: the node has no healthy kube-proxy}
    - exec: Pod/a
      run: [get, "127.0.0.1:10249/metrics"]
      steps:
        - {expect: "self.output.contains('proxy_livez_total{code=\"200\"}')",
           otherwise: port 10249 of the node does not show the metric of kube-proxy, setting: metrics-bind-address}
        - {expect: "!self.output.contains('proxy_livez_total{code=\"503\"}')"}

- id: documented/name-resolution-and-proxies/extension-server-over-https
  then: The API server reaches an extension server over HTTPS. It refuses an unknown authority, unless the APIService disables the check.
  needs: [nodes, disruption]
  steps:
    - server: behind
      options: {apis: ["${own}.example.com/v1"]}
      answer: "{'body': {}}"
    - &value
      request: GET /apis/${own}.example.com/v1/namespaces/${ns}/values/a
      note: with a header, the tester does not repeat a request after a 503
      headers: {X-Case: a}
      wait: 60s
      status: 200
      cites: "5e74cb1a65"
    - {update: "APIService/v1.${own}.example.com", with: {spec.caBundle: null}}
    - {<<: *value, status: 503}
    - {update: "APIService/v1.${own}.example.com", with: {spec.insecureSkipTLSVerify: true}}
    - *value
    - note: a server of plain HTTP
      create: Pod/a
      with: {metadata.labels.app: a, spec.containers.c.args: [http, --port=8080]}
    - {create: Service/plain, with: {spec.ports.0.targetPort: 8080}}
    - {list: EndpointSlice, labels: kubernetes.io/service-name=plain, wait: 90s, has: {items.0.endpoints.0.conditions.ready: true}}
    - {update: "APIService/v1.${own}.example.com", with: {spec.service: {name: plain, port: 80}}}
    - {<<: *value, status: 503, stays: 2s}
    - {delete: "APIService/v1.${own}.example.com"}

- id: documented/name-resolution-and-proxies/address-as-an-external-name
  then: An ExternalName Service whose name looks like an IPv4 address does not resolve, unlike one with the name of that address.
  needs: [real-containers, dns]
  steps:
    - {create: Pod/a}
    - {create: Service/target, has: {spec.ipFamilies: [IPv4]}, save: target, otherwise: Services are of IPv6}
    - *running
    - {exec: Pod/a, run: [cat, /etc/resolv.conf], save: resolver}
    - let: {suffix: "${resolver.output.find(ns + '[.]svc[.][^ \\n]+')}"}
    - each: [[address, "${target.spec.clusterIP}"], [control, "target.${suffix}"]]
      create: Service/${item[0]}
      with: {spec: {type: ExternalName, externalName: "${item[1]}", selector: null}}
    - {exec: Pod/a, run: [dns, "control.${suffix}."], wait: 60s, expect: "self.output.contains(target.spec.clusterIP)"}
    - {exec: Pod/a, run: [dns, "address.${suffix}."], has: {exitCode: 1}, cites: "1c1b3c3d78"}

- id: documented/name-resolution-and-proxies/defined-application-protocols
  then: A port of a Service may have each application protocol that Kubernetes defines, and its EndpointSlice passes that on.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {metadata.labels.app: a}}
    - each: [h2c, ws, wss]
      cites: "7bf6274616 618dc1634d d70fa49077"
      steps:
        - {create: "Service/${item}", with: {spec.ports.0.appProtocol: "kubernetes.io/${item}"}, status: 200}
        - list: EndpointSlice
          labels: kubernetes.io/service-name=${item}
          wait: 120s
          has: {items.0.ports.0.appProtocol: "kubernetes.io/${item}"}
