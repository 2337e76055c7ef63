// A domain name in the form that messages carry: each label behind its length, an empty one at the end.
#pragma once

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::dns {

class Name {
 public:
  static constexpr size_t kLongest = 255;  // with all lengths; RFC 1035 section 2.3.4
  static constexpr size_t kLongestLabel = 63;

  Name() : wire_(1, '\0') {}  // the root
  // "web.default.svc", with or without a dot at its end. kInvalidArgument for labels that are empty or too long.
  static Result<Name> Parse(std::string_view text);
  // Already in that form, as a decoder has it.
  static Name FromWire(std::string wire) { return Name(std::move(wire)); }

  // `labels` in front of this name; none of them is empty or too long.
  Name Under(std::initializer_list<std::string_view> labels) const;
  // Without its first label; the root's is the root.
  Name Parent() const;
  std::string_view FirstLabel() const;
  bool IsRoot() const { return wire_.size() == 1; }
  // This one, or a name below it.
  bool Holds(const Name& other) const;
  // For comparing: names differ in more than the case of their letters, or not at all.
  Name Lower() const;

  const std::string& wire() const { return wire_; }
  std::string Text() const;  // "web.default.svc", "." for the root; odd bytes as \ddd

  auto operator<=>(const Name&) const = default;

 private:
  explicit Name(std::string wire) : wire_(std::move(wire)) {}

  std::string wire_;
};

// The name that asks for an address's names: 4.3.2.1.in-addr.arpa of 1.2.3.4. `address` is in network order.
Name ReverseName(std::string_view address);

}  // namespace kp::dns
