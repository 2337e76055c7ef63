#include "conformance/guest/network_check.h"

#include <algorithm>
#include <memory>
#include <string>

#include "conformance/guest/direct_call.h"
#include "conformance/test_image.h"
#include "reference/base/strings.h"
#include "reference/client/exec_call.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Value;

constexpr Duration kRequestBudget = 15s;

struct Hop {
  const char* component;
  const char* problem;
};

// Each one depends on those before it. The first is a pod's request to itself.
constexpr Hop kHops[] = {
    {"kubelet-api", "the API server cannot run commands in pods on "},
    {"pod-network", "the pod network does not work: pods on other nodes cannot be reached from "},
    {"service-proxy",
     "the Service proxy (kube-proxy) does not work: a pod answers, but its new Service does not, from "},
    {"dns", "cluster DNS does not work: a Service answers at its address, but its name is not resolved, from "}};

struct Caller {
  Value pod;
  std::vector<std::string> hosts;  // one for each hop
  size_t hop = 0;                  // the first one that has not worked yet
  bool is_waiting = false;
  std::string error = {};  // of the API server

  bool done() const { return hop >= hosts.size(); }
};

std::string HostOf(const Value& address) {
  return address.AsString().find(':') == std::string_view::npos ? address.str() : "[" + address.str() + "]";
}

std::vector<std::string> RequestCommand(const std::string& host) {
  const Value container = TestContainer("c", {"get", host + ":80"});
  std::vector<std::string> command;
  for (const Value& word : container["command"].items()) command.push_back(word.str());
  if (command.empty()) command.emplace_back("testpod");
  for (const Value& word : container["args"].items()) command.push_back(word.str());
  return command;
}

// Tries the next hop of all callers at once. Returns whether one of them advanced.
bool TryHops(fixtures::Cluster& cluster, const ProbeSite& site, std::vector<Caller>& callers) {
  const Alive alive;
  bool has_advanced = false;
  for (Caller& caller : callers) {
    caller.is_waiting = !caller.done();
    if (caller.done()) continue;
    const client::ExecRequest request{site.ns, caller.pod["metadata"]["name"].str(), "c",
                                      RequestCommand(caller.hosts[caller.hop]), ""};
    client::Exec(cluster.client(), request, alive.Wrap([&caller, &has_advanced](const api::ApiResult<Value>& ran) {
      caller.is_waiting = false;
      caller.error = ran.ok() ? "" : ran.error().message();
      const bool works = ran.ok() && (*ran)["exitCode"].AsInt() == 0;
      const bool cannot_tell = ran.ok() ? !works && caller.hop == 0 : ran.error().code() < 500;
      caller.hop = cannot_tell ? caller.hosts.size() : caller.hop + (works ? 1 : 0);
      has_advanced = has_advanced || works;
    }));
  }
  cluster.Pump([&] { return std::ranges::none_of(callers, &Caller::is_waiting); }, kRequestBudget);
  return has_advanced;
}

}  // namespace

std::vector<Outage> CheckNetwork(fixtures::Cluster& cluster, const ProbeSite& site, const Value& service,
                                 const std::vector<Value>& servers, const HealthCheckOptions& options) {
  if (!ReadDirectly(cluster, site.PathOf(client::kNetworkPolicies))["items"].empty()) return {};
  std::vector<Caller> callers;
  for (size_t i = 0; i < servers.size(); ++i) {
    callers.push_back(
        {servers[i],
         {HostOf(servers[i]["status"]["podIP"]), HostOf(servers[(i + 1) % servers.size()]["status"]["podIP"]),
          HostOf(service["spec"]["clusterIP"]), service["metadata"]["name"].str()}});
  }
  // Each hop has the whole patience.
  Time deadline = cluster.env().Now() + options.patience;
  while (!std::ranges::all_of(callers, &Caller::done) && cluster.env().Now() < deadline && !options.interrupted()) {
    if (TryHops(cluster, site, callers)) {
      deadline = cluster.env().Now() + options.patience;
    } else {
      cluster.Pump([&] { return std::ranges::all_of(callers, &Caller::done); }, 2s);
    }
  }
  std::vector<Outage> outages;
  for (size_t hop = 0; hop < std::size(kHops); ++hop) {
    std::vector<std::string> nodes;
    for (const Caller& caller : callers) {
      // A command that could not be run says nothing about the network.
      if (caller.done() || (caller.error.empty() ? caller.hop : 0) != hop) continue;
      nodes.push_back(caller.pod["spec"]["nodeName"].str() + (caller.error.empty() ? "" : " (" + caller.error + ")"));
    }
    if (!nodes.empty()) outages.push_back({kHops[hop].component, kHops[hop].problem + Join(nodes, ", ")});
  }
  return outages;
}

}  // namespace kp::conformance
