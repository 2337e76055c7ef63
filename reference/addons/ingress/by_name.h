// A map that can be searched with a string_view.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace kp::ingress {

template <typename T>
using ByName = std::map<std::string, T, std::less<>>;

// Null if it is absent.
template <typename T>
const T* Lookup(const ByName<T>& map, std::string_view key) {
  const auto found = map.find(key);
  return found == map.end() ? nullptr : &found->second;
}

}  // namespace kp::ingress
