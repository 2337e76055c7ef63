// Finds the objects of a watch cache by the value of a label or of a pod's spec.nodeName.
//
// An index is built when a list first needs it, so labels that nobody selects by cost nothing.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "reference/api/value.h"

namespace kp::apiserver {

struct CacheEntry {
  int64_t revision = 0;
  api::Value object;
};
// By the key below the resource's prefix, in the order of the store.
using CacheEntries = std::map<std::string, CacheEntry, std::less<>>;

class CacheIndex {
 public:
  using Bucket = std::map<std::string_view, const CacheEntry*>;
  // Stands for spec.nodeName, and is no valid label key.
  static constexpr std::string_view kNodeName = " node";

  explicit CacheIndex(const CacheEntries& entries) : entries_(entries) {}

  // Returns the objects whose label has this value, or null if there are too many indexes already.
  const Bucket* Find(std::string_view label, std::string_view value);
  // Returns how many keys have this prefix, which is "NAMESPACE/" or "".
  int64_t Count(std::string_view prefix) const;

  // `place` is in the entries. `previous` is null for a new object.
  void OnStored(const CacheEntries::value_type& place, const api::Value& previous);
  void BeforeErasing(const CacheEntries::value_type& place);
  void OnReplaced();

 private:
  using Buckets = std::map<std::string, Bucket, std::less<>>;  // by value

  void AddToCount(std::string_view key, int64_t change);

  const CacheEntries& entries_;
  std::map<std::string, Buckets, std::less<>> indexes_;  // by label
  std::map<std::string, int64_t, std::less<>> counts_;   // by prefix
};

}  // namespace kp::apiserver
