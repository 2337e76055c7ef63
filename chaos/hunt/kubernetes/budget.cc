#include "chaos/hunt/kubernetes/budget.h"

#include "fixtures/host/processes/cluster_cost.h"

namespace kp::hunt {

std::string FindExcess(const Budget& budget, const std::string& directory) {
  const auto more_than = [](auto limit, const char* what) {
    return "the cluster used more than " + std::to_string(limit) + what;
  };
  if (fixtures::ClusterProcesses() > budget.processes) return more_than(budget.processes, " processes");
  if (fixtures::ClusterMegabytes() > budget.memory_megabytes)
    return more_than(budget.memory_megabytes, " MB of memory");
  if (fixtures::DirectoryMegabytes(directory) > budget.disk_megabytes)
    return more_than(budget.disk_megabytes, " MB of disk space");
  return "";
}

}  // namespace kp::hunt
