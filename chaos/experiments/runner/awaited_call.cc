#include "chaos/experiments/runner/awaited_call.h"

#include <memory>
#include <optional>

namespace kp::chaos {

Result<api::Value> AwaitCall(fixtures::Cluster& cluster, const std::function<void(client::ObjectDone)>& call) {
  constexpr Duration kPatience = 20s;
  const auto answer = std::make_shared<std::optional<api::ApiResult<api::Value>>>();
  call([answer](const api::ApiResult<api::Value>& result) { *answer = result; });
  cluster.Pump([answer] { return answer->has_value(); }, kPatience);
  if (!answer->has_value()) return Status(Code::kUnavailable, "the API server does not answer");
  if ((*answer)->ok()) return ***answer;
  const api::ApiStatus& error = (*answer)->error();
  const Code code = error.code() == 404                 ? Code::kNotFound
                    : error.code() == 403               ? Code::kPermissionDenied
                    : error.reason() == "AlreadyExists" ? Code::kAlreadyExists
                                                        : Code::kUnavailable;
  return Status(code, error.message());
}

Result<api::Value> AwaitList(fixtures::Cluster& cluster, const client::ObjectRef& collection,
                             const client::ListOptions& options) {
  const auto list =
      AwaitCall(cluster, [&](client::ObjectDone done) { cluster.client().List(collection, options, std::move(done)); });
  return list.ok() ? Result<api::Value>((*list)["items"]) : list;
}

}  // namespace kp::chaos
