#include "reference/proxy/rule_book.h"

namespace kp::proxy {
namespace {

template <typename T>
bool IsClaimed(const std::set<std::pair<T, std::string>>& claims, const T& what) {
  auto first = claims.lower_bound({what, ""});
  return first != claims.end() && first->first == what;
}

// Moves one Service's claims from the old addresses to the new ones.
std::map<Ip, bool> Move(const std::string& service, const std::set<Ip>& old, const std::set<Ip>& now,
                        std::set<std::pair<Ip, std::string>>& claims) {
  std::map<Ip, bool> changed;
  for (const Ip& address : old) {
    if (now.contains(address)) continue;
    claims.erase({address, service});
    if (!IsClaimed(claims, address)) changed[address] = false;
  }
  for (const Ip& address : now) {
    if (old.contains(address)) continue;
    if (!IsClaimed(claims, address)) changed[address] = true;
    claims.insert({address, service});
  }
  return changed;
}

void AddAddresses(std::map<Ip, bool>& to, const std::map<Ip, bool>& later) {
  for (const auto& [address, is_new] : later) {
    const auto known = to.try_emplace(address, is_new).first;
    // Came and went, or the other way round.
    if (known->second != is_new) to.erase(known);
  }
}

}  // namespace

void Difference::Add(const Difference& later) {
  for (const auto& [frontend, entry] : later.targets) {
    const auto known = targets.try_emplace(frontend, entry).first;
    known->second.after = entry.after;
    if (known->second.before == known->second.after) targets.erase(known);
  }
  AddAddresses(cluster_addresses, later.cluster_addresses);
  AddAddresses(local_endpoints, later.local_endpoints);
}

Difference OfFamily(Difference difference, IpFamily family) {
  const auto is_other = [family](const auto& entry) { return entry.first.family() != family; };
  std::erase_if(difference.targets, [family](const auto& entry) { return entry.first.address.family() != family; });
  std::erase_if(difference.cluster_addresses, is_other);
  std::erase_if(difference.local_endpoints, is_other);
  return difference;
}

std::optional<Target> RuleBook::Holder(const Frontend& frontend) const {
  auto first = frontends_.lower_bound({frontend, ""});
  if (first == frontends_.end() || first->first != frontend) return std::nullopt;
  return rules_.at(first->second).targets.at(frontend);
}

Difference RuleBook::Set(const std::string& service, Rules rules) {
  Difference difference;
  Rules& own = rules_[service];
  for (const Rules* side : {&own, &rules}) {
    for (const auto& [frontend, target] : side->targets) difference.targets[frontend].before = Holder(frontend);
  }
  for (const auto& [frontend, target] : own.targets) frontends_.erase({frontend, service});
  for (const auto& [frontend, target] : rules.targets) frontends_.insert({frontend, service});
  difference.cluster_addresses = Move(service, own.cluster_addresses, rules.cluster_addresses, cluster_addresses_);
  difference.local_endpoints = Move(service, own.local_endpoints, rules.local_endpoints, local_endpoints_);
  own = std::move(rules);
  for (auto entry = difference.targets.begin(); entry != difference.targets.end();) {
    entry->second.after = Holder(entry->first);
    entry = entry->second.before == entry->second.after ? difference.targets.erase(entry) : std::next(entry);
  }
  if (own == Rules()) rules_.erase(service);
  return difference;
}

Rules RuleBook::All() const {
  Rules all;
  for (const auto& [frontend, service] : frontends_) {
    all.targets.try_emplace(frontend, rules_.at(service).targets.at(frontend));
  }
  for (const auto& [address, service] : cluster_addresses_) all.cluster_addresses.insert(address);
  for (const auto& [address, service] : local_endpoints_) all.local_endpoints.insert(address);
  return all;
}

}  // namespace kp::proxy
