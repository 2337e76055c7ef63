#include "reference/proxy/kernel/modes.h"

#include "reference/base/strings.h"
#include "reference/containers/kernel/loopback_network.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/network/node_network.h"
#include "reference/proxy/family_backends.h"
#include "reference/proxy/iptables.h"
#include "reference/proxy/kernel/command.h"
#include "reference/proxy/kernel/connections.h"
#include "reference/proxy/kernel/iptables_backend.h"
#include "reference/proxy/kernel/ipvs_backend.h"
#include "reference/proxy/kernel/ipvs_socket.h"
#include "reference/proxy/kernel/leftovers.h"
#include "reference/proxy/kernel/loopback_backend.h"
#include "reference/proxy/kernel/nft_backend.h"
#include "reference/proxy/kernel/nft_socket.h"
#include "reference/proxy/nft_table.h"
#include "reference/proxy/userspace.h"

namespace kp::proxy {
namespace {

// With everything that a Service can ask for.
Rules Samples() {
  Rules rules;
  const std::vector<Endpoint> two = {{1, 80}, {2, 80}};
  rules.targets[{1, Protocol::kTcp, 1}] = {.endpoints = two};
  rules.targets[{1, Protocol::kUdp, 1}] = {.endpoints = two, .affinity_seconds = 10};
  rules.targets[{1, Protocol::kTcp, 2}] = {.endpoints = two, .masquerade = true, .allowed = {{1U << 24, 8}}};
  rules.targets[{1, Protocol::kTcp, 3}] = {};
  rules.targets[{1, Protocol::kTcp, 4}] = {.nobody = Target::Nobody::kDrop};
  rules.cluster_addresses = {1};
  rules.local_endpoints = {1};
  return rules;
}

// `attempt` gets the path of a network that is nobody's.
Status InNewNetwork(const std::function<Status(const std::string&)>& attempt) {
  const auto network = containers::MakeNetwork();
  return network.ok() ? attempt("/proc/self/fd/" + std::to_string(network->get())) : network.status();
}

// Closing the socket right after a transaction blocks for about 10 ms. With `env`, it is closed later.
Status TryNftables(runtime::Env* env = nullptr) {
  return InNewNetwork([env](const std::string& network) {
    auto socket = NftSocket::Open(network);
    if (!socket.ok()) return socket.status();
    const Status sent = socket->Send(NftTable().Replace(Samples()));
    if (env != nullptr) env->After(1s, [kept = std::make_shared<NftSocket>(std::move(*socket))] {});
    return sent;
  });
}

// From Linux 5.12 on.
Status TryOwnedTable() {
  return InNewNetwork([](const std::string& network) {
    auto socket = NftSocket::Open(network);
    return socket.ok() ? socket->Send(NftTable(NftTable::Owner::kProcess).Replace({})) : socket.status();
  });
}

Status TryIptables() {
  return InNewNetwork([](const std::string& network) {
    IptablesState nothing;
    return RunCommandNow(network, {"iptables-restore", "--noflush", "--wait"}, IptablesText(Samples(), nothing))
        .status();
  });
}

Status TryIpvs(const std::string& scheduler) {
  return InNewNetwork([&scheduler](const std::string& network) {
    auto ipvs = IpvsSocket::Open(network);
    if (!ipvs.ok()) return ipvs.status();
    const Status made = ipvs->Send({.frontend = {1, Protocol::kTcp, 1}, .scheduler = scheduler});
    if (made.code() == Code::kNotFound) {
      return Status(Code::kInvalidArgument, "this kernel's IPVS has no scheduler " + Quote(scheduler));
    }
    return made.ok() ? TryNftables() : made;
  });
}

class SocketsOfNetwork : public NodeSockets {
 public:
  SocketsOfNetwork(std::string path, containers::Netlink links) : path_(std::move(path)), links_(std::move(links)) {}
  void Inside(const std::function<void()>& open) override {
    const containers::NetworkVisit visit(path_);
    if (visit.status().ok()) open();
  }
  Status Hold(const Ip& address) override { return links_.AddAddress(kLoopback, address.ToString(), address.bits()); }

 private:
  static constexpr int kLoopback = 1;  // the first link of any network
  std::string path_;
  containers::Netlink links_;
};

Result<std::unique_ptr<Backend>> MakeUserspaceBackend(runtime::Env& env, const std::string& network, IpFamily family) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  auto links = containers::Netlink::Open();
  if (!links.ok()) return links.status();
  auto sockets = std::make_unique<SocketsOfNetwork>(network, std::move(*links));
  return std::unique_ptr<Backend>(std::make_unique<UserspaceBackend>(env, std::move(sockets), family));
}

// Of one family. `mode` is not auto.
Result<std::unique_ptr<Backend>> MakeInMode(runtime::Env& env, const std::string& mode, const std::string& network,
                                            const std::string& ipvs_scheduler, IpFamily family) {
  if (mode == "iptables") return MakeIptablesBackend(env, network, family);
  if (mode == kGuestMode) {
    const Status owned = TryOwnedTable();
    if (!owned.ok()) return Status(Code::kUnimplemented, "rules that end with their process: " + owned.message());
    return MakeNftBackend(env, network, NftTable::Owner::kProcess, family);
  }
  if (mode == "nftables") return MakeNftBackend(env, network, NftTable::Owner::kNobody, family);
  if (mode == "userspace") return MakeUserspaceBackend(env, network, family);
  if (mode == "ipvs") {
    const Status there = TryIpvs(ipvs_scheduler);
    if (!there.ok()) return Status(there.code(), "--proxy-mode=ipvs: " + there.message());
    return MakeIpvsBackend(env, network, ipvs_scheduler);
  }
  return Status(Code::kInvalidArgument,
                "--proxy-mode: expected auto, nftables, iptables, ipvs or userspace, got " + Quote(mode));
}

// Removes the rules of other modes after the first ones of its own, so that Services have some at all times.
class Successor : public Backend {
 public:
  // `modes` has the families that may have such rules, with "" for one that the node does not serve.
  Successor(runtime::Env& env, std::unique_ptr<Backend> backend, std::string network,
            std::map<IpFamily, std::string> modes)
      : env_(env), backend_(std::move(backend)), network_(std::move(network)), modes_(std::move(modes)) {}

  void Replace(const Rules& rules, Completion<Status> done) override {
    // A family without Services need not wait, and the kernel is slower to answer right after a change of the rules.
    CleanUp([](const std::string& mode) { return mode.empty(); });
    backend_->Replace(rules, alive_.Wrap([this, done = std::move(done)](const Status& replaced) {
      if (replaced.ok()) CleanUp([](const std::string&) { return true; });
      done(replaced);
    }));
  }
  void Change(const RuleBook& book, const Difference& difference, Completion<Status> done) override {
    backend_->Change(book, difference, std::move(done));
  }

 private:
  void CleanUp(bool (*is_due)(const std::string& mode)) {
    for (const auto& [family, mode] : std::map(modes_)) {
      if (!is_due(mode)) continue;
      modes_.erase(family);
      const Status removed = RemoveLeftovers(network_, family, mode);
      if (!removed.ok()) env_.Log(runtime::Severity::kError, "proxy", "rules of another mode: " + removed.message());
    }
  }

  runtime::Env& env_;
  std::unique_ptr<Backend> backend_;
  std::string network_;
  std::map<IpFamily, std::string> modes_;
  Alive alive_;
};

}  // namespace

std::string BestMode(runtime::Env& env) {
  if (TryNftables(&env).ok()) return "nftables";
  return TryIptables().ok() ? "iptables" : "userspace";
}

Result<std::unique_ptr<Backend>> MakeBackend(runtime::Env& env, const std::string& mode, const std::string& network,
                                             const std::string& ipvs_scheduler, const std::set<IpFamily>& families) {
  std::map<IpFamily, std::unique_ptr<Backend>> backends;
  if (containers::LoopbackNetwork::At(network)) {
    if (mode != "auto") return Status(Code::kUnimplemented, "--proxy-mode=" + mode + " needs a network namespace");
    if (families.contains(IpFamily::kIpv6)) return Status(Code::kUnimplemented, "IPv6 needs a network namespace");
    auto backend = MakeLoopbackBackend(env, network);
    if (!backend.ok()) return backend;
    backends[IpFamily::kIpv4] = std::move(*backend);
    return SplitByFamily(std::move(backends));
  }
  std::map<IpFamily, std::string> modes;
  for (const IpFamily family : {IpFamily::kIpv4, IpFamily::kIpv6}) {
    if (MayHaveLeftovers(network, family)) modes[family] = "";
  }
  const std::string chosen = mode == "auto" ? BestMode(env) : mode;
  for (const IpFamily family : families) {
    const std::string own = chosen == "ipvs" && family == IpFamily::kIpv6 ? "nftables" : chosen;
    if (modes.contains(family)) modes[family] = own;
    auto backend = MakeInMode(env, own, network, ipvs_scheduler, family);
    if (!backend.ok()) return backend;
    backends[family] = chosen == "userspace" ? std::move(*backend) : ForgetFlows(std::move(*backend), network);
  }
  std::unique_ptr<Backend> all = SplitByFamily(std::move(backends));
  // The rules that a guest finds are not of an earlier proxy of ours.
  if (chosen == kGuestMode) return all;
  return std::unique_ptr<Backend>(std::make_unique<Successor>(env, std::move(all), network, std::move(modes)));
}

std::vector<ModeOfHost> ProbeModes() {
  return {{"nftables", "Services, by maps in the kernel", TryNftables()},
          {"iptables", "Services, where nftables is missing", TryIptables()},
          {"IPVS", "Services by virtual servers", TryIpvs("rr")}};
}

}  // namespace kp::proxy
