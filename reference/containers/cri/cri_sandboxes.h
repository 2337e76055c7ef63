// The sandboxes that the containers of a pod share.
#pragma once

#include <string>

#include "reference/base/completion.h"
#include "reference/containers/cri/context.h"

namespace kp::containers {

class CriSandboxes {
 public:
  explicit CriSandboxes(const CriContext& context) : context_(context) {}

  void Run(const kubelet::SandboxConfig& config, Completion<Result<kubelet::Sandbox>> done);
  // Until it is gone: its containers may still run before.
  void Remove(const std::string& id, Completion<Status> done);
  void RemoveAll(std::function<void(const Status&)> done);

  void FindAddress(const std::string& id, Completion<Result<kubelet::Sandbox>> done);
  ::runtime::v1::PodSandboxConfig MessageOf(const kubelet::SandboxConfig& config, uint32_t attempt) const;

 private:
  const CriContext& context_;
  Alive alive_;
};

}  // namespace kp::containers
