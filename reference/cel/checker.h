// Finds the type of an expression, and mistakes with types before it is evaluated.
// Source: github.com/google/cel-go, checker.
#pragma once

#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "reference/base/status.h"
#include "reference/cel/environment.h"
#include "reference/cel/functions.h"
#include "reference/cel/syntax_tree.h"
#include "reference/cel/type.h"

namespace kp::cel {

// What is known of the parts of an expression once it is checked.
struct Checking {
  struct Call {
    std::string name;
    std::vector<const Overload*> overloads;  // that fit the types of the arguments
  };
  std::unordered_map<const Expr*, Type> types;
  std::unordered_map<const Expr*, Call> calls;
  std::vector<std::string> variables;  // of the environment, that it refers to
};

// kInvalidArgument with all mistakes, each with its place.
Result<Checking> Check(std::string_view source, const Expr& expr, const Environment& environment);

}  // namespace kp::cel
