// Where Services get addresses besides the range that the server is started with.
#pragma once

#include <vector>

#include "reference/api/cidr.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

// Of ServiceCIDRs that are ready and not about to go.
std::vector<api::Cidr> ServiceRanges(const Storage& storage);

// The value of --service-cluster-ip-range: one range, or one of each family. The first one is the primary.
Result<std::vector<api::Cidr>> ParseServiceRanges(std::string_view text);

}  // namespace kp::apiserver
