#include "reference/apiserver/kinds/core/pod/pod_binding.h"

#include "reference/apiserver/rest/preconditions.h"
#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

Value WithPodCondition(const Value& pod, const Value& condition, WallTime now) {
  const Value& conditions = pod["status"]["conditions"];
  for (size_t i = 0; i < conditions.size(); ++i) {
    const Value& held = conditions[i];
    if (held["type"] != condition["type"]) continue;
    const bool same = held["status"] == condition["status"];
    const Value time = same ? held["lastTransitionTime"] : Value(FormatRfc3339(now));
    return pod.With({"status", "conditions"}, conditions.WithItem(i, condition.With("lastTransitionTime", time)));
  }
  return pod.With({"status", "conditions"},
                  conditions.Append(condition.With("lastTransitionTime", FormatRfc3339(now))));
}

Value WithTopologyOf(const Storage& storage, const Value& node, const Value& object) {
  const WatchCache::Entry* cached = storage.Cache(api::BuiltinKind("", "v1", "Node")).Find(node.AsString());
  Value out = object;
  if (cached == nullptr) return out;
  for (const char* label : {"topology.kubernetes.io/region", "topology.kubernetes.io/zone"}) {
    const Value& place = cached->object["metadata"]["labels"][label];
    if (!place.is_null()) out = out.With({"metadata", "labels", label}, place);
  }
  return out;
}

ApiResult<Value> BindPod(const Value& pod, const Value& binding, WallTime now) {
  const Value& meta = pod["metadata"];
  const std::string name = meta["name"].str();
  const Value& node = binding["target"]["name"];
  const auto conflict = [&](const std::string& why) { return ApiStatus::Conflict("", "pods/binding", name, why); };
  const Preconditions wanted{.uid = binding["metadata"]["uid"].str(),
                             .resource_version = binding["metadata"]["resourceVersion"].str()};
  if (ApiStatus status = wanted.Check(api::BuiltinKind("", "v1", "Pod"), pod); !status.ok()) return status;
  if (!meta["deletionTimestamp"].empty())
    return conflict("pod " + name + " is being deleted, cannot be assigned to a host");
  if (!pod["spec"]["nodeName"].empty()) {
    return conflict("pod " + name + " is already assigned to node \"" + pod["spec"]["nodeName"].str() + "\"");
  }
  if (!pod["spec"]["schedulingGates"].empty()) return conflict("pod " + name + " has non-empty .spec.schedulingGates");
  Value bound = pod.With({"spec", "nodeName"}, node).Without({"status", "nominatedNodeName"});
  for (const char* notes : {"annotations", "labels"}) {
    for (const api::Member& note : binding["metadata"][notes].members()) {
      bound = bound.With({"metadata", notes, note.key.text()}, note.value);
    }
  }
  return WithPodCondition(bound, api::Obj({{"type", "PodScheduled"}, {"status", "True"}}), now);
}

}  // namespace kp::apiserver
