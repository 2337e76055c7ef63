// A cache for strings that were read recently.
//
// Times, images and names of programs are the same in many objects, which then share the characters. That takes less
// memory, and less time than new ones.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "reference/api/name_hash.h"
#include "reference/api/value.h"

namespace kp::api {

class RecentTexts {
 public:
  // As Value(text).
  Value ValueOf(std::string_view text) {
    if (text.size() < kShortest || text.size() > kLongest) return Value(text);
    Value& known = places_[Place(text)];
    if (known.AsString() != text) known = Value(text);
    return known;
  }

 private:
  // In bytes. Shorter ones lie in the Value itself, and longer ones seldom come again.
  static constexpr size_t kShortest = Value::kMaxInline + 1;
  static constexpr size_t kLongest = 100;
  static constexpr int kBits = 9;

  static size_t Place(std::string_view text) { return NameHash(text) >> (64 - kBits); }

  std::vector<Value> places_ = std::vector<Value>(size_t{1} << kBits);
};

}  // namespace kp::api
