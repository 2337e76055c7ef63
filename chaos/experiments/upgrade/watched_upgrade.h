// Watches while somebody else upgrades a cluster. Its steps are the changes that the API shows.
#pragma once

#include <memory>

#include "chaos/experiments/runner/disruption.h"
#include "chaos/experiments/upgrade/upgrade_checks.h"

namespace kp::chaos {

struct WatchedUpgradeOptions {
  int to = 0;             // the release that all components have in the end; 0: any newer one than the oldest at first
  bool rollback = false;  // afterwards, they return to that oldest release
  Duration pause = 1s;    // between a step and its checks
  Duration timeout = std::chrono::hours(2);
  TestCommand test;
};

std::unique_ptr<Disruption> MakeWatchedUpgrade(fixtures::Cluster& cluster, const WatchedUpgradeOptions& options);

}  // namespace kp::chaos
