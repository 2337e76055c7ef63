// Chooses devices for the ResourceClaims of a pod, from those that a node can use.
//
// All claims get all their devices, or none does. The first solution counts.
// Source: k8s.io/dynamic-resource-allocation/structured/internal/stable/allocator_stable.go.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/base/status.h"
#include "reference/scheduler/devices/device_capacity.h"
#include "reference/scheduler/devices/device_pools.h"

namespace kp::scheduler {

// The allocations of devices that allow several.
using DeviceShares = std::map<DeviceId, std::vector<DeviceShare>>;

struct DeviceOffer {
  std::vector<api::Value> slices;
  std::map<std::string, api::Value, std::less<>> classes;
  std::set<DeviceId> taken;  // by claims that have been allocated
  DeviceShares shares;
};

// What becomes status.allocation of each claim; nothing where the node lacks devices. An error is about the claims: no
// node can help. The shareID of a result is empty, and the caller must generate it.
Result<std::optional<std::vector<api::Value>>> AllocateDevices(const std::vector<api::Value>& claims,
                                                               const DeviceOffer& offer, const api::Value& node);

// The devices that an allocation takes from others: not those with adminAccess or a shareID.
std::set<DeviceId> DevicesOf(const api::Value& allocation);
// Adds the capacity that an allocation consumes of shared devices.
void AddSharesOf(const api::Value& allocation, DeviceShares& shares);

}  // namespace kp::scheduler
