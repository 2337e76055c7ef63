// Keeps a pod's status in the API as its worker has it. One write is under way at a time; what changes meanwhile is
// written next.
#pragma once

#include <cstdint>
#include <string>

#include "reference/kubelet/runner/pod_context.h"

namespace kp::kubelet {

class PodStatusWriter {
 public:
  explicit PodStatusWriter(const PodContext& pod);

  // Writes the status if it has changed.
  void Write();
  bool IsWriting() const { return state_ != State::kIdle; }

  // The API has the pod in this version now. Others write to the status, too: of a node that was silent, the control
  // plane says that its pods are not ready. True when the kubelet's own status has to be written again.
  bool OnServed(const api::Value& pod);
  // The same for a static pod, whose status the mirror has.
  bool OnMirror(const api::Value& mirror);

 private:
  enum class State : unsigned char {
    kIdle,
    kWriting,
    kOutdated,  // the status has changed since the write began
  };
  // A start that is quick is reported once, when the containers run.
  bool WaitsForStart();
  void OnWritten(const api::Value& status, const api::ApiResult<api::Value>& result);

  const PodContext& pod_;
  State state_ = State::kIdle;
  bool reported_ = false;        // the status has been written, or need not wait any more
  runtime::Timer start_report_;  // when the start is reported, whether or not the containers run by then
  api::Value written_;           // the status that the API has
  int64_t version_ = 0;          // the latest of the object that is known here
  BoxedString mirror_uid_;       // of the mirror that the status was written to
  Alive alive_;
};

}  // namespace kp::kubelet
