// Which cluster a kubeconfig leads to, and what its user may do there: asked before the first test, so that what is
// missing is taken for no fault of the cluster.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

struct ClusterSurvey {
  std::string server;                        // "v1.33.2 at 10.0.0.1:6443"
  std::string platform;                      // "linux/amd64"; "" where the user may not see it
  std::string user;                          // "" where the server cannot tell, before 1.26
  int nodes = -1;                            // -1: the user may not see them
  int open_nodes = 0;                        // that are ready and take pods
  std::map<std::string, int> architectures;  // of those
  std::string no_impersonation;              // why the user cannot act as others; "": he can
  std::string no_credentials;                // why nobody can come with credentials of his own; "": he can
  bool dual_stack = false;                   // Services can have both address families
  std::vector<std::string> kubelets;         // the versions of the open nodes
  std::map<std::string, int> closed_nodes;   // by cause, such as "cordoned"

  // The `server` of a report: "v1.33.2 at 10.0.0.1:6443, as user jane".
  std::string Identity() const { return server + (user.empty() ? "" : ", as user " + user); }
  // Lines for people.
  std::string ToText() const;
  // The way to more nodes that take test pods.
  std::string WayToMoreNodes() const;
};

// kUnauthenticated when the server does not know the user, kPermissionDenied when he lacks a right that all tests need.
Result<ClusterSurvey> SurveyCluster(fixtures::Cluster& cluster, const TestSettings& settings);

}  // namespace kp::conformance
