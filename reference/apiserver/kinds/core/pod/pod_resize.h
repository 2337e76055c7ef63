// Other resources for the containers of a pod that may run already.
// Source: kubernetes pkg/registry/core/pod/strategy.go (podResizeStrategy), pkg/apis/core/validation ValidatePodResize.
#pragma once

#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

// `pod` with what `other` says of the resources of its containers.
api::Value WithResourcesOf(const api::Value& pod, const api::Value& other);
// The LimitRanges of its namespace hold for it as for a new one.
api::ApiStatus AdmitResize(const HookContext& context, const api::Value& pod);
api::FieldCauses CheckResize(const api::Value& pod, const api::Value& old);

}  // namespace kp::apiserver
