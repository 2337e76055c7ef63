# Nodes that join with a bootstrap token.
- id: nodes/joining/a-token-is-enough
  level: must
  source: [UP:KUBELET-TLS, UP:CSR-08]
  given: a kubelet that only has a bootstrap token
  when: it starts
  then: the kubelet obtains a client certificate, registers its node, and runs pods
  needs: [nodes>=1, joining-node]
  runs_on: [sim, process]

- id: nodes/joining/renews-its-certificate-in-time
  level: must
  source: [UP:KUBELET-TLS]
  given: a kubelet whose client certificates are valid for 20 minutes
  when: 50 minutes pass
  then: the kubelet has rotated its certificate, and its node stays Ready
  needs: [nodes>=1, joining-node, fast-time]
  runs_on: [sim]

- id: nodes/joining/asks-for-the-certificate-of-its-port
  level: must
  source: [UP:KUBELET-TLS]
  given: a kubelet that requests its serving certificate from the cluster
  when: its CertificateSigningRequest is approved
  then: the certificate lists the node's addresses, and the API server can read pod logs from the kubelet
  needs: [nodes>=1, joining-node]
  runs_on: [sim, process]
