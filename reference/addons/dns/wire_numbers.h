// Numbers in network order.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace kp::dns {

inline void AppendU16(std::string& to, uint16_t value) {
  to += static_cast<char>(value >> 8);
  to += static_cast<char>(value & 0xff);
}

inline void AppendU32(std::string& to, uint32_t value) {
  AppendU16(to, static_cast<uint16_t>(value >> 16));
  AppendU16(to, static_cast<uint16_t>(value & 0xffff));
}

// `at` and what follows must be there.
inline uint16_t U16At(std::string_view bytes, size_t at) {
  return static_cast<uint16_t>(static_cast<unsigned char>(bytes[at]) << 8 | static_cast<unsigned char>(bytes[at + 1]));
}

inline uint32_t U32At(std::string_view bytes, size_t at) {
  return static_cast<uint32_t>(U16At(bytes, at)) << 16 | U16At(bytes, at + 2);
}

}  // namespace kp::dns
