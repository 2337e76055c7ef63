// Rules for pods whose tests depend on injected sidecars or on the release. The others are in cases/validation.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"
#include "conformance/guest/sidecars.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPods;

namespace {

Value WithInit(std::string_view fields) {
  return PodWith(In(R"({"initContainers": [{"name": "i", "image": "b" %}]})", fields));
}

// A pod that may use this, with a container of half a processor and two at most.
Value Together(std::string_view resources) {
  return PodWith(In(R"({"resources": {%}, "containers": [{"name": "c", "image": "b", "resources": {
                          "requests": {"cpu": "500m"}, "limits": {"cpu": "2"}}}]})",
                    resources));
}

// A pod that waits for ever, for nobody to change but the test.
void MakeWaiting(Context& t, std::string_view name, std::string_view fields = "{}") {
  t.MustCreate(
      kPods,
      PodWith(fields).With({"metadata", "name"}, name).With({"spec", "nodeSelector"}, Json(R"({"no": "node"})")));
}

Value Replacing(std::string_view path, std::string_view value) {
  return Json(In(R"([{"op": "replace", "path": "@", "value": %}])", value).replace(28, 1, path));
}

Value OfPods(const Value& pod) {
  const Value deployment = Deployment("d", 1, Json(R"({"a": "b"})"));
  return deployment.With({"spec", "template", "spec"}, pod["spec"]);
}

}  // namespace

BEHAVIOUR("validation/pods/containers") {
  ExpectAccepted(
      t, kPods,
      {{"two", PodWith(R"({"containers": [{"name": "a", "image": "b"}, {"name": "b", "image": "b"}]})")},
       {"termination message from the logs", ContainerWith(R"({"terminationMessagePolicy": "FallbackToLogsOnError"})")},
       {"a duration", PodWith(R"({"activeDeadlineSeconds": 1, "terminationGracePeriodSeconds": 0})")}});
  t.Cite("ac9db13e46");
  // An injected container would make this pod valid.
  if (InjectedSidecars().ordinary.empty()) {
    t.Cite("ac9db13e46 fd2721fac3");
    ExpectRefused(t, kPods, {{"none", PodWith(R"({"containers": []})"), "spec.containers", kRequired}});
    t.Cite("ac9db13e46");
  }
  t.Cite("091966216d 5d6839ca0f 92344f5578 93616f04c6 ccd2c4143a f1b0979673 f374b63f8d");
  ExpectRefused(
      t, kPods,
      {{"no name", ContainerWith(R"({"name": ""})"), "spec.containers[0].name", kRequired},
       {"a name in capitals", ContainerWith(R"({"name": "A"})"), "spec.containers[0].name"},
       {"one name for two", PodWith(R"({"containers": [{"name": "a", "image": "b"}, {"name": "a", "image": "b"}]})"),
        "spec.containers[1].name", kDuplicate},
       {"no image", ContainerWith(R"({"image": ""})"), "spec.containers[0].image", kRequired},
       {"an image name with a leading space", ContainerWith(R"({"image": " b"})"), "spec.containers[0].image"},
       {"an unknown pull policy", ContainerWith(R"({"imagePullPolicy": "Sometimes"})"),
        "spec.containers[0].imagePullPolicy", kNotSupported},
       {"an unknown terminationMessagePolicy", ContainerWith(R"({"terminationMessagePolicy": "Never"})"),
        "spec.containers[0].terminationMessagePolicy", kNotSupported},
       {"an unknown restart policy", PodWith(R"({"restartPolicy": "Sometimes"})"), "spec.restartPolicy", kNotSupported},
       {"an end before the start", PodWith(R"({"activeDeadlineSeconds": 0})"), "spec.activeDeadlineSeconds"},
       {"ephemeral ones from the start", PodWith(R"({"ephemeralContainers": [{"name": "e", "image": "b"}]})"),
        "spec.ephemeralContainers", kForbidden}});
}

BEHAVIOUR("validation/pods/init-containers") {
  constexpr char kProbe[] = R"(, "%": {"exec": {"command": ["a"]}})";
  constexpr char kHooks[] = R"(, "lifecycle": {"preStop": {"exec": {"command": ["a"]}}})";
  const std::string sidecar = R"(, "restartPolicy": "Always")";
  t.Cite("c032a26774");
  ExpectAccepted(t, kPods,
                 {{"an init container", WithInit("")},
                  {"a sidecar", WithInit(sidecar + kHooks)},
                  {"a sidecar with probes", WithInit(sidecar + In(kProbe, "livenessProbe") +
                                                     In(kProbe, "startupProbe") + In(kProbe, "readinessProbe"))}});
  t.Cite("43bd28401c c032a26774 ccd2c4143a f1b0979673 f374b63f8d");
  ExpectRefused(
      t, kPods,
      {{"the name of a container", PodWith(R"({"initContainers": [{"name": "c", "image": "b"}]})"),
        "spec.initContainers[0].name", kDuplicate},
       {"no image", PodWith(R"({"initContainers": [{"name": "i"}]})"), "spec.initContainers[0].image", kRequired},
       {"hooks of an init container", WithInit(kHooks), "spec.initContainers[0].lifecycle", kForbidden},
       {"a liveness probe of an init container", WithInit(In(kProbe, "livenessProbe")),
        "spec.initContainers[0].livenessProbe", kForbidden},
       {"a readiness probe of an init container", WithInit(In(kProbe, "readinessProbe")),
        "spec.initContainers[0].readinessProbe", kForbidden},
       {"a startup probe of an init container", WithInit(In(kProbe, "startupProbe")),
        "spec.initContainers[0].startupProbe", kForbidden}});
  t.EndCitation();
  const Value unknown = WithInit(R"(, "restartPolicy": "Sometimes")");
  if (!IsSince(t, 34) || IsSince(t, 35)) {
    return ExpectRefused(
        t, kPods, {{"an unknown restart policy", unknown, "spec.initContainers[0].restartPolicy", kNotSupported}});
  }
  // 1.34 drops every policy but Always while the feature gate ContainerRestartRules is off, and refuses it otherwise.
  const Context::ApiResult answer = t.Create(kPods, unknown, {.dry_run = true});
  t.Expect(answer.ok() ? !ContainerOf(*answer, "i").Has("restartPolicy") : answer.error().code() == 422,
           "an unknown restart policy is dropped or refused");
}

BEHAVIOUR("validation/pods/resources-of-the-pod") {
  t.LeaveAlone(PodAspect::kResources);
  t.Cite("2e691416de");
  // The requests of an injected container count too.
  const std::string sum = InjectedSidecars().have_requests ? "2" : "500m";
  ExpectAccepted(t, kPods,
                 {{"as much as its containers", Together(In(R"("requests": {"cpu": "%"})", sum))},
                  {"as much as they may use", Together(R"("limits": {"cpu": "2", "memory": "1Gi"})")}});
  ExpectRefused(
      t, kPods,
      {{"less than its containers", Together(R"("requests": {"cpu": "100m"})"), "spec.resources.requests[cpu]"},
       {"more than its limit", Together(R"("requests": {"memory": "2"}, "limits": {"memory": "1", "cpu": "2"})"),
        "spec.resources.requests"},
       {"room on the disk", Together(R"("requests": {"ephemeral-storage": "1"})"),
        "spec.resources.requests[ephemeral-storage]", kNotSupported}});
}

BEHAVIOUR("validation/pods/changes") {
  MakeWaiting(t, "p", R"({"activeDeadlineSeconds": 3600, "tolerations": [
      {"key": "a", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 5}]})");
  const Changed pod{kPods, "p"};
  const std::string container = "/spec/containers/" + std::to_string(InjectedSidecars().offsets["containers"].AsInt());
  ExpectAccepted(
      t, pod,
      {{"another image", Replacing(container + "/image", R"("b")")},
       {"an earlier end", Json(R"({"spec": {"activeDeadlineSeconds": 60}})")},
       {"another toleration", Json(R"([{"op": "add", "path": "/spec/tolerations/-", "value": {"key": "b"}}])")},
       {"a longer toleration", Replacing("/spec/tolerations/0/tolerationSeconds", "50")}});
  t.Cite("1d6b898840 b436ac6359 f6c824c75c");
  ExpectRefused(
      t, pod,
      {{"another container",
        Json(R"([{"op": "add", "path": "/spec/containers/-", "value": {"name": "d", "image": "b"}}])"),
        "spec.containers", kForbidden},
       {"no image", Replacing(container + "/image", R"("")"), "spec.containers[0].image", kRequired},
       {"an image name with a trailing space", Replacing(container + "/image", R"("b ")"), "spec.containers[0].image"},
       {"a later end", Json(R"({"spec": {"activeDeadlineSeconds": 7200}})"), "spec.activeDeadlineSeconds"},
       {"no end", Json(R"({"spec": {"activeDeadlineSeconds": null}})"), "spec.activeDeadlineSeconds"},
       {"a toleration less", Json(R"([{"op": "remove", "path": "/spec/tolerations/0"}])"), "spec.tolerations",
        kForbidden},
       {"a toleration of other taints", Replacing("/spec/tolerations/0/key", R"("b")"), "spec.tolerations", kForbidden},
       {"another command", Json(R"([{"op": "add", "path": "/spec/containers/0/command", "value": ["a"]}])"), "spec",
        kForbidden},
       {"the node's network", Json(R"({"spec": {"hostNetwork": true}})"), "spec", kForbidden},
       {"a static pod of it", Json(R"({"metadata": {"annotations": {"kubernetes.io/config.mirror": "a"}}})"),
        "metadata.annotations[kubernetes.io/config.mirror]", kForbidden}});
}

BEHAVIOUR("validation/pods/warnings") {
  const struct {
    std::string_view fields;  // of the container
    std::string_view warning;
  } odd[] = {
      {R"({"resources": {"limits": {"memory": "134217728500m"}}})", "fractional byte value"},
      {R"({"env": [{"name": "A", "value": "b"}, {"name": "A", "value": "c"}]})", "hides previous definition of"},
      {R"({"ports": [{"containerPort": 1}, {"containerPort": 1, "name": "a"}]})", "duplicate port definition with"},
  };
  for (const auto& [fields, warning] : odd) {
    const Value pod = ContainerWith(fields);
    for (const std::string& said : {WarningsOf(t, kPods, pod), WarningsOf(t, kDeployments, OfPods(pod))}) {
      t.ExpectSays(said, warning);
    }
  }
  const std::string extended = R"({"env": [{"name": "A", "value": "b"}, {"name": "A", "value": "$(A)c"}]})";
  if (IsSince(t, 32)) {
    const std::string said = WarningsOf(t, kPods, ContainerWith(extended));
    t.Expect(said.find("hides previous") == std::string::npos, "a variable that extends itself hides nothing: " + said);
  }
  const Value dotted = OfPods(PodWith("{}")).With({"metadata", "name"}, "a.b");
  t.ExpectSays(WarningsOf(t, kDeployments, dotted), "this is used in Pod names and hostnames");
}

}  // namespace kp::conformance
