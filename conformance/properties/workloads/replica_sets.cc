// The ReplicaSet controller: the pods that it adopts, releases, creates and deletes, and its status.
#include <algorithm>

#include "conformance/properties/workloads/stage.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kOwnership{
    "A ReplicaSet adopts the matching pods that have no controller, and releases its pods that no longer match.",
    "concepts/workloads/controllers/replicaset/#non-template-pod-acquisitions",
    "4fd2419cdc 72b5eba9cd 11a95eecba 7d8e258775"};
constexpr Rule kReplicas{
    "A ReplicaSet creates and deletes only as many pods as it needs to have `replicas` active ones.",
    "concepts/workloads/controllers/replicaset/#replicas", "93b0269558 9325a60eba a3edf817f4 3868935686"};
constexpr Rule kScaleDown{
    "Pending pods are deleted first. Among pods in the same state, the one with the lower deletion cost is next.",
    "concepts/workloads/controllers/replicaset/#scaling-a-replicaset", "d150274114 a5a31da595 25048c49ea 982d0164f7"};
constexpr Rule kReplicaStatus{
    "The status counts the pods of the ReplicaSet.",
    "reference/kubernetes-api/workload-resources/replica-set-v1/#ReplicaSetStatus",
    "e6a40b44d1 c6fb224951 56a9cf7791 5d6ecf3d1b 70d4dc7f1a f6298c4f96 be4a4605aa b3e0f526fe"};
constexpr std::string_view kCost = "controller.kubernetes.io/pod-deletion-cost";

Value DrawBarePod(Draw& draw) {
  return Obj({{"tier", draw.Pick("tier", {"a", "b", "c", nullptr})},
              {"owner", draw.Pick("owner", {"none", "none", "owner", "controller"})}});
}

Value DrawReplicaAction(Draw& draw) {
  return Obj({{"do", draw.Pick("do", {"available", "available", "available", "ready", "unready", "Pending", "Failed",
                                      "Succeeded", "scale", "shrink", "shrink", "relabel", "create", "hold", "delete",
                                      "minReadySeconds"})},
              {"number", draw.Between("number", 0, 4)},
              {"cost", draw.Pick("cost", {nullptr, "0", "-1", "2", "10", "-2147483648", "2147483647"})},
              {"pod", draw.One("pod", DrawBarePod)}});
}

Value DrawReplicaSet(Draw& draw) {
  Value spec = Value::EmptyObject();
  draw.Set(spec, "replicas", {nullptr, 2, 3, 3, 4, 0});
  draw.Set(spec, "minReadySeconds", {nullptr, kLongReadySeconds});
  return Obj({{"spec", spec},
              {"operator", draw.Pick("operator", {"In", "NotIn", "Exists"})},
              {"pods", draw.List("pods", 0, 3, DrawBarePod)},
              {"actions", draw.List("actions", 2, 16, DrawReplicaAction)}});
}

int64_t CostOf(const Value& pod) { return ParseInt(pod["metadata"]["annotations"][kCost].AsString()).value_or(0); }

class ReplicaSetTrial {
 public:
  explicit ReplicaSetTrial(Trial& t) : t_(t) {}

  void Run(const Value& input) {
    asked_ = input["spec"];
    operator_ = input["operator"].str();
    Value requirement = Obj({{"key", "tier"}, {"operator", operator_}});
    if (operator_ != "Exists")
      requirement = requirement.With("values", operator_ == "In" ? Arr({"a", "b"}) : Arr({"c"}));
    set_ = Workload(t_, "ReplicaSet", "set", asked_, Obj({{"tier", "a"}, {"extra", "yes"}}))
               .With({"spec", "selector"},
                     Obj({{"matchLabels", Obj({{"trial", t_.prefix()}})}, {"matchExpressions", Arr({requirement})}}));
    other_ = t_.MustCreate(client::kConfigMaps, ConfigMap(t_.Name("other")));
    for (const Value& pod : input["pods"].items()) CreatePod(pod);
    stage_.Settle([] {});
    is_starting_ = true;
    sent_ = t_.MustCreate(client::kReplicaSets, set_);
    Settle();
    for (const Value& action : input["actions"].items()) {
      Act(action);
      Settle();
    }
    ExpectColumns(t_, kReplicaStatus, client::RefTo(client::kReplicaSets, sent_), [&](const Value& set) {
      return Obj({{"Desired", std::to_string(Replicas())},
                  {"Current", StatusText(set, "replicas")},
                  {"Ready", StatusText(set, "readyReplicas")}});
    });
    // The collector would not delete the pods that have been released.
    t_.MustDelete(client::kReplicaSets, NameOf(sent_), {client::Propagation::kBackground});
    for (const Value& pod : pods_) stage_.Delete(IsOwn(pod) ? Value() : pod);
  }

 private:
  int64_t Replicas() const { return asked_["replicas"].AsInt(1); }
  bool IsOwn(const Value& pod) const { return !sent_.is_null() && ControllerOf(pod)["uid"].str() == UidOf(sent_); }
  bool Matches(const Value& pod) const {
    const std::string tier = LabelOf(pod, "tier");
    return (operator_ == "NotIn" || !tier.empty()) && (operator_ == "Exists" || tier != "c");
  }
  int64_t Own(Predicate test) const {
    return Count(pods_, [&](const Value& pod) { return IsOwn(pod) && Matches(pod) && test(pod); });
  }

  void CreatePod(const Value& drawn) {
    Value pod = set_["spec"]["template"].With({"metadata", "name"}, t_.Name("bare" + std::to_string(bare_++)));
    pod =
        drawn["tier"].is_null() ? pod.Without({"metadata", "labels", "tier"}) : WithLabels(pod, drawn.Without("owner"));
    if (drawn["owner"] != Value("none")) {
      const Value reference = Obj({{"apiVersion", "v1"},
                                   {"kind", "ConfigMap"},
                                   {"name", NameOf(other_)},
                                   {"uid", UidOf(other_)},
                                   {"controller", drawn["owner"] == Value("controller")}});
      pod = pod.With({"metadata", "ownerReferences"}, Arr({reference}));
    }
    t_.MustCreate(client::kPods, pod);
  }

  void Act(const Value& action) {
    const std::string what = action["do"].str();
    const Value pod = Choose(pods_, action["number"],
                             [&](const Value& each) { return IsActive(each) && (IsOwn(each) || what == "relabel"); });
    if (what == "scale" || what == "shrink") {
      asked_ =
          asked_.With("replicas", what == "scale" ? action["number"].AsInt() : std::max<int64_t>(Replicas() - 1, 0));
      sent_ = stage_.Edit(client::kReplicaSets, sent_, Value().With({"spec", "replicas"}, Replicas()));
    } else if (what == "minReadySeconds") {
      asked_ = asked_.With(what, kLongReadySeconds - asked_[what].AsInt());
      sent_ = stage_.Edit(client::kReplicaSets, sent_, Value().With({"spec", what}, asked_[what]));
    } else if (what == "create") {
      CreatePod(action["pod"]);
    } else if (pod.is_null()) {
      return;
    } else if (what == "relabel") {
      stage_.Edit(client::kPods, pod, Value().With({"metadata", "labels", "tier"}, action["pod"]["tier"]));
    } else if (what == "hold") {
      stage_.Hold(pod);
    } else if (what == "delete") {
      stage_.Delete(pod);
    } else {
      if (what != "Pending") stage_.Report(pod, what);
      if (what == "Failed" || what == "Succeeded") return;
      // The label changes fullyLabeledReplicas, which shows that the controller has also seen the cost and the state.
      const Value labels = Obj({{"extra", LabelOf(pod, "extra").empty() ? Value("yes") : Value()}});
      const Value annotations = Obj({{kCost, action["cost"]}});
      stage_.Edit(client::kPods, pod, Obj({{"metadata", Obj({{"labels", labels}, {"annotations", annotations}})}}));
    }
  }

  void OnPod(const Value& before, const Value& after) {
    if (before.is_null()) {
      if (!IsOwn(after)) return;
      t_.Saw("pod created");
      if (is_starting_) return;  // The controller may not have seen the first pods yet.
      if (Own(IsActive) >= Replicas()) stage_.ExcuseSurplusPod();
      return t_.InRange(kReplicas, "the number of pods after a creation", Own(IsActive) + 1, 0, Replicas());
    }
    if (IsDeletion(before, after) && !stage_.IsDeletedByUser(before) && !IsFinished(before)) {
      t_.Equal(kOwnership, "the deleted pod " + NameOf(before), IsOwn(before) ? "its own" : "foreign", "its own");
      t_.InRange(kReplicas, "the number of pods after a deletion", Own(IsActive) - 1, Replicas(), INT32_MAX);
      t_.Saw("pod deleted");
      victims_.push_back(before);
    }
    if (after.is_null() || ControllerOf(before) == ControllerOf(after)) return;
    const auto others = [&](const Value& pod) {
      return std::ranges::count(pod["metadata"]["ownerReferences"].items(), UidOf(other_),
                                [](const Value& owner) { return owner["uid"].str(); });
    };
    t_.Equal(kOwnership, "the number of other owners of " + NameOf(after), others(after), others(before));
    t_.Equal(kOwnership, "the change of the controller of " + NameOf(after),
             IsOwn(after) ? (ControllerOf(before).is_null() ? "an adoption" : "a theft") : "a release",
             Matches(after) ? "an adoption" : "a release");
  }

  void Settle() {
    stage_.Settle([this] {
      for (const Value& pod : pods_) {
        if (!IsActive(pod) || (!IsOwn(pod) && !ControllerOf(pod).is_null())) continue;
        t_.Equal(kOwnership, "the ReplicaSet's control of " + NameOf(pod), IsOwn(pod), Matches(pod));
      }
      t_.Equal(kReplicas, "the number of pods", Own(IsActive), Replicas());
      const Value status = sets_.empty() ? Value() : sets_[0]["status"];
      const auto expect = [&](const std::string& field, int64_t count) {
        t_.Equal(kReplicaStatus, "status." + field, status[field].AsInt(), count);
      };
      expect("observedGeneration", sent_["metadata"]["generation"].AsInt());
      expect("replicas", Replicas());
      expect("readyReplicas", Own([](const Value& pod) { return IsActive(pod) && IsReady(pod); }));
      expect("availableReplicas", Own([&](const Value& pod) { return IsAvailable(pod, asked_); }));
      expect("fullyLabeledReplicas", Own([](const Value& pod) {
               return IsActive(pod) && LabelOf(pod, "tier") == "a" && LabelOf(pod, "extra") == "yes";
             }));
      if (status.Has("terminatingReplicas")) expect("terminatingReplicas", Own(IsStopping));
    });
    // The deletions of one scale-down may happen in any order, so each victim is compared with the survivors.
    for (const Value& victim : std::exchange(victims_, {})) {
      const int64_t preferred = Own([&](const Value& pod) {
        if (!IsActive(pod)) return false;
        if (pod["status"]["phase"] != victim["status"]["phase"]) return pod["status"]["phase"] == Value("Pending");
        return IsReady(pod) == IsReady(victim) && CostOf(pod) < CostOf(victim);
      });
      t_.Equal(kScaleDown, "the number of kept pods that come before the deleted " + NameOf(victim), preferred, 0);
    }
    is_starting_ = false;
  }

  Trial& t_;
  Stage stage_{t_};
  const Objects& pods_ = stage_.Follow(client::kPods, std::bind_front(&ReplicaSetTrial::OnPod, this));
  const Objects& sets_ = stage_.Follow(client::kReplicaSets);
  Value asked_;  // the spec without defaults
  Value set_;
  Value sent_;   // the ReplicaSet after the user's last write
  Value other_;  // another owner of pods
  std::string operator_;
  Objects victims_;  // of the last action
  int bare_ = 0;
  bool is_starting_ = false;
};

}  // namespace

BEHAVIOUR("properties/workloads/replica-sets") {
  CheckModel(t, {.generate = DrawReplicaSet,
                 .check = [](Trial& trial, const Value& input) { ReplicaSetTrial(trial).Run(input); },
                 .outcomes = {"pod created", "pod deleted"},
                 .trials = Trials(t, 55, 4),
                 .at_once = 6});
}

}  // namespace kp::conformance::workloads
