// The StatefulSet controller: the order in which it creates, deletes and updates pods, their claims, and its status.
#include <algorithm>
#include <map>

#include "conformance/guest/served_release.h"
#include "conformance/properties/workloads/stateful_set_inputs.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kOrder{
    "With OrderedReady, a pod is created or scaled away when its predecessors are available, and is scaled away after "
    "its successors. With Parallel, no pod waits for another. A finished pod is replaced.",
    "concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees",
    "4c01f0402b bab21c0859 a7779270ec 58c2622999 54575f5cb4 a56c9f5b5f 893e3ffa93 401f28adc1 a9b2157b1a"};
constexpr Rule kUpdate{
    "A rolling update replaces the outdated pods from the highest ordinal down to the partition, while fewer than "
    "maxUnavailable pods are unavailable. A percentage is rounded up. OnDelete replaces no pod.",
    "concepts/workloads/controllers/statefulset/#rolling-updates",
    "0dc3badc79 23b62d0037 0ec49f6e04 0591d2950e bcd0a89b7a 4da89e7e05 c91ac7f945 1534c8c4d9 21ce355115 49c5cc6bd2 "
    "364e18579d 84e2ff5503 91a2be470a"};
constexpr Rule kPodVersion{"A pod is created from the current template, but below the partition from the previous one.",
                           "concepts/workloads/controllers/statefulset/#partitions", "1c2801d938"};
constexpr Rule kIdentity{"A pod's name, hostname, labels and claims follow from its ordinal.",
                         "concepts/workloads/controllers/statefulset/#pod-identity",
                         "7dff09dfa8 45511cddb7 d73d806aa0 889d3d473b a657b129d3 08745c4fde 7accffbe94 ee68fdb43b "
                         "702f3803eb 488225d2b6 270b1c5563"};
constexpr Rule kRetention{
    "Claims are deleted with the StatefulSet or after a scale-down if its retention policy says so, and only then.",
    "concepts/workloads/controllers/statefulset/#persistentvolumeclaim-retention",
    "d9fa1e19e3 259e620c25 0f2bfe8d06 3c95cc442d 64fb90a9c5 d37cdb9bba"};
constexpr Rule kSetHistory{
    "Revisions are numbered in their order. Those in use are kept, and the newest others up to revisionHistoryLimit.",
    "concepts/workloads/controllers/statefulset/#managing-revision-history", "dddc666804 a410285888 aa30c8d1e6"};
constexpr Rule kSetStatus{"The status counts the pods, and currentRevision advances when an update is complete.",
                          "reference/kubernetes-api/workload-resources/stateful-set-v1/#StatefulSetStatus",
                          "9ed36bdcec 4454fae639 21bfa3564f 779b1530e7 779ccd0c0b bf950bfdab"};

// Of a pod or a claim.
int64_t OrdinalOf(const Value& object) {
  const std::string name = NameOf(object);
  return ParseInt(Split(name, '-').back()).value_or(-1);
}

std::string RevisionOf(const Value& pod) { return LabelOf(pod, "controller-revision-hash"); }

Value PodAt(const Objects& pods, int64_t ordinal) {
  return Choose(pods, 0, [&](const Value& pod) { return OrdinalOf(pod) == ordinal; });
}

class StatefulSetTrial {
 public:
  StatefulSetTrial(Trial& t, const std::set<std::string>& known_failures) : t_(t), known_failures_(known_failures) {}

  void Run(const Value& input) {
    asked_ = input["spec"];
    // The meaning of the type RollingUpdate without parameters has been observed only on 1.37.
    if (HasStockApiserver(t_) && ServedRelease(t_.cluster().ServerIdentity()).value_or(0) < 37 && Rolls()) {
      asked_ = asked_.Without({"updateStrategy", "type"});
    }
    templates_ = input["claims"];
    sent_ = t_.MustCreate(client::kStatefulSets, StatefulSetWithClaims(t_, asked_, templates_));
    Settle();
    if (input["first pods"] != Value("Pending")) Act("heal", 0);
    for (int i = 0; input["first pods"] == Value("held") && i < Count(pods_, IsActive); ++i) Act("hold", i);
    if (input["updates first"].AsBool()) Act("update", 0);
    for (const Value& action : input["actions"].items()) Act(action["do"].str(), action["number"].AsInt());
    for (int left = 4; input["completes"].AsBool() && left > 0; --left) {
      Act("release", 0);
      Act("heal", 0);
    }
    if (!claims_.empty()) DeleteSet();
    stage_.Finish();
  }

 private:
  int64_t Start() const { return asked_["ordinals"]["start"].AsInt(); }
  int64_t End() const { return Start() + asked_["replicas"].AsInt(1); }
  bool IsWanted(const Value& object) const { return Start() <= OrdinalOf(object) && OrdinalOf(object) < End(); }
  bool IsOrdered() const { return asked_["podManagementPolicy"] != Value("Parallel"); }
  bool Rolls() const { return asked_["updateStrategy"]["type"] != Value("OnDelete"); }
  int64_t Partition() const { return asked_["updateStrategy"]["rollingUpdate"]["partition"].AsInt(); }
  // Null where the server does not have the field.
  Value MaxUnavailable() const { return sent_.At({"spec", "updateStrategy", "rollingUpdate", "maxUnavailable"}); }
  bool Deletes(std::string_view when) const {
    return asked_["persistentVolumeClaimRetentionPolicy"][when] == Value("Delete");
  }
  std::string Version() const { return LabelOf(sent_["spec"]["template"], "version"); }
  bool IsOutdated(const Value& pod) const { return IsActive(pod) && LabelOf(pod, "version") != Version(); }
  // Missing and terminating pods count too.
  int64_t Unavailable(const Objects& pods, int64_t from, int64_t to) const {
    int64_t count = 0;
    for (int64_t ordinal = from; ordinal < to; ++ordinal) count += IsAvailable(PodAt(pods, ordinal), asked_) ? 0 : 1;
    return count;
  }

  void Change(api::Path path, const Value& value) {
    asked_ = asked_.With(path, value);
    sent_ = stage_.Edit(client::kStatefulSets, sent_, Obj({{"spec", Value().With(path, value)}}));
  }

  void Act(const std::string& what, int64_t number) {
    const auto is_unavailable = [&](const Value& pod) { return IsActive(pod) && !IsAvailable(pod, asked_); };
    // The text does not say what becomes of a claim whose pod is wanted again while it is being scaled away.
    const bool has_surplus = Count(pods_, [&](const Value& pod) { return !IsWanted(pod); }) > 0;
    const bool may_scale = !Deletes("whenScaled") || !has_surplus;
    if (what == "heal") {
      for (int left = 4; left > 0 && Count(pods_, is_unavailable) > 0; --left) Act("available", number);
      return;
    }
    if (what == "update") {
      const std::string version = std::to_string((ParseInt(Version()).value_or(0) + 1 + number % 3) % 4);
      sent_ = stage_.Edit(client::kStatefulSets, sent_, VersionPatch(version));
    } else if (what == "scale") {
      if (may_scale) Change({"replicas"}, number);
    } else if (what == "start") {
      if (may_scale) Change({"ordinals", "start"}, std::max<int64_t>(Start() + number - 2, 0));
    } else if (what == "partition") {
      if (Rolls()) Change({"updateStrategy", "rollingUpdate", "partition"}, number % 3);
    } else if (what == "whenDeleted") {
      Change({"persistentVolumeClaimRetentionPolicy", "whenDeleted"}, Deletes("whenDeleted") ? "Retain" : "Delete");
      has_new_policy_ = true;
    } else if (what == "whenScaled") {
      if (!has_surplus) Change({"persistentVolumeClaimRetentionPolicy", what}, Deletes(what) ? "Retain" : "Delete");
    } else if (what == "strategy") {
      const Value rolling = Obj({{"partition", 0}, {"maxUnavailable", std::max<int64_t>(number, 1)}});
      Change({"updateStrategy"}, Obj({{"type", number == 0 ? "OnDelete" : "RollingUpdate"},
                                      {"rollingUpdate", number == 0 ? Value() : rolling}}));
    } else if (what == "available") {
      stage_.Report(Choose(pods_, number, is_unavailable), what);
    } else {
      PlayPodEvent(stage_, pods_, what, number);
    }
    Settle();
  }

  // The reason why the controller may not delete the pod in a view of the pods, or "".
  std::string ObstacleToDeletion(const Objects& pods, const Value& pod) const {
    const int64_t ordinal = OrdinalOf(pod);
    // The status may count a new pod before it is in the controller's cache.
    const auto is_later_surplus = [&](const Value& other) {
      return !IsWanted(other) && OrdinalOf(other) > ordinal && other["status"]["phase"] != Value("Pending");
    };
    const auto is_later_outdated = [&](const Value& other) {
      return IsWanted(other) && OrdinalOf(other) > ordinal && IsOutdated(other);
    };
    const int64_t unavailable = Unavailable(pods, Start(), End());
    if (!IsWanted(pod) && !IsOrdered()) return "";
    if (!IsWanted(pod))
      return Count(pods, is_later_surplus) > 0 ? "a successor" : unavailable > 0 ? "an unavailable pod" : "";
    if (!Rolls() || !IsOutdated(pod) || ordinal < Partition()) return "that it needs no update";
    // With Parallel, the pods of one burst may go in any order, and a pod that is down anyway need not wait.
    if (!IsOrdered() && !IsAvailable(pod, asked_)) return "";
    if ((IsOrdered() || MaxUnavailable().is_null()) && Count(pods, is_later_outdated) > 0)
      return "an outdated successor";
    if (MaxUnavailable().is_null()) {
      return Unavailable(pods, IsOrdered() ? Start() : ordinal + 1, End()) > 0 ? "an unavailable pod" : "";
    }
    const int64_t most = std::max<int64_t>(RoundedUp(MaxUnavailable(), End() - Start()), 1);
    const int64_t ahead =
        Count(pods, [&](const Value& other) { return is_later_outdated(other) && IsAvailable(other, asked_); });
    return unavailable + ahead >= most ? "maxUnavailable" : "";
  }

  void OnPod(const Value& before, const Value& after) {
    if (is_deleted_) return;
    if (before.is_null()) return OnCreation(after);
    if (!IsDeletion(before, after) || stage_.IsDeletedByUser(before) || IsFinished(before)) return;
    const std::string obstacle =
        ObstacleToDeletion(confirmed_, before).empty() ? "" : ObstacleToDeletion(pods_, before);
    t_.Equal(IsWanted(before) ? kUpdate : kOrder, "the obstacle to the deletion of " + NameOf(before),
             obstacle.empty() ? "none" : obstacle, "none");
    t_.Saw("pod deleted");
    if (IsWanted(before)) return;
    if (Deletes("whenScaled")) scaled_away_.insert(OrdinalOf(before));
    const auto blocks = [&](const Value& pod) {
      return Start() <= OrdinalOf(pod) && OrdinalOf(pod) < OrdinalOf(before) && !IsReady(pod);
    };
    if (IsOrdered() && Count(pods_, blocks) > 0 && Count(confirmed_, blocks) > 0) {
      stage_.Note(kOrder, "the pod " + NameOf(before) + ", which has an unready predecessor,", "deleted", "kept",
                  "statefulset-scales-down-past-an-unready-pod");
    }
  }

  void OnCreation(const Value& pod) {
    const int64_t ordinal = OrdinalOf(pod);
    const std::string name = NameOf(sent_) + "-" + std::to_string(ordinal);
    t_.Saw("pod created");
    t_.InRange(kIdentity, "the ordinal of a new pod", ordinal, Start(), End() - 1);
    if (IsOrdered()) {
      t_.Equal(kOrder, "the number of unavailable predecessors of the new pod " + name,
               std::min(Unavailable(pods_, Start(), ordinal), Unavailable(confirmed_, Start(), ordinal)), 0);
    }
    t_.Equal(kIdentity, "the wrong field of " + name, WrongIdentity(pod, name, templates_), "none");
    scaled_away_.erase(ordinal);
    const bool is_held_back = Rolls() && ordinal < Start() + Partition() && Partition() > 0;
    Objects allowed = is_held_back ? previous_ : Objects();
    if (!is_held_back || ordinal >= Partition()) allowed.emplace_back(Version());
    t_.OneOf(kPodVersion, "the version of the new pod " + name, LabelOf(pod, "version"), allowed);
  }

  void OnClaim(const Value& before, const Value& after) {
    if (before.is_null()) {
      const Value pattern = ClaimTemplate(t_, NameOf(after).substr(0, 1));
      t_.Equal(kIdentity, "the wrong field of the claim " + NameOf(after), WrongField(after, pattern), "none");
    }
    if (!IsDeletion(before, after) || is_deleted_) return;
    t_.Equal(kRetention, "the deleted claim " + NameOf(before),
             Deletes("whenScaled") && !IsWanted(before) ? "scaled away" : "retained", "scaled away");
  }

  void OnRevision(const Value& before, const Value& after) {
    if (IsDeletion(before, after)) dropped_revision_ = std::max(dropped_revision_, before["revision"].AsInt());
  }

  void Settle() {
    const Value counts = Status().Without("observedGeneration");
    stage_.Settle([this] {
      t_.Equal(kSetStatus, "status.observedGeneration", Status()["observedGeneration"],
               sent_["metadata"]["generation"]);
      ExpectPods();
      ExpectClaims();
      ExpectStatus();
    });
    if (Status()["readyReplicas"] != counts["readyReplicas"] || Status()["replicas"] != counts["replicas"] ||
        Status()["availableReplicas"] != counts["availableReplicas"]) {
      confirmed_ = pods_;
    }
    // The controller's cache has its own status at the latest when it reports a newer generation.
    current_ = Status()["currentRevision"].str();
    if (generation_ != sent_["metadata"]["generation"]) previous_.clear();
    generation_ = sent_["metadata"]["generation"];
    previous_.emplace_back(VersionOfRevision(current_));
    versions_.insert(Version());
    dropped_revision_ = 0;
    NoteStalledUpdate();
  }

  Value Status() const { return sets_.empty() ? Value() : sets_[0]["status"]; }
  std::string VersionOfRevision(const std::string& name) const {
    return LabelOf(Choose(revisions_, 0, [&](const Value& each) { return NameOf(each) == name; }), "version");
  }
  // The outdated pods from an ordinal on, if the update has room for `most` unavailable pods.
  int64_t Due(int64_t from, int64_t most) const {
    const bool is_scaling = IsOrdered() && Count(pods_, [&](const Value& pod) { return !IsWanted(pod); }) > 0;
    const int64_t room = IsOrdered() ? 1 : std::max<int64_t>(most, 1);
    if (!Rolls() || is_scaling || Unavailable(pods_, Start(), End()) >= room) return 0;
    return Count(pods_, [&](const Value& pod) { return IsWanted(pod) && OrdinalOf(pod) >= from && IsOutdated(pod); });
  }

  void ExpectPods() {
    for (int64_t ordinal = Start(); ordinal < End(); ++ordinal) {
      if (IsOrdered() && Unavailable(pods_, Start(), ordinal) > 0) break;
      const Value pod = PodAt(pods_, ordinal);
      const char* state = pod.is_null() ? "missing" : IsFinished(pod) && !IsTerminating(pod) ? "finished" : "present";
      t_.Equal(kOrder, "the pod with the ordinal " + std::to_string(ordinal), state, "present");
    }
    for (const Value& pod : pods_) {
      const auto blocks = [&](const Value& other) {
        return !IsWanted(other) && other != pod && (OrdinalOf(other) > OrdinalOf(pod) || !IsAvailable(other, asked_));
      };
      if (IsWanted(pod) || (IsOrdered() && Unavailable(pods_, Start(), End()) + Count(pods_, blocks) > 0)) continue;
      t_.Equal(kOrder, "the surplus pod " + NameOf(pod), IsTerminating(pod) ? "deleted" : "kept", "deleted");
    }
    t_.Equal(kUpdate, "the number of pods that wait for their update without a reason",
             Due(Start() + Partition(), RoundedDown(MaxUnavailable(), End() - Start())), 0);
  }

  void NoteStalledUpdate() {
    if (Due(Start() + Partition(), RoundedUp(MaxUnavailable(), End() - Start())) > 0) {
      stage_.Note(kUpdate, "the update with maxUnavailable " + MaxUnavailable().str(), "waiting", "advancing",
                  "statefulset-rounds-max-unavailable-down");
    } else if (Due(Partition(), 1) > 0) {
      stage_.Note(kUpdate, "a pod whose ordinal is not below the partition", "outdated", "updated",
                  "statefulset-partition-counts-from-the-start-ordinal");
    }
  }

  bool IsOwnedBySet(const Value& claim) const {
    return std::ranges::any_of(claim["metadata"]["ownerReferences"].items(),
                               [&](const Value& owner) { return owner["uid"].str() == UidOf(sent_); });
  }

  void ExpectClaims() {
    for (const Value& pod : pods_) {
      const auto is_own = [&](const Value& claim) {
        return OrdinalOf(claim) == OrdinalOf(pod) && !IsTerminating(claim);
      };
      t_.Equal(kIdentity, "the number of claims of " + NameOf(pod), Count(claims_, is_own), templates_.size());
    }
    for (const Value& claim : claims_) {
      const bool has_pod = !PodAt(pods_, OrdinalOf(claim)).is_null();
      // A claim may also go if the user has deleted its surplus pod, and must then be gone before the next action.
      if (!has_pod && (scaled_away_.contains(OrdinalOf(claim)) || IsTerminating(claim) ||
                       claim["metadata"]["ownerReferences"].size() > (IsOwnedBySet(claim) ? 1U : 0U))) {
        t_.Equal(kRetention, "the claim " + NameOf(claim), "kept", "deleted");
      }
      if (!IsWanted(claim) || Unavailable(pods_, Start(), End()) > 0) continue;
      t_.Equal(kRetention, "the StatefulSet's ownership of " + NameOf(claim), IsOwnedBySet(claim),
               Deletes("whenDeleted"));
    }
  }

  void ExpectStatus() {
    const Value status = Status();
    // The text does not say whether terminating pods count.
    const auto expect = [&](const std::string& field, Predicate counts) {
      const int64_t least = Count(pods_, [&](const Value& pod) { return counts(pod) && !IsTerminating(pod); });
      t_.InRange(kSetStatus, "status." + field, status[field].AsInt(), least, Count(pods_, counts));
    };
    const std::string current = status["currentRevision"].str();
    const std::string update = status["updateRevision"].str();
    t_.Equal(kSetStatus, "status.replicas", status["replicas"].AsInt(), pods_.size());
    expect("readyReplicas", IsReady);
    expect("availableReplicas", [&](const Value& pod) {
      return IsAvailable(pod.Without({"metadata", "deletionTimestamp"}), asked_);
    });
    expect("updatedReplicas", [&](const Value& pod) { return LabelOf(pod, "version") == Version(); });
    expect("currentReplicas", [&](const Value& pod) { return RevisionOf(pod) == current; });
    t_.Equal(kSetStatus, "the version of status.updateRevision", VersionOfRevision(update), Version());
    const bool is_updated = Count(pods_, [&](const Value& pod) { return IsOutdated(pod); }) == 0;
    const bool is_complete =
        is_updated && Unavailable(pods_, Start(), End()) == 0 && std::ssize(pods_) == End() - Start();
    const bool must_advance =
        is_complete && (Rolls() || !known_failures_.contains("apps/statefulset/an-update-on-delete-completes"));
    t_.OneOf(kSetStatus, "status.currentRevision", current,
             {is_updated ? update : current_, must_advance || current_.empty() ? update : current_});
    ExpectHistory(current, update);
  }

  void ExpectHistory(const std::string& current, const std::string& update) {
    const int64_t newest =
        Choose(revisions_, 0, [&](const Value& each) { return NameOf(each) == update; })["revision"].AsInt();
    int64_t unused = 0;
    for (const Value& revision : revisions_) {
      const std::string name = NameOf(revision);
      if (name == update) continue;
      const bool is_used =
          name == current || Count(pods_, [&](const Value& pod) { return RevisionOf(pod) == name; }) > 0;
      unused += is_used ? 0 : 1;
      t_.InRange(kSetHistory, "the number of a kept earlier revision", revision["revision"].AsInt(),
                 is_used ? 1 : dropped_revision_, newest - 1);
    }
    const int64_t limit = asked_["revisionHistoryLimit"].AsInt(10);
    t_.InRange(kSetHistory, "the number of unused revisions", unused, 0, limit);
    t_.InRange(kSetHistory, "the number of revisions", std::ssize(revisions_),
               std::min(std::ssize(versions_), limit + 1), 4);
    for (const Value& pod : pods_) {
      t_.Equal(kSetHistory, "the version of a pod's revision", VersionOfRevision(RevisionOf(pod)),
               LabelOf(pod, "version"));
    }
    t_.Equal(kSetHistory, "the current revision", VersionOfRevision(current).empty() ? "missing" : "kept", "kept");
  }

  void DeleteSet() {
    const Objects before = claims_;
    is_deleted_ = true;
    t_.MustDelete(client::kStatefulSets, NameOf(sent_), {client::Propagation::kBackground});
    for (const Value& pod : pods_) stage_.Release(pod);
    stage_.Settle([&] {
      t_.Equal(kRetention, "the number of pods", pods_.size(), 0);
      t_.Equal(kRetention, "the number of claims that have an owner",
               Count(claims_, [](const Value& claim) { return !claim["metadata"]["ownerReferences"].empty(); }), 0);
    });
    for (const Value& claim : before) {
      // A surplus pod owns its claims instead of the StatefulSet.
      if (Deletes("whenScaled") && !IsWanted(claim)) continue;
      const bool is_kept = Count(claims_, [&](const Value& each) { return UidOf(each) == UidOf(claim); }) > 0;
      if (is_kept != Deletes("whenDeleted")) continue;
      const std::string what = "after the deletion of the StatefulSet, the claim " + NameOf(claim);
      const char* actual = is_kept ? "kept" : "deleted";
      const char* expected = is_kept ? "deleted" : "kept";
      if (!has_new_policy_) t_.Equal(kRetention, what, actual, expected);
      stage_.Note(kRetention, what, actual, expected, "statefulset-claims-keep-the-old-retention-policy");
    }
    for (const Value& claim : claims_) (void)t_.Delete(client::kPersistentVolumeClaims, NameOf(claim));
  }

  Trial& t_;
  const std::set<std::string>& known_failures_;
  Stage stage_{t_};
  const Objects& pods_ = stage_.Follow(client::kPods, std::bind_front(&StatefulSetTrial::OnPod, this));
  const Objects& claims_ =
      stage_.Follow(client::kPersistentVolumeClaims, std::bind_front(&StatefulSetTrial::OnClaim, this));
  const Objects& revisions_ =
      stage_.Follow(client::kControllerRevisions, std::bind_front(&StatefulSetTrial::OnRevision, this));
  const Objects& sets_ = stage_.Follow(client::kStatefulSets);
  Value asked_;  // the spec without defaults
  Value sent_;   // the StatefulSet after the user's last write
  Value templates_;
  Value generation_;
  Objects confirmed_;         // the pods when the status last showed that the controller had seen them
  std::string current_;       // status.currentRevision before the last action
  Objects previous_ = {"0"};  // the versions that the controller may take for that of currentRevision
  std::set<std::string> versions_;
  std::set<int64_t> scaled_away_;  // the ordinals whose claims must go with their pods
  int64_t dropped_revision_ = 0;   // the newest one that the last action has deleted
  bool has_new_policy_ = false;
  bool is_deleted_ = false;
};

}  // namespace

BEHAVIOUR("properties/workloads/stateful-sets") {
  const std::set<std::string> known_failures = KnownFailures(t);
  CheckModel(t, {.generate = DrawStatefulSet,
                 .check = [&](Trial& trial, const Value& input) { StatefulSetTrial(trial, known_failures).Run(input); },
                 .outcomes = {"pod created", "pod deleted"},
                 .covers = {{client::kStatefulSets, "spec.persistentVolumeClaimRetentionPolicy"},
                            {client::kStatefulSets, "spec.updateStrategy"}},
                 .trials = Trials(t, 62, 4),
                 .at_once = 6});
}

}  // namespace kp::conformance::workloads
