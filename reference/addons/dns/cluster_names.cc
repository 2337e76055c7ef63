#include "reference/addons/dns/cluster_names.h"

#include "reference/addons/dns/service_records.h"
#include "reference/api/views/endpoints.h"
#include "reference/client/resources.h"

namespace kp::dns {

using api::Value;

ClusterNames::ClusterNames(runtime::Env& env, client::KubeClient& client, Name domain)
    : zone_(std::move(domain)),
      services_(env, client, client::kServices),
      slices_(env, client, client::kEndpointSlices),
      namespaces_(env, client, client::kNamespaces) {
  services_.AddHandler(
      [this](const Value& old, const Value& now) { Refresh(client::KeyOf(now.is_null() ? old : now)); });
  slices_.AddHandler([this](const Value& old, const Value& now) { OnSlice(old, now); });
  namespaces_.AddHandler([this](const Value& old, const Value& now) {
    if (old.is_null()) zone_.AddNamespace(api::MetadataView(now).Name());
    if (now.is_null()) zone_.RemoveNamespace(api::MetadataView(old).Name());
  });
  services_.Start();
  slices_.Start();
  namespaces_.Start();
}

void ClusterNames::OnSlice(const Value& old, const Value& now) {
  const std::string before = api::EndpointSliceView(old).ServiceKey();
  const std::string after = api::EndpointSliceView(now).ServiceKey();
  slices_of_.erase({before, client::KeyOf(old)});
  if (!now.is_null()) slices_of_.insert({after, client::KeyOf(now)});
  if (before != after) Refresh(before);
  Refresh(after);
}

void ClusterNames::Refresh(const std::string& service) {
  const Value& object = services_.Get(service);
  if (object.is_null()) return zone_.SetService(service, {});
  std::vector<Value> slices;
  for (auto own = slices_of_.lower_bound({service, ""}); own != slices_of_.end() && own->first == service; ++own) {
    slices.push_back(slices_.Get(own->second));
  }
  zone_.SetService(service, RecordsOf(zone_.domain(), object, slices));
}

}  // namespace kp::dns
