#include "reference/containers/cri/cri_containers.h"

#include <algorithm>
#include <utility>

#include "reference/containers/cri/mounts.h"
#include "reference/containers/cri/runtime.pb.h"
#include "reference/containers/network/network_visit.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

namespace {

constexpr Duration kStopRetry = 10s;  // as upstream's backOffPeriod

Status RootRefused() { return {Code::kInvalidArgument, "container has runAsNonRoot and image will run as root"}; }

Status NameRefused(const std::string& name) {
  return {Code::kInvalidArgument,
          "container has runAsNonRoot and image has non-numeric user (" + name + "), cannot verify user is non-root"};
}

}  // namespace

CriContainers::CriContainers(const CriContext& context, const Parts& parts)
    : context_(context),
      parts_(parts),
      search_(context, parts.sandboxes),
      watch_(context, parts.sandboxes),
      probes_(context.env, Access()) {}

void CriContainers::Recover(Completion<std::vector<kubelet::FoundPod>> done) {
  context_.files.ClearParts();
  search_.Run([this, done = std::move(done)](std::vector<kubelet::FoundPod> found) {
    watch_.Look();
    parts_.usage.Start();
    parts_.logs.Start();
    done(std::move(found));
  });
}

// The runtime knows the image's user by itself, but takes it for root where it looks for groups.
void CriContainers::StartContainer(const kubelet::ContainerConfig& config, Completion<Result<std::string>> done) {
  const kubelet::Security& security = config.security;
  if (security.user) {
    if (!security.must_not_be_root || *security.user != 0) return Create(config, "", std::move(done));
    return context_.env.Post([done = std::move(done)] { done(RootRefused()); });
  }
  cri::ImageStatusRequest request;
  request.mutable_image()->set_image(config.image);
  auto known = [this, config, done = std::move(done)](const Result<cri::ImageStatusResponse>& answer) {
    if (!answer.ok()) return done(answer.status());
    const cri::Image& image = answer->image();
    const std::string name = image.has_uid() ? "" : image.username();
    if (config.security.must_not_be_root) {
      if (!name.empty()) return done(NameRefused(name));
      if (image.uid().value() == 0) return done(RootRefused());
    }
    kubelet::ContainerConfig complete = config;
    if (name.empty()) complete.security.user = image.uid().value();
    Create(complete, name, done);
  };
  context_.calls.Call<cri::ImageStatusResponse>("ImageService/ImageStatus", request, alive_.Wrap(std::move(known)));
}

void CriContainers::Create(const kubelet::ContainerConfig& config, const std::string& user,
                           Completion<Result<std::string>> done) {
  const auto refuse = [&](const Status& why) { context_.env.Post([done, why] { done(why); }); };
  const auto pod = context_.state.pods.find(config.sandbox_id);
  if (pod == context_.state.pods.end()) return refuse(Status(Code::kNotFound, "sandbox is gone"));
  const kubelet::SandboxConfig& sandbox = pod->second.config;
  cri::CreateContainerRequest request;
  request.set_pod_sandbox_id(config.sandbox_id);
  *request.mutable_sandbox_config() = parts_.sandboxes.MessageOf(sandbox, pod->second.attempt);
  cri::ContainerConfig& message = *request.mutable_config();
  message = ContainerMessageOf(config, context_.options.node, sandbox);
  message.mutable_linux()->mutable_security_context()->set_run_as_username(user);
  message.set_log_path(PodFiles::LogName(config.name, config.attempt));
  const auto parts = std::make_shared<VolumeParts>();
  const Status mounted = AddMounts(config, sandbox.uid, context_.files, message, *parts);
  if (!mounted.ok()) return refuse(mounted);
  DropFormerRuns(config);
  const CriContainer fresh{.sandbox = config.sandbox_id,
                           .name = config.name,
                           .log = context_.files.LogFolder(sandbox.uid) + "/" + message.log_path(),
                           .message_from_log = config.message_from_log,
                           .image = parts_.images.DigestOf(config.image)};
  auto created = [this, fresh, parts, done = std::move(done)](const Result<cri::ContainerId>& id) {
    if (!id.ok()) return done(Status(Code::kFailedPrecondition, id.status().message()));
    auto started = [this, fresh, parts, id = id->container_id(), done](const Result<cri::ContainerId>& answer) {
      if (!answer.ok()) {
        Remove(id);
        return done(Status(Code::kUnknown, answer.status().message()));
      }
      CriContainer& container = context_.state.containers[id];
      container = fresh;
      container.first_look = context_.state.looks + 1;
      done(id);
    };
    context_.calls.Call<cri::ContainerId>("RuntimeService/StartContainer", *id, alive_.Wrap(std::move(started)));
  };
  context_.calls.Call<cri::ContainerId>("RuntimeService/CreateContainer", request, alive_.Wrap(std::move(created)));
}

// The last one of each container stays: a kubelet that starts learns from it how it ended.
void CriContainers::DropFormerRuns(const kubelet::ContainerConfig& config) {
  std::erase_if(context_.state.containers, [&](const auto& entry) {
    const bool former = entry.second.sandbox == config.sandbox_id && entry.second.name == config.name;
    if (former) Remove(entry.first);
    return former;
  });
}

void CriContainers::Remove(const std::string& container) {
  cri::ContainerId request;
  request.set_container_id(container);
  context_.calls.Call<cri::ContainerId>("RuntimeService/RemoveContainer", request,
                                        [](const Result<cri::ContainerId>&) {});
}

bool CriContainers::HasRecursiveReadOnly(const std::string& sandbox_id) const {
  const auto pod = context_.state.pods.find(sandbox_id);
  return context_.state.recursive_handlers.contains(pod == context_.state.pods.end() ? "" : pod->second.config.handler);
}

std::string CriContainers::ImageOf(const std::string& id) const {
  const auto container = context_.state.containers.find(id);
  return container == context_.state.containers.end() ? "" : container->second.image;
}

void CriContainers::UpdateContainer(const std::string& id, const kubelet::Resources& resources,
                                    Completion<Status> done) {
  cri::UpdateContainerResourcesRequest request;
  request.set_container_id(id);
  SetResources(resources, *request.mutable_linux());
  context_.calls.Call<cri::UpdateContainerResourcesResponse>(
      "RuntimeService/UpdateContainerResources", request,
      alive_.Wrap([done = std::move(done)](const Result<cri::UpdateContainerResourcesResponse>& answer) {
        done(answer.status());
      }));
}

void CriContainers::StopContainer(const std::string& id, Duration grace) {
  cri::StopContainerRequest request;
  request.set_container_id(id);
  request.set_timeout(std::chrono::ceil<std::chrono::seconds>(std::max(grace, Duration(0))).count());
  auto stopped = alive_.Wrap([this, id, grace](const Result<cri::ContainerId>& answer) {
    if (!answer.ok()) {
      context_.Warn("stop: " + answer.status().message());
      context_.env.After(kStopRetry, alive_.Wrap([this, id, grace] {
        const auto container = context_.state.containers.find(id);
        if (container != context_.state.containers.end() && container->second.running) StopContainer(id, grace);
      }));
    }
    watch_.Look();
  });
  context_.calls.Call<cri::ContainerId>("RuntimeService/StopContainer", request, std::move(stopped),
                                        grace + CriCalls::kPatience);
}

ContainerAccess CriContainers::Access() {
  ContainerAccess access;
  access.in_network = [this](const std::function<void()>& open) {
    const NetworkVisit visit(context_.options.network);
    open();
  };
  access.address_of = [this](const std::string& id) -> std::optional<std::string> {
    const CriState& state = context_.state;
    const auto container = state.containers.find(id);
    const auto pod =
        container == state.containers.end() ? state.pods.end() : state.pods.find(container->second.sandbox);
    return pod == state.pods.end() ? "" : pod->second.address;
  };
  access.run = [this](const std::string& id, const std::vector<std::string>& command, Duration limit,
                      Completion<Result<ProgramEnd>> done) { RunToEnd(id, command, limit, std::move(done)); };
  return access;
}

void CriContainers::RunToEnd(const std::string& id, const std::vector<std::string>& command, Duration limit,
                             Completion<Result<ProgramEnd>> done) {
  cri::ExecSyncRequest request;
  request.set_container_id(id);
  request.mutable_cmd()->Assign(command.begin(), command.end());
  request.set_timeout(std::chrono::ceil<std::chrono::seconds>(limit).count());
  auto ended = [done = std::move(done)](const Result<cri::ExecSyncResponse>& answer) {
    if (!answer.ok()) return done(answer.status());
    done(ProgramEnd{answer->exit_code(), answer->stdout(), answer->stderr()});
  };
  context_.calls.Call<cri::ExecSyncResponse>("RuntimeService/ExecSync", request, alive_.Wrap(std::move(ended)),
                                             limit + CriCalls::kPatience);
}

}  // namespace kp::containers
