// The way of people's own programs to a cluster: a kubeconfig that leads them through what an experiment breaks.
#pragma once

#include <memory>
#include <string>

#include "chaos/api/api_door.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/injection/disks/guarded_folder.h"

namespace kp::chaos {

class ProgramDoor {
 public:
  // With the rights of the cluster's own client. Both must outlive it.
  static Result<std::unique_ptr<ProgramDoor>> Open(fixtures::Cluster& cluster, BrokenApi& broken);
  // A file, for as long as this lives.
  std::string kubeconfig() const { return folder_->path() + "/kubeconfig"; }

 private:
  std::unique_ptr<fixtures::GuardedFolder> folder_;
  std::unique_ptr<ApiDoor> door_;
};

}  // namespace kp::chaos
