#include "reference/addons/ingress/gateway/addresses.h"

#include <algorithm>
#include <set>

namespace kp::ingress::gateway {
namespace {

struct Demand {
  std::set<std::string> named;
  size_t unnamed = 0;
};

Demand DemandOf(const GatewayView& gateway) {
  Demand demand{.unnamed = gateway.RequestedAddresses().empty() ? 1U : 0U};
  for (const AddressView each : gateway.RequestedAddresses()) {
    if (each.Address().empty()) {
      ++demand.unnamed;
    } else {
      demand.named.insert(each.Address());
    }
  }
  return demand;
}

std::vector<std::string> HeldBy(const GatewayView& gateway, const Assignments& former) {
  if (const Assignment* known = Lookup(former, gateway.Uid())) return known->addresses;
  std::vector<std::string> held;
  for (const AddressView each : gateway.Addresses()) held.push_back(each.Address());
  return held;
}

}  // namespace

bool IsInPool(const Ipv4Range& pool, std::string_view address) {
  const std::optional<uint32_t> ip = ParseIpv4(address);
  return ip && pool.Contains(*ip) && (pool.prefix > 30 || (*ip != pool.first && *ip != pool.last()));
}

Assignments AssignAddresses(const std::vector<GatewayView>& gateways, const Ipv4Range& pool,
                            const Assignments& former) {
  Assignments result;
  std::set<std::string> taken;
  const auto give = [&](const std::string& ip, Assignment& to) {
    if (!IsInPool(pool, ip) || !taken.insert(ip).second) return false;
    to.addresses.push_back(ip);
    return true;
  };
  std::vector<std::pair<Demand, Assignment*>> open;
  for (const GatewayView& gateway : gateways) {
    auto& [demand, own] = open.emplace_back(DemandOf(gateway), &result[std::string(gateway.Uid())]);
    for (const std::string& ip : HeldBy(gateway, former)) {
      const bool is_kept = (demand.named.contains(ip) || demand.unnamed > 0) && give(ip, *own);
      if (is_kept && demand.named.erase(ip) == 0) --demand.unnamed;
    }
  }
  for (auto& [demand, own] : open) {
    for (const std::string& ip : demand.named) {
      if (give(ip, *own)) continue;
      own->incomplete = {"AddressNotUsable", ip + " is not a free address of " + FormatIpv4Range(pool)};
    }
  }
  uint64_t next = pool.first;
  for (auto& [demand, own] : open) {
    while (demand.unnamed > 0 && next <= pool.last()) {
      if (give(FormatIpv4(static_cast<uint32_t>(next++)), *own)) --demand.unnamed;
    }
    if (demand.unnamed > 0) own->incomplete = {"AddressNotAssigned", FormatIpv4Range(pool) + " has no free address"};
    std::ranges::sort(own->addresses);
  }
  return result;
}

}  // namespace kp::ingress::gateway
