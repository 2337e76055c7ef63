// Egress by domain name, an extension of NetworkPolicy:
//
//   kubeproof.dev/egress-domains: "api.example.com:443, *.example.org, time.example.net:123/udp"
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::api {

inline constexpr std::string_view kEgressDomainsAnnotation = "kubeproof.dev/egress-domains";

struct EgressDomain {
  std::string pattern;  // in lower case, without a dot at its end; "*.example.org" stands for all names below it
  uint16_t port = 0;    // 0: all ports of all protocols
  std::string protocol = "TCP";
  bool operator==(const EgressDomain&) const = default;
};

struct EgressDomains {
  std::vector<EgressDomain> allowed;
  std::vector<std::string> warnings;  // about what has no effect
};

EgressDomains EgressDomainsOf(const Value& policy);

// The patterns that match a name: itself, and a wildcard for each domain above it.
std::vector<std::string> PatternsMatching(std::string_view name);

}  // namespace kp::api
