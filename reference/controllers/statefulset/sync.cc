#include "reference/controllers/statefulset/sync.h"

#include <algorithm>

#include "reference/client/resources.h"
#include "reference/controllers/framework/pod_control.h"
#include "reference/controllers/framework/scaled_amount.h"
#include "reference/controllers/statefulset/claims.h"
#include "reference/controllers/statefulset/identity.h"

namespace kp::controllers {

using api::ControllerRevisionView;
using api::Obj;
using api::PodView;
using api::StatefulSetView;
using api::Value;
using client::kPods;

// So many pods are created at once.
constexpr int64_t kBurst = 500;

StatefulSetSync::StatefulSetSync(const ClusterView& view, const StatefulSetView& set, const RevisionList& revisions,
                                 const std::vector<PodView>& pods, WallTime now, Plan& plan)
    : view_(view), set_(set), revisions_(revisions), now_(now), plan_(plan) {
  // Numbers further on have their turn later.
  const int64_t first = set_.FirstOrdinal();
  const int64_t end = std::min(set_.EndOrdinal(), first + static_cast<int64_t>(pods.size()) + kBurst);
  for (int64_t ordinal = first; ordinal < end; ++ordinal) replicas_.push_back({ordinal, PodView(Value())});
  for (const PodView& pod : pods) {
    const int64_t ordinal = OrdinalOf(set_, pod).value_or(0);  // it has one: only such pods are claimed
    if (first <= ordinal && ordinal < end) replicas_[static_cast<size_t>(ordinal - first)].pod = pod;
    if (ordinal < first || ordinal >= set_.EndOrdinal()) surplus_.push_back({ordinal, pod});
  }
  std::ranges::sort(surplus_, std::greater<>(), &Replica::ordinal);
}

void StatefulSetSync::Run() {
  if (!SyncReplicas()) return;
  const size_t writes = plan_.writes.size();
  for (const Replica& replica : surplus_) SetClaimOwners(view_, set_, replica.pod, replica.ordinal, plan_);
  // A claim that is to go with its pod has to belong to it before the pod goes.
  if (plan_.writes.size() > writes || !ScaleDown()) return;
  if (set_.UpdateStrategy() != "OnDelete") RollOut();
}

// False when what follows has to wait.
bool StatefulSetSync::SyncReplicas() {
  for (const Replica& replica : replicas_) {
    if (!SyncReplica(replica) && !set_.IsParallel()) return false;
  }
  return true;
}

bool StatefulSetSync::SyncReplica(const Replica& replica) {
  const PodView& pod = replica.pod;
  if (pod.IsAbsent()) {
    Create(replica);
    return false;
  }
  if (pod.HasEnded()) {
    // The next one has the same name, so this one has to be gone first.
    if (!pod.IsBeingDeleted()) Delete(pod);
    return false;
  }
  if (pod.Phase() == "Pending") HasClaims(view_, set_, replica.ordinal, plan_);
  SetClaimOwners(view_, set_, pod, replica.ordinal, plan_);
  SetIdentity(replica);
  return IsAvailable(pod);
}

void StatefulSetSync::Create(const Replica& replica) {
  if (!HasClaims(view_, set_, replica.ordinal, plan_)) return;
  // Pods before the partition keep the former template, also when they are created again.
  const bool is_former =
      set_.UpdateStrategy() == "RollingUpdate" && replica.ordinal < set_.FirstOrdinal() + set_.Partition();
  const Value pod = NewStatefulPod(set_, is_former ? CurrentRevision() : UpdateRevision(), replica.ordinal);
  const std::string about =
      "Create Pod " + NameOfPod(set_, replica.ordinal) + " in StatefulSet " + std::string(set_.Name());
  Write write = CreatePod(set_.object(), pod);
  write.event->message = about + " successful";
  write.refusal->message = about + " failed error: {why}";
  plan_.writes.push_back(std::move(write));
}

void StatefulSetSync::Delete(const PodView& pod) {
  Write write = DeletePod(set_.object(), pod);
  write.event->message =
      "Delete Pod " + std::string(pod.Name()) + " in StatefulSet " + std::string(set_.Name()) + " successful";
  plan_.writes.push_back(std::move(write));
}

// An adopted pod may lack the labels.
void StatefulSetSync::SetIdentity(const Replica& replica) {
  const Value labels = IdentityLabels(set_, replica.ordinal);
  const bool has_all = std::ranges::all_of(labels.members(), [&](const api::Member& label) {
    return replica.pod.Labels()[label.key.text()] == label.value;
  });
  if (has_all) return;
  const Value patch = Obj({{"metadata", Obj({{"uid", replica.pod.Uid()}, {"labels", labels}})}});
  plan_.writes.push_back(Write::Patch(client::RefTo(kPods, replica.pod.object()), client::PatchType::kMerge, patch));
  plan_.Record(
      set_.object(), "Normal", "SuccessfulUpdate",
      "Update Pod " + std::string(replica.pod.Name()) + " in StatefulSet " + std::string(set_.Name()) + " successful");
}

// From the highest number down. False when what follows has to wait.
bool StatefulSetSync::ScaleDown() {
  for (const Replica& replica : surplus_) {
    const PodView& pod = replica.pod;
    if (set_.IsParallel()) {
      if (!pod.IsBeingDeleted()) Delete(pod);
      continue;
    }
    // Where some are not available, only the lowest of these may go.
    const bool is_lowest_unavailable = std::ranges::none_of(
        surplus_, [&](const Replica& other) { return other.ordinal < replica.ordinal && !IsAvailable(other.pod); });
    if (!pod.IsBeingDeleted() && (IsAvailable(pod) || is_lowest_unavailable)) Delete(pod);
    return false;
  }
  return true;
}

// Deletes pods of former revisions, from the highest number down to the partition, and never more than may be
// unavailable. They are created again from the new template.
void StatefulSetSync::RollOut() {
  int64_t most = 1;
  if (!set_.MaxUnavailable().is_null()) {
    most = std::max<int64_t>(1, ScaledAmount(set_.MaxUnavailable(), set_.Replicas(), Rounding::kDown));
  }
  int64_t budget = most - std::ranges::count_if(replicas_, [&](const auto& each) { return !IsAvailable(each.pod); });
  if (set_.IsParallel()) return RollOutInParallel(budget);
  for (auto i = static_cast<int64_t>(replicas_.size()) - 1; i >= set_.Partition() && budget > 0; --i) {
    const PodView& pod = replicas_[static_cast<size_t>(i)].pod;
    if (!IsOutdated(pod)) continue;
    Delete(pod);
    --budget;
  }
}

// Deleting pods that are unavailable anyway costs nothing.
void StatefulSetSync::RollOutInParallel(int64_t budget) {
  for (auto i = static_cast<int64_t>(replicas_.size()) - 1; i >= set_.Partition(); --i) {
    const PodView& pod = replicas_[static_cast<size_t>(i)].pod;
    if (!IsOutdated(pod) || pod.HasEnded()) continue;  // what has ended is deleted already
    const bool is_available = IsAvailable(pod);
    if (is_available && budget <= 0) continue;
    Delete(pod);
    budget -= is_available;
  }
}

const ControllerRevisionView& StatefulSetSync::CurrentRevision() const {
  const auto found = std::ranges::find(revisions_, set_.CurrentRevision(), &ControllerRevisionView::Name);
  return found == revisions_.end() ? UpdateRevision() : *found;
}

bool StatefulSetSync::IsOutdated(const PodView& pod) const {
  return !pod.IsAbsent() && !pod.IsBeingDeleted() && pod.Label(kRevisionHash) != UpdateRevision().Name();
}

bool StatefulSetSync::IsAvailable(const PodView& pod) const {
  if (pod.IsAbsent() || pod.IsBeingDeleted() || pod.Phase() != "Running") return false;
  const std::optional<Duration> wait = TimeUntilAvailable(pod, set_.MinReadySeconds(), now_);
  if (wait > Duration(0)) plan_.RequeueAfter(*wait);
  return wait == Duration(0);
}

}  // namespace kp::controllers
