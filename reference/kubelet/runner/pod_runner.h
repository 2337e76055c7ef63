// Runs one pod: carries out what its worker decides (pods/pod_worker.h), and reports to it what became of that.
#pragma once

#include <optional>
#include <string>

#include "reference/kubelet/pods/admission.h"
#include "reference/kubelet/runner/container_handlers.h"
#include "reference/kubelet/runner/container_starter.h"
#include "reference/kubelet/runner/disk_eviction.h"
#include "reference/kubelet/runner/pod_context.h"
#include "reference/kubelet/runner/pod_resizer.h"
#include "reference/kubelet/runner/pod_sandbox.h"
#include "reference/kubelet/runner/pod_status_writer.h"
#include "reference/kubelet/runner/pod_volumes.h"

namespace kp::kubelet {

class PodRunner {
 public:
  // `pod` as the API has it, or as its manifest says.
  PodRunner(const Context& context, PodOwner& owner, const api::Value& pod);

  const PodWorker& worker() const { return worker_; }
  PodResizer& resizer() { return resizer_; }
  // Its API object, or its manifest, is gone. It may still be ending.
  bool IsGone() const { return stage_ == Stage::kGone || stage_ == Stage::kOver; }
  // It still needs the room on its node that it has asked for.
  bool NeedsRoom() const;

  // Goes on with what runs since an earlier kubelet.
  void Adopt(const FoundPod& found);
  void Reject(const Refusal& refusal);
  // Its node is short of something. False: it has ended already.
  bool Evict(const std::string& message, Duration grace);
  // The API has changed the pod.
  void Update(const api::Value& pod);
  // The mirror of a static pod, as the API has it now.
  void OnMirror(const api::Value& mirror);
  // Its API object or manifest is gone, and nothing more is reported of it.
  void End(int64_t grace_seconds);
  // Returns false if it is none of the pod's containers.
  bool OnExit(const ContainerExit& exit);
  void OnSandboxLost(const std::string& id);
  const ProbeCounts& probe_counts() const { return handlers_.probe_counts(); }
  void RefreshVolumes() { volumes_.Refresh(); }
  const std::vector<MeteredVolume>& metered_volumes() const { return volumes_.metered(); }

 private:
  enum class Stage : unsigned char {
    kServed,    // the API has its object
    kGone,      // it has not, and the pod is still ending
    kFinished,  // the pod has ended, and its object is to be deleted once the last status is written
    kDeleting,  // that has been asked for
    kOver,      // both are gone
  };

  void LookAgain();
  void Step();
  void Perform(const Action& action);
  void ReleaseDevices();
  void DeleteObject();

  const Context& context_;
  PodWorker worker_;
  PodContext pod_;
  Stage stage_ = Stage::kServed;
  bool looks_ = false;            // Step will be called
  bool removes_sandbox_ = false;  // once the last status is written
  bool releases_devices_ = false;
  runtime::Timer wake_;
  PodStatusWriter status_;
  PodSandbox sandbox_;
  PodVolumes volumes_;
  ContainerStarter starter_;
  ContainerHandlers handlers_;
  PodResizer resizer_;
  DiskEviction disk_;
  Alive alive_;
};

}  // namespace kp::kubelet
