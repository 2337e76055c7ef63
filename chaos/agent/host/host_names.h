// Names of hosts in a fault. The node looks them up once, when the fault begins.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "chaos/agent/node_fault.h"

namespace kp::chaos {

// "db.example.com". It has a dot, because a node does not know the short names of pods, and does not end in a digit, so
// that a mistyped address is no name.
bool IsHostName(std::string_view text);

// By the resolver of this machine; may block for seconds. kNotFound: the name has no address.
Result<std::vector<std::string>> AddressesOfHost(const std::string& name);

// With addresses in place of the names in `peer` and `answer`.
using HostResolver = std::function<Result<std::vector<std::string>>(const std::string& name)>;
Result<Fault> WithHostsResolved(Fault fault, const HostResolver& resolve);

}  // namespace kp::chaos
