// Server-side apply of configurations with empty or server-owned fields, and in unusual states.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::PatchType;
using things::OwnKind;
using things::Parsed;

namespace {

Context::ApiResult Apply(Context& t, const client::Resource& resource, const Value& configuration,
                         const client::WriteOptions& options = {.field_manager = "ann"}) {
  return t.Patch(resource, NameOf(configuration), PatchType::kApply, configuration, "", options);
}

// The pause matters: the times in managedFields have whole seconds.
void ExpectSecondApplyChangesNothing(Context& t, const client::Resource& resource, const Value& configuration) {
  const Value first = t.Must(Apply(t, resource, configuration), "apply");
  t.Sleep(1100ms);
  const Value second = t.Must(Apply(t, resource, configuration), "apply again");
  t.ExpectEq(VersionOf(second), VersionOf(first), "the resourceVersion after the second apply");
}

OwnKind DefineOpenKind(Context& t) {
  return things::Define(t, Arr({things::VersionWith("{type: object, x-kubernetes-preserve-unknown-fields: true}")}));
}

}  // namespace

BEHAVIOUR("api/apply/empty-maps-again-change-nothing") {
  ExpectSecondApplyChangesNothing(t, client::kPodTemplates, Parsed(R"(
    apiVersion: v1
    kind: PodTemplate
    metadata: {name: a}
    template: {spec: {nodeSelector: {}, containers: [{name: c, image: i}]}})"));
}

// The Go types of releases before 1.34 write this null for an object that has not been created yet.
BEHAVIOUR("api/apply/custom-objects-again-change-nothing") {
  const OwnKind kind = DefineOpenKind(t);
  const Value metadata = *api::ParseJson(R"({"name": "a", "creationTimestamp": null})");
  ExpectSecondApplyChangesNothing(t, kind.resource, kind.Object("a", "{size: 1}").With("metadata", metadata));
}

BEHAVIOUR("api/apply/backend-port-of-an-ingress-is-atomic") {
  const auto ingress = [](const Value& port) {
    return Parsed("{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}}")
        .With("spec", Parsed("{ingressClassName: unserved, defaultBackend: {service: {name: web}}}"))
        .With({"spec", "defaultBackend", "service", "port"}, port);
  };
  t.Must(Apply(t, client::kIngresses, ingress(Obj({{"name", "http"}}))), "apply a named port");
  const Value number = Obj({{"number", 80}});
  const Value forced = t.Must(Apply(t, client::kIngresses, ingress(number), {.field_manager = "bob", .force = true}),
                              "force a numbered port");
  t.ExpectEq(forced.At({"spec", "defaultBackend", "service", "port"}), number, "the port");
}

BEHAVIOUR("api/apply/creates-no-terminating-object") {
  const Value configuration = Parsed(R"(
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: a, deletionTimestamp: "2020-01-01T00:00:00Z", deletionGracePeriodSeconds: 30})");
  const Value made =
      t.Must(Apply(t, client::kConfigMaps, configuration, {.dry_run = true, .field_manager = "ann"}), "apply");
  t.ExpectEq(made["metadata"]["deletionTimestamp"], Value(), "deletionTimestamp");
  t.ExpectEq(made["metadata"]["deletionGracePeriodSeconds"], Value(), "deletionGracePeriodSeconds");
}

BEHAVIOUR("api/apply/creates-no-object-of-a-terminating-crd") {
  const OwnKind kind = DefineOpenKind(t);
  t.MustCreate(kind.resource, kind.Object("held", "{}").With({"metadata", "finalizers"}, Arr({"example.com/hold"})));
  t.MustDelete(client::kCustomResourceDefinitions, kind.definition);
  const auto is_refused = [&](const Context::ApiResult& answer) {
    return !answer.ok() && t.Says(answer.error().message(), "definition is terminating");
  };
  t.Eventually("a POST is rejected",
               [&] { return is_refused(t.Create(kind.resource, kind.Object("new", "{}"), {.dry_run = true})); });
  const auto applied = Apply(t, kind.resource, kind.Object("new", "{}"), {.dry_run = true, .field_manager = "ann"});
  // The finalizer is removed before the verdict, so that a failure does not leave the CRD behind.
  t.Once([&] {
    t.MustPatch(kind.resource, "held", PatchType::kMerge, Obj({{"metadata", Obj({{"finalizers", nullptr}})}}));
  });
  t.Expect(is_refused(applied),
           "the apply is rejected too: " + (applied.ok() ? "accepted" : applied.error().ToString()));
}

}  // namespace kp::conformance
