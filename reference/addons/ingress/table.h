// Where HTTP requests go, by host and path. The table knows nothing of the API objects that it was made from.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/ingress/rules.h"
#include "reference/wire/certificates.h"

namespace kp::ingress {

// The rules of one host. Values are keys of Table::backends.
struct Site {
  ByName<std::string> exact;
  ByName<std::string> prefixes;  // without a slash at the end, so "" matches all paths
  std::string fallback;          // for requests that match no rule of any site; "": none

  // An exact path, or else the longest prefix of whole path elements. Null if there is neither.
  const std::string* Match(std::string_view path) const;
  bool operator==(const Site&) const = default;
};

// Hosts are "shop.example.com", "*.example.com" for exactly one more label, or "" for all.
struct Table {
  ByName<Site> sites;
  ByName<std::vector<std::string>> backends;  // the addresses of ready endpoints, sorted: "10.244.1.7:8080"
  ByName<std::string> certificate_of;         // by host, a key of `certificates`
  ByName<wire::Credential> certificates;
  // Of Gateways, by address: "10.243.0.129:80". They have rules and certificates of their own.
  ByName<Port> ports;

  // A key of `backends`, or null. The rules of the precise host come first, then those of its wildcard, then those for
  // all hosts, then the fallbacks of the three. `host` is in lower case, and `path` is normalized.
  const std::string* Route(std::string_view host, std::string_view path) const;
  // A key of `certificates`, or null.
  const std::string* CertificateFor(std::string_view host) const;
};

// "*.example.com" of "shop.example.com"; "" of a name with one label.
std::string WildcardOf(std::string_view host);

}  // namespace kp::ingress
