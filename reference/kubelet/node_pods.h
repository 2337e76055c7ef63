// The pods of this node, each with its runner: takes new ones, passes changes on, and forgets those that have ended.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/kubelet/pod_admission.h"
#include "reference/kubelet/pod_watch.h"
#include "reference/kubelet/runner/pod_runner.h"

namespace kp::kubelet {

class NodePods : private PodOwner {
 public:
  using Runners = std::map<std::string, std::unique_ptr<PodRunner>>;  // by uid

  // `on_static_pod`: one has started or ended, after the current callback.
  NodePods(const Context& context, const PodWatch& watch, NodeReporter& node, std::function<void()> on_static_pod);

  // Finds what runs since an earlier kubelet. Before all else.
  void Recover(std::function<void()> then);
  const Runners& runners() const { return runners_; }
  const std::map<std::string, int64_t>& exits() const { return exits_; }
  // Null when the pod does not run here.
  PodRunner* Find(const std::string& uid) const;

  // The pod is new or has changed.
  void Set(const api::Value& given);
  // Its object has been deleted.
  void Drop(const api::Value& pod);
  // The API has these pods, as of `version`: others were deleted, or have ended, while no kubelet looked or while it
  // could only poll.
  void DropAllBut(const std::set<std::string>& uids, int64_t version);

 private:
  void OnExit(const ContainerExit& exit);
  void OnSandboxLost(const std::string& id);
  void Start(const api::Value& pod, const std::optional<Refusal>& refusal);
  std::vector<api::Value> OtherPods(const std::string& uid) const override;
  std::string UidInApi(const api::Value& pod) const override;
  api::Value Node() const override { return node_.Node(); }
  void AllocateResizes() override;
  void OnImagePulled() override { node_.OnImagesChanged(); }
  void OnEnded(std::string uid) override;
  void ReportStaticPod();

  const Context& context_;
  const PodWatch& watch_;
  NodeReporter& node_;
  std::function<void()> on_static_pod_;
  PodAdmission admission_;
  std::map<std::string, FoundPod> found_;  // by uid: what runs since an earlier kubelet, until the API has its pod
  Runners runners_;
  std::map<std::string, int64_t> exits_;  // of containers, by the labels of their metric
  Alive alive_;
};

}  // namespace kp::kubelet
