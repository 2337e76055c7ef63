// What devices, classes of them and claims for them have in common.
// Source: kubernetes pkg/apis/resource/validation.
#pragma once

#include <string_view>

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// False, with a complaint, when the list is too long to be looked at.
bool HasAtMost(const Checked& list, int64_t max);
void CheckPoolName(const Checked& name);
// "model" or "gpu.example.com/model"; complaints are about `place`.
void CheckAttributeName(const Checked& place, std::string_view name);
void CheckDeviceSelectors(const Checked& selectors);
// Settings for a driver, which stand inline in `holder`.
void CheckDeviceSettings(const Checked& holder);
void CheckDeviceTolerations(const Checked& tolerations);
void CheckDeviceTaint(const Checked& taint);
// Conditions that a pod waits for once it has the device.
void CheckBindingConditions(const Checked& device);
void CheckSkippedOperations(const Checked& operations);

}  // namespace kp::apiserver
