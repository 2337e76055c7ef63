// The behaviours that the survey of a user's cluster rules out before their tests start.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/engine/admission_survey.h"
#include "conformance/engine/api_survey.h"
#include "conformance/engine/backend_host.h"
#include "conformance/engine/release_survey.h"

namespace kp::conformance {

struct Exclusions {
  std::map<std::string, reports::Lack> reasons;  // by ID
  std::string remark;                            // a line about the user's permissions, or ""
};

struct SurveyFindings {
  const ClusterShape& shape;
  const ClusterRelease& release;
  const ApiSurvey& apis;
  const AdmissionSurvey& admission;
  std::string ns;  // in which the user's permissions are asked for
};

// Whether the test expects Pod Security to judge the user's pods.
bool NeedsPodSecurity(const Entry& entry);

// Rehearses the tests if their requests matter: for a user who is no administrator, and on a cluster that lacks an API
// or refuses a level.
Exclusions FindExclusions(fixtures::Cluster& cluster, const std::vector<const Entry*>& entries,
                          const SurveyFindings& findings);

}  // namespace kp::conformance
