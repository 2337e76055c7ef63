// Runs the hooks and probes of a pod's containers.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <tuple>

#include "reference/kubelet/runner/pod_context.h"

namespace kp::kubelet {

enum class Hook : unsigned char { kPostStart, kPreStop };

// The number of probes by container, type ("Liveness") and result ("successful"), as the metric labels them.
using ProbeCounts = std::map<std::tuple<std::string, std::string_view, std::string_view>, int64_t>;

class ContainerHandlers {
 public:
  explicit ContainerHandlers(const PodContext& pod) : pod_(pod) {}
  void RunHook(const std::string& container, Hook hook);
  // `kind` is "livenessProbe" ...
  void Probe(const std::string& container, const std::string& kind);
  const ProbeCounts& probe_counts() const { return probe_counts_; }

 private:
  // Calls `use` with the handler or probe, for a stand-in as that passes it.
  void Adapt(const api::ContainerView& container, const api::Value& handler,
             std::function<void(const api::Value& handler)> use);
  void OnProbed(const std::string& container, const std::string& kind, const ProbeResult& result);

  const PodContext& pod_;
  ProbeCounts probe_counts_;
  Alive alive_;
};

}  // namespace kp::kubelet
