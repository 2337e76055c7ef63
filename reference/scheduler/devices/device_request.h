// What a claim asks for, with the devices that would do.
#pragma once

#include <string>
#include <vector>

#include "reference/scheduler/devices/allocator.h"

namespace kp::scheduler {

// One request, or one of its alternatives.
struct DeviceRequest {
  std::string name;    // "gpu", or "gpu/large" of an alternative
  std::string parent;  // "gpu"
  api::Value spec;
  api::Value device_class;
  bool all = false;  // every device that would do, and at least one
  int64_t count = 1;
  bool is_admin = false;  // takes devices that others use as well
  struct Candidate {
    size_t pool;
    const OfferedDevice* device;
    std::optional<DeviceShare> share;  // only if the device allows multiple allocations
  };
  std::vector<Candidate> candidates;

  // Whether a list of requests, as constraints and settings have it, means this one. An empty list means all.
  bool IsAmong(const api::Value& requests) const;
};

// The alternatives of each request of the claim, in its order. The pools must outlive them.
Result<std::vector<std::vector<DeviceRequest>>> RequestsOf(const api::Value& claim, const DeviceOffer& offer,
                                                           const std::vector<DevicePool>& pools);

}  // namespace kp::scheduler
