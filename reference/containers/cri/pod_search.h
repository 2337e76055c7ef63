// Finds the pods that run since an earlier kubelet: one question to the runtime after the other.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/containers/cri/cri_sandboxes.h"

namespace kp::containers {

class PodSearch {
 public:
  PodSearch(const CriContext& context, CriSandboxes& sandboxes) : context_(context), sandboxes_(sandboxes) {}

  // Waits for the runtime's socket.
  void Run(Completion<std::vector<kubelet::FoundPod>> done);

 private:
  void FindRuntime();
  void FindHandlers();
  void FindPods();
  void Retry(const Status& why);
  void FindAddresses();
  void FindContainers();
  void FindStates();

  const CriContext& context_;
  CriSandboxes& sandboxes_;
  std::vector<kubelet::FoundPod> found_;
  std::vector<std::string> left_;  // sandboxes, then containers
  Completion<std::vector<kubelet::FoundPod>> done_;
  std::string reported_error_;
  Alive alive_;
};

}  // namespace kp::containers
