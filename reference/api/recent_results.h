// A cache for results of pure functions of values, by the value's node.
//
// Objects share the parts that they have in common (RecentParts, With). Without the cache, a function that walks
// objects would do the same work for such a part in each of them.
#pragma once

#include <cstdint>
#include <vector>

#include "reference/api/value.h"

namespace kp::api {

template <int kBits = 10>  // of the number of parts that it knows
class RecentResults {
 public:
  // A part that only its parent has is not known, and seldom comes again. It would replace a useful entry, and be freed
  // only after it has left the CPU's caches.
  static bool IsWorthKeeping(const Value& part) { return part.IsShared() && !part.empty(); }

  // Null when there is no result. `rule` stands for the function and must never be freed: a message or a field. `part`
  // is an object or an array that is not empty.
  const Value* Find(const void* rule, const Value& part) const {
    const Entry& entry = entries_[Place(rule, part)];
    return entry.rule == rule && entry.part.SameNode(part) ? &entry.result : nullptr;
  }
  void Keep(const void* rule, const Value& part, const Value& result) {
    entries_[Place(rule, part)] = {rule, part, result};
  }

 private:
  // Keeps the part, so that no other value can get the address of its node.
  struct Entry {
    const void* rule = nullptr;
    Value part;
    Value result;
  };

  static size_t Place(const void* rule, const Value& part) {
    const void* node = part.is_object() ? static_cast<const void*>(part.members().first) : part.items().first;
    const uint64_t mixed = reinterpret_cast<uintptr_t>(node) ^ (reinterpret_cast<uintptr_t>(rule) << 7);
    return static_cast<size_t>((mixed * 0x9e3779b97f4a7c15ULL) >> (64 - kBits));
  }

  std::vector<Entry> entries_ = std::vector<Entry>(size_t{1} << kBits);
};

}  // namespace kp::api
