// The APIs that a user's cluster lacks, or that do not work. The survey only reads.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"
#include "reports/reason.h"

namespace kp::conformance {

// The beginning of the reasons that LackOf gives.
inline constexpr std::string_view kNotServed = "the API server does not serve ";

struct ApiSurvey {
  // The stable APIs of the release that discovery does not have: "autoscaling/v2", "batch/v1/cronjobs".
  std::set<std::string> missing;
  // The aggregated APIs that are down, each with the cause.
  std::vector<std::string> down;

  // Why a test that uses these APIs cannot run.
  std::optional<reports::Lack> LackOf(const std::set<std::string>& used) const;
  // A sentence about `down`.
  std::string Outage() const;
};

// Waits up to ten seconds for an API that is down to come back.
ApiSurvey SurveyApis(fixtures::Cluster& cluster, std::optional<int64_t> release);

}  // namespace kp::conformance
