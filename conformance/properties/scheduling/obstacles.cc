// A pod that waits for an obstacle to go away. Each remedy of the table gets one trial.
#include <map>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/properties/scheduling/obstacle_table.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

using client::PatchType;

constexpr Rule kWaits{"A pod is not bound while a scheduling gate or any of its requirements forbids the node.",
                      "concepts/scheduling-eviction/kube-scheduler/#kube-scheduler",
                      "753d087f61 2d91533495 57acc5218d"};
constexpr Rule kProceeds{"A pod remains unscheduled only until the scheduler is able to place it.",
                         "concepts/scheduling-eviction/kube-scheduler/#kube-scheduler", "2e6ba60bf5"};
constexpr Rule kEvent{"The scheduler records an Event when it finds no place for a pod.",
                      "concepts/configuration/manage-resources-containers/"
                      "#my-pods-are-pending-with-event-message-failedscheduling"};

// Unlike a merge patch, this keeps nulls and joins lists.
Value Joined(Value first, const Value& second) {
  if (first.is_array()) {
    for (const Value& item : second.items()) first = first.Append(item);
    return first;
  }
  if (!first.is_object()) return second;
  for (const api::Member& field : second.members()) {
    first = first.With(field.key.text(), Joined(first[field.key.text()], field.value));
  }
  return first;
}

class Wait {
 public:
  Wait(Trial& t, Stage& stage) : t_(t), stage_(stage), target_(stage.nodes()[0]["name"].str()) {}

  // Each obstacle has one `remedy`. They are applied in their order, and only the last step frees the pod.
  void Check(const std::vector<Value>& obstacles, const Value& usual) {
    Value all = Value::EmptyObject();
    for (const Value& obstacle : obstacles) all = Joined(all, obstacle);
    if (all.Has("alone") && !stage_.strangers().empty()) t_.Discard("other people's pods are on the trial's nodes");
    Arrange(all, usual);
    what_ = "the node of the pod " + name_ + ", whose last obstacle is " + obstacles.back()["name"].str() + ",";
    for (const Value& obstacle : obstacles) {
      for (const Value& step : obstacle["remedy"].items()) {
        ExpectWaiting();
        Apply(step);
      }
    }
    t_.Becomes(
        kProceeds, what_, [&] { return stage_.Latest(name_)["spec"]["nodeName"]; }, target_);
    t_.Saw("bound");
  }

 private:
  void Arrange(const Value& all, const Value& usual) {
    for (const char* part : {"node", "other", "allocatable"}) {
      Value state = usual[part];
      for (const api::Member& field : all[part].members()) {
        const std::string_view key = field.key.text();
        state = state.With(key, key == "labels" ? Joined(state[key], field.value) : field.value);
      }
      Apply(Obj({{part, state}}));
    }
    if (all.Has("third")) third_ = Register(all["third"]);
    for (const Value& pod : all["residents"].items()) {
      stage_.Populate(Arr({Built(pod)}));
      residents_[pod["id"].str()] = stage_.pods().back()["name"].str();
    }
    stage_.SyncNodes();
    name_ = stage_.Create(Built(Joined(usual["pod"], all["pod"])))["name"].str();
    is_gated_ = all["pod"]["spec"].Has("schedulingGates");
  }

  Value Built(const Value& pod) const {
    const Value labelled = pod.With({"labels", "trial"}, t_.prefix());
    return pod.Has("container") ? labelled.With({"spec", "containers"}, Arr({pod["container"]})) : labelled;
  }

  void ExpectWaiting() {
    if (steps_++ > 0) stage_.Sync();
    if (!is_gated_) t_.Equal(kWaits, what_, stage_.AwaitAnswer(name_), kNowhere);
    // An attempt that an earlier event has caused would hide that the next step causes none.
    if (IsUndisturbedSimulation(t_)) t_.Sleep(steps_ > 1 ? 5s : 1s);
    t_.Equal(kWaits, what_, stage_.Latest(name_)["spec"]["nodeName"].AsString(kNowhere), kNowhere);
    // Real clusters may drop Events.
    if (is_gated_ || steps_ != 2 || !IsUndisturbedSimulation(t_)) return;
    const auto is_recorded = [&] { return Value(!EventsAbout(t_, stage_.Latest(name_), "FailedScheduling").empty()); };
    t_.Becomes(kEvent, "the existence of the Event FailedScheduling", is_recorded, true);
  }

  void Apply(const Value& step) {
    if (step.Has("node")) Change(0, step["node"]);
    if (step.Has("other")) Change(1, step["other"]);
    if (step.Has("allocatable")) SetAllocatable(target_, step["allocatable"]);
    if (step.Has("fate")) stage_.Meet(residents_.at(step["of"].str()), step["fate"]);
    if (step.Has("resize")) Resize(step.Has("of") ? residents_.at(step["of"].str()) : name_, step["resize"]);
    if (step.Has("actual")) {
      const Value status =
          Obj({{"name", "c0"}, {"allocatedResources", step["actual"]}}).With({"resources", "requests"}, step["actual"]);
      stage_.PatchStatus(residents_.at(step["of"].str()), Obj({{"containerStatuses", Arr({status})}}));
    }
    if (step.Has("add")) stage_.Create(Built(step["add"]));
    if (step.Has("register")) target_ = Register(step["register"]);
    if (step.Has("unregister")) t_.MustDelete(client::kNodes, third_);
    if (step.Has("labels")) stage_.Meet(name_, step["labels"]);
    if (step.Has("gates")) {
      t_.MustPatch(client::kPods, name_, PatchType::kMerge, Value().With({"spec", "schedulingGates"}, step["gates"]));
      is_gated_ = !step["gates"].empty();
    }
    if (step.Has("tolerate")) {
      const Value addition = Obj({{"op", "add"}, {"path", "/spec/tolerations/-"}, {"value", step["tolerate"]}});
      t_.MustPatch(client::kPods, name_, PatchType::kJson, Arr({addition}));
    }
  }

  void Change(size_t index, const Value& change) {
    Value patch = Obj({{"spec", change.Without("labels")}});
    if (change.Has("labels")) patch = patch.With({"metadata", "labels"}, change["labels"]);
    if (change.Has("taints")) {
      patch = patch.With({"spec", "taints"}, change["taints"].Append(Obj({{"key", kBare}, {"effect", "NoSchedule"}})));
    }
    t_.MustPatch(client::kNodes, stage_.nodes()[index]["name"].str(), PatchType::kMerge, patch);
  }

  void Resize(const std::string& pod, const Value& requests) {
    const Value container = Obj({{"name", "c0"}}).With({"resources", "requests"}, requests);
    const Value patch = Value().With({"spec", "containers"}, Arr({container}));
    t_.Must(t_.Patch(client::kPods, pod, PatchType::kStrategic, patch, "resize"), "resize pods/" + pod);
  }

  void SetAllocatable(const std::string& node, const Value& amounts) {
    const Value patch = Value().With({"status", "allocatable"}, amounts);
    t_.Must(t_.Patch(client::kNodes, node, PatchType::kMerge, patch, "status"), "set the resources of " + node);
  }

  std::string Register(const Value& labels) {
    std::string name = BareNode(t_, {.labels = labels, .renews_lease = false});
    // A LimitRange may add a request for it.
    if (IsRemote(t_)) SetAllocatable(name, Yaml("{ephemeral-storage: 1Ti}"));
    return name;
  }

  Trial& t_;
  Stage& stage_;
  std::string target_;
  std::string third_;
  std::string name_;
  std::string what_;
  std::map<std::string, std::string> residents_;  // the name for each ID
  bool is_gated_ = false;
  int steps_ = 0;
};

// One copy of each obstacle for each of its remedies, which is then a list of steps.
std::vector<Value> Cases(Context& t) {
  const bool is_recent = IsBundledOr(t, "1.37-");
  std::vector<Value> cases;
  const Value table = Yaml(kObstacles);
  for (const Value& obstacle : table.items()) {
    for (const Value& remedy : obstacle["remedies"].items()) {
      if (remedy.Has("recent") && !is_recent) continue;
      cases.push_back(obstacle.Without("remedies").With("remedy", remedy.is_array() ? remedy : Arr({remedy})));
    }
  }
  return cases;
}

}  // namespace

BEHAVIOUR("properties/scheduling/obstacles") {
  t.LeaveAlone(PodAspect::kResources);
  // The events of other trials would also wake a pod.
  const World world(t, {.nodes = Yaml(kObstacleNodes),
                        .lanes = IsUndisturbedSimulation(t) ? 1 : 5,
                        .other_namespace = Value::EmptyObject()});
  const std::vector<Value> cases = Cases(t);
  const Value usual = Yaml(kUsualState);
  const auto generate = [&](Draw& draw) {
    if (!draw.Flag("has earlier obstacle", 4)) return Value::EmptyObject();
    return Obj({{"earlier", draw.Between("tens", 0, 9) * 10 + draw.Between("ones", 0, 9)}});
  };
  // The cases take turns, because random ones would need four times as many trials. Shrinking keeps the failed case.
  size_t next = 0;
  std::optional<size_t> failed;
  const auto check = [&](Trial& trial, Stage& stage, const Value& input) {
    const size_t own = failed ? *failed : next++ % cases.size();
    const Value& earlier = cases[static_cast<size_t>(input["earlier"].AsInt()) % cases.size()];
    std::vector<Value> obstacles = {cases[own]};
    if (input.Has("earlier") && earlier["kind"] != cases[own]["kind"] && !earlier.Has("alone") &&
        !cases[own].Has("alone")) {
      obstacles.insert(obstacles.begin(), earlier);
    }
    for (Value& obstacle : obstacles) obstacle = stage.Filled(trial.Filled(obstacle));
    try {
      Wait(trial, stage).Check(obstacles, stage.Filled(usual));
    } catch (const Violation&) {
      if (!failed) failed = own;
      throw;
    }
  };
  CheckOnStage(t, world, {.generate = generate, .outcomes = {"bound"}, .trials = static_cast<int>(cases.size())},
               check);
}

}  // namespace kp::conformance::scheduling
