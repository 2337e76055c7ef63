// The resources of a pod as a whole, which its cgroup enforces and its status reports.
// Source: kubernetes pkg/kubelet/cm (ResourceConfigForPod), pkg/kubelet/kubelet_pods.go.
#pragma once

#include "reference/api/policy/quota_use.h"
#include "reference/api/value.h"
#include "reference/kubelet/runtime/containers.h"

namespace kp::kubelet {

// The pod-level requests, or else those of the containers, plus the overhead.
api::QuotaUse TotalRequestsOf(const api::Value& pod);
// A ResourceRequirements; null if the pod has neither requests nor limits. It has a limit for a resource only if the
// pod, or each of its containers, has one.
api::Value TotalsOf(const api::Value& pod);
// The settings of a cgroup that enforces a ResourceRequirements.
Resources CgroupSettingsOf(const api::Value& resources);
// The container's resources, with the pod-level limits where it has none of its own.
api::Value WithInheritedLimits(const api::Value& pod, const api::Value& container);

}  // namespace kp::kubelet
