#include "reference/controllers/framework/aggregated_apis.h"

#include <algorithm>

#include "reference/api/views/conditions.h"

namespace kp::controllers {

using api::Value;

bool IsAggregated(const Value& api_service) { return !api_service["spec"]["service"].is_null(); }

bool IsUnavailable(const Value& api_service) { return api::HasCondition(api_service, "Available", "False"); }

std::string ApiServiceNameOf(std::string_view group, std::string_view version) {
  return std::string(version) + "." + std::string(group);
}

std::string DiscoveryPathOf(const Value& api_service) {
  return "/apis/" + api_service["spec"]["group"].str() + "/" + api_service["spec"]["version"].str();
}

bool DiscoveredResource::Supports(std::string_view verb) const {
  return std::ranges::count(verbs.items(), Value(verb)) > 0;
}

std::vector<DiscoveredResource> ResourcesIn(const Value& api_service, const Value& list) {
  const Value& spec = api_service["spec"];
  std::vector<DiscoveredResource> resources;
  for (const Value& entry : list["resources"].items()) {
    const std::string name = entry["name"].str();
    if (name.empty() || name.find('/') != std::string::npos) continue;
    const client::Resource resource{spec["group"].str(), spec["version"].str(), name, entry["namespaced"].AsBool()};
    resources.push_back({resource, entry["kind"].str(), entry["verbs"]});
  }
  return resources;
}

}  // namespace kp::controllers
