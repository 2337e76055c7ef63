#include "reference/proxy/udp_flows.h"

#include <algorithm>

namespace kp::proxy {
namespace {

std::vector<Endpoint> AllOf(const Target& target) {
  std::vector<Endpoint> all = target.endpoints;
  all.insert(all.end(), target.cluster_endpoints.begin(), target.cluster_endpoints.end());
  return all;
}

}  // namespace

Served DatagramsOf(const Difference& difference) {
  Served served;
  for (const auto& [frontend, entry] : difference.targets) {
    if (frontend.protocol != Protocol::kUdp) continue;
    served[frontend] = entry.after ? AllOf(*entry.after) : std::vector<Endpoint>();
  }
  return served;
}

Served DatagramsOf(const Rules& rules) {
  Served served;
  for (const auto& [frontend, target] : rules.targets) {
    if (frontend.protocol == Protocol::kUdp) served[frontend] = AllOf(target);
  }
  return served;
}

bool IsStaleFlow(const Served& served, const Frontend& frontend, const Endpoint& destination) {
  const auto endpoints = served.find(frontend);
  return endpoints != served.end() && std::ranges::find(endpoints->second, destination) == endpoints->second.end();
}

}  // namespace kp::proxy
