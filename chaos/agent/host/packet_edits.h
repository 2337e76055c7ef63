// Changes of whole IP packets, of version 4 or 6. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/base/random.h"

namespace kp::chaos {

// Flips one bit behind the IP header and the ports. Checksums stay as they were, so that the receiver notices.
std::string WithFlippedBit(std::string packet, Random& random);

// The response of a DNS server over UDP, with this answer instead: an address, SERVFAIL, or else NXDOMAIN. Nothing for
// other packets, and for names that the pattern `host` does not match.
std::optional<std::string> WithWrongAnswer(std::string_view packet, const std::string& host, const std::string& answer);

}  // namespace kp::chaos
