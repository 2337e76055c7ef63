#include "conformance/guest/network_check.h"

#include <algorithm>
#include <map>
#include <span>
#include <string>

#include "conformance/guest/direct_call.h"
#include "conformance/test_image.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/exec_call.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr Duration kRequestBudget = 15s;
constexpr size_t kCallersAtOnce = 25;
constexpr int kUnknownCommand = 2;
constexpr int kMostOwnFailures = 3;
constexpr std::string_view kKubeletRefusals[] = {"unable to upgrade connection", "resource=nodes",
                                                 "nodes is forbidden"};

enum class Target : unsigned char { kSelf, kNextPod, kService, kServiceName, kOwnNodeService, kApiService };

struct Hop {
  Target target;
  const char* component;
  const char* problem;
  size_t padding_bytes = 0;
  int requests = 1;
};

// A pod tries each one after the one before has worked.
constexpr Hop kHops[] = {
    {Target::kSelf, "kubelet-api", "the API server cannot run commands in pods on "},
    {Target::kNextPod, "pod-network", "the pod network does not work: pods on other nodes cannot be reached from "},
    {Target::kNextPod, "pod-network",
     "the pod network loses large packets, as with a wrong MTU: only small requests are answered from ",
     kMoreThanOnePacket},
    {Target::kService, "service-proxy",
     "the Service proxy (kube-proxy) does not work: a pod answers, but its new Service does not, from "},
    {Target::kServiceName, "dns",
     "cluster DNS does not work: a Service answers at its address, but its name is not resolved, from "},
    // One of several servers may be broken.
    {Target::kServiceName, "dns", "cluster DNS is unreliable: only some lookups of a Service's name succeed from ", 0,
     16},
    {Target::kOwnNodeService, "hairpin", "a pod cannot reach itself through a Service on "},
    {Target::kApiService, "in-cluster-api", "pods cannot connect to the API server's Service from "}};

struct Caller {
  Value pod;
  std::map<Target, std::string> hosts;  // the hops to other targets are left out
  size_t hop = 0;                       // the first one that has not worked yet
  bool is_waiting = false;
  std::string error = {};  // of the API server
  int own_failures = 0;
  bool is_throttled = false;
  bool cannot_tell = false;

  bool done() const { return cannot_tell || hop >= std::size(kHops); }
  void Advance() {
    do {
      ++hop;
    } while (!done() && !hosts.contains(kHops[hop].target));
  }
};

std::string HostOf(const Value& address) {
  return address.AsString().find(':') == std::string_view::npos ? address.str() : "[" + address.str() + "]";
}

std::vector<std::string> RequestCommand(const Hop& hop, const std::map<Target, std::string>& hosts) {
  const std::string& host = hosts.at(hop.target);
  if (hop.target == Target::kApiService) {
    // Not every build of busybox has -z.
    if (IsBusybox(TestImage())) return {"sh", "-c", "nc -w 3 " + host + " 443 < /dev/null"};
    return {"testpod", "nc", "-z", "-w", "3", host, "443"};
  }
  const std::string padding = hop.padding_bytes == 0 ? "" : "/?" + std::string(hop.padding_bytes, 'x');
  std::vector<std::string> args = {"get", host + ":80" + padding};
  if (hop.requests > 1) args.insert(args.begin(), {"repeat", std::to_string(hop.requests)});
  const Value container = TestContainer("c", args);
  std::vector<std::string> command;
  for (const Value& word : container["command"].items()) command.push_back(word.str());
  if (command.empty()) command.emplace_back("testpod");
  for (const Value& word : container["args"].items()) command.push_back(word.str());
  return command;
}

// The API server passes on the refusal of a kubelet that does not accept it.
bool IsRefusalOfKubelet(const api::ApiStatus& error) {
  return std::ranges::any_of(kKubeletRefusals,
                             [&](std::string_view words) { return error.message().find(words) != std::string::npos; });
}

// Tries the next hop of all callers at once. Returns whether one of them advanced.
bool TryHops(fixtures::Cluster& cluster, const ProbeSite& site, std::span<Caller> callers) {
  const Alive alive;
  bool has_advanced = false;
  for (Caller& caller : callers) {
    caller.is_waiting = !caller.done();
    if (caller.done()) continue;
    const client::ExecRequest request{site.ns, caller.pod["metadata"]["name"].str(), "c",
                                      RequestCommand(kHops[caller.hop], caller.hosts), ""};
    client::Exec(cluster.client(), request, alive.Wrap([&caller, &has_advanced](const api::ApiResult<Value>& ran) {
      caller.is_waiting = false;
      caller.error = ran.ok() ? "" : ran.error().message();
      const int64_t code = ran.ok() ? (*ran)["exitCode"].AsInt() : -1;
      // The test image of an earlier release cannot repeat a request.
      const bool works = code == 0 || (code == kUnknownCommand && kHops[caller.hop].requests > 1);
      // A server that has just started may not listen yet.
      const bool has_no_network = ran.ok() && !works && caller.hop == 0 && ++caller.own_failures >= kMostOwnFailures;
      caller.is_throttled = !ran.ok() && ran.error().code() == 429;
      caller.cannot_tell = ran.ok()
                               ? has_no_network
                               : ran.error().code() < 500 && !caller.is_throttled && !IsRefusalOfKubelet(ran.error());
      if (works) caller.Advance();
      has_advanced = has_advanced || works;
    }));
  }
  cluster.Pump([&] { return std::ranges::none_of(callers, &Caller::is_waiting); }, kRequestBudget);
  return has_advanced;
}

// Policies add up, so this one opens the probes' own paths whatever else the namespace denies.
Value PolicyFor(const Value& service) {
  const Value selector = Obj({{"matchLabels", service["spec"]["selector"]}});
  const Value peers = Arr({Obj({{"podSelector", selector}})});
  const Value dns = Arr({Obj({{"protocol", "UDP"}, {"port", 53}}), Obj({{"protocol", "TCP"}, {"port", 53}})});
  return Obj({{"metadata", Obj({{"name", service["metadata"]["name"]}})},
              {"spec", Obj({{"podSelector", selector},
                            {"ingress", Arr({Obj({{"from", peers}})})},
                            {"egress", Arr({Obj({{"to", peers}}), Obj({{"ports", dns}})})}})}});
}

void AwaitHops(fixtures::Cluster& cluster, const ProbeSite& site, std::vector<Caller>& callers,
               const HealthCheckOptions& options) {
  const auto are_done = [&] { return std::ranges::all_of(callers, &Caller::done); };
  // Each hop has the whole patience.
  Time deadline = cluster.env().Now() + options.patience;
  while (!are_done() && cluster.env().Now() < deadline && !options.interrupted()) {
    bool has_advanced = false;
    for (size_t first = 0; first < callers.size() && !options.interrupted(); first += kCallersAtOnce) {
      has_advanced |=
          TryHops(cluster, site, std::span(callers).subspan(first, std::min(kCallersAtOnce, callers.size() - first)));
    }
    if (has_advanced) {
      deadline = cluster.env().Now() + options.patience;
    } else {
      cluster.Pump(are_done, 1s);
    }
  }
  for (Caller& caller : callers) caller.cannot_tell |= caller.is_throttled;
}

// A sidecar that never becomes ready keeps its pod out of the Service.
bool HasReadyServer(fixtures::Cluster& cluster, const ProbeSite& site, const std::vector<Value>& servers) {
  return std::ranges::any_of(servers, [&](const Value& pod) {
    const Value now = ReadDirectly(cluster, site.PathOf(client::kPods, pod["metadata"]["name"].str()));
    return api::HasCondition(now, "Ready", "True");
  });
}

// Each node has one probe pod, so this Service leads every pod to itself. Returns null if it is refused.
Value CreateOwnNodeService(fixtures::Cluster& cluster, const ProbeSite& site, const Value& service) {
  const Value spec = Obj({{"selector", service["spec"]["selector"]},
                          {"ports", service["spec"]["ports"]},
                          {"internalTrafficPolicy", "Local"},
                          {"publishNotReadyAddresses", true}});
  const Value local = Obj({{"metadata", Obj({{"name", service["metadata"]["name"].str() + "-own"}})}, {"spec", spec}});
  const auto made = CallDirectly(cluster, {"POST", site.PathOf(client::kServices), local});
  return made.ok() ? *made : Value();
}

void NoteUnchecked(const std::vector<Caller>& callers, HealthReport& report) {
  const auto refused = std::ranges::find_if(callers, [](const Caller& c) { return c.cannot_tell && !c.error.empty(); });
  const auto unchecked = std::ranges::count_if(callers, &Caller::cannot_tell);
  if (unchecked == 0) return;
  const std::string left_out = "the health check left out the network on " + std::to_string(unchecked) + " of " +
                               std::to_string(callers.size()) + " nodes: ";
  if (refused != callers.end()) return report.gaps.push_back(left_out + refused->error);
  report.limits.push_back(left_out + "pods cannot reach themselves there");
}

}  // namespace

void CheckNetwork(fixtures::Cluster& cluster, const ProbeSite& site, const ProbeService& probe,
                  const HealthCheckOptions& options, HealthReport& report) {
  const auto& [service, servers] = probe;
  if (servers.empty()) return;
  std::map<Target, std::string> hosts = {{Target::kService, HostOf(service["spec"]["clusterIP"])},
                                         {Target::kServiceName, service["metadata"]["name"].str()}};
  const std::string policies = site.PathOf(client::kNetworkPolicies);
  // Only a policy that allows everything covers these two paths on every network plugin.
  const Value all = Arr({Value::EmptyObject()});
  const Value open = PolicyFor(service).With({"spec", "ingress"}, all).With({"spec", "egress"}, all);
  if (ReadDirectly(cluster, policies)["items"].empty() || CallDirectly(cluster, {"POST", policies, open}).ok()) {
    const Value own = CreateOwnNodeService(cluster, site, service)["spec"]["clusterIP"];
    const Value api = ReadDirectly(cluster, "/api/v1/namespaces/default/services/kubernetes")["spec"]["clusterIP"];
    if (!own.empty()) hosts[Target::kOwnNodeService] = HostOf(own);
    if (!api.empty()) hosts[Target::kApiService] = api.str();
  } else if (const auto made = CallDirectly(cluster, {"POST", policies, PolicyFor(service)}); !made.ok()) {
    return report.gaps.push_back("the health check left out the network: " + made.error().message());
  }
  if (!hosts.contains(Target::kOwnNodeService) || !hosts.contains(Target::kApiService)) {
    report.limits.emplace_back("the health check was not allowed to try hairpin traffic or the API server's Service");
  }
  std::vector<Caller> callers;
  for (size_t i = 0; i < servers.size(); ++i) {
    hosts[Target::kSelf] = HostOf(servers[i]["status"]["podIP"]);
    hosts[Target::kNextPod] = HostOf(servers[(i + 1) % servers.size()]["status"]["podIP"]);
    callers.push_back({servers[i], hosts});
  }
  AwaitHops(cluster, site, callers, options);
  NoteUnchecked(callers, report);
  const size_t earlier = report.outages.size();
  for (size_t hop = 0; hop < std::size(kHops); ++hop) {
    std::vector<std::string> nodes;
    for (const Caller& caller : callers) {
      // A command that could not be run says nothing about the network.
      if (caller.done() || (caller.error.empty() ? caller.hop : 0) != hop) continue;
      std::string detail = caller.error;
      const std::string policy = caller.pod["spec"]["dnsPolicy"].str();
      if (kHops[hop].target == Target::kServiceName && policy != "ClusterFirst")
        detail = "admission has set the dnsPolicy " + policy;
      nodes.push_back(caller.pod["spec"]["nodeName"].str() + (detail.empty() ? "" : " (" + detail + ")"));
    }
    if (nodes.empty()) continue;
    if (report.outages.size() > earlier && report.outages.back().component == kHops[hop].component) {
      report.outages.back().evidence += "; " + (kHops[hop].problem + Join(nodes, ", "));
    } else if (kHops[hop].target == Target::kService && !HasReadyServer(cluster, site, servers)) {
      report.gaps.emplace_back("the health check left out Services and DNS: its pods did not become ready");
    } else {
      report.outages.push_back({kHops[hop].component, kHops[hop].problem + Join(nodes, ", ")});
    }
  }
}

}  // namespace kp::conformance
