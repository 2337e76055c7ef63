// What a reverse proxy changes in the messages that it forwards (RFC 9110 section 7.6). No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reference/wire/headers.h"

namespace kp::ingress {

// The head of a request, of any version of HTTP.
struct Request {
  std::string method;
  std::string target;
  std::string authority;  // "": the Host header has it
  wire::Headers headers;
  std::optional<uint64_t> length;  // of the body, where it is stated
  bool chunked = false;            // a body of unknown length follows
  bool upgrade = false;            // asks for another protocol, such as WebSocket
};

// The other end of a connection to the proxy.
struct Client {
  std::string ip;
  bool tls = false;
  std::string port = {};         // a key of Table::ports; "" for Ingresses
  std::string server_name = {};  // of the TLS handshake, in lower case
};

struct Destination {
  std::string host;  // in lower case, without the port
  std::string path;  // percent-decoded, without the query, dot segments and repeated slashes
};

// Gives the request its authority and a target in origin form. kInvalidArgument says why it is a bad request.
Result<Destination> Resolve(Request& request);

// The head of a resolved request for a backend, in HTTP/1.1. X-Forwarded headers of the client are replaced.
std::string HeadForBackend(const Request& request, const Client& client);

// The headers of that head.
wire::Headers HeadersForBackend(const Request& request, const Client& client);

// Whether a header is about one connection, and not about the message. `name` is in lower case.
bool IsHopByHop(std::string_view name);

// Removes what is about the connection to the backend, and adds Date and Server where they are missing.
void PrepareResponse(wire::Headers& headers, std::string_view date);

// RFC 9110 section 9.2.2.
bool IsIdempotent(std::string_view method);

// "Wed, 01 Jan 2025 00:00:00 GMT".
std::string HttpDate(WallTime time);

}  // namespace kp::ingress
