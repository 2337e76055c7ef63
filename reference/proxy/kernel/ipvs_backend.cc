#include "reference/proxy/kernel/ipvs_backend.h"

#include "reference/proxy/kernel/held_addresses.h"
#include "reference/proxy/kernel/nft_socket.h"
#include "reference/proxy/nft_table.h"

namespace kp::proxy {
namespace {

// How often endpoints that are leaving are asked for their connections.
constexpr Duration kSweep = 5s;

bool IsLeaving(const VirtualServer& server) {
  for (const auto& [endpoint, weight] : server.weights) {
    if (weight == 0) return true;
  }
  return false;
}

class IpvsBackend : public Backend {
 public:
  IpvsBackend(runtime::Env& env, std::string network, std::string scheduler, std::unique_ptr<Ipvs> ipvs, NftSocket nft,
              HeldAddresses held)
      : env_(env),
        network_(std::move(network)),
        scheduler_(std::move(scheduler)),
        ipvs_(std::move(ipvs)),
        nft_(std::move(nft)),
        held_(std::move(held)),
        sweep_(env) {}

  void Replace(const Rules& rules, Completion<Status> done) override { Finish(ReplaceNow(rules), std::move(done)); }

  void Change(const RuleBook&, const Difference& difference, Completion<Status> done) override {
    VirtualServers before;
    std::map<Frontend, Target> targets;
    for (const auto& [frontend, entry] : difference.targets) {
      if (const auto known = servers_.find(frontend); known != servers_.end()) before.insert(*known);
      if (entry.after) targets.emplace(frontend, *entry.after);
    }
    Finish(Follow(difference, before, WithLeaving(before, ServersOf(targets, scheduler_))), std::move(done));
  }

 private:
  void Finish(const Status& status, Completion<Status> done) {
    if (!status.ok()) leaving_.clear();
    env_.Post([done = std::move(done), status] { done(status); });
  }

  Status ReplaceNow(const Rules& rules) {
    if (Status configured = ipvs_->Configure(); !configured.ok()) return configured;
    auto held = HeldAddresses::Open(network_);
    if (!held.ok()) return held.status();
    held_ = std::move(*held);
    const auto before = ipvs_->Read();
    if (!before.ok()) return before.status();
    servers_ = WithLeaving(*before, ServersOf(rules.targets, scheduler_));
    cluster_addresses_ = rules.cluster_addresses;
    if (Status ready = Hold(servers_); !ready.ok()) return ready;
    Rules closed = rules;
    for (const Ip address : held_.all()) {
      if (IsClosed(address)) closed.cluster_addresses.insert(address);
    }
    if (Status sent = nft_.Send(table_.Replace(closed)); !sent.ok()) return sent;
    return Send(*before, servers_, {held_.all().begin(), held_.all().end()});
  }

  // `before` and `after` are of the servers that change.
  Status Follow(Difference difference, const VirtualServers& before, const VirtualServers& after) {
    std::map<Ip, bool> closed;
    for (const auto& [address, is_new] : difference.cluster_addresses) closed[address] = IsClosed(address);
    for (const VirtualServers* servers : {&before, &after}) {
      for (const auto& [frontend, server] : *servers) closed[frontend.address] = IsClosed(frontend.address);
    }
    for (const auto& [address, is_new] : difference.cluster_addresses) {
      if (is_new) cluster_addresses_.insert(address);
      if (!is_new) cluster_addresses_.erase(address);
    }
    for (const auto& [frontend, server] : before) servers_.erase(frontend);
    servers_.insert(after.begin(), after.end());
    if (Status ready = Hold(after); !ready.ok()) return ready;
    difference.cluster_addresses.clear();
    std::set<Ip> addresses;
    for (const auto& [address, was] : closed) {
      addresses.insert(address);
      if (IsClosed(address) != was) difference.cluster_addresses[address] = !was;
    }
    const std::string transaction = table_.Change(difference);
    if (Status sent = transaction.empty() ? Status::Ok() : nft_.Send(transaction); !sent.ok()) return sent;
    return Send(before, after, addresses);
  }

  // A network without any address refuses endpoints, so this comes first.
  Status Hold(const VirtualServers& servers) {
    for (const auto& [frontend, server] : servers) {
      if (Status held = held_.Hold(frontend.address.low()); !held.ok()) return held;
    }
    return Status::Ok();
  }

  // And releases what nobody needs of `addresses`.
  Status Send(const VirtualServers& before, const VirtualServers& after, const std::set<Ip>& addresses) {
    for (const IpvsChange& change : ChangesBetween(before, after)) {
      if (Status sent = ipvs_->Send(change); !sent.ok()) return sent;
    }
    for (const Ip& address : addresses) {
      if (IsServed(address)) continue;
      if (Status released = held_.Release(address.low()); !released.ok()) return released;
    }
    for (const auto& [frontend, server] : before) leaving_.erase(frontend);
    for (const auto& [frontend, server] : after) {
      if (IsLeaving(server)) leaving_.insert(frontend);
    }
    if (!leaving_.empty() && !sweep_.pending()) sweep_.Start(kSweep, [this] { Sweep(); });
    return Status::Ok();
  }

  // Takes out the endpoints whose last connection has ended.
  void Sweep() {
    VirtualServers before;
    VirtualServers after;
    for (const Frontend& frontend : leaving_) {
      const auto endpoints = ipvs_->EndpointsOf(frontend);
      if (!endpoints.ok()) return GiveUp(endpoints.status());
      VirtualServer rest = before.emplace(frontend, servers_.at(frontend)).first->second;
      for (const ListedEndpoint& each : *endpoints) {
        if (each.weight == 0 && each.connections == 0) rest.weights.erase(each.endpoint);
      }
      if (!rest.weights.empty()) after.emplace(frontend, std::move(rest));
    }
    if (Status swept = Follow({}, before, after); !swept.ok()) GiveUp(swept);
  }

  // The next change fails as well if the kernel has not what we think, and Replace follows.
  void GiveUp(const Status& status) {
    leaving_.clear();
    env_.Log(runtime::Severity::kWarning, "proxy", status.message());
  }

  bool IsServed(const Ip& address) const {
    const auto first = servers_.lower_bound({.address = address, .protocol = Protocol{}});
    return first != servers_.end() && first->first.address == address;
  }

  // Whether the other ports there are refused: at an address that the node holds, its own programs would answer.
  bool IsClosed(const Ip& address) const {
    return cluster_addresses_.contains(address) || (IsServed(address) && held_.all().contains(address.low()));
  }

  runtime::Env& env_;
  std::string network_;
  std::string scheduler_;
  std::unique_ptr<Ipvs> ipvs_;
  NftSocket nft_;
  HeldAddresses held_;
  NftTable table_{NftTable::Owner::kNobody, NftTable::Balancer::kIpvs};
  VirtualServers servers_;
  std::set<Frontend> leaving_;  // those with endpoints of weight 0
  std::set<Ip> cluster_addresses_;
  runtime::Timer sweep_;
};

}  // namespace

Result<std::unique_ptr<Backend>> MakeIpvsBackend(runtime::Env& env, const std::string& network,
                                                 const std::string& scheduler) {
  auto ipvs = IpvsSocket::Open(network);
  if (!ipvs.ok()) return ipvs.status();
  return MakeIpvsBackend(env, network, scheduler, std::make_unique<IpvsSocket>(std::move(*ipvs)));
}

Result<std::unique_ptr<Backend>> MakeIpvsBackend(runtime::Env& env, const std::string& network,
                                                 const std::string& scheduler, std::unique_ptr<Ipvs> ipvs) {
  auto nft = NftSocket::Open(network);
  if (!nft.ok()) return nft.status();
  auto held = HeldAddresses::Open(network);
  if (!held.ok()) return held.status();
  return std::unique_ptr<Backend>(
      new IpvsBackend(env, network, scheduler, std::move(ipvs), std::move(*nft), std::move(*held)));
}

}  // namespace kp::proxy
