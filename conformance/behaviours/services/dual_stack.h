// What the tests of clusters with both address families share. Either family may be the cluster's primary one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

struct Families {
  std::string primary;  // "IPv4"
  std::string second;
};
Families FamiliesOfCluster(Context& t);

// Of an address or a range.
std::string FamilyOf(std::string_view address);
// Of a list of addresses, or of objects that have one as "ip".
std::vector<std::string> AddressesIn(const Value& list);
// The list has exactly one address of each family; these.
std::vector<std::string> ExpectBothFamilies(Context& t, const Value& list, std::string_view what);

// For the servers of connections.h, with ipFamilyPolicy RequireDualStack.
Value DualStackService(std::string_view name);

}  // namespace kp::conformance
