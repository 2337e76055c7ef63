// The routers to which nodes announce addresses, as `up` and `bgp-speaker` are told of them.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "reference/addons/bgp/session.h"

namespace kp::cli {

struct BgpFlags {
  std::vector<std::string> peers;  // "10.243.0.253" or "10.243.0.253:1179"
  std::string as = "64512";
  std::string peer_as = "64513";

  void AddTo(Flags& flags);
  Result<std::vector<bgp::SessionOptions>> Sessions() const;
  // The same flags, for a command line.
  std::vector<std::string> Arguments() const;
};

}  // namespace kp::cli
