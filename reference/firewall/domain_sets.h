// The addresses of the domains that policies allow. The firewall makes an empty set for each pattern; the node's DNS
// server adds the addresses before it answers, and the kernel removes them when their time is over.
#pragma once

#include <string>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/base/time.h"

namespace kp::firewall {

std::string SetOfDomain(const std::string& pattern);

// One transaction for each pattern that matches `name`, and each family of the addresses. The kernel answers "not
// found" to those for which the node has no policy.
std::vector<std::string> AllowAnswer(const std::string& name, const std::vector<api::Ip>& addresses, Duration ttl);

}  // namespace kp::firewall
