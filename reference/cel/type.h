// Types as the checker sees them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/cel/value.h"

namespace kp::cel {

struct Type {
  enum class Kind : unsigned char {
    kDyn,  // any; what is asked of it is found out at run time
    kNull,
    kBool,
    kInt,
    kUint,
    kDouble,
    kString,
    kBytes,
    kTimestamp,
    kDuration,
    kType,
    kList,
    kMap,
    kOptional,
    kNamed,      // of a library, or an object with fields
    kParameter,  // of a function: equal ones stand for the same type
  };
  using Fields = std::map<std::string, Type, std::less<>>;

  Kind kind = Kind::kDyn;
  std::string name;         // of kNamed and kParameter
  std::vector<Type> parts;  // of a list, map, optional or type
  std::shared_ptr<const Fields> fields;
  uint64_t most_size = 0;  // of a string, list or map that a schema describes, for estimates of cost

  // "list(string)", "map(K, V)", "kubernetes.Quantity": single capital letters are parameters. CHECKs that it is one.
  static Type Parse(std::string_view text);
  static Type Of(Kind kind) { return {.kind = kind, .name = {}, .parts = {}, .fields = {}}; }
  static Type ListOf(Type item);
  static Type MapOf(Type key, Type value);
  static Type OptionalOf(Type inside);
  static Type Object(std::string name, Fields fields);
  // Of a constant.
  static Type OfLiteral(const Value& literal);

  bool Is(Kind other) const { return kind == other; }
  std::string ToString() const;
  // Whether a value may be of this type; what it holds is not looked at.
  bool Fits(const Value& value) const;
};

bool operator==(const Type& a, const Type& b);

}  // namespace kp::cel
