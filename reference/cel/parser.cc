#include "reference/cel/parser.h"

#include <algorithm>
#include <array>
#include <limits>
#include <optional>
#include <span>
#include <utility>

#include "reference/base/strings.h"
#include "reference/cel/lexer.h"
#include "reference/cel/macros.h"
#include "reference/cel/source.h"

namespace kp::cel {
namespace {

// As in cel-go.
constexpr int kDeepest = 250;
constexpr size_t kMostCharacters = 100'000;

// Of operators with two sides, the weakest first.
struct Level {
  std::array<std::string_view, 7> symbols;
};
constexpr std::array<Level, 5> kLevels = {
    {{{"||"}}, {{"&&"}}, {{"<=", ">=", "==", "!=", "<", ">", "in"}}, {{"+", "-"}}, {{"*", "/", "%"}}}};

constexpr std::array<std::string_view, 17> kReserved = {"as",        "break",  "const",  "continue", "else", "for",
                                                        "function",  "if",     "import", "let",      "loop", "package",
                                                        "namespace", "return", "var",    "void",     "while"};

class Parser {
 public:
  Parser(std::string_view source, std::vector<Token> tokens, const ParseOptions& options)
      : source_(source), tokens_(std::move(tokens)), options_(options) {}

  Result<ExprPtr> Run() {
    ExprPtr expr = Expression();
    if (expr != nullptr && Here().kind != Token::Kind::kEnd) Unexpected("");
    if (!problem_.empty()) return Status(Code::kInvalidArgument, problem_);
    return expr;
  }

 private:
  const Token& Here() const { return tokens_[next_]; }
  bool Is(std::string_view symbol) const {
    const bool is_word = symbol == "in";
    return Here().kind == (is_word ? Token::Kind::kName : Token::Kind::kSymbol) && Here().text == symbol;
  }
  bool Take(std::string_view symbol) {
    if (!Is(symbol)) return false;
    ++next_;
    return true;
  }

  std::nullptr_t Fail(size_t at, const std::string& what) {
    if (problem_.empty()) problem_ = ErrorAt(source_, at, what);
    return nullptr;
  }
  std::nullptr_t Unexpected(std::string_view expected) {
    const Token& token = Here();
    const size_t end = token.kind == Token::Kind::kEnd ? token.at : tokens_[next_ + 1].at;
    const std::string shown =
        token.kind == Token::Kind::kEnd ? "<EOF>" : std::string(Trim(source_.substr(token.at, end - token.at)));
    return Fail(token.at, "Syntax error: mismatched input '" + shown + "'" +
                              (expected.empty() ? "" : " expecting '" + std::string(expected) + "'"));
  }
  bool Expect(std::string_view symbol) {
    if (Take(symbol)) return true;
    Unexpected(symbol);
    return false;
  }

  std::nullptr_t TooDeep() { return Fail(Here().at, "expression recursion limit exceeded: 250"); }

  // A chain such as a + b + c or a.b.c makes the tree deeper with each link. Null if it is too deep to be walked.
  ExprPtr Linked(ExprPtr expr) {
    if (expr == nullptr) return nullptr;
    return HeightOf(*expr) > 2 * kDeepest ? TooDeep() : std::move(expr);
  }

  // Remembered, because each link of a chain asks again.
  static int HeightOf(Expr& expr) {
    if (expr.height > 0) return expr.height;
    int below = 0;
    for (const ExprPtr& part : expr.parts) below = std::max(below, HeightOf(*part));
    if (const Loop* loop = expr.loop.get()) {
      for (const ExprPtr* part : {&loop->range, &loop->initial, &loop->condition, &loop->step, &loop->result}) {
        if (*part != nullptr) below = std::max(below, HeightOf(**part));
      }
    }
    return expr.height = below + 1;
  }

  // `operators[i]` is the position of the one between the terms i and i + 1.
  static ExprPtr Balanced(const std::string& name, std::span<ExprPtr> terms, std::span<const size_t> operators) {
    if (terms.size() == 1) return std::move(terms[0]);
    const size_t middle = operators.size() / 2;
    ExprPtr left = Balanced(name, terms.first(middle + 1), operators.first(middle));
    return Call(operators[middle], name, std::move(left),
                Balanced(name, terms.subspan(middle + 1), operators.subspan(middle + 1)));
  }

  // Any number of terms can be joined by && or ||.
  ExprPtr Logical(size_t level) {
    const std::string symbol(kLevels[level].symbols[0]);
    std::vector<ExprPtr> terms;
    std::vector<size_t> operators;
    do {
      if (!terms.empty()) operators.push_back(tokens_[next_ - 1].at);
      terms.push_back(Operation(level + 1));
      if (terms.back() == nullptr) return nullptr;
    } while (Take(symbol));
    return Linked(Balanced("_" + symbol + "_", terms, operators));
  }

  ExprPtr Expression() {
    if (++depth_ > kDeepest) return TooDeep();
    ExprPtr condition = Operation(0);
    if (condition != nullptr && Is("?")) {
      const size_t at = tokens_[next_++].at;
      ExprPtr yes = Operation(0);
      if (yes == nullptr || !Expect(":")) return nullptr;
      ExprPtr no = Expression();
      if (no == nullptr) return nullptr;
      condition = Call(at, kConditional, std::move(condition), std::move(yes), std::move(no));
    }
    --depth_;
    return condition;
  }

  ExprPtr Operation(size_t level) {
    if (level == kLevels.size()) return Unary();
    if (level < 2) return Logical(level);
    ExprPtr left = Operation(level + 1);
    while (left != nullptr) {
      const auto& symbols = kLevels[level].symbols;
      const auto* symbol = std::ranges::find_if(symbols, [&](std::string_view s) { return !s.empty() && Is(s); });
      if (symbol == symbols.end()) break;
      const size_t at = tokens_[next_++].at;
      ExprPtr right = Operation(level + 1);
      if (right == nullptr) return nullptr;
      const std::string name = *symbol == "in" ? kIn : "_" + std::string(*symbol) + "_";
      left = Linked(Call(at, name, std::move(left), std::move(right)));
    }
    return left;
  }

  ExprPtr Unary() {
    const std::string_view sign = Is("!") ? "!" : "-";
    const size_t at = Here().at;
    size_t count = 0;
    for (; Take(sign); ++count) {
    }
    if (count == 0) return Member();
    const bool negates = sign == "-" && count % 2 == 1;
    // The smallest int has no positive counterpart, so the minus belongs to the number.
    if (negates && Here().kind == Token::Kind::kLiteral && Here().literal.is_number() &&
        !Here().literal.Is(Value::Kind::kUint)) {
      Token& token = tokens_[next_];
      token.text = "";
      token.literal = token.literal.Is(Value::Kind::kInt) ? Value::Int(static_cast<int64_t>(0 - token.literal.AsUint()))
                                                          : Value::Double(-token.literal.AsDouble());
      return Member();
    }
    ExprPtr operand = Member();
    if (operand == nullptr || count % 2 == 0) return operand;
    return Call(at, sign == "!" ? kNot : kNegate, std::move(operand));
  }

  ExprPtr Member() {
    ExprPtr expr = Primary();
    while (expr != nullptr) {
      const size_t at = Here().at;
      if (Take(".")) {
        expr = Linked(AfterDot(at, std::move(expr)));
      } else if (Take("[")) {
        const bool is_optional = Take("?");
        ExprPtr index = Expression();
        if (index == nullptr || !Expect("]")) return nullptr;
        expr = Linked(Call(at, is_optional ? kOptionalIndex : kIndex, std::move(expr), std::move(index)));
      } else if (Is("{") && options_.objects && !NameOf(*expr).empty()) {
        expr = Fields(at, NameOf(*expr));
      } else if (Is("{") && (expr->kind == Expr::Kind::kName || expr->kind == Expr::Kind::kSelect)) {
        return Fail(expr->at, "undeclared reference to '" + expr->name + "' (in container '')");
      } else {
        return expr;
      }
    }
    return nullptr;
  }

  // "Object.spec"; "" of what is no name.
  static std::string NameOf(const Expr& expr) {
    if (expr.kind == Expr::Kind::kName) return expr.name;
    const std::string before = expr.kind == Expr::Kind::kSelect ? NameOf(*expr.parts[0]) : "";
    return before.empty() ? "" : before + "." + expr.name;
  }

  // Of an object: a map whose keys are written as names.
  ExprPtr Fields(size_t at, const std::string& type) {
    ExprPtr object = New(Expr::Kind::kMap, at);
    object->name = type;
    Expect("{");
    while (!Take("}")) {
      object->optional.push_back(Take("?"));
      const Token& name = Here();
      if (name.kind != Token::Kind::kName && name.kind != Token::Kind::kQuotedName) return Unexpected("IDENTIFIER");
      ++next_;
      ExprPtr key = New(Expr::Kind::kLiteral, name.at);
      key->literal = Value::String(name.text);
      object->parts.push_back(std::move(key));
      ExprPtr value = Expect(":") ? Expression() : nullptr;
      if (value == nullptr) return nullptr;
      object->parts.push_back(std::move(value));
      if (!Is("}") && !Expect(",")) return nullptr;
    }
    return object;
  }

  ExprPtr AfterDot(size_t at, ExprPtr target) {
    const bool is_optional = Take("?");
    const Token& name = Here();
    if (name.kind != Token::Kind::kName && name.kind != Token::Kind::kQuotedName) return Unexpected("IDENTIFIER");
    ++next_;
    if (is_optional) {
      ExprPtr field = New(Expr::Kind::kLiteral, name.at);
      field->literal = Value::String(name.text);
      return Call(at, kOptionalSelect, std::move(target), std::move(field));
    }
    if (name.kind == Token::Kind::kName && Is("(")) return Arguments(at, name, std::move(target));
    ExprPtr select = New(Expr::Kind::kSelect, at);
    select->name = name.text;
    select->parts.push_back(std::move(target));
    return select;
  }

  ExprPtr Primary() {
    const Token& token = Here();
    if (token.kind == Token::Kind::kLiteral) {
      if (token.text == "-") return Fail(token.at, "Syntax error: invalid int literal");
      ++next_;
      ExprPtr literal = New(Expr::Kind::kLiteral, token.at);
      literal->literal = token.literal;
      return literal;
    }
    if (token.kind == Token::Kind::kName) return Name("");
    if (Take("(")) {
      ExprPtr inner = Expression();
      return inner != nullptr && Expect(")") ? std::move(inner) : nullptr;
    }
    if (Take("[")) return Items(New(Expr::Kind::kList, token.at), "]");
    if (Take("{")) return Items(New(Expr::Kind::kMap, token.at), "}");
    if (Take(".") && Here().kind == Token::Kind::kName) return Name(".");
    return Unexpected("");
  }

  ExprPtr Name(std::string_view prefix) {
    const Token& token = tokens_[next_++];
    if (std::ranges::find(kReserved, token.text) != kReserved.end() || token.text == "in") {
      return Fail(token.at, "reserved identifier: " + token.text);
    }
    if (prefix.empty() && (token.text == "true" || token.text == "false" || token.text == "null")) {
      ExprPtr literal = New(Expr::Kind::kLiteral, token.at);
      if (token.text != "null") literal->literal = Value::Bool(token.text == "true");
      return literal;
    }
    if (Is("(")) return Arguments(token.at, token, nullptr);
    ExprPtr name = New(Expr::Kind::kName, token.at);
    name->name = std::string(prefix) + token.text;
    return name;
  }

  ExprPtr Arguments(size_t at, const Token& name, ExprPtr target) {
    const std::string function = name.text;
    const size_t open = Here().at;
    ++next_;
    ExprPtr call = New(Expr::Kind::kCall, target == nullptr ? at : open);
    call->name = function;
    call->member = target != nullptr;
    if (call->member) call->parts.push_back(std::move(target));
    while (!Take(")")) {
      ExprPtr argument = Expression();
      if (argument == nullptr) return nullptr;
      call->parts.push_back(std::move(argument));
      if (!Is(")") && !Expect(",")) return nullptr;
      if (Is(")") && tokens_[next_ - 1].text == ",") return Unexpected("");
    }
    if (!options_.macros) return call;
    MacroResult expanded = ExpandMacro(std::move(call), options_.bindings);
    if (!expanded.problem.empty()) return Fail(expanded.at, expanded.problem);
    return std::move(expanded.expr);
  }

  // What is in brackets or braces; a comma may stand behind the last one.
  ExprPtr Items(ExprPtr aggregate, std::string_view end) {
    while (!Take(end)) {
      aggregate->optional.push_back(Take("?"));
      ExprPtr item = Expression();
      if (item == nullptr) return nullptr;
      aggregate->parts.push_back(std::move(item));
      if (aggregate->kind == Expr::Kind::kMap) {
        ExprPtr value = Expect(":") ? Expression() : nullptr;
        if (value == nullptr) return nullptr;
        aggregate->parts.push_back(std::move(value));
      }
      if (!Is(end) && !Expect(",")) return nullptr;
    }
    return aggregate;
  }

  const std::string_view source_;
  std::vector<Token> tokens_;
  const ParseOptions options_;
  size_t next_ = 0;
  int depth_ = 0;
  std::string problem_;
};

}  // namespace

Result<ExprPtr> Parse(std::string_view source, const ParseOptions& options) {
  if (const size_t size = CountCharacters(source); size > kMostCharacters) {
    return Status(Code::kInvalidArgument, "ERROR: <input>:-1:0: expression code point size exceeds limit: size: " +
                                              std::to_string(size) + ", limit " + std::to_string(kMostCharacters));
  }
  Result<std::vector<Token>> tokens = Tokenize(source);
  if (!tokens.ok()) return tokens.status();
  return Parser(source, std::move(*tokens), options).Run();
}

}  // namespace kp::cel
