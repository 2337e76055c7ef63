#include "chaos/agent/host/network_faults.h"

#include <algorithm>
#include <set>

#include "chaos/agent/host/iptables_rules.h"
#include "chaos/agent/host/node_links.h"
#include "chaos/agent/host/packet_queue.h"
#include "chaos/agent/host/packet_rules.h"
#include "chaos/agent/host/pooled_connections.h"
#include "chaos/agent/host/process_faults.h"
#include "chaos/agent/host/processes.h"
#include "chaos/agent/host/socket_owners.h"
#include "chaos/agent/host/stream_proxy.h"
#include "fixtures/counted.h"
#include "reference/containers/network/network_visit.h"

namespace kp::chaos {
namespace {

constexpr int kDnsPort = 53;
constexpr Duration kDrainTime = 5s;
// Each one needs several rules for each peer.
constexpr size_t kMostStalledConnections = 200;

std::string NetworkOf(int pid) { return "/proc/" + std::to_string(pid) + "/ns/net"; }

// By default, packets are queued when they leave, so that none is late twice.
Direction DirectionOf(const Fault& fault) {
  if (!fault.direction.empty()) return fault.direction == "in" ? Direction::kIn : Direction::kOut;
  const Means means = InfoOf(fault.kind, Scope::kNode).mechanism.means;
  if (means == Means::kProxy || fault.kind == FaultKind::kWrongDns) return Direction::kIn;
  return means == Means::kPacketQueue ? Direction::kOut : Direction::kBoth;
}

Status CheckProxyBeside(const MeshProxy& mesh, const PacketFault& packets) {
  if (mesh.user == 0) {
    return {
        Code::kFailedPrecondition,
        "the pod's service mesh proxy runs as root, so its connections cannot be distinguished from the application's; "
        "use a packet fault or the mesh's own fault injection"};
  }
  if (packets.direction == Direction::kOut || packets.peer.empty()) return Status::Ok();
  return {Code::kFailedPrecondition,
          "the pod's service mesh proxy hides the addresses of clients; remove the peer, or inject the fault into "
          "the clients with direction: out"};
}

Result<PacketFault> PacketsOf(const Fault& fault, const std::string& network) {
  const bool is_dns = fault.kind == FaultKind::kDns || fault.kind == FaultKind::kWrongDns;
  const bool by_proxy = InfoOf(fault.kind, Scope::kNode).mechanism.means == Means::kProxy;
  PacketFault packets = {.peer = fault.peer,
                         .port = is_dns ? kDnsPort : static_cast<int>(fault.port),
                         .reset = fault.kind == FaultKind::kReset,
                         .ports = {fault.ports.begin(), fault.ports.end()},
                         .mesh = FindMeshProxy(network),
                         .direction = DirectionOf(fault)};
  if (!packets.ports.empty() && packets.port != 0 && std::ranges::count(packets.ports, packets.port) == 0) {
    return Status(Code::kInvalidArgument, "the target does not listen on port " + std::to_string(packets.port));
  }
  if (by_proxy && packets.mesh) {
    if (Status possible = CheckProxyBeside(*packets.mesh, packets); !possible.ok()) return possible;
  }
  if (by_proxy || !fault.containers.empty()) return packets;
  const auto links = FindNodeLinks(network);
  if (!links.ok()) return links.status();
  packets.links = links->uplinks;
  packets.answers = is_dns;
  // The addresses and ports of an overlay network are only visible before encapsulation.
  if (!packets.peer.empty() || packets.port != 0 || packets.reset) {
    packets.links.insert(packets.links.end(), links->tunnels.begin(), links->tunnels.end());
  }
  return packets;
}

// The program that makes the rules; "": nf_tables does.
Result<std::string> IptablesFor(const std::string& network, const HostPlace& place, const std::string& name) {
  if (!place.iptables.empty()) return place.iptables;
  const PacketFault nothing = {.peer = "0.0.0.0/32", .direction = Direction::kIn};
  return PacketRules::Make(network, name + "-probe", nothing).ok() ? std::string() : FindIptables(network);
}

Status NeedsNfTables() {
  return {Code::kUnimplemented, "redirecting connections needs nf_tables from Linux 5.12 or later"};
}

class HitNetworks : public HostFault {
 public:
  HitNetworks(Fault fault, std::string name, std::vector<int> processes)
      : fault_(std::move(fault)), name_(std::move(name)), processes_(std::move(processes)) {}

  // New connections go to the server again, while those through a proxy finish their requests. A queue releases its
  // packets while its rules exist, because the kernel drops them with the hook.
  ~HitNetworks() override {
    if (means() != Means::kProxy && means() != Means::kPacketQueue) return;
    if (means() == Means::kProxy) rules_.clear();
    const Duration deadline = SinceBoot() + kDrainTime;
    for (const HelperProcess& helper : helpers_) helper.Drain(deadline);
  }

  Status Add(const IptablesPlace& place, const NodeSources& own_node, UndoRecord& record) {
    auto packets = PacketsOf(fault_, place.network);
    if (!packets.ok()) return packets.status();
    packets->own_node = own_node;
    may_have_hit_others_ = may_have_hit_others_ || own_node.empty();
    if (fault_.kind == FaultKind::kStallConnections) return Stall(place, *packets, record);
    if (!place.program.empty() && fault_.kind == FaultKind::kBandwidth && packets->direction == Direction::kBoth) {
      // Each direction has the whole rate, and so its own queue.
      packets->direction = Direction::kIn;
      if (Status added = Hit(place, *packets, record); !added.ok()) return added;
      packets->direction = Direction::kOut;
    }
    return Hit(place, *packets, record);
  }

  Status Renew() override {
    pooled_.CloseIdle();
    for (const HelperProcess& helper : helpers_) {
      if (Status runs = helper.Check(); !runs.ok()) return runs;
    }
    return Status::Ok();
  }

  std::string Effect() override {
    uint64_t hits = 0;
    for (const HelperProcess& helper : helpers_) hits += helper.hits();
    for (const PacketRules& rules : rules_) {
      const auto counted = helpers_.empty() ? rules.Hits() : uint64_t{0};
      if (counted.ok()) hits += *counted;
    }
    most_ = std::max(most_, hits);
    if (most_ == 0) return "";
    may_have_hit_others_ = may_have_hit_others_ || SawOthers();
    return "hit " + Counted(most_, means() == Means::kProxy ? "connection" : "packet") +
           (pooled_.spared() > 0 ? kSparedConnections + Counted(pooled_.spared(), "open connection") : "") +
           std::string(may_have_hit_others_ ? "" : kOnlyOwnNode);
  }

 private:
  Means means() const { return InfoOf(fault_.kind, Scope::kNode).mechanism.means; }

  // Where there are filter rules, they count, because they see both directions of a connection.
  bool SawOthers() const {
    if (rules_.empty() || means() == Means::kProxy) return std::ranges::any_of(helpers_, &HelperProcess::others);
    return std::ranges::any_of(rules_, [](const PacketRules& rules) {
      const auto others = rules.Others();
      return others.ok() && *others > 0;
    });
  }

  Status Stall(const IptablesPlace& place, PacketFault packets, UndoRecord& record) {
    const auto peers = ParsePeers(packets.peer);
    if (!peers.ok()) return peers.status();
    packets.connections = OpenConnectionsWith(place.network, *peers, packets.port);
    packets.connections.resize(std::min(packets.connections.size(), kMostStalledConnections));
    return packets.connections.empty() ? Status::Ok() : Hit(place, packets, record);
  }

  Status Hit(const IptablesPlace& place, PacketFault packets, UndoRecord& record) {
    const bool by_iptables = !place.program.empty();
    if (by_iptables && means() == Means::kProxy) return NeedsNfTables();
    if (by_iptables || means() != Means::kPacketRules) {
      auto helper =
          (means() == Means::kProxy ? StartStreamProxy : StartPacketQueue)(place.network, fault_, packets.own_node);
      if (!helper.ok()) return helper.status();
      (means() == Means::kProxy ? packets.redirect : packets.queue) = helper->number();
      helpers_.push_back(std::move(*helper));
    } else {
      packets.share = fault_.probability == 0 ? 1 : fault_.probability;
      packets.bytes_a_second = fault_.size;
    }
    if (by_iptables) return AddIptablesRules(place, name_, packets, record);
    if (means() == Means::kProxy) {
      pooled_.Add(OpenConnectionsTo(place.network, packets), processes_, packets.direction);
      const PacketFault nobody = {
          .peer = "0.0.0.0/32", .port = packets.port, .direction = packets.direction, .redirect = packets.redirect};
      auto kept = PacketRules::Make(place.network, name_ + "-nat", nobody);
      if (!kept.ok()) return kept.status();
      translations_.push_back(std::move(*kept));
    }
    auto made = PacketRules::Make(place.network, name_, packets);
    if (made.ok()) rules_.push_back(std::move(*made));
    return made.status();
  }

  const Fault fault_;
  const std::string name_;
  const std::vector<int> processes_;  // of the pods
  std::vector<PacketRules> rules_;
  // They match nothing. Without any NAT rule, the kernel would stop translating the connections through a proxy.
  std::vector<PacketRules> translations_;
  std::vector<HelperProcess> helpers_;  // end first: clients of a proxy learn of its end through the rules
  uint64_t most_ = 0;
  PooledConnections pooled_;
  bool may_have_hit_others_ = false;  // than the programs of a pod's own node
};

}  // namespace

Result<std::vector<int>> OneOfEachNetwork(const Fault& fault, const HostPlace& place) {
  const auto victims = VictimsOf(fault, place);
  if (!victims.ok()) return victims.status();
  std::vector<int> found;
  // A process may be in a container's control group and in the network of whoever has started it.
  std::set<uint64_t> seen = {0, NetworkInode(place.network), NetworkInode("/proc/self/ns/net")};
  // Other processes may end before their network is opened, or be on a visit to that of another pod.
  for (const int pid : FirstOfEach(fault.containers)) {
    if (seen.insert(NetworkInode(NetworkOf(pid))).second) found.push_back(pid);
  }
  if (found.empty()) return Status(Code::kFailedPrecondition, "the pod uses the host network");
  return found;
}

Result<std::unique_ptr<HostFault>> HitPackets(const Fault& fault, const HostPlace& place, const std::string& name,
                                              UndoRecord& record) {
  const auto pids = fault.containers.empty() ? std::vector<int>{0} : OneOfEachNetwork(fault, place);
  if (!pids.ok()) return pids.status();
  const auto processes = fault.containers.empty() ? std::vector<int>() : VictimsOf(fault, place);
  if (!processes.ok()) return processes.status();
  auto hit = std::make_unique<HitNetworks>(fault, "kubeproof-" + name, *processes);
  for (const int pid : *pids) {
    const std::string network = pid == 0 ? place.network : NetworkOf(pid);
    const auto iptables = IptablesFor(network, place, "kubeproof-" + name);
    if (!iptables.ok()) return iptables.status();
    const NodeSources own_node = pid == 0 ? NodeSources() : FindNodeSources(place.network, network);
    if (Status added = hit->Add({*iptables, network, pid}, own_node, record); !added.ok()) return added;
  }
  return std::unique_ptr<HostFault>(std::move(hit));
}

Status CanHitPackets(Means means, const HostPlace& place) {
  const auto made = containers::MakeNetwork();
  if (!made.ok()) return made.status();
  const std::string network = "/proc/self/fd/" + std::to_string(made->get());
  const std::string name = "kubeproof";
  const auto iptables = IptablesFor(network, place, name);
  if (!iptables.ok()) return iptables.status();
  if (means == Means::kProxy) {
    return iptables->empty() ? PacketRules::Make(network, name, {.port = 1, .redirect = 2}).status() : NeedsNfTables();
  }
  if (means == Means::kPacketRules && iptables->empty()) return Status::Ok();
  const auto queue = StartPacketQueue(network, {.kind = FaultKind::kDelay});
  if (!queue.ok() || !iptables->empty()) return queue.status();
  return PacketRules::Make(network, name, {.queue = queue->number()}).status();
}

}  // namespace kp::chaos
