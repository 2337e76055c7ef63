// The dependencies of a workload, as the user, its namespace and its pods' connections show them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "chaos/audit/workloads/target.h"

namespace kp::chaos::audit {

inline constexpr char kApiServerName[] = "default/kubernetes";

struct Dependency {
  enum class Origin : unsigned char {
    kNamed,     // by the user
    kObserved,  // the pods have connected to it
    kPossible   // another Service of the namespace, which may also be a client
  };

  std::string name;  // "redis", "data/postgres", "203.0.113.7:443", or "*:443" for several addresses
  Origin origin = Origin::kNamed;
  std::set<std::string> addresses = {};  // also ranges and host names
  api::Value service = {};               // null if it has none
  std::vector<api::Value> pods = {};     // of the Service
  bool is_called_at_pods = false;        // the addresses of its pods are among its own

  // A controller exits by design when it loses its Lease, so only the recovery of its watches can be judged.
  bool is_api_server() const { return origin == Origin::kObserved && name == kApiServerName; }
};

// The dependencies that `named` lists, or without any, the other Services of the namespace.
Result<std::vector<Dependency>> FetchDependencies(fixtures::Cluster& cluster, const Target& target,
                                                  const std::vector<std::string>& named);
// Reads the pods of the dependency's Service again, which may have been replaced.
Result<Dependency> Refreshed(fixtures::Cluster& cluster, Dependency dependency);

// Asks the agents of the pods' nodes, and returns servers such as "10.96.0.7:5432". `run` is a journal, so that
// `chaos clean` finds the order.
Result<std::vector<std::string>> SurveyServers(fixtures::Cluster& cluster, const Target& target,
                                               const std::string& run);
// Marks the known dependencies that the pods connect to, and adds the other servers.
Result<std::vector<Dependency>> WithServers(fixtures::Cluster& cluster, const Target& target,
                                            std::vector<Dependency> known, const std::vector<std::string>& servers);

// Names such as "data/postgres" or "203.0.113.7:443", by address.
using Dependencies = std::map<std::string, std::string>;

// Leaves out the servers whose loss would be another fault: DNS, a mesh's control plane, the pods'
// nodes and the pods themselves.
Dependencies DependenciesAmong(const std::vector<std::string>& servers, const Target& target,
                               const std::vector<api::Value>& services);

bool IsHeadless(const api::Value& service);
std::set<std::string> AddressesOfPods(const std::vector<api::Value>& pods);

}  // namespace kp::chaos::audit
