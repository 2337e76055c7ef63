#include "reference/addons/firewall/policy_book.h"

#include <algorithm>

#include "reference/api/views/addresses.h"
#include "reference/api/views/pod.h"

namespace kp::firewall {

using api::Value;

bool PolicyBook::SetPolicy(const std::string& key, const Value& policy) {
  const std::string ns = key.substr(0, key.find('/'));
  std::map<std::string, Policy>& there = policies_[ns];
  if (const auto old = there.extract(key)) Forget(old.mapped(), ns);
  if (!policy.is_null()) Forget(there.emplace(key, ReadPolicy(policy)).first->second, ns);
  if (there.empty()) policies_.erase(ns);
  if (policies_.empty()) groups_.clear();
  return true;
}

bool PolicyBook::SetNamespace(const std::string& name, const Value& ns) {
  const Value& labels = ns["metadata"]["labels"];
  const auto known = namespaces_.find(name);
  if (known != namespaces_.end() && known->second == labels && !ns.is_null()) return false;
  for (auto& [group, each] : groups_) {
    if (each.choice.ns.empty()) each.members = nullptr;
  }
  if (ns.is_null()) {
    namespaces_.erase(name);
  } else {
    namespaces_[name] = labels;
  }
  return true;
}

// The policies of the pods that it selects are looked up again.
void PolicyBook::Forget(const Policy& policy, const std::string& ns) {
  std::erase_if(selecting_,
                [&](const auto& known) { return known.first->ns == ns && policy.pods.Matches(known.first->labels); });
}

// Its groups are looked up again.
void PolicyBook::Forget(const Pod& pod) {
  for (auto& [name, group] : groups_) {
    if (group.members != nullptr && Selects(group.choice, pod)) group.members = nullptr;
  }
}

std::optional<PolicyBook::Pod> PolicyBook::Read(const Value& object) {
  const api::PodView view(object);
  std::vector<Ip> addresses = api::PodIpsOf(object);
  // Others have the address of a pod that has ended, and that of one in the node's network is the node's.
  if (addresses.empty() || view.HostNetwork() || view.Phase() == "Succeeded" || view.Phase() == "Failed")
    return std::nullopt;
  Pod pod{.ns = std::string(view.Namespace()),
          .node = std::string(view.NodeName()),
          .addresses = std::move(addresses),
          .labels = view.Metadata()["labels"],
          .ports = {}};
  for (const api::ContainerView container : view.AllContainers()) {
    for (const api::ContainerPortView port : container.Ports()) {
      if (port.Name().empty()) continue;
      pod.ports.push_back(
          {proxy::ProtocolOf(port.value()), static_cast<uint16_t>(port.ContainerPort()), std::string(port.Name())});
    }
  }
  return pod;
}

bool PolicyBook::SetPod(const std::string& key, const Value& object) {
  std::optional<Pod> now = Read(object);
  const auto known = pods_.find(key);
  if (known == pods_.end() ? !now : now == known->second) return false;
  if (known != pods_.end()) {
    Forget(known->second);
    selecting_.erase(&known->second);
    pods_.erase(known);
  }
  if (now) {
    Forget(*now);
    pods_.emplace(key, *std::move(now));
  }
  return true;
}

bool PolicyBook::Selects(const PeerChoice& choice, const Pod& pod) const {
  if (!choice.ns.empty() && choice.ns != pod.ns) return false;
  if (choice.ns.empty()) {
    const auto ns = namespaces_.find(pod.ns);
    if (ns == namespaces_.end() || !choice.namespaces.Matches(ns->second)) return false;
  }
  return choice.pods.Matches(pod.labels);
}

std::string PolicyBook::GroupOf(const PeerChoice& choice) const {
  // Neither a namespace nor a selector has a "|".
  const std::string which = choice.pods.selects_nothing() ? "nobody" : choice.pods.ToString();
  const std::string where = choice.namespaces.selects_nothing() ? "nowhere" : choice.namespaces.ToString();
  const std::string name = choice.ns + "|" + where + "|" + which;
  Group& group = groups_.try_emplace(name, Group{choice, nullptr}).first->second;
  if (group.members != nullptr) return name;
  auto members = std::make_shared<std::set<Ip>>();
  for (const auto& [key, pod] : pods_) {
    if (Selects(choice, pod)) members->insert(pod.addresses.begin(), pod.addresses.end());
  }
  group.members = std::move(members);
  return name;
}

void PolicyBook::AddPermits(const Policy& policy, const std::vector<Allowance>& allowances, NodeRules& rules,
                            std::vector<Permit>& permits) const {
  for (const Allowance& allowance : allowances) {
    std::vector<Permit> peers;
    for (const PeerChoice& choice : allowance.peers) {
      Permit& permit =
          peers.emplace_back(Permit{.policy = policy.name, .block = choice.block, .except = choice.except});
      permit.domain = choice.domain;
      if (!choice.domain.empty()) rules.domains.insert(choice.domain);
      if (choice.block || !choice.domain.empty()) continue;
      permit.group = GroupOf(choice);
      rules.groups[permit.group] = groups_.at(permit.group).members;
    }
    if (allowance.peers.empty()) peers.push_back({.policy = policy.name});
    for (const Permit& permit : peers) {
      if (allowance.ports.empty()) permits.push_back(permit);
      for (const PortChoice& port : allowance.ports) {
        permits.push_back(permit);
        permits.back().port = port;
        if (!port.name.empty()) rules.named_ports[{port.protocol, port.name}];
      }
    }
  }
}

const std::vector<const Policy*>& PolicyBook::PoliciesOf(const Pod& pod) const {
  const auto [known, is_new] = selecting_.try_emplace(&pod);
  const auto own = is_new ? policies_.find(pod.ns) : policies_.end();
  if (own == policies_.end()) return known->second;
  for (const auto& [key, policy] : own->second) {
    if (policy.pods.Matches(pod.labels)) known->second.push_back(&policy);
  }
  return known->second;
}

// "" for a pod that no policy selects. `name` begins the list's.
std::string PolicyBook::ListFor(const Pod& pod, std::optional<std::vector<Allowance>> Policy::*direction,
                                std::string name, NodeRules& rules) const {
  std::vector<const Policy*> selecting;
  for (const Policy* policy : PoliciesOf(pod)) {
    if (!(policy->*direction)) continue;
    selecting.push_back(policy);
    name += " " + policy->name;
  }
  if (selecting.empty()) return "";
  const auto [list, is_new] = rules.lists.try_emplace(name);
  if (!is_new) return name;
  for (const Policy* policy : selecting) {
    list->second.policies.push_back(policy->name);
    AddPermits(*policy, *(policy->*direction), rules, list->second.permits);
  }
  return name;
}

std::string PolicyBook::NodeOf(const Ip& address) const {
  for (const auto& [key, pod] : pods_) {
    if (std::ranges::find(pod.addresses, address) != pod.addresses.end()) return pod.node;
  }
  return "";
}

// Groups of policies that are gone would be kept up for nothing.
void PolicyBook::DropUnused(const NodeRules& rules) const {
  constexpr size_t kFew = 100;
  if (groups_.size() <= 2 * rules.groups.size() + kFew) return;
  std::erase_if(groups_, [&rules](const auto& group) { return !rules.groups.contains(group.first); });
}

NodeRules PolicyBook::RulesOf(std::string_view node) const {
  NodeRules rules;
  if (policies_.empty()) return rules;
  for (const auto& [key, pod] : pods_) {
    if (pod.node != node) continue;
    const std::string ingress = ListFor(pod, &Policy::ingress, "ingress", rules);
    const std::string egress = ListFor(pod, &Policy::egress, "egress", rules);
    for (const Ip& address : pod.addresses) {
      if (!ingress.empty()) rules.ingress[address] = ingress;
      if (!egress.empty()) rules.egress[address] = egress;
    }
  }
  DropUnused(rules);
  if (rules.named_ports.empty()) return rules;
  for (const auto& [key, pod] : pods_) {
    for (const Port& port : pod.ports) {
      const auto wanted = rules.named_ports.find({port.protocol, port.name});
      if (wanted == rules.named_ports.end()) continue;
      for (const Ip& address : pod.addresses) wanted->second.insert({address, port.number});
    }
  }
  return rules;
}

}  // namespace kp::firewall
