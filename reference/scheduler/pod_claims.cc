#include "reference/scheduler/pod_claims.h"

#include "reference/api/views/storage.h"
#include "reference/client/object_key.h"

namespace kp::scheduler {

using api::Value;

const Value& ClaimCalled(const std::string& name, const PodInfo& pod, const Copies& copies) {
  return Find(*copies.claims, client::MakeKey(pod.ns, name));
}

// The binder names the volume first and updates the status after that: a pod need not wait for both.
bool IsBound(const Value& claim) {
  const bool completed = claim["metadata"]["annotations"].Has("pv.kubernetes.io/bind-completed");
  return claim["status"]["phase"].AsString() == "Bound" || (completed && !claim["spec"]["volumeName"].empty());
}

bool AwaitsNode(const Value& claim, const Copies& copies) {
  const Value& storage_class = Find(*copies.classes, api::StorageClassNameOf(claim).AsString());
  return !claim.is_null() && !IsBound(claim) && claim["spec"]["volumeName"].empty() &&
         storage_class["volumeBindingMode"].AsString() == "WaitForFirstConsumer";
}

std::vector<std::string> ClaimsAwaitingNode(const PodInfo& pod, const Copies& copies) {
  std::vector<std::string> names;
  for (const std::string& name : pod.claims) {
    if (AwaitsNode(ClaimCalled(name, pod, copies), copies)) names.push_back(name);
  }
  return names;
}

}  // namespace kp::scheduler
