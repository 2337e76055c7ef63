// Programs that are run in a container by the API, and what containers use.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/pods/run_in.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kPods;

namespace {

const client::Resource kPodMetrics{"metrics.k8s.io", "v1beta1", "pods"};

// A pod whose containers only wait.
void StartPod(Context& t, std::initializer_list<std::string_view> containers) {
  t.KeepContainersAlive();
  Value pod = PodOf("p", {});
  for (std::string_view name : containers) {
    pod = pod.With({"spec", "containers"}, pod["spec"]["containers"].Append(Container(name, {"sleep", "infinity"})));
  }
  t.MustCreate(kPods, pod);
  AwaitReadyPod(t, "p");
}

Context::ApiResult Exec(Context& t, const std::string& container, const std::vector<std::string>& command,
                        const std::string& input = "") {
  return RunIn(t, "p", container, command, input);
}

}  // namespace

BEHAVIOUR("pods/ephemeral/runs-once-beside-the-others") {
  StartPod(t, {"c"});
  const Value added = Arr({Container("look", {"exit", "3"})});
  const Value patch = Obj({{"spec", Obj({{"ephemeralContainers", added}})}});
  t.Cite("21f412b3bb 6c6b3e3287 7dd50492ca 80f6be6022 9c3f6ba254 b38a2526b6 c3b9da3670 c495ff85ba");
  t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, patch, "ephemeralcontainers"), "add a container");
  const auto state = [](const Value& pod) { return pod["status"]["ephemeralContainerStatuses"][0]; };
  t.EventuallyObject(kPods, "p", "the exit code of the new container is reported",
                     [&](const Value& pod) { return state(pod)["state"]["terminated"]["exitCode"].AsInt() == 3; });
  t.EndCitation();
  t.Always(
      "it is not restarted, and the pod runs",
      [&] {
        const Value pod = t.MustGet(kPods, "p");
        return state(pod)["restartCount"].AsInt() == 0 && HasPhase(pod, "Running") && IsReady(pod);
      },
      2s);
  t.Step("add another one");
  const Value more = Obj({{"spec", Obj({{"ephemeralContainers", Arr({Container("again", {"exit", "4"})})}})}});
  t.Must(t.Patch(kPods, "p", client::PatchType::kStrategic, more, "ephemeralcontainers"), "add a container");
  t.Cite("37d123ec28");
  t.EventuallyObject(kPods, "p", "both exit codes are reported", [&](const Value& pod) {
    int64_t sum = 0;
    for (const Value& each : pod["status"]["ephemeralContainerStatuses"].items())
      sum += each["state"]["terminated"]["exitCode"].AsInt();
    return sum == 7;
  });
}

BEHAVIOUR("pods/exec/tells-output-and-exit-code") {
  StartPod(t, {"c"});
  const Value good = t.Must(Exec(t, OnlyContainer(), {"sh", "-c", "echo one; echo two"}), "the command");
  t.ExpectEq(good, Obj({{"output", "one\ntwo\n"}, {"errors", ""}, {"exitCode", 0}}), "a command that succeeds");
  const Value bad = t.Must(Exec(t, OnlyContainer(), {"sh", "-c", "echo one; exit 3"}), "the command");
  t.ExpectEq(bad, Obj({{"output", "one\n"}, {"errors", ""}, {"exitCode", 3}}), "a command that fails");
}

BEHAVIOUR("pods/exec/passes-input-until-its-end") {
  StartPod(t, {"c"});
  const Value done = t.Must(Exec(t, OnlyContainer(), {"cat"}, "some text"), "the command");
  t.ExpectEq(done["output"], "some text", "what the program read");
  t.ExpectEq(done["exitCode"], 0, "its exit code");
}

BEHAVIOUR("pods/exec/needs-a-container-of-the-pod") {
  StartPod(t, {"a", "b"});
  t.ExpectError(Exec(t, "", {"true"}), 400, "BadRequest", "a container name must be specified for pod p");
  t.ExpectError(Exec(t, "none", {"true"}), 400, "BadRequest", "container none is not valid for pod p");
  t.Must(Exec(t, "b", {"true"}), "the command in the second container");
}

BEHAVIOUR("pods/exec/needs-permission-of-its-own") {
  StartPod(t, {"c"});
  const std::string user = NewUser(t);
  Grant(t, user, "reader", Arr({Rule({"get"}, {""}, {"pods"})}));
  AwaitMayGet(t, user, {kPods, t.ns(), "p", ""}, true, "the user may get the pod");
  const std::string target = PathTo(t, kPods, "p") + "/exec?command=true&stdout=true";
  t.As({.user = user}, [&] {
    const Exchange refused = MustSend(t, "POST", target, 403);
    const std::string_view message = refused.body["message"].AsString();
    t.ExpectSays(message, "cannot create resource \"pods/exec\"");
  });
}

BEHAVIOUR("pods/metrics/tell-what-each-container-uses") {
  StartPod(t, {"a", "b"});
  t.Cite("3ca8794787 802d1a4d7e");
  // Two measurements make one, and some clusters measure once a minute.
  const Value metrics = t.EventuallyObject(
      kPodMetrics, "p", "both containers are measured",
      [](const Value& found) {
        const auto is_own = [](const Value& each) { return each["name"] == Value("a") || each["name"] == Value("b"); };
        return std::ranges::count_if(found["containers"].items(), is_own) == 2;
      },
      180s);
  for (const Value& container : metrics["containers"].items()) {
    t.Expect(container["usage"].Has("cpu") && container["usage"].Has("memory"),
             "CPU and memory usage is present: " + api::ToJson(container));
  }
}

}  // namespace kp::conformance
