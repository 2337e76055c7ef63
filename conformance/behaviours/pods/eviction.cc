// Evictions, and the PodDisruptionBudgets that allow or refuse them.
#include <algorithm>
#include <map>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/nodes/nodes.h"

namespace kp::conformance {

using client::kDeployments;
using client::kNodes;
using client::kPodDisruptionBudgets;
using client::kPods;

namespace {

const Value& Web() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

void MakeBudget(Context& t, std::string_view name, const Value& spec) {
  t.MustCreate(kPodDisruptionBudgets, Obj({{"apiVersion", "policy/v1"},
                                           {"kind", "PodDisruptionBudget"},
                                           {"metadata", Obj({{"name", name}})},
                                           {"spec", spec.With("selector", Obj({{"matchLabels", Web()}}))}}));
}

void ChangeBudget(Context& t, const std::string& name, const Value& spec) {
  t.MustPatch(kPodDisruptionBudgets, name, client::PatchType::kMerge, Obj({{"spec", spec}}));
}

// Waits until the budget counts this number of healthy pods, and allows this number of disruptions; its status.
Value AwaitBudget(Context& t, const std::string& name, int healthy, int allowed) {
  const auto counts = [&](const Value& budget) {
    const Value& status = budget["status"];
    return status["observedGeneration"] == budget["metadata"]["generation"] &&
           status["currentHealthy"] == Value(healthy) && status["disruptionsAllowed"] == Value(allowed);
  };
  const std::string what = std::to_string(healthy) + " pods are healthy, and " + std::to_string(allowed) + " may go";
  return t.EventuallyObject(kPodDisruptionBudgets, name, what, counts)["status"];
}

Context::ApiResult Evict(Context& t, const std::string& pod, const Value& options = Value::EmptyObject()) {
  return t.CreateAt({kPods, t.ns(), pod, "eviction"}, Obj({{"apiVersion", "policy/v1"},
                                                           {"kind", "Eviction"},
                                                           {"metadata", Obj({{"name", pod}})},
                                                           {"deleteOptions", options}}));
}

void MustEvict(Context& t, const std::string& pod) { t.Must(Evict(t, pod), "evict " + pod); }

void ExpectRefusal(Context& t, const std::string& pod) {
  const api::ApiStatus refusal = t.MustFail(Evict(t, pod), 429, "TooManyRequests", "disruption budget");
  t.Expect(refusal.HasCause("DisruptionBudget"), "the budget is given as the cause");
}

// Runs, but is not ready before its gate opens.
void StartUnready(Context& t, std::string_view name) {
  const Value gates = Arr({Obj({{"conditionType", "kubeproof.test/gate"}})});
  t.MustCreate(kPods, Pod(name, Web()).With({"spec", "readinessGates"}, gates));
  AwaitPhase(t, name, "Running");
}

void StartReady(Context& t, std::string_view name) {
  t.MustCreate(kPods, Pod(name, Web()));
  AwaitReadyPod(t, name);
}

void StartDeployment(Context& t, int replicas) {
  t.MustCreate(kDeployments, Deployment("web", replicas, Web()));
  AwaitRollout(t, "web");
}

}  // namespace

BEHAVIOUR("pods/budget/says-how-many-pods-may-go") {
  t.KeepContainersAlive();
  StartDeployment(t, 3);
  MakeBudget(t, "b", Obj({{"minAvailable", 2}}));
  const Value status = AwaitBudget(t, "b", 3, 1);
  t.Cite("d39fb50510");
  t.ExpectEq(status["expectedPods"], 3, "expectedPods");
  t.EndCitation();
  t.ExpectEq(status["desiredHealthy"], 2, "desiredHealthy");
  const Value condition = ConditionOf(Obj({{"status", status}}), "DisruptionAllowed");
  t.ExpectEq(condition["status"], "True", "the condition DisruptionAllowed");
  t.ExpectEq(condition["reason"], "SufficientPods", "its reason");
}

BEHAVIOUR("pods/budget/percentages-are-rounded-up") {
  t.KeepContainersAlive();
  StartDeployment(t, 3);
  MakeBudget(t, "least", Obj({{"minAvailable", "50%"}}));
  t.Cite("424d96917b");
  t.ExpectEq(AwaitBudget(t, "least", 3, 1)["desiredHealthy"], 2, "pods that 50% of 3 stand for");
  t.EndCitation();
  t.MustDelete(kPodDisruptionBudgets, "least");
  MakeBudget(t, "most", Obj({{"maxUnavailable", "30%"}}));
  t.ExpectEq(AwaitBudget(t, "most", 3, 1)["desiredHealthy"], 2, "pods that must stay when 30% of 3 may go");
}

BEHAVIOUR("pods/budget/pods-without-controller-need-a-number") {
  t.KeepContainersAlive();
  for (const char* name : {"a", "b"}) StartReady(t, name);
  MakeBudget(t, "share", Obj({{"maxUnavailable", 1}}));
  AwaitBudget(t, "share", 2, 0);
  t.MustDelete(kPodDisruptionBudgets, "share");
  MakeBudget(t, "number", Obj({{"minAvailable", 1}}));
  AwaitBudget(t, "number", 2, 1);
}

BEHAVIOUR("pods/budget/refuses-evictions-until-it-is-changed") {
  t.KeepContainersAlive();
  StartReady(t, "p");
  MakeBudget(t, "b", Obj({{"minAvailable", 1}}));
  AwaitBudget(t, "b", 1, 0);
  t.Cite("47b5cd1b42 590ca792f0 6491ad43dd 91375c4598 c4ce4e05a1");
  t.Once([&] { ExpectRefusal(t, "p"); });
  t.Expect(!IsTerminating(t.MustGet(kPods, "p")), "the pod stays");
  t.Cite("590ca792f0 91375c4598 c4ce4e05a1");
  ChangeBudget(t, "b", Obj({{"minAvailable", 0}}));
  AwaitBudget(t, "b", 1, 1);
  t.Cite("2092364a39 590ca792f0 91375c4598 a279bd6d3e c4ce4e05a1 d99f4fa9e3");
  MustEvict(t, "p");
  t.Cite("06514f3988 09523df266 2092364a39 590ca792f0 91375c4598 a279bd6d3e c4ce4e05a1");
  t.EventuallyGone(kPods, "p");
}

BEHAVIOUR("pods/budget/counts-each-eviction-at-once") {
  t.KeepContainersAlive();
  for (const char* name : {"a", "b", "c"}) StartReady(t, name);
  MakeBudget(t, "b", Obj({{"minAvailable", 2}}));
  AwaitBudget(t, "b", 3, 1);
  t.Cite("b1a41e3924");
  t.Once([&] {
    WhileAway(t, kControllers, [&] {
      MustEvict(t, "a");
      ExpectRefusal(t, "b");
      const Value status = t.MustGet(kPodDisruptionBudgets, "b")["status"];
      t.Expect(status["disruptedPods"].Has("a"), "the pod is in disruptedPods");
    });
  });
}

BEHAVIOUR("pods/budget/refuses-evictions-while-its-status-is-old") {
  t.KeepContainersAlive();
  for (const char* name : {"a", "b"}) StartReady(t, name);
  MakeBudget(t, "b", Obj({{"minAvailable", 1}}));
  AwaitBudget(t, "b", 2, 1);
  t.Once([&] {
    WhileAway(t, kControllers, [&] {
      ChangeBudget(t, "b", Obj({{"minAvailable", 2}}));
      ExpectRefusal(t, "a");
    });
  });
}

BEHAVIOUR("pods/budget/gets-back-what-was-not-used") {
  t.KeepContainersAlive();
  for (const char* name : {"a", "b"}) StartReady(t, name);
  MakeBudget(t, "b", Obj({{"minAvailable", 1}}));
  AwaitBudget(t, "b", 2, 1);
  t.Once([&] {
    t.Step("the budget allows the eviction, but the pod is not the one that is asked for");
    t.ExpectError(Evict(t, "a", Obj({{"preconditions", Obj({{"uid", "another"}})}})), 409, "Conflict");
    t.ExpectEq(t.MustGet(kPodDisruptionBudgets, "b")["status"]["disruptionsAllowed"], 0, "disruptionsAllowed");
    t.EventuallyObject(
        kPodDisruptionBudgets, "b", "the pod counts again after two minutes",
        [](const Value& budget) { return budget["status"]["disruptionsAllowed"] == Value(1); }, 150s);
  });
}

BEHAVIOUR("pods/budget/has-no-say-about-pods-that-do-not-run") {
  NeedPodsThatEnd(t);
  t.MustCreate(kPods, WithLabels(IdlePod("pending"), Web()));
  t.MustCreate(kPods, WithPolicy(Pod("over", Web(), {"exit", "0"}), "Never"));
  AwaitPhase(t, "over", "Succeeded");
  MakeBudget(t, "b", Obj({{"minAvailable", 2}}));
  AwaitBudget(t, "b", 0, 0);
  for (const char* name : {"pending", "over"}) {
    MustEvict(t, name);
    t.EventuallyGone(kPods, name);
  }
}

BEHAVIOUR("pods/budget/lets-unready-pods-go-while-enough-are-ready") {
  t.KeepContainersAlive();
  StartReady(t, "ready");
  StartUnready(t, "unready");
  MakeBudget(t, "b", Obj({{"minAvailable", 1}}));
  t.Cite("fbda66b213");
  AwaitBudget(t, "b", 1, 0);
  t.Cite("3d868e3924");
  t.Once([&] { ExpectRefusal(t, "ready"); });
  t.Cite("81f65d5301 8d9edf175b");
  MustEvict(t, "unready");
  t.EventuallyGone(kPods, "unready");
}

BEHAVIOUR("pods/budget/may-always-let-unready-pods-go") {
  t.KeepContainersAlive();
  StartUnready(t, "p");
  MakeBudget(t, "b", Obj({{"minAvailable", 1}}));
  AwaitBudget(t, "b", 0, 0);
  t.Cite("6c09f1095b 80350158f7 81f65d5301 8d9edf175b");
  t.Once([&] { ExpectRefusal(t, "p"); });
  t.EndCitation();
  ChangeBudget(t, "b", Obj({{"unhealthyPodEvictionPolicy", "AlwaysAllow"}}));
  t.Cite("80350158f7");
  MustEvict(t, "p");
  t.EventuallyGone(kPods, "p");
}

BEHAVIOUR("pods/eviction/fails-with-two-budgets") {
  t.KeepContainersAlive();
  StartReady(t, "p");
  for (const char* name : {"a", "b"}) MakeBudget(t, name, Obj({{"minAvailable", 0}}));
  for (const char* name : {"a", "b"}) AwaitBudget(t, name, 1, 1);
  t.Cite("6955bebbad");
  t.Once([&] { t.ExpectError(Evict(t, "p"), 500, "", "more than one PodDisruptionBudget"); });
}

BEHAVIOUR("pods/eviction/deletes-with-options-and-a-reason") {
  // No kubelet completes the deletion. A pod whose node does not exist is collected only after 40 seconds.
  t.MustCreate(kPods, MayRegisterNodes(t) ? PodFor("p", BareNode(t))
                                          : Pod("p").With({"spec", "nodeName"}, t.UniqueName("no-node")));
  AwaitBound(t, "p");
  t.Must(Evict(t, "p", Obj({{"gracePeriodSeconds", 77}})), "evict the pod");
  const Value pod = t.MustGet(kPods, "p");
  t.ExpectEq(pod["metadata"]["deletionGracePeriodSeconds"], 77, "deletionGracePeriodSeconds");
  t.Cite("75de60b93c f393503b1a");
  t.ExpectEq(ConditionOf(pod, "DisruptionTarget")["status"], "True", "the condition DisruptionTarget");
  t.ExpectEq(ConditionOf(pod, "DisruptionTarget")["reason"], "EvictionByEvictionAPI", "its reason");
}

BEHAVIOUR("pods/eviction/dry-run-changes-nothing") {
  t.KeepContainersAlive();
  for (const char* name : {"a", "b"}) StartReady(t, name);
  MakeBudget(t, "b", Obj({{"minAvailable", 1}}));
  AwaitBudget(t, "b", 2, 1);
  t.Must(Evict(t, "a", Obj({{"dryRun", Arr({"All"})}})), "try to evict the pod");
  t.Expect(!IsTerminating(t.MustGet(kPods, "a")), "the pod stays");
  const Value status = t.MustGet(kPodDisruptionBudgets, "b")["status"];
  t.ExpectEq(status["disruptionsAllowed"], 1, "disruptionsAllowed");
  t.Expect(status["disruptedPods"].empty(), "disruptedPods is empty");
}

namespace {

// The smallest number of ready pods that were not on their way out, once there were `replicas`.
size_t LeastReady(const std::vector<WatchRecord>& records, size_t replicas) {
  std::set<std::string> ready;
  size_t least = replicas;
  bool is_complete = false;
  for (const WatchRecord& record : records) {
    const bool counts =
        record.type != client::EventType::kDeleted && IsReady(record.object) && !IsTerminating(record.object);
    ready.erase(UidOf(record.object));
    if (counts) ready.insert(UidOf(record.object));
    is_complete |= ready.size() == replicas;
    if (is_complete) least = std::min(least, ready.size());
  }
  return least;
}

// The node with most pods of the Deployment.
std::string FullestNode(Context& t) {
  std::map<std::string, int> pods;
  for (const Value& pod : ActivePods(t, "app=web")) ++pods[pod["spec"]["nodeName"].str()];
  return std::ranges::max_element(pods, {}, [](const auto& node) { return node.second; })->first;
}

void Cordon(Context& t, const std::string& node, bool on) {
  t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"spec", Obj({{"unschedulable", on}})}}));
}

}  // namespace

BEHAVIOUR("nodes/drain/keeps-enough-pods-ready") {
  t.KeepContainersAlive();
  const auto pods = t.Watch(kPods);
  StartDeployment(t, 6);
  MakeBudget(t, "b", Obj({{"minAvailable", 5}}));
  AwaitBudget(t, "b", 6, 1);
  const std::string node = FullestNode(t);
  Cordon(t, node, true);
  t.Once([&] {
    t.Eventually("all pods of the node are evicted", [&] {
      bool is_empty = true;
      for (const Value& pod : ActivePods(t, "app=web")) {
        if (pod["spec"]["nodeName"].AsString() != node) continue;
        is_empty = false;
        const Context::ApiResult evicted = Evict(t, NameOf(pod));
        t.Expect(evicted.ok() || evicted.error().code() == 429, "an eviction succeeds, or has to be repeated");
      }
      return is_empty;
    });
    AwaitBudget(t, "b", 6, 1);
  });
  Cordon(t, node, false);
  t.Cite("6491ad43dd");
  const size_t least = LeastReady(pods->events(), 6);
  t.Expect(least >= 5, "at least 5 pods were ready all the time, not " + std::to_string(least));
}

}  // namespace kp::conformance
