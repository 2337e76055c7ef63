#include "reference/addons/firewall/policy_table.h"

#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netlink.h>

#include <algorithm>
#include <cstdio>

#include "reference/addons/firewall/domain_sets.h"
#include "reference/base/random.h"
#include "reference/proxy/nft_rule.h"

namespace kp::firewall {

using proxy::NftBatch;
using proxy::NftElement;
using proxy::NftKey;
using proxy::NftRule;

namespace {

constexpr const char* kName = PolicyTable::kName;
constexpr char kIngress[] = "ingress";
constexpr char kEgress[] = "egress";
constexpr char kSelves[] = "selves";  // each isolated pod with itself
// Behind the addresses that Services put in, and before their refusals.
constexpr int kEgressPriority = -20;
constexpr int kIngressPriority = -10;

// Selectors and lists of policies are longer than the kernel's names.
std::string Short(const char* kind, const std::string& name) {
  char text[40];
  std::snprintf(text, sizeof text, "%s-%016llx", kind, static_cast<unsigned long long>(StableHash(name)));
  return text;
}

std::string ChainOf(const std::string& list) { return Short("pods", list); }
std::string SetOfGroup(const std::string& group) { return Short("peers", group); }
std::string SetOfPorts(Protocol protocol, const std::string& name) {
  return Short("ports", std::string(proxy::NameOf(protocol)) + " " + name);
}

std::string BytesOf(const Ip& address) { return NftKey().Address(address).bytes(); }
std::string BytesOfPort(uint16_t port) { return NftKey().Port(port).bytes().substr(0, sizeof port); }

// From the first to the last address.
using Span = std::pair<Ip, Ip>;

// What is left of the block: a rule can only name so many ranges.
std::vector<Span> SpansOf(const Permit& permit) {
  std::vector<Cidr> except = permit.except;
  std::ranges::sort(except);
  std::vector<Span> spans;
  Ip next = permit.block->first;
  const Ip last = permit.block->last();
  for (const Cidr& range : except) {
    if (range.family() != next.family() || range.first > last) continue;
    if (range.first > next) spans.emplace_back(next, range.first.Previous());
    if (range.last() >= last) return spans;
    next = std::max(next, range.last().Next());
  }
  spans.emplace_back(next, last);
  return spans;
}

void OnlyPort(NftRule& rule, const PortChoice& port) {
  rule.OnlyProtocol(port.protocol, 0);
  if (!port.name.empty()) {
    rule.LoadDestination(0).LoadPort(rule.width()).Find(SetOfPorts(port.protocol, port.name), 0);
  } else if (port.first > 0 || port.last < 0xffff) {
    rule.LoadPort(0).Within(0, BytesOfPort(port.first), BytesOfPort(port.last));
  }
}

void FillRule(NftRule& rule, const Permit& permit, const Span* span, bool ingress) {
  if (span != nullptr || !permit.group.empty()) ingress ? rule.LoadSource(0) : rule.LoadDestination(0);
  if (span != nullptr) {
    rule.Within(0, BytesOf(span->first), BytesOf(span->second));
  } else if (!permit.group.empty()) {
    rule.Find(SetOfGroup(permit.group), 0);
  }
  if (!permit.domain.empty()) rule.LoadDestination(0).Find(SetOfDomain(permit.domain), 0);
  if (permit.port) OnlyPort(rule, *permit.port);
  rule.Accept();
}

void EmptyChain(NftBatch& batch, const std::string& chain) {
  batch.Begin(NFT_MSG_DELRULE);
  batch.Text(NFTA_RULE_TABLE, kName);
  batch.Text(NFTA_RULE_CHAIN, chain);
}

}  // namespace

void FamilyTable::MakeTable(NftBatch& batch, int message, int flags) const {
  batch.Begin(message, flags);
  batch.Text(NFTA_TABLE_NAME, kName);
  if (ends_with_process_) batch.Number(NFTA_TABLE_FLAGS, NFT_TABLE_F_OWNER);
}

std::set<Ip> FamilyTable::IsolatedOf(const NodeRules& rules) const {
  std::set<Ip> isolated;
  for (const auto* pods : {&rules.ingress, &rules.egress}) {
    for (const auto& [address, list] : *pods) {
      if (address.family() == family_) isolated.insert(address);
    }
  }
  return isolated;
}

FamilyTable::Sets FamilyTable::SetsOf(const NodeRules& rules) const {
  const uint32_t type = proxy::AddressTypeOf(family_);
  Sets sets;
  for (const auto& [name, pods] : {std::pair(kIngress, &rules.ingress), std::pair(kEgress, &rules.egress)}) {
    Content& map = sets[name];
    map.shape = {.name = name, .flags = NFT_SET_MAP, .key = {type}};
    for (const auto& [address, list] : *pods) {
      if (address.family() == family_) map.elements.push_back({.key = BytesOf(address), .chain = ChainOf(list)});
    }
  }
  Content& selves = sets[kSelves];
  selves.shape = {.name = kSelves, .key = {type, type}};
  for (const Ip& address : IsolatedOf(rules))
    selves.elements.push_back({.key = NftKey().Address(address).Address(address).bytes()});
  for (const auto& [group, members] : rules.groups) {
    const std::string name = SetOfGroup(group);
    const auto known = sets_.find(name);
    if (known != sets_.end() && known->second.group == members) {
      sets.emplace(name, known->second);
      continue;
    }
    Content& set = sets[name];
    set.shape = {.name = name, .key = {type}};
    set.group = members;
    for (const Ip& address : *members) {
      if (address.family() == family_) set.elements.push_back({.key = BytesOf(address)});
    }
  }
  for (const std::string& domain : rules.domains) {
    const std::string name = SetOfDomain(domain);
    sets[name].shape = {.name = name, .flags = NFT_SET_TIMEOUT, .key = {type}};
  }
  for (const auto& [port, pods] : rules.named_ports) {
    const std::string name = SetOfPorts(port.first, port.second);
    Content& set = sets[name];
    set.shape = {.name = name, .key = {type, proxy::kPortType}};
    for (const auto& [address, number] : pods) {
      if (address.family() == family_) set.elements.push_back({.key = NftKey().Address(address).Port(number).bytes()});
    }
  }
  return sets;
}

void FamilyTable::FillChain(NftBatch& batch, const std::string& list, const std::vector<Permit>& permits) const {
  const std::string chain = ChainOf(list);
  for (const Permit& permit : permits) {
    const bool is_ingress = list.starts_with(kIngress);
    if (!permit.block) {
      NftRule rule(batch, kName, chain);
      FillRule(rule, permit, nullptr, is_ingress);
      continue;
    }
    if (permit.block->family() != family_) continue;
    for (const Span& span : SpansOf(permit)) {
      NftRule rule(batch, kName, chain);
      FillRule(rule, permit, &span, is_ingress);
    }
  }
  NftRule(batch, kName, chain).Drop();
}

std::string FamilyTable::Probe() const {
  NftBatch batch;
  batch.UseFamily(family_);
  MakeTable(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE);
  return batch.Finish();
}

void FamilyTable::MakeFilters(NftBatch& batch) {
  for (const auto& [direction, priority] :
       {std::pair(kEgress, kEgressPriority), std::pair(kIngress, kIngressPriority)}) {
    const std::string chain = std::string("filter-") + direction;
    proxy::MakeChain(batch, kName, proxy::NftHook{chain.c_str(), "filter", NF_INET_FORWARD, priority});
    NftRule(batch, kName, chain).OnlyKnownConnections(0).Accept();
    NftRule(batch, kName, chain).LoadSource(0).LoadDestination(batch.AddressWidth()).Find(kSelves, 0).Accept();
    NftRule rule(batch, kName, chain);
    (direction == kIngress ? rule.LoadDestination(0) : rule.LoadSource(0)).Decide(direction, 0);
  }
}

// First those that are new: rules name them. What is gone from a set comes back from here, as does what is new there.
FamilyTable::Changes FamilyTable::MakeSets(NftBatch& batch, const Sets& sets) const {
  Changes changes;
  uint32_t id = 0;
  for (const auto& [name, content] : sets) {
    const auto known = sets_.find(name);
    if (known == sets_.end()) {
      proxy::MakeSet(batch, kName, content.shape, ++id);
      changes.made[name] = content.elements;
    } else if (content.group == nullptr || content.group != known->second.group) {
      const Elements& before = known->second.elements;
      std::ranges::set_difference(before, content.elements, std::back_inserter(changes.gone[name]));
      std::ranges::set_difference(content.elements, before, std::back_inserter(changes.made[name]));
    }
  }
  return changes;
}

void FamilyTable::MakeChains(NftBatch& batch, const Lists& lists) const {
  for (const auto& [list, said] : lists) {
    const auto known = lists_.find(list);
    if (known != lists_.end() && known->second == said) continue;
    known == lists_.end() ? proxy::MakeChain(batch, kName, ChainOf(list)) : EmptyChain(batch, ChainOf(list));
    FillChain(batch, list, said.permits);
  }
}

// Last: until now something may have named them.
void FamilyTable::DropUnused(NftBatch& batch, const Sets& sets, const Lists& lists) const {
  for (const auto& [list, said] : lists_) {
    if (lists.contains(list)) continue;
    EmptyChain(batch, ChainOf(list));
    batch.Begin(NFT_MSG_DELCHAIN);
    batch.Text(NFTA_CHAIN_TABLE, kName);
    batch.Text(NFTA_CHAIN_NAME, ChainOf(list));
  }
  for (const auto& [name, content] : sets_) {
    if (sets.contains(name)) continue;
    batch.Begin(NFT_MSG_DELSET);
    batch.Text(NFTA_SET_TABLE, kName);
    batch.Text(NFTA_SET_NAME, name);
  }
}

void FamilyTable::Set(NftBatch& batch, const NodeRules& rules) {
  batch.UseFamily(family_);
  const bool is_needed = !IsolatedOf(rules).empty();
  const bool is_there = !sets_.empty();
  if (whole_ || (!is_needed && is_there)) {
    // Made first, because a missing one cannot be removed.
    MakeTable(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE);
    MakeTable(batch, NFT_MSG_DELTABLE, 0);
    sets_.clear();
    lists_.clear();
  }
  whole_ = false;
  if (is_needed) Change(batch, rules);
}

void FamilyTable::Change(NftBatch& batch, const NodeRules& rules) {
  const bool is_new = sets_.empty();
  if (is_new) MakeTable(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE);
  Sets sets = SetsOf(rules);
  const Changes changes = MakeSets(batch, sets);
  MakeChains(batch, rules.lists);
  for (const auto& [name, gone] : changes.gone) proxy::WriteElements(batch, kName, name, NFT_MSG_DELSETELEM, gone);
  for (const auto& [name, made] : changes.made) proxy::WriteElements(batch, kName, name, NFT_MSG_NEWSETELEM, made);
  if (is_new) MakeFilters(batch);
  DropUnused(batch, sets, rules.lists);
  sets_ = std::move(sets);
  lists_ = rules.lists;
}

std::string PolicyTable::Set(const NodeRules& rules) {
  NftBatch batch;
  if (!has_ipv6_) ipv6_.AssumeAbsent();
  ipv4_.Set(batch, rules);
  ipv6_.Set(batch, rules);
  return batch.empty() ? "" : batch.Finish();
}

std::string PolicyTable::Probe(api::IpFamily family) const {
  return (family == api::IpFamily::kIpv6 ? ipv6_ : ipv4_).Probe();
}

void PolicyTable::Forget() {
  ipv4_.Forget();
  ipv6_.Forget();
}

}  // namespace kp::firewall
