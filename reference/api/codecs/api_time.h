// The times of API objects. They reach from the year 0 to 9999, and WallTime only from 1677 to 2262.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace kp::api {

struct ApiTime {
  int64_t seconds = 0;  // since 1970
  int64_t nanos = 0;

  // Accepts what ParseRfc3339 accepts.
  static std::optional<ApiTime> Parse(std::string_view text);
  // Go's zero time, the start of the year 1, stands for no time.
  bool IsZero() const;
  // Whether RFC 3339 can express it in UTC.
  bool HasText() const;
  std::string Text() const;
  std::string MicroText() const;
};

}  // namespace kp::api
