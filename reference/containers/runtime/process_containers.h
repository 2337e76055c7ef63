// The embedded runtime's containers, and the sandboxes that those of a pod share.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reference/containers/network/pod_networks.h"
#include "reference/containers/runtime/container_probes.h"
#include "reference/containers/runtime/pod_supervisors.h"
#include "reference/containers/runtime/process_images.h"
#include "reference/containers/runtime/process_logs.h"
#include "reference/containers/volumes/volume_folders.h"
#include "reference/kubelet/runtime/containers.h"

namespace kp::containers {

class ProcessContainers : public kubelet::ContainerService {
 public:
  struct Parts {
    PodSupervisors& pods;
    ProcessImages& images;
    const VolumeFolders& volumes;
    const ProcessLogs& logs;
    const NodeNetwork& network;
    PodNetworks& sandboxes;
  };
  struct Options {
    std::string node_folder;
    std::string node_ip;
    int lifeline = 0;            // pods end with this process; 0: they stay
    std::string log_links = {};  // the folder of log_links.h; "": there are none
  };
  ProcessContainers(runtime::Env& env, const Parts& parts, Options options);

  void Recover(Completion<std::vector<kubelet::FoundPod>> done) override { parts_.sandboxes.Recover(std::move(done)); }
  void RunSandbox(const kubelet::SandboxConfig& config, Completion<Result<kubelet::Sandbox>> done) override;
  Status LimitSandbox(const std::string& id, const kubelet::Resources& resources) override;
  void RemoveSandbox(const std::string& id, Completion<Status> done) override {
    parts_.sandboxes.Remove(id, std::move(done));
  }
  void OnSandboxLost(std::function<void(const std::string&)> on_lost) override {
    parts_.sandboxes.OnLost(std::move(on_lost));
  }
  void StartContainer(const kubelet::ContainerConfig& config, Completion<Result<std::string>> done) override;
  std::string ImageOf(const std::string& id) const override;
  bool ReportsUsers() const override { return true; }
  std::optional<kubelet::ContainerUser> UserOf(const std::string& id) const override { return parts_.pods.UserOf(id); }
  bool HasRecursiveReadOnly(const std::string& sandbox_id) const override;
  void UpdateContainer(const std::string& id, const kubelet::Resources& resources, Completion<Status> done) override;
  void StopContainer(const std::string& id, Duration grace) override { parts_.pods.Stop(id, grace); }
  void OnExit(std::function<void(const kubelet::ContainerExit&)> on_exit) override {
    parts_.pods.OnExit(std::move(on_exit));
  }
  void Probe(const std::string& id, const api::Value& probe, Completion<kubelet::ProbeResult> done) override {
    probes_.Probe(id, probe, std::move(done));
  }
  void RunHook(const std::string& id, const api::Value& handler, Completion<Status> done) override {
    probes_.RunHook(id, handler, std::move(done));
  }
  Result<kubelet::ContainerUsage> Usage(const std::string& id) override;

 private:
  void OnStarted(const std::string& id, const std::string& name, const std::string& log_path);
  Result<ContainerSpec> Describe(kubelet::ContainerConfig config);
  ContainerAccess Access() const;

  runtime::Env& env_;
  const Parts parts_;
  const Options options_;
  Random random_;
  std::vector<CgroupHierarchy> hierarchies_;
  const bool has_recursive_read_only_;           // for new sandboxes
  std::map<std::string, std::string> image_of_;  // by container; the image by its digest
  ContainerProbes probes_;
  Alive alive_;
};

}  // namespace kp::containers
