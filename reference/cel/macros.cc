#include "reference/cel/macros.h"

#include <algorithm>
#include <utility>

namespace kp::cel {
namespace {

// No name that can be written.
constexpr char kResult[] = "@result";

ExprPtr NameOf(size_t at, std::string_view name) {
  ExprPtr expr = New(Expr::Kind::kName, at);
  expr->name = name;
  return expr;
}

ExprPtr Literal(size_t at, Value value) {
  ExprPtr expr = New(Expr::Kind::kLiteral, at);
  expr->literal = std::move(value);
  return expr;
}

ExprPtr Empty(Expr::Kind kind, size_t at) { return New(kind, at); }

ExprPtr ListOf(size_t at, ExprPtr item) {
  ExprPtr list = New(Expr::Kind::kList, at);
  list->parts.push_back(std::move(item));
  list->optional.push_back(false);
  return list;
}

bool IsVariable(const Expr& expr) { return expr.kind == Expr::Kind::kName && !expr.name.starts_with('.'); }

// A loop that is being put together from the arguments of its call.
class LoopBuilder {
 public:
  // `variables` of the arguments name what the loop runs over.
  LoopBuilder(Expr& call, size_t variables) : at_(call.at) {
    loop_->range = std::move(call.parts[0]);
    loop_->variable = call.parts[1]->name;
    if (variables == 2) loop_->second = call.parts[2]->name;
    loop_->result_name = kResult;
    loop_->condition = Literal(at_, Value::Bool(true));
    loop_->result = NameOf(at_, kResult);
  }

  ExprPtr Build() {
    ExprPtr expr = New(Expr::Kind::kLoop, at_);
    expr->loop = std::move(loop_);
    return expr;
  }

  void Every(ExprPtr test) {
    loop_->initial = Literal(at_, Value::Bool(true));
    loop_->condition = Call(at_, kNotStrictlyFalse, NameOf(at_, kResult));
    loop_->step = Call(at_, kAnd, NameOf(at_, kResult), std::move(test));
  }

  void Any(ExprPtr test) {
    loop_->initial = Literal(at_, Value::Bool(false));
    loop_->condition = Call(at_, kNotStrictlyFalse, Call(at_, kNot, NameOf(at_, kResult)));
    loop_->step = Call(at_, kOr, NameOf(at_, kResult), std::move(test));
  }

  void One(ExprPtr test) {
    loop_->initial = Literal(at_, Value::Int(0));
    Step(std::move(test), Call(at_, kAdd, NameOf(at_, kResult), Literal(at_, Value::Int(1))));
    loop_->result = Call(at_, kEquals, NameOf(at_, kResult), Literal(at_, Value::Int(1)));
  }

  // A list of `item` for all that pass `test`, which may be null.
  void Collect(ExprPtr test, ExprPtr item) {
    loop_->initial = Empty(Expr::Kind::kList, at_);
    Step(std::move(test), Call(at_, kAdd, NameOf(at_, kResult), ListOf(at_, std::move(item))));
  }

  void Insert(ExprPtr test, ExprPtr value) {
    loop_->initial = Empty(Expr::Kind::kMap, at_);
    Step(std::move(test),
         Call(at_, "cel.@mapInsert", NameOf(at_, kResult), NameOf(at_, loop_->variable), std::move(value)));
  }

  void InsertEntry(ExprPtr test, ExprPtr entry) {
    loop_->initial = Empty(Expr::Kind::kMap, at_);
    Step(std::move(test), Call(at_, "cel.@mapInsert", NameOf(at_, kResult), std::move(entry)));
  }

 private:
  void Step(ExprPtr test, ExprPtr next) {
    loop_->step = test == nullptr ? std::move(next)
                                  : Call(at_, kConditional, std::move(test), std::move(next), NameOf(at_, kResult));
  }

  const size_t at_;
  std::unique_ptr<Loop> loop_ = std::make_unique<Loop>();
};

// The value under a name for one expression: a loop over nothing.
ExprPtr Bind(size_t at, const std::string& name, ExprPtr value, ExprPtr in) {
  ExprPtr expr = New(Expr::Kind::kLoop, at);
  expr->loop = std::make_unique<Loop>();
  Loop& loop = *expr->loop;
  loop.variable = kUnusedVariable;
  loop.result_name = name;
  loop.range = Empty(Expr::Kind::kList, at);
  loop.initial = std::move(value);
  loop.condition = Literal(at, Value::Bool(false));
  loop.step = NameOf(at, name);
  loop.result = std::move(in);
  return expr;
}

// target.optMap(v, e): e with the value of the optional as v, as an optional, unless it is empty.
ExprPtr MapOptional(Expr& call, bool flat) {
  const size_t at = call.at;
  // It is asked twice, and computed once.
  const std::string held = kOptionalTarget;
  const auto member = [at, &held](std::string_view name) {
    ExprPtr out = Call(at, name, NameOf(at, held));
    out->member = true;
    return out;
  };
  ExprPtr mapped = Bind(at, call.parts[1]->name, member("value"), std::move(call.parts[2]));
  if (!flat) mapped = Call(at, "optional.of", std::move(mapped));
  ExprPtr chosen = Call(at, kConditional, member("hasValue"), std::move(mapped), Call(at, "optional.none"));
  return Bind(at, held, std::move(call.parts[0]), std::move(chosen));
}

// list.sortBy(v, key): the list, sorted by list.map(v, key).
ExprPtr SortBy(Expr& call) {
  const std::string held = "@unsorted";
  ExprPtr list = std::exchange(call.parts[0], NameOf(call.at, held));
  LoopBuilder keys(call, 1);
  keys.Collect(nullptr, std::move(call.parts[2]));
  ExprPtr sorted = Call(call.at, "@sortByAssociatedKeys", NameOf(call.at, held), keys.Build());
  sorted->member = true;
  return Bind(call.at, held, std::move(list), std::move(sorted));
}

constexpr char kNoSimpleName[] = "argument must be a simple name";

MacroResult Has(ExprPtr call) {
  Expr& argument = *call->parts[0];
  if (argument.kind != Expr::Kind::kSelect || argument.tests) {
    return {.expr = nullptr, .problem = "invalid argument to has() macro", .at = argument.at};
  }
  argument.tests = true;
  return {.expr = std::move(call->parts[0])};
}

// list.all(x, test) and the others with one variable.
bool BuildOne(const std::string& name, std::vector<ExprPtr>& parts, LoopBuilder& loop, const std::string& variable,
              size_t at) {
  const size_t given = parts.size() - 2;  // beside the list and the variable
  if (name == "all" && given == 1) {
    loop.Every(std::move(parts[2]));
  } else if (name == "exists" && given == 1) {
    loop.Any(std::move(parts[2]));
  } else if ((name == "exists_one" || name == "existsOne") && given == 1) {
    loop.One(std::move(parts[2]));
  } else if (name == "map" && given == 1) {
    loop.Collect(nullptr, std::move(parts[2]));
  } else if (name == "map" && given == 2) {
    loop.Collect(std::move(parts[2]), std::move(parts[3]));
  } else if (name == "filter" && given == 1) {
    loop.Collect(std::move(parts[2]), NameOf(at, variable));
  } else {
    return false;
  }
  return true;
}

bool BuildTwo(const std::string& name, std::vector<ExprPtr>& parts, LoopBuilder& loop) {
  const bool filters = parts.size() == 5;
  ExprPtr test = filters ? std::move(parts[3]) : nullptr;
  ExprPtr last = std::move(parts.back());
  if (name == "all" && !filters) {
    loop.Every(std::move(last));
  } else if (name == "exists" && !filters) {
    loop.Any(std::move(last));
  } else if ((name == "exists_one" || name == "existsOne") && !filters) {
    loop.One(std::move(last));
  } else if (name == "transformList") {
    loop.Collect(std::move(test), std::move(last));
  } else if (name == "transformMap") {
    loop.Insert(std::move(test), std::move(last));
  } else if (name == "transformMapEntry") {
    loop.InsertEntry(std::move(test), std::move(last));
  } else {
    return false;
  }
  return true;
}

// How many variables a loop of this name with so many parts has; 0 for what is none.
size_t VariablesOf(const std::string& name, size_t parts) {
  const auto is = [&](std::initializer_list<const char*> names) {
    return std::ranges::any_of(names, [&](const char* known) { return name == known; });
  };
  if (parts == 3 && is({"all", "exists", "exists_one", "existsOne", "map", "filter", "sortBy"})) return 1;
  if (parts == 4 && name == "map") return 1;
  if (parts == 4 && is({"all", "exists", "exists_one", "existsOne"})) return 2;
  if ((parts == 4 || parts == 5) && is({"transformList", "transformMap", "transformMapEntry"})) return 2;
  return 0;
}

}  // namespace

MacroResult ExpandMacro(ExprPtr call, bool with_bindings) {
  std::vector<ExprPtr>& parts = call->parts;
  const std::string& name = call->name;
  if (!call->member) return name == "has" && parts.size() == 1 ? Has(std::move(call)) : MacroResult{std::move(call)};
  const bool binds = with_bindings && name == "bind" && parts.size() == 4 && parts[0]->kind == Expr::Kind::kName &&
                     parts[0]->name == "cel";
  const bool maps_optional = parts.size() == 3 && (name == "optMap" || name == "optFlatMap");
  const size_t variables = binds || maps_optional ? 1 : VariablesOf(name, parts.size());
  if (variables == 0) return {std::move(call)};
  for (size_t i = 1; i <= variables; ++i) {
    if (!IsVariable(*parts[i])) return {.expr = nullptr, .problem = kNoSimpleName, .at = parts[i]->at};
  }
  if (binds) return {Bind(call->at, parts[1]->name, std::move(parts[2]), std::move(parts[3]))};
  if (maps_optional) return {MapOptional(*call, name == "optFlatMap")};
  if (name == "sortBy") return {SortBy(*call)};
  const std::string variable = parts[1]->name;
  LoopBuilder loop(*call, variables);
  variables == 1 ? BuildOne(name, parts, loop, variable, call->at) : BuildTwo(name, parts, loop);
  return {loop.Build()};
}

}  // namespace kp::cel
