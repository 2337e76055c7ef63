// The body of a server-side apply.
#pragma once

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/rest/call.h"

namespace kp::apiserver {

// An object of `kind` with its version and kind, in YAML, which JSON is too. 400 for all else.
api::ApiResult<api::Value> ReadConfiguration(const Call& call, const api::Kind& kind);

// Refuses duplicate keys, or warns of them, as fieldValidation asks. It comes after the configuration has been applied.
api::ApiStatus CheckConfigurationKeys(Call& call);

// What a configuration made of an object, as the kind has it.
api::ApiResult<api::Value> DecodeApplied(const api::Kind& kind, const api::Value& object);

}  // namespace kp::apiserver
