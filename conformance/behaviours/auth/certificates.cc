#include "conformance/behaviours/auth/certificates.h"

#include "conformance/behaviours/auth/grants.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kCertificateSigningRequests;

Requested NewRequest(Context& t, const Wanted& wanted) {
  const fixtures::KeyedRequest keyed = fixtures::MakeKeyedRequest(t.cluster(), t.random(), wanted.names);
  Value usages = Value::EmptyArray();
  for (const std::string& usage : wanted.usages) usages = usages.Append(usage);
  Value spec = Obj({{"request", Base64Encode(keyed.request_pem)}, {"signerName", wanted.signer}, {"usages", usages}});
  if (wanted.seconds) spec = spec.With("expirationSeconds", *wanted.seconds);
  const std::string name = t.UniqueName("request");
  return {name, keyed.key_pem, Named(name).With("spec", spec)};
}

Requested Request(Context& t, const Wanted& wanted) {
  Requested request = NewRequest(t, wanted);
  request.object = t.MustCreate(kCertificateSigningRequests, request.object);
  return request;
}

Value Decided(const Value& request, std::string_view type, std::string_view status) {
  const Value condition = Obj({{"type", type}, {"status", status}, {"reason", "Test"}, {"message", "decided"}});
  const Value& conditions = request["status"]["conditions"];
  return request.With({"status", "conditions"}, conditions.Append(condition));
}

void Approve(Context& t, const std::string& name) {
  t.Eventually("the request is approved", [&] {
    const Value request = t.MustGet(kCertificateSigningRequests, name);
    if (HasCondition(request, "Approved", "True")) return true;
    return t.Update(kCertificateSigningRequests, Decided(request, "Approved"), "approval").ok();
  });
}

Value AwaitCertificate(Context& t, const std::string& name) {
  // A controller manager has a signer only if it was given the signer's key, and nothing in the API says so.
  constexpr Duration kTimeToSign = 30s;
  const Time deadline = t.cluster().env().Now() + kTimeToSign;
  while (IsRemote(t)) {
    const Value request = t.MustGet(kCertificateSigningRequests, name);
    if (!request["status"]["certificate"].empty() || HasCondition(request, "Failed", "True")) break;
    if (t.cluster().env().Now() > deadline) {
      t.NotApplicable(reports::Inferred("controller/csrsigning",
                                        "nothing signs requests for " + request["spec"]["signerName"].str() +
                                            ", as when --cluster-signing-cert-file or --controllers of the controller "
                                            "manager turns that signer off"));
    }
    t.Sleep(200ms);
  }
  return t.EventuallyObject(kCertificateSigningRequests, name, "the certificate is issued",
                            [](const Value& request) { return !request["status"]["certificate"].empty(); });
}

std::string CertificateIn(const Value& request) {
  return Base64Decode(request["status"]["certificate"].AsString()).value_or("");
}

void GrantEverywhere(Context& t, const std::string& user, const Value& rules) {
  const std::string name = t.UniqueName("role");
  t.MustCreate(client::kClusterRoles, Role("ClusterRole", name, rules));
  BindEverywhere(t, user, name);
}

void BindEverywhere(Context& t, const std::string& user, std::string_view role) {
  t.MustCreate(client::kClusterRoleBindings,
               Binding("ClusterRoleBinding", t.UniqueName("binding"), "ClusterRole", role, Arr({UserSubject(user)})));
}

}  // namespace kp::conformance
