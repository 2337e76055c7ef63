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
// The same with these properties in the status too, which is a subresource.
Value VersionWithStatus(std::string_view name, const Value& properties);
// The version v1, which accepts any spec and status, and stores the objects.
Value LaxVersion();
// A dry run that replaces the spec or the status of an object, each through its own endpoint.
Context::ApiResult TryStanza(Context& t, const client::Resource& resource, const std::string& name,
                             const std::string& stanza, const Value& value);
// The frame with `part` in place of each string "$".
Value Placed(const Value& frame, const Value& part);
// The result of a JSON merge patch.
Value Merged(const Value& value, const Value& patch);

// Valid in about half of the cases.
Value DrawValue(Draw& draw, const Value& schema);

// The value after pruning and defaulting.
Value Normalized(const Value& schema, const Value& value);
// Whether pruning removes a field because the schema does not know it.
bool HasPrunedField(const Value& schema, const Value& value);

// A part of a value that violates one keyword.
struct Flaw {
  std::string path;  // an item of a list with keys is named by them, and any other item is "[]"
  std::string keyword;
  Value value;
  Value list = {};  // the outermost list without keys around it
  bool operator==(const Flaw&) const = default;
};
// Of a normalized value.
std::vector<Flaw> FlawsOf(const Value& schema, const Value& value, const std::string& path = "");

// The known contradiction by which Kubernetes misjudges a number in the value, because it drops a fraction, or "".
std::string_view LostFractionIn(const Value& schema, const Value& value);

}  // namespace kp::conformance::schemas
