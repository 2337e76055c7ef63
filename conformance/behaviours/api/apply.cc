// Server-side apply. Its managers are named here, for the client's own name is in the entries of its other writes.
#include <map>
#include <utility>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/test_image.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kDeployments;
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

BEHAVIOUR("api/apply/needs-a-manager") {
  const api::ApiResult<Value> refused = Apply(t, kConfigMaps, Config("a", {{"k", "1"}}), "");
  t.ExpectError(refused, 422, "Invalid");
  ExpectCause(t, refused.error(), "fieldManager", "FieldValueRequired");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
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

}  // namespace kp::conformance
