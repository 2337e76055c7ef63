// Nodes from which the volumes of a pod can be reached, or where they can be made.
//
// Source: kubernetes pkg/scheduler/framework/plugins/volumebinding.
#include <algorithm>
#include <set>

#include "reference/api/policy/volume_claim.h"
#include "reference/api/policy/volume_match.h"
#include "reference/api/quantity.h"
#include "reference/api/selectors/node_selector.h"
#include "reference/api/views/storage.h"
#include "reference/base/strings.h"
#include "reference/scheduler/allocation.h"
#include "reference/scheduler/pod_claims.h"
#include "reference/scheduler/profile.h"

namespace kp::scheduler {
namespace {

using api::Quantity;
using api::Value;

constexpr char kConflict[] = "node(s) didn't match PersistentVolume's node affinity";
constexpr char kNoVolume[] = "node(s) didn't find available persistent volumes to bind";
constexpr char kNoRoom[] = "node(s) did not have enough free storage";
constexpr char kNoSuchVolume[] = "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)";

// Why a pod cannot have `claim`, called `name`, for this volume on any node; "" when it can.
std::string ProblemOf(const Value& pod, const Value& volume, const std::string& name, const Value& claim) {
  const bool is_made = volume.Has("ephemeral");
  if (claim.is_null() && is_made) {
    return "waiting for ephemeral volume controller to create the "
           "persistentvolumeclaim " +
           Quote(name);
  }
  if (claim.is_null()) return "persistentvolumeclaim " + Quote(name) + " not found";
  if (claim["status"]["phase"].AsString() == "Lost") {
    return "persistentvolumeclaim " + Quote(name) + " bound to non-existent persistentvolume " +
           Quote(claim["spec"]["volumeName"].AsString());
  }
  if (claim["metadata"].Has("deletionTimestamp")) return "persistentvolumeclaim " + Quote(name) + " is being deleted";
  return is_made ? api::WhyNotMadeFor(pod, claim) : "";
}

Quantity SizeOf(const Value& claim) { return Quantity::OrZero(claim["spec"]["resources"]["requests"]["storage"]); }

// An unbound claim that gets a volume where its pod goes.
struct Awaiting {
  Value claim;
  Value storage_class;
  std::string node;            // that was chosen for it before; "": any
  std::vector<Value> volumes;  // that somebody has made already, and that it could have
};

bool AllowsTopology(const Value& storage_class, const NodeInfo& node) {
  const Value& topologies = storage_class["allowedTopologies"];
  return topologies.empty() || std::ranges::any_of(topologies.items(), [&](const Value& topology) {
           return std::ranges::all_of(topology["matchLabelExpressions"].items(), [&](const Value& label) {
             const auto values = label["values"].items();
             return std::ranges::find(values, node.Label(label["key"].AsString())) != values.end();
           });
         });
}

// Drivers that say so tell how much room they have for the volumes of which nodes. Null where nobody counts it.
Value CapacityOn(const NodeInfo& node, const Value& storage_class, const Quantity& size, const Copies& copies) {
  for (const auto& [name, capacity] : *copies.capacities) {
    if (!(capacity["storageClassName"] == storage_class["metadata"]["name"])) continue;
    const Value& limit = capacity.Has("maximumVolumeSize") ? capacity["maximumVolumeSize"] : capacity["capacity"];
    if (limit.is_null() || Quantity::OrZero(limit) < size) continue;
    const auto nodes = api::Selector::FromLabelSelector(capacity["nodeTopology"]);
    if (nodes.ok() && nodes->Matches(node.labels())) return capacity;
  }
  return {};
}

bool TellsCapacity(const Value& storage_class, const Copies& copies) {
  return Find(*copies.drivers, storage_class["provisioner"].AsString())["spec"]["storageCapacity"].AsBool();
}

class ClaimsFilter : public FilterState {
 public:
  ClaimsFilter(const PodInfo& pod, const ClusterState& cluster) : copies_(cluster.copies()) {
    const Copies& copies = cluster.copies();
    for (const Value& volume : pod.pod["spec"]["volumes"].items()) {
      const std::string name = api::ClaimOf(pod.pod, volume);
      if (name.empty()) continue;
      const Value& claim = ClaimCalled(name, pod, copies);
      problem_ = ProblemOf(pod.pod, volume, name, claim);
      if (!problem_.empty()) return;
      if (IsBound(claim)) {
        AddVolume(Find(*copies.volumes, claim["spec"]["volumeName"].AsString()));
      } else if (AwaitsNode(claim, copies)) {
        // A node that is gone can have been chosen.
        const NodeInfo* chosen = cluster.Find(claim["metadata"]["annotations"][kSelectedNode].str());
        awaiting_.push_back({claim,
                             Find(*copies.classes, api::StorageClassNameOf(claim).AsString()),
                             chosen == nullptr ? "" : chosen->name,
                             {}});
      } else {
        unbound_ = true;
      }
    }
    if (unbound_) problem_ = "pod has unbound immediate PersistentVolumeClaims";
    // The smallest get the smallest volumes.
    std::ranges::stable_sort(awaiting_, {}, [](const Awaiting& one) { return SizeOf(one.claim); });
    for (Awaiting& one : awaiting_) {
      for (const auto& [name, volume] : *copies.volumes) {
        if (!api::BestVolume({volume}, one.claim, Value()).is_null()) one.volumes.push_back(volume);
      }
    }
  }

  std::string Problem() const override { return problem_; }
  std::vector<std::string> Filter(const NodeInfo& node) const override {
    std::vector<std::string> reasons;
    const auto is_reached = [&](const Value& required) { return api::MatchesNodeSelector(required, node.node); };
    if (!std::ranges::all_of(places_, is_reached)) reasons.emplace_back(kConflict);
    if (const char* reason = WhyNotBound(node)) reasons.emplace_back(reason);
    if (is_lost_) reasons.emplace_back(kNoSuchVolume);
    return reasons;
  }

 private:
  void AddVolume(const Value& volume) {
    is_lost_ |= volume.is_null();
    const Value& required = volume["spec"]["nodeAffinity"]["required"];
    if (!required.is_null()) places_.push_back(required);
  }

  // Null where each claim that awaits a node can have a volume there.
  const char* WhyNotBound(const NodeInfo& node) const {
    std::set<std::string> taken;
    std::vector<const Awaiting*> to_make;
    for (const Awaiting& one : awaiting_) {
      if (!one.node.empty() && one.node != node.name) return kNoVolume;
      std::vector<Value> left;
      for (const Value& volume : one.volumes) {
        if (!taken.contains(volume["metadata"]["name"].str())) left.push_back(volume);
      }
      const Value best = one.node.empty() ? api::BestVolume(left, one.claim, node.node) : Value();
      if (best.is_null()) {
        to_make.push_back(&one);
      } else {
        taken.insert(best["metadata"]["name"].str());
      }
    }
    for (const Awaiting* one : to_make) {
      const Value& storage_class = one->storage_class;
      if (storage_class["provisioner"].AsString() == "kubernetes.io/no-provisioner") return kNoVolume;
      if (!AllowsTopology(storage_class, node)) return kNoVolume;
      if (TellsCapacity(storage_class, copies_) &&
          CapacityOn(node, storage_class, SizeOf(one->claim), copies_).is_null()) {
        return kNoRoom;
      }
    }
    return nullptr;
  }

  const Copies& copies_;
  std::string problem_;
  bool unbound_ = false;
  bool is_lost_ = false;       // a claim has a volume that does not exist
  std::vector<Value> places_;  // NodeSelectors of bound volumes
  std::vector<Awaiting> awaiting_;
};

// Prefers nodes that have more room left for the volumes that are to be made there.
class CapacityScore : public ScoreState {
 public:
  CapacityScore(std::vector<std::pair<Value, Quantity>> classes, const Copies& copies, const Shape& shape)
      : classes_(std::move(classes)), copies_(copies), shape_(shape) {}

  int64_t Score(const NodeInfo& node) const override {
    int64_t sum = 0;
    int64_t count = 0;
    for (const auto& [storage_class, size] : classes_) {
      const Value found = CapacityOn(node, storage_class, Quantity(), copies_);
      if (found.is_null()) continue;
      const int64_t all = Quantity::OrZero(found["capacity"]).Value();
      const int64_t used = size.Value();
      sum += OnShape(shape_, all == 0 || used > all ? 100 : used * 100 / all);
      ++count;
    }
    return count == 0 ? 0 : (2 * sum + count) / (2 * count);
  }

 private:
  std::vector<std::pair<Value, Quantity>> classes_;  // with what is to be made of each
  const Copies& copies_;
  const Shape& shape_;
};

class VolumeBinding : public Plugin {
 public:
  // VolumeBindingArgs.
  explicit VolumeBinding(const Value& args) : shape_(ShapeOf(args["shape"])) {
    if (shape_.empty()) shape_ = {{0, kMaxScore}, {100, 0}};
  }
  std::string_view name() const override { return "VolumeBinding"; }
  std::unique_ptr<FilterState> PrepareFilter(const PodInfo& pod, const ClusterState& cluster) const override {
    if (pod.claims.empty()) return nullptr;
    return std::make_unique<ClaimsFilter>(pod, cluster);
  }
  std::unique_ptr<ScoreState> PrepareScore(const PodInfo& pod, const ClusterState& cluster,
                                           const Nodes&) const override {
    const Copies& copies = cluster.copies();
    std::vector<std::pair<Value, Quantity>> classes;
    for (const std::string& name : pod.claims) {
      const Value& claim = ClaimCalled(name, pod, copies);
      const Value& storage_class = Find(*copies.classes, api::StorageClassNameOf(claim).AsString());
      if (!AwaitsNode(claim, copies) || !TellsCapacity(storage_class, copies)) continue;
      auto known = std::ranges::find_if(classes, [&](const auto& one) { return one.first == storage_class; });
      if (known == classes.end()) known = classes.insert(known, {storage_class, Quantity()});
      known->second += SizeOf(claim);
    }
    if (classes.empty()) return nullptr;
    return std::make_unique<CapacityScore>(std::move(classes), copies, shape_);
  }
  bool MayHelp(const PodInfo&, const Change& change) const override {
    if (change.kind != Change::Kind::kNode) return change.kind == Change::Kind::kStorage;
    return !change.now.is_null() &&
           (change.old.is_null() || !(change.old["metadata"]["labels"] == change.now["metadata"]["labels"]));
  }

 private:
  Shape shape_;
};

}  // namespace

Result<std::unique_ptr<Plugin>> MakeVolumeBinding(const Value& args) { return Made<VolumeBinding>(args); }

}  // namespace kp::scheduler
