// The Pod Security level of a test's namespace, which is raised only for a pod that it would reject.
#pragma once

#include <string>
#include <string_view>

#include "fixtures/backends/cluster/cluster.h"

namespace kp::conformance {

inline constexpr std::string_view kEnforceLabel = "pod-security.kubernetes.io/enforce";

// Creates a pod with the labels, annotations and spec of `pod`, a Pod or a template, as a dry run.
api::ApiResult<api::Value> DryRunPod(fixtures::Cluster& cluster, const std::string& ns, const api::Value& pod);

bool ViolatesPodSecurity(const api::ApiResult<api::Value>& response);

// Labels the namespace, and waits until admission judges `pod` by the new level. The error is the API server's.
// Sets `ignores_label` if that wait is in vain. If it is set already, the wait is short, because a cluster that has
// ignored one label for so long will also ignore the others.
api::ApiStatus RaiseNamespace(fixtures::Cluster& cluster, const std::string& ns, std::string_view level,
                              const api::Value& pod, bool& ignores_label);

}  // namespace kp::conformance
