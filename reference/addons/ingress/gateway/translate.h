// From the objects of the Gateway API to a routing table, and to their statuses.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "reference/addons/ingress/backends.h"
#include "reference/addons/ingress/gateway/addresses.h"
#include "reference/addons/ingress/table.h"

namespace kp::ingress::gateway {

struct Inputs {
  const Objects& classes;
  const Objects& gateways;
  const Objects& routes;
  const Objects& grants;
  const Objects& namespaces;
  const Objects& services;
  const Objects& slices;
  const ByName<Result<wire::Credential>>& secrets;
  Ipv4Range pool;
  const Assignments& assigned;        // by the last translation
  const ByName<Status>& unavailable;  // ports at which the proxy cannot listen, as Table::ports names them
  WallTime now;
};

struct StatusChange {
  api::Value object;
  api::Value status;
};

struct Translation {
  Table table;  // also has the ports that are unavailable
  Assignments assigned;
  // Of the objects whose status is not as it should be.
  std::vector<StatusChange> classes;
  std::vector<StatusChange> gateways;
  std::vector<StatusChange> routes;
  // The keys of those that it depends on, whether they exist or not.
  std::set<std::string> services;
  std::set<std::string> secrets;
};

Translation Translate(const Inputs& inputs);

}  // namespace kp::ingress::gateway
