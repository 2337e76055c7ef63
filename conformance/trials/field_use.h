// The fields of a feature that generated requests have used, compared with the schema of the API.
#pragma once

#include <string>
#include <vector>

#include "conformance/context.h"
#include "conformance/trials/draw.h"

namespace kp::conformance {

struct FieldRoot {
  client::Resource resource;
  std::string path;  // "spec.tolerations", without indexes; "" for the whole object except its metadata
};

class FieldUse {
 public:
  explicit FieldUse(std::vector<FieldRoot> roots);

  void Count(const Write& write);
  // Each field below the roots, and each value of an enumeration: "pods spec.tolerations.operator=Exists".
  const OptionUse& use() const { return use_; }

 private:
  void Mark(const std::string& name, const api::Value& value);

  std::vector<FieldRoot> roots_;
  OptionUse use_;
};

}  // namespace kp::conformance
