// Server-side apply. Its managers are named here, for the client's own name is in the entries of its other writes.
#include <map>
#include <utility>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kDeployments;
using client::kPods;
using client::PatchType;

namespace {

using Labels = std::initializer_list<std::pair<std::string_view, Value>>;

Value Config(std::string_view name, Labels data) {
  return Obj({{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", Obj({{"name", name}})}, {"data", Obj(data)}});
}

api::ApiResult<Value> Apply(Context& t, const client::Resource& resource, const Value& configuration,
                            std::string_view manager, bool force = false) {
  return t.Patch(resource, NameOf(configuration), PatchType::kApply, configuration, "",
                 {.field_manager = std::string(manager), .force = force});
}

Value MustApply(Context& t, const client::Resource& resource, const Value& configuration, std::string_view manager,
                bool force = false) {
  return t.Must(Apply(t, resource, configuration, manager, force), "apply by " + std::string(manager));
}

// The fields that a manager owns, as fieldsV1; null when it has no entry.
Value FieldsBy(const Value& object, std::string_view manager, std::string_view operation) {
  for (const Value& entry : object.At({"metadata", "managedFields"}).items()) {
    if (entry["manager"] == Value(manager) && entry["operation"] == Value(operation)) return entry["fieldsV1"];
  }
  return {};
}

Value WebWith(std::initializer_list<Value> containers) {
  return Deployment("web", 0, Obj({{"app", "web"}}))
      .With("apiVersion", "apps/v1")
      .With("kind", "Deployment")
      .With({"spec", "template", "spec", "containers"}, Arr(containers));
}

// The default policy for the tag "latest" is Always. On Kubernetes 1.37, while a node tries to pull a preloaded
// image, all other pods with that image must pull it too.
Value RunnableWeb() {
  return WebWith({Obj({{"name", "c"}, {"image", TestImage()}, {"imagePullPolicy", "IfNotPresent"}})});
}

}  // namespace

BEHAVIOUR("api/apply/creates-what-is-missing") {
  const std::string target = PathTo(t, kConfigMaps, "a") + "?fieldManager=ann";
  ExchangeOptions options{.content_type = "application/apply-patch+yaml",
                          .body = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: '1'}\n"};
  t.Cite("309c29cea6 8c22f419bd a3b59175a6");
  t.Once([&] {
    MustSend(t, "PATCH", target, 201, options);
    options.body = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: '2'}\n";
    MustSend(t, "PATCH", target, 200, options);
  });
  t.ExpectEq(t.MustGet(kConfigMaps, "a")["data"], Obj({{"k", "2"}}), "the data");
}

BEHAVIOUR("api/apply/creates-namespaces") {
  const std::string name = t.UniqueName("kp-extra");
  const Value configuration = Obj({{"apiVersion", "v1"},
                                   {"kind", "Namespace"},
                                   {"metadata", Obj({{"name", name}, {"labels", Obj({{"a", "1"}})}})}});
  MustApply(t, client::kNamespaces, configuration, "ann");
  t.ExpectEq(t.MustGet(client::kNamespaces, name).At({"metadata", "labels", "a"}), "1", "its label");
  t.MustDelete(client::kNamespaces, name);
}

BEHAVIOUR("api/apply/needs-a-manager") {
  const api::ApiResult<Value> refused = Apply(t, kConfigMaps, Config("a", {{"k", "1"}}), "");
  t.ExpectError(refused, 422, "Invalid");
  ExpectCause(t, refused.error(), "fieldManager", "FieldValueRequired");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/apply/removes-what-is-no-longer-applied") {
  t.Cite("309c29cea6 77b06e9e04 e09968db1b");
  MustApply(t, kConfigMaps, Config("a", {{"both", "1"}, {"mine", "1"}}), "ann");
  MustApply(t, kConfigMaps, Config("a", {{"both", "1"}, {"other", "1"}}), "bob");
  const Value left = MustApply(t, kConfigMaps, Config("a", {}), "ann");
  t.ExpectEq(left["data"], Obj({{"both", "1"}, {"other", "1"}}), "what another manager applies");
  t.EndCitation();
  t.Step("all labels");
  MustApply(t, kConfigMaps, WithLabels(Config("b", {}), Obj({{"x", "y"}})), "ann");
  t.Expect(!MustApply(t, kConfigMaps, Config("b", {}), "ann")["metadata"]["labels"].Has("x"), "the label is removed");
}

BEHAVIOUR("api/apply/conflicts-name-manager-and-field") {
  const Value first = MustApply(t, kConfigMaps, Config("a", {{"k", "1"}}), "ann");
  const api::ApiResult<Value> refused = Apply(t, kConfigMaps, Config("a", {{"k", "2"}}), "bob");
  t.ExpectError(refused, 409, "Conflict");
  ExpectCause(t, refused.error(), ".data.k", "FieldManagerConflict");
  t.ExpectSays(refused.error().message(), R"(Apply failed with 1 conflict: conflict with "ann": .data.k)");
  t.ExpectEq(t.MustGet(kConfigMaps, "a"), first, "the object after the conflict");
  const Value forced = MustApply(t, kConfigMaps, Config("a", {{"k", "2"}}), "bob", true);
  t.ExpectEq(forced["data"], Obj({{"k", "2"}}), "the data after the forced apply");
  t.Expect(FieldsBy(forced, "ann", "Apply").is_null(), "a manager without fields is removed");
}

BEHAVIOUR("api/apply/lists-merge-by-key") {
  const Value one = Obj({{"name", "one"}, {"image", UnusedImage("v1")}});
  const Value two = Obj({{"name", "two"}, {"image", UnusedImage("v1")}});
  MustApply(t, kDeployments, WebWith({one}), "ann");
  const Value both = MustApply(t, kDeployments, WebWith({two}), "bob");
  t.ExpectEq(both.At({"spec", "template", "spec", "containers"}).size(), size_t{2}, "containers of two managers");
  const Value left = MustApply(t, kDeployments, WebWith({two.With("image", UnusedImage("v2"))}), "bob");
  std::map<std::string, Value> images;
  for (const Value& container : left.At({"spec", "template", "spec", "containers"}).items()) {
    images[container["name"].str()] = TagOf(container["image"]);
  }
  t.ExpectEq(images["one"], "v1", "the image of the one");
  t.ExpectEq(images["two"], "v2", "the image of the other");
}

BEHAVIOUR("api/apply/other-writes-take-fields") {
  MustApply(t, kConfigMaps, Config("a", {{"kept", "1"}, {"taken", "1"}}), "ann");
  const Value patch = Obj({{"data", Obj({{"taken", "2"}})}});
  const Value patched =
      t.Must(t.Patch(kConfigMaps, "a", PatchType::kMerge, patch, "", {.field_manager = "carl"}), "patch by carl");
  const Value taken = Obj({{"f:data", Obj({{"f:taken", Value::EmptyObject()}})}});
  t.ExpectEq(FieldsBy(patched, "carl", "Update"), taken, "carl's fields");
  t.Cite("fef5fe78be");
  t.ExpectEq(FieldsBy(patched, "ann", "Apply"), Obj({{"f:data", Obj({{"f:kept", Value::EmptyObject()}})}}),
             "ann's fields");
  const api::ApiResult<Value> refused = Apply(t, kConfigMaps, Config("a", {{"kept", "1"}, {"taken", "1"}}), "ann");
  t.ExpectError(refused, 409, "Conflict");
  ExpectCause(t, refused.error(), ".data.taken", "FieldManagerConflict");
}

BEHAVIOUR("api/apply/scaling-takes-the-replicas") {
  const Value web = RunnableWeb();
  MustApply(t, kDeployments, web, "ann");
  t.Must(t.Patch(kDeployments, "web", PatchType::kMerge, Obj({{"spec", Obj({{"replicas", 1}})}}), "scale",
                 {.field_manager = "carl"}),
         "scale by carl");
  const api::ApiResult<Value> refused = Apply(t, kDeployments, web, "ann");
  t.ExpectError(refused, 409, "Conflict");
  t.ExpectSays(refused.error().message(),
               R"(Apply failed with 1 conflict: conflict with "carl" with subresource "scale" using apps/v1: )"
               ".spec.replicas");
  MustApply(t, kDeployments, web.Without({"spec", "replicas"}), "ann");
  t.ExpectEq(t.MustGet(kDeployments, "web").At({"spec", "replicas"}), 1, "replicas when none are applied");
}

BEHAVIOUR("api/apply/the-same-again-changes-nothing") {
  const Value web = RunnableWeb();
  const auto apply = [&] { return MustApply(t, kDeployments, web.Without({"spec", "replicas"}), "ann"); };
  Value first = apply();
  Value again = apply();
  // If admission replaces an applied value only on creation, the second apply restores it.
  if (t.cluster().backend() == fixtures::Backend::kRemote && again["spec"] != first["spec"]) {
    first = std::exchange(again, apply());
  }
  t.ExpectEq(again["metadata"]["generation"], first["metadata"]["generation"], "the generation");
  const Value config = MustApply(t, kConfigMaps, Config("a", {{"k", "1"}}), "ann");
  t.Sleep(1100ms);
  t.ExpectEq(MustApply(t, kConfigMaps, Config("a", {{"k", "1"}}), "ann"), config, "the object, with its version");
}

BEHAVIOUR("api/apply/managers-are-not-applied") {
  const Value managed = Arr({Obj({{"manager", "ann"}, {"operation", "Apply"}})});
  t.ExpectError(Apply(t, kConfigMaps, Config("a", {}).With({"metadata", "managedFields"}, managed), "ann"), 400,
                "BadRequest");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
}

BEHAVIOUR("api/apply/tracking-can-be-reset") {
  MustApply(t, kConfigMaps, Config("a", {{"k", "1"}}), "ann");
  const Value reset = Obj({{"metadata", Obj({{"managedFields", Arr({Value::EmptyObject()})}})}});
  const Value bare = t.MustPatch(kConfigMaps, "a", PatchType::kMerge, reset);
  t.Expect(FieldsBy(bare, "ann", "Apply").is_null(), "the fields have no manager");
  t.ExpectEq(bare["data"], Obj({{"k", "1"}}), "the data");
}

}  // namespace kp::conformance
