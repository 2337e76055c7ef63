#include "conformance/behaviours/services/gateway_api.h"

#include <functional>
#include <map>

#include "conformance/behaviours/services/connections.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance::gateway_api {
namespace {

constexpr char kController[] = "kubeproof.dev/gateway";

std::map<client::Resource, std::string> Kinds() {
  return {{kClasses, "GatewayClass"}, {kGateways, "Gateway"}, {kRoutes, "HTTPRoute"}, {kGrants, "ReferenceGrant"}};
}

Value Fields(const std::string& yaml) { return *api::ParseYaml("{" + yaml + "}"); }

Value DefinitionOf(const client::Resource& resource, const std::string& kind) {
  const Value spec =
      Fields("group: " + resource.group + ", scope: " + (resource.namespaced ? "Namespaced" : "Cluster") +
             ", names: {plural: " + resource.plural + ", kind: " + kind + "}, " +
             "versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, "
             "schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]");
  return Named(resource.QualifiedName())
      .With({"metadata", "annotations", "api-approved.kubernetes.io"}, "unapproved, for tests")
      .With("spec", spec);
}

// `part` finds the conditions in a status.
Value AwaitIn(Context& t, const client::ObjectRef& ref, const std::string& wanted,
              const std::function<Value(const Value&)>& part) {
  Value found;
  const auto is_reported = [&] {
    const Context::ApiResult object = t.GetAt(ref);
    if (!object.ok()) return false;
    found = part((*object)["status"]);
    for (const Value& each : found["conditions"].items()) {
      if (each["observedGeneration"] != object->At({"metadata", "generation"})) continue;
      if (each["type"].str() + " " + each["status"].str() + " " + each["reason"].str() == wanted) return true;
    }
    return false;
  };
  try {
    t.Eventually(ref.name + " has the condition " + wanted, is_reported);
  } catch (TestEnd& end) {
    end.message += "; it has " + api::ToJson(found);
    throw;
  }
  return found;
}

Value EntryWith(const Value& list, std::string_view key, const std::string& text) {
  for (const Value& entry : list.items()) {
    if (entry[key].AsString() == text) return entry;
  }
  return {};
}

}  // namespace

void Install(Context& t) {
  for (const auto& [resource, kind] : Kinds()) {
    if (t.Get(client::kCustomResourceDefinitions, resource.QualifiedName()).ok()) {
      t.NotApplicable("would replace the cluster's own definitions of the Gateway API");
    }
  }
  for (const auto& [resource, kind] : Kinds()) {
    t.MustCreate(client::kCustomResourceDefinitions, DefinitionOf(resource, kind));
  }
  for (const auto& entry : Kinds()) t.Eventually(entry.second + " is served", [&] { return t.List(entry.first).ok(); });
  Create(t, kClasses, kClass, std::string("controllerName: ") + kController);
}

void Uninstall(Context& t) {
  for (const auto& [resource, kind] : Kinds()) {
    t.MustDelete(client::kCustomResourceDefinitions, resource.QualifiedName());
    t.EventuallyGone(client::kCustomResourceDefinitions, resource.QualifiedName());
  }
}

Value Object(const client::Resource& resource, std::string_view name, const std::string& spec) {
  const Value typed = Named(name).With("apiVersion", resource.GroupVersion()).With("kind", Kinds().at(resource));
  return typed.With("spec", Fields(spec));
}

Value Create(Context& t, const client::Resource& resource, std::string_view name, const std::string& spec,
             const std::string& ns) {
  const Value object = Object(resource, name, spec);
  if (ns.empty()) return t.MustCreate(resource, object);
  return t.Must(t.CreateAt({resource, ns, "", ""}, object), "create in " + ns);
}

Value ChangeSpec(Context& t, const client::Resource& resource, const std::string& name, const std::string& spec) {
  return t.MustPatch(resource, name, client::PatchType::kMerge, Obj({{"spec", Fields(spec)}}));
}

Value Listener(std::string_view name, const std::string& more) {
  Value listener = Obj({{"name", name}, {"protocol", "HTTP"}, {"port", kPort}});
  const Value fields = Fields(more);
  for (const api::Member& field : fields.members()) listener = listener.With(field.key.text(), field.value);
  return listener;
}

Value CreateGateway(Context& t, const Value& listeners, std::string_view name) {
  return Create(t, kGateways, name,
                std::string("gatewayClassName: ") + kClass + ", listeners: " + api::ToJson(listeners));
}

std::string AwaitAddress(Context& t, const std::string& name) {
  const Value status = AwaitCondition(t, kGateways, name, "Programmed True Programmed");
  t.ExpectEq(status["addresses"][0]["type"], "IPAddress", "the type of the Gateway's address");
  return status["addresses"][0]["value"].str();
}

Entrance EntranceAt(const std::string& ip, int port) { return Entrance::At(At(ip, std::to_string(port))); }

Entrance Open(Context& t, const Value& listeners) {
  Install(t);
  CreateGateway(t, listeners);
  return EntranceAt(AwaitAddress(t));
}

std::string To(const std::string& service) { return "backendRefs: [{name: " + service + ", port: 80}]"; }

Value CreateRoute(Context& t, std::string_view name, const std::string& rules, const std::string& more) {
  const std::string parent = more.find("parentRefs") == std::string::npos ? "parentRefs: [{name: edge}], " : "";
  return Create(t, kRoutes, name, parent + "rules: [" + rules + "]" + (more.empty() ? "" : ", " + more));
}

Value AwaitCondition(Context& t, const client::Resource& resource, const std::string& name, const std::string& wanted) {
  const client::ObjectRef ref{resource, resource.namespaced ? t.ns() : "", name, ""};
  return AwaitIn(t, ref, wanted, [](const Value& status) { return status; });
}

Value AwaitListener(Context& t, const std::string& listener, const std::string& wanted) {
  return AwaitIn(t, {kGateways, t.ns(), kGateway, ""}, wanted,
                 [&listener](const Value& status) { return EntryWith(status["listeners"], "name", listener); });
}

Value AwaitRoute(Context& t, const Value& route, const std::string& wanted) {
  return AwaitIn(t, client::RefTo(kRoutes, route), wanted,
                 [](const Value& status) { return EntryWith(status["parents"], "controllerName", kController); });
}

}  // namespace kp::conformance::gateway_api
