#include "reference/cel/unifier.h"

#include <algorithm>
#include <utility>

namespace kp::cel {

using Kind = Type::Kind;

Type Unifier::NewParameter() {
  Type type = Type::Of(Kind::kParameter);
  type.name = "_var" + std::to_string(made_++);
  return type;
}

Type Unifier::Fresh(const Type& type, std::map<std::string, std::string>& renamed) {
  Type fresh = type;
  if (type.Is(Kind::kParameter)) {
    std::string& name = renamed[type.name];
    if (name.empty()) name = NewParameter().name;
    fresh.name = name;
  }
  for (Type& part : fresh.parts) part = Fresh(part, renamed);
  return fresh;
}

bool Unifier::Assign(const Type& wanted, const Type& given) {
  std::map<std::string, Type> before = bound_;
  if (Fits(wanted, given)) return true;
  bound_ = std::move(before);
  return false;
}

bool Unifier::Contains(const Type& type, const std::string& parameter) const {
  if (type.Is(Kind::kParameter)) {
    if (type.name == parameter) return true;
    const auto found = bound_.find(type.name);
    return found != bound_.end() && Contains(found->second, parameter);
  }
  return std::ranges::any_of(type.parts, [&](const Type& part) { return Contains(part, parameter); });
}

bool Unifier::Bind(const Type& parameter, const Type& type) {
  const auto found = bound_.find(parameter.name);
  if (found == bound_.end()) {
    const bool is_itself = type.Is(Kind::kParameter) && type.name == parameter.name;
    if (!is_itself && Contains(type, parameter.name)) return false;
    if (!is_itself) bound_[parameter.name] = type;
    return true;
  }
  const Type known = found->second;
  if (Fits(known, type)) {
    // Of a value that may be anything and one that is known, the first says less.
    if (type.Is(Kind::kDyn)) bound_[parameter.name] = type;
    return true;
  }
  return false;
}

bool Unifier::Fits(const Type& wanted, const Type& given) {
  if (given.Is(Kind::kParameter) && !wanted.Is(Kind::kParameter)) return Bind(given, wanted);
  if (wanted.Is(Kind::kParameter)) return Bind(wanted, given);
  if (wanted.Is(Kind::kDyn) || given.Is(Kind::kDyn)) return true;
  if (given.Is(Kind::kNull) || wanted.Is(Kind::kNull)) {
    const Type& other = given.Is(Kind::kNull) ? wanted : given;
    return other.Is(Kind::kNull) || other.Is(Kind::kTimestamp) || other.Is(Kind::kDuration) || other.Is(Kind::kNamed) ||
           other.Is(Kind::kOptional);
  }
  if (wanted.kind != given.kind || wanted.name != given.name) return false;
  // The type of a type says nothing of what it holds.
  if (wanted.Is(Kind::kType)) return true;
  return wanted.parts.size() == given.parts.size() &&
         std::ranges::equal(wanted.parts, given.parts, [this](const Type& a, const Type& b) { return Fits(a, b); });
}

Type Unifier::Known(const Type& type, bool finally) const {
  if (type.Is(Kind::kParameter)) {
    const auto found = bound_.find(type.name);
    if (found != bound_.end()) return Known(found->second, finally);
    return finally ? Type() : type;
  }
  Type known = type;
  for (Type& part : known.parts) part = Known(part, finally);
  return known;
}

}  // namespace kp::cel
