#include "chaos/agent/host/network_faults.h"

#include <sys/stat.h>

#include <set>

#include "chaos/agent/host/late_packets.h"
#include "chaos/agent/host/packet_rules.h"
#include "chaos/agent/host/process_faults.h"
#include "chaos/agent/host/processes.h"

namespace kp::chaos {
namespace {

constexpr int kDnsPort = 53;
constexpr char kPodLink[] = "eth0";

std::string NetworkOf(int pid) { return "/proc/" + std::to_string(pid) + "/ns/net"; }

// One process for each network that the containers have. Those of a pod share one.
Result<std::vector<int>> OneOfEachNetwork(const NodeFault& fault, const HostPlace& place) {
  const auto victims = VictimsOf(fault, place);
  if (!victims.ok()) return victims.status();
  struct stat node {};
  stat(place.network.empty() ? "/proc/self/ns/net" : place.network.c_str(), &node);
  std::vector<int> found;
  std::set<ino_t> seen = {node.st_ino};
  // The oldest first: a young process may end before its network is opened.
  std::vector<int> pids = {OldestOf(*victims)};
  pids.insert(pids.end(), victims->begin(), victims->end());
  for (const int pid : pids) {
    struct stat network {};
    if (stat(NetworkOf(pid).c_str(), &network) != 0) continue;
    if (seen.insert(network.st_ino).second) found.push_back(pid);
  }
  if (found.empty()) return Status(Code::kFailedPrecondition, "the pod has no network but that of its node");
  return found;
}

PacketFault PacketsOf(const NodeFault& fault) {
  PacketFault packets{.peer = fault.peer, .port = static_cast<int>(fault.port), .of_a_node = fault.containers.empty()};
  if (fault.kind == NodeFaultKind::kLoss) packets.share = fault.probability;
  if (fault.kind == NodeFaultKind::kReset) packets.reset = true;
  if (fault.kind == NodeFaultKind::kBandwidth) packets.bytes_a_second = fault.size;
  if (fault.kind == NodeFaultKind::kDns) packets.port = kDnsPort;
  return packets;
}

class HitNetworks : public HostFault {
 public:
  HitNetworks(std::vector<LatePackets> late, std::vector<PacketRules> rules)
      : late_(std::move(late)), rules_(std::move(rules)) {}

  std::string Effect() override {
    uint64_t packets = 0;
    for (const PacketRules& rules : rules_) {
      const auto hits = rules.Hits();
      if (hits.ok()) packets += *hits;
    }
    most_ = std::max(most_, packets);
    return most_ == 0 ? "" : "hit " + std::to_string(most_) + (most_ == 1 ? " packet" : " packets");
  }

 private:
  std::vector<LatePackets> late_;  // the rules end before them
  std::vector<PacketRules> rules_;
  uint64_t most_ = 0;
};

bool IsLate(const NodeFault& fault) {
  return fault.kind == NodeFaultKind::kDelay || fault.kind == NodeFaultKind::kJitter;
}

}  // namespace

Result<std::unique_ptr<HostFault>> HitPackets(const NodeFault& fault, const HostPlace& place, const std::string& name) {
  std::vector<std::string> networks = {place.network};
  if (!fault.containers.empty()) {
    const auto pids = OneOfEachNetwork(fault, place);
    if (!pids.ok()) return pids.status();
    networks.clear();
    for (const int pid : *pids) networks.push_back(NetworkOf(pid));
  }
  std::vector<PacketRules> rules;
  std::vector<LatePackets> late;
  PacketFault packets = PacketsOf(fault);
  for (const std::string& network : networks) {
    if (IsLate(fault)) {
      const bool is_jitter = fault.kind == NodeFaultKind::kJitter;
      auto started =
          LatePackets::Start(network, is_jitter ? Lateness{.jitter = fault.amount} : Lateness{.delay = fault.amount});
      if (!started.ok()) return started.status();
      packets.queue = started->queue();
      late.push_back(std::move(*started));
    }
    auto made = PacketRules::Make(network, "kubeproof-" + name, packets);
    if (!made.ok()) return made.status();
    rules.push_back(std::move(*made));
  }
  return std::unique_ptr<HostFault>(std::make_unique<HitNetworks>(std::move(late), std::move(rules)));
}

}  // namespace kp::chaos
