// Containers that say themselves when they start again.
#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value WithOwnPolicy(const Value& container, std::string_view policy) { return container.With("restartPolicy", policy); }

Value Rule(std::string_view action, std::string_view relation, int exit_code) {
  return Obj({{"action", action}, {"exitCodes", Obj({{"operator", relation}, {"values", Arr({exit_code})}})}});
}

Value WithRule(const Value& container, const Value& rule) {
  return WithOwnPolicy(container, "Never").With("restartPolicyRules", Arr({rule}));
}

}  // namespace

BEHAVIOUR("pods/restart/a-containers-own-policy-comes-first") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  const Value fails = Container("fails", {"exit", "3", "--after=200ms"});
  const Value succeeds = Container("succeeds", {"exit", "0", "--after=200ms"});
  t.MustCreate(kPods, WithPolicy(PodOf("never", {WithOwnPolicy(fails, "OnFailure"), succeeds}), "Never"));
  t.MustCreate(kPods, PodOf("always", {WithOwnPolicy(fails, "Never"), WithOwnPolicy(succeeds, "OnFailure")}));
  t.Cite("4658c5f8eb a918c695db ac6dbab197 c2d04d71ae f32e6157b6");
  const Value pod = t.EventuallyObject(kPods, "never", "the container with OnFailure runs again",
                                       [](const Value& p) { return RestartsOf(p, "fails") >= 1; });
  t.ExpectEq(pod.At({"status", "phase"}), "Running", "phase while one restarts");
  t.Cite("4658c5f8eb 7ebb0ef95a a918c695db ac6dbab197 c2d04d71ae f32e6157b6");
  t.ExpectEq(RestartsOf(pod, "succeeds"), int64_t{0}, "restarts of the container without its own policy");
  t.Cite("4658c5f8eb a918c695db ac6dbab197 c2d04d71ae d904be455c f32e6157b6");
  const Value ended = AwaitPhase(t, "always", "Failed");
  for (const char* name : {"fails", "succeeds"}) {
    t.ExpectEq(RestartsOf(ended, name), int64_t{0}, "restarts of " + std::string(name));
  }
}

BEHAVIOUR("pods/restart/rules-look-at-the-exit-code") {
  t.KeepContainersAlive();
  const Value ends = Container("c", {"exit", "42", "--after=200ms"});
  struct Case {
    const char* relation;
    int code;
    bool restarts;
  };
  t.Cite("05c494198a 1503ae7e8f 21fe0c5ded bf938fafb1 e9425cfe3f f4be61cfaf");
  for (const auto& [relation, code, restarts] :
       {Case{"In", 42, true}, Case{"In", 41, false}, Case{"NotIn", 41, true}, Case{"NotIn", 42, false}}) {
    const std::string name = (relation == std::string("In") ? "in-" : "not-in-") + std::to_string(code);
    t.Step("a rule for exit codes " + std::string(relation) + " " + std::to_string(code));
    t.MustCreate(kPods, WithPolicy(PodOf(name, {WithRule(ends, Rule("Restart", relation, code))}), "Never"));
    t.Cite(
        "05c494198a 1503ae7e8f 18582df829 21fe0c5ded 36c7c4913b 70edbe77d6 776e8d4f7d a918c695db bf938fafb1 e9425cfe3f "
        "f4be61cfaf");
    if (restarts) {
      t.EventuallyObject(kPods, name, "it runs again", [](const Value& p) { return RestartsOf(p, "c") >= 1; });
    } else {
      t.ExpectEq(RestartsOf(AwaitPhase(t, name, "Failed"), "c"), int64_t{0}, "restarts");
    }
    t.Cite("05c494198a 1503ae7e8f 21fe0c5ded bf938fafb1 e9425cfe3f f4be61cfaf");
  }
}

BEHAVIOUR("pods/restart/a-rule-restarts-all") {
  t.KeepContainersAlive();
  const Value watcher =
      WithRule(Container("watcher", {"exit", "88", "--after=2s"}), Rule("RestartAllContainers", "In", 88));
  const Value pod = WithPolicy(PodOf("p", {Container("worker"), watcher}), "Never")
                        .With({"spec", "initContainers"}, Arr({Container("first", {"exit", "0"})}));
  t.MustCreate(kPods, pod);
  const Value before = t.EventuallyObject(kPods, "p", "all run", [](const Value& p) {
    return StatusOf(p, "worker")["state"].Has("running") && StatusOf(p, "watcher")["state"].Has("running");
  });
  const Value after = t.EventuallyObject(kPods, "p", "all run again", [](const Value& p) {
    return RestartsOf(p, "first") >= 1 && RestartsOf(p, "worker") >= 1 && RestartsOf(p, "watcher") >= 1 &&
           StatusOf(p, "worker")["state"].Has("running");
  });
  t.ExpectEq(after["status"]["podIP"], before["status"]["podIP"], "the pod's address");
  t.ExpectEq(StatusOf(after, "worker")["lastState"]["terminated"]["reason"], "RestartingAllContainers",
             "the reason why the other container stopped");
  t.Expect(!ConditionOf(after, "AllContainersRestarting").is_null(), "a condition reports the restart");
}

}  // namespace kp::conformance
