// Which pods are deleted first when an object has too many.
// Source: kubernetes pkg/controller/controller_utils.go, ActivePodsWithRanks.
#pragma once

#include <vector>

#include "reference/api/views/pod.h"

namespace kp::controllers {

// First those that are not assigned to a node, then those that are not running, not ready, of lower deletion cost, with
// more of `related` on their node, ready for a shorter time, with more restarts, younger. Times count in steps that
// double, so that the youngest of a group is not always the one that goes; within a step the order is arbitrary, but
// the same each time.
std::vector<api::PodView> InDeletionOrder(const std::vector<api::PodView>& pods,
                                          const std::vector<api::PodView>& related, WallTime now);

// The order for the pods of a Job. It compares exact times, and ignores the deletion cost and other pods on the node.
// Source: ActivePods in the same file.
std::vector<api::PodView> InJobDeletionOrder(const std::vector<api::PodView>& pods, WallTime now);

}  // namespace kp::controllers
