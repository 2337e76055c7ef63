// The name that a TLS client asks for (SNI, RFC 6066 section 3), read before a certificate is chosen. No I/O.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "reference/base/status.h"

namespace kp::wire {

class ServerNameReader {
 public:
  ServerNameReader();
  ~ServerNameReader();

  // `bytes` are all that the client has sent. Nothing while its ClientHello is incomplete, "" if it has no name.
  // kInvalidArgument if this is not TLS.
  Result<std::optional<std::string>> Read(std::string_view bytes);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kp::wire
