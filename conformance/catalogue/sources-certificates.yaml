# CertificateSigningRequests, their signers, and node bootstrapping.
- id: "UP:CSR-01"
  words: The required fields of a CertificateSigningRequest.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/certificates/validation/validation.go#validateCertificateSigningRequest"
- id: "UP:CSR-02"
  words: The API server records the requesting user, and the spec is immutable.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/certificates/certificates/strategy.go#PrepareForCreate"
- id: "UP:CSR-03"
  words: Approving and signing a request require the approve and sign verbs for its signer.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#authorization"
- id: "UP:CSR-04"
  words: An approval or denial is final.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/certificates/validation/validation.go#validateCertificateSigningRequestUpdate"
- id: "UP:CSR-05"
  words: status.certificate can be set only once.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/certificates/validation/validation.go#validateCertificate"
- id: "UP:CSR-06"
  words: A client certificate for the group system:masters cannot be requested.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#certificatesubjectrestriction"
- id: "UP:CSR-07"
  words: The requirements of each built-in signer.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers"
- id: "UP:CSR-08"
  words: A controller approves kubelet client certificates automatically, but not kubelet serving certificates.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/#approval"
- id: "UP:CSR-09"
  words: The lifetime of issued certificates.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/certificates/signer/signer.go#duration"
- id: "UP:CSR-10"
  words: Only approved requests are signed.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/certificates/signer/signer.go#handle"
- id: "UP:CSR-11"
  words: Old requests are deleted.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/certificates/cleaner/cleaner.go#handle"
- id: "UP:CSR-12"
  words: CertificateSigningRequests support a field selector on spec.signerName.
  page: "https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/certificates/certificates/strategy.go#SelectableFields"
- id: "UP:CSR-13"
  words: A client certificate names its user and groups.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#x509-client-certificates"
- id: "UP:CSR-14"
  words: A ClusterTrustBundle publishes the root certificates of a signer to pods.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#cluster-trust-bundles"
- id: "UP:TTL-01"
  words: Bootstrap tokens, the signing of cluster-info, and token expiration.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/"
- id: "UP:KUBELET-TLS"
  words: Kubelets request their certificates and rotate them.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/kubelet-tls-bootstrapping/"
- id: "RM-1.2-15"
  words: CertificateSigningRequests are approved and signed, and clients can authenticate with the certificate.
  page: "roadmap 1.2"
