// The compact responses that the bundled API server gives to the bundled components.
//
// A client asks for them with a header, which other servers ignore, so it must also read ordinary responses. A write
// then returns only the object's name and resourceVersion. A watch leaves out managedFields, and may send a change as a
// line with the event's type, the object's key, the resourceVersion of its previous state, and a delta:
//
//   MODIFIED default/web 41 {"apiVersion":"v1","kind":"Pod","metadata":{"labels":=,...},"spec":=,"status":{...}}
//
// A delta is the object's usual JSON, with "=" for values that have not changed.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/api/schema.h"
#include "reference/api/value.h"

namespace kp::api {

inline constexpr char kCompactHeader[] = "kubeproof-delta";

// Both objects are of a built-in kind.
void AppendJsonDelta(std::string& out, const Kind& kind, const Value& object, const Value& previous);

// The result of ParseCanonicalJson for the whole object, given its result for the previous state.
std::optional<Value> ParseJsonDelta(const Kind& kind, std::string_view text, const Value& previous);

}  // namespace kp::api
