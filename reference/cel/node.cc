#include "reference/cel/node.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "reference/base/strings.h"
#include "reference/cel/names.h"

namespace kp::cel {
namespace {

using Op = Node::Op;

class Resolver {
 public:
  explicit Resolver(const Environment& environment) : environment_(environment), slots_(environment.variables.size()) {}

  Resolved Run(const Expr& expr) {
    Node root = Of(expr);
    return {std::move(root), slots_};
  }

 private:
  // A variable of a loop.
  struct Local {
    std::string name;
    size_t slot;
    bool takes = false;  // the loop sets it anew before anybody else reads it
  };

  static Node Make(Op op) {
    Node node;
    node.op = op;
    return node;
  }

  // Only an expression that was not checked comes to this.
  static Node Unknown(const std::string& name) {
    Node node;
    node.constant = Value::Error("no such attribute(s): " + name);
    return node;
  }

  Node Of(const Expr& expr) {
    switch (expr.kind) {
      case Expr::Kind::kLiteral: {
        Node node;
        node.constant = expr.literal;
        return node;
      }
      case Expr::Kind::kName:
      case Expr::Kind::kSelect: return Reference(expr);
      case Expr::Kind::kCall: return CallOf(expr);
      case Expr::Kind::kLoop: return LoopOf(*expr.loop);
      default: return Aggregate(expr);
    }
  }

  Node Aggregate(const Expr& expr) {
    Node node = Make(expr.kind == Expr::Kind::kList ? Op::kList : Op::kMap);
    node.optional = expr.optional;
    for (size_t i = 0; i < expr.parts.size(); ++i) {
      const bool is_field = !expr.name.empty() && i % 2 == 1;
      const std::string wanted = is_field ? expr.name + "." + std::string(expr.parts[i - 1]->literal.text()) : "";
      if (const std::string* other = is_field ? FindMisnamed(*expr.parts[i], wanted) : nullptr) {
        Node node_of_mistake;
        node_of_mistake.constant =
            Value::Error("type mismatch: unexpected type name " + Quote(*other) + ", expected " + Quote(wanted) +
                         ", which matches field name path from root Object type");
        return node_of_mistake;
      }
      node.parts.push_back(Of(*expr.parts[i]));
    }
    return node;
  }

  // The type of an object that is the value of a field, or an item of it, and is not called after that.
  static const std::string* FindMisnamed(const Expr& value, const std::string& wanted) {
    if (value.kind == Expr::Kind::kMap) {
      const bool fits = value.name.empty() || wanted.starts_with("JSONPatch.") || value.name == wanted;
      return fits ? nullptr : &value.name;
    }
    if (value.kind != Expr::Kind::kList) return nullptr;
    for (const ExprPtr& item : value.parts) {
      if (const std::string* found = FindMisnamed(*item, wanted)) return found;
    }
    return nullptr;
  }

  const Local* FindLocal(std::string_view name) const {
    const auto found = std::find_if(locals_.rbegin(), locals_.rend(), [&](const Local& l) { return l.name == name; });
    return found == locals_.rend() ? nullptr : &*found;
  }

  // The first name of a.b.c.
  static const Expr& Root(const Expr& expr) { return expr.kind == Expr::Kind::kSelect ? Root(*expr.parts[0]) : expr; }

  Node Reference(const Expr& expr) {
    const Expr& root = Root(expr);
    const Local* local = root.kind == Expr::Kind::kName ? FindLocal(root.name) : nullptr;
    if (local != nullptr && &root == &expr) {
      Node node = Make(local->takes ? Op::kTakeVariable : Op::kVariable);
      node.slot = local->slot;
      return node;
    }
    if (local == nullptr) {
      if (const std::string* name = FindVariable(environment_, expr)) {
        Node node = Make(Op::kVariable);
        const auto found = environment_.variables.find(*name);
        node.slot = static_cast<size_t>(std::distance(environment_.variables.begin(), found));
        return node;
      }
      if (const Value* type = FindType(environment_, expr)) {
        Node node;
        node.constant = *type;
        return node;
      }
    }
    if (expr.kind == Expr::Kind::kName) return Unknown(expr.name);
    Node node = Make(expr.tests ? Op::kHas : Op::kSelect);
    node.name = expr.name;
    node.parts.push_back(Of(*expr.parts[0]));
    return node;
  }

  Node CallOf(const Expr& call) {
    const CalledFunction called = FindCalled(environment_, call);
    if (called.overloads == nullptr) {
      if (call.name == kOptionalSelect) return OptionalSelect(call);
      return Unknown(call.name);
    }
    Node node = Make(OpOf(called.name));
    node.name = called.name;
    // What a function of a.b() is called on is part of its name.
    const size_t first = call.member && !called.member ? 1 : 0;
    for (size_t i = first; i < call.parts.size(); ++i) node.parts.push_back(Of(*call.parts[i]));
    for (const Overload& overload : *called.overloads) {
      const bool fits = overload.member == called.member && overload.parameters.size() == node.parts.size();
      if (fits) node.overloads.push_back(&overload);
    }
    const bool adds_item = call.name == kAdd && node.parts[0].op == Op::kTakeVariable &&
                           node.parts[1].op == Op::kList && node.parts[1].parts.size() == 1 &&
                           !node.parts[1].optional[0];
    if (adds_item) {
      node.op = Op::kAppend;
      Node item = std::move(node.parts[1].parts[0]);
      node.parts[1] = std::move(item);
    }
    return node;
  }

  static Op OpOf(std::string_view name) {
    constexpr std::pair<std::string_view, Op> kOps[] = {{kAnd, Op::kAnd},
                                                        {kOr, Op::kOr},
                                                        {kConditional, Op::kConditional},
                                                        {kNotStrictlyFalse, Op::kNotStrictlyFalse},
                                                        {"or", Op::kFirstPresent},
                                                        {"orValue", Op::kValueOr}};
    const auto* found = std::ranges::find(kOps, name, &std::pair<std::string_view, Op>::first);
    return found == std::end(kOps) ? Op::kCall : found->second;
  }

  Node OptionalSelect(const Expr& call) {
    Node node = Make(Op::kOptionalSelect);
    node.name = call.parts[1]->literal.text();
    node.parts.push_back(Of(*call.parts[0]));
    return node;
  }

  Node LoopOf(const Loop& loop) {
    Node node = Make(Op::kLoop);
    if (loop.variable != kUnusedVariable) node.at = loop.initial->at;
    node.parts.push_back(Of(*loop.range));
    node.parts.push_back(Of(*loop.initial));
    node.slot = slots_++;
    node.first_slot = slots_++;
    node.second_slot = loop.second.empty() ? node.first_slot : slots_++;
    const size_t outside = locals_.size();
    const Local result{loop.result_name, node.slot};
    locals_.push_back(result);
    const size_t inside = locals_.size();
    locals_.push_back({loop.variable, node.first_slot});
    if (!loop.second.empty()) locals_.push_back({loop.second, node.second_slot});
    node.parts.push_back(Of(*loop.condition));
    // Names that start so cannot be written, and the macros read it once in each step.
    locals_[outside].takes = loop.result_name.starts_with('@');
    node.parts.push_back(Of(*loop.step));
    locals_[outside].takes = false;
    locals_.resize(inside);
    node.parts.push_back(Of(*loop.result));
    locals_.resize(outside);
    return node;
  }

  const Environment& environment_;
  size_t slots_;
  std::vector<Local> locals_;
};

}  // namespace

Resolved Resolve(const Expr& expr, const Environment& environment) { return Resolver(environment).Run(expr); }

}  // namespace kp::cel
