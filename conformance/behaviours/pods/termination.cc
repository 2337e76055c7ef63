#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

client::DeleteOptions Grace(int64_t seconds) {
  client::DeleteOptions options;
  options.grace_period_seconds = seconds;
  return options;
}

// Ignores SIGTERM.
void RunStubborn(Context& t, std::string_view name) {
  t.MustCreate(kPods, Pod(name, Value(), {"stubborn"}));
  AwaitReadyPod(t, name);
}

}  // namespace

BEHAVIOUR("pods/deletion/waits-for-the-grace-period") {
  t.KeepContainersAlive();
  RunStubborn(t, "p");
  t.MustDelete(kPods, "p", Grace(5));
  t.Cite("21426e59f6 8f41ade9bc");
  Value pod = t.MustGet(kPods, "p");
  t.Cite("21426e59f6 56f4f5353f 676c70bb82 8f41ade9bc");
  t.ExpectEq(pod.At({"metadata", "deletionGracePeriodSeconds"}), 5, "deletionGracePeriodSeconds");
  t.Cite("21426e59f6 56f4f5353f 676c70bb82 8f41ade9bc f26c034d4d");
  t.Expect(!pod.At({"metadata", "deletionTimestamp"}).empty(), "deletionTimestamp is set");
  t.Cite(
      "01184975a2 0a9e84db14 29605827be 56f4f5353f 676c70bb82 681dd098dc 799082de5d 79be1b42d7 a9e133124d bf118510dc");
  // Kubelets give every container 2 seconds, also one without a grace period.
  t.Always(
      "it exists until the grace period is over", [&] { return t.Get(kPods, "p").ok(); }, 3500ms);
  t.Cite(
      "01184975a2 0a9e84db14 29605827be 56f4f5353f 676c70bb82 681dd098dc 799082de5d 79be1b42d7 8a1c909e34 a9e133124d "
      "bf118510dc");
  t.EventuallyGone(kPods, "p");
}

BEHAVIOUR("pods/deletion/ends-when-the-containers-have") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Pod("p"));
  AwaitReadyPod(t, "p");
  t.Cite("a8f1486a70");
  t.MustDelete(kPods, "p", Grace(60));
  t.Cite("01184975a2 3e9b784816 78fe51066c 79be1b42d7 a8f1486a70");
  t.EventuallyGone(kPods, "p", 45s);
}

BEHAVIOUR("pods/deletion/a-later-one-can-only-shorten") {
  t.KeepContainersAlive();
  RunStubborn(t, "p");
  const auto period_after = [&](int64_t seconds) {
    return t.Must(t.Delete(kPods, "p", Grace(seconds)), "delete the pod")
        .At({"metadata", "deletionGracePeriodSeconds"});
  };
  t.InTime([&] {
    t.ExpectEq(period_after(40), 40, "deletionGracePeriodSeconds");
    t.ExpectEq(period_after(300), 40, "deletionGracePeriodSeconds after a request for a longer period");
    t.ExpectEq(period_after(30), 30, "deletionGracePeriodSeconds after a request for a shorter period");
  });
}

// The upstream kubelet waits for the first period: https://github.com/kubernetes/kubernetes/issues/83916
BEHAVIOUR("pods/deletion/a-shorter-period-ends-the-pod-sooner") {
  t.KeepContainersAlive();
  RunStubborn(t, "p");
  t.MustDelete(kPods, "p", Grace(200));
  t.Always("it exists during the first period", [&] { return t.Get(kPods, "p").ok(); });
  t.MustDelete(kPods, "p", Grace(1));
  t.EventuallyGone(kPods, "p");
}

BEHAVIOUR("pods/deletion/without-grace-is-at-once") {
  t.KeepContainersAlive();
  RunStubborn(t, "p");
  t.Cite("15a00cb26e 6eb5a3d57c e5d2c76c5f");
  t.MustDelete(kPods, "p", Grace(0));
  t.ExpectError(t.Get(kPods, "p"), 404, "NotFound");
}

BEHAVIOUR("pods/deletion/of-a-pod-without-node-is-at-once") {
  t.KeepContainersAlive();
  t.MustCreate(kPods, IdlePod("p"));
  t.MustDelete(kPods, "p");
  t.ExpectError(t.Get(kPods, "p"), 404, "NotFound");
}

BEHAVIOUR("pods/deletion/of-an-ended-pod-is-at-once") {
  NeedPodsThatEnd(t);
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithPolicy(Pod("p", Value(), {"exit", "0"}), "Never"));
  AwaitPhase(t, "p", "Succeeded");
  t.MustDelete(kPods, "p");
  t.ExpectError(t.Get(kPods, "p"), 404, "NotFound");
}

BEHAVIOUR("pods/deletion/runs-the-pre-stop-hook-first") {
  t.KeepContainersAlive();
  Value pod = Pod("p");
  Value hook = Obj({{"exec", Obj({{"command", Arr({"sh", "-c", "sleep 3"})}})}});
  Value container = pod["spec"]["containers"][0].With({"lifecycle", "preStop"}, hook);
  t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({container})));
  AwaitReadyPod(t, "p");
  t.MustDelete(kPods, "p", Grace(20));
  t.Cite("dc0c0ac834");
  t.Always(
      "the container runs while its hook does",
      [&] {
        auto now = t.Get(kPods, "p");
        return now.ok() && !StatusOf(*now, "c")["state"].Has("terminated");
      },
      1200ms);
  t.EndCitation();
  t.EventuallyGone(kPods, "p");
}

BEHAVIOUR("pods/deletion/tells-the-end-before-the-object-goes") {
  t.KeepContainersAlive();
  auto watch = t.Watch(kPods);
  RunStubborn(t, "p");
  t.MustDelete(kPods, "p", Grace(1));
  t.EventuallyGone(kPods, "p");
  Value last;
  t.Eventually("the watch has seen it go", [&] {
    for (const WatchRecord& record : watch->events()) {
      if (record.type == client::EventType::kDeleted) last = record.object;
    }
    return !last.is_null();
  });
  t.Cite("29605827be 77e3f2c1f6 799082de5d a9e133124d dbd12a5428");
  const Value& ended = StatusOf(last, "c")["state"]["terminated"];
  t.Cite("29605827be 77e3f2c1f6 799082de5d 79be1b42d7 a9e133124d dbd12a5428");
  t.ExpectEq(ended["exitCode"], 137, "exit code of a container that was killed, in the last state of the object");
  t.Cite("77e3f2c1f6 799082de5d");
  t.ExpectEq(last.At({"status", "phase"}), "Failed", "the last phase");
}

}  // namespace kp::conformance
