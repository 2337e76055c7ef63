// IP addresses between their text and the bytes that records carry.
#pragma once

#include <string>
#include <string_view>

namespace kp::dns {

// 4 or 16 bytes in network order; "" when the text is not an address.
std::string ParseAddress(std::string_view text);
// "10.96.0.1", "fd00::a".
std::string FormatAddress(std::string_view bytes);

}  // namespace kp::dns
