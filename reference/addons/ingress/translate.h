// From Ingresses, Services, EndpointSlices and Secrets to a routing table.
// Source: k8s.io/api v0.37.4 networking/v1/types.go.
#pragma once

#include <compare>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/ingress/backends.h"
#include "reference/addons/ingress/table.h"
#include "reference/api/value.h"
#include "reference/base/status.h"

namespace kp::ingress {

// The Ingresses whose class has this controller, oldest first. One without a class has the default class.
std::vector<api::Value> IngressesOf(std::string_view controller, const Objects& ingresses, const Objects& classes);

// The keys of the Secrets that an Ingress names.
std::set<std::string> SecretsOf(const api::Value& ingress);

// What keeps a part of an Ingress from working.
struct Problem {
  std::string ingress;  // its key
  std::string reason;   // of an Event
  std::string message;
  auto operator<=>(const Problem&) const = default;  // NOLINT: takes it for a null pointer
};

struct Translation {
  Table table;
  std::set<Problem> problems;
  std::set<std::string> services;  // the keys of those that the table depends on, whether they exist or not
};

// Of two Ingresses that claim the same host and path, or the same host for TLS, the earlier one in `ingresses` gets it.
// `secrets` lacks those that have not been read yet.
Translation Translate(const std::vector<api::Value>& ingresses, const Objects& services, const Objects& slices,
                      const ByName<Result<wire::Credential>>& secrets);

}  // namespace kp::ingress
