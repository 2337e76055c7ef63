// Pods that no kubelet runs, and whose status the test reports.
#pragma once

#include <string>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// A workload whose pods no scheduler handles, so that only the test writes their status.
Value WithUnscheduledPods(const Value& workload);
// Waits until `count` pods match the selector and are active, and returns their names.
std::vector<std::string> AwaitActivePods(Context& t, const std::string& selector, size_t count);
// Reports that the pod is running, and has been ready for `age`.
void ReportReady(Context& t, const std::string& pod, Duration age = {});

}  // namespace kp::conformance
