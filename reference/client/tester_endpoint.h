// The address in Endpoints that leads an API server to this machine's loopback, which Endpoints may not name.
#pragma once

namespace kp::client {

inline constexpr char kTesterEndpoint[] = "10.243.255.254";

}  // namespace kp::client
