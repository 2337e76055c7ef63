#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

// A pod that waits for ever, for nobody to change but the test.
void MakeWaiting(Context& t, std::string_view name, std::string_view fields = "{}") {
  t.MustCreate(
      kPods,
      PodWith(fields).With({"metadata", "name"}, name).With({"spec", "nodeSelector"}, Json(R"({"no": "node"})")));
}

Value Replacing(std::string_view path, std::string_view value) {
  return Json(In(R"([{"op": "replace", "path": "@", "value": %}])", value).replace(28, 1, path));
}

Value Adding(std::string_view fields) { return Json(In(R"({"spec": {"ephemeralContainers": [{%}]}})", fields)); }
Value Saying(std::string_view status) { return Json(In(R"({"status": {%}})", status)); }

}  // namespace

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

BEHAVIOUR("validation/pods/ephemeral-containers") {
  MakeWaiting(t, "p", R"({"volumes": [{"name": "v", "emptyDir": {}}]})");
  const Changed pod{kPods, "p", "ephemeralcontainers"};
  const std::string first = "spec.ephemeralContainers[0]";
  ExpectAccepted(t, pod,
                 {{"one beside a container", Adding(R"("name": "e", "image": "b", "targetContainerName": "c")")},
                  {"one with a volume",
                   Adding(R"("name": "e", "image": "b", "volumeMounts": [{"name": "v", "mountPath": "/a"}])")}});
  t.Cite("03e6a86c2b 1e1b892c46 52117022b8 700e291ac1 da8fdabe44 e69f1af1cd f1b0979673");
  ExpectRefused(
      t, pod,
      {{"no name", Adding(R"("image": "b")"), first + ".name", kRequired},
       {"no image", Adding(R"("name": "e")"), first + ".image", kRequired},
       {"the name of a container", Adding(R"("name": "c", "image": "b")"), first + ".name", kDuplicate},
       {"a container that is not there", Adding(R"("name": "e", "image": "b", "targetContainerName": "x")"),
        first + ".targetContainerName", kNotFound},
       {"ports", Adding(R"("name": "e", "image": "b", "ports": [{"containerPort": 1}])"), first + ".ports", kForbidden},
       {"a probe", Adding(R"("name": "e", "image": "b", "livenessProbe": {"exec": {"command": ["a"]}})"),
        first + ".livenessProbe", kForbidden},
       {"hooks", Adding(R"("name": "e", "image": "b", "lifecycle": {"preStop": {"exec": {"command": ["a"]}}})"),
        first + ".lifecycle", kForbidden},
       {"resources", Adding(R"("name": "e", "image": "b", "resources": {"limits": {"cpu": "1"}})"),
        first + ".resources", kForbidden},
       {"a part of a volume",
        Adding(R"("name": "e", "image": "b", "volumeMounts": [{"name": "v", "mountPath": "/a", "subPath": "b"}])"),
        first + ".volumeMounts[0].subPath", kForbidden}});
}

BEHAVIOUR("validation/pods/status") {
  MakeWaiting(t, "p", R"({"restartPolicy": "Never"})");
  const Changed pod{kPods, "p", "status"};
  constexpr char kState[] = R"("containerStatuses": [{"name": "c", "ready": false, "restartCount": 0, "image": "b",
                                                      "imageID": "", "state": {%}}])";
  t.Cite("424c4a7c49 f40c032c9d");
  ExpectAccepted(
      t, pod,
      {{"an own condition", Saying(R"("conditions": [{"type": "a.b/c", "status": "True"}])")},
       {"two addresses", Saying(R"("podIP": "10.0.0.1", "podIPs": [{"ip": "10.0.0.1"}, {"ip": "fd00::1"}])")}});
  ExpectRefused(
      t, pod,
      {{"a condition type with a space", Saying(R"("conditions": [{"type": "a b", "status": "True"}])"),
        "status.conditions[0].Type|metadata.conditions[0].Type"},
       {"a node name with a space", Saying(R"("nominatedNodeName": "a b")"), "status.nominatedNodeName"},
       {"another class of service", Saying(R"("qosClass": "Guaranteed")"), "status.qosClass", "FieldValueInvalid", 33},
       {"no address", Saying(R"("podIP": "a", "podIPs": [{"ip": "a"}])"), "status.podIPs[0]"},
       {"two addresses of one family",
        Saying(R"("podIP": "10.0.0.1", "podIPs": [{"ip": "10.0.0.1"}, {"ip": "10.0.0.2"}])"), "status.podIPs"}});
  t.EndCitation();
  t.Must(
      t.Patch(kPods, "p", client::PatchType::kMerge, Saying(In(kState, R"("terminated": {"exitCode": 1})")), "status"),
      "end the container");
  ExpectRefused(t, pod,
                {{"a start after the end", Saying(In(kState, R"("running": {})")), "status.containerStatuses[0].state",
                  kForbidden}});
}

}  // namespace kp::conformance
