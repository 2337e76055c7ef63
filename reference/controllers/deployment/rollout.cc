#include "reference/controllers/deployment/rollout.h"

#include <algorithm>
#include <map>

#include "reference/api/views/pod.h"
#include "reference/client/resources.h"
#include "reference/controllers/deployment/new_set.h"
#include "reference/controllers/deployment/scaling.h"
#include "reference/controllers/deployment/status.h"

namespace kp::controllers {

using api::DeploymentView;
using api::Obj;
using api::Value;
using api::WorkloadView;
using client::kDeployments;
using client::kReplicaSets;

DeploymentRollout::DeploymentRollout(const ClusterView& view, const DeploymentView& deployment, ReplicaSetList sets,
                                     WallTime now, Plan& plan)
    : view_(view),
      deployment_(deployment),
      sets_(std::move(sets)),
      now_(now),
      plan_(plan),
      new_set_(FindNewSet(deployment_, sets_)) {
  SortByAge(sets_);
}

ReplicaSetList DeploymentRollout::OldSets() const {
  ReplicaSetList old;
  for (const WorkloadView& set : sets_) {
    if (new_set_.IsAbsent() || set.Name() != new_set_.Name()) old.push_back(set);
  }
  return old;
}

void DeploymentRollout::Run() {
  if (deployment_.IsBeingDeleted()) return WriteStatus();
  const bool paused = deployment_.Paused();
  if (paused || IsScaling()) {
    if (SyncRevisions(false)) ScaleWithoutRollout();
    if (paused && plan_.writes.empty()) CleanUpHistory();
  } else if (deployment_.IsRollingUpdate()) {
    Roll();
  } else {
    Recreate();
  }
  WriteStatus();
}

// Whether spec.replicas has changed since a set with pods was last scaled.
bool DeploymentRollout::IsScaling() const {
  return std::ranges::any_of(sets_, [&](const WorkloadView& set) {
    const std::optional<int64_t> desired = AnnotatedNumber(set, kDesiredReplicas);
    return set.Replicas() > 0 && desired && *desired != deployment_.Replicas();
  });
}

void DeploymentRollout::ScaleWithoutRollout() {
  const int64_t wanted = deployment_.Replicas();
  ReplicaSetList active = sets_;
  std::erase_if(active, [](const WorkloadView& set) { return set.Replicas() == 0; });
  if (active.size() <= 1) {
    const WorkloadView only = !active.empty() ? active[0] : LatestSet();
    if (!only.IsAbsent()) SetReplicas(only, wanted);
    return;
  }
  const bool is_saturated = !new_set_.IsAbsent() && new_set_.Replicas() == wanted &&
                            AnnotatedNumber(new_set_, kDesiredReplicas) == wanted &&
                            new_set_.AvailableReplicas() == wanted;
  if (is_saturated) {
    for (const WorkloadView& set : OldSets()) {
      if (set.Replicas() > 0) SetReplicas(set, 0);
    }
    return SetReplicas(new_set_, wanted);
  }
  if (!deployment_.IsRollingUpdate()) return;
  for (const auto& [set, replicas] : ShareReplicas(deployment_, active)) SetReplicas(set, replicas);
}

// A paused Deployment with a new template has no set for it yet: the youngest old one counts. Absent when there is
// none.
WorkloadView DeploymentRollout::LatestSet() const {
  if (!new_set_.IsAbsent() || sets_.empty()) return new_set_;
  return sets_.back();
}

void DeploymentRollout::Roll() {
  if (!SyncRevisions(true)) return;
  if (ScaleUpNew()) return;
  if (ScaleDownOld()) return;
  if (IsComplete(deployment_)) CleanUpHistory();
}

bool DeploymentRollout::ScaleUpNew() {
  const int64_t next = NewSetReplicas(deployment_, sets_, new_set_);
  if (next == new_set_.Replicas()) return false;
  SetReplicas(new_set_, next);
  return true;
}

bool DeploymentRollout::ScaleDownOld() {
  const ReplicaSetList old = OldSets();
  const int64_t least = deployment_.Replicas() - BoundsOf(deployment_).max_unavailable;
  const int64_t new_unavailable = new_set_.Replicas() - new_set_.AvailableReplicas();
  const int64_t budget = std::max<int64_t>(0, SumReplicas(sets_) - least - new_unavailable);
  std::map<std::string_view, int64_t> size;
  // Pods that are not available go first, since that costs no availability.
  int64_t removed = 0;
  for (const WorkloadView& set : old) {
    const int64_t unavailable = set.Replicas() - set.AvailableReplicas();
    const int64_t down = std::clamp<int64_t>(unavailable, 0, budget - removed);
    size[set.Name()] = set.Replicas() - down;
    removed += down;
  }
  int64_t spare = SumAvailable(sets_) - least;
  for (const WorkloadView& set : old) {
    const int64_t down = std::clamp<int64_t>(spare, 0, size[set.Name()]);
    size[set.Name()] -= down;
    spare -= down;
  }
  bool scaled = false;
  for (const WorkloadView& set : old) {
    if (size[set.Name()] == set.Replicas()) continue;
    SetReplicas(set, size[set.Name()]);
    scaled = true;
  }
  return scaled;
}

// The strategy Recreate: no new pod before the last old one has ended.
void DeploymentRollout::Recreate() {
  if (!SyncRevisions(false)) return;
  bool scaled = false;
  bool running = false;
  for (const WorkloadView& set : OldSets()) {
    if (set.Replicas() > 0) {
      SetReplicas(set, 0);
      scaled = true;
    }
    running |= PodsMayRun(set);
  }
  if (scaled || running) return;
  if (!SyncRevisions(true)) return;
  if (new_set_.Replicas() != deployment_.Replicas()) return SetReplicas(new_set_, deployment_.Replicas());
  if (IsComplete(deployment_)) CleanUpHistory();
}

// The set's status does not count pods that are being deleted, whose containers may run for the whole grace period.
bool DeploymentRollout::PodsMayRun(const WorkloadView& set) const {
  if (set.CurrentReplicas() > 0) return true;
  const std::vector<Value> pods = view_.ControlledBy(client::kPods, set.Uid());
  return !std::ranges::all_of(pods, [](const Value& pod) { return api::PodView(pod).HasEnded(); });
}

// Gives the new set a revision that is one more than any old one's, and the Deployment the same. False when that takes
// a write: what follows then waits for the next turn.
bool DeploymentRollout::SyncRevisions(bool may_create) {
  int64_t newest_old = 0;
  for (const WorkloadView& set : OldSets()) newest_old = std::max(newest_old, RevisionOf(set));
  if (new_set_.IsAbsent()) {
    if (!may_create) return true;
    CreateNewSet(newest_old + 1);
    return false;
  }
  const int64_t revision = std::max(RevisionOf(new_set_), newest_old + 1);
  Value updated = WithRevision(new_set_.object(), deployment_, revision);
  const int64_t min_ready = deployment_.MinReadySeconds();
  if (new_set_.MinReadySeconds() != min_ready) updated = updated.With({"spec", "minReadySeconds"}, min_ready);
  if (updated != new_set_.object()) {
    plan_.writes.push_back(Write::Update(client::RefTo(kReplicaSets, updated), updated));
    return false;
  }
  if (RevisionOf(deployment_) != revision) {
    // An annotation that is written through the status makes no new generation.
    const Value marked = deployment_.object().With({"metadata", "annotations", kRevision}, std::to_string(revision));
    plan_.writes.push_back(Write::Update(client::RefTo(kDeployments, marked, "status"), marked));
    return false;
  }
  return true;
}

void DeploymentRollout::CreateNewSet(int64_t revision) {
  const WorkloadView set(NewReplicaSet(deployment_, sets_, revision));
  if (!view_.Get(kReplicaSets, set.Namespace(), set.Name()).is_null()) {
    // Another object has the name that the template hashes to: hash again with the next collision count.
    const Value collided = deployment_.object().With({"status", "collisionCount"}, deployment_.CollisionCount() + 1);
    plan_.writes.push_back(Write::Update(client::RefTo(kDeployments, collided, "status"), collided));
    return;
  }
  Write write = Write::Create({kReplicaSets, std::string(set.Namespace()), "", ""}, set.object());
  if (set.Replicas() > 0) {
    write.event =
        EventNote{deployment_.object(), "Normal", "ScalingReplicaSet",
                  "Scaled up replica set " + std::string(set.Name()) + " from 0 to " + std::to_string(set.Replicas())};
  }
  ReportRefusedSet(deployment_, write, now_, plan_);
  plan_.writes.push_back(std::move(write));
  new_set_ = set;
}

void DeploymentRollout::SetReplicas(const WorkloadView& set, int64_t replicas) {
  Value scaled = WithReplicas(set.object(), deployment_, replicas);
  if (scaled == set.object()) return;
  Write write = Write::Update(client::RefTo(kReplicaSets, scaled), scaled);
  if (set.Replicas() != replicas) {
    const std::string direction = set.Replicas() < replicas ? "up" : "down";
    write.event = EventNote{deployment_.object(), "Normal", "ScalingReplicaSet",
                            "Scaled " + direction + " replica set " + std::string(set.Name()) + " from " +
                                std::to_string(set.Replicas()) + " to " + std::to_string(replicas)};
  }
  plan_.writes.push_back(std::move(write));
}

// Deletes the sets of the oldest revisions beyond revisionHistoryLimit.
void DeploymentRollout::CleanUpHistory() {
  const std::optional<int64_t> limit = deployment_.RevisionHistoryLimit();
  if (!limit) return;
  ReplicaSetList old = OldSets();
  std::erase_if(old, [](const WorkloadView& set) { return set.IsBeingDeleted(); });
  std::ranges::stable_sort(old, {}, [](const WorkloadView& set) { return RevisionOf(set); });
  const int64_t surplus = static_cast<int64_t>(old.size()) - *limit;
  for (int64_t i = 0; i < surplus; ++i) {
    const WorkloadView& set = old[static_cast<size_t>(i)];
    const bool is_busy =
        set.CurrentReplicas() != 0 || set.Replicas() != 0 || set.Generation() > set.ObservedGeneration();
    if (!is_busy) plan_.writes.push_back(Write::DeleteThis(kReplicaSets, set.object()));
  }
}

void DeploymentRollout::WriteStatus() {
  const Value status = DeploymentStatus(deployment_, sets_, new_set_, now_, plan_);
  // A plan that already writes the Deployment would conflict with itself; the next turn writes the status.
  const auto writes_deployment = [](const Write& write) { return write.ref.resource == kDeployments; };
  if (std::ranges::any_of(plan_.writes, writes_deployment)) return;
  plan_.SetStatus(kDeployments, deployment_.object(), status);
}

}  // namespace kp::controllers
