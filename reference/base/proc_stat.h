// The text of /proc/PID/stat, whose fields are numbered as in proc(5).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/strings.h"

namespace kp {

class ProcStat {
 public:
  explicit ProcStat(std::string_view text) {
    // The second field is a name in parentheses, which may contain spaces and parentheses.
    const size_t name_end = text.rfind(')');
    if (name_end == text.npos) return;
    for (const std::string_view field : Split(Trim(text.substr(name_end + 1)), ' ')) fields_.emplace_back(field);
  }

  bool empty() const { return fields_.empty(); }
  std::string_view state() const { return Field(3); }
  // Returns 0 for a field that is missing or not a number.
  uint64_t operator[](size_t number) const { return static_cast<uint64_t>(ParseInt(Field(number)).value_or(0)); }

 private:
  std::string_view Field(size_t number) const {
    return number >= 3 && number - 3 < fields_.size() ? std::string_view(fields_[number - 3]) : "";
  }

  std::vector<std::string> fields_;  // from the third on
};

}  // namespace kp
