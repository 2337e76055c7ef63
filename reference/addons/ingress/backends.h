// From the port of a Service to its ready endpoints.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/addons/ingress/by_name.h"
#include "reference/api/views/service.h"
#include "reference/base/status.h"

namespace kp::ingress {

// By "namespace/name", or by "name".
using Objects = ByName<api::Value>;

struct BackendName {
  std::string ns;
  std::string service;
  std::string port_name;  // "": by its number
  int64_t port_number = 0;

  std::string Key() const;  // of Table::backends
};

class Backends {
 public:
  Backends(const Objects& services, const Objects& slices);

  // The error says why it is unusable; it then has no endpoints.
  Result<api::ServicePortView> Add(const BackendName& name);

  // Of those that were added, as Table::backends has them.
  const ByName<std::vector<std::string>>& addresses() const { return addresses_; }
  // The keys of their Services, whether they exist or not.
  const std::set<std::string>& services() const { return used_; }

 private:
  const Objects& services_;
  std::multimap<std::string, api::Value> slices_;  // by their Services
  ByName<std::vector<std::string>> addresses_;
  std::set<std::string> used_;
};

}  // namespace kp::ingress
