// RFC 6901: "/spec/containers/0/image".
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::api {

using PointerTokens = std::vector<std::string>;

std::string PointerText(const PointerTokens& tokens);

// Of an array's item, or of the place behind the last one where `limit` allows it. Negative ones count back from
// `limit`; as to Go's strconv.Atoi, a sign and zeros in front are no fault.
std::optional<size_t> PointerIndex(std::string_view token, size_t limit);

// Null when there is nothing; `nullptr`, as a null value may be there.
const Value* FindPointer(const Value& root KP_BORROWED, const PointerTokens& tokens);

}  // namespace kp::api
