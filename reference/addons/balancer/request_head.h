// What the URI hash needs of an HTTP/1 request.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::balancer {

struct RequestHead {
  std::string path;  // without the query
  // All that was received, with `Connection: close`. A second request could need another endpoint, so it must come on
  // another connection. So an offer of HTTP/2 is dropped. A request for any other upgrade is unchanged.
  std::string forwarded;
};

// Nothing while the head is incomplete. kInvalidArgument if it is too long, or not HTTP/1.
Result<std::optional<RequestHead>> ReadRequestHead(std::string_view received);

}  // namespace kp::balancer
