// Deletions in a small graph of ConfigMaps. One watch shows all of their states in order, also to the collector.
#include <algorithm>
#include <map>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr Rule kCollection{
    "An object is collected exactly if it has owners, and each of them is gone or is being deleted in the foreground.",
    "concepts/architecture/garbage-collection/#cascading-deletion",
    "ebb8448399 628696beeb 2966da4a3d b19a961bc1 e9a2b2e78e e29b9ef41e 9b844f84b1 80415739ba"};
constexpr Rule kPolicy{
    "Foreground and Orphan give an object their finalizer, and Background gives it none. The default is the policy "
    "whose finalizer the object has. A deletion in the foreground also deletes dependents in the foreground.",
    "reference/kubernetes-api/common-definitions/delete-options/"};
constexpr Rule kBlocking{
    "An owner that is deleted in the foreground waits exactly for the dependents that have blockOwnerDeletion.",
    "concepts/architecture/garbage-collection/#foreground-deletion",
    "dc2db93544 8b26eb5ee9 bf30ca0006 2a97c818f5 e2f5cd3b30 b40f22e40f b699c65712 f504663e97 820a9c2a16"};
constexpr Rule kOrphaning{"The policy Orphan releases all dependents of the owner, and then lets the owner go.",
                          "concepts/overview/working-with-objects/owners-dependents/#ownership-and-finalizers",
                          "e737c85901 06c7c536d6"};
constexpr Rule kFinalizers{"A deleted object stays, with its deletionTimestamp, exactly as long as it has finalizers.",
                           "concepts/overview/working-with-objects/finalizers/#how-finalizers-work"};

constexpr char kHold[] = "kubeproof.test/hold";
constexpr char kWaits[] = "foregroundDeletion";

// An object's owners are among the objects before it. Numbers wrap around, and low ones are likelier.
Value DrawDeletions(Draw& draw) {
  const auto reference = [](Draw& inner) {
    Value owner = Obj({{"back", inner.Pick("back", {0, 0, 1, 2})}});
    inner.Set(owner, "blockOwnerDeletion", {nullptr, true, true, true, false});
    return owner;
  };
  const auto object = [&](Draw& inner) {
    Value finalizers = inner.Flag("held") ? Arr({kHold}) : Arr({});
    if (inner.Flag("preset", 3)) finalizers = finalizers.Append(inner.Pick("finalizer", {"orphan", "orphan", kWaits}));
    return Obj({{"finalizers", finalizers}, {"owners", inner.List("owners", 1, 2, reference)}});
  };
  const auto action = [](Draw& inner) {
    return Obj(
        {{"verb", inner.Pick("verb", {"Background", "Background", "Foreground", "Foreground", "Foreground", "Orphan",
                                      "Orphan", "default", "release", "unlink", "unblock", "link", "link-stale"})},
         {"object", inner.Pick("object", {0, 0, 1, 1, 2, 2, 3, 4})},
         {"owner", inner.Between("owner", 0, 3)},
         {"hurries", inner.Flag("hurries", 4)}});
  };
  return Obj({{"objects", draw.List("objects", 2, 6, object)}, {"actions", draw.List("actions", 1, 13, action)}});
}

bool HasFinalizer(const Value& object, const Value& finalizer) {
  return std::ranges::count(object["metadata"]["finalizers"].items(), finalizer) > 0;
}
bool IsWaiting(const Value& object) { return IsTerminating(object) && HasFinalizer(object, kWaits); }
std::string PolicyOf(const Value& object) {
  return HasFinalizer(object, "orphan") ? "Orphan" : HasFinalizer(object, kWaits) ? "Foreground" : "Background";
}
api::View<Value> OwnersOf(const Value& object) { return object["metadata"]["ownerReferences"].items(); }
Value ReferenceFrom(const Value& object, const std::string& uid) {
  for (const Value& reference : OwnersOf(object)) {
    if (reference["uid"].str() == uid) return reference;
  }
  return nullptr;
}
Value ReferenceTo(const Value& owner, const std::string& uid) {
  return Obj({{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"name", NameOf(owner)}, {"uid", uid}});
}

class OwnerGraph {
 public:
  explicit OwnerGraph(Trial& t) : t_(t) {
    const Value list = t.Must(t.List(client::kConfigMaps, {"trial=" + t.prefix()}), "list ConfigMaps");
    watcher_ =
        t.Watch(client::kConfigMaps, {.label_selector = "trial=" + t.prefix(), .resource_version = VersionOf(list)});
  }

  void Add(const Value& drawn) {
    Value object = Labelled(std::to_string(created_.size())).With({"metadata", "finalizers"}, drawn["finalizers"]);
    for (const Value& owner : drawn["owners"].items()) {
      const auto back = static_cast<size_t>(owner["back"].AsInt());
      if (back >= created_.size()) continue;
      const Value& made = created_[created_.size() - 1 - back];
      if (!ReferenceFrom(object, UidOf(made)).is_null()) continue;
      Value reference = ReferenceTo(made, UidOf(made));
      if (owner.Has("blockOwnerDeletion"))
        reference = reference.With("blockOwnerDeletion", owner["blockOwnerDeletion"]);
      object = object.With({"metadata", "ownerReferences"}, object["metadata"]["ownerReferences"].Append(reference));
    }
    created_.push_back(t_.MustCreate(client::kConfigMaps, object));
    awaited_.emplace_back([this, uid = UidOf(created_.back())] { return facts_[uid].was_seen; });
  }

  void Act(const Value& action) {
    const std::string verb = action["verb"].str();
    const size_t index = static_cast<size_t>(action["object"].AsInt()) % created_.size();
    const std::string uid = UidOf(created_[index]);
    if (verb == "release") return Release(uid);
    // References change only while the collector has nothing to do.
    const bool edits = verb.starts_with("un") || verb.starts_with("link");
    if (edits || !action["hurries"].AsBool() || judged_ == 0) Settle();
    if (!live_.contains(uid)) return;
    if (!edits) return Delete(uid, verb);
    const Value object = live_[uid];
    const auto choice = static_cast<size_t>(action["owner"].AsInt());
    Value reference;
    if (verb.starts_with("un") && !OwnersOf(object).empty()) {
      reference = OwnersOf(object)[choice % OwnersOf(object).size()];
      reference = verb == "unlink" ? reference.With("$patch", "delete") : reference.With("blockOwnerDeletion", false);
    } else if (verb.starts_with("link") && index > 0 && !IsTerminating(object)) {
      const Value& owner = created_[choice % index];
      // A late dependent need not be noticed, and a further living owner could come too late to save the object.
      const bool is_living = verb == "link" && live_.contains(UidOf(owner));
      if (is_living && (IsTerminating(live_[UidOf(owner)]) || !OwnersOf(object).empty())) return;
      reference = ReferenceTo(owner, (verb == "link" ? "" : "stale-") + UidOf(owner));
    }
    if (reference.is_null()) return;
    facts_[uid].edited.insert(reference["uid"].str());
    const Context::ApiResult result = PatchMetadata(object, "ownerReferences", reference);
    if (!result.ok() || VersionOf(*result) == VersionOf(object)) return;
    awaited_.emplace_back(
        [this, uid, version = VersionOf(*result)] { return !live_.contains(uid) || versions_.contains(version); });
    Settle();
  }

  // The collector has seen all earlier changes when it deletes new garbage.
  void AwaitCollector() {
    const Value garbage = Labelled("garbage-" + std::to_string(judged_));
    const Value owners = Arr({ReferenceTo(Named(t_.Name("absent")), "absent-" + NameOf(garbage))});
    const Value made = t_.MustCreate(client::kConfigMaps, garbage.With({"metadata", "ownerReferences"}, owners));
    awaited_.emplace_back([this, uid = UidOf(made)] { return facts_[uid].was_seen; });
    Settle();
  }

  void Finish() {
    Settle();
    std::for_each(created_.rbegin(), created_.rend(), [&](const Value& made) {
      if (live_.contains(UidOf(made)) && IsTerminating(live_[UidOf(made)])) Release(UidOf(made));
    });
    AwaitCollector();
  }

 private:
  struct Facts {
    bool was_seen = false;
    bool has_waited = false;         // it has been deleted in the foreground
    bool was_garbage = false;        // before its deletion began
    bool was_shared = false;         // it has had several owners
    bool is_released = false;        // the trial has removed its finalizer
    std::set<std::string> policies;  // of the trial's deletions
    std::set<std::string> edited;    // the owners whose references the trial has written
  };

  Value Labelled(const std::string& stem) const {
    return WithLabels(ConfigMap(t_.Name(stem)), Obj({{"trial", t_.prefix()}}));
  }

  Context::ApiResult PatchMetadata(const Value& object, std::string_view list, const Value& item) {
    const Context::ApiResult result = t_.Patch(client::kConfigMaps, NameOf(object), client::PatchType::kStrategic,
                                               Obj({{"metadata", Obj({{list, Arr({item})}})}}));
    if (!result.ok() && result.error().code() != 404) t_.Must(result, "patch " + NameOf(object));
    return result;
  }

  void Release(const std::string& uid) {
    if (!live_.contains(uid) || !HasFinalizer(live_[uid], kHold)) return;
    facts_[uid].is_released = true;
    (void)PatchMetadata(live_[uid], "$deleteFromPrimitiveList/finalizers", kHold);
    awaited_.emplace_back([this, uid] { return !live_.contains(uid) || !HasFinalizer(live_[uid], kHold); });
  }

  void Delete(const std::string& uid, const std::string& policy) {
    using enum client::Propagation;
    facts_[uid].policies.insert(policy == "default" ? PolicyOf(live_[uid]) : policy);
    const auto propagation = policy == "default"      ? kDefault
                             : policy == "Orphan"     ? kOrphan
                             : policy == "Foreground" ? kForeground
                                                      : kBackground;
    const Context::ApiResult result = t_.Delete(client::kConfigMaps, NameOf(live_[uid]), {propagation});
    if (!result.ok() && result.error().code() != 404) t_.Must(result, "delete " + NameOf(live_[uid]));
    // A repeated deletion may give the object a finalizer.
    const std::string version = result.ok() && IsWaiting(*result) ? VersionOf(*result) : "";
    awaited_.emplace_back([this, uid, version] {
      return !live_.contains(uid) || (IsTerminating(live_[uid]) && (version.empty() || versions_.contains(version)));
    });
  }

  // With `ever`, an owner also counts if it was being deleted in the foreground earlier.
  bool IsGarbage(const Value& object, bool ever) {
    return !OwnersOf(object).empty() && std::ranges::all_of(OwnersOf(object), [&](const Value& reference) {
      const std::string uid = reference["uid"].str();
      return !live_.contains(uid) || (ever ? facts_[uid].has_waited : IsWaiting(live_[uid]));
    });
  }

  std::vector<Value> Dependents(const std::string& uid, bool only_blocking) const {
    std::vector<Value> dependents;
    for (const auto& [ignored, object] : live_) {
      const Value reference = ReferenceFrom(object, uid);
      if (only_blocking ? reference["blockOwnerDeletion"].AsBool() : !reference.is_null()) dependents.push_back(object);
    }
    return dependents;
  }

  void JudgeStartOfDeletion(const Value& before, const Value& after) {
    const Facts& facts = facts_[UidOf(before)];
    std::vector<Value> allowed(facts.policies.begin(), facts.policies.end());
    if (allowed.empty()) {
      t_.Equal(kCollection, "the ConfigMap " + NameOf(before), "deleted", facts.was_garbage ? "deleted" : "kept");
      if (std::ranges::count(created_, UidOf(before), UidOf) > 0) t_.Saw("collected");
    }
    if (facts.was_garbage) {
      const bool cascades = std::ranges::any_of(OwnersOf(before), [&](const Value& owner) {
        return live_.contains(owner["uid"].str()) && IsWaiting(live_[owner["uid"].str()]);
      });
      if (!cascades || Dependents(UidOf(before), false).empty() || PolicyOf(before) == "Orphan")
        allowed.emplace_back(PolicyOf(before));
      const auto has_waited = [&](const Value& made) { return facts_[UidOf(made)].has_waited; };
      if (std::ranges::any_of(created_, has_waited)) allowed.emplace_back("Foreground");
    }
    t_.OneOf(kPolicy, "the policy of the deletion of " + NameOf(before), PolicyOf(after), allowed);
  }

  void JudgeReferences(const Value& before, const Value& after) {
    for (const Value& reference : OwnersOf(before)) {
      const std::string uid = reference["uid"].str();
      const Value now = ReferenceFrom(after, uid);
      if (now == reference || facts_[UidOf(before)].edited.contains(uid)) continue;
      const std::string what = "the reference from " + NameOf(before) + " to " + reference["name"].str();
      if (!now.is_null()) {
        const bool has_waiting_dependent = std::ranges::any_of(created_, [&](const Value& made) {
          return facts_[UidOf(made)].has_waited &&
                 (facts_[UidOf(made)].edited.contains(UidOf(before)) || !ReferenceFrom(made, UidOf(before)).is_null());
        });
        const bool is_unblocked = has_waiting_dependent && now == reference.With("blockOwnerDeletion", false);
        t_.Equal(kBlocking, what, now, reference, is_unblocked ? "foreground-deletion-unblocks-a-chain" : "");
      }
      const bool is_orphaned = orphaning_.contains(uid);
      const bool is_obsolete = (!live_.contains(uid) || facts_[uid].has_waited) && facts_[UidOf(before)].was_shared;
      t_.Equal(kCollection, what, "removed", is_orphaned || is_obsolete ? "removed" : "kept");
      if (is_orphaned) t_.Saw("orphaned");
    }
  }

  // `after` is null if the object is gone.
  void Judge(const Value& before, const Value& after) {
    const std::string uid = UidOf(before);
    const std::string name = NameOf(before);
    const Facts& facts = facts_[uid];
    if (HasFinalizer(before, kHold) && !facts.is_released) {
      t_.Equal(kFinalizers, "the finalizer of " + name, HasFinalizer(after, kHold) ? "present" : "gone", "present");
    }
    if (!after.is_null()) JudgeReferences(before, after);
    if (!IsTerminating(before))
      return after.is_null() || IsTerminating(after) ? JudgeStartOfDeletion(before, after) : void();
    if (!after.is_null())
      t_.Equal(kFinalizers, "the ConfigMap " + name, IsTerminating(after) ? "terminating" : "alive", "terminating");
    // The text does not say which of two deletions with different policies prevails.
    const bool may_be_collected = facts.was_garbage || (facts.was_shared && IsGarbage(before, true));
    if (facts.policies.size() + (may_be_collected ? 1 : 0) > 1 || PolicyOf(after) == PolicyOf(before)) return;
    if (PolicyOf(before) == "Background") return;
    const bool waits = IsWaiting(before);
    t_.Equal(waits ? kBlocking : kOrphaning,
             "when " + name + " loses its finalizer, the number of dependents that hold it",
             Dependents(uid, waits).size(), 0);
  }

  void JudgeEvents() {
    if (watcher_->ended()) t_.Discard("the watch has ended: " + watcher_->end_status().ToString());
    for (; judged_ < watcher_->events().size(); ++judged_) {
      const WatchRecord event = watcher_->events()[judged_];
      const std::string uid = UidOf(event.object);
      const bool is_gone = event.type == client::EventType::kDeleted;
      if (live_.contains(uid)) Judge(live_[uid], is_gone ? Value() : event.object);
      live_[uid] = event.object;
      if (is_gone) live_.erase(uid);
      versions_.insert(VersionOf(event.object));
      for (const auto& [each, object] : live_) {
        Facts& facts = facts_[each];
        facts.was_seen = true;
        facts.has_waited |= IsWaiting(object);
        facts.was_shared |= OwnersOf(object).size() > 1;
        if (IsTerminating(object) && HasFinalizer(object, "orphan")) orphaning_.insert(each);
      }
      for (const auto& [each, object] : live_)
        facts_[each].was_garbage |= !IsTerminating(object) && IsGarbage(object, true);
    }
  }

  // The next thing that the cluster owes, with its rule.
  std::pair<std::string, const Rule*> Debt() {
    JudgeEvents();
    std::erase_if(awaited_, [](const std::function<bool()>& has_happened) { return has_happened(); });
    if (!awaited_.empty()) return {"the effect of a write", &kFinalizers};
    for (const auto& [uid, object] : live_) {
      if (!IsTerminating(object) && IsGarbage(object, false))
        return {"the deletion of " + NameOf(object), &kCollection};
    }
    for (const auto& [uid, object] : live_) {
      if (!IsTerminating(object)) continue;
      const std::string removal = "the removal of " + NameOf(object);
      if (object["metadata"]["finalizers"].empty()) return {removal, &kFinalizers};
      if (HasFinalizer(object, "orphan")) return {removal, &kOrphaning};
      if (IsWaiting(object) && std::ranges::none_of(Dependents(uid, true), IsTerminating)) return {removal, &kBlocking};
    }
    return {"nothing", &kCollection};
  }

  void Settle() {
    Rule rule = kCollection;
    const auto debt = [&] {
      const auto [what, its_rule] = Debt();
      rule = *its_rule;
      return Value(what);
    };
    t_.Becomes(rule, "the outstanding work", debt, "nothing");
    if (std::ranges::any_of(live_, [](const auto& entry) { return IsWaiting(entry.second); })) t_.Saw("blocked");
  }

  Trial& t_;
  std::unique_ptr<Watcher> watcher_;
  size_t judged_ = 0;
  std::vector<Value> created_;
  std::vector<std::function<bool()>> awaited_;  // whether the watch has shown each write of the trial
  std::set<std::string> versions_;              // that the watch has shown
  std::set<std::string> orphaning_;             // the owners that have been deleted with this policy
  std::map<std::string, Value> live_;           // by UID, as the watch shows them
  std::map<std::string, Facts> facts_;
};

void CheckDeletions(Trial& t, const Value& input) {
  OwnerGraph graph(t);
  for (const Value& object : input["objects"].items()) graph.Add(object);
  // After a broken watch, the collector learns of changes in any order.
  if (t.UnderFaults()) graph.AwaitCollector();
  for (const Value& action : input["actions"].items()) graph.Act(action);
  graph.Finish();
}

}  // namespace

BEHAVIOUR("properties/gc/deletion") {
  CheckModel(t, {.generate = DrawDeletions,
                 .check = CheckDeletions,
                 .outcomes = {"collected", "orphaned", "blocked"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 70 : 36});
}

}  // namespace kp::conformance
