// The connections from new client pods to three server pods in two namespaces, under generated NetworkPolicies.
// Between two clients, a policy or the labels of a server or a namespace change.
#include <algorithm>

#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/properties/selected_labels.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr Rule kReachable{
    "A connection succeeds if, and only if, both of its ends allow it. A pod allows all connections of a direction "
    "unless a policy of that type selects it, and otherwise those that match a peer and a port of one of their rules.",
    "concepts/services-networking/network-policies/#the-two-sorts-of-pod-isolation",
    "83c9b4d1d4 2675cc69c1 66ca2b4178 d66601af95 1cf5f85163 422b05fa42 a22937b72d a13ed93480 a62a260019 ff9effa271 "
    "e97a9a326f ca27b04938 3f78fa870a 4ad48487ab ab9f0c8389 d59030d538 6864363d9b 30113d2bc4 5f67d3a408 6f4c1887b0 "
    "dcd5f5e846 05c1893434 e0b649d40b b40b0d25c9 4bc5f8df1a e27f20f4c4 be95fce3ec 5dee59fd29 69377741c1 fd6a65d3ec "
    "75d61d0312 5d97422e73 42a1292fda 63ff6a7497 fbd3cd8cee cd2cc0025c 38e88647a7 a21bf08812 ebe7784d25 6322a757d0 "
    "327d526b5c 474b81231c 669d2b1539 48b6bea95c"};
constexpr Rule kPolicyTypes{"policyTypes defaults to Ingress, and also to Egress if the policy has egress rules.",
                            "concepts/services-networking/network-policies/#networkpolicy-resource", "788b3e06d8"};
constexpr int kLowPort = 8080;  // the servers listen on this port and on the next one
constexpr char kTeamLabel[] = "kubeproof.test/team";
constexpr const char* kServerLabels[] = {"{a: x}", "{a: z, b: x}", "{a: x, b: x}"};

struct PolicyWorld {
  std::vector<Value> namespaces;
  std::vector<Value> servers;
  Value teams = Value::EmptyObject();  // the label kTeamLabel of each namespace that has it
  // Other network plugins need not support endPort, nor apply an ipBlock to the addresses of pods.
  bool is_bundled = false;
};

struct Connection {
  size_t server = 0;
  int port = 0;
  std::string protocol;
};

enum Permission : unsigned char { kDenied, kUnspecified, kAllowed };
Permission AllowedIf(bool holds) { return holds ? kAllowed : kDenied; }

Value DrawPodSelector(Draw& draw) {
  return draw.Pick("podSelector", {Yaml("{}"), Yaml("{}"), Yaml("{matchLabels: {a: x}}"), Yaml("{matchLabels: {a: z}}"),
                                   Yaml("{matchLabels: {a: x, b: x}}"),
                                   Yaml("{matchExpressions: [{key: a, operator: In, values: [x, z]}]}"),
                                   Yaml("{matchExpressions: [{key: a, operator: NotIn, values: [x]}]}"),
                                   Yaml("{matchExpressions: [{key: b, operator: DoesNotExist}]}"),
                                   Yaml("{matchLabels: {a: x}, matchExpressions: [{key: b, operator: Exists}]}")});
}

// "first" and "second" stand for the namespaces, and the numbers of a block for the addresses of the servers.
Value DrawPeer(Draw& draw) {
  const std::string kind = draw.Text("kind", {"pods", "namespaces", "both", "ipBlock"});
  Value peer;
  if (kind == "ipBlock") {
    const Value cidr = draw.Pick("cidr", {"all", "all", "all", 0, 2, "documentation"});
    return peer.With("ipBlock", Obj({{"cidr", cidr},
                                     {"except", cidr == Value("all") ? draw.Subset("except", {0, 1, 2}) : Value()}}));
  }
  if (kind != "namespaces") peer = peer.With("podSelector", DrawPodSelector(draw));
  if (kind == "pods") return peer;
  return peer.With("namespaceSelector",
                   draw.Pick("namespaceSelector", {"all", "first", "second", "not first", "team", "team"}));
}

Value DrawPolicyPort(Draw& draw) {
  Value port = Value::EmptyObject();
  draw.Set(port, "protocol", {nullptr, nullptr, "TCP", "UDP", "UDP", "SCTP"});
  draw.Set(port, "port", {nullptr, kLowPort - 1, kLowPort, kLowPort + 1, "page", "page", "gram"});
  if (!port["port"].is_int() || !draw.Flag("range")) return port;
  return port.With("endPort", port["port"].AsInt() + draw.Between("length", 0, 2));
}

Value DrawNetworkPolicy(Draw& draw) {
  Value spec = Obj({{"podSelector", DrawPodSelector(draw)}});
  draw.Set(spec, "policyTypes", {nullptr, Yaml("[Ingress]"), Yaml("[Egress]"), Yaml("[Ingress, Egress]")});
  for (const std::string direction : {"ingress", "egress"}) {
    spec = spec.With(direction, draw.List(direction, 0, 3, [&](Draw& inner) {
      return Obj({{direction == "ingress" ? "from" : "to", inner.List("peers", 0, 2, DrawPeer)},
                  {"ports", inner.List("ports", 0, 2, DrawPolicyPort)}});
    }));
  }
  return Obj({{"namespace", draw.Pick("namespace", {0, 0, 1})}, {"spec", spec}});
}

// It has one rule with one peer, so that a change of labels is likely to decide a connection.
Value DrawNarrowPolicy(Draw& draw) {
  const bool is_egress = draw.Flag("egress");
  const Value rule = Obj({{is_egress ? "to" : "from", Arr({DrawPeer(draw)})}});
  const Value spec = Obj({{"podSelector", Value::EmptyObject()},
                          {"policyTypes", Arr({is_egress ? "Egress" : "Ingress"})},
                          {is_egress ? "egress" : "ingress", Arr({rule})}});
  return Obj({{"namespace", 0}, {"spec", spec}});
}

Value DrawPodLabels(Draw& draw) {
  Value labels = Value::EmptyObject();
  draw.Set(labels, "a", {"x", "z", nullptr});
  draw.Set(labels, "b", {nullptr, "x"});
  return labels;
}

Value DrawPolicyChange(Draw& draw) {
  const std::string what = draw.Text("do", {"relabel", "relabel", "relabel", "team", "edit", "delete"});
  const Value change = Obj({{"do", what}, {"number", draw.Between("number", 0, 1)}});
  if (what == "relabel")
    return change.With("labels", Arr({draw.One("0", DrawPodLabels), draw.One("1", DrawPodLabels)}));
  return what == "edit" ? change.With("spec", DrawNetworkPolicy(draw)["spec"]) : change;
}

Value DrawPolicies(Draw& draw) {
  const auto client = [](Draw& inner) {
    return Obj({{"namespace", inner.Pick("namespace", {0, 0, 1})},
                {"labels", DrawPodLabels(inner)},
                {"first-labels", inner.Maybe("first-labels", DrawPodLabels)},
                {"before", inner.One("before", DrawPolicyChange)}});
  };
  return Obj({{"team", draw.Subset("team", {0, 1})},
              {"policies", draw.Flag("is-narrow", 3) ? Arr({draw.One("narrow", DrawNarrowPolicy)})
                                                     : draw.List("policies", 1, 3, DrawNetworkPolicy)},
              {"clients", draw.List("clients", 1, 3, client)}});
}

std::string BlockOf(const Value& drawn, const PolicyWorld& world) {
  const std::string address = world.servers[static_cast<size_t>(drawn.AsInt())]["status"]["podIP"].str();
  const bool is_v4 = address.find(':') == std::string::npos;
  if (drawn.is_int()) return address + (is_v4 ? "/32" : "/128");
  if (drawn == Value("all")) return is_v4 ? "0.0.0.0/0" : "::/0";
  return is_v4 ? "192.0.2.0/24" : "2001:db8:ffff::/48";
}

Value PeerObject(Value peer, const PolicyWorld& world) {
  if (const Value block = peer["ipBlock"]; !block.is_null()) {
    Value except = Value::EmptyArray();
    for (const Value& each : block["except"].items()) except = except.Append(BlockOf(each, world));
    return peer.With("ipBlock", Obj({{"cidr", BlockOf(block["cidr"], world)}, {"except", except}}));
  }
  const std::string which = peer["namespaceSelector"].str();
  if (which.empty()) return peer;
  const Value& name = world.namespaces[which == "second" ? 1 : 0];
  const Value other = Obj({{"key", "kubernetes.io/metadata.name"}, {"operator", "NotIn"}, {"values", Arr({name})}});
  if (which == "not first") return peer.With("namespaceSelector", Obj({{"matchExpressions", Arr({other})}}));
  if (which == "team") return peer.With("namespaceSelector", Value().With({"matchLabels", kTeamLabel}, name));
  if (which == "all") return peer.With("namespaceSelector", Value::EmptyObject());
  return peer.With("namespaceSelector", Value().With({"matchLabels", "kubernetes.io/metadata.name"}, name));
}

Value PolicySpec(Value spec, const PolicyWorld& world) {
  for (const auto& [direction, key] : {std::pair{"ingress", "from"}, std::pair{"egress", "to"}}) {
    for (size_t i = 0; i < spec[direction].size(); ++i) {
      Value peers = Value::EmptyArray();
      for (const Value& peer : spec[direction][i][key].items()) peers = peers.Append(PeerObject(peer, world));
      spec = spec.With(direction, spec[direction].WithItem(i, spec[direction][i].With(key, peers)));
    }
  }
  return spec;
}

Permission ByPeer(const Value& peer, const Value& policy, const Value& pod, const PolicyWorld& world) {
  if (const Value& block = peer["ipBlock"]; !block.is_null()) {
    const auto is_pod = [&](const Value& cidr) { return cidr.str().starts_with(pod["status"]["podIP"].str() + "/"); };
    const bool contains = is_pod(block["cidr"]) || block["cidr"].str().ends_with("/0");
    if (!contains || std::ranges::any_of(block["except"].items(), is_pod)) return kDenied;
    return world.is_bundled ? kAllowed : kUnspecified;
  }
  const Value& ns = pod["metadata"]["namespace"];
  const Value labels = Obj({{"kubernetes.io/metadata.name", ns}, {kTeamLabel, world.teams[ns.AsString()]}});
  const bool is_in_scope = peer.Has("namespaceSelector") ? AreSelectedLabels(labels, peer["namespaceSelector"])
                                                         : ns == policy["metadata"]["namespace"];
  return AllowedIf(is_in_scope && AreSelectedLabels(pod["metadata"]["labels"], peer["podSelector"]));
}

Permission ByPort(const Value& port, const Connection& connection, const PolicyWorld& world) {
  if (port["protocol"].AsString("TCP") != connection.protocol) return kDenied;
  if (!port.Has("port") || port["port"] == Value(connection.port)) return kAllowed;
  if (port["port"].AsInt() < connection.port && connection.port <= port["endPort"].AsInt()) {
    return world.is_bundled ? kAllowed : kUnspecified;
  }
  for (const Value& own :
       ContainerOf(world.servers[connection.server], "c" + std::to_string(connection.port))["ports"].items()) {
    if (own["name"] == port["port"]) return own["protocol"].str() == connection.protocol ? kAllowed : kUnspecified;
  }
  return kDenied;
}

// The decision of the end `pod`, whose peer is `other`.
Permission ByEnd(const std::vector<Value>& policies, const std::string& type, const Value& pod, const Value& other,
                 const Connection& connection, const PolicyWorld& world) {
  std::optional<Permission> best;
  for (const Value& policy : policies) {
    const Value& spec = policy["spec"];
    if (policy["metadata"]["namespace"] != pod["metadata"]["namespace"] ||
        std::ranges::count(spec["policyTypes"].items(), Value(type)) == 0 ||
        !AreSelectedLabels(pod["metadata"]["labels"], spec["podSelector"])) {
      continue;
    }
    best = best.value_or(kDenied);
    for (const Value& rule : spec[type == "Ingress" ? "ingress" : "egress"].items()) {
      const Value& peers = rule[type == "Ingress" ? "from" : "to"];
      Permission by_peers = AllowedIf(peers.empty());
      Permission by_ports = AllowedIf(rule["ports"].empty());
      for (const Value& peer : peers.items()) by_peers = std::max(by_peers, ByPeer(peer, policy, other, world));
      for (const Value& port : rule["ports"].items()) by_ports = std::max(by_ports, ByPort(port, connection, world));
      best = std::max(*best, std::min(by_peers, by_ports));
    }
  }
  return best.value_or(kAllowed);
}

Value RelabelPod(Context& t, const std::string& name, const Value& labels) {
  const Value patch = Obj({{"a", labels["a"]}, {"b", labels["b"]}});
  return t.MustPatch(client::kPods, name, client::PatchType::kMerge, Obj({{"metadata", Obj({{"labels", patch}})}}));
}

// Runs a pod with a container for each connection, and returns it when these have ended.
Value RunClient(Context& t, const Value& client, const std::vector<Connection>& connections, const PolicyWorld& world) {
  Value containers;
  for (const Connection& each : connections) {
    const std::string target = At(world.servers[each.server]["status"]["podIP"].str(), std::to_string(each.port));
    // A new pod may be isolated before its rules allow anything, so it tries several times.
    containers = containers.Append(
        Container("c" + std::to_string(containers.size()),
                  {"tell", "repeat", world.is_bundled ? "1" : "20", each.protocol == "TCP" ? kGet : kSend, target}));
  }
  const client::ObjectRef ref{client::kPods, client["metadata"]["namespace"].str(), t.UniqueName("client"), ""};
  // Only in the simulator is a pause certain to outlast a change of the labels.
  const bool changes = !client["metadata"]["first-labels"].is_null() && ref.ns == t.ns() &&
                       t.cluster().backend() == fixtures::Backend::kSim;
  Value pod = WithPolicy(Pod(ref.name, client["metadata"][changes ? "first-labels" : "labels"]), "Never");
  if (changes) pod = pod.With({"spec", "initContainers"}, Arr({Container("pause", {"sleep", "2"})}));
  t.Must(t.CreateAt({ref.resource, ref.ns, "", ""}, pod.With({"spec", "containers"}, containers)), "create a client");
  if (changes) {
    t.EventuallyObject(client::kPods, ref.name, "it has an address",
                       [](const Value& now) { return now["status"].Has("podIP"); });
    RelabelPod(t, ref.name, client["metadata"]["labels"]);
  }
  Value ended;
  t.Eventually("the client has tried all connections", [&] {
    ended = t.Must(t.GetAt(ref), "get a client");
    return HasPhase(ended, "Succeeded") || HasPhase(ended, "Failed");
  });
  t.Must(t.DeleteAt(ref), "delete a client");
  return ended;
}

bool WasAnswered(const Value& client, size_t connection) {
  return StatusOf(client, "c" + std::to_string(connection))["state"]["terminated"]["message"].str().starts_with("200");
}

// No API shows when a policy takes effect, so the connections with a wrong result are tried again by a new pod.
void CheckClient(Trial& t, const std::vector<Value>& policies, const Value& client, const PolicyWorld& world) {
  std::vector<Connection> open;
  for (const char* protocol : {"TCP", "UDP"}) {
    for (size_t server = 0; server < world.servers.size(); ++server) {
      for (const int port : {kLowPort, kLowPort + 1}) open.push_back({server, port, protocol});
    }
  }
  const auto read = [&] {
    const Value pod = RunClient(t, client, open, world);
    std::vector<Connection> wrong;
    std::string words = "none";
    for (size_t i = 0; i < open.size(); ++i) {
      const Value& server = world.servers[open[i].server];
      const Permission due = std::min(ByEnd(policies, "Egress", pod, server, open[i], world),
                                      ByEnd(policies, "Ingress", server, pod, open[i], world));
      if (due == kUnspecified) continue;
      t.Saw(due == kAllowed ? "allowed" : "denied");
      if (due == AllowedIf(WasAnswered(pod, i))) continue;
      wrong.push_back(open[i]);
      words = (due == kAllowed ? "no answer from " : "an answer from ") + NameOf(server) + " at " +
              std::to_string(open[i].port) + "/" + open[i].protocol;
    }
    open = wrong;
    return Value(words);
  };
  t.Becomes(kReachable, "the wrong result of a client in " + client["metadata"]["namespace"].str(), read, "none");
}

// Only the first two servers are in the namespace of the trial.
void RelabelServer(Trial& t, size_t number, const Value& labels, PolicyWorld& world) {
  world.servers[number] = RelabelPod(t, NameOf(world.servers[number]), labels);
}

// The value of the label is the name of the first namespace, which no other test has.
void SetTeam(Trial& t, size_t number, bool is_member, PolicyWorld& world) {
  const std::string name = world.namespaces[number].str();
  const Value team = is_member ? world.namespaces[0] : Value();
  t.MustPatch(client::kNamespaces, name, client::PatchType::kMerge,
              Obj({{"metadata", Obj({{"labels", Obj({{kTeamLabel, team}})}})}}));
  world.teams = world.teams.With(name, team);
}

Value WithPolicyTypes(const Value& spec) {
  if (spec.Has("policyTypes")) return spec;
  return spec.With("policyTypes", spec["egress"].empty() ? Arr({"Ingress"}) : Arr({"Ingress", "Egress"}));
}

void ChangePolicyWorld(Trial& t, const Value& change, std::vector<Value>& policies, PolicyWorld& world) {
  const std::string what = change["do"].str();
  const auto number = static_cast<size_t>(change["number"].AsInt());
  for (size_t i = 0; i < change["labels"].size(); ++i) RelabelServer(t, i, change["labels"][i], world);
  if (what == "team") SetTeam(t, number, world.teams[world.namespaces[number].AsString()].is_null(), world);
  if (policies.empty()) return;
  const auto policy = policies.begin() + static_cast<ptrdiff_t>(number % policies.size());
  const std::string ns = (*policy)["metadata"]["namespace"].str();
  if (what == "delete") {
    t.Must(t.DeleteAt({client::kNetworkPolicies, ns, NameOf(*policy), ""}), "delete a policy");
    policies.erase(policy);
  } else if (what == "edit" && ns == t.ns()) {
    const Value spec = WithPolicyTypes(PolicySpec(change["spec"], world));
    t.MustPatch(client::kNetworkPolicies, NameOf(*policy), client::PatchType::kJson,
                Arr({Obj({{"op", "replace"}, {"path", "/spec"}, {"value", spec}})}));
    *policy = policy->With("spec", spec);
  }
}

void CheckPolicies(Trial& t, const Value& input, PolicyWorld world) {
  for (size_t i = 0; i < 2; ++i) {
    RelabelServer(t, i, Yaml(kServerLabels[i]), world);
    SetTeam(t, i, std::ranges::count(input["team"].items(), Value(i)) > 0, world);
  }
  const auto namespace_of = [&](const Value& drawn) {
    return world.namespaces[static_cast<size_t>(drawn["namespace"].AsInt())];
  };
  std::vector<Value> policies;
  for (const Value& drawn : input["policies"].items()) {
    const Value spec = PolicySpec(drawn["spec"], world);
    const Value policy = Named(t.Name(std::to_string(policies.size()))).With("spec", spec);
    const Value made =
        t.Must(t.CreateAt({client::kNetworkPolicies, namespace_of(drawn).str(), "", ""}, policy), "create a policy");
    const Value types = WithPolicyTypes(spec)["policyTypes"];
    t.Equal(kPolicyTypes, "policyTypes of " + NameOf(made), made["spec"]["policyTypes"], types);
    policies.push_back(made.With("spec", spec.With("policyTypes", types)));
  }
  for (size_t i = 0; i < input["clients"].size(); ++i) {
    const Value& drawn = input["clients"][i];
    if (i > 0) ChangePolicyWorld(t, drawn["before"], policies, world);
    CheckClient(t, policies, Obj({{"metadata", drawn.With("namespace", namespace_of(drawn))}}), world);
  }
}

// `page` is the port with this name. The other port is named "gram" for UDP.
Value PolicyServer(const std::string& name, const Value& labels, int page) {
  Value containers;
  for (const int port : {kLowPort, kLowPort + 1}) {
    const Value named = port == page ? Yaml("{name: page, protocol: TCP}") : Yaml("{name: gram, protocol: UDP}");
    containers = containers.Append(Container("c" + std::to_string(port), {"http", "--port=" + std::to_string(port)})
                                       .With("ports", Arr({named.With("containerPort", port)})));
  }
  return Pod(name, labels).With({"spec", "containers"}, containers);
}

}  // namespace

BEHAVIOUR("properties/network/policies") {
  t.KeepContainersAlive();
  PolicyWorld world{.namespaces = {t.ns()}, .is_bundled = !IsRemote(t)};
  Context second(t, t.cluster(), t.random().Next());
  second.UseOwnNamespace();
  world.namespaces.emplace_back(second.ns());
  t.MustCreate(client::kPods, PolicyServer("server-0", Yaml(kServerLabels[0]), kLowPort));
  t.MustCreate(client::kPods, PolicyServer("server-1", Yaml(kServerLabels[1]), kLowPort + 1));
  second.MustCreate(client::kPods, PolicyServer("server-2", Yaml(kServerLabels[2]), kLowPort + 1));
  for (int i = 0; i < 3; ++i) world.servers.push_back(AwaitReadyPod(i < 2 ? t : second, "server-" + std::to_string(i)));
  if (IsRemote(t)) {
    const Value client = Value().With({"metadata", "namespace"}, t.ns());
    const auto reaches = [&] { return WasAnswered(RunClient(t, client, {{2, kLowPort, "TCP"}}, world), 0); };
    bool is_reachable = reaches();
    if (!is_reachable) is_reachable = reaches();  // the network of a new pod may not be ready yet
    if (!is_reachable)
      t.NotApplicable(reports::Inferred("network-plugin/namespace-isolation",
                                        "a pod does not reach another namespace although the test has no policy, as "
                                        "when the network plugin isolates namespaces"));
  }
  CheckModel(t, {.generate = DrawPolicies,
                 .check = [&](Trial& trial, const Value& input) { CheckPolicies(trial, input, world); },
                 .outcomes = {"allowed", "denied"},
                 .covers = {{client::kNetworkPolicies, "spec"}},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 50 : 3,
                 .at_once = 1});
}

}  // namespace kp::conformance
