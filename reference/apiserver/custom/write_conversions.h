// The conversions that one write needs to find out who owns which fields.
//
// A write is decided by functions that cannot wait. One that needs the conversion webhook fails, and is called again
// when the answer is there, as with admission webhooks (webhooks/reviews.h).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

class WriteConversions : public std::enable_shared_from_this<WriteConversions> {
 public:
  // Fails with the webhook's error, or because its answer is missing.
  api::ApiResult<api::Value> Convert(const api::Value& object, const api::Kind& from, const api::Kind& to);
  // An error while an answer is missing. No client sees it.
  api::ApiStatus Check() const;
  // True when an answer is missing; `again` runs once it is there.
  bool WaitFor(runtime::Task again);

 private:
  struct Question {
    std::string key;
    api::Value object;
    const api::Kind* to;
  };

  std::optional<Question> missing_;
  std::map<std::string, api::ApiResult<api::Value>> answers_;  // by version and content
};

}  // namespace kp::apiserver
