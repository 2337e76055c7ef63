// Runs a workload on a cluster while it is being broken, and records what clients saw.
//
//   fixtures::SimCluster cluster({.seed = 7, .members = 3, .store_only = true});
//   auto result = Run(cluster, {.workload = *workloads::FindWorkload("register"),
//                               .faults = *ParseFaults("kill:leader")});
//
// The same on simulated clusters (in virtual time: equal seeds give equal recordings), on processes, and on a cluster
// that runs elsewhere.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "chaos/faults/fault_spec.h"
#include "chaos/faults/injector.h"
#include "fixtures/backends/cluster/cluster.h"
#include "properties/history/operation.h"
#include "properties/workloads/workload.h"

namespace kp::chaos {

struct RunOptions {
  workloads::Workload workload;
  std::vector<FaultSpec> faults;
  int clients = 10;
  Duration time = 20s;  // of load and faults; healing and the last reads come after it
  double rate = 0;      // operations per second of all clients; 0: as fast as they are answered
  uint64_t seed = 1;
  Duration recovery = 60s;  // how long a healed cluster may take until it answers
  // Ends the run where the workload's checkers see that it is bad.
  bool until_bad = false;
  // Asked after each event, the last one. False ends the run there.
  std::function<bool(const std::vector<history::Event>&)> observe;
};

struct RunResult {
  std::vector<history::Event> events;
  std::map<std::string, Tally> faults;
  bool recovered = true;  // whole again after the faults; without that there are no last reads
  bool stopped = false;   // by `observe`, or because it was bad
};

// kUnimplemented when the cluster cannot do one of the faults, or lacks what the workload needs: nothing is done then.
Result<RunResult> Run(fixtures::Cluster& cluster, const RunOptions& options);

}  // namespace kp::chaos
