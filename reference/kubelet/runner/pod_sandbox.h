// Runs and removes the sandbox that the containers of a pod share.
#pragma once

#include <string>

#include "reference/kubelet/runner/pod_context.h"

namespace kp::kubelet {

class PodSandbox {
 public:
  explicit PodSandbox(const PodContext& pod) : pod_(pod) {}
  void Run();
  void Remove();

 private:
  void FindHandler();
  // `handler` is that of the pod's RuntimeClass; "": it has none.
  void RunBy(const std::string& handler);
  SandboxConfig Configure(const std::string& handler);
  void Isolate(const Result<Sandbox>& sandbox);
  void OnAnswer(const Result<Sandbox>& sandbox);
  void OnFailure(const std::string& reason, const std::string& why);

  const PodContext& pod_;
  BoxedString reported_error_;
  Alive alive_;
};

}  // namespace kp::kubelet
