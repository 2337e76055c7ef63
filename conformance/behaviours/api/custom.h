// For tests that define a kind of their own, which is called Thing.
#pragma once

#include <string>
#include <string_view>

#include "conformance/behaviours/objects.h"

namespace kp::conformance::things {

Value Parsed(std::string_view yaml);

struct OwnKind {
  client::Resource resource;  // in the version v1
  std::string definition;     // its name

  Value Object(std::string_view name, std::string_view spec) const;
};

// The version v1, whose objects have a spec with this schema.
Value VersionWith(std::string_view spec);
Value Definition(const std::string& group, const Value& versions);
// In a new group. Waits until its objects are served.
OwnKind Define(Context& t, const Value& versions);
// Does not wait for the effect.
Context::ApiResult Redefine(Context& t, const OwnKind& kind, const Value& versions);

}  // namespace kp::conformance::things
