// The devices that a node can use, as the ResourceSlices of their drivers offer them.
// Source: k8s.io/dynamic-resource-allocation/structured/internal/stable/pools_stable.go.
#pragma once

#include <compare>
#include <map>
#include <string>
#include <vector>

#include "reference/api/quantity.h"
#include "reference/api/value.h"

namespace kp::scheduler {

struct DeviceId {
  std::string driver;
  std::string pool;
  std::string device;
  auto operator<=>(const DeviceId&) const = default;  // NOLINT: no pointer is compared
};

struct OfferedDevice {
  DeviceId id;
  api::Value device;
  std::string node;  // the only one that can use it; "": others can, too
  api::Value nodes;  // those that can, as a NodeSelector; null: all
};

// By the name of the set, and of the counter in it.
using DeviceCounters = std::map<std::string, std::map<std::string, api::Quantity>>;

struct DevicePool {
  std::string driver;
  std::string name;
  // Its slices are being replaced, or make no sense together: nothing is taken from it.
  bool incomplete = false;
  bool invalid = false;
  std::vector<OfferedDevice> devices;
  std::vector<OfferedDevice> elsewhere;  // that other nodes can use; they take of the same counters
  DeviceCounters counters;
};

// The pools that have something for the node, by driver and name. Those with binding conditions come last.
std::vector<DevicePool> PoolsFor(const std::vector<api::Value>& slices, const api::Value& node);

}  // namespace kp::scheduler
