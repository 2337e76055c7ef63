// The load balancing algorithms: which endpoint gets the next connection.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "reference/api/policy/load_balancing.h"
#include "reference/base/time.h"

namespace kp::balancer {

using Algorithm = api::BalancingAlgorithm;
// By endpoint, "10.244.1.7:8080". Only weighted round robin looks at them.
using Weights = std::map<std::string, int64_t>;

struct Client {
  uint32_t address = 0;
  std::string path;             // of its request, for kUriHash
  std::set<std::string> tried;  // endpoints that have refused it
};

class Picker {
 public:
  // What is known about endpoints that stay is kept.
  void Set(Algorithm algorithm, const Weights& endpoints);
  Algorithm algorithm() const { return algorithm_; }

  // Nothing if no endpoint is left. The connection counts as open until Release.
  std::optional<std::string> Pick(const Client& client, Time now);
  void Release(const std::string& endpoint);
  void RecordResponseTime(const std::string& endpoint, Duration time, Time now);

 private:
  struct Endpoint {
    int64_t weight = 1;
    int64_t credit = 0;      // of weighted round robin
    uint64_t last_pick = 0;  // the number of the last connection that it got
    Duration response_time{};
    std::optional<Time> measured_at;
  };
  using Endpoints = std::map<std::string, Endpoint>;

  uint64_t Cost(const std::string& address, const Endpoint& endpoint, const Client& client, Time now) const;
  uint64_t ConnectionsTo(const std::string& address) const;
  Endpoints::iterator PickByWeight(const Client& client);
  Endpoints::iterator PickByCost(const Client& client, Time now);

  Algorithm algorithm_ = Algorithm::kRoundRobin;
  Endpoints endpoints_;
  std::map<std::string, uint64_t> connections_;  // also to endpoints that are not ready just now
  uint64_t picks_ = 0;
};

}  // namespace kp::balancer
