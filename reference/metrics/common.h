// Metrics that several components have.
// Source: k8s.io/component-base, metrics/prometheus; the process collector of Prometheus' library for Go.
#pragma once

#include <string_view>

#include "reference/metrics/page.h"
#include "reference/runtime/env.h"

namespace kp::metrics {

// process_cpu_seconds_total and the like. A simulated process has none.
void AddProcess(Page& page, runtime::Disk& disk);
// leader_election_master_status.
void AddLeadership(Page& page, std::string_view lease, bool leading);

}  // namespace kp::metrics
