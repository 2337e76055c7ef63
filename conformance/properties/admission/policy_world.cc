#include "conformance/properties/admission/policy_world.h"

#include <algorithm>

#include "conformance/trials/draw.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

void DefineKind(Context& t, const client::Resource& resource, const char* kind) {
  const Value version =
      Yaml(R"({served: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, properties: {
      spec: {type: object, properties: {passes: {type: boolean}}}, status: {type: object}}}}})");
  const Value spec = Obj({{"group", resource.group},
                          {"scope", resource.namespaced ? "Namespaced" : "Cluster"},
                          {"names", Obj({{"plural", resource.plural}, {"kind", kind}})},
                          {"versions", Arr({version.With("name", "v1").With("storage", true),
                                            version.With("name", "v2").With("storage", false)})}});
  t.MustCreate(client::kCustomResourceDefinitions, Named(resource.QualifiedName()).With("spec", spec));
  t.Eventually("the objects of " + resource.QualifiedName() + " are served", [&] { return t.List(resource).ok(); });
}

Value CreationOf(const char* resource, const Value& labels) {
  return Yaml("{version: v1, namespace: 0, name: probe, operation: CREATE}")
      .With("resource", resource)
      .With("new", labels);
}

void BindMarker(Context& t, const PolicyWorld& world, const std::string& name) {
  const Value spec = Yaml("{validationActions: [Warn], paramRef: {name: red, parameterNotFoundAction: Allow}}")
                         .With("policyName", world.marker)
                         .With({"matchResources", "objectSelector", "matchLabels", "marker"}, name);
  t.MustCreate(client::kValidatingAdmissionPolicyBindings, Named(name).With("spec", spec));
}

bool AdmitsConnections(Context& t, const PolicyWorld& world) {
  const Value request = Yaml("{resource: pods, operation: CONNECT}").With("name", world.marker);
  for (size_t ns = 0; ns < world.namespaces.size(); ++ns) {
    for (const char* subresource : {"/attach", "/portforward"}) {
      try {
        if (world.Try(t, request.With("namespace", ns).With("subresource", subresource)).status != 404) return false;
      } catch (const TestEnd& end) {
        if (end.kind == TestEnd::Kind::kFailed) throw;
        return false;
      }
    }
  }
  return true;
}

}  // namespace

client::ObjectRef PolicyWorld::RefOf(const Value& request) const {
  const std::string resource = request["resource"].str();
  if (resource == "namespaces") return {client::kNamespaces, "", "", ""};
  if (resource == "pods") return {client::kPods, NameOf(NamespaceOf(request)), "", ""};
  const bool is_local = resource == kLocals;
  return {{group, request["version"].str(), resource, is_local}, is_local ? NameOf(NamespaceOf(request)) : "", "", ""};
}

Value PolicyWorld::ObjectOf(const Value& request, const Value& labels) const {
  const client::Resource resource = RefOf(request).resource;
  const Value object = WithLabels(Named(request["name"].AsString()), labels);
  // The cluster's own policies may require these labels.
  if (resource == client::kNamespaces)
    return WithLabels(object, namespaces[0]["metadata"]["labels"].Without("kubernetes.io/metadata.name"));
  return object.With("apiVersion", resource.GroupVersion()).With("kind", resource.namespaced ? "Local" : "Global");
}

Exchange PolicyWorld::Try(Context& t, const Value& request) const {
  const std::string collection = client::PathOf(RefOf(request));
  if (request["operation"] == Value("CREATE")) {
    return Send(t, "POST", collection + "?dryRun=All",
                {.content_type = "application/json", .body = api::ToJson(ObjectOf(request, request["new"]))});
  }
  const std::string path = collection + "/" + request["name"].str() + request["subresource"].str();
  if (request["operation"] == Value("CONNECT")) return Send(t, "POST", path + "?stdout=true");
  const std::string target = path + "?dryRun=All";
  if (request["operation"] == Value("DELETE")) return Send(t, "DELETE", target);
  const Value labels = Obj({{"trial", request["new"]["trial"]}, {"colour", request["new"]["colour"]}});
  const Value patch = Value().With({"metadata", "labels"}, labels);
  return Send(t, "PATCH", target, {.content_type = "application/merge-patch+json", .body = api::ToJson(patch)});
}

void PolicyWorld::AwaitBindings(Trial& t) const {
  const std::string name = t.Name("marker");
  BindMarker(t, *this, name);
  t.Eventually("the bindings are in effect", [&] {
    AwaitCompilation(t);
    return HasWarning(Try(t, CreationOf(kLocals, Obj({{"marker", name}}))), name);
  });
}

PolicyWorld PreparePolicies(Context& t) {
  PolicyWorld world{.group = t.UniqueName("g") + ".example.com", .marker = t.UniqueName("marker")};
  world.namespaces.push_back(t.MustGet(client::kNamespaces, t.ns()));
  world.namespaces.push_back(
      t.MustCreate(client::kNamespaces, WithLabels(Named(t.ns() + "-2"), Yaml("{colour: red}"))));
  DefineKind(t, {world.group, "v1", kGlobals, false}, "Global");
  DefineKind(t, {world.group, "v1", kLocals, true}, "Local");
  const std::vector<std::string> names = {"red", "blue", "plain"};
  for (size_t place = 0; place < 3; ++place) {
    for (size_t i = 0; i < names.size(); ++i) {
      const Value request =
          CreationOf(place < 2 ? kLocals : kGlobals, {}).With("namespace", place % 2).With("name", names[i]);
      const Value labels = i < 2 ? Obj({{"parameter", "yes"}, {"colour", names[i]}}) : Obj({{"parameter", "yes"}});
      const Value object = world.ObjectOf(request, labels).With({"spec", "passes"}, i != place);
      world.parameters.push_back(t.Must(t.CreateAt(world.RefOf(request), object), "create a parameter"));
    }
  }
  const Value rule = Yaml("{operations: [CREATE], apiVersions: [v1]}")
                         .With("apiGroups", Arr({world.group}))
                         .With("resources", Arr({kLocals}));
  const Value policy = Yaml("{failurePolicy: Ignore, validations: [{expression: 'false'}]}")
                           .With({"matchConstraints", "resourceRules"}, Arr({rule}))
                           .With("paramKind", Obj({{"apiVersion", world.group + "/v1"}, {"kind", "Local"}}));
  t.MustCreate(client::kValidatingAdmissionPolicies, Named(world.marker).With("spec", policy));
  BindMarker(t, world, world.marker);
  // Kubernetes needs up to 30 seconds to discover the kind of the parameters.
  t.Eventually("a policy with custom parameters is in effect", [&] {
    return HasWarning(world.Try(t, CreationOf(kLocals, Obj({{"marker", world.marker}}))), world.marker);
  });
  world.admits_connections = AdmitsConnections(t, world);
  if (!world.admits_connections) t.Step("the cluster does not admit connections to pods, so they are left out");
  return world;
}

void AwaitCompilation(Context& t) {
  if (HasStockApiserver(t)) t.Sleep(600ms);
}

bool HasWarning(const Exchange& answer, std::string_view own_text) {
  return std::ranges::any_of(answer.headers.All("warning"),
                             [&](std::string_view text) { return text.find(own_text) != std::string_view::npos; });
}

}  // namespace kp::conformance
