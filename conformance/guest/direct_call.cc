#include "conformance/guest/direct_call.h"

#include <memory>
#include <optional>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/client/refusal.h"

namespace kp::conformance {
namespace {

constexpr Duration kDirectBudget = 15s;
constexpr char kJsonType[] = "application/json";
constexpr char kMetadataType[] = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

}  // namespace

void StartCall(client::KubeClient& client, const DirectRequest& request, client::ObjectDone done) {
  const bool has_body = !request.body.is_null();
  const char* type = request.method == "PATCH" ? "application/merge-patch+json" : kJsonType;
  client.Raw(request.method, request.target, has_body ? type : "",
             request.metadata_only ? kMetadataType : "application/json, */*", has_body ? api::ToJson(request.body) : "",
             [done = std::move(done)](api::ApiResult<transport::HttpResponse> response) {
               if (!response.ok()) return done(response.error());
               if (response->status >= 400) return done(client::RefusalOf(*response));
               const Result<api::Value> parsed = api::ParseJson(response->body);
               done(parsed.ok() && parsed->is_object() ? *parsed : api::Value(response->body));
             });
}

api::ApiResult<api::Value> CallDirectly(fixtures::Cluster& cluster, const DirectRequest& request) {
  // Shared, because the response may arrive after the budget is spent.
  const auto answer = std::make_shared<std::optional<api::ApiResult<api::Value>>>();
  StartCall(cluster.client(), request, [answer](api::ApiResult<api::Value> result) { *answer = std::move(result); });
  if (cluster.Pump([&] { return answer->has_value(); }, kDirectBudget)) return **answer;
  return client::Unreachable(Status(Code::kDeadlineExceeded, "no answer"));
}

api::Value ReadDirectly(fixtures::Cluster& cluster, const std::string& target) {
  const api::ApiResult<api::Value> result = CallDirectly(cluster, {.target = target});
  return result.ok() ? *result : api::Value();
}

}  // namespace kp::conformance
