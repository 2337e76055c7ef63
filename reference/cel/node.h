// An expression ready to be evaluated: names are places, and functions are known.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/cel/environment.h"
#include "reference/cel/functions.h"
#include "reference/cel/syntax_tree.h"

namespace kp::cel {

struct Node {
  enum class Op : unsigned char {
    kConstant,
    kVariable,        // `slot`
    kTakeVariable,    // for the last time: its value may be changed in place
    kSelect,          // parts[0].name
    kHas,             // has(parts[0].name)
    kOptionalSelect,  // parts[0].?name
    kAnd,
    kOr,
    kConditional,
    kNotStrictlyFalse,
    kFirstPresent,  // parts[0].or(parts[1])
    kValueOr,       // parts[0].orValue(parts[1])
    kAppend,        // parts[0] + [parts[1]]
    kCall,
    kList,
    kMap,
    kLoop,  // parts: range, initial, condition, step, result
  };

  Op op = Op::kConstant;
  Value constant;
  std::string name;
  size_t slot = 0;           // of a variable, or of what a loop makes
  size_t first_slot = 0;     // of a loop's variables
  size_t second_slot = 0;    // the same as first_slot where there is one variable
  std::optional<size_t> at;  // of a loop in the source, unless the loop only gives a value a name
  std::vector<Node> parts;
  std::vector<bool> optional;              // of a list or map
  std::vector<const Overload*> overloads;  // of a call, those with so many arguments
};

struct Resolved {
  Node root;
  size_t slots = 0;  // the first ones are the variables of the environment, in their order
};

// Names that nothing has are errors when they are evaluated.
Resolved Resolve(const Expr& expr, const Environment& environment);

}  // namespace kp::cel
