// Ports and ranges of addresses, as the kinds of networking.k8s.io name them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckPortNumber(const Checked& port);

// A range such as 192.168.1.0/24, of either family.
class AddressRange {
 public:
  static std::optional<AddressRange> Parse(std::string_view text);

  bool is_v4() const { return bytes_.size() == 4; }
  // Whether all of `other` and more is in this range.
  bool IsWiderThan(const AddressRange& other) const;
  // The first address and the length of the prefix, as RFC 5952 writes them.
  std::string ToString() const;

 private:
  std::string bytes_;  // of the first address, in network order
  int prefix_ = 0;
};

}  // namespace kp::apiserver
