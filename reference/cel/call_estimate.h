// What one call of a function can cost at most, and how large its result can be.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string_view>

#include "reference/cel/functions.h"
#include "reference/cel/type.h"

namespace kp::cel {

inline constexpr uint64_t kUnbounded = std::numeric_limits<uint64_t>::max();

// Of characters, bytes, items or entries.
struct SizeRange {
  uint64_t least = 0;
  uint64_t most = kUnbounded;
};

struct Operand {
  Type type;
  SizeRange size;
  SizeRange item_size;             // of a list
  std::optional<uint64_t> number;  // where it is a literal int; negative ones count as 0
};

struct CallEstimate {
  uint64_t cost = 1;  // without that of the operands
  std::optional<SizeRange> size = {};
};

CallEstimate EstimateCall(std::string_view name, const Overload& overload, std::span<const Operand> operands);

}  // namespace kp::cel
