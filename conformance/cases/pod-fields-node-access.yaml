- id: documented/pod-fields-node-access/host-network
  then: Pods on the host's network share one network namespace and have the node's address, and other pods do not.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: &ready {status.conditions.Ready.status: "True"}, save: a}
    - {each: [b, c], create: "Pod/${item}", with: {spec: {nodeName: "${a.spec.nodeName}", hostNetwork: true}}}
    - {each: [b, c], get: "Pod/${item}", wait: 120s, has: *ready, expect: "self.status.podIP == a.status.hostIP", cites: "a3195eccb7"}
    - run: [inside, /proc/self/ns]
      let: {link: 'ns/net: link to .*'}
      steps:
        - {exec: Pod/b, save: b}
        - {exec: Pod/c, expect: "self.output.find(link) == b.output.find(link)", cites: "a3195eccb7"}
        - {exec: Pod/a, expect: "self.output.find(link) != b.output.find(link)", cites: "14a913fcbc"}

- id: documented/pod-fields-node-access/host-ip
  then: A host port answers only on the address to which it is bound.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: *ready, save: a}
    - if: "!a.status.hostIP.contains(':')"
      steps:
        - create: Pod/b
          with:
            spec.nodeName: ${a.spec.nodeName}
            spec.containers.c.args: [http, --port=8080]
            spec.containers.c.ports:
              - {containerPort: 8080, hostPort: 28471, hostIP: "${a.status.hostIP}"}
              - {containerPort: 8080, hostPort: 28472, hostIP: 127.0.0.1}
        - exec: Pod/a
          cites: "249398ecaa"
          steps:
            - {run: [get, "${a.status.hostIP}:28471"], wait: 120s, has: {output: "200\nb\n"}}
            - {run: [get, "${a.status.hostIP}:28472"], has: {exitCode: 1}}

- id: documented/pod-fields-node-access/runtime-class
  then: A pod needs the RuntimeClass that it names, and does not start if the node lacks the handler of that class.
  needs: [real-containers]
  steps:
    - {create: Pod/a, dry: true, with: &class {spec.runtimeClassName: "${own}"}, status: 403, cites: "ca5de3c6b4"}
    - {create: "RuntimeClass/${own}", with: {handler: "${own}"}}
    - {create: Pod/a, with: *class, wait: true}
    - list: Event
      fields: involvedObject.name=a,type=Warning,reason!=FailedScheduling
      wait: 120s
      expect: size(self.items) > 0
      cites: "ca5de3c6b4"
    - {get: Pod/a, stays: 2s, has: {status.containerStatuses.c.state.running: null}, cites: "ca5de3c6b4"}

- id: documented/pod-fields-node-access/probe-headers
  then: An HTTPS probe sends its custom headers, and all values of a repeated one, however its name is capitalised.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - note: the probes read a ConfigMap from the API server, which works only if they impersonate the right group
      create: ConfigMap/a
    - {create: ServiceAccount/s}
    - {create: ServiceAccount/s/token, from: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {}}, save: token}
    - create: ClusterRole/${own}
      with: {rules: [{apiGroups: [""], resources: [users, groups], verbs: [impersonate], resourceNames: ["${own}", "${own}-other"]}]}
    - create: ClusterRoleBinding/${own}
      with: {roleRef: {kind: ClusterRole, name: "${own}"}, subjects: [{kind: ServiceAccount, namespace: "${ns}", name: s}]}
    - {create: Role/a, with: {rules: [{apiGroups: [""], resources: [configmaps], verbs: [get]}]}}
    - {create: RoleBinding/a, with: {roleRef: {kind: Role, name: a}, subjects: [{kind: Group, name: "${own}"}]}}
    - {get: Service/kubernetes, in: default, save: api}
    - let:
        probe: {scheme: HTTPS, host: "${api.spec.clusterIP}", port: 443, path: "/api/v1/namespaces/${ns}/configmaps/a"}
        login: [{name: Authorization, value: "Bearer ${token.status.token}"}, {name: Impersonate-User, value: "${own}"}]
        right: {name: impersonate-group, value: "${own}"}
        wrong: {name: IMPERSONATE-GROUP, value: "${own}-other"}
      create: Pod/a
      with:
        - spec.containers:
            - {name: first, image: test, readinessProbe: &probe {httpGet: "${probe}", periodSeconds: 2, timeoutSeconds: 10}}
            - {name: last, image: test, readinessProbe: *probe}
            - {name: denied, image: test, readinessProbe: *probe}
        - spec.containers.first.readinessProbe.httpGet.httpHeaders: ${login + [right, wrong]}
          spec.containers.last.readinessProbe.httpGet.httpHeaders: ${login + [wrong, right]}
          spec.containers.denied.readinessProbe.httpGet.httpHeaders: ${login + [wrong]}
    - get: Pod/a
      wait: 120s
      has:
        status.containerStatuses.first.ready: true
        status.containerStatuses.last.ready: true
        status.containerStatuses.denied: {started: true, ready: false}
      cites: "059f756979 cfbf641be1 244db7eb31 aa1e42d101 8bbf3e5237 f2c82197c6 4852950efa"
