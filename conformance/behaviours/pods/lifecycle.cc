// From the first container to the last: phases, restarts, init containers, images.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/pull_policy.h"
#include "conformance/test_image.h"
#include "fixtures/injection/faults/fault_port.h"

namespace kp::conformance {

using client::kPods;

namespace {

// How many seconds the container was down before this restart. Times are told in whole seconds.
int64_t WaitOf(Context& t, std::string_view container, int restart) {
  Value finished;
  Value started;
  // A slow cluster may never show the container running, so the times are taken from any state that has them.
  const auto note = [&](int64_t run, const Value& state) {
    if (run == restart - 1 && state.Has("terminated")) finished = state["terminated"]["finishedAt"];
    if (run == restart) started = state[state.Has("running") ? "running" : "terminated"]["startedAt"];
  };
  t.EventuallyObject(
      kPods, "p", "restart " + std::to_string(restart) + " has happened",
      [&](const Value& p) {
        const Value& status = StatusOf(p, container);
        const int64_t run = RestartsOf(p, container);
        if (!status["state"].Has("waiting")) {
          note(run - 1, status["lastState"]);
          note(run, status["state"]);
        } else if (status["state"]["waiting"]["reason"].AsString() == "CrashLoopBackOff") {
          note(run, status["lastState"]);
        }
        return !finished.is_null() && !started.is_null();
      },
      120s);
  return SecondsBetween(finished, started);
}

Value Sidecar(const std::vector<std::string>& args = {}) {
  return Container("side", args).With("restartPolicy", "Always");
}

}  // namespace

BEHAVIOUR("pods/status/of-a-running-pod") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p"));
  t.Cite("64ffb95f33");
  Value pod = AwaitReadyPod(t, "p");
  t.Cite("64ffb95f33 b7c1e89ad0");
  t.ExpectEq(pod.At({"status", "phase"}), "Running", "phase");
  t.Cite("64ffb95f33 9746d8aaa3 b7c1e89ad0");
  Value node = t.MustGet(client::kNodes, pod["spec"]["nodeName"].str());
  const auto addresses = node["status"]["addresses"].items();
  const auto is_host = [&](const Value& each) { return each["address"] == pod["status"]["hostIP"]; };
  t.Cite("64ffb95f33 91dcf0f596 9746d8aaa3 b7c1e89ad0");
  t.Expect(std::ranges::any_of(addresses, is_host), "hostIP is an address of the node");
  t.Cite("64ffb95f33 9746d8aaa3 b7c1e89ad0");
  t.Expect(!pod["status"]["podIP"].empty(), "the pod has an address");
  t.Cite("5fa5d69fed 64ffb95f33 9746d8aaa3 b7c1e89ad0");
  t.ExpectEq(pod["status"]["podIPs"][0]["ip"], pod["status"]["podIP"], "the first of podIPs");
  t.Cite("64ffb95f33 b7c1e89ad0");
  t.Expect(!pod["status"]["startTime"].empty(), "startTime is set");
  const Value& status = StatusOf(pod, "c");
  t.Cite("613a8f35bb 64ffb95f33 b7c1e89ad0 cf773e9ae3");
  t.ExpectEq(status["ready"], true, "the container's ready");
  t.Cite("3915944adb 577fcf1575 64ffb95f33 b7c1e89ad0 cf773e9ae3");
  t.ExpectEq(status["started"], true, "the container's started");
  t.Cite("64ffb95f33 7cadf1db5f b7c1e89ad0");
  t.ExpectEq(status["restartCount"], 0, "the container's restartCount");
  t.Cite("20f9387134 64ffb95f33 b7c1e89ad0");
  t.Expect(status["state"].Has("running") && !status["state"]["running"]["startedAt"].empty(), "it has its start time");
  t.Cite("64ffb95f33 b7c1e89ad0");
  t.Expect(!status["containerID"].empty(), "the container has an id");
}

BEHAVIOUR("pods/status/conditions") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p"));
  Value pod = AwaitReadyPod(t, "p");
  t.Cite("c8f7af1482");
  for (std::string_view type : {"PodScheduled", "Initialized", "ContainersReady", "Ready"}) {
    t.Expect(HasCondition(pod, type, "True"), "condition " + std::string(type) + " is True");
    t.Expect(!ConditionOf(pod, type)["lastTransitionTime"].empty(), "it has a transition time");
  }
  t.EndCitation();
  t.MustCreate(kPods, WithPolicy(Pod("done", Value(), {"exit", "0"}), "Never"));
  pod = AwaitPhase(t, "done", "Succeeded");
  for (std::string_view type : {"ContainersReady", "Ready"}) {
    t.ExpectEq(ConditionOf(pod, type)["status"], "False", std::string(type) + " of an ended pod");
    t.Cite("451415b759");
    t.ExpectEq(ConditionOf(pod, type)["reason"], "PodCompleted", "reason of " + std::string(type));
    t.EndCitation();
  }
}

BEHAVIOUR("pods/status/addresses-differ") {
  t.KeepContainersAlive();
  // On one node: each node has a subnet of its own.
  t.MustCreate(kPods, Pod("a"));
  Value node = AwaitReadyPod(t, "a")["spec"]["nodeName"];
  for (const char* name : {"b", "c"}) t.MustCreate(kPods, Pod(name).With({"spec", "nodeName"}, node));
  t.Cite("4e20c62af7 8794faead5");
  t.Eventually("three ready pods have three addresses", [&] {
    std::set<std::string> addresses;
    for (const Value& pod : t.MustList(kPods)) {
      if (IsReady(pod)) addresses.insert(pod["status"]["podIP"].str());
    }
    return addresses.size() == 3;
  });
}

BEHAVIOUR("pods/status/is-told-once-the-api-is-back") {
  // After a crash, connections may stay silent. After a kill, they end at once.
  for (const auto& [name, how] : {std::pair("p", fixtures::FaultKind::kCrash), {"q", fixtures::FaultKind::kKill}}) {
    t.MustCreate(kPods, WithPolicy(Pod(name, Value(), {"exit", "0", "--after=2s"}), "Never"));
    AwaitPhase(t, name, "Running");
    t.Step("the pod ends while there is no API server");
    fixtures::FaultPort* faults = t.cluster().faults();
    t.Expect(faults->Begin({how, "apiserver-0"}).ok(), "the API server is killed");
    t.Sleep(4s);
    t.Expect(faults->Restart("apiserver-0").ok(), "it starts again");
    AwaitPhase(t, name, "Succeeded");
  }
}

BEHAVIOUR("pods/status/is-restored") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p"));
  AwaitReadyPod(t, "p");
  CallUnready(t, "p");
  AwaitReadyPod(t, "p");
}

BEHAVIOUR("pods/phase/succeeded-when-all-exit-with-zero") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  Value pod = PodOf("p", {Container("a", {"exit", "0"}), Container("b", {"exit", "0", "--after=300ms"})});
  t.MustCreate(kPods, WithPolicy(pod, "Never"));
  t.Cite("1b5a08bea2 548484fd7f 638197038e 7a4142b929 9dc21e9e8b a66a3a9718 e9ee997a3f");
  pod = AwaitPhase(t, "p", "Succeeded");
  t.Cite("1b5a08bea2 548484fd7f 638197038e 7a4142b929 9dc21e9e8b a66a3a9718 c5507d93e6 e9ee997a3f");
  for (const char* name : {"a", "b"}) {
    const Value& ended = StatusOf(pod, name)["state"]["terminated"];
    t.ExpectEq(ended["exitCode"], 0, std::string("exit code of ") + name);
    t.ExpectEq(ended["reason"], "Completed", std::string("reason of ") + name);
    t.ExpectEq(RestartsOf(pod, name), int64_t{0}, std::string("restarts of ") + name);
  }
  t.Cite("1b5a08bea2 548484fd7f 638197038e 7a4142b929 9dc21e9e8b a66a3a9718 e9ee997a3f");
  KeepsPhase(t, "p", "Succeeded");
}

BEHAVIOUR("pods/phase/failed-when-one-fails") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  Value pod = PodOf("p", {Container("a", {"exit", "0"}), Container("b", {"exit", "3"})});
  t.MustCreate(kPods, WithPolicy(pod, "Never"));
  t.Cite(
      "0e18b22a64 10dcd65bdc 1b5a08bea2 1e0dbc89cc 602f43b381 8addc085f7 8baa672b6e 93616f04c6 9dc21e9e8b d84fb5662e "
      "e9ee997a3f");
  pod = AwaitPhase(t, "p", "Failed");
  const Value& ended = StatusOf(pod, "b")["state"]["terminated"];
  t.Cite(
      "0e18b22a64 10dcd65bdc 1b5a08bea2 1e0dbc89cc 602f43b381 8addc085f7 8baa672b6e 93616f04c6 9dc21e9e8b a0923d4c00 "
      "d84fb5662e e9ee997a3f");
  t.ExpectEq(ended["exitCode"], 3, "exit code");
  t.Cite(
      "0361798028 0e18b22a64 10dcd65bdc 1b5a08bea2 1e0dbc89cc 602f43b381 8addc085f7 8baa672b6e 93616f04c6 9dc21e9e8b "
      "d84fb5662e e9ee997a3f");
  t.ExpectEq(ended["reason"], "Error", "reason");
  t.Cite(
      "0e18b22a64 10dcd65bdc 1b5a08bea2 1e0dbc89cc 561d2a8b3f 602f43b381 8addc085f7 8baa672b6e 93616f04c6 9dc21e9e8b "
      "d84fb5662e e9ee997a3f");
  t.ExpectEq(RestartsOf(pod, "b"), int64_t{0}, "restarts");
  KeepsPhase(t, "p", "Failed");
}

BEHAVIOUR("pods/phase/running-while-one-runs") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  Value pod = PodOf("p", {Container("a", {"exit", "3"}), Container("b")});
  t.MustCreate(kPods, WithPolicy(pod, "Never"));
  t.Cite("9209504e96 a1feadd8cc");
  t.EventuallyObject(kPods, "p", "one has ended, one runs", [](const Value& p) {
    return StatusOf(p, "a")["state"].Has("terminated") && StatusOf(p, "b")["state"].Has("running");
  });
  t.Cite("602f43b381 8addc085f7 8baa672b6e aefa456b82 cb29a00cf3");
  KeepsPhase(t, "p", "Running");
  t.EndCitation();
  pod = t.MustGet(kPods, "p");
  t.Expect(!IsReady(pod), "the pod is not ready");
  // A kubelet holds back the phase Failed while a container runs, but the conditions would show it.
  for (const Value& condition : pod["status"]["conditions"].items()) {
    t.Expect(condition["reason"] != Value("PodFailed"), "no condition says that the pod has failed");
  }
}

BEHAVIOUR("pods/restart/always-restarts-what-ended") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p", Value(), {"exit", "0", "--after=200ms"}));
  t.Cite("0e18b22a64 0e7f1b90c9 561d2a8b3f 7ebb0ef95a 93616f04c6 cb29a00cf3");
  Value pod =
      t.EventuallyObject(kPods, "p", "it was restarted", [](const Value& p) { return RestartsOf(p, "c") >= 1; });
  t.Cite("0e18b22a64 561d2a8b3f 7ebb0ef95a cb29a00cf3");
  t.ExpectEq(pod.At({"status", "phase"}), "Running", "phase");
}

BEHAVIOUR("pods/restart/on-failure-restarts-failures-alone") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithPolicy(Pod("good", Value(), {"exit", "0"}), "OnFailure"));
  t.MustCreate(kPods, WithPolicy(Pod("bad", Value(), {"exit", "3", "--after=200ms"}), "OnFailure"));
  t.Cite("072b0d72ac 0933512b92 0e18b22a64 10dcd65bdc 561d2a8b3f 7ebb0ef95a 82e3d6e2be 93616f04c6 b29935329c");
  Value pod =
      t.EventuallyObject(kPods, "bad", "it was restarted", [](const Value& p) { return RestartsOf(p, "c") >= 1; });
  t.ExpectEq(pod.At({"status", "phase"}), "Running", "phase of the failing pod");
  t.Cite("0e18b22a64 10dcd65bdc 7ebb0ef95a 93616f04c6 b29935329c");
  t.ExpectEq(RestartsOf(AwaitPhase(t, "good", "Succeeded"), "c"), int64_t{0}, "restarts of the good one");
}

BEHAVIOUR("pods/restart/keeps-the-last-state") {
  t.KeepContainersAlive();
  Value pod = PodOf("p", {Container("a", {"exit", "3", "--after=200ms"}), Container("b")});
  t.MustCreate(kPods, pod);
  t.Cite("0e7f1b90c9 7eba8dae25");
  pod = t.EventuallyObject(kPods, "p", "it runs again", [](const Value& p) {
    return RestartsOf(p, "a") >= 1 && StatusOf(p, "a")["lastState"].Has("terminated");
  });
  t.ExpectEq(StatusOf(pod, "a")["lastState"]["terminated"]["exitCode"], 3, "exit code of the last run");
  t.Cite("46c251be83");
  t.ExpectEq(RestartsOf(pod, "b"), int64_t{0}, "restarts of the sibling");
  t.Expect(StatusOf(pod, "b")["lastState"].empty(), "the other container has no previous run");
  t.EndCitation();
  t.MustDelete(kPods, "p");
  t.EventuallyGone(kPods, "p");
}

BEHAVIOUR("pods/restart/waits-longer-each-time") {
  t.Cite("3c85c30d58 71ba21f758 810b5d57f8 aefa456b82");
  t.Once([&] {
    t.MustCreate(kPods, Pod("p", Value(), {"exit", "1", "--after=2s"}));
    const Value waiting = t.EventuallyObject(kPods, "p", "it waits in CrashLoopBackOff", [](const Value& p) {
      return StatusOf(p, "c")["state"]["waiting"]["reason"].AsString() == "CrashLoopBackOff";
    });
    t.ExpectEq(waiting.At({"status", "phase"}), "Running", "phase while it waits");
    t.Expect(!IsReady(waiting), "it is not ready while it waits");
    // A kubelet may be late.
    for (auto [restarts, least, most] : {std::tuple(2, 9, 20), std::tuple(3, 19, 35), std::tuple(4, 39, 65)}) {
      int64_t waited = WaitOf(t, "c", restarts);
      const std::string what = "restart " + std::to_string(restarts) + " after " + std::to_string(least) + " to " +
                               std::to_string(most) + " s, not " + std::to_string(waited);
      t.Expect(waited >= least, what);
      t.InTime([&, late = waited > most] { t.Expect(!late, what); });
    }
  });
}

BEHAVIOUR("pods/restart/a-wait-is-told-in-an-event") {
  const Value pod = t.MustCreate(kPods, Pod("p", Value(), {"exit", "1"}));
  AwaitEvent(t, pod, "BackOff", "Back-off restarting failed container c in pod p_" + t.ns() + "(" + UidOf(pod) + ")");
}

BEHAVIOUR("pods/init/run-one-by-one-before-the-others") {
  t.KeepContainersAlive();
  Value init = Arr({Container("first", {"exit", "0", "--after=300ms"}), Container("second", {"exit", "0"})});
  auto watch = t.Watch(kPods);
  t.MustCreate(kPods, PodOf("p", {Container("app")}).With({"spec", "initContainers"}, init));
  t.Cite("827bceb2ab");
  AwaitReadyPod(t, "p");
  t.Eventually("the watch has seen the pod ready", [&] {
    return std::any_of(watch->events().begin(), watch->events().end(),
                       [](const WatchRecord& record) { return IsReady(record.object); });
  });
  auto started = [](const Value& pod, std::string_view name) {
    const Value& state = StatusOf(pod, name)["state"];
    return state.Has("running") || state.Has("terminated");
  };
  auto ended = [](const Value& pod, std::string_view name) {
    return StatusOf(pod, name)["state"]["terminated"]["reason"].AsString() == "Completed";
  };
  bool seen_waiting = false;
  t.Cite("21c2323d7c 827bceb2ab");
  for (const WatchRecord& record : watch->events()) {
    const Value& pod = record.object;
    t.Cite("182498ca9d 21c2323d7c 448080dd25 827bceb2ab fffd6687fe");
    if (!ended(pod, "first")) t.Expect(!started(pod, "second"), "the second waits for the first");
    if (!ended(pod, "second")) t.Expect(!started(pod, "app"), "the containers wait for the last");
    t.Cite("21c2323d7c 827bceb2ab");
    bool waits = StatusOf(pod, "app")["state"]["waiting"]["reason"].AsString() == "PodInitializing";
    seen_waiting |= waits && HasCondition(pod, "Initialized", "False") && HasPhase(pod, "Pending");
  }
  t.Cite("3525a350f4 4e68a6c967");
  t.Expect(seen_waiting, "the pod was reported as Pending and not Initialized, and its container as PodInitializing");
  t.Cite("4e68a6c967");
  const Value pod = t.MustGet(kPods, "p");
  t.Expect(HasCondition(pod, "Initialized", "True"), "Initialized is True at the end");
  t.EndCitation();
  t.ExpectEq(StatusOf(pod, "first")["ready"], true, "ready of a finished init container");
  t.Step("in a pod that never restarts");
  t.MustCreate(
      kPods,
      WithPolicy(PodOf("once", {Container("app", {"exit", "0"})}), "Never").With({"spec", "initContainers"}, init));
  t.Cite("adc0063bbd e67a00736f");
  const Value once = AwaitPhase(t, "once", "Succeeded");
  t.Expect(ended(once, "first") && ended(once, "second") && HasCondition(once, "Initialized", "True"), "all have run");
}

BEHAVIOUR("pods/init/failure-fails-a-pod-that-never-restarts") {
  t.KeepContainersAlive();
  Value init = Arr({Container("first", {"exit", "3"}), Container("second", {"exit", "0"})});
  Value pod = WithPolicy(PodOf("p", {Container("app")}), "Never").With({"spec", "initContainers"}, init);
  t.MustCreate(kPods, pod);
  t.Cite("10dcd65bdc 6ee36fff5a cd45233a4e");
  pod = AwaitPhase(t, "p", "Failed");
  t.Cite("10dcd65bdc 5383d9a890 6ee36fff5a cd45233a4e");
  t.ExpectEq(StatusOf(pod, "first")["state"]["terminated"]["exitCode"], 3, "exit code of the failed one");
  t.Cite("10dcd65bdc 4e68a6c967 6ee36fff5a cd45233a4e");
  t.Expect(!HasCondition(pod, "Initialized", "True"), "Initialized is not True");
  t.Cite("10dcd65bdc 6ee36fff5a cd45233a4e");
  KeepsPhase(t, "p", "Failed");
  t.Cite("cd45233a4e");
  pod = t.MustGet(kPods, "p");
  t.Cite("182498ca9d cd45233a4e fffd6687fe");
  for (const char* name : {"second", "app"}) {
    t.Expect(StatusOf(pod, name)["containerID"].empty(), std::string(name) + " never ran");
  }
}

BEHAVIOUR("pods/init/failure-is-retried-else") {
  t.KeepContainersAlive();
  Value init = Arr({Container("first", {"exit", "3", "--after=200ms"})});
  t.MustCreate(kPods, PodOf("p", {Container("app")}).With({"spec", "initContainers"}, init));
  t.Cite("cd45233a4e");
  Value pod = t.EventuallyObject(kPods, "p", "the init container is restarted",
                                 [](const Value& p) { return RestartsOf(p, "first") >= 1; });
  t.Cite("c015bb54e1 cd45233a4e");
  t.ExpectEq(pod.At({"status", "phase"}), "Pending", "phase");
  t.Expect(StatusOf(pod, "app")["containerID"].empty(), "the container has not run");
}

BEHAVIOUR("pods/init/success-is-told-after-a-failure") {
  t.KeepContainersAlive();
  const Value mount = Obj({{"name", "v"}, {"mountPath", "/v"}});
  const Value init = Container("first", {"mark", "/v/f"}).With("volumeMounts", Arr({mount}));
  const Value volume = Obj({{"name", "v"}, {"emptyDir", Value::EmptyObject()}});
  t.MustCreate(kPods, PodOf("p", {Container("app")})
                          .With({"spec", "initContainers"}, Arr({init}))
                          .With({"spec", "volumes"}, Arr({volume})));
  t.Cite("10dcd65bdc 339fa639d4 644523cd2a");
  const Value pod = AwaitReadyPod(t, "p");
  t.Cite("10dcd65bdc 339fa639d4 644523cd2a 7cadf1db5f 7ebb0ef95a");
  t.ExpectEq(RestartsOf(pod, "first"), int64_t{1}, "restarts of the init container");
  t.Cite("10dcd65bdc 339fa639d4 644523cd2a 7ebb0ef95a");
  t.ExpectEq(StatusOf(pod, "first")["state"]["terminated"]["reason"], "Completed", "its state");
}

BEHAVIOUR("pods/init/failure-ends-sidecars") {
  t.KeepContainersAlive();
  const Value init = Arr({Sidecar(), Container("first", {"exit", "3"})});
  t.MustCreate(kPods, WithPolicy(PodOf("p", {Container("app")}), "Never").With({"spec", "initContainers"}, init));
  AwaitPhase(t, "p", "Failed");
  // The upstream kubelet can report the phase with the container statuses from before it stopped the sidecar.
  t.EventuallyObject(kPods, "p", "the sidecar has ended",
                     [](const Value& pod) { return StatusOf(pod, "side")["state"].Has("terminated"); });
}

BEHAVIOUR("pods/sidecar/holds-no-restart-back") {
  t.KeepContainersAlive();
  t.Once([&] {
    const Value app = Container("app", {"exit", "0", "--after=4s"});
    // Its second restart is ten seconds after its second end.
    t.MustCreate(kPods,
                 PodOf("p", {app}).With({"spec", "initContainers"}, Arr({Sidecar({"exit", "1", "--after=1s"})})));
    const int64_t waited = WaitOf(t, "app", 1);
    t.Expect(waited <= 6,
             "restarted while the sidecar waits for its restart, not after " + std::to_string(waited) + " s");
  });
}

BEHAVIOUR("pods/start/waits-for-the-post-start-hook") {
  t.KeepContainersAlive();
  const Value hook = Obj({{"exec", Obj({{"command", Arr({"sh", "-c", "sleep 3"})}})}});
  Value pod;
  // Both times are the node's, whose clock must not be set between them.
  t.Once([&] {
    t.MustCreate(kPods, PodOf("p", {Container("c").With({"lifecycle", "postStart"}, hook)}));
    pod = t.EventuallyObject(kPods, "p", "the container runs",
                             [](const Value& p) { return StatusOf(p, "c")["state"].Has("running"); });
  });
  t.Cite("50bd3b6229 b672dac86b");
  const bool is_ready = InjectedSidecars().names.empty() ? IsReady(pod) : StatusOf(pod, "c")["ready"].AsBool();
  t.Cite("50bd3b6229 8d9ea37b2f b672dac86b");
  t.Expect(is_ready, "it is ready as soon as it is reported as running");
  if (!IsReady(pod)) pod = AwaitReadyPod(t, "p");
  const int64_t waited = SecondsBetween(StatusOf(pod, "c")["state"]["running"]["startedAt"],
                                        ConditionOf(pod, "Ready")["lastTransitionTime"]);
  t.Expect(waited >= 2, "not before the hook is done, but after " + std::to_string(waited) + " s");
}

BEHAVIOUR("pods/image/that-cannot-be-pulled") {
  t.KeepContainersAlive();
  Value container = Container("c").With("image", MissingImage());
  t.MustCreate(kPods, PodOf("p", {container}));
  t.Cite("30913f0790 d6d8ede575");
  Value pod = t.EventuallyObject(kPods, "p", "it waits to try again", [](const Value& p) {
    return StatusOf(p, "c")["state"]["waiting"]["reason"].AsString() == "ImagePullBackOff";
  });
  t.Cite("30913f0790 5d61c89e6c 6725992bf1 b0d324136a c015bb54e1 d6d8ede575 e00e503ee2");
  t.ExpectEq(pod.At({"status", "phase"}), "Pending", "phase");
  t.Expect(StatusOf(pod, "c")["containerID"].empty(), "the container has not run");
  t.EndCitation();
  AwaitEvent(t, pod, "Failed");
}

BEHAVIOUR("pods/image/a-good-one-mends-it") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WhereTheImageIs(t, PodOf("p", {Container("c").With("image", MissingImage())})));
  t.Cite("424c5b1d5c");
  t.EventuallyObject(kPods, "p", "it waits for its image", [](const Value& p) {
    return StatusOf(p, "c")["state"]["waiting"]["reason"].AsString() == "ImagePullBackOff";
  });
  Value image = Arr({Obj({{"name", "c"}, {"image", TestImage()}})});
  t.MustPatch(kPods, "p", client::PatchType::kStrategic, Obj({{"spec", Obj({{"containers", image}})}}));
  Value pod = t.EventuallyObject(kPods, "p", "the pod is ready", IsReady, 60s);
  // Runtimes have longer names for it.
  const std::string runs = StatusOf(pod, "c")["image"].str();
  t.Expect(!runs.empty() && runs.find("missing") == std::string::npos, "another image runs, not " + runs);
}

BEHAVIOUR("pods/image/trouble-delays-no-restart") {
  t.KeepContainersAlive();
  t.Cite("66169336f6");
  t.Once([&] {
    t.MustCreate(
        kPods,
        WhereTheImageIs(t, PodOf("p", {Container("c", {"exit", "1", "--after=2s"}).With("image", MissingImage())})));
    t.EventuallyObject(kPods, "p", "it waits for its image", [](const Value& p) {
      return StatusOf(p, "c")["state"]["waiting"]["reason"].AsString() == "ImagePullBackOff";
    });
    const Value image = Arr({Obj({{"name", "c"}, {"image", TestImage()}})});
    t.MustPatch(kPods, "p", client::PatchType::kStrategic, Obj({{"spec", Obj({{"containers", image}})}}));
    const int64_t waited = WaitOf(t, "c", 1);
    t.InTime(
        [&] { t.Expect(waited <= 4, "the first restart is at once, not after " + std::to_string(waited) + " s"); });
  });
}

BEHAVIOUR("pods/image/never-pulled") {
  t.KeepContainersAlive();
  Value container = Container("c").With("image", UnusedImage("kubeproof-absent")).With("imagePullPolicy", "Never");
  t.MustCreate(kPods, PodOf("p", {container}));
  t.Cite("2496afd076 5e1aacef9c 95b6a76878");
  Value pod = t.EventuallyObject(kPods, "p", "it waits with ErrImageNeverPull", [](const Value& p) {
    return StatusOf(p, "c")["state"]["waiting"]["reason"].AsString() == "ErrImageNeverPull";
  });
  t.Cite("5e1aacef9c");
  t.ExpectEq(pod.At({"status", "phase"}), "Pending", "phase");
}

BEHAVIOUR("pods/deadline/ends-the-pod") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p").With({"spec", "activeDeadlineSeconds"}, 1));
  t.Cite("098c1e112c");
  Value pod = AwaitPhase(t, "p", "Failed");
  t.Cite("098c1e112c 3c87abba09");
  t.ExpectEq(pod.At({"status", "reason"}), "DeadlineExceeded", "reason");
  t.Cite("098c1e112c");
  // On a slow node the deadline comes before it has started.
  const auto rests = [](const Value& p) { return !StatusOf(p, "c")["state"].Has("running"); };
  t.EventuallyObject(kPods, "p", "its container does not run", rests);
  KeepsPhase(t, "p", "Failed");
  pod = t.MustGet(kPods, "p");
  t.Expect(rests(pod), "its container still does not run");
  t.ExpectEq(RestartsOf(pod, "c"), int64_t{0}, "restarts");
  t.Step("a deadline that a running pod gets later");
  t.MustCreate(kPods, Pod("late"));
  AwaitReadyPod(t, "late");
  t.Cite("098c1e112c 12503c1ce2 9d8d22f839");
  t.MustPatch(kPods, "late", client::PatchType::kMerge, Obj({{"spec", Obj({{"activeDeadlineSeconds", 2}})}}));
  t.ExpectEq(AwaitPhase(t, "late", "Failed").At({"status", "reason"}), "DeadlineExceeded", "its reason");
}

BEHAVIOUR("pods/deadline/is-told-once-nothing-runs") {
  t.KeepContainersAlive();
  const Value pod = Pod("p", Value(), {"stubborn"}).With({"spec", "terminationGracePeriodSeconds"}, 3);
  const Time began = t.cluster().env().Now();
  t.MustCreate(kPods, pod.With({"spec", "activeDeadlineSeconds"}, 3));
  const auto has_stopped = [](const Value& p) { return !StatusOf(p, "c")["state"].Has("running"); };
  const Value failed = AwaitPhase(t, "p", "Failed");
  // The kubelet of 1.34.3 sometimes reports the phase with an outdated container status. That is only too early while
  // the grace period cannot have ended. The pod's start time is rounded down to seconds.
  const bool may_be_killed = t.cluster().env().Now() - began >= 5s;
  t.Expect(has_stopped(failed) || may_be_killed, "no container of a failed pod is running");
  t.EventuallyObject(kPods, "p", "its container has stopped", has_stopped);
}

BEHAVIOUR("pods/events/are-told-again-when-they-were-lost") {
  // A kubelet that knows its network has nothing to ask for a pod without a token.
  const auto here = [](std::string_view name) {
    return Pod(name).With({"spec", "nodeName"}, "node-1").With({"spec", "automountServiceAccountToken"}, false);
  };
  t.MustCreate(kPods, here("first"));
  AwaitReadyPod(t, "first");
  Value pod;
  Unheard(t, "kubelet-node-1", [&] { pod = t.MustCreate(kPods, here("p")); });
  // Kubelets write few events at once: the first requests are lost, later ones wait until the connection works.
  for (const char* reason : {"Pulled", "Started"}) AwaitEvent(t, pod, reason);
}

BEHAVIOUR("pods/events/are-listed-as-they-happened") {
  t.KeepContainersAlive();
  t.Once([&] {
    const Value pod = t.MustCreate(kPods, Pod("p"));
    std::string reasons;
    t.Eventually("three events record its start", [&] {
      reasons.clear();
      for (const Value& event : t.MustList(client::kEvents, {.field_selector = "involvedObject.uid=" + UidOf(pod)})) {
        const std::string reason = IsAboutSidecar(event) ? "" : event["reason"].str();
        // Without this field, the events of injected containers cannot be told from the others.
        if (reason == "Started" && event["involvedObject"]["fieldPath"].empty()) NeedNoSidecars(t);
        if (reason == "Pulled" || reason == "Created" || reason == "Started") reasons += reason + " ";
      }
      return std::ranges::count(reasons, ' ') == 3;
    });
    t.ExpectEq(reasons, "Pulled Created Started ", "their order");
  });
}

}  // namespace kp::conformance
