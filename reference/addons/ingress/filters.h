// What the filters of an HTTPRoute do to requests and responses. No I/O.
// Source: sigs.k8s.io/gateway-api v1.6.3 apis/v1/httproute_types.go.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/ingress/message.h"

namespace kp::ingress {

// Names are in lower case.
struct HeaderChanges {
  wire::Headers set = {};
  wire::Headers add = {};
  std::vector<std::string> remove = {};

  void ApplyTo(wire::Headers& headers) const;
};

struct PathChange {
  bool is_of_prefix = false;  // else of the whole path
  std::string replacement;
};

// The target of a request with another path, and the same query. `prefix` is what a rule has matched of `path`, which
// is the normalized path of `target`.
std::string ChangePath(const PathChange& change, std::string_view target, std::string_view path,
                       std::string_view prefix);

// What is empty, or 0, is taken from the request.
struct Redirect {
  std::string scheme = {};
  std::string host = {};
  int port = 0;
  int status = 302;
};

// `origin` has the scheme, host and port of the request.
std::string LocationOf(const Redirect& redirect, const Redirect& origin, std::string_view target);

// Cross-origin resource sharing.
struct Cors {
  std::vector<std::string> origins;  // "https://shop.example.com", "https://*.example.com:8443" or "*"
  // As headers have them: "GET, PUT", or "*".
  std::string methods;
  std::string headers;
  std::string exposed;
  bool credentials = false;
  int64_t max_age_seconds = 0;
};

bool IsPreflight(const Request& request);
// For the response to `request`. The policy replaces whatever the backend allows.
HeaderChanges CorsHeaders(const Cors& cors, const Request& request);

struct MirrorRule {
  std::string backend;  // a key of Table::backends
  double share = 1;     // of the requests
};

struct Filters {
  std::vector<HeaderChanges> request;
  std::vector<HeaderChanges> response;
  std::optional<Redirect> redirect;
  std::optional<PathChange> path;  // for the redirect, or else for the backend
  std::optional<Cors> cors;
  std::vector<MirrorRule> mirrors;
};

}  // namespace kp::ingress
