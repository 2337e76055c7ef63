// The expressions and the paths in the steps of a case.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "conformance/behaviours/objects.h"

namespace kp::conformance::cases {

class Variables {
 public:
  void Set(const std::string& name, const Value& value) {
    values_[name] = [value] { return value; };
  }
  // For a value that changes while the test waits, or that costs something.
  void SetReader(const std::string& name, std::function<Value()> read) { values_[name] = std::move(read); }

  Result<Value> Evaluate(std::string_view cel) const;
  // Replaces each ${CEL} in keys and strings. A string that is nothing else becomes the value, of whatever type.
  Result<Value> Filled(const Value& value) const;

 private:
  Result<Value> FilledText(std::string_view text) const;

  std::map<std::string, std::function<Value()>> values_;
};

// The keys of `changes` are paths, such as "spec.containers.0.ports". Each value is a merge patch of what is there.
Value Changed(const Value& object, const Value& changes);

// The keys of `parts` are paths, too. Returns the first difference, or "". A map may have further keys, and null stands
// for a missing value.
std::string MissingPart(const Value& object, const Value& parts);

}  // namespace kp::conformance::cases
