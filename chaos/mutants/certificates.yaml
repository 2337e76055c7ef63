# Requests for certificates, their signers, and nodes that join.
- name: csr-signature-is-not-checked
  breaks: a request for a certificate needs no signature by its key
  by: [auth/certificates/request-must-be-whole]
  in: reference/wire/signing_request.cc
  replace: const bool is_signed = key != nullptr && X509_REQ_verify(request.get(), key) == 1;
  with: const bool is_signed = key != nullptr;

- name: csr-names-whom-it-likes
  breaks: a request for a certificate keeps the groups that its writer claims
  by: [auth/certificates/request-names-its-writer]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  replace: if (!user->groups.empty()) spec = spec.With("groups", TextsOf(user->groups));
  with: if (!object["spec"]["groups"].is_null()) spec = spec.With("groups", object["spec"]["groups"]);

- name: csr-anybody-approves
  breaks: the right to approve for a signer is not asked for
  by: [auth/certificates/approval-needs-its-right]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  replace: if (MayActForSigner(context, "approve", signer)) return {};
  with: if (context.user != nullptr) return {};

- name: csr-anybody-signs
  breaks: the right to sign for a signer is not asked for
  by: [auth/certificates/signing-needs-its-right]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  replace: if (MayActForSigner(context, "sign", signer)) return {};
  with: if (context.user != nullptr) return {};

- name: csr-approval-can-be-taken-back
  breaks: an approved request becomes one that nobody has decided
  by: [auth/certificates/decision-stands]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  function: void CheckKept(
  replace: "{\"Approved\", \"Denied\", \"Failed\"}"
  with: "{\"Denied\", \"Failed\"}"

- name: csr-certificate-can-be-replaced
  breaks: a signer may set another certificate
  by: [auth/certificates/certificate-is-set-once]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  replace: if (!old.empty()) certificate.Forbidden("updates may not modify existing certificate content");

- name: csr-makes-administrators
  breaks: a client certificate may be for the group system:masters
  by: [auth/certificates/nobody-asks-to-be-administrator]
  in: reference/apiserver/kinds/certificates/signing_request.cc
  replace: if (std::ranges::find(groups, kMastersGroup) == groups.end()) return object;
  with: if (groups.size() < 9) return object;

- name: certificate-has-no-subject
  breaks: a certificate does not name whom the request names
  by: [auth/certificates/approved-request-gives-a-login]
  in: reference/wire/issue.cc
  replace: X509_set_subject_name(certificate.get(), X509_REQ_get_subject_name(request->get()));

- name: certificate-lasts-too-long
  breaks: certificates are valid for ten days more than they should
  by: [auth/certificates/login-ends-with-its-certificate, auth/certificates/last-as-long-as-asked]
  in: reference/controllers/certificate_signing.cc
  replace: .not_after = life->until
  with: .not_after = life->until + 240h

- name: csr-signed-without-approval
  breaks: requests are signed that nobody has approved
  by: [auth/certificates/nothing-comes-without-approval]
  in: reference/controllers/certificate_signing.cc
  replace: "!request.IsApproved() || request.IsDenied() ||"
  with: "request.IsAbsent() ||"

- name: csr-signers-take-all
  breaks: signers demand nothing of the names and usages in a request
  by: [auth/certificates/unfitting-request-fails]
  in: reference/controllers/certificate_signing.cc
  replace: const std::string objection = ObjectionTo(request.SignerName(), *names, request.Usages());
  with: const std::string objection;

- name: csr-kubelets-need-no-right
  breaks: the certificate of a node is approved whoever asks for it
  by: [auth/certificates/kubelets-are-approved-by-their-rights]
  in: reference/controllers/certificate_approval.cc
  replace: if (!is_self) plan.guards.emplace_back(UserMay{QuestionOf(request, kAny)});

- name: csr-stays-for-ever
  breaks: old requests for certificates are not deleted
  by: [auth/certificates/old-requests-are-deleted]
  in: reference/controllers/certificate_cleaner.cc
  replace: plan.writes.push_back(Write::DeleteThis(resource, object));

- name: trust-bundle-is-not-published
  breaks: there is no trust bundle with the cluster's root certificate
  by: [auth/trust-bundles/cluster-publishes-its-root]
  in: reference/controllers/trust_bundle_publisher.cc
  replace: if (there.is_null()) {
  with: if (there.is_null() && roots_.empty()) {

- name: bootstrap-token-needs-no-secret
  breaks: the public half of a bootstrap token is enough to log in
  by: [auth/bootstrap-tokens/log-in]
  in: reference/apiserver/auth/authn.cc
  replace: HmacSha256(token.id, known.Secret()) == HmacSha256(token.id, token.secret) &&

- name: bootstrap-token-stays
  breaks: Secrets of bootstrap tokens that have expired are not deleted
  by: [auth/bootstrap-tokens/end-in-time]
  in: reference/controllers/bootstrap_tokens.cc
  replace: plan.writes.push_back(Write::DeleteThis(kSecrets, token.object()));

- name: bootstrap-signature-leaves-its-header-out
  breaks: the signature of cluster-info does not cover its header
  by: [auth/bootstrap-tokens/sign-the-cluster-info]
  in: reference/controllers/bootstrap_tokens.cc
  replace: HmacSha256(secret, header + "." + Base64UrlEncode(content))
  with: HmacSha256(secret, Base64UrlEncode(content))

- name: bootstrap-token-has-another-name
  breaks: whoever logs in with a bootstrap token is not named for it
  by: [auth/bootstrap-tokens/log-in, nodes/joining/a-token-is-enough]
  in: reference/apiserver/auth/authn.cc
  replace: .name = "system:bootstrap:" + token.id
  with: .name = "system:token:" + token.id

- name: kubelet-renews-too-late
  breaks: a kubelet renews its certificate when it has expired
  by: [nodes/joining/renews-its-certificate-in-time]
  in: reference/kubelet/certificates/own_certificate.cc
  replace: return from + 7 * tenth
  with: return from + 17 * tenth

- name: kubelet-port-certificate-has-no-address
  breaks: the certificate of a kubelet's port does not name the address that the API server dials
  by: [nodes/joining/asks-for-the-certificate-of-its-port]
  in: reference/kubelet/certificates/node_certificates.cc
  replace: options.names.ip_addresses = options_.addresses;

- name: csr-signer-is-not-selected
  breaks: requests for certificates are not found by their signer
  by: [auth/certificates/are-listed-by-signer]
  in: reference/apiserver/rest/selection.cc
  function: std::string_view FieldOf(
  insert: if (label == "spec.signerName") return {};
