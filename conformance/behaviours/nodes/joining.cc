// Nodes that join by a token and renew their certificates.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "reference/api/views/node.h"

namespace kp::conformance {

using client::kCertificateSigningRequests;
using client::kNodes;

namespace {

// The node that has joined by a token: it asked for its certificate under another name than its own.
std::string JoinedNode(Context& t) {
  std::string node;
  t.Eventually("a node has asked for a certificate with a token", [&] {
    for (const Value& request : t.MustList(kCertificateSigningRequests)) {
      if (!request["spec"]["username"].AsString().starts_with("system:bootstrap:")) continue;
      const auto names = wire::ReadClaims(CertificateIn(request));
      if (names.ok()) node = names->subject.common_name.substr(std::string_view("system:node:").size());
    }
    return !node.empty();
  });
  return node;
}

// Requests of the node itself, with a certificate.
std::set<std::string> IssuedTo(Context& t, const std::string& node, std::string_view signer) {
  std::set<std::string> issued;
  const client::ListOptions of_signer{.field_selector = "spec.signerName=" + std::string(signer)};
  for (const Value& request : t.MustList(kCertificateSigningRequests, of_signer)) {
    const bool own = request["spec"]["username"].AsString() == "system:node:" + node;
    if (own && !CertificateIn(request).empty()) issued.insert(NameOf(request));
  }
  return issued;
}

bool IsReady(Context& t, const std::string& node) { return api::NodeView(t.MustGet(kNodes, node)).IsReady(); }

}  // namespace

BEHAVIOUR("nodes/joining/a-token-is-enough") {
  const std::string node = JoinedNode(t);
  t.Eventually("the node is Ready", [&] { return IsReady(t, node); });
  t.MustCreate(client::kPods, Pod("a").With({"spec", "nodeName"}, node));
  t.EventuallyObject(client::kPods, "a", "a pod runs on it",
                     [](const Value& pod) { return HasCondition(pod, "Ready", "True"); });
}

BEHAVIOUR("nodes/joining/renews-its-certificate-in-time") {
  const std::string node = JoinedNode(t);
  std::set<std::string> renewed;
  t.Cite("20c8bb7257 ba2cbe0813");
  // Its certificates are good for 20 minutes.
  for (int minutes = 0; minutes < 50; minutes += 10) {
    t.Sleep(10min);
    t.Eventually("the node is Ready", [&] { return IsReady(t, node); });
    renewed.merge(IssuedTo(t, node, kKubeletSigner));
  }
  t.Expect(renewed.size() >= 2, "it has renewed its certificate twice in 50 minutes");
  t.EndCitation();
  t.MustCreate(client::kPods, Pod("a").With({"spec", "nodeName"}, node));
  t.EventuallyObject(client::kPods, "a", "a pod runs on it",
                     [](const Value& pod) { return HasCondition(pod, "Ready", "True"); });
}

BEHAVIOUR("nodes/joining/asks-for-the-certificate-of-its-port") {
  const std::string node = JoinedNode(t);
  Value asked;
  t.Cite("20c8bb7257");
  t.Eventually("the node asks for a certificate for its port", [&] {
    for (const Value& request : t.MustList(kCertificateSigningRequests)) {
      if (request["spec"]["signerName"].AsString() == kServingSigner) asked = request;
    }
    return !asked.is_null();
  });
  t.ExpectEq(asked["spec"]["username"], "system:node:" + node, "who asks");
  t.EndCitation();
  Approve(t, NameOf(asked));
  t.Cite("190f6fc85f 20c8bb7257 86b1c519ad");
  const auto claims = wire::ReadClaims(CertificateIn(AwaitCertificate(t, NameOf(asked))));
  t.Expect(claims.ok() && claims->subject.server, "the certificate is for a server");
  t.EndCitation();
  for (const Value& address : api::NodeView(t.MustGet(kNodes, node)).Addresses()) {
    const std::vector<std::string>& names = claims->subject.names;
    const std::string text = address["address"].str();
    t.Expect(std::ranges::find(names, text) != names.end(), "the certificate names " + text);
  }
  t.MustCreate(client::kPods, Pod("a").With({"spec", "nodeName"}, node));
  t.Cite("190f6fc85f 20c8bb7257 86b1c519ad");
  t.Eventually("the API server reads logs from the node", [&] {
    const auto log = t.Raw("GET", client::PathOf({client::kPods, t.ns(), "a", "log"}));
    return log.ok() && log->status == 200;
  });
}

}  // namespace kp::conformance
