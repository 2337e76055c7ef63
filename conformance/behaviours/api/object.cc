// Invalid objects and invalid names. The other tests of what holds for every kind are in cases/api/objects.yaml.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kServices;

namespace {

void ExpectRefusedName(Context& t, const client::Resource& resource, const Value& object) {
  api::ApiStatus status =
      t.MustFail(t.CreateAt({resource, resource.namespaced ? t.ns() : "", "", ""}, object), 422, "Invalid");
  ExpectCause(t, status, "metadata.name", "FieldValueInvalid");
}

}  // namespace

BEHAVIOUR("api/object/invalid-ones-are-refused-with-their-fields") {
  Value pod = Pod("a").Without({"spec", "containers"});
  // An injected container would make the pod valid.
  if (InjectedSidecars().ordinary.empty()) {
    ExpectCause(t, t.MustFail(t.Create(client::kPods, pod), 422, "Invalid"), "spec.containers", "FieldValueRequired");
  }
  Value service = Service("a", Obj({{"app", "web"}}), 70000);
  t.Cite("41bd1e5f2d 448640e27b d36b6cc51a f205d8c3a5 f4998824a3");
  ExpectCause(t, t.MustFail(t.Create(kServices, service), 422, "Invalid"), "spec.ports[0].port", "FieldValueInvalid");
  Value odd = Service("a", Obj({{"app", "web"}})).With({"spec", "type"}, "Odd");
  ExpectCause(t, t.MustFail(t.Create(kServices, odd), 422, "Invalid"), "spec.type", "FieldValueNotSupported");
  t.EndCitation();
  t.ExpectError(t.Get(client::kPods, "a"), 404, "NotFound");
  t.ExpectError(t.Get(kServices, "a"), 404, "NotFound");
}

BEHAVIOUR("api/name/invalid-ones-are-refused") {
  t.Cite("69cc88365a c9c6a9d5dc");
  for (std::string_view name : {"Upper", "under_score", "-dash", "dot.", "a..b"}) {
    ExpectRefusedName(t, kConfigMaps, ConfigMap(name));
  }
  t.EndCitation();
  ExpectRefusedName(t, kConfigMaps, ConfigMap(std::string(254, 'a')));
  t.Step("names that must be one label");
  ExpectRefusedName(t, client::kNamespaces, Named("a.b"));
  ExpectRefusedName(t, client::kNamespaces, Named(std::string(64, 'a')));
  ExpectRefusedName(t, client::kServices, Service("a.b", Obj({{"app", "web"}})));
  t.Step("a name is needed");
  t.Cite("3b493e26a1 8a06829a0a 8a52ce8bf2");
  api::ApiStatus status = t.MustFail(t.Create(kConfigMaps, ConfigMap("")), 422, "Invalid");
  ExpectCause(t, status, "metadata.name", "FieldValueRequired");
  t.EndCitation();
  t.Step("the longest name is taken");
  t.MustCreate(kConfigMaps, ConfigMap(std::string(253, 'a')));
}

}  // namespace kp::conformance
