// The type that rules see of what a schema describes, with the sizes from which their cost is estimated.
// Sources: k8s.io/apiserver v0.37.0 pkg/cel/common/schemas.go and pkg/cel/escaping.go.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "reference/api/value.h"
#include "reference/cel/type.h"

namespace kp::custom {

inline constexpr uint64_t kMostRequestBytes = 3 * 1024 * 1024;

struct DeclaredType {
  cel::Type type;
  uint64_t least_bytes = 1;  // of such a value in JSON
};

// Nothing where the schema names no type: rules cannot see such values. Objects are called after `name`.
std::optional<DeclaredType> DeclaredTypeOf(const api::Value& schema, const std::string& name);
// The schema of a whole object, with apiVersion, kind and the names in metadata.
api::Value WithTypeAndName(const api::Value& schema);

// As expressions write the name of a field: "max-size" is max__dash__size.
std::string EscapedName(std::string_view name);
// Such a name may also be written as it is.
bool IsReservedWord(std::string_view name);

}  // namespace kp::custom
