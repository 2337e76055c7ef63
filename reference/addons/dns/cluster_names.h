// Keeps a zone as the cluster's Services, EndpointSlices and Namespaces are.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "reference/addons/dns/zone.h"
#include "reference/client/informer.h"

namespace kp::dns {

class ClusterNames {
 public:
  ClusterNames(runtime::Env& env, client::KubeClient& client, Name domain);

  // All has been read once. It stays so when the apiserver is away: what was known is better than nothing.
  bool ready() const { return services_.synced() && slices_.synced() && namespaces_.synced(); }
  const Zone& zone() const { return zone_; }

 private:
  void OnSlice(const api::Value& old, const api::Value& now);
  void Refresh(const std::string& service);

  Zone zone_;
  client::Informer services_;
  client::Informer slices_;
  client::Informer namespaces_;
  std::set<std::pair<std::string, std::string>> slices_of_;  // a service's key with that of one of its slices
};

}  // namespace kp::dns
