// A connection from a client to the proxy.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "reference/addons/ingress/forwarding.h"
#include "reference/runtime/env.h"

namespace kp::ingress {

class ClientConnection {
 public:
  virtual ~ClientConnection() = default;
  // `first` was read from the stream to find out the protocol.
  virtual void Begin(std::string_view first) = 0;
  // Since when it has had no request; nothing while it has one.
  virtual std::optional<Time> IdleSince() const = 0;
  virtual void Close() = 0;
};

struct Accepted {
  std::unique_ptr<runtime::Stream> stream;
  Client client;
  // Called when the connection has ended, perhaps more than once. It must not destroy the connection before it returns.
  runtime::Task on_end;
};

std::unique_ptr<ClientConnection> ServeHttp1(Routing& routing, Accepted accepted);
std::unique_ptr<ClientConnection> ServeHttp2(Routing& routing, Accepted accepted);

}  // namespace kp::ingress
