// Copies of all objects that decisions depend on.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/client/informer.h"

namespace kp::scheduler {

// Returns a bound pod without the addresses, container states and mounts, which no decision reads. They differ between
// replicas, so they take a third of a scheduler's memory. A pod without a node is returned unchanged.
api::Value TrimBoundPod(const api::Value& pod);

struct Watches {
  // Extenders need `whole_pods`, because they receive the victims of a preemption.
  Watches(runtime::Env& env, client::KubeClient& client, bool whole_pods);
  // Call it when all handlers are added. `on_progress` runs after each list and each event.
  void Start(const std::function<void()>& on_progress);
  // All lists have been read.
  bool synced() const;
  // All that somebody may want to know volumes by.
  std::vector<client::Informer*> storage();

  client::Informer pods;
  client::Informer nodes;
  client::Informer namespaces;
  client::Informer claims;
  client::Informer volumes;
  client::Informer classes;
  client::Informer drivers;       // CSIDrivers
  client::Informer node_drivers;  // CSINodes
  client::Informer capacities;    // CSIStorageCapacities
  client::Informer attachments;   // VolumeAttachments
  client::Informer budgets;       // PodDisruptionBudgets
  // Services, and controllers whose pods are replicas of each other, by their kind.
  std::vector<std::pair<std::string_view, std::unique_ptr<client::Informer>>> workloads;
};

}  // namespace kp::scheduler
