// Programs that clients run in the embedded runtime's containers, and connections to its pods.
#pragma once

#include <memory>
#include <string>

#include "reference/containers/runtime/container_program.h"
#include "reference/containers/runtime/pod_supervisors.h"
#include "reference/kubelet/runtime/streams.h"

namespace kp::containers {

class ProcessStreams : public kubelet::StreamService {
 public:
  ProcessStreams(runtime::Env& env, const PodSupervisors& pods) : env_(env), pods_(pods) {}

  std::unique_ptr<kubelet::Program> Run(const std::string& id, const kubelet::ProgramConfig& config,
                                        kubelet::ProgramHandler& handler) override {
    return RunInContainer(env_, pods_.SocketOfContainer(id), id, config, handler);
  }
  std::unique_ptr<kubelet::Program> Attach(const std::string& id, const kubelet::ProgramConfig& config,
                                           kubelet::ProgramHandler& handler) override {
    return AttachToContainer(env_, pods_.SocketOfContainer(id), id, config, handler);
  }
  std::unique_ptr<kubelet::Program> Forward(const std::string& sandbox, int port,
                                            kubelet::ProgramHandler& handler) override {
    return ConnectToPort(env_, pods_.SocketOfPod(sandbox), port, handler);
  }

 private:
  runtime::Env& env_;
  const PodSupervisors& pods_;
};

}  // namespace kp::containers
