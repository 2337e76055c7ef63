// Kernels keep the rules of IPv4 and of IPv6 apart, so each family has a backend of its own.
#pragma once

#include <map>
#include <memory>

#include "reference/proxy/backend.h"

namespace kp::proxy {

// Gives each of them the rules of its family, one after the other. Rules of other families are left out.
std::unique_ptr<Backend> SplitByFamily(std::map<IpFamily, std::unique_ptr<Backend>> backends);

}  // namespace kp::proxy
