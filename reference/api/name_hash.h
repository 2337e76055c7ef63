// A fast hash for the names of fields, which differ in their size or near one of their ends.
#pragma once

#include <cstdint>
#include <cstring>
#include <string_view>

namespace kp::api {

// Use the upper bits. Each copy has a constant size, so that it is one instruction and not a call.
inline uint64_t NameHash(std::string_view name) {
  uint64_t head = 0;
  uint64_t tail = 0;
  if (name.size() >= 8) {
    std::memcpy(&head, name.data(), 8);
    std::memcpy(&tail, name.data() + name.size() - 8, 8);
  } else if (name.size() >= 4) {
    std::memcpy(&head, name.data(), 4);
    std::memcpy(&tail, name.data() + name.size() - 4, 4);
  } else {
    for (const char c : name) head = head << 8 | static_cast<unsigned char>(c);
  }
  return (head ^ (tail << 21 | tail >> 43) ^ name.size()) * 0x9e3779b97f4a7c15ULL;
}

}  // namespace kp::api
