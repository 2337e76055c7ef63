// Test results across the pipe between a worker and its parent.
#pragma once

#include <string>

#include "conformance/engine/conform_plan.h"
#include "fixtures/host/processes/job_pool.h"
#include "reports/results.h"

namespace kp::conformance {

// In the worker: runs the job, and returns its report as text.
std::string RunAndPrint(const PlannedJob& planned);

// In the parent. A job that has sent no report has failed, with its last words.
JobReport ReportOfEnd(const Job& job, fixtures::JobEnd end);

}  // namespace kp::conformance
