#include "reference/kubelet/runner/pod_resizer.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/pod_totals.h"
#include "reference/kubelet/pods/resize.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

// So often a pod is looked at again that waits for others to go.
constexpr Duration kWaitPeriod = 3s;
constexpr Duration kStartPeriod = 100ms;
// As upstream's backOffPeriod.
constexpr Duration kRetryPeriod = 10s;
// With cgroup v1, a pod's CPU quota cannot go below that of a removed container until the kernel has released it.
constexpr Duration kReleasePeriod = 200ms;
constexpr int kReleaseTries = 10;

// The runtime has the resources of such a container already, and can change them once it runs.
bool IsAnyStarting(const PodState& pod) {
  return std::ranges::any_of(pod.containers, [](const auto& each) { return each.second.phase == Phase::kStarting; });
}

// With cgroup v2, the kernel would accept such a limit and kill the container.
// Source: kubernetes pkg/kubelet/kuberuntime, validateMemoryResizeAction.
bool LowersBelow(const Resources& actual, const Resources& wanted, uint64_t usage_bytes) {
  const bool lowers =
      wanted.memory_bytes > 0 && (actual.memory_bytes == 0 || wanted.memory_bytes < actual.memory_bytes);
  return lowers && usage_bytes >= static_cast<uint64_t>(wanted.memory_bytes);
}

std::string BelowUsage(const std::string& whose, const Resources& wanted, uint64_t usage_bytes) {
  return "cannot decrease memory limits: attempting to set " + whose + " memory limit (" +
         std::to_string(wanted.memory_bytes) + ") below current usage (" + std::to_string(usage_bytes) + ")";
}

Resources Wider(const Resources& a, const Resources& b) {
  const auto wider = [](int64_t x, int64_t y) { return x == 0 || y == 0 ? 0 : std::max(x, y); };
  return {.cpu_shares = wider(a.cpu_shares, b.cpu_shares),
          .cpu_quota_micros = wider(a.cpu_quota_micros, b.cpu_quota_micros),
          .memory_bytes = wider(a.memory_bytes, b.memory_bytes)};
}

bool IsOutdated(const ContainerState& container) {
  return container.phase == Phase::kRunning && container.actual_resources;
}

}  // namespace

void PodResizer::Resume(const Value& wanted) {
  if (HaveSameResources(pod_.worker.pod(), wanted)) return;
  const Value& pending = api::ConditionOf(wanted, kResizePending);
  if (!pending.is_null())
    pod_.worker.SetResizeTrouble(ResizeTrouble{pending["reason"].str(), pending["message"].str()});
  const Result<WallTime> since = ParseRfc3339(pending["lastTransitionTime"].AsString());
  pending_ = wanted;
  pending_since_ = since.ok() ? *since : pod_.kubelet.env.Wall();
  // Not before the other pods of the node are known.
  TryLater(Duration(0));
}

void PodResizer::TryLater(Duration delay) {
  wait_.Start(delay, [this] { pod_.owner.AllocateResizes(); });
}

void PodResizer::SetPod(const Value& wanted) {
  PodWorker& worker = pod_.worker;
  if (HaveSameResources(worker.pod(), wanted)) {
    pending_ = Value();
    wait_.Stop();
    worker.SetResizeTrouble(std::nullopt);
    return worker.SetPod(wanted);
  }
  if (std::exchange(pending_, wanted).is_null()) pending_since_ = pod_.kubelet.env.Wall();
  worker.SetPod(WithResourcesOf(wanted, worker.pod()));
  pod_.owner.AllocateResizes();
}

std::optional<ResizeRank> PodResizer::PendingRank() const {
  if (pending_.is_null()) return std::nullopt;
  return RankOfResize(pod_.worker.pod(), pending_, pending_since_);
}

void PodResizer::Allocate() {
  PodWorker& worker = pod_.worker;
  const auto trouble = WhyNotResized(pending_, pod_.owner.OtherPods(pod_.uid), pod_.kubelet.options.node.resources);
  worker.SetResizeTrouble(trouble);
  pod_.look_again();
  if (trouble || IsAnyStarting(worker.state())) return TryLater(trouble ? kWaitPeriod : kStartPeriod);
  wait_.Stop();
  const Value before = worker.pod();
  // Only the resources have waited: the pod may be about to end by now.
  worker.SetPod(WithResourcesOf(before, std::exchange(pending_, Value())));
  const auto& unfinished = worker.state().resize_progress;
  const Value totals = unfinished ? unfinished->totals : TotalsOf(before);
  worker.SetResizeProgress(ResizeProgress{totals, "", worker.view().Generation()});
  widest_ = Wider(widest_ ? *widest_ : CgroupSettingsOf(totals), CgroupSettingsOf(TotalsOf(worker.pod())));
  refusals_ = 0;
  for (const char* list : {"initContainers", "containers"}) {
    for (const ContainerView container : before["spec"][list].items()) Plan(before, container);
  }
  retry_.Stop();
  ApplyAll();
}

// `container` is one of the pod `before`.
void PodResizer::Plan(const Value& before, const ContainerView& container) {
  PodWorker& worker = pod_.worker;
  const std::string name(container.Name());
  const ContainerState& state = worker.state().containers.at(name);
  if (state.phase != Phase::kRunning) return;  // it starts with them
  const Value actual = state.actual_resources.value_or(WithInheritedLimits(before, container.value()));
  const Value spec = worker.SpecOf(name).value();
  const ResizeWay way =
      WayOfResize(spec.With("resources", actual), spec.With("resources", WithInheritedLimits(worker.pod(), spec)));
  if (way == ResizeWay::kNone) {
    // Taken back. A change that is under way is looked at when it is done.
    if (!applying_.contains(name)) worker.OnResized(name);
    return;
  }
  worker.SetActualResources(name, actual);
  if (way == ResizeWay::kRestart) worker.RestartForResources(name);
}

// The pod's cgroup grows before those of its containers, and shrinks after them.
void PodResizer::ApplyAll() {
  if (const Status widened = LimitPod(*widest_); !widened.ok()) return Fail(widened.message());
  for (const auto& [name, state] : pod_.worker.state().containers) Apply(name);
  pod_.look_again();
}

void PodResizer::Apply(const std::string& container) {
  const ContainerState& state = pod_.worker.state().containers.at(container);
  if (!IsOutdated(state) || state.needs_restart || applying_.contains(container)) return;
  const Value spec = pod_.worker.SpecOf(container).value();
  const Resources wanted = ResourcesOf(pod_.worker.pod(), spec, pod_.kubelet.node);
  const uint64_t usage_bytes = MemoryInUse(state);
  if (LowersBelow(CgroupSettingsOf(*state.actual_resources), wanted, usage_bytes))
    return Fail(BelowUsage("container " + Quote(container), wanted, usage_bytes));
  applying_.insert(container);
  const Value resources = WithInheritedLimits(pod_.worker.pod(), spec);
  pod_.kubelet.runtime.containers().UpdateContainer(
      state.id, wanted, alive_.Wrap([this, container, id = state.id, resources](const Status& status) {
        OnApplied(container, id, resources, status);
      }));
}

void PodResizer::OnApplied(const std::string& container, const std::string& id, const Value& resources,
                           const Status& status) {
  applying_.erase(container);
  pod_.look_again();
  PodWorker& worker = pod_.worker;
  const ContainerState& state = worker.state().containers.at(container);
  if (state.id != id || state.phase != Phase::kRunning) return Apply(container);  // that was about an earlier run
  if (!status.ok()) return Fail("container " + container + ": " + status.message());
  worker.OnResized(container);
  if (WithInheritedLimits(worker.pod(), worker.SpecOf(container).value()) == resources) return;
  worker.SetActualResources(container, resources);  // the spec has changed meanwhile
  Apply(container);
}

bool PodResizer::Finish() {
  PodWorker& worker = pod_.worker;
  const PodState& state = worker.state();
  if (!state.resize_progress || !applying_.empty() || retry_.pending()) return false;
  uint64_t usage_bytes = 0;
  for (const auto& [name, container] : state.containers) {
    if (IsOutdated(container)) return false;
    usage_bytes += MemoryInUse(container);
  }
  const Resources wanted = CgroupSettingsOf(TotalsOf(worker.pod()));
  if (LowersBelow(*widest_, wanted, usage_bytes)) {
    Fail(BelowUsage("pod", wanted, usage_bytes));
    return false;
  }
  if (const Status limited = LimitPod(wanted); !limited.ok()) {
    ++refusals_ < kReleaseTries ? retry_.Start(kReleasePeriod, pod_.look_again) : Fail(limited.message());
    return false;
  }
  widest_.reset();
  worker.SetResizeProgress(std::nullopt);
  pod_.kubelet.events.Normal(worker.pod(), "ResizeCompleted", "Pod resize completed");
  return true;
}

// A sandbox that comes later gets its limits when it is ready.
Status PodResizer::LimitPod(const Resources& resources) {
  const PodState& state = pod_.worker.state();
  if (state.sandbox != PodState::SandboxPhase::kReady) return Status::Ok();
  return pod_.kubelet.runtime.containers().LimitSandbox(state.sandbox_id, resources);
}

uint64_t PodResizer::MemoryInUse(const ContainerState& container) const {
  if (container.phase != Phase::kRunning) return 0;
  const Result<ContainerUsage> usage = pod_.kubelet.runtime.containers().Usage(container.id);
  return usage.ok() ? usage->memory_bytes : 0;
}

void PodResizer::Fail(const std::string& why) {
  PodWorker& worker = pod_.worker;
  const ResizeProgress progress = *worker.state().resize_progress;
  if (progress.error != why) pod_.kubelet.events.Warning(worker.pod(), "ResizeError", "Pod resize error: " + why);
  worker.SetResizeProgress(ResizeProgress{progress.totals, why, progress.generation});
  retry_.Start(kRetryPeriod, [this] { ApplyAll(); });
  pod_.look_again();
}

}  // namespace kp::kubelet
