// Finds the resources of aggregated APIs whose objects can be watched and deleted: when an API becomes available, and
// twice a minute from then on. Source: kubernetes pkg/controller/garbagecollector, Sync and GetDeletableResources.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "reference/client/informer.h"

namespace kp::controllers {

class AggregatedDiscovery {
 public:
  // Gets each resource in one of its versions, and in another one when that is no longer served.
  using Found = std::function<void(const client::Resource& resource)>;

  // Before `api_services` starts.
  AggregatedDiscovery(runtime::Env& env, client::KubeClient& client, client::Informer& api_services, Found found);

 private:
  void Discover();
  void OnDocument(const api::Value& api_service, const api::Value& list);

  client::KubeClient& client_;
  const client::Informer& api_services_;
  Found found_;
  std::map<std::string, std::string> served_by_;  // "plural.group" -> the name of an APIService
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace kp::controllers
