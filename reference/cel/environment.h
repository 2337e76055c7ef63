// What an expression may refer to.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/cel/type.h"

namespace kp::cel {

struct Environment {
  std::map<std::string, Type, std::less<>> variables;  // names may have dots
  std::string container;                               // where short names are looked for first: "a.b"
  bool bindings = false;                               // see ParseOptions
  bool objects = false;                                // likewise
  // As in Kubernetes, what is written out is checked: lists and maps are of one type; times and patterns are valid.
  bool homogeneous = true;

  // What `name` may stand for, the innermost first: "a.b.x", "a.x", "x". Only "x" for ".x".
  std::vector<std::string> Candidates(std::string_view name) const;
};

// The value of the name of a type, such as `int`; null for other names.
const Value* TypeByName(std::string_view name);

}  // namespace kp::cel
