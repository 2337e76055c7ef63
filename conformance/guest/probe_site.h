// The namespace in which a run measures and checks a cluster, apart from the namespaces of its tests.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

struct ProbeSite {
  std::string mark;  // of the run
  std::string ns;
  api::Value labels;  // of the namespace

  std::string PathOf(const client::Resource& resource, const std::string& name = "") const {
    return client::PathOf({resource, ns, name, ""});
  }
};

// It does not depend on any controller, so that it also works on a cluster whose controllers are down.
Result<ProbeSite> CreateProbeSite(fixtures::Cluster& cluster, const TestSettings& settings);

// A pod of the test image for that namespace, with the label app=`app`.
api::Value ProbePod(const TestSettings& settings, std::string_view name, std::string_view app,
                    const std::vector<std::string>& args);
// The same for which no node is eligible.
api::Value UnschedulableProbePod(const TestSettings& settings, std::string_view name);
// A ReplicaSet, Deployment, StatefulSet or DaemonSet whose pods could never run, with `spec` added to its own.
api::Value ProbeWorkload(const TestSettings& settings, std::string_view name, const api::Value& spec);

}  // namespace kp::conformance
