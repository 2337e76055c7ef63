// The binding of claims to static PersistentVolumes. The volumes are retained, and belong to a CSI driver and to
// classes that do not exist, so nothing is provisioned and no disk is touched.
#include <algorithm>
#include <set>
#include <utility>

#include "conformance/guest/served_release.h"
#include "conformance/properties/present_objects.h"
#include "conformance/properties/storage/binding_inputs.h"
#include "conformance/trials/model.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/quantity.h"
#include "reference/base/kubernetes_version.h"

namespace kp::conformance::binding_model {
namespace {

using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;

constexpr Rule kBinds{
    "A claim is bound as soon as a volume matches it. Both then have the phase Bound, and name each other. A retained "
    "volume is Released when its claim has been deleted, and a deleted volume remains until then.",
    "concepts/storage/persistent-volumes/#binding",
    "3aac2197a8 f7502b2b96 f3d79e8e21 c12aa8efa1 d8f5891c8c 25a08bf4a3 514541f564 8623f3047d 86329fc5da 27acf14cc4 "
    "aa6429840e cf1fced0c2 581ad5a792 d8c62f85b5"};
constexpr Rule kMatches{
    "A claim gets only a volume with its class, volume mode, access modes, attributes class and selected labels, and "
    "with at least its size. Class, access modes and size are also checked for a volume that was chosen in advance.",
    "concepts/storage/persistent-volumes/#reserving-a-persistentvolume",
    "da98714815 58482e9aac 05d3f1621b 8dadb9d952 f2603ece97 f96b815dbc 06f41534ac e28d9f0c6b 6a05985917 c73a40a37b "
    "6b9067f043 e36a4820ea 474803a004 f655118e0e a4f4abb40a ea7fae4bc0 923734a3cc a8742364fa 41411c5ac2 1dc463e958 "
    "e39b4f3d14 b79c9e103d"};
constexpr Rule kExclusive{"A volume is bound to one claim, and is not available to another one after its release.",
                          "concepts/storage/persistent-volumes/#retain", "032cb7aac9 a616cbd053 9dd938ee02"};
constexpr Rule kStatus{"The status of a bound claim has the capacity, access modes and attributes class of its volume.",
                       "reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/",
                       "90dc46dd1d c8a88cb6eb"};
constexpr Rule kMarks{"Annotations show that a binding is complete, and which of its sides the controller has set.",
                      "reference/labels-annotations-taints/#pv-kubernetesioboundby-controller",
                      "9515a7b698 d2ff9ffb11 0653cbd83f"};
constexpr Rule kProtected{"A new volume or claim has the finalizer that protects it while it is in use.",
                          "reference/access-authn-authz/admission-controllers/#storageobjectinuseprotection"};
constexpr Rule kTransition{"A volume records the time of each change of its phase.",
                           "concepts/storage/persistent-volumes/#phase-transition-timestamp"};
constexpr Rule kLost{"A bound claim whose volume no longer exists has the phase Lost.",
                     "reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/", "2047929bae"};

class BindingTrial {
 public:
  explicit BindingTrial(Trial& t)
      : t_(t),
        volume_watch_(t.Watch(kPersistentVolumes, {"trial=" + t.prefix()})),
        claim_watch_(t.Watch(kPersistentVolumeClaims, {"trial=" + t.prefix()})) {}

  void Run(const Value& input) {
    AddVolume(input["base"]);
    for (const Value& volume : input["volumes"].items()) AddVolume(volume);
    Settle();
    // Claims that nothing matches come first, while all volumes are available. The last claim matches the first volume,
    // so a binding shows that the controller has seen them.
    std::vector<Value> claims;
    const Value all = input["claims"].Append(input["base"]);
    for (const Value& drawn : all.items()) {
      claims.push_back(ClaimObject(t_, t_.Name("c" + std::to_string(claims.size())), drawn));
    }
    std::stable_partition(claims.begin(), claims.end(), [&](const Value& claim) {
      const Value placed = claim.With({"metadata", "namespace"}, t_.ns());
      return std::ranges::none_of(volumes_, [&](const auto& each) { return Mismatch(placed, each.second[0]).empty(); });
    });
    for (const Value& claim : claims) AddClaim(claim);
    Settle();
    for (const Value& step : input["steps"].items()) Take(step, input["base"]);
    JudgeBindings(input["lose"].AsBool());
  }

 private:
  void AddVolume(const Value& drawn) {
    const std::string name = t_.Name("v" + std::to_string(volumes_.size()));
    volumes_[name] = {t_.MustCreate(kPersistentVolumes, VolumeObject(name, drawn))};
    ExpectFinalizer(volumes_[name][0], "kubernetes.io/pv-protection");
  }

  void ExpectFinalizer(const Value& object, const std::string& finalizer) {
    const bool has_it = std::ranges::count(object["metadata"]["finalizers"].items(), Value(finalizer)) > 0;
    t_.Equal(kProtected, finalizer + " on " + NameOf(object), has_it ? "set" : "absent", "set");
  }

  void AddClaim(const Value& claim) {
    const Value made = t_.MustCreate(kPersistentVolumeClaims, claim);
    ExpectFinalizer(made, "kubernetes.io/pvc-protection");
    claims_[UidOf(made)] = made;
    live_claims_[NameOf(made)] = claim;
  }

  void Take(const Value& step, const Value& base) {
    const std::string action = step["action"].str();
    if (action == "refit") return Refit(step);
    std::vector<Value> targets;
    for (const auto& [name, volume] : PresentObjects(t_, *volume_watch_)) {
      if (volume["status"]["phase"] == Value(action == "relabel" ? "Available" : "Bound")) targets.push_back(volume);
    }
    if (action == "add") {
      AddVolume(step["volume"]);
      return SettleNewVolume();
    }
    if (targets.empty()) return;
    if (IsSimulated()) t_.Sleep(1s);
    const Value target = targets[static_cast<size_t>(step["index"].AsInt()) % targets.size()];
    std::vector<Value>& versions = volumes_[NameOf(target)];
    if (action == "relabel") {
      return Edit(versions, WithLabels(Value(), Obj({{"a", step["labels"]["a"]}, {"b", step["labels"]["b"]}})));
    }
    if (action == "delete both") {
      t_.MustDelete(kPersistentVolumes, NameOf(target));
      t_.Equal(kBinds, "a bound volume after its deletion",
               t_.Get(kPersistentVolumes, NameOf(target)).ok() ? "present" : "gone", "present");
      deleted_volumes_.insert(NameOf(target));
    }
    const std::string name = target["spec"]["claimRef"]["name"].str();
    const Value claim = live_claims_[name];
    live_claims_.erase(name);
    t_.MustDelete(kPersistentVolumeClaims, name);
    Settle();
    t_.Saw("released");
    if (action == "reclaim") Reclaim(NameOf(target));
    if (action != "replace claim") return;
    AddClaim(claim);
    AddVolume(base);
    SettleNewVolume();
  }

  void Edit(std::vector<Value>& versions, const Value& patch) {
    t_.MustPatch(kPersistentVolumes, NameOf(versions[0]), client::PatchType::kMerge, patch);
    versions.push_back(api::ApplyMergePatch(versions.back(), patch));
    SettleNewVolume();
  }

  // Adds a volume that has one obstacle for a pending claim, and then removes the obstacle.
  void Refit(const Value& step) {
    for (const auto& [name, claim] : PresentObjects(t_, *claim_watch_)) {
      const Value& wanted = claim["spec"];
      if (claim["status"]["phase"] != Value("Pending") || wanted.Has("volumeName") || wanted.Has("selector")) continue;
      const Value& attributes = wanted["volumeAttributesClassName"];
      const Value fitting = Obj({{"size", wanted["resources"]["requests"]["storage"]},
                                 {"accessModes", wanted["accessModes"]},
                                 {"storageClassName", ClassOf(claim)},
                                 {"volumeMode", wanted["volumeMode"]},
                                 {"volumeAttributesClassName", attributes.str().empty() ? Value() : attributes},
                                 {"labels", Obj({{"trial", t_.prefix()}})}});
      const bool is_small = step["index"].AsInt() > 0;
      const std::string volume = t_.Name("v" + std::to_string(volumes_.size()));
      AddVolume(is_small ? fitting.With("size", "1") : fitting.With("storageClassName", t_.Name("other")));
      SettleNewVolume();
      const Value spec = Obj({{"capacity", wanted["resources"]["requests"]}, {"storageClassName", ClassOf(claim)}});
      return Edit(volumes_[volume], Obj({{"spec", spec}}));
    }
  }

  // An administrator makes a released volume available again by removing its claimRef.
  void Reclaim(const std::string& name) {
    const size_t seen = volume_watch_->events().size();
    t_.MustPatch(kPersistentVolumes, name, client::PatchType::kMerge, Yaml("{spec: {claimRef: null}}"));
    reclaimed_volumes_.insert(name);
    volumes_[name].push_back(volumes_[name].back().Without({"spec", "claimRef"}));
    const auto read = [&] {
      const std::vector<WatchRecord>& events = volume_watch_->events();
      return Value(
          std::any_of(events.begin() + static_cast<ptrdiff_t>(seen), events.end(), [&](const WatchRecord& event) {
            return NameOf(event.object) == name && event.object["status"]["phase"] != Value("Released");
          }));
    };
    t_.Becomes(kBinds, "whether " + name + " has left the phase Released", read, true);
    SettleNewVolume();
  }

  // The first thing that the controllers still have to do, or "none".
  std::string OpenTask() {
    std::map<std::string, Value> volumes = PresentObjects(t_, *volume_watch_);
    std::map<std::string, Value> claims = PresentObjects(t_, *claim_watch_);
    for (const auto& [name, claim] : claims) {
      if (!live_claims_.contains(name)) return "to remove " + name;
      const Value& volume = volumes[claim["spec"]["volumeName"].str()];
      const bool is_bound = volume["spec"]["claimRef"]["uid"].str() == UidOf(claim);
      const Value phase = is_bound ? "Bound" : "Pending";
      if (claim["status"]["phase"] != phase) return "to make " + name + " " + phase.str();
    }
    if (claims.size() < live_claims_.size()) return "to show all claims in a watch";
    for (const auto& [name, versions] : volumes_) {
      const Value& volume = volumes[name];
      if (deleted_volumes_.contains(name)) {
        if (volume.is_null()) continue;
        return "to remove " + name;
      }
      const Value& ref = volume["spec"]["claimRef"];
      const auto owner = claims.find(ref["name"].str());
      const bool has_owner = owner != claims.end() && ref["uid"].str() == UidOf(owner->second);
      const Value phase = has_owner ? "Bound" : ref.Has("uid") ? "Released" : "Available";
      if (volume["status"]["phase"] != phase) return "to make " + name + " " + phase.str();
      if (has_owner && owner->second["spec"]["volumeName"].str() != name) return "to complete the binding of " + name;
      for (const auto& [claim_name, claim] : claims) {
        const bool waits = claim["status"]["phase"] == Value("Pending") && phase == Value("Available");
        if (waits && Mismatch(claims_[UidOf(claim)], versions.back()).empty()) {
          return "to bind " + claim_name + ", which " + name + " matches";
        }
      }
    }
    return "none";
  }

  void Settle() {
    t_.Becomes(
        kBinds, "the controllers' open task", [&] { return Value(OpenTask()); }, "none");
  }

  // A real controller returns to a pending claim only every 15 seconds, or when the claim changes.
  void SettleNewVolume() {
    if (IsRemote(t_)) {
      const auto is_pending = [](const auto& each) { return each.second["status"]["phase"] == Value("Pending"); };
      t_.Eventually("all volumes have left the phase Pending", [&] {
        const std::map<std::string, Value> volumes = PresentObjects(t_, *volume_watch_);
        return volumes.size() + deleted_volumes_.size() == volumes_.size() && std::ranges::none_of(volumes, is_pending);
      });
      const Value nudge = Value().With({"metadata", "annotations", "kubeproof.test/nudge"}, t_.UniqueName("n"));
      for (const auto& claim : PresentObjects(t_, *claim_watch_)) {
        const auto matches = [&](const auto& each) { return Mismatch(claim.second, each.second.back()).empty(); };
        if (!is_pending(claim) || std::ranges::none_of(volumes_, matches)) continue;
        t_.MustPatch(kPersistentVolumeClaims, claim.first, client::PatchType::kMerge, nudge);
      }
    }
    Settle();
  }

  void JudgeTransitions() {
    std::map<std::string, Value> last;
    for (const WatchRecord& event : volume_watch_->events()) {
      const Value& status = event.object["status"];
      const Value before = std::exchange(last[NameOf(event.object)], status);
      const std::string what = "the time of the phase " + status["phase"].str() + " of " + NameOf(event.object);
      const Value& time = status["lastPhaseTransitionTime"];
      t_.Equal(kTransition, what, time.is_null() ? "absent" : "set", "set");
      if (status["phase"] == before["phase"]) t_.Equal(kTransition, what, time, before["lastPhaseTransitionTime"]);
      // Only the simulator pauses before each step, so that a release has a later time than the binding.
      if (!IsSimulated() || status["phase"] != Value("Released") || before["phase"] != Value("Bound")) continue;
      t_.Equal(kTransition, what, time.str() > before["lastPhaseTransitionTime"].str() ? "later" : time, "later");
    }
  }

  bool IsSimulated() { return t_.cluster().backend() == fixtures::Backend::kSim && !t_.UnderFaults(); }

  void LoseVolume() {
    for (const auto& [name, claim] : PresentObjects(t_, *claim_watch_)) {
      if (claim["status"]["phase"] != Value("Bound")) continue;
      const std::string volume = claim["spec"]["volumeName"].str();
      const std::string own = name;
      t_.MustDelete(kPersistentVolumes, volume);
      t_.MustPatch(kPersistentVolumes, volume, client::PatchType::kMerge, Yaml("{metadata: {finalizers: null}}"));
      const auto phase = [&] { return PresentObjects(t_, *claim_watch_)[own]["status"]["phase"]; };
      return t_.Becomes(kLost, "the phase of " + name, phase, "Lost");
    }
  }

  void JudgeBindings(bool loses_volume) {
    std::map<std::string, Value> bound;  // the claim of each volume
    for (const WatchRecord& event : claim_watch_->events()) {
      const Value& claim = event.object;
      if (claim["status"]["phase"] != Value("Bound")) continue;
      const std::string name = claim["spec"]["volumeName"].str();
      if (reclaimed_volumes_.contains(name)) continue;
      t_.Equal(kExclusive, "the UID of the claim of " + name, UidOf(claim),
               UidOf(bound.emplace(name, claim).first->second));
      t_.Equal(kMatches, "the volume " + name + " of " + NameOf(claim),
               volumes_.contains(name) ? "of the trial" : "foreign", "of the trial");
    }
    std::map<std::string, Value> volumes = PresentObjects(t_, *volume_watch_);
    for (const auto& [name, claim] : bound) {
      if (!deleted_volumes_.contains(name)) JudgeStatus(claim, volumes[name]);
    }
    if (bound.size() < claims_.size()) t_.Saw("left pending");
    JudgeTransitions();
    if (loses_volume) LoseVolume();
    // Reserved volumes come last, so that their known contradictions hide no other check.
    for (const bool is_reserved : {false, true}) {
      for (const auto& [name, claim] : bound) {
        if (volumes_[name][0]["spec"].Has("claimRef") == is_reserved) JudgePair(claims_[UidOf(claim)], volumes_[name]);
      }
    }
  }

  void JudgeStatus(const Value& claim, const Value& volume) {
    const std::string of = " of " + NameOf(claim);
    const Value& written = claims_[UidOf(claim)]["spec"];
    const Value& status = claim["status"];
    const auto bytes = [](const Value& part) { return api::Quantity::OrZero(part["capacity"]["storage"]).Value(); };
    t_.Equal(kExclusive, "spec.claimRef.uid of " + NameOf(volume), volume["spec"]["claimRef"]["uid"], UidOf(claim));
    t_.Equal(kStatus, "status.capacity" + of, bytes(status), bytes(volume["spec"]));
    if (ModesIn(status) != ModesIn(volume["spec"])) {
      t_.Equal(kStatus, "status.accessModes" + of, status["accessModes"], volume["spec"]["accessModes"]);
    }
    if (const std::string name = written["volumeAttributesClassName"].str();
        name == volume["spec"]["volumeAttributesClassName"].str()) {
      t_.Equal(kStatus, "the current attributes class" + of, status["currentVolumeAttributesClassName"].str(), name);
    }
    const auto expect_mark = [&](const Value& object, const std::string& key, bool is_due) {
      const bool is_set = object["metadata"]["annotations"].Has("pv.kubernetes.io/" + key);
      t_.Equal(kMarks, key + " on " + NameOf(object), is_set ? "set" : "absent", is_due ? "set" : "absent");
    };
    expect_mark(claim, "bind-completed", true);
    expect_mark(claim, "bound-by-controller", !written.Has("volumeName"));
    expect_mark(volume, "bound-by-controller", !volumes_[NameOf(volume)][0]["spec"].Has("claimRef"));
  }

  // The controller may have seen any version of the volume's labels.
  void JudgePair(const Value& claim, const std::vector<Value>& versions) {
    std::string mismatch;
    for (const Value& version : versions) {
      mismatch = Mismatch(claim, version);
      if (mismatch.empty() || mismatch == "unspecified") break;
    }
    const bool is_reserved = versions[0]["spec"].Has("claimRef");
    const bool is_named = claim["spec"].Has("volumeName");
    t_.Saw(is_reserved ? "bound by claimRef" : is_named ? "bound by volumeName" : "bound by matching");
    std::string_view known;
    if (is_reserved && is_named && mismatch != "claimRef" && mismatch != "volumeName") {
      known = "mutual-reservation-is-not-checked";
    } else if (is_reserved && mismatch == "class") {
      known = "reserved-volume-ignores-the-class";
    }
    t_.OneOf(kMatches, "the mismatch between " + NameOf(claim) + " and its volume " + NameOf(versions[0]),
             mismatch.empty() || mismatch == "unspecified" ? "none" : mismatch, {"none"}, known);
  }

  Trial& t_;
  std::unique_ptr<Watcher> volume_watch_;
  std::unique_ptr<Watcher> claim_watch_;
  std::map<std::string, std::vector<Value>> volumes_;  // by name: each version that the user has written
  std::set<std::string> deleted_volumes_;
  std::set<std::string> reclaimed_volumes_;
  std::map<std::string, Value> claims_;       // by UID: as created
  std::map<std::string, Value> live_claims_;  // by name: as sent
};

}  // namespace

BEHAVIOUR("properties/storage/binding") {
  // Before 1.34, the feature is off by default. 1.29.4 then drops the field from only one of the two kinds.
  const bool has_attributes = ServedRelease(t.cluster().ServerIdentity()).value_or(kNewestRelease) >= 34;
  // A real controller makes 20 requests a second, and needs about 20 for a trial.
  const bool is_simulated = t.cluster().backend() == fixtures::Backend::kSim;
  CheckModel(t, {.generate =
                     [&](Draw& draw) {
                       return has_attributes ? DrawBindings(draw) : WithoutAttributesClasses(DrawBindings(draw));
                     },
                 .check = [](Trial& trial, const Value& input) { BindingTrial(trial).Run(input); },
                 .outcomes = {"bound by matching", "left pending", "released"},
                 .covers = {{kPersistentVolumeClaims, "spec"}},
                 .trials = is_simulated ? 60 : 10,
                 .at_once = 12});
}

}  // namespace kp::conformance::binding_model
