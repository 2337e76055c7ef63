#include "reference/kubelet/runner/pod_runner.h"

#include <algorithm>
#include <utility>

#include "reference/client/resources.h"
#include "reference/kubelet/devices/device_claims.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/pod_status.h"
#include "reference/kubelet/pods/recovered_state.h"
#include "reference/kubelet/volumes/volume_places.h"

namespace kp::kubelet {

using api::Value;

namespace {

constexpr Duration kDeleteRetry = 500ms;

// "containerd://1.7.2" is of a runtime whose containers have ids that begin with "containerd".
std::string NameOf(const ContainerRuntime& runtime) {
  const std::string version = runtime.Version();
  return version.substr(0, version.find(':'));
}

}  // namespace

PodRunner::PodRunner(const Context& context, PodOwner& owner, const Value& pod)
    : context_(context),
      worker_(WithActualResources(pod), NameOf(context.runtime)),
      pod_{context, owner, worker_, std::string(worker_.view().Uid()), [this] { LookAgain(); }},
      wake_(context.env),
      status_(pod_),
      sandbox_(pod_),
      volumes_(pod_),
      starter_(pod_, volumes_),
      handlers_(pod_),
      resizer_(pod_),
      disk_(pod_) {
  if (pod["status"]["podIP"].empty()) worker_.AwaitVolumes();
  worker_.SetRecursiveReadOnly(context.runtime.containers().HasRecursiveReadOnly(""));
  resizer_.Resume(pod);
  LookAgain();
}

bool PodRunner::NeedsRoom() const {
  return stage_ == Stage::kServed && worker_.state().final_reason.empty() && !worker_.IsTerminal();
}

void PodRunner::Adopt(const FoundPod& found) {
  worker_.Adopt(found);
  worker_.SetRecursiveReadOnly(context_.runtime.containers().HasRecursiveReadOnly(found.sandbox.id));
  for (const auto& [name, container] : worker_.state().containers)
    worker_.SetUser(name, context_.runtime.containers().UserOf(container.id));
  worker_.SetHoldsDevices(context_.devices.IsUsedBy(pod_.uid));
  starter_.ShowDevices();
  volumes_.Resume();
  disk_.Watch();
}

void PodRunner::Reject(const Refusal& refusal) {
  context_.events.Warning(worker_.pod(), refusal.reason, refusal.message);
  worker_.Reject(refusal.reason, refusal.message);
}

bool PodRunner::Evict(const std::string& message, Duration grace) {
  if (!worker_.EvictForNode(message, grace)) return false;
  context_.events.Warning(worker_.pod(), "Evicted", message);
  LookAgain();
  return true;
}

void PodRunner::Update(const Value& pod) {
  status_.OnServed(pod);
  const Value next = pod.With("status", WithConditionsOfOthers(worker_.pod()["status"], pod["status"]));
  const Value before = worker_.pod();
  resizer_.SetPod(next);
  if (ShowsOtherFields(before, worker_.pod())) volumes_.Refresh();
  LookAgain();
}

void PodRunner::OnMirror(const Value& mirror) {
  if (status_.OnMirror(mirror)) LookAgain();
}

void PodRunner::End(int64_t grace_seconds) {
  // After a new list of all pods this is called twice in one callback.
  const bool still_ends = stage_ == Stage::kServed || stage_ == Stage::kGone;
  stage_ = still_ends ? Stage::kGone : Stage::kOver;
  worker_.SetPod(worker_.pod()
                     .With({"metadata", "deletionTimestamp"}, FormatRfc3339(context_.env.Wall()))
                     .With({"metadata", "deletionGracePeriodSeconds"}, grace_seconds));
  LookAgain();
}

bool PodRunner::OnExit(const ContainerExit& exit) {
  if (!worker_.OnExit(exit, context_.Now())) return false;
  LookAgain();
  return true;
}

void PodRunner::OnSandboxLost(const std::string& id) {
  if (worker_.OnSandboxLost(id)) LookAgain();
}

// However much happens to the pod in one callback, it is looked at once.
void PodRunner::LookAgain() {
  if (std::exchange(looks_, true)) return;
  context_.env.Post(alive_.Wrap([this] {
    looks_ = false;
    Step();
  }));
}

void PodRunner::Step() {
  std::optional<Time> wake;
  const Clock clock = context_.Now();
  for (const Action& action : worker_.Step(clock, wake)) Perform(action);
  if (resizer_.Finish()) volumes_.Refresh();
  ReleaseDevices();
  if (wake) wake_.Start(std::max(*wake - clock.now, Duration(0)), [this] { LookAgain(); });
  if (!IsGone()) status_.Write();
  // Until the API has them, only the sandbox has the exit codes: a kubelet that starts again finds them there.
  if (removes_sandbox_ && (worker_.IsTerminating() || !status_.IsWriting())) {
    removes_sandbox_ = false;
    sandbox_.Remove();
  }
  // The last status goes before the object does.
  if (stage_ == Stage::kFinished && !status_.IsWriting()) DeleteObject();
  if (stage_ == Stage::kOver) pod_.owner.OnEnded(pod_.uid);
}

void PodRunner::ReleaseDevices() {
  if (!worker_.state().holds_devices || !worker_.HasStopped() || std::exchange(releases_devices_, true)) return;
  context_.devices.Release(pod_.uid, alive_.Wrap([this] {
    releases_devices_ = false;
    worker_.SetHoldsDevices(false);
    LookAgain();
  }));
}

void PodRunner::Perform(const Action& action) {
  switch (action.kind) {
    case Action::Kind::kRunSandbox: return sandbox_.Run();
    case Action::Kind::kRemoveSandbox: removes_sandbox_ = true; return;
    case Action::Kind::kPull: return starter_.Pull(action.container);
    case Action::Kind::kStart: disk_.Watch(); return starter_.Start(action.container);
    case Action::Kind::kPostStart: return handlers_.RunHook(action.container, Hook::kPostStart);
    case Action::Kind::kProbe: return handlers_.Probe(action.container, action.probe);
    case Action::Kind::kPreStop: return handlers_.RunHook(action.container, Hook::kPreStop);
    case Action::Kind::kStop:
      return context_.runtime.containers().StopContainer(worker_.state().containers.at(action.container).id,
                                                         action.grace);
    case Action::Kind::kEvent: {
      const Value about = ContainerInEvents(worker_.pod(), action.container);
      if (action.type == "Normal") return context_.events.Normal(about, action.reason, action.message);
      return context_.events.Warning(about, action.reason, action.message);
    }
    case Action::Kind::kFinish: stage_ = stage_ == Stage::kGone ? Stage::kOver : Stage::kFinished; return;
  }
}

void PodRunner::DeleteObject() {
  stage_ = Stage::kDeleting;
  client::DeleteOptions options;
  options.grace_period_seconds = 0;
  options.precondition_uid = pod_.uid;
  const api::PodView& pod = worker_.view();
  context_.client.Delete({client::kPods, std::string(pod.Namespace()), std::string(pod.Name()), ""}, options,
                         alive_.Wrap([this](const api::ApiResult<Value>& result) {
                           if (result.ok() || result.error().IsNotFound()) return pod_.owner.OnEnded(pod_.uid);
                           // If there is another pod of its name now, the watch reports that soon.
                           context_.env.After(kDeleteRetry, alive_.Wrap([this] { DeleteObject(); }));
                         }));
}

}  // namespace kp::kubelet
