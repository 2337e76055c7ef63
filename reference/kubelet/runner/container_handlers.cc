#include "reference/kubelet/runner/container_handlers.h"

#include <utility>
#include <vector>

#include "reference/base/strings.h"
#include "reference/kubelet/pods/container_config.h"
#include "reference/kubelet/pods/environment.h"
#include "reference/kubelet/pods/stand_in.h"

namespace kp::kubelet {

using api::ContainerView;
using api::Value;

namespace {

// Source: kubernetes pkg/kubelet/lifecycle/handlers.go.
std::string ExplainHook(const Value& pod, const std::string& container, const Value& hook, const Status& status) {
  if (hook.Has("tcpSocket")) return status.message();
  std::vector<std::string> command;
  for (const Value& word : hook["exec"]["command"].items()) command.push_back(word.str());
  const std::string what = hook.Has("exec")      ? "Exec lifecycle hook ([" + Join(command, " ") + "])"
                           : hook.Has("httpGet") ? "HTTP lifecycle hook (" + hook["httpGet"]["path"].str() + ")"
                                                 : "Sleep lifecycle hook";
  return what + " for Container " + Quote(container) + " in Pod " + Quote(FullNameOf(pod)) +
         " failed - error: " + status.message();
}

// Of a probe whose port has a name that the container does not know.
std::string UnknownPortOf(const Value& probe) {
  return probe[probe.Has("httpGet") ? "httpGet" : "tcpSocket"]["port"].str();
}

}  // namespace

void ContainerHandlers::Adapt(const ContainerView& container, const Value& handler,
                              std::function<void(const Value& handler)> use) {
  if (!pod_.kubelet.options.stand_ins) return use(handler);
  pod_.kubelet.runtime.images().HasImage(std::string(container.Image()),
                                         alive_.Wrap([handler, use = std::move(use)](bool present) {
                                           use(present ? handler : HandlerForStandIn(handler));
                                         }));
}

void ContainerHandlers::RunHook(const std::string& container, Hook hook) {
  const ContainerView spec = pod_.worker.SpecOf(container);
  const bool post_start = hook == Hook::kPostStart;
  const Value handler = WithPortNumber(post_start ? spec.PostStart() : spec.PreStop(), spec.value());
  const std::string id = pod_.worker.state().containers.at(container).id;
  auto ended = alive_.Wrap([this, container, post_start, id, handler](const Status& status) {
    PodWorker& worker = pod_.worker;
    const std::string error = status.ok() ? "" : ExplainHook(worker.pod(), container, handler, status);
    // What it said may be secret, and events are for everybody.
    const std::string kind = post_start ? "PostStart" : "PreStop";
    if (!error.empty())
      pod_.kubelet.events.Warning(ContainerInEvents(worker.pod(), container), "Failed" + kind + "Hook",
                                  kind + "Hook failed");
    // The next run has a hook of its own.
    if (worker.state().containers.at(container).id != id) return;
    post_start ? worker.OnPostStart(container, error) : worker.OnPreStop(container);
    pod_.look_again();
  });
  // The API accepts this action in a hook, but no kubelet runs it.
  if (handler.Has("tcpSocket")) {
    const Status invalid(Code::kInvalidArgument, "cannot run handler: invalid handler: tcpSocket");
    return pod_.kubelet.env.Post([ended, invalid]() mutable { ended(invalid); });
  }
  Adapt(spec, handler,
        [this, id, ended](const Value& fitting) { pod_.kubelet.runtime.containers().RunHook(id, fitting, ended); });
}

void ContainerHandlers::Probe(const std::string& container, const std::string& kind) {
  const ContainerView spec = pod_.worker.SpecOf(container);
  const Value probe = WithVariables(WithPortNumber(spec.value()[kind], spec.value()), spec.value());
  const std::string id = pod_.worker.state().containers.at(container).id;
  auto ended = alive_.Wrap([this, container, kind, id](const ProbeResult& result) {
    // The next run has probes of its own.
    if (pod_.worker.state().containers.at(container).id == id) OnProbed(container, kind, result);
  });
  if (const std::string port = UnknownPortOf(probe); !port.empty()) {
    const Status unknown(Code::kInvalidArgument, "strconv.Atoi: parsing " + Quote(port) + ": invalid syntax");
    return pod_.kubelet.env.Post([ended, unknown]() mutable { ended(ProbeResult{.status = unknown, .unmade = true}); });
  }
  Adapt(spec, probe,
        [this, id, ended](const Value& fitting) { pod_.kubelet.runtime.containers().Probe(id, fitting, ended); });
}

void ContainerHandlers::OnProbed(const std::string& container, const std::string& kind, const ProbeResult& result) {
  PodWorker& worker = pod_.worker;
  PodEvents& events = pod_.kubelet.events;
  const char* type = kind == "readinessProbe" ? "Readiness" : kind == "livenessProbe" ? "Liveness" : "Startup";
  const auto warn = [&](const char* reason, const std::string& what) {
    events.Warning(ContainerInEvents(worker.pod(), container), reason, std::string(type) + " probe " + what);
  };
  const std::string& why = result.status.message();
  const bool passed = result.status.ok();
  if (result.unmade) {
    warn("Unhealthy", "errored and resulted in unknown state: " + why);
  } else if (!passed) {
    warn("Unhealthy", "failed: " + why);
  }
  if (!result.warning.empty()) warn("ProbeWarning", "warning: " + result.warning);
  ++probe_counts_[{container, type, result.unmade ? "unknown" : passed ? "successful" : "failed"}];
  worker.OnProbe(container, kind,
                 result.unmade ? ProbeOutcome::kUnknown
                 : passed      ? ProbeOutcome::kPassed
                               : ProbeOutcome::kFailed);
  pod_.look_again();
}

}  // namespace kp::kubelet
