// Where the rules send one connection. The rules of each kernel must do the same.
#pragma once

#include "reference/proxy/rules.h"

namespace kp::proxy {

struct Way {
  // kPass: the address does not belong to a Service, and nothing happens to the packet.
  enum class Kind : unsigned char { kPass, kForward, kReject, kDrop };
  Kind kind = Kind::kPass;
  Endpoint endpoint{};
  bool masquerade = false;
  bool operator==(const Way&) const = default;
};

// `draw` is any number: each endpoint gets the same share of them. Where clients stay with their endpoint, the client's
// address stands in its place.
Way Route(const Rules& rules, const Ip& client, const Frontend& to, uint32_t draw);

}  // namespace kp::proxy
