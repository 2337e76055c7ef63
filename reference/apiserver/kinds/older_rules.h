// A server that plays an older release accepts and refuses what that one does, and gives no warning of later ones.
#pragma once

#include <string_view>

#include "reference/api/field_cause.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::apiserver {

// `causes` are what the newest release finds wrong with `object`. Unchanged unless `kind` is of an older one.
api::FieldCauses AsOfRelease(const api::Kind& kind, const api::Value& object, api::FieldCauses causes);

// The same for the rules of updates. `causes` are those of the whole update.
api::FieldCauses UpdateAsOfRelease(const api::Kind& kind, const api::Value& object, const api::Value& old,
                                   api::FieldCauses causes);

// "deprecated in v1.33+" is news in 1.32.
bool IsWarningOfLater(std::string_view warning, const api::Kind& kind);

}  // namespace kp::apiserver
