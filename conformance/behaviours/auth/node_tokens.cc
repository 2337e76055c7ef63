// ServiceAccount tokens that name a node.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {
namespace {

std::string TokenBoundTo(Context& t, const Value& object, std::string_view kind) {
  const Value to = Obj({{"apiVersion", "v1"}, {"kind", kind}, {"name", NameOf(object)}, {"uid", UidOf(object)}});
  return RequestToken(t, "default", Obj({{"boundObjectRef", to}}))["status"]["token"].str();
}

void ExpectNamed(Context& t, const Value& review, const std::string& kind, const Value& object) {
  const std::string prefix = "authentication.kubernetes.io/" + kind;
  t.ExpectEq(review["user"]["extra"][prefix + "-name"], Arr({NameOf(object)}), prefix + "-name");
  t.ExpectEq(review["user"]["extra"][prefix + "-uid"], Arr({UidOf(object)}), prefix + "-uid");
}

}  // namespace

BEHAVIOUR("auth/token/of-a-pod-names-its-node") {
  const Value node = OpenNodes(t, 1)[0];
  t.MustCreate(client::kPods, PodOnOneOf("p", {node}));
  AwaitBound(t, "p");
  const Value pod = t.MustGet(client::kPods, "p");
  t.Cite("00677f405b 014c31e5d8 2d8f07907d");
  const Value review = ReviewToken(t, TokenBoundTo(t, pod, "Pod"));
  ExpectNamed(t, review, "pod", pod);
  t.Cite("00677f405b 2d8f07907d e080091df8");
  ExpectNamed(t, review, "node", node);
}

BEHAVIOUR("auth/token/bound-to-a-node-dies-with-it") {
  const Value node = t.MustGet(client::kNodes, BareNode(t));
  const std::string token = TokenBoundTo(t, node, "Node");
  t.Cite("1a66461c31 5040f04622 b064cfce1d");
  ExpectNamed(t, ReviewToken(t, token), "node", node);
  t.Cite("5040f04622 d937840448 ecef7bd129");
  t.MustDelete(client::kNodes, NameOf(node));
  t.Eventually("the token is rejected", [&] { return !ReviewToken(t, token)["authenticated"].AsBool(); });
}

}  // namespace kp::conformance
