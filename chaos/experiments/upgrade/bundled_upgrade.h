// Upgrades the bundled cluster step by step, and checks after each step. After the last one, or as soon as something
// breaks, it takes the same steps back.
#pragma once

#include <memory>

#include "chaos/experiments/runner/disruption.h"
#include "chaos/experiments/upgrade/step_course.h"
#include "chaos/experiments/upgrade/upgrade_checks.h"

namespace kp::chaos {

struct BundledUpgradeOptions {
  int from = 0;  // the release that the cluster plays
  int to = 0;
  StepOptions step;
  Duration pause = 1s;  // between a step and its checks
  bool rollback = true;
  TestCommand test;
  bool test_during = false;  // the test runs during each step as well
};

std::unique_ptr<Disruption> MakeBundledUpgrade(fixtures::Cluster& cluster, const BundledUpgradeOptions& options);

}  // namespace kp::chaos
