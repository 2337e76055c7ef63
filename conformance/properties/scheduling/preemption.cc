// Preemption. The pods have the four lowest priorities that exist, and compete for an invented resource.
#include <algorithm>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"
#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/preemption_choices.h"
#include "conformance/properties/scheduling/preemption_inputs.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kOnlyIfNeeded{
    "A pod preempts only if it fits nowhere, if its policy is not Never, and if it would fit on a node without that "
    "node's pods of lower priority.",
    "concepts/scheduling-eviction/pod-priority-preemption/#preemption",
    "8c7bb7efb1 e6e04f8906 4043b306cf 292028d347 627aa84fe1 f97d0a27cf a3252612f5 cf60bf042a 725b84bf7b"};
constexpr Rule kMakesRoom{
    "The scheduler nominates such a node, and deletes enough of its pods of lower priority. The pod is bound when they "
    "are gone, and less important pods do not get its room meanwhile.",
    "concepts/scheduling-eviction/pod-priority-preemption/#user-exposed-information",
    "b77b3ef682 2e6c3cd6e1 d2ff3c3e2a 431a040519 47f684f04c"};
constexpr Rule kGraceful{
    "A victim gets its termination grace period, and the condition DisruptionTarget with the reason "
    "PreemptionByScheduler.",
    "concepts/workloads/pods/disruptions/#pod-disruption-conditions", "a52123efef 0b3bc0f613"};
constexpr Rule kChoice{
    "The victims are not all pods of lower priority if fewer suffice. They have the lowest priority that suffices, "
    "unless PodDisruptionBudgets protect those pods. No budget is violated if unprotected pods suffice.",
    "concepts/scheduling-eviction/pod-priority-preemption/"
    "#higher-priority-pods-are-preempted-before-lower-priority-pods",
    "6d3d6a0ecf 9b2f9d06cb 820eccd82a 2cb46e8bba 3c3d9bfd94 f176ad564b"};

constexpr Rule kMeanwhile{
    "While victims terminate, the scheduler binds other pods, and may give the room to a more important one.",
    "concepts/scheduling-eviction/pod-priority-preemption/#graceful-termination-of-preemption-victims", "fcf2ecb5b6"};
constexpr Rule kOrder{
    "Among pending pods, the one with the highest priority is scheduled first.",
    "concepts/scheduling-eviction/pod-priority-preemption/#effect-of-pod-priority-on-scheduling-order",
    "910bae1e0f e557cf1d8f ec75010584"};
constexpr Rule kRecorded{"An Event is recorded for a victim.",
                         "concepts/scheduling-eviction/pod-priority-preemption/#pods-are-preempted-unnecessarily"};

constexpr char kNodes[] = R"([
  {labels: {$W/zone: a}, capacity: {$W/room: '4'}, allocatable: {$W/room: '4', pods: '5'}},
  {labels: {$W/zone: a}, capacity: {$W/room: '4'}, allocatable: {$W/room: '4', pods: '5'}},
  {labels: {$W/zone: b}, capacity: {$W/room: '4'}, allocatable: {$W/room: '4', pods: '5'},
   taints: [{key: $W/a, effect: NoSchedule}]}])";

class Contest {
 public:
  Contest(Trial& t, Stage& stage, const World& world, const Value& classes, const Value& input)
      : t_(t), stage_(stage), world_(world), classes_(classes), input_(input) {}

  void Check() {
    for (size_t node = 0; node < 3; ++node) {
      int64_t room = kRoom;
      bool is_port_free = true;
      for (Value pod : input_["nodes"][node].items()) {
        if (pod["size"].AsInt() > room) continue;
        room -= pod["size"].AsInt();
        if (pod["port"].AsBool()) pod = pod.With("port", std::exchange(is_port_free, false));
        pod = Built(pod).With("node", node);
        stage_.Populate(Arr({pod.Has("namespace") ? pod.With("app", "foreign").Without("avoids") : pod}));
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
      is_last_ = &pod + 1 == input_["arrivals"].items().end();
      Arrive(Built(pod));
    }
    // On a real cluster, a pod that backs off can be overtaken.
    if (!input_["queue"].empty() && IsUndisturbedSimulation(t_)) CheckQueue();
  }

 private:
  Value Built(Value pod) const {
    if (!input_["retriesPromptly"].AsBool() && (pod["avoids"].size() > 1 || pod["avoids"][0]["app"] == Value("new"))) {
      pod = pod.Without("avoids");
    }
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
    if (pod.Has("grace")) spec = spec.With("terminationGracePeriodSeconds", pod["grace"]);
    if (!pod["intolerant"].AsBool()) spec = spec.With("tolerations", Arr({Obj({{"key", world_.domain + "/a"}})}));
    if (pod.Has("barred")) {
      const Value others = Obj({{"key", world_.domain + "/host"},
                                {"operator", "NotIn"},
                                {"values", Arr({std::to_string(pod["barred"].AsInt())})}});
      spec = spec.With({"affinity", "nodeAffinity", kRequired, "nodeSelectorTerms"},
                       Arr({Obj({{"matchExpressions", Arr({others})}})}));
    }
    if (const Value& spread = pod["spread"]; !spread.is_null()) {
      const Value constraint = spread.Without("apps")
                                   .Without("key")
                                   .With("labelSelector", SelectorOf(spread))
                                   .With("topologyKey", world_.domain + "/" + spread["key"].str())
                                   .With("whenUnsatisfiable", "DoNotSchedule");
      spec = spec.With("topologySpreadConstraints", Arr({constraint}));
    }
    return pod.With("spec", spec).With("labels", Obj({{"trial", t_.prefix()}, {"app", pod["app"]}}));
  }

  Value SelectorOf(const Value& drawn) const {
    const Value apps = Obj({{"key", "app"}, {"operator", "In"}, {"values", drawn["apps"]}});
    const Value own = Obj({{"key", "trial"}, {"operator", "In"}, {"values", Arr({t_.prefix()})}});
    const Value selector = Obj({{"matchExpressions", Arr({own, apps})}});
    return drawn["hasLabels"].AsBool() ? selector.With({"matchLabels", "trial"}, t_.prefix()) : selector;
  }

  Choices ChoicesOf(const Value& pod) const {
    std::vector<Value> pods = stage_.pods();
    for (const Value& other : stage_.strangers()) {
      if (HasFinished(Obj({{"fate", other["status"]["phase"]}}))) continue;
      pods.push_back(Obj({{"name", UidOf(other)}, {"priority", 4}, {"node", IndexOf(other["spec"]["nodeName"])}}));
    }
    return {pods, pod, budgets_};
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
    if (is_elsewhere && input_["isMixed"].AsBool()) return;
    // Several budgets for one pod are a misconfiguration.
    const auto overlaps = [&](const Value& other) {
      return std::ranges::any_of(drawn["apps"].items(),
                                 [&](const Value& app) { return std::ranges::count(other["apps"].items(), app) > 0; });
    };
    if (!is_elsewhere && std::ranges::count_if(budgets_, overlaps) > 1) return;
    const auto old = is_elsewhere ? budgets_.end() : std::ranges::find_if(budgets_, overlaps);
    const int64_t least = std::max<int64_t>(Covered(drawn, stage_.pods()) - drawn["allows"].AsInt(), 0);
    const Value change = Obj({{"spec", Obj({{"selector", SelectorOf(drawn)}, {"minAvailable", least}})}});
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
      const auto allowed = ChoicesOf(Built(pod)).AllowedVictims();
      const auto fewest = std::ranges::min_element(allowed, {}, [](const Choices::Pods& pods) { return pods.size(); });
      // Budgets cover no arrivals, so their counts change only with victims.
      if (fewest == allowed.end() || fewest->front()["app"] == Value("v") || fewest->front()["app"] == Value("new") ||
          fewest->front()["app"] == Value("foreign")) {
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
    const Choices choices = ChoicesOf(drawn);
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
    const int64_t node = is_exact ? AwaitVictims(pod, choices) : 0;
    if (has_withdrawn_) return;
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
        // Real clusters may drop Events.
        if (IsUndisturbedSimulation(t_) && victim["namespace"] == pod["namespace"] &&
            !std::exchange(has_seen_event_, true)) {
          t_.Becomes(
              kRecorded, "the existence of an Event" + what,
              [&] { return Value(!EventsAbout(t_, stored, "Preempted").empty()); }, true);
        }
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

  // Returns their node.
  int64_t AwaitVictims(const Value& pod, const Choices& choices) {
    const std::string name = pod["name"].str();
    // The text does not say whether terminating pods count for the skew, so such a pod may be bound at once.
    const bool must_wait = !pod.Has("spread");
    if (must_wait) {
      t_.Equal(kMakesRoom, "the node of the pod " + name + " before its victims are gone", stage_.AwaitAnswer(name),
               kNowhere);
      t_.Becomes(
          kMakesRoom, "the pod " + name, [&] { return Nominated(name).empty() ? "not nominated" : "nominated"; },
          "nominated");
      t_.OneOf(kOnlyIfNeeded, "the nominated node of the pod " + name, Nominated(name), NamesOf(choices.Candidates()));
    }
    int64_t node = must_wait ? IndexOf(Nominated(name)) : 0;
    const auto count = [&] {
      const std::vector<Value> victims = Victims();
      if (!must_wait && !victims.empty()) node = victims.front()["node"].AsInt();
      return std::ranges::count(choices.NodesWithout(victims), node) > 0 ? "enough" : "too small";
    };
    t_.Becomes(kMakesRoom, "the number of victims of the pod " + name, count, "enough");
    if (must_wait) SendIntruders(pod, choices, node);
    return node;
  }

  // Other pods come to the nominated node while the victims terminate.
  void SendIntruders(const Value& pod, const Choices& choices, int64_t node) {
    const Value host = NamesOf({node})[0];
    const auto send = [&](const Rule& rule, const Value& fields, const Value& expected) {
      const Value drawn = fields.With("never", true).With("app", fields["app"].AsString("v"));
      const Value selector = Obj({{"kubernetes.io/hostname", host}});
      const std::string late = stage_.Create(Built(drawn).With({"spec", "nodeSelector"}, selector))["name"].str();
      t_.Equal(rule, "the node of the later pod " + late, stage_.AwaitAnswer(late), expected);
      if (has_withdrawn_) {
        stage_.Meet(pod["name"].str(), "gone");
        t_.Becomes(
            kMeanwhile, "the node of the pod " + late + " after the deletion of the nominated pod",
            [&] { return stage_.Latest(late)["spec"]["nodeName"]; }, host);
      }
      stage_.Meet(late, "gone");
    };
    const int64_t free = choices.RoomWithout(node, {});
    if (free > 0 && choices.RoomWithout(node, Victims()) - free < pod["size"].AsInt()) {
      has_withdrawn_ = is_last_ && choices.PlacesWithout(node, {}) > 0 && input_["retriesPromptly"].AsBool();
      send(kMakesRoom, Obj({{"priority", pod["priority"].AsInt() - pod["size"].AsInt() % 2}, {"size", free}}),
           kNowhere);
    }
    if (has_withdrawn_) return;
    const std::string_view kind = pod["intruder"].AsString();
    if (kind == "port" && pod["port"].AsBool()) send(kMakesRoom, Obj({{"port", true}}), kNowhere);
    if (choices.PlacesWithout(node, {}) < 2) return;
    if (kind == "harmless") send(kMeanwhile, Value::EmptyObject(), host);
    if (kind == "important" && pod["priority"].AsInt() < 3)
      send(kMeanwhile, Obj({{"priority", 3}, {"size", free}}), host);
  }

  // Pods that cannot preempt wait for one host port.
  void CheckQueue() {
    const auto create = [&](const Value& drawn) {
      const Value pod = Built(drawn.With("never", true).With("app", "v"))
                            .With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", world_.aside}}))
                            .With({"spec", "containers"}, Yaml("[{ports: [{containerPort: 39101, hostPort: 39101}]}]"));
      const Value created = stage_.Create(pod);
      stage_.AwaitAnswer(created["name"].str());
      return created;
    };
    Value holder = create(Value::EmptyObject());
    std::vector<Value> waiting;
    for (const Value& pod : input_["queue"].items()) waiting.push_back(create(pod));
    while (waiting.size() > 1) {
      t_.Sleep(11s);  // longer than any back-off
      stage_.Meet(holder["name"].str(), "gone");
      const auto is_bound = [&](const Value& pod) { return IsBound(stage_.Latest(pod["name"].str())); };
      t_.Becomes(
          kOrder, "the number of bound pods",
          [&] { return Value(static_cast<int64_t>(std::ranges::count_if(waiting, is_bound))); }, 1);
      holder = *std::ranges::find_if(waiting, is_bound);
      std::erase(waiting, holder);
      for (const Value& pod : waiting) {
        t_.InRange(kOrder, "the rank of the priority of a pod that still waits", pod["priority"].AsInt(), 0,
                   holder["priority"].AsInt());
      }
    }
  }

  void Join(const Value& pod, const std::string& node) {
    stage_.Admit(pod, node);
    Start(pod);
  }

  Value Nominated(const std::string& name) { return stage_.Latest(name)["status"]["nominatedNodeName"].str(); }

  int64_t IndexOf(const Value& node) const {
    return std::ranges::find(stage_.nodes(), node, [](const Value& each) { return each["name"]; }) -
           stage_.nodes().begin();
  }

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
  bool has_seen_event_ = false;
  bool is_last_ = false;        // of the arrivals
  bool has_withdrawn_ = false;  // the last arrival, after its nomination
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
  const int lanes = IsUndisturbedSimulation(t) ? 1 : 4;
  const World world(t, {.nodes = Yaml(kNodes), .lanes = lanes, .other_namespace = Value::EmptyObject()});
  // Earlier releases may take five minutes to retry a pod after the deletion of a nominated pod, of a pod that avoids
  // it, or of one that only some of its terms select.
  const bool retries_promptly = IsBundledOr(t, "1.37-");
  const auto generate = [&](Draw& draw) { return DrawPreemption(draw).With("retriesPromptly", retries_promptly); };
  CheckOnStage(
      t, world, {.generate = generate, .outcomes = {"preempted", "unschedulable"}, .trials = lanes == 1 ? 40 : 20},
      [&](Trial& trial, Stage& stage, const Value& input) { Contest(trial, stage, world, classes, input).Check(); });
}

}  // namespace kp::conformance::scheduling
