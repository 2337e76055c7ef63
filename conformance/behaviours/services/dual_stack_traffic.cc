// Connections on a cluster with IPv4 and IPv6: to pods, through Services, and past NetworkPolicies.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/behaviours/services/dual_stack.h"

namespace kp::conformance {

using client::kNetworkPolicies;
using client::kPods;
using client::kServices;

namespace {

Value Friend() { return Obj({{"friend", "yes"}}); }

// Its status, with both families.
Value Serve(Context& t, const Value& server) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, server);
  const Value status = AwaitReadyPod(t, NameOf(server))["status"];
  ExpectBothFamilies(t, status["podIPs"], "podIPs");
  ExpectBothFamilies(t, status["hostIPs"], "hostIPs");
  return status;
}

void ExpectAtAll(Context& t, const Value& addresses, int64_t port, const Names& expected, const std::string& what,
                 const Asker& asker = {}) {
  for (const std::string& address : AddressesIn(addresses)) {
    ExpectAnswers(t, At(address, std::to_string(port)), expected, what + " by " + FamilyOf(address), asker);
  }
}

// For the pods with these labels. `rule` is its only one.
Value Policy(const Value& labels, const std::string& type, const Value& rule) {
  return Named("policy").With("spec", Obj({{"podSelector", Obj({{"matchLabels", labels}})},
                                           {"policyTypes", Arr({type})},
                                           {type == "Egress" ? "egress" : "ingress", Arr({rule})}}));
}

Value PodsWith(const Value& labels) { return Arr({Obj({{"podSelector", Obj({{"matchLabels", labels}})}})}); }

}  // namespace

BEHAVIOUR("services/dual-stack/pods-reach-each-other-by-both-families") {
  const Value status = Serve(t, Server("web"));
  t.Cite("2542254950 ");
  for (const Value& node : t.MustList(client::kNodes)) {
    if (!node["spec"]["taints"].empty()) continue;
    const Asker asker{.spec = Obj({{"nodeName", NameOf(node)}})};
    ExpectAtAll(t, status["podIPs"], 80, {"web"}, "a pod of " + NameOf(node) + " reaches it", asker);
  }
}

BEHAVIOUR("services/dual-stack/both-addresses-of-a-service-lead-to-its-pods") {
  Serve(t, Server("a"));
  Serve(t, Server("b"));
  const Value ports = Arr({Obj({{"name", "tcp"}, {"port", 8080}, {"targetPort", 80}}),
                           Obj({{"name", "udp"}, {"port", 8080}, {"targetPort", 80}, {"protocol", "UDP"}})});
  const Value addresses =
      t.MustCreate(kServices, DualStackService("s").With({"spec", "ports"}, ports))["spec"]["clusterIPs"];
  ExpectBothFamilies(t, addresses, "clusterIPs");
  ExpectAtAll(t, addresses, 8080, {"a", "b"}, "both pods answer");
  ExpectAtAll(t, addresses, 8080, {"a", "b"}, "both pods answer datagrams", {.command = kSend});
}

BEHAVIOUR("services/dual-stack/node-ports-are-of-the-families-of-their-service") {
  const Value status = Serve(t, Server("web"));
  const auto node_port = [&](const Value& service) {
    return t.MustCreate(kServices, service.With({"spec", "type"}, "NodePort"))["spec"]["ports"][0]["nodePort"].AsInt();
  };
  const int64_t of_one = node_port(Service("one", Web()).With({"spec", "ipFamilies"}, Arr({"IPv6"})));
  ExpectAtAll(t, status["hostIPs"], node_port(DualStackService("both")), {"web"}, "the node port leads to the pod");
  for (const std::string& address : AddressesIn(status["hostIPs"])) {
    const std::string answer = FamilyOf(address) == "IPv6" ? "web" : kNobody;
    ExpectAtAll(t, Arr({address}), of_one, {answer}, answer + " answers at the node port of an IPv6 Service");
  }
}

BEHAVIOUR("services/dual-stack/host-ports-are-of-both-families") {
  const int64_t port = t.random().Between(10000, 29999);
  const Value ports = Arr({Obj({{"containerPort", 80}, {"hostPort", port}})});
  const Value status = Serve(t, Server("web", Obj({{"ports", ports}})));
  ExpectAtAll(t, status["hostIPs"], port, {"web"}, "the host port leads to the pod");
}

BEHAVIOUR("services/policies/keep-clients-out-in-both-families") {
  const Value addresses = Serve(t, Server("web"))["podIPs"];
  t.MustCreate(kNetworkPolicies, Policy(Web(), "Ingress", Obj({{"from", PodsWith(Friend())}})));
  ExpectAtAll(t, Arr({addresses[1]}), 80, {kNobody}, "strangers do not reach it");
  ExpectAtAll(t, addresses, 80, {"web"}, "friends reach it", {.labels = Friend()});
}

BEHAVIOUR("services/policies/keep-clients-in-in-both-families") {
  const Value named = Arr({Obj({{"name", "page"}, {"containerPort", 80}})});
  const Value web = Serve(t, Server("web", Obj({{"ports", named}})))["podIPs"];
  const Value other = Serve(t, WithLabels(Server("other"), Obj({{"app", "other"}})))["podIPs"];
  const Value rule = Obj({{"to", PodsWith(Web())}, {"ports", Arr({Obj({{"port", "page"}})})}});
  t.MustCreate(kNetworkPolicies, Policy(Friend(), "Egress", rule));
  ExpectAtAll(t, other, 80, {kNobody}, "the selected pod reaches no other one", {.labels = Friend()});
  ExpectAtAll(t, web, 80, {"web"}, "it reaches the named port", {.labels = Friend()});
}

BEHAVIOUR("services/policies/a-block-is-of-one-family") {
  std::vector<std::string> addresses = AddressesIn(Serve(t, Server("web"))["podIPs"]);
  if (FamilyOf(addresses[0]) == "IPv6") std::swap(addresses[0], addresses[1]);
  const auto to = [](const Value& block) { return Obj({{"to", Arr({Obj({{"ipBlock", block}})})}}); };
  const Asker selected{.labels = Friend()};
  t.MustCreate(kNetworkPolicies, Policy(Friend(), "Egress", to(Obj({{"cidr", "::/0"}}))));
  t.Cite("8d7f9207da bd11b2fa4c");
  ExpectAnswers(t, At(addresses[0], "80"), {kNobody}, "all of IPv6 is none of IPv4", selected);
  ExpectAnswers(t, At(addresses[1], "80"), {"web"}, "it has the pod's IPv6 address", selected);
  const Value except = to(Obj({{"cidr", "::/0"}, {"except", Arr({addresses[1] + "/128"})}}));
  t.MustPatch(kNetworkPolicies, "policy", client::PatchType::kMerge, Obj({{"spec", Obj({{"egress", Arr({except})}})}}));
  ExpectAnswers(t, At(addresses[1], "80"), {kNobody}, "unless that is an exception", selected);
}

}  // namespace kp::conformance
