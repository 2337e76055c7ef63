// The Lease of a run of conform on a user's cluster. A child process renews it, because the run's own process has
// several event loops, and waits in one of them at a time.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <functional>
#include <memory>
#include <string>

#include "fixtures/backends/cluster/remote_cluster.h"
#include "reports/results.h"

namespace kp::conformance {

class LeaseKeeper {
 public:
  using Connect = std::function<Result<std::unique_ptr<fixtures::RemoteCluster>>()>;

  // The child calls `connect`, and dies with this process.
  LeaseKeeper(fixtures::Cluster& cluster, const std::string& mark, const Connect& connect);
  // Deletes the Lease, unless Release was called.
  ~LeaseKeeper();
  LeaseKeeper(const LeaseKeeper&) = delete;
  LeaseKeeper& operator=(const LeaseKeeper&) = delete;

  // For a run that leaves objects behind.
  void Release();

  // In a worker, with its own connection. A failure says nothing about the cluster if a clean-up has taken the Lease,
  // as it does while a run is suspended or cut off.
  reports::TestResult Checked(reports::TestResult result, fixtures::Cluster& cluster) const;

 private:
  void EndChild();

  fixtures::Cluster& cluster_;
  const client::ObjectRef ref_;
  std::atomic<bool>* was_held_ = nullptr;  // in memory that the child and the workers share
  pid_t child_ = 0;                        // 0 once it has ended
};

}  // namespace kp::conformance
