// The bundled reverse proxy: HTTP/1.1 and HTTP/2 from clients, with or without TLS, and HTTP/1.1 to backends.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/addons/ingress/certificates.h"
#include "reference/addons/ingress/client_connection.h"
#include "reference/wire/server_name.h"

namespace kp::ingress {

enum class Scheme : unsigned char { kHttp, kHttps };

class Proxy {
 public:
  // Without `dial`, endpoints are reached through the network of `env`.
  explicit Proxy(runtime::Env& env, Dialer dial = nullptr);
  ~Proxy();

  // The address that was bound. Connections wait until the first table is applied.
  Result<std::string> Listen(const std::string& address, Scheme scheme);
  // For new requests and handshakes; those under way go on.
  void Apply(Table table);

  // Listens at these ports of Gateways, and no longer at others. Returns why it cannot, by address.
  ByName<Status> ListenAt(const ByName<Port>& ports);

  size_t connections() const { return connections_.size(); }

 private:
  class Greeting;
  void OnAccept(std::unique_ptr<runtime::Stream> stream, Client client);
  runtime::Task Remover(uint64_t id);
  void CloseIdle();

  Routing routing_;
  Certificates certificates_;
  wire::ServerNameReader server_names_;
  bool has_table_ = false;
  std::vector<std::unique_ptr<runtime::Listener>> listeners_;
  std::map<std::pair<std::string, bool>, std::unique_ptr<runtime::Listener>> ports_;  // by address and use of TLS
  std::map<uint64_t, std::unique_ptr<ClientConnection>> connections_;
  uint64_t last_id_ = 0;
  runtime::Timer sweep_;
  Alive alive_;
};

}  // namespace kp::ingress
