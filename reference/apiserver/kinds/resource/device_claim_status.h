// What a ResourceClaim may say of the devices that it got, and the names of its requests.
// Source: kubernetes pkg/apis/resource/validation, validateResourceClaimStatusUpdate.
#pragma once

#include <set>
#include <string>

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// "gpu", and "gpu/small" for each alternative.
std::set<std::string> RequestNamesOf(const api::Value& spec);
void CheckRequestNames(const Checked& names, const std::set<std::string>& known);
api::FieldCauses CheckDeviceClaimStatus(const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
