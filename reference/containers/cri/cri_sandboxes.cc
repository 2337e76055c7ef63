#include "reference/containers/cri/cri_sandboxes.h"

#include <memory>
#include <utility>

#include "reference/containers/cri/runtime.pb.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

cri::PodSandboxConfig CriSandboxes::MessageOf(const kubelet::SandboxConfig& config, uint32_t attempt) const {
  cri::PodSandboxConfig message =
      SandboxMessageOf(config, context_.options.node, context_.files.LogFolder(config.uid), attempt);
  message.mutable_linux()->set_cgroup_parent(GroupAbove(context_.state.driver, config.uid));
  return message;
}

void CriSandboxes::Run(const kubelet::SandboxConfig& config, Completion<Result<kubelet::Sandbox>> done) {
  for (const kubelet::MemoryVolume& volume : config.memory_volumes) {
    if (volume.limit_bytes <= 0) continue;
    const Status limited = context_.files.Limit(config.uid, volume.name, volume.limit_bytes);
    if (!limited.ok()) return context_.env.Post([done = std::move(done), limited] { done(limited); });
  }
  const uint32_t attempt = context_.state.attempts[config.uid]++;
  cri::RunPodSandboxRequest request;
  *request.mutable_config() = MessageOf(config, attempt);
  request.set_runtime_handler(config.handler);
  auto started = [this, config, attempt, done = std::move(done)](const Result<cri::RunPodSandboxResponse>& answer) {
    if (!answer.ok()) return done(answer.status());
    const std::string id = answer->pod_sandbox_id();
    FindAddress(id, [this, id, config, attempt, done](const Result<kubelet::Sandbox>& address) {
      if (!address.ok()) return Remove(id, [done, address](const Status&) { done(address.status()); });
      CriPod& pod = context_.state.pods[id];
      pod = {config, config.host_network ? context_.options.node_ip : address->ip, attempt, context_.state.looks + 1};
      done(kubelet::Sandbox{id, pod.address, config.host_network ? "" : address->second_ip});
    });
  };
  context_.calls.Call<cri::RunPodSandboxResponse>("RuntimeService/RunPodSandbox", request,
                                                  alive_.Wrap(std::move(started)));
}

void CriSandboxes::FindAddress(const std::string& id, Completion<Result<kubelet::Sandbox>> done) {
  cri::PodSandboxId request;
  request.set_pod_sandbox_id(id);
  context_.calls.Call<cri::PodSandboxStatusResponse>(
      "RuntimeService/PodSandboxStatus", request,
      alive_.Wrap([id, done = std::move(done)](const Result<cri::PodSandboxStatusResponse>& answer) {
        if (!answer.ok()) return done(answer.status());
        const cri::PodSandboxNetworkStatus& network = answer->status().network();
        kubelet::Sandbox sandbox{id, network.ip()};
        const auto is_ipv6 = [](const std::string& ip) { return ip.find(':') != std::string::npos; };
        for (const cri::PodIP& other : network.additional_ips()) {
          if (sandbox.second_ip.empty() && is_ipv6(other.ip()) != is_ipv6(sandbox.ip)) sandbox.second_ip = other.ip();
        }
        done(sandbox);
      }));
}

void CriSandboxes::Remove(const std::string& id, Completion<Status> done) {
  context_.state.pods.erase(id);
  std::erase_if(context_.state.containers, [&](const auto& entry) { return entry.second.sandbox == id; });
  cri::PodSandboxId request;
  request.set_pod_sandbox_id(id);
  auto stopped = [this, request, done = std::move(done)](const Result<cri::PodSandboxId>&) {
    auto removed = [this, id = request.pod_sandbox_id(), done](const Result<cri::PodSandboxId>& answer) {
      if (answer.ok()) return done(Status::Ok());
      context_.Warn("remove pod sandbox: " + answer.status().message());
      context_.env.After(1s, alive_.Wrap([this, id, done] { Remove(id, done); }));
    };
    context_.calls.Call<cri::PodSandboxId>("RuntimeService/RemovePodSandbox", request, alive_.Wrap(std::move(removed)));
  };
  context_.calls.Call<cri::PodSandboxId>("RuntimeService/StopPodSandbox", request, alive_.Wrap(std::move(stopped)));
}

void CriSandboxes::RemoveAll(std::function<void(const Status&)> done) {
  auto listed = [this, done = std::move(done)](const Result<cri::ListPodSandboxResponse>& pods) {
    if (!pods.ok() || pods->items().empty()) return done(pods.status());
    const auto left = std::make_shared<int>(pods->items_size());
    const auto gone = [left, done](const Status&) {
      if (--*left == 0) done(Status::Ok());
    };
    for (const cri::PodSandbox& pod : pods->items()) Remove(pod.id(), gone);
  };
  context_.calls.Call<cri::ListPodSandboxResponse>("RuntimeService/ListPodSandbox",
                                                   context_.OfThisNode<cri::ListPodSandboxRequest>(),
                                                   alive_.Wrap(std::move(listed)));
}

}  // namespace kp::containers
