// The metrics of a HorizontalPodAutoscaler. Source: kubernetes pkg/apis/autoscaling/validation, validateMetricSpec.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckMetric(const Checked& metric);

// A reference to the object that is scaled, or that a metric describes.
void CheckScaledObject(const Checked& reference);

}  // namespace kp::apiserver
