// The command line of `kubeproof upgrade`.
#pragma once

#include <string>

#include "bindings/cli/chaos/experiment_trial.h"
#include "chaos/experiments/upgrade/bundled_upgrade.h"

namespace kp::cli {

struct UpgradeFlags {
  std::string experiment;  // a file or a name of the library; "": the default one
  std::vector<std::string> manifests;
  std::vector<std::string> conform;  // areas of the catalogue
  std::string stock_target;          // --to, with --kubernetes: a version or a directory
  bool plan = false;
  int nodes = 0;  // 0: those of the experiment
  Duration timeout = std::chrono::hours(2);
  // For somebody else's cluster there is no `from`, and `to` may be 0.
  chaos::BundledUpgradeOptions upgrade;
  // Its back end is "", and its seed 0, where the experiment decides.
  TrialOptions trial;
};

// kInvalidArgument also for a flag that would have no effect.
Result<UpgradeFlags> ParseUpgradeFlags(int argc, char** argv);

// With --kubernetes: finds or installs both releases. kInvalidArgument if the second is not the next minor release.
Status FindStockReleases(UpgradeFlags& flags);

}  // namespace kp::cli
