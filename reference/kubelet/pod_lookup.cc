#include "reference/kubelet/pod_lookup.h"

#include <utility>

#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_lists.h"
#include "reference/kubelet/sources/static_pod.h"
#include "reference/metrics/page.h"

namespace kp::kubelet {

using api::ApiStatus;
using api::ContainerStatusView;
using api::PodView;
using api::Value;
using Phase = ContainerState::Phase;

namespace {

bool IsNamed(const PodView& pod, const std::string& ns, const std::string& name) {
  return pod.Namespace() == ns && pod.Name() == name;
}

ContainerStatusView StatusOfContainer(const Value& pod, const std::string& container) {
  for (std::string_view list : kStatusLists) {
    for (ContainerStatusView status : pod["status"][list].items()) {
      if (status.Name() == container) return status;
    }
  }
  return Value();
}

// Source: kubernetes pkg/kubelet/kubelet_pods.go, validateContainerLogStatus.
std::string WhyItWaits(const std::string& reason) {
  if (reason == "ErrImagePull") return "image can't be pulled";
  return reason == "ImagePullBackOff" ? "trying and failing to pull image" : reason;
}

}  // namespace

const PodWorker* PodLookup::FindWorker(const std::string& ns, const std::string& name) const {
  for (const auto& [uid, runner] : pods_.runners()) {
    if (!runner->IsGone() && IsNamed(runner->worker().view(), ns, name)) return &runner->worker();
  }
  return nullptr;
}

// Of pods that had ended before this kubelet started, only the API has the object.
Value PodLookup::FindPod(const std::string& ns, const std::string& name) const {
  if (const PodWorker* worker = FindWorker(ns, name)) return worker->pod();
  for (const auto& [key, pod] : watch_.pods().objects()) {
    if (IsNamed(PodView(pod), ns, name)) return pod;
  }
  return {};
}

std::vector<RunningPod> PodLookup::ListRunning() const {
  std::vector<RunningPod> running;
  for (const auto& [uid, runner] : pods_.runners()) {
    const PodView& view = runner->worker().view();
    RunningPod pod{std::string(view.Namespace()), std::string(view.Name()), uid, {}};
    for (const auto& [name, container] : runner->worker().state().containers) {
      if (container.phase == Phase::kRunning) pod.containers.push_back({container.id, name, container.started_at});
    }
    if (!pod.containers.empty()) running.push_back(std::move(pod));
  }
  return running;
}

// Source: kubernetes pkg/kubelet/prober/worker.go, newWorker.
std::map<std::string, int64_t> PodLookup::CountProbes() const {
  std::map<std::string, int64_t> counts;
  for (const auto& [uid, runner] : pods_.runners()) {
    const PodView& pod = runner->worker().view();
    for (const auto& [key, count] : runner->probe_counts()) {
      const auto& [container, type, result] = key;
      counts[metrics::Labels({{"container", container},
                              {"namespace", pod.Namespace()},
                              {"pod", pod.Name()},
                              {"pod_uid", uid},
                              {"probe_type", type},
                              {"result", result}})] = count;
    }
  }
  return counts;
}

std::vector<Value> PodLookup::ListPods() const {
  std::vector<Value> pods;
  for (const auto& [uid, runner] : pods_.runners()) {
    if (runner->IsGone()) continue;
    const Value& pod = runner->worker().pod();
    pods.push_back(IsStatic(pod) ? pod : pod.With({"metadata", "annotations", "kubernetes.io/config.source"}, "api"));
  }
  return pods;
}

void PodLookup::MeasureVolumes(std::function<void()> then) {
  std::vector<VolumeMeter::Pod> pods;
  for (const auto& [uid, runner] : pods_.runners()) {
    const bool is_up = runner->worker().state().sandbox == PodState::SandboxPhase::kReady;
    if (is_up && !runner->metered_volumes().empty())
      pods.push_back({uid, std::string(runner->worker().view().Namespace()), runner->metered_volumes()});
  }
  meter_.Measure(pods, std::move(then));
}

api::ApiResult<std::string> PodLookup::FindContainer(const std::string& ns, const std::string& name,
                                                     const std::string& container) {
  if (const PodWorker* worker = FindWorker(ns, name)) {
    const auto& containers = worker->state().containers;
    const auto at = containers.find(container);
    if (at != containers.end() && at->second.phase == Phase::kRunning) return at->second.id;
  }
  return ApiStatus(500, "InternalError", "container not found (" + Quote(container) + ")");
}

api::ApiResult<std::string> PodLookup::FindSandbox(const std::string& ns, const std::string& name) {
  const PodWorker* worker = FindWorker(ns, name);
  if (worker && worker->state().sandbox == PodState::SandboxPhase::kReady) return worker->state().sandbox_id;
  return ApiStatus(500, "InternalError", "pod " + Quote(name) + " does not run here");
}

api::ApiResult<ContainerLog> PodLookup::FindLog(const std::string& ns, const std::string& name,
                                                const std::string& container, bool previous) {
  const Value pod = FindPod(ns, name);
  if (pod.is_null()) return ApiStatus::NotFound("", "pods", name);
  const std::string which = "container " + Quote(container) + " in pod " + Quote(name);
  const ContainerStatusView status = StatusOfContainer(pod, container);
  if (status.IsAbsent()) return ApiStatus::BadRequest(which + " is not available");
  const bool has_former = !status.LastTerminated().is_null();
  if (previous && !has_former) return ApiStatus::BadRequest("previous terminated " + which + " not found");
  const Value& waiting = status.Waiting();
  if (!waiting.is_null() && !has_former) {
    return ApiStatus::BadRequest(which + " is waiting to start: " + WhyItWaits(waiting["reason"].str()));
  }
  const std::string uid(PodView(pod).Uid());
  int64_t attempt = status.RestartCount();
  // In these cases, the status counts a run that has written nothing.
  const bool prepared =
      waiting["reason"].AsString() == "RunContainerError" ||
      (!waiting.is_null() && status.LastTerminated()["reason"].AsString() == "RestartingAllContainers");
  if (prepared || (previous && waiting.is_null())) --attempt;
  const Result<std::string> path = context_.runtime.logs().LogPath(uid, container, attempt);
  if (!path.ok()) return ApiStatus::BadRequest(path.status().message());
  return ContainerLog{*path, [this, uid, container, attempt] {
                        const PodRunner* runner = pods_.Find(uid);
                        if (runner == nullptr) return false;
                        const ContainerState& state = runner->worker().state().containers.at(container);
                        return state.phase == Phase::kRunning && state.restarts == attempt;
                      }};
}

}  // namespace kp::kubelet
