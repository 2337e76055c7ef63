// The selection and the evidence of `conform --quick`.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "conformance/engine/backend_host.h"
#include "conformance/guest/health_check.h"
#include "reports/claim.h"

namespace kp::conformance {

// The IDs in conformance/releases/quick.txt. Those that need an add-on are included only if it is required, because
// detecting add-ons takes time.
std::set<std::string> QuickSelection(const std::vector<std::string>& required_add_ons);

// Those of --reach, which must be valid.
std::vector<ReachTarget> ReachTargets(const ClusterShape& shape, runtime::Disk& disk);

// A quick run passes only if its health check was complete, and ran a pod. --allow-no-pods waives both
// if no pod ran.
void AddQuickEvidence(const ClusterShape& shape, const HealthReport& health, reports::Claim& claim);

}  // namespace kp::conformance
