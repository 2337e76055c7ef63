// Services by nf_tables.
#pragma once

#include <memory>
#include <string>

#include "reference/proxy/backend.h"
#include "reference/proxy/nft_table.h"
#include "reference/runtime/env.h"

namespace kp::proxy {

// Of the node whose network is at `network`; "" is the caller's.
Result<std::unique_ptr<Backend>> MakeNftBackend(runtime::Env& env, const std::string& network, NftTable::Owner owner,
                                                IpFamily family);

}  // namespace kp::proxy
