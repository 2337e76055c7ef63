// The ways in which a node can follow the rules for Services, and which of them this host has.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/proxy/backend.h"
#include "reference/runtime/env.h"

namespace kp::proxy {

// nftables in a network that others run: the rules go with the process, and Node::masquerade_all is wanted.
inline constexpr char kGuestMode[] = "guest";

// The mode that auto stands for in a network namespace.
std::string BestMode(runtime::Env& env);

// `mode` is guest, ipvs, or nftables, iptables, userspace, or auto: the first of these three that works here.
// kUnimplemented says what this host lacks. `network` is the path of the node's network namespace; "" is the caller's.
// One that is played on the loopback range has a way of its own, which is its `auto`.
// In the mode ipvs, nftables has the rules of IPv6. What other modes have left goes once the first rules are there.
Result<std::unique_ptr<Backend>> MakeBackend(runtime::Env& env, const std::string& mode, const std::string& network,
                                             const std::string& ipvs_scheduler = "rr",
                                             const std::set<IpFamily>& families = {IpFamily::kIpv4});

struct ModeOfHost {
  std::string name;
  std::string enables;
  Status status;  // why it does not work
};
// Each is tried on rules of every kind, in a network of its own that ends with the call.
std::vector<ModeOfHost> ProbeModes();

}  // namespace kp::proxy
