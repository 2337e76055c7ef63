#include "reference/proxy/kernel/loopback_backend.h"

#include <algorithm>
#include <tuple>

#include "reference/containers/kernel/files.h"
#include "reference/containers/network/network_visit.h"
#include "reference/containers/traced/service_table.h"
#include "reference/proxy/userspace.h"

namespace kp::proxy {

using containers::LoopbackNetwork;
using containers::traced::ServiceEntry;
using containers::traced::ServiceTable;

namespace {

// For the node's own pods and programs, who reach all endpoints whatever the external policy. Drops are refusals there:
// no connection can be left without an answer.
ServiceTable TableOf(const Rules& rules) {
  ServiceTable table;
  for (const auto& [frontend, target] : rules.targets) {
    if (frontend.protocol == Protocol::kSctp) continue;
    ServiceEntry entry{.datagram = frontend.protocol == Protocol::kUdp,
                       .address = {frontend.address.low(), frontend.port},
                       .keeps_clients = target.affinity_seconds > 0};
    for (const Cidr& range : target.allowed) entry.allowed.push_back({range.first.low(), range.prefix});
    const bool has_own = !target.cluster_endpoints.empty();
    for (const Endpoint& endpoint : has_own ? target.cluster_endpoints : target.endpoints)
      entry.endpoints.push_back({endpoint.address.low(), endpoint.port});
    table.entries.push_back(std::move(entry));
  }
  std::ranges::sort(table.entries, {},
                    [](const ServiceEntry& entry) { return std::tuple(entry.datagram, entry.address); });
  for (const Ip& address : rules.cluster_addresses) table.addresses.push_back(address.low());
  return table;
}

class SocketsOfLoopback : public NodeSockets {
 public:
  explicit SocketsOfLoopback(std::string network) : network_(std::move(network)) {}
  void Inside(const std::function<void()>& open) override {
    const containers::NetworkVisit visit(network_);
    open();
  }
  Status Hold(const Ip&) override { return Status::Ok(); }

 private:
  const std::string network_;
};

class LoopbackBackend : public Backend {
 public:
  LoopbackBackend(runtime::Env& env, const std::string& network, uint32_t node)
      : env_(env), network_(network), node_(node), ports_(env, std::make_unique<SocketsOfLoopback>(network)) {}

  void Replace(const Rules& rules, Completion<Status> done) override {
    const Status written =
        containers::WriteFile(LoopbackNetwork::ServicesFile(network_), TableOf(rules).ToBytes(), 0644);
    if (!written.ok()) return env_.Post([done = std::move(done), written] { done(written); });
    Rules own;
    for (const auto& [frontend, target] : rules.targets) {
      if (frontend.address == node_) own.targets.emplace(frontend, target);
    }
    ports_.Replace(own, std::move(done));
  }
  void Change(const RuleBook& book, const Difference&, Completion<Status> done) override {
    Replace(OfFamily(book.All(), IpFamily::kIpv4), std::move(done));
  }

 private:
  runtime::Env& env_;
  const std::string network_;
  const uint32_t node_;
  UserspaceBackend ports_;
};

}  // namespace

Result<std::unique_ptr<Backend>> MakeLoopbackBackend(runtime::Env& env, const std::string& network) {
  const auto node = LoopbackNetwork::At(network);
  if (!node) return Status(Code::kInvalidArgument, "no network of a node in " + network);
  return std::unique_ptr<Backend>(std::make_unique<LoopbackBackend>(env, network, node->own()));
}

}  // namespace kp::proxy
