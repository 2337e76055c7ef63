// The capacity that a request consumes of a device, and the shares of devices that allow multiple allocations.
// Source: k8s.io/dynamic-resource-allocation/structured/internal/experimental/consumable_capacity.go.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/quantity.h"
#include "reference/api/value.h"

namespace kp::scheduler {

// Amounts by the name of the capacity.
using DeviceShare = std::map<std::string, api::Quantity>;

// Returns an amount for each capacity of the device, rounded up by its requestPolicy. Returns nothing if even an unused
// device cannot satisfy the request.
std::optional<DeviceShare> ShareFor(const api::Value& request, const api::Value& device);

// Whether the device has enough capacity for `wanted` in addition to the `others`.
bool HasCapacityFor(const api::Value& device, const DeviceShare& wanted, const std::vector<DeviceShare>& others);

}  // namespace kp::scheduler
