#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value WithInit(std::string_view fields) {
  return PodWith(In(R"({"initContainers": [{"name": "i", "image": "b" %}]})", fields));
}

Value WithPorts(std::string_view ports) { return ContainerWith(In(R"({"ports": [%]})", ports)); }

Value WithRules(std::string_view rules) {
  return ContainerWith(In(R"({"restartPolicy": "Never", "restartPolicyRules": [%]})", rules));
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

BEHAVIOUR("validation/pods/ports") {
  const std::string first = "spec.containers[0].ports[0]";
  t.Cite("40558b1f60");
  ExpectAccepted(
      t, kPods,
      {{"one port of two protocols", WithPorts(R"({"containerPort": 53}, {"containerPort": 53, "protocol": "UDP"})")},
       {"one port of two addresses", WithPorts(R"({"containerPort": 1, "hostPort": 1, "hostIP": "10.0.0.1"},
                                {"containerPort": 2, "hostPort": 1, "hostIP": "10.0.0.2"})")},
       {"a name", WithPorts(R"({"containerPort": 65535, "name": "a-1"})")}});
  t.Cite("16051cabe6 40558b1f60");
  ExpectRefused(
      t, kPods,
      {{"no port", WithPorts(R"({"name": "a"})"), first + ".containerPort", kRequired},
       {"a port that is too high", WithPorts(R"({"containerPort": 65536})"), first + ".containerPort"},
       {"a port of the node that is too high", WithPorts(R"({"containerPort": 1, "hostPort": 65536})"),
        first + ".hostPort"},
       {"a name without a letter", WithPorts(R"({"containerPort": 1, "name": "12"})"), first + ".name"},
       {"a name of 16", WithPorts(R"({"containerPort": 1, "name": "abcdefghijklmnop"})"), first + ".name"},
       {"one name for two", WithPorts(R"({"containerPort": 1, "name": "a"}, {"containerPort": 2, "name": "a"})"),
        "spec.containers[0].ports[1].name", kDuplicate},
       {"an unknown protocol", WithPorts(R"({"containerPort": 1, "protocol": "ICMP"})"), first + ".protocol",
        kNotSupported},
       {"one port of the node for two", WithPorts(R"({"containerPort": 1, "hostPort": 9},
                                                     {"containerPort": 2, "hostPort": 9})"),
        "spec.containers[0].ports[1].hostPort", kDuplicate},
       {"another port of the node on its network", PodWith(R"({"hostNetwork": true, "containers": [
            {"name": "c", "image": "b", "ports": [{"containerPort": 1, "hostPort": 2}]}]})"),
        first + ".hostPort"}});
}

BEHAVIOUR("validation/pods/restart-rules") {
  const std::string first = "spec.containers[0].restartPolicyRules[0]";
  constexpr char kSound[] = R"({"action": "Restart", "exitCodes": {"operator": "In", "values": [42]}})";
  ExpectAccepted(
      t, kPods,
      {{"a rule", WithRules(kSound)}, {"a policy alone", ContainerWith(R"({"restartPolicy": "OnFailure"})")}});
  t.Cite("18476aaffc cf9ba18a38 f4157cacb8");
  ExpectRefused(
      t, kPods,
      {{"no policy beside it", ContainerWith(In(R"({"restartPolicyRules": [%]})", kSound)),
        "spec.containers[0].restartPolicy", kRequired},
       {"an unknown policy", ContainerWith(R"({"restartPolicy": "Sometimes"})"), "spec.containers[0].restartPolicy",
        kNotSupported},
       {"an unknown action", WithRules(R"({"action": "Wait", "exitCodes": {"operator": "In", "values": [42]}})"),
        first + ".action", kNotSupported},
       {"an unknown operator", WithRules(R"({"action": "Restart", "exitCodes": {"operator": "Is", "values": [42]}})"),
        first + ".exitCodes.operator", kNotSupported},
       {"no exit codes", WithRules(R"({"action": "Restart"})"), first + ".exitCodes", kRequired}});
}

}  // namespace kp::conformance
