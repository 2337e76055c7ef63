// Messages on a stream: each behind its size in two bytes (RFC 1035 section 4.2.2).
#pragma once

#include <string>
#include <string_view>

#include "reference/addons/dns/wire_numbers.h"

namespace kp::dns {

inline std::string Framed(std::string_view message) {
  std::string bytes;
  AppendU16(bytes, static_cast<uint16_t>(message.size()));
  bytes += message;
  return bytes;
}

// Takes the first whole message from the front of `buffer`; false when there is none yet.
inline bool TakeFrame(std::string& buffer, std::string& message) {
  if (buffer.size() < 2 || buffer.size() < 2U + U16At(buffer, 0)) return false;
  const size_t size = U16At(buffer, 0);
  message = buffer.substr(2, size);
  buffer.erase(0, 2 + size);
  return true;
}

}  // namespace kp::dns
