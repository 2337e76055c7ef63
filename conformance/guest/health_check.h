// A check of a cluster's components, one by one. It finds the common cause when many tests fail, and tells a broken
// cluster from a slow one. health/README.md says from what its parts are derived.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/guest/probe_site.h"

namespace kp::conformance {

// Bytes, with the MTU of Ethernet.
inline constexpr size_t kMoreThanOnePacket = 2000;

struct Outage {
  // The tests that cannot work while it lasts.
  enum class Blocks : unsigned char { kSome, kPods, kAll };

  std::string component;  // "scheduler", "kubelet", "dns"
  std::string evidence;   // a sentence, which lines with details may follow
  Blocks blocks = Blocks::kSome;
};

// Trouble that harms no check.
struct HealthWarning {
  std::string component;
  std::string text;
  std::vector<std::string> details = {};
};

// An address outside of the cluster that pods must reach.
struct ReachTarget {
  enum class Protocol : unsigned char { kTcp, kHttp, kHttps };

  std::string text;  // as the user wrote it
  Protocol protocol = Protocol::kTcp;
  std::string host = {};
  int port = 0;
  std::string path = "/";
  std::string ca_pem = {};  // the CAs that the user's machine trusts
};

// "HOST:PORT", or a URL with the scheme http or https.
Result<ReachTarget> ParseReachTarget(const std::string& text);

struct HealthCheckOptions {
  // For each step. It grows if those components that do react are slow.
  Duration patience = 60s;
  bool nodes = true;  // also checks the scheduler, the kubelets, the pod network, Services and DNS
  size_t most_nodes = 10;
  // Also reads what the cluster shows about itself, and adds the checks that need further permissions or more time.
  bool is_thorough = false;
  std::vector<ReachTarget> reach = {};
  std::function<bool()> interrupted = [] { return false; };
  // Whether any other namespace has finished terminating meanwhile. The probe's own may be at the end of a long queue.
  std::function<bool()> saw_namespace_go = [] { return false; };
  TestSettings settings = {};  // of the pods that the check creates
};

// The columns of the table of nodes, in their order.
inline constexpr const char* kNodeChecks[] = {"state",   "start", "volumes", "probes",   "exec", "logs", "forward",
                                              "restart", "stop",  "network", "services", "dns",  "api",  "reach"};
// The worst comes last.
enum class CheckOutcome : unsigned char { kPassed, kWarned, kFailed };
using NodeChecks = std::map<std::string, CheckOutcome>;  // without those that did not run

// The totals of one kind of network path over all nodes.
struct RouteTotals {
  std::string route;
  int paths = 0;
  int attempts = 0;  // since the path first worked
  int failures = 0;
  int dead_paths = 0;
  Duration slowest_median = {};
};

struct HealthReport {
  std::vector<Outage> outages = {};  // the probable cause of the others comes first
  int nodes = 0;                     // that ran a pod
  // Clauses about the essential checks that a policy, missing rights or the image prevented.
  std::vector<std::string> gaps = {};
  // Clauses about the other checks that did not run, such as those of a full node or of a simulated network.
  std::vector<std::string> limits = {};
  bool has_taken_place = true;  // otherwise `gaps` says why not
  std::vector<HealthWarning> warnings = {};
  std::map<std::string, NodeChecks> node_checks = {};
  std::vector<RouteTotals> routes = {};
  std::map<std::string, std::string> coverage = {};  // a clause for each topic, such as "nodes" or "controllers"
  std::vector<std::string> unexercised_controllers = {};
};

// Returns as soon as everything has worked. An interrupted check finds no outage.
HealthReport CheckHealth(fixtures::Cluster& cluster, const ProbeSite& site, const HealthCheckOptions& options);

// For a cluster on which nothing can or may be created: adds what the cluster shows about itself to a known outage.
HealthReport ExplainOutage(fixtures::Cluster& cluster, const Outage& outage, const HealthCheckOptions& options);

// Creates and deletes a namespace. The result is an outage if the API server keeps answering with errors of its own.
std::optional<Outage> CheckFirstWrite(fixtures::Cluster& cluster, const ProbeSite& site,
                                      const HealthCheckOptions& options);

// Whether a node is not ready, although nobody has cordoned it.
bool IsDown(const api::Value& node);

}  // namespace kp::conformance
