#include "reference/kubelet/runner/pod_status_writer.h"

#include <utility>

#include "reference/client/resources.h"
#include "reference/kubelet/pods/pod_status.h"

namespace kp::kubelet {

using api::Obj;
using api::PodView;
using api::Value;

namespace {

constexpr Duration kWriteRetry = 1s;
constexpr int kFirstToReportTotals = 36;

}  // namespace

PodStatusWriter::PodStatusWriter(const PodContext& pod)
    : pod_(pod), start_report_(pod.kubelet.env), written_(pod.worker.view().PodStatus()) {}

bool PodStatusWriter::WaitsForStart() {
  const Duration delay = pod_.kubelet.options.start_report_delay;
  if (reported_ || delay == Duration(0)) return false;
  if (!pod_.worker.IsStarting()) {
    reported_ = true;
    start_report_.Stop();
    return false;
  }
  if (start_report_.pending()) return true;
  start_report_.Start(delay, [this] {
    reported_ = true;
    pod_.look_again();
  });
  return true;
}

void PodStatusWriter::Write() {
  if (WaitsForStart()) return;
  // Upstream stops the old container and starts the new one in a single SyncPod, and reports no status in between.
  if (pod_.worker.IsReplacingContainer()) return;
  if (IsWriting()) {
    state_ = State::kOutdated;
    return;
  }
  const Context& kubelet = pod_.kubelet;
  Value status = PodStatusOf(pod_.worker, kubelet.options.node.ip, kubelet.env.Wall(), kubelet.options.node.second_ip);
  if (kubelet.options.node.release >= kFirstToReportTotals) status = WithTotals(status, pod_.worker);
  const bool is_written = status == written_;
  // One copy of it is enough: there may be many pods.
  pod_.worker.SetPod(pod_.worker.pod().With("status", is_written ? written_ : status));
  if (is_written) return;
  const std::string uid = pod_.owner.UidInApi(pod_.worker.pod());
  if (uid.empty()) return;  // the API has no mirror of it yet
  state_ = State::kWriting;
  // The uid keeps the patch from another pod of the same name.
  const Value patch = Obj({{"metadata", Obj({{"uid", uid}})}, {"status", PodStatusPatch(status, written_)}});
  const PodView& pod = pod_.worker.view();
  kubelet.client.Patch({client::kPods, std::string(pod.Namespace()), std::string(pod.Name()), "status"},
                       client::PatchType::kStrategic, patch, {.compact = true},
                       alive_.Wrap([this, status](const api::ApiResult<Value>& result) { OnWritten(status, result); }));
}

void PodStatusWriter::OnWritten(const Value& status, const api::ApiResult<Value>& result) {
  const bool outdated = std::exchange(state_, State::kIdle) == State::kOutdated;
  if (!result.ok()) {
    // The object is gone, as the watch will report. A mirror may have been replaced meanwhile, and that has changed the
    // status. A conflict may be about anything: the next write shows whether it is about the uid.
    if (result.error().IsNotFound() && !outdated) return;
    pod_.kubelet.env.After(kWriteRetry, alive_.Wrap([this] { pod_.look_again(); }));
    return;
  }
  if (client::VersionOf(*result) >= version_) {
    version_ = client::VersionOf(*result);
    written_ = status;
  }
  // The sandbox and the object of a pod that has ended wait for its last status.
  const PodState& state = pod_.worker.state();
  const bool ends = state.reported_gone || state.sandbox == PodState::SandboxPhase::kRemoving;
  if (outdated || ends) pod_.look_again();
}

bool PodStatusWriter::OnServed(const Value& pod) {
  const int64_t version = client::VersionOf(pod);
  if (version == version_) written_ = WithPartsOf(written_, pod["status"]);
  // The answer to a write may come before the events of earlier ones.
  if (version <= version_) return false;
  version_ = version;
  if (IsAsTold(pod["status"], written_)) return false;
  written_ = pod["status"];
  return true;
}

bool PodStatusWriter::OnMirror(const Value& mirror) {
  const std::string uid(PodView(mirror).Uid());
  if (std::exchange(mirror_uid_, uid) == uid) return OnServed(mirror);
  version_ = client::VersionOf(mirror);  // answers about the old one come too late
  written_ = mirror["status"];           // a new mirror knows nothing yet
  return true;
}

}  // namespace kp::kubelet
