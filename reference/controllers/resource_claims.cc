// Claims for devices: pods get those that templates describe, and devices that nobody uses any more become free.
// Source: kubernetes pkg/controller/resourceclaim/controller.go.
#include <algorithm>
#include <map>
#include <set>

#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::Obj;
using api::PodView;
using api::Value;
using client::kPods;
using client::kResourceClaims;
using client::kResourceClaimTemplates;

constexpr std::string_view kPodClaim = "resource.kubernetes.io/pod-claim-name";
constexpr std::string_view kInUse = "resource.kubernetes.io/delete-protection";
// The rest of a name is for a hyphen and five random characters.
constexpr size_t kLongestStem = 57;
// Source: k8s.io/api/resource/v1, ResourceClaimReservedForMaxSize.
constexpr size_t kMostUsers = 256;

std::string StemOf(std::string_view pod, std::string_view claim) {
  const std::string stem = std::string(pod) + "-" + std::string(claim) + "-";
  if (stem.size() <= kLongestStem) return stem;
  // Both lose the same share.
  const auto shortened = [&](std::string_view name) {
    return std::string(name.substr(0, name.size() * kLongestStem / stem.size()));
  };
  return shortened(pod) + "-" + shortened(claim);
}

Value ClaimFor(const PodView& pod, const Value& wanted, const Value& like) {
  const std::string_view name = wanted["name"].AsString();
  const Value& spec = like["spec"];
  const Value owner = api::OwnerReference::ToController(pod.object()).ToValue();
  Value meta = Obj({{"generateName", StemOf(pod.Name(), name)},
                    {"namespace", pod.Namespace()},
                    {"ownerReferences", api::Arr({owner.Without("blockOwnerDeletion")})}});
  if (!spec["metadata"]["labels"].empty()) meta = meta.With("labels", spec["metadata"]["labels"]);
  const Value& notes = spec["metadata"]["annotations"];
  meta = meta.With("annotations", (notes.is_null() ? Value::EmptyObject() : notes).With(kPodClaim, name));
  return Obj(
      {{"apiVersion", "resource.k8s.io/v1"}, {"kind", "ResourceClaim"}, {"metadata", meta}, {"spec", spec["spec"]}});
}

bool HasTemplates(const PodView& pod) {
  return std::ranges::any_of(pod.Spec()["resourceClaims"].items(),
                             [](const Value& claim) { return claim.Has("resourceClaimTemplateName"); });
}

class PodClaims : public Controller {
 public:
  std::string_view name() const override { return "resourceclaim"; }
  std::vector<Watch> watches() const override {
    return {{kPods, WakePod}, {kResourceClaims, WakePodsOfClaim}, {kResourceClaimTemplates, WakeWaiting}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const PodView pod(view.Get(kPods, key));
    if (pod.IsAbsent() || pod.IsBeingDeleted() || pod.HasEnded()) return plan;
    const std::vector<Value> owned = view.ControlledBy(kResourceClaims, pod.Uid());
    std::map<std::string, std::string> names;
    for (const Value& known : pod.PodStatus()["resourceClaimStatuses"].items())
      names[known["name"].str()] = known["resourceClaimName"].str();
    const std::map<std::string, std::string> before = names;
    for (const Value& wanted : pod.Spec()["resourceClaims"].items()) {
      if (!wanted.Has("resourceClaimTemplateName")) continue;
      const std::string name = wanted["name"].str();
      if (names.contains(name) && names[name].empty()) continue;  // the status says that the pod needs no claim
      const auto is_it = [&](const Value& claim) { return MetadataView(claim).Annotation(kPodClaim) == name; };
      const auto found = std::ranges::find_if(owned, is_it);
      if (found != owned.end()) {
        names[name] = MetadataView(*found).Name();
      } else {
        Make(view, pod, wanted, plan);
      }
    }
    if (names != before) plan.writes.push_back(Tell(pod, names));
    if (!pod.NodeName().empty()) Reserve(view, pod, names, plan);
    return plan;
  }

 private:
  static void Make(const ClusterView& view, const PodView& pod, const Value& wanted, Plan& plan) {
    const std::string ns(pod.Namespace());
    const std::string like = wanted["resourceClaimTemplateName"].str();
    const std::string about = "PodResourceClaim " + wanted["name"].str() + ": ";
    const Value& found = view.Get(kResourceClaimTemplates, ns, like);
    if (found.is_null()) {
      return plan.Record(pod.object(), "Warning", "FailedResourceClaimCreation",
                         about + "resource claim template " + Quote(like) + ": resourceclaimtemplate.resource.k8s.io " +
                             Quote(like) + " not found");
    }
    Write write = Write::Create({kResourceClaims, ns, "", ""}, ClaimFor(pod, wanted, found));
    write.refusal =
        EventNote{pod.object(), "Warning", "FailedResourceClaimCreation", about + "create ResourceClaim: {why}"};
    plan.writes.push_back(std::move(write));
  }

  // The scheduler never sees a pod that is created with a nodeName, and its kubelet waits for the reservations.
  static void Reserve(const ClusterView& view, const PodView& pod, std::map<std::string, std::string> generated,
                      Plan& plan) {
    std::set<std::string> seen;
    for (const Value& wanted : pod.Spec()["resourceClaims"].items()) {
      const bool is_shared = wanted.Has("resourceClaimName");
      const std::string name = is_shared ? wanted["resourceClaimName"].str() : generated[wanted["name"].str()];
      const MetadataView claim(view.Get(kResourceClaims, pod.Namespace(), name));
      const Value& status = claim.object()["status"];
      if (!status.Has("allocation") || claim.IsBeingDeleted() || !(is_shared || claim.IsControlledBy(pod.Uid())))
        continue;
      const Value& users = status["reservedFor"];
      const auto is_pod = [&](const Value& user) { return user["uid"].AsString() == pod.Uid(); };
      if (std::ranges::any_of(users.items(), is_pod) || users.size() >= kMostUsers || !seen.insert(name).second)
        continue;
      const Value user = Obj({{"resource", "pods"}, {"name", pod.Name()}, {"uid", pod.Uid()}});
      plan.SetStatus(kResourceClaims, claim.object(), status.With("reservedFor", users.Append(user)));
    }
  }

  static Write Tell(const PodView& pod, const std::map<std::string, std::string>& names) {
    std::vector<Value> statuses;
    for (const auto& [name, claim] : names) {
      if (!claim.empty()) statuses.push_back(Obj({{"name", name}, {"resourceClaimName", claim}}));
    }
    const Value status = Obj({{"resourceClaimStatuses", Value::Array(std::move(statuses))}});
    return Write::Patch(client::RefTo(kPods, pod.object(), "status"), client::PatchType::kStrategic,
                        Obj({{"metadata", Obj({{"uid", pod.Uid()}})}, {"status", status}}));
  }

  static void WakePod(const Change& change, const ClusterView&, Keys& keys) {
    if (!PodView(change.now).Spec()["resourceClaims"].empty()) keys.insert(client::KeyOf(change.now));
  }
  static void WakePodsOfClaim(const Change& change, const ClusterView& view, Keys& keys) {
    const Value& claim = change.object();
    const ClusterView::Place* owner = view.Find(MetadataView(claim).ControllerUid());
    if (owner != nullptr && owner->resource == kPods) keys.insert(owner->key);
    // A pod can get its reservation when the claim is allocated, or when a full list of users shrinks.
    const Value& before = change.old["status"];
    const bool was_open = before.Has("allocation") && before["reservedFor"].size() < kMostUsers;
    if (!change.now["status"].Has("allocation") ||
        (was_open && change.old["metadata"]["uid"] == claim["metadata"]["uid"]))
      return;
    const auto is_it = [&](const Value& wanted) { return wanted["resourceClaimName"] == claim["metadata"]["name"]; };
    for (const PodView& pod : view.List<PodView>(kPods, MetadataView(claim).Namespace())) {
      if (std::ranges::any_of(pod.Spec()["resourceClaims"].items(), is_it)) keys.insert(client::KeyOf(pod.object()));
    }
  }
  static void WakeWaiting(const Change& change, const ClusterView& view, Keys& keys) {
    if (!change.old.is_null()) return;
    for (const PodView& pod : view.List<PodView>(kPods, MetadataView(change.now).Namespace())) {
      if (HasTemplates(pod)) keys.insert(client::KeyOf(pod.object()));
    }
  }
};

// What is reserved for pods that need it no more is given back. A claim whose last user has gone is no longer
// allocated: the next one may be anywhere.
class ClaimRelease : public Controller {
 public:
  std::string_view name() const override { return "resourceclaim-release"; }
  std::vector<Watch> watches() const override { return {{kResourceClaims, WakeItself}, {kPods, WakeClaims}}; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    Plan plan;
    const MetadataView claim(view.Get(kResourceClaims, key));
    if (claim.IsAbsent()) return plan;
    const Value& status = claim.object()["status"];
    std::vector<Value> left;
    for (const Value& user : status["reservedFor"].items()) {
      if (!IsDone(view, claim.Namespace(), user, plan)) left.push_back(user);
    }
    const bool released = left.size() < status["reservedFor"].size();
    const bool unused = left.empty() && (released || claim.IsBeingDeleted());
    Value now = status;
    if (released) now = left.empty() ? now.Without("reservedFor") : now.With("reservedFor", Value::Array(left));
    if (unused) now = now.Without("allocation");
    if (unused) now = now.Without("devices");
    plan.SetStatus(kResourceClaims, claim.object(), now);
    for (Write& write : plan.writes) write.is_decisive = write.may_be_overtaken = true;
    if (unused && claim.HasFinalizer(kInUse)) plan.writes.push_back(Unprotect(claim));
    if (left.empty() && !claim.IsBeingDeleted() && WasMadeForOneThatIsDone(view, claim))
      plan.writes.push_back(Write::DeleteThis(kResourceClaims, claim.object()));
    return plan;
  }

 private:
  // Removes the finalizer, unless the scheduler has allocated the claim again meanwhile.
  static Write Unprotect(const MetadataView& claim) {
    const auto finalizers = claim.Metadata()["finalizers"].items();
    const auto index = std::ranges::find(finalizers, Value(kInUse)) - finalizers.begin();
    const std::string path = "/metadata/finalizers/" + std::to_string(index);
    const auto test = [](std::string_view at, const Value& value) {
      return Obj({{"op", "test"}, {"path", at}, {"value", value}});
    };
    return Write::Patch(client::RefTo(kResourceClaims, claim.object()), client::PatchType::kJson,
                        api::Arr({test("/metadata/uid", claim.Uid()), test("/status", Value::EmptyObject()),
                                  test(path, kInUse), Obj({{"op", "remove"}, {"path", path}})}));
  }

  // Deleted before it had a node, or ended.
  static bool NeedsNothing(const PodView& pod) {
    return pod.HasEnded() || (pod.IsBeingDeleted() && pod.NodeName().empty());
  }

  static bool IsDone(const ClusterView& view, std::string_view ns, const Value& user, Plan& plan) {
    if (user["resource"].AsString() != "pods" || !user["apiGroup"].empty()) return false;
    const PodView pod(view.Get(kPods, ns, user["name"].AsString()));
    if (pod.Uid() == user["uid"].AsString()) return NeedsNothing(pod);
    // The copy may not have it yet.
    plan.guards.emplace_back(ObjectIsAbsent{{kPods, std::string(ns), user["name"].str(), ""}, user["uid"].str()});
    return true;
  }

  static bool WasMadeForOneThatIsDone(const ClusterView& view, const MetadataView& claim) {
    const ClusterView::Place* owner = view.Find(claim.ControllerUid());
    return owner != nullptr && owner->resource == kPods && NeedsNothing(PodView(view.Get(kPods, owner->key)));
  }

  static void WakeClaims(const Change& change, const ClusterView& view, Keys& keys) {
    const PodView pod(change.object());
    if (pod.Spec()["resourceClaims"].empty()) return;
    for (const Value& wanted : pod.Spec()["resourceClaims"].items()) {
      if (wanted.Has("resourceClaimName"))
        keys.insert(client::MakeKey(pod.Namespace(), wanted["resourceClaimName"].AsString()));
    }
    for (const Value& claim : view.ControlledBy(kResourceClaims, pod.Uid())) keys.insert(client::KeyOf(claim));
  }
};

}  // namespace

std::unique_ptr<Controller> MakePodClaims(const ControllerOptions&) { return std::make_unique<PodClaims>(); }
std::unique_ptr<Controller> MakeClaimRelease(const ControllerOptions&) { return std::make_unique<ClaimRelease>(); }

}  // namespace kp::controllers
