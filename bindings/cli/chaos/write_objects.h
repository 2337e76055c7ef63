// `chaos convert` and `chaos schedule`, which print YAML. Both return an exit code.
#pragma once

#include <string>

#include "chaos/experiments/host/experiment_cluster.h"
#include "chaos/experiments/interop/translation.h"
#include "chaos/experiments/schedule/schedule.h"

namespace kp::cli {

// The experiment that a file of Chaos Mesh or Litmus is read as.
int PrintConverted(const std::string& name, const chaos::interop::GivenTargets& given);

// The cluster is asked only about kinds that nobody else knows.
int PrintSchedule(const std::string& name, const chaos::interop::GivenTargets& given, chaos::CronJobOptions options,
                  const chaos::Ground& ground);

}  // namespace kp::cli
