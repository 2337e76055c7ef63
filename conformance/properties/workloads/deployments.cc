// The Deployment controller: the sizes of its ReplicaSets during rollouts, its history and its status.
#include <algorithm>
#include <map>

#include "conformance/properties/workloads/stage.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kSurge{
    "A rolling update scales the new ReplicaSet up as far as replicas and maxSurge allow, and no further.",
    "concepts/workloads/controllers/deployment/#max-surge",
    "2d51344bb5 f331cf2bc5 217adcc422 361eef59cd 56bbdee53d cd5a48467e 6f7d3afed1 6b910c1d50 c846f5997c 26ea4fc2bc "
    "c84cf2c561 e8c5070e7d e03926d316 798bb3f8a5"};
constexpr Rule kUnavailable{
    "A rolling update scales old ReplicaSets down as far as maxUnavailable allows, and no further.",
    "concepts/workloads/controllers/deployment/#max-unavailable",
    "9a7e228037 07bf5260f9 b63b6df15e d44028b18d 5284173698 fef0b757cd"};
constexpr Rule kRecreate{"With Recreate, the old pods are deleted at once, and new ones follow when they have ended.",
                         "concepts/workloads/controllers/deployment/#recreate-deployment", "1cdabc89e6 75661ca935"};
constexpr Rule kProportion{"Scaling during a rollout is spread over the ReplicaSets in proportion to their sizes.",
                           "concepts/workloads/controllers/deployment/#proportional-scaling",
                           "c53b8525bc ea669f2515 2c6e7bdcfe"};
constexpr Rule kPause{"A paused Deployment can be scaled, but no rollout begins or advances.",
                      "concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment",
                      "3fa25a6b6e 9768f524ee"};
constexpr Rule kRevisions{
    "Each template has one ReplicaSet. That of the current template has the highest revision and the change cause.",
    "concepts/workloads/controllers/deployment/#rolling-back-a-deployment",
    "3ac14722d6 7393bbd765 293c8e213d 7da4c54833 38d3facd62 ec13337fe4"};
constexpr Rule kCleanUp{"When a rollout is complete, the empty ReplicaSets beyond revisionHistoryLimit are deleted.",
                        "concepts/workloads/controllers/deployment/#clean-up-policy",
                        "f8fb28da59 fa348450c7 0ac4f74489 373a9e106c"};
constexpr Rule kDeploymentStatus{
    "The status counts the pods. Its conditions tell whether enough are available, and whether the rollout is "
    "complete.",
    "concepts/workloads/controllers/deployment/#deployment-status",
    "c3d1034d27 13079af2e2 811bd80a8f 820fd4c038 4a38c0241f 990bea2260 728e6e52bc e18c663b0a 1eb78f7ef9 613b19af92 "
    "57be5802cb be111e3b73 c5dbeb2ef1 8ab458dd7e"};
constexpr std::string_view kChangeCause = "kubernetes.io/change-cause";

Value DrawStrategy(Draw& draw) {
  if (draw.Flag("Recreate", 4)) return Obj({{"type", "Recreate"}});
  Value limits = Value::EmptyObject();
  draw.Set(limits, "maxSurge", {nullptr, 0, "0%", 1, 2, "10%", "50%", "100%"});
  std::vector<Value> unavailable = {nullptr, 1, 2, 9, "10%", "50%", "70%", "100%"};
  if (!limits.Has("maxSurge") || RoundedUp(limits["maxSurge"], 1) > 0) unavailable.insert(unavailable.end(), {0, "0%"});
  draw.Set(limits, "maxUnavailable", unavailable);
  Value strategy = Obj({{"rollingUpdate", limits}});
  draw.Set(strategy, "type", {nullptr, "RollingUpdate"});
  return strategy;
}

Value DrawDeploymentAction(Draw& draw) {
  return Obj(
      {{"do", draw.Pick("do", {"available", "available", "available", "update", "update", "update", "scale", "scale",
                               "pause", "unready", "ready", "Failed", "hold", "release", "delete", "history"})},
       {"number", draw.Between("number", 0, 6)}});
}

Value DrawDeployment(Draw& draw) {
  Value spec = Obj({{"strategy", draw.One("strategy", DrawStrategy)}});
  draw.Set(spec, "replicas", {nullptr, 2, 3, 3, 4, 4, 5, 0});
  draw.Set(spec, "minReadySeconds", {nullptr, kLongReadySeconds});
  if (spec.Has("minReadySeconds")) spec = spec.With("progressDeadlineSeconds", 2 * kLongReadySeconds);
  draw.Set(spec, "revisionHistoryLimit", {nullptr, 0, 1, 2});
  return Obj(
      {{"spec", spec},
       {"first pods", draw.Pick("first pods", {"Pending", "available", "available", "held", "held"})},
       {"actions", draw.List("actions", 1, 14, DrawDeploymentAction)},
       {"strategies", draw.Flag("changes its strategy", 4) ? draw.List("strategies", 3, 3, DrawStrategy) : Value()},
       {"completes", draw.Flag("completes")}});
}

int64_t SizeOf(const Value& set) { return set["spec"]["replicas"].AsInt(); }
int64_t Annotated(const Value& object, const std::string& key) {
  return ParseInt(object["metadata"]["annotations"]["deployment.kubernetes.io/" + key].AsString()).value_or(-1);
}

class DeploymentTrial {
 public:
  explicit DeploymentTrial(Trial& t) : t_(t) {}

  void Run(const Value& input) {
    asked_ = input["spec"];
    strategies_ = input["strategies"];
    const Value deployment = Workload(t_, "Deployment", "deployment", asked_, Obj({{"version", "0"}}));
    sent_ = t_.MustCreate(client::kDeployments, deployment.With({"metadata", "annotations", kChangeCause}, "0"));
    Settle();
    if (input["first pods"] != Value("Pending")) {
      for (const Value& pod : pods_) stage_.Report(pod, "available");
      Settle();
    }
    if (input["first pods"] == Value("held")) {
      stage_.Hold(Choose(pods_, 0, IsActive));
      Settle();
    }
    if (!strategies_.is_null()) Act("scale", 0);
    Act("update", 0);
    for (const Value& action : input["actions"].items()) Act(action["do"].str(), action["number"].AsInt());
    if (input["completes"].AsBool()) {
      if (IsPaused()) Act("pause", 0);
      while (Count(pods_, IsTerminating) > 0) Act("release", 0);
      for (int left = 20; left > 0 && !IsComplete(); --left) Act("available", 0);
      t_.Equal(kDeploymentStatus, "the rollout", IsComplete() ? "complete" : "incomplete", "complete");
    }
    ExpectColumns(t_, kDeploymentStatus, client::RefTo(client::kDeployments, sent_), [&](const Value& now) {
      return Obj({{"Ready", StatusText(now, "readyReplicas") + "/" + std::to_string(Replicas())},
                  {"Up-to-date", StatusText(now, "updatedReplicas")},
                  {"Available", StatusText(now, "availableReplicas")}});
    });
    stage_.Finish();
  }

 private:
  bool IsPaused() const { return sent_["spec"]["paused"].AsBool(); }
  bool Rolls() const { return asked_["strategy"]["type"] != Value("Recreate"); }
  int64_t Replicas() const { return asked_["replicas"].AsInt(1); }
  Value Limit(std::string_view name) const {
    const Value& limit = asked_["strategy"]["rollingUpdate"][name];
    return !Rolls() ? 0 : limit.is_null() ? "25%" : limit;
  }
  int64_t Most() const { return Replicas() == 0 ? 0 : Replicas() + RoundedUp(Limit("maxSurge"), Replicas()); }
  // maxUnavailable cannot be 0 if maxSurge is 0, so it is then not rounded down to 0.
  int64_t Least() const {
    const int64_t unavailable = RoundedDown(Limit("maxUnavailable"), Replicas());
    return std::max<int64_t>(Replicas() - std::max<int64_t>(unavailable, Rolls() && Most() == Replicas() ? 1 : 0), 0);
  }
  bool IsNew(const Value& object) const {
    return LabelOf(object, "version") == LabelOf(sent_["spec"]["template"], "version");
  }
  int64_t Available() const {
    return Count(pods_, [&](const Value& pod) { return IsAvailable(pod, asked_); });
  }
  int64_t NewAvailable() const {
    return Count(pods_, [&](const Value& pod) { return IsNew(pod) && IsAvailable(pod, asked_); });
  }
  int64_t OldRunning() const {
    return Count(pods_, [&](const Value& pod) { return !IsNew(pod) && !IsFinished(pod); });
  }
  Value NewSet() const {
    return Choose(sets_, 0, [&](const Value& set) { return IsNew(set); });
  }
  int64_t Total() const {
    int64_t total = 0;
    for (const Value& set : sets_) total += SizeOf(set);
    return total;
  }
  bool IsSaturated() const { return NewSet().At({"status", "availableReplicas"}).AsInt() == Replicas(); }
  bool IsComplete() const { return NewAvailable() == Replicas() && Count(pods_, IsActive) == Replicas(); }

  void Act(const std::string& what, int64_t number) {
    const auto is_unavailable = [&](const Value& pod) { return IsActive(pod) && !IsAvailable(pod, asked_); };
    if (what == "update") {
      const std::string version = std::to_string((ParseInt(cause_).value_or(0) + 1 + number % 3) % 4);
      cause_ = version;
      ++revisions_;
      sent_ = stage_.Edit(client::kDeployments, sent_,
                          VersionPatch(version).With({"metadata", "annotations", kChangeCause}, version));
    } else if (what == "history") {
      asked_ = asked_.With("revisionHistoryLimit", number % 3);
      sent_ = stage_.Edit(client::kDeployments, sent_, Value().With({"spec", "revisionHistoryLimit"}, number % 3));
    } else if (!strategies_.is_null() && (what == "scale" || what == "pause")) {
      // The text does not say by which strategy replicas are spread, so such a trial neither scales nor pauses.
      ChangeStrategy(strategies_[static_cast<size_t>(number % 3)]);
    } else if (what == "scale") {
      is_scaling_ = number != Replicas();
      asked_ = asked_.With("replicas", number);
      sent_ = stage_.Edit(client::kDeployments, sent_, Value().With({"spec", "replicas"}, number));
    } else if (what == "pause") {
      was_paused_ = true;
      sent_ = stage_.Edit(client::kDeployments, sent_, Value().With({"spec", "paused"}, !IsPaused()));
    } else if (what == "available") {
      stage_.Report(Choose(pods_, number, is_unavailable), what);
    } else {
      PlayPodEvent(stage_, pods_, what, number);
    }
    Settle();
  }

  // The text does not say what becomes of pods that only the former strategy allowed.
  void ChangeStrategy(const Value& strategy) {
    const Value before = asked_;
    const bool rolled = Rolls();
    const bool is_at_rest = IsComplete() && OldRunning() == 0;
    asked_ = asked_.With("strategy", strategy);
    if (!is_at_rest && (!rolled || !Rolls() || Total() > Most())) {
      asked_ = before;
      return;
    }
    t_.Step("change the strategy to " + api::ToJson(strategy));
    const Value patch = Arr({Obj({{"op", "replace"}, {"path", "/spec/strategy"}, {"value", strategy}})});
    sent_ = t_.MustPatch(client::kDeployments, NameOf(sent_), client::PatchType::kJson, patch);
  }

  void OnPod(const Value& before, const Value& after) {
    if (before.is_null() && !Rolls() && IsNew(after)) {
      t_.Equal(kRecreate, "the number of old pods when a new one is created", OldRunning(), 0,
               IsPaused() ? "paused-deployment-does-not-wait-to-recreate" : "");
    }
    // OnSet judges the scale-downs of a paused Deployment.
    if (IsPaused() && !is_scaling_) return;
    if (Rolls() && IsDeletion(before, after) && IsAvailable(before, asked_) && !stage_.IsDeletedByUser(before)) {
      const char* what = "the number of available pods after a deletion";
      if (is_scaling_ && full_sets_ > 1 && Available() <= Least()) {
        return stage_.Note(kUnavailable, what, std::to_string(Available() - 1), "at least " + std::to_string(Least()),
                           "scaling-during-a-rollout-ignores-max-unavailable");
      }
      t_.InRange(kUnavailable, what, Available() - 1, Least(), INT32_MAX);
    }
  }

  void OnSet(const Value& before, const Value& after) {
    if (IsDeletion(before, after)) return OnSetDeleted(before);
    if (after.is_null()) return;
    if (before.is_null()) {
      t_.Equal(kPause, "spec.paused when a ReplicaSet is created", IsPaused(), false);
      t_.Equal(kRevisions, "a created ReplicaSet", IsNew(after) && NewSet().is_null() ? "needed" : "surplus", "needed");
    }
    const int64_t size = SizeOf(after);
    const int64_t growth = size - SizeOf(before);
    const bool is_scaled = is_scaling_ && SizeOf(before) > 0 && Annotated(before, "desired-replicas") != Replicas() &&
                           Annotated(after, "desired-replicas") == Replicas();
    if (is_scaled && Rolls() && full_sets_ > 1 && settled_total_ == settled_most_) {
      if (Most() > settled_total_) ExpectFairGrowth(SizeOf(before), growth);
      const int64_t share = SizeOf(before) * Most();
      const int64_t slack = full_sets_ > 2 ? 1 : 0;
      t_.InRange(kProportion, "the size of a ReplicaSet that had " + std::to_string(SizeOf(before)), size,
                 share / settled_total_ - slack, (share + settled_total_ - 1) / settled_total_ + slack);
    }
    if (growth > 0) t_.InRange(kSurge, "the sum of the sizes after a scale-up", Total() + growth, 0, Most());
    if (growth > 0 && SizeOf(before) == 0 && Total() > 0 && (IsPaused() || !IsNew(after))) {
      t_.Equal(IsPaused() ? kPause : kProportion, "the size of a ReplicaSet that was empty", size, 0);
    }
    if (is_scaled || growth == 0) return;
    if (IsPaused()) {
      // The pods of a paused Deployment are balanced, and the old ones go when the new ones are enough.
      if (growth > 0 || is_scaling_ || was_saturated_ || IsSaturated()) return;
      return t_.Equal(kPause, "the size of a ReplicaSet while paused", size, SizeOf(before));
    }
    if (IsNew(after)) {
      t_.InRange(kSurge, "the size of the new ReplicaSet", size, std::min(SizeOf(before), Replicas()), Replicas());
    } else {
      t_.InRange(kSurge, "the size of an old ReplicaSet", size, 0, SizeOf(before));
      if (Rolls()) t_.Saw("rolled");
    }
  }

  void ExpectFairGrowth(int64_t size, int64_t growth) {
    for (const auto& [other_size, other_growth] : grown_) {
      t_.InRange(kProportion, "the growth of a ReplicaSet that had " + std::to_string(size), growth,
                 size > other_size ? other_growth : 0, size < other_size ? other_growth : INT32_MAX);
    }
    grown_.emplace(size, growth);
  }

  void OnSetDeleted(const Value& set) {
    const auto is_kept = [&](const Value& other) {
      return !IsNew(other) && Annotated(other, "revision") > Annotated(set, "revision");
    };
    t_.Equal(kCleanUp, "a deleted ReplicaSet", IsNew(set) || SizeOf(set) > 0 ? "in use" : "unused", "unused");
    t_.InRange(kCleanUp, "the number of old ReplicaSets that are newer than a deleted one", Count(sets_, is_kept),
               asked_["revisionHistoryLimit"].AsInt(10), INT32_MAX);
    if (Total() == Replicas() && IsSaturated()) return;
    const char* what = "the rollout when a ReplicaSet is deleted";
    if (!IsPaused()) t_.Equal(kCleanUp, what, "incomplete", "complete");
    stage_.Note(kCleanUp, what, "incomplete", "complete", "paused-deployment-loses-its-history-early");
  }

  void Settle() {
    stage_.Settle([this] {
      const Value deployment = deployments_.empty() ? Value() : deployments_[0];
      t_.Equal(kDeploymentStatus, "status.observedGeneration", deployment["status"]["observedGeneration"],
               sent_["metadata"]["generation"]);
      ExpectSizes();
      ExpectStatus(deployment);
    });
    is_scaling_ = false;
    grown_.clear();
    has_recreated_ |= !Rolls();
    was_saturated_ = IsSaturated();
    settled_total_ = Total();
    settled_most_ = Most();
    full_sets_ = Count(sets_, [](const Value& set) { return SizeOf(set) > 0; });
    if (IsComplete()) t_.Saw("complete");
  }

  void ExpectSizes() {
    for (const Value& set : sets_) {
      const auto is_own = [&](const Value& pod) {
        return IsActive(pod) && ControllerOf(pod)["uid"].str() == UidOf(set);
      };
      t_.Equal(kSurge, "the number of pods of " + NameOf(set), Count(pods_, is_own), SizeOf(set));
      t_.Equal(kRevisions, "the name of a ReplicaSet", NameOf(set),
               NameOf(sent_) + "-" + LabelOf(set, "pod-template-hash"));
      const std::string hash = LabelOf(set, "pod-template-hash");
      t_.Equal(kRevisions, "the hash in the selector and the template of a ReplicaSet",
               Arr({set["spec"]["selector"]["matchLabels"]["pod-template-hash"],
                    LabelOf(set["spec"]["template"], "pod-template-hash")}),
               Arr({hash, hash}));
    }
    const int64_t fresh = SizeOf(NewSet());
    const int64_t old = Total() - fresh;
    if (IsPaused()) {
      // The early clean-up may have taken the last ReplicaSet.
      if (is_scaling_ && !sets_.empty()) t_.InRange(kPause, "the sum of the sizes", Total(), Replicas(), Most());
      return;
    }
    if (!Rolls()) {
      t_.Equal(kRecreate, "the size of the old ReplicaSets", old, 0);
      if (OldRunning() > 0) return;
      t_.Equal(kRecreate, "the size of the new ReplicaSet", fresh, Replicas());
    } else {
      t_.Equal(kSurge, "the size of the new ReplicaSet", fresh, std::min(Replicas(), Most() - old));
      t_.InRange(kUnavailable, "the size of the old ReplicaSets", old, 0,
                 std::max<int64_t>(Least() - NewAvailable(), 0));
    }
    t_.Equal(kRevisions, "the change cause", NewSet()["metadata"]["annotations"][kChangeCause], cause_);
    for (const Value& set : sets_) {
      if (IsNew(set)) continue;
      t_.InRange(kRevisions, "an old revision", Annotated(set, "revision"), 1, Annotated(NewSet(), "revision") - 1);
    }
    // A template that is replaced before its rollout has begun gets no revision.
    if (!was_paused_ && !has_recreated_)
      t_.Equal(kRevisions, "the newest revision", Annotated(NewSet(), "revision"), revisions_);
    if (!IsComplete()) return;
    t_.InRange(kCleanUp, "the number of old ReplicaSets", std::ssize(sets_) - 1, 0,
               asked_["revisionHistoryLimit"].AsInt(10));
  }

  void ExpectStatus(const Value& deployment) {
    const Value& status = deployment["status"];
    const auto expect = [&](const std::string& field, int64_t count) {
      t_.Equal(kDeploymentStatus, "status." + field, status[field].AsInt(), count);
    };
    expect("replicas", Count(pods_, IsActive));
    expect("updatedReplicas", Count(pods_, [&](const Value& pod) { return IsActive(pod) && IsNew(pod); }));
    expect("readyReplicas", Count(pods_, [](const Value& pod) { return IsActive(pod) && IsReady(pod); }));
    expect("availableReplicas", Available());
    if (status.Has("terminatingReplicas")) expect("terminatingReplicas", Count(pods_, IsStopping));
    // The API reference describes it both as the unavailable pods and as those that full capacity still needs.
    t_.OneOf(kDeploymentStatus, "status.unavailableReplicas", status["unavailableReplicas"].AsInt(),
             {Total() - Available(), std::max<int64_t>(Replicas() - Available(), 0)});
    t_.Equal(kDeploymentStatus, "the condition Available", api::ConditionOf(deployment, "Available")["status"],
             Available() >= Least() ? "True" : "False");
    if (IsPaused() || (!Rolls() && OldRunning() > 0)) return;
    t_.Equal(kRevisions, "the revision", Annotated(deployment, "revision"), Annotated(NewSet(), "revision"));
    const Value& progress = api::ConditionOf(deployment, "Progressing");
    const bool is_reported = progress["reason"] == Value("NewReplicaSetAvailable");
    if (IsComplete() || !was_paused_) {
      t_.Equal(kDeploymentStatus, "the condition Progressing", progress["status"], "True");
      t_.OneOf(kDeploymentStatus, "its reason", progress["reason"],
               {"NewReplicaSetCreated", "FoundNewReplicaSet", "ReplicaSetUpdated", "NewReplicaSetAvailable"});
    }
    if (IsComplete() || Total() > SizeOf(NewSet())) {
      t_.Equal(kDeploymentStatus, "the use of the reason NewReplicaSetAvailable", is_reported, IsComplete());
    }
  }

  Trial& t_;
  Stage stage_{t_};
  const Objects& sets_ = stage_.Follow(client::kReplicaSets, std::bind_front(&DeploymentTrial::OnSet, this));
  const Objects& pods_ = stage_.Follow(client::kPods, std::bind_front(&DeploymentTrial::OnPod, this));
  const Objects& deployments_ = stage_.Follow(client::kDeployments);
  Value asked_;  // the spec without defaults
  Value sent_;   // the Deployment after the user's last write
  std::string cause_ = "0";
  Value strategies_;                       // null unless the trial changes its strategy
  std::multimap<int64_t, int64_t> grown_;  // the former sizes of the ReplicaSets that the last action has scaled up
  int64_t revisions_ = 1;
  bool is_scaling_ = false;
  bool was_paused_ = false;
  bool has_recreated_ = false;
  // These describe the state before the last action.
  bool was_saturated_ = false;
  int64_t settled_total_ = 0;
  int64_t settled_most_ = 0;
  int64_t full_sets_ = 0;
};

}  // namespace

BEHAVIOUR("properties/workloads/deployments") {
  CheckModel(t, {.generate = DrawDeployment,
                 .check = [](Trial& trial, const Value& input) { DeploymentTrial(trial).Run(input); },
                 .outcomes = {"rolled", "complete"},
                 .covers = {{client::kDeployments, "spec.strategy"}},
                 .trials = Trials(t, 58, 3),
                 .at_once = 4});
}

}  // namespace kp::conformance::workloads
