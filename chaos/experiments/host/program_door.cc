#include "chaos/experiments/host/program_door.h"

#include "fixtures/host/files/whole_file.h"
#include "reference/client/kubeconfig.h"

namespace kp::chaos {

Result<std::unique_ptr<ProgramDoor>> ProgramDoor::Open(fixtures::Cluster& cluster, BrokenApi& broken) {
  auto way = std::make_unique<ProgramDoor>();
  auto folder = fixtures::GuardedFolder::Make("/proc/self/exe");
  if (!folder.ok()) return folder.status();
  way->folder_ = std::move(*folder);
  auto door = ApiDoor::Open(cluster.env(), broken, cluster.client(), {.guarded = true});
  if (!door.ok()) return door.status();
  way->door_ = std::move(*door);
  const std::string text = client::FormatKubeconfig("kubeproof-chaos", way->door_->Url(), way->door_->Way());
  if (Status written = fixtures::WriteFile(way->kubeconfig(), text); !written.ok()) return written;
  return way;
}

}  // namespace kp::chaos
