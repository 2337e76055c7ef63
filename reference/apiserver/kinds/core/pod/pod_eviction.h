// What a PodDisruptionBudget says to the eviction of a pod.
// Source: kubernetes pkg/registry/core/pod/storage/eviction.go.
#pragma once

#include <string_view>

#include "reference/api/api_status.h"
#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::apiserver {

// Whether no budget has a say: the pod has not started yet, has ended, or is being deleted.
bool IgnoresBudgets(const api::Value& pod);

// Whether the pod may go without being counted, because it is not ready and the budget lets such pods go.
bool MayGoUncounted(const api::Value& budget, const api::Value& pod);

// The budget after the eviction of the pod with this name. 429 if it allows none, with the reason as a cause.
api::ApiResult<api::Value> WithEviction(const api::Value& budget, std::string_view pod, WallTime now);

// 429 for a budget whose status is out of date.
api::ApiStatus StillProcessed(std::string_view budget);

}  // namespace kp::apiserver
