#include "reference/cel/checker.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "reference/base/strings.h"
#include "reference/cel/names.h"
#include "reference/cel/source.h"
#include "reference/cel/unifier.h"

namespace kp::cel {
namespace {

using Kind = Type::Kind;

class Checker {
 public:
  Checker(std::string_view source, const Environment& environment) : source_(source), environment_(environment) {}

  Result<Checking> Run(const Expr& expr) {
    Of(expr);
    for (auto& [part, type] : found_.types) type = types_.Known(type, true);
    if (problems_.empty()) return std::move(found_);
    std::ranges::stable_sort(problems_, {}, &std::pair<size_t, std::string>::first);
    std::string text;
    for (const auto& [at, problem] : problems_) text += (text.empty() ? "" : "\n") + ErrorAt(source_, at, problem);
    return Status(Code::kInvalidArgument, text);
  }

 private:
  // What follows from a mistake is none of its own.
  Type Fail(const Expr& expr, std::string problem) {
    problems_.emplace_back(expr.at, std::move(problem));
    return {};
  }
  std::string Shown(const Type& type) const { return types_.Known(type).ToString(); }

  Type Of(const Expr& expr) {
    Type type = Inferred(expr);
    found_.types[&expr] = type;
    return type;
  }

  Type Inferred(const Expr& expr) {
    switch (expr.kind) {
      case Expr::Kind::kLiteral: return Type::OfLiteral(expr.literal);
      case Expr::Kind::kName:
      case Expr::Kind::kSelect: return Reference(expr);
      case Expr::Kind::kCall: return expr.name == kOptionalSelect ? OptionalSelect(expr) : Call(expr);
      case Expr::Kind::kList: return List(expr);
      case Expr::Kind::kMap: return Map(expr);
      case Expr::Kind::kLoop: return OfLoop(*expr.loop);
    }
    return {};
  }

  const Type* FindLocal(const Expr& expr) const {
    if (expr.kind != Expr::Kind::kName) return nullptr;
    const auto found =
        std::find_if(locals_.rbegin(), locals_.rend(), [&](const auto& local) { return local.first == expr.name; });
    return found == locals_.rend() ? nullptr : &found->second;
  }

  Type Reference(const Expr& expr) {
    if (const Type* local = FindLocal(expr)) return *local;
    const Expr* root = &expr;
    while (root->kind == Expr::Kind::kSelect) root = root->parts[0].get();
    if (FindLocal(*root) == nullptr) {
      if (const std::string* name = FindVariable(environment_, expr)) {
        found_.variables.push_back(*name);
        return environment_.variables.find(*name)->second;
      }
      if (const Value* type = FindType(environment_, expr)) {
        Type of = Type::Of(Kind::kType);
        of.parts.push_back(TypeOfName(type->text()));
        return of;
      }
    }
    if (expr.kind == Expr::Kind::kName) {
      return Fail(expr, "undeclared reference to '" + expr.name + "' (in container '" + environment_.container + "')");
    }
    const Type field = Field(expr, Of(*expr.parts[0]), expr.name);
    return expr.tests ? Type::Of(Kind::kBool) : field;
  }

  static Type TypeOfName(std::string_view name) {
    if (name == "google.protobuf.Timestamp") return Type::Of(Kind::kTimestamp);
    if (name == "google.protobuf.Duration") return Type::Of(Kind::kDuration);
    if (name == "null_type") return Type::Of(Kind::kNull);
    Type type = Type::Parse(name);
    if (type.Is(Kind::kList) || type.Is(Kind::kOptional)) type.parts = {Type()};
    if (type.Is(Kind::kMap)) type.parts = {Type(), Type()};
    return type;
  }

  Type Field(const Expr& at, const Type& whole, const std::string& name) {
    const Type type = types_.Known(whole);
    switch (type.kind) {
      case Kind::kDyn:
      case Kind::kParameter: return {};
      case Kind::kMap: return type.fields && type.fields->contains(name) ? type.fields->at(name) : type.parts[1];
      case Kind::kOptional: return Type::OptionalOf(Field(at, type.parts[0], name));
      default: break;
    }
    if (type.fields == nullptr) return Fail(at, "type '" + type.ToString() + "' does not support field selection");
    const auto found = type.fields->find(name);
    return found == type.fields->end() ? Fail(at, "undefined field '" + name + "'") : found->second;
  }

  Type OptionalSelect(const Expr& call) {
    const Type field = Field(call, Of(*call.parts[0]), std::string(call.parts[1]->literal.text()));
    return field.Is(Kind::kOptional) ? field : Type::OptionalOf(field);
  }

  Type Call(const Expr& call) {
    const CalledFunction called = FindCalled(environment_, call);
    if (called.overloads == nullptr) {
      return Fail(call, "undeclared reference to '" + call.name + "' (in container '" + environment_.container + "')");
    }
    std::vector<Type> arguments;
    const bool mixed_before = std::exchange(may_mix_, may_mix_ || called.name == "format");
    for (size_t i = call.member && !called.member ? 1 : 0; i < call.parts.size(); ++i) {
      arguments.push_back(Of(*call.parts[i]));
    }
    may_mix_ = mixed_before;
    std::optional<Type> result;
    std::vector<const Overload*> fitting;
    for (const Overload& overload : *called.overloads) {
      if (overload.member != called.member || overload.parameters.size() != arguments.size()) continue;
      std::map<std::string, std::string> renamed;
      Type wanted = Type::Of(Kind::kList);
      for (const Type& parameter : overload.parameters) wanted.parts.push_back(types_.Fresh(parameter, renamed));
      Type given = Type::Of(Kind::kList);
      given.parts = arguments;
      if (!types_.Assign(wanted, given)) continue;
      const Type type = types_.Known(types_.Fresh(overload.result, renamed));
      // What several may do has the type that all of them give.
      result = !result || types_.Known(*result) == type ? type : Type();
      fitting.push_back(&overload);
    }
    if (!result) return Fail(call, NoOverload(called, arguments));
    if (environment_.homogeneous) CheckLiteral(call, called, *fitting[0]);
    found_.calls[&call] = {called.name, std::move(fitting)};
    return *result;
  }

  // Durations, times and patterns that are written out must be valid.
  void CheckLiteral(const Expr& call, const CalledFunction& called, const Overload& overload) {
    const bool is_pattern = called.name == "matches" && called.member;
    if (!is_pattern && called.name != "duration" && called.name != "timestamp") return;
    const Expr& argument = *call.parts.back();
    if (argument.kind != Expr::Kind::kLiteral) return;
    std::vector<Value> arguments = {argument.literal};
    if (is_pattern) arguments.insert(arguments.begin(), Value::String(""));
    if (overload.Accepts(arguments) && overload.run(arguments).is_error()) {
      Fail(argument, "invalid " + called.name + " argument");
    }
  }

  std::string NoOverload(const CalledFunction& called, const std::vector<Type>& arguments) const {
    std::vector<std::string> shown;
    for (const Type& argument : arguments) shown.push_back(Shown(argument));
    std::string target;
    if (called.member) {
      target = shown[0] + ".";
      shown.erase(shown.begin());
    }
    return "found no matching overload for '" + called.name + "' applied to '" + target + "(" + Join(shown, ", ") +
           ")'";
  }

  // The type of the items so far and one more.
  void Join2(const Expr& at, std::optional<Type>& so_far, const Type& type) {
    if (!so_far) {
      so_far = type;
    } else if (types_.Assign(*so_far, type)) {
      if (types_.Known(type).Is(Kind::kDyn)) so_far = Type();
    } else if (environment_.homogeneous && !may_mix_) {
      Fail(at, "expected type '" + Shown(*so_far) + "' but found '" + Shown(type) + "'");
    } else {
      so_far = Type();
    }
  }

  Type Item(const Expr& item, bool is_optional) {
    const Type type = types_.Known(Of(item));
    if (!is_optional || type.Is(Kind::kDyn)) return type;
    if (type.Is(Kind::kOptional)) return type.parts[0];
    return Fail(item, "expected type 'optional_type(" + type.ToString() + ")' but found '" + type.ToString() + "'");
  }

  Type List(const Expr& expr) {
    std::optional<Type> item;
    for (size_t i = 0; i < expr.parts.size(); ++i) {
      Join2(*expr.parts[i], item, Item(*expr.parts[i], expr.optional[i]));
    }
    return Type::ListOf(item ? *item : types_.NewParameter());
  }

  // Its fields may have any values: the schema has a say once it is used.
  Type Object(const Expr& expr) {
    if (expr.name != "JSONPatch" && expr.name != "Object" && !expr.name.starts_with("Object.")) {
      return Fail(expr, "undeclared reference to '" + expr.name + "' (in container '')");
    }
    for (size_t i = 0; i < expr.parts.size(); i += 2) Item(*expr.parts[i + 1], expr.optional[i / 2]);
    Type type = Type::Of(Kind::kNamed);
    type.name = expr.name;
    return type;
  }

  Type Map(const Expr& expr) {
    if (!expr.name.empty()) return Object(expr);
    std::optional<Type> key;
    std::optional<Type> value;
    for (size_t i = 0; i < expr.parts.size(); i += 2) {
      Join2(*expr.parts[i], key, Of(*expr.parts[i]));
      Join2(*expr.parts[i + 1], value, Item(*expr.parts[i + 1], expr.optional[i / 2]));
    }
    return Type::MapOf(key ? *key : types_.NewParameter(), value ? *value : types_.NewParameter());
  }

  // Of the variables of a loop over `range`.
  std::pair<Type, Type> Variables(const Expr& at, const Type& range, bool has_two) {
    const Type type = types_.Known(range);
    if (type.Is(Kind::kList)) return {has_two ? Type::Of(Kind::kInt) : type.parts[0], type.parts[0]};
    if (type.Is(Kind::kMap)) return {type.parts[0], type.parts[1]};
    if (!type.Is(Kind::kDyn) && !type.Is(Kind::kParameter)) {
      Fail(at, "expression of type '" + type.ToString() +
                   "' cannot be range of a comprehension (must be list, map, or dynamic)");
    }
    return {};
  }

  Type OfLoop(const Loop& loop) {
    const auto [first, second] = Variables(*loop.range, Of(*loop.range), !loop.second.empty());
    const Type initial = Of(*loop.initial);
    const size_t outside = locals_.size();
    locals_.emplace_back(loop.result_name, initial);
    const size_t inside = locals_.size();
    locals_.emplace_back(loop.variable, first);
    if (!loop.second.empty()) locals_.emplace_back(loop.second, second);
    Of(*loop.condition);
    const Type step = Of(*loop.step);
    if (!types_.Assign(initial, step)) {
      Fail(*loop.step, "expected type '" + Shown(initial) + "' but found '" + Shown(step) + "'");
    }
    locals_.resize(inside);
    Type result = types_.Known(Of(*loop.result));
    locals_.resize(outside);
    return result;
  }

  const std::string_view source_;
  const Environment& environment_;
  Unifier types_;
  Checking found_;
  bool may_mix_ = false;  // types in a list, as in the arguments of format()
  std::vector<std::pair<std::string, Type>> locals_;
  std::vector<std::pair<size_t, std::string>> problems_;
};

}  // namespace

Result<Checking> Check(std::string_view source, const Expr& expr, const Environment& environment) {
  return Checker(source, environment).Run(expr);
}

}  // namespace kp::cel
