#include "reference/proxy/nft_table.h"

#include <linux/netfilter.h>
#include <linux/netfilter/nf_tables.h>
#include <linux/netlink.h>

#include <algorithm>

#include "reference/proxy/nft_parts.h"
#include "reference/proxy/nft_rule.h"

namespace kp::proxy {
namespace {

constexpr char kServices[] = "services";
constexpr char kEndpoints[] = "endpoints";
constexpr char kRefused[] = "refused";
constexpr char kClusterAddresses[] = "cluster-addresses";
constexpr char kSelves[] = "selves";                       // . itself: endpoints of this node
constexpr char kClients[] = "clients";                     // client . frontend -> endpoint, for a time
constexpr char kKnown[] = "known";                         // frontend . endpoint, of those that clients may stay with
constexpr char kAllowed[] = "allowed";                     // frontend . range of clients
constexpr char kLocalClients[] = "local-clients";          // frontend . range of clients -> as in `services`
constexpr char kClusterEndpoints[] = "cluster-endpoints";  // as `endpoints`, for them

// The same bit as upstream's: others leave it alone.
constexpr uint32_t kMasqueradeMark = 0x4000;
constexpr size_t kMostClients = 65536;

NftKey KeyOf(const Frontend& frontend) {
  return NftKey().Address(frontend.address).Byte(static_cast<uint8_t>(frontend.protocol)).Port(frontend.port);
}

// The destination as a key in the registers from `to` on: those of its address, and two more.
NftRule& LoadFrontend(NftRule& rule, int to) {
  return rule.LoadDestination(to).LoadProtocol(to + rule.width()).LoadPort(to + rule.width() + 1);
}

// IPVS takes what is for its servers at 99.
constexpr int kAfterIpvs = 101;

void MakeTable(NftBatch& batch, int message, int flags, NftTable::Owner owner = NftTable::Owner::kNobody) {
  batch.Begin(message, flags);
  batch.Text(NFTA_TABLE_NAME, NftTable::kName);
  if (owner == NftTable::Owner::kProcess) batch.Number(NFTA_TABLE_FLAGS, NFT_TABLE_F_OWNER);
}

}  // namespace

// ---- what is the same whatever the Services are ----

void NftTable::MakeSets(NftBatch& batch) const {
  const uint32_t address = AddressTypeOf(family_);
  const std::vector<uint32_t> frontend = {address, kProtocolType, kPortType};
  const std::vector<uint32_t> endpoint = {address, kPortType};
  const auto joined = [](std::vector<uint32_t> list, const std::vector<uint32_t>& more) {
    list.insert(list.end(), more.begin(), more.end());
    return list;
  };
  const std::vector<NftSet> sets = {
      {kServices, NFT_SET_MAP, frontend, {}},
      {kEndpoints, NFT_SET_MAP, joined(frontend, {kMarkType}), endpoint},
      {kRefused, 0, frontend, {}},
      {kClusterAddresses, 0, {address}, {}},
      {kSelves, 0, {address, address}, {}},
      {kClients, NFT_SET_MAP | NFT_SET_EVAL | NFT_SET_TIMEOUT, joined({address}, frontend), endpoint, kMostClients},
      {kKnown, 0, joined(frontend, endpoint), {}},
      {kAllowed, NFT_SET_INTERVAL | NFT_SET_CONCAT, joined(frontend, {address}), {}},
      {kLocalClients, NFT_SET_MAP | NFT_SET_INTERVAL | NFT_SET_CONCAT, joined(frontend, {address}), {}},
      {kClusterEndpoints, NFT_SET_MAP, joined(frontend, {kMarkType}), endpoint},
  };
  uint32_t id = 0;
  for (const NftSet& set : sets) MakeSet(batch, kName, set, ++id);
}

void NftTable::MakeBaseChains(NftBatch& batch) {
  const int width = batch.AddressWidth();
  for (const NftHook& hook :
       {NftHook{"prerouting", "nat", NF_INET_PRE_ROUTING, -100}, NftHook{"output", "nat", NF_INET_LOCAL_OUT, -100},
        NftHook{"postrouting", "nat", NF_INET_POST_ROUTING, 100},
        NftHook{"refuse-input", "filter", NF_INET_LOCAL_IN, kAfterIpvs},
        NftHook{"refuse-forward", "filter", NF_INET_FORWARD, 0},
        NftHook{"refuse-output", "filter", NF_INET_LOCAL_OUT, 0}}) {
    MakeChain(batch, kName, hook);
  }
  for (const char* chain : {"prerouting", "output"}) {
    LoadFrontend(NftRule(batch, kName, chain).LoadSource(width + 2), 0).Decide(kLocalClients, 0);
    NftRule rule(batch, kName, chain);
    LoadFrontend(rule, 0).Decide(kServices, 0);
  }
  NftRule(batch, kName, "postrouting").LoadMark(0).Mix(0, kMasqueradeMark, 0).StopIfZero(0).Masquerade();
  NftRule(batch, kName, "postrouting").LoadSource(0).LoadDestination(width).Find(kSelves, 0).Masquerade();
  // What still is for a Service's address was sent nowhere.
  for (const char* chain : {"refuse-input", "refuse-forward", "refuse-output"}) {
    for (const bool tcp : {true, false}) {
      NftRule by_address(batch, kName, chain);
      if (tcp) by_address.OnlyTcp(0);
      by_address.LoadDestination(0).Find(kClusterAddresses, 0);
      tcp ? by_address.Reset() : by_address.Reject();
    }
    for (const bool tcp : {true, false}) {
      NftRule by_port(batch, kName, chain);
      if (tcp) by_port.OnlyTcp(0);
      LoadFrontend(by_port, 0).Find(kRefused, 0);
      tcp ? by_port.Reset() : by_port.Reject();
    }
  }
}

// ---- kinds of Services ----

NftTable::Kind NftTable::KindOf(const Target& target) const {
  Kind kind{.masquerade = target.masquerade, .guarded = !target.allowed.empty()};
  if (balancer_ == Balancer::kIpvs) return kind;
  kind.endpoints = target.endpoints.size();
  kind.affinity_seconds = target.affinity_seconds;
  return kind;
}

// Also beside IPVS, whose servers do not look at the client's address.
NftTable::Kind NftTable::KindOf(const Target& target, const LocalClients& clients) {
  return {.endpoints = target.cluster_endpoints.size(),
          .masquerade = clients.masquerade,
          .guarded = !target.allowed.empty(),
          .affinity_seconds = target.affinity_seconds,
          .local = true};
}

std::string NftTable::Kind::Chain() const {
  std::string name = local ? "local-" : "";
  if (guarded) name += "guarded-";
  if (masquerade) name += "masquerade-";
  if (affinity_seconds > 0) name += "sticky-" + std::to_string(affinity_seconds) + "-";
  return name + (endpoints == 0 ? "to-ipvs" : "to-" + std::to_string(endpoints));
}

void NftTable::NeedChains(NftBatch& batch, const Target& target) {
  if (!target.endpoints.empty()) NeedChain(batch, KindOf(target));
  for (const LocalClients& clients : target.local_clients) NeedChain(batch, KindOf(target, clients));
}

void NftTable::NeedChain(NftBatch& batch, const Kind& kind) {
  const std::string chain = kind.Chain();
  if (!chains_.insert(chain).second) return;
  MakeChain(batch, kName, chain);
  const int width = batch.AddressWidth();
  if (kind.guarded) {
    NftRule rule(batch, kName, chain);
    LoadFrontend(rule, 0).LoadSource(width + 2).FindNot(kAllowed, 0).Drop();
  }
  if (kind.masquerade) {
    NftRule(batch, kName, chain).LoadMark(0).Mix(0, ~kMasqueradeMark, kMasqueradeMark).SetMark(0);
  }
  if (kind.endpoints == 0) return;
  const auto draws = static_cast<uint32_t>(kind.endpoints);
  const char* endpoints = kind.local ? kClusterEndpoints : kEndpoints;
  // The registers hold the client, the frontend and the endpoint, in this order. Where the endpoint of old is not among
  // the Service's any more, another one takes its place.
  const int frontend = width;
  const int endpoint = frontend + width + 2;
  if (kind.affinity_seconds > 0) {
    NftRule stay(batch, kName, chain);
    LoadFrontend(stay.LoadSource(0), frontend).Map(kClients, 0, endpoint).Find(kKnown, frontend);
    stay.Remember(kClients, 0, endpoint, kind.affinity_seconds).SendTo(endpoint, endpoint + width);
  }
  if (kind.affinity_seconds > 0) {
    NftRule forget(batch, kName, chain);
    LoadFrontend(forget.LoadSource(0), frontend).Forget(kClients, 0, frontend);
  }
  if (kind.affinity_seconds > 0) {
    NftRule begin(batch, kName, chain);
    LoadFrontend(begin.LoadSource(0), frontend).Draw(endpoint, draws).Map(endpoints, frontend, endpoint);
    begin.Remember(kClients, 0, endpoint, kind.affinity_seconds).SendTo(endpoint, endpoint + width);
  }
  // Also for clients that are not remembered because there are too many.
  NftRule rule(batch, kName, chain);
  LoadFrontend(rule, 0).Draw(width + 2, draws).Map(endpoints, 0, 0).SendTo(0, width);
}

// ---- elements ----

void NftTable::Collect(const Frontend& frontend, const Target& target, Elements& elements) const {
  const std::string key = KeyOf(frontend).bytes();
  const auto among = [&key](const Cidr& range) {
    return NftElement{.key = key + NftKey().Address(range.first).bytes(),
                      .key_end = key + NftKey().Address(range.last()).bytes()};
  };
  std::set<std::string> known;
  const auto add = [&](const char* map, const std::vector<Endpoint>& endpoints) {
    for (uint32_t i = 0; i < endpoints.size(); ++i) {
      const std::string value = NftKey().Address(endpoints[i].address).Port(endpoints[i].port).bytes();
      elements[map].push_back({.key = key + NftKey().Number(i).bytes(), .value = value});
      if (target.affinity_seconds > 0) known.insert(key + value);
    }
  };
  if (target.endpoints.empty()) {
    const bool drop = target.nobody == Target::Nobody::kDrop;
    elements[drop ? kServices : kRefused].push_back({.key = key, .drop = drop});
  } else {
    elements[kServices].push_back({.key = key, .chain = KindOf(target).Chain()});
  }
  if (balancer_ == Balancer::kTable) add(kEndpoints, target.endpoints);
  add(kClusterEndpoints, target.cluster_endpoints);
  for (const std::string& each : known) elements[kKnown].push_back({.key = each});
  for (const LocalClients& clients : target.local_clients) {
    NftElement& element = elements[kLocalClients].emplace_back(among(clients.range));
    element.chain = KindOf(target, clients).Chain();
  }
  if (!target.HasEndpoints()) return;
  for (const Cidr& range : target.allowed) elements[kAllowed].push_back(among(range));
}

void NftTable::Write(NftBatch& batch, int message, const Elements& elements) {
  for (const auto& [set, list] : elements) WriteElements(batch, kName, set, message, list);
}

std::string NftTable::Replace(const Rules& rules) {
  NftBatch batch;
  batch.UseFamily(family_);
  MakeTable(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE, owner_);
  MakeTable(batch, NFT_MSG_DELTABLE, 0);
  MakeTable(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE, owner_);
  MakeSets(batch);
  MakeBaseChains(batch);
  chains_.clear();
  Elements elements;
  for (const auto& [frontend, target] : rules.targets) {
    NeedChains(batch, target);
    Collect(frontend, target, elements);
  }
  for (const Ip& address : rules.cluster_addresses) {
    elements[kClusterAddresses].push_back({.key = NftKey().Address(address).bytes()});
  }
  for (const Ip& address : rules.local_endpoints) {
    elements[kSelves].push_back({.key = NftKey().Address(address).Address(address).bytes()});
  }
  Write(batch, NFT_MSG_NEWSETELEM, elements);
  return batch.Finish();
}

std::string NftTable::Change(const Difference& difference) {
  NftBatch batch;
  batch.UseFamily(family_);
  Elements before;
  Elements after;
  for (const auto& [frontend, entry] : difference.targets) {
    if (entry.before) Collect(frontend, *entry.before, before);
    if (entry.after) NeedChains(batch, *entry.after);
    if (entry.after) Collect(frontend, *entry.after, after);
  }
  for (const auto& [address, is_new] : difference.cluster_addresses) {
    (is_new ? after : before)[kClusterAddresses].push_back({.key = NftKey().Address(address).bytes()});
  }
  for (const auto& [address, is_new] : difference.local_endpoints) {
    (is_new ? after : before)[kSelves].push_back({.key = NftKey().Address(address).Address(address).bytes()});
  }
  // What stays as it is needs no change.
  for (auto& [set, old] : before) {
    std::vector<NftElement>& now = after[set];
    std::sort(old.begin(), old.end());
    std::sort(now.begin(), now.end());
    std::vector<NftElement> gone;
    std::vector<NftElement> made;
    std::set_difference(old.begin(), old.end(), now.begin(), now.end(), std::back_inserter(gone));
    std::set_difference(now.begin(), now.end(), old.begin(), old.end(), std::back_inserter(made));
    old = std::move(gone);
    now = std::move(made);
  }
  Write(batch, NFT_MSG_DELSETELEM, before);
  Write(batch, NFT_MSG_NEWSETELEM, after);
  return batch.empty() ? "" : batch.Finish();
}

std::string NftTable::Remove(IpFamily family) {
  NftBatch batch;
  batch.UseFamily(family);
  // Made first, because a missing one cannot be removed.
  MakeTable(batch, NFT_MSG_NEWTABLE, NLM_F_CREATE);
  MakeTable(batch, NFT_MSG_DELTABLE, 0);
  return batch.Finish();
}

}  // namespace kp::proxy
