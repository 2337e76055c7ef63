// The binding of claims to static PersistentVolumes. The volumes are retained, and belong to a CSI driver and to
// classes that do not exist, so nothing is provisioned and no disk is touched.
#include <algorithm>
#include <set>

#include "conformance/guest/served_release.h"
#include "conformance/properties/present_objects.h"
#include "conformance/properties/selected_labels.h"
#include "conformance/trials/model.h"
#include "reference/api/quantity.h"
#include "reference/base/kubernetes_version.h"

namespace kp::conformance {
namespace {

using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;

constexpr Rule kBinds{
    "A claim is bound as soon as a volume matches it. Both then have the phase Bound, and name each other. A retained "
    "volume is Released when its claim has been deleted, and a deleted volume remains until then.",
    "concepts/storage/persistent-volumes/#binding"};
constexpr Rule kMatches{
    "A claim gets only a volume with its class, volume mode, access modes, attributes class and selected labels, and "
    "with at least its size. Class, access modes and size are also checked for a volume that was chosen in advance.",
    "concepts/storage/persistent-volumes/#reserving-a-persistentvolume"};
constexpr Rule kExclusive{"A volume is bound to one claim, and is not available to another one after its release.",
                          "concepts/storage/persistent-volumes/#retain"};
constexpr Rule kStatus{"The status of a bound claim has the capacity, access modes and attributes class of its volume.",
                       "reference/kubernetes-api/config-and-storage-resources/persistent-volume-claim-v1/"};
constexpr Rule kMarks{"Annotations show that a binding is complete, and which of its sides the controller has set.",
                      "reference/labels-annotations-taints/#pv-kubernetesioboundby-controller"};
constexpr char kClassAnnotation[] = "volume.beta.kubernetes.io/storage-class";

// With a `base`, most fields are copied from it, so that claims and volumes differ in few of them.
Value DrawStorage(Draw& draw, const Value& base) {
  Value storage = base;
  const auto varies = [&](const std::string& name) { return base.is_null() || draw.Flag("other-" + name, 7); };
  const auto vary = [&](const std::string& name, const std::vector<Value>& options) {
    if (varies(name)) storage = storage.With(name, draw.Pick(name, options));
  };
  vary("size", {"1Gi", "1073741824", "1073741823", "1073741825", "1G", "2Gi"});
  vary("storageClassName", {"$T-a", "$T-ab"});
  vary("volumeMode", {nullptr, "Filesystem", "Block"});
  vary("volumeAttributesClassName", {nullptr, nullptr, "$T-gold", "$T-silver"});
  if (!varies("accessModes")) return storage;
  if (draw.Flag("ReadWriteOncePod", 5)) return storage.With("accessModes", Arr({"ReadWriteOncePod"}));
  return storage.With("accessModes", draw.Subset("accessModes", {"ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany"}, 1));
}

Value DrawVolumeLabels(Draw& draw) {
  Value labels = Obj({{"trial", "$T"}});
  for (const char* key : {"a", "b"}) draw.Set(labels, key, {nullptr, "x", "y"});
  return labels;
}

Value DrawVolume(Draw& draw, const Value& base) {
  Value volume = DrawStorage(draw, base).With("labels", draw.One("labels", DrawVolumeLabels));
  if (!draw.Flag("reserved", 3)) return volume;
  return volume.With("claimRef", Obj({{"name", draw.Pick("name", {"$T-c0", "$T-c1"})},
                                      {"namespace", draw.Pick("namespace", {"$NS", "$NS", "$NS", "$T-other"})}}));
}

Value DrawVolumeSelector(Draw& draw) {
  Value selector = Obj({{"matchExpressions", draw.List("matchExpressions", 0, 2, [](Draw& inner) {
                           const std::string op = inner.Text("operator", {"In", "NotIn", "Exists", "DoesNotExist"});
                           const Value expression = Obj({{"key", inner.Pick("key", {"a", "b"})}, {"operator", op}});
                           if (!op.ends_with("In")) return expression;
                           return expression.With("values", inner.Subset("values", {"x", "y"}, 1));
                         })}});
  draw.Set(selector, "matchLabels", {nullptr, nullptr, Yaml("{a: x}")});
  return selector;
}

Value DrawClaim(Draw& draw, const Value& base) {
  Value claim = DrawStorage(draw, base).With("selector", draw.Maybe("selector", DrawVolumeSelector));
  if (draw.Flag("names-a-volume", 3)) draw.Set(claim, "volumeName", {"$T-v0", "$T-v1", "$T-v1", "$T-v2"});
  if (claim["volumeAttributesClassName"].is_null() && draw.Flag("empty-attributes-class")) {
    claim = claim.With("volumeAttributesClassName", "");
  }
  return claim.With("class-in-annotation", draw.Flag("class-in-annotation", 8));
}

Value DrawBindings(Draw& draw) {
  const Value base = draw.One("base", [](Draw& inner) { return DrawStorage(inner, Value()); });
  const auto step = [&](Draw& inner) {
    const std::string action = inner.Text("action", {"delete claim", "replace claim", "delete both", "add", "relabel"});
    const Value drawn = Obj({{"action", action}, {"index", inner.Between("index", 0, 2)}});
    if (action == "add") return drawn.With("volume", DrawVolume(inner, base));
    return action == "relabel" ? drawn.With("labels", inner.One("labels", DrawVolumeLabels)) : drawn;
  };
  return Obj({{"base", base.With("labels", draw.One("labels", DrawVolumeLabels))},
              {"volumes", draw.List("volumes", 0, 3, [&](Draw& inner) { return DrawVolume(inner, base); })},
              {"claims", draw.List("claims", 1, 7, [&](Draw& inner) { return DrawClaim(inner, base); })},
              {"steps", draw.List("steps", 0, 2, step)}});
}

Value SpecOfStorage(const Value& drawn) {
  Value spec;
  for (const api::Member& member : drawn.members()) {
    if (!member.value.is_null()) spec = spec.With(member.key.text(), member.value);
  }
  return spec.Without("size").Without("labels").Without("class-in-annotation");
}

Value VolumeObject(const std::string& name, const Value& drawn) {
  const Value csi = Obj({{"driver", "none.kubeproof.test"}, {"volumeHandle", name}});
  const Value spec = SpecOfStorage(drawn).With({"capacity", "storage"}, drawn["size"]).With("csi", csi);
  return WithLabels(Named(name), drawn["labels"]).With("spec", spec.With("persistentVolumeReclaimPolicy", "Retain"));
}

Value ClaimObject(Trial& t, const std::string& name, const Value& drawn) {
  const Value spec = SpecOfStorage(drawn).With({"resources", "requests", "storage"}, drawn["size"]);
  const Value claim = WithLabels(Named(name), Obj({{"trial", t.prefix()}})).With("spec", spec);
  if (!drawn["class-in-annotation"].AsBool()) return claim;
  // The selector keeps the claim from other volumes and from provisioners, even if a cluster ignores the annotation.
  return claim.Without({"spec", "storageClassName"})
      .With({"metadata", "annotations", kClassAnnotation}, drawn["storageClassName"])
      .With({"spec", "selector", "matchLabels", "trial"}, t.prefix());
}

std::set<std::string> ModesIn(const Value& part) {
  std::set<std::string> modes;
  for (const Value& mode : part["accessModes"].items()) modes.insert(mode.str());
  return modes;
}

// The first reason against a pair, or "". Both are as the user wrote them. The text leaves open whether labels and
// attributes classes matter to a pair that was chosen in advance, so these reasons are then "unspecified".
std::string Mismatch(const Value& claim, const Value& volume) {
  const Value& wanted = claim["spec"];
  const Value& offered = volume["spec"];
  const Value& reserved = offered["claimRef"];
  if (!reserved.is_null() &&
      (reserved["name"].str() != NameOf(claim) || reserved["namespace"] != claim["metadata"]["namespace"])) {
    return "claimRef";
  }
  if (wanted.Has("volumeName") && wanted["volumeName"].str() != NameOf(volume)) return "volumeName";
  if (wanted["volumeMode"].AsString("Filesystem") != offered["volumeMode"].AsString("Filesystem")) return "volumeMode";
  const auto size = api::Quantity::OrZero;
  if (size(offered["capacity"]["storage"]) < size(wanted["resources"]["requests"]["storage"])) return "size";
  if (!std::ranges::includes(ModesIn(offered), ModesIn(wanted))) return "accessModes";
  const Value& annotated = claim["metadata"]["annotations"][kClassAnnotation];
  if (offered["storageClassName"] != (annotated.is_null() ? wanted["storageClassName"] : annotated)) return "class";
  const bool is_chosen = wanted.Has("volumeName") || !reserved.is_null();
  if (!AreSelectedLabels(volume["metadata"]["labels"], wanted["selector"])) return is_chosen ? "unspecified" : "labels";
  if (wanted["volumeAttributesClassName"].str() == offered["volumeAttributesClassName"].str()) return "";
  return is_chosen ? "unspecified" : "attributes class";
}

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
    JudgeBindings();
  }

 private:
  void AddVolume(const Value& drawn) {
    const std::string name = t_.Name("v" + std::to_string(volumes_.size()));
    volumes_[name] = {t_.MustCreate(kPersistentVolumes, VolumeObject(name, drawn))};
  }

  void AddClaim(const Value& claim) {
    const Value made = t_.MustCreate(kPersistentVolumeClaims, claim);
    claims_[UidOf(made)] = made;
    live_claims_[NameOf(made)] = claim;
  }

  void Take(const Value& step, const Value& base) {
    const std::string action = step["action"].str();
    std::vector<Value> targets;
    for (const auto& [name, volume] : PresentObjects(t_, *volume_watch_)) {
      if (volume["status"]["phase"] == Value(action == "relabel" ? "Available" : "Bound")) targets.push_back(volume);
    }
    if (action == "add") {
      AddVolume(step["volume"]);
      return SettleNewVolume();
    }
    if (targets.empty()) return;
    const Value target = targets[static_cast<size_t>(step["index"].AsInt()) % targets.size()];
    std::vector<Value>& versions = volumes_[NameOf(target)];
    if (action == "relabel") {
      const Value labels = Obj({{"a", step["labels"]["a"]}, {"b", step["labels"]["b"]}});
      t_.MustPatch(kPersistentVolumes, NameOf(target), client::PatchType::kMerge, WithLabels(Value(), labels));
      versions.push_back(versions[0].With({"metadata", "labels"}, step["labels"]));
      return SettleNewVolume();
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
    if (action != "replace claim") return;
    AddClaim(claim);
    AddVolume(base);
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

  void JudgeBindings() {
    std::map<std::string, Value> bound;  // the claim of each volume
    for (const WatchRecord& event : claim_watch_->events()) {
      const Value& claim = event.object;
      if (claim["status"]["phase"] != Value("Bound")) continue;
      const std::string name = claim["spec"]["volumeName"].str();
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
  std::map<std::string, Value> claims_;       // by UID: as created
  std::map<std::string, Value> live_claims_;  // by name: as sent
};

Value WithoutAttributesClasses(const Value& input) {
  Value rest = input.is_object() ? input.Without("volumeAttributesClassName") : input;
  for (size_t i = 0; i < input.items().size(); ++i) rest = rest.WithItem(i, WithoutAttributesClasses(input[i]));
  for (const api::Member& member : input.members()) {
    if (rest.Has(member.key.text())) rest = rest.With(member.key.text(), WithoutAttributesClasses(member.value));
  }
  return rest;
}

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
                 .trials = is_simulated ? 80 : 12,
                 .at_once = 12});
}

}  // namespace kp::conformance
