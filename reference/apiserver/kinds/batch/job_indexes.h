// Indexes of a Job as text: "1,3-5,7".
// Source: kubernetes pkg/apis/batch/validation, validateIndexesFormat, validateFailedIndexesNotOverlapCompleted.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "reference/base/status.h"

namespace kp::apiserver {

// How many there are. kInvalidArgument, in the words of upstream, unless they grow and are below `completions`.
Result<int64_t> CountIndexes(std::string_view indexes, int64_t completions);

// The first index that both name. Parts that cannot be read are passed over.
std::optional<int64_t> CommonIndex(std::string_view completed, std::string_view failed, int64_t completions);

}  // namespace kp::apiserver
