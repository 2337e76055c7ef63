// The size limit of the text files that users pass. docs/reference/input-files.md states it.
#pragma once

#include <cstddef>
#include <string>

#include "reference/base/status.h"

namespace kp::api {

// The CRDs of a large cluster take 29 MB as YAML, and three times as much as indented JSON.
inline constexpr size_t kLargestInput = size_t{256} << 20;

inline Status InputTooLarge(const std::string& path, size_t limit = kLargestInput) {
  return {Code::kInvalidArgument, path + " is larger than the limit of " + std::to_string(limit >> 20) + " MiB"};
}

}  // namespace kp::api
