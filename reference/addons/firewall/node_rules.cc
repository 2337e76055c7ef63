#include "reference/addons/firewall/node_rules.h"

#include <algorithm>

namespace kp::firewall {
namespace {

bool Matches(const NodeRules& rules, const PortChoice& choice, const Traffic& traffic) {
  if (choice.protocol != traffic.protocol) return false;
  if (choice.name.empty()) return choice.first <= traffic.port && traffic.port <= choice.last;
  const auto ports = rules.named_ports.find({choice.protocol, choice.name});
  return ports != rules.named_ports.end() && ports->second.contains({traffic.to, traffic.port});
}

bool Matches(const NodeRules& rules, const Permit& permit, const Ip& peer) {
  if (permit.block) {
    const auto has_peer = [peer](const Cidr& range) { return range.Contains(peer); };
    return has_peer(*permit.block) && std::ranges::none_of(permit.except, has_peer);
  }
  return permit.group.empty() || rules.groups.at(permit.group)->contains(peer);
}

Decision Decide(const NodeRules& rules, const std::map<Ip, std::string>& isolated, const Ip& pod, const Ip& peer,
                const Traffic& traffic) {
  const auto list = isolated.find(pod);
  if (list == isolated.end() || pod == peer) return {};
  const NodeRules::List& said = rules.lists.at(list->second);
  std::vector<std::string> domains;
  for (const Permit& permit : said.permits) {
    if (!Matches(rules, permit, peer)) continue;
    if (permit.port && !Matches(rules, *permit.port, traffic)) continue;
    if (permit.domain.empty()) return {.allowed = true, .policies = {permit.policy}};
    domains.push_back(permit.domain);
  }
  return {.allowed = false, .policies = said.policies, .domains = domains};
}

}  // namespace

Decision DecideIngress(const NodeRules& rules, const Traffic& traffic) {
  return Decide(rules, rules.ingress, traffic.to, traffic.from, traffic);
}

Decision DecideEgress(const NodeRules& rules, const Traffic& traffic) {
  return Decide(rules, rules.egress, traffic.from, traffic.to, traffic);
}

}  // namespace kp::firewall
