#include "reference/client/refusal.h"

#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::client {

api::ApiStatus RefusalOf(const transport::HttpResponse& answer) {
  const Result<api::Value> parsed = api::ParseJson(answer.body);
  // A Status that does not say that it is an error would pass for a success.
  const bool is_status =
      parsed.ok() && (*parsed)["kind"].AsString() == "Status" && !api::ApiStatus::FromValue(*parsed).ok();
  api::ApiStatus status =
      is_status ? api::ApiStatus::FromValue(*parsed) : api::ApiStatus::FromHttp(answer.status, answer.body);
  const auto seconds = ParseInt(answer.headers.Get("retry-after"));
  if (!seconds || status.retry_after_seconds() > 0) return status;
  return std::move(status).WithRetryAfter(*seconds);
}

}  // namespace kp::client
