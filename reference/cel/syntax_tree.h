// An expression as it was written, with its macros expanded.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/cel/value.h"

namespace kp::cel {

struct Loop;

struct Expr {
  enum class Kind : unsigned char {
    kLiteral,
    kName,    // `name`; with a leading dot where only the outermost scope counts
    kSelect,  // parts[0].name; `tests`: has(parts[0].name)
    kCall,    // name(parts...), or parts[0].name(parts[1], ...) where `member`
    kList,    // parts
    kMap,     // parts: keys and values by turns; `name` is the type of an object
    kLoop,
  };

  Kind kind = Kind::kLiteral;
  size_t at = 0;  // byte of the source
  Value literal;
  std::string name;
  std::vector<std::unique_ptr<Expr>> parts;
  std::vector<bool> optional;  // of a list or map: items that are left out when they are an empty optional
  bool member = false;
  bool tests = false;
  int height = 0;  // of the tree below it, where the parser has measured it
  std::unique_ptr<Loop> loop;
};

using ExprPtr = std::unique_ptr<Expr>;

// What `all`, `map` and their like become: a value that each item changes.
struct Loop {
  std::string variable;
  std::string second;  // with two variables: the first one is the index or key, and this the value
  std::string result_name;
  ExprPtr range;
  ExprPtr initial;
  ExprPtr condition;  // to go on
  ExprPtr step;       // the new value
  ExprPtr result;
};

inline ExprPtr New(Expr::Kind kind, size_t at) {
  auto expr = std::make_unique<Expr>();
  expr->kind = kind;
  expr->at = at;
  return expr;
}

template <typename... Parts>
ExprPtr Call(size_t at, std::string_view name, Parts... parts) {
  ExprPtr call = New(Expr::Kind::kCall, at);
  call->name = name;
  (call->parts.push_back(std::move(parts)), ...);
  return call;
}

// The variable of a loop over nothing, which only gives a value a name.
inline constexpr char kUnusedVariable[] = "#unused";
// The name of the optional in optMap and optFlatMap.
inline constexpr char kOptionalTarget[] = "@target";

// The names of operators as functions.
inline constexpr char kAnd[] = "_&&_";
inline constexpr char kOr[] = "_||_";
inline constexpr char kNot[] = "!_";
inline constexpr char kConditional[] = "_?_:_";
inline constexpr char kAdd[] = "_+_";
inline constexpr char kNegate[] = "-_";
inline constexpr char kEquals[] = "_==_";
inline constexpr char kIndex[] = "_[_]";
inline constexpr char kOptionalIndex[] = "_[?_]";
inline constexpr char kOptionalSelect[] = "_?._";
inline constexpr char kIn[] = "@in";
// True unless its argument is false: what a loop asks before it goes on.
inline constexpr char kNotStrictlyFalse[] = "@not_strictly_false";

}  // namespace kp::cel
