// Passes the answers of a node's DNS server to its kernel, for the NetworkPolicies that name domains.
#pragma once

#include <functional>
#include <string>

#include "reference/addons/dns/message.h"
#include "reference/runtime/env.h"

namespace kp::cli {

// `network` is the path of the node's network namespace. Null if it has none, and so no firewall either.
std::function<void(const dns::Message& answer)> FirewallFeed(runtime::Env& env, const std::string& network);

}  // namespace kp::cli
