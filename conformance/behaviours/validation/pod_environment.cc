#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value WithVariable(std::string_view variable) { return ContainerWith(In(R"({"env": [{%}]})", variable)); }
Value Field(std::string_view reference) {
  return WithVariable(In(R"("name": "A", "valueFrom": {"fieldRef": {%}})", reference));
}
Value Amount(std::string_view reference) {
  return WithVariable(In(R"("name": "A", "valueFrom": {"resourceFieldRef": {%}})", reference));
}
Value All(std::string_view source) { return ContainerWith(In(R"({"envFrom": [{%}]})", source)); }

}  // namespace

BEHAVIOUR("validation/pods/environment") {
  const std::string variable = "spec.containers[0].env[0]";
  constexpr char kKey[] = R"("name": "A", "valueFrom": {"configMapKeyRef": {%}})";
  ExpectAccepted(t, kPods,
                 {{"a text", WithVariable(R"("name": "a.b-c", "value": "$(B)c")")},
                  {"no text", WithVariable(R"("name": "A")")},
                  {"an entry", WithVariable(In(kKey, R"("name": "a", "key": "b")"))},
                  {"all entries", All(R"("prefix": "A_", "secretRef": {"name": "a"})")}});
  t.Cite("2c4af3ef30 45b8445fe3 79be844a39");
  ExpectRefused(
      t, kPods,
      {{"no name", WithVariable(R"("value": "a")"), variable + ".name", kRequired},
       {"a name with a sign of its own", WithVariable(R"("name": "A=B")"), variable + ".name"},
       {"a text and a source",
        WithVariable(R"("name": "A", "value": "b", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}})"),
        variable + ".valueFrom"},
       {"no source", WithVariable(R"("name": "A", "valueFrom": {})"), variable + ".valueFrom"},
       {"two sources", WithVariable(R"("name": "A", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"},
                                                                  "secretKeyRef": {"name": "a", "key": "b"}})"),
        variable + ".valueFrom"},
       {"no key", WithVariable(In(kKey, R"("name": "a")")), variable + ".valueFrom.configMapKeyRef.key", kRequired},
       {"a key with a space", WithVariable(In(kKey, R"("name": "a", "key": "b c")")),
        variable + ".valueFrom.configMapKeyRef.key"},
       {"no object", WithVariable(In(kKey, R"("key": "b")")), variable + ".valueFrom.configMapKeyRef.name"},
       {"all entries of nothing", All(""), "spec.containers[0].envFrom"},
       {"all entries of two", All(R"("configMapRef": {"name": "a"}, "secretRef": {"name": "a"})"),
        "spec.containers[0].envFrom"},
       {"all entries of an object without a name", All(R"("configMapRef": {})"),
        "spec.containers[0].envFrom[0].configMapRef.name", kRequired},
       {"a prefix with a sign of its own", All(R"("prefix": "A=", "configMapRef": {"name": "a"})"),
        "spec.containers[0].envFrom[0].prefix"}});
}

BEHAVIOUR("validation/pods/fields-as-variables") {
  const std::string source = "spec.containers[0].env[0].valueFrom";
  ExpectAccepted(t, kPods,
                 {{"a label", Field(R"("fieldPath": "metadata.labels['a.b/c']")")},
                  {"an annotation", Field(R"("fieldPath": "metadata.annotations['a']")")},
                  {"the address", Field(R"("fieldPath": "status.podIPs")")},
                  {"a limit in mebibytes", Amount(R"("resource": "limits.memory", "divisor": "1Mi")")},
                  {"huge pages", Amount(R"("resource": "requests.hugepages-2Mi")")}});
  t.Cite("3843644c5b 6a07b6d3af");
  ExpectRefused(
      t, kPods,
      {{"no field", Field(""), source + ".fieldRef.fieldPath", kRequired},
       {"all labels", Field(R"("fieldPath": "metadata.labels")"), source + ".fieldRef.fieldPath", kNotSupported},
       {"a field that is unknown", Field(R"("fieldPath": "spec.x")"), source + ".fieldRef.fieldPath"},
       {"a field of another version", Field(R"("apiVersion": "v2", "fieldPath": "metadata.name")"),
        source + ".fieldRef.fieldPath"},
       {"a part of a text", Field(R"("fieldPath": "metadata.name['a']")"), source + ".fieldRef.fieldPath"},
       {"a label with a space", Field(R"("fieldPath": "metadata.labels['a b']")"), source + ".fieldRef"},
       {"no resource", Amount(""), source + ".resourceFieldRef.resource", kRequired},
       {"a resource that is unknown", Amount(R"("resource": "limits.pods")"), source + ".resourceFieldRef.resource",
        kNotSupported},
       {"a unit of three", Amount(R"("resource": "limits.cpu", "divisor": "3")"), source + ".resourceFieldRef.divisor"},
       {"thousandths of a byte", Amount(R"("resource": "limits.memory", "divisor": "1m")"),
        source + ".resourceFieldRef.divisor"}});
}

BEHAVIOUR("validation/pods/variables-in-files") {
  const std::string source = "spec.containers[0].env[0].valueFrom.fileKeyRef";
  const auto pod = [](std::string_view reference) {
    return PodWith(In(R"({"volumes": [{"name": "v", "emptyDir": {}}, {"name": "w", "configMap": {"name": "a"}}],
                          "containers": [{"name": "c", "image": "b", "env": [
                              {"name": "A", "valueFrom": {"fileKeyRef": {%}}}]}]})",
                      reference));
  };
  ExpectAccepted(t, kPods, {{"a file", pod(R"("volumeName": "v", "path": "a/b", "key": "A")")}});
  ExpectRefused(
      t, kPods,
      {{"no volume", pod(R"("path": "a", "key": "A")"), source + ".volumeName", kRequired},
       {"no path", pod(R"("volumeName": "v", "key": "A")"), source + ".path", kRequired},
       {"no key", pod(R"("volumeName": "v", "path": "a")"), source + ".key", kRequired},
       {"a key with a sign of its own", pod(R"("volumeName": "v", "path": "a", "key": "A=")"), source + ".key"},
       {"a volume that is not there", pod(R"("volumeName": "x", "path": "a", "key": "A")"), source + ".volumeName",
        kNotFound},
       {"a volume that no init container writes", pod(R"("volumeName": "w", "path": "a", "key": "A")"),
        source + ".volumeName"},
       {"a path that leads out", pod(R"("volumeName": "v", "path": "../a", "key": "A")"), source + ".path"}});
}

}  // namespace kp::conformance
