#include "reference/proxy/route.h"

#include <algorithm>

namespace kp::proxy {
namespace {

Way Choose(const Target& target, const Ip& client, uint32_t draw) {
  if (target.endpoints.empty()) {
    return {.kind = target.nobody == Target::Nobody::kDrop ? Way::Kind::kDrop : Way::Kind::kReject};
  }
  const bool allowed = std::any_of(target.allowed.begin(), target.allowed.end(),
                                   [&](const Cidr& range) { return range.Contains(client); });
  if (!target.allowed.empty() && !allowed) return {.kind = Way::Kind::kDrop};
  const uint32_t number = target.affinity_seconds > 0 ? client.low() : draw;
  const Endpoint& endpoint = target.endpoints[number % target.endpoints.size()];
  return {Way::Kind::kForward, endpoint, target.masquerade || endpoint.address == client};
}

}  // namespace

Way Route(const Rules& rules, const Ip& client, const Frontend& to, uint32_t draw) {
  const auto found = rules.targets.find(to);
  if (found == rules.targets.end()) {
    return {.kind = rules.cluster_addresses.contains(to.address) ? Way::Kind::kReject : Way::Kind::kPass};
  }
  const Target& target = found->second;
  for (const LocalClients& clients : target.local_clients) {
    if (clients.range.Contains(client)) return Choose(ForLocal(target, clients), client, draw);
  }
  return Choose(target, client, draw);
}

}  // namespace kp::proxy
