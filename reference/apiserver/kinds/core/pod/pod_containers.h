// The rules of a pod's containers, and what differs between the three lists of them.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckContainers(const Checked& spec);

// `pod` with those of `other`.
api::Value WithEphemeralContainersOf(const api::Value& pod, const api::Value& other);
// Ephemeral containers are added and never changed or removed, and have neither ports nor probes.
api::FieldCauses CheckEphemeralContainers(const api::Value& pod, const api::Value& old);

}  // namespace kp::apiserver
