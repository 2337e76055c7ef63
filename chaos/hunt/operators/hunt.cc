#include "chaos/hunt/operators/hunt.h"

#include <algorithm>

#include "chaos/agent/host/host_names.h"
#include "chaos/hunt/operators/process/socket_redirect.h"

namespace kp::chaos::operators {

Result<std::unique_ptr<HostRelay>> StartRelay(HuntedOperator& hunted) {
  if (hunted.allowed_hosts.empty()) return std::unique_ptr<HostRelay>();
  if (!SocketRedirect::IsPossible())
    return Status(Code::kUnavailable, "this machine does not let the hunt redirect the operator's sockets");
  for (AllowedHost& host : hunted.allowed_hosts) {
    const Result<std::vector<std::string>> addresses = AddressesOfHost(host.name);
    if (!addresses.ok()) return Status(Code::kNotFound, "cannot resolve " + host.name);
    host.addresses = *addresses;
  }
  return HostRelay::Start(hunted.program, hunted.allowed_hosts);
}

Status RunHunt(OperatorHunt hunt, const FaultSelection& faults, const std::optional<ChangeSelection>& changes,
               search::Campaign& campaign, const HuntListener& listener) {
  HuntedOperator& hunted = hunt.hunted;
  std::ranges::transform(hunted.definitions, hunted.definitions.begin(), WithoutDescriptions);
  if (const auto& shipped = hunted.release.shipped) {
    listener.say("installing " + shipped->source + ", with the command in place of the container " +
                 shipped->container + " of " + shipped->workload["metadata"]["name"].str());
  }
  if (hunted.earlier) return HuntUpgrade(hunt, campaign, listener);
  if (!changes) return HuntOperator(hunt, faults, campaign, listener);
  const Status status = HuntChanges(hunt, *changes, campaign, listener);
  if (!changes->has_embedded && changes->change.empty())
    campaign.claim().Limit("the fields of embedded Kubernetes types were left out");
  return status;
}

}  // namespace kp::chaos::operators
