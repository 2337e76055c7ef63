#include "reference/api/deduplicate.h"

#include "reference/api/name_hash.h"

namespace kp::api {
namespace {

uint64_t ShallowHash(const Value& value) {
  if (value.is_object()) return reinterpret_cast<uintptr_t>(value.members().first);
  if (value.is_array()) return reinterpret_cast<uintptr_t>(value.items().first);
  return value.is_string() ? NameHash(value.AsString()) : static_cast<uint64_t>(value.AsInt());
}

}  // namespace

Value Deduplicate(Value object) {
  constexpr int kBits = 11;
  constexpr size_t kMostMembers = 32;
  if (!object.is_object() || object.size() > kMostMembers) return object;
  uint64_t hash = 0;
  for (const Member& member : object.members()) {
    hash = ((hash >> 29) + hash + NameHash(member.key.text()) + ShallowHash(member.value)) * 0x9e3779b97f4a7c15ULL;
  }
  static auto& recent = *new std::vector<Value>(size_t{1} << kBits);
  Value& known = recent[hash >> (64 - kBits)];
  if (known != object) known = std::move(object);
  return known;
}

}  // namespace kp::api
