#include <algorithm>

#include "reference/apiserver/kinds/storage/storage_rules.h"

namespace kp::apiserver {

namespace {

bool IsAlphanumeric(std::string_view text, std::string_view others = {}) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.find(c) != std::string_view::npos;
  });
}

bool IsNumber(std::string_view text, size_t digits) {
  return text.size() == digits && text.find_first_not_of("0123456789") == std::string_view::npos;
}

}  // namespace

bool IsIscsiName(std::string_view name) {
  if (name.starts_with("eui")) return name.size() == 20 && IsAlphanumeric(name.substr(4));
  if (name.starts_with("naa")) return name.size() == 36 && IsAlphanumeric(name.substr(4));
  const size_t colon = name.find(':');
  if (!name.starts_with("iqn.") || colon == std::string_view::npos) return false;
  const std::string_view rest = name.substr(colon + 1);
  // A colon that comes too early is none of these.
  return IsNumber(name.substr(4, 4), 4) && name[8] == '-' && IsNumber(name.substr(9, 2), 2) && name[11] == '.' &&
         IsAlphanumeric(name.substr(12, colon - 12), ".-") && !rest.empty() &&
         rest.find_first_of(",;*&$| \t\r\n\f") == std::string_view::npos;
}

}  // namespace kp::apiserver
