// A cache for parts of JSON texts that were parsed recently, by their text.
//
// The pods of one Deployment have the same labels, owners, tolerations and managed fields. Such a part is parsed once,
// and all objects share its nodes, which takes a fraction of the time and of the memory.
#pragma once

#include <array>
#include <cstring>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/name_hash.h"
#include "reference/api/value.h"
#include "reference/base/crc32c.h"

namespace kp::api {

class RecentParts {
 public:
  // In bytes. Shorter parts are parsed as fast, and longer ones seldom come again.
  static constexpr size_t kShortest = 16;
  static constexpr size_t kLongest = 960;

  struct Part {
    std::string text;
    Value value;
    const void* rule = nullptr;
  };

  // The object or array that `text` begins with, or null. `name` is that of the member it belongs to. `rule` stands for
  // the way in which it is read and must never be freed; null: as it is written.
  // An object ends where its text says so: whatever begins with the whole text of a part begins with that part.
  const Part* Find(std::string_view name, std::string_view text, const void* rule = nullptr) const {
    for (const Part& part : places_[Hash(name)].parts) {
      const size_t size = part.text.size();
      if (size == 0 || size > text.size() || part.rule != rule) continue;
      // Parts of one name mostly begin in the same way.
      if (std::memcmp(text.data() + size - 8, part.text.data() + size - 8, 8) != 0) continue;
      if (std::memcmp(text.data(), part.text.data(), size) == 0) return &part;
    }
    return nullptr;
  }

  // Whether this text was probably given here a short while ago. Most parts that were not never come again.
  bool IsRepeated(std::string_view text) {
    if (text.size() < kShortest || text.size() > kLongest) return false;
    const uint32_t sum = Crc32c(text);
    const auto mark = static_cast<uint16_t>(sum >> 16);
    return std::exchange(seen_[sum % seen_.size()], mark) == mark;
  }

  void Keep(std::string_view name, std::string_view text, const Value& value, const void* rule = nullptr) {
    if (text.size() < kShortest || text.size() > kLongest) return;
    Place& place = places_[Hash(name)];
    Part& part = place.parts[place.next++ % kWays];
    part.text.assign(text);  // into the memory of the one before
    part.value = value;
    part.rule = rule;
  }

 private:
  static constexpr size_t kWays = 8;
  static constexpr size_t kPlaces = 256;

  struct Place {
    std::array<Part, kWays> parts;
    unsigned next = 0;
  };

  static size_t Hash(std::string_view name) { return NameHash(name) >> 56; }

  std::vector<Place> places_ = std::vector<Place>(kPlaces);
  std::array<uint16_t, 2048> seen_ = {};
};

}  // namespace kp::api
