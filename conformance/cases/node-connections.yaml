# How the API server and probes connect at a node, and how a node identifies its machine.
- id: documented/node-connections/unverified-kubelet
  then: Unless it has been given an authority for kubelets, the API server reads logs from a kubelet whose certificate it cannot verify.
  since: "1.36"
  needs: [nodes, disruption]
  bundled: does not show the flags of its API server
  steps:
    - request: GET /flagz
      accept: text/plain
      expect:
        - self.text.matches('(?m)^kubelet-certificate-authority[:= ]*$') && self.text.matches('(?m)^egress-selector-config-file[:= ]*$')
        - self.text.matches('(?m)^kubelet-preferred-address-types.*InternalIP')
      otherwise: the API server hides its flags, verifies kubelets, or does not connect to their internal addresses
    - {server: kubelet, options: {url: true}, answer: "{'body': {'from': own}}"}
    - let: {address: "${kubelet.clientConfig.url.substring(8)}"}
    - let: {colon: "${address.lastIndexOf(':')}"}
    - create: Node/${own}
      from:
        metadata: {labels: {node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          addresses: [{type: InternalIP, address: "${address.substring(0, colon).replace('[', '').replace(']', '')}"}]
          daemonEndpoints: {kubeletEndpoint: {Port: "${int(address.substring(colon + 1))}"}}
          conditions: [{type: Ready, status: "True", lastHeartbeatTime: "${now}"}]
    - {create: Pod/a, with: {spec: {nodeName: "${own}", tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}}}
    - note: a webhook, whose certificate the API server is told to trust, shows that it can reach the server
      create: ValidatingWebhookConfiguration/${own}
      from:
        webhooks:
          - name: a.example.com
            clientConfig: ${kubelet.clientConfig}
            admissionReviewVersions: [v1]
            sideEffects: None
            failurePolicy: Ignore
            timeoutSeconds: 2
            namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}]
    - {create: PodTemplate/a, dry: true, wait: true, expect: size(kubelet.requests) > 0,
       otherwise: "the webhook is not called, as when the API server has no route to cluster IPs",
       setting: control-plane/route-to-cluster-ips}
    - {delete: "ValidatingWebhookConfiguration/${own}"}
    - {logs: Pod/a, container: c, wait: true, expect: self.text.contains(own), cites: "be58d56b14"}

- id: documented/node-connections/tcp-probe-starts-at-the-node
  then: A TCP probe connects from the network of the node, where the name of a Service does not resolve although it does in the pod.
  needs: [real-containers, dns]
  leaveAlone: [security]
  steps:
    - let: {port: "${20000 + int(timestamp(now)) % 9000}"}
    - create: Pod/host
      with:
        spec.hostNetwork: true
        spec.containers.c: {args: [http, "--port=${port}"], readinessProbe: {httpGet: {path: /readyz, port: "${port}"}, periodSeconds: 1}}
    - {get: Pod/host, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: host,
       inconclusive: "the pod on the node's network is not ready, perhaps because its port is in use"}
    - {create: "Service/${own}", with: {spec: {clusterIP: None, selector: {app: a}, publishNotReadyAddresses: true}}}
    - create: Pod/a
      with:
        metadata.labels: {app: a}
        spec.nodeName: ${host.spec.nodeName}
        spec.containers:
          - {name: c, image: test, args: [http, --port=8080], readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}
          - {name: loopback, image: test, readinessProbe: {tcpSocket: {host: 127.0.0.1, port: "${port}"}, periodSeconds: 1}}
          - {name: named, image: test, readinessProbe: {tcpSocket: {host: "${own}", port: 8080}, periodSeconds: 1}}
    - get: Pod/a
      wait: 60s
      has: {status.containerStatuses.c.ready: true, status.containerStatuses.loopback.ready: true}
      cites: "c8972ce3d1"
    - {exec: Pod/a, run: [get, "127.0.0.1:${port}"], expect: self.exitCode != 0, cites: "c8972ce3d1"}
    - {exec: Pod/a, run: [get, "${own}:8080"], wait: 90s, has: {exitCode: 0}}
    - {get: Pod/a, stays: 6s, has: {status.containerStatuses.named: {ready: false, state: {running: {}}}}, cites: "c8972ce3d1"}

- id: documented/node-connections/system-uuid
  then: The system UUID of a node is the product UUID from its firmware, or its machine ID if the firmware has none.
  needs: [real-containers]
  bundled: has no machine for each node
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext.runAsUser: 0
        spec.volumes: [{name: id, hostPath: {path: /etc/machine-id, type: File}}, {name: sys, hostPath: {path: /sys, type: Directory}}]
        spec.containers.c.volumeMounts: [{name: id, mountPath: /id, readOnly: true}, {name: sys, mountPath: /node, readOnly: true}]
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod, otherwise: the node lacks one of the files}
    - {get: "Node/${pod.spec.nodeName}", save: node, has: {status.nodeInfo.architecture: amd64}, otherwise: the UUID has other sources}
    - {exec: Pod/a, run: [files, /node/class/dmi/id/product_uuid]}
    - exec: Pod/a
      run: [cat, "${self.output.contains(': none') ? '/id' : '/node/class/dmi/id/product_uuid'}"]
      expect: self.output.trim() != ''
      otherwise: the pod may not read the files of its node
      save: file
    - {expect: file.output.trim() == node.status.nodeInfo.systemUUID, cites: "4cf0f01f22"}
