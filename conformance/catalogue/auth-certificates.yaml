# Requests for certificates, and the tokens by which nodes join.
- id: auth/certificates/request-must-be-whole
  level: must
  source: [UP:CSR-01]
  given: requests for certificates that lack something, or are not signed by their own key
  when: they are created
  then: 422 with the field that is wrong
  runs_on: [sim, process, remote]

- id: auth/certificates/request-names-its-writer
  level: must
  source: [UP:CSR-02]
  given: a request for a certificate that names somebody else as its user
  when: it is created, and changed later
  then: it has the user and groups of its writer, and its spec never changes
  runs_on: [sim, process, remote]

- id: auth/certificates/approval-needs-its-right
  level: must
  source: [UP:CSR-03]
  given: a user who may write the approval of requests, but not approve for the signer
  when: the user approves a request, and again with the right to do so
  then: 403 the first time
  runs_on: [sim, process, remote]

- id: auth/certificates/signing-needs-its-right
  level: must
  source: [UP:CSR-03]
  given: a user who may write the status of requests, but not sign for the signer
  when: the user adds a certificate, and again with the right to do so
  then: 403 the first time
  runs_on: [sim, process, remote]

- id: auth/certificates/decision-stands
  level: must
  source: [UP:CSR-04]
  given: an approved request for a certificate
  when: somebody denies it or takes the approval back
  then: 422, and it stays approved
  runs_on: [sim, process, remote]

- id: auth/certificates/certificate-is-set-once
  level: must
  source: [UP:CSR-05]
  given: an approved request for a certificate
  when: its signer sets something else than a certificate, then a certificate, then another
  then: only the first certificate is accepted
  runs_on: [sim, process, remote]

- id: auth/certificates/nobody-asks-to-be-administrator
  level: must
  source: [UP:CSR-06]
  given: a request for a client certificate of the group system:masters
  when: it is created
  then: "403"
  runs_on: [sim, process, remote]

- id: auth/certificates/are-listed-by-signer
  level: must
  source: [UP:CSR-12]
  given: requests for two signers
  when: they are listed with the field selector spec.signerName
  then: only the signer's own are there
  runs_on: [sim, process, remote]

- id: auth/certificates/approved-request-gives-a-login
  level: must
  source: [UP:CSR-13, RM-1.2-15, RM-2.8-06]
  given: a request for a client certificate
  when: it is approved
  then: a certificate is issued, which logs in as its common name, in the groups of its organizations
  runs_on: [sim, process, remote]

- id: auth/certificates/login-ends-with-its-certificate
  level: must
  source: [UP:CSR-13]
  given: a client certificate for 10 minutes
  when: 11 minutes have passed
  then: it is refused
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: auth/certificates/last-as-long-as-asked
  level: must
  source: [UP:CSR-09]
  given: requests with and without expirationSeconds
  when: they are signed
  then: the certificates are valid for as long as asked, but never longer than usual
  runs_on: [sim, process, remote]

- id: auth/certificates/nothing-comes-without-approval
  level: must
  source: [UP:CSR-10]
  given: requests that are pending, denied, or for a signer that nobody knows
  when: time passes
  then: none of them gets a certificate
  runs_on: [sim, process, remote]

- id: auth/certificates/unfitting-request-fails
  level: must
  source: [UP:CSR-07]
  given: approved requests whose names or usages are not those that their signer demands
  when: the signer sees them
  then: they have the condition Failed, and no certificate
  runs_on: [sim, process, remote]

- id: auth/certificates/kubelets-are-approved-by-their-rights
  level: must
  source: [UP:CSR-08]
  given: requests for the client certificate of a node, by the node and by somebody else
  when: they get the rights selfnodeclient and nodeclient
  then: their requests are approved, but never one for the node's port
  runs_on: [sim, process, remote]

- id: auth/certificates/old-requests-are-deleted
  level: must
  source: [UP:CSR-11]
  given: an issued and a pending request
  when: two hours have passed
  then: only the pending one is still there
  needs: [fast-time]
  runs_on: [sim]  # it waits for two hours

- id: auth/trust-bundles/cluster-publishes-its-root
  level: must
  source: [UP:CSR-14]
  since: "1.37"
  given: a cluster
  when: nobody does anything
  then: a ClusterTrustBundle of the signer kubernetes.io/kube-apiserver-serving has its root certificate
  runs_on: [sim, process, remote]

- id: auth/bootstrap-tokens/log-in
  level: must
  source: [UP:TTL-01, RM-2.8-06]
  given: Secrets of bootstrap tokens in kube-system
  when: the tokens are reviewed
  then: one for authentication gives its user and groups; a wrong secret, and a token for something else, are refused
  runs_on: [sim, process]

- id: auth/bootstrap-tokens/end-in-time
  level: must
  source: [UP:TTL-01]
  given: bootstrap tokens with an expiration
  when: the time has come
  then: they are refused, and their Secrets deleted
  runs_on: [sim, process]

- id: auth/bootstrap-tokens/sign-the-cluster-info
  level: must
  source: [UP:TTL-01]
  given: the ConfigMap cluster-info in kube-public
  when: a bootstrap token for signing is created, and later deleted
  then: the ConfigMap has a signature by the token as long as there is the token
  needs: [alone]
  runs_on: [sim, process]

- id: auth/certificates/approval-and-status-are-parts-of-it
  level: must
  source: ["OFFICIAL:CSR-PARTS"]
  maps_to:
    - "[sig-auth] Certificates API [Privileged:ClusterAdmin] should support CSR API operations"
  given: a request for a certificate
  when: its approval and its status are read, patched and replaced
  then: conditions, certificate and annotations are as they were written
  runs_on: [sim, process, remote]
