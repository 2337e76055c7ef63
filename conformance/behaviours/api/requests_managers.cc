// Which writer has which fields, from an object's creation on.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kDeployments;
using client::kPods;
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

BEHAVIOUR("api/managers/of-a-new-object-is-who-made-it") {
  const Value config = ConfigMap("a", Obj({{"k", "1"}}));
  const Value made = t.Must(t.Create(kConfigMaps, config, By("ann")), "create by ann");
  t.Cite("0d120165d9 362fc033c7 5cd5214ddc e02484ec43");
  t.ExpectEq(FieldsOf(made, "ann")["f:data"], Json(R"({".":{},"f:k":{}})"), "ann's data");
  t.Cite("0d120165d9 e02484ec43");
  const Value& entry = EntryOf(made, "ann");
  t.ExpectEq(entry["operation"], "Update", "the operation");
  t.ExpectEq(entry["apiVersion"], "v1", "the version");
  t.ExpectEq(entry["fieldsType"], "FieldsV1", "the type of the fields");
  t.EndCitation();
  // Admission comes between the two, and may take its time.
  t.Expect(!entry["time"].empty() && entry["time"].str() <= made.At({"metadata", "creationTimestamp"}).str(),
           "the time is that of the request: " + entry["time"].str());
  const Value service = t.Must(t.Create(kServices, Service("s", Obj({{"app", "web"}})), By("ann")), "create a service");
  const Value spec = FieldsOf(service, "ann")["f:spec"];
  t.Expect(spec.Has("f:selector") && spec.Has("f:type"), "ann owns the requested fields and their defaults");
  t.Expect(!spec.Has("f:clusterIP"), "fields that the server assigns have no manager");
}

BEHAVIOUR("api/managers/updates-and-patches-take-what-they-change") {
  const Value made =
      t.Must(t.Create(kConfigMaps, ConfigMap("a", Obj({{"one", "1"}, {"two", "2"}})), By("ann")), "create by ann");
  t.Cite("2b374203b1 665b4fe31b e02484ec43");
  const Value updated = t.Must(t.Update(kConfigMaps, made.With({"data", "two"}, "3"), "", By("bob")), "update by bob");
  t.ExpectEq(FieldsOf(updated, "ann")["f:data"], Json(R"({".":{},"f:one":{}})"), "ann's data after bob's update");
  t.ExpectEq(FieldsOf(updated, "bob")["f:data"], Json(R"({"f:two":{}})"), "bob's data");
  t.Cite("2b374203b1 e02484ec43");
  const Value patch = Obj({{"data", Obj({{"one", nullptr}, {"three", "3"}})}});
  const Value patched = t.Must(t.Patch(kConfigMaps, "a", PatchType::kMerge, patch, "", By("carl")), "patch by carl");
  t.ExpectEq(FieldsOf(patched, "ann")["f:data"], Json("{}"), "ann's data after carl's patch");
  t.ExpectEq(FieldsOf(patched, "carl")["f:data"], Json(R"({"f:three":{}})"), "carl's data");
}

BEHAVIOUR("api/managers/subresources-are-named") {
  const Value pod = Pod("a").With({"spec", "nodeSelector"}, Obj({{"no", "node"}}));
  t.Must(t.Create(kPods, pod, By("ann")), "create by ann");
  const Value status = Obj({{"status", Obj({{"message", "yes"}})}, {"spec", Obj({{"activeDeadlineSeconds", 5}})}});
  const Value patched = t.Must(t.Patch(kPods, "a", PatchType::kMerge, status, "status", By("bob")), "patch the status");
  t.ExpectEq(EntryOf(patched, "bob")["subresource"], "status", "the subresource that bob wrote to");
  t.ExpectEq(FieldsOf(patched, "bob"), Json(R"({"f:status":{"f:message":{}}})"), "bob's fields");
}

BEHAVIOUR("api/managers/only-ten-updaters-are-told-apart") {
  t.Must(t.Create(kConfigMaps, ConfigMap("a", Obj({{"m0", "x"}})), By("m0")), "create");
  Value last;
  for (int i = 1; i <= 10; ++i) {
    const std::string name = "m" + std::to_string(i);
    const Value patch = Obj({{"data", Obj({{name, "x"}})}});
    last = t.Must(t.Patch(kConfigMaps, "a", PatchType::kMerge, patch, "", By(name)), "patch by " + name);
  }
  t.ExpectEq(last.At({"metadata", "managedFields"}).size(), size_t{10}, "the entries");
  t.ExpectEq(FieldsOf(last, "ancient-changes")["f:data"].size(), size_t{3}, "data, and two keys of the oldest two");
}

BEHAVIOUR("api/managers/an-apply-meets-who-made-the-object") {
  const Value config = ConfigMap("a", Obj({{"k", "1"}})).With("apiVersion", "v1").With("kind", "ConfigMap");
  t.Must(t.Create(kConfigMaps, config, By("ann")), "create by ann");
  const api::ApiStatus refused =
      t.MustFail(Apply(t, kConfigMaps, config.With({"data", "k"}, "2"), "bob"), 409, "Conflict");
  t.ExpectSays(refused.message(), R"(Apply failed with 1 conflict: conflict with "ann" using v1: .data.k)");
  t.Must(Apply(t, kConfigMaps, config, "bob"), "the same value is no conflict");
}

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
