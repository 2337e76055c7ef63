// The rules for the test pods of a run on a user's cluster, and how the run learns them.
#pragma once

#include <functional>
#include <string>

#include "conformance/test_settings.h"
#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

// These three are for the bodies of tests. They apply the settings of the running test.
inline const PodRules& CurrentPodRules() { return RunningTestSettings().rules; }
inline FitOptions CurrentFitOptions() { return RunningTestSettings().fit_options(); }
inline api::Value FitProbePod(const api::Value& pod) { return RunningTestSettings().Fit(pod); }

// The resources for which these LimitRanges give containers a request or a limit.
std::set<std::string> DefaultedResources(const api::Value& limit_ranges);

// `rules` for pods without the usual fields of `aspect`, which is kSecurity or kResources.
PodRules Omitting(PodRules rules, PodAspect aspect, const std::string& why);

// Completes `settings.rules` by dry runs in a namespace of its own. They omit the usual fields that admission rejects.
// The only error is that the API server rejects the patch; whatever else goes wrong, tests report. If the first dry
// run meets a server error, `is_broken` decides whether to give up instead of waiting for each of the others.
Status LearnPodRules(fixtures::Cluster& cluster, TestSettings& settings, const std::function<bool()>& is_broken);

}  // namespace kp::conformance
