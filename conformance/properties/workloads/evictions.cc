// The pods that a budget covers while it is edited, deleted and created again, and the options of an eviction. Each
// trial has a namespace to itself, and the other trials are its bystanders.
#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/workloads/stage.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kCoverage{
    "A budget counts the pods of its namespace that its selector matches now. An empty selector matches all, and an "
    "absent one none. A custom controller's scale is that of its subresource.",
    "tasks/run-application/configure-pdb/#arbitrary-controllers-and-selectors",
    "d80b512cb2 e9541a9209 9f1baa5c19 f1d25e7238 931bc2234a"};
constexpr Rule kAnswer{"An eviction is refused exactly if the present budget of the pod forbids it.",
                       "concepts/scheduling-eviction/api-eviction/#how-api-initiated-eviction-works", "156a714a5c"};
constexpr Rule kLikeDeletion{"An eviction is a deletion with the options that it has, and honours the grace period.",
                             "concepts/scheduling-eviction/api-eviction/#how-api-initiated-eviction-works",
                             "1ff40521c4 652e8b330a"};
constexpr Rule kUnknownScale{
    "A budget that cannot find out the scale that it needs allows no disruption.",
    "reference/kubernetes-api/policy-resources/pod-disruption-budget-v1/#PodDisruptionBudgetStatus", "cb7bfe437b"};

Value DrawCoveringBudget(Draw& draw, bool has_scale) {
  Value spec = Obj({{"minAvailable", draw.Between("minAvailable", 1, 3)}});
  if (has_scale) {
    const std::string field = draw.Text("field", {"minAvailable", "maxUnavailable"});
    spec = Obj({{field, draw.Pick("limit", {2, "30%", "50%"})}});
  }
  draw.Set(spec, "unhealthyPodEvictionPolicy", {nullptr, "AlwaysAllow"});
  draw.Set(spec, "selector",
           {Value::EmptyObject(), Value::EmptyObject(), nullptr, Yaml("{matchLabels: {group: a}}"),
            Yaml("{matchExpressions: [{key: group, operator: NotIn, values: [b]}]}"),
            Yaml("{matchExpressions: [{key: group, operator: Exists}]}")});
  return spec;
}

Value DrawEvictions(Draw& draw, const std::vector<Value>& owners) {
  const std::string owner = draw.Text("owner", owners);
  const auto budget = [&](Draw& inner) { return DrawCoveringBudget(inner, owner == "Thing"); };
  const auto pod = [](Draw& inner) {
    return Obj({{"group", inner.Pick("group", {"a", "a", "b", nullptr})},
                {"state", inner.Pick("state", {"ready", "ready", "ready", "ready", "unready", "Pending"})}});
  };
  const auto action = [&](Draw& inner) {
    return Obj(
        {{"do", inner.Pick("do", {"evict", "evict", "evict", "edit", "edit", "drop", "relabel", "create", "delete"})},
         {"number", inner.Between("number", 0, 4)},
         {"options", inner.Pick("options", {nullptr, Yaml("{gracePeriodSeconds: 77}"), Yaml("{dryRun: [All]}"),
                                            Yaml("{preconditions: {uid: other}}")})},
         {"pod", inner.One("pod", pod)},
         {"budget", inner.One("budget", budget)}});
  };
  return Obj({{"owner", owner},
              {"scale", draw.Between("scale", 3, 6)},
              {"pods", draw.List("pods", 3, 4, pod)},
              {"budget", draw.One("budget", budget)},
              {"actions", draw.List("actions", 3, 6, action)}});
}

class EvictionTrial {
 public:
  EvictionTrial(Trial& t, const std::set<std::string>& known_failures) : t_(t), known_failures_(known_failures) {}

  void Run(const Value& input, const things::OwnKind& custom) {
    const Value& kind = input["owner"];
    if (kind != Value("none")) {
      const Value thing = custom.Object(t_.prefix(), "{}").With({"spec", "replicas"}, input["scale"]);
      const Value owner = kind == Value("Thing") ? t_.MustCreate(custom.resource, thing)
                                                 : t_.MustCreate(client::kConfigMaps, ConfigMap(t_.prefix()));
      owners_ = Arr({Obj({{"apiVersion", kind == Value("Thing") ? thing["apiVersion"] : Value("v1")},
                          {"kind", kind},
                          {"name", NameOf(owner)},
                          {"uid", UidOf(owner)},
                          {"controller", true}})});
    }
    scale_ = input["scale"].AsInt();
    for (const Value& pod : input["pods"].items()) CreatePod(pod);
    Probe();
    Write(input["budget"]);
    for (const Value& action : input["actions"].items()) {
      Probe();
      Act(action);
    }
    Probe();
    if (kind != Value("ConfigMap") || Healthy() == 0) return;
    stage_.Edit(client::kPodDisruptionBudgets, budget_, Yaml("{spec: {minAvailable: '1%'}}"));
    stage_.Settle([&] {
      t_.Equal(kUnknownScale, "the allowed disruptions and the condition's status and reason", Allowance(),
               Arr({0, "False", "SyncFailed"}));
    });
  }

 private:
  bool Covers(const Value& pod) const {
    const Value& selector = budget_["spec"]["selector"];
    const std::string group = LabelOf(pod, "group");
    if (selector.empty()) return !selector.is_null();
    if (selector.Has("matchLabels")) return group == "a";
    return selector["matchExpressions"][0]["operator"] == Value("Exists") ? !group.empty() : group != "b";
  }
  int64_t Healthy() const {
    return Count(pods_, [&](const Value& pod) { return Covers(pod) && IsActive(pod) && IsReady(pod); });
  }
  int64_t Desired() const {
    const Value& spec = budget_["spec"];
    const int64_t scale = Count(pods_, [&](const Value& pod) { return Covers(pod); }) > 0 ? scale_ : 0;
    if (spec.Has("minAvailable")) return RoundedUp(spec["minAvailable"], scale);
    return std::max<int64_t>(scale - RoundedUp(spec["maxUnavailable"], scale), 0);
  }
  bool IsProtected(const Value& pod) const {
    if (!Covers(pod) || pod["status"]["phase"] != Value("Running")) return false;
    if (IsReady(pod)) return Healthy() <= Desired();
    return !budget_["spec"].Has("unhealthyPodEvictionPolicy") && Healthy() < Desired();
  }
  Value Watched() const { return budgets_.empty() ? Value() : budgets_.back(); }
  Value Allowance() const {
    const Value budget = Watched();
    const Value& condition = ConditionOf(budget, "DisruptionAllowed");
    return Arr({budget["status"]["disruptionsAllowed"].AsInt(), condition["status"], condition["reason"]});
  }

  // Only a pod on a node has a grace period. The node does not exist, which a user's cluster is spared.
  void CreatePod(const Value& drawn) {
    Value pod = Workload(t_, "Job", "", Value::EmptyObject())["spec"]["template"];
    pod = pod.With({"metadata", "name"}, t_.Name(std::to_string(created_++)));
    if (!drawn["group"].is_null()) pod = WithLabels(pod, drawn.Without("state"));
    if (!owners_.is_null()) pod = pod.With({"metadata", "ownerReferences"}, owners_);
    if (!IsRemote(t_)) pod = pod.With({"spec", "nodeName"}, t_.prefix());
    pod = t_.MustCreate(client::kPods, pod);
    if (drawn["state"] != Value("Pending")) stage_.Report(pod, drawn["state"].AsString());
  }

  void Write(const Value& spec) {
    const Value budget = WithLabels(Named(t_.prefix()), Obj({{"trial", t_.prefix()}})).With("spec", spec);
    const Value patch = Arr({Obj({{"op", "replace"}, {"path", "/spec"}, {"value", spec}})});
    budget_ = budget_.is_null()
                  ? t_.MustCreate(client::kPodDisruptionBudgets, budget)
                  : t_.MustPatch(client::kPodDisruptionBudgets, t_.prefix(), client::PatchType::kJson, patch);
    t_.Equal(kCoverage, "the presence of a stored selector", budget_["spec"].Has("selector"), spec.Has("selector"));
    // The status of an earlier generation is not valid, so it must not allow what the new one forbids. A real
    // server then asks for a retry, which counts as a sign of overload.
    if (t_.cluster().backend() != fixtures::Backend::kSim) return;
    const Value pod =
        Choose(pods_, 0, [&](const Value& each) { return IsActive(each) && IsReady(each) && IsProtected(each); });
    if (pod.is_null()) return;
    t_.Equal(kAnswer, "the eviction of " + NameOf(pod) + " right after the budget was written",
             Evict(t_, pod, {.dry_run = true}), "refused with 429");
  }

  void Act(const Value& action) {
    const std::string what = action["do"].str();
    const Value pod = Choose(pods_, action["number"], IsActive);
    if (what == "edit" || budget_.is_null()) {
      Write(action["budget"]);
    } else if (what == "drop") {
      t_.MustDelete(client::kPodDisruptionBudgets, NameOf(std::exchange(budget_, Value())));
    } else if (what == "create" || pod.is_null()) {
      CreatePod(action["pod"]);
    } else if (what == "delete") {
      stage_.Delete(pod);
    } else if (what == "relabel") {
      const Value patch = Value().With({"metadata", "labels", "group"}, action["pod"]["group"]);
      if (!Covers(patch) && known_failures_.contains("pods/budget/notices-a-pod-that-leaves-its-selector")) return;
      stage_.Edit(client::kPods, pod, patch);
    } else {
      EvictWith(pod, action["options"]);
    }
  }

  void EvictWith(const Value& pod, const Value& options) {
    // A deletion that fails keeps its part of the budget for some time.
    if (options.Has("preconditions") && Covers(pod) && pod["status"]["phase"] == Value("Running")) return;
    if (MeetsEmptyBudget(pod)) return;
    const std::string answer = Evict(t_, pod, {}, options);
    t_.Equal(kAnswer, "the eviction of " + NameOf(pod), answer,
             IsProtected(pod)               ? "refused with 429"
             : options.Has("preconditions") ? "refused with 409"
                                            : "allowed");
    const Context::ApiResult after = t_.Get(client::kPods, NameOf(pod));
    const bool is_deleted = answer == "allowed" && !options.Has("dryRun");
    t_.Equal(kLikeDeletion, "the deletion of " + NameOf(pod), !after.ok() || IsTerminating(*after), is_deleted);
    if (!after.ok() || !pod["spec"].Has("nodeName")) return;
    const int64_t grace = options["gracePeriodSeconds"].AsInt(pod["spec"]["terminationGracePeriodSeconds"].AsInt());
    t_.Equal(
        kLikeDeletion, "the grace period and the condition DisruptionTarget",
        Arr({(*after)["metadata"]["deletionGracePeriodSeconds"], ConditionOf(*after, "DisruptionTarget")["status"]}),
        is_deleted ? Arr({grace, "True"}) : Arr({nullptr, nullptr}));
  }

  // The model of disruption budgets reports the contradiction in this case.
  bool MeetsEmptyBudget(const Value& pod) const { return Covers(pod) && !IsReady(pod) && Desired() == 0; }

  void Probe() {
    stage_.Settle([this] {
      if (budget_.is_null()) return;
      const Value status = Watched()["status"];
      t_.Equal(kCoverage, "the observed generation and the current and desired healthy pods",
               Arr({status["observedGeneration"], status["currentHealthy"].AsInt(), status["desiredHealthy"].AsInt()}),
               Arr({budget_["metadata"]["generation"], Healthy(), Desired()}));
      t_.Equal(kCoverage, "the budget that the watch shows", UidOf(Watched()), UidOf(budget_));
      t_.Equal(kCoverage, "the allowed disruptions and the condition's status and reason", Allowance(),
               Healthy() > Desired() ? Arr({Healthy() - Desired(), "True", "SufficientPods"})
                                     : Arr({0, "False", "InsufficientPods"}));
    });
    for (const Value& pod : pods_) {
      if (!IsActive(pod) || MeetsEmptyBudget(pod)) continue;
      t_.Equal(kAnswer, "the eviction of " + NameOf(pod), Evict(t_, pod, {.dry_run = true}),
               IsProtected(pod) ? "refused with 429" : "allowed");
    }
  }

  void OnPod(const Value& /*before*/, const Value& after) {
    if (ConditionOf(after, "DisruptionTarget")["reason"] == Value("DeletionByPodGC")) {
      t_.Discard("the pod garbage collector has noticed that the node does not exist");
    }
  }

  Trial& t_;
  const std::set<std::string>& known_failures_;
  Stage stage_{t_};
  const Objects& pods_ = stage_.Follow(client::kPods, std::bind_front(&EvictionTrial::OnPod, this));
  const Objects& budgets_ = stage_.Follow(client::kPodDisruptionBudgets);
  Value budget_;  // after the user's last write; null while there is none
  Value owners_;
  int64_t scale_ = 0;
  int created_ = 0;
};

}  // namespace

BEHAVIOUR("properties/workloads/evictions") {
  const std::set<std::string> known_failures = KnownFailures(t);
  std::vector<Value> owners = {"none", "ConfigMap"};
  things::OwnKind custom;
  // A real controller needs up to half a minute to discover a new kind.
  if (t.cluster().backend() == fixtures::Backend::kSim) {
    const Value scale = Yaml("{scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}}");
    const Value version = things::VersionWith("{type: object, properties: {replicas: {type: integer}}}");
    custom = things::Define(t, Arr({version.With("subresources", scale)}));
    owners.emplace_back("Thing");
  }
  CheckModel(
      t, {.generate = [&](Draw& draw) { return DrawEvictions(draw, owners); },
          .check = [&](Trial& trial, const Value& input) { EvictionTrial(trial, known_failures).Run(input, custom); },
          .outcomes = {"allowed", "refused"},
          .trials = Trials(t, 50, 4),
          .at_once = 2,
          .own_namespaces = true});
}

}  // namespace kp::conformance::workloads
