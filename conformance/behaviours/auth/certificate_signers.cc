// The signers that every cluster has: what they sign, for how long, and what becomes of requests.
#include <algorithm>
#include <optional>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/auth/grants.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/cluster/remote_cluster.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kCertificateSigningRequests;

namespace {

wire::RequestedNames NodeNames(const std::string& node) {
  return {.common_name = "system:node:" + node, .organizations = {"system:nodes"}};
}

bool IsIssued(Context& t, const std::string& name) {
  return !t.MustGet(kCertificateSigningRequests, name)["status"]["certificate"].empty();
}

bool IsApproved(Context& t, const std::string& name) {
  return HasCondition(t.MustGet(kCertificateSigningRequests, name), "Approved", "True");
}

wire::CertificateRequest ClaimsOf(Context& t, const std::string& pem) {
  const auto claims = wire::ReadClaims(pem);
  t.Expect(claims.ok(), "the certificate can be read");
  return claims->subject;
}

// Whom the server takes the holder of the certificate for: the answer to a SelfSubjectReview, or the refusal.
Context::ApiResult WhoIs(Context& t, const wire::Credential& credential) {
  auto* login = dynamic_cast<fixtures::CertificateLogin*>(&t.cluster());
  if (login == nullptr) t.NotApplicable("this cluster takes no client certificates");
  auto client = login->ClientWith(credential);
  if (!client.ok()) t.NotApplicable(client.status().message());
  const client::Resource who{"authentication.k8s.io", "v1", "selfsubjectreviews", false};
  return fixtures::AwaitResponse(t.cluster(), 30s, [&](auto done) {
    (*client)->Create({who, "", "", ""}, Obj({}), {}, done);
  });
}

// A proxy that terminates TLS keeps client certificates from the API server. It rarely has a certificate of the
// cluster's CA.
bool MayBeBehindProxy(Context& t) {
  const auto* remote = dynamic_cast<fixtures::RemoteCluster*>(&t.cluster());
  if (!IsRemote(t) || remote == nullptr) return false;
  const Value map = t.EventuallyObject(client::kConfigMaps, "kube-root-ca.crt", "the cluster's CA is published",
                                       [](const Value&) { return true; });
  // The end of a certificate is its signature.
  const std::string& trusted = remote->trusted_ca_pem();
  const std::string published = map["data"]["ca.crt"].str();
  constexpr size_t kCompared = 80;
  for (size_t end = 0; (end = published.find("-----END", end + 1)) != std::string::npos;) {
    if (end > kCompared && trusted.find(published.substr(end - kCompared, kCompared)) != std::string::npos)
      return false;
  }
  return true;
}

// The answer to a SelfSubjectReview with a certificate that the cluster has issued.
Value AwaitLogin(Context& t, const wire::Credential& credential) {
  Context::ApiResult who = WhoIs(t, credential);
  if (!who.ok() && MayBeBehindProxy(t)) {
    t.NotApplicable(reports::Inferred("authenticating-proxy",
                                      "a client certificate is refused, and the kubeconfig has another CA than the "
                                      "cluster, so a proxy may hide client certificates: " +
                                          who.error().ToString()));
  }
  try {
    t.Eventually("the certificate is accepted", [&] { return who.ok() || (who = WhoIs(t, credential)).ok(); });
  } catch (TestEnd& end) {
    end.message += "\nlast response: " + who.error().ToString();
    throw;
  }
  return *who;
}

wire::Credential CredentialOf(Context& t, const Wanted& wanted) {
  const Requested request = Request(t, wanted);
  Approve(t, request.name);
  return {.certificate_pem = CertificateIn(AwaitCertificate(t, request.name)), .key_pem = request.key_pem};
}

// The holder of a certificate for `names` is that user, in exactly its organizations and system:authenticated.
void ExpectIdentity(Context& t, const wire::RequestedNames& names) {
  const Value info = AwaitLogin(t, CredentialOf(t, {.names = names, .seconds = 600}))["status"]["userInfo"];
  t.ExpectEq(info["username"], names.common_name, "the user");
  std::set<std::string> expected(names.organizations.begin(), names.organizations.end());
  expected.insert("system:authenticated");
  std::set<std::string> groups;
  for (const Value& group : info["groups"].items()) groups.insert(group.str());
  t.Expect(groups == expected, "the groups are those of the certificate, not " + api::ToJson(info["groups"]));
}

}  // namespace

BEHAVIOUR("auth/certificates/approved-request-gives-a-login") {
  const std::string user = NewUser(t);
  t.Cite("2fc08a8ba2 897f268c43 d80f6ad3a2 e9c5cecf47 f4d0622acf");
  const wire::Credential credential =
      CredentialOf(t, {.names = {.common_name = user, .organizations = {"readers"}}, .seconds = 3600});
  t.Cite("2fc08a8ba2 6b00a3a6a5 897f268c43 89a2339906 d80f6ad3a2 e9c5cecf47 ee8affe5c6 f4d0622acf f9eaacc454");
  const Value info = AwaitLogin(t, credential)["status"]["userInfo"];
  t.Cite(
      "12c580708c 2fc08a8ba2 44b56bc9d6 6b00a3a6a5 897f268c43 89a2339906 92c97c4766 afbbe5fafd d80f6ad3a2 e9c5cecf47 "
      "ee8affe5c6 f4d0622acf f9eaacc454");
  t.ExpectEq(info["username"], user, "the user");
  t.Cite("12c580708c 2ab6fa818d 44b56bc9d6 92c97c4766 afbbe5fafd f30a0dae65");
  const bool in_group =
      std::ranges::any_of(info["groups"].items(), [](const Value& group) { return group.AsString() == "readers"; });
  t.Expect(in_group, "the user is in the group that the certificate names");
  t.Cite("7b5218e3a4 8f3daca18a 9782ba0923");
  ExpectIdentity(t, {.common_name = "Ada " + user, .organizations = {"Readers", "Cooks", "Poets"}});
  ExpectIdentity(t, {.common_name = "Ada " + user, .organizations = {"Poets", "Readers", "Cooks"}});
  t.Cite("5be25a63b7");
  ExpectIdentity(t, {.common_name = user});
  t.Cite("cca5afbce3");
  ExpectIdentity(t, NodeNames(t.UniqueName("node") + "/g42"));
}

BEHAVIOUR("auth/certificates/login-ends-with-its-certificate") {
  const Requested request = Request(t, {.names = {.common_name = NewUser(t)}, .seconds = 600});
  Approve(t, request.name);
  const wire::Credential credential{.certificate_pem = CertificateIn(AwaitCertificate(t, request.name)),
                                    .key_pem = request.key_pem};
  AwaitLogin(t, credential);
  t.MustDelete(kCertificateSigningRequests, request.name);
  t.Sleep(8min);
  t.Cite("c907714097");
  t.InTime([&] { AwaitLogin(t, credential); });
  t.Sleep(3min);
  const Context::ApiResult late = WhoIs(t, credential);
  t.Expect(!late.ok(), "the certificate is refused after 11 minutes");
}

BEHAVIOUR("auth/certificates/last-as-long-as-asked") {
  const WallTime before = t.cluster().env().Wall();
  t.Cite("09be75bb86 4f94a5dd70 68b3da45e1 8b4dacc720 9d676080b3");
  const wire::CertificateRequest asked = ClaimsOf(t, CredentialOf(t, {.seconds = 3600}).certificate_pem);
  t.EndCitation();
  const wire::CertificateRequest usual = ClaimsOf(t, CredentialOf(t, {}).certificate_pem);
  const wire::CertificateRequest longest = ClaimsOf(t, CredentialOf(t, {.seconds = 2'000'000'000}).certificate_pem);
  if (IsRemote(t) && usual.not_after <= t.cluster().env().Wall() + 1h) {
    t.NotApplicable(reports::Inferred(
        "cluster-signing-duration",
        "a certificate lasts at most an hour, as with a short --cluster-signing-duration of the controller manager"));
  }
  t.Cite("2f1bf7e734 581130d880 a13d0fd109 d847338a07");
  t.InTime([&] {
    t.Expect(asked.not_after >= before + 59min && asked.not_after <= before + 62min, "an hour, as asked");
    t.Expect(asked.not_before <= before, "clocks that are behind accept it, too");
  });
  t.Cite("a13d0fd109");
  t.Expect(usual.not_after > asked.not_after, "it lasts longer where nothing is asked");
  t.Cite("2f1bf7e734 50f6622d45 a13d0fd109");
  t.Expect(longest.not_after <= usual.not_after + 10min, "nobody gets more than what is usual");
}

BEHAVIOUR("auth/certificates/nothing-comes-without-approval") {
  const std::string pending = Request(t, {}).name;
  const std::string denied = Request(t, {}).name;
  const std::string unknown = Request(t, {.signer = kOwnSigner}).name;
  Approve(t, unknown);
  t.Cite("02dfcd0b80 423fa6f6d2 4bbc10eb84 6eb560ad8e ee22e1ba3d f374407aa1");
  t.Eventually("one request is denied", [&] {
    const Value request = t.MustGet(kCertificateSigningRequests, denied);
    return HasCondition(request, "Denied", "True") ||
           t.Update(kCertificateSigningRequests, Decided(request, "Denied"), "approval").ok();
  });
  t.Cite(
      "02dfcd0b80 2a1b05c285 38783200c6 423fa6f6d2 4bbc10eb84 6eb560ad8e 71e2e27cdf c0a4b7e75e cac592be32 d608d5cc95 "
      "d9413949cd ee22e1ba3d f374407aa1 fa1b583d9b");
  // By then the signers have seen the others.
  CredentialOf(t, {});
  t.Cite(
      "02dfcd0b80 2a1b05c285 38783200c6 423fa6f6d2 4bbc10eb84 6eb560ad8e 71e2e27cdf c0a4b7e75e cac592be32 d608d5cc95 "
      "d9413949cd ee22e1ba3d f374407aa1");
  t.Always("no request has a certificate that is pending, denied or for an unknown signer",
           [&] { return !IsIssued(t, pending) && !IsIssued(t, denied) && !IsIssued(t, unknown); });
}

BEHAVIOUR("auth/certificates/unfitting-request-fails") {
  const std::vector<std::string> client = {"digital signature", "client auth"};
  const std::vector<std::string> server = {"digital signature", "server auth"};
  wire::RequestedNames served = NodeNames("a");
  served.dns_names = {"a"};
  wire::RequestedNames stranger = served;
  stranger.organizations = {"others"};
  const std::pair<const char*, Wanted> unfitting[] = {
      {"a client certificate for a server", {.usages = {"client auth", "server auth"}}},
      {"a client certificate for nothing", {.usages = {"digital signature"}}},
      {"a kubelet's with DNS names", {kKubeletSigner, served, client}},
      {"a kubelet's that is not a node's", {kKubeletSigner, {.common_name = "ann"}, client}},
      {"a kubelet's for other usages", {kKubeletSigner, NodeNames("a"), {"client auth"}}},
      {"a server's without names", {kServingSigner, NodeNames("a"), server}},
      {"a server's of another group", {kServingSigner, stranger, server}},
      {"a server's for clients", {kServingSigner, served, client}},
  };
  t.Step("each of the three signers signs a fitting request");
  t.Cite("08f21df56d 36701b9256 5c3e223494 953e7c0d94 c6f02f02b3");
  for (const Wanted& fitting : {Wanted{}, {kKubeletSigner, NodeNames("a"), client}, {kServingSigner, served, server}}) {
    CredentialOf(t, fitting);
  }
  t.EndCitation();
  std::vector<std::string> names;
  for (const auto& [what, wanted] : unfitting) {
    names.push_back(Request(t, wanted).name);
    Approve(t, names.back());
  }
  t.Cite("02dfcd0b80 5c3e223494 7f8dcfcefe 953e7c0d94 b84b761381 ce922e043a daf769231f f374407aa1");
  for (size_t i = 0; i < names.size(); ++i) {
    const Value request =
        t.EventuallyObject(kCertificateSigningRequests, names[i], std::string(unfitting[i].first) + " fails",
                           [](const Value& object) { return HasCondition(object, "Failed", "True"); });
    t.ExpectEq(ConditionOf(request, "Failed")["reason"], "SignerValidationFailure", "the reason");
    t.Expect(request["status"]["certificate"].empty(), std::string(unfitting[i].first) + " is not signed");
  }
}

BEHAVIOUR("auth/certificates/kubelets-are-approved-by-their-rights") {
  const std::string node = t.UniqueName("node");
  const std::string user = "system:node:" + node;
  const Value writes = Arr({Rule({"create", "get"}, {"certificates.k8s.io"}, {"certificatesigningrequests"})});
  const std::string other = NewUser(t, "installer");
  for (const std::string& one : {user, other}) {
    GrantEverywhere(t, one, writes);
    AwaitMayGet(t, one, {kCertificateSigningRequests, "", "none", ""}, true, "the user may write requests");
  }
  const std::vector<std::string> usages = {"digital signature", "client auth"};
  const auto ask = [&](const std::string& as, const Wanted& wanted) {
    std::string name;
    // Without any group, an impersonated node joins system:nodes since 1.36, to which kubeadm gives this right.
    t.As({.user = as, .groups = {"system:authenticated"}}, [&] { name = Request(t, wanted).name; });
    return name;
  };
  const std::string own = ask(user, {kKubeletSigner, NodeNames(node), usages});
  const std::string foreign = ask(other, {kKubeletSigner, NodeNames(node), usages});
  t.Cite("269ef5f876 3c93decce4 9691629d8e 9bcbb409fa cee46ca51c");
  t.Always("nothing is approved without a right", [&] { return !IsApproved(t, own) && !IsApproved(t, foreign); });
  const std::string roles = "system:certificates.k8s.io:certificatesigningrequests:";
  BindEverywhere(t, user, roles + "selfnodeclient");
  t.Cite("02e0d798e3 190f6fc85f 1980645c06 269ef5f876 3c93decce4 9691629d8e 9bcbb409fa cee46ca51c f27da9ac30");
  t.Eventually(
      "the node's own request is approved", [&] { return IsApproved(t, own); }, 60s);
  t.Cite("190f6fc85f 269ef5f876 3c93decce4 9691629d8e 9bcbb409fa cee46ca51c");
  AwaitCertificate(t, own);
  t.Cite("269ef5f876 3c93decce4 9691629d8e 9bcbb409fa cee46ca51c");
  t.Expect(!IsApproved(t, foreign), "the request of somebody else for it is not");
  BindEverywhere(t, other, roles + "nodeclient");
  t.Eventually(
      "with the right for any node, it is", [&] { return IsApproved(t, foreign); }, 60s);
  t.EndCitation();
  wire::RequestedNames served = NodeNames(node);
  served.dns_names = {node};
  const std::string serving = ask(user, {kServingSigner, served, {"digital signature", "server auth"}});
  t.Cite("36701b9256 f06d22f375");
  // Many clusters have an add-on that approves these. The controller manager's own approvals have this message.
  t.Always("a certificate for the node's port awaits a person", [&] {
    const Value request = t.MustGet(kCertificateSigningRequests, serving);
    const Value& approval = ConditionOf(request, "Approved");
    return approval.is_null() || (IsRemote(t) && !approval["message"].AsString().starts_with("Auto approving "));
  });
}

BEHAVIOUR("auth/certificates/only-what-fits-a-kubelet-is-approved") {
  const std::string user = NewUser(t, "installer");
  BindEverywhere(t, user, "system:certificates.k8s.io:certificatesigningrequests:nodeclient");
  GrantEverywhere(t, user, Arr({Rule({"create", "get"}, {"certificates.k8s.io"}, {"certificatesigningrequests"})}));
  AwaitMayGet(t, user, {kCertificateSigningRequests, "", "none", ""}, true, "the user may write requests");
  const auto ask = [&](const Wanted& wanted) {
    std::string name;
    t.As({.user = user}, [&] { name = Request(t, wanted).name; });
    return name;
  };
  const wire::RequestedNames names = NodeNames(t.UniqueName("node"));
  wire::RequestedNames with_host = names;
  with_host.dns_names = {"example.com"};
  const std::vector<std::string> usages = {"digital signature", "client auth"};
  std::vector<std::string> unfit;
  for (const Wanted& wanted :
       {Wanted{kKubeletSigner, {.common_name = names.common_name}, usages},
        Wanted{kKubeletSigner, {.common_name = "ann", .organizations = names.organizations}, usages},
        Wanted{kKubeletSigner, with_host, usages},
        Wanted{kKubeletSigner, names, {"digital signature", "client auth", "server auth"}}}) {
    unfit.push_back(ask(wanted));
  }
  const std::string fit = ask({kKubeletSigner, names, usages});
  t.Eventually(
      "the request that fits is approved", [&] { return IsApproved(t, fit); }, 60s);
  t.Always("no other is",
           [&] { return std::ranges::none_of(unfit, [&](const std::string& name) { return IsApproved(t, name); }); });
}

BEHAVIOUR("auth/certificates/old-requests-are-deleted") {
  const std::string issued = Request(t, {.seconds = 36000}).name;
  const std::string pending = Request(t, {}).name;
  Approve(t, issued);
  AwaitCertificate(t, issued);
  const Requested denied = Request(t, {});
  t.Must(t.Update(kCertificateSigningRequests, Decided(denied.object, "Denied"), "approval"), "deny a request");
  const std::string failed = Request(t, {.usages = {"server auth"}}).name;
  Approve(t, failed);
  t.EventuallyObject(kCertificateSigningRequests, failed, "it fails",
                     [](const Value& request) { return HasCondition(request, "Failed", "True"); });
  const auto expect_decided = [&](bool exists) {
    const auto is_there = [&](const std::string& name) { return t.Get(kCertificateSigningRequests, name).ok(); };
    t.Cite("80bfceeeb6 cfcebe7b09");
    t.ExpectEq(is_there(issued), exists, "the issued request exists");
    t.Cite("e7c4ce766d");
    t.ExpectEq(is_there(denied.name), exists, "the denied request exists");
    t.Cite("8b3c29234c");
    t.ExpectEq(is_there(failed), exists, "the failed request exists");
  };
  t.Sleep(50min);
  expect_decided(/*exists=*/true);
  // Kubernetes looks for old requests once an hour.
  t.Sleep(75min);
  expect_decided(/*exists=*/false);
  t.EndCitation();
  t.MustGet(kCertificateSigningRequests, pending);
  t.Step("a request whose certificate has expired goes before its hour is over");
  t.Sleep(25min);
  const std::string expiring = Request(t, {.seconds = 600}).name;
  Approve(t, expiring);
  AwaitCertificate(t, expiring);
  t.Cite("38a2ed1002");
  t.EventuallyGone(kCertificateSigningRequests, expiring, 50min);
}

BEHAVIOUR("auth/trust-bundles/cluster-publishes-its-root") {
  const Value roots = t.EventuallyObject(client::kConfigMaps, "kube-root-ca.crt", "the namespace has the root",
                                         [](const Value& object) { return object["data"].Has("ca.crt"); });
  const client::ListOptions ours{.field_selector = "spec.signerName=kubernetes.io/kube-apiserver-serving"};
  t.Eventually("one trust bundle has the cluster's root certificate", [&] {
    const std::vector<Value> bundles = t.MustList(client::kClusterTrustBundles, ours);
    return bundles.size() == 1 && bundles[0]["spec"]["trustBundle"] == roots["data"]["ca.crt"];
  });
}

}  // namespace kp::conformance
