// What the parts of a kubelet share. It outlives them.
#pragma once

#include <string>

#include "reference/client/event_recorder.h"
#include "reference/kubelet/kubelet_options.h"
#include "reference/kubelet/pods/downward_api.h"
#include "reference/kubelet/pods/pod_state.h"
#include "reference/kubelet/runtime.h"
#include "reference/kubelet/sources/source_watch.h"

namespace kp::kubelet {

class CsiMounts;
class DeviceClaims;

// Events about pods and their node. Those of what went as it should can be left out.
class PodEvents {
 public:
  PodEvents(runtime::Env& env, client::KubeClient& client, const KubeletOptions& options)
      : recorder_(env, client, "kubelet", options.node.name), only_warnings_(options.only_warnings) {}

  void Normal(const api::Value& object, const std::string& reason, const std::string& message) {
    if (!only_warnings_) recorder_.Record(object, "Normal", reason, message);
  }
  void Warning(const api::Value& object, const std::string& reason, const std::string& message) {
    recorder_.Record(object, "Warning", reason, message);
  }

 private:
  client::EventRecorder recorder_;
  const bool only_warnings_;
};

struct Context {
  runtime::Env& env;
  const KubeletOptions& options;
  client::KubeClient& client;
  ContainerRuntime& runtime;
  PodEvents& events;
  SourceWatch& source_watch;
  CsiMounts& csi;
  DeviceClaims& devices;
  NodeFacts node;  // as pods see it

  Clock Now() const { return {env.Now(), env.Wall()}; }
  Tokens TokensToRead(const api::Value& pod) const {
    return runtime.NeedsTokensFor(pod) ? Tokens::kRead : Tokens::kLeaveOut;
  }
  void Log(runtime::Severity severity, const std::string& message) const { env.Log(severity, "kubelet", message); }
};

}  // namespace kp::kubelet
