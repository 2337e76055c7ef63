// The storage of values that were not written recently, so that a large store takes memory only for its keys.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "reference/store/messages/kv.h"

namespace kp::store {

class OldValues {
 public:
  virtual ~OldValues() = default;
  // Keeps the value until it is dropped. `in_log` is where it was written to the log, or kNoPlace. Returns nothing if
  // there is no room.
  virtual std::optional<ValuePlace> Put(std::string_view value, ValuePlace in_log) = 0;
  virtual std::string Get(ValuePlace place, size_t size, uint32_t checksum) const = 0;
  virtual void Drop(ValuePlace place, size_t size) = 0;

  // A file is sparse if most of it is unused. It is freed once its remaining values have been put again and dropped.
  virtual bool HasSparseFiles() const = 0;
  virtual bool IsInSparseFile(ValuePlace place) const = 0;
};

}  // namespace kp::store
