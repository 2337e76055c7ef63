// The kubelet's end of a pod's socket: what is asked of the supervisor, and what that tells.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "reference/base/completion.h"
#include "reference/containers/kernel/pod_protocol.h"
#include "reference/runtime/env.h"

namespace kp::containers {

class PodLink : public runtime::StreamHandler {
 public:
  struct Events {
    // Once: the pod as it is, or why nobody answers.
    std::function<void(const Result<PodReport>&)> on_report;
    std::function<void(const ContainerReport&)> on_exit;
    // The last one: nothing is left of the pod, or its supervisor was killed.
    std::function<void()> on_gone;
  };
  PodLink(runtime::Env& env, const std::string& socket, Events events);
  ~PodLink() override;

  void Start(ContainerSpec container, Completion<Result<ContainerReport>> done);
  void Stop(const std::string& container, Duration grace);
  void Remove();

  void OnData(std::string_view bytes) override;
  void OnClose(const Status& reason) override;

 private:
  void OnMessage(const PodMessage& message);
  void Send(const PodMessage& message);

  Events events_;
  std::unique_ptr<runtime::Stream> stream_;
  FrameReader reader_;
  bool reported_ = false;
  std::map<std::string, Completion<Result<ContainerReport>>> starting_;
  Alive alive_;
};

}  // namespace kp::containers
