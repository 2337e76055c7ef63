// The schemas of custom kinds as documents have them: those of their definitions, with what all objects have.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/controller/openapi/builder and pkg/controller/openapi/v2.
#pragma once

#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::api {

Value CustomKindSchemaV3(const Kind& kind);
// Without what version 2 cannot say, and without what would make its clients refuse valid objects.
Value CustomKindSchemaV2(const Kind& kind);

}  // namespace kp::api
