#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kDeployments;
using client::kPods;

namespace {

Value OfPods(const Value& pod) {
  const Value deployment = Deployment("d", 1, Json(R"({"a": "b"})"));
  return deployment.With({"spec", "template", "spec"}, pod["spec"]);
}

Value OfPodsWith(std::string_view spec) { return OfPods(PodWith(spec)); }

Value Noted(std::string_view annotations) {
  return Pod("a").With({"metadata", "annotations"}, Json(In("{%}", annotations)));
}

}  // namespace

BEHAVIOUR("validation/pods/templates") {
  const std::string spec = "spec.template.spec";
  ExpectAccepted(t, kDeployments,
                 {{"an image name with a leading space", OfPods(ContainerWith(R"({"image": " b"})"))},
                  {"an account that is not there", OfPodsWith(R"({"serviceAccountName": "nobody"})")},
                  {"a restart policy", OfPodsWith(R"({"restartPolicy": "Always"})")}});
  t.Cite("f2164289a6");
  ExpectRefused(
      t, kDeployments,
      {{"pods that end", OfPodsWith(R"({"restartPolicy": "Never"})"), spec + ".restartPolicy", kNotSupported},
       {"pods with a deadline", OfPodsWith(R"({"activeDeadlineSeconds": 1})"), spec + ".activeDeadlineSeconds",
        kForbidden},
       {"ephemeral containers", OfPodsWith(R"({"ephemeralContainers": [{"name": "e", "image": "b"}]})"),
        spec + ".ephemeralContainers", kForbidden},
       {"no containers", OfPodsWith(R"({"containers": []})"), spec + ".containers", kRequired},
       {"no image", OfPods(ContainerWith(R"({"image": ""})")), spec + ".containers[0].image", kRequired},
       {"a volume that is not there", OfPods(ContainerWith(R"({"volumeMounts": [{"name": "x", "mountPath": "/"}]})")),
        spec + ".containers[0].volumeMounts[0].name", kNotFound},
       {"a toleration of nothing", OfPodsWith(R"({"tolerations": [{"value": "a"}]})"),
        spec + ".tolerations[0].operator"},
       {"a service account with a space", OfPodsWith(R"({"serviceAccountName": "a b"})"), spec + ".serviceAccountName"},
       {"a class name with a space", OfPodsWith(R"({"priorityClassName": "a b"})"), spec + ".priorityClassName"},
       {"a label with a space",
        OfPods(Pod("a")).With({"spec", "template", "metadata", "labels"}, Json(R"({"a": "b", "c": "d e"})")),
        "spec.template.labels"}});
}

BEHAVIOUR("validation/pods/annotations") {
  const std::string cost = "controller.kubernetes.io/pod-deletion-cost";
  t.Cite("cd562d4c32");
  ExpectAccepted(t, kPods,
                 {{"a cost below zero", Noted(In(R"("%": "-5")", cost))}, {"a note", Noted(R"("a.b/c": "d e")")}});
  ExpectRefused(
      t, kPods,
      {{"a cost in words", Noted(In(R"("%": "much")", cost)), "metadata.annotations[" + cost + "]"},
       {"a cost with a sign", Noted(In(R"("%": "+5")", cost)), "metadata.annotations[" + cost + "]"},
       {"a cost that is too high", Noted(In(R"("%": "2147483648")", cost)), "metadata.annotations[" + cost + "]"},
       {"a static pod of no node", Noted(R"("kubernetes.io/config.mirror": "a")"),
        "metadata.annotations[kubernetes.io/config.mirror]"}});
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
  ExpectWarnings(t, kDeployments, {{dotted, "this is used in Pod names and hostnames"}});
}

}  // namespace kp::conformance
