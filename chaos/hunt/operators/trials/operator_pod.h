// The surroundings that the operator's process would have in its pod: a command line, variables, volumes and a probe.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "chaos/hunt/operators/process/operator_process.h"
#include "chaos/hunt/operators/trials/hunt_cluster.h"

namespace kp::chaos::operators {

// The features of this machine that the hunt uses if it may.
struct HostAbilities {
  bool mounts = false;
  bool sockets = false;
};

class OperatorPod {
 public:
  struct Options {
    const OperatorRelease& release;
    InstalledOperator installed;     // empty unless the release has manifests
    client::KubeClientOptions door;  // to the API
    bool takes_arguments = true;
    bool can_mount = false;
  };

  OperatorPod(HuntCluster& cluster, SocketRedirect& sockets, Options options);

  // It writes the files that the process needs.
  Result<OperatorLaunch> Prepare();
  // Updates the volumes after a change of a Secret or ConfigMap.
  Status WriteVolumes();

  // Sends the readiness probe until it has passed once in this life. Without such a probe, the pod is ready.
  bool IsReady();

 private:
  api::Value Source(const std::string& resource, const std::string& name) const;
  std::string DirectoryOf(const std::string& volume) const;
  Status WriteCredentials(OperatorLaunch& launch) const;
  Status NameHost(OperatorLaunch& launch) const;
  void AddMounts(OperatorLaunch& launch) const;

  HuntCluster& cluster_;
  SocketRedirect& sockets_;
  const Options options_;
  const api::Value container_;
  std::map<std::string, std::string> files_;  // as they were written
  std::unique_ptr<transport::HttpClient> prober_;
  bool is_probing_ = false;
  bool is_ready_ = false;
};

}  // namespace kp::chaos::operators
