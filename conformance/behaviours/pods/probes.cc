#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/proxied.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kPods;

BEHAVIOUR("pods/probes/readiness-failure-keeps-it-unready") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithProbe(Pod("p"), "readinessProbe", "false", 1));
  t.EventuallyObject(kPods, "p", "the container runs",
                     [](const Value& p) { return StatusOf(p, "c")["state"].Has("running"); });
  if (!InjectedSidecars().ordinary.empty()) AwaitPhase(t, "p", "Running");
  t.Cite("089585c25f dd40d9e4c4 e363161c62");
  t.Always(
      "the pod runs unready",
      [&] {
        Value pod = t.MustGet(kPods, "p");
        return HasPhase(pod, "Running") && HasCondition(pod, "Ready", "False") && RestartsOf(pod, "c") == 0;
      },
      3s);
  t.EndCitation();
  Value pod = t.MustGet(kPods, "p");
  t.ExpectEq(ConditionOf(pod, "Ready")["reason"], "ContainersNotReady", "reason of Ready");
  t.Cite("a6e0d2e5b6");
  t.ExpectEq(StatusOf(pod, "c")["ready"], false, "the container's ready");
}

BEHAVIOUR("pods/probes/readiness-success-makes-it-ready") {
  t.KeepContainersAlive();
  Value pod = WithProbe(Pod("p"), "readinessProbe", "true", 1);
  Value delayed = pod["spec"]["containers"][0].With({"readinessProbe", "initialDelaySeconds"}, 2);
  t.Cite("a6e0d2e5b6");
  // Both times are the node's, whose clock must not be set between them.
  t.Once([&] {
    t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({delayed})));
    pod = AwaitReadyPod(t, "p");
  });
  t.Cite("40a8e422b8");
  int64_t waited = SecondsBetween(StatusOf(pod, "c")["state"]["running"]["startedAt"],
                                  ConditionOf(pod, "Ready")["lastTransitionTime"]);
  t.Expect(waited >= 1, "ready not before initialDelaySeconds have passed, but after " + std::to_string(waited) + " s");
}

BEHAVIOUR("pods/probes/readiness-gates-need-their-condition") {
  t.KeepContainersAlive();
  Value gates = Arr({Obj({{"conditionType", "kubeproof.test/gate"}})});
  t.MustCreate(kPods, Pod("p").With({"spec", "readinessGates"}, gates));
  t.Cite("232714610f fc66dd2c4d");
  Value pod = t.EventuallyObject(kPods, "p", "its containers are ready",
                                 [](const Value& p) { return HasCondition(p, "ContainersReady", "True"); });
  t.Cite("232714610f f212ab0efb fc66dd2c4d");
  t.ExpectEq(ConditionOf(pod, "Ready")["status"], "False", "Ready before the gate opens");
  t.ExpectEq(ConditionOf(pod, "Ready")["reason"], "ReadinessGatesNotReady", "its reason");
  t.Cite("232714610f f212ab0efb");
  Value gate = Obj({{"type", "kubeproof.test/gate"}, {"status", "True"}});
  t.Cite("189ab26334 232714610f f212ab0efb");
  t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, Obj({{"status", Obj({{"conditions", Arr({gate})}})}}),
                 "status"),
         "open the gate");
  pod = AwaitReadyPod(t, "p");
  t.Cite("189ab26334 f212ab0efb");
  t.Expect(HasCondition(pod, "kubeproof.test/gate", "True"), "the gate's condition is still there");
  t.EndCitation();
  t.Expect(ConditionOf(pod, "Ready")["reason"].empty(), "Ready no longer has a reason");
}

BEHAVIOUR("pods/probes/liveness-failure-restarts") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithProbe(Pod("p"), "livenessProbe", "false", 2));
  t.Cite(
      "072b0d72ac 08e364eed8 62bbda6c47 6b88ca34f4 7b0a748cfa 7facca30cf 9797adfa7d a6b83147bd b40f5b7032 b6c1942a3b");
  Value pod = t.EventuallyObject(kPods, "p", "the container was restarted",
                                 [](const Value& p) { return RestartsOf(p, "c") >= 1; });
  t.Cite("08e364eed8 62bbda6c47 6b88ca34f4 7b0a748cfa 7facca30cf 9797adfa7d b40f5b7032");
  AwaitEvent(t, pod, "Unhealthy");
  AwaitEvent(t, pod, "Killing");
  t.Cite("08e364eed8 62bbda6c47 7b0a748cfa b40f5b7032");
  t.MustCreate(kPods, WithProbe(Pod("well"), "livenessProbe", "true", 1));
  t.Cite("08e364eed8 364726af55 62bbda6c47 7b0a748cfa b40f5b7032");
  AwaitReadyPod(t, "well");
  t.Sleep(2s);
  t.ExpectEq(RestartsOf(t.MustGet(kPods, "well"), "c"), int64_t{0}, "restarts of a container that is alive");
}

BEHAVIOUR("pods/probes/liveness-asks-in-each-way") {
  t.KeepContainersAlive();
  const auto server = [&](const char* name, const char* way, const Value& target) {
    const Value probe = Obj({{way, target}, {"periodSeconds", 1}, {"failureThreshold", 3}});
    t.MustCreate(kPods, PodOf(name, {Container("c", {"http", "--port=8080"}).With("livenessProbe", probe)}));
  };
  server("good-page", "httpGet", Obj({{"port", 8080}, {"path", "/healthz"}}));
  server("good-port", "tcpSocket", Obj({{"port", 8080}}));
  server("bad-page", "httpGet", Obj({{"port", 8080}, {"path", "/status/500"}}));
  server("bad-port", "tcpSocket", Obj({{"port", 8081}}));
  server("bad-call", "grpc", Obj({{"port", 8081}}));
  for (const char* name : {"bad-port", "bad-call"}) {
    t.EventuallyObject(kPods, name, "it was restarted", [](const Value& pod) { return RestartsOf(pod, "c") >= 1; });
  }
  t.Cite("02c68f1c9a 8140097ae0 b83602e88f fbf200c697");
  int64_t restarts = 0;
  t.Cite("02c68f1c9a 57a0e627c0 8140097ae0 922028222b b83602e88f fbf200c697");
  t.EventuallyObject(kPods, "bad-page", "it was restarted twice", [&](const Value& pod) {
    t.Expect(RestartsOf(pod, "c") >= restarts, "the number of restarts never falls");
    restarts = RestartsOf(pod, "c");
    return restarts >= 2;
  });
  t.Cite("02c68f1c9a 57a0e627c0 8140097ae0 922028222b fbf200c697");
  for (const char* name : {"good-page", "good-port"}) {
    t.ExpectEq(RestartsOf(AwaitReadyPod(t, name), "c"), int64_t{0}, std::string("restarts of ") + name);
  }
}

BEHAVIOUR("pods/probes/liveness-failure-ends-a-pod-that-never-restarts") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithPolicy(WithProbe(Pod("p", Value(), {"stubborn"}), "livenessProbe", "false", 1), "Never")
                          .With({"spec", "terminationGracePeriodSeconds"}, 1));
  t.Cite("1e0dbc89cc 602f43b381 9797adfa7d d84fb5662e");
  Value pod = AwaitPhase(t, "p", "Failed");
  t.ExpectEq(StatusOf(pod, "c")["state"]["terminated"]["exitCode"], 137, "exit code of a container that was killed");
}

BEHAVIOUR("pods/probes/startup-holds-the-others-back") {
  t.KeepContainersAlive();
  Value pod = WithProbe(WithProbe(Pod("p"), "startupProbe", "false", 1000), "livenessProbe", "false", 1);
  t.MustCreate(kPods, pod);
  t.EventuallyObject(kPods, "p", "the container runs",
                     [](const Value& p) { return StatusOf(p, "c")["state"].Has("running"); });
  t.Cite("00a2f92fc0 5ca1902a26");
  t.Always(
      "not started, not ready, not restarted",
      [&] {
        Value now = t.MustGet(kPods, "p");
        return RestartsOf(now, "c") == 0 && !StatusOf(now, "c")["started"].AsBool() && !IsReady(now);
      },
      3s);
}

BEHAVIOUR("pods/probes/startup-failure-restarts") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithProbe(Pod("p"), "startupProbe", "false", 2));
  t.Cite("fe29a76402");
  t.EventuallyObject(kPods, "p", "the container was restarted", [](const Value& p) { return RestartsOf(p, "c") >= 1; });
}

BEHAVIOUR("pods/probes/redirects-are-followed-on-the-same-host") {
  t.KeepContainersAlive();
  const auto sent_on = [](std::string_view name, const std::string& where) {
    const Value get = Obj({{"port", 8080}, {"path", "/redirect?loc=" + where}});
    const Value probe = Obj({{"httpGet", get}, {"periodSeconds", 1}});
    return PodOf(name, {Container("c", {"http", "--port=8080"}).With("readinessProbe", probe)});
  };
  const Value near = t.MustCreate(kPods, sent_on("near", "/status/404"));
  const Value far = t.MustCreate(kPods, sent_on("far", "http://0.0.0.0/"));
  t.Cite("0cb11f15db fc2511cbbe");
  AwaitReadyPod(t, "far");
  AwaitEvent(t, far, "ProbeWarning");
  t.Cite("0cb11f15db b83602e88f");
  AwaitEvent(t, near, "Unhealthy", "404");
  t.Expect(!IsReady(t.MustGet(kPods, "near")),
           "the page that the probe is sent to is missing, so the pod is not ready");
}

BEHAVIOUR("pods/probes/success-threshold-of-liveness-is-one") {
  t.KeepContainersAlive();
  t.Cite("203c5164b7 d8a52201f8");
  for (const char* kind : {"livenessProbe", "startupProbe"}) {
    Value pod = WithProbe(IdlePod("p"), kind, "true", 1);
    Value container = pod["spec"]["containers"][0].With({kind, "successThreshold"}, 2);
    api::ApiStatus status =
        t.MustFail(t.Create(kPods, pod.With({"spec", "containers"}, Arr({container}))), 422, "Invalid", "must be 1");
    t.Expect(NamesField(status, "spec.containers[0]." + std::string(kind) + ".successThreshold"),
             "the cause names the field: " + status.ToString());
  }
}

BEHAVIOUR("pods/probes/grpc-asks-for-health") {
  t.KeepContainersAlive();
  const auto server = [&](const char* name, const char* status) {
    const Value probe = Obj({{"grpc", Obj({{"port", 5000}})}, {"periodSeconds", 1}, {"failureThreshold", 3}});
    t.MustCreate(kPods, PodOf(name, {Container("c", {"grpc", "--port=5000", status}).With("livenessProbe", probe)}));
  };
  server("serving", "--status=1");
  server("not-serving", "--status=2");
  t.Cite("1aacc015cf 57ee8d5381 7858a30ac2 e7586fa966");
  const Value restarted = t.EventuallyObject(kPods, "not-serving", "it was restarted",
                                             [](const Value& pod) { return RestartsOf(pod, "c") >= 1; });
  const Value& end = StatusOf(restarted, "c")["lastState"]["terminated"];
  if (end["exitCode"].AsInt() == 2) t.NotApplicable(TestImage() + " is of an earlier release: it has no grpc");
  t.Sleep(3s);
  t.ExpectEq(RestartsOf(AwaitReadyPod(t, "serving"), "c"), int64_t{0}, "restarts of the server that is healthy");
}

BEHAVIOUR("pods/probes/a-failure-resets-the-count-of-successes") {
  NeedPodNetwork(t);
  t.KeepContainersAlive();
  const Value probe = Obj({{"httpGet", Obj({{"port", 8080}, {"path", "/readyz"}})},
                           {"periodSeconds", 1},
                           {"timeoutSeconds", 10},
                           {"successThreshold", 30},
                           {"failureThreshold", 1}});
  t.Cite("84fd6e5cbe 9349071eb3");
  t.Once([&] {
    const Value pod =
        t.MustCreate(kPods, PodOf("p", {Container("c", {"http", "--port=8080"}).With("readinessProbe", probe)}));
    AwaitPhase(t, "p", "Running");
    t.Sleep(20s);
    t.Step("make the probe fail");
    AwaitPage(t, kPods, "p:8080", "/set/readyz/503");
    AwaitEvent(t, pod, "Unhealthy", "statuscode: 503");
    t.EventuallyObject(kPods, "p", "it is not ready", [](const Value& now) { return !IsReady(now); });
    t.Step("make the probe succeed again");
    const Time start = t.cluster().env().Now();
    AwaitPage(t, kPods, "p:8080", "/set/readyz/200");
    t.Sleep(15s);
    const bool ready = IsReady(t.MustGet(kPods, "p"));
    // The margin allows for the extra probes that the kubelet runs when it syncs an unready pod.
    if (ready && t.cluster().env().Now() - start > 20s)
      t.Inconclusive("the requests were too slow to count the probes");
    t.Expect(!ready, "the successes before the failure do not count");
  });
  t.Cite("400447281b 84fd6e5cbe 9349071eb3 e363161c62");
  t.EventuallyObject(kPods, "p", "it is ready", IsReady, 120s);
}

BEHAVIOUR("pods/probes/a-readiness-gate-can-close-again") {
  t.KeepContainersAlive();
  t.MustCreate(kPods,
               Pod("p").With({"spec", "readinessGates"}, Arr({Obj({{"conditionType", "kubeproof.test/gate"}})})));
  t.EventuallyObject(kPods, "p", "its containers are ready",
                     [](const Value& now) { return HasCondition(now, "ContainersReady", "True"); });
  const auto set_gate = [&](const std::string& status) {
    const Value conditions = Arr({Obj({{"type", "kubeproof.test/gate"}, {"status", status}})});
    t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, Obj({}).With({"status", "conditions"}, conditions),
                   "status"),
           "set the gate's condition to " + status);
  };
  t.Cite("652c123b5f dd40d9e4c4");
  for (const char* status : {"Unknown", "False"}) {
    set_gate("True");
    AwaitReadyPod(t, "p");
    set_gate(status);
    t.EventuallyObject(kPods, "p", "the gate keeps it unready", [](const Value& now) {
      return !IsReady(now) && ConditionOf(now, "Ready")["reason"] == "ReadinessGatesNotReady";
    });
  }
}

BEHAVIOUR("pods/probes/startup-success-is-not-readiness") {
  t.KeepContainersAlive();
  const Value pod = WithProbe(WithProbe(Pod("p"), "startupProbe", "true", 1000), "readinessProbe", "false", 1);
  const Value delayed = pod["spec"]["containers"][0].With({"readinessProbe", "initialDelaySeconds"}, 3600);
  t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({delayed})));
  t.Cite("00a2f92fc0 5ca1902a26");
  t.EventuallyObject(kPods, "p", "the container has started",
                     [](const Value& now) { return StatusOf(now, "c")["started"].AsBool(); });
  t.Cite("277730aed4");
  t.Always(
      "the container is not ready", [&] { return !StatusOf(t.MustGet(kPods, "p"), "c")["ready"].AsBool(); }, 2s);
}

}  // namespace kp::conformance
