// `kubeproof image pull` in a process of its own: a kubelet has more to do than to wait for registries and disks.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/base/status.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {

struct PullSettings {
  std::string program;                   // kubeproof's own; "": nothing can be fetched
  std::string store;                     // of the images
  std::string host_folders;              // say more of registries, as AccessFiles have them
  std::vector<std::string> environment;  // "NAME=value", which names proxies
};

class PullProcess {
 public:
  // The logins (a Docker configuration, or "") go where no other user can read them.
  static Result<std::unique_ptr<PullProcess>> Start(const PullSettings& settings, const std::string& image,
                                                    const std::string& docker_config);
  ~PullProcess();  // ends it
  PullProcess(const PullProcess&) = delete;
  PullProcess& operator=(const PullProcess&) = delete;

  // Nothing while it runs; then, once, whether the image is in the store, or why not.
  std::optional<Status> Outcome();

 private:
  PullProcess(int pid, Fd complaint) : pid_(pid), complaint_(std::move(complaint)) {}

  int pid_;  // 0: it has ended
  Fd complaint_;
};

}  // namespace kp::containers
