# Summaries of the sources that auth-access.yaml cites, each with its page or source file.
- id: "ACCESS:PROXY"
  words: An authenticating proxy with a certificate from the request header CA passes the user in headers. These headers are ignored from any other client.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#authenticating-proxy"
- id: "ACCESS:ISSUER"
  words: The API server publishes its issuer URL and the keys that verify ServiceAccount tokens, and ServiceAccounts may read both.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery"
- id: "ACCESS:OIDC"
  words: Tokens from a trusted OIDC issuer are verified with its published keys, and must have the configured audience.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#openid-connect-tokens"
- id: "ACCESS:CLAIMS"
  words: An AuthenticationConfiguration maps claims or CEL expressions to a user, and defines which tokens are rejected.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#using-authentication-configuration"
- id: "ACCESS:TOKEN-WEBHOOK"
  words: The API server can authenticate tokens by sending TokenReviews to a webhook. It caches the responses.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/authentication/#webhook-token-authentication"
- id: "ACCESS:WEBHOOK"
  words: The API server can authorize requests by sending SubjectAccessReviews to a webhook. It caches the responses.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/webhook/"
- id: "ACCESS:CONSTRAINED-IMPERSONATION"
  words: The verbs impersonate:MODE and impersonate-on:MODE:VERB define whom a user may impersonate, and for which requests.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/impersonation/mode.go"
- id: "UP:SA-10"
  words: The OIDC discovery document names the issuer and the keys that verify its tokens. ServiceAccounts may read both.
  page: "https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery"

# CertificateSigningRequests, their signers, and node bootstrapping.
- id: "UP:CSR-01"
  words: The required fields of a CertificateSigningRequest.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/certificates/validation/validation.go#validateCertificateSigningRequest"
- id: "UP:CSR-02"
  words: The API server records the requesting user, and the spec is immutable.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/certificates/certificates/strategy.go#PrepareForCreate"
- id: "UP:CSR-03"
  words: Approving and signing a request require the approve and sign verbs for its signer.
  page: "https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#authorization"
- id: "UP:CSR-04"
  words: An approval or denial is final.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/certificates/validation/validation.go#validateCertificateSigningRequestUpdate"
- id: "UP:CSR-05"
  words: status.certificate can be set only once.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/apis/certificates/validation/validation.go#validateCertificate"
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
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/certificates/signer/signer.go#duration"
- id: "UP:CSR-10"
  words: Only approved requests are signed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/certificates/signer/signer.go#handle"
- id: "UP:CSR-11"
  words: Old requests are deleted.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/certificates/cleaner/cleaner.go#handle"
- id: "UP:CSR-12"
  words: CertificateSigningRequests support a field selector on spec.signerName.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/certificates/certificates/strategy.go#SelectableFields"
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

# Summaries of the sources that api-audit.yaml cites, each with its page or source file.
- id: "AUDIT:LEVELS"
  words: The level of an audit rule (None, Metadata, Request or RequestResponse) sets how much is recorded. Each level includes the previous one.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy"
- id: "AUDIT:RULES"
  words: The first rule that matches a request applies. Requests that match no rule are not recorded.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy"
- id: "AUDIT:OMISSIONS"
  words: An audit policy can omit stages and managedFields.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/apis/audit/v1/types.go"
- id: "AUDIT:STAGES"
  words: An audit event is written when a request is received and when its response is complete. Long-running requests such as watches also get one when the response starts.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/"
- id: "AUDIT:EVENTS"
  words: An audit event records the user, the impersonated user, the request, the source IPs, the timestamps and the response status.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/audit/request.go"
- id: "AUDIT:REASONS"
  words: The annotations authorization.k8s.io/decision and authorization.k8s.io/reason say whether a request was allowed, and why.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/audit-annotations/"
- id: "AUDIT:LOGINS"
  words: A request that fails authentication has one audit event, at the stage ResponseStarted.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/authn_audit.go"
- id: "AUDIT:STANDARDS"
  words: Annotations with the prefix pod-security.kubernetes.io/ record the enforced standard and the violations of the audited standard.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/audit-annotations/"
- id: "AUDIT:POLICIES"
  words: ValidatingAdmissionPolicies add their own audit annotations, and record validation failures if a binding has the action Audit.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/policy/validating/dispatcher.go"
- id: "AUDIT:WEBHOOKS"
  words: Audit annotations record whether each mutating webhook changed the object, and its patch. Webhooks can add their own annotations.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/webhook/mutating/dispatcher.go"
- id: "AUDIT:PANIC"
  words: A request whose handler panics gets a final audit event at the stage Panic. This includes a proxied response that is aborted.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.0/pkg/endpoints/filters/audit.go"

# The Pod Security Standards.

- id: "PSS:LEVELS"
  words: Three levels, privileged, baseline and restricted, say which fields of a pod may have which values.
  page: "https://kubernetes.io/docs/concepts/security/pod-security-standards/"
- id: "PSS:LABELS"
  words: Labels of a namespace name a level and a version for each of the modes enforce, audit and warn.
  page: "https://kubernetes.io/docs/concepts/security/pod-security-admission/#pod-security-admission-labels-for-namespaces"
- id: "PSS:TEMPLATES"
  words: Workloads that violate a standard only cause a warning, but their pods are rejected.
  page: "https://kubernetes.io/docs/concepts/security/pod-security-admission/#workload-resources-and-pod-templates"
- id: "PSS:UPDATES"
  words: A pod update is evaluated if it changes an image or adds a container.
  page: "https://github.com/kubernetes/pod-security-admission/blob/v0.37.3/admission/admission.go (isSignificantPodUpdate)"
- id: "RM-8-01"
  words: "Pod Security Standards, security contexts, RBAC and the audit log."
  page: "roadmap 8"
