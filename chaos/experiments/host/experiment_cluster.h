// The cluster that an experiment breaks.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "chaos/agent/host/local_agents.h"
#include "chaos/api/broken_api.h"
#include "chaos/experiments/host/program_door.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/backends/stock/stock_options.h"
#include "reference/base/kubernetes_version.h"

namespace kp::chaos {

struct Ground {
  std::string backend = "sim";  // or process: the bundled cluster
  std::string kubeconfig;       // of somebody else's cluster; "": the bundled one
  std::string context;
  int release = kNewestRelease;       // that the bundled one plays
  int apiservers = 1;                 // of the bundled one
  bool for_commands = false;          // others than those of the experiment need a kubeconfig
  std::string etcd = {};              // a stock etcd's binary, in place of the bundled store
  fixtures::StockOptions stock = {};  // stock components, in place of bundled ones
  std::string ns = {};                // the value of --namespace

  bool foreign() const { return !kubeconfig.empty() || !context.empty(); }
};

struct GroundCluster {
  std::shared_ptr<BrokenApi> api;  // only where an experiment breaks it
  std::unique_ptr<fixtures::Cluster> cluster;
  std::string kubeconfig;                           // a file that leads straight to it; "": there is none
  std::unique_ptr<fixtures::GuardedFolder> folder;  // of this file, on somebody else's cluster
  std::unique_ptr<ProgramDoor> door;                // only where an experiment breaks the API for programs
  LocalAgents agents;                               // only where it breaks real pods and nodes of the bundled cluster

  std::string KubeconfigOfPrograms() const { return door ? door->kubeconfig() : kubeconfig; }
};

// Returns true if the experiment starts programs, or has a probe that runs a command.
bool HasCommands(const Experiment& experiment);
// Of somebody else's cluster: the context of its kubeconfig.
Result<std::string> ContextOf(const Ground& ground);
// The value of --namespace, or else the namespace of the kubeconfig's context, or else "default".
std::string NamespaceOf(const Ground& ground);
// Applies --namespace, and a spec.namespace that refers to the context.
Result<Experiment> InNamespaceOf(const Ground& ground, const Experiment& experiment);
// Of somebody else's cluster: whether the experiment names this context, if it names any.
Status CheckContext(const Experiment& experiment, const Ground& ground);
// Somebody else's cluster.
Result<GroundCluster> ReachCluster(const Ground& ground);
// A ready, simulated cluster that is not yet reseeded. See seed_series.h.
Result<GroundCluster> StartSimulated(const Experiment& experiment, const Ground& ground, uint64_t seed);
// Ready, or the reason why it is not.
Result<GroundCluster> MakeCluster(const Experiment& experiment, const Ground& ground, uint64_t seed);

}  // namespace kp::chaos
