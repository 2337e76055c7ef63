// What busybox' nslookup tells of a name.
#pragma once

#include <string_view>

#include "fixtures/clients/dns_client.h"

namespace kp::conformance {

// Of `nslookup -type=TYPE NAME`. kUnavailable where no server has answered. Source: parse_reply and send_queries,
// networking/nslookup.c of busybox 1.36.
Result<fixtures::DnsAnswer> ReadNslookup(std::string_view output);

}  // namespace kp::conformance
