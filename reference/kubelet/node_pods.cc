#include "reference/kubelet/node_pods.h"

#include <algorithm>
#include <utility>

#include "reference/api/views/pod.h"
#include "reference/kubelet/csi/csi_mounts.h"
#include "reference/kubelet/devices/device_claims.h"
#include "reference/kubelet/sources/static_pod.h"
#include "reference/metrics/page.h"

namespace kp::kubelet {

using api::PodView;
using api::Value;

namespace {

// Source: kubernetes pkg/kubelet/status/status_manager.go, TerminatedContainersTotal.
std::string LabelsOfExit(const PodWorker& worker, const ContainerExit& exit) {
  const auto has_exited = [&](const api::ContainerView& container) {
    return worker.state().containers.find(container.Name())->second.id == exit.id;
  };
  const char* type = std::ranges::any_of(worker.view().Containers(), has_exited)       ? "container"
                     : std::ranges::any_of(worker.view().InitContainers(), has_exited) ? "init_container"
                                                                                       : "ephemeral_container";
  return metrics::Labels(
      {{"container_type", type}, {"exit_code", std::to_string(exit.exit_code)}, {"reason", exit.reason}});
}

}  // namespace

NodePods::NodePods(const Context& context, const PodWatch& watch, NodeReporter& node,
                   std::function<void()> on_static_pod)
    : context_(context),
      watch_(watch),
      node_(node),
      on_static_pod_(std::move(on_static_pod)),
      admission_(
          context, node, [this] { return OtherPods(""); },
          [this](const Value& pod, const std::optional<Refusal>& refusal) { Start(pod, refusal); }) {
  context.runtime.containers().OnExit([this](const ContainerExit& exit) { OnExit(exit); });
  context.runtime.containers().OnSandboxLost([this](const std::string& id) { OnSandboxLost(id); });
}

void NodePods::Recover(std::function<void()> then) {
  context_.runtime.containers().Recover(alive_.Wrap([this, then = std::move(then)](std::vector<FoundPod> pods) {
    for (FoundPod& pod : pods) found_.emplace(pod.config.uid, std::move(pod));
    then();
  }));
}

PodRunner* NodePods::Find(const std::string& uid) const {
  const auto at = runners_.find(uid);
  return at == runners_.end() ? nullptr : at->second.get();
}

void NodePods::Set(const Value& given) {
  const Value pod = context_.options.adapt ? context_.options.adapt(given) : given;
  const PodView view(pod);
  const std::string uid(view.Uid());
  if (PodRunner* runner = Find(uid)) return runner->Update(pod);
  const bool ended = view.HasEnded();
  const bool terminating = view.IsBeingDeleted();
  if (ended) admission_.Forget(uid);
  if (ended && !terminating) return;
  // What runs since an earlier kubelet stays; what has ended is only to be deleted.
  if (ended || found_.contains(uid)) return Start(pod, std::nullopt);
  admission_.Decide(pod);
}

void NodePods::Start(const Value& pod, const std::optional<Refusal>& refusal) {
  const std::string uid(PodView(pod).Uid());
  PodOwner& owner = *this;
  auto runner = std::make_unique<PodRunner>(context_, owner, pod);
  const auto found = found_.extract(uid);
  if (!found.empty()) {
    runner->Adopt(found.mapped());
  } else if (refusal) {
    runner->Reject(*refusal);
  }
  runners_[uid] = std::move(runner);
  if (IsStatic(pod)) ReportStaticPod();
}

void NodePods::Drop(const Value& pod) {
  const std::string uid(PodView(pod).Uid());
  admission_.Forget(uid);
  PodRunner* runner = Find(uid);
  // Deleted without waiting for the kubelet (grace period 0): what runs is killed now.
  runner != nullptr ? runner->End(0) : context_.runtime.ForgetPod(uid);
}

void NodePods::DropAllBut(const std::set<std::string>& uids, int64_t version) {
  for (const auto& [uid, pod] : std::exchange(found_, {}))
    context_.runtime.containers().RemoveSandbox(pod.sandbox.id, [](const Status&) {});
  std::set<std::string> here = uids;
  for (const auto& [uid, runner] : runners_) here.insert(uid);
  context_.runtime.ForgetOtherPods(here);
  context_.csi.ReleaseAllBut(here);
  context_.devices.ReleaseAllBut(here);
  admission_.ForgetAllBut(uids);
  for (const auto& [uid, runner] : runners_) {
    const Value& pod = runner->worker().pod();
    const bool listed = uids.contains(uid) || client::VersionOf(pod) > version;
    if (!listed && !IsStatic(pod)) runner->End(0);
  }
}

std::vector<Value> NodePods::OtherPods(const std::string& uid) const {
  std::vector<Value> pods;
  for (const auto& [other, runner] : runners_) {
    if (other != uid && runner->NeedsRoom()) pods.push_back(runner->worker().pod());
  }
  return pods;
}

void NodePods::AllocateResizes() {
  std::multimap<ResizeRank, PodResizer*> pending;
  for (const auto& [uid, runner] : runners_) {
    if (const auto rank = runner->resizer().PendingRank()) pending.emplace(*rank, &runner->resizer());
  }
  for (const auto& [rank, resizer] : pending) resizer->Allocate();
}

std::string NodePods::UidInApi(const Value& pod) const {
  return std::string(PodView(IsStatic(pod) ? watch_.MirrorOf(pod) : pod).Uid());
}

void NodePods::OnExit(const ContainerExit& exit) {
  for (auto& [uid, pod] : found_) {
    for (FoundContainer& container : pod.containers) {
      if (container.exit.id != exit.id) continue;
      container.running = false;
      container.exit = exit;
    }
  }
  for (const auto& [uid, runner] : runners_) {
    if (runner->OnExit(exit)) ++exits_[LabelsOfExit(runner->worker(), exit)];
  }
}

void NodePods::OnSandboxLost(const std::string& id) {
  std::erase_if(found_, [&](const auto& entry) { return entry.second.sandbox.id == id; });
  for (const auto& [uid, runner] : runners_) runner->OnSandboxLost(id);
}

void NodePods::OnEnded(std::string uid) {
  const bool is_static = IsStatic(Find(uid)->worker().pod());
  context_.source_watch.Forget(uid);
  context_.csi.Release(uid, [] {});
  context_.runtime.ForgetPod(uid);
  runners_.erase(uid);
  if (is_static) ReportStaticPod();
}

void NodePods::ReportStaticPod() {
  context_.env.Post(alive_.Wrap([this] { on_static_pod_(); }));
}

}  // namespace kp::kubelet
