// What the scheduler does when something changes in the cluster.
#include <algorithm>
#include <utility>

#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/scheduler/pod_claims.h"
#include "reference/scheduler/scheduler.h"

namespace kp::scheduler {

using api::PodView;
using api::Value;

namespace {

// The parts of a node that decide which pods fit there. Its heartbeat is not one of them.
bool SameForScheduling(const Value& a, const Value& b) {
  const api::NodeView old(a);
  const api::NodeView now(b);
  return old.Spec() == now.Spec() && old.Labels() == now.Labels() && old.Allocatable() == now.Allocatable();
}

bool HasAllVolumes(const PodInfo& pod, const Copies& copies) {
  return std::ranges::all_of(pod.claims, [&](const std::string& name) {
    const Value& claim = ClaimCalled(name, pod, copies);
    return IsBound(claim) && !Find(*copies.volumes, claim["spec"]["volumeName"].AsString()).is_null();
  });
}

// Whether the claim will no longer get a volume on the node that was selected for it.
bool HasLostItsNode(const api::MetadataView& old, const api::MetadataView& now, const ClusterState& cluster) {
  if (now.Uid() != old.Uid() || now.IsAbsent() || now.IsBeingDeleted()) return true;
  const std::string selected(old.Annotation(kSelectedNode));
  return !selected.empty() && (now.Annotation(kSelectedNode) != selected || cluster.Find(selected) == nullptr);
}

}  // namespace

void Scheduler::Lead() {
  watches_ = std::make_unique<Watches>(env_, *client_, /*whole_pods=*/!extenders_.empty());
  cluster_.SetCopies({.claims = &watches_->claims.objects(),
                      .volumes = &watches_->volumes.objects(),
                      .classes = &watches_->classes.objects(),
                      .drivers = &watches_->drivers.objects(),
                      .node_drivers = &watches_->node_drivers.objects(),
                      .capacities = &watches_->capacities.objects(),
                      .budgets = &watches_->budgets.objects()});
  watches_->pods.AddHandler([this](const Value& old, const Value& now) { OnPod(old, now); });
  watches_->nodes.AddHandler([this](const Value& old, const Value& now) { OnNode(old, now); });
  watches_->namespaces.AddHandler([this](const Value& old, const Value& now) { OnNamespace(old, now); });
  watches_->claims.AddHandler([this](const Value& old, const Value& now) { OnClaim(old, now); });
  // A new volume may arrive after the claim that is bound to it.
  watches_->volumes.AddHandler([this](const Value& old, const Value&) {
    if (!old.is_null()) return;
    for (const auto& [key, pod] : awaiting_volumes_) {
      if (HasAllVolumes(*pod, cluster_.copies())) queue_.Add(pod, env_.Now());
    }
  });
  watches_->attachments.AddHandler([this](const Value& old, const Value& now) { cluster_.ChangeAttachment(old, now); });
  for (client::Informer* storage : watches_->storage()) {
    storage->AddHandler([this](const Value& old, const Value& now) { Changed({Change::Kind::kStorage, old, now}); });
  }
  // They change where pods go best, never where they fit: no pod that waits is decided on again.
  for (const auto& workload : watches_->workloads) {
    workload.second->AddHandler([this, kind = workload.first](const Value& old, const Value& now) {
      now.is_null() ? cluster_.workloads().Remove(kind, old) : cluster_.workloads().Set(kind, now);
    });
  }
  watches_->Start([this] { Wake(); });
  devices_ = std::make_unique<DeviceClaims>(env_, *client_, options_.device_timeout, [this] {
    Changed({Change::Kind::kStorage, {}, {}});
  });
  devices_->Start([this] { Wake(); });
}

bool Scheduler::IsOurs(const Value& object) const {
  const PodView pod(object);
  if (!pod.SchedulingGates().empty()) return false;
  return !object.is_null() && pod.NodeName().empty() && !pod.IsBeingDeleted() && desks_.contains(pod.SchedulerName());
}

// `old` is null for a new pod, `now` for a deleted one. So it is in all handlers.
void Scheduler::OnPod(const Value& old, const Value& now) {
  const std::string key = client::KeyOf(now.is_null() ? old : now);
  const bool placed = !now.is_null() && OccupiesNode(now);
  const bool ours = !now.is_null() && !placed && IsOurs(now);
  if (PodView(old).Spec() != PodView(now).Spec() && awaiting_volumes_.erase(key) > 0) cluster_.RemovePod(key);
  // The resources that were reserved for a nominated pod are free for others.
  if (!placed && !ours && !cluster_.NominatedNode(key).empty()) Changed({Change::Kind::kPod, old, Value()});
  preemptor_.OnPod(old, now, ours);
  if (placed) return OnPlacedPod(old, now);
  // A pod that ends or is deleted while its binding is under way will not be bound.
  const bool given_up = assumed_.contains(key) && !ours;
  if (OccupiesNode(old) || given_up) {
    cluster_.RemovePod(key);
    assumed_.erase(key);
    Changed({Change::Kind::kPod, old, Value()});
  }
  if (!ours) {
    told_.erase(key);
    return queue_.Remove(key);
  }
  if (assumed_.contains(key)) return;
  // What we write into the status is no reason to decide again.
  const bool same = PodView(old).Spec() == PodView(now).Spec() && PodView(old).Labels() == PodView(now).Labels() &&
                    old["status"]["resourceClaimStatuses"] == now["status"]["resourceClaimStatuses"];
  if (!old.is_null() && same) return;
  queue_.Add(std::make_shared<const PodInfo>(now), env_.Now());
  Wake();
}

void Scheduler::OnPlacedPod(const Value& old, const Value& now) {
  const auto pod = std::make_shared<const PodInfo>(now);
  assumed_.erase(pod->key);
  told_.erase(pod->key);
  queue_.Remove(pod->key);
  const auto known = cluster_.FindPod(pod->key);
  const bool shrinks = known != nullptr && !Within(known->requests, pod->requests);
  cluster_.AddPod(pod, pod->node);
  // A resize gives resources back when the status reports it.
  if (shrinks) return Changed({Change::Kind::kPod, old, now});
  // Other pods may wait for one like this near them, or for it to leave.
  const bool was_there = OccupiesNode(old);
  const bool same_labels = PodView(old).Labels() == PodView(now).Labels();
  const bool same_stay = PodView(old).IsBeingDeleted() == PodView(now).IsBeingDeleted();
  if (was_there && same_labels && same_stay && PodView(old).Spec() == PodView(now).Spec()) return;
  arrivals_.push_back({Change::Kind::kPod, was_there ? old : Value(), now});
  Wake();
}

void Scheduler::OnNode(const Value& old, const Value& now) {
  if (now.is_null()) {
    cluster_.RemoveNode(std::string(api::NodeView(old).Name()));
  } else {
    cluster_.SetNode(now);
  }
  if (old.is_null() || now.is_null() || !SameForScheduling(old, now)) Changed({Change::Kind::kNode, old, now});
}

void Scheduler::OnNamespace(const Value& old, const Value& now) {
  if (now.is_null()) return cluster_.RemoveNamespace(std::string(api::MetadataView(old).Name()));
  cluster_.SetNamespace(now);
  // Its pods may have been seen before it. A change of its labels wakes no pod: as upstream, those that wait are
  // decided on again when a node or a pod changes, or after minutes.
  if (!old.is_null()) return;
  queue_.MoveMindful([](const PodInfo&, const Refusers&) { return true; }, env_.Now());
  Wake();
}

// A pod that waits for volumes keeps its node until it has all of them, or until that has failed. If it were decided on
// in between, another pod could take the node to which its volumes are being bound.
void Scheduler::OnClaim(const Value& old, const Value& now) {
  const api::MetadataView claim(now.is_null() ? old : now);
  const bool has_failed = HasLostItsNode(api::MetadataView(old), api::MetadataView(now), cluster_);
  for (const auto& [key, pod] : awaiting_volumes_) {
    const bool uses = pod->ns == claim.Namespace() && std::ranges::find(pod->claims, claim.Name()) != pod->claims.end();
    if (uses && (has_failed || HasAllVolumes(*pod, cluster_.copies()))) queue_.Add(pod, env_.Now());
  }
}

// Pods that fit nowhere may fit now.
void Scheduler::Changed(Change change) {
  changes_.push_back(std::move(change));
  Wake();
}

void Scheduler::Retry(const std::string& key) {
  const Value& current = watches_->pods.Get(key);
  if (!IsOurs(current) || assumed_.contains(key)) return;
  queue_.Add(std::make_shared<const PodInfo>(current), env_.Now());
  Wake();
}

bool Scheduler::MayHelp(const PodInfo& waiting, const Refusers& refusers, const Change& change) const {
  return refusers.empty() ||
         std::ranges::any_of(refusers, [&](const Plugin* filter) { return filter->MayHelp(waiting, change); });
}

void Scheduler::ApplyChanges() {
  const std::vector<Change> arrivals = std::exchange(arrivals_, {});
  const std::vector<Change> changes = std::exchange(changes_, {});
  const auto helped_by = [this](const std::vector<Change>& list) {
    return [this, &list](const PodInfo& waiting, const Refusers& refusers) {
      return std::ranges::any_of(list, [&](const Change& change) { return MayHelp(waiting, refusers, change); });
    };
  };
  if (!changes.empty()) queue_.MoveIf(helped_by(changes), env_.Now());
  if (!arrivals.empty()) queue_.MoveMindful(helped_by(arrivals), env_.Now());
}

}  // namespace kp::scheduler
