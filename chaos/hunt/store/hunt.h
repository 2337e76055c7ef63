// Looks for wrong behaviours of a store: by recipes first, then by general use under faults until the time is over.
// Each finding gets a folder with all that is needed to see it again.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "chaos/hunt/search/campaign.h"

namespace kp::chaos {

struct HuntOptions {
  std::string program = "/proc/self/exe";  // the kubeproof binary
  std::string etcd;                        // a stock etcd's binary; "": our own store
  std::string mutant;                      // switched on in our own store
  Duration round = 14s;                    // of faults during general use, on one cluster
  uint64_t seed = 1;
  bool recipes = true;
  bool workloads = true;
  std::vector<std::string> only;  // ids of recipes, names of workloads; empty: all
};

// Returns kInvalidArgument for an unknown name, for one that another option excludes, or if nothing is selected.
Status CheckSelection(const HuntOptions& options);
bool SelectsAWorkload(const HuntOptions& options);

struct HuntObserver {
  // A finding's ID is that of its recipe or the kind of its anomaly, and names its directory.
  std::function<void(const std::string& id)> on_finding;
  // Returns the command with which the user can run only this recipe or workload again.
  std::function<std::string(const std::string& name, bool is_workload)> replay_command;
};

// Records its trials, findings and limits in `campaign`. `server` is valid also after an error.
Status RunHunt(const HuntOptions& options, const HuntObserver& observer, search::Campaign& campaign,
               std::string& server);

}  // namespace kp::chaos
