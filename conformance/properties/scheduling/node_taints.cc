// The taints of a node that already has pods: eviction by NoExecute, and the taints for node conditions.
#include <algorithm>
#include <limits>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr std::string_view kPage = "concepts/scheduling-eviction/taint-and-toleration/#concepts";
constexpr Rule kEvicted{
    "A pod is evicted if it does not tolerate a NoExecute taint of its node, or when its tolerationSeconds have "
    "passed. "
    "It gets the condition DisruptionTarget with the reason DeletionByTaintManager.",
    kPage, "3d820efb26 1109ee02aa 9c772c3a49"};
constexpr Rule kStays{
    "A pod stays while it tolerates all NoExecute taints, and if a taint is removed in time. Other effects evict no "
    "pod.",
    kPage, "9ff6d2fe04 0eb900716b 45c5cb613a 1845665613"};
constexpr Rule kByCondition{
    "A node has a NoSchedule taint for each active pressure, for an unavailable network, and while it is "
    "unschedulable.",
    "concepts/scheduling-eviction/taint-and-toleration/#taint-nodes-by-condition",
    "cde8572165 9bf6e51125 27b0c12f2a 42c97470ae d8eae32c67"};

constexpr char kDomain[] = "taints.kubeproof.test/";
constexpr std::pair<const char*, const char*> kConditions[] = {{"MemoryPressure", "memory-pressure"},
                                                               {"DiskPressure", "disk-pressure"},
                                                               {"PIDPressure", "pid-pressure"},
                                                               {"NetworkUnavailable", "network-unavailable"}};
constexpr int64_t kForever = std::numeric_limits<int64_t>::max();
constexpr int64_t kUntolerated = -1;
constexpr int64_t kUnclear = -2;

Value DrawTaint(Draw& draw) {
  Value taint = Obj({{"key", kDomain + draw.Text("key", {"a", "a", "ab"})}});
  draw.Set(taint, "value", {"x", "x", nullptr});
  draw.Set(taint, "effect", {"NoExecute", "NoExecute", "NoExecute", "NoSchedule", "PreferNoSchedule"});
  return taint;
}

Value DrawTenant(Draw& draw, bool is_timed) {
  Value tolerations = Value::EmptyArray();
  for (const std::string key : {"ab", "a"}) {
    const Value toleration = draw.One(key, [&](Draw& inner) {
      Value drawn = inner.Pick("match", {Yaml("{operator: Exists}"), Yaml("{operator: Exists}"),
                                         Yaml("{operator: Exists}"), Yaml("{value: x}"), Yaml("{operator: Equal}")});
      inner.Set(drawn, "effect", {"NoExecute", "NoExecute", "NoExecute", "NoExecute", nullptr, "NoSchedule"});
      if (drawn["effect"] != Value("NoExecute")) return drawn;
      const Value seconds = inner.Pick("seconds", {nullptr, nullptr, 20, 20, 20, 40, 40, 0, -1});
      return seconds.is_null() ? drawn : drawn.With("tolerationSeconds", seconds.AsInt() * (is_timed ? 1 : 1000));
    });
    if (!draw.Flag("lacks " + key, 8)) tolerations = tolerations.Append(toleration.With("key", kDomain + key));
  }
  return Obj({{"tolerations", tolerations}, {"isLate", draw.Flag("late", 4)}});
}

Value DrawState(Draw& draw) {
  Value conditions = Value::EmptyArray();
  for (const auto& [type, taint] : kConditions) {
    conditions = conditions.Append(Obj({{"type", type}, {"status", draw.Pick(type, {"False", "True", "Unknown"})}}));
  }
  return Obj({{"taints", draw.List("taints", 0, 3, DrawTaint)},
              {"conditions", conditions},
              {"unschedulable", draw.Flag("unschedulable", 3)}});
}

// The seconds for which the pod may stay. It has at most one toleration for each key.
int64_t Allowance(const Value& pod, const Value& taints) {
  int64_t least = kForever;
  for (const Value& taint : taints.items()) {
    if (taint["effect"] != Value("NoExecute") || !taint["key"].AsString().starts_with(kDomain)) continue;
    const auto all = pod["tolerations"].items();
    const auto matches = [&](const Value& each) { return Tolerates(Obj({{"tolerations", Arr({each})}}), taint); };
    const Value* found = std::find_if(all.begin(), all.end(), matches);
    if (found == all.end()) return kUntolerated;
    least = std::min(least, std::max<int64_t>((*found)["tolerationSeconds"].AsInt(kForever), 0));
  }
  return least;
}

class Tenancy {
 public:
  explicit Tenancy(Trial& t)
      : t_(t), node_(BareNode(t)), watch_(t.Watch(client::kPods, {.label_selector = "trial=" + t.prefix()})) {}

  void Check(const Value& input) {
    MoveIn(input["pods"], false);
    const Time began = t_.cluster().env().Now();
    for (const Value& state : input["states"].items()) {
      const Value taints = SetState(state);
      // Later on, the controller could judge a new pod by taints that have been removed.
      if (&state == input["states"].items().begin()) MoveIn(input["pods"], true);
      for (Tenant& tenant : tenants_) tenant.Meet(Allowance(tenant.drawn, taints));
      Judge(0);
    }
    if (!IsUndisturbedSimulation(t_)) return;
    if (t_.cluster().env().Now() - began > 4s) t_.Discard("the taints have changed too slowly");
    for (const int seconds : {15, 25, 35, 45}) {
      t_.Sleep(began + std::chrono::seconds(seconds) - t_.cluster().env().Now());
      Judge(seconds);
    }
  }

 private:
  struct Tenant {
    // The text does not say what happens to a running period when the taints call for another one.
    void Meet(int64_t next) {
      if (allowance == kUntolerated || allowance == 0) return;
      const bool is_period = next != kUntolerated && next != kForever;
      const bool is_unclear = is_period && period != kForever && period != next;
      if (is_period && period == kForever) period = next;
      allowance = next != kUntolerated && (is_unclear || allowance == kUnclear) ? kUnclear : next;
    }

    std::string name;
    Value drawn;
    int64_t allowance = kForever;
    int64_t period = kForever;  // the first one
  };

  void MoveIn(const Value& pods, bool are_late) {
    for (const Value& pod : pods.items()) {
      if (pod["isLate"].AsBool() != are_late) continue;
      tenants_.push_back({t_.Name(std::to_string(tenants_.size())), pod});
      Value tolerations = pod["tolerations"];
      for (const char* key : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
        tolerations = tolerations.Append(Obj({{"key", key}, {"operator", "Exists"}}));
      }
      t_.MustCreate(client::kPods, Pod(tenants_.back().name, Obj({{"trial", t_.prefix()}}))
                                       .With({"spec", "nodeName"}, node_)
                                       .With({"spec", "tolerations"}, tolerations));
    }
  }

  // Returns the node's taints, once those for its conditions are right.
  Value SetState(const Value& state) {
    Value taints = Arr({Obj({{"key", kBare}, {"effect", "NoSchedule"}})});
    for (const Value& taint : state["taints"].items()) {
      if (!HasTaint(Value().With({"spec", "taints"}, taints), taint["key"].AsString(), taint["effect"].AsString())) {
        taints = taints.Append(taint);
      }
    }
    const Value spec = Obj({{"taints", taints}, {"unschedulable", state["unschedulable"]}});
    t_.MustPatch(client::kNodes, node_, client::PatchType::kMerge, Obj({{"spec", spec}}));
    const Value status = Value().With({"status", "conditions"}, state["conditions"]);
    t_.Must(t_.Patch(client::kNodes, node_, client::PatchType::kStrategic, status, "status"), "set the conditions");
    const auto wrong = [&] {
      const Value node = t_.MustGet(client::kNodes, node_);
      Value keys = Value::EmptyArray();
      const auto compare = [&](const std::string& key, bool is_due) {
        if (HasTaint(node, "node.kubernetes.io/" + key, "NoSchedule") != is_due) keys = keys.Append(key);
      };
      for (const auto& [type, key] : kConditions) compare(key, ConditionOf(node, type)["status"] == Value("True"));
      compare("unschedulable", state["unschedulable"].AsBool());
      return keys;
    };
    t_.Becomes(kByCondition, "the list of wrong and missing taints of " + node_, wrong, Value::EmptyArray());
    return taints;
  }

  // The reason of the pod's eviction, or "none".
  Value Eviction(const std::string& name) {
    if (watch_->ended()) t_.Inconclusive("the watch of the pods has ended");
    for (const WatchRecord& event : watch_->events()) {
      if (NameOf(event.object) != name || !IsTerminating(event.object)) continue;
      return ConditionOf(event.object, "DisruptionTarget")["reason"];
    }
    return "none";
  }

  void Judge(int64_t seconds) {
    for (const Tenant& tenant : tenants_) {
      if (tenant.allowance == kUnclear) continue;
      const std::string what = "the reason for the eviction of the pod " + tenant.name;
      const auto read = [&] { return Eviction(tenant.name); };
      if (tenant.allowance > seconds) {
        t_.Equal(kStays, what, read(), "none");
      } else if (seconds > 0) {
        t_.Equal(kEvicted, what, read(), "DeletionByTaintManager");
      } else {
        t_.Becomes(kEvicted, what, read, "DeletionByTaintManager");
      }
      t_.Saw(tenant.allowance > seconds ? "stayed" : "evicted");
    }
  }

  Trial& t_;
  std::string node_;
  std::unique_ptr<Watcher> watch_;
  std::vector<Tenant> tenants_;
};

}  // namespace

BEHAVIOUR("properties/scheduling/node-taints") {
  const bool is_timed = IsUndisturbedSimulation(t);
  const auto generate = [&](Draw& draw) {
    return Obj({{"pods", draw.List("pods", 4, 9, [&](Draw& inner) { return DrawTenant(inner, is_timed); })},
                {"states", draw.List("states", 1, 3, DrawState)}});
  };
  const int trials = is_timed ? 20 : 8;
  CheckModel(t, {.generate = generate,
                 .check = [](Trial& trial, const Value& input) { Tenancy(trial).Check(input); },
                 .outcomes = {"evicted", "stayed"},
                 .trials = trials,
                 .at_once = is_timed ? trials : 4});
}

}  // namespace kp::conformance::scheduling
