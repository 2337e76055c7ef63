// Load balancers: where connections to their addresses go. Each pod's page is its name.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/test_image.h"
#include "fixtures/clients/outside_client.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr char kAlgorithmKey[] = "kubeproof.dev/load-balancer-algorithm";
constexpr char kBalanced[] = "web";

using Shares = std::map<std::string, int>;  // answers, by pod

Value BalancedService(const std::string& algorithm = "") {
  const Value service = Service(kBalanced, Web()).With({"spec", "type"}, "LoadBalancer");
  return algorithm.empty() ? service : service.With({"metadata", "annotations", kAlgorithmKey}, algorithm);
}

Value IngressOf(const Value& service) { return service.At({"status", "loadBalancer", "ingress"})[0]; }

// "192.0.2.1:80".
std::string AwaitFrontend(Context& t, const std::string& mode) {
  const Value service = t.EventuallyObject(client::kServices, kBalanced, "it has an address with the ipMode " + mode,
                                           [&](const Value& each) { return IngressOf(each)["ipMode"].str() == mode; });
  return At(IngressOf(service)["ip"].str(), "80");
}

void CreateServers(Context& t, const std::vector<std::string>& names) {
  t.KeepContainersAlive();
  for (const std::string& name : names) t.MustCreate(client::kPods, Server(name));
}

std::string Balance(Context& t, const std::string& algorithm, const std::vector<std::string>& pods) {
  CreateServers(t, pods);
  t.MustCreate(client::kServices, BalancedService(algorithm));
  return AwaitFrontend(t, algorithm.empty() ? "VIP" : "Proxy");
}

void ChangeService(Context& t, const Value& patch) {
  t.MustPatch(client::kServices, kBalanced, client::PatchType::kMerge, patch);
}

void ChooseAlgorithm(Context& t, const Value& algorithm) {
  ChangeService(t, Obj({{"metadata", Obj({{"annotations", Obj({{kAlgorithmKey, algorithm}})}})}}));
}

void AllowSources(Context& t, const Value& ranges) {
  ChangeService(t, Obj({{"spec", Obj({{"loadBalancerSourceRanges", ranges}})}}));
}

// One connection after the other.
Shares SharesOf(Context& t, const std::string& address, int requests, const std::string& target = "/") {
  Shares shares;
  for (int i = 0; i < requests; ++i) {
    const auto response = fixtures::GetFromOutside(t.cluster(), address, target);
    ++shares[response.ok() ? std::string(Trim(response->body)) : kNobody];
    t.Sleep(20ms);
  }
  return shares;
}

void ExpectShares(Context& t, const std::string& address, const Shares& expected, std::string_view what) {
  int requests = 0;
  for (const auto& [pod, share] : expected) requests += share;
  t.Eventually(what, [&] { return SharesOf(t, address, requests) == expected; });
}

bool IsOnePod(const Shares& shares) { return shares.size() == 1 && !shares.contains(kNobody); }

// The load balancer knows all pods before it changes to `algorithm`.
std::string BalanceThreePods(Context& t, const std::string& algorithm) {
  std::string address = Balance(t, "round-robin", {"a", "b", "c"});
  ExpectShares(t, address, {{"a", 1}, {"b", 1}, {"c", 1}}, "all pods answer");
  ChooseAlgorithm(t, algorithm);
  return address;
}

struct HealthPort {
  std::string with_pod;  // "10.0.5.1:30123"
  std::string without;
};

HealthPort BalanceLocally(Context& t) {
  CreateServers(t, {"a"});
  Value local = BalancedService().With({"spec", "externalTrafficPolicy"}, "Local");
  // The port is the business of the nodes. With this class, no cloud creates a load balancer.
  if (IsRemote(t)) local = local.With({"spec", "loadBalancerClass"}, "kubeproof.test/none");
  const Value service = t.MustCreate(client::kServices, local);
  const std::string port = std::to_string(service.At({"spec", "healthCheckNodePort"}).AsInt());
  const Value pod =
      t.EventuallyObject(client::kPods, "a", "it runs", [](const Value& p) { return HasPhase(p, "Running"); });
  HealthPort ports;
  for (const Value& node : t.MustList(client::kNodes)) {
    if (!TakesTestPods(node) || node.At({"status", "nodeInfo", "kubeletVersion"}).empty()) continue;
    for (const Value& address : node.At({"status", "addresses"}).items()) {
      if (address["type"].str() != "InternalIP") continue;
      (NameOf(node) == pod.At({"spec", "nodeName"}).str() ? ports.with_pod : ports.without) =
          At(address["address"].str(), port);
      break;
    }
  }
  return ports;
}

// The tester may have no route to the nodes of a user's cluster, so a pod asks there.
Result<transport::HttpResponse> AskHealth(Context& t, const std::string& address) {
  if (!IsRemote(t)) return fixtures::GetFromOutside(t.cluster(), address, "/healthz");
  const std::string answer = GetFromPod(t, address + "/healthz");
  if (answer.size() < 4) return Status(Code::kUnavailable, "no response");
  return transport::HttpResponse{static_cast<int>(ParseInt(answer.substr(0, 3)).value_or(0)), {}, answer.substr(4)};
}

// At a port that the other load balancers of the cluster are unlikely to have, for some share the nodes' addresses.
std::string BalanceAnywhere(Context& t) {
  const int port = 20000 + static_cast<int>(t.random().Below(10000));
  t.MustCreate(client::kServices,
               BalancedService().With({"spec", "ports"}, Arr({Obj({{"port", port}, {"targetPort", 80}})})));
  const Value place = IngressOf(t.EventuallyObject(
      client::kServices, kBalanced, "it has an address", [](const Value& now) { return !IngressOf(now).is_null(); },
      5min));
  return At(place[place.Has("ip") ? "ip" : "hostname"].str(), std::to_string(port));
}

void ExpectHealth(Context& t, const std::string& address, int status, int endpoints) {
  t.Eventually(address + " answers " + std::to_string(status), [&] {
    const auto response = AskHealth(t, address);
    if (!response.ok() || response->status != status) return false;
    const Result<Value> body = api::ParseJson(response->body);
    return body.ok() && (*body)["localEndpoints"].AsInt(-1) == endpoints &&
           (*body)["service"]["name"].str() == kBalanced;
  });
}

}  // namespace

BEHAVIOUR("services/load-balancer/address-leads-to-its-pods") {
  CreateServers(t, {"a", "b"});
  t.Cite("0192dbfef5 21895f7222 53056faa16 8f0efb653b 954be9f5e3 963ea0466f c4e86898ed e653a47dc1 f4822e4dac");
  const std::string address = IsRemote(t) ? BalanceAnywhere(t) : Balance(t, "", {});
  // The name of a cloud's load balancer may take minutes to resolve.
  if (IsRemote(t))
    t.Eventually(
        "the address answers", [&] { return !GetFromPod(t, address).empty(); }, 4min);
  ExpectAnswers(t, address, {"a", "b"}, "both pods answer at the address");
}

BEHAVIOUR("services/load-balancer/external-ips-lead-to-its-pods") {
  CreateServers(t, {"a"});
  const auto made =
      t.Create(client::kServices, Service(kBalanced, Web()).With({"spec", "externalIPs"}, Arr({"198.51.100.7"})));
  if (t.Must(made, "create the Service")["spec"]["ipFamilies"][0] == Value("IPv6"))
    t.NotApplicable("Services are of IPv6 here");
  t.Cite("e5f32b173f");
  ExpectAnswers(t, "198.51.100.7:80", {"a"}, "the pod answers at the external IP");
}

BEHAVIOUR("services/load-balancer/has-a-finalizer") {
  Balance(t, "", {});
  t.Cite("50ee15b9dc");
  t.ExpectEq(t.MustGet(client::kServices, kBalanced).At({"metadata", "finalizers"}),
             Arr({"service.kubernetes.io/load-balancer-cleanup"}), "metadata.finalizers");
  t.EndCitation();
  t.MustDelete(client::kServices, kBalanced);
  t.EventuallyGone(client::kServices, kBalanced);
}

BEHAVIOUR("services/load-balancer/admits-only-its-source-ranges") {
  const std::string address = Balance(t, "", {"a"});
  t.Cite("8b4b643634");
  ExpectAnswers(t, address, {"a"}, "a pod reaches it");
  AllowSources(t, Arr({"203.0.113.0/24"}));
  ExpectAnswers(t, address, {kNobody}, "a pod outside of the ranges does not");
  AllowSources(t, Arr({"203.0.113.0/24", "10.0.0.0/8"}));
  ExpectAnswers(t, address, {"a"}, "a pod in the second range does");
}

BEHAVIOUR("services/load-balancer/health-check-port-counts-local-endpoints") {
  const HealthPort ports = BalanceLocally(t);
  t.Cite("6e0914489b d6033d3104 f7bae2b856");
  ExpectHealth(t, ports.with_pod, 200, 1);
  ExpectHealth(t, ports.without, 503, 0);
  t.MustDelete(client::kPods, "a");
  ExpectHealth(t, ports.with_pod, 503, 0);
}

BEHAVIOUR("services/load-balancer/health-check-port-goes-with-the-local-policy") {
  const HealthPort ports = BalanceLocally(t);
  ExpectHealth(t, ports.with_pod, 200, 1);
  ChangeService(t, Obj({{"spec", Obj({{"externalTrafficPolicy", "Cluster"}})}}));
  t.Eventually("the port is closed", [&] {
    return IsRemote(t) ? !AskHealth(t, ports.with_pod).ok()
                       : !fixtures::ConnectFromOutside(t.cluster(), ports.with_pod).ok();
  });
}

BEHAVIOUR("services/balancing/round-robin-takes-turns") {
  const std::string address = Balance(t, "round-robin", {"a", "b", "c"});
  ExpectShares(t, address, {{"a", 4}, {"b", 4}, {"c", 4}}, "each pod gets a third");
}

BEHAVIOUR("services/balancing/weights-decide-the-shares") {
  const std::string address = Balance(t, "weighted-round-robin", {"a", "b", "c"});
  const auto weigh = [&](const std::string& pod, const Value& weight) {
    t.MustPatch(client::kPods, pod, client::PatchType::kMerge,
                Obj({{"metadata", Obj({{"labels", Obj({{"kubeproof.dev/load-balancer-weight", weight}})}})}}));
  };
  weigh("a", "3");
  weigh("c", "0");
  ExpectShares(t, address, {{"a", 9}, {"b", 3}}, "the shares are 3, 1 and 0");
  weigh("c", Value());
  ExpectShares(t, address, {{"a", 9}, {"b", 3}, {"c", 3}}, "a pod without the label has the weight 1");
}

BEHAVIOUR("services/balancing/source-keeps-a-client-with-one-pod") {
  const std::string address = BalanceThreePods(t, "source");
  t.Eventually("one pod answers", [&] { return IsOnePod(SharesOf(t, address, 12)); });
}

BEHAVIOUR("services/balancing/ip-hash-keeps-a-network-with-one-pod") {
  const std::string address = BalanceThreePods(t, "ip-hash");
  t.Eventually("one pod answers", [&] { return IsOnePod(SharesOf(t, address, 12)); });
}

BEHAVIOUR("services/balancing/uri-hash-keeps-a-path-with-one-pod") {
  const std::string address = BalanceThreePods(t, "uri-hash");
  t.Eventually("each path has its pod, whatever the query, and each pod has paths", [&] {
    Names pods;
    for (int i = 0; i < 40; ++i) {
      const std::string path = "/page-" + std::to_string(i);
      const Shares shares = SharesOf(t, address, 2, path);
      if (!IsOnePod(shares) || SharesOf(t, address, 2, path + "?a=b") != shares) return false;
      pods.insert(shares.begin()->first);
    }
    return pods.size() == 3;
  });
}

BEHAVIOUR("services/balancing/least-connections-avoids-busy-pods") {
  const std::string address = BalanceThreePods(t, "least-connections");
  t.Eventually("two open connections leave one pod for all others", [&] {
    const auto first = fixtures::ConnectFromOutside(t.cluster(), address);
    const auto second = fixtures::ConnectFromOutside(t.cluster(), address);
    return first.ok() && second.ok() && IsOnePod(SharesOf(t, address, 9));
  });
  ExpectShares(t, address, {{"a", 3}, {"b", 3}, {"c", 3}}, "once they are closed, the pods take turns");
}

BEHAVIOUR("services/balancing/leaves-out-pods-that-are-not-ready") {
  const std::string address = Balance(t, "round-robin", {"a"});
  t.MustCreate(client::kPods,
               Server("b").With({"spec", "readinessGates"}, Arr({Obj({{"conditionType", "example.com/gate"}})})));
  const auto set_gate = [&](const char* status) {
    const Value conditions = Arr({Obj({{"type", "example.com/gate"}, {"status", status}})});
    t.Must(t.Patch(client::kPods, "b", client::PatchType::kStrategic,
                   Obj({{"status", Obj({{"conditions", conditions}})}}), "status"),
           "the gate is set");
  };
  set_gate("True");
  ExpectShares(t, address, {{"a", 2}, {"b", 2}}, "both pods answer");
  set_gate("False");
  ExpectShares(t, address, {{"a", 4}}, "only the ready pod answers");
}

BEHAVIOUR("services/balancing/admits-only-the-source-ranges") {
  const std::string address = Balance(t, "round-robin", {"a"});
  ExpectShares(t, address, {{"a", 2}}, "the client reaches it");
  AllowSources(t, Arr({"2001:db8::/32"}));
  ExpectShares(t, address, {{kNobody, 2}}, "a range of the other family does not admit it");
  AllowSources(t, Arr({"203.0.113.0/24", "10.0.0.0/8"}));
  ExpectShares(t, address, {{"a", 2}}, "its own range does");
  AllowSources(t, Arr({"203.0.113.0/24"}));
  ExpectShares(t, address, {{kNobody, 2}}, "another range does not");
}

BEHAVIOUR("services/balancing/an-algorithm-changes-the-mode-of-the-address") {
  const std::string address = Balance(t, "", {"a"});
  ChooseAlgorithm(t, "round-robin");
  t.ExpectEq(AwaitFrontend(t, "Proxy"), address, "the address with an algorithm");
  ExpectShares(t, address, {{"a", 2}}, "the load balancer accepts connections");
  ChooseAlgorithm(t, Value());
  t.ExpectEq(AwaitFrontend(t, "VIP"), address, "the address without it");
}

BEHAVIOUR("services/balancing/an-unknown-algorithm-is-reported") {
  t.MustCreate(client::kServices, BalancedService("fastest"));
  t.Eventually("an event names the mistake", [&] {
    return std::ranges::any_of(t.MustList(client::kEvents), [&](const Value& event) {
      return event["reason"].str() == "SyncLoadBalancerFailed" &&
             t.Says(event["message"].AsString(), "got \"fastest\"");
    });
  });
  t.ExpectEq(IngressOf(t.MustGet(client::kServices, kBalanced)), Value(), "the address");
  ChooseAlgorithm(t, "source");
  AwaitFrontend(t, "Proxy");
}

}  // namespace kp::conformance
