// Links, addresses and routes of one network namespace (rtnetlink), as far as pods need them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reference/base/status.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/kernel/netlink_socket.h"

namespace kp::containers {

class Netlink {
 public:
  // Speaks for the network namespace that the caller is in now, also when the caller leaves it.
  static Result<Netlink> Open();

  // kNotFound when there is none of that name.
  Result<int> IndexOf(const std::string& link);
  // An existing one is fine.
  Status AddBridge(const std::string& name);
  // A pair of links; the peer appears in the network namespace of `peer_namespace`.
  Status AddVeth(const std::string& name, const std::string& peer, const Fd& peer_namespace);
  // `bridge` 0: none.
  Status BringUp(int link, int bridge = 0);
  // Lets a bridge send a frame back by the port that it came from: a pod may reach itself through a Service.
  Status AllowReturn(int port);
  // Passes on what comes in by this link for others.
  Status Forward(int link);
  // Answers for addresses that are routed elsewhere from here, without the wait that neighbours would add.
  Status AnswerForOthers(int link);
  // Answers neighbour solicitations for this IPv6 address, which is routed elsewhere from here; or no longer does.
  Status AnswerFor(int link, const std::string& address);
  Status StopAnsweringFor(int link, const std::string& address);
  // Before the link is up: it gets no link-local IPv6 address.
  Status ForgoLinkLocal(int link);
  // The bridge only passes its own multicast on to this port, not that of other ports.
  Status KeepMulticastFrom(int port);
  // "10.244.1.1" with 24; an existing one is fine. One of IPv6 can be used at once: duplicates are not looked for.
  Status AddAddress(int link, const std::string& address, int prefix);
  // `network` "" with 0 is the default route, of the family of `gateway`;
  // `gateway` "" reaches the network on the link itself.
  Status AddRoute(const std::string& network, int prefix, const std::string& gateway, int link);
  // Whether a route leads to the address, other than one that leads everywhere.
  bool HasRouteTo(const std::string& address);
  Status Remove(int link);

 private:
  explicit Netlink(NetlinkSocket socket) : socket_(std::move(socket)) {}
  Status SetPort(int port, int setting, uint8_t value);
  Status AnswerAtOnce(int link, int family);
  Status ChangeProxy(int message, int flags, int link, const std::string& address);
  Status Configure(int link, const std::vector<int>& settings);
  // Of the first answer the link's index, or how much of its address a route looks at; 0 for a plain acknowledgement.
  Result<int> Ask(NetlinkRequest& request, const std::string& what);

  NetlinkSocket socket_;
};

}  // namespace kp::containers
