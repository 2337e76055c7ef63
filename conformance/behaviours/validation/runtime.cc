// RuntimeClasses, and what nodes say of pods that they should not get.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"
#include "reference/client/resources.h"

namespace kp::conformance {

namespace {

Value Avoiding(std::string_view pods) {
  return Named("a").With({"metadata", "annotations", "scheduler.alpha.kubernetes.io/preferAvoidPods"}, pods);
}

}  // namespace

BEHAVIOUR("validation/runtimeclasses/fields") {
  const auto with = [](std::string_view fields) {
    Value of = Named("a").With("handler", "runc");
    const Value said = Json(fields);
    for (const api::Member& field : said.members()) of = of.With(field.key.text(), field.value);
    return of;
  };
  ExpectAccepted(t, client::kRuntimeClasses,
                 {{"a handler alone", with("{}")},
                  {"overhead", with(R"({"overhead": {"podFixed": {"cpu": "1m", "memory": "1Mi"}}})")}});
  t.Cite("b31c8a8e0d");
  ExpectRefused(
      t, client::kRuntimeClasses,
      {{"a handler in capitals", with(R"({"handler": "Runc"})"), "handler"},
       {"a handler with dots", with(R"({"handler": "a.b"})"), "handler"},
       {"negative overhead", with(R"({"overhead": {"podFixed": {"cpu": "-1"}}})"), "overhead.limits[cpu]"},
       {"a label that is none", with(R"({"scheduling": {"nodeSelector": {"a": "b c"}}})"), "scheduling.nodeSelector"},
       {"a toleration of nothing", with(R"({"scheduling": {"tolerations": [{"value": "a"}]}})"),
        "scheduling.tolerations[0].operator|scheduling.tolerations.tolerations[0].operator"},
       {"a toleration twice",
        with(R"({"scheduling": {"tolerations": [{"operator": "Exists"}, {"operator": "Exists"}]}})"),
        "scheduling.tolerations[1]", kDuplicate}});
}

BEHAVIOUR("validation/nodes/avoided-pods") {
  const std::string field = "metadata.annotations.scheduler.alpha.kubernetes.io/preferAvoidPods[0].PodSignature";
  const std::string_view entry = R"({"preferAvoidPods": [{"podSignature": {%}}]})";
  ExpectAccepted(t, client::kNodes,
                 {{"the pods of a controller",
                   Avoiding(In(entry, R"("podController": {"kind": "ReplicaSet", "name": "a", "controller": true})"))},
                  {"nobody", Avoiding("{}")}});
  ExpectRefused(t, client::kNodes,
                {{"no JSON", Avoiding("nobody"), "metadata.annotations.AvoidPods"},
                 {"an entry without a controller", Avoiding(In(entry, "")), field, kRequired},
                 {"an owner that is no controller",
                  Avoiding(In(entry, R"("podController": {"kind": "ReplicaSet", "name": "a", "controller": false})")),
                  field + ".PodController.Controller"}});
}

}  // namespace kp::conformance
