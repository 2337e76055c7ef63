// Server-side apply of malformed objects, and of the subresource scale.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kDeployments;
using client::kServices;
using client::PatchType;

namespace {

Value Json(std::string_view text) { return *api::ParseJson(text); }

// The entry of a manager, without its time and its fields; null when it has none.
const Value& EntryOf(const Value& object, std::string_view manager) {
  static const Value kNone;
  for (const Value& entry : object.At({"metadata", "managedFields"}).items()) {
    if (entry["manager"] == Value(manager)) return entry;
  }
  return kNone;
}

Value FieldsOf(const Value& object, std::string_view manager) { return EntryOf(object, manager)["fieldsV1"]; }

client::WriteOptions By(std::string_view manager) { return {.field_manager = std::string(manager)}; }

api::ApiResult<Value> Apply(Context& t, const client::Resource& resource, const Value& configuration,
                            std::string_view manager, std::string_view subresource = "", bool force = false) {
  return t.Patch(resource, NameOf(configuration), PatchType::kApply, configuration, std::string(subresource),
                 {.field_manager = std::string(manager), .force = force});
}

// Kubernetes answers with 500, which is a known bug (kubernetes/kubernetes#139253). A server that corrects it passes
// too.
void ExpectMalformed(Context& t, const api::ApiResult<Value>& result, std::string_view text) {
  const int code = result.ok() ? 0 : result.error().code();
  t.ExpectError(result, code == 400 || code == 422 ? code : 500, "", text);
}

}  // namespace

BEHAVIOUR("api/apply/unknown-fields-are-refused") {
  const Value config = ConfigMap("a").With("apiVersion", "v1").With("kind", "ConfigMap");
  t.Once([&] {
    ExpectMalformed(t, Apply(t, kConfigMaps, config.With("colour", "red"), "ann"),
                    ".colour: field not declared in schema");
  });
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
  t.Must(Apply(t, kConfigMaps, config, "ann"), "the same without it");
  t.Once([&] {
    ExpectMalformed(t, Apply(t, kConfigMaps, config.With({"metadata", "colour"}, "red"), "ann"),
                    ".metadata.colour: field not declared in schema");
  });
  t.MustCreate(kServices, Service("a", Obj({{"app", "web"}})));
  t.Once([&] {
    const Value status = Json(R"({"apiVersion":"v1","kind":"Service","metadata":{"name":"a"},"status":{"colour":1}})");
    ExpectMalformed(t, Apply(t, kServices, status, "ann", "status"), ".status.colour: field not declared in schema");
  });
}

BEHAVIOUR("api/apply/keys-may-not-stand-twice") {
  const auto port = [](std::string_view name, int number) {
    return Obj({{"name", name}, {"port", number}, {"protocol", "TCP"}});
  };
  const Value service = Service("a", Obj({{"app", "web"}})).With("apiVersion", "v1").With("kind", "Service");
  const Value twice = service.With({"spec", "ports"}, Arr({port("one", 80), port("two", 80)}));
  t.Once([&] {
    ExpectMalformed(t, Apply(t, kServices, twice, "ann"), R"(duplicate entries for key [port=80,protocol="TCP"])");
  });
  t.Must(Apply(t, kServices, service.With({"spec", "ports"}, Arr({port("one", 80), port("two", 81)})), "ann"),
         "two ports");
}

BEHAVIOUR("api/apply/of-a-scale-owns-the-replicas") {
  t.Must(t.Create(kDeployments, Deployment("web", 0, Obj({{"app", "web"}})), By("ann")), "create by ann");
  const Value scale = Obj({{"apiVersion", "autoscaling/v1"},
                           {"kind", "Scale"},
                           {"metadata", Obj({{"name", "web"}})},
                           {"spec", Obj({{"replicas", 1}})}});
  t.ExpectConflict(Apply(t, kDeployments, scale, "bob", "scale"), ".spec.replicas",
                   R"(conflict with "ann" using autoscaling/v1: .spec.replicas)");
  const Value scaled = t.Must(Apply(t, kDeployments, scale, "bob", "scale", true), "forced apply of the scale");
  t.ExpectEq(scaled.At({"spec", "replicas"}), 1, "replicas in the answer");
  const Value web = t.MustGet(kDeployments, "web");
  t.ExpectEq(web.At({"spec", "replicas"}), 1, "replicas of the Deployment");
  t.ExpectEq(FieldsOf(web, "bob"), Json(R"({"f:spec":{"f:replicas":{}}})"), "bob's fields");
  t.ExpectEq(EntryOf(web, "bob")["subresource"], "scale", "where bob wrote");
}

}  // namespace kp::conformance
