# NetworkPolicies, as pods notice them. A connection that a policy drops takes five seconds to fail.
- id: documented/network-policy-traffic/defaults-of-a-namespace
  then: A policy for all pods of a namespace denies or allows all TCP and UDP traffic of its direction, and leaves the other one as it is.
  needs: [real-containers, network-policies, fast-time]
  steps:
    - &pods
      steps:
        - with: &server
            spec.containers.c.args: [http, --port=8080]
            spec.containers.c.readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
          steps:
            - {create: Pod/db, with: {metadata.labels.role: db}}
            - {create: Pod/client, with: {metadata.labels.role: client}}
            - {create: Pod/other}
        - wait: 120s
          has: &ready {status.conditions.Ready.status: "True"}
          steps: [{get: Pod/db, save: db}, {get: Pod/client, save: client}, {get: Pod/other, save: other}]
        - let:
            open: "${db.status.podIP.contains(':') ? '[' : ''}"
            close: "${db.status.podIP.contains(':') ? ']' : ''}"
        - let: {at: "${[db, client, other].transformMapEntry(i, p, {p.metadata.name: open + p.status.podIP + close + ':8080'})}"}
    - note: the policies below make no difference to this end of the connections
      create: NetworkPolicy/client
      with: {spec: {podSelector: &clients {matchLabels: {role: client}}, ingress: [{}], egress: [{}]}}
    - &outgoing {each: [db, other], exec: "Pod/${item}", run: [get, "${at.client}"], wait: 60s, has: &passes {exitCode: 0}}
    - &incoming {each: [db, other], exec: Pod/client, run: [get, "${at[item]}"], wait: 60s, has: *passes}
    - &sent {exec: Pod/db, run: [send, "${at.client}"], wait: 60s, has: *passes}
    - &received {exec: Pod/client, run: [send, "${at.db}"], wait: 60s, has: *passes}
    - &deny-egress {create: NetworkPolicy/deny-egress, with: {spec.policyTypes: [Egress]}}
    - {<<: *outgoing, has: &fails {exitCode: 1}, cites: "7f9c55230e e63a2f774c"}
    - {<<: *sent, has: *fails, cites: "7f9c55230e e63a2f774c"}
    - {<<: *incoming, cites: "0372d2c4bc"}
    - {create: NetworkPolicy/deny-both, with: {spec.policyTypes: [Ingress, Egress]}}
    - {<<: *incoming, has: *fails, cites: "e3529f2692 0372d2c4bc e63a2f774c"}
    - {delete: NetworkPolicy/deny-egress}
    - {<<: *received, has: *fails, cites: "e3529f2692 e63a2f774c"}
    - {create: NetworkPolicy/allow, with: {spec: {policyTypes: [Ingress], ingress: [{}]}}}
    - {steps: [*incoming, *received], cites: "ed1fec0f1a"}
    - {<<: *outgoing, has: *fails, cites: "114e2d0af5 e3529f2692"}
    - {<<: *sent, has: *fails, cites: "114e2d0af5 e3529f2692"}
    - {update: NetworkPolicy/allow, with: {spec: {policyTypes: [Egress], ingress: null, egress: [{}]}}}
    - {steps: [*outgoing, *sent], cites: "35f625fc7a"}
    - {<<: *incoming, has: *fails, cites: "99c94a3d6a"}
    - {note: neither policy isolates the other direction, delete: NetworkPolicy/deny-both}
    - {<<: *incoming, cites: "99c94a3d6a"}
    - {create: NetworkPolicy/deny-ingress, with: {spec.policyTypes: [Ingress]}}
    - {<<: *received, has: *fails}
    - {update: NetworkPolicy/allow, with: {spec: {policyTypes: [Ingress], ingress: [{}], egress: null}}}
    - *received
    - {<<: *outgoing, cites: "114e2d0af5"}

- id: documented/network-policy-traffic/both-directions
  then: A policy of both types isolates its pods in both directions, except for the peers and ports of any rule and for the pod itself.
  needs: [real-containers, network-policies, fast-time]
  steps:
    - *pods
    - &to-db {exec: "Pod/${item}", run: [get, "${at.db}"], wait: 60s, each: [client, other], has: *passes}
    - cites: "a392a69496"
      steps: [&from-db {exec: Pod/db, run: [get, "${at[item]}"], wait: 60s, each: [client, other], has: *passes}]
    - create: NetworkPolicy/a
      with:
        spec:
          podSelector: &databases {matchLabels: {role: db}}
          policyTypes: [Ingress, Egress]
          ingress: [{from: [{podSelector: *clients}], ports: [{protocol: TCP, port: 8080}]}]
          egress: [{to: [{podSelector: *clients}], ports: [{port: 8081}]}, {to: [{podSelector: *clients}], ports: [{port: 8080}]}]
    - {<<: *to-db, each: [other], has: *fails, cites: "066d93fc3e 1f3f2655fd a323bed243"}
    - {<<: *to-db, each: [client], cites: "1f3f2655fd a323bed243"}
    - {<<: *received, has: *fails, cites: "1f3f2655fd"}
    - {<<: *from-db, each: [other], has: *fails, cites: "066d93fc3e a392a69496"}
    - {<<: *from-db, each: [client], cites: "a392a69496"}
    - {exec: Pod/other, run: [get, "${at.client}"], wait: 60s, has: *passes, cites: "066d93fc3e a392a69496"}
    - {each: ["${at.db}", "localhost:8080"], exec: Pod/db, run: [get, "${item}"], wait: true, has: *passes, cites: "a323bed243"}
    - {update: Pod/other, with: {metadata.labels.role: other}}
    - create: NetworkPolicy/b
      with: {spec: {podSelector: *databases, policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {role: other}}}]}]}}
    - {<<: *from-db, each: [other, client], cites: "a392a69496"}
    - {update: NetworkPolicy/a, with: {spec.ingress.0.ports.0.port: 8081}}
    - {<<: *to-db, each: [client], has: *fails, cites: "1f3f2655fd"}

- id: documented/network-policy-traffic/two-peers
  then: Two peers of a rule are alternatives. One selects pods of the policy's namespace, and the other all pods of labelled namespaces.
  needs: [real-containers, network-policies, fast-time]
  steps:
    - {create: "Namespace/${own}"}
    - {create: Pod/db, in: "${own}", with: [*server, {metadata.labels.role: db}]}
    - *pods
    - {get: Pod/db, in: "${own}", wait: 120s, has: *ready, save: remote}
    - &to-remote {<<: *to-db, run: [get, "${open}${remote.status.podIP}${close}:8080"]}
    - *to-db
    - each: ["${ns}", "${own}"]
      create: NetworkPolicy/a
      in: ${item}
      with:
        spec: {podSelector: *databases, ingress: [{from: [{namespaceSelector: {matchLabels: {"${own}": alice}}}, {podSelector: *clients}]}]}
    - cites: "b8b22983b1"
      steps:
        - {<<: *to-db, each: [other], has: *fails}
        - {<<: *to-db, each: [client]}
        - {<<: *to-remote, has: *fails}
    - {update: "Namespace/${ns}", with: {metadata.labels: {"${own}": alice}}}
    - {<<: *to-remote, cites: "b8b22983b1"}

- id: documented/network-policy-traffic/address-blocks
  then: An ipBlock allows the addresses in its range, without its exceptions, as sources or as destinations at the ports of its rule.
  needs: [real-containers, network-policies, fast-time]
  steps:
    - *pods
    - *to-db
    - *from-db
    - let:
        all: "${open == '' ? '0.0.0.0/0' : '::/0'}"
        single: "${client.status.podIP}/${open == '' ? 32 : 128}"
        unused: "${open == '' ? '192.0.2.0/24' : '2001:db8::/64'}"
    - create: NetworkPolicy/a
      with:
        spec:
          podSelector: *databases
          ingress: [{from: [{ipBlock: {cidr: "${unused}"}}]}]
          egress: [{to: [{ipBlock: {cidr: "${unused}"}}], ports: [{protocol: TCP, port: 8080}]}]
    - {<<: *to-db, each: [client], has: *fails, cites: "903691723a d72bf84501"}
    - {<<: *from-db, each: [client], has: *fails, cites: "903691723a 6fcdc5309b"}
    - {update: NetworkPolicy/a, with: {spec.ingress.0.from.0.ipBlock.cidr: "${all}", spec.egress.0.to.0.ipBlock.cidr: "${all}"}}
    - otherwise: the traffic stays blocked, as with a network plugin that does not apply an ipBlock to pods
      setting: network-plugin/ipBlock-for-pods
      steps: [*to-db, *from-db]
    - {update: NetworkPolicy/a, with: {spec.ingress.0.from.0.ipBlock.except: ["${single}"], spec.egress.0.to.0.ipBlock.cidr: "${single}"}}
    - {<<: *to-db, each: [client], has: *fails, cites: "903691723a d72bf84501 c19a0643a5"}
    - {<<: *to-db, each: [other], cites: "903691723a d72bf84501 c19a0643a5"}
    - {<<: *from-db, each: [other], has: *fails, cites: "903691723a 6fcdc5309b"}
    - {<<: *from-db, each: [client], cites: "903691723a 6fcdc5309b"}
    - {<<: *sent, has: *fails, cites: "6fcdc5309b"}
    - {update: NetworkPolicy/a, with: {spec.egress.0.ports.0.port: 8081}}
    - {<<: *from-db, each: [client], has: *fails, cites: "6fcdc5309b"}
    - {update: NetworkPolicy/a, with: {spec.egress.0.ports.0: {port: 8000, endPort: 9000}}}
    - {<<: *from-db, each: [client],
       otherwise: "a port within the range stays blocked, as with a network plugin that does not support endPort",
       setting: network-plugin/endPort}
    - {<<: *from-db, each: [other], has: *fails, cites: "0382584a6e"}
    - each: [[8081, 9000, 1], [8080, 9000, 0], [8000, 8079, 1], [8000, 8080, 0]]
      steps:
        - {update: NetworkPolicy/a, with: {spec.egress.0.ports.0: {port: "${item[0]}", endPort: "${item[1]}"}}}
        - {exec: Pod/db, run: [get, "${at.client}"], wait: 60s, has: {exitCode: "${item[2]}"}, cites: "0382584a6e 17c523d979"}

- id: documented/network-policy-traffic/new-pods
  then: A new pod is isolated from its first connection on, and its init, sidecar and regular containers then get the same permissions.
  needs: [real-containers, network-policies, fast-time]
  steps:
    - *pods
    - *from-db
    - {create: NetworkPolicy/a, with: {spec: {podSelector: *databases, policyTypes: [Egress], egress: [{to: [{podSelector: *clients}]}]}}}
    - {<<: *from-db, each: [other], has: *fails, note: this node has handled the policy}
    - with: {metadata.labels.role: db, spec.nodeName: "${db.spec.nodeName}"}
      steps:
        - create: Pod/first
          with: {spec: {restartPolicy: Never, initContainers: [{name: i, image: test, args: [get, "${at.other}"]}]}}
        - create: Pod/new
          with:
            spec.volumes: [{name: v, emptyDir: {}}]
            spec.initContainers:
              - {name: s, image: test, restartPolicy: Always}
              - {name: i, image: test, args: [await, /v/go, go], volumeMounts: [{name: v, mountPath: /v}]}
    - {get: Pod/first, wait: 120s, has: {status.initContainerStatuses.i.state.terminated: {}}}
    - {get: Pod/first, has: {status.initContainerStatuses.i.state.terminated: *fails}, cites: "06a66dd8c5"}
    - {get: Pod/new, wait: 120s, has: {status.initContainerStatuses.i.state.running: {}}}
    - each: [i, s]
      steps: &equally
        - {exec: Pod/new, container: "${item}", run: [get, "${at.other}"], has: *fails, cites: "f18ed290a3"}
        - {exec: Pod/new, container: "${item}", run: [get, "${at.client}"], wait: 60s, has: *passes, cites: "f18ed290a3 e9128fcada"}
    - {exec: Pod/new, container: i, run: [write, /v/go, go]}
    - {get: Pod/new, wait: 120s, has: *ready}
    - {each: [c], steps: *equally}

- id: documented/network-policy-traffic/own-node
  then: A policy that denies everything blocks neither a pod's localhost nor its node, whose address a pod on the host's network has.
  needs: [real-containers, network-policies, fast-time]
  leaveAlone: [security]
  steps:
    - *pods
    - {create: Pod/host, with: {spec: {nodeName: "${db.spec.nodeName}", hostNetwork: true}}}
    - {get: Pod/host, wait: 120s, has: *ready}
    - {get: Pod/host, has: {status.podIP: "${db.status.hostIP}"}, cites: "b5783fa442"}
    - {<<: *to-db, each: [client]}
    - {create: NetworkPolicy/a, with: {spec: {podSelector: *databases, policyTypes: [Ingress, Egress]}}}
    - {<<: *to-db, each: [client], has: *fails}
    - {exec: Pod/db, run: [get, "localhost:8080"], wait: true, has: *passes, cites: "94c98c5a79"}
    - {<<: *to-db, each: [host], cites: "94c98c5a79 b5783fa442"}

- id: documented/network-policy-traffic/host-network
  then: Policies either treat a pod on the host's network like any other, or do not select it and treat it like the rest of its node.
  needs: [real-containers, nodes>=2, network-policies, fast-time]
  leaveAlone: [security]
  steps:
    - *pods
    - create: Pod/selected
      with:
        metadata.labels.role: client
        spec.hostNetwork: true
        spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution:
          - {labelSelector: *databases, topologyKey: kubernetes.io/hostname}
    - {get: Pod/selected, wait: 120s, has: *ready, save: selected}
    - {create: Pod/neighbour, with: {spec: {nodeName: "${selected.spec.nodeName}", hostNetwork: true}}}
    - {get: Pod/neighbour, wait: 120s, has: *ready}
    - {<<: *to-db, each: [selected, neighbour, client]}
    - {create: NetworkPolicy/in, with: {spec: {podSelector: *databases, policyTypes: [Ingress]}}}
    - {<<: *to-db, each: [client], has: *fails}
    - {<<: *to-db, each: [neighbour], has: *fails,
       otherwise: "another node reaches the isolated pod, as with a network plugin that allows the traffic of all nodes",
       setting: network-plugin/traffic-of-nodes}
    - {update: NetworkPolicy/in, with: {spec.ingress: [{from: [{podSelector: *clients}]}]}}
    - {<<: *to-db, each: [client]}
    - {<<: *to-db, each: [neighbour], has: *fails, cites: &either "3a79daf783 2b57bd9965 275e526a2f d7c24dd11a"}
    - {exec: Pod/selected, run: [get, "${at.db}"], save: allowed}
    - {delete: NetworkPolicy/in}
    - {create: NetworkPolicy/out, with: {spec: {podSelector: *clients, policyTypes: [Egress]}}}
    - {<<: *to-db, each: [client], has: *fails}
    - {<<: *to-db, each: [neighbour], cites: *either}
    - note: only a plugin that could allow the pod can isolate it
      <<: *to-db
      each: [selected]
      has: {exitCode: "${1 - allowed.exitCode}"}
      cites: *either
