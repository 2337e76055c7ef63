// NetworkPolicies: who may connect to whom. Pods ask others for their page.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"

namespace kp::conformance {

using client::kNetworkPolicies;
using client::kPods;

namespace {

Value Friend() { return Obj({{"friend", "yes"}}); }
Value Select(const Value& labels) { return Obj({{"matchLabels", labels}}); }
Value PodsWith(const Value& labels) { return Obj({{"podSelector", Select(labels)}}); }

// For the pods with these labels; empty: all. `rules` are those of `type`.
Value Policy(std::string_view name, const Value& labels, const std::string& type, const Value& rules) {
  return Named(name).With("spec", Obj({{"podSelector", labels.empty() ? Value::EmptyObject() : Select(labels)},
                                       {"policyTypes", Arr({type})},
                                       {type == "Egress" ? "egress" : "ingress", rules}}));
}

// Nobody may connect to any pod of the namespace.
void Close(Context& t) { t.MustCreate(kNetworkPolicies, Policy("closed", {}, "Ingress", Value::EmptyArray())); }

std::string AddressOf(Context& t, std::string_view pod) { return AwaitReadyPod(t, pod)["status"]["podIP"].str(); }

std::string Serve(Context& t, std::string_view name, const Value& container = Value::EmptyObject()) {
  t.MustCreate(kPods, Server(name, container));
  return At(AddressOf(t, name), "80");
}

}  // namespace

BEHAVIOUR("services/policies/close-the-pods-they-select") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  t.MustCreate(kPods, WithLabels(Server("open"), Obj({{"app", "open"}})));
  const std::string open = At(AddressOf(t, "open"), "80");
  t.Cite("13fff1f4ad 5c3e2c2b93 b727fb470d e001e11ef7");
  ExpectAnswers(t, web, {"web"}, "without a policy everybody may connect");
  t.Cite("13fff1f4ad 5c3e2c2b93 ae7cc9f5aa b727fb470d e001e11ef7");
  t.MustCreate(kNetworkPolicies, Policy("closed", Web(), "Ingress", Value::EmptyArray()));
  t.Cite("13fff1f4ad 2d5b5ce179 5c3e2c2b93 ae7cc9f5aa b727fb470d e001e11ef7");
  ExpectAnswers(t, web, {kNobody}, "nobody reaches the selected pod");
  t.Cite("13fff1f4ad 5c3e2c2b93 ae7cc9f5aa b727fb470d e001e11ef7");
  ExpectAnswers(t, open, {"open"}, "the other pod stays open");
  t.Cite("13fff1f4ad 5c3e2c2b93 e001e11ef7");
  t.MustDelete(kNetworkPolicies, "closed");
  ExpectAnswers(t, web, {"web"}, "without the policy everybody may connect again");
}

BEHAVIOUR("services/policies/allow-pods-by-their-labels") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  const Value rule = Obj({{"from", Arr({PodsWith(Friend())})}});
  t.MustCreate(kNetworkPolicies, Policy("friends", Web(), "Ingress", Arr({rule})));
  t.Cite("b784fdae33");
  ExpectAnswers(t, web, {kNobody}, "strangers do not reach it");
  ExpectAnswers(t, web, {"web"}, "friends do", {.labels = Friend()});
}

BEHAVIOUR("services/policies/allow-namespaces-by-their-labels") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  const Value peer = Obj({{"namespaceSelector", Select(Friend())}, {"podSelector", Select(Friend())}});
  t.Cite("7d3c86c727");
  t.MustCreate(kNetworkPolicies, Policy("friends", Web(), "Ingress", Arr({Obj({{"from", Arr({peer})}})})));
  t.Cite("7d3c86c727 d13a759a92");
  ExpectAnswers(t, web, {kNobody}, "the namespace has not the label", {.labels = Friend()});
  const auto label = [&](const Value& value) {
    const Value labels = Obj({{"metadata", Obj({{"labels", Obj({{"friend", value}})}})}});
    t.MustPatch(client::kNamespaces, t.ns(), client::PatchType::kMerge, labels);
  };
  label("yes");
  ExpectAnswers(t, web, {"web"}, "with the label its friends reach the pod", {.labels = Friend()});
  ExpectAnswers(t, web, {kNobody}, "others of the namespace do not");
  label(Value());
  ExpectAnswers(t, web, {kNobody}, "without it nobody does again", {.labels = Friend()});
}

BEHAVIOUR("services/policies/add-up") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  Close(t);
  t.Cite("35f4c8718a 39bf0ca154 61e07b8dc3 69ffeda1ae b727fb470d b7dc820bf7");
  ExpectAnswers(t, web, {kNobody}, "a policy without rules allows nobody", {.labels = Friend()});
  t.Cite("35f4c8718a 39bf0ca154 61e07b8dc3 b727fb470d");
  const Value rule = Obj({{"from", Arr({PodsWith(Friend())})}});
  t.MustCreate(kNetworkPolicies, Policy("friends", Web(), "Ingress", Arr({rule})));
  t.Cite("0db664c2f8 35f4c8718a 39bf0ca154 61e07b8dc3 b727fb470d");
  ExpectAnswers(t, web, {"web"}, "what another policy allows is allowed", {.labels = Friend()});
  t.Cite("35f4c8718a 39bf0ca154 61e07b8dc3 b727fb470d");
  ExpectAnswers(t, web, {kNobody}, "strangers still do not reach it");
  t.MustCreate(kNetworkPolicies, Policy("all", Web(), "Ingress", Arr({Value::EmptyObject()})));
  ExpectAnswers(t, web, {"web"}, "an empty rule allows everybody");
}

BEHAVIOUR("services/policies/are-about-ports") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web", Obj({{"ports", Arr({Obj({{"name", "page"}, {"containerPort", 80}})})}}));
  const auto allow = [&](const Value& port) {
    const Value spec = Obj({{"ingress", Arr({Obj({{"ports", Arr({port})}})})}});
    t.MustPatch(kNetworkPolicies, "closed", client::PatchType::kMerge, Obj({{"spec", spec}}));
  };
  Close(t);
  ExpectAnswers(t, web, {kNobody}, "all ports are closed");
  allow(Obj({{"port", 80}}));
  t.Cite("62a6177e20 c951e8fae2");
  ExpectAnswers(t, web, {"web"}, "port 80 is open");
  ExpectAnswers(t, web, {kNobody}, "but not for datagrams", {.command = kSend});
  allow(Obj({{"port", 81}}));
  ExpectAnswers(t, web, {kNobody}, "another port is");
  allow(Obj({{"port", "page"}}));
  ExpectAnswers(t, web, {"web"}, "the port has this name");
  t.EndCitation();
  allow(Obj({{"port", 81}, {"endPort", 90}}));
  t.Cite("61de4c7689");
  ExpectAnswers(t, web, {kNobody}, "the range begins behind it");
  allow(Obj({{"port", 79}, {"endPort", 80}}));
  ExpectAnswers(t, web, {"web"}, "the range ends with it");
  t.EndCitation();
  allow(Obj({{"protocol", "UDP"}}));
  ExpectAnswers(t, web, {"web"}, "all ports are open for datagrams", {.command = kSend});
  ExpectAnswers(t, web, {kNobody}, "and none for connections");
}

BEHAVIOUR("services/policies/say-where-pods-may-connect-to") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  t.MustCreate(kPods, WithLabels(Server("other"), Obj({{"app", "other"}})));
  const std::string other = At(AddressOf(t, "other"), "80");
  const Value rule = Obj({{"to", Arr({PodsWith(Web())})}, {"ports", Arr({Obj({{"port", 80}})})}});
  t.Cite("ae7cc9f5aa");
  t.MustCreate(kNetworkPolicies, Policy("only-web", Friend(), "Egress", Arr({rule})));
  t.Cite("4ecdf6a59f ae7cc9f5aa");
  ExpectAnswers(t, other, {kNobody}, "the selected pod reaches no other one", {.labels = Friend()});
  ExpectAnswers(t, web, {"web"}, "it reaches what is allowed", {.labels = Friend()});
  ExpectAnswers(t, other, {"other"}, "others connect as before");
}

BEHAVIOUR("services/policies/allow-what-is-behind-a-service") {
  t.KeepContainersAlive();
  Serve(t, "web");
  t.MustCreate(client::kServices,
               Service("s", Web()).With({"spec", "ports"}, Arr({Obj({{"port", 8080}, {"targetPort", 80}})})));
  const std::string host = At(t.MustGet(client::kServices, "s")["spec"]["clusterIP"].str(), "8080");
  t.Cite("3e783d8e6e fcede105dc");
  ExpectAnswers(t, host, {"web"}, "the service leads to the pod");
  t.EndCitation();
  const Value rule = Obj({{"to", Arr({PodsWith(Web())})}, {"ports", Arr({Obj({{"port", 80}})})}});
  t.MustCreate(kNetworkPolicies, Policy("only-web", Friend(), "Egress", Arr({rule})));
  ExpectAnswers(t, host, {"web"}, "the policy names the port of the pod", {.labels = Friend()});
}

BEHAVIOUR("services/policies/ask-both-sides") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  Close(t);
  t.MustCreate(kNetworkPolicies, Policy("out", Friend(), "Egress", Arr({Value::EmptyObject()})));
  ExpectAnswers(t, web, {kNobody}, "the client may, the server may not", {.labels = Friend()});
  t.MustCreate(kNetworkPolicies, Policy("in", Web(), "Ingress", Arr({Value::EmptyObject()})));
  ExpectAnswers(t, web, {"web"}, "both may", {.labels = Friend()});
  t.MustDelete(kNetworkPolicies, "out");
  t.MustCreate(kNetworkPolicies, Policy("silent", Friend(), "Egress", Value::EmptyArray()));
  ExpectAnswers(t, web, {kNobody}, "the server may, the client may not", {.labels = Friend()});
}

BEHAVIOUR("services/policies/follow-the-labels-of-pods") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  const auto label = [&](const Value& app) {
    const Value labels = Obj({{"metadata", Obj({{"labels", Obj({{"app", app}})}})}});
    t.MustPatch(kPods, "web", client::PatchType::kMerge, labels);
  };
  t.MustCreate(kNetworkPolicies, Policy("closed", Web(), "Ingress", Value::EmptyArray()));
  t.Cite("ecd05ee18f");
  ExpectAnswers(t, web, {kNobody}, "the policy selects the pod");
  label("free");
  ExpectAnswers(t, web, {"web"}, "with another label it does not");
  label("web");
  ExpectAnswers(t, web, {kNobody}, "with the old one it does again");
}

BEHAVIOUR("services/policies/leave-no-old-permission-behind") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  const Asker client{.spec = Obj({{"nodeName", t.MustGet(kPods, "web")["spec"]["nodeName"]}}), .labels = Friend()};
  const auto label = [&](const client::Resource& resource, const std::string& name, const char* key,
                         const Value& value) {
    t.MustPatch(resource, name, client::PatchType::kMerge, Value().With({"metadata", "labels", key}, value));
  };
  label(client::kNamespaces, t.ns(), "friend", "yes");
  const Value peer = PodsWith(Web()).With("namespaceSelector", Select(Friend()));
  t.MustCreate(kNetworkPolicies, Policy("only-web", Friend(), "Egress", Arr({Obj({{"to", Arr({peer})}})})));
  for (const bool of_pod : {true, false}) {
    const auto set = [&](const char* value) {
      of_pod ? label(kPods, "web", "app", value) : label(client::kNamespaces, t.ns(), "friend", value);
    };
    ExpectAnswers(t, web, {"web"}, "the policy allows the destination", client);
    set("other");
    ExpectAnswers(t, web, {kNobody}, of_pod ? "the pod has lost its label" : "the namespace has lost its label",
                  client);
    set(of_pod ? "web" : "yes");
  }
}

BEHAVIOUR("services/policies/leave-the-own-node-out") {
  t.KeepContainersAlive();
  Close(t);
  const std::string web = Serve(t, "web");  // its node asks whether it is ready
  const Value node = t.MustGet(kPods, "web")["spec"]["nodeName"];
  t.Cite("61e07b8dc3 b727fb470d");
  ExpectAnswers(t, web, {"web"}, "the pod's node reaches it",
                {.spec = Obj({{"nodeName", node}, {"hostNetwork", true}})});
  ExpectAnswers(t, web, {kNobody}, "pods of that node do not", {.spec = Obj({{"nodeName", node}})});
}

BEHAVIOUR("services/policies/know-addresses-with-exceptions") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  const std::string address = web.substr(0, web.rfind(':'));
  const auto to = [&](const Value& block) { return Arr({Obj({{"to", Arr({Obj({{"ipBlock", block}})})}})}); };
  t.Cite("7d3c86c727");
  t.MustCreate(kNetworkPolicies, Policy("out", Friend(), "Egress", to(Obj({{"cidr", "0.0.0.0/0"}}))));
  t.Cite("1d5f0e4f6f 7d3c86c727");
  ExpectAnswers(t, web, {"web"}, "all addresses are allowed", {.labels = Friend()});
  const Value except = Obj({{"cidr", "0.0.0.0/0"}, {"except", Arr({address + "/32"})}});
  t.MustPatch(kNetworkPolicies, "out", client::PatchType::kMerge, Obj({{"spec", Obj({{"egress", to(except)}})}}));
  ExpectAnswers(t, web, {kNobody}, "all but this one are", {.labels = Friend()});
}

BEHAVIOUR("services/policies/let-replies-pass") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  t.MustCreate(kNetworkPolicies, Policy("mute", Web(), "Egress", Value::EmptyArray()));
  t.MustCreate(kNetworkPolicies, Policy("deaf", Friend(), "Ingress", Value::EmptyArray()));
  // The effect of this one shows that the node has heard of the earlier ones.
  t.MustCreate(kNetworkPolicies,
               Policy("friends", Web(), "Ingress", Arr({Obj({{"from", Arr({PodsWith(Friend())})}})})));
  ExpectAnswers(t, web, {kNobody}, "the policies are in force");
  ExpectAnswers(t, web, {"web"}, "the reply arrives", {.labels = Friend()});
  ExpectAnswers(t, web, {"web"}, "so does a datagram's", {.command = kSend, .labels = Friend()});
}

BEHAVIOUR("services/policies/hold-from-the-first-connection") {
  t.KeepContainersAlive();
  const std::string web = Serve(t, "web");
  // All clients run on one node, which is known to have the policy.
  const Value node = t.MustGet(kPods, "web")["spec"]["nodeName"];
  const Asker client{.spec = Obj({{"nodeName", node}}), .labels = Friend()};
  ExpectAnswers(t, web, {"web"}, "without the policy a client connects", client);
  t.MustCreate(kNetworkPolicies, Policy("mute", Friend(), "Egress", Value::EmptyArray()));
  ExpectAnswers(t, web, {kNobody}, "the policy is in force", client);
  const Value pod = WithLabels(WithPolicy(Pod("new"), "Never"), Friend()).With({"spec", "nodeName"}, node);
  t.MustCreate(kPods, pod.With({"spec", "initContainers"}, Arr({Container("first", {"tell", kGet, web})})));
  const auto end_of = [](const Value& now) { return StatusOf(now, "first")["state"]["terminated"]; };
  const Value asked = t.EventuallyObject(kPods, "new", "its init container has asked",
                                         [&](const Value& now) { return !end_of(now).is_null(); });
  t.Expect(!end_of(asked)["message"].str().starts_with("200"), "a new pod's first connection does not get through");
}

}  // namespace kp::conformance
