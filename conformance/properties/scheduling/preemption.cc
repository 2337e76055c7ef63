// Preemption. The pods have the four lowest priorities that exist, and compete for an invented resource.
#include <algorithm>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"
#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/preemption_choices.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kOnlyIfNeeded{
    "A pod preempts only if it fits nowhere, if its policy is not Never, and if it would fit on a node without that "
    "node's pods of lower priority.",
    "concepts/scheduling-eviction/pod-priority-preemption/#preemption"};
constexpr Rule kMakesRoom{
    "The scheduler nominates such a node, and deletes enough of its pods of lower priority. The pod is bound when they "
    "are gone, and less important pods do not get its room meanwhile.",
    "concepts/scheduling-eviction/pod-priority-preemption/#user-exposed-information"};
constexpr Rule kGraceful{
    "A victim gets its termination grace period, and the condition DisruptionTarget with the reason "
    "PreemptionByScheduler.",
    "concepts/workloads/pods/disruptions/#pod-disruption-conditions"};
constexpr Rule kChoice{
    "The victims are not all pods of lower priority if fewer suffice. They have the lowest priority that suffices, "
    "unless PodDisruptionBudgets protect those pods. No budget is violated if unprotected pods suffice.",
    "concepts/scheduling-eviction/pod-priority-preemption/"
    "#higher-priority-pods-are-preempted-before-lower-priority-pods"};

constexpr char kNode[] = "{labels: {$W/zone: a}, capacity: {$W/room: '4'}, allocatable: {$W/room: '4'}}";

Value DrawResident(Draw& draw) {
  Value pod = Obj({{"priority", draw.Between("priority", 0, 2)}, {"size", draw.Pick("size", {1, 1, 1, 2, 2, 0})}});
  draw.Set(pod, "app", {"x", "z", "w"});
  draw.Set(pod, "avoids", {nullptr, nullptr, nullptr, nullptr, nullptr, Yaml("[{app: new, key: host}]")});
  return pod.With("port", draw.Flag("port", 4)).With("never", draw.Flag("never", 6));
}

Value DrawArrival(Draw& draw) {
  Value pod = Obj({{"priority", draw.Pick("priority", {3, 3, 2, 2, 1})}, {"size", draw.Pick("size", {1, 2, 2, 3, 4})}});
  draw.Set(pod, "app", {"v", "v", "new"});
  draw.Set(pod, "avoids",
           {nullptr, nullptr, nullptr, Yaml("[{app: x, key: host}]"), Yaml("[{app: z, key: zone}]"),
            Yaml("[{app: w, key: host}, {app: z, key: host}]")});
  draw.Set(pod, "needs", {nullptr, nullptr, nullptr, nullptr, nullptr, Yaml("[{app: x, key: host}]")});
  return pod.With("port", draw.Flag("port")).With("never", draw.Flag("never", 8));
}

Value DrawBudget(Draw& draw) {
  return Obj({{"apps", draw.Pick("apps", {Arr({"x"}), Arr({"z"}), Arr({"x", "w"})})},
              {"allows", draw.Pick("allows", {0, 0, 0, 1, 2})},
              {"elsewhere", draw.Flag("elsewhere", 4)}});
}

// Before a pod arrives, a budget may be set, be deleted, or protect the pod that would be its victim.
Value WithChange(Draw& draw, const Value& pod, size_t one_in) {
  if (!draw.Flag("changes", one_in)) return pod;
  const std::string change = draw.Text("change", {"set", "delete", "protect", "protect", "protect"});
  return pod.With("change", change).With("budget", change == "set" ? draw.One("budget", DrawBudget) : Value());
}

// In a crowd, the nodes are full, and equal pods arrive one after another, as those of a ReplicaSet do.
Value DrawPreemption(Draw& draw) {
  const bool is_crowd = draw.Flag("crowd", 3);
  const auto node = [&](Draw& inner) {
    if (!is_crowd) return inner.List("pods", 2, 5, DrawResident);
    return inner.List("crowded", 4, 4, [](Draw& in) { return DrawResident(in).With("size", 1); });
  };
  Value arrivals;
  if (is_crowd) {
    Value pod = draw.One("replica", DrawArrival).With("size", 1).With("priority", 3).With("never", false);
    if (!draw.Flag("has terms", 4)) pod = pod.Without("avoids").Without("needs");
    arrivals = draw.List("replicas", 3, 5, [&](Draw& inner) { return WithChange(inner, pod, 2); });
  } else {
    arrivals = draw.List("arrivals", 1, 4, [](Draw& inner) { return WithChange(inner, DrawArrival(inner), 5); });
  }
  return Obj({{"nodes", draw.List("nodes", 2, 2, node)},
              {"budgets", draw.List("budgets", 0, 2, DrawBudget)},
              {"arrivals", arrivals},
              {"ports", draw.Flag("ports", 4)}});
}

class Contest {
 public:
  Contest(Trial& t, Stage& stage, const World& world, const Value& classes, const Value& input)
      : t_(t), stage_(stage), world_(world), classes_(classes), input_(input) {}

  void Check() {
    for (size_t node = 0; node < 2; ++node) {
      int64_t room = kRoom;
      bool is_port_free = true;
      for (Value pod : input_["nodes"][node].items()) {
        if (pod["size"].AsInt() > room) continue;
        room -= pod["size"].AsInt();
        if (pod["port"].AsBool()) pod = pod.With("port", std::exchange(is_port_free, false));
        stage_.Populate(Arr({Built(pod).With("node", node)}));
        Start(stage_.pods().back());
      }
    }
    for (const Value& budget : input_["budgets"].items()) SetBudget(budget);
    AwaitBudgets();
    stage_.Sync();
    for (const Value& pod : input_["arrivals"].items()) {
      if (ChangeBudgets(pod)) {
        AwaitBudgets();
        stage_.Sync();
      }
      Arrive(Built(pod));
    }
  }

 private:
  Value Built(Value pod) const {
    pod = pod.With("port", pod["port"].AsBool() && input_["ports"].AsBool());
    Value container =
        Value().With({"resources", "limits", world_.domain + "/room"}, std::to_string(pod["size"].AsInt()));
    if (pod["port"].AsBool()) container = container.With("ports", Yaml("[{containerPort: 39101, hostPort: 39101}]"));
    const Value& name =
        classes_[pod["never"].AsBool() ? "Never" : "PreemptLowerPriority"][std::to_string(pod["priority"].AsInt())];
    Value spec = Obj({{"priorityClassName", name}, {"containers", Arr({container})}});
    for (const auto& [list, kind] : {std::pair("avoids", "podAntiAffinity"), std::pair("needs", "podAffinity")}) {
      for (const Value& term : pod[list].items()) {
        const Value selector = Obj({{"matchLabels", Obj({{"trial", t_.prefix()}, {"app", term["app"]}})}});
        const Value built =
            Obj({{"labelSelector", selector}, {"topologyKey", world_.domain + "/" + term["key"].str()}});
        spec = spec.With({"affinity", kind, kRequired}, spec["affinity"][kind][kRequired].Append(built));
      }
    }
    return pod.With("spec", spec).With("labels", Obj({{"trial", t_.prefix()}, {"app", pod["app"]}}));
  }

  // Budgets protect only ready pods. With different start times, a repeated attempt need not break a tie differently.
  void Start(const Value& pod) {
    stage_.PatchStatus(pod["name"].str(),
                       Yaml("{phase: Running, conditions: [{type: Ready, status: 'True'}]}")
                           .With("startTime", "2020-01-01T00:00:" + std::to_string(++second_) + "Z"));
  }

  // Creates the budget, or edits the one for the same pods.
  void SetBudget(const Value& drawn) {
    const std::string name = t_.Name("budget-" + std::to_string(++budgets_made_));
    const bool is_elsewhere = drawn["elsewhere"].AsBool();
    // Several budgets for one pod are a misconfiguration.
    const auto overlaps = [&](const Value& other) {
      return std::ranges::any_of(drawn["apps"].items(),
                                 [&](const Value& app) { return std::ranges::count(other["apps"].items(), app) > 0; });
    };
    if (!is_elsewhere && std::ranges::count_if(budgets_, overlaps) > 1) return;
    const auto old = is_elsewhere ? budgets_.end() : std::ranges::find_if(budgets_, overlaps);
    const int64_t least = std::max<int64_t>(Covered(drawn, stage_.pods()) - drawn["allows"].AsInt(), 0);
    const Value apps = Obj({{"key", "app"}, {"operator", "In"}, {"values", drawn["apps"]}});
    const Value selector = Obj({{"matchLabels", Obj({{"trial", t_.prefix()}})}, {"matchExpressions", Arr({apps})}});
    const Value change = Obj({{"spec", Obj({{"selector", selector}, {"minAvailable", least}})}});
    if (old != budgets_.end()) {
      t_.MustPatch(client::kPodDisruptionBudgets, (*old)["name"].str(), client::PatchType::kMerge, change);
      *old = drawn.With("name", (*old)["name"]).With("minAvailable", least);
      return;
    }
    t_.Must(t_.CreateAt({client::kPodDisruptionBudgets, is_elsewhere ? world_.other_namespace : t_.ns(), "", ""},
                        Named(name).With("spec", change["spec"])),
            "create the PodDisruptionBudget " + name);
    if (!is_elsewhere) budgets_.push_back(drawn.With("name", name).With("minAvailable", least));
  }

  // Returns whether anything may have changed.
  bool ChangeBudgets(const Value& pod) {
    if (pod["change"] == Value("set")) {
      SetBudget(pod["budget"]);
    } else if (pod["change"] == Value("protect")) {
      const auto allowed = Choices(stage_.pods(), Built(pod), budgets_).AllowedVictims();
      const auto fewest = std::ranges::min_element(allowed, {}, [](const Choices::Pods& pods) { return pods.size(); });
      // Budgets cover no arrivals, so their counts change only with victims.
      if (fewest == allowed.end() || fewest->front()["app"] == Value("v") || fewest->front()["app"] == Value("new")) {
        return false;
      }
      SetBudget(Obj({{"apps", Arr({fewest->front()["app"]})}, {"allows", 0}}));
    } else if (pod["change"] == Value("delete") && !budgets_.empty()) {
      t_.MustDelete(client::kPodDisruptionBudgets, budgets_.back()["name"].str());
      budgets_.pop_back();
    } else {
      return false;
    }
    return true;
  }

  void AwaitBudgets() {
    if (t_.UnderFaults()) return;
    for (const Value& budget : budgets_) {
      t_.EventuallyObject(client::kPodDisruptionBudgets, budget["name"].str(), "the budget counts its pods",
                          [&](const Value& stored) {
                            return stored["status"]["observedGeneration"] == stored["metadata"]["generation"] &&
                                   stored["status"]["currentHealthy"].AsInt() == Covered(budget, stage_.pods());
                          });
    }
  }

  std::vector<Value> Victims() {
    std::vector<Value> victims = stage_.pods();
    std::erase_if(victims, [&](const Value& pod) { return !IsTerminating(stage_.Latest(pod["name"].str())); });
    return victims;
  }

  void Arrive(const Value& drawn) {
    const Choices choices(stage_.pods(), drawn, budgets_);
    const Value pod = stage_.Create(drawn);
    const std::string name = pod["name"].str();
    std::vector<Value> nodes = NamesOf(choices.NodesWithout({}));
    if (nodes.empty() && !drawn["never"].AsBool() && !choices.Candidates().empty()) return Preempt(pod, choices);
    const std::string node = stage_.AwaitAnswer(name);
    t_.OneOf(kOnlyIfNeeded, "the node of the pod " + name, node, nodes.empty() ? std::vector<Value>{kNowhere} : nodes);
    t_.Equal(kOnlyIfNeeded, "the list of victims of the pod " + name, NamesOfPods(Victims()), Arr({}));
    if (node != kNowhere) return Join(pod, node);
    t_.Equal(kOnlyIfNeeded, "the nominated node of the pod " + name, Nominated(name), "");
    stage_.Meet(name, "gone");
    t_.Saw("unschedulable");
  }

  void Preempt(const Value& pod, const Choices& choices) {
    const std::string name = pod["name"].str();
    // A scheduler that is interrupted between two victims begins again with other pods and budgets.
    const bool is_exact = !t_.UnderFaults();
    const int64_t node = is_exact ? AwaitNomination(pod, choices) : 0;
    std::vector<Value> victims;
    const auto release = [&]() -> Value {
      const bool is_bound = IsBound(stage_.Latest(name));
      for (const Value& victim : Victims()) {
        const std::string what = " of the victim " + victim["name"].str();
        const Value stored = stage_.Latest(victim["name"].str());
        t_.InRange(kMakesRoom, "the rank of the priority" + what, victim["priority"].AsInt(), 0,
                   pod["priority"].AsInt() - 1);
        const Value& condition = ConditionOf(stored, "DisruptionTarget");
        t_.Equal(kGraceful, "the condition" + what, Arr({condition["status"], condition["reason"]}),
                 Arr({"True", "PreemptionByScheduler"}));
        t_.Equal(kGraceful, "the grace period" + what, stored["metadata"]["deletionGracePeriodSeconds"],
                 stored["spec"]["terminationGracePeriodSeconds"]);
        if (is_exact) t_.Equal(kMakesRoom, "the node" + what, stored["spec"]["nodeName"], NamesOf({node})[0]);
        victims.push_back(victim);
        stage_.Meet(victim["name"].str(), "gone");
      }
      return is_bound ? "bound" : "pending";
    };
    t_.Becomes(kMakesRoom, "the pod " + name, release, "bound");
    const Value bound = stage_.Latest(name)["spec"]["nodeName"];
    t_.OneOf(kMakesRoom, "the node of the pod " + name, bound, NamesOf(choices.NodesWithout(victims)));
    if (is_exact) {
      std::vector<Value> allowed;
      for (const std::vector<Value>& each : choices.AllowedVictims()) allowed.push_back(NamesOfPods(each));
      t_.OneOf(kChoice, "the list of victims of the pod " + name, NamesOfPods(victims), allowed);
    }
    t_.Saw("preempted");
    AwaitBudgets();
    Join(pod, bound.str());
    if (!budgets_.empty()) stage_.Sync();
  }

  int64_t AwaitNomination(const Value& pod, const Choices& choices) {
    const std::string name = pod["name"].str();
    t_.Equal(kMakesRoom, "the node of the pod " + name + " before its victims are gone", stage_.AwaitAnswer(name),
             kNowhere);
    t_.Becomes(
        kMakesRoom, "the pod " + name, [&] { return Nominated(name).empty() ? "not nominated" : "nominated"; },
        "nominated");
    const Value nominated = Nominated(name);
    t_.OneOf(kOnlyIfNeeded, "the nominated node of the pod " + name, nominated, NamesOf(choices.Candidates()));
    const int64_t node = nominated == stage_.nodes()[0]["name"] ? 0 : 1;
    t_.Becomes(
        kMakesRoom, "the number of victims of the pod " + name,
        [&] { return std::ranges::count(choices.NodesWithout(Victims()), node) > 0 ? "enough" : "too small"; },
        "enough");
    // An intruder would fit now, but the pod would then lack room.
    const int64_t free = choices.RoomWithout(node, {});
    if (free < 1 || choices.RoomWithout(node, Victims()) - free >= pod["size"].AsInt()) return node;
    const Value intruder = Built(Obj({{"priority", 0}, {"size", free}, {"app", "v"}}))
                               .With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", nominated}}));
    const std::string late = stage_.Create(intruder)["name"].str();
    t_.Equal(kMakesRoom, "the node of the less important pod " + late, stage_.AwaitAnswer(late), kNowhere);
    stage_.Meet(late, "gone");
    return node;
  }

  void Join(const Value& pod, const std::string& node) {
    stage_.Admit(pod, node);
    Start(pod);
  }

  Value Nominated(const std::string& name) { return stage_.Latest(name)["status"]["nominatedNodeName"].str(); }

  std::vector<Value> NamesOf(const std::vector<int64_t>& nodes) const {
    std::vector<Value> names;
    for (const int64_t node : nodes) names.push_back(stage_.nodes()[static_cast<size_t>(node)]["name"]);
    return names;
  }

  static Value NamesOfPods(const std::vector<Value>& pods) {
    std::set<std::string> names;
    for (const Value& pod : pods) names.insert(pod["name"].str());
    return Value::Array({names.begin(), names.end()});
  }

  Trial& t_;
  Stage& stage_;
  const World& world_;
  const Value& classes_;
  const Value& input_;
  std::vector<Value> budgets_;
  int budgets_made_ = 0;
  int second_ = 10;
};

}  // namespace

BEHAVIOUR("properties/scheduling/preemption") {
  Value classes;
  for (int rank = 0; rank < 4; ++rank) {
    const std::string name = t.UniqueName("never");
    t.MustCreate(client::kPriorityClasses,
                 Named(name).With("value", kLowestPriority + rank).With("preemptionPolicy", "Never"));
    classes = classes.With({"Never", std::to_string(rank)}, name);
    // Admission then also knows the class that was created before.
    classes = classes.With({"PreemptLowerPriority", std::to_string(rank)},
                           MustCreatePriorityClass(t, kLowestPriority + rank));
  }
  // A scheduler may reuse its results only while no other pod comes between equal ones. Simulated time costs nothing.
  const int lanes = t.cluster().backend() == fixtures::Backend::kSim && !t.UnderFaults() ? 1 : 4;
  const World world(
      t, {.nodes = Arr({Yaml(kNode), Yaml(kNode)}), .lanes = lanes, .other_namespace = Value::EmptyObject()});
  CheckOnStage(
      t, world, {.generate = DrawPreemption, .outcomes = {"preempted", "unschedulable"}, .trials = 40},
      [&](Trial& trial, Stage& stage, const Value& input) { Contest(trial, stage, world, classes, input).Check(); });
}

}  // namespace kp::conformance::scheduling
