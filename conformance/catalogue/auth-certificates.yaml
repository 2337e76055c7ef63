# CertificateSigningRequests and bootstrap tokens.
- id: auth/certificates/request-must-be-whole
  level: must
  source: [UP:CSR-01]
  given: CertificateSigningRequests with an invalid request or signature, or invalid usages, signerName or expirationSeconds
  when: they are created
  then: each is rejected with 422 and a cause that names the invalid field
  runs_on: [sim, process, remote]

- id: auth/certificates/request-names-its-writer
  level: must
  source: [UP:CSR-02]
  given: a CertificateSigningRequest whose spec.username and spec.groups name another user
  when: it is created, and its spec is updated later
  then: the server sets spec.username and spec.groups to those of the creator, and the update does not change the spec
  runs_on: [sim, process, remote]

- id: auth/certificates/approval-needs-its-right
  level: must
  source: [UP:CSR-03]
  given: a user who may update the approval subresource of CertificateSigningRequests but lacks the approve verb for the signer
  when: the user approves a request, and tries again after being granted that verb
  then: the first attempt is rejected with 403, and the second succeeds
  runs_on: [sim, process, remote]

- id: auth/certificates/signing-needs-its-right
  level: must
  source: [UP:CSR-03]
  given: a user who may update the status of CertificateSigningRequests but lacks the sign verb for the signer
  when: the user sets status.certificate, and tries again after being granted that verb
  then: the first attempt is rejected with 403, and the second succeeds
  runs_on: [sim, process, remote]

- id: auth/certificates/decision-stands
  level: must
  source: [UP:CSR-04]
  given: an approved CertificateSigningRequest
  when: a client adds a Denied condition or removes the Approved condition
  then: the update is rejected with 422, and the request remains approved
  runs_on: [sim, process, remote]

- id: auth/certificates/certificate-is-set-once
  level: must
  source: [UP:CSR-05]
  given: an approved CertificateSigningRequest
  when: status.certificate is set to invalid data, then to a certificate, and then to a different certificate
  then: only the first certificate is accepted; the other two updates are rejected with 422
  runs_on: [sim, process, remote]

- id: auth/certificates/nobody-asks-to-be-administrator
  level: must
  source: [UP:CSR-06]
  given: a CertificateSigningRequest for a client certificate in the group system:masters
  when: it is created
  then: the API server returns 403
  runs_on: [sim, process, remote]

- id: auth/certificates/are-listed-by-signer
  level: must
  source: [UP:CSR-12]
  given: CertificateSigningRequests for two signers
  when: they are listed with a field selector on spec.signerName
  then: only the requests for the selected signer are returned
  runs_on: [sim, process, remote]

- id: auth/certificates/approved-request-gives-a-login
  level: must
  source: [UP:CSR-13, RM-1.2-15, RM-2.8-06]
  given: a CertificateSigningRequest for a client certificate
  when: it is approved
  then: a certificate is issued that authenticates with its common name as the user and its organizations as the groups
  runs_on: [sim, process, remote]

- id: auth/certificates/login-ends-with-its-certificate
  level: must
  source: [UP:CSR-13]
  given: a client certificate that is valid for 10 minutes
  when: 11 minutes have passed
  then: the certificate is rejected
  needs: [fast-time]
  runs_on: [sim, process, remote]

- id: auth/certificates/last-as-long-as-asked
  level: must
  source: [UP:CSR-09, "https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/"]
  given: CertificateSigningRequests with and without expirationSeconds
  when: they are signed
  then: each certificate is valid for the requested duration, but never for longer than the signer's default
  runs_on: [sim, process, remote]

- id: auth/certificates/nothing-comes-without-approval
  level: must
  source: [UP:CSR-10]
  given: CertificateSigningRequests that are pending, denied, or approved for an unknown signer
  when: the signing controller has processed them
  then: no certificate is issued for any of them
  runs_on: [sim, process, remote]

- id: auth/certificates/unfitting-request-fails
  level: must
  source: [UP:CSR-07]
  basis: implementation
  given: approved CertificateSigningRequests whose subject, DNS names or usages their signer does not permit
  when: the signer processes them
  then: each gets a Failed condition with reason SignerValidationFailure, and no certificate
  runs_on: [sim, process, remote]

- id: auth/certificates/kubelets-are-approved-by-their-rights
  level: must
  source: [UP:CSR-08]
  given: CertificateSigningRequests for a kubelet client certificate, one from the node itself and one from another user
  when: the node is bound to the selfnodeclient ClusterRole, and the other user to nodeclient
  then: each request is then approved automatically, but a request for a kubelet serving certificate is not
  runs_on: [sim, process, remote]

- id: auth/certificates/old-requests-are-deleted
  level: must
  source: [UP:CSR-11, "https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/"]
  given: an issued, a denied, a failed and a pending CertificateSigningRequest
  when: two hours have passed
  then: only the pending one still exists, and a request whose certificate expires is garbage-collected sooner
  needs: [fast-time]
  runs_on: [sim]  # it waits for three hours

- id: auth/trust-bundles/cluster-publishes-its-root
  level: must
  source: [UP:CSR-14]
  since: "1.37"
  given: a cluster
  when: the ClusterTrustBundles of the signer kubernetes.io/kube-apiserver-serving are listed
  then: exactly one exists, and it contains the cluster's root CA certificate
  runs_on: [sim, process, remote]

- id: auth/bootstrap-tokens/log-in
  level: must
  source: [UP:TTL-01, RM-2.8-06]
  given: bootstrap token Secrets in kube-system
  when: the tokens are checked with TokenReviews
  then: a token with the authentication usage returns its user and groups; a wrong secret, or a token without that usage, is not authenticated
  runs_on: [sim, process]

- id: auth/bootstrap-tokens/end-in-time
  level: must
  source: [UP:TTL-01]
  given: bootstrap tokens with an expiration
  when: the expiration time passes
  then: the expired tokens are rejected, and their Secrets are deleted
  runs_on: [sim, process]

- id: auth/bootstrap-tokens/sign-the-cluster-info
  level: must
  source: [UP:TTL-01]
  given: the ConfigMap cluster-info in kube-public
  when: a bootstrap token with the signing usage is created and later deleted
  then: the ConfigMap contains a JWS signature for the token only while the token exists
  needs: [alone]
  runs_on: [sim, process]

- id: auth/certificates/approval-and-status-are-parts-of-it
  level: must
  source: ["OFFICIAL:CSR-PARTS"]
  maps_to:
    - "[sig-auth] Certificates API [Privileged:ClusterAdmin] should support CSR API operations"
  given: a CertificateSigningRequest
  when: its approval and status subresources are read, patched and updated
  then: the conditions, the certificate and the annotations are stored as they were written
  runs_on: [sim, process, remote]
- id: auth/certificates/only-what-fits-a-kubelet-is-approved
  level: must
  source: ["UP:CSR-08"]
  given: requests for a kubelet client certificate from a user who is bound to the nodeclient ClusterRole
  when: one has a node's subject and usages, and the others have another organization, another common name, a DNS name or a further usage
  then: only the first is approved automatically
  runs_on: [sim, process, remote]
