// CertificateSigningRequests: who may ask, who decides, and what comes of it.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/auth/grants.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kCertificateSigningRequests;

namespace {

// The request with one bit of its signature turned.
std::string Tampered(const std::string& request_base64) {
  std::string pem = Base64Decode(request_base64).value_or("");
  const size_t begin = pem.find('\n') + 1;
  const size_t end = pem.find("-----END");
  std::string der = pem.substr(begin, end - begin);
  std::erase(der, '\n');
  der = Base64Decode(der).value_or("");
  der.back() = static_cast<char>(der.back() ^ 1);
  return Base64Encode(pem.substr(0, begin) + Base64Encode(der) + "\n" + pem.substr(end));
}

// A user who may write requests, and decide about them as far as roles for the resource go.
std::string NewClerk(Context& t) {
  const std::string user = NewUser(t, "clerk");
  const char* group = "certificates.k8s.io";
  GrantEverywhere(
      t, user,
      Arr({Rule({"create", "get", "update"}, {group}, {"certificatesigningrequests"}),
           Rule({"update"}, {group}, {"certificatesigningrequests/approval", "certificatesigningrequests/status"})}));
  AwaitMayGet(t, user, {kCertificateSigningRequests, "", "none", ""}, true, "the clerk may see requests");
  return user;
}

Value RightOn(std::string_view verb, std::string_view signer) {
  return Arr({Rule({verb}, {"certificates.k8s.io"}, {"signers"}).With("resourceNames", Arr({signer}))});
}

// Any certificate: the server does not compare it with the request.
std::string SomeCertificate(char seed) {
  constexpr char kFrom[] = "2025-01-01T00:00:00Z";
  const WallTime from = *ParseRfc3339(kFrom);
  return wire::AuthorityFromSeed(std::string(32, seed), "somebody", from, from + 10 * 365 * 24h).certificate_pem;
}

Value Signed(const Value& request, const std::string& certificate) {
  return request.With({"status", "certificate"}, Base64Encode(certificate));
}

}  // namespace

BEHAVIOUR("auth/certificates/request-must-be-whole") {
  const Value good = NewRequest(t, {.seconds = 600}).object;
  const auto refuse = [&](const Value& spec, std::string_view field) {
    const auto refusal = t.MustFail(t.Create(kCertificateSigningRequests, good.With("spec", spec)), 422, "Invalid");
    ExpectCause(t, refusal, field);
  };
  const Value& spec = good["spec"];
  t.Cite("3193082bfd dfd4fed263");
  refuse(spec.With("request", Base64Encode("no request")), "spec.request");
  refuse(spec.With("request", Tampered(spec["request"].str())), "spec.request");
  t.EndCitation();
  refuse(spec.With("usages", Value::EmptyArray()), "spec.usages");
  refuse(spec.With("usages", Arr({"dancing"})), "spec.usages[0]");
  t.Cite("2a1b05c285");
  refuse(spec.With("signerName", "somebody"), "spec.signerName");
  t.Cite("c592335b9d eb55388dec");
  refuse(spec.With("expirationSeconds", 599), "spec.expirationSeconds");
  t.Cite("3193082bfd c592335b9d dfd4fed263 eb55388dec fc0a3d0b83");
  t.MustCreate(kCertificateSigningRequests, good);
}

BEHAVIOUR("auth/certificates/request-names-its-writer") {
  const std::string user = NewClerk(t);
  Requested request = NewRequest(t, {});
  const Value forged = request.object["spec"].With("username", "somebody-else").With("groups", Arr({"rulers"}));
  Value made;
  t.As({.user = user, .groups = {"clerks"}},
       [&] { made = t.MustCreate(kCertificateSigningRequests, request.object.With("spec", forged)); });
  t.Cite("73c2851c0c 75224a34b0");
  t.ExpectEq(made["spec"]["username"], user, "spec.username");
  t.Cite("afaf4c350f");
  const Value& groups = made["spec"]["groups"];
  const auto names = [&](std::string_view group) {
    return std::ranges::any_of(groups.items(), [&](const Value& one) { return one.AsString() == group; });
  };
  t.Expect(names("clerks") && names("system:authenticated") && !names("rulers"), "spec.groups are the writer's");
  t.Cite("1e655f9e8c 75224a34b0");
  const Value changed = made.With({"spec", "username"}, "somebody-else").With({"spec", "usages"}, Arr({"any"}));
  (void)t.Update(kCertificateSigningRequests, changed);
  t.ExpectEq(t.MustGet(kCertificateSigningRequests, request.name)["spec"], made["spec"], "spec after an update");
}

BEHAVIOUR("auth/certificates/approval-needs-its-right") {
  const std::string user = NewClerk(t);
  const std::string name = Request(t, {.signer = kOwnSigner}).name;
  const auto approve = [&] {
    const Value request = t.MustGet(kCertificateSigningRequests, name);
    return t.Update(kCertificateSigningRequests, Decided(request, "Approved"), "approval");
  };
  t.Cite("bc61d51450");
  t.As({.user = user}, [&] { t.ExpectError(approve(), 403, "Forbidden", "not permitted to approve requests"); });
  GrantEverywhere(t, user, RightOn("approve", kOwnSigner));
  t.Cite("bc61d51450 e6584a9a53");
  t.As({.user = user}, [&] {
    t.Eventually("the user may approve", [&] {
      return approve().ok() || HasCondition(t.MustGet(kCertificateSigningRequests, name), "Approved", "True");
    });
  });
}

BEHAVIOUR("auth/certificates/signing-needs-its-right") {
  const std::string user = NewClerk(t);
  const std::string name = Request(t, {.signer = kOwnSigner}).name;
  Approve(t, name);
  const auto sign = [&] {
    const Value request = t.MustGet(kCertificateSigningRequests, name);
    return t.Update(kCertificateSigningRequests, Signed(request, SomeCertificate('a')), "status");
  };
  t.Cite("68381ebfd3");
  t.As({.user = user}, [&] { t.ExpectError(sign(), 403, "Forbidden", "not permitted to sign requests"); });
  GrantEverywhere(t, user, RightOn("sign", kOwnSigner));
  t.Cite("1567193129 68381ebfd3");
  t.As({.user = user}, [&] {
    t.Eventually("the user may sign", [&] {
      return sign().ok() || !t.MustGet(kCertificateSigningRequests, name)["status"]["certificate"].empty();
    });
  });
}

BEHAVIOUR("auth/certificates/decision-stands") {
  const std::string name = Request(t, {.signer = kOwnSigner}).name;
  const auto read = [&] { return t.MustGet(kCertificateSigningRequests, name); };
  const auto decide = [&](const Value& request) { return t.Update(kCertificateSigningRequests, request, "approval"); };
  t.ExpectError(decide(Decided(read(), "Approved", "False")), 422, "Invalid");
  t.Cite("fa1b583d9b");
  t.ExpectError(t.Update(kCertificateSigningRequests, Decided(read(), "Approved"), "status"), 422, "Invalid");
  Approve(t, name);
  t.EndCitation();
  const Value approved = read();
  t.Expect(!ConditionOf(approved, "Approved")["lastUpdateTime"].empty(), "the condition has a time");
  t.Cite("d233d291f4");
  t.ExpectInvalid(decide(Decided(approved, "Denied")), "status.conditions", "Denied");
  t.EndCitation();
  t.ExpectInvalid(decide(approved.With({"status", "conditions"}, Value::EmptyArray())), "status.conditions",
                  "may not remove a condition");
  t.ExpectEq(read()["status"], approved["status"], "the status after the refusals");
}

BEHAVIOUR("auth/certificates/certificate-is-set-once") {
  const std::string name = Request(t, {.signer = kOwnSigner}).name;
  Approve(t, name);
  const auto sign = [&](const std::string& certificate) {
    const Value request = t.MustGet(kCertificateSigningRequests, name);
    return t.Update(kCertificateSigningRequests, Signed(request, certificate), "status");
  };
  t.Cite("68b3da45e1 9191f40721");
  t.ExpectError(sign("no certificate"), 422, "Invalid");
  t.Cite("6fa088fd70 897f268c43 9191f40721 9eded1bfbb");
  t.Must(sign(SomeCertificate('a')), "sign");
  t.Cite("6fa088fd70 897f268c43 99ca709aeb 9eded1bfbb");
  t.ExpectInvalid(sign(SomeCertificate('b')), "status.certificate", "may not modify existing certificate");
  t.ExpectEq(CertificateIn(t.MustGet(kCertificateSigningRequests, name)), SomeCertificate('a'), "the certificate");
}

BEHAVIOUR("auth/certificates/nobody-asks-to-be-administrator") {
  const Value request = NewRequest(t, {.names = {.common_name = "ann", .organizations = {"system:masters"}}}).object;
  t.Cite("856608951e cfd9f200f7");
  t.ExpectError(t.Create(kCertificateSigningRequests, request), 403, "Forbidden", "system:masters");
}

BEHAVIOUR("auth/certificates/are-listed-by-signer") {
  t.Cite("0a25ff58ad");
  const std::string mine = Request(t, {.signer = kOwnSigner}).name;
  t.EndCitation();
  const std::string other = Request(t, {}).name;
  const auto listed =
      t.MustList(kCertificateSigningRequests, {.field_selector = std::string("spec.signerName=") + kOwnSigner});
  const auto has = [&](const std::string& name) {
    return std::ranges::any_of(listed, [&](const Value& request) { return NameOf(request) == name; });
  };
  t.Expect(has(mine), "the signer's request is listed");
  t.Expect(!has(other), "that of another signer is not");
}

BEHAVIOUR("auth/certificates/approval-and-status-are-parts-of-it") {
  const std::string name = Request(t, {.signer = kOwnSigner}).name;
  const std::string uid = UidOf(t.MustGet(kCertificateSigningRequests, name));
  const auto patch = [&](const Value& status, const std::string& part) {
    const Value change = Obj({{"metadata", Obj({{"annotations", Obj({{part, "patched"}})}})}, {"status", status}});
    return t.Must(t.Patch(kCertificateSigningRequests, name, client::PatchType::kMerge, change, part), "patch " + part);
  };
  for (const char* part : {"approval", "status"}) {
    t.ExpectEq(UidOf(t.Must(t.Get(kCertificateSigningRequests, name, part), "read it")), uid, "whose part it is");
  }
  const Value condition = Obj({{"type", "Checked"}, {"status", "True"}, {"reason", "Tested"}});
  Value request = patch(Obj({{"conditions", Arr({condition})}}), "approval");
  t.ExpectEq(request["status"]["conditions"].size(), size_t{1}, "conditions after the patch");
  t.Cite("750bd45219");
  request = t.Must(t.Update(kCertificateSigningRequests, Decided(request, "Approved"), "approval"), "approve");
  t.ExpectEq(request["status"]["conditions"].size(), size_t{2}, "conditions after the update");
  t.Cite("93fe542bc9");
  request = patch(Obj({{"certificate", Base64Encode(SomeCertificate('a'))}}), "status");
  t.ExpectEq(CertificateIn(request), SomeCertificate('a'), "the certificate after the patch");
  t.EndCitation();
  const Value done = Decided(request, "StatusUpdate");
  request = t.Must(t.Update(kCertificateSigningRequests, done, "status"), "update the status");
  t.Expect(HasCondition(request, "StatusUpdate", "True"), "the status has what was written");
  for (const char* part : {"approval", "status"}) {
    t.ExpectEq(request["metadata"]["annotations"][part], "patched", "the annotation that came with it");
  }
}

}  // namespace kp::conformance
