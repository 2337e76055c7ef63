// UTF-16, which some programs of Windows write into files.
#pragma once

#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::api {

// Whether the text begins with a byte order mark of UTF-16, of either order.
bool IsUtf16(std::string_view bytes);

// Returns a text that begins with such a mark in UTF-8, without the mark.
Result<std::string> FromUtf16(std::string_view bytes);

}  // namespace kp::api
