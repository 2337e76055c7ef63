#include "reference/controllers/framework/collected_resources.h"

#include <algorithm>
#include <map>

#include "reference/api/openapi/version_order.h"
#include "reference/api/schema.h"
#include "reference/client/resources.h"

namespace kp::controllers {
namespace {

using GroupKind = std::pair<std::string, std::string>;

bool IsCollected(const api::Kind& kind) {
  const bool is_stored = kind.served && !kind.storage.empty() && !kind.stored_as;
  return is_stored && kind.gvk.kind != "Event";
}

std::map<GroupKind, client::Resource> ByKind() {
  std::map<GroupKind, client::Resource> resources;
  for (const api::Kind* kind : api::BuiltinRegistry().kinds()) {
    if (!IsCollected(*kind)) continue;
    resources[{kind->gvk.group, kind->gvk.kind}] = {kind->gvk.group, kind->gvk.version, kind->plural, kind->namespaced};
  }
  return resources;
}

const std::map<GroupKind, client::Resource>& ResourcesByKind() {
  static const auto* resources = new std::map(ByKind());
  return *resources;
}

std::vector<client::Resource> PodsFirst() {
  std::vector<client::Resource> list;
  for (const auto& [kind, resource] : ResourcesByKind()) list.push_back(resource);
  std::stable_partition(list.begin(), list.end(),
                        [](const client::Resource& resource) { return resource.plural == "pods"; });
  return list;
}

}  // namespace

const std::vector<client::Resource>& CollectedResources() {
  static const auto* list = new std::vector<client::Resource>(PodsFirst());
  return *list;
}

const std::vector<client::Resource>& NamespacedResources() {
  static const auto* list = [] {
    auto* namespaced = new std::vector<client::Resource>(PodsFirst());
    std::erase_if(*namespaced, [](const client::Resource& resource) { return !resource.namespaced; });
    return namespaced;
  }();
  return *list;
}

std::vector<client::Resource> NamespacedResourcesOf(const ClusterView& view) {
  std::vector<client::Resource> resources = NamespacedResources();
  for (const api::Value& definition : view.List(client::kCustomResourceDefinitions, "")) {
    const auto resource = ResourceOfDefinition(definition);
    if (resource && resource->namespaced) resources.push_back(*resource);
  }
  return resources;
}

std::optional<client::Resource> ResourceOfDefinition(const api::Value& definition) {
  const api::Value& spec = definition["spec"];
  const api::Value& conditions = definition["status"]["conditions"];
  const bool established = std::ranges::any_of(conditions.items(), [](const api::Value& condition) {
    return condition["type"].AsString() == "Established" && condition["status"].AsString() == "True";
  });
  // Another version may need a conversion webhook that does not work. Source: GetDeletableResources in kubernetes
  // pkg/controller/garbagecollector, which takes the preferred versions.
  std::string preferred;
  for (const api::Value& version : spec["versions"].items()) {
    if (version["served"].AsBool() && (preferred.empty() || api::IsPreferredVersion(version["name"].str(), preferred)))
      preferred = version["name"].str();
  }
  if (!established || preferred.empty()) return std::nullopt;
  return client::Resource{spec["group"].str(), preferred, spec["names"]["plural"].str(),
                          spec["scope"].AsString() == "Namespaced"};
}

std::optional<client::Resource> ResourceOfKind(const ClusterView& view, std::string_view api_version,
                                               std::string_view kind) {
  const auto& resources = ResourcesByKind();
  const std::string group = api::GroupVersion::Parse(api_version).group;
  const auto found = resources.find({group, std::string(kind)});
  if (found != resources.end()) return found->second;
  for (const api::Value& definition : view.List(client::kCustomResourceDefinitions, "")) {
    const api::Value& spec = definition["spec"];
    if (spec["group"].AsString() == group && spec["names"]["kind"].AsString() == kind) {
      return ResourceOfDefinition(definition);
    }
  }
  return std::nullopt;
}

}  // namespace kp::controllers
