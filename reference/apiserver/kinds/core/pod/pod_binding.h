// What binding does to a pod.
#pragma once

#include "reference/api/api_status.h"
#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::apiserver {

class Storage;

// `pod` on the node that `binding.target` names, with condition PodScheduled. 409 when it has a node, is
// being deleted, is not the pod or the version that the binding names, or still has a scheduling gate.
api::ApiResult<api::Value> BindPod(const api::Value& pod, const api::Value& binding, WallTime now);

// PodTopologyLabelsAdmission.
constexpr int kFirstToLabelTopology = 35;

// `object`, a pod or a binding, with the zone and region of the node as labels; pods keep them.
// Source: kubernetes plugin/pkg/admission/podtopologylabels.
api::Value WithTopologyOf(const Storage& storage, const api::Value& node, const api::Value& object);

// `pod` with condition `type`; the transition time changes with the status only.
api::Value WithPodCondition(const api::Value& pod, const api::Value& condition, WallTime now);

}  // namespace kp::apiserver
