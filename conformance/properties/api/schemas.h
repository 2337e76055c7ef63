// Generated structural schemas, values for them, and the meaning that the documentation and OpenAPI give to them.
#pragma once

#include <string>
#include <vector>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/draw.h"

namespace kp::conformance::schemas {

// The properties p0, p1 and so on, which depend on the test's seed. One CRD has them all, because CRDs are expensive.
Value DrawProperties(Context& t, int count);
// The version of a CRD whose spec has these properties.
Value VersionFor(std::string_view name, const Value& properties);
// Valid in about half of the cases.
Value DrawValue(Draw& draw, const Value& schema);

// The value after pruning and defaulting.
Value Normalized(const Value& schema, const Value& value);

// A part of a value that violates one keyword.
struct Flaw {
  std::string path;  // an item of a list with keys is named by them, and any other item is "[]"
  std::string keyword;
  Value value;
  bool operator==(const Flaw&) const = default;
};
// Of a normalized value.
std::vector<Flaw> FlawsOf(const Value& schema, const Value& value, const std::string& path = "");

// The known contradiction by which Kubernetes misjudges a number in the value, because it drops a fraction, or "".
std::string_view LostFractionIn(const Value& schema, const Value& value);

}  // namespace kp::conformance::schemas
