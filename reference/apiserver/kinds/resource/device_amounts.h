// Properties and amounts of a device in a ResourceSlice.
// Source: kubernetes pkg/apis/resource/validation, validateDevice.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckDeviceAmounts(const Checked& device);
// The attribute that tells how devices are partitioned must be there.
void CheckPartitionType(const Checked& spec);

}  // namespace kp::apiserver
