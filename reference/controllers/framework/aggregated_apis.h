// The resources that other servers add to a cluster by APIServices. Only their discovery documents name them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/client/kube.h"

namespace kp::controllers {

// The APIService leads to another server.
bool IsAggregated(const api::Value& api_service);
bool IsUnavailable(const api::Value& api_service);
// "v1.example.com".
std::string ApiServiceNameOf(std::string_view group, std::string_view version);
// "/apis/example.com/v1".
std::string DiscoveryPathOf(const api::Value& api_service);

struct DiscoveredResource {
  client::Resource resource;
  std::string kind;
  api::Value verbs;

  bool Supports(std::string_view verb) const;
};

// The resources in the APIResourceList of an APIService, without subresources.
std::vector<DiscoveredResource> ResourcesIn(const api::Value& api_service, const api::Value& list);

}  // namespace kp::controllers
