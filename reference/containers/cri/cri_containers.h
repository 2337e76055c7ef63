// The containers of pods, and their sandboxes, run by a runtime of the machine.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/containers/cri/cri_images.h"
#include "reference/containers/cri/cri_logs.h"
#include "reference/containers/cri/cri_usage.h"
#include "reference/containers/cri/cri_watch.h"
#include "reference/containers/cri/pod_search.h"
#include "reference/containers/runtime/container_probes.h"

namespace kp::containers {

class CriContainers : public kubelet::ContainerService {
 public:
  struct Parts {
    CriSandboxes& sandboxes;
    const CriImages& images;
    CriUsage& usage;
    CriLogs& logs;
  };
  CriContainers(const CriContext& context, const Parts& parts);

  void Recover(Completion<std::vector<kubelet::FoundPod>> done) override;
  void RunSandbox(const kubelet::SandboxConfig& config, Completion<Result<kubelet::Sandbox>> done) override {
    parts_.sandboxes.Run(config, std::move(done));
  }
  void RemoveSandbox(const std::string& id, Completion<Status> done) override {
    parts_.sandboxes.Remove(id, std::move(done));
  }
  void OnSandboxLost(std::function<void(const std::string&)> on_lost) override {
    watch_.OnSandboxLost(std::move(on_lost));
  }
  void StartContainer(const kubelet::ContainerConfig& config, Completion<Result<std::string>> done) override;
  bool ReadsCdi() const override { return true; }
  bool HasRecursiveReadOnly(const std::string& sandbox_id) const override;
  std::string ImageOf(const std::string& id) const override;
  void UpdateContainer(const std::string& id, const kubelet::Resources& resources, Completion<Status> done) override;
  void StopContainer(const std::string& id, Duration grace) override;
  void OnExit(std::function<void(const kubelet::ContainerExit&)> on_exit) override {
    watch_.OnExit(std::move(on_exit));
  }
  void Probe(const std::string& id, const api::Value& probe, Completion<kubelet::ProbeResult> done) override {
    probes_.Probe(id, probe, std::move(done));
  }
  void RunHook(const std::string& id, const api::Value& handler, Completion<Status> done) override {
    probes_.RunHook(id, handler, std::move(done));
  }
  Result<kubelet::ContainerUsage> Usage(const std::string& id) override { return parts_.usage.Of(id); }

 private:
  // `user` is the name of one of the image; "": the configuration has a number.
  void Create(const kubelet::ContainerConfig& config, const std::string& user, Completion<Result<std::string>> done);
  void DropFormerRuns(const kubelet::ContainerConfig& config);
  void Remove(const std::string& container);
  ContainerAccess Access();
  void RunToEnd(const std::string& id, const std::vector<std::string>& command, Duration limit,
                Completion<Result<ProgramEnd>> done);

  const CriContext& context_;
  const Parts parts_;
  PodSearch search_;
  CriWatch watch_;
  ContainerProbes probes_;
  Alive alive_;
};

}  // namespace kp::containers
