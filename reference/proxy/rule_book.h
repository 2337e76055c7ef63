// The rules of all Services, changed one Service at a time.
//
// What it holds is always what BuildRules makes of the same objects, and Set returns what has changed.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "reference/proxy/rules.h"

namespace kp::proxy {

struct Difference {
  struct Entry {
    std::optional<Target> before;
    std::optional<Target> after;
  };
  std::map<Frontend, Entry> targets;
  // Address -> whether it is new; else it has gone.
  std::map<Ip, bool> cluster_addresses;
  std::map<Ip, bool> local_endpoints;

  // What happens after this one.
  void Add(const Difference& later);
  bool empty() const { return targets.empty() && cluster_addresses.empty() && local_endpoints.empty(); }
};

Difference OfFamily(Difference difference, IpFamily family);

class RuleBook {
 public:
  // Empty rules take the Service out.
  Difference Set(const std::string& service, Rules rules);
  Rules All() const;

 private:
  template <typename T>
  using Claims = std::set<std::pair<T, std::string>>;  // with the Service; the first of a frontend has it

  std::optional<Target> Holder(const Frontend& frontend) const;

  std::map<std::string, Rules> rules_;
  Claims<Frontend> frontends_;
  Claims<Ip> cluster_addresses_;
  Claims<Ip> local_endpoints_;
};

}  // namespace kp::proxy
