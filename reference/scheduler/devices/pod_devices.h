// What the device claims of a pod demand of a node, as of the decision that is being made.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/scheduler/devices/allocator.h"

namespace kp::scheduler {

struct PodDevices {
  std::string problem;              // why no node at all can take the pod now
  bool lacks_claim = false;         // a claim is missing, terminating or owned by another pod
  std::vector<api::Value> places;   // NodeSelectors of claims that have their devices already
  std::vector<api::Value> waiting;  // claims that have none yet
  std::vector<api::Value> failed;   // claims whose devices have failed, or were not ready in time
  std::vector<api::Value> all;
  DeviceOffer offer;
};

}  // namespace kp::scheduler
