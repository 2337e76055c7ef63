#include "conformance/guest/namespace_level.h"

#include "conformance/guest/direct_call.h"
#include "conformance/guest/refusal.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kLevelPatience = 30s;
constexpr Duration kLevelPause = 200ms;
constexpr Duration kPatienceAfterIgnoredLabel = 2s;

api::ApiResult<Value> CallUntilAnswered(fixtures::Cluster& cluster, const DirectRequest& request) {
  const Time deadline = cluster.env().Now() + kLevelPatience;
  for (;;) {
    api::ApiResult<Value> response = CallDirectly(cluster, request);
    if (response.ok() || !IsPassing(response.error()) || cluster.env().Now() >= deadline) return response;
    cluster.Pump([] { return false; }, kLevelPause);
  }
}

bool IsRejectedWith(const api::ApiResult<Value>& response, const std::string& words) {
  return !response.ok() && response.error().message().find(words) != std::string::npos;
}

}  // namespace

api::ApiResult<Value> DryRunPod(fixtures::Cluster& cluster, const std::string& ns, const Value& pod) {
  const Value metadata = Obj(
      {{"name", "dry-run"}, {"labels", pod["metadata"]["labels"]}, {"annotations", pod["metadata"]["annotations"]}});
  const Value body = Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", metadata}, {"spec", pod["spec"]}});
  return CallUntilAnswered(cluster, {"POST", client::PathOf({client::kPods, ns, "", ""}) + "?dryRun=All", body});
}

bool ViolatesPodSecurity(const api::ApiResult<Value>& response) {
  return IsRejectedWith(response, "violates PodSecurity");
}

api::ApiStatus RaiseNamespace(fixtures::Cluster& cluster, const std::string& ns, std::string_view level,
                              const Value& pod, bool& ignores_label) {
  const Value patch = Value().With({"metadata", "labels", kEnforceLabel}, level);
  const api::ApiResult<Value> labelled = CallUntilAnswered(cluster, {"PATCH", "/api/v1/namespaces/" + ns, patch});
  if (!labelled.ok()) return labelled.error();
  // Admission reads namespaces from a cache. A policy may also have restored the old label.
  const bool is_labelled = (*labelled)["metadata"]["labels"][kEnforceLabel] == Value(level);
  const Duration patience = ignores_label ? kPatienceAfterIgnoredLabel : kLevelPatience;
  const Time deadline = cluster.env().Now() + (is_labelled ? patience : Duration(0));
  for (;;) {
    const api::ApiResult<Value> tried = DryRunPod(cluster, ns, pod);
    if (!ViolatesPodSecurity(tried) || IsRejectedWith(tried, "PodSecurity \"" + std::string(level))) return {};
    if (cluster.env().Now() >= deadline) {
      if (is_labelled) ignores_label = true;
      return tried.error();
    }
    cluster.Pump([] { return false; }, kLevelPause);
  }
}

}  // namespace kp::conformance
