// The namespaces and pods that admission on a user's cluster accepts, as dry runs show.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/cluster.h"
#include "reports/reason.h"

namespace kp::conformance {

struct AdmissionSurvey {
  bool is_preview = false;                            // pods were tried in the namespace `default`
  std::string namespace_refusal;                      // why no test namespace can be created
  std::vector<std::string> added_labels;              // by admission, to namespaces
  std::string level = "privileged";                   // of Pod Security, in a new test namespace
  std::map<std::string, std::string> refused_levels;  // those that no test namespace may have, with the reasons
  bool ignores_levels = false;                        // the Pod Security plugin is off
  bool is_exempt = false;                             // it is on, but does not judge the user's pods
  std::optional<reports::Lack> pod_refusal;           // why an ordinary test pod cannot be created
  std::vector<std::string> pod_changes;               // of a preview; see ChangesByAdmission

  // Lines for people; "" if admission does nothing unusual.
  std::string ToText() const;
};

struct AdmissionSurveyOptions {
  const TestSettings& settings;
  std::string ns;                 // a new test namespace; "" for a preview, which creates nothing
  bool checks_exemption = false;  // this takes a second namespace
};

AdmissionSurvey SurveyAdmission(fixtures::Cluster& cluster, const AdmissionSurveyOptions& options);

// The error of a run whose first namespace was refused with these words.
Status NoNamespace(const std::string& refusal);

}  // namespace kp::conformance
