// How many pods there should be behind a PodDisruptionBudget, by what their controllers ask for.
// Source: getExpectedScale in kubernetes pkg/controller/disruption/disruption.go.
#pragma once

#include <vector>

#include "reference/api/views/pod.h"
#include "reference/controllers/framework/cluster_view.h"
#include "reference/controllers/framework/questions.h"

namespace kp::controllers {

// The built-in kinds of controllers that say how many pods they want: those with a subresource `scale`.
const std::vector<client::Resource>& ScalableResources();

struct ExpectedPods {
  int64_t count = 0;
  bool has_unmanaged = false;  // pods without a controller, which are not counted
};

// Of all controllers of these pods. An error if one of them is gone, or has no scale.
// The scales of custom resources are read from the server, so the result is incomplete while `questions` is waiting.
Result<ExpectedPods> ExpectedPodsOf(const ClusterView& view, const std::vector<api::PodView>& pods,
                                    Questions& questions);

}  // namespace kp::controllers
