#include "reference/kubelet/runner/pod_sandbox.h"

#include <utility>

#include "reference/client/resources.h"
#include "reference/kubelet/csi/csi_mounts.h"
#include "reference/kubelet/devices/device_claims.h"
#include "reference/kubelet/pods/pod_ips.h"
#include "reference/kubelet/pods/pod_totals.h"
#include "reference/kubelet/pods/sandbox_config.h"

namespace kp::kubelet {

using api::Value;

void PodSandbox::Run() {
  if (!DeviceClaims::HasAny(pod_.worker.pod())) return FindHandler();
  pod_.worker.SetHoldsDevices(true);
  pod_.kubelet.devices.Prepare(pod_.worker.pod(), alive_.Wrap([this](const Status& prepared) {
    if (prepared.ok()) return FindHandler();
    OnFailure("FailedPrepareDynamicResources", "Failed to prepare dynamic resources: " + prepared.message());
    pod_.look_again();
  }));
}

void PodSandbox::FindHandler() {
  const std::string name(pod_.worker.view().RuntimeClassName());
  if (name.empty()) return RunBy("");
  pod_.kubelet.client.Get({client::kRuntimeClasses, "", name, ""},
                          alive_.Wrap([this](const api::ApiResult<Value>& found) {
                            if (found.ok()) return RunBy((*found)["handler"].str());
                            OnAnswer(Status(Code::kNotFound, found.error().message()));
                          }));
}

void PodSandbox::RunBy(const std::string& handler) {
  const SandboxConfig config = Configure(handler);
  auto answer = alive_.Wrap([this](const Result<Sandbox>& sandbox) { Isolate(sandbox); });
  const Status named = CheckHostname(config.hostname);
  if (named.ok()) return pod_.kubelet.runtime.containers().RunSandbox(config, answer);
  pod_.kubelet.env.Post([answer, named]() mutable { answer(Result<Sandbox>(named)); });
}

SandboxConfig PodSandbox::Configure(const std::string& handler) {
  const Context& kubelet = pod_.kubelet;
  const Value& pod = pod_.worker.pod();
  const ResolverOptions& options = kubelet.options.resolver;
  const auto own = kubelet.env.disk().ReadAll(options.node_file);
  ResolverConfig resolver = ResolverConfigOf(pod, options, own.ok() ? ParseResolvConf(*own) : ResolverConfig());
  for (const std::string& excess : CutToLimits(resolver)) kubelet.events.Warning(pod, "DNSConfigForming", excess);
  SandboxConfig config =
      SandboxConfigOf(pod, FormatResolvConf(resolver), options.cluster_domain, kubelet.node.memory_bytes);
  config.handler = handler;
  return config;
}

void PodSandbox::Isolate(const Result<Sandbox>& sandbox) {
  const auto& isolate = pod_.kubelet.options.isolate;
  if (!sandbox.ok() || isolate == nullptr) return OnAnswer(sandbox);
  const Value& pod = pod_.worker.pod();
  isolate(pod.With("status", WithPodIps(pod["status"], BothIps(sandbox->ip, sandbox->second_ip))),
          alive_.Wrap([this, sandbox = *sandbox] { OnAnswer(sandbox); }));
}

void PodSandbox::OnAnswer(const Result<Sandbox>& sandbox) {
  if (sandbox.ok()) {
    pod_.worker.OnSandbox(*sandbox);
    pod_.worker.SetRecursiveReadOnly(pod_.kubelet.runtime.containers().HasRecursiveReadOnly(sandbox->id));
    const Status limited =
        pod_.kubelet.runtime.containers().LimitSandbox(sandbox->id, CgroupSettingsOf(TotalsOf(pod_.worker.pod())));
    // The node itself may run with less CPU time than the sum of the limits, which cgroup v1 then refuses.
    if (!limited.ok()) pod_.kubelet.Log(runtime::Severity::kWarning, "pod " + pod_.uid + ": " + limited.message());
  } else {
    OnFailure("FailedCreatePodSandBox", "Failed to create pod sandbox: " + sandbox.status().message());
  }
  pod_.look_again();
}

void PodSandbox::OnFailure(const std::string& reason, const std::string& why) {
  pod_.worker.OnSandboxFailed(pod_.kubelet.Now());
  // It is tried again soon, and often fails alike.
  if (std::exchange(reported_error_, why) != why) pod_.kubelet.events.Warning(pod_.worker.pod(), reason, why);
}

void PodSandbox::Remove() {
  pod_.kubelet.runtime.containers().RemoveSandbox(pod_.worker.state().sandbox_id, alive_.Wrap([this](const Status&) {
    // Nothing uses the volumes any more. The pod's object stays until they are unmounted, as upstream.
    pod_.kubelet.csi.Release(pod_.uid, alive_.Wrap([this] {
      pod_.worker.OnSandboxRemoved();
      pod_.look_again();
    }));
  }));
}

}  // namespace kp::kubelet
