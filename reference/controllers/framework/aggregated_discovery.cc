#include "reference/controllers/framework/aggregated_discovery.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/controllers/framework/aggregated_apis.h"

namespace kp::controllers {

using api::Value;

namespace {

constexpr Duration kDiscoveryPeriod = 30s;

}  // namespace

AggregatedDiscovery::AggregatedDiscovery(runtime::Env& env, client::KubeClient& client, client::Informer& api_services,
                                         Found found)
    : client_(client), api_services_(api_services), found_(std::move(found)), next_(env) {
  api_services.AddHandler([this](const Value& old, const Value& now) {
    if (IsAggregated(old) || IsAggregated(now)) next_.Start(Duration(0), [this] { Discover(); });
  });
}

void AggregatedDiscovery::Discover() {
  for (const auto& [name, api_service] : api_services_.objects()) {
    if (!IsAggregated(api_service) || IsUnavailable(api_service)) continue;
    next_.Start(kDiscoveryPeriod, [this] { Discover(); });
    client_.Raw("GET", DiscoveryPathOf(api_service), "", "application/json", "",
                alive_.Wrap([this, asked = api_service](const api::ApiResult<transport::HttpResponse>& response) {
                  if (!response.ok() || response->status != 200) return;
                  if (const Result<Value> list = api::ParseJson(response->body); list.ok()) OnDocument(asked, *list);
                }));
  }
}

void AggregatedDiscovery::OnDocument(const Value& api_service, const Value& list) {
  for (const DiscoveredResource& each : ResourcesIn(api_service, list)) {
    if (!each.Supports("list") || !each.Supports("watch") || !each.Supports("delete")) continue;
    std::string& served_by = served_by_[each.resource.QualifiedName()];
    if (!api_services_.Get(served_by).is_null()) continue;
    served_by = client::KeyOf(api_service);
    found_(each.resource);
  }
}

}  // namespace kp::controllers
