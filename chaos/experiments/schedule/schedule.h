// The objects that run an experiment on a schedule, inside the cluster that it breaks.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/schedule/rights.h"

namespace kp::chaos {

struct CronJobOptions {
  std::string cron;
  std::string time_zone;          // "": that of the controller manager
  std::string image;              // has the program kubeproof on its PATH
  std::string ns;                 // one that exists; "": a new one
  std::string context;            // what the cluster is called, for an experiment that names contexts
  std::string user = "65532";     // "auto": that of the image, or the one that the platform assigns
  std::string architecture = {};  // "": any
};

// In the order in which they are created. The experiment uses agents. kInvalidArgument says what is wrong with it or
// with the options.
Result<std::vector<api::Value>> ScheduleObjects(const Experiment& experiment, const CronJobOptions& options,
                                                const FindResource& find);

}  // namespace kp::chaos
