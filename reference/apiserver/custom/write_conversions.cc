#include "reference/apiserver/custom/write_conversions.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/object_rules.h"
#include "reference/apiserver/custom/conversion.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

ApiResult<Value> WriteConversions::Convert(const Value& object, const api::Kind& from, const api::Kind& to) {
  if (&from == &to) return object;
  if (ConversionOf(to) == nullptr) return object.With("apiVersion", to.api_version());
  const Value typed = object.With("apiVersion", from.api_version()).With("kind", from.gvk.kind);
  std::string key = to.api_version() + " " + api::ToJson(typed);
  if (const auto answer = answers_.find(key); answer != answers_.end()) return answer->second;
  missing_ = Question{std::move(key), typed, &to};
  return Check();
}

ApiStatus WriteConversions::Check() const {
  return missing_ ? ApiStatus::InternalError("the conversion webhook has not answered yet") : ApiStatus();
}

bool WriteConversions::WaitFor(runtime::Task again) {
  if (!missing_) return false;
  const Question asked = *std::exchange(missing_, std::nullopt);
  const auto keep = [self = shared_from_this(), asked,
                     again = std::move(again)](const ApiResult<Conversion::Objects>& converted) {
    api::DecodeReport report;
    self->answers_.emplace(asked.key, converted.ok()
                                          ? ApiResult<Value>(api::Canonicalize(*asked.to, (*converted)[0], report))
                                          : ApiResult<Value>(converted.error()));
    again();
  };
  ConversionOf(*asked.to)->Convert({asked.object}, asked.to->api_version(), keep);
  return true;
}

}  // namespace kp::apiserver
