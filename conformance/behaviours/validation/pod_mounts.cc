#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

// A container with `fields`, in a pod with a folder "v", a claim "d" and another "e".
Value Having(std::string_view fields) {
  return PodWith(In(R"({"volumes": [{"name": "v", "emptyDir": {}}, {"name": "d", "persistentVolumeClaim": {
                          "claimName": "a"}}, {"name": "e", "persistentVolumeClaim": {"claimName": "b"}}],
                        "containers": [{"name": "c", "image": "b", %}]})",
                    fields));
}

Value Mounting(std::string_view mounts) { return Having(In(R"("volumeMounts": [%])", mounts)); }
Value Seeing(std::string_view devices) { return Having(In(R"("volumeDevices": [%])", devices)); }

}  // namespace

BEHAVIOUR("validation/pods/mounts") {
  const std::string mounts = "spec.containers[0].volumeMounts";
  ExpectAccepted(t, kPods,
                 {{"one volume twice", Mounting(R"({"name": "v", "mountPath": "/a", "subPath": "b/..c"},
                                                   {"name": "v", "mountPath": "b:c", "subPathExpr": "$(A)b"})")},
                  {"mounts of the node", Mounting(R"({"name": "v", "mountPath": "/a",
                                                      "mountPropagation": "HostToContainer"})")}});
  t.Cite("0eb06e73ec 3a1b9d7d8d 8d418d4a9e a9b1c21c62 dcf2b78ec6");
  ExpectRefused(
      t, kPods,
      {{"a volume that is not there", Mounting(R"({"name": "x", "mountPath": "/a"})"), mounts + "[0].name", kNotFound},
       {"no path", Mounting(R"({"name": "v"})"), mounts + "[0].mountPath", kRequired},
       {"two in one place", Mounting(R"({"name": "v", "mountPath": "/a"}, {"name": "d", "mountPath": "/a"})"),
        mounts + "[1].mountPath"},
       {"a part from the root", Mounting(R"({"name": "v", "mountPath": "/a", "subPath": "/b"})"), mounts + ".subPath"},
       {"a part outside", Mounting(R"({"name": "v", "mountPath": "/a", "subPathExpr": "../b"})"),
        mounts + ".subPathExpr"},
       {"two parts", Mounting(R"({"name": "v", "mountPath": "/a", "subPath": "b", "subPathExpr": "c"})"),
        mounts + "[0].subPathExpr"},
       {"mounts for the node without privileges",
        Mounting(R"({"name": "v", "mountPath": "/a", "mountPropagation": "Bidirectional"})"),
        mounts + ".mountPropagation", kForbidden},
       {"an unknown mount propagation", Mounting(R"({"name": "v", "mountPath": "/a", "mountPropagation": "Some"})"),
        mounts + ".mountPropagation", kNotSupported},
       {"read-only below what can be written",
        Mounting(R"({"name": "v", "mountPath": "/a", "recursiveReadOnly": "Enabled"})"), mounts + ".recursiveReadOnly",
        kForbidden, 31}});
}

BEHAVIOUR("validation/pods/devices") {
  const std::string devices = "spec.containers[0].volumeDevices";
  ExpectAccepted(t, kPods, {{"two claims", Seeing(R"({"name": "d", "devicePath": "/a"},
                                                     {"name": "e", "devicePath": "/b"})")}});
  t.Cite("528d0e037c");
  ExpectRefused(
      t, kPods,
      {{"a volume that is not there", Seeing(R"({"name": "x", "devicePath": "/a"})"), devices + "[0].name", kNotFound},
       {"a folder", Seeing(R"({"name": "v", "devicePath": "/a"})"), devices + "[0].name"},
       {"no path", Seeing(R"({"name": "d"})"), devices + "[0].devicePath", kRequired},
       {"a path with ..", Seeing(R"({"name": "d", "devicePath": "/a/../b"})"), devices + "[0].devicePath"},
       {"one claim twice", Seeing(R"({"name": "d", "devicePath": "/a"}, {"name": "d", "devicePath": "/b"})"),
        devices + "[1].name"},
       {"two in one place", Seeing(R"({"name": "d", "devicePath": "/a"}, {"name": "e", "devicePath": "/a"})"),
        devices + "[1].devicePath"},
       {"a claim that is mounted", Having(R"("volumeMounts": [{"name": "d", "mountPath": "/a"}],
                     "volumeDevices": [{"name": "d", "devicePath": "/b"}])"),
        devices + "[0].name"}});
}

}  // namespace kp::conformance
