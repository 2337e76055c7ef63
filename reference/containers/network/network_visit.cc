#include "reference/containers/network/network_visit.h"

#include <fcntl.h>
#include <sched.h>

#include <utility>

#include "reference/base/check.h"
#include "reference/containers/kernel/loopback_network.h"

namespace kp::containers {
namespace {

constexpr char kOwn[] = "/proc/thread-self/ns/net";

runtime::AddressMap MapOf(const LoopbackNetwork& network) {
  return [network](uint32_t& address, uint16_t& port) {
    // Listeners tell where they are: as the machine has it already.
    const bool is_place = network.ToCluster({address, port}).address != LoopbackNetwork::kVisitor;
    if (LoopbackNetwork::IsLocalhost(address) && is_place) return;
    Ipv4Endpoint at = network.ToMachine({address, port});
    // A server that has all addresses of the node is at its own.
    if (LoopbackNetwork::IsLocalhost(address) && !IsServed(at, false)) at = network.ToMachine({network.own(), port});
    address = at.address;
    port = at.port;
  };
}

}  // namespace

NetworkVisit::NetworkVisit(const std::string& path) {
  if (path.empty()) return;
  if (const auto played = LoopbackNetwork::At(path)) {
    map_ = MapOf(*played);
    map_at_home_ = std::exchange(runtime::CurrentAddressMap(), &*map_);
    return;
  }
  Fd network(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!network) {
    status_ = SystemError("open the network " + path);
  } else {
    Enter(network.get());
  }
}

NetworkVisit::NetworkVisit(const Fd& network) { Enter(network.get()); }

void NetworkVisit::Enter(int network) {
  home_ = Fd(open(kOwn, O_RDONLY | O_CLOEXEC));
  if (home_ && setns(network, CLONE_NEWNET) == 0) return;
  status_ = SystemError("enter a network");
  home_.Reset();
}

NetworkVisit::~NetworkVisit() {
  if (map_) runtime::CurrentAddressMap() = map_at_home_;
  if (home_) CHECK(setns(home_.get(), CLONE_NEWNET) == 0) << "no way back from another network";
}

Result<Fd> OurNetwork() {
  Fd network(open(kOwn, O_RDONLY | O_CLOEXEC));
  if (!network) return SystemError("open our network");
  return Result<Fd>(std::move(network));
}

Result<Fd> MakeNetwork() {
  auto home = OurNetwork();
  if (!home.ok()) return home.status();
  if (unshare(CLONE_NEWNET) != 0) return SystemError("make a network");
  auto made = OurNetwork();
  CHECK(setns(home->get(), CLONE_NEWNET) == 0) << "no way back from another network";
  return made;
}

}  // namespace kp::containers
