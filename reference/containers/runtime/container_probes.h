// Probes and lifecycle handlers of containers: core/v1 Probe and LifecycleHandler.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "reference/containers/runtime/http_action.h"
#include "reference/containers/runtime/program_end.h"
#include "reference/kubelet/runtime/containers.h"
#include "reference/runtime/env.h"

namespace kp::containers {

// How the containers of a runtime are reached.
struct ContainerAccess {
  InNetwork in_network;
  // Of its pod; nothing when the container has gone.
  std::function<std::optional<std::string>(const std::string& container)> address_of;
  // Runs a command in a container, to its end or its deadline.
  std::function<void(const std::string& container, const std::vector<std::string>& command, Duration limit,
                     Completion<Result<ProgramEnd>> done)>
      run;
};

class ContainerProbes {
 public:
  ContainerProbes(runtime::Env& env, ContainerAccess access) : env_(env), access_(std::move(access)) {}

  void Probe(const std::string& container, const api::Value& probe, Completion<kubelet::ProbeResult> done);
  void RunHook(const std::string& container, const api::Value& handler, Completion<Status> done);

 private:
  InNetwork InPodsNetwork() const;

  runtime::Env& env_;
  ContainerAccess access_;
  Alive alive_;
};

}  // namespace kp::containers
