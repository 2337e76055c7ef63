// Other resources for the containers of a pod that may run already.
// Source: kubernetes pkg/registry/core/pod/strategy.go (podResizeStrategy), pkg/apis/core/validation ValidatePodResize.
#pragma once

#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

// Copies the resources of the pod and its containers from `other`, and each resizePolicy so that CheckResize can reject
// a change.
api::Value WithResourcesOf(const api::Value& pod, const api::Value& other);
// Gives the new resources the defaults that those of a new pod get.
api::Value PrepareResize(const HookContext& context, const api::Value& pod, const api::Value& old);
// The LimitRanges of its namespace hold for it as for a new one.
api::ApiStatus AdmitResize(const HookContext& context, const api::Value& pod);
api::FieldCauses CheckResize(const api::Value& pod, const api::Value& old);

}  // namespace kp::apiserver
