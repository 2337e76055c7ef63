#include "reference/addons/dns/name.h"

#include "reference/base/strings.h"

namespace kp::dns {

Result<Name> Name::Parse(std::string_view text) {
  if (text.ends_with('.')) text.remove_suffix(1);
  std::string wire;
  if (!text.empty()) {
    for (std::string_view label : Split(text, '.')) {
      if (label.empty() || label.size() > kLongestLabel) {
        return Status(Code::kInvalidArgument, Quote(text) + " is not a domain name: a label has 1 to 63 characters");
      }
      wire += static_cast<char>(label.size());
      wire += label;
    }
  }
  wire += '\0';
  if (wire.size() > kLongest) {
    return Status(Code::kInvalidArgument, Quote(text) + " is not a domain name: it is longer than 253 characters");
  }
  return Name(std::move(wire));
}

Name Name::Under(std::initializer_list<std::string_view> labels) const {
  std::string wire;
  for (std::string_view label : labels) {
    CHECK(!label.empty() && label.size() <= kLongestLabel) << label;
    wire += static_cast<char>(label.size());
    wire += label;
  }
  return Name(wire + wire_);
}

Name Name::Parent() const { return IsRoot() ? *this : Name(wire_.substr(1 + static_cast<size_t>(wire_[0]))); }

std::string_view Name::FirstLabel() const { return std::string_view(wire_).substr(1, static_cast<size_t>(wire_[0])); }

bool Name::Holds(const Name& other) const {
  if (!other.wire_.ends_with(wire_)) return false;
  // Where this name begins a label of the other must begin, too: a length may look like a letter.
  size_t at = 0;
  const size_t start = other.wire_.size() - wire_.size();
  while (at < start) at += 1 + static_cast<size_t>(other.wire_[at]);
  return at == start;
}

// Lengths are below 64 and the letters above: they are not taken for each other.
Name Name::Lower() const {
  std::string lower = wire_;
  for (char& byte : lower) {
    if (byte >= 'A' && byte <= 'Z') byte = static_cast<char>(byte - 'A' + 'a');
  }
  return Name(std::move(lower));
}

std::string Name::Text() const {
  if (IsRoot()) return ".";
  std::string text;
  for (Name rest = *this; !rest.IsRoot(); rest = rest.Parent()) {
    if (!text.empty()) text += '.';
    for (char byte : rest.FirstLabel()) {
      const auto code = static_cast<unsigned char>(byte);
      if (code > ' ' && code < 127 && byte != '.' && byte != '\\') {
        text += byte;
      } else {
        const std::string digits = std::to_string(1000 + code);
        text += '\\' + digits.substr(1);
      }
    }
  }
  return text;
}

Name ReverseName(std::string_view address) {
  static const Name four = *Name::Parse("in-addr.arpa");
  static const Name six = *Name::Parse("ip6.arpa");
  Name name = address.size() == 4 ? four : six;
  for (char byte : address) {
    if (address.size() == 4) {
      name = name.Under({std::to_string(static_cast<unsigned char>(byte))});
    } else {
      const std::string digits = HexEncode(std::string_view(&byte, 1));
      name = name.Under({digits.substr(1), digits.substr(0, 1)});
    }
  }
  return name;
}

}  // namespace kp::dns
