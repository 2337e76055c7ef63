// Sandboxes with their networks: the node's own bridge or CNI plugins for eth0, and the further ones that a pod asks
// for.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "reference/client/kube.h"
#include "reference/containers/network/cni_attachments.h"
#include "reference/containers/runtime/pod_supervisors.h"

namespace kp::containers {

struct PodNetworkOptions {
  std::string config_folder = {};  // with the CNI configuration for eth0; "": the node's own bridge
  std::vector<std::string> plugin_folders = kUsualCniFolders;
  // Reads NetworkAttachmentDefinitions and annotates pods. Null: as without Multus, pods ask in vain for further
  // networks.
  std::shared_ptr<client::KubeClient> client = nullptr;
};

class PodNetworks {
 public:
  PodNetworks(runtime::Env& env, const std::string& node_folder, const NodeNetwork& network, PodSupervisors& pods,
              PodNetworkOptions options);

  // As those of PodSupervisors. A pod whose networks are not complete is removed.
  void Recover(Completion<std::vector<kubelet::FoundPod>> done);
  void Run(const kubelet::SandboxConfig& config, PodSpec spec, std::map<std::string, std::string> files,
           Completion<Result<kubelet::Sandbox>> done);
  void Remove(const std::string& pod, Completion<Status> done);
  void OnLost(std::function<void(const std::string& pod)> on_lost) { on_lost_ = std::move(on_lost); }

 private:
  struct Work;
  using SharedWork = std::shared_ptr<Work>;

  Result<CniAttachment> FirstAttachment(const kubelet::SandboxConfig& config) const;
  CniAttachment WithOwnState(CniAttachment attachment) const;
  // The steps of Run.
  void FindDefinitions(const SharedWork& work, size_t next);
  void Start(const SharedWork& work);
  void Report(const SharedWork& work);
  void Finish(const SharedWork& work, const Status& status);
  // Gives the sandbox the addresses that plugins have given its eth0.
  Status TakeAddresses(kubelet::Sandbox& sandbox);

  runtime::Env& env_;
  const std::string folder_;
  const NodeNetwork& network_;
  PodSupervisors& pods_;
  const PodNetworkOptions options_;
  CniAttachments attachments_;
  std::set<std::string> starting_;  // their attachments are deleted by whoever adds them
  std::function<void(const std::string&)> on_lost_ = [](const std::string&) {};
  Alive alive_;
};

}  // namespace kp::containers
