// The cells of the additionalPrinterColumns of custom kinds.
// Sources: k8s.io/apiextensions-apiserver v0.37.0 pkg/registry/customresource/tableconvertor;
// k8s.io/client-go/util/jsonpath.
#pragma once

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::api {

// The `formatter` of such columns.
inline constexpr char kCustomCell[] = "custom";

// The first value that the column's JSONPath finds. Null where there is none, or one of another type.
Value CustomCell(const PrinterColumn& column, const Value& object, WallTime now);

}  // namespace kp::api
