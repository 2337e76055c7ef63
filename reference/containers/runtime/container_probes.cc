#include "reference/containers/runtime/container_probes.h"

#include <utility>

#include "reference/containers/network/network_probe.h"

namespace kp::containers {

using api::Value;

namespace {

constexpr Duration kLongestHook = 1h;  // the pod's grace period ends it before

Status Gone() { return {Code::kNotFound, "container is gone"}; }

}  // namespace

// A request that is sent on to another address comes back later.
InNetwork ContainerProbes::InPodsNetwork() const {
  return alive_.Wrap([this](const std::function<void()>& open) { access_.in_network(open); });
}

void ContainerProbes::Probe(const std::string& container, const Value& probe, Completion<kubelet::ProbeResult> done) {
  const Duration limit = std::chrono::seconds(probe["timeoutSeconds"].AsInt(1));
  const std::optional<std::string> address = access_.address_of(container);
  if (!address) {
    return env_.Post([done = std::move(done)] { done({.status = Gone(), .unmade = true}); });
  }
  if (probe.Has("httpGet")) {
    return ProbeHttp(env_, InPodsNetwork(), *address, probe["httpGet"], limit, alive_.Wrap(std::move(done)));
  }
  if (const Value& exec = probe["exec"]; !exec.is_null()) {
    auto judged = alive_.Wrap(
        [exec, limit, done = std::move(done)](const Result<ProgramEnd>& end) { done(JudgeProbe(exec, limit, end)); });
    return access_.run(container, CommandOf(exec), limit, std::move(judged));
  }
  const Completion<Status> judged = alive_.Wrap([done = std::move(done)](const Status& status) { done({status}); });
  if (probe.Has("grpc")) return ProbeGrpc(env_, InPodsNetwork(), *address, probe["grpc"], limit, judged);
  access_.in_network([&] { ProbePort(env_, *address, probe["tcpSocket"], limit, judged); });
}

void ContainerProbes::RunHook(const std::string& container, const Value& handler, Completion<Status> done) {
  const std::optional<std::string> address = access_.address_of(container);
  if (!address) return env_.Post([done = std::move(done)] { done(Gone()); });
  auto ended = alive_.Wrap(std::move(done));
  if (handler.Has("httpGet"))
    return CallHook(env_, InPodsNetwork(), *address, handler["httpGet"], kLongestHook, std::move(ended));
  if (const Value& exec = handler["exec"]; !exec.is_null()) {
    return access_.run(
        container, CommandOf(exec), kLongestHook,
        [exec, ended = std::move(ended)](const Result<ProgramEnd>& end) mutable { ended(JudgeHook(exec, end)); });
  }
  const Duration wait = std::chrono::seconds(handler["sleep"]["seconds"].AsInt());
  env_.After(wait, [ended = std::move(ended)]() mutable { ended(Status::Ok()); });
}

}  // namespace kp::containers
