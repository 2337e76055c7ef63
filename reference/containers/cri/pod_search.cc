#include "reference/containers/cri/pod_search.h"

#include <algorithm>
#include <utility>

#include "reference/containers/cri/container_state.h"
#include "reference/containers/cri/runtime.pb.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

namespace {

constexpr Duration kRetry = 1s;

}  // namespace

void PodSearch::Run(Completion<std::vector<kubelet::FoundPod>> done) {
  done_ = std::move(done);
  FindRuntime();
}

void PodSearch::Retry(const Status& why) {
  if (std::exchange(reported_error_, why.message()) != why.message()) {
    context_.env.Log(runtime::Severity::kError, "containers", context_.options.endpoint + ": " + why.message());
  }
  context_.env.After(kRetry, alive_.Wrap([this] { FindRuntime(); }));
}

void PodSearch::FindRuntime() {
  auto answered = alive_.Wrap([this](const Result<cri::VersionResponse>& version) {
    if (!version.ok()) return Retry(version.status());
    context_.state.version = version->runtime_name() + "://" + version->runtime_version();
    FindCgroupDriver(context_.calls, alive_.Wrap([this](CgroupDriver driver) {
      context_.state.driver = driver;
      FindHandlers();
    }));
  });
  context_.calls.Call<cri::VersionResponse>("RuntimeService/Version", cri::VersionRequest(), std::move(answered));
}

void PodSearch::FindHandlers() {
  auto answered = alive_.Wrap([this](const Result<cri::StatusResponse>& status) {
    if (!status.ok()) return Retry(status.status());
    for (const cri::RuntimeHandler& handler : status->runtime_handlers()) {
      if (handler.features().recursive_read_only_mounts()) context_.state.recursive_handlers.insert(handler.name());
    }
    FindPods();
  });
  context_.calls.Call<cri::StatusResponse>("RuntimeService/Status", cri::StatusRequest(), std::move(answered));
}

void PodSearch::FindPods() {
  auto listed = alive_.Wrap([this](const Result<cri::ListPodSandboxResponse>& pods) {
    if (!pods.ok()) return Retry(pods.status());
    for (const cri::PodSandbox& pod : pods->items()) {
      const cri::PodSandboxMetadata& about = pod.metadata();
      uint32_t& attempts = context_.state.attempts[about.uid()];
      attempts = std::max(attempts, about.attempt() + 1);
      if (pod.state() != cri::SANDBOX_READY) {
        sandboxes_.Remove(pod.id(), [](const Status&) {});
        continue;
      }
      kubelet::SandboxConfig config{about.namespace_(), about.name(), about.uid(), ""};
      config.handler = pod.runtime_handler();
      const auto shared = pod.annotations().find(kShared);
      if (shared != pod.annotations().end()) ReadShared(shared->second, config);
      context_.state.pods[pod.id()] = {config, "", about.attempt()};
      left_.push_back(pod.id());
    }
    FindAddresses();
  });
  context_.calls.Call<cri::ListPodSandboxResponse>(
      "RuntimeService/ListPodSandbox", context_.OfThisNode<cri::ListPodSandboxRequest>(), std::move(listed));
}

void PodSearch::FindAddresses() {
  if (left_.empty()) return FindContainers();
  const std::string id = left_.back();
  left_.pop_back();
  sandboxes_.FindAddress(id, [this, id](const Result<kubelet::Sandbox>& address) {
    CriPod& pod = context_.state.pods.at(id);
    const bool has_own = !pod.config.host_network && address.ok();
    pod.address = has_own ? address->ip : context_.options.node_ip;
    found_.push_back({pod.config, {id, pod.address, has_own ? address->second_ip : ""}, {}});
    FindAddresses();
  });
}

void PodSearch::FindContainers() {
  auto listed = alive_.Wrap([this](const Result<cri::ListContainersResponse>& answer) {
    for (int i = 0; answer.ok() && i < answer->containers_size(); ++i) {
      const cri::Container& container = answer->containers(i);
      if (!context_.state.pods.contains(container.pod_sandbox_id())) continue;
      context_.state.containers[container.id()].sandbox = container.pod_sandbox_id();
      left_.push_back(container.id());
    }
    FindStates();
  });
  context_.calls.Call<cri::ListContainersResponse>(
      "RuntimeService/ListContainers", context_.OfThisNode<cri::ListContainersRequest>(), std::move(listed));
}

void PodSearch::FindStates() {
  if (left_.empty()) return done_(std::exchange(found_, {}));
  const std::string id = left_.back();
  left_.pop_back();
  auto answered = alive_.Wrap([this, id](const Result<cri::ContainerStatusResponse>& answer) {
    CriContainer& container = context_.state.containers.at(id);
    const auto pod = std::ranges::find(found_, container.sandbox, [](const auto& each) { return each.sandbox.id; });
    if (answer.ok() && pod != found_.end()) {
      const cri::ContainerStatus& status = answer->status();
      container.name = status.metadata().name();
      const auto attempt = static_cast<int64_t>(status.metadata().attempt());
      container.log = context_.files.LogFolder(pod->config.uid) + "/" + PodFiles::LogName(container.name, attempt);
      container.running = status.state() == cri::CONTAINER_RUNNING;
      pod->containers.push_back({container.name, attempt, container.running, TimeOf(status.started_at()),
                                 ExitOf(status, container, context_.env.disk())});
      const auto image = status.annotations().find(kSpecImage);
      if (image != status.annotations().end()) pod->containers.back().spec_image = image->second;
    }
    FindStates();
  });
  ReadContainerState(context_, id, std::move(answered));
}

}  // namespace kp::containers
