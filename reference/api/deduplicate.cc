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
  if (!(object.is_object() || object.is_array()) || object.size() > kMostMembers) return object;
  uint64_t hash = 0;
  for (const Member& member : object.members()) {
    hash = ((hash >> 29) + hash + NameHash(member.key.text()) + ShallowHash(member.value)) * 0x9e3779b97f4a7c15ULL;
  }
  for (const Value& item : object.items()) hash = ((hash >> 29) + hash + ShallowHash(item)) * 0x9e3779b97f4a7c15ULL;
  // The hash is kept, because a comparison with a value that has left the CPU cache is slow.
  static auto& recent = *new std::vector<std::pair<uint64_t, Value>>(size_t{1} << kBits);
  auto& [known_hash, known] = recent[hash >> (64 - kBits)];
  if (std::exchange(known_hash, hash) != hash || known != object) known = std::move(object);
  return known;
}

}  // namespace kp::api
