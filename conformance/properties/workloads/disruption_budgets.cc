// The status of PodDisruptionBudgets, and the answers to evictions.
#include <algorithm>
#include <map>

#include "conformance/properties/workloads/stage.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kBudgetStatus{
    "A budget counts its ready pods as healthy. Percentages refer to the scale of their controllers and are rounded "
    "up. It allows as many disruptions as it has healthy pods beyond the desired number.",
    "tasks/run-application/configure-pdb/#specifying-a-poddisruptionbudget",
    "c864779456 ad67638c8a 11202c9af9 4a835711a6 bf0293a918 b641eb10b0 cf4f32f583 bd639e7ad6 1a6a1d3f83 5ae767cb8e "
    "96a2f48fe1 da61fc22fb 0041c24c61 5770cf8f82 3bb8835f6e eaa1af279c f52cf6b07f a71b6acbad 73de4f8448"};
constexpr Rule kEviction{
    "A healthy pod can be evicted while its budget allows a disruption, an unhealthy one if the policy is AlwaysAllow "
    "or the budget is met, and a pod that is not running always. A running pod with several budgets cannot.",
    "tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy",
    "f4cd8dcd37 04af676b17 469bab33d6 61be980a52 167aba6ee9 6923a91512 f74fd9521d 4a12232ca5 ae8d9c8430 7df8612de6 "
    "a43f1747ab a377b6e040 c53a7b3d7d 80f8933009 5c4b1d0be5 c26f2e9098 20d30d5d2c eb472ada29 bba2efd000"};
constexpr Rule kEvicted{"An eviction deletes the pod and gives it the condition DisruptionTarget.",
                        "concepts/workloads/pods/disruptions/#pod-disruption-conditions", "32596ad2ab"};

Value DrawBudget(Draw& draw) {
  const std::string field = draw.Text("field", {"minAvailable", "maxUnavailable"});
  Value spec = Obj({{field, draw.Pick(field, {1, 0, 2, 3, "0%", "1%", "34%", "50%", "67%", "100%"})}});
  draw.Set(spec, "unhealthyPodEvictionPolicy", {nullptr, "IfHealthyBudget", "AlwaysAllow"});
  return spec;
}

Value DrawPodState(Draw& draw) {
  return draw.Pick("state", {"ready", "ready", "ready", "ready", "ready", "unready", "unready", "Pending"});
}

Value DrawOwner(Draw& draw) {
  return Obj({{"kind", draw.Pick("kind", {"Pod", "ReplicaSet", "Deployment", "StatefulSet", "ReplicationController"})},
              {"rolls", draw.Flag("rolls")},
              {"group", draw.Pick("group", {"a", "a", "b"})},
              {"replicas", draw.Between("replicas", 1, 3)}});
}

Value DrawBudgetAction(Draw& draw) {
  return Obj({{"do", draw.Pick("do", {"ready", "ready", "unready", "Failed", "Succeeded", "delete", "edit", "evict",
                                      "scale", "scale"})},
              {"replicas", draw.Between("replicas", 0, 4)},
              {"number", draw.Between("number", 0, 5)},
              {"budget", draw.One("budget", DrawBudget)}});
}

// The budgets of a trial select different pods until its last step, because the status of only one budget follows a
// pod that has several.
Value DrawBudgets(Draw& draw) {
  return Obj({{"owners", draw.List("owners", 1, 3, DrawOwner)},
              {"states", draw.List("states", 6, 6, DrawPodState)},
              {"selects", draw.Pick("selects", {Arr({"a"}), Arr({"all"}), Arr({"a", "b"}), Arr({"all", "nothing"})})},
              {"budgets", draw.List("budgets", 2, 2, DrawBudget)},
              {"actions", draw.List("actions", 1, 5, DrawBudgetAction)},
              {"overlap", draw.Flag("overlap", 3) ? draw.One("overlapping", DrawBudget) : Value()}});
}

bool IsHealthy(const Value& pod) { return IsActive(pod) && IsReady(pod); }

class BudgetTrial {
 public:
  explicit BudgetTrial(Trial& t) : t_(t) {}

  void Run(const Value& input) {
    for (const Value& owner : input["owners"].items()) CreateOwner(owner);
    Settle();
    StartRollouts();
    for (size_t i = 0; i < pods_.size(); ++i) {
      const Value& state = input["states"][i % 6];
      if (state != Value("Pending")) stage_.Report(pods_[i], state.AsString());
    }
    Settle();
    for (size_t i = 0; i < input["selects"].size(); ++i) CreateBudget(input["budgets"][i], input["selects"][i].str());
    Probe();
    for (const Value& action : input["actions"].items()) {
      Act(action);
      Probe();
    }
    if (!input["overlap"].is_null()) {
      overlap_ = "a";
      t_.MustCreate(client::kPodDisruptionBudgets,
                    Named(t_.Name("overlap")).With("spec", input["overlap"].With("selector", SelectorOf(overlap_))));
      Probe();
      t_.MustDelete(client::kPodDisruptionBudgets, t_.Name("overlap"));
      overlap_ = "none";
      Probe();
    }
    ExpectColumns(t_, kBudgetStatus, client::RefTo(client::kPodDisruptionBudgets, sent_[0]), [](const Value& budget) {
      const auto text = [](const Value& limit) {
        return limit.is_int() ? std::to_string(limit.AsInt()) : std::string(limit.AsString("N/A"));
      };
      return Obj({{"Min Available", text(budget["spec"]["minAvailable"])},
                  {"Max Unavailable", text(budget["spec"]["maxUnavailable"])},
                  {"Allowed Disruptions", StatusText(budget, "disruptionsAllowed")}});
    });
    stage_.Finish();
  }

 private:
  Value SelectorOf(const std::string& group) const {
    const Value own = Obj({{"matchLabels", Obj({{"trial", t_.prefix()}})}});
    if (group == "all") return own;
    return own.With("matchExpressions", Arr({Obj({{"key", "group"}, {"operator", "In"}, {"values", Arr({group})}})}));
  }
  static bool Selects(const Value& budget, const Value& pod) {
    return LabelOf(budget, "selects") == "all" || LabelOf(budget, "selects") == LabelOf(pod, "group");
  }

  void CreateOwner(const Value& owner) {
    const std::string name = "owner" + std::to_string(owners_.size());
    const std::string kind = owner["kind"].str();
    owners_[name] = owner;
    const Value workload = Workload(t_, kind, name, Obj({{"replicas", owner["replicas"]}}),
                                    Obj({{"owner", name}, {"group", owner["group"]}}));
    for (int i = 0; kind == "Pod" && i < owner["replicas"].AsInt(); ++i) {
      t_.MustCreate(client::kPods,
                    workload["spec"]["template"].With({"metadata", "name"}, t_.Name(name + "-" + std::to_string(i))));
    }
    if (kind == "ReplicaSet") t_.MustCreate(client::kReplicaSets, workload);
    if (kind == "Deployment") t_.MustCreate(client::kDeployments, workload);
    if (kind == "ReplicationController") t_.MustCreate(client::kReplicationControllers, workload);
    // It has fewer pods than its scale while one of them is not ready.
    if (kind == "StatefulSet") t_.MustCreate(client::kStatefulSets, workload.With({"spec", "serviceName"}, "service"));
  }

  // No pod becomes available, so each rollout stops with one more pod, in a second ReplicaSet.
  void StartRollouts() {
    for (auto& [name, owner] : owners_) {
      if (owner["kind"] != Value("Deployment") || !owner["rolls"].AsBool()) continue;
      owner = owner.With("surge", 1);
      stage_.Edit(client::kDeployments, Named(t_.Name(name)),
                  Yaml("{spec: {minReadySeconds: 3600, progressDeadlineSeconds: 7200, template: {metadata: {labels: "
                       "{version: '1'}}}, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}"));
    }
    Settle();
  }

  void CreateBudget(const Value& spec, const std::string& group) {
    const Value budget = WithLabels(Named(t_.Name(group)), Obj({{"trial", t_.prefix()}, {"selects", group}}));
    sent_.push_back(
        t_.MustCreate(client::kPodDisruptionBudgets,
                      budget.With("spec", group == "nothing" ? spec : spec.With("selector", SelectorOf(group)))));
  }

  void Act(const Value& action) {
    const std::string what = action["do"].str();
    const Value pod = Choose(pods_, action["number"], IsActive);
    if (what == "evict") return EvictAll();
    if (what == "scale") return Rescale(action["number"].AsInt(), action["replicas"].AsInt());
    if (what == "edit") {
      Value spec = action["budget"];
      for (const char* key : {"minAvailable", "maxUnavailable", "unhealthyPodEvictionPolicy"}) {
        spec = spec.With(key, spec[key]);
      }
      sent_[0] = stage_.Edit(client::kPodDisruptionBudgets, sent_[0], Obj({{"spec", spec}}));
    } else if (what == "delete") {
      if (action["number"].AsInt() % 2 == 0) stage_.Hold(pod);
      stage_.Delete(pod);
    } else {
      stage_.Report(pod, what);
    }
  }

  void Rescale(int64_t number, int64_t replicas) {
    const std::string name = "owner" + std::to_string(number % std::ssize(owners_));
    Value& owner = owners_[name];
    const std::string kind = owner["kind"].str();
    if (kind == "Pod" || owner.Has("surge")) return;
    // Nothing would show whether a StatefulSet with an unready pod is still going to remove one.
    if (kind == "StatefulSet") replicas = std::max(replicas, owner["replicas"].AsInt() + 1);
    owner = owner.With("replicas", replicas);
    const client::Resource resource = ResourceOfKind(kind);
    const Value scaled = stage_.Edit(resource, Named(t_.Name(name)), Value().With({"spec", "replicas"}, replicas));
    if (kind != "StatefulSet" || t_.cluster().backend() == fixtures::Backend::kSim) return;
    // A StatefulSet may keep its pods, and the text does not say how soon a budget then follows its scale. Real
    // controllers are therefore given a change of a pod.
    t_.EventuallyObject(resource, NameOf(scaled), "its controller has seen the scale", [&](const Value& now) {
      return now["status"]["observedGeneration"].AsInt() >= scaled["metadata"]["generation"].AsInt();
    });
    (void)t_.Patch(client::kPods, NameOf(scaled) + "-0", client::PatchType::kMerge,
                   Value().With({"metadata", "annotations", "kubeproof.test/scale"}, std::to_string(replicas)));
  }

  // The sum of the scales of the controllers of a budget's pods; -1 if one of the pods has no controller.
  int64_t Scale(const Value& budget) const {
    int64_t scale = 0;
    for (const auto& entry : owners_) {
      const auto is_own = [&](const Value& pod) {
        return Selects(budget, pod) && LabelOf(pod, "owner") == entry.first;
      };
      if (Count(pods_, is_own) == 0) continue;
      if (entry.second["kind"] == Value("Pod")) return -1;
      scale += entry.second["replicas"].AsInt();
    }
    return scale;
  }
  bool IsSupported(const Value& budget) const { return budget["spec"]["minAvailable"].is_int() || Scale(budget) >= 0; }
  Value Watched(const Value& budget) const {
    return Choose(budgets_, 0, [&](const Value& each) { return NameOf(each) == NameOf(budget); });
  }

  void OnBudget(const Value& before, const Value& after) {
    if (after["status"]["disruptedPods"].size() <= before["status"]["disruptedPods"].size()) return;
    t_.Equal(kBudgetStatus, "status.disruptionsAllowed after an eviction",
             after["status"]["disruptionsAllowed"].AsInt(), before["status"]["disruptionsAllowed"].AsInt() - 1);
  }

  void Settle() {
    stage_.Settle([this] {
      for (const auto& entry : owners_) {
        const auto is_own = [&](const Value& pod) { return LabelOf(pod, "owner") == entry.first; };
        const int64_t active = Count(pods_, [&](const Value& pod) { return is_own(pod) && IsActive(pod); });
        const auto blocks = [&](const Value& pod) {
          return is_own(pod) && (IsTerminating(pod) || (IsActive(pod) && !IsReady(pod)));
        };
        const bool may_wait = entry.second["kind"] == Value("StatefulSet") && Count(pods_, blocks) > 0;
        if (entry.second["kind"] == Value("Pod") || may_wait) continue;
        t_.Equal(kBudgetStatus, "the number of pods of " + entry.first, active,
                 entry.second["replicas"].AsInt() + entry.second["surge"].AsInt());
      }
      for (const Value& budget : sent_) ExpectStatus(budget);
    });
  }

  void ExpectStatus(const Value& budget) {
    const Value watched = Watched(budget);
    const Value& status = watched["status"];
    const Value& spec = budget["spec"];
    const auto expect = [&](const std::string& field, int64_t count) {
      t_.Equal(kBudgetStatus, "status." + field + " of " + NameOf(budget), status[field].AsInt(), count);
    };
    expect("observedGeneration", budget["metadata"]["generation"].AsInt());
    if (!IsSupported(budget)) return;
    const int64_t healthy = Count(pods_, [&](const Value& pod) { return Selects(budget, pod) && IsHealthy(pod); });
    const int64_t scale = Scale(budget);
    const int64_t desired = spec.Has("minAvailable")
                                ? RoundedUp(spec["minAvailable"], scale)
                                : std::max<int64_t>(scale - RoundedUp(spec["maxUnavailable"], scale), 0);
    expect("currentHealthy", healthy);
    expect("desiredHealthy", desired);
    expect("disruptionsAllowed", std::max<int64_t>(healthy - desired, 0));
    if (!spec["minAvailable"].is_int()) expect("expectedPods", scale);
    if (spec["minAvailable"].is_int()) {
      t_.InRange(kBudgetStatus, "status.expectedPods", status["expectedPods"].AsInt(),
                 Count(pods_, [&](const Value& pod) { return Selects(budget, pod) && IsActive(pod); }),
                 Count(pods_, [&](const Value& pod) { return Selects(budget, pod); }));
    }
    const Value& condition = api::ConditionOf(watched, "DisruptionAllowed");
    t_.Equal(kBudgetStatus, "the condition DisruptionAllowed", Arr({condition["status"], condition["reason"]}),
             healthy > desired ? Arr({"True", "SufficientPods"}) : Arr({"False", "InsufficientPods"}));
    t_.Equal(kBudgetStatus, "the generation of that condition", condition["observedGeneration"],
             status["observedGeneration"]);
    t_.Equal(kBudgetStatus, "the number of disruptedPods", status["disruptedPods"].size(), 0);
  }

  // Asks for the eviction of each pod, as a dry run.
  void Probe() {
    Settle();
    for (const Value& pod : pods_) {
      const Value budget = Watched(Choose(sent_, 0, [&](const Value& each) { return Selects(each, pod); }));
      const bool overlaps = LabelOf(pod, "group") == overlap_;
      if (IsTerminating(pod) || (overlaps && budget.is_null())) continue;
      const Value& status = budget["status"];
      Objects allowed = {"allowed"};
      if (pod["status"]["phase"] != Value("Running") || budget.is_null()) {
        if (overlaps) allowed.emplace_back("refused with 500");  // Both rules apply.
      } else if (overlaps) {
        allowed = {"refused with 500"};
      } else if (!IsReady(pod) && budget["spec"]["unhealthyPodEvictionPolicy"] == Value("AlwaysAllow")) {
        allowed = {"allowed"};
      } else if (!IsSupported(budget)) {
        continue;
      } else if (status["currentHealthy"].AsInt() - (IsReady(pod) ? 1 : 0) < status["desiredHealthy"].AsInt()) {
        allowed = {"refused with 429"};
      }
      const std::string answer = Evict(t_, pod, {.dry_run = true});
      if (std::ranges::count(allowed, Value(answer)) == 0 && !budget.is_null() &&
          VersionOf(t_.MustGet(client::kPodDisruptionBudgets, NameOf(budget))) != VersionOf(budget)) {
        continue;  // The controller has written a status for an intermediate state of the pods.
      }
      const std::string what = "the eviction of the pod " + NameOf(pod);
      const bool is_empty = status["currentHealthy"] == Value(0) && status["desiredHealthy"] == Value(0);
      if (is_empty && answer == "refused with 429" && !overlaps && pod["status"]["phase"] == Value("Running") &&
          budget["spec"]["unhealthyPodEvictionPolicy"] != Value("AlwaysAllow")) {
        stage_.Note(kEviction, what, answer, "allowed", "budget-that-needs-no-pod-keeps-an-unready-one");
        continue;
      }
      t_.OneOf(kEviction, what, answer, allowed);
    }
  }

  // Evicts the healthy pods of the first budget one after another, without waiting for its controller.
  void EvictAll() {
    const auto is_victim = [&](const Value& pod) { return Selects(sent_[0], pod) && IsHealthy(pod); };
    if (!IsSupported(sent_[0])) return;
    for (const Value& pod : pods_) stage_.Hold(is_victim(pod) ? pod : Value());
    Settle();
    int64_t left = Watched(sent_[0])["status"]["disruptionsAllowed"].AsInt();
    for (const Value& pod : pods_) {
      if (!is_victim(pod)) continue;
      const std::string answer = Evict(t_, pod, {});
      t_.Equal(kEviction, "the eviction of the pod " + NameOf(pod), answer,
               left-- > 0 ? "allowed" : "refused with 429");
      const Context::ApiResult found = t_.Get(client::kPods, NameOf(pod));
      if (!found.ok()) t_.Discard("an evicted pod was not held");
      const Value& after = *found;
      t_.Equal(kEvicted, "the deletion and the condition of " + NameOf(pod),
               Arr({IsTerminating(after), api::ConditionOf(after, "DisruptionTarget")["reason"]}),
               answer == "allowed" ? Arr({true, "EvictionByEvictionAPI"}) : Arr({false, nullptr}));
    }
  }

  Trial& t_;
  Stage stage_{t_};
  const Objects& pods_ = stage_.Follow(client::kPods);
  const Objects& budgets_ = stage_.Follow(client::kPodDisruptionBudgets, std::bind_front(&BudgetTrial::OnBudget, this));
  Objects sent_;  // the budgets after the user's last writes
  std::map<std::string, Value> owners_;
  std::string overlap_;  // the group of pods that a further budget selects
};

}  // namespace

BEHAVIOUR("properties/workloads/disruption-budgets") {
  CheckModel(t, {.generate = DrawBudgets,
                 .check = [](Trial& trial, const Value& input) { BudgetTrial(trial).Run(input); },
                 .outcomes = {"allowed", "refused"},
                 .covers = {{client::kPodDisruptionBudgets, "spec"}},
                 .trials = Trials(t, 65, 6)});
}

}  // namespace kp::conformance::workloads
