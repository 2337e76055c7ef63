// The addresses of the domains that policies allow. The firewall makes an empty set for each pattern; the node's DNS
// server adds the addresses before it answers, and the kernel removes them when their time is over.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/base/time.h"

namespace kp::firewall {

std::string SetOfDomain(const std::string& pattern);

// One transaction for each set that the node has for `name`. That is asked first, because the kernel takes
// milliseconds to refuse a transaction.
using HasSet = std::function<bool(api::IpFamily family, const std::string& set)>;
std::vector<std::string> AllowAnswer(const std::string& name, const std::vector<api::Ip>& addresses, Duration ttl,
                                     const HasSet& has_set);

}  // namespace kp::firewall
