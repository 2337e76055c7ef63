# Nodes that join by a token.
- id: nodes/joining/a-token-is-enough
  level: must
  source: [UP:KUBELET-TLS, UP:CSR-08]
  given: a kubelet that only has a bootstrap token
  when: it starts
  then: it gets a certificate, registers its node, and runs pods
  needs: [nodes>=1, joining-node]
  runs_on: [sim, process]

- id: nodes/joining/renews-its-certificate-in-time
  level: must
  source: [UP:KUBELET-TLS]
  given: a kubelet whose certificates are good for 20 minutes
  when: 50 minutes pass
  then: it has renewed its certificate, and its node stays Ready
  needs: [nodes>=1, joining-node, fast-time]
  runs_on: [sim]

- id: nodes/joining/asks-for-the-certificate-of-its-port
  level: must
  source: [UP:KUBELET-TLS]
  given: a kubelet that gets the certificate of its port from the cluster
  when: somebody approves its request
  then: the certificate has the addresses of its node, and the API server can read logs from it
  needs: [nodes>=1, joining-node]
  runs_on: [sim, process]
