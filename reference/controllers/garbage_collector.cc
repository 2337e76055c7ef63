// Garbage collection by owner references: deletes objects whose owners are gone, and what background, foreground and
// orphan deletion mean for the dependents of a deleted object.
//
// Keys are uids. A finalizer holds an object that is deleted in the foreground until its dependents are gone, and one
// that orphans its dependents until they no longer refer to it.
//
// Sources: https://kubernetes.io/docs/concepts/architecture/garbage-collection/; kubernetes
// pkg/controller/garbagecollector.
#include <algorithm>
#include <set>

#include "reference/api/schema.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/aggregated_apis.h"
#include "reference/controllers/framework/collected_resources.h"
#include "reference/controllers/framework/finalizers.h"
#include "reference/controllers/framework/questions.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::Obj;
using api::OwnerReference;
using api::Value;

constexpr std::string_view kForeground = "foregroundDeletion";
constexpr std::string_view kOrphan = "orphan";
// For what depends on an aggregated API, and changes without an event.
constexpr Duration kRecheckPeriod = 10s;

struct Dependent {
  client::Resource resource;
  MetadataView object;
};

const Value& ApiServiceOf(const ClusterView& view, const client::Resource& resource) {
  return view.Get(client::kAPIServices, ApiServiceNameOf(resource.group, resource.version));
}

// An aggregated API that is removed takes its objects with it, and no event reports that to their copy.
bool IsWithdrawn(const ClusterView& view, const client::Resource& resource) {
  return std::ranges::find(CollectedResources(), resource) == CollectedResources().end() &&
         view.Get(client::kCustomResourceDefinitions, resource.QualifiedName()).is_null() &&
         ApiServiceOf(view, resource).is_null();
}

std::vector<Dependent> DependentsOf(const ClusterView& view, const MetadataView& owner) {
  std::vector<Dependent> dependents;
  if (!view.HasDependents(owner.Uid())) return dependents;
  for (const client::Resource& resource : view.resources()) {
    const std::vector<Value> owned = view.OwnedBy(resource, owner.Uid());
    if (owned.empty() || IsWithdrawn(view, resource)) continue;
    for (const Value& object : owned) dependents.push_back({resource, MetadataView(object)});
  }
  return dependents;
}

const Value& ReferencesOf(const MetadataView& object) { return object.Metadata()["ownerReferences"]; }

// The uid and the version make sure that nobody else has changed the object.
Write SetReferences(const client::Resource& resource, const MetadataView& object, std::vector<Value> references) {
  const Value list = references.empty() ? Value() : Value::Array(std::move(references));
  const Value patch =
      Obj({{"metadata",
            Obj({{"uid", object.Uid()}, {"resourceVersion", object.ResourceVersion()}, {"ownerReferences", list}})}});
  return Write::Patch(client::RefTo(resource, object.object()), client::PatchType::kMerge, patch);
}

Write RemoveOwners(const client::Resource& resource, const MetadataView& object, const std::set<std::string>& uids) {
  std::vector<Value> left;
  for (const Value& reference : ReferencesOf(object).items()) {
    if (!uids.contains(OwnerReference::Of(reference).uid)) left.push_back(reference);
  }
  return SetReferences(resource, object, std::move(left));
}

// An owner that is deleted in the foreground waits for the object.
bool Blocks(const MetadataView& object, const MetadataView& owner) {
  return std::ranges::any_of(object.OwnerReferences(), [&](const OwnerReference& reference) {
    return reference.uid == owner.Uid() && reference.block_owner_deletion;
  });
}

Write Unblock(const Dependent& dependent) {
  std::vector<Value> references;
  for (const Value& reference : ReferencesOf(dependent.object).items()) {
    references.push_back(reference.With("blockOwnerDeletion", false));
  }
  return SetReferences(dependent.resource, dependent.object, std::move(references));
}

// Whether the end of `object` waits for the end of `other`, directly or through its dependents.
bool WaitsFor(const ClusterView& view, const MetadataView& object, const MetadataView& other) {
  std::vector<MetadataView> waiting = {object};
  std::set<std::string> seen;
  while (!waiting.empty()) {
    const MetadataView next = std::move(waiting.back());
    waiting.pop_back();
    const bool waits = next.IsBeingDeleted() && next.HasFinalizer(kForeground);
    if (!waits || !seen.emplace(next.Uid()).second) continue;
    for (const Dependent& dependent : DependentsOf(view, next)) {
      if (!Blocks(dependent.object, next)) continue;
      if (dependent.object.Uid() == other.Uid()) return true;
      waiting.push_back(dependent.object);
    }
  }
  return false;
}

// The server must confirm that the object has no dependents beyond those in the local copies: one that was created a
// moment ago would lose its owner too early. So would one whose kind is so new that it has no copy yet.
std::vector<Guard> NoDependents(const ClusterView& view, const client::Resource& resource, const MetadataView& object,
                                Dependents which) {
  std::vector<Guard> guards;
  DefinesOnly kinds;
  for (const client::Resource& other : view.resources()) {
    kinds.known.insert(other.QualifiedName());
    // A cluster-scoped object cannot have an owner in a namespace.
    if (resource.namespaced && !other.namespaced) continue;
    // Else one broken API would block such deletions in the whole cluster.
    if (IsUnavailable(ApiServiceOf(view, other))) continue;
    const std::string ns(resource.namespaced ? object.Namespace() : "");
    guards.push_back(HasNoDependents{{other, ns, "", ""}, std::string(object.Uid()), which});
  }
  guards.emplace_back(std::move(kinds));
  return guards;
}

// An object's finalizers say what becomes of its own dependents, whoever deletes it.
client::Propagation PropagationOf(const MetadataView& object) {
  if (object.HasFinalizer(kOrphan)) return client::Propagation::kOrphan;
  return object.HasFinalizer(kForeground) ? client::Propagation::kForeground : client::Propagation::kBackground;
}

Write Delete(const client::Resource& resource, const MetadataView& object, client::Propagation propagation) {
  return Write::DeleteThis(resource, object.object(), {.propagation = propagation});
}

// The state of an object's owners.
struct Owners {
  bool solid = false;             // one exists and stays
  std::set<std::string> waiting;  // uids of those that are deleted in the foreground, and wait for this object
  std::set<std::string> gone;     // uids of those that do not exist
  std::vector<Guard> to_verify;   // that they do not
};

// The resource of an owner in an aggregated API, if a copy has this owner or its server says that it is gone.
std::optional<client::Resource> AggregatedResourceOf(const ClusterView& view, const MetadataView& object,
                                                     const OwnerReference& owner, Plan& plan) {
  const auto [group, version] = api::GroupVersion::Parse(owner.api_version);
  const Value& api_service = view.Get(client::kAPIServices, ApiServiceNameOf(group, version));
  if (!IsAggregated(api_service)) return std::nullopt;
  const ClusterView::Place* place = view.Find(owner.uid);
  if (place != nullptr && place->resource.group == group) return place->resource;
  plan.RequeueAfter(kRecheckPeriod);
  Questions questions(view, plan);
  const auto* list = questions.Ask(DiscoveryPathOf(api_service));
  if (list == nullptr || !list->ok()) return std::nullopt;
  for (const DiscoveredResource& found : ResourcesIn(api_service, **list)) {
    if (found.kind != owner.kind) continue;
    const std::string ns(found.resource.namespaced ? object.Namespace() : "");
    const ObjectIsAbsent absent{{found.resource, ns, owner.name, ""}, owner.uid};
    const auto* answer = questions.Ask(client::PathOf(absent.ref));
    if (answer != nullptr && IsConfirmed(absent, *answer)) return found.resource;
  }
  return std::nullopt;
}

Owners Classify(const ClusterView& view, const MetadataView& object, Plan& plan) {
  Owners owners;
  for (const OwnerReference& reference : object.OwnerReferences()) {
    auto resource = ResourceOfKind(view, reference.api_version, reference.kind);
    if (!resource) resource = AggregatedResourceOf(view, object, reference, plan);
    if (!resource) plan.RequeueAfter(kRecheckPeriod);  // its CRD may arrive later
    if (!resource || (resource->namespaced && object.Namespace().empty())) {
      // The kind is unknown, or the object cannot have such an owner: that is no reason to delete it.
      owners.solid = true;
      continue;
    }
    const std::string ns(resource->namespaced ? object.Namespace() : "");
    const MetadataView owner(view.Get(*resource, ns, reference.name));
    if (owner.IsAbsent() || owner.Uid() != reference.uid) {
      owners.gone.insert(reference.uid);
      owners.to_verify.push_back(ObjectIsAbsent{{*resource, ns, reference.name, ""}, reference.uid});
    } else if (owner.IsBeingDeleted() && owner.HasFinalizer(kForeground)) {
      owners.waiting.insert(reference.uid);
    } else {
      owners.solid = true;
    }
  }
  return owners;
}

void ReportOwnersInOtherNamespaces(const ClusterView& view, const MetadataView& object, Plan& plan) {
  for (const OwnerReference& reference : object.OwnerReferences()) {
    const ClusterView::Place* place = view.Find(reference.uid);
    if (place == nullptr || !place->resource.namespaced) continue;
    if (MetadataView(view.Get(place->resource, place->key)).Namespace() == object.Namespace()) continue;
    plan.Record(object.object(), "Warning", "OwnerRefInvalidNamespace",
                "ownerRef [" + reference.api_version + "/" + reference.kind + ", name: " + reference.name + ", uid: " +
                    reference.uid + "] does not exist in namespace \"" + std::string(object.Namespace()) + "\"");
  }
}

class GarbageCollector : public Controller {
 public:
  std::string_view name() const override { return "garbage-collector"; }

  std::vector<Watch> watches() const override {
    std::vector<Watch> watches;
    for (const client::Resource& resource : CollectedResources()) watches.push_back({resource, WakeConcerned});
    return watches;
  }
  Wake custom_objects() const override { return WakeConcerned; }

  Plan Reconcile(const ClusterView& view, const std::string& uid, WallTime) const override {
    const ClusterView::Place* place = view.Find(uid);
    if (place == nullptr) return {};
    const MetadataView object(view.Get(place->resource, place->key));
    if (!object.IsBeingDeleted()) return FollowOwners(view, place->resource, object);
    if (object.HasFinalizer(kOrphan)) return OrphanDependents(view, place->resource, object);
    if (object.HasFinalizer(kForeground)) return DeleteDependents(view, place->resource, object);
    return {};
  }

 private:
  static void WakeConcerned(const Change& change, const ClusterView& view, Keys& keys) {
    const MetadataView object(change.object());
    const MetadataView before(change.old);
    const bool is_gone = change.now.is_null();
    const bool is_ending = is_gone || object.IsBeingDeleted();
    if (!is_ending && !before.IsAbsent() && ReferencesOf(before) == ReferencesOf(object)) return;
    if (!is_gone && (is_ending || !ReferencesOf(object).empty())) keys.emplace(object.Uid());
    // An owner that it no longer refers to may have waited for that.
    if (is_gone || ReferencesOf(before) != ReferencesOf(object)) {
      for (const OwnerReference& owner : before.OwnerReferences()) keys.insert(owner.uid);
    }
    if (!is_ending) return;
    // Its dependents lose their owner, and its owners may wait for its end.
    for (const Dependent& dependent : DependentsOf(view, object)) keys.emplace(dependent.object.Uid());
    for (const OwnerReference& owner : object.OwnerReferences()) keys.insert(owner.uid);
  }

  static Plan OrphanDependents(const ClusterView& view, const client::Resource& resource, const MetadataView& object) {
    Plan plan;
    for (const Dependent& dependent : DependentsOf(view, object)) {
      plan.writes.push_back(RemoveOwners(dependent.resource, dependent.object, {std::string(object.Uid())}));
    }
    if (!plan.writes.empty()) return plan;
    plan.guards = NoDependents(view, resource, object, Dependents::kAll);
    plan.writes.push_back(RemoveFinalizer(resource, object.object(), kOrphan));
    return plan;
  }

  static Plan DeleteDependents(const ClusterView& view, const client::Resource& resource, const MetadataView& object) {
    Plan plan;
    bool blocked = false;
    for (const Dependent& dependent : DependentsOf(view, object)) {
      if (Blocks(dependent.object, object)) {
        blocked = true;
        if (IsAggregated(ApiServiceOf(view, dependent.resource))) plan.RequeueAfter(kRecheckPeriod);
        // In a circle of owners each would wait for the next.
        if (WaitsFor(view, dependent.object, object)) plan.writes.push_back(Unblock(dependent));
      }
      if (dependent.object.IsBeingDeleted()) continue;
      // Another owner that stays keeps it; its own turn then removes the reference to this one.
      if (Classify(view, dependent.object, plan).solid) continue;
      plan.writes.push_back(Delete(dependent.resource, dependent.object, client::Propagation::kForeground));
    }
    if (blocked) return plan;
    plan.guards = NoDependents(view, resource, object, Dependents::kBlocking);
    plan.writes.push_back(RemoveFinalizer(resource, object.object(), kForeground));
    return plan;
  }

  static Plan FollowOwners(const ClusterView& view, const client::Resource& resource, const MetadataView& object) {
    Plan plan;
    ReportOwnersInOtherNamespaces(view, object, plan);
    Owners owners = Classify(view, object, plan);
    if (owners.solid) {
      std::set<std::string> drop = owners.gone;
      drop.insert(owners.waiting.begin(), owners.waiting.end());
      if (drop.empty()) return plan;
      plan.guards = owners.to_verify;
      plan.writes.push_back(RemoveOwners(resource, object, drop));
    } else if (!owners.waiting.empty()) {
      plan.writes.push_back(Delete(resource, object, client::Propagation::kForeground));
    } else if (!owners.gone.empty()) {
      plan.guards = owners.to_verify;
      plan.writes.push_back(Delete(resource, object, PropagationOf(object)));
    }
    return plan;
  }
};

}  // namespace

std::unique_ptr<Controller> MakeGarbageCollector(const ControllerOptions&) {
  return std::make_unique<GarbageCollector>();
}

}  // namespace kp::controllers
