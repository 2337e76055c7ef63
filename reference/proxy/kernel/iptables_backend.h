// Services by the iptables of this machine.
#pragma once

#include <memory>
#include <string>

#include "reference/proxy/backend.h"
#include "reference/runtime/env.h"

namespace kp::proxy {

// Of the node whose network is at `network`; "" is the caller's.
std::unique_ptr<Backend> MakeIptablesBackend(runtime::Env& env, const std::string& network, IpFamily family);

// "iptables" or "ip6tables": how the names of the programs for that family begin.
std::string IptablesOf(IpFamily family);

}  // namespace kp::proxy
