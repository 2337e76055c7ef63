// The body of a write: from JSON, YAML or protobuf to an object of its kind, with what was strange in it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/object_rules.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/rest/call.h"

namespace kp::apiserver {

enum class FieldValidation : unsigned char { kIgnore, kWarn, kStrict };

// fieldValidation of the query, which has been checked; Warn unless given.
FieldValidation FieldValidationOf(const transport::HttpRequest& request);

// The object in the body, of kind `kind`, canonical: unknown fields dropped, refused or warned of as the
// query asks. apiVersion and kind are added where the body lacks them.
api::ApiResult<api::Value> ReadObject(Call& call, const api::Registry& registry, const api::Kind& kind);
// The DeleteOptions in the body, or null when there is none.
api::ApiResult<api::Value> ReadDeleteOptions(Call& call, const api::Registry& registry);

// With apiVersion and kind, which clients may leave out; others than those of `kind` are a mistake.
api::ApiResult<api::Value> WithTypeOf(const api::Kind& kind, const api::Value& object);

std::vector<std::string> AcceptedBodyTypes();
// Of a report with type errors: the first, as Go's decoder stops there.
std::string WhyUndecodable(const api::DecodeReport& report);
// What Go says of a document, or a part of one, that is of another type.
std::string NotOfType(const api::Value& value, std::string_view go_type);
constexpr std::string_view kGoObject = "map[string]interface {}";

}  // namespace kp::apiserver
